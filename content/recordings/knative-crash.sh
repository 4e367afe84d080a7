# lab: knative-failover
# title: Knative's leading controller crashes, with leases of 15 s
K="kubectl -n knative-serving"
$K scale deployment controller --replicas=2
$K patch configmap config-leader-election --type merge \
  -p '{"data":{"lease-duration":"15s","renew-deadline":"10s","retry-period":"2s"}}'
$K rollout restart deployment/controller
$K rollout status deployment/controller --timeout=90s
until lab check tuned >/dev/null; do sleep 0.5; done
# begin
lease=controller.knative.dev.serving.pkg.reconciler.service.reconciler.00-of-01
leader=$(kubectl -n knative-serving get lease $lease -o jsonpath='{.spec.holderIdentity}')
lab kill "pod/knative-serving/${leader%_*}"
kubectl apply -f hello.yaml
until lab check crash-tuned work-resumes >/dev/null; do sleep 0.5; done
