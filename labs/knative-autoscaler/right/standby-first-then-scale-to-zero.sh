#!/usr/bin/env bash
# Tests the standby first, with an unplugged worker. Then takes the autoscaler down by scaling it to zero.
k() { kubectl -n knative-serving "$@"; }
k patch deployment autoscaler -p '{"spec":{"replicas":2}}'
k wait deployment autoscaler --for=jsonpath='{.status.readyReplicas}'=2 --timeout=120s
holder=$(k get lease autoscaler-bucket-00-of-01 -o jsonpath='{.spec.holderIdentity}')
lab unplug "$(k get pod "${holder%_*}" -o jsonpath='{.spec.nodeName}')"
until curl -sSf http://cp-1/report; do sleep 1; done
# A Pod of report would keep responding without an autoscaler.
kubectl wait deployment report-00001-deployment --for=jsonpath='{.spec.replicas}'=0 --timeout=120s

k scale deployment autoscaler --replicas=0
k wait pod -l app=activator --for=condition=Ready=false --timeout=150s
until lab check report-refused >/dev/null; do
  curl -s -m 5 http://cp-1/report || true
  sleep 1
done
lab answer shop-meanwhile 'Straight to the Pod of the shop'
