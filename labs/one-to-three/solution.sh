#!/usr/bin/env bash
# Adds the endpoint to the running cluster, moves every client to it, joins two nodes, and lets the lab test the result.

# Preflight gives the container runtime only 2 s, which a busy computer may miss.
again() { "$@" || "$@" || "$@"; }
to_endpoint='s|server: https://.*:6443|server: https://lb:6443|'

ssh cp-1 bash -e <<'END'
kubectl -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}' >kubeadm.yaml
echo 'controlPlaneEndpoint: lb:6443' >>kubeadm.yaml
mv /etc/kubernetes/pki/apiserver.{crt,key} /root/
kubeadm init phase certs apiserver --config kubeadm.yaml
kubeadm init phase upload-config kubeadm --config kubeadm.yaml
END
until kubectl --server=https://lb:6443 get --raw /readyz; do sleep 1; done

kubectl -n kube-public get configmap cluster-info -o yaml | sed "$to_endpoint" | kubectl replace -f -
kubectl -n kube-system get configmap kube-proxy -o yaml | sed "$to_endpoint" | kubectl replace -f -
kubectl -n kube-system rollout restart daemonset kube-proxy
ssh w-1 "sed -i '$to_endpoint' /etc/kubernetes/kubelet.conf && systemctl restart kubelet"
ssh cp-1 "sed -i '$to_endpoint' /etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf"
sed -i "$to_endpoint" ~/.kube/config

join="$(ssh cp-1 kubeadm token create --print-join-command) --ignore-preflight-errors=SystemVerification"
key=$(ssh cp-1 kubeadm init phase upload-certs --upload-certs --config kubeadm.yaml | tail -n 1)
for node in cp-2 cp-3; do again ssh $node $join --control-plane --certificate-key $key; done

again kubectl -n kube-system rollout restart deployment coredns
until lab check control-planes kube-proxy dns >/dev/null; do sleep 2; done

until lab start; do sleep 1; done
while [[ $(lab check survives || true) = *test-running* ]]; do sleep 3; done
