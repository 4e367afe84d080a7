# Steps that the wrong attempts of this lab share.

# Opens watches until HAProxy reports two sessions to cp-2. One could be a passing request. The count is only read once
# a watch runs, because just after a reload the old process may still answer.
open_sessions_to_cp_2() {
  local out sessions=0
  while ((sessions < 2)); do
    out=$(mktemp)
    kubectl get nodes -w >"$out" 2>&1 &
    until [ -s "$out" ]; do sleep 0.2; done
    sessions=$(ssh lb-1 "echo 'show stat' | socat - /var/lib/haproxy/admin.sock" | awk -F, '$2 == "cp-2" {print $5}') || sessions=0
  done
}
