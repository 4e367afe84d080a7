import { type SetupContext, defineLab } from '../../src/grading/index.ts'
import { startMonitoring } from './monitoring.ts'
import { ALERT, RULE_FILE, RUN_NAMES, testFile } from './runs.ts'

/** The rule that the learner begins with. It is the first rule that most people write. */
const FIRST_RULE = `groups:
  - name: my-rules
    rules:
      - alert: ${ALERT}
        expr: leader_election_master_status == 0
`

const KILL_LEADER =
  "leader=$(kubectl -n kube-system get lease kube-scheduler -o jsonpath='{.spec.holderIdentity}'); lab kill ${leader%_*}/kube-scheduler"
const READ_METRIC =
  'token=$(kubectl -n kube-system create token prometheus); for node in cp-1 cp-2 cp-3; do ssh $node "curl -sk --oauth2-bearer $token https://127.0.0.1:10259/metrics"; done | grep ^leader_election_master_status | tee ~/reading.txt'
const READ_IN_THE_GAP = `${KILL_LEADER}; ${READ_METRIC}`
const GOOD_RULE =
  'Write expr: (sum(leader_election_master_status{job="scheduler"}) or vector(0)) == 0 and below it, with the same indentation, for: 8s'
const LOAD_RULE =
  'scp ~/no-leader.yml lb-1:/etc/prometheus/rules/ && ssh lb-1 systemctl reload prometheus'

export const lab = defineLab({
  id: 'watch-it',
  title: 'Watch it',
  module: 'production',
  minutes: 30,
  topology: { controlPlanes: 3, workers: 2, etcd: 'stacked', balancers: 1 },
  addons: ['prometheus'],
  setup,
  engines: ['namespaces'],
  notOn: {
    kind: 'this lab runs Prometheus on the load balancer, but the one of kind can run only Envoy',
  },
  tasks: [
    {
      id: 'read-by-hand',
      title: 'Read the leader election metric while no scheduler is the leader',
      points: 1,
      kind: 'do',
      hints: {
        'no-reading': [
          'Have the command ready before you kill the leader. You then have about 13 s.',
          'Add | tee ~/reading.txt to that command and run it right after you kill the active scheduler.',
          READ_IN_THE_GAP,
        ],
        'metric-missing': [
          'Look at the file: cat ~/reading.txt',
          'Each scheduler serves HTTPS on 127.0.0.1:10259 on its own node, and requires a token.',
          READ_IN_THE_GAP,
        ],
        'leader-in-reading': [
          'A value of 1 means that this scheduler was the leader.',
          'Kill the Lease holder, not a standby, and read the metric within 13 s.',
          READ_IN_THE_GAP,
        ],
        'not-in-a-failover': [
          'Standbys always report 0. You need a reading in which no scheduler reports 1.',
          'Kill the active scheduler and read the metric on all three nodes within 13 s.',
          READ_IN_THE_GAP,
        ],
        '*': [READ_IN_THE_GAP],
      },
    },
    {
      id: 'etcd-leader',
      title: 'Query Prometheus: which node runs the etcd leader?',
      points: 1,
      kind: 'question',
      hints: {
        'not-the-leader': [
          'etcd_server_has_leader only shows that a member can see a leader. A different metric shows which member is the leader.',
          "promtool query instant http://lb-1:9090 'etcd_server_is_leader == 1'",
        ],
        '*': [
          'Find the member that reports 1 for etcd_server_is_leader. The instance label names its node.',
          "Run promtool query instant http://lb-1:9090 'etcd_server_is_leader == 1', then lab answer etcd-leader NODE",
        ],
      },
    },
    {
      id: 'write-rule',
      title:
        'Write an alert that fires during a failover, but not during a deployment or when idle',
      points: 3,
      kind: 'do',
      hints: {
        'no-rule': [
          `The file ~/no-leader.yml needs a rule with the line alert: ${ALERT}`,
          'For an example rule file, see: ssh lb-1 cat /etc/prometheus/rules/control-plane.yml',
        ],
        'rule-invalid': [
          'promtool check rules ~/no-leader.yml shows the full error.',
          'The keys alert, expr and for must have the same indentation. A duration needs a unit, as in 30s.',
          GOOD_RULE,
        ],
        'fires-at-rest': [
          'At rest, two of the three schedulers report 0 because they are standbys.',
          'Alert on the sum across all schedulers. The NoControllerManagerLeads rule on lb-1 shows how.',
          GOOD_RULE,
        ],
        'fires-in-deployment': [
          'During the deployment, each scheduler restarts and there is no leader for a few seconds. See ~/runs/deployment.yml.',
          'A for clause delays firing until the condition has held for that long. A clean handover takes up to 5 s, and a failover at least 13 s.',
          GOOD_RULE,
        ],
        'wrong-in-failover': [
          'Look at the samples in ~/runs/failover.yml. Does your expression return a result while there is no leader, and for long enough?',
          'The controller managers expose the same metric, so filter on job="scheduler". The for duration must be shorter than 13 s.',
          GOOD_RULE,
        ],
        'fits-only-recording': [
          'The next failover will happen at a different time and on a different node.',
          'Do not use time() or the instance label. Check how many leaders there are, and for how long.',
          GOOD_RULE,
        ],
        '*': ['promtool test rules ~/runs/*.yml tests your rule.', GOOD_RULE],
      },
    },
    {
      id: 'see-it-fire',
      title: 'Load your rule into Prometheus, then watch the alert fire and resolve',
      points: 2,
      kind: 'do',
      hints: {
        'not-loaded': [
          'Prometheus reads /etc/prometheus/rules/*.yml on lb-1, but only when it starts or reloads.',
          LOAD_RULE,
        ],
        'not-fired-yet': [
          'Only a failover after you load the rule counts. Use SIGKILL: after SIGTERM, a good rule stays silent.',
          'Prometheus needs a few seconds to detect a failover. If yours ended before the alert fired, set the for duration to 8s or less and load the rule again.',
          KILL_LEADER,
        ],
        'fired-before': [
          'Does the rule on lb-1 pass the three recorded runs? If not, fix it first.',
          `Load it again, wait ten seconds, and then kill the active scheduler. To load it: ${LOAD_RULE}`,
        ],
        'still-firing': [
          'The alert should resolve a few seconds after another scheduler takes over.',
          'kubectl -n kube-system get lease kube-scheduler shows whether that has happened.',
        ],
        'resolved-early': [
          'Does your rule detect the crash, or the missing leader? The killed scheduler is back long before the Lease expires.',
          GOOD_RULE,
        ],
        'loaded-afterwards': [
          'The same rule must fire and resolve. Do not reload or restart Prometheus during the failover.',
          KILL_LEADER,
        ],
        'prometheus-down': [
          'ssh lb-1 journalctl -u prometheus shows why it stopped. It will not start with an invalid rule file.',
          'ssh lb-1 systemctl restart prometheus',
        ],
        '*': [LOAD_RULE, KILL_LEADER],
      },
    },
  ],
})

async function setup(context: SetupContext): Promise<void> {
  await Promise.all([
    startMonitoring(context),
    context.apply('web.yaml'),
    context.writeFile('workstation', RULE_FILE, FIRST_RULE),
    ...RUN_NAMES.map((name) =>
      context.writeFile('workstation', `/home/learner/runs/${name}.yml`, testFile(name)),
    ),
  ])
}
