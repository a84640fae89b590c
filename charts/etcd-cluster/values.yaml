# -- Replaces `etcd` in the default name, `<release>-etcd`.
nameOverride: ""
# -- Name of the client Service and the EtcdCluster.
fullnameOverride: ""
# -- Name of a [migrated](../../docs/migration.md#continue-with-the-cluster-chart) EtcdCluster that this release takes over.
existingCluster: ""
# -- DNS domain of the Kubernetes cluster, for parent charts that build addresses from it. The operator detects the domain itself.
clusterDomain: cluster.local
# -- Number of members: 1, 3, 5, 7 or 9.
replicaCount: 3
# -- etcd version, such as 3.6.18. Defaults to the operator's default when the cluster is created.
version: ""

auth:
  rbac:
    # -- Require clients to log in, as `root` or as a user from `spec.security.auth.users`.
    create: true
    # -- Password of `root`, stored in the Secret `<name>` under `etcd-root-password`. If empty, it is [generated](#the-root-password).
    rootPassword: ""
    # -- Existing Secret with the password of `root`.
    existingSecret: ""
    # -- Key of the password in that Secret.
    existingSecretPasswordKey: etcd-root-password
  client:
    # -- (bool) Require TLS from clients. Their certificate and the CA are in the Secret `<name>-client-tls`.
    # @default -- `false`; for existing data, it can [only turn TLS on](#rollbacks-and-omitted-values)
    secureTransport: null
    # -- (bool) With TLS, require a client certificate. Bitnami's default is `false`.
    # @default -- `true`; an `existingCluster` keeps its setting
    enableAuthentication: "true"
  peer:
    # -- (bool) Use mutual TLS between members.
    # @default -- `true`; an `existingCluster` keeps its setting
    secureTransport: null
  # -- `ttl` sets the lifetime of JWTs, such as `10m`. A change restarts the members.
  token: {}

persistence:
  # -- Store data on PVCs. If false, data is kept in memory and lost with the pods.
  enabled: true
  # -- Size of each member's volume.
  size: 8Gi
  # -- StorageClass. Defaults to `global.defaultStorageClass`, then to the default class. `global.storageClass` takes precedence.
  storageClass: ""
  # -- Labels of the PVCs.
  labels: {}
  # -- Annotations of the PVCs.
  annotations: {}

service:
  # -- Type of the client Service.
  type: ClusterIP
  # -- Port of the client Service, for parent charts that read it. It cannot be changed.
  port: 2379
  # -- Ports for parent charts that read them. They cannot be changed.
  ports: {client: "2379", peer: "2380", metrics: "2381"}
  # @ignored
  nodePorts: {}
  # @ignored
  headless: {}
  # -- Annotations of the client Service.
  annotations: {}

pdb:
  # -- Create a PodDisruptionBudget.
  create: true

# -- etcd's `auto-compaction-mode`: `periodic` or `revision`.
autoCompactionMode: ""
# -- etcd's `auto-compaction-retention`. If empty, the operator keeps one hour of history.
autoCompactionRetention: ""
# -- Environment variables of etcd. `ETCD_*` and `ETCD_CFG_*` variables become flags in `spec.config`, and need a literal value.
extraEnvVars: []

# -- Labels of all objects.
commonLabels: {}
# -- Labels of the pods.
podLabels: {}
# -- Annotations of the pods.
podAnnotations: {}
# -- Resource requests and limits of etcd.
resources: {}
# -- Node selector of the pods.
nodeSelector: {}
# -- Tolerations of the pods.
tolerations: []
# -- Affinity of the pods. By default, members prefer different nodes.
affinity: {}
# -- Topology spread constraints of the pods. By default, members prefer different zones.
topologySpreadConstraints: []
# -- Priority class of the pods.
priorityClassName: ""

# -- Any other field of the EtcdCluster, such as `backup`. It is merged over the values above.
spec: {}
# -- Fail if the operator's CRDs are not installed. Set to false to render the chart without a cluster.
requireOperator: true

# Parent charts read the values below. See "placeholders" in bitnami-values.yaml.

# -- Ports for parent charts that read them. They cannot be changed.
containerPorts: {client: "2379", peer: "2380", metrics: "2381"}
# @ignored
metrics: {}
# @ignored
networkPolicy: {}
# @ignored
startFromSnapshot: {}
# @ignored
disasterRecovery: {}
