# task: again
# shellcheck disable=SC2154 # common.sh sets the variable.
# Has no rule. Waits for a fixed time instead of a symptom, and then moves one of the Pods that share a node.
until_lost
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system rollout status deployment coredns
until lab start; do sleep 2; done
sleep 45
pod=$(kubectl -n kube-system get pods -l k8s-app=kube-dns --field-selector "spec.nodeName!=$lost" -o name | sed -n 1p)
kubectl -n kube-system delete "$pod" --wait=false
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
