/** What a learner does with halab's container, however it was started. */
import { once } from 'node:events'
import { request, type IncomingMessage } from 'node:http'
import { stripVTControlCharacters } from 'node:util'
import { expect, type Page } from '@playwright/test'
import type { ResultPromise } from 'execa'
import type { Progress } from '../../src/wire/server-api.ts'
import { endLab, expectPassed, startLab, type } from '../support/lab.ts'

/** Waits until the command has printed the link to the course. */
export function printedLink(command: ResultPromise): Promise<URL> {
  return new Promise((resolve, reject) => {
    let printed = ''
    command.stdout?.on('data', (chunk) => {
      printed += String(chunk)
      const link = /The course is at (\S+)\s/.exec(stripVTControlCharacters(printed))?.[1]
      if (link) resolve(new URL(link))
    })
    command.then(
      ({ stderr }) => reject(new Error(`No link was printed:\n${String(stderr)}`)),
      reject,
    )
  })
}

/** Opens the link, and solves `tour` and a lab with a Service by typing. */
export async function solveLabs(page: Page, link: URL): Promise<void> {
  await page.goto(`${link.origin}/start/welcome/${link.hash}`)
  await startLab(page)
  const holder = `kubectl -n kube-system get lease kube-scheduler -o jsonpath='{.spec.holderIdentity}' | cut -d_ -f1`
  await type(page, `lab answer find-leader "$(${holder})"`)
  await type(page, 'kubectl create configmap first-steps --from-literal=from=workstation')
  await type(page, 'lab kill cp-2/kube-scheduler')
  for (const task of ['find-leader', 'use-kubectl', 'kill-and-return'])
    await expectPassed(page, task)
  await endLab(page)

  await page.goto(`${link.origin}/nodes/draining/`)
  await startLab(page)
  await type(
    page,
    `lab answer wanted "$(kubectl get pdb web -o jsonpath='{.status.desiredHealthy}')"`,
  )
  await type(
    page,
    `kubectl patch pdb web --type=merge -p '{"spec":{"minAvailable":null,"maxUnavailable":1}}'`,
  )
  const worker = `kubectl get pods -l app=web -o jsonpath='{.items[0].spec.nodeName}'`
  await type(page, `kubectl drain "$(${worker})" --ignore-daemonsets`, 180_000)
  for (const task of ['wanted', 'budget', 'drained']) await expectPassed(page, task, 120_000)
  // This lab is left running, so that the container has to end it.
}

/** The browser is still logged in, and the server knows both labs as passed. */
export async function expectProgress(page: Page, link: URL): Promise<void> {
  await page.goto(`${link.origin}/nodes/draining/`)
  await expect(page.getByRole('button', { name: 'Start lab' })).toBeVisible()
  const progress = (await (
    await page.request.get(`${link.origin}/api/progress`)
  ).json()) as Progress
  expect(progress.passed.toSorted()).toEqual(['drain-blocked', 'tour'])
}

/** Other sites and other names are refused even with the learner's cookie, and everybody is refused without it. */
export async function expectGuarded(page: Page, link: URL): Promise<void> {
  const cookie = (await page.context().cookies())
    .map(({ name, value }) => `${name}=${value}`)
    .join()
  const answer = async (headers: Record<string, string>): Promise<string> => {
    const sent = request(`${link.origin}/api/progress`, { headers }).end()
    const [response] = (await once(sent, 'response')) as [IncomingMessage]
    const body = JSON.parse((await response.toArray()).join('')) as { error?: { code: string } }
    return body.error?.code ?? 'allowed'
  }
  expect(await answer({ cookie })).toBe('allowed')
  expect(await answer({ cookie, origin: 'http://other.example' })).toBe('bad-origin')
  expect(await answer({ cookie, host: `other.example:${link.port}` })).toBe('bad-host')
  expect(await answer({})).not.toBe('allowed')
}
