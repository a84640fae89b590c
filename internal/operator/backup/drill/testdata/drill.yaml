metadata:
  annotations:
    etcd.etcd.io/applied-hash: c515475149
    etcd.etcd.io/scheduled-at: "2026-03-01T03:00:00Z"
  labels:
    etcd.etcd.io/drill-of: demo
  name: demo-drill
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    kind: EtcdCluster
    name: demo
    uid: uid-1
spec:
  backup:
    store:
      volume:
        claimName: backups
        path: etcd
  bootstrap:
    backupRef:
      name: nightly
    bumpRevision: 0
  repository: gcr.io/etcd-development/etcd
  size: 1
  storage:
    medium: Disk
    retention:
      whenDeleted: Delete
      whenScaled: Delete
    size: 10Gi
  version: 3.6.16
