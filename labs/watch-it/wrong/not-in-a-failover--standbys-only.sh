# task: read-by-hand
# Saves the zeros of the two standbys while a scheduler leads.
token=$(kubectl -n kube-system create token prometheus)
for node in cp-1 cp-2 cp-3; do
  ssh "$node" "curl -sk --retry 30 --retry-delay 1 --retry-all-errors -f --oauth2-bearer $token https://127.0.0.1:10259/metrics"
done | grep '^leader_election_master_status.* 0$' >~/reading.txt
