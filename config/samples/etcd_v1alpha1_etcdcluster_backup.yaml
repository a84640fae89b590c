# Three members that are backed up each night. Every change is stored within seconds, so that you can restore any moment of the last week. On Sundays a drill
# measures how long a restore takes. The Secret s3 is that of etcd_v1alpha1_etcdbackup.yaml.
apiVersion: etcd.etcd.io/v1alpha1
kind: EtcdCluster
metadata:
  name: demo-backup
  namespace: default
spec:
  size: 3
  version: 3.6.18
  storage:
    size: 1Gi
  backup:
    store:
      s3:
        bucket: etcd-backups
        prefix: prod
        endpoint: http://s3.default.svc:7070
        region: eu-central-1
        pathStyle: true
        credentialsSecret:
          name: s3
    schedule: "15 3 * * *"
    timeZone: Europe/Berlin
    retention:
      keepWithin: 72h
      keepDaily: 7
      keepWeekly: 4
      keepMonthly: 12
    drill:
      schedule: "0 4 * * SUN"
      timeZone: Europe/Berlin
    continuous:
      flushInterval: 5s
      keepFor: 168h
