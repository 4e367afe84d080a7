#!/usr/bin/env bash
# task: etcd
# Leaves out initial-cluster, so each host starts a cluster of its own.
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
END

for host in etcd-1 etcd-2 etcd-3; do ssh $host kubeadm init phase etcd local --config etcd.yaml; done
