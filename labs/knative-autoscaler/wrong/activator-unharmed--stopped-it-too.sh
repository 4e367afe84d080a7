# task: report-refused
# Stops the activator together with the autoscaler, so that the request fails for another reason.
$K scale deployment activator autoscaler --replicas=0
$K wait pod -l app=autoscaler --for=delete --timeout=60s
curl -sS -m 10 http://cp-1/report || true
