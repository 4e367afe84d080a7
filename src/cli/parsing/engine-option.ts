/** The options that choose an engine. */
import { Option } from 'commander'

export function engineOption(): Option {
  const description =
    'how the nodes are run; by default namespaces, or kind for a lab that needs it'
  return new Option('--engine <engine>', description).choices(['namespaces', 'kind', 'pods'])
}

/** For servers and classes. `kind` is not offered here, because it is chosen for each lab, and never in a class. */
export function servedEngineOption(description: string): Option {
  return new Option('--engine <engine>', description).choices(['namespaces', 'pods'])
}
