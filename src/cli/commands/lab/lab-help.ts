/** The help of `lab`, the command in a lab's terminals. */
import { AMOUNTS_HELP } from './fault-help.ts'

export const LAB_HELP = `What you can do to your lab from here:

  lab check [TASK…] [--watch]     verdicts of all tasks, or of the named ones
  lab hint TASK                   the next hint
  lab answer TASK VALUE           answer a question task with a name or a number, in any
                                  form that a tool prints: cp-1, node/cp-1, 14.2 s, 1m5s
  lab answer TASK --file FILE     answer with the text of a file
  lab start [WORD…]               start the test, the game or the next drill, in labs that have one
  lab stop                        give up the test that is running
  lab nodes                       nodes and their addresses
  lab evidence [--follow] [--kind KIND]
                                  what was recorded in this lab: leases, probes, processes, faults.
                                  --follow continues until the lab ends, --kind prints only lines
                                  of one kind, e.g. lease
  lab power-off | power-on NODE   end everything on a node at once, or start the node again
  lab freeze | thaw TARGET        stop processes with SIGSTOP, or let them continue. TARGET is
                                  NODE, NODE/COMPONENT or pod/NAMESPACE/NAME
  lab kill | term TARGET          send SIGKILL or SIGTERM to a process. TARGET is NODE/COMPONENT,
                                  e.g. cp-1/kube-scheduler, or pod/NAMESPACE/NAME
  lab unplug NODE [--from NODE,…] [--one-way]
                                  cut a node off from the network, or only from the nodes after
                                  --from. With --one-way, only what the node sends is dropped
  lab plug NODE [--from NODE,…]   end all cuts of a node, or only those from nodes after --from
  lab packet-loss | latency NODE [--from NODE,…] [--one-way] [--amount N]
                                  drop or delay the packets between a node and the others
  lab slow-disk NODE [--amount N] delay each sync of the etcd member on a node
  lab api-load NODE [--amount N]  let clients hold the seats of one API server, or of all with lb-1
  lab memory-limit TARGET [--amount N]
                                  kill a process whenever it uses more memory. TARGET is as for kill
  lab end-FAULT TARGET            repair one of the last five, e.g. \`lab end-slow-disk cp-1\`
  lab load URL [--rate N] [--for SECONDS]
                                  send N requests per second (default: 10) and count the answers
  lab linkerd-check               check Linkerd's control plane, as \`linkerd check\` does
  lab reset                       reset the lab to its initial state

Amounts:
${AMOUNTS_HELP}

Each command accepts --json. Exit status: 0 done, 1 a task or a check failed, 2 wrong usage,
3 the lab failed.
`
