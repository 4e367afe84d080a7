# task: served
# shellcheck disable=SC2154 # common.sh sets the variables.
# Grows the cluster, but powers cp-1 on again as soon as the test has created its Pod.
configure_endpoint
issue_certificate
kubectl -n kube-public get configmap cluster-info -o yaml | sed "$to_endpoint" | kubectl replace -f -
kubectl -n kube-system get configmap kube-proxy -o yaml | sed "$to_endpoint" | kubectl replace -f -
kubectl -n kube-system rollout restart daemonset kube-proxy
ssh w-1 "sed -i '$to_endpoint' /etc/kubernetes/kubelet.conf && systemctl restart kubelet"
sed -i "$to_endpoint" ~/.kube/config

join="$(ssh cp-1 kubeadm token create --print-join-command) --ignore-preflight-errors=SystemVerification"
key=$(ssh cp-1 kubeadm init phase upload-certs --upload-certs --config kubeadm.yaml | tail -n 1)
for node in cp-2 cp-3; do again ssh $node "$join --control-plane --certificate-key $key"; done
until lab check control-planes >/dev/null; do sleep 2; done

until lab start; do sleep 1; done
until kubectl get pod canary-1 --request-timeout=2s; do sleep 0.5; done
lab power-on cp-1
while [[ $(lab check survives || true) = *test-running* ]]; do sleep 3; done
[[ $(lab check survives || true) = *disturbed* ]]
