# lab: two-members
# title: etcd loses one of its two members
lab power-off cp-2
sleep 12
lab power-on cp-2
until kubectl --request-timeout=2s create configmap back; do sleep 0.5; done
