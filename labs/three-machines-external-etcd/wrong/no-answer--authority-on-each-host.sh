#!/usr/bin/env bash
# task: etcd
# Creates the certificates on each host, and so gets three authorities.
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

for host in etcd-1 etcd-2 etcd-3; do
  for part in etcd-ca etcd-server etcd-peer etcd-healthcheck-client; do
    ssh $host kubeadm init phase certs $part --config etcd.yaml
  done
done
for host in etcd-1 etcd-2 etcd-3; do ssh $host kubeadm init phase etcd local --config etcd.yaml; done
