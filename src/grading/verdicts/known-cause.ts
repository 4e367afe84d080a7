import type { History } from '../history/asked.ts'
import type { Verdict } from './verdict.ts'

/** A learner who has stopped every API server has blinded the recorder, too. The verdict then says so. */
export function withKnownCause(verdict: Verdict, history: History): Verdict {
  if (verdict.status !== 'error' || verdict.code !== 'not-observed') return verdict
  const servers = history.processes({ component: 'kube-apiserver' })
  if (servers.length === 0 || servers.some(({ exitMs }) => exitMs === null)) return verdict
  const message = 'No API server is running, so the task cannot be graded now. Bring one back.'
  return { ...verdict, message }
}
