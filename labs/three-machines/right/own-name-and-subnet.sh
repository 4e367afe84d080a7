#!/usr/bin/env bash
# Uses the endpoint k8s-api.example, the Service range 10.100.0.0/16 and a listen section in HAProxy. Joins the worker
# first and cp-3 before cp-2, copies the authorities by hand, and moves DNS by deleting one Pod.
cd "$(mktemp -d)" || exit
retry() { for _ in $(seq "$1"); do "${@:2}" && return; sleep 2; done; return 1; }
skip=--ignore-preflight-errors=SystemVerification
for n in cp-1 cp-2 cp-3 w-1; do ssh $n "echo '172.30.0.10 k8s-api.example' >>/etc/hosts"; done
cat >api.cfg <<'END'

listen kubernetes
    bind *:6443
    mode tcp
    balance leastconn
    option httpchk
    http-check send meth GET uri /readyz
    http-check expect status 200
    default-server check check-ssl verify none inter 1s fall 2 rise 2 on-marked-down shutdown-sessions
    server master1 172.30.0.11:6443
    server master2 172.30.0.12:6443
    server master3 172.30.0.13:6443
END
scp api.cfg lb-1:/root/
ssh lb-1 'cat /root/api.cfg >>/etc/haproxy/haproxy.cfg && systemctl enable haproxy && systemctl restart haproxy'
cat >cluster.yaml <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(ssh cp-1 kubeadm version -o short)
controlPlaneEndpoint: k8s-api.example:6443
networking:
  podSubnet: 10.244.0.0/16
  serviceSubnet: 10.100.0.0/16
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
mode: nftables
conntrack: { maxPerCore: 0, tcpCloseWaitTimeout: 0s, tcpEstablishedTimeout: 0s }
END
scp cluster.yaml cp-1:/root/
retry 3 ssh cp-1 "kubeadm init --config /root/cluster.yaml $skip || { kubeadm reset -f; false; }"
# The workstation's /etc/hosts belongs to root, so its kubeconfig has the address, and the name for TLS.
mkdir -p ~/.kube
scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config
kubectl config set-cluster kubernetes --server=https://172.30.0.10:6443 --tls-server-name=k8s-api.example

join=$(retry 10 ssh cp-1 kubeadm token create --ttl 1h --print-join-command)
retry 3 ssh w-1 "$join $skip"
ssh cp-1 'cd /etc/kubernetes && tar cf /root/ca.tar pki/ca.* pki/sa.* pki/front-proxy-ca.* pki/etcd/ca.*'
scp cp-1:/root/ca.tar ca.tar
for n in cp-3 cp-2; do
  scp ca.tar $n:/root/
  ssh $n 'tar xf /root/ca.tar -C /etc/kubernetes && rm /root/ca.tar'
  retry 3 ssh $n "$join --control-plane $skip"
  until [ "$(curl -sk -m 3 https://$n:6443/readyz)" = ok ]; do sleep 1; done
done
rm ca.tar; ssh cp-1 rm /root/ca.tar
retry 5 kubectl wait nodes --all --for=condition=Ready --timeout=30s

dns() { kubectl -n kube-system get pods -l k8s-app=kube-dns "$@"; }
until dns -o json | jq -e '[.items[].spec.nodeName // empty] | unique | length > 1'; do
  kubectl -n kube-system delete "$(dns -o name | tail -n 1)" || true
  retry 3 kubectl -n kube-system rollout status deployment/coredns --timeout=30s
done
retry 5 kubectl -n kube-system wait pods --all --for=condition=Ready --timeout=30s

retry 20 lab start
while [[ $(lab check survives || true) = *still-testing* ]]; do sleep 5; done
