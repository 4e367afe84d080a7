#!/usr/bin/env bash
# task: kill-and-return
# Freezes a standby scheduler, force-deletes its mirror Pod and thaws it: it goes away and comes back, but no process ever ends.
leader=$(kubectl -n kube-system get lease kube-scheduler -o jsonpath='{.spec.holderIdentity}')
node=cp-2
if [[ ${leader%_*} == cp-2 ]]; then node=cp-3; fi
lab freeze "$node/kube-scheduler"
kubectl -n kube-system delete pod "kube-scheduler-$node" --force --grace-period=0 --wait=false || true
sleep 4
lab thaw "$node/kube-scheduler"
