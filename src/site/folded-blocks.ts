/** Expressive Code plugin: hides a block with the word `fold` until the reader opens it. It needs no script. */
import { definePlugin } from '@astrojs/starlight/expressive-code'
import { h } from '@astrojs/starlight/expressive-code/hast'
import { FOLD_LABEL, isFolded } from './run-block.ts'

/** It must come after `runButtons`, so that the button is folded together with its block. */
export function foldedBlocks() {
  return definePlugin({
    name: 'halab folded blocks',
    hooks: {
      postprocessRenderedBlock: ({ codeBlock, renderData }) => {
        if (!isFolded(codeBlock.metaOptions)) return
        renderData.blockAst = h('details.fold', [h('summary', FOLD_LABEL), renderData.blockAst])
      },
    },
  })
}
