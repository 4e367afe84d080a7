# task: tuned
# Restarts only the leader, so the standby keeps the old timers. The standby is frozen meanwhile, because it might
# otherwise win a lease by chance.
first=$(leader)
scale_to_two controller
standby=$(serving get pods -l app=controller -o name | cut -d/ -f2 | grep -v "$first")
sleep 1 # the ConfigMap's time of change is rounded down to a whole second
patch_election_config '{"data":{"lease-duration":"15s","renew-deadline":"10s","retry-period":"2s"}}'
lab freeze "pod/knative-serving/$standby"
serving delete pod "$first" --wait=false
held() { serving get leases -o jsonpath='{range .items[*]}{.metadata.name} {.spec.leaseDurationSeconds}{"\n"}{end}' | grep -c '^controller.* 15$'; }
until [ "$(held)" = 9 ]; do sleep 0.5; done
lab thaw "pod/knative-serving/$standby"
