# task: worker
# Joins w-1 with the command that is meant for cp-2 and cp-3.
start_balancer cp-1 cp-2 cp-3
init_first_node --control-plane-endpoint lb:6443 --pod-network-cidr 10.244.0.0/16 --skip-phases=addon
join="$(ssh cp-1 kubeadm token create --print-join-command) --ignore-preflight-errors=SystemVerification"
key=$(ssh cp-1 kubeadm init phase upload-certs --upload-certs | tail -n 1)
again ssh w-1 "$join --control-plane --certificate-key $key"
