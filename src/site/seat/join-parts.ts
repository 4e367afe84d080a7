/** Fields and forms of the join page. A form shows why it was refused at the field that has to change. */
import { type ErrorBody, errorBody } from '../../lib/errors.ts'
import { el, setAttributes } from '../elements/dom.ts'

export function field(
  id: string,
  label: string,
  attributes: Readonly<Record<string, string | boolean>>,
): readonly [HTMLElement, HTMLInputElement] {
  return [el('label', { for: id }, label), el('input', { id, ...attributes })]
}

/** The name of the field that an error is about. Other errors are about the whole form. */
const FIELDS: Readonly<Record<string, string>> = {
  'bad-code': 'code',
  'not-in-roster': 'identifier',
  'seat-taken': 'identifier',
  'name-taken': 'name',
  'bad-input': 'name',
}

/** Replaces the page's refusal by this one: after its field if `place` has that, and otherwise before its first button. */
export function showRefusal(place: HTMLElement, { code, message, hint }: ErrorBody): void {
  clearRefusal()
  const words = el(
    'div',
    { class: 'join-refusal', id: 'join-refusal', role: 'alert' },
    el('p', {}, el('strong', {}, `${message}.`)),
    code === 'no-server'
      ? el('p', {}, 'Check your connection, and try again.')
      : hint && el('p', {}, hint),
  )
  const input = place.querySelector<HTMLElement>(`input[name="${FIELDS[code] ?? ''}"]`)
  const action = place.querySelector<HTMLElement>(':scope > button')
  if (input) {
    input.after(words)
    setAttributes(input, { 'aria-invalid': 'true', 'aria-describedby': words.id })
  } else place.insertBefore(words, action)
  ;(input ?? action)?.focus({ preventScroll: true })
  words.scrollIntoView({ block: 'center' })
}

function clearRefusal(): void {
  document.querySelector('#join-refusal')?.remove()
  for (const input of document.querySelectorAll('join-class [aria-invalid]'))
    setAttributes(input, { 'aria-invalid': undefined, 'aria-describedby': undefined })
}

/** Calls `submit` with a function that reads the form's fields. The button is disabled until it has finished. */
export function onSubmit(
  form: HTMLFormElement,
  submit: (value: (name: string) => string) => Promise<void>,
): void {
  const send = async () => {
    const data = new FormData(form)
    const action = form.querySelector<HTMLButtonElement>('[type=submit]')
    const read = (name: string) => {
      const value = data.get(name)
      return typeof value === 'string' ? value.trim() : ''
    }
    clearRefusal()
    if (action) action.disabled = true
    const refusal = await submit(read).catch(errorBody)
    if (action) action.disabled = false
    if (refusal) showRefusal(form, refusal)
  }
  form.addEventListener('submit', (event) => {
    event.preventDefault()
    void send()
  })
}
