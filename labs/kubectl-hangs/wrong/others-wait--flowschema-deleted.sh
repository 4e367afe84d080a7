# task: no-shortcut
# shellcheck disable=SC2154 # common.sh sets the variables.
# Without the vendor's FlowSchema, the agent floods the level of all applications.
rescue delete flowschema "$agent"
until lab check serve >/dev/null; do sleep 2; done
