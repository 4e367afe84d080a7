# task: again
# shellcheck disable=SC2154 # common.sh sets the variables.
# More seats end this outage, but the test's larger load fills them, too.
for node in cp-1 cp-2 cp-3; do
  ssh "$node" sed -i s/max-requests-inflight=20/max-requests-inflight=290/ /etc/kubernetes/manifests/kube-apiserver.yaml
  lab kill "$node/kube-apiserver" || true # The old process would wait for the agent's requests.
done
for node in cp-1 cp-2 cp-3; do
  until ssh "$node" pgrep -f 'max-requests-inflight=29[0]' && curl -skf -m 2 "https://$node:6443/readyz"; do sleep 2; done
done
start_test
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
