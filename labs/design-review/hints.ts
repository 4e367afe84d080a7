/** The hints of a company's task: an idea for each reason code, and then a design that passes. */
import { EXAMPLES } from './examples.ts'
import { type Company, type ProblemCode, designLine } from './rules/index.ts'

const IDEAS: Readonly<Record<ProblemCode, string>> = {
  'not-your-choice':
    'With a provider, you choose only the worker zones, backup, monitoring and setup.',
  'even-members':
    'A majority is more than half. Count how many members can fail in a cluster of three, four or five.',
  'two-zones':
    'With two zones, one of them always has at least half of the members. How many zones does the company have, and how many does it need?',
  'one-member-for-all': 'API servers store nothing themselves. etcd also needs redundancy.',
  'no-balancer': 'Clients need one address that routes to any healthy API server.',
  'single-balancer':
    'The load balancer also needs redundancy. Which kind does the company’s network allow?',
  'balancers-drift': 'Both load balancers must be configured from the same source.',
  'timers-too-short':
    'With the default timers, a standby takes over in 13 to 22 s. Does the company need a faster failover?',
  'unlimited-workloads':
    'Keep workloads off the control plane nodes, or limit the resources they can use.',
  'pods-behind-firewall': 'etcd must authenticate every client, wherever that client runs.',
  'failure-hidden':
    'Redundancy hides the first failure from users and from external checks. Monitor each component as well.',
  'no-operators': 'Read the company’s means again. Who else could operate the control plane?',
  'too-many-machines':
    'Count the machines. External etcd needs three control plane nodes in addition to its members. Control plane nodes count as workers only if they are allowed to run workloads.',
  'too-many-zones':
    'A zone is a location that fails independently. Does this company need to survive the loss of its server room?',
  'balancer-unavailable':
    'There are two kinds of redundant load balancer. Check what the company’s network offers.',
  'provider-excluded': 'One of the company’s needs says where the control plane must run.',
  'machine-loss':
    'Follow a request from the client to etcd. Every hop needs redundancy, and etcd needs a majority.',
  'zone-loss':
    'Remove the zone with the most nodes. Do you still have workers and an etcd majority?',
  'no-reserve':
    'etcd must keep its majority while two members are down. What is the smallest number that allows this?',
  'slow-failover': 'A failover takes about as long as the Lease lasts.',
  'backup-too-old': 'A restore loses everything that has changed since the last backup.',
  'not-restorable':
    'A backup must be stored outside the cluster, and you must have restored it at least once.',
  'no-alert': 'Something must still run and raise an alert when the whole cluster is down.',
  'not-repeatable':
    'Read the lesson’s section on infrastructure as code. What does this company need to reproduce or prove?',
  'certificates-expire':
    'Certificates should be valid for one year. What renews them in time at this company?',
  'etcd-exposed': 'etcd can require a certificate from every client. kubeadm sets it up that way.',
  'not-isolated':
    'Two choices separate the applications from the control plane: one on the machines, and one in the network.',
}

export function hintsFor({ id }: Company): Readonly<Record<string, readonly string[]>> {
  const solution = `One design that passes: lab answer ${id} ${designLine(EXAMPLES[id])}`
  const file = `The file ${id}.yaml on the workstation lists all choices and their values. Fill it in and run: lab answer ${id} --file ${id}.yaml`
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
      'Start with the first choice: can this company run a control plane, and does it have to?',
      file,
      solution,
    ],
  }
}
