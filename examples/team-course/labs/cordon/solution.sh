# Solves every task. It runs on the workstation, as the learner.
kubectl cordon w-1
lab answer old-pod It stays
until lab check cordon >/dev/null; do sleep 1; done
