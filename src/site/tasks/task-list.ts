/** All tasks of the lab, with its solution below them, for the dock's tab. */
import { labSolution } from '../progress/lab-solution.ts'
import { checkTasks } from '../lab-state/actions.ts'
import { button, el, setText } from '../elements/dom.ts'
import { subscribe } from '../lab-state/store.ts'
import { TaskCard } from './task-card.ts'

export function taskList(signal: AbortSignal): HTMLElement {
  const cards = new Map<string, TaskCard>()
  const list = el('div', { class: 'task-list' })
  const score = el('p', { class: 'task-total', role: 'status' })
  const check = button('Check all', 'btn', () => void checkTasks())
  const root = el(
    'div',
    { class: 'tasks' },
    ...[el('div', { class: 'tasks-head' }, score, check), list, labSolution(signal)],
  )
  subscribe((state) => {
    const tasks = state.labs.find(({ id }) => id === state.run?.lab)?.tasks ?? []
    for (const { id, title } of tasks) {
      if (cards.has(id)) continue
      const card = new TaskCard(id, title, 'h3')
      cards.set(id, card)
      list.append(card.element)
    }
    for (const card of cards.values()) card.update(state)
    const { results } = state
    check.disabled = results === null
    if (state.run?.exam) return setText(score, 'This is an exam. You get your verdicts afterwards.')
    setText(
      score,
      results
        ? `${results.score} of ${results.max} points. Checked automatically every second.`
        : 'Tasks are graded once the lab is ready.',
    )
  }, signal)
  return root
}
