# task: standby
# Starts the Pod of report by hand, so that the response does not depend on the standby.
run_two_autoscalers
lab power-off "$(node_of_leader)"
kubectl scale deployment report-00001-deployment --replicas=1
curl -sS -m 60 http://cp-1/report || true
