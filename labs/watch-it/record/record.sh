#!/usr/bin/env bash
# Records the three runs in a fresh lab, and writes ../runs.json. It takes about five minutes.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
root=$here/../../..
name=record-metrics

trap '"$root/halab" down "$name"' EXIT
"$root/halab" up watch-it --name "$name"
runs=$("$root/halab" exec "$name" workstation -- bash --norc -euo pipefail -c "$(cat "$here/scenes.sh")" </dev/null)
echo "$runs" >"$here/../runs.json"
