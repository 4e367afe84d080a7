# task: budget
# The only budget is a good one, but it covers the Pods of another application.
kubectl delete pdb web
kubectl create deployment other --image=halab.dev/web:1 --replicas=3
kubectl rollout status deployment/other --timeout=60s
kubectl create pdb other --selector=app=other --max-unavailable=1
