/** The messages of the runbook, for the search. */
import { getEntry, render } from 'astro:content'
import { onSite } from '../base.ts'
import { type Symptom, symptomsIn } from '../search/symptoms.ts'

export async function GET(): Promise<Response> {
  const runbook = await getEntry('docs', 'production/runbook')
  if (!runbook?.body) throw new Error('The search needs content/production/runbook.mdx.')
  const entries = (await render(runbook)).headings.filter(({ depth }) => depth === 3)
  const symptoms = symptomsIn(runbook.body).map((symptom, i): Symptom => ({
    ...symptom,
    url: onSite(`/${runbook.id}/#${entries[i]?.slug}`),
  }))
  return Response.json(symptoms)
}
