/** What people know from guides and other clusters, typed in a real lab: it works, or the lab says that it has no effect. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { eventually, halabForTests, type Halab } from './testing/halab.ts'

const LAB = 'usual-steps'
let halab: Halab

beforeAll(async () => {
  halab = await halabForTests()
  const up = await halab.run(['up', 'single-control-plane', '--name', LAB, '--json'])
  expect(up.code, up.stderr).toBe(0)
}, 300_000)

afterAll(async () => {
  await halab[Symbol.asyncDispose]()
})

const script = (node: string, text: string) =>
  halab.on(LAB, node, 'bash', '-euo', 'pipefail', '-c', text)

test('the first steps of a guide for kubeadm succeed on a node', async () => {
  const printed = await script(
    'cp-1',
    `sudo swapoff -a
    sudo sed -i '/ swap / s/^/#/' /etc/fstab
    printf 'overlay\\nbr_netfilter\\n' | sudo tee /etc/modules-load.d/k8s.conf
    sudo modprobe overlay
    sudo modprobe br_netfilter
    printf '%s = 1\\n' net.bridge.bridge-nf-call-iptables net.ipv4.ip_forward net.ipv4.ip_nonlocal_bind |
      sudo tee /etc/sysctl.d/k8s.conf
    sudo sysctl --system
    containerd config default | sudo tee /etc/containerd/config.toml
    sudo systemctl restart containerd
    sudo systemctl enable --now containerd kubelet
    echo "now $(sysctl -n net.ipv4.ip_nonlocal_bind)"`,
  )
  expect(printed).toContain('now 1')
})

test('objects without an effect get an Event, and those of the lab get none', async () => {
  const events = async () => {
    const columns = 'custom-columns=:.involvedObject.name,:.reason'
    const listed = await script('workstation', `kubectl get events -A --no-headers -o ${columns}`)
    return listed
      .split('\n')
      .map((line) => line.trim().replace(/ +/, ' '))
      .filter((line) => / No(t?Enforced|Ingress|Load|Kube|Cluster)/.test(line))
  }
  expect(await events()).toEqual([])
  await script(
    'workstation',
    `kubectl create ingress door --rule=/=web:80
    kubectl create service loadbalancer outside --tcp=80
    kubectl apply -f - <<'END'
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}, policyTypes: [Ingress]}}
END`,
  )
  const expected = ['deny NotEnforced', 'door NoIngressController', 'outside NoLoadBalancer']
  await eventually('the Events', async () => {
    const found = await events()
    return expected.every((each) => found.includes(each)) || undefined
  })
})

test('HAProxy runs and reloads with the settings of Debian’s package', async () => {
  await script(
    'lb-1',
    `cat >/etc/haproxy/haproxy.cfg <<'END'
global
    log /dev/log local0
    chroot /var/lib/haproxy
    stats socket /run/haproxy/admin.sock mode 660 level admin user haproxy group haproxy
    user haproxy
    group haproxy
    daemon
defaults
    mode tcp
    timeout connect 5s
    timeout client 50s
    timeout server 50s
    errorfile 503 /etc/haproxy/errors/503.http
frontend k8s
    bind 172.30.0.10:6443
    default_backend masters
backend masters
    server master1 172.30.0.11:6443 check
END
    systemctl restart haproxy`,
  )
  // The recorder reads this socket.
  const stat = "echo 'show stat' | socat - /var/lib/haproxy/admin.sock || true"
  const lists = (server: string) =>
    eventually(server, async () => (await script('lb-1', stat)).includes(server) || undefined)
  await lists('masters,master1')
  await script('lb-1', 'sed -i s/master1/first/ /etc/haproxy/haproxy.cfg; systemctl reload haproxy')
  await lists('masters,first')
  expect(await script('workstation', 'kubectl get --raw /readyz')).toContain('ok')
})
