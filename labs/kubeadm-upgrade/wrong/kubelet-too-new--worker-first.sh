# task: kubelets
# Tries the new version on a worker first, because a worker seems to be the smallest risk.
kubectl drain w-1 --ignore-daemonsets
ssh w-1 'apt-get install -y --allow-change-held-packages kubelet && systemctl restart kubelet'
kubectl uncordon w-1
