/** The faults of the front page. `content/recordings/break-ID.sh` records each, and `/?break=ID` plays it. */

export interface Fault {
  readonly id: string
  /** The machine or component whose menu offers it. */
  readonly on: string
  readonly label: string
}

export const FAULTS = [
  { id: 'leader-power', on: 'cp-1', label: 'Power off cp-1, the leader' },
  { id: 'leader-cut-off', on: 'cp-1', label: 'Cut cp-1 off from the network' },
  { id: 'scheduler-crash', on: 'cp-1/kube-scheduler', label: 'Kill the active scheduler' },
  { id: 'scheduler-stop', on: 'cp-1/kube-scheduler', label: 'Stop the active scheduler cleanly' },
  { id: 'frozen-server', on: 'cp-2/kube-apiserver', label: 'Freeze the API server on cp-2' },
  { id: 'second-member', on: 'cp-2', label: 'Power off cp-3, then cp-2 as well' },
  { id: 'standby-power', on: 'cp-3', label: 'Power off cp-3, a standby' },
  { id: 'balancer-power', on: 'lb-1', label: 'Power off the only load balancer' },
  { id: 'worker-power', on: 'w-1', label: 'Power off the worker w-1' },
] as const satisfies readonly Fault[]
