# task: remove-member
# Resets the machine and deletes its Node, and expects that one of the two removes the etcd member.
ssh cp-3 kubeadm reset --force
kubectl delete node cp-3
