# task: repair
# shellcheck disable=SC2154,SC2029 # common.sh sets the variables, and the workstation expands the ID.
# Removes the etcd member of the node that it tests, and keeps the one that never started. With another flaw, it tests
# a worker on which nothing depends.
if [ -n "$bunched" ]; then
  test_node "$other"
else
  id=$(ssh cp-1 etcdctl member list | awk -F', ' '$3 == "cp-3" { print $1 }')
  until ssh cp-1 etcdctl member remove "$id"; do sleep 2; done
  test_node cp-3
fi
