#!/usr/bin/env bash
# An issuer for 90 days, from a signing request. The Secret is patched, and identity is restarted to read it.
# tasks: renewed
openssl ecparam -name prime256v1 -genkey -noout -out next.key
openssl req -new -key next.key -subj /CN=identity.linkerd.cluster.local \
  -addext basicConstraints=critical,CA:TRUE,pathlen:0 -addext keyUsage=critical,keyCertSign,cRLSign |
  openssl x509 -req -CA ca.crt -CAkey ca.key -days 90 -copy_extensions copy -out next.crt
kubectl -n linkerd patch secret linkerd-identity-issuer \
  --patch "{\"data\":{\"crt.pem\":\"$(base64 -w0 next.crt)\",\"key.pem\":\"$(base64 -w0 next.key)\"}}"
kubectl -n linkerd rollout restart deployment linkerd-identity
kubectl -n linkerd rollout status deployment linkerd-identity --timeout=180s
