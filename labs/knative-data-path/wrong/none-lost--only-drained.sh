# task: webhook-stays
# Evicts a webhook Pod as the drain of the earlier task does, and deletes none.
serving patch hpa webhook -p '{"spec":{"minReplicas":2}}'
serving patch pdb webhook-pdb --type merge -p '{"spec":{"minAvailable":null,"maxUnavailable":1}}'
serving wait deployment webhook --for=jsonpath='{.status.readyReplicas}'=2 --timeout=90s
serving wait pdb webhook-pdb --for=jsonpath='{.status.disruptionsAllowed}'=1 --timeout=60s
node=$(serving get pods -l app=webhook -o jsonpath='{.items[0].spec.nodeName}')
kubectl drain "$node" --pod-selector app=webhook --delete-emptydir-data --timeout=8s || true
