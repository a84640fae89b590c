# Default values of the etcd-operator chart. README.md has them as a table.

# -- Replaces the chart's name in the names of the objects.
nameOverride: ""
# -- Replaces the whole prefix of the objects' names.
fullnameOverride: ""
# -- Labels added to every object. Those that the chart gives by itself stay as they are.
commonLabels: {}

# -- Registry that all images are pulled from: the operator's, and those of etcd for every `EtcdCluster` that names no other. It has them under the same paths,
# such as `etcd-development/etcd`. When empty, `global.imageRegistry` counts; `global.imagePullSecrets` are added to those below.
imageRegistry: ""
image:
  # -- Where the operator's image is pulled from.
  repository: ghcr.io/etcd-k8s-operator/etcd-operator
  # -- Tag of the image; the chart's appVersion when empty.
  tag: ""
  # -- Digest of the image (sha256:...). It takes precedence over the tag.
  digest: ""
  # -- When the image is pulled.
  pullPolicy: IfNotPresent
# -- Secrets to pull the image with, as a list of {name: ...}.
imagePullSecrets: []

# -- Pods of the operator. One works at a time; with two or more the others take over when it is lost.
replicas: 1

crds:
  # -- Install and upgrade the custom resource definitions with this release.
  install: true
  # -- Keep the definitions, and with them every EtcdCluster, when the release is uninstalled.
  keep: true

admissionPolicies:
  # -- Install the admission policies. They refuse to delete an EtcdCluster whose spec.deletionProtection is Enabled, or its namespace, and to replace one that
  # mirrors another etcd. They warn of misspelt annotations. They let the operator write no Secrets but certificates and passwords of EtcdClusters, and make and
  # delete no EtcdClusters but those of drills.
  install: true

webhook:
  # -- Serve an admission webhook, which says at `kubectl apply` what conditions would say later: it refuses what a cluster can never
  # become, and warns of StorageClasses, Secrets and ConfigMaps that do not exist. Clusters work the same without it.
  enabled: false
  # -- Seconds that the API server waits for it. If it does not answer, the change is accepted.
  timeoutSeconds: 5
  certManager:
    # -- A cert-manager Certificate in the release's namespace, for the name <fullname>-webhook.<namespace>.svc. When empty, the operator
    # makes and renews the certificate itself.
    certificate: ""
    # -- The Secret that this Certificate fills.
    secretName: ""

# -- Namespaces to watch. Empty means all of them, with a ClusterRole; otherwise a Role is made in each.
watchNamespaces: []

manager:
  # -- Elect a leader before working. Turn it off only with one replica.
  leaderElection: true
  # -- Least level that is logged: info or debug.
  logLevel: info
  # -- How logs are written: json or console.
  logFormat: json
  # -- Domain of the Kubernetes cluster, e.g. cluster.local. Detected when empty.
  clusterDomain: ""
  # -- Clusters that are worked on at the same time.
  concurrentReconciles: 8
  kubeAPI:
    # -- Requests per second to the Kubernetes API, sustained.
    qps: 400
    # -- Requests to the Kubernetes API in a burst.
    burst: 800
  # -- Further arguments of the manager.
  extraArgs: []
  # -- Further environment variables of the manager.
  extraEnv: []

rbac:
  # -- Create the roles that the operator works with.
  create: true
  # -- With watchNamespaces: also a small ClusterRole to read StorageClasses, nodes and PersistentVolumes, which have no
  # namespace. Without it, the operator does not replace members on lost nodes, and notices a missing StorageClass only by
  # a claim that stays pending.
  storageClasses: true
  # -- Create the ClusterRoles etcd-editor and etcd-viewer, aggregated to admin, edit and view.
  userRoles: true

serviceAccount:
  # -- Create the operator's ServiceAccount.
  create: true
  # -- Name of the ServiceAccount; derived from the release when empty.
  name: ""
  # -- Annotations of the ServiceAccount.
  annotations: {}

# -- Requests and limits of the operator.
resources:
  requests:
    cpu: 50m
    memory: 64Mi
  limits:
    memory: 256Mi

# -- Security context of the pod; the default satisfies the "restricted" pod security standard.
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
# -- Node labels that the operator's pods need.
nodeSelector: {}
# -- Taints that the operator's pods tolerate.
tolerations: []
# -- Affinity of the operator's pods.
affinity: {}
# -- Spread of the operator's pods. When empty, several replicas prefer different nodes.
topologySpreadConstraints: []
# -- Seconds the operator has to finish its step and to release its leadership.
terminationGracePeriodSeconds: 30

livenessProbe:
  # -- Seconds before the first liveness probe.
  initialDelaySeconds: 10
  # -- Seconds between liveness probes.
  periodSeconds: 20
  # -- Seconds a liveness probe may take.
  timeoutSeconds: 5
readinessProbe:
  # -- Seconds before the first readiness probe.
  initialDelaySeconds: 1
  # -- Seconds between readiness probes.
  periodSeconds: 5
  # -- Seconds a readiness probe may take.
  timeoutSeconds: 5

podDisruptionBudget:
  # -- Create a PodDisruptionBudget. Of use with two or more replicas only.
  enabled: false
  # -- Pods that may be disrupted at a time.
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
    # -- Create a ServiceMonitor (needs the Prometheus operator and the metrics Service).
    enabled: false
    # -- Labels by which your Prometheus selects ServiceMonitors.
    labels: {}
    # -- Time between scrapes; that of Prometheus when empty.
    interval: ""
    # -- The label "job" of the operator's metrics; operator-metrics when empty. Alerts that others have written take every job with
    # "etcd" in its name for an etcd.
    job: ""
  podMonitor:
    # -- Create PodMonitors for the members of all clusters, and for archivers and mirrors (needs the Prometheus operator).
    enabled: false
    # -- Labels that your Prometheus selects PodMonitors by.
    labels: {}
    # -- Time between scrapes; that of Prometheus when empty.
    interval: ""
  prometheusRule:
    # -- Create a PrometheusRule with alerts on the operator and its clusters.
    enabled: false
    # -- Labels that your Prometheus selects rules by.
    labels: {}
    # -- After how many days without a scheduled backup that was restored on trial the alert EtcdBackupUnverified fires.
    unverifiedDays: 8
  dashboards:
    # -- Create ConfigMaps with dashboards, which the sidecar of Grafana's chart loads.
    enabled: false
    # -- Labels that the sidecar selects ConfigMaps by.
    labels:
      grafana_dashboard: "1"
    # -- Annotations of the ConfigMaps, such as the one that names the sidecar's folder.
    annotations: {}

networkPolicy:
  # -- Restrict who may connect to the operator's pods: the metrics port, and that of the webhook, only.
  enabled: false
  # -- Peers that may read the metrics, as NetworkPolicy peers. Empty means everyone.
  metricsFrom: []
  # -- Peers that may ask the webhook, as NetworkPolicy peers: the API servers, usually by ipBlock. Empty means everyone.
  webhookFrom: []
