apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    etcd.etcd.io/applied-hash: "9195405102"
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd-archiver
    etcd.etcd.io/agent-for: demo
    etcd.etcd.io/agent-of: demo
  name: demo-archiver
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
      app.kubernetes.io/name: etcd-archiver
      etcd.etcd.io/agent-of: demo
  strategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
    type: RollingUpdate
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: scratch
        etcd.etcd.io/store: 51423d0a23
      labels:
        app.kubernetes.io/instance: demo
        app.kubernetes.io/managed-by: etcd-operator
        app.kubernetes.io/name: etcd-archiver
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
          value: '{"kind":"Archive","operatorVersion":"1","store":{"s3":{"endpoint":"https://s3.dualstack.us-east-1.amazonaws.com","region":"us-east-1","bucket":"etcd"},"credentials":true,"ca":true,"login":"the
            credentials of Secret s3, which store.s3.credentialsSecret names"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"","members":[{"name":"demo-0","url":"https://demo-0-0.demo-peer.default.svc.cluster.local:2379"},{"name":"demo-2","url":"https://demo-2-0.demo-peer.default.svc.cluster.local:2379"}],"tls":true,"recipients":["age1"],"spec":{"size":3,"version":"3.6.16","repository":"gcr.io/etcd-development/etcd","storage":{"medium":"Disk","size":"10Gi","retention":{"whenDeleted":"Retain","whenScaled":"Delete"}},"security":{"tls":{"client":{"mode":"Required"},"peer":{"mode":"Required"}}},"backup":{"store":{"s3":{"bucket":"etcd","region":"us-east-1","credentialsSecret":{"name":"s3"},"caSecret":{"name":"s3-ca"}}},"encryption":{"recipients":["age1"],"identitySecret":{"name":"identity"}},"agent":{},"continuous":{"flushInterval":"5s","segmentSize":"8Mi","keepFor":"168h0m0s","baseEvery":"24h0m0s"}},"services":{"client":{"type":"ClusterIP"}}},"archive":{"flushInterval":5000000000,"segmentSize":8388608,"keepFor":612000000000000,"baseEvery":86400000000000}}'
        - name: ETCD_AGENT_SCRATCH_LIMIT
          valueFrom:
            resourceFieldRef:
              divisor: "1"
              resource: limits.ephemeral-storage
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
        - mountPath: /etc/etcd-agent/store-credentials
          name: store-credentials
          readOnly: true
        - mountPath: /etc/etcd-agent/store-ca
          name: store-ca
          readOnly: true
        - mountPath: /var/lib/etcd-agent/scratch
          name: scratch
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
      - name: store-credentials
        secret:
          defaultMode: 288
          secretName: s3
      - name: store-ca
        secret:
          defaultMode: 288
          secretName: s3-ca
      - emptyDir: {}
        name: scratch
