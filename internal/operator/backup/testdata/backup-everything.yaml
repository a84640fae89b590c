---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 1e92aa526b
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
          value: '{"kind":"Backup","operatorVersion":"1","store":{"s3":{"endpoint":"https://s3.example.com","region":"eu-central-1","bucket":"etcd\u0024","prefix":"prod","pathStyle":true,"encryption":"aws:kms","kmsKey":"key"},"credentials":true,"ca":true,"login":"the
            credentials of Secret s3, which store.s3.credentialsSecret names"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"nightly-0d8f7a6b5c4d","members":[{"name":"demo-2","url":"https://demo-2-0.demo-peer.default.svc.cluster.local:2379"}],"tls":true,"login":true,"recipients":["age1"],"spec":{"size":3,"version":"3.6.16","repository":"gcr.io/etcd-development/etcd","storage":{"medium":"Disk","size":"10Gi","storageClassName":"fast","wal":{"size":"2Gi","storageClassName":"faster"},"retention":{"whenDeleted":"Delete","whenScaled":"Delete"}},"security":{"tls":{"client":{"mode":"Required"},"peer":{"mode":"Required"}},"auth":{"mode":"Enabled"},"networkPolicy":{"mode":"Enabled","clients":[{"podSelector":{}},{"podSelector":{"matchExpressions":[{"key":"app","operator":"In","values":["a","b"]}]},"namespaceSelector":{"matchLabels":{"team":"storage"}}},{"ipBlock":{"cidr":"192.0.2.0/24","except":["192.0.2.128/25"]}}],"metrics":[{"anyone":{}}]}},"backup":{"store":{"s3":{"bucket":"etcd\u0024","prefix":"prod","endpoint":"https://s3.example.com","region":"eu-central-1","pathStyle":true,"credentialsSecret":{"name":"s3"},"caSecret":{"name":"s3-ca"},"serverSideEncryption":"aws:kms","kmsKeyID":"key"}},"encryption":{"recipients":["age1"],"identitySecret":{"name":"identity"}},"agent":{"serviceAccountName":"backup","repository":"registry.example.com/etcd","resources":{"limits":{"memory":"256Mi"}},"nodeSelector":{"pool":"backup"}}},"config":{"feature-gates":"StopGRPCServiceOnDefrag=true","log-level":"warn","quota-backend-bytes":"1073741824"},"podTemplate":{"metadata":{"labels":{"team":"storage"},"annotations":{"example.com/note":"keep"}},"spec":{"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"disk","operator":"In","values":["nvme"]}]}]}}},"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"rack","whenUnsatisfiable":"DoNotSchedule"},{"maxSkew":2,"topologyKey":"topology.kubernetes.io/zone","whenUnsatisfiable":"ScheduleAnyway","labelSelector":{"matchLabels":{"team":"storage"}}}],"nodeSelector":{"pool":"etcd"},"tolerations":[{"key":"dedicated","operator":"Equal","value":"etcd","effect":"NoSchedule"}],"priorityClassName":"system-cluster-critical","schedulerName":"my-scheduler","serviceAccountName":"etcd","imagePullSecrets":[{"name":"registry"}],"imagePullPolicy":"Always","terminationGracePeriodSeconds":60,"resources":{"limits":{"memory":"4Gi"},"requests":{"cpu":"2","memory":"4Gi"}},"env":[{"name":"GOGC","value":"80"},{"name":"NODE","valueFrom":{"fieldRef":{"fieldPath":"spec.nodeName"}}}],"securityContext":{"runAsUser":1000,"supplementalGroups":[2000]},"volumes":[{"name":"scratch","emptyDir":{}},{"name":"extra","configMap":{"name":"extra"}}],"volumeMounts":[{"name":"scratch","mountPath":"/scratch"},{"name":"extra","readOnly":true,"mountPath":"/extra"}]}},"services":{"client":{"type":"NodePort","annotations":{"example.com/balance":"internal"}}}}}'
        image: etcd-operator:1
        name: agent
        resources:
          limits:
            memory: 256Mi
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
        - mountPath: /etc/etcd-agent/store-credentials
          name: store-credentials
          readOnly: true
        - mountPath: /etc/etcd-agent/store-ca
          name: store-ca
          readOnly: true
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      nodeSelector:
        pool: backup
      restartPolicy: Never
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: backup
      volumes:
      - name: client-tls
        secret:
          defaultMode: 288
          secretName: demo-operator-tls
      - name: login
        secret:
          defaultMode: 288
          secretName: demo-operator-auth
      - name: store-credentials
        secret:
          defaultMode: 288
          secretName: s3
      - name: store-ca
        secret:
          defaultMode: 288
          secretName: s3-ca
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 90a1b394ed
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
          value: '{"kind":"Inspect","operatorVersion":"1","store":{"s3":{"endpoint":"https://s3.example.com","region":"eu-central-1","bucket":"etcd\u0024","prefix":"prod","pathStyle":true,"encryption":"aws:kms","kmsKey":"key"},"credentials":true,"ca":true,"login":"the
            credentials of Secret s3, which store.s3.credentialsSecret names"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"nightly-0d8f7a6b5c4d"}'
        image: etcd-operator:1
        name: agent
        resources:
          limits:
            memory: 256Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        terminationMessagePath: /run/etcd-agent/result
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /etc/etcd-agent/store-credentials
          name: store-credentials
          readOnly: true
        - mountPath: /etc/etcd-agent/store-ca
          name: store-ca
          readOnly: true
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      nodeSelector:
        pool: backup
      restartPolicy: Never
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: backup
      volumes:
      - name: store-credentials
        secret:
          defaultMode: 288
          secretName: s3
      - name: store-ca
        secret:
          defaultMode: 288
          secretName: s3-ca
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 3f4c53ece1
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
          value: '{"kind":"Verify","operatorVersion":"1","store":{"s3":{"endpoint":"https://s3.example.com","region":"eu-central-1","bucket":"etcd\u0024","prefix":"prod","pathStyle":true,"encryption":"aws:kms","kmsKey":"key"},"credentials":true,"ca":true,"login":"the
            credentials of Secret s3, which store.s3.credentialsSecret names"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"nightly-0d8f7a6b5c4d","identity":true}'
        image: registry.example.com/etcd:v3.6.16
        name: agent
        resources:
          limits:
            memory: 256Mi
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
          limits:
            memory: 256Mi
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
        pool: backup
      restartPolicy: Never
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: backup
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
    etcd.etcd.io/applied-hash: 1dbc680476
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
          value: '{"kind":"Probe","operatorVersion":"1","store":{"s3":{"endpoint":"https://s3.example.com","region":"eu-central-1","bucket":"etcd\u0024","prefix":"prod","pathStyle":true,"encryption":"aws:kms","kmsKey":"key"},"credentials":true,"ca":true,"login":"the
            credentials of Secret s3, which store.s3.credentialsSecret names"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"nightly-0d8f7a6b5c4d"}'
        image: etcd-operator:1
        name: agent
        resources:
          limits:
            memory: 256Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        terminationMessagePath: /run/etcd-agent/result
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /etc/etcd-agent/store-credentials
          name: store-credentials
          readOnly: true
        - mountPath: /etc/etcd-agent/store-ca
          name: store-ca
          readOnly: true
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      nodeSelector:
        pool: backup
      restartPolicy: Never
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: backup
      volumes:
      - name: store-credentials
        secret:
          defaultMode: 288
          secretName: s3
      - name: store-ca
        secret:
          defaultMode: 288
          secretName: s3-ca
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    etcd.etcd.io/applied-hash: e7389299d2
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
          value: '{"kind":"Delete","operatorVersion":"1","store":{"s3":{"endpoint":"https://s3.example.com","region":"eu-central-1","bucket":"etcd\u0024","prefix":"prod","pathStyle":true,"encryption":"aws:kms","kmsKey":"key"},"credentials":true,"ca":true,"login":"the
            credentials of Secret s3, which store.s3.credentialsSecret names"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"nightly-0d8f7a6b5c4d"}'
        image: etcd-operator:1
        name: agent
        resources:
          limits:
            memory: 256Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        terminationMessagePath: /run/etcd-agent/result
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /etc/etcd-agent/store-credentials
          name: store-credentials
          readOnly: true
        - mountPath: /etc/etcd-agent/store-ca
          name: store-ca
          readOnly: true
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      nodeSelector:
        pool: backup
      restartPolicy: Never
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: backup
      volumes:
      - name: store-credentials
        secret:
          defaultMode: 288
          secretName: s3
      - name: store-ca
        secret:
          defaultMode: 288
          secretName: s3-ca
