#!/usr/bin/env bash
# task: control-planes
# Joins with a certificate key that has expired. After two hours, the controller manager deletes the token that owns the
# uploaded certificates; this script does so at once.

# Preflight gives the container runtime only 2 s, which a busy computer may miss.
again() { "$@" || "$@" || "$@"; }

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

key=$(ssh cp-1 kubeadm certs certificate-key)
again ssh cp-1 kubeadm init --control-plane-endpoint lb:6443 --upload-certs --certificate-key $key \
  --kubernetes-version "$(ssh cp-1 kubeadm version -o short)" --ignore-preflight-errors=SystemVerification
until join=$(ssh cp-1 kubeadm token create --print-join-command); do sleep 1; done
owner=$(ssh cp-1 kubectl -n kube-system get secret kubeadm-certs -o "'jsonpath={.metadata.ownerReferences[0].name}'")
ssh cp-1 kubectl -n kube-system delete secret $owner
while ssh cp-1 kubectl -n kube-system get secret kubeadm-certs; do sleep 1; done
ssh cp-2 timeout 10 $join --control-plane --certificate-key $key --ignore-preflight-errors=SystemVerification || true
