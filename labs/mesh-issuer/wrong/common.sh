# Steps that the wrong attempts of this lab share.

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
