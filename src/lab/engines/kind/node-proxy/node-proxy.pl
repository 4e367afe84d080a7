# The engine's program on a node: one process, started by one long-lived exec, that does what the agent cannot do from
# its own machine. It uses only what a Debian base system has (perl-base), because it runs in images of other projects.
# Frames in both directions: type (1 byte), id (4), length (4), payload.
#   O open     "HOST PORT"; answered by C connected or X closed      D data    E end of one side's data
#   L listen   "PORT" or a path; each connection is reported by A, with the listener's id in its payload
#   W watch    from now on, P reports each start, stop and exit of a process       K signal  "NAME PID…"
#   M signal   "NAME MARK", to all processes that have MARK in their environment
#   G group    MARK; answered by R: their terminal's foreground process group, and the command line of its first process
#   F file     "MODE UID GID PATH\n" and the content; answered by R, empty if the file was written
#   T text     "BYTES PATH"; answered by R: at most the first BYTES bytes of the file, empty if it cannot be read
#   I init     a program's name; answered by R, empty if it is the machine's first process
use strict;
use warnings;
use Errno qw(EAGAIN EWOULDBLOCK EINPROGRESS EINTR);
use Fcntl qw(F_GETFL F_SETFL O_NONBLOCK);
use IO::Handle;
use Socket qw(:DEFAULT inet_aton pack_sockaddr_in pack_sockaddr_un IPPROTO_TCP TCP_NODELAY SO_ERROR);

# SCAN_S, the time between two scans of the processes, is 5 ms shorter than the intended tenth of a second. When a tenth
# of a second has passed, the difference between the two times is often slightly less than 0.1, because floating-point
# numbers are rounded. With 0.1, the loop would then repeat without a pause until the clock advances.
use constant { CHUNK => 65536, MAX_QUEUED => 4 << 20, MAX_OUT => 1 << 20, SCAN_S => 0.095, FRESH_S => 2, BECOMING_S => 60, STATUS_S => 0.4, STATES_S => 0.5 };
$SIG{PIPE} = 'IGNORE';
$0 = 'halab-node-proxy';

my ($in, $out) = ('', '');
my (%stream, %listener, %by_fd);
my $next_id = 0x80000000;
binmode STDIN; binmode STDOUT;
for my $handle (*STDIN, *STDOUT) { unblock($handle) }
leave_top_cgroup();

# A process that enters a machine while its systemd sets up cgroups (version 2) may stay in the root cgroup. No kubelet
# starts while a process is there: https://github.com/kubernetes-sigs/kind/issues/2409
sub leave_top_cgroup {
  open(my $own, '<', '/proc/self/cgroup') or return;
  return unless (<$own> // '') eq "0::/\n";
  mkdir '/sys/fs/cgroup/halab';
  open(my $procs, '>', '/sys/fs/cgroup/halab/cgroup.procs') or return;
  print $procs 0;
}

# These two files are opened only once, because they are read at least ten times a second.
open(my $uptime, '<', '/proc/uptime');
open(my $load, '<', '/proc/loadavg');
sub words_of { my $file = shift; sysseek($file, 0, 0); sysread($file, my $text, 128); return split ' ', $text // '' }
# Uptime in seconds with hundredths; it is never set back. Time::HiRes is not part of perl-base.
sub now { return $uptime ? (words_of($uptime))[0] : CORE::time() }
sub unblock { my $h = shift; fcntl($h, F_SETFL, fcntl($h, F_GETFL, 0) | O_NONBLOCK) }
sub frame { my ($type, $id, $payload) = @_; $payload //= ''; $out .= pack('a N N', $type, $id, length $payload) . $payload }

sub open_stream {
  my ($id, $host, $port) = @_;
  my $address = inet_aton($host);
  return frame('X', $id, 'unknown host') unless $address;
  socket(my $s, PF_INET, SOCK_STREAM, 0) or return frame('X', $id, "$!");
  unblock($s);
  setsockopt($s, IPPROTO_TCP, TCP_NODELAY, 1);
  if (!connect($s, pack_sockaddr_in($port, $address)) && !$!{EINPROGRESS}) { return frame('X', $id, "$!") }
  $stream{$id} = { s => $s, q => '', state => 'connecting' };
}

sub listen_on {
  my ($id, $where) = @_;
  my $s;
  if ($where =~ m{^/}) {
    my $dir = $where =~ s{/[^/]*$}{}r;
    mkdir $dir, 0755; unlink $where;
    socket($s, PF_UNIX, SOCK_STREAM, 0);
    bind($s, pack_sockaddr_un($where)) or return frame('X', $id, "$!");
    chmod 0666, $where;
  } else {
    socket($s, PF_INET, SOCK_STREAM, 0);
    setsockopt($s, SOL_SOCKET, SO_REUSEADDR, 1);
    bind($s, pack_sockaddr_in($where, INADDR_ANY)) or return frame('X', $id, "$!");
  }
  listen($s, 64); unblock($s);
  $listener{$id} = $s;
}

sub accept_one {
  my $id = shift;
  accept(my $s, $listener{$id}) or return;
  unblock($s);
  my $new = $next_id++;
  $stream{$new} = { s => $s, q => '', state => 'open' };
  frame('A', $new, $id);
}

sub drop { my ($id, $why) = @_; my $t = delete $stream{$id} or return; close $t->{s}; frame('X', $id, $why) if defined $why }

sub read_stream {
  my ($id, $t) = @_;
  my $n = sysread($t->{s}, my $data, CHUNK);
  if (!defined $n) { return if $!{EAGAIN} || $!{EINTR}; return drop($id, "$!") }
  return frame('D', $id, $data) if $n;
  $t->{eof} = 1;
  $t->{shut} ? drop($id, '') : frame('E', $id);
}

sub write_stream {
  my ($id, $t) = @_;
  if ($t->{state} eq 'connecting') {
    my $error = unpack 'i', getsockopt($t->{s}, SOL_SOCKET, SO_ERROR);
    if ($error) { local $! = $error; return drop($id, "$!") }
    $t->{state} = 'open';
    frame('C', $id);
  }
  if (length $t->{q}) {
    my $n = syswrite($t->{s}, $t->{q}, CHUNK);
    if (!defined $n) { return if $!{EAGAIN} || $!{EINTR}; return drop($id, "$!") }
    substr($t->{q}, 0, $n, '');
  }
  if ($t->{ending} && !length $t->{q} && !$t->{shut}) {
    shutdown($t->{s}, 1); $t->{shut} = 1;
    drop($id, '') if $t->{eof};
  }
}

sub write_file {
  my ($id, $payload) = @_;
  my ($mode, $uid, $gid, $path, $content) = $payload =~ /^(\d+) (\d+) (\d+) ([^\n]+)\n(.*)\z/s or return frame('R', $id, 'not understood');
  my $dir = '';
  for my $part (split m{/}, $path =~ s{^/}{}r =~ s{/?[^/]*$}{}r) {
    $dir .= "/$part";
    next if -d $dir;
    mkdir $dir, 0755 or return frame('R', $id, "$dir: $!");
    chown $uid, $gid, $dir;
  }
  open(my $file, '>', "$path.halab") or return frame('R', $id, "$path: $!");
  print $file $content;
  close $file;
  chmod oct $mode, "$path.halab"; chown $uid, $gid, "$path.halab";
  # /etc/hosts and similar files are mounts of the container engine and cannot be replaced, so write into them.
  if (!rename "$path.halab", $path) {
    unlink "$path.halab";
    open(my $same, '>', $path) or return frame('R', $id, "$path: $!");
    print $same $content;
  }
  frame('R', $id);
}

# Files below /proc have no length, and programs on the node can make them very long.
sub start_of {
  my ($bytes, $path) = @_;
  open(my $file, '<', $path) or return '';
  read($file, my $text, $bytes);
  return $text // '';
}

# Processes are scanned ten times a second. A young process is checked again, because it may become another program.
my ($watching, $events, $event_text, $asked_events, %known, %status) = (0, undef, '', 0);
sub watch {
  $watching = 1;
  # Only containerd knows how a container ended, and not every node has it.
  return if $events || !-S '/run/containerd/containerd.sock';
  open($events, '-|', 'sh', '-c', 'exec ctr -n k8s.io events 2>/dev/null') or return;
  unblock($events);
}
sub read_events {
  my $n = sysread($events, my $data, CHUNK);
  if (!$n) { return if !defined $n && $!{EAGAIN}; close $events; undef $events; return }
  $event_text .= $data;
  while ($event_text =~ s/^(.*)\n//) {
    my $line = $1;
    next unless $line =~ m{ /tasks/exit };
    my ($pid) = $line =~ /"pid":(\d+)/;
    my ($code) = $line =~ /"exit_status":(\d+)/;
    $status{$pid} = { code => $code // 0, at => now() } if $pid;
  }
}
sub name_of {
  my $pid = shift;
  open(my $file, '<', "/proc/$pid/cmdline") or return undef;
  local $/; my $line = <$file> // '';
  my ($first) = split /\0/, $line;
  # Linkerd's proxy is started without any argument. A process that is about to end has no file either.
  $first = readlink("/proc/$pid/exe") // '' unless length $first;
  return $first =~ s{^.*/}{}r;
}
sub parent_of { my $pid = shift; open(my $file, '<', "/proc/$pid/stat") or return 0; return (<$file> // '') =~ /^.*\) \S (\d+)/s ? $1 : 0 }
# Whether the file that a process runs has this name. A program can choose the first word of its command line, so that
# word proves nothing. The kernel keeps 15 characters of the file's name.
sub runs_file { my ($pid, $name) = @_; open(my $file, '<', "/proc/$pid/comm") or return 0; return (<$file> // '') eq substr($name, 0, 15) . "\n" }
# The name of a process in the evidence; undefined for most processes. In a container, only the first process has a
# name, and processes in kind's own Pods have none.
sub told_of {
  my ($pid, $name) = @_;
  return $name if $name =~ /^(etcd|kube-[a-z-]+)$/ && runs_file($pid, $name);
  return $name if $name =~ /^(kubelet|containerd|coredns|envoy|haproxy|keepalived)$/;
  return undef if $name =~ /^(runc|pause$|$)/ || !begins_container($pid);
  my $pod = pod_of($pid) // '';
  return $pod =~ m{^pod/(kube-system|local-path-storage)/} ? undef : $pod;
}
# The first process of a container has a PID on the node, and PID 1 in its own namespace.
sub begins_container { my $pid = shift; open(my $file, '<', "/proc/$pid/status") or return 0; local $/; return (<$file> // '') =~ /^NSpid:\t\d+\t1$/m }
# The container in which a process runs, as `pod/NAMESPACE/POD/CONTAINER`. containerd stores these names beside each
# container.
sub pod_of {
  my $pid = shift;
  local $/;
  open(my $cgroup, '<', "/proc/$pid/cgroup") or return undef;
  my ($id) = <$cgroup> =~ /([0-9a-f]{64})/ or return undef;
  open(my $config, '<', "/run/containerd/io.containerd.runtime.v2.task/k8s.io/$id/config.json") or return undef;
  my $text = <$config>;
  my %is = $text =~ /"io\.kubernetes\.cri\.(sandbox-namespace|sandbox-name|container-name)":\s*"([^"]+)"/g;
  return keys %is == 3 ? join('/', 'pod', @is{qw(sandbox-namespace sandbox-name container-name)}) : undef;
}
# Whether a process may still become another program. On a busy machine it takes seconds until runc, or a child of
# systemd, becomes the program that it has to start.
sub young { my ($seen, $now) = @_; return $now - $seen->{at} <= ($seen->{name} =~ /^(?:runc|\(.*)?$/ ? BECOMING_S : FRESH_S) }
# The last PID that was assigned here. If it has not changed, nothing has started.
sub newest { return $load ? (words_of($load))[4] // '' : '' }
my ($newest, $settled, $asked_states) = ('', 0, 0);
sub scan {
  my $now = shift;
  my $last = newest();
  my @told = grep { $known{$_}{told} } keys %known;
  look($now) unless $settled && $last ne '' && $last eq $newest && kill(0, @told) == @told;
  $newest = $last;
  if ($now - $asked_states >= STATES_S) { $asked_states = $now; look_for_stops(@told) }
  # Listen to containerd again, because it may have started or restarted just now.
  if (!$events && $now - $asked_events > 1) { $asked_events = $now; watch() }
  for my $pid (keys %status) { delete $status{$pid} if $now - $status{$pid}{at} > 60 }
}
# Reports processes that a signal has stopped or continued. A frozen node reports nothing, because this process is
# frozen, too.
sub look_for_stops {
  for my $pid (@_) {
    open(my $file, '<', "/proc/$pid/stat") or next;
    my $stopped = (<$file> // '') =~ /^.*\) T/s ? 1 : 0;
    my $seen = $known{$pid} or next;
    next if $stopped == ($seen->{stopped} // 0);
    $seen->{stopped} = $stopped;
    frame('P', 0, ($stopped ? 'stop' : 'continue') . " $pid $seen->{told}");
  }
}
sub look {
  my $now = shift;
  opendir(my $dir, '/proc') or return;
  $settled = 1;
  my %here = map { $_ => 1 } grep { /^\d+$/ } readdir $dir;
  for my $pid (keys %here) {
    my $seen = $known{$pid};
    next if $seen && !young($seen, $now);
    $settled = 0;
    my $name = name_of($pid);
    # A process that is about to end has no command line any more; its end is reported once it is gone.
    next if !defined $name || ($name eq '' && $seen && $seen->{told});
    $seen = $known{$pid} = { at => $now, name => '' } unless $seen;
    # A child that has not executed its program yet still looks like its parent.
    next if $name eq $seen->{name} || ($known{parent_of($pid)} // { name => '' })->{name} eq $name;
    my ($before, $told) = ($seen->{told} // '', told_of($pid, $name) // '');
    @$seen{qw(name told)} = ($name, $told);
    # If a container's shell has become the container's actual program, report nothing, because the component is the
    # same.
    next if $told eq $before;
    frame('P', 0, "exit $pid $before") if $before;
    frame('P', 0, "start $pid $told") if $told;
  }
  my $is_shutdown;
  for my $pid (keys %known) {
    next if $here{$pid};
    my $gone = $known{$pid};
    if (!$gone->{told}) { delete $known{$pid}; delete $status{$pid}; next }
    $gone->{gone} //= $now;
    my $how = delete $status{$pid};
    next if !$how && $events && $now - $gone->{gone} < STATUS_S;
    delete $known{$pid};
    my $event = ($is_shutdown //= shuts_down()) ? 'shutdown' : 'exit';
    frame('P', 0, "$event $pid $gone->{told}" . ($how ? " $how->{code}" : ''));
  }
}
# Whether the machine is shutting down. systemd then stops the containers, and may do that before it ends this process.
sub shuts_down {
  return 1 if init_is('systemd') && `timeout 1 systemctl is-system-running </dev/null 2>/dev/null` eq "stopping\n";
  # At the end of a shutdown, systemd becomes another program, and no longer answers.
  return init_is('systemd-shutdow');
}

sub init_is {
  my $name = shift;
  open(my $file, '<', '/proc/1/comm') or return 0;
  return <$file> eq "$name\n";
}

sub marked {
  my $mark = shift;
  opendir(my $dir, '/proc') or return;
  return grep {
    my $env = '';
    if (open(my $file, '<', "/proc/$_/environ")) { local $/; $env = <$file> // '' }
    index("\0$env", "\0$mark\0") >= 0;
  } grep { /^\d+$/ && $_ != $$ } readdir $dir;
}
sub signal_marked { my ($name, $mark) = @_; kill $name, marked($mark) }
# Returns a process's own process group, its session, and the foreground process group of its terminal.
sub groups_of { my $pid = shift; open(my $file, '<', "/proc/$pid/stat") or return; return (<$file> // '') =~ /^.*\) \S \d+ (\d+) (\d+) \d+ (-?\d+)/s }
sub foreground {
  my %of = map { $_ => [groups_of($_)] } marked(shift);
  # The terminal's shell is the oldest process that began a session and has a terminal. Programs in the background may
  # begin sessions, too, but these have no terminal.
  my ($shell) = sort { $a <=> $b } grep { ($of{$_}[1] // 0) == $_ && $of{$_}[2] > 0 } keys %of;
  return '' unless $shell;
  my $group = $of{$shell}[2];
  # The first process of a pipeline may have ended, and some programs clear their environment.
  my ($leader) = -d "/proc/$group" ? $group : sort { $b <=> $a } grep { ($of{$_}[0] // 0) == $group } keys %of;
  open(my $file, '<', '/proc/' . ($leader // $shell) . '/cmdline') or return '';
  read($file, my $line, 4096);
  return "$group\0$line";
}

sub take {
  my ($type, $id, $payload) = @_;
  my $t = $stream{$id};
  if ($type eq 'O') { open_stream($id, split ' ', $payload) }
  elsif ($type eq 'D') { $t->{q} .= $payload if $t }
  elsif ($type eq 'E') { $t->{ending} = 1 if $t }
  # Data that came before the end is still written.
  elsif ($type eq 'X') { $t && length $t->{q} ? @$t{qw(ending eof)} = (1, 1) : drop($id) }
  elsif ($type eq 'L') { listen_on($id, $payload) }
  elsif ($type eq 'W') { watch() }
  elsif ($type eq 'K') { my ($name, @pids) = split ' ', $payload; frame('R', $id, kill($name, @pids) ? '' : 'gone') }
  elsif ($type eq 'M') { signal_marked(split ' ', $payload, 2) }
  elsif ($type eq 'G') { frame('R', $id, foreground($payload)) }
  elsif ($type eq 'F') { write_file($id, $payload) }
  elsif ($type eq 'T') { frame('R', $id, start_of(split ' ', $payload, 2)) }
  elsif ($type eq 'I') { frame('R', $id, init_is($payload) ? '' : 'gone') }
}

sub ready { vec($_[0], fileno $_[1], 1) }

frame('H', 0, $$);
my ($scanned, $now) = (0, now());
while (1) {
  my ($r, $w) = ('', '');
  my $full = grep { length $_->{q} > MAX_QUEUED } values %stream;
  vec($r, fileno STDIN, 1) = 1 unless $full;
  vec($w, fileno STDOUT, 1) = 1 if length $out;
  vec($r, fileno $events, 1) = 1 if $events;
  if (length $out < MAX_OUT) {
    vec($r, fileno $_, 1) = 1 for values %listener;
    for my $t (values %stream) { vec($r, fileno $t->{s}, 1) = 1 if $t->{state} eq 'open' && !$t->{eof} }
  }
  for my $t (values %stream) {
    vec($w, fileno $t->{s}, 1) = 1 if $t->{state} eq 'connecting' || length $t->{q} || ($t->{ending} && !$t->{shut});
  }
  my $rest = $watching ? $scanned + SCAN_S - $now : undef;
  my $n = select($r, $w, undef, defined $rest && $rest < 0 ? 0 : $rest);
  if ($n < 0) { next if $!{EINTR}; last }
  if ($n) {
    if (ready($w, *STDOUT)) {
      my $m = syswrite(STDOUT, $out, CHUNK);
      if (defined $m) { substr($out, 0, $m, '') } elsif (!$!{EAGAIN} && !$!{EINTR}) { last }
    }
    if (ready($r, *STDIN)) {
      my $m = sysread(STDIN, my $data, CHUNK);
      if (defined $m) { last unless $m; $in .= $data } elsif (!$!{EAGAIN} && !$!{EINTR}) { last }
      while (length $in >= 9) {
        my ($type, $id, $length) = unpack 'a N N', $in;
        last if length $in < 9 + $length;
        my $payload = substr($in, 9, $length);
        substr($in, 0, 9 + $length, '');
        take($type, $id, $payload);
      }
    }
    read_events() if $events && ready($r, $events);
    for my $id (keys %listener) { accept_one($id) if ready($r, $listener{$id}) }
    for my $id (keys %stream) {
      my $t = $stream{$id} or next;
      write_stream($id, $t) if ready($w, $t->{s});
      $t = $stream{$id} or next;
      read_stream($id, $t) if !$t->{eof} && ready($r, $t->{s});
    }
  }
  $now = now();
  if ($watching && $now - $scanned >= SCAN_S) { $scanned = $now; scan($now) }
}
