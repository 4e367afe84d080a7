/**
 * The modules that the bundler puts into one file, because nearly every lesson loads them. By itself it makes a small file for
 * each combination of scripts that share a module, and small files compress badly.
 *
 * A group also gets everything that its modules import, and all of it runs as soon as a page needs one part. So list no
 * module that defines an element or adds a listener when it is loaded.
 */
const SHARED = [
  'dock/lab-dock',
  'dock/lab-head',
  'dock/lab-stage',
  'lab-state/open-terminal',
  'progress/reading-place',
  'questions/knowledge-question',
  'tasks/lab-task',
  'tasks/predict-first',
]

export const chunkGroups = [
  { name: 'shared', test: (id: string) => SHARED.some((name) => id.endsWith(`/site/${name}.ts`)) },
  // Astro's router does add listeners, but it is the first script of every page anyway.
  { name: 'router', test: /\/astro\/dist\/(transitions|prefetch|virtual-modules\/transitions)/ },
]
