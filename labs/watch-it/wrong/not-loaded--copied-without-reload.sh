# task: see-it-fire
# Copies the rule to lb-1 and causes a failover, but does not reload Prometheus.
scp ~/no-leader.yml lb-1:/etc/prometheus/rules/
leader=$(kubectl -n kube-system get lease kube-scheduler -o jsonpath='{.spec.holderIdentity}')
lab kill "${leader%_*}/kube-scheduler"
