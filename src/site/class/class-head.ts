/** The class itself: its title, lesson, code and time, and the actions for everyone. */
import type { ClassState } from '../../wire/class-api.ts'
import { clockWords } from '../../lib/words.ts'
import { button, el, setText } from '../elements/dom.ts'
import { timeLeft } from '../seat/time-left.ts'
import { openLessonDialog, openMessageDialog } from './announce-dialogs.ts'
import { openClassMenu } from './class-menu.ts'
import type { Desk } from './desk.ts'
import { openAssignmentsDialog } from './homework/assignments-dialog.ts'
import { EXTRA_MINUTES } from './seat-menu.ts'
import { lessonTitle } from './seats.ts'

interface ClassHead {
  readonly element: HTMLElement
  show(state: ClassState): void
}

export function classHead(desk: Desk): ClassHead {
  const title = el('h2')
  const lesson = el('span', { class: 'class-lesson' })
  const code = el('span', { class: 'class-code', translate: 'no' })
  const time = el('span', { class: 'class-time' })
  const more = button(`+${EXTRA_MINUTES} min`, 'btn', () => desk.run(() => extend(desk)))
  more.title = `${EXTRA_MINUTES} more minutes for everyone`
  const lock = button('', 'btn', () => {
    const { isLocked } = desk.state()
    desk.run(() => desk.change('/change', { isLocked: !isLocked }))
  })
  const menu = button('More', 'btn has-menu', () => openClassMenu(desk, menu))
  menu.setAttribute('aria-haspopup', 'menu')
  const leads = desk.person.role !== 'helper'
  const message = button('Message', 'btn', () => openMessageDialog(desk))
  const lead = button('Lesson', 'btn', () => openLessonDialog(desk))
  const projector = el(
    'a',
    { class: 'btn', href: `/class/${location.search}#projector`, target: '_blank' },
    'Projector',
  )
  const another = el('a', { class: 'btn primary', href: '/class/' }, 'Open another class')
  const actions = el(
    'div',
    { class: 'class-actions', role: 'group', 'aria-label': 'For everyone' },
    ...(leads ? [more, lead, message, lock] : []),
    button('Assignments', 'btn', () => desk.run(() => openAssignmentsDialog(desk))),
    projector,
    ...(leads ? [menu] : []),
    ...(desk.person.role === 'owner' ? [another] : []),
  )
  const facts = el('p', { class: 'class-facts' }, lesson, code, time)
  return {
    element: el('header', { class: 'class-head' }, title, facts, actions),
    show(state) {
      const { endsAt, closedAt, isLocked } = state
      const isOpen = closedAt === null
      setText(title, state.title)
      title.title = state.title
      setText(lesson, lessonTitle(desk.course, state.lesson) || 'No lesson yet')
      setText(code, isLocked ? 'Locked' : state.code)
      code.hidden = !isOpen || (state.isLms === true && !isLocked)
      const left = timeLeft(state, Date.now())
      setText(time, left && endsAt ? `${left.words} (${clockWords(endsAt)})` : 'no end set')
      time.hidden = !isOpen
      setText(lock, isLocked ? 'Unlock the class' : 'Lock the class')
      lock.title = isLocked
        ? 'Let new learners join again'
        : 'Let in only people who have joined before'
      more.hidden = endsAt === null
      for (const each of [lead, message, lock, projector]) each.hidden = !isOpen
      another.hidden = isOpen
    },
  }
}

/**
 * Moves the end of the class, or opens a closed class again. Two instructors who press the button at the same time send
 * the same end, so the class gets the time only once.
 */
async function extend(desk: Desk): Promise<void> {
  const { endsAt } = desk.state()
  const from = Math.max(Date.parse(endsAt ?? ''), Date.now())
  const end = new Date(from + EXTRA_MINUTES * 60_000)
  await desk.change('/change', { endsAt: end.toISOString() })
}
