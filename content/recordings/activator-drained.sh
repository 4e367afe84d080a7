# lab: knative-data-path
# title: A budget blocks the drain of an activator until it is changed
K="kubectl -n knative-serving"
$K patch hpa activator -p '{"spec":{"minReplicas":3}}'
$K patch hpa webhook -p '{"spec":{"minReplicas":2}}'
until $K get deployment activator | grep -q 3/3 && $K get deployment webhook | grep -q 2/2; do sleep 0.5; done
sleep 5
# begin
K="kubectl -n knative-serving"
node=$($K get pods -l app=activator -o jsonpath='{.items[0].spec.nodeName}')
kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data --timeout=8s || true
for name in activator webhook; do
  $K patch pdb $name-pdb --type merge -p '{"spec":{"minAvailable":null,"maxUnavailable":1}}'
done
kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data --timeout=200s
kubectl uncordon "$node"
sleep 3
