/** Two network namespaces, joined by a veth pair. Neither has a route to this machine's own network. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'

/** From the range that RFC 5737 reserves for examples. */
export const SERVER_ADDRESS = '192.0.2.1'
const ROOM_ADDRESS = '192.0.2.2'

export interface RoomNetwork extends AsyncDisposable {
  /** The words that run a command in the server's namespace. */
  readonly atServer: readonly string[]
  /** The same for the learners' namespace. */
  readonly inRoom: readonly string[]
}

/**
 * Runs in the server's namespace. Both namespaces last until standard input ends, so they also go if the test is killed.
 * The links get no IPv6 address: that would arrive a second later, and Chromium cancels requests when an address changes.
 */
const SCRIPT = `
set -eu
exec 3<&0
unshare --net cat <&3 >/dev/null &
room=$!
while [ "$(readlink /proc/$room/ns/net)" = "$(readlink /proc/$$/ns/net)" ]; do sleep 0.01; done
ip link add eth0 type veth peer name eth0 netns $room
setup='ip link set lo up; ip link set eth0 addrgenmode none || :; ip address add $0/24 dev eth0; ip link set eth0 up'
sh -ec "$setup" ${SERVER_ADDRESS}
nsenter --target $room --net sh -ec "$setup" ${ROOM_ADDRESS}
for pid in $$ $room; do
  until nsenter --target $pid --net ip link show eth0 | grep -q 'state UP'; do sleep 0.05; done
done
echo $room
wait
`

export async function startRoomNetwork(): Promise<RoomNetwork> {
  // An ordinary user needs a user namespace to create the others.
  const isRoot = process.getuid?.() === 0
  const user = isRoot ? [] : ['--user', '--map-current-user', '--keep-caps']
  const holder = spawn('unshare', [...user, '--net', 'sh', '-c', SCRIPT], {
    stdio: ['pipe', 'pipe', 'inherit'],
    env: { PATH: `${process.env['PATH']}:/usr/sbin:/sbin` },
  })
  const ended = once(holder, 'exit')
  const enter = (pid: string) => [
    ...['nsenter', '--target', pid, '--net'],
    ...(isRoot ? [] : ['--user', '--preserve-credentials']),
  ]
  for await (const room of createInterface({ input: holder.stdout }))
    return {
      atServer: enter(String(holder.pid)),
      inRoom: enter(room),
      async [Symbol.asyncDispose]() {
        holder.stdin.end()
        await ended
      },
    }
  throw new Error('The network namespaces could not be created')
}
