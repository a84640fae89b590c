# Three members with a persistent volume each. All other settings use their defaults, which include TLS.
apiVersion: etcd.etcd.io/v1alpha1
kind: EtcdCluster
metadata:
  name: demo
  namespace: default
spec:
  size: 3
  version: 3.6.18
  storage:
    size: 1Gi
