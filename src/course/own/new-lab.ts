/** Writes a new lab into a course, and the files of the course itself if they are missing. */
import { existsSync, realpathSync } from 'node:fs'
import { mkdir, writeFile } from 'node:fs/promises'
import { basename, dirname, join, relative, resolve } from 'node:path'
import { HalabError } from '../../lib/errors.ts'
import { extendsHalab, takenByHalab } from '../../grading/labs/extension.ts'
import { KIT_FILE } from '../../grading/labs/kit-import.ts'
import { checkoutDir } from '../../lib/paths.ts'
import { incidentFiles } from './incident-template.ts'
import { labFiles } from './lab-template.ts'
import { NAME, NAME_RULE } from './limits.ts'
import { titleOf } from './title.ts'

export interface LabRequest {
  readonly id: string
  /** The course's folder. It is created if it does not exist. */
  readonly course: string
  /** Folder of the lesson in `content/`. */
  readonly module: string
  /** Default: `lab`. */
  readonly template?: 'lab' | 'incident'
}

export interface CreatedLab {
  /** Absolute path of the course. */
  readonly course: string
  /** The new files, relative to the course. */
  readonly files: readonly string[]
}

/** Never replaces a file. Throws `usage` and `lab-exists` before anything is written, and `bad-file`. */
export async function createLab({ id, course, module, template }: LabRequest): Promise<CreatedLab> {
  mustBeName(id, 'lab')
  mustBeName(module, 'module')
  const root = existsSync(course) ? realpathSync(course) : resolve(course)
  const inCheckout = root === checkoutDir
  const ofLab = (template === 'incident' ? incidentFiles : labFiles)({ id, module, inCheckout })
  const isThere = (path: string) => existsSync(join(root, path))
  const taken = [`labs/${id}`, ...Object.keys(ofLab)].find(isThere)
  if (taken !== undefined)
    throw new HalabError('lab-exists', `${join(root, taken)} already exists`, {
      hint: 'Choose another id for the new lab.',
    })
  const [ofHalab] = (await extendsHalab(root))
    ? takenByHalab([`labs/${id}`, ...Object.keys(ofLab)])
    : []
  if (ofHalab !== undefined)
    throw new HalabError(
      'lab-exists',
      `${root} adds to halab’s course, which already has ${ofHalab}`,
      {
        hint: 'Choose another id for the new lab.',
      },
    )
  const ofCourse = inCheckout ? {} : courseFiles(root)
  const files = Object.entries({ ...ofLab, ...ofCourse }).filter(([path]) => !isThere(path))
  for (const [path, content] of files) await write(join(root, path), content)
  return { course: root, files: files.map(([path]) => path) }
}

function mustBeName(name: string, what: 'lab' | 'module'): void {
  if (NAME.test(name)) return
  throw new HalabError('usage', `${JSON.stringify(name)} cannot be the name of a ${what}`, {
    hint: `It ${NAME_RULE}, such as my-${what}.`,
  })
}

async function write(file: string, content: string): Promise<void> {
  try {
    await mkdir(dirname(file), { recursive: true })
    await writeFile(file, content, { flag: 'wx' })
  } catch (cause) {
    const hint = 'Name a folder that you may write to with --course.'
    throw new HalabError('bad-file', `${file} cannot be written`, { hint, cause })
  }
}

function courseFiles(root: string): Readonly<Record<string, string>> {
  return {
    'course.yaml': `title: ${JSON.stringify(titleOf(basename(root)))}\n`,
    'tsconfig.json': editorSettings(root),
  }
}

/** Tells an editor where `halab` is, and which TypeScript Node can run. halab itself does not read this file. */
function editorSettings(root: string): string {
  // A course inside the checkout moves with it.
  const pathTo = (file: string) =>
    JSON.stringify(root.startsWith(`${checkoutDir}/`) ? relative(root, file) : file)
  // An installed package has declarations, which need none of the types that only a checkout has.
  const declarations = join(checkoutDir, 'compiled/src/grading/index.d.ts')
  const kit = existsSync(declarations) ? declarations : KIT_FILE
  const types = join(checkoutDir, 'node_modules/@types')
  const nodeTypes = existsSync(join(types, 'node'))
    ? `\n    "typeRoots": [${pathTo(types)}],\n    "types": ["node"],`
    : ''
  return `{
  "compilerOptions": {
    "paths": { "halab": [${pathTo(kit)}] },${nodeTypes}
    "target": "ESNext",
    "module": "Preserve",
    "strict": true,
    "noEmit": true,
    "allowImportingTsExtensions": true,
    "erasableSyntaxOnly": true,
    "verbatimModuleSyntax": true,
    "skipLibCheck": true
  },
  "include": ["labs", "graders"]
}
`
}
