---
apiVersion: v1
data:
  ETCD_FEATURE_GATES: InitialCorruptCheck=true,CompactHashCheck=true,StopGRPCServiceOnDefrag=true
  ETCD_LOG_LEVEL: warn
  ETCD_MAX_LEARNERS: "2"
  ETCD_MAX_WALS: "3"
  ETCD_QUOTA_BACKEND_BYTES: "1073741824"
  ETCD_SNAPSHOT_COUNT: "512"
immutable: true
kind: ConfigMap
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 4a9331e692
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd
    etcd.etcd.io/cluster: demo
  name: demo-config-e413c8ce4c
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: EtcdCluster
    name: demo
    uid: uid-1
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 820e7b9e4f
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd
    etcd.etcd.io/cluster: demo
  name: demo-peer
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: EtcdCluster
    name: demo
    uid: uid-1
spec:
  clusterIP: None
  ports:
  - name: client
    port: 2379
    protocol: TCP
    targetPort: client
  - name: peer
    port: 2380
    protocol: TCP
    targetPort: peer
  - name: plain-peer
    port: 2382
    protocol: TCP
    targetPort: plain-peer
  - name: metrics
    port: 2381
    protocol: TCP
    targetPort: metrics
  - name: etcd-client
    port: 12379
    protocol: TCP
    targetPort: client
  - name: etcd-server
    port: 12380
    protocol: TCP
    targetPort: plain-peer
  publishNotReadyAddresses: true
  selector:
    etcd.etcd.io/cluster: demo
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 44e880d073
    example.com/balance: internal
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd
    etcd.etcd.io/cluster: demo
  name: demo-client
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: EtcdCluster
    name: demo
    uid: uid-1
spec:
  ports:
  - name: client
    port: 2379
    protocol: TCP
    targetPort: client
  selector:
    etcd.etcd.io/cluster: demo
  type: NodePort
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 4738fa95dd
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd
    etcd.etcd.io/cluster: demo
  name: demo
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: EtcdCluster
    name: demo
    uid: uid-1
spec:
  minAvailable: 2
  selector:
    matchLabels:
      etcd.etcd.io/cluster: demo
  unhealthyPodEvictionPolicy: IfHealthyBudget
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  annotations:
    etcd.etcd.io/applied-hash: b52218d95a
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd
    etcd.etcd.io/cluster: demo
  name: demo
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: EtcdCluster
    name: demo
    uid: uid-1
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          etcd.etcd.io/cluster: demo
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: etcd-operator-system
      podSelector:
        matchLabels:
          app.kubernetes.io/component: manager
    ports:
    - port: 2380
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          etcd.etcd.io/cluster: demo
    ports:
    - port: 2382
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          etcd.etcd.io/cluster: demo
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: etcd-operator-system
      podSelector:
        matchLabels:
          app.kubernetes.io/component: manager
    - podSelector:
        matchLabels:
          etcd.etcd.io/agent-of: demo
    - podSelector: {}
    - namespaceSelector:
        matchLabels:
          team: storage
      podSelector:
        matchExpressions:
        - key: app
          operator: In
          values:
          - a
          - b
    - ipBlock:
        cidr: 192.0.2.0/24
        except:
        - 192.0.2.128/25
    ports:
    - port: 2379
      protocol: TCP
  - ports:
    - port: 2381
      protocol: TCP
  podSelector:
    matchLabels:
      etcd.etcd.io/cluster: demo
  policyTypes:
  - Ingress
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 990fb0a9fa
    etcd.etcd.io/member-hash: 227683ae23
    etcd.etcd.io/start: sealed
    etcd.etcd.io/storage-hash: b877b514bf
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd
    etcd.etcd.io/cluster: demo
    etcd.etcd.io/member: demo-1
  name: demo-1
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: EtcdCluster
    name: demo
    uid: uid-1
spec:
  podManagementPolicy: Parallel
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      etcd.etcd.io/cluster: demo
      etcd.etcd.io/member: demo-1
  serviceName: demo-peer
  template:
    metadata:
      annotations:
        etcd.etcd.io/initial-cluster-state: existing
        etcd.etcd.io/initial-cluster-urls: demo-1=http://demo-1-0.demo-peer.default.svc.cluster.local:2382
        etcd.etcd.io/member-hash: 227683ae23
        etcd.etcd.io/restart-hash: 2ec9c02a36
        example.com/note: keep
      labels:
        app.kubernetes.io/instance: demo
        app.kubernetes.io/managed-by: etcd-operator
        app.kubernetes.io/name: etcd
        etcd.etcd.io/cluster: demo
        etcd.etcd.io/member: demo-1
        istio.io/dataplane-mode: none
        team: storage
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
      - args:
        - --name=demo-1
        - --data-dir=/var/lib/etcd-only-in-default/$(ETCDMEMBER_NAMESPACE)/data
        - --listen-peer-urls=http://0.0.0.0:2382
        - --listen-client-urls=http://0.0.0.0:2379
        - --listen-metrics-urls=http://0.0.0.0:2381
        - --initial-advertise-peer-urls=http://demo-1-0.demo-peer.default.svc.cluster.local:2382
        - --advertise-client-urls=http://demo-1-0.demo-peer.default.svc.cluster.local:2379
        - --initial-cluster=$(INITIAL_CLUSTER)
        - --initial-cluster-state=$(INITIAL_CLUSTER_STATE)
        - --initial-cluster-token=default-demo-uid-1
        - --wal-dir=/var/lib/etcd-wal/wal
        command:
        - /usr/local/bin/etcd
        env:
        - name: GOGC
          value: "80"
        - name: NODE
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        - name: INITIAL_CLUSTER
          valueFrom:
            fieldRef:
              fieldPath: metadata.annotations['etcd.etcd.io/initial-cluster-urls']
        - name: INITIAL_CLUSTER_STATE
          valueFrom:
            fieldRef:
              fieldPath: metadata.annotations['etcd.etcd.io/initial-cluster-state']
        - name: ETCDMEMBER_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        envFrom:
        - configMapRef:
            name: demo-config-e413c8ce4c
        image: gcr.io/etcd-development/etcd:v3.6.16
        imagePullPolicy: Always
        lifecycle:
          preStop:
            sleep:
              seconds: 2
        livenessProbe:
          failureThreshold: 8
          httpGet:
            path: /livez
            port: metrics
            scheme: HTTP
          periodSeconds: 5
          successThreshold: 1
          timeoutSeconds: 5
        name: etcd
        ports:
        - containerPort: 2379
          name: client
          protocol: TCP
        - containerPort: 2380
          name: peer
          protocol: TCP
        - containerPort: 2382
          name: plain-peer
          protocol: TCP
        - containerPort: 2381
          name: metrics
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /readyz
            port: metrics
            scheme: HTTP
          periodSeconds: 1
          successThreshold: 1
          timeoutSeconds: 2
        resources:
          limits:
            memory: 4Gi
          requests:
            cpu: "2"
            memory: 4Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 1800
          httpGet:
            path: /livez
            port: metrics
            scheme: HTTP
          periodSeconds: 1
          successThreshold: 1
          timeoutSeconds: 2
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /var/lib/etcd
          name: data
        - mountPath: /var/lib/etcd-only-in-default/default
          name: data
        - mountPath: /var/lib/etcd-wal
          name: wal
        - mountPath: /scratch
          name: scratch
        - mountPath: /extra
          name: extra
          readOnly: true
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      nodeSelector:
        pool: etcd
      priorityClassName: system-cluster-critical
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
      serviceAccountName: etcd
      terminationGracePeriodSeconds: 60
      tolerations:
      - effect: NoSchedule
        key: dedicated
        operator: Equal
        value: etcd
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            etcd.etcd.io/cluster: demo
        maxSkew: 1
        topologyKey: rack
        whenUnsatisfiable: DoNotSchedule
      - labelSelector:
          matchLabels:
            team: storage
        maxSkew: 2
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir: {}
        name: scratch
      - configMap:
          name: extra
        name: extra
  updateStrategy:
    type: OnDelete
  volumeClaimTemplates:
  - metadata:
      annotations:
        etcd.etcd.io/asked-class: fast
        etcd.etcd.io/asked-size: 10Gi
        etcd.etcd.io/bootstrap-members: demo-0,demo-1,demo-2
        etcd.etcd.io/cluster-uid: uid-1
        etcd.etcd.io/founded-by: uid-1
        etcd.etcd.io/storage-hash: b877b514bf
      labels:
        app.kubernetes.io/managed-by: etcd-operator
        app.kubernetes.io/name: etcd
        etcd.etcd.io/cluster: demo
        etcd.etcd.io/member: demo-1
      name: data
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
  - metadata:
      annotations:
        etcd.etcd.io/asked-class: faster
        etcd.etcd.io/asked-size: 2Gi
        etcd.etcd.io/bootstrap-members: demo-0,demo-1,demo-2
        etcd.etcd.io/cluster-uid: uid-1
        etcd.etcd.io/founded-by: uid-1
        etcd.etcd.io/storage-hash: b877b514bf
      labels:
        app.kubernetes.io/managed-by: etcd-operator
        app.kubernetes.io/name: etcd
        etcd.etcd.io/cluster: demo
        etcd.etcd.io/member: demo-1
      name: wal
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
