# lab: drain-blocked
# title: A budget blocks a drain, and then allows it
kubectl rollout status deployment/web --timeout=60s

# begin
worker=$(kubectl get pods -l app=web -o jsonpath='{.items[0].spec.nodeName}')
kubectl drain "$worker" --ignore-daemonsets --timeout=12s || true
kubectl patch pdb web --type=merge -p '{"spec":{"minAvailable":null,"maxUnavailable":1}}'
kubectl drain "$worker" --ignore-daemonsets --timeout=60s
kubectl rollout status deployment/web --timeout=60s
sleep 3
kubectl uncordon "$worker"
sleep 2
