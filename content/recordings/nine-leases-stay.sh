# lab: knative-leases
# title: A second controller waits, and takes over when the first one stops
# begin
K="kubectl -n knative-serving"
holders() { $K get leases -o jsonpath='{range .items[*]}{.metadata.name} {.spec.holderIdentity}{"\n"}{end}' | grep '^controller\.'; }
first=$(holders | head -n 1 | sed 's/.* //; s/_.*//')
$K scale deployment controller --replicas=2
$K rollout status deployment/controller --timeout=80s
sleep 15
$K delete pod "$first" --wait=false
until [ "$(holders | grep -v " $first" | grep -c ' controller-')" = 9 ]; do sleep 0.5; done
sleep 3
