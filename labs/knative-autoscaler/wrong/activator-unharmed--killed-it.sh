# task: report-refused
# Kills the activator instead of waiting for its readiness probe to fail.
lab power-off "$(node_of_leader)"
lab kill "pod/knative-serving/$($K get pods -l app=activator -o jsonpath='{.items[0].metadata.name}')"
$K wait pod -l app=activator --for=condition=Ready=false --timeout=60s
until [ "$(curl -s -m 3 -o /dev/null -w '%{http_code}' http://cp-1/report)" = 503 ]; do sleep 1; done
