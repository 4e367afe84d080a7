/** Below the form: what the choice costs and survives, or why it is impossible. */
import { type Choice, refusalsOf } from '../../wire/playground/index.ts'
import { el } from '../elements/dom.ts'
import { errorBlock } from '../elements/error-block.ts'
import { lossesOf, memoryWords, survivalWords } from './words.ts'

export function outlook(choice: Choice): readonly HTMLElement[] {
  const refusals = refusalsOf(choice)
  if (refusals.length > 0)
    return [
      el('h2', {}, 'This cluster cannot be built'),
      el('div', { class: 'error-box' }, ...refusals.map(errorBlock)),
    ]
  const losses = lossesOf(choice).map(({ what, may, of }) =>
    el('li', { 'data-survives': may > 0 }, el('strong', {}, `${may} of ${of}`), ` ${what}`),
  )
  const isEmpty = choice.cluster === 'empty'
  return [
    el('p', { class: 'play-memory' }, 'Memory: ', el('strong', {}, memoryWords(choice))),
    el('h2', {}, isEmpty ? 'Once built, it survives losing' : 'The API survives losing'),
    el('ul', { class: 'play-losses' }, ...losses),
    el('p', { class: 'play-note' }, survivalWords(choice)),
  ]
}
