# lab: failover-timing
# title: The leading scheduler crashes, and the next one stops cleanly
holder() { kubectl -n kube-system get lease kube-scheduler -o jsonpath='{.spec.holderIdentity}'; }
until_another_holds() { # HOLDER-BEFORE
  local now
  until now=$(holder) && [ -n "$now" ] && [ "$now" != "$1" ]; do sleep 0.2; done
}
leader=$(holder)
lab kill "${leader%_*}/kube-scheduler"
until_another_holds "$leader"
sleep 6
leader=$(holder)
lab term "${leader%_*}/kube-scheduler"
until_another_holds "$leader"
