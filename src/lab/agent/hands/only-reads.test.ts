import fc from 'fast-check'
import { expect, test } from 'vitest'
import { onlyReads } from './only-reads.ts'

const READS = [
  'lab check again',
  'lab stop',
  'kubectl -n shop get pods -o wide',
  'kubectl --server https://cp-1:6443 get --raw /metrics | grep -c seats',
  'k logs -n logging ds/log-shipper --tail=5 2>&1 | tail -3',
  'watch -n 1 kubectl get nodes,pods -A',
  'timeout 5 kubectl get nodes || echo "no answer"',
  'until lab check again >/dev/null; do sleep 2; done',
  'while [[ $(lab check again) == *test-running* ]]; do sleep 2; done',
  'for n in cp-1 cp-2; do ssh $n etcdctl endpoint status -w table; done',
  `ssh cp-1 'crictl logs --tail 20 $(crictl ps -q --name etcd)'`,
  `ssh lb-1 "echo 'show stat' | socat - /var/lib/haproxy/admin.sock | cut -d, -f2,5"`,
  `curl -s -o /dev/null -w '%{http_code}\\n' http://lb/cart`,
  'curl -s http://w-3:8090/entries | tail',
  'kubectl get pods | less',
  `kubectl get pods | awk 'NR>1 && !/Running/ { print $1 }' | sed -n 1,3p`,
  'etcdctl --cacert /etc/ca.crt endpoint status',
  'N=w-1; kubectl get node $N',
  'curl -X GET http://lb/',
  'ip route',
]

const CHANGES = [
  '',
  'lab power-off w-1',
  'kubectl patch flowschema x -p {}',
  'kubectl -n get delete pod x',
  'kubectl rollout undo deployment/get',
  'kubectl $verb pods',
  'kubectl get pods; kubectl delete pod x',
  'kubectl get pods & ./fix',
  'echo "$(kubectl delete pod x)"',
  'echo `./fix`',
  'cat <(./fix)',
  'echo go >/tmp/signal',
  'echo go >/dev/null.txt',
  '!!',
  '$fix',
  'PATH=~/bin kubectl get pods',
  'watch ./fix',
  'ssh cp-1',
  'sed -i s/a/b/ /etc/hosts',
  'sed s/a/b/ /etc/hosts -i',
  `awk '{ print > "/etc/hosts" }'`,
  'echo ./fix | ssh cp-1',
  'ssh cp-1 <fix.sh',
  `ssh cp-1 'etcdctl move-leader $(etcdctl member list | cut -d, -f1)'`,
  `ssh lb-1 'echo disable server a/cp-1 | socat - /var/lib/haproxy/admin.sock'`,
  `ssh lb-1 'echo "show stat; disable server a/cp-1" | socat - /var/lib/haproxy/admin.sock'`,
  'ssh etcd-1 ip route add 172.30.0.32 via 172.30.0.21',
  'curl -sX POST http://w-3:8090/tokens',
  'curl -o /etc/haproxy/haproxy.cfg http://w-1/new',
  `awk 'BEGIN { system("./fix") }'`,
  'constructor',
  'echo "unclosed',
]

test.each(READS)('%s only reads', (line) => expect(onlyReads(line)).toBe(true))
test.each(CHANGES)('%j may change something', (line) => expect(onlyReads(line)).toBe(false))

test('a change stays a change beside any read', () => {
  const glue = fc.constantFrom('; ', ' && ', ' || ', ' | ', '\n')
  const lines = [fc.constantFrom(...READS), glue, fc.constantFrom(...CHANGES.slice(1))] as const
  fc.assert(fc.property(...lines, (read, between, change) => !onlyReads(read + between + change)))
})

test('any line gets an answer, also a very long or deeply nested one', () => {
  const signs = fc.constantFrom(
    ...'"\'\\$();&|<>`#\n {}'.split(''),
    '$(',
    'ssh ',
    'watch ',
    'echo ',
    'x',
  )
  fc.assert(fc.property(fc.string({ unit: signs }), (line) => typeof onlyReads(line) === 'boolean'))
  expect(onlyReads(`echo ${'x'.repeat(5_000)}`)).toBe(false)
  expect(onlyReads(`${'watch '.repeat(500)}ls`)).toBe(false)
})
