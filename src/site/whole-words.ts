/** Expressive Code plugin: lets a long line wrap only at its spaces. */
import { definePlugin } from '@astrojs/starlight/expressive-code'
import { select } from '@astrojs/starlight/expressive-code/hast'
import { groupWords } from './code-words.ts'

export function wholeWords() {
  return definePlugin({
    name: 'halab whole words',
    hooks: {
      postprocessRenderedLine: ({ renderData }) => {
        const code = select('.code', renderData.lineAst)
        if (code) code.children = groupWords(code.children)
      },
    },
  })
}
