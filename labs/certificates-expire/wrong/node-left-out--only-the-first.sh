# task: renewed
# Renews the certificates on one node, as if they belonged to the whole cluster.
ssh cp-1 kubeadm certs renew all
