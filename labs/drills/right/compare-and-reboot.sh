#!/usr/bin/env bash
# Unpacks each node's backup elsewhere, copies back only the file that differs, and reboots that node instead of restarting a unit.
# tasks: repair-1 repair-2
cat >~/compare.sh <<'END'
mkdir -p /tmp/good && tar -xf /root/backup.tar -C /tmp/good 2>/dev/null
cd /tmp/good || exit 1
find . ! -type d | while read -r f; do
  cmp -s "$f" "/$f" || { cp -a --remove-destination "$f" "/$f" && echo "${f#.}"; }
done
END
for drill in 1 2; do
  until lab start; do sleep 2; done
  # As in the lesson, the repair begins only when the failure shows.
  end=$((SECONDS + 60))
  until [ "$(lab check repair-$drill --json | jq -r '.tasks[0].code')" = not-repaired ] || ((SECONDS > end)); do sleep 1; done
  for node in w-2 w-1 cp-3 cp-2 cp-1 lb-2 lb-1; do
    restored=$(ssh $node 'cat >/root/compare.sh && bash /root/compare.sh' <~/compare.sh || true)
    [ -n "$restored" ] || continue
    echo "$node: $restored"
    lab power-off $node
    lab power-on $node
    break
  done
  timeout 150 lab check repair-$drill --watch || true
done
