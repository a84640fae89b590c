apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    etcd.etcd.io/applied-hash: a1c5394260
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
            credentials of Secret s3, which store.s3.credentialsSecret names"},"cluster":{"namespace":"default","name":"demo","uid":"uid-1"},"name":"","members":[{"name":"demo-0","url":"http://demo-0-0.demo-peer.default.svc.cluster.local:2379"},{"name":"demo-2","url":"http://demo-2-0.demo-peer.default.svc.cluster.local:2379"}],"recipients":["age1"],"spec":{"size":3,"version":"3.6.16","repository":"gcr.io/etcd-development/etcd","storage":{"medium":"Disk","size":"10Gi","storageClassName":"fast","wal":{"size":"2Gi","storageClassName":"faster"},"retention":{"whenDeleted":"Delete","whenScaled":"Delete"}},"security":{"networkPolicy":{"mode":"Enabled","clients":[{"podSelector":{}},{"podSelector":{"matchExpressions":[{"key":"app","operator":"In","values":["a","b"]}]},"namespaceSelector":{"matchLabels":{"team":"storage"}}},{"ipBlock":{"cidr":"192.0.2.0/24","except":["192.0.2.128/25"]}}],"metrics":[{"anyone":{}}]}},"backup":{"store":{"s3":{"bucket":"etcd","region":"us-east-1","credentialsSecret":{"name":"s3"},"caSecret":{"name":"s3-ca"}}},"encryption":{"recipients":["age1"],"identitySecret":{"name":"identity"}},"agent":{"serviceAccountName":"backup","resources":{"limits":{"memory":"256Mi"}},"nodeSelector":{"pool":"backup"}},"continuous":{"flushInterval":"5s","segmentSize":"8Mi","keepFor":"168h0m0s","baseEvery":"24h0m0s"}},"config":{"feature-gates":"StopGRPCServiceOnDefrag=true","log-level":"warn","quota-backend-bytes":"1073741824"},"podTemplate":{"metadata":{"labels":{"team":"storage"},"annotations":{"example.com/note":"keep"}},"spec":{"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"disk","operator":"In","values":["nvme"]}]}]}}},"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"rack","whenUnsatisfiable":"DoNotSchedule"},{"maxSkew":2,"topologyKey":"topology.kubernetes.io/zone","whenUnsatisfiable":"ScheduleAnyway","labelSelector":{"matchLabels":{"team":"storage"}}}],"nodeSelector":{"pool":"etcd"},"tolerations":[{"key":"dedicated","operator":"Equal","value":"etcd","effect":"NoSchedule"}],"priorityClassName":"system-cluster-critical","schedulerName":"my-scheduler","serviceAccountName":"etcd","imagePullSecrets":[{"name":"registry"}],"imagePullPolicy":"Always","terminationGracePeriodSeconds":60,"resources":{"limits":{"memory":"4Gi"},"requests":{"cpu":"2","memory":"4Gi"}},"env":[{"name":"GOGC","value":"80"},{"name":"NODE","valueFrom":{"fieldRef":{"fieldPath":"spec.nodeName"}}}],"securityContext":{"runAsUser":1000,"supplementalGroups":[2000]},"volumes":[{"name":"scratch","emptyDir":{}},{"name":"extra","configMap":{"name":"extra"}}],"volumeMounts":[{"name":"scratch","mountPath":"/scratch"},{"name":"extra","readOnly":true,"mountPath":"/extra"}]}},"services":{"client":{"type":"NodePort","annotations":{"example.com/balance":"internal"}}}},"archive":{"flushInterval":5000000000,"segmentSize":8388608,"keepFor":612000000000000,"baseEvery":86400000000000}}'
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
        - mountPath: /var/lib/etcd-agent/scratch
          name: scratch
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      nodeSelector:
        pool: backup
      restartPolicy: Always
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: backup
      terminationGracePeriodSeconds: 30
      volumes:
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
