/**
 * Returns a signal that aborts on Ctrl+C, so that a benchmark can end its labs. Later signals are ignored, because npm
 * passes on the one that the terminal has already sent.
 */
export function interruption(): AbortSignal {
  const interrupted = new AbortController()
  const stop = () => {
    if (interrupted.signal.aborted) return
    console.error('interrupted: cleaning up')
    process.exitCode = 130
    interrupted.abort(new Error('the benchmark was interrupted'))
  }
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(name, stop)
  return interrupted.signal
}
