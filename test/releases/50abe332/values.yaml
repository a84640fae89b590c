# Default values of the etcd-operator chart. README.md lists them in a table.

# -- Overrides the chart name in object names.
nameOverride: ""
# -- Overrides the whole prefix of object names.
fullnameOverride: ""
# -- Labels added to every object. They do not override the chart's own labels.
commonLabels: {}

# -- Registry for all images: the operator's, and etcd's for every `EtcdCluster` that does not set its own. Images keep their paths,
# such as `etcd-development/etcd`. Defaults to `global.imageRegistry`; `global.imagePullSecrets` are added to those below.
imageRegistry: ""
image:
  # -- Repository of the operator image.
  repository: ghcr.io/etcd-k8s-operator/etcd-operator
  # -- Image tag. Defaults to the chart's appVersion.
  tag: ""
  # -- Image digest (sha256:...). Takes precedence over the tag.
  digest: ""
  # -- Image pull policy.
  pullPolicy: IfNotPresent
# -- Image pull Secrets, as a list of {name: ...}.
imagePullSecrets: []

# -- Number of operator pods. One is the leader; the others take over if it fails.
replicas: 1

crds:
  # -- Install and upgrade the CRDs with this release.
  install: true
  # -- Keep the CRDs, and therefore every EtcdCluster, when the release is uninstalled.
  keep: true

admissionPolicies:
  # -- Install the ValidatingAdmissionPolicies. They enforce spec.deletionProtection (also against namespace deletion), prevent replacing an EtcdCluster that
  # is mirroring, protect migrations from the old Helm release, reject a Service name that another cluster uses, and warn about misspelled annotations and etcd versions with known faults. They also limit the operator to writing its clusters' certificate and password Secrets, and to
  # creating and deleting only the EtcdClusters of drills.
  install: true
  # -- Require the permission to `create` `etcdclusters/restore` for an EtcdRestore that replaces a cluster's data. The ClusterRole `etcd-editor` has it.
  # Users who can only create EtcdRestores, as with `etcd-key-restorer`, can then only restore keys.
  restrictRestores: false

webhook:
  # -- Serve an admission webhook that reports problems at `kubectl apply` instead of later in conditions. It rejects impossible changes,
  # and warns about missing StorageClasses, Secrets and ConfigMaps. Clusters work the same without it.
  enabled: false
  # -- Webhook timeout in seconds. After a timeout, the change is accepted.
  timeoutSeconds: 5
  certManager:
    # -- Name of a cert-manager Certificate in the release namespace for <fullname>-webhook.<namespace>.svc. If empty, the operator
    # issues and renews the certificate itself.
    certificate: ""
    # -- Name of the Secret of that Certificate.
    secretName: ""

# -- Namespaces to watch, each with a Role. If empty, the operator watches all namespaces with a ClusterRole.
watchNamespaces: []

manager:
  # -- Enable leader election. Disable it only with one replica.
  leaderElection: true
  # -- Log level: info or debug.
  logLevel: info
  # -- Log format: json or console.
  logFormat: json
  # -- Kubernetes cluster domain, e.g. cluster.local. Detected if empty.
  clusterDomain: ""
  # -- Number of clusters that are reconciled concurrently.
  concurrentReconciles: 8
  # -- Number of clusters that may roll out a change at the same time; 0 means no limit. A failing rollout keeps its slot.
  maxConcurrentRollouts: 0
  # -- Number of backups that may run at the same time; 0 means no limit.
  maxConcurrentBackups: 0
  kubeAPI:
    # -- Sustained rate limit for Kubernetes API requests, per second.
    qps: 400
    # -- Burst limit for Kubernetes API requests.
    burst: 800
  # -- Additional arguments for the manager.
  extraArgs: []
  # -- Additional environment variables for the manager.
  extraEnv: []

rbac:
  # -- Create the operator's RBAC roles and bindings.
  create: true
  # -- With watchNamespaces, also create a ClusterRole to read StorageClasses, nodes and PersistentVolumes, which are
  # cluster-scoped. Without it, the operator does not replace members on lost nodes, and reports a missing StorageClass only as
  # a pending PVC.
  storageClasses: true
  # -- Create the ClusterRoles etcd-editor and etcd-viewer, aggregated to admin, edit and view.
  userRoles: true

serviceAccount:
  # -- Create the operator's ServiceAccount.
  create: true
  # -- Name of the ServiceAccount. Defaults to a name derived from the release.
  name: ""
  # -- Annotations of the ServiceAccount.
  annotations: {}

# -- Resource requests and limits of the operator. The memory limit is enough for 200 clusters and 10,000 EtcdBackups; see docs/production.md.
resources:
  requests:
    cpu: 50m
    memory: 64Mi
  limits:
    memory: 384Mi

# -- Pod security context. The default satisfies the "restricted" Pod Security Standard. On OpenShift, IDs of 65532 are omitted, so that it assigns its own.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  seccompProfile:
    type: RuntimeDefault
# -- Security context of the container.
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop:
      - ALL

# -- Annotations of the operator's pods.
podAnnotations: {}
# -- Labels of the operator's pods.
podLabels: {}
# -- Priority class of the operator's pods.
priorityClassName: ""
# -- Node selector of the operator's pods.
nodeSelector: {}
# -- Tolerations of the operator's pods.
tolerations: []
# -- Affinity of the operator's pods.
affinity: {}
# -- Topology spread constraints of the operator's pods. If empty, replicas prefer different nodes.
topologySpreadConstraints: []
# -- Seconds for the operator to finish its current step and release the leader lease.
terminationGracePeriodSeconds: 30

livenessProbe:
  # -- Seconds before the first liveness probe.
  initialDelaySeconds: 10
  # -- Seconds between liveness probes.
  periodSeconds: 20
  # -- Liveness probe timeout in seconds.
  timeoutSeconds: 5
readinessProbe:
  # -- Seconds before the first readiness probe.
  initialDelaySeconds: 1
  # -- Seconds between readiness probes.
  periodSeconds: 5
  # -- Readiness probe timeout in seconds.
  timeoutSeconds: 5

podDisruptionBudget:
  # -- Create a PodDisruptionBudget. Useful only with two or more replicas.
  enabled: false
  # -- Maximum number of unavailable operator pods.
  maxUnavailable: 1

metrics:
  service:
    # -- Create a Service for the metrics (plain HTTP).
    enabled: true
    # -- Port of the metrics Service.
    port: 8080
    # -- Annotations of the metrics Service.
    annotations: {}
  serviceMonitor:
    # -- Create a ServiceMonitor (requires the Prometheus Operator and the metrics Service).
    enabled: false
    # -- Labels that your Prometheus selects ServiceMonitors by.
    labels: {}
    # -- Scrape interval. Defaults to the global scrape interval.
    interval: ""
    # -- The "job" label of the operator's metrics. Defaults to operator-metrics, because third-party alerts treat every job with
    # "etcd" in its name as an etcd server.
    job: ""
  podMonitor:
    # -- Create PodMonitors for all members, archivers and mirrors (requires the Prometheus Operator).
    enabled: false
    # -- Labels that your Prometheus selects PodMonitors by.
    labels: {}
    # -- Scrape interval. Defaults to the global scrape interval.
    interval: ""
  prometheusRule:
    # -- Create a PrometheusRule with alerts for the operator and its clusters.
    enabled: false
    # -- Labels that your Prometheus selects rules by.
    labels: {}
    # -- Days without a verified scheduled backup after which EtcdBackupUnverified fires.
    unverifiedDays: 8
  dashboards:
    # -- Create ConfigMaps with dashboards for the Grafana sidecar.
    enabled: false
    # -- Labels that the sidecar selects ConfigMaps by.
    labels:
      grafana_dashboard: "1"
    # -- Annotations of the ConfigMaps, for example to set the Grafana folder.
    annotations: {}

networkPolicy:
  # -- Create a NetworkPolicy that allows ingress to the operator's pods only on the metrics and webhook ports.
  enabled: false
  # -- NetworkPolicy peers that may scrape the metrics. If empty, all sources are allowed.
  metricsFrom: []
  # -- NetworkPolicy peers that may call the webhook: the API servers, usually by ipBlock. If empty, all sources are allowed.
  webhookFrom: []
