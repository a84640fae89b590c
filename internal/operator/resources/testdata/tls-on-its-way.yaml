---
apiVersion: v1
data:
  ETCD_EXPERIMENTAL_COMPACT_HASH_CHECK_ENABLED: "true"
  ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK: "true"
  ETCD_MAX_WALS: "5"
  ETCD_QUOTA_BACKEND_BYTES: "4381999104"
  ETCD_SNAPSHOT_COUNT: "1000"
immutable: true
kind: ConfigMap
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 0b7a327ea8
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd
    etcd.etcd.io/cluster: demo
  name: demo-config-b3ff9ea71d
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
    etcd.etcd.io/applied-hash: b26a911dce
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
  - name: etcd-client-ssl
    port: 12379
    protocol: TCP
    targetPort: client
  - name: etcd-server-ssl
    port: 12380
    protocol: TCP
    targetPort: peer
  publishNotReadyAddresses: true
  selector:
    etcd.etcd.io/cluster: demo
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    etcd.etcd.io/applied-hash: ca2e4587f0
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
  type: ClusterIP
---
apiVersion: v1
data:
  client.crt: those of the clients
  peer.crt: those of the peers
immutable: true
kind: ConfigMap
metadata:
  annotations:
    etcd.etcd.io/applied-hash: 76a0c4af80
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd
    etcd.etcd.io/cluster: demo
  name: demo-trust-11d990f094
  namespace: default
  ownerReferences:
  - apiVersion: etcd.etcd.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: EtcdCluster
    name: demo
    uid: uid-1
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
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    etcd.etcd.io/applied-hash: af3ddd0b8d
    etcd.etcd.io/initial-cluster: demo-0,demo-3
    etcd.etcd.io/member-hash: 6800d9ee00
    etcd.etcd.io/start: join
    etcd.etcd.io/storage-hash: 287706429f
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: etcd-operator
    app.kubernetes.io/name: etcd
    etcd.etcd.io/cluster: demo
    etcd.etcd.io/member: demo-3
  name: demo-3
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
      etcd.etcd.io/member: demo-3
  serviceName: demo-peer
  template:
    metadata:
      annotations:
        etcd.etcd.io/initial-cluster-state: existing
        etcd.etcd.io/initial-cluster-urls: demo-0=https://demo-0-0.demo-peer.default.svc.cluster.local:2380,demo-3=http://demo-3-0.demo-peer.default.svc.cluster.local:2382
        etcd.etcd.io/member-hash: 6800d9ee00
        etcd.etcd.io/restart-hash: 6800d9ee00
      labels:
        app.kubernetes.io/instance: demo
        app.kubernetes.io/managed-by: etcd-operator
        app.kubernetes.io/name: etcd
        etcd.etcd.io/cluster: demo
        etcd.etcd.io/member: demo-3
        istio.io/dataplane-mode: none
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  etcd.etcd.io/cluster: demo
              topologyKey: kubernetes.io/hostname
            weight: 100
      automountServiceAccountToken: false
      containers:
      - args:
        - --name=demo-3
        - --data-dir=/var/lib/etcd-only-in-default/$(ETCDMEMBER_NAMESPACE)/data
        - --listen-peer-urls=http://0.0.0.0:2382,https://0.0.0.0:2380
        - --listen-client-urls=http://0.0.0.0:2379,https://0.0.0.0:2379
        - --listen-metrics-urls=http://0.0.0.0:2381
        - --initial-advertise-peer-urls=http://demo-3-0.demo-peer.default.svc.cluster.local:2382
        - --advertise-client-urls=https://demo-3-0.demo-peer.default.svc.cluster.local:2379
        - --initial-cluster=$(INITIAL_CLUSTER)
        - --initial-cluster-state=$(INITIAL_CLUSTER_STATE)
        - --initial-cluster-token=default-demo-uid-1
        - --cert-file=/var/lib/etcd-tls/server-tls/tls.crt
        - --key-file=/var/lib/etcd-tls/server-tls/tls.key
        - --trusted-ca-file=/var/lib/etcd-tls/trust/client.crt
        - --client-cert-auth=true
        - --peer-cert-file=/var/lib/etcd-tls/peer-tls/tls.crt
        - --peer-key-file=/var/lib/etcd-tls/peer-tls/tls.key
        - --peer-trusted-ca-file=/var/lib/etcd-tls/trust/peer.crt
        - --peer-client-cert-auth=true
        - --experimental-peer-skip-client-san-verification=true
        command:
        - /usr/local/bin/etcd
        env:
        - name: INITIAL_CLUSTER
          valueFrom:
            fieldRef:
              fieldPath: metadata.annotations['etcd.etcd.io/initial-cluster-urls']
        - name: INITIAL_CLUSTER_STATE
          valueFrom:
            fieldRef:
              fieldPath: metadata.annotations['etcd.etcd.io/initial-cluster-state']
        - name: ETCDCTL_CACERT
          value: /var/lib/etcd-tls/trust/client.crt
        - name: ETCDCTL_CERT
          value: /var/lib/etcd-tls/server-tls/tls.crt
        - name: ETCDCTL_KEY
          value: /var/lib/etcd-tls/server-tls/tls.key
        - name: ETCDMEMBER_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        envFrom:
        - configMapRef:
            name: demo-config-b3ff9ea71d
        image: gcr.io/etcd-development/etcd:v3.5.33
        lifecycle:
          preStop:
            sleep:
              seconds: 2
        livenessProbe:
          failureThreshold: 33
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
          requests:
            cpu: 100m
            memory: 128Mi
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
        - mountPath: /var/lib/etcd-tls/trust
          name: trust
          readOnly: true
        - mountPath: /var/lib/etcd-tls/server-tls
          name: server-tls
          readOnly: true
        - mountPath: /var/lib/etcd-tls/peer-tls
          name: peer-tls
          readOnly: true
      enableServiceLinks: false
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
            etcd.etcd.io/cluster: demo
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            etcd.etcd.io/cluster: demo
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - configMap:
          defaultMode: 288
          name: demo-trust-11d990f094
        name: trust
      - name: server-tls
        secret:
          defaultMode: 288
          items:
          - key: tls.crt
            path: tls.crt
          - key: tls.key
            path: tls.key
          secretName: demo-server-tls
      - name: peer-tls
        secret:
          defaultMode: 288
          items:
          - key: tls.crt
            path: tls.crt
          - key: tls.key
            path: tls.key
          secretName: demo-peer-tls
  updateStrategy:
    type: OnDelete
  volumeClaimTemplates:
  - metadata:
      annotations:
        etcd.etcd.io/asked-size: 10Gi
        etcd.etcd.io/bootstrap-members: demo-0,demo-1,demo-2
        etcd.etcd.io/cluster-uid: uid-1
        etcd.etcd.io/founded-by: uid-1
        etcd.etcd.io/storage-hash: 287706429f
      labels:
        app.kubernetes.io/managed-by: etcd-operator
        app.kubernetes.io/name: etcd
        etcd.etcd.io/cluster: demo
        etcd.etcd.io/member: demo-3
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 10Gi
