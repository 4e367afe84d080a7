import type { Results, TaskResult, TaskStatus } from '../../../wire/results/results.ts'
import { type Io, paint } from '../../output/io.ts'
import { table } from '../../output/table.ts'
import { wrapped } from '../../output/wrap.ts'

export const MARKS: Record<TaskStatus, readonly ['green' | 'yellow' | 'red', string]> = {
  pass: ['green', '✓'],
  fail: ['yellow', '✗'],
  error: ['red', '!'],
}

/** Formats the verdicts as a table, with each task's message below it and the command for the next hint. */
export function renderResults(results: Results, io: Io, hintCommand: string): string {
  if (results.tasks.length === 0) return 'This lab has no tasks, so there is nothing to check.'
  const lines = results.tasks.map((task) => taskLines(task, io))
  const score = `${results.score} of ${results.max} points`
  const open = results.tasks.find((task) => task.status === 'fail')
  return [
    ...lines,
    paint(io.stdout, 'bold', score),
    ...(open ? [`Stuck? ${hintCommand} ${open.id}`] : []),
  ].join('\n')
}

function taskLines(task: TaskResult, io: Io): string {
  const [colour, mark] = MARKS[task.status]
  const head = table([
    [
      paint(io.stdout, colour, mark),
      paint(io.stdout, 'bold', task.id),
      `${task.points}/${task.max}`,
      paint(io.stdout, colour, task.code),
    ],
  ])
  return task.message ? `${head}\n${wrapped(task.message, io.stdout, '   ')}` : head
}
