#!/usr/bin/env bash
# Names the members infra1 to infra3 and signs on each host. Creates the cluster on cp-3, with the balancer's address as
# the endpoint, a certificate key chosen in advance, and etcd's client files in a folder of their own.
cd "$(mktemp -d)" || exit
retry() { for _ in $(seq "$1"); do "${@:2}" && return; sleep 2; done; return 1; }
skip=--ignore-preflight-errors=SystemVerification pki=/etc/kubernetes/pki
version=$(ssh cp-3 kubeadm version -o short)
cat >kubelet.yaml <<'END'
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
address: 127.0.0.1
authentication: { anonymous: { enabled: false }, webhook: { enabled: false } }
authorization: { mode: AlwaysAllow }
cgroupDriver: systemd
staticPodPath: /etc/kubernetes/manifests
END
printf '%s\n' '[Service]' ExecStart= 'ExecStart=/usr/bin/kubelet --config=/etc/kubernetes/kubelet.yaml' Restart=always >30-standalone.conf
for n in 3 2 1; do
  cat >member.yaml <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
nodeRegistration: { name: infra$n }
localAPIEndpoint: { advertiseAddress: 172.30.0.3$n }
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $version
etcd:
  local:
    serverCertSANs: [etcd-$n]
    peerCertSANs: [etcd-$n]
    extraArgs:
      - { name: initial-cluster-token, value: my-etcd }
      - name: initial-cluster
        value: infra1=https://172.30.0.31:2380,infra2=https://172.30.0.32:2380,infra3=https://172.30.0.33:2380
END
  scp member.yaml etcd-$n:/root/
  scp kubelet.yaml etcd-$n:/etc/kubernetes/
  scp 30-standalone.conf etcd-$n:/etc/systemd/system/kubelet.service.d/
  if [ $n = 3 ]; then
    ssh etcd-3 'for c in etcd-ca apiserver-etcd-client; do kubeadm init phase certs $c --config /root/member.yaml || exit; done'
    for f in etcd/ca.crt etcd/ca.key apiserver-etcd-client.crt apiserver-etcd-client.key; do scp -p etcd-3:$pki/$f .; done
  else
    ssh etcd-$n mkdir -p $pki/etcd
    scp -p ca.crt ca.key etcd-$n:$pki/etcd/
  fi
  ssh etcd-$n 'for c in server peer healthcheck-client; do kubeadm init phase certs etcd-$c --config /root/member.yaml || exit; done'
  ssh etcd-$n 'kubeadm init phase etcd local --config /root/member.yaml && systemctl daemon-reload && systemctl restart kubelet'
  [ $n = 3 ] || ssh etcd-$n rm $pki/etcd/ca.key
done
rm ca.key

cat >api.cfg <<'END'

listen k8s
    bind 0.0.0.0:6443
    mode tcp
    option httpchk GET /readyz
    default-server check check-ssl verify none inter 1s fall 2 rise 1 on-marked-down shutdown-sessions
    server a 172.30.0.11:6443
    server b 172.30.0.12:6443
    server c 172.30.0.13:6443
END
scp api.cfg lb-1:/root/
ssh lb-1 'cat /root/api.cfg >>/etc/haproxy/haproxy.cfg && systemctl enable haproxy && systemctl restart haproxy'
retry 30 ssh etcd-3 etcdctl endpoint health --cluster

key=$(ssh cp-3 kubeadm certs certificate-key)
cat >cluster.yaml <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
certificateKey: "$key"
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $version
controlPlaneEndpoint: 172.30.0.10:6443
apiServer: { certSANs: [lb] }
networking: { podSubnet: 10.244.0.0/16 }
etcd:
  external:
    endpoints: ["https://etcd-3:2379", "https://etcd-2:2379", "https://etcd-1:2379"]
    caFile: /etc/etcd-client/ca.crt
    certFile: /etc/etcd-client/apiserver-etcd-client.crt
    keyFile: /etc/etcd-client/apiserver-etcd-client.key
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
mode: nftables
conntrack: { maxPerCore: 0, tcpCloseWaitTimeout: 0s, tcpEstablishedTimeout: 0s }
END
ssh cp-3 mkdir -p /etc/etcd-client
scp -p ca.crt apiserver-etcd-client.crt apiserver-etcd-client.key cp-3:/etc/etcd-client/
scp cluster.yaml cp-3:/root/
retry 3 ssh cp-3 "kubeadm init --config /root/cluster.yaml --upload-certs $skip"
mkdir -p ~/.kube
scp cp-3:/etc/kubernetes/admin.conf ~/.kube/config
join=$(retry 10 ssh cp-3 kubeadm token create --print-join-command)
retry 3 ssh w-1 "$join $skip"
for n in cp-2 cp-1; do
  retry 3 ssh $n "$join --control-plane --certificate-key $key $skip"
  until [ "$(curl -sk -m 3 https://$n:6443/readyz)" = ok ]; do sleep 1; done
done
retry 5 kubectl wait nodes --all --for=condition=Ready --timeout=30s
# More replicas instead of a restart: the new ones prefer other nodes.
retry 5 kubectl -n kube-system scale deployment coredns --replicas=4
retry 3 kubectl -n kube-system rollout status deployment/coredns --timeout=40s
retry 5 kubectl -n kube-system wait pods --all --for=condition=Ready --timeout=30s

retry 20 lab start
while [[ $(lab check survives || true) = *still-testing* ]]; do sleep 5; done
