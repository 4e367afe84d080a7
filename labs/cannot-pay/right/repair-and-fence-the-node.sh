#!/usr/bin/env bash
# Repairs the worker, and keeps the StatefulSet. From then on, a service powers a lost worker off and deletes its Pod.
worker=$(kubectl -n shop get pod payments-0 -o jsonpath='{.spec.nodeName}')
kubectl wait --for=condition=Ready=Unknown "node/$worker" --timeout=90s
if ping -c 1 -W 2 "$worker"; then
  lab answer cause "node/$worker was cut off"
  lab plug "$worker"
else
  lab answer cause "$worker is off"
  lab power-on "$worker"
fi
until lab check tidy >/dev/null; do sleep 2; done

ssh cp-1 'cat >/root/fence' <<'SCRIPT'
export KUBECONFIG=/etc/kubernetes/admin.conf HALAB_LAB_SOCKET=/run/halab/lab.sock
kubectl wait --for=condition=Ready=Unknown "node/$1" --timeout=24h &&
  lab power-off "$1" &&
  kubectl -n shop delete pods --field-selector "spec.nodeName=$1" --force
kubectl wait --for=condition=Ready "node/$1" --timeout=24h
SCRIPT
for node in w-1 w-2; do
  printf '[Service]\nExecStart=/bin/bash /root/fence %s\nRestart=always\n' "$node" |
    ssh cp-1 "cat >/etc/systemd/system/fence-$node.service && systemctl start fence-$node"
done
until lab start; do sleep 2; done
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
