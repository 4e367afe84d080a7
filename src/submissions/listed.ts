/** The first few of many names, for a message. */
export function listed(names: readonly string[]): string {
  const shown = names.slice(0, 5)
  const more = names.length - shown.length
  return shown.join(', ') + (more > 0 ? ` and ${more} more` : '')
}

export const pathsOf = (files: readonly { readonly path: string }[]): string =>
  listed(files.map(({ path }) => path))
