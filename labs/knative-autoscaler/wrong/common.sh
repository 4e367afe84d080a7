# Steps that the wrong attempts of this lab share.
K="kubectl -n knative-serving"
node_of_leader() {
  holder=$($K get lease autoscaler-bucket-00-of-01 -o jsonpath='{.spec.holderIdentity}')
  $K get pod "${holder%_*}" -o jsonpath='{.spec.nodeName}'
}
run_two_autoscalers() {
  $K scale deployment autoscaler --replicas=2
  $K wait deployment autoscaler --for=jsonpath='{.status.readyReplicas}'=2 --timeout=120s
}
