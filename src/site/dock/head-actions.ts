/** The buttons in the dock's first line that act on the whole lab. Loaded once a lab is running. */
import { endLab, pauseLab, resetLab, resumeLab } from '../lab-state/actions.ts'
import { liveDebriefing } from '../debriefing/offer.ts'
import { confirmButton } from '../elements/confirm-button.ts'
import { button, setText } from '../elements/dom.ts'
import { endQuestion } from '../lab-state/end-question.ts'
import { type LabState, labState } from '../lab-state/store.ts'

/** Adds the buttons to `parent`. Returns a function that shows those that fit the lab's state. */
export function headActions(parent: HTMLElement): (state: LabState) => void {
  const pause = button('Pause', 'btn', () => {
    void (labState().run?.state === 'paused' ? resumeLab() : pauseLab())
  })
  const newSeed = button('Reset with a new seed', 'btn', () => void resetLab({ newSeed: true }))
  newSeed.title = 'The lab draws its failure again'
  const reset = confirmButton({
    label: 'Reset',
    question: () =>
      labState().run?.team
        ? 'Back to the start state, for the whole team?'
        : 'Back to the start state?',
    yes: 'Reset lab',
    className: 'btn',
    action: () => resetLab(),
    other: newSeed,
  })
  const end = confirmButton({
    label: 'End lab',
    question: () => endQuestion(labState().run),
    yes: 'End lab',
    className: 'btn danger',
    action: () => endLab(),
  })
  const [debriefing, renderDebriefing] = liveDebriefing()
  parent.append(debriefing, pause, reset, end)
  let hasBar = false
  return (state) => {
    const { run, isGuest, woken, person } = state
    if (!hasBar && person?.role === 'learner') {
      hasBar = true
      void import('../homework/hand-in-bar.ts').then(({ handInBar }) =>
        parent.closest('lab-head')?.after(handInBar()),
      )
    }
    renderDebriefing(state)
    const isWaking = run?.state === 'paused' && (run.paused?.by === 'pool' || woken !== null)
    const settled =
      run?.state === 'ready' || run?.state === 'usable' || (run?.state === 'paused' && !isWaking)
    setText(pause, run?.state === 'paused' ? 'Resume' : 'Pause')
    pause.hidden = reset.hidden = isGuest || !settled
    newSeed.hidden = !run?.offersNewSeed || person?.role === 'learner'
    end.hidden = run === null || isGuest
    if (run?.exam) reset.hidden = debriefing.hidden = true
  }
}
