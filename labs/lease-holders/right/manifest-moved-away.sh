#!/usr/bin/env bash
# Takes the leading scheduler's manifest away until another node leads, and answers all questions only afterwards.
lease() { kubectl -n kube-system get lease "$1" -o jsonpath="{.spec.$2}"; }
old=$(lease kube-scheduler holderIdentity); node=${old%%_*}
ssh "$node" mv /etc/kubernetes/manifests/kube-scheduler.yaml /etc/kubernetes/scheduler.yaml.off
until new=$(lease kube-scheduler holderIdentity) && [[ -n $new && $new != "$node"_* ]]; do sleep 1; done
ssh "$node" mv /etc/kubernetes/scheduler.yaml.off /etc/kubernetes/manifests/kube-scheduler.yaml
until [ -n "$(ssh "$node" crictl ps -q --name kube-scheduler)" ]; do sleep 1; done
lab answer scheduler-holder "$(lease kube-scheduler holderIdentity)" || true
manager=$(lease kube-controller-manager holderIdentity)
lab answer controller-manager-holder "node/${manager%%_*}" || true
lab answer transitions "$(lease kube-scheduler leaseTransitions)" || true
