---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    etcd.etcd.io/applied-hash: fae7308aa6
  labels:
    app.kubernetes.io/instance: undo
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd-agent
    etcd.etcd.io/agent-for: undo
    etcd.etcd.io/agent-of: demo
  name: undo-examine-1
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
          value: '{"kind":"Examine","operatorVersion":"1","store":{"login":"the service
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
          readOnly: true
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
    etcd.etcd.io/applied-hash: 39a74701aa
  labels:
    app.kubernetes.io/instance: undo
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd-agent
    etcd.etcd.io/agent-for: undo
    etcd.etcd.io/agent-of: demo
  name: undo-fill-0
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
          value: '{"kind":"Revive","operatorVersion":"1","store":{"login":"the service
            account default of the agent (store.credentialsSecret is not set)"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"","restore":{"id":"uid-2","member":"demo-1","initialCluster":{"demo-1":"http://demo-1-0.demo-peer.default.svc.cluster.local:2380","demo-2":"http://demo-2-0.demo-peer.default.svc.cluster.local:2380"},"bumpRevision":1000000000,"acceptDamage":true}}'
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
      - name: data
        persistentVolumeClaim:
          claimName: data-demo-1-0
      - emptyDir: {}
        name: program
      - emptyDir: {}
        name: scratch
