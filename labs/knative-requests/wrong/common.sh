# Steps that the wrong attempts of this lab share.
K="kubectl -n knative-serving"
# shellcheck disable=SC2034 # the attempts use it
node=$($K get pods -l app=activator -o jsonpath='{.items[0].spec.nodeName}')

allow_one_disruption() {
  $K patch pdb activator-pdb --type merge -p '{"spec":{"minAvailable":null,"maxUnavailable":1}}'
}
