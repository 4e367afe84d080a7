/** Says that the link with which the page was opened does not work any more. Loaded only if that has happened. */
import css from '../styles/seat.css?inline'
import { adoptStyles } from '../elements/adopt-styles.ts'
import { button, el } from '../elements/dom.ts'
import { subscribe } from '../lab-state/store.ts'

adoptStyles(css)

const notice = el(
  'div',
  { class: 'seat-error', role: 'alert', hidden: true },
  el('strong', {}, 'This link has already been used, or halab has been restarted.'),
  el(
    'span',
    {},
    'Each link works once. Open the newest one that halab has printed in its terminal.',
  ),
  button('Close', 'btn', () => notice.remove()),
)
document.body.append(notice)
subscribe(({ session, person }) => {
  // A browser that has used the link itself is still logged in.
  notice.hidden = session === 'unknown' || session === 'absent' || person?.role === 'owner'
}, new AbortController().signal)
