# task: crash-as-shipped
# Deletes the leases after the kill, instead of waiting for them to expire.
scale_to_two controller
lab kill "pod/knative-serving/$(leader)"
serving get leases -o name | grep /controller | xargs kubectl -n knative-serving delete
