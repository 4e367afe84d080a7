/**
 * The debriefing as slides for a projector, in dark letters on white. The arrow keys, and the page keys that a presenter's
 * remote control sends, lead through them.
 */
import { errorBody } from '../../../lib/errors.ts'
import css from '../../styles/class-debriefing.css?inline'
import { adoptStyles } from '../../elements/adopt-styles.ts'
import { button, el, setText, setWords } from '../../elements/dom.ts'
import type { Desk } from '../desk.ts'
import { keepScreenOn } from '../wake-lock.ts'
import { followDebriefing, type Material } from './follow.ts'
import type { Slide } from './slide.ts'
import { footnoteOf, slidesOf } from './slides.ts'

adoptStyles(css)

/** Sizes of the type, as parts of the usual one. A slide gets the largest at which it fits. */
const SIZES = [1, 0.92, 0.85, 0.78, 0.7]

export function deck(desk: Desk, lab: string | undefined, signal: AbortSignal): HTMLElement {
  let slides: readonly Slide[] = []
  let place = 0
  let known = ''
  const revealed = new Set<string>()
  const labs = el('select', { 'aria-label': 'Lab', hidden: true })
  const trouble = el('span', { class: 'deck-trouble', role: 'status' })
  const count = el('span', { class: 'deck-count' })
  const back = button('← Back', 'btn', () => go(place - 1))
  const next = button('Next →', 'btn', () => advance())
  const title = el('h2', { 'aria-live': 'polite' })
  const body = el('div', { class: 'slide-body' })
  const footnote = el('p', { class: 'slide-footnote' })
  const page = el('section', { class: 'slide', 'aria-label': 'Slide' }, title, body, footnote)
  const full = button('Full screen', 'btn', () => void document.documentElement.requestFullscreen())
  const leave = button('Projector view', 'btn', () => (location.hash = 'projector'))
  const bar = el('div', { class: 'deck-bar' }, labs, trouble, count, back, next, full, leave)

  const hidesAnswer = (slide?: Slide): slide is Slide =>
    slide?.revealed !== undefined && !revealed.has(slide.key)
  const fit = () =>
    SIZES.some((size) => {
      page.style.fontSize = `${size}em`
      return page.scrollHeight <= page.clientHeight
    })
  const draw = () => {
    const slide = slides[place]
    if (!slide) return
    setWords(title, slide.title)
    const content = revealed.has(slide.key) ? slide.revealed?.() : undefined
    body.replaceChildren(...(content ?? slide.content()))
    setText(count, `${place + 1} of ${slides.length}`)
    setText(next, hidesAnswer(slide) ? 'Show the answer →' : 'Next →')
    back.ariaDisabled = String(place === 0)
    next.ariaDisabled = String(place === slides.length - 1 && !hidesAnswer(slide))
    fit()
  }
  const go = (to: number) => {
    place = Math.max(0, Math.min(to, slides.length - 1))
    draw()
  }
  const advance = () => {
    const slide = slides[place]
    if (!hidesAnswer(slide)) return go(place + 1)
    revealed.add(slide.key)
    draw()
  }
  const turnLab = (by: number) => {
    const option = labs.options[labs.selectedIndex + by]
    if (option && !option.disabled) location.hash = `debriefing/${option.value}`
  }
  const keys: Readonly<Record<string, () => void>> = {
    ArrowRight: advance,
    PageDown: advance,
    ArrowLeft: () => go(place - 1),
    PageUp: () => go(place - 1),
    Home: () => go(0),
    End: () => go(Infinity),
    ArrowUp: () => turnLab(-1),
    ArrowDown: () => turnLab(1),
  }
  const onKey = (event: KeyboardEvent) => {
    const act = keys[event.key]
    if (!act || event.target === labs || event.altKey || event.ctrlKey || event.metaKey) return
    event.preventDefault()
    // A key that is held down must not run past a prediction and give its answer away.
    if (!event.repeat) act()
  }

  const listLabs = ({ labs: all, shown }: Material) => {
    const listed = JSON.stringify([all, shown?.lab])
    if (labs.dataset.listed === listed) return
    labs.dataset.listed = listed
    labs.hidden = all.length === 0
    labs.replaceChildren(...all.map(({ id, title }) => el('option', { value: id }, title)))
    if (!shown) labs.prepend(el('option', { value: '', disabled: true }, 'Choose a lab'))
    labs.value = shown?.lab ?? ''
    // A reload stays with this lab, even if the class has moved on.
    if (shown) history.replaceState(history.state, '', `#debriefing/${shown.lab}`)
  }
  const material = (now: Material) => {
    setText(trouble, '')
    const text = JSON.stringify(now)
    if (text === known) return
    known = text
    const key = slides[place]?.key
    slides = slidesOf(now)
    listLabs(now)
    setText(footnote, footnoteOf(now))
    go(slides.findIndex((slide) => slide.key === key))
  }
  const failed = (error: unknown) => setText(trouble, `Not up to date: ${errorBody(error).message}`)

  labs.addEventListener('change', () => turnLab(0))
  document.addEventListener('keydown', onKey, { signal })
  window.addEventListener('resize', fit, { signal })
  keepScreenOn(signal)
  followDebriefing(desk, lab, { material, failed }, signal)
  return el('div', { class: 'deck' }, bar, page)
}
