import { type SetupContext, defineLab } from '../../src/grading/index.ts'

const SAVE = [
  'ssh cp-1 etcdctl snapshot save /root/snapshot.db',
  'ssh cp-1 cat /root/snapshot.db > ~/snapshot.db',
]
const RESTORE = [
  'Stop all API servers, then all etcd members. Give each member a new data directory, restored from the same file. Then start etcd, then the API servers.',
  'On each node, empty /var/lib/etcd and run etcdutl snapshot restore FILE --name NODE --initial-cluster … --initial-advertise-peer-urls … --data-dir /var/lib/etcd --bump-revision 1000000000 --mark-compacted',
  'The lesson has all commands of the procedure, in the right order and ready to run.',
]

export const lab = defineLab({
  id: 'backup-restore',
  title: 'Backup and restore',
  module: 'etcd',
  minutes: 30,
  topology: { controlPlanes: 3, workers: 2, etcd: 'stacked', balancers: 1 },
  setup: openShop,
  engines: ['namespaces', 'kind'],
  tasks: [
    {
      id: 'snapshot',
      title: 'Save a snapshot of etcd as ~/snapshot.db on the workstation',
      points: 1,
      kind: 'do',
      hints: {
        'no-snapshot': [
          'Run etcdctl on a control-plane node, where its certificates are. Then copy the snapshot to the workstation.',
          ...SAVE,
        ],
        'not-a-snapshot': [
          'What does etcdutl snapshot status ~/snapshot.db say?',
          'A file with that name is not enough. Save the snapshot with etcdctl, and copy it.',
          SAVE.join(' && '),
        ],
        'snapshot-too-late': [
          'The snapshot was taken after the loss, so the namespace shop is not in it.',
          'The namespace can no longer be recovered. lab reset starts the lab again from the beginning.',
          `Run lab reset, then: ${SAVE.join(' && ')}`,
        ],
        '*': SAVE,
      },
    },
    {
      id: 'snapshot-revision',
      title: 'At which revision was the snapshot taken?',
      points: 1,
      kind: 'question',
      hints: {
        unanswered: [
          'The snapshot file contains its revision. The cluster is at a later revision by now.',
          'etcdutl snapshot status ~/snapshot.db -w table',
          'lab answer snapshot-revision NUMBER, from the column REVISION.',
        ],
        'not-the-revision': [
          'The cluster has moved on to later revisions. The snapshot file contains the right one.',
          'etcdutl snapshot status ~/snapshot.db -w table, column REVISION.',
        ],
        '*': ['etcdutl snapshot status ~/snapshot.db -w table, column REVISION.'],
      },
    },
    {
      id: 'lose',
      title:
        'Create a ConfigMap named late in the namespace default, then delete the namespace shop',
      points: 1,
      kind: 'do',
      hints: {
        'no-late-object': [
          'Create an object after the snapshot, so that you see what a restore loses.',
          'kubectl create configmap late --from-literal=made=after-the-snapshot',
        ],
        'made-before-the-snapshot': [
          'If the ConfigMap named late is in the snapshot, the restore will bring it back.',
          'Run kubectl delete configmap late, take a new snapshot, and only then create the ConfigMap again.',
        ],
        'no-snapshot': ['Save the backup first.', ...SAVE],
        'not-a-snapshot': [
          'Is the backup a snapshot? Check it with etcdutl snapshot status ~/snapshot.db',
          ...SAVE,
        ],
        'nothing-lost': [
          'Delete the namespace shop, as if by accident.',
          'kubectl delete namespace shop',
        ],
        '*': ['kubectl create configmap late --from-literal=made=after-the-snapshot'],
      },
    },
    {
      id: 'restore',
      title: 'Restore the cluster from the snapshot while no API server runs',
      points: 3,
      kind: 'do',
      hints: {
        'nothing-lost': ['Do the previous task first.', 'kubectl delete namespace shop'],
        'not-restored': RESTORE,
        'not-all-restored': [
          'Members with the current data and members with restored data cannot form a cluster.',
          'Every member needs a new data directory, restored from the same file, before any of them starts.',
          'Stop all API servers and all etcd members, restore on cp-1, cp-2 and cp-3, then start all three members.',
        ],
        'made-by-hand': [
          'The new namespace has the same name but another uid, so it does not match references to the old one.',
          'The old namespace is in ~/snapshot.db. Only a restore of etcd brings it back.',
          RESTORE[1] ?? '',
        ],
        'api-server-ran-on': [
          'An API server that keeps running still has the data from before the restore in memory, and continues to serve it.',
          'Move kube-apiserver.yaml out of /etc/kubernetes/manifests on all three nodes, and wait until no API server is running.',
          'Stop the API servers and restore again from the same snapshot, now with --bump-revision 2000000000, because clients have already seen the revisions of the first restore.',
        ],
        'etcd-off': [
          'If each of the three nodes has a new data directory, start etcd on all three.',
          'for node in cp-1 cp-2 cp-3; do ssh $node mv /root/etcd.yaml /etc/kubernetes/manifests/; done',
          'Then start the API servers in the same way. The restored data can be checked only when they answer.',
        ],
        'late-is-there': [
          'Was the ConfigMap named late created again after the restore, or is it in the snapshot?',
          'Run kubectl delete configmap late. If it was in the snapshot, create it after the snapshot next time.',
        ],
        'shop-missing': [
          'Did the namespace shop exist when the snapshot was taken?',
          'Restore a snapshot that contains the namespace, or start again with lab reset.',
        ],
        '*': RESTORE,
      },
    },
    {
      id: 'time-goes-on',
      title: 'Restore etcd so that it uses no revision twice',
      points: 1,
      kind: 'do',
      hints: {
        'not-restored': ['Do the restore first. It determines the next revision.', ...RESTORE],
        'revision-went-back': [
          'A client that has seen revision 5000 waits for revision 5001. If etcd continues at revision 2000, the client misses the next writes.',
          'etcdutl snapshot restore can increase the revision, and mark all earlier revisions as compacted.',
          'Restore each member again, with --bump-revision 2000000000 --mark-compacted. The new revision must be higher than any that clients have seen.',
        ],
        '*': ['Restore each member with --bump-revision 1000000000 --mark-compacted'],
      },
    },
    {
      id: 'works',
      title: 'Get the control plane working again, with the Pods in the namespace shop running',
      points: 1,
      kind: 'do',
      hints: {
        'not-restored': ['Do the restore first.', ...RESTORE],
        'nobody-leads': [
          'Controller managers and schedulers exit when they lose their leases, and the kubelet restarts them after longer and longer pauses.',
          'Stop these processes once more, so that new processes start with the restored data.',
          'for node in cp-1 cp-2 cp-3; do ssh $node "pkill kube-controller; pkill kube-scheduler"; done',
        ],
        'pods-not-ready': [
          'Which Pods exist, and on which nodes? kubectl -n shop get pods -o wide',
          'The restore has interrupted the watch through which each kubelet learns about its Pods. The kubelet lists them again within seconds.',
          'kubectl -n shop rollout status deployment/web',
        ],
        'servers-not-ready': [
          'Which API server is not ready? kubectl get --raw /readyz asks only one of them. The map shows all three.',
          'Is kube-apiserver.yaml back in /etc/kubernetes/manifests on all three nodes?',
          'ssh NODE ls /etc/kubernetes/manifests shows what is missing. Move the missing file back.',
        ],
        '*': ['Wait until the map shows three ready API servers and a holder for each lease.'],
      },
    },
  ],
})

async function openShop(setup: SetupContext): Promise<void> {
  await setup.apply('shop.yaml')
  await setup.until("shop's Pods to be Ready", async () => {
    const argv = ['kubectl', '-n', 'shop', 'get', 'deployment', 'web']
    const jsonpath = 'jsonpath={.status.readyReplicas}'
    return (await setup.exec('workstation', [...argv, '-o', jsonpath])).stdout === '2'
  })
}
