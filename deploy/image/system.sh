#!/bin/sh
# Writes the first layer of an image to standard output: Debian's essential packages, the named ones, and all that these
# depend on.
#
#   system.sh ARCH SECONDS "$(cat debian.sources)" PACKAGE…
#
# SECONDS since 1970 is the time that all files get.
#
# The packages are unpacked, but none of their scripts runs. So this needs neither root nor an emulator for another
# architecture, and the same packages always give the same bytes. apt verifies them against Debian's signed lists.
set -eu
arch=$1 seconds=$2 sources=$3
shift 3

export LC_ALL=C
umask 022
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM
cd "$work"

download() {
  mkdir -p apt/none apt/sources apt/lists/partial apt/archives/partial
  : >apt/status
  printf '%s\n' "$sources" >apt/sources/debian.sources
  # Of this machine's settings, only those for the network apply, such as a proxy.
  apt-config dump Acquire | grep -v '^Acquire::IndexTargets' >apt/config
  cat >>apt/config <<CONFIG
APT::Architecture "$arch"; APT::Architectures { "$arch"; }; APT::Install-Recommends "false";
APT::Sandbox::User "$(id -un)"; Acquire::Languages "none"; Acquire::Retries "3";
Dir::State "$work/apt"; Dir::State::status "$work/apt/status"; Dir::Cache "$work/apt";
Dir::Etc "$work/apt"; Dir::Etc::Parts "none"; Dir::Etc::PreferencesParts "none"; Dir::Etc::SourceParts "sources";
CONFIG
  export APT_CONFIG="$work/apt/config"
  apt-get -q update --error-on=any
  apt-get -q -y --download-only install '?essential' usr-is-merged mawk "$@"
}

unpack() {
  mkdir -p root/var/lib/dpkg
  for folder in bin sbin lib lib64; do
    mkdir -p "root/usr/$folder"
    ln -s "usr/$folder" "root/$folder"
  done
  for package in apt/archives/*.deb; do
    dpkg-deb --fsys-tarfile "$package" >package.tar
    tar -x -f package.tar -C root --keep-directory-symlink --no-same-owner --same-permissions
    # Scanners read this file to find out which versions an image has.
    { dpkg-deb --field "$package" && printf 'Status: install ok installed\n\n'; } >>root/var/lib/dpkg/status
  done
}

# Does what labs need of the work of the packages' scripts.
configure() {
  mkdir -p mnt opt usr/local/bin usr/local/sbin
  rm -rf var/run
  ln -s /run var/run
  cp usr/share/base-files/profile usr/share/libc-bin/nsswitch.conf etc
  { cat usr/share/base-passwd/passwd.master && echo 'halab:*:1000:1000::/home/halab:/bin/bash'; } >etc/passwd
  { cat usr/share/base-passwd/group.master && echo 'halab:*:1000:'; } >etc/group
  alternative bin/mawk awk
  alternative bin/which.debianutils which
  alternative bin/less pager
  alternative bin/nano editor
  alternative bin/vim.tiny vi view vim
  alternative bin/nc.openbsd nc netcat
  for name in iptables ip6tables; do
    alternative sbin/xtables-nft-multi "$name" "$name-save" "$name-restore"
  done
}

# alternative PROGRAM NAME…: gives a program below /usr further names, if the image has it.
alternative() {
  program=usr/$1
  shift
  [ -e "$program" ] || return 0
  for link; do ln -sf "${program##*/}" "${program%/*}/$link"; done
}

trim() {
  # The licenses stay.
  find usr/share/doc ! -type d ! -name copyright ! -xtype d -delete
  find usr/share/doc -type d -empty -delete
  rm -rf usr/share/info usr/share/lintian usr/share/locale usr/share/man usr/lib/*/gconv
  # keepalived depends on all of Perl, but needs only its library. Labs use the modules of perl-base.
  rm -rf usr/share/perl usr/lib/*/perl
  find . -perm /6000 -exec chmod a-s {} +
}

download "$@" >&2
unpack
cd root
configure
trim
tar -c --format=gnu --sort=name --mtime="@$seconds" --owner=0 --group=0 --numeric-owner .
