/** The hints of a company's task: an idea for each reason code, and then a design that passes. */
import { EXAMPLES } from './examples.ts'
import { type Company, type ProblemCode, designLine } from './rules/index.ts'

const IDEAS: Readonly<Record<ProblemCode, string>> = {
  'not-your-choice':
    'With a provider, you choose only the zones of the workers, the backup, the monitoring and the set-up.',
  'even-members':
    'A majority is more than half. Count how many members may fail with three, with four and with five.',
  'two-zones':
    'With two zones, one of them always has at least half of the members. How many zones does the company have, and how many does it need?',
  'one-member-for-all': 'API servers store nothing themselves. etcd needs spare members, too.',
  'no-balancer': 'Clients need one address that leads to any healthy API server.',
  'single-balancer':
    'The balancer needs a spare, too. Which kind does the company’s network allow?',
  'balancers-drift': 'Both balancers must be configured from the same source.',
  'timers-too-short':
    'With the default timers, a standby acts after 13 to 22 s. Does the company need less?',
  'unlimited-workloads': 'Keep workloads off the control plane nodes, or limit what they can take.',
  'pods-behind-firewall': 'etcd must check each client itself, wherever that client runs.',
  'failure-hidden':
    'Spare parts hide the first failure from users, and from checks that act like users. Watch each part, too.',
  'no-operators': 'Read the company’s means again. Who else could operate the control plane?',
  'too-many-machines':
    'Count the machines. External etcd needs three control plane nodes besides its members. Control plane nodes count as workers only if they may run workloads.',
  'too-many-zones':
    'A zone is a place that can fail by itself. Does this company need to survive the loss of its room?',
  'balancer-unavailable':
    'There are two kinds of redundant balancer. Read what the company’s network offers.',
  'provider-excluded': 'One of the company’s needs says where the control plane must run.',
  'machine-loss':
    'Follow a request from the client to etcd. Each part on its way needs a spare, and etcd needs a majority.',
  'zone-loss':
    'Take away the zone that has the most nodes. Are workers left, and a majority of the members?',
  'no-reserve':
    'etcd must keep its majority while two members are down. What is the smallest number that allows this?',
  'slow-failover': 'A failover takes about as long as the Lease lasts.',
  'backup-too-old': 'A restore loses everything that has changed since the last backup.',
  'not-restorable':
    'A backup must be stored outside the cluster, and you must have restored it at least once.',
  'no-alert': 'Something must still run and raise an alert when the whole cluster is down.',
  'not-repeatable':
    'Read the section on infrastructure as code in the lesson. What does this company need to repeat or to prove?',
  'certificates-expire':
    'Certificates should be valid for one year. What renews them in time at this company?',
  'etcd-exposed': 'etcd can ask each client for a certificate. kubeadm sets it up that way.',
  'not-isolated':
    'Two choices separate the applications from the control plane: one on the machines, and one in the network.',
}

export function hintsFor({ id }: Company): Readonly<Record<string, readonly string[]>> {
  const solution = `One design that passes: lab answer ${id} ${designLine(EXAMPLES[id])}`
  const file = `The file ${id}.yaml on the workstation lists all choices and their values. Fill it in, and run: lab answer ${id} --file ${id}.yaml`
  const ideas = Object.entries(IDEAS).map(([code, idea]) => [code, [idea, solution]] as const)
  return {
    ...Object.fromEntries(ideas),
    'unclear-design': [file, solution],
    'incomplete-design': [
      IDEAS['not-your-choice'] + ' Otherwise, all twelve choices are yours.',
      file,
      solution,
    ],
    '*': [
      'Begin with the first choice: can this company run a control plane, and does it have to?',
      file,
      solution,
    ],
  }
}
