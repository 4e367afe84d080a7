import { HalabError, isHalabError } from '../../../lib/errors.ts'
import type { ClassState } from '../../../wire/class-api.ts'
import { connectServer } from '../../../wire/server-client.ts'

/** The routes below `/api/class`, for one class. */
export interface ClassRoutes {
  state(): Promise<ClassState>
  get<T>(path: string): Promise<T>
  post<T>(path: string, body?: unknown): Promise<T>
  /** Everything that belongs to the class, as a file; `csv` has only the results. */
  export(format: 'json' | 'csv', labs?: 'used'): Promise<Buffer>
  download(path: string, query: Readonly<Record<string, string>>): Promise<Buffer>
}

/**
 * Connects to the running server. `id` can also be a title or a code. Without it, the server takes the only open class, or
 * else the last one. Throws the errors of `connectServer`; the routes throw `no-class`, `which-class` or `unknown-class`.
 */
export async function connectClass(id?: string): Promise<ClassRoutes> {
  const server = await connectServer()
  const at = (path: string, query: Readonly<Record<string, string>> = {}) => {
    const words = new URLSearchParams({ ...query, ...(id !== undefined && { class: id }) })
    return `/api/class${path}${words.size > 0 ? `?${words}` : ''}`
  }
  const explain = (error: unknown): never => {
    if (id === undefined || !isHalabError(error) || error.code !== 'no-class') throw error
    throw new HalabError('unknown-class', `There is no class with the title, code or id ${id}`, {
      hint: '`halab class ls` lists the classes with their codes and ids.',
    })
  }
  return {
    state: () => server.get<ClassState>(at('')).catch(explain),
    get: <T>(path: string) => server.get<T>(at(path)).catch(explain),
    post: <T>(path: string, body?: unknown) => server.post<T>(at(path), body).catch(explain),
    export: (format, labs) =>
      server.download(at('/export', { format, ...(labs && { labs }) })).catch(explain),
    download: (path, query) => server.download(at(path, query)).catch(explain),
  }
}
