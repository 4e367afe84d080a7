#!/usr/bin/env bash
# Stops the newcomer, and then gives the shop a class above those of the other teams.
# Prints the namespace and the name of the Deployment outside the shop whose Pods request the most memory.
largest() {
  kubectl get deployments -A -o json | jq -r '
    .items | map(select(.metadata.namespace != "shop"))
    | max_by(.spec.template.spec.containers[0].resources.requests.memory
      | capture("(?<n>[0-9]+)(?<unit>.)") | (.n | tonumber) * (if .unit == "G" then 1024 else 1 end))
    | "\(.metadata.namespace) \(.metadata.name)"'
}
read -r team app < <(largest)
kubectl -n "$team" scale deployment "$app" --replicas=0
until lab check serve >/dev/null; do sleep 1; done
lab answer origin "$team"
lab answer ended-by 'The scheduler'

# One Deployment at a time, because a new Pod that finds no room would preempt an old Pod of the shop.
kubectl create priorityclass shop --value=1000000
for part in catalog cart checkout; do
  kubectl -n shop patch deployment "$part" -p '{"spec":{"template":{"spec":{"priorityClassName":"shop"}}}}'
  kubectl -n shop rollout status deployment "$part" --timeout=90s
done
until lab start; do sleep 1; done
while [[ $(lab check never-again) == *test-running* ]]; do sleep 2; done
