apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 7da1054c2e
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd-mirror
    etcd.etcd.io/agent-for: demo
    etcd.etcd.io/agent-of: demo
  name: demo-mirror
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    controller: true
    kind: EtcdCluster
    name: demo
    uid: uid-1
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: etcd-mirror
      etcd.etcd.io/agent-of: demo
  strategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: demo
        app.kubernetes.io/managed-by: etcd-operator
        app.kubernetes.io/name: etcd-mirror
        etcd.etcd.io/agent-for: demo
        etcd.etcd.io/agent-of: demo
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - /usr/local/bin/etcd-agent
        - run
        env:
        - name: ETCD_AGENT_TASK
          value: '{"kind":"Mirror","operatorVersion":"1","store":{"login":"the service
            account default of the agent (store.credentialsSecret is not set)"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"","members":[{"name":"demo-0","url":"https://demo-0-0.demo-peer.default.svc.cluster.local:2379"},{"name":"demo-1","url":"https://demo-1-0.demo-peer.default.svc.cluster.local:2379"},{"name":"demo-2","url":"https://demo-2-0.demo-peer.default.svc.cluster.local:2379"}],"source":{"urls":["https://10.0.0.1:2379","https://10.0.0.2:2379"],"tls":true,"login":true},"tls":true}'
        image: etcd-operator:1
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /healthz
            port: 8080
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        name: agent
        ports:
        - containerPort: 8080
          name: metrics
          protocol: TCP
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /readyz
            port: 8080
            scheme: HTTP
          periodSeconds: 5
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          requests:
            cpu: 50m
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
        - mountPath: /etc/etcd-agent/source-tls
          name: source-tls
          readOnly: true
        - mountPath: /etc/etcd-agent/source-login
          name: source-login
          readOnly: true
      enableServiceLinks: false
      restartPolicy: Always
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 30
      volumes:
      - name: client-tls
        secret:
          defaultMode: 288
          secretName: demo-operator-tls
      - name: source-tls
        secret:
          defaultMode: 288
          secretName: old-tls
      - name: source-login
        secret:
          defaultMode: 288
          secretName: old-root
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    etcd.etcd.io/applied-hash: ecb6143460
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd-agent
    etcd.etcd.io/agent-for: demo
    etcd.etcd.io/agent-of: demo
  name: demo-cutover
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    controller: true
    kind: EtcdCluster
    name: demo
    uid: uid-1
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
        app.kubernetes.io/instance: demo
        app.kubernetes.io/managed-by: etcd-operator
        app.kubernetes.io/name: etcd-agent
        etcd.etcd.io/agent-for: demo
        etcd.etcd.io/agent-of: demo
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - /usr/local/bin/etcd-agent
        - run
        env:
        - name: ETCD_AGENT_TASK
          value: '{"kind":"CutOver","operatorVersion":"1","store":{"login":"the service
            account default of the agent (store.credentialsSecret is not set)"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"","members":[{"name":"demo-0","url":"https://demo-0-0.demo-peer.default.svc.cluster.local:2379"},{"name":"demo-1","url":"https://demo-1-0.demo-peer.default.svc.cluster.local:2379"},{"name":"demo-2","url":"https://demo-2-0.demo-peer.default.svc.cluster.local:2379"}],"source":{"urls":["https://10.0.0.1:2379","https://10.0.0.2:2379"],"tls":true,"login":true},"tls":true}'
        image: etcd-operator:1
        name: agent
        resources:
          requests:
            cpu: 50m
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
        - mountPath: /etc/etcd-agent/source-tls
          name: source-tls
          readOnly: true
        - mountPath: /etc/etcd-agent/source-login
          name: source-login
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
      - name: client-tls
        secret:
          defaultMode: 288
          secretName: demo-operator-tls
      - name: source-tls
        secret:
          defaultMode: 288
          secretName: old-tls
      - name: source-login
        secret:
          defaultMode: 288
          secretName: old-root
