#!/usr/bin/env bash
# cp-1 is the node that is lost first, by poweroff on the node, and the new member cp-3 is lost at the end.
# The manifests are copied, and the learner is promoted from cp-2.
off() { timeout 10 ssh "$1" poweroff || true; while timeout 5 ssh "$1" true; do sleep 1; done; }
off cp-1
sleep 15 # the task asks for 10 s
lab power-on cp-1
until ssh cp-1 etcdctl endpoint health --cluster; do sleep 1; done
until ssh cp-1 etcdctl member list | grep -F 172.30.0.13; do
  ssh cp-1 etcdctl member add cp-3 --peer-urls https://172.30.0.13:2380 --learner || sleep 1
done
ssh cp-3 cp /root/manifests/etcd.yaml /etc/kubernetes/manifests/etcd.yaml
until ssh cp-2 etcdctl member list | grep ', started, cp-3,'; do sleep 1; done
until ssh cp-3 etcdctl endpoint status -w table; do sleep 1; done
id=$(ssh cp-2 etcdctl member list | awk -F', ' '$3 == "cp-3" {print $1}')
until ssh cp-2 etcdctl member promote "$id"; do sleep 1; done
ssh cp-3 'cp /root/manifests/kube-*.yaml /etc/kubernetes/manifests/'
for node in cp-1 cp-2 cp-3; do until curl -fsk -m 3 https://$node:6443/readyz; do sleep 1; done; done
until ssh cp-2 etcdctl endpoint health --cluster; do sleep 1; done
sleep 15 # three healthy voters for 10 s
off cp-3
until kubectl annotate --overwrite --request-timeout=3s namespace default members=two-of-three; do sleep 1; done
sleep 12 # the task asks for 10 s
