/**
 * A room's network for halab's container. The engine publishes ports in its own network namespace, so the room is a
 * network of that engine: this machine has the gateway's address there, and the learners are in a container that only waits.
 */
import { X509Certificate } from 'node:crypto'
import { execa } from 'execa'

const NAME = 'halab-test-room'

export interface Room extends AsyncDisposable {
  /** This machine's interface in the room, and its address. */
  readonly device: string
  readonly address: string
  /** The words with which root runs a command of this machine in the learners' namespace. */
  readonly inRoom: readonly string[]
  /** The fingerprint of the certificate that learners get from this host and port. */
  fingerprintAt(host: string): Promise<string>
}

const docker = async (...args: string[]) => (await execa('docker', args)).stdout

async function remove(): Promise<void> {
  await execa('docker', ['rm', '--force', NAME], { reject: false })
  await execa('docker', ['network', 'rm', NAME], { reject: false })
}

export async function startRoom(image: string): Promise<Room> {
  await remove()
  const id = await docker('network', 'create', NAME)
  // `--init` because `sleep` would ignore the engine's SIGTERM.
  const options = ['--detach', '--init', `--name=${NAME}`, `--network=${NAME}`]
  await docker('run', ...options, image, 'sleep', 'infinity')
  const format = '{{.State.Pid}} {{range .NetworkSettings.Networks}}{{.Gateway}}{{end}}'
  const [pid = '', address = ''] = (
    await docker('container', 'inspect', '--format', format, NAME)
  ).split(' ')
  return {
    device: `br-${id.slice(0, 12)}`,
    address,
    inRoom: ['nsenter', '--target', pid, '--net'],
    async fingerprintAt(host) {
      const shown = await docker('exec', NAME, 'openssl', 's_client', '-connect', host)
      return new X509Certificate(shown).fingerprint256
    },
    [Symbol.asyncDispose]: remove,
  }
}
