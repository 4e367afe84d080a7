#!/usr/bin/env bash
# For each drill: finds the part from the outside, reads the cause in its log, restores the file, and adds up the cost.
refuses() { # HOST:PORT
  local status=0
  curl -sk --max-time 2 -o /dev/null "https://$1/livez" || status=$?
  [ "$status" = 7 ]
}
suspect() { # prints a node, and the program that does not run on it
  local node
  for node in lb-1 lb-2; do refuses "$node:6443" && echo "$node haproxy" && return; done
  for node in cp-1 cp-2 cp-3; do refuses "$node:2379" && echo "$node etcd" && return; done
  for node in cp-1 cp-2 cp-3; do refuses "$node:6443" && echo "$node kube-apiserver" && return; done
  for node in w-1 w-2; do refuses "$node:10250" && echo "$node kubelet" && return; done
  for node in cp-1 cp-2 cp-3; do
    ssh "$node" 'for program in kube-scheduler kube-controller-manager; do
      pgrep -x "${program:0:15}" >/dev/null || { echo "$(hostname) $program"; exit; }
    done; false' && return
  done
  return 1
}
culprit() { # NODE PROGRAM: prints the setting or the file that the program complains about
  ssh "$1" bash -s -- "$2" <<'SCRIPT'
manifest=/etc/kubernetes/manifests/$1.yaml
case $1 in
  haproxy | kubelet) log=$(journalctl -u "$1" -n 40 --no-pager) ;;
  *)
    [ -e "$manifest" ] || { echo "$manifest"; exit; }
    log=$(crictl logs "$(crictl ps -aq --name "$1" | head -n 1)" 2>&1)
    ;;
esac
grep -oP -m 1 "(unknown flag: --|not defined: -|unknown (keyword|option) ')\K[a-z-]+" <<<"$log" ||
  grep -i 'no such file\|ENOENT' <<<"$log" | grep -v bootstrap-kubelet | grep -oP '/(etc|var)/[\w/.-]+\w' | tail -n 1 | grep .
SCRIPT
}
restore() { # NODE PROGRAM CULPRIT
  ssh "$1" bash -es -- "$2" "$3" <<'SCRIPT'
case $1:$2 in
  haproxy:*) tar -xPf /root/backup.tar && systemctl reset-failed haproxy && systemctl restart haproxy ;;
  *:/etc/kubernetes/manifests/* | *:[a-z]*) tar -xPf /root/backup.tar "/etc/kubernetes/manifests/$1.yaml" ;;
  *) tar -xPf /root/backup.tar "$2" && systemctl restart kubelet ;;
esac
SCRIPT
}
cost() { # prints the work that has stopped for 2 s or more since the last drill began
  lab evidence --json | jq -rs '
    (map(select(.kind == "note" and .topic == "drill")) | last | .values.sinceMs) as $since
    # A failed probe counts until the next probe was sent.
    | def failed(probes): map(select(probes)) | [., .[1:]] | transpose
        | map(select((.[0].ok | not) and .[1].sinceMs > $since) | .[1].sinceMs - ([.[0].sinceMs, $since] | max)) | add // 0;
      # From the exit of the holder until the lease has another one.
      def leaderless($name): reduce .[] as $line ({ms: 0};
        if $line.kind == "lease" and $line.name == $name and $line.holder != "" and $line.holder != .holder then
          {holder: $line.holder, ms: (.ms + (if .ended >= $since then $line.ms - .ended else 0 end))}
        elif $line.kind == "process" and $line.event == "exit" and $line.component == $name
          and ((.holder // "") | startswith($line.node + "_")) then .ended //= $line.ms
        else . end) | .ms;
    {
      writes: failed(.kind == "api" and .target == "lb" and .op == "write"),
      scheduling: leaderless("kube-scheduler"),
      controllers: leaderless("kube-controller-manager"),
      web: failed(.kind == "app")
    } | with_entries(select(.value >= 2000)) | keys | if length == 0 then "nothing" else join(" ") end'
}

for drill in 1 2 3 4 5 6; do
  until lab start; do sleep 1; done
  while { lab check "what-$drill" --json || true; } | jq -e '.tasks[0].code == "not-started"' >/dev/null; do sleep 0.5; done
  until read -r node program < <(suspect) && found=$(culprit "$node" "$program"); do sleep 0.5; done
  lab answer "what-$drill" "$node" "$program" "$found"
  restore "$node" "$program" "$found"
  lab check "repair-$drill" --watch | tail -n 3
  lab answer "cost-$drill" "$(cost)"
done
