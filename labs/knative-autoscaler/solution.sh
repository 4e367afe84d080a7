#!/usr/bin/env bash
# Loses the only autoscaler with its worker, then runs two autoscalers and loses the leader again.
K="kubectl -n knative-serving"
node_of_leader() {
  holder=$($K get lease autoscaler-bucket-00-of-01 -o jsonpath='{.spec.holderIdentity}')
  $K get pod "${holder%_*}" -o jsonpath='{.spec.nodeName}'
}
run_two_autoscalers() {
  $K scale deployment autoscaler --replicas=2
  $K wait deployment autoscaler --for=jsonpath='{.status.readyReplicas}'=2 --timeout=120s
}

node=$(node_of_leader)
lab power-off "$node"
$K wait pod -l 'app in (activator, autoscaler)' --for=condition=Ready=false --timeout=120s
# A request is still held for a moment, until Knative has removed the activator from the Service.
until lab check report-refused >/dev/null; do
  curl -s -m 5 http://cp-1/report || true
  sleep 1
done
lab answer shop-meanwhile 'Straight to the Pod of the shop'

lab power-on "$node"
$K wait pod -l 'app in (activator, autoscaler)' --for=condition=Ready --timeout=120s
run_two_autoscalers
lab power-off "$(node_of_leader)"
until curl -sSf http://cp-1/report; do sleep 1; done
