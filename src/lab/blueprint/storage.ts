/** The default StorageClass of a cluster that the lab has set up. Its name, its policies and its folder are those of kind. */

export const PROVISIONER = 'halab.dev/local-path'
/** The folder of a node in which the provisioner makes one folder for each volume. */
export const VOLUMES_FOLDER = '/var/local-path-provisioner'

export const DEFAULT_STORAGE_CLASS = {
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: {
    name: 'standard',
    annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' },
  },
  provisioner: PROVISIONER,
  reclaimPolicy: 'Delete',
  volumeBindingMode: 'WaitForFirstConsumer',
}
