/**
 * The page that shows a lab in a separate window. The lab stays in this window until the window is closed or the reader
 * moves the lab back to its lesson.
 */
import { el, setText } from '../elements/dom.ts'
import { pageFacts } from '../lab-state/page.ts'
import { subscribe, update } from '../lab-state/store.ts'
import { whoseLab } from '../lab-state/whose-lab.ts'
import { showInWindow } from './own-window.ts'
import { say } from './window-channel.ts'

const run = pageFacts().run ?? ''

showInWindow(run, {
  act: (name, detail) => document.dispatchEvent(new CustomEvent(name, { detail })),
  giveBack() {
    // Remove the terminals from this window before the lesson's page opens them, because a shell can only have the size
    // of one window.
    update({ elsewhere: [run] })
    say({ type: 'returned', run })
    // A window that was not opened by a page cannot close itself, so it shows what to do.
    window.close()
  },
})

/** With several such windows open, a person must not type into the wrong cluster. */
const whose = el('strong', { class: 'head-whose' })
subscribe((state) => {
  const words = whoseLab(state)
  document.title = `${[words, run].filter(Boolean).join(' · ')} | halab`
  setText(whose, words)
  whose.title = words
  if (words && !whose.isConnected) document.querySelector('.head-name')?.before(whose)
}, new AbortController().signal)

/** The theme is chosen on the lesson's page; this window follows it. */
const dark = matchMedia('(prefers-color-scheme: dark)')
function followTheme() {
  const chosen = localStorage.getItem('starlight-theme')
  document.documentElement.dataset.theme = chosen || (dark.matches ? 'dark' : 'light')
}
dark.addEventListener('change', followTheme)
window.addEventListener('storage', ({ key }) => key === 'starlight-theme' && followTheme())
