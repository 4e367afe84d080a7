# lab: injector-down
# title: The injector is repaired, and Pods can start again
sleep 3
kubectl -n kube-system run still-works --image=halab.dev/web:1
until lab check system-goes-on >/dev/null; do sleep 1; done
kubectl -n linkerd patch deployment linkerd-proxy-injector -p '{"spec": {"template": {"spec": {"nodeSelector": {"pool": null}}}}}'
kubectl -n linkerd patch service linkerd-proxy-injector -p '{"spec": {"selector": {"linkerd.io/control-plane-component": "proxy-injector"}}}'
ca=$(kubectl -n linkerd get secret linkerd-proxy-injector-k8s-tls -o jsonpath='{.data.tls\.crt}')
kubectl patch mutatingwebhookconfiguration linkerd-proxy-injector-webhook-config --type=json \
  -p '[{"op": "replace", "path": "/webhooks/0/clientConfig/caBundle", "value": "'"$ca"'"}]'
until lab check injector-back >/dev/null; do sleep 1; done
kubectl -n shop rollout restart deployment/web
until lab check proxied >/dev/null; do sleep 1; done
sleep 3
