# A new cluster that begins with the data of a backup, here that of etcd_v1alpha1_etcdbackup.yaml. It waits until the backup is complete, and never
# starts empty.
apiVersion: etcd.etcd.io/v1alpha1
kind: EtcdCluster
metadata:
  name: demo-copy
  namespace: default
spec:
  size: 3
  version: 3.6.18
  storage:
    size: 1Gi
  bootstrap:
    backupRef:
      name: before-the-upgrade
