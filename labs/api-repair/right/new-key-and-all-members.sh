#!/usr/bin/env bash
# The certificate is issued anew with a fresh RSA key and the server is restarted; the server that misses etcd
# gets all three members; manifests are edited outside their folder and moved in.
cat >~/repair.sh <<'END'
set -euo pipefail
live=/etc/kubernetes/manifests/kube-apiserver.yaml
members=https://172.30.0.11:2379,https://172.30.0.12:2379,https://172.30.0.13:2379
sed -e 's/--enable-admission-plugin=/--enable-admission-plugins=/' \
  -e "/--etcd-servers=/{/:2379/!s|=.*|=$members|}" $live >/etc/kubernetes/edited.yaml
if cmp -s /etc/kubernetes/edited.yaml $live; then rm /etc/kubernetes/edited.yaml; else mv /etc/kubernetes/edited.yaml $live; fi
cd /etc/kubernetes/pki
if ! openssl x509 -in apiserver.crt -noout -checkend 0; then
  names=$(openssl x509 -in apiserver.crt -noout -ext subjectAltName | sed -e 1d -e 's/IP Address/IP/g' -e 's/ //g')
  printf '%s\n' "subjectAltName=$names" extendedKeyUsage=serverAuth keyUsage=critical,digitalSignature,keyEncipherment >/root/ext.cnf
  openssl req -new -newkey rsa:2048 -nodes -keyout new.key -subj /CN=kube-apiserver -out /root/new.csr
  openssl x509 -req -in /root/new.csr -CA ca.crt -CAkey ca.key -set_serial "$(date +%s)" -days 20 -extfile /root/ext.cnf -out new.crt
  mv new.key apiserver.key
  mv new.crt apiserver.crt
  crictl ps -q --name kube-apiserver | xargs -r crictl stop --timeout 5
fi
END
for node in cp-3 cp-2 cp-1; do ssh $node 'cat >/root/repair.sh && bash /root/repair.sh' <~/repair.sh; done
for node in cp-1 cp-2 cp-3; do
  until kubectl --server https://$node:6443 --request-timeout=3s get --raw /readyz; do sleep 1; done
done
