/** What has become of the etcd members with which the lab began. */
import { DEAD, LIVING } from '../../labs/kubeadm-replace/set-up.ts'
import {
  type GraderContext,
  type History,
  type ListedMember,
  type Timeline,
  type Verdict,
  fail,
  notObserved,
  pass,
  timeline,
} from '../../src/grading/index.ts'

function firstMember(history: History, node: string): ListedMember | undefined {
  return history.members()[0]?.members.find(({ name }) => name === node)
}

export function oldMemberRemoved(context: GraderContext): Verdict {
  const { history } = context
  const [old, last] = [firstMember(history, DEAD), history.members().at(-1)]
  if (!old || !last) return notObserved({ from: history.readyMs ?? 0, to: context.now() })
  const lost = LIVING.find((node) => !last.members.some(({ name }) => name === node))
  if (lost) {
    const message = `The healthy member on ${lost} was removed. Reset the lab.`
    return fail('living-member-removed', message, last.evidence)
  }
  if (!last.members.some(({ id }) => id === old.id)) {
    return pass(`etcd no longer lists the old member ${old.id}.`, last.evidence)
  }
  return nodeDeletedAt(history) === null
    ? fail('still-listed', `etcd still lists the old member on ${DEAD}. Remove it.`, last.evidence)
    : fail(
        'member-left-behind',
        `Node ${DEAD} was deleted, but etcd still lists its old member ${old.id}. Remove the member with etcdctl.`,
        last.evidence,
      )
}

function nodeDeletedAt(history: History): number | null {
  return history.nodes(DEAD).find(({ ready }) => ready === 'absent')?.ms ?? null
}

/** Holds while etcd lists three voters, and one of them is a new member on the replaced node. */
export function replaced(history: History): Timeline {
  const old = firstMember(history, DEAD)
  const lists = history.members()
  const whole = lists.filter(
    ({ members }) =>
      members.filter(({ learner }) => !learner).length === 3 &&
      members.some(({ id, name, learner }) => name === DEAD && id !== old?.id && !learner),
  )
  return timeline(whole, history.gaps('members'), lists)
}
