/** Decides whether a command line only looks at the lab. What is not listed here counts as a change. */
import { LIMITS } from './limits.ts'
import { type SimpleCommand, simpleCommands } from './shell-words.ts'

type Words = readonly string[]
type Rule = (args: Words, command: SimpleCommand, reads: (line: string) => boolean) => boolean

const HARMLESS = new Set(
  `[ [[ cat cd clear column cut date df dig done du echo esac exit false fi for free getent grep head history host hostname
  id journalctl jq less logout ls more nslookup pgrep ping printf ps pwd read seq sleep ss stat tail test top tr true uptime
  wc whoami`.split(/\s+/),
)
/** Words in front of a command, and variables that do not change what a command does. */
const PREFIX =
  /^(!|do|elif|else|if|then|time|until|while|sudo|export|(?!PATH=|HOME=|LD_|BASH|PROMPT|PS\d|LESS|\w*PAGER)\w+=.*)$/

/** Options whose value is the next word, which is then not the verb. */
const TAKES_VALUE =
  /^(-[nswo]|--(namespace|server|context|kubeconfig|as|as-group|request-timeout|endpoints|command-timeout|write-out|cacert|cert|key))$/

/** The words that are neither options nor their values. */
const operands = (args: Words): string =>
  args.filter((word, i) => !word.startsWith('-') && !TAKES_VALUE.test(args[i - 1] ?? '')).join(' ')

const verbs =
  (pattern: string): Rule =>
  (args) =>
    new RegExp(`^(${pattern})( |$)`).test(operands(args))

const without =
  (option: RegExp): Rule =>
  (args) =>
    !args.some((word) => option.test(word))

/** The command that follows the options. `valued` matches the options that take the next word. */
function after(args: Words, valued: RegExp): Words {
  const start = args.findIndex(
    (word, i) => !word.startsWith('-') && !valued.test(args[i - 1] ?? ''),
  )
  return start < 0 ? [] : args.slice(start)
}

const kubectl = verbs(
  'get|describe|logs|events|top|explain|version|wait|api-resources|cluster-info|rollout (status|history)|auth (can-i|whoami)|config (view|current-context|get-contexts)',
)

const RULES: Readonly<Record<string, Rule>> = {
  kubectl,
  k: kubectl,
  lab: verbs('|check|hint|answer|start|stop|nodes|evidence|load|help'),
  etcdctl: verbs('get|watch|version|endpoint|member list|alarm list'),
  crictl: verbs('ps|pods|logs|inspect|inspectp|stats|info'),
  systemctl: verbs('|status|cat|show|is-active|is-enabled|list-units'),
  nft: verbs('list'),
  ip: (args) => /^\w+($| (s|sh|show|list|get)\b)/.test(operands(args)),
  sort: without(/^(-\w*o|--(output|compress))/),
  uniq: (args) => operands(args) === '',
  awk: without(/system|getline|\{.*[>|]|^-[fiE]/s),
  sed: (args) =>
    /^(-[nE] )*(([\d,$]+|\/[^/]*\/)[pdq]|s\/[^/]*\/[^/]*\/[gp]*)( [\w/.][\w/.-]*)*$/.test(
      args.join(' '),
    ),
  curl: (args, ...more) =>
    without(/^(-[a-zA-Z]*[XdTFKOoDc]|--(request|data|json|upload|form|config|output|remote))/)(
      args.filter((word, i) => args[i + 1] !== '/dev/null' && `${word}${args[i + 1]}` !== '-XGET'),
      ...more,
    ),
  // HAProxy's socket, with a question.
  socat: (args, { piped }) =>
    /^(-|stdio) (unix-connect:)?\/\S+\.sock$/i.test(args.join(' ')) &&
    /^echo show [\w -]+$/.test(piped?.words.join(' ') ?? ''),
  ssh: (args, _, reads) =>
    reads(
      after(args, /^-[olip]$/)
        .slice(1)
        .join(' '),
    ),
  watch: (args, _, reads) => reads(after(args, /^(-n|--interval)$/).join(' ')),
  timeout: (args, _, reads) =>
    reads(
      after(args, /^-[sk]$/)
        .slice(1)
        .join(' '),
    ),
}

export function onlyReads(line: string, depth = 0): boolean {
  if (line.length > LIMITS.examinedChars || depth > LIMITS.depth) return false
  // `!` in front of a word repeats an earlier command, unless it is in the line's first single quotes.
  const commands = /![^\s=]/.test(line.replaceAll(/^([^"']*)'[^']*'/g, '$1'))
    ? null
    : simpleCommands(line)
  if (!commands?.length) return false
  const reads = (inner: string): boolean => onlyReads(inner, depth + 1)
  return commands.every((command) => {
    const start = command.words.findIndex((word) => !PREFIX.test(word))
    if (start < 0) return true
    const [name = '', ...args] = command.words.slice(start)
    if (HARMLESS.has(name)) return true
    return Object.hasOwn(RULES, name) && RULES[name]!(args, command, reads)
  })
}

/** A login through `ssh` changes nothing. Only a terminal can follow the commands that are typed there. */
export const isLogin = (line: string): boolean => /^ssh( -t)? \w[\w@.-]*$/.test(line)

/**
 * Whether the line ends with commands that only read, as `./install && lab start && watch lab check` does. They begin at
 * the first `lab start` or `watch`, because Ctrl+C ends `watch`, and the shell continues with the rest of the line.
 */
export function endsWithRead(line: string): boolean {
  const commands = line.split(/&&|;/)
  const start = commands.findIndex((command) => /^\s*(lab start|watch)( |$)/.test(command))
  // Without one, `start` is -1, which leaves the last command.
  return onlyReads(commands.slice(start).join(';'))
}
