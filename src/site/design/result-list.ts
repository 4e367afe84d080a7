/** The result of a review as elements: the problems of a design, or the risks that remain in one that passes. */
import {
  CHOICES,
  KIND_NAMES,
  type Lesson,
  type Remark,
  type Review,
} from '../../../labs/design-review/rules/index.ts'
import { onSite } from '../base.ts'
import { el } from '../elements/dom.ts'

export type LessonTitles = Readonly<Record<Lesson, string>>

export function resultList({ findings, risks }: Review, titles: LessonTitles): HTMLElement {
  return el(
    'ul',
    {},
    ...findings.map((finding) => item(finding.kind, KIND_NAMES[finding.kind], finding, titles)),
    ...risks.map((risk) => item('risk', 'Remaining risk', risk, titles)),
  )
}

function item(kind: string, name: string, remark: Remark, titles: LessonTitles): HTMLElement {
  const { reason, choices, lesson, section } = remark
  const href = onSite(`/${lesson}/${section ? `#${section}` : ''}`)
  const link = el('a', { href }, `Lesson: ${titles[lesson]}`)
  const labels = choices.map((id) => CHOICES[id].label).join(' + ')
  return el(
    'li',
    { 'data-kind': kind },
    el('p', {}, el('strong', {}, `${name}: `), labels),
    el('p', {}, `${reason} `, link),
  )
}
