metadata:
  annotations:
    etcd.etcd.io/applied-hash: b96bb09148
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
    agent:
      nodeSelector:
        pool: backup
      repository: registry.example.com/etcd
      resources:
        limits:
          memory: 256Mi
      serviceAccountName: backup
    store:
      s3:
        bucket: etcd$
        caSecret:
          name: s3-ca
        credentialsSecret:
          name: s3
        endpoint: https://s3.example.com
        kmsKeyID: key
        pathStyle: true
        prefix: prod
        region: eu-central-1
        serverSideEncryption: aws:kms
  bootstrap:
    backupRef:
      name: nightly
    bumpRevision: 0
    latest: true
  config:
    log-level: warn
    quota-backend-bytes: "1073741824"
  podTemplate:
    metadata:
      annotations:
        example.com/note: keep
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: disk
                operator: In
                values:
                - nvme
      env:
      - name: GOGC
        value: "80"
      - name: NODE
        valueFrom:
          fieldRef:
            fieldPath: spec.nodeName
      imagePullPolicy: Always
      imagePullSecrets:
      - name: registry
      nodeSelector:
        pool: etcd
      resources:
        limits:
          memory: 4Gi
        requests:
          cpu: "2"
          memory: 4Gi
      schedulerName: my-scheduler
      securityContext:
        runAsUser: 1000
        supplementalGroups:
        - 2000
      serviceAccountName: etcd
      terminationGracePeriodSeconds: 60
      tolerations:
      - effect: NoSchedule
        key: dedicated
        operator: Equal
        value: etcd
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: rack
        whenUnsatisfiable: DoNotSchedule
      - labelSelector:
          matchLabels:
            team: storage
        maxSkew: 2
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumeMounts:
      - mountPath: /scratch
        name: scratch
      - mountPath: /extra
        name: extra
        readOnly: true
      volumes:
      - emptyDir: {}
        name: scratch
      - configMap:
          name: extra
        name: extra
  repository: gcr.io/etcd-development/etcd
  security:
    auth:
      mode: Enabled
      rootSecret:
        name: demo-root
    networkPolicy:
      clients: []
      metrics: []
      mode: Enabled
    tls:
      client:
        mode: Required
      peer:
        mode: Required
  size: 1
  storage:
    medium: Disk
    retention:
      whenDeleted: Delete
      whenScaled: Delete
    size: 20Gi
    storageClassName: fast
    wal:
      size: 2Gi
      storageClassName: faster
  version: 3.5.33
