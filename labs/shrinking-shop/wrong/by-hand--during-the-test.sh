# task: never-again
# Prepares nothing, waits for the symptom, and repairs it as in the outage.
stop_newcomer
start_test
until kubectl get deployments -A | grep batch; do sleep 0.5; done
# by hand:
for each in $(kubectl get namespaces -o jsonpath='{..metadata.name}'); do
  case $each in shop | kube-*) ;; *) kubectl -n "$each" delete deployment batch launch --ignore-not-found ;; esac
done
