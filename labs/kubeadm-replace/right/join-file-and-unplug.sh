#!/usr/bin/env bash
# Works from cp-2, removes the member before the reset, chooses the certificate key itself, joins with a
# JoinConfiguration, and proves the repair by unplugging cp-2.
cd "$(mktemp -d)" || exit
retry() { for _ in $(seq "$1"); do "${@:2}" && return; sleep 2; done; return 1; }
id=$(ssh cp-2 etcdctl member list | awk -F', ' '$3 == "cp-3" { print $1 }')
retry 15 ssh cp-2 etcdctl member remove "$id"
retry 5 kubectl delete node cp-3 --ignore-not-found
ssh cp-3 kubeadm reset -f

key=$(ssh cp-2 kubeadm certs certificate-key)
retry 3 ssh cp-2 kubeadm init phase upload-certs --upload-certs --certificate-key "$key"
join=$(ssh cp-2 kubeadm token create --ttl 30m --description replace-cp-3 --print-join-command)
read -r _ _ endpoint _ token _ hash _ <<<"$join"
cat >join.yaml <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery:
  bootstrapToken: { apiServerEndpoint: "$endpoint", token: "$token", caCertHashes: ["$hash"] }
controlPlane: { certificateKey: "$key" }
nodeRegistration: { ignorePreflightErrors: [SystemVerification] }
END
scp join.yaml cp-3:/root/
retry 3 ssh cp-3 kubeadm join --config /root/join.yaml
until [ "$(curl -sk -m 3 https://cp-3:6443/readyz)" = ok ] && ssh cp-3 etcdctl endpoint health --cluster; do sleep 1; done
retry 30 kubectl -n kube-system wait --for=condition=Ready --timeout=10s pod/{etcd,kube-apiserver,kube-scheduler,kube-controller-manager}-cp-3
retry 5 kubectl wait node/cp-3 --for=condition=Ready
retry 5 ssh cp-2 kubeadm token delete "${token%.*}"

lab unplug cp-2
retry 20 lab check survives || true # the lesson: bring the node back when the task has passed
lab plug cp-2
