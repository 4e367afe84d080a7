/** Hints for the verdicts that every test can have. */

export const TEST_HINTS: Readonly<Record<string, readonly string[]>> = {
  'by-hand': [
    'Install your fix before lab start. A setting, a controller, a systemd service or a background loop all count, on any machine.',
    'During a test, use commands that only read: lab check, kubectl get, describe and logs, curl, journalctl, crictl ps, etcdctl endpoint status, also through ssh or watch.',
    'Send the output of a background job to a file. If it lands in a line that you are typing, halab takes it for a part of your command.',
  ],
  'called-off': [
    'The trigger strikes at a random time, and only in a healthy cluster. Does something of yours act on a timer, or after a false alarm?',
  ],
  disturbed: [
    'A script may power a machine off with lab, as it would through a management port. It may not undo the fault of the test.',
  ],
}
