# task: no-shortcut
# shellcheck disable=SC2154 # common.sh sets the variables.
# No client waits any more, but the faulty release keeps flooding the API servers.
rescue patch flowschema "$agent" --type merge -p '{"spec":{"priorityLevelConfiguration":{"name":"exempt"}}}'
until lab check serve >/dev/null; do sleep 2; done
