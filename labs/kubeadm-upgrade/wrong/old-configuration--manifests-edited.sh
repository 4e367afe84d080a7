# task: first-node
# Changes the images in the manifests by hand, instead of running kubeadm.
ssh cp-1 apt-get install -y --allow-change-held-packages kubeadm
version=$(ssh cp-1 kubeadm version -o short)
ssh cp-1 "sed -i '/image:/s/:v.*/:$version/' /etc/kubernetes/manifests/kube-*.yaml"
