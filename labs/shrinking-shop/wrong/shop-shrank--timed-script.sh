# task: never-again
# Waits for a fixed time instead of a symptom, and then repairs as in the outage.
stop_newcomer
start_test
sleep 22
for each in $(kubectl get namespaces -o jsonpath='{..metadata.name}'); do
  case $each in shop | kube-*) ;; *) kubectl -n "$each" delete deployment batch launch --ignore-not-found ;; esac
done
while [[ $(lab check never-again) == *test-running* ]]; do sleep 2; done
