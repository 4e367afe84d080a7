#!/usr/bin/env bash
# Builds etcd on its three hosts, then the cluster on top of it, and lets the lab test the result.

# Preflight gives the container runtime only 2 s, which a busy computer may miss.
again() { "$@" || "$@" || "$@"; }

cat >standalone.yaml <<'END'
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
address: 127.0.0.1
authentication:
  anonymous: { enabled: false }
  webhook: { enabled: false }
authorization: { mode: AlwaysAllow }
cgroupDriver: systemd
staticPodPath: /etc/kubernetes/manifests
END
cat >20-etcd.conf <<'END'
[Service]
ExecStart=
ExecStart=/usr/bin/kubelet --config=/etc/kubernetes/standalone.yaml
END
for host in etcd-1 etcd-2 etcd-3; do
  scp standalone.yaml $host:/etc/kubernetes/
  scp 20-etcd.conf $host:/etc/systemd/system/kubelet.service.d/
  ssh $host 'systemctl daemon-reload && systemctl restart kubelet'
done

for n in 1 2 3; do
  cat >etcd-$n.yaml <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
nodeRegistration:
  name: etcd-$n
localAPIEndpoint:
  advertiseAddress: 172.30.0.3$n
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(ssh etcd-1 kubeadm version -o short)
etcd:
  local:
    extraArgs:
      - name: initial-cluster
        value: etcd-1=https://172.30.0.31:2380,etcd-2=https://172.30.0.32:2380,etcd-3=https://172.30.0.33:2380
END
  scp etcd-$n.yaml etcd-$n:etcd.yaml
done

ssh etcd-1 'cat >sign.sh && bash -e sign.sh </dev/null' <<'END'
kubeadm init phase certs etcd-ca --config etcd.yaml
for host in etcd-3 etcd-2 etcd-1; do
  scp $host:etcd.yaml $host.yaml
  rm -f /etc/kubernetes/pki/etcd/{server,peer,healthcheck-client}.*
  for part in etcd-server etcd-peer etcd-healthcheck-client; do
    kubeadm init phase certs $part --config $host.yaml
  done
  if [ $host != etcd-1 ]; then
    ssh $host mkdir -p /etc/kubernetes/pki/etcd
    scp -p /etc/kubernetes/pki/etcd/{ca.crt,server.*,peer.*,healthcheck-client.*} $host:/etc/kubernetes/pki/etcd/
  fi
done
kubeadm init phase certs apiserver-etcd-client --config etcd.yaml
ssh cp-1 mkdir -p /etc/kubernetes/pki/etcd
scp -p /etc/kubernetes/pki/etcd/ca.crt cp-1:/etc/kubernetes/pki/etcd/
scp -p /etc/kubernetes/pki/apiserver-etcd-client.* cp-1:/etc/kubernetes/pki/
END

for host in etcd-1 etcd-2 etcd-3; do ssh $host kubeadm init phase etcd local --config etcd.yaml; done
until lab check etcd >/dev/null; do sleep 1; done

ssh lb-1 'cat >>/etc/haproxy/haproxy.cfg && systemctl enable --now haproxy' <<'END'
frontend api
    bind :6443
    default_backend api-servers

backend api-servers
    balance roundrobin
    option httpchk GET /readyz
    default-server check check-ssl verify none inter 1s fall 2 rise 1 on-marked-down shutdown-sessions
    server cp-1 cp-1:6443
    server cp-2 cp-2:6443
    server cp-3 cp-3:6443
END

# shellcheck disable=SC2087 # The workstation fills in the version.
ssh cp-1 'cat >kubeadm.yaml' <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(ssh cp-1 kubeadm version -o short)
controlPlaneEndpoint: lb:6443
networking:
  podSubnet: 10.244.0.0/16
etcd:
  external:
    endpoints:
      - https://172.30.0.31:2379
      - https://172.30.0.32:2379
      - https://172.30.0.33:2379
    caFile: /etc/kubernetes/pki/etcd/ca.crt
    certFile: /etc/kubernetes/pki/apiserver-etcd-client.crt
    keyFile: /etc/kubernetes/pki/apiserver-etcd-client.key
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
mode: nftables
conntrack:
  maxPerCore: 0
  tcpCloseWaitTimeout: 0s
  tcpEstablishedTimeout: 0s
END
again ssh cp-1 kubeadm init --config kubeadm.yaml --upload-certs --ignore-preflight-errors=SystemVerification

join="$(ssh cp-1 kubeadm token create --print-join-command) --ignore-preflight-errors=SystemVerification"
key=$(ssh cp-1 kubeadm init phase upload-certs --upload-certs --config kubeadm.yaml | tail -n 1)
for node in cp-2 cp-3; do again ssh $node $join --control-plane --certificate-key $key; done
again ssh w-1 $join

ssh cp-1 kubectl -n kube-system rollout restart deployment coredns
until lab check control-planes worker dns >/dev/null; do sleep 1; done

until lab start; do sleep 1; done
while [[ $(lab check survives || true) = *still-testing* ]]; do sleep 5; done
