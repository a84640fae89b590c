---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    etcd.etcd.io/applied-hash: c94e1a5a6e
  labels:
    app.kubernetes.io/instance: nightly
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd-agent
    etcd.etcd.io/agent-for: nightly
    etcd.etcd.io/agent-of: demo
  name: nightly-backup
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    controller: true
    kind: EtcdBackup
    name: nightly
    uid: 0d8f7a6b-5c4d-4e3f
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
        app.kubernetes.io/instance: nightly
        app.kubernetes.io/managed-by: etcd-operator
        app.kubernetes.io/name: etcd-agent
        etcd.etcd.io/agent-for: nightly
        etcd.etcd.io/agent-of: demo
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - /usr/local/bin/etcd-agent
        - run
        env:
        - name: ETCD_AGENT_TASK
          value: '{"kind":"Backup","operatorVersion":"1","store":{"folder":"etcd"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"nightly-0d8f7a6b5c4d","members":[{"name":"demo-2","url":"http://demo-2-0.demo-peer.default.svc.cluster.local:2379"}],"spec":{"size":3,"version":"3.6.16","repository":"gcr.io/etcd-development/etcd","storage":{"medium":"Disk","size":"10Gi","retention":{"whenDeleted":"Retain","whenScaled":"Delete"}},"services":{"client":{"type":"ClusterIP"}}}}'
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
        - mountPath: /var/lib/etcd-agent/store
          name: store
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
      - name: store
        persistentVolumeClaim:
          claimName: backups
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 7cffcf2073
  labels:
    app.kubernetes.io/instance: nightly
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd-agent
    etcd.etcd.io/agent-for: nightly
    etcd.etcd.io/agent-of: demo
  name: nightly-inspect
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    controller: true
    kind: EtcdBackup
    name: nightly
    uid: 0d8f7a6b-5c4d-4e3f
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
        app.kubernetes.io/instance: nightly
        app.kubernetes.io/managed-by: etcd-operator
        app.kubernetes.io/name: etcd-agent
        etcd.etcd.io/agent-for: nightly
        etcd.etcd.io/agent-of: demo
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - /usr/local/bin/etcd-agent
        - run
        env:
        - name: ETCD_AGENT_TASK
          value: '{"kind":"Inspect","operatorVersion":"1","store":{"folder":"etcd"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"nightly-0d8f7a6b5c4d"}'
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
        - mountPath: /var/lib/etcd-agent/store
          name: store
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
      - name: store
        persistentVolumeClaim:
          claimName: backups
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 82bb736ad4
  labels:
    app.kubernetes.io/instance: nightly
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd-agent
    etcd.etcd.io/agent-for: nightly
    etcd.etcd.io/agent-of: demo
  name: nightly-verify
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    controller: true
    kind: EtcdBackup
    name: nightly
    uid: 0d8f7a6b-5c4d-4e3f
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
        app.kubernetes.io/instance: nightly
        app.kubernetes.io/managed-by: etcd-operator
        app.kubernetes.io/name: etcd-agent
        etcd.etcd.io/agent-for: nightly
        etcd.etcd.io/agent-of: demo
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - /var/lib/etcd-agent/bin/etcd-agent
        - run
        env:
        - name: ETCD_AGENT_TASK
          value: '{"kind":"Verify","operatorVersion":"1","store":{"folder":"etcd"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"nightly-0d8f7a6b5c4d"}'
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
    etcd.etcd.io/applied-hash: ec6e21a467
  labels:
    app.kubernetes.io/instance: nightly
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd-agent
    etcd.etcd.io/agent-for: nightly
    etcd.etcd.io/agent-of: demo
  name: nightly-probe
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    controller: true
    kind: EtcdBackup
    name: nightly
    uid: 0d8f7a6b-5c4d-4e3f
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
        app.kubernetes.io/instance: nightly
        app.kubernetes.io/managed-by: etcd-operator
        app.kubernetes.io/name: etcd-agent
        etcd.etcd.io/agent-for: nightly
        etcd.etcd.io/agent-of: demo
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - /usr/local/bin/etcd-agent
        - run
        env:
        - name: ETCD_AGENT_TASK
          value: '{"kind":"Probe","operatorVersion":"1","store":{"folder":"etcd"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"nightly-0d8f7a6b5c4d"}'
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
        - mountPath: /var/lib/etcd-agent/store
          name: store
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
      - name: store
        persistentVolumeClaim:
          claimName: backups
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    etcd.etcd.io/applied-hash: bce9cc8348
  labels:
    app.kubernetes.io/instance: nightly
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd-agent
    etcd.etcd.io/agent-for: nightly
    etcd.etcd.io/agent-of: demo
  name: nightly-delete
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    controller: true
    kind: EtcdBackup
    name: nightly
    uid: 0d8f7a6b-5c4d-4e3f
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
        app.kubernetes.io/instance: nightly
        app.kubernetes.io/managed-by: etcd-operator
        app.kubernetes.io/name: etcd-agent
        etcd.etcd.io/agent-for: nightly
        etcd.etcd.io/agent-of: demo
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - /usr/local/bin/etcd-agent
        - run
        env:
        - name: ETCD_AGENT_TASK
          value: '{"kind":"Delete","operatorVersion":"1","store":{"folder":"etcd"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"nightly-0d8f7a6b5c4d"}'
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
        - mountPath: /var/lib/etcd-agent/store
          name: store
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
      - name: store
        persistentVolumeClaim:
          claimName: backups
