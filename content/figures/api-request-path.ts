import { ENDPOINT } from '../../src/lab/blueprint/facts.ts'
import { type Figure, PORTS, chain } from '../../src/site/figures/index.ts'

export const figure: Figure = chain({
  title: 'The path of an API request, and how to test each hop',
  asides: 'Test it with',
  links: [
    {
      name: 'kubectl',
      note: 'reads the endpoint from its kubeconfig',
      aside: '`kubectl config view --minify`',
    },
    {
      name: 'Load balancer',
      note: `\`${ENDPOINT.name}:${PORTS.api}\`, picks a server`,
      aside: '`kubectl get`\n`--raw /readyz`',
    },
    {
      name: 'Control plane node',
      note: `port ${PORTS.api}, TLS with \`apiserver.crt\``,
      aside: `\`kubectl --server https://NODE:${PORTS.api} get --raw /readyz\``,
    },
    {
      name: 'API server container',
      note: 'a static Pod, run by the kubelet',
      aside: '`crictl ps -a`\n`crictl logs ID`',
    },
    {
      name: 'Local etcd member',
      note: `\`127.0.0.1:${PORTS.etcdClient}\``,
      aside: '`etcdctl`\n`endpoint health`',
    },
  ],
})
