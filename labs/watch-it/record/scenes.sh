# Plays the three runs on the workstation, and prints what Prometheus has collected as JSON.
readonly STEP=2 LENGTH=60 LEAD_IN=10 ATTEMPTS=20
readonly METRICS='{__name__=~"up|leader_election_master_status", job=~"scheduler|controller-manager"}'
readonly LEADERS='sum(leader_election_master_status{job="scheduler"})'
readonly WHOLE="count($METRICS) == 12 and $LEADERS == 1"

leader() { kubectl -n kube-system get lease kube-scheduler -o jsonpath='{.spec.holderIdentity}' | cut -d_ -f1; }
holds() { curl -fsS http://lb-1:9090/api/v1/query --data-urlencode "query=$1" | jq -e '.data.result != []' >/dev/null; }
over_run() { # QUERY BEGIN
  curl -fsS http://lb-1:9090/api/v1/query_range --data-urlencode "query=$1" \
    -d "start=$2" -d "end=$(($2 + LENGTH))" -d "step=$STEP"
}
steps_with() { over_run "$1" "$2" | jq '[.data.result[].values[]] | length'; } # QUERY BEGIN
# Prints the number of leading schedulers at each step, such as 1110011.
leaders_in() { over_run "$LEADERS or vector(0)" "$1" | jq -j '.data.result[0].values[][1]'; } # BEGIN
wait_until() { until ((EPOCHSECONDS > $1)); do sleep 1; done; }

play_rest() { :; }
is_good_rest() { (($(steps_with "$WHOLE" "$1") > LENGTH / STEP)); }

# A new version of the application, and a changed manifest for each scheduler, one after the other. The leader is
# always next if it is not updated yet, because that order has the most changes of leader.
play_deployment() {
  local left='cp-1 cp-2 cp-3' node old
  kubectl rollout restart deployment/web
  while [ -n "$left" ]; do
    node=$(leader)
    [[ -n $node && $left = *$node* ]] || node=${left%% *}
    left=$(echo "${left/$node/}" | xargs)
    old=$(ssh "$node" pgrep -x kube-scheduler)
    ssh "$node" "sed -i '/- --v=/d; /--leader-elect=true/{p;s/--leader.*/--v=$((attempt % 2))/}' /etc/kubernetes/manifests/kube-scheduler.yaml"
    ssh "$node" "while kill -0 $old 2>/dev/null; do sleep 0.2; done"
    sleep $((STEP + 1)) # until a scrape has noticed it
    until holds "$WHOLE"; do sleep 1; done
  done
}
# A clean handover takes up to 4.4 s. The run must show a slow one, or it would accept rules that fire in many deployments.
is_good_deployment() { [[ $(leaders_in "$1") =~ 1000?1 && $(leaders_in "$1") != *0000* ]]; }

play_failover() { lab kill "$(leader)/kube-scheduler"; }
is_good_failover() { [[ $(leaders_in "$1") =~ ^1+0{7,}1+$ ]]; }

samples() { # BEGIN
  over_run "$METRICS" "$1" | jq --argjson begin "$1" --argjson step $STEP --argjson length $LENGTH '
    [.data.result[] | (.values | map({key: (.[0] | tostring), value: .[1]}) | from_entries) as $at | {
      series: (.metric | "\(.__name__){\(del(.__name__) | to_entries | map("\(.key)=\"\(.value)\"") | sort | join(", "))}"),
      values: ([range($begin; $begin + $length + 1; $step) | $at[tostring] // "_"] | join(" "))
    }] | sort_by(.series)'
}

record() { # RUN
  local attempt begin
  for ((attempt = 1; attempt <= ATTEMPTS; attempt++)); do
    echo "Recording $1, attempt $attempt" >&2
    until holds "count(min_over_time(up{job=~\"scheduler|controller-manager\"}[${LEAD_IN}s]) == 1) == 6 and $WHOLE"; do sleep 1; done
    begin=$((EPOCHSECONDS - LEAD_IN + STEP))
    "play_$1" >&2
    ((EPOCHSECONDS < begin + LENGTH)) || continue
    echo "Leaders so far: $(leaders_in "$begin")" >&2
    [ "$1" != deployment ] || is_good_deployment "$begin" || continue
    wait_until $((begin + LENGTH + STEP))
    "is_good_$1" "$begin" || continue
    samples "$begin"
    return
  done
  echo "No usable run of $1 in $ATTEMPTS attempts. Try again when the machine is less busy." >&2
  return 1
}

until holds "$WHOLE"; do sleep 1; done
sleep $LEAD_IN
rest=$(record rest)
deployment=$(record deployment)
failover=$(record failover)
jq -n --argjson stepSeconds $STEP --argjson rest "$rest" --argjson deployment "$deployment" --argjson failover "$failover" \
  '{$stepSeconds, runs: {$rest, $deployment, $failover}}'
