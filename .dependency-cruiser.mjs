/** Which folder may import which. `npm run check` fails if an import breaks these rules or closes a cycle. */

/**
 * Each folder, and what it may import besides itself and `COMMON`: another folder, or one file of it.
 * @type {Readonly<Record<string, readonly string[]>>}
 */
export const MAY_IMPORT = {
  'src/wire': [],
  'src/disk': [],
  'src/terminal': ['src/wire', 'src/engines/types.ts'],
  'src/cluster': ['src/wire'],
  'src/toolchain': ['src/wire'],
  'src/setup': ['src/toolchain'],
  'src/kube': ['src/wire'],
  'src/evidence': ['src/wire'],
  'src/recording': ['src/wire', 'src/grading/labs/load.ts'],
  // The page runs in a browser, so besides `src/wire` it may import only files of pure functions: for the frames of a
  // terminal and its emulator's answers, the state of the map, numbers as people type them, and recordings.
  'src/site': [
    'src/wire',
    'src/terminal/codec.ts',
    'src/terminal/answers.ts',
    'src/evidence/lab-map.ts',
    'src/grading/answers/numbers.ts',
    'src/recording/index.ts',
    // The form of the design review judges a design without a lab, by the rules of that lab.
    'labs/design-review/rules/index.ts',
  ],
  // Lessons of such a course are read like halab's own, and their mistakes are reported like those of labs.
  'src/course': [
    'src/grading/labs',
    'src/grading/author/index.ts',
    'src/lessons/mdx.ts',
    'src/site/code-words.ts',
    'src/site/run-block.ts',
    'src/wire',
  ],
  'src/server': [
    'src/course/index.ts',
    'src/engines',
    'src/toolchain',
    'src/terminal',
    'src/wire',
    'src/recording',
    'src/grading/labs/load.ts',
  ],
  // The other end of what `src/server/class` does with learners' own machines.
  'src/join': ['src/server/own-seat.ts', 'src/server/relay.ts', 'src/toolchain', 'src/wire'],
  'src/deploy': ['src/engines/pods', 'src/toolchain', 'src/wire'],
  'src/image': ['src/cluster', 'src/engines', 'src/toolchain', 'src/wire'],
  // The launcher runs on Node 20 before anything is installed, so it loads these only after it has changed to Node 24.
  'src/launcher': ['src/cli/load.mjs', 'src/cli/start.mjs', 'src/cli/obstacle-to-labs.ts'],
  'src/cli': [
    'src/course',
    'src/deploy',
    'src/image',
    'src/engines',
    'src/toolchain',
    'src/terminal',
    'src/wire',
    'src/join/index.ts',
    'src/setup/index.ts',
    'src/server/index.ts',
    // `halab results export --from` makes a gradebook without a server.
    'src/server/class/gradebook/index.ts',
    'src/server/class/roster/index.ts',
    'src/grading/labs/load.ts',
    'src/grading/labs/loaded-lab.ts',
    // `halab verify` runs the author gate, which uses labs through their API, as `halab` does.
    'src/grading/gate/index.ts',
    'src/grading/author/index.ts',
    'src/lessons/index.ts',
    'src/recording',
    'src/submissions/index.ts',
    // `halab test` works only in a checkout, and loads this file only there.
    'tools/test/main.ts',
  ],
  // Submitted work runs on labs as the scripts of the author gate do.
  'src/submissions': [
    'src/grading/gate/index.ts',
    'src/grading/labs/loaded-lab.ts',
    'src/grading/replay.ts',
    'src/recording/index.ts',
    'src/wire',
  ],
  // `run-block.ts` and `question.ts` define how the page reads a lesson's code blocks and questions, and the tests of
  // the lessons must read them in the same way. For everything else, these tests use a lab's API and terminals.
  'src/lessons': [
    'src/site/run-block.ts',
    'src/site/questions/question.ts',
    'src/engines/types.ts',
    'src/terminal',
    'src/wire',
    'src/grading/labs/load.ts',
  ],
  'src/agent': [
    'src/engines',
    'src/kubelet',
    'src/kube',
    'src/cluster',
    'src/evidence',
    'src/grading',
    'src/terminal',
    'src/wire',
  ],
  'src/engines': ['src/cluster', 'src/kube', 'src/toolchain', 'src/wire'],
  'src/kubelet': ['src/cluster', 'src/kube', 'src/toolchain', 'src/wire', 'src/engines/types.ts'],
  // `timers.ts` has the rules that leader election has for its timers, so that a lab whose timers break them is refused
  // when its definition is read.
  'src/grading': ['src/evidence', 'src/wire', 'src/engines/types.ts', 'src/cluster/timers.ts'],
  'src/package': ['src/cli/site-build.ts', 'src/toolchain'],
  labs: ['src/grading/index.ts'],
  // Some labs choose a value by the seed of the run. Their graders call the lab's own function to find out which value
  // that is.
  graders: ['src/grading/index.ts', 'labs'],
}
export const COMMON = [
  'src/csv.ts',
  'src/disk/index.ts',
  'src/duration.ts',
  'src/errors.ts',
  'src/imports.ts',
  'src/nearest.ts',
  'src/paths.ts',
  'src/polling.ts',
  'src/resources.ts',
  'src/text-file.ts',
  'src/words.ts',
]

const OURS = '^(src|labs|graders|bench|e2e|tools)/'
const TESTS = '[.]test[.]ts$'
/** Files with one of these words in their path support tests. Every test may import them. */
const TEST_SUPPORT = 'fake|fixture|testing'
/** @param {string} path */
const start = (path) => `^${path.replaceAll('.', '[.]')}${/[.](ts|mjs)$/.test(path) ? '$' : '/'}`
/** @param {string} path */
const folderOf = (path) => path.split('/').slice(0, 2).join('/')

const folders = Object.entries(MAY_IMPORT).flatMap(([folder, allowed]) => {
  const others = [folder, ...COMMON]
  return [
    {
      name: `${folder}-imports`,
      comment: `${folder} may import only ${[...allowed, ...COMMON].join(', ')}.`,
      severity: 'error',
      from: { path: start(folder), pathNot: TESTS },
      to: { path: OURS, pathNot: ['[.]json$', ...[...others, ...allowed].map(start)] },
    },
    {
      name: `${folder}-tests-import`,
      comment: `Tests in ${folder} may import every file, but only from folders that ${folder} imports.`,
      severity: 'error',
      from: { path: `${start(folder)}.*${TESTS}` },
      to: {
        path: OURS,
        pathNot: ['[.]json$', TEST_SUPPORT, ...[...others, ...allowed.map(folderOf)].map(start)],
      },
    },
  ]
})

/** @type {import('dependency-cruiser').IConfiguration} */
export default {
  forbidden: [
    {
      name: 'no-cycle',
      comment:
        'Files that import each other can only be understood together. Move what both need to a third.',
      severity: 'error',
      from: {},
      to: { circular: true },
    },
    {
      name: 'known-folder',
      comment: 'Add what this new folder may import to MAY_IMPORT in .dependency-cruiser.mjs.',
      severity: 'error',
      from: { path: '^src/[^/]+/', pathNot: Object.keys(MAY_IMPORT).map(start) },
      to: {},
    },
    ...folders,
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    tsPreCompilationDeps: true,
    enhancedResolveOptions: { extensions: ['.ts', '.mjs', '.js', '.json'] },
  },
}
