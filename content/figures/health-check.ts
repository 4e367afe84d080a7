import { lab } from '../../labs/frozen-server/lab.ts'
import { haproxyConfig } from '../../src/lab/blueprint/balancer.ts'
import { type Figure, sequence } from '../../src/site/figures/index.ts'

const [, intervalMs, failures] =
  / inter (\d+)ms .* fall (\d+)/.exec(haproxyConfig(lab.topology)) ?? []
if (!intervalMs || !failures) throw new Error('The lab’s haproxy.cfg sets no `inter` and `fall`.')

export const figure: Figure = sequence({
  title: 'Health checks and clients use separate connections',
  about: `HAProxy requests /readyz from the API server every ${intervalMs} ms, on a connection of its own. While the check passes, it forwards client connections, such as a watch that stays open. When the server freezes, the checks time out. After ${failures} failed checks, HAProxy marks the server as down and sends new connections elsewhere.`,
  lanes: { client: 'kubectl', lb: 'HAProxy\nlb-1', api: 'API server\ncp-2' },
  steps: [
    {
      say: `HAProxy checks each server every ${intervalMs} ms, on a connection of its own.`,
      draw: [
        { from: 'lb', to: 'api', label: `\`GET /readyz\`\nevery ${intervalMs} ms` },
        { from: 'api', to: 'lb', label: '200', tone: 'ok' },
        { on: ['lb'], note: 'UP: in rotation', tone: 'ok' },
      ],
    },
    {
      say: 'A client opens a watch. Its connection stays open, and stays on this server.',
      draw: [
        { from: 'client', to: 'lb', label: 'watch', tone: 'lead' },
        { from: 'lb', to: 'api', label: 'forwarded', tone: 'lead' },
        { from: 'api', to: 'client', label: 'events, on one long-lived connection', tone: 'lead' },
      ],
    },
    {
      say: 'The server freezes, and the checks time out.',
      draw: [
        { on: ['api'], note: 'frozen', tone: 'warn' },
        { from: 'lb', to: 'api', label: `${failures} checks\ntime out`, lost: true },
      ],
    },
    {
      say: `After ${failures} failed checks, HAProxy sends new connections to the other servers.`,
      draw: [{ on: ['lb'], note: 'DOWN: no new connections', tone: 'bad' }],
    },
  ],
})
