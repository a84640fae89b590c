---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 7cdc6d729d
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
          value: '{"kind":"Check","operatorVersion":"1","store":{"folder":"etcd"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"nightly-0d8f7a6b5c4d","restore":{"id":"uid-2","member":"demo-1","initialCluster":{"demo-1":"http://demo-1-0.demo-peer.default.svc.cluster.local:2380","demo-2":"http://demo-2-0.demo-peer.default.svc.cluster.local:2380"},"bumpRevision":1000000000,"etcdVersion":"3.6.16"}}'
        image: gcr.io/etcd-development/etcd:v3.6.16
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
        - mountPath: /var/lib/etcd-agent/store
          name: store
        - mountPath: /var/lib/etcd-agent/bin
          name: program
        - mountPath: /var/lib/etcd-agent/scratch
          name: scratch
      enableServiceLinks: false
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
      restartPolicy: Never
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      volumes:
      - name: store
        persistentVolumeClaim:
          claimName: backups
      - emptyDir: {}
        name: program
      - emptyDir: {}
        name: scratch
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 60c0cf12c7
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
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: etcd-agent
                  etcd.etcd.io/agent-for: undo
              topologyKey: kubernetes.io/hostname
            weight: 100
      automountServiceAccountToken: false
      containers:
      - command:
        - /var/lib/etcd-agent/bin/etcd-agent
        - run
        env:
        - name: ETCD_AGENT_TASK
          value: '{"kind":"Fill","operatorVersion":"1","store":{"folder":"etcd"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"nightly-0d8f7a6b5c4d","restore":{"id":"uid-2","member":"demo-1","initialCluster":{"demo-1":"http://demo-1-0.demo-peer.default.svc.cluster.local:2380","demo-2":"http://demo-2-0.demo-peer.default.svc.cluster.local:2380"},"bumpRevision":1000000000,"etcdVersion":"3.6.16"}}'
        image: gcr.io/etcd-development/etcd:v3.6.16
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
        - mountPath: /var/lib/etcd-agent/store
          name: store
        - mountPath: /var/lib/etcd
          name: data
        - mountPath: /var/lib/etcd-agent/bin
          name: program
        - mountPath: /var/lib/etcd-agent/scratch
          name: scratch
      enableServiceLinks: false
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
      restartPolicy: Never
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: etcd-agent
            etcd.etcd.io/agent-for: undo
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: etcd-agent
            etcd.etcd.io/agent-for: undo
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: store
        persistentVolumeClaim:
          claimName: backups
      - name: data
        persistentVolumeClaim:
          claimName: data-demo-1-0
      - emptyDir: {}
        name: program
      - emptyDir: {}
        name: scratch
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    etcd.etcd.io/applied-hash: "6865203859"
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
            account default of the agent (store.credentialsSecret is not set)"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"","members":[{"name":"demo-2","url":"http://demo-2-0.demo-peer.default.svc.cluster.local:2379"}],"restore":{"id":"uid-2","member":"demo-1","initialCluster":{"demo-1":"http://demo-1-0.demo-peer.default.svc.cluster.local:2380","demo-2":"http://demo-2-0.demo-peer.default.svc.cluster.local:2380"},"bumpRevision":1000000000,"expected":{"revision":42,"keys":7,"digest":"d"}}}'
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
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    etcd.etcd.io/applied-hash: a86f9a1ef0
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
            account default of the agent (store.credentialsSecret is not set)"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"","restore":{"id":"uid-2","member":"demo-1","initialCluster":{"demo-1":"http://demo-1-0.demo-peer.default.svc.cluster.local:2380","demo-2":"http://demo-2-0.demo-peer.default.svc.cluster.local:2380"},"bumpRevision":1000000000}}'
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
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: data-demo-1-0
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 930972ddcd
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
            account default of the agent (store.credentialsSecret is not set)"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"","restore":{"id":"uid-2","member":"demo-1","initialCluster":{"demo-1":"http://demo-1-0.demo-peer.default.svc.cluster.local:2380","demo-2":"http://demo-2-0.demo-peer.default.svc.cluster.local:2380"},"bumpRevision":1000000000}}'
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
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: data-demo-1-0
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 6af1f456d4
    etcd.etcd.io/asked-size: 10Gi
    etcd.etcd.io/bootstrap-members: demo-0,demo-1,demo-2
    etcd.etcd.io/cluster-uid: uid-1
    etcd.etcd.io/founded-by: uid-1
    etcd.etcd.io/storage-hash: 287706429f
  labels:
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd
    etcd.etcd.io/cluster: demo
    etcd.etcd.io/member: demo-1
  name: data-demo-1-0
  namespace: default
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 10Gi
