#!/usr/bin/env bash
# task: all-back
# Both machines are on and etcd-2's process answers, but a cut from its peers was left in place, so it is not a healthy member.
lab power-off etcd-2
sleep 20
lab power-off cp-1
sleep 25
lab power-on etcd-2
# cp-1 stays off until the cut is there, so that everything is never healthy together.
lab unplug etcd-2 --from etcd-1,etcd-3
sleep 3
lab power-on cp-1
