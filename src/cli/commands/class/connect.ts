import { HalabError, isHalabError } from '../../../lib/errors.ts'
import type { ClassState } from '../../../wire/class-api.ts'
import { connectServer } from '../../../wire/server-client.ts'

/** The routes below `/api/class`, for one class. */
export interface ClassRoutes {
  state(): Promise<ClassState>
  get<T>(path: string): Promise<T>
  post<T>(path: string, body?: unknown): Promise<T>
  /** Everything that belongs to the class, as a file; `csv` has only the results. */
  export(format: 'json' | 'csv'): Promise<Buffer>
}

/**
 * Connects to the running server. Without `id`, the server takes the open class, or else the last one. Throws the errors of
 * `connectServer`; the routes throw `no-class`, or `unknown-class` for a wrong id.
 */
export async function connectClass(id?: string): Promise<ClassRoutes> {
  const server = await connectServer()
  const at = (path: string, query: Readonly<Record<string, string>> = {}) => {
    const words = new URLSearchParams({ ...query, ...(id !== undefined && { class: id }) })
    return `/api/class${path}${words.size > 0 ? `?${words}` : ''}`
  }
  const explain = (error: unknown): never => {
    if (id === undefined || !isHalabError(error) || error.code !== 'no-class') throw error
    throw new HalabError('unknown-class', `There is no class with the id ${id}`, {
      hint: '`halab class ls` lists the classes with their ids.',
    })
  }
  return {
    state: () => server.get<ClassState>(at('')).catch(explain),
    get: <T>(path: string) => server.get<T>(at(path)).catch(explain),
    post: <T>(path: string, body?: unknown) => server.post<T>(at(path), body).catch(explain),
    export: (format) => server.download(at('/export', { format })).catch(explain),
  }
}
