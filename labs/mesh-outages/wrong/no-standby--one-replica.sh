# task: holder-lost
# Powers off the worker of the only destination. The shop still answers, but no Pod can take the Lease.
until
  holder=$(kubectl -n linkerd get lease policy-controller-write -o jsonpath='{.spec.holderIdentity}')
  node=$(kubectl -n linkerd get pod "$holder" -o jsonpath='{.spec.nodeName}')
do sleep 2; done
lab power-off "$node"
