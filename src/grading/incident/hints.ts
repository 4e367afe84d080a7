/** Hints for the verdicts that every test can have. */

export const TEST_HINTS: Readonly<Record<string, readonly string[]>> = {
  'by-hand': [
    'Install your fix before lab start. A setting, a controller, a systemd service or a background loop on any node is fine.',
    'During a test, use read-only commands: lab check, kubectl get, describe and logs, curl, journalctl, crictl ps, etcdctl endpoint status. You can also run them through ssh or watch.',
    'Redirect the output of background jobs to a file. If it lands on the line you are typing, halab treats it as part of your command.',
  ],
  'called-off': [
    'The fault is injected at a random time, and only if the cluster is healthy. Does your automation fire on a timer or on a false alarm?',
  ],
  disturbed: [
    'A script is allowed to power off a node with lab, as it could through a real server’s management port. It must not undo the fault that the test injected.',
  ],
}
