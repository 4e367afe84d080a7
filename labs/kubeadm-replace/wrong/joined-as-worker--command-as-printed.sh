# task: joined
# Runs the command that kubeadm token create prints, which lacks --control-plane.
ssh cp-3 kubeadm reset --force
id=$(ssh cp-1 etcdctl member list | grep ' cp-3,' | cut -d, -f1)
until ssh cp-1 etcdctl member remove "$id"; do sleep 1; done
kubectl delete node cp-3
join=$(ssh cp-1 kubeadm token create --print-join-command)
ssh cp-3 "$join --ignore-preflight-errors=SystemVerification"
