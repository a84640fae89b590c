# Has the cluster demo go on with the data of one member, after it has lost the majority for good. The operator takes the member with the latest log. It keeps
# what all members had until you have looked at the data and confirm the restore, or roll it back:
#
#   kubectl patch etcdrestores.etcd.etcd.io survivor --type merge --patch '{"spec":{"completion":"Confirm"}}'     # or RollBack
apiVersion: etcd.etcd.io/v1alpha1
kind: EtcdRestore
metadata:
  name: survivor
  namespace: default
spec:
  clusterRef:
    name: demo
  survivor: {acceptDamage: false}
  completion: Manual
