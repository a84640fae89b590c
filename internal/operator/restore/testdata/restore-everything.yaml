---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    etcd.etcd.io/applied-hash: cfe458a0dd
  labels:
    app.kubernetes.io/instance: undo
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd-agent
    etcd.etcd.io/agent-for: undo
    etcd.etcd.io/agent-of: demo
  name: undo-check-0
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    controller: true
    kind: EtcdRestore
    name: undo
    uid: uid-2
spec:
  backoffLimit: 5
  podFailurePolicy:
    rules:
    - action: FailJob
      onExitCodes:
        containerName: agent
        operator: In
        values:
        - 3
    - action: Ignore
      onPodConditions:
      - status: "True"
        type: DisruptionTarget
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: undo
        app.kubernetes.io/managed-by: etcd-operator
        app.kubernetes.io/name: etcd-agent
        etcd.etcd.io/agent-for: undo
        etcd.etcd.io/agent-of: demo
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                etcd.etcd.io/cluster: demo
                etcd.etcd.io/member: demo-1
            topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
      - command:
        - /var/lib/etcd-agent/bin/etcd-agent
        - run
        env:
        - name: ETCD_AGENT_TASK
          value: '{"kind":"Check","operatorVersion":"1","store":{"s3":{"endpoint":"https://s3.example.com","region":"eu-central-1","bucket":"etcd\u0024","prefix":"prod","pathStyle":true,"encryption":"aws:kms","kmsKey":"key"},"credentials":true,"ca":true,"login":"the
            credentials of Secret s3, which store.s3.credentialsSecret names"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"nightly-0d8f7a6b5c4d","identity":true,"restore":{"id":"uid-2","member":"demo-1","initialCluster":{"demo-1":"http://demo-1-0.demo-peer.default.svc.cluster.local:2380","demo-2":"http://demo-2-0.demo-peer.default.svc.cluster.local:2380"},"wal":true,"bumpRevision":1000000000,"revision":42,"moment":"2026-03-01T10:15:30.5Z","etcdVersion":"3.6.15"}}'
        image: gcr.io/etcd-development/etcd:v3.6.15
        name: agent
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        terminationMessagePath: /run/etcd-agent/result
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /etc/etcd-agent/identity
          name: identity
          readOnly: true
        - mountPath: /etc/etcd-agent/store-credentials
          name: store-credentials
          readOnly: true
        - mountPath: /etc/etcd-agent/store-ca
          name: store-ca
          readOnly: true
        - mountPath: /var/lib/etcd-agent/bin
          name: program
        - mountPath: /var/lib/etcd-agent/scratch
          name: scratch
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      initContainers:
      - command:
        - /usr/local/bin/etcd-agent
        - install
        - /var/lib/etcd-agent/bin/etcd-agent
        image: etcd-operator:1
        name: program
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /var/lib/etcd-agent/bin
          name: program
      nodeSelector:
        pool: etcd
      restartPolicy: Never
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
        supplementalGroups:
        - 2000
      serviceAccountName: restorer
      tolerations:
      - effect: NoSchedule
        key: dedicated
        operator: Equal
        value: etcd
      volumes:
      - name: identity
        secret:
          defaultMode: 288
          secretName: identity
      - name: store-credentials
        secret:
          defaultMode: 288
          secretName: s3
      - name: store-ca
        secret:
          defaultMode: 288
          secretName: s3-ca
      - emptyDir: {}
        name: program
      - emptyDir: {}
        name: scratch
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 131508c228
  labels:
    app.kubernetes.io/instance: undo
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd-agent
    etcd.etcd.io/agent-for: undo
    etcd.etcd.io/agent-of: demo
  name: undo-fill-1
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    controller: true
    kind: EtcdRestore
    name: undo
    uid: uid-2
spec:
  backoffLimit: 5
  podFailurePolicy:
    rules:
    - action: FailJob
      onExitCodes:
        containerName: agent
        operator: In
        values:
        - 3
    - action: Ignore
      onPodConditions:
      - status: "True"
        type: DisruptionTarget
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: undo
        app.kubernetes.io/managed-by: etcd-operator
        app.kubernetes.io/name: etcd-agent
        etcd.etcd.io/agent-for: undo
        etcd.etcd.io/agent-of: demo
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
      automountServiceAccountToken: false
      containers:
      - command:
        - /var/lib/etcd-agent/bin/etcd-agent
        - run
        env:
        - name: ETCD_AGENT_TASK
          value: '{"kind":"Fill","operatorVersion":"1","store":{"s3":{"endpoint":"https://s3.example.com","region":"eu-central-1","bucket":"etcd\u0024","prefix":"prod","pathStyle":true,"encryption":"aws:kms","kmsKey":"key"},"credentials":true,"ca":true,"login":"the
            credentials of Secret s3, which store.s3.credentialsSecret names"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"nightly-0d8f7a6b5c4d","identity":true,"restore":{"id":"uid-2","member":"demo-1","initialCluster":{"demo-1":"http://demo-1-0.demo-peer.default.svc.cluster.local:2380","demo-2":"http://demo-2-0.demo-peer.default.svc.cluster.local:2380"},"wal":true,"bumpRevision":1000000000,"revision":42,"moment":"2026-03-01T10:15:30.5Z","etcdVersion":"3.6.15"}}'
        image: gcr.io/etcd-development/etcd:v3.6.15
        name: agent
        resources:
          requests:
            cpu: "2"
            memory: 4Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        terminationMessagePath: /run/etcd-agent/result
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /etc/etcd-agent/identity
          name: identity
          readOnly: true
        - mountPath: /etc/etcd-agent/store-credentials
          name: store-credentials
          readOnly: true
        - mountPath: /etc/etcd-agent/store-ca
          name: store-ca
          readOnly: true
        - mountPath: /var/lib/etcd
          name: data
        - mountPath: /var/lib/etcd-wal
          name: wal
        - mountPath: /var/lib/etcd-agent/bin
          name: program
        - mountPath: /var/lib/etcd-agent/scratch
          name: scratch
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      initContainers:
      - command:
        - /usr/local/bin/etcd-agent
        - install
        - /var/lib/etcd-agent/bin/etcd-agent
        image: etcd-operator:1
        name: program
        resources:
          requests:
            cpu: "2"
            memory: 4Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /var/lib/etcd-agent/bin
          name: program
      nodeSelector:
        pool: etcd
      priorityClassName: system-cluster-critical
      restartPolicy: Never
      schedulerName: my-scheduler
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
        supplementalGroups:
        - 2000
      serviceAccountName: restorer
      tolerations:
      - effect: NoSchedule
        key: dedicated
        operator: Equal
        value: etcd
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: etcd-agent
            etcd.etcd.io/agent-for: undo
        maxSkew: 2
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: identity
        secret:
          defaultMode: 288
          secretName: identity
      - name: store-credentials
        secret:
          defaultMode: 288
          secretName: s3
      - name: store-ca
        secret:
          defaultMode: 288
          secretName: s3-ca
      - name: data
        persistentVolumeClaim:
          claimName: data-demo-1-0
      - name: wal
        persistentVolumeClaim:
          claimName: wal-demo-1-0
      - emptyDir: {}
        name: program
      - emptyDir: {}
        name: scratch
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 616a059851
  labels:
    app.kubernetes.io/instance: undo
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd-agent
    etcd.etcd.io/agent-for: undo
    etcd.etcd.io/agent-of: demo
  name: undo-compare-0
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    controller: true
    kind: EtcdRestore
    name: undo
    uid: uid-2
spec:
  backoffLimit: 5
  podFailurePolicy:
    rules:
    - action: FailJob
      onExitCodes:
        containerName: agent
        operator: In
        values:
        - 3
    - action: Ignore
      onPodConditions:
      - status: "True"
        type: DisruptionTarget
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: undo
        app.kubernetes.io/managed-by: etcd-operator
        app.kubernetes.io/name: etcd-agent
        etcd.etcd.io/agent-for: undo
        etcd.etcd.io/agent-of: demo
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - /usr/local/bin/etcd-agent
        - run
        env:
        - name: ETCD_AGENT_TASK
          value: '{"kind":"Compare","operatorVersion":"1","store":{"login":"the service
            account restorer of the agent (store.credentialsSecret is not set)"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"","members":[{"name":"demo-2","url":"https://demo-2-0.demo-peer.default.svc.cluster.local:2379"}],"tls":true,"login":true,"restore":{"id":"uid-2","member":"demo-1","initialCluster":{"demo-1":"http://demo-1-0.demo-peer.default.svc.cluster.local:2380","demo-2":"http://demo-2-0.demo-peer.default.svc.cluster.local:2380"},"wal":true,"bumpRevision":1000000000,"expected":{"revision":42,"keys":7,"digest":"d"}}}'
        image: etcd-operator:1
        name: agent
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        terminationMessagePath: /run/etcd-agent/result
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /etc/etcd-agent/client-tls
          name: client-tls
          readOnly: true
        - mountPath: /etc/etcd-agent/login
          name: login
          readOnly: true
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      nodeSelector:
        pool: etcd
      restartPolicy: Never
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: restorer
      tolerations:
      - key: spot
      volumes:
      - name: client-tls
        secret:
          defaultMode: 288
          secretName: demo-operator-tls
      - name: login
        secret:
          defaultMode: 288
          secretName: demo-operator-auth
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    etcd.etcd.io/applied-hash: ed307a9861
  labels:
    app.kubernetes.io/instance: undo
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd-agent
    etcd.etcd.io/agent-for: undo
    etcd.etcd.io/agent-of: demo
  name: undo-confirm-1
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    controller: true
    kind: EtcdRestore
    name: undo
    uid: uid-2
spec:
  backoffLimit: 5
  podFailurePolicy:
    rules:
    - action: FailJob
      onExitCodes:
        containerName: agent
        operator: In
        values:
        - 3
    - action: Ignore
      onPodConditions:
      - status: "True"
        type: DisruptionTarget
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: undo
        app.kubernetes.io/managed-by: etcd-operator
        app.kubernetes.io/name: etcd-agent
        etcd.etcd.io/agent-for: undo
        etcd.etcd.io/agent-of: demo
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - /usr/local/bin/etcd-agent
        - run
        env:
        - name: ETCD_AGENT_TASK
          value: '{"kind":"Confirm","operatorVersion":"1","store":{"login":"the service
            account restorer of the agent (store.credentialsSecret is not set)"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"","restore":{"id":"uid-2","member":"demo-1","initialCluster":{"demo-1":"http://demo-1-0.demo-peer.default.svc.cluster.local:2380","demo-2":"http://demo-2-0.demo-peer.default.svc.cluster.local:2380"},"wal":true,"bumpRevision":1000000000}}'
        image: etcd-operator:1
        name: agent
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        terminationMessagePath: /run/etcd-agent/result
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /var/lib/etcd
          name: data
        - mountPath: /var/lib/etcd-wal
          name: wal
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      nodeSelector:
        pool: etcd
      restartPolicy: Never
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
        supplementalGroups:
        - 2000
      serviceAccountName: restorer
      tolerations:
      - effect: NoSchedule
        key: dedicated
        operator: Equal
        value: etcd
      - key: spot
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: data-demo-1-0
      - name: wal
        persistentVolumeClaim:
          claimName: wal-demo-1-0
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 72f892e376
  labels:
    app.kubernetes.io/instance: undo
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd-agent
    etcd.etcd.io/agent-for: undo
    etcd.etcd.io/agent-of: demo
  name: undo-rollback-1
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    controller: true
    kind: EtcdRestore
    name: undo
    uid: uid-2
spec:
  backoffLimit: 5
  podFailurePolicy:
    rules:
    - action: FailJob
      onExitCodes:
        containerName: agent
        operator: In
        values:
        - 3
    - action: Ignore
      onPodConditions:
      - status: "True"
        type: DisruptionTarget
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: undo
        app.kubernetes.io/managed-by: etcd-operator
        app.kubernetes.io/name: etcd-agent
        etcd.etcd.io/agent-for: undo
        etcd.etcd.io/agent-of: demo
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - /usr/local/bin/etcd-agent
        - run
        env:
        - name: ETCD_AGENT_TASK
          value: '{"kind":"RollBack","operatorVersion":"1","store":{"login":"the service
            account restorer of the agent (store.credentialsSecret is not set)"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"","restore":{"id":"uid-2","member":"demo-1","initialCluster":{"demo-1":"http://demo-1-0.demo-peer.default.svc.cluster.local:2380","demo-2":"http://demo-2-0.demo-peer.default.svc.cluster.local:2380"},"wal":true,"bumpRevision":1000000000}}'
        image: etcd-operator:1
        name: agent
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        terminationMessagePath: /run/etcd-agent/result
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /var/lib/etcd
          name: data
        - mountPath: /var/lib/etcd-wal
          name: wal
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      nodeSelector:
        pool: etcd
      restartPolicy: Never
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
        supplementalGroups:
        - 2000
      serviceAccountName: restorer
      tolerations:
      - effect: NoSchedule
        key: dedicated
        operator: Equal
        value: etcd
      - key: spot
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: data-demo-1-0
      - name: wal
        persistentVolumeClaim:
          claimName: wal-demo-1-0
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 54074f2a26
    etcd.etcd.io/asked-class: fast
    etcd.etcd.io/asked-size: 10Gi
    etcd.etcd.io/bootstrap-members: demo-0,demo-1,demo-2
    etcd.etcd.io/cluster-uid: uid-1
    etcd.etcd.io/founded-by: uid-1
    etcd.etcd.io/peers: TLS
    etcd.etcd.io/storage-hash: b877b514bf
  labels:
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd
    etcd.etcd.io/cluster: demo
    etcd.etcd.io/member: demo-1
  name: data-demo-1-0
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    kind: EtcdCluster
    name: demo
    uid: uid-1
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 10Gi
  storageClassName: fast
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 20786e8cfe
    etcd.etcd.io/asked-class: faster
    etcd.etcd.io/asked-size: 2Gi
    etcd.etcd.io/bootstrap-members: demo-0,demo-1,demo-2
    etcd.etcd.io/cluster-uid: uid-1
    etcd.etcd.io/founded-by: uid-1
    etcd.etcd.io/peers: TLS
    etcd.etcd.io/storage-hash: b877b514bf
  labels:
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd
    etcd.etcd.io/cluster: demo
    etcd.etcd.io/member: demo-1
  name: wal-demo-1-0
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    kind: EtcdCluster
    name: demo
    uid: uid-1
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 2Gi
  storageClassName: faster
