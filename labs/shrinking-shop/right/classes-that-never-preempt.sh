# tasks: serve never-again
# Deletes the newcomer, and replaces both classes with ones whose Pods wait for room.
# Prints the namespace and the name of the Deployment outside the shop whose Pods request the most memory.
largest() {
  kubectl get deployments -A -o json | jq -r '
    .items | map(select(.metadata.namespace != "shop"))
    | max_by(.spec.template.spec.containers[0].resources.requests.memory
      | capture("(?<n>[0-9]+)(?<unit>.)") | (.n | tonumber) * (if .unit == "G" then 1024 else 1 end))
    | "\(.metadata.namespace) \(.metadata.name)"'
}
read -r team app < <(largest)
kubectl -n "$team" delete deployment "$app"
kubectl delete priorityclass standard urgent
kubectl create priorityclass standard --value=1000 --global-default --preemption-policy=Never
kubectl create priorityclass urgent --value=100000 --preemption-policy=Never
until lab start; do sleep 1; done
while [[ $(lab check never-again) == *test-running* ]]; do sleep 2; done
