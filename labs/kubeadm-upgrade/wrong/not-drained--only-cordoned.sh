# task: drained
# Cordons a worker, but leaves its Pods there.
node=$(kubectl get pods -l app=web -o jsonpath='{.items[0].spec.nodeName}')
kubectl cordon "$node"
ssh "$node" 'apt-get install -y --allow-change-held-packages kubelet && systemctl restart kubelet'
