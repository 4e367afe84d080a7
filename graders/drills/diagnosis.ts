/** Judges the answer to "what failed?": a node, a part, and the setting or file that keeps the part from starting. */
import { type Cause, PARTS, PROGRAMS, type Part } from '../../labs/drills/failures.ts'
import { DIAGNOSIS_TRIES } from '../../labs/drills/limits.ts'
import {
  type GraderContext,
  type History,
  type Reader,
  type Verdict,
  fail,
  isSame,
  nodeNamed,
  oneOf,
  pass,
} from '../../src/grading/index.ts'
import type { Drill } from './drill.ts'
import { withTries } from './tries.ts'

interface Diagnosis {
  readonly node: string
  readonly part: Part
  /** The name of a setting or a file, without dashes, value or folder. */
  readonly culprit: string
}

const readPart = oneOf(PARTS, {
  also: {
    ...Object.fromEntries(PARTS.map((part) => [PROGRAMS[part], part])),
    apiserver: 'api-server',
    'etcd-member': 'etcd',
    'load-balancer': 'balancer',
  },
})

export function diagnosed(context: GraderContext, drill: Drill): Promise<Verdict> {
  const { number, node, part, cause, sinceMs, evidence } = drill
  return withTries(context, {
    task: `what-${number}`,
    tries: DIAGNOSIS_TRIES,
    sinceMs,
    read: readDiagnosis(context.history),
    judge({ said }) {
      if (said.node !== node || said.part !== part) {
        return fail(
          'not-what-failed',
          'The failure is in a different component or on a different node.',
        )
      }
      if (!namesOf(cause).some((name) => isSame(name, said.culprit))) {
        return fail(
          'not-the-culprit',
          'The node and component are right, but the root cause is not. Name the misspelt setting or the missing file.',
        )
      }
      return pass(`${PROGRAMS[part]} on ${node} could not start because ${why(cause)}.`, evidence)
    },
  })
}

/** Reads `cp-1 etcd peer.key`, `cp-1/kube-scheduler --bind-adress=127.0.0.1` or `lb-1, load balancer, maxcon`. */
function readDiagnosis(history: History): Reader<Diagnosis> {
  return (text) => {
    const [first = '', ...rest] = text
      .trim()
      .replace(/^([\w-]+-\d)\//, '$1 ')
      .split(/[\s,;]+/)
    const last = rest.pop()
    const node = nodeNamed(history, { component: '' })(first)
    if (last === undefined || rest.length === 0 || !('said' in node)) {
      return {
        code: 'unclear-answer',
        why: 'Answer with the node, the component that failed, and the misspelt setting or the missing file. For example: cp-1 etcd server.crt',
      }
    }
    const part = readPart(rest.join(' '))
    if (!('said' in part)) return part
    const culprit = last.replace(/=.*/, '').replace(/^.*\/|^["'`]?-+/, '')
    return { said: { node: node.said.name, part: part.said, culprit } }
  }
}

/** A setting may be named in either spelling. */
function namesOf({ file, misspelt }: Cause): string[] {
  return misspelt ? [misspelt.wrong, misspelt.right] : file.split('/').slice(-1)
}

function why({ file, misspelt }: Cause): string {
  return misspelt
    ? `${file} had ${misspelt.wrong} instead of ${misspelt.right}`
    : `${file} was missing`
}
