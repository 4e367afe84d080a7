import { markdownToHtml } from 'satteri'
import { expect, test } from 'vitest'
import { linksBelow, placeOfCopy } from './published-copy.ts'

test.for([
  ['https://example.org', '/'],
  ['https://example.org/halab', '/halab/'],
  ['https://example.org/courses/halab/', '/courses/halab/'],
] as const)('the base of %s is %s', ([address, base]) => {
  expect(placeOfCopy(address)).toEqual({ site: 'https://example.org', base })
})

test.for(['/halab/', 'example.org/halab', 'file:///halab', 'https://example.org/?page=halab'])(
  '%s is refused as the address of a site',
  (address) => {
    expect(() => placeOfCopy(address)).toThrow('HALAB_SITE is not the address of a site')
  },
)

test('only links from the root get the base, also if they begin with the same word', async () => {
  const lesson = '[a](/etcd/quorum/#why) [b](#here) [c](//example.org/) `[d](/code/)`'
  const { html } = await markdownToHtml(lesson, { hastPlugins: [linksBelow('/etcd/')] })
  expect(html.trim()).toBe(
    '<p><a href="/etcd/etcd/quorum/#why">a</a> <a href="#here">b</a> <a href="//example.org/">c</a> <code>[d](/code/)</code></p>',
  )
})
