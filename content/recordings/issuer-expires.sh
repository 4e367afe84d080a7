# lab: mesh-issuer
# title: The issuer is renewed in time, and then too late
install_issuer() { # signs an issuer with ca.key, and puts it into the Secret
  openssl req -x509 -CA ca.crt -CAkey ca.key -days 365 -subj /CN=identity.linkerd.cluster.local \
    -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -keyout issuer.key -out issuer.crt \
    -addext basicConstraints=critical,CA:TRUE,pathlen:0 -addext keyUsage=critical,keyCertSign,cRLSign
  kubectl -n linkerd create secret generic linkerd-identity-issuer --dry-run=client -o yaml \
    --from-file=crt.pem=issuer.crt --from-file=key.pem=issuer.key | kubectl apply -f -
  # After any change to a Pod, the kubelet updates the Pod's volumes at once.
  kubectl -n linkerd annotate pods -l linkerd.io/control-plane-component=identity --overwrite renewed="$(date +%s)"
}
until_code() { # TASK CODE
  until { lab check "$1" --json || true; } | jq -e --arg id "$1" --arg code "$2" \
    '.tasks[] | select(.id == $id and .code == $code)' >/dev/null; do sleep 2; done
}

install_issuer
until_code renewed ok

lab start
until_code outage still-serving
kubectl -n shop delete pod -l app=stock --wait=false
until_code outage ok

install_issuer
until_code recovered proxies-expired
kubectl -n linkerd rollout restart deployment linkerd-destination linkerd-proxy-injector
kubectl -n linkerd rollout status deployment --timeout=400s
# Until the new injector answers, a new Pod would start without a proxy.
until [ "$(kubectl -n linkerd get pods -o name | wc -l)" = 3 ]; do sleep 2; done
until kubectl -n shop run trial --image=halab.dev/web:1 --dry-run=server -o yaml | grep linkerd-proxy >/dev/null; do sleep 2; done
kubectl -n shop rollout restart deployment web
until_code recovered ok
