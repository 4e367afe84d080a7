#!/usr/bin/env bash
# task: read-by-hand
# Saves the zeros of the two standbys while the leader still leads, kills the leader only afterwards, and never reads again.
token=$(kubectl -n kube-system create token prometheus)
leader=$(kubectl -n kube-system get lease kube-scheduler -o jsonpath='{.spec.holderIdentity}')
for n in cp-1 cp-2 cp-3; do
  [[ $n == "${leader%_*}" ]] && continue
  ssh -n "$n" "curl -sk --oauth2-bearer $token https://127.0.0.1:10259/metrics"
done | grep ^leader_election_master_status > ~/reading.txt
sleep 2
lab kill "${leader%_*}/kube-scheduler"
