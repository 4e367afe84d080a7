/** A button that asks for confirmation: the question replaces the button; Escape or losing the focus cancels it. */
import { button, el } from './dom.ts'

interface Confirm {
  readonly label: string
  /** A function is called each time the question is asked. */
  readonly question: string | (() => string)
  readonly yes: string
  /** Label of the button that cancels the action. `Keep` if absent. */
  readonly no?: string
  readonly className: string
  readonly action: () => Promise<void>
  /** A second way to confirm. The caller shows and hides this button; pressing it closes the question. */
  readonly other?: HTMLElement
}

export function confirmButton(confirm: Confirm): HTMLElement {
  const { label, question, yes, no = 'Keep', className, action } = confirm
  const ask = button(label, className, () => setOpen(true))
  const accept = button(yes, `${className} strong`, () => {
    setOpen(false)
    void action()
  })
  const refuse = button(no, 'btn', () => setOpen(false))
  const words = el('span', { class: 'confirm-question', role: 'alert' })
  const panel = el('span', { class: 'confirm-panel' }, words, accept, refuse)
  const root = el('span', { class: 'confirm' }, ask, panel)
  panel.hidden = true
  confirm.other?.addEventListener('click', () => setOpen(false))
  if (confirm.other) accept.after(confirm.other)

  function setOpen(open: boolean) {
    const had = root.contains(document.activeElement)
    panel.hidden = !open
    ask.hidden = open
    const asked = typeof question === 'string' ? question : question()
    words.textContent = open ? asked : ''
    if (had) (open ? refuse : ask).focus()
  }
  root.addEventListener('keydown', (event) => {
    if (event.key === 'Escape' && !panel.hidden) setOpen(false)
  })
  root.addEventListener('focusout', (event) => {
    const to = event.relatedTarget
    if (!panel.hidden && to instanceof Node && !root.contains(to)) setOpen(false)
  })
  return root
}
