# task: held-lost
# Deletes the activator's Pod. After SIGTERM, the activator still answers the request that it holds.
curl -sS http://cp-1/report &
kubectl wait deployment report-00001-deployment --for=jsonpath='{.spec.replicas}'=1 --timeout=60s
$K delete pod -l app=activator --wait=false
wait
