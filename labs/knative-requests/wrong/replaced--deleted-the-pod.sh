# task: from-zero
# Deletes the Pod that responded. A client is still sending requests, so Knative does not scale down.
curl -sS http://cp-1/report
timeout 60 bash -c 'while sleep 2; do curl -s http://cp-1/report; done' </dev/null >/dev/null 2>&1 &
kubectl delete pod -l serving.knative.dev/service=report --wait=false
