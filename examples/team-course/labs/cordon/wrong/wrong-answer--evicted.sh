# task: old-pod
# A wrong answer exits with 1, but a wrong attempt must exit with 0.
lab answer old-pod It is evicted || true
