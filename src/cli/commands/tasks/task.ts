/** Hints and answers for a single task. */
import type { AgentClient } from '../../../wire/lab/agent-client.ts'
import type { Hint, TaskResult } from '../../../wire/results/results.ts'
import { EXIT } from '../../process/exit.ts'
import { type Io, paint, print, printJson } from '../../output/io.ts'
import { wrapped } from '../../output/wrap.ts'

export async function hint(agent: AgentClient, task: string, io: Io): Promise<number> {
  const found = await agent.post<Hint>(`/v1/tasks/${encodeURIComponent(task)}/hint`)
  if (io.json) printJson(io, found)
  else print(io, `${paint(io.stdout, 'bold', `Hint ${found.n} of ${found.of}`)}\n${found.hint}`)
  return EXIT.done
}

/** Answers a question task. Returns 1 if the answer is wrong, and 3 if it could not be graded. In an exam, it returns 0. */
export async function answer(
  agent: AgentClient,
  task: string,
  value: string,
  io: Io,
): Promise<number> {
  const path = `/v1/tasks/${encodeURIComponent(task)}/answer`
  const result = await agent.post<TaskResult>(path, { value })
  const { later = result } = result
  const said = result.withheld ? result.message : `${mark(later, io)} ${result.message}`
  if (io.json) printJson(io, result)
  else print(io, wrapped(said, io.stdout))
  if (result.withheld) return EXIT.done
  return { pass: EXIT.done, fail: EXIT.no, error: EXIT.failed }[later.status]
}

function mark({ status, code }: Pick<TaskResult, 'status' | 'code'>, io: Io): string {
  if (status === 'pass') return paint(io.stdout, 'green', '✓')
  return paint(
    io.stdout,
    status === 'fail' ? 'yellow' : 'red',
    `${status === 'fail' ? '✗' : '!'} ${code}:`,
  )
}
