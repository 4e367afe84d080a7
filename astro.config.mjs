// @ts-check
import { existsSync, readdirSync } from 'node:fs'
import starlight from '@astrojs/starlight'
import { defineConfig } from 'astro/config'
import { loadLabs } from './src/grading/labs/load.ts'
import { chunkGroups } from './src/site/chunks.ts'
import { foldedBlocks } from './src/site/folded-blocks.ts'
import { modules } from './src/site/modules.ts'
import { lessonLink } from './src/site/playground/lesson-link.ts'
import { publishedCopy } from './src/site/published-copy.ts'
import { runButtons } from './src/site/run-buttons.ts'
import { wholeWords } from './src/site/whole-words.ts'

const override = (/** @type {string} */ name) => `./src/site/overrides/${name}.astro`

/** Whether a module has lessons. A module without lessons is left out: Starlight would show it as an empty group. */
const hasLessons = (/** @type {string} */ directory) =>
  existsSync(directory) && readdirSync(directory).some((name) => /\.mdx?$/.test(name))

/** Address at which a copy without a server is published. */
const site = process.env['HALAB_SITE']

const { labs } = await loadLabs(import.meta.dirname)
const playgroundLinks = Object.fromEntries(labs.map(({ spec }) => [spec.id, lessonLink(spec)]))

export default defineConfig({
  srcDir: './src/site',
  publicDir: './src/site/public',
  devToolbar: { enabled: false },
  trailingSlash: 'always',
  build: { inlineStylesheets: 'never' },
  vite: {
    define: { HALAB_PLAYGROUND_LINKS: JSON.stringify(playgroundLinks) },
    // Vite would put small fonts into the style sheet, although most pages need none of their characters.
    // And after an inline script, the router adds one that the content policy refuses.
    build: { assetsInlineLimit: (file) => (/\.(woff2|js)$/.test(file) ? false : undefined) },
    environments: {
      client: {
        build: { rolldownOptions: { output: { codeSplitting: { groups: chunkGroups } } } },
      },
    },
  },
  integrations: [
    ...(site ? [publishedCopy(site)] : []),
    starlight({
      title: 'halab',
      description:
        'A course in Kubernetes high availability that you learn by breaking real control planes in the browser.',
      favicon: '/favicon.svg',
      customCss: [
        '@fontsource-variable/inter/wght.css',
        '@fontsource-variable/jetbrains-mono/wght.css',
        './src/site/styles/tokens.css',
        './src/site/styles/course.css',
        './src/site/styles/lesson.css',
        './src/site/styles/figure.css',
        './src/site/styles/dock.css',
        './src/site/styles/print.css',
        './src/site/styles/reference.css',
      ],
      components: {
        Footer: override('Footer'),
        Head: override('Head'),
        Header: override('Header'),
        Hero: override('Hero'),
        PageFrame: override('PageFrame'),
        PageTitle: override('PageTitle'),
        Search: override('Search'),
        SiteTitle: override('SiteTitle'),
      },
      routeMiddleware: './src/site/route-data.ts',
      sidebar: modules
        .filter(({ id }) => hasLessons(`./content/${id}`))
        .map(({ id, label, optional }) => ({
          label: optional ? `${label} (optional)` : label,
          items: [{ autogenerate: { directory: `content/${id}` } }],
        })),
      expressiveCode: {
        plugins: [runButtons(), foldedBlocks(), wholeWords()],
        themes: ['github-dark-default'],
        defaultProps: {
          wrap: true,
          // Indent the rest of a long line, so that it does not look like another command.
          hangingIndent: 2,
          overridesByLang: { 'bash,sh,shell,console': { frame: 'none' } },
        },
        styleOverrides: {
          borderRadius: '9px',
          borderColor: 'transparent',
          codeBackground: 'var(--term)',
          codeFontFamily: 'var(--mono)',
          codeFontSize: '0.8125rem',
          codeLineHeight: '1.6',
          codePaddingInline: '0.9rem',
          codePaddingBlock: '0.7rem',
          uiFontFamily: 'var(--sans)',
          frames: { frameBoxShadowCssValue: 'none', editorBackground: 'var(--term)' },
        },
      },
      lastUpdated: false,
      credits: false,
    }),
  ],
})
