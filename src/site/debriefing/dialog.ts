/** The debriefing in a dialog, from which it can be printed and downloaded. Loaded on demand. */
import style from '../styles/debriefing.css?inline'
import {
  type Block,
  type DebriefedRun,
  debrief,
  postMortem,
  reportOf,
} from '../../evidence/debriefing/index.ts'
import { errorBody } from '../../lib/errors.ts'
import { adoptStyles } from '../elements/adopt-styles.ts'
import { button, coded, el } from '../elements/dom.ts'
import { download } from '../elements/download.ts'
import { errorBlock } from '../elements/error-block.ts'
import { labState } from '../lab-state/store.ts'
import { chartOf } from './chart.ts'

adoptStyles(style)

/** Shows the debriefing of the run that `load` returns. It does not change while it is open. */
export async function openDebriefing(
  title: string,
  load: () => Promise<DebriefedRun>,
): Promise<void> {
  if (document.querySelector('.debriefing')) return
  const name = el(
    'h2',
    { id: 'debriefing-title', tabindex: '-1', autofocus: true },
    `Debriefing: ${title}`,
  )
  const actions = el(
    'div',
    { class: 'debriefing-actions' },
    button('Close', 'btn', () => dialog.close()),
  )
  const body = el(
    'div',
    { class: 'debriefing-body' },
    el('p', { role: 'status' }, 'Reading the evidence…'),
  )
  const dialog = el(
    'dialog',
    { class: 'debriefing', 'aria-labelledby': name.id },
    el('header', {}, name, actions),
    body,
  )
  dialog.addEventListener('close', () => dialog.remove())
  // As a child of the body, the dialog can be printed without the rest of the page.
  document.body.append(dialog)
  dialog.showModal()
  try {
    const debriefing = debrief(await load())
    body.replaceChildren(...reportOf(debriefing).map(elementOf))
    const learner = labState().shownBy?.name
    if (learner)
      body.prepend(
        el('p', {}, `This debriefing is written for ${learner}: “you” means this learner.`),
      )
    if (debriefing.covered) return
    const markdown = postMortem(debriefing)
    const save = () => download(`${debriefing.name}-post-mortem.md`, 'text/markdown', markdown)
    actions.prepend(
      button('Download post-mortem', 'btn primary', save),
      button('Print', 'btn', () => print()),
    )
  } catch (error) {
    body.replaceChildren(el('div', { role: 'alert' }, errorBlock(errorBody(error))))
  }
}

function elementOf(block: Block): HTMLElement {
  switch (block.kind) {
    case 'heading':
      return el(block.level === 1 ? 'h3' : 'h4', {}, block.text)
    case 'text':
      return el('p', {}, ...coded(block.text))
    case 'list':
      return el('ul', {}, ...block.items.map((item) => el('li', {}, ...coded(item))))
    case 'terms': {
      const pairs = block.items.map(([term, words]) => [
        el('dt', {}, term),
        el('dd', {}, ...coded(words)),
      ])
      return el('dl', {}, ...pairs.flat())
    }
    case 'chart':
      return chartOf(block)
    case 'table': {
      const head = el('tr', {}, ...block.head.map((cell) => el('th', { scope: 'col' }, cell)))
      const rows = block.rows.map(([first, ...cells]) =>
        el(
          'tr',
          {},
          el('th', { scope: 'row' }, first),
          ...cells.map((cell) => el('td', {}, ...coded(cell))),
        ),
      )
      return el('table', {}, el('thead', {}, head), el('tbody', {}, ...rows))
    }
  }
}
