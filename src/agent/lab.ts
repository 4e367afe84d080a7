/** One running lab: its cluster, evidence, verdicts and state. */
import { HalabError } from '../errors.ts'
import { markClaimed } from '../engines/claimed.ts'
import { openRunArchive } from '../engines/run-archive.ts'
import type { RunFile } from '../engines/runs.ts'
import { COURSE_COPY } from '../engines/course-copy.ts'
import { paths } from '../engines/namespaces/paths.ts'
import type { Node } from '../engines/types.ts'
import { isApart } from '../wire/map-cuts.ts'
import { createGradingSession, loadLab, createHistory } from '../grading/index.ts'
import type {
  GradingSession,
  History,
  LabSpec,
  LiveQuery,
  RecorderWrites,
} from '../grading/index.ts'
import { DEFAULT_TIMERS } from '../cluster/facts.ts'
import { layout } from '../cluster/layout.ts'
import type { AgentEvent, FaultReceipt, FaultRequest } from '../wire/agent-api.ts'
import type { Evidence, LabState } from '../wire/evidence.ts'
import type { NodeSummary, RunSummary } from '../wire/lab.ts'
import { REPAIRS } from '../wire/repairs.ts'
import type { MapState } from '../wire/state.ts'
import { createLabEvents, type LabEvents } from './lab-events.ts'
import type { BootedCluster } from './boot/boot.ts'
import { booterOf, requestFor } from './boot/by-engine.ts'
import { beginFiles, type FilesMaker } from './boot/cluster-files.ts'
import { completeBoot } from './boot/complete.ts'
import { untilUsable } from './boot/ready.ts'
import { until } from './boot/conditions.ts'
import { labClock, type LabClock } from './clock.ts'
import { type Direction, nothingToStart, startDirector } from './director.ts'
import { readEarlierPod } from './earlier-pod.ts'
import { endpointWriter } from './endpoint-writer.ts'
import { engineIo } from './engine-io.ts'
import { openEvidenceLog, type EvidenceLog } from './evidence-log.ts'
import { injectFault, refusePlugInVain } from './faults.ts'
import { LIMITS } from './limits.ts'
import { liveQuery } from './live-query.ts'
import { createNotice, type Notice } from './notice.ts'
import { startRecorder, type Recorder } from './recorder/index.ts'
import { type Idleness, isBusy, isIdle } from './idle.ts'
import { createPace } from './pace/pace.ts'
import { createPrewarmedState, type PrewarmedState } from './prewarmed.ts'
import { createPresence, type Presence } from './presence.ts'
import { createPauser, type LabPauser, type PauseReason } from './pause-resume.ts'
import { createStatus, type Status } from './status.ts'
import { pauseCluster, type PausedCluster } from './pause-cluster.ts'
import { createRootPower } from './root-power.ts'
import { setupContext } from './setup-context.ts'
import { createTerminals, type Terminals } from './terminals.ts'
import { createUnwritten } from './unwritten.ts'

export interface Lab {
  readonly run: RunFile
  readonly spec: LabSpec
  readonly log: EvidenceLog
  readonly terminals: Terminals
  readonly grading: GradingSession
  readonly presence: Presence
  readonly booted: BootedCluster | undefined
  /** Returns the node with this name. Throws `lab-not-ready`, `lab-paused`, `unknown-node`. */
  node(name: string): Node
  /** Resolves when the lab is not booting, being reset or at rest. Callers that need nodes wait for this. */
  started(): Promise<void>
  summary(): RunSummary
  map(): MapState
  fault(request: FaultRequest): Promise<FaultReceipt>
  /**
   * Starts what the lab's director waits for, and returns the director's answer. Throws `lab-paused`,
   * `nothing-to-start`, `start-refused`.
   */
  start(words: readonly string[]): Promise<string>
  pause(by?: PauseReason): Promise<void>
  resume(): Promise<void>
  /**
   * Waits while the lab is being resumed, or probed after a rest. Throws `lab-paused` if the lab is paused. Callers
   * that need a running lab call this first.
   */
  awake(): Promise<void>
  /** Whether the lab is probed at the slow rate. */
  readonly isAtRest: boolean
  /** Claims a prewarmed lab for a learner and resumes it. Throws `not-kept`. */
  claim(): void
  /**
   * State of a prewarmed lab: whether a learner has claimed it, and whether its server is still connected. Undefined
   * for other labs.
   */
  readonly pool: PrewarmedState | undefined
  /**
   * Returns the lab to its start state, but keeps its name, seed, attempts and hints. Resolves once the lab has started
   * to boot.
   */
  reset(): Promise<void>
  /** Cuts the agent's own connections into the lab until the next reset. */
  cutLinks(): Promise<void>
  end(): Promise<void>
  /** Calls the listener with each event. Returns a function that removes the listener. */
  onEvent(listener: (event: AgentEvent) => void): () => void
}

/**
 * Opens the lab of a run and begins to boot it. `files`: the thread that creates the cluster's files. The caller starts
 * this thread, so that it can work while this module is still being imported.
 */
export async function openLab(run: RunFile & { lab: string }, files: FilesMaker): Promise<Lab> {
  const clock = labClock(BigInt(run.beganNs))
  const { spec, grader } = await loadLab(courseOf(run), run.lab)
  // Keep a copy of the golden snapshot for resets, because the cache may be emptied while the lab is running.
  await booterOf(run.engine).keep(run.goldenKey)
  const earlier = run.earlier && (await readEarlierPod(paths.archive, spec.tasks))
  const log = openEvidenceLog(`${paths.archive}/evidence.jsonl`, clock, earlier?.log)
  const nodes = layout(spec.topology)
  const lab = new RunningLab({ run, spec, clock, log, nodes, files })
  lab.grading = createGradingSession({
    grader,
    context: {
      history: lab.history,
      spec,
      topology: spec.topology,
      seed: run.seed,
      startedAt: run.startedAt,
      query: lab.query,
      now: () => Math.round(clock.now()),
    },
    run: { name: run.name, engine: run.engine },
    kept: earlier?.score,
    record: (observation) => void log.append(observation),
  })
  lab.begin()
  return lab
}

/** The folder with the labs and graders of a run, as the agent sees it. */
const courseOf = ({ course }: RunFile): string =>
  course === undefined ? paths.app : `${paths.run}/${COURSE_COPY}`

interface Parts {
  readonly run: RunFile & { lab: string }
  readonly spec: LabSpec
  readonly clock: LabClock
  readonly log: EvidenceLog
  readonly nodes: readonly NodeSummary[]
  readonly files: FilesMaker
}

class RunningLab implements Lab {
  readonly run: RunFile & { lab: string }
  readonly spec: LabSpec
  readonly log: EvidenceLog
  readonly history: History
  readonly query: LiveQuery
  readonly terminals: Terminals
  readonly presence = createPresence(undefined, () => void this.#pace.wake())
  readonly pool: PrewarmedState | undefined
  grading!: GradingSession
  booted: BootedCluster | undefined
  isCut = false
  readonly #clock: LabClock
  readonly #nodes: readonly NodeSummary[]
  readonly #events: LabEvents
  readonly #archive = openRunArchive(paths.archive)
  readonly #unwritten = createUnwritten(() => this.log.error ?? this.#archive.error)
  readonly #over = new AbortController()
  readonly #pace = createPace(() => isBusy(this.#idleness()), this.#over.signal)
  readonly #gradedProbes = new Set<string>()
  readonly #idleMs: number
  readonly #notice: Notice
  readonly #status: Status
  readonly #pauser: LabPauser
  #recorder: Recorder | undefined
  #direction: Direction | undefined
  /** Creates the files for the next boot. */
  #files: FilesMaker | undefined
  #boot = new AbortController()
  /** The current cluster, which may still be booting. It must be disposed of before the next boot begins. */
  #booting: Promise<BootedCluster> | undefined
  /** Settles when the last power change, pause, reset or fault is over. The next change waits for this promise. */
  #turn: Promise<unknown> = Promise.resolve()

  constructor({ run, spec, clock, log, nodes, files }: Parts) {
    this.run = run
    this.spec = spec
    this.log = log
    this.#clock = clock
    this.#nodes = nodes
    this.#files = files
    this.pool = run.pool && createPrewarmedState(LIMITS.poolTieMs, () => markClaimed(paths.run))
    this.#idleMs = (run.idleMinutes ?? 0) * 60_000
    this.#notice = createNotice(run.earlier?.notice)
    this.history = createHistory({
      nodes,
      probes: (spec.probes ?? []).map(({ name }) => name),
      watch: spec.watch ?? [],
      held: () => this.#recorder?.held() ?? [],
      onApi: (target, op) => this.#gradedProbes.add(`${target}/${op}`),
    })
    this.query = liveQuery({ booted: () => this.booted, log, isCut: () => this.isCut })
    this.#events = createLabEvents(nodes)
    this.#status = createStatus({
      ...{ run, nodes, clock },
      record: (observation) => void log.append(observation),
      more: () => ({
        unwritten: this.#unwritten.now,
        ...(this.#notice.now && { notice: this.#notice.now }),
        ...(this.#direction?.covered && { covered: this.#direction.covered }),
        ...(this.#pauser.paused && { paused: this.#pauser.paused }),
        ...(this.pool && { pool: this.pool.summary }),
      }),
      measure: () => this.booted?.cluster.memoryBytes(),
      isAtRest: () => this.isAtRest,
      tell: (summary) => this.#events.publish({ type: 'run', run: summary }),
      keep: (summary) => this.#archive.keepRun(summary),
    })
    this.#pauser = this.#createPauser()
    this.terminals = createTerminals((name) => this.node(name))
    this.terminals.onChange(() => {
      this.#events.publish({ type: 'terminals', terminals: this.terminals.list() })
    })
    log.follow((line) => this.#see(line))
  }

  #createPauser(): LabPauser {
    return createPauser({
      name: this.run.name,
      pool: this.pool,
      presence: this.presence,
      status: this.#status,
      inTurn: (work) => this.#inTurn(work),
      pauseCluster: () => this.#pauseCluster(),
      isIdle: () => isIdle(this.#idleness()),
      now: () => this.#clock.now(),
      boot: () => this.#boot.signal,
    })
  }

  begin(): void {
    const { signal } = this.#over
    const tellMessages = () => {
      const isInUse = this.#status.state === 'ready' && this.presence.attached > 0
      const hasEnded = isInUse && this.#notice.shown(LIMITS.messagesEveryMs)
      if (this.#unwritten.hasChanged() || hasEnded) this.#status.tell()
    }
    this.#pace.every(LIMITS.messagesEveryMs, tellMessages, signal)
    this.#pace.every(LIMITS.gradeEveryMs, () => void this.#grade(), signal)
    const idleBeat = setInterval(
      () =>
        void this.#pauser.pauseIfIdle().catch((error: unknown) => console.error('idle:', error)),
      Math.min(LIMITS.idleEveryMs, this.#idleMs / 4 || LIMITS.idleEveryMs),
    )
    signal.addEventListener('abort', () => clearInterval(idleBeat))
    this.#status.to('booting')
    void this.#bootUp()
  }

  async #bootUp(): Promise<void> {
    this.#boot = new AbortController()
    const { signal } = this.#boot
    const rootPower = createRootPower(this, signal)
    const files = this.#files ?? beginFiles()
    this.#files = undefined
    try {
      const booting = booterOf(this.run.engine).boot(
        {
          lab: this.run.name,
          ...requestFor(this.spec),
          gogc: this.run.gogc,
          files,
          io: engineIo({
            log: this.log,
            reach: (name) => this.#status.reach(name),
            isBooted: () => this.booted !== undefined,
            isAtRest: () => this.isAtRest,
            powerOn: (node) => void rootPower.endReboot(node),
          }),
          changePower: rootPower.change,
        },
        signal,
      )
      this.#booting = booting
      const booted = await booting
      signal.throwIfAborted()
      this.booted = booted
      await untilUsable(booted, signal)
      // Reopen terminals before the state is published, because a page that finds no terminal opens one.
      await this.terminals.reopen()
      signal.throwIfAborted()
      this.#status.to('usable')
      // Start the recorder only now. Its first requests take as much CPU time as everything else that makes a lab
      // usable, so an earlier start would delay the lab.
      this.#recorder = startRecorder({
        booted,
        topology: this.spec.topology,
        probes: this.spec.probes ?? [],
        watch: this.spec.watch ?? [],
        clock: this.#clock,
        pace: this.#pace,
        record: (observation) => void this.log.append(observation),
        noRoom: () => this.log.noRoom,
        writes: this.spec.recorder?.writes ?? 'on',
        isGraded: (target, op) => this.#gradedProbes.has(`${target}/${op}`),
        isExplained: (a, b) => isApart(this.map(), a, b),
      })
      const labFolder = `${courseOf(this.run)}/labs/${this.spec.id}`
      const { addons = [], topology } = this.spec
      const stage = (name: string) => this.#status.reach(name)
      await completeBoot({ booted, addons, labFolder, signal, stage }, topology)
      await this.spec.setup(setupContext(this, booted, labFolder))
      signal.throwIfAborted()
      this.#status.to('ready')
      this.#direct(booted, labFolder, signal)
      if (this.pool) await this.#pauser.keep()
    } catch (error) {
      if (signal.aborted) return
      console.error('boot failed:', error)
      this.#status.fail(error)
    }
  }

  #direct(booted: BootedCluster, folder: string, signal: AbortSignal): void {
    if (!this.spec.direct) return
    this.#direction = startDirector(this.spec.direct, {
      actions: setupContext(this, booted, folder, 'schedule'),
      history: this.history,
      query: this.query,
      create: endpointWriter(booted, signal),
      signal,
      now: () => Math.round(this.#clock.now()),
      passed: (task) =>
        this.grading.results().tasks.some(({ id, status }) => id === task && status === 'pass'),
      record: (observation) => void this.log.append(observation),
      inTurn: (work) => this.#pace.wake().then(() => this.#inTurn(work)),
      // Publish later, because a director may cover the lab before `startDirector` has returned.
      onCover: () => queueMicrotask(() => this.#status.tell()),
    })
    this.#direction.done.catch((error: unknown) => {
      console.error('the director failed:', error)
      this.#status.fail(error)
    })
  }

  async start(words: readonly string[]): Promise<string> {
    await this.#past(['resetting', 'booting', 'usable'])
    await this.awake()
    if (!this.#direction) throw nothingToStart()
    return this.#direction.start(words)
  }

  /** Injects a fault or repairs one. New faults wait until setup has finished, because setup needs every node. */
  async fault(request: FaultRequest): Promise<FaultReceipt> {
    const isRepair = request.fault in REPAIRS
    await this.started()
    if (!isRepair) await this.#past(['usable'])
    return this.#inTurn(async () => {
      this.#pauser.refusePaused()
      const { state } = this.#status
      if (state !== 'ready' && !(isRepair && state === 'usable')) {
        throw new HalabError('lab-not-ready', `the lab is ${state}`, {
          hint: 'wait until it is ready',
        })
      }
      refusePlugInVain(this.map(), request)
      return injectFault(this.#cluster(), request, (observation) => this.log.append(observation))
    })
  }

  started = () => this.#pace.wake().then(() => this.#past(['resetting', 'booting']))
  unpaused = () => this.#past(['paused'])

  /** Resolves when the lab's state is none of `states`. */
  #past(states: readonly LabState[]): Promise<void> {
    if (!states.includes(this.#status.state)) return Promise.resolve()
    return new Promise((resolve) => {
      const stop = this.log.follow(() => {
        if (states.includes(this.#status.state)) return
        stop()
        resolve()
      })
    })
  }

  pause = (by?: PauseReason) => this.#pauser.pause(by)
  resume = () => this.#pauser.resume()
  awake = () => this.#pace.wake().then(() => this.#pauser.awake())
  claim = () => this.#pauser.claim()

  async #pauseCluster(): Promise<PausedCluster | undefined> {
    const { booted } = this
    const recorder = this.#recorder
    if (!booted || !recorder) return undefined
    return pauseCluster({
      booted,
      recorder,
      topology: this.spec.topology,
      clock: this.#clock,
      map: () => this.map(),
      renewalMs: 1000 * { ...DEFAULT_TIMERS, ...this.spec.timers }.retryPeriodSeconds,
    })
  }

  get isAtRest(): boolean {
    return this.#pace.isSlow
  }

  #idleness(): Idleness {
    return {
      state: this.#status.state,
      attached: this.presence.attached,
      awayMs: this.presence.awayMs,
      map: this.map(),
      timed: this.grading.isTimed(),
      limitMs: this.#idleMs,
    }
  }

  async reset(): Promise<void> {
    await this.#inTurn(async () => {
      // Keep the machines for the next boot only if the lab was healthy. Otherwise, the engine creates new ones.
      const { state } = this.#status
      if (state === 'ready' || state === 'paused') this.booted?.cluster.keepForRestart?.()
      this.#status.to('resetting')
      this.#files = beginFiles()
      await this.#tearDown()
      this.log.nextEpoch()
      this.isCut = false
      this.#status.forget()
      this.#events.reset()
      this.#status.to('booting')
      this.#events.publishResults(this.grading.results())
      void this.#bootUp()
    })
  }

  async end(): Promise<void> {
    if (this.#over.signal.aborted) return
    this.#over.abort()
    this.#status.to('ended')
    await this.#tearDown()
    this.log[Symbol.dispose]()
    await this.#archive[Symbol.asyncDispose]()
  }

  async #tearDown(): Promise<void> {
    this.#boot.abort(new HalabError('interrupted', 'the lab was ended or reset'))
    this.#direction = undefined
    this.terminals.closeAll()
    await this.#recorder?.[Symbol.asyncDispose]()
    this.#recorder = undefined
    const booting = this.#booting
    this.#booting = undefined
    this.booted = undefined
    const booted = await booting?.catch(() => undefined)
    await booted?.[Symbol.asyncDispose]()
  }

  summary(): RunSummary {
    return this.#status.summary()
  }

  map(): MapState {
    return this.#events.map
  }

  onEvent = (listener: (event: AgentEvent) => void) => this.#events.listen(listener)

  recorderWrites(how: RecorderWrites): void {
    this.#recorder?.writes(how)
  }

  /**
   * Cuts the agent's own connections into the lab. `halab verify` uses this to test graders: after the cut, an
   * undecided task must report an error, and keep reporting it until the reset.
   */
  async cutLinks(): Promise<void> {
    await this.#inTurn(async () => {
      await this.#cluster().cutAgent()
      this.isCut = true
    })
  }

  until(what: string, condition: () => Promise<boolean>, timeoutMs: number): Promise<void> {
    return until(what, condition, { signal: this.#boot.signal, timeoutMs, everyMs: 200 })
  }

  #see(line: Evidence): void {
    this.history.append(line)
    this.#events.apply(line)
    this.#pace.see(line)
  }

  async #grade(): Promise<void> {
    if (this.#status.state !== 'ready') return
    const results = await this.grading.evaluate()
    if (this.#events.publishResults(results)) this.#archive.keepResults(results)
  }

  #cluster() {
    if (!this.booted) {
      throw new HalabError('lab-not-ready', 'the lab is still starting', {
        hint: 'wait until it is usable',
      })
    }
    return this.booted.cluster
  }

  node(name: string): Node {
    this.#pauser.refusePaused()
    const node = this.#cluster().nodes.get(name)
    // Refuse a frozen node, because a new program would run there although everything on the node must stand still.
    if (node?.power === 'frozen') {
      throw new HalabError('node-frozen', `${name} is frozen, so nothing on it is running`, {
        hint: `continue it with \`lab thaw ${name}\``,
      })
    }
    if (node) return node
    throw new HalabError('unknown-node', `this lab has no node ${name}`, {
      hint: `its nodes: ${this.#nodes.map((known) => known.name).join(', ')}`,
    })
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const turn = this.#turn.then(work)
    this.#turn = turn.catch(() => undefined)
    return turn
  }
}
