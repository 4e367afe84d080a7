/** All limits of a terminal session, with the unit in the name and the reason beside it. */
const KIB = 1024

export const TERMINAL_LIMITS = {
  /** How much output a disconnected client may miss and still resume without a snapshot. */
  ringBytes: 1024 * KIB,
  /**
   * Lines above the screen in a snapshot, ~100 KiB. With as many as the page shows (5000), a terminal would take 13
   * MB, and writing a snapshot would block the agent for half a second or more.
   */
  scrollbackLines: 1000,

  /**
   * With more unparsed output than this, the pty is paused. xterm.js stays responsive below ~500 kB; its guide asks for
   * HIGH ≤ 500 K.
   */
  pauseAboveBytes: 256 * KIB,
  resumeBelowBytes: 64 * KIB,
  /**
   * A client that has more unparsed output than this gets no further output. If it is a viewer, it gets a snapshot when
   * it has caught up.
   */
  windowBytes: 512 * KIB,
  /**
   * If the mirror has more unparsed output than this, the pty is paused. The mirror is an xterm, too, and
   * must never fall behind the start of the ring.
   */
  mirrorPauseAboveBytes: 1024 * KIB,
  mirrorResumeBelowBytes: 512 * KIB,
  /**
   * Read rate if no client is attached: the program continues, but even fifty forgotten terminals that run `yes` use
   * little CPU time.
   */
  unattendedBytesPerSecond: 1024 * KIB,

  /**
   * How long output is collected before it is sent: too short for a keystroke's echo to seem late, and long enough to
   * collect a burst of output.
   */
  batchMs: 4,
  batchBytes: 64 * KIB,

  /**
   * A client sends an acknowledgement for every `ackEveryBytes` that its emulator has parsed, and `ackAfterMs` after
   * the output has stopped. That is longer than the time between two keys, so that an echo costs no further frame. Only a
   * viewer that has fallen behind waits for it, before its snapshot.
   */
  ackEveryBytes: 32 * KIB,
  ackAfterMs: 1_000,

  /** node-pty drops unread output 200 ms after the process ends, so a paused pty is checked more often than that. */
  pausedCheckMs: 100,
  /** A pty that cannot report whether its process is alive is read for a moment at least this often. */
  pausedBreathMs: 2_000,

  /** Largest payload of one INPUT frame; longer pastes are split by the client. */
  inputBytes: 32 * KIB,
  /**
   * Rate of input that is passed on. No user types or pastes faster than this for long. A client that sends input in a
   * loop is slowed down to this rate.
   */
  inputBytesPerSecond: 1024 * KIB,
  /** Input that waits to be written. A client that exceeds this is disconnected (4429). */
  inputQueueBytes: 1024 * KIB,
  /**
   * How long input waits if it ends in the middle of an answer of the terminal emulator. The emulator sends the whole
   * answer at once, so the rest follows immediately.
   */
  answerRestMs: 20,
  /** Largest control message. Most are small; the largest is `run` with a code block. */
  messageBytes: 64 * KIB,

  /**
   * How much may wait for a client that does not read. `windowBytes` limits the output, and this limits everything else
   * that is sent.
   */
  bufferedBytes: 4 * 1024 * KIB,

  /** How long a block waits for a command that is about to end, before the learner is asked what to do. */
  promptWaitMs: 1_000,
  /** How long a block waits for the first prompt of a new shell, which takes longer on a busy machine. */
  firstPromptMs: 15_000,
  /**
   * How long to wait for a key's effect on the screen: `leastMs` if there was output after the key, otherwise `mostMs`.
   */
  echo: { leastMs: 50, mostMs: 1_000 },
  /** Time between two checks for a prompt while a learner waits for an answer. */
  lookMs: 50,
  /**
   * Time between two checks while a block waits for the end of a program such as `ssh`, whose own prompt is on the
   * screen.
   */
  patientLookMs: 500,
  /** How many blocks may wait for a prompt in one terminal. */
  waitingBlocks: 20,

  /**
   * For how many clients that are gone the session remembers how much they had typed. After a restart of the server, all
   * clients of a terminal come back within seconds.
   */
  rememberedClients: 100,

  helloMs: 5_000,
  /**
   * Shortest time between two changes of the size. Dragging a window sends hundreds of sizes, and each one redraws a
   * full-screen program.
   */
  resizeMs: 100,
  cols: { min: 20, max: 500 },
  rows: { min: 5, max: 200 },
  /** Titles are shortened to this length, because they come from untrusted output. */
  titleChars: 256,
  /** A client that was lent control loses it after not typing for this long. */
  leaseIdleMs: 60_000,
} as const
