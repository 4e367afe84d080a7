#!/usr/bin/env bash
# Edits kubeadm-config directly, issues the certificate with flags, and lets kubeadm's phases write admin.conf and
# cluster-info. Copies the CA keys by hand, joins cp-3 before cp-2, and replaces Pods by deleting them.
cd "$(mktemp -d)" || exit
retry() { for _ in $(seq "$1"); do "${@:2}" && return; sleep 2; done; return 1; }
edit() { kubectl -n kube-system get configmap "$1" -o json | jq "$2" | kubectl replace -f -; }

edit kubeadm-config '.data.ClusterConfiguration += "controlPlaneEndpoint: lb:6443\n"'
ssh cp-1 bash -e <<'END'
flags="--control-plane-endpoint lb:6443 --kubernetes-version $(kubeadm version -o short)"
cd /etc/kubernetes
rm pki/apiserver.crt pki/apiserver.key admin.conf
kubeadm init phase certs apiserver $flags --apiserver-cert-extra-sans 172.30.0.10
kubeadm init phase kubeconfig admin $flags
until kubectl get --raw /readyz; do sleep 1; done
kubeadm init phase bootstrap-token
tar cf /root/ca.tar pki/ca.* pki/sa.* pki/front-proxy-ca.* pki/etcd/ca.*
END
scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config
ssh w-1 'export KUBECONFIG=/etc/kubernetes/kubelet.conf
  kubectl config set-cluster "$(kubectl config get-clusters | tail -n 1)" --server=https://lb:6443
  systemctl restart kubelet'
edit kube-proxy '.data["kubeconfig.conf"] |= sub("172.30.0.11"; "lb")'
kubectl -n kube-system delete pods -l k8s-app=kube-proxy

join=$(ssh cp-1 kubeadm token create --print-join-command)
scp cp-1:/root/ca.tar ca.tar
for node in cp-3 cp-2; do
  ssh $node 'tar x -C /etc/kubernetes' <ca.tar
  retry 3 ssh $node "$join --control-plane --ignore-preflight-errors=SystemVerification"
done
rm ca.tar; ssh cp-1 rm /root/ca.tar
retry 3 kubectl -n kube-system delete "$(kubectl -n kube-system get pods -l k8s-app=kube-dns -o name | tail -n 1)" --wait=false
retry 30 lab check control-planes dns >/dev/null

retry 20 lab start
while [[ $(lab check survives || true) = *test-running* ]]; do sleep 3; done
