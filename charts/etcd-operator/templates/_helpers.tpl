{{/* The chart's name, as a label value. */}}
{{- define "etcd-operator.name" -}}
{{- default .Chart.Name .Values.nameOverride | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The prefix of every object's name. 50 characters leave room for the suffixes. */}}
{{- define "etcd-operator.fullname" -}}
{{- if .Values.fullnameOverride }}
{{- .Values.fullnameOverride | trunc 50 | trimSuffix "-" }}
{{- else }}
{{- $name := include "etcd-operator.name" . }}
{{- if contains $name .Release.Name }}
{{- .Release.Name | trunc 50 | trimSuffix "-" }}
{{- else }}
{{- printf "%s-%s" .Release.Name $name | trunc 50 | trimSuffix "-" }}
{{- end }}
{{- end }}
{{- end }}

{{/* The name of what has no namespace: releases of the same name may live in several namespaces. */}}
{{- define "etcd-operator.clusterName" -}}
{{- if .Values.watchNamespaces }}
{{- printf "%s-%s" .Release.Namespace (include "etcd-operator.fullname" .) }}
{{- else }}
{{- include "etcd-operator.fullname" . }}
{{- end }}
{{- end }}

{{- define "etcd-operator.serviceAccountName" -}}
{{- if .Values.serviceAccount.create }}
{{- default (include "etcd-operator.fullname" .) .Values.serviceAccount.name }}
{{- else }}
{{- required "serviceAccount.name is needed when serviceAccount.create is false: name the ServiceAccount to run as" .Values.serviceAccount.name }}
{{- end }}
{{- end }}

{{- define "etcd-operator.selectorLabels" -}}
app.kubernetes.io/name: {{ include "etcd-operator.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/component: manager
{{- end }}

{{/* The labels of an object: the chart's own, further ones that are given with the context, and those of all objects. Each stands there once, with the first
value that it has: Flux refuses YAML that says a key twice, and a Deployment pods that its selector does not find. */}}
{{- define "etcd-operator.labelsWith" -}}
{{- $own := fromYaml (include "etcd-operator.ownLabels" (first .)) }}
{{- toYaml (merge $own (default dict (last .)) (default dict (first .).Values.commonLabels)) }}
{{- end }}

{{- define "etcd-operator.labels" -}}
{{- include "etcd-operator.labelsWith" (list . dict) }}
{{- end }}

{{- define "etcd-operator.ownLabels" -}}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-" }}
{{ include "etcd-operator.selectorLabels" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/part-of: etcd-k8s-operator
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* The label "job" of the operator's metrics. */}}
{{- define "etcd-operator.job" -}}
{{- default "operator-metrics" .Values.metrics.serviceMonitor.job }}
{{- end }}

{{/* The registry of all images; empty if each comes from its own. */}}
{{- define "etcd-operator.imageRegistry" -}}
{{- default (get (default dict .Values.global) "imageRegistry") .Values.imageRegistry | trimSuffix "/" }}
{{- end }}

{{/* The operator's repository, in that registry if there is one. The first part of a name is a registry if it could be a host. What other charts say for all
of theirs takes the place of ghcr.io only: whoever names another registry here means that. */}}
{{- define "etcd-operator.repository" -}}
{{- $registry := include "etcd-operator.imageRegistry" . }}
{{- if and (empty .Values.imageRegistry) (regexMatch "^([^/]*[.:][^/]*|localhost)/" .Values.image.repository) (not (hasPrefix "ghcr.io/" .Values.image.repository)) }}
{{- $registry = "" }}
{{- end }}
{{- $path := regexReplaceAll "^([^/]*[.:][^/]*|localhost)/" .Values.image.repository "" }}
{{- ternary .Values.image.repository (printf "%s/%s" $registry $path) (empty $registry) }}
{{- end }}

{{/* The Secrets to pull images with. Charts that include this one write theirs as names, or as objects with a name. */}}
{{- define "etcd-operator.imagePullSecrets" -}}
{{- $all := default list .Values.imagePullSecrets }}
{{- range default list (get (default dict .Values.global) "imagePullSecrets") }}
{{- if kindIs "string" . }}
{{- $all = append $all (dict "name" .) }}
{{- else }}
{{- $all = append $all . }}
{{- end }}
{{- end }}
{{- with uniq $all }}
{{- toYaml . }}
{{- end }}
{{- end }}

{{- define "etcd-operator.image" -}}
{{- if .Values.image.digest }}
{{- printf "%s@%s" (include "etcd-operator.repository" .) .Values.image.digest }}
{{- else }}
{{- printf "%s:%s" (include "etcd-operator.repository" .) (default .Chart.AppVersion .Values.image.tag) }}
{{- end }}
{{- end }}

{{/* What keeps admission to the namespaces that the operator watches; empty if these are all. */}}
{{- define "etcd-operator.watched" -}}
{{- with .Values.watchNamespaces -}}
namespaceSelector:
  matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: In
      values:
        {{- toYaml . | nindent 8 }}
{{- end }}
{{- end }}

{{/* What the operator may do in each namespace that it watches. */}}
{{- define "etcd-operator.namespaceRules" -}}
# Read the spec; record which restore or mirror is using a cluster; create and delete the clusters of drills.
- apiGroups: [etcd.etcd.io]
  resources: [etcdclusters]
  verbs: [get, list, watch, create, patch, delete]
# Update the status of these objects.
- apiGroups: [etcd.etcd.io]
  resources: [etcdclusters/status, etcdbackups/status, etcdrestores/status]
  verbs: [patch]
# Set owner references to an EtcdCluster, where the API server requires this permission (OpenShift).
- apiGroups: [etcd.etcd.io]
  resources: [etcdclusters/finalizers]
  verbs: [update]
# Create scheduled, safety and import backups; delete expired ones; set the finalizer.
- apiGroups: [etcd.etcd.io]
  resources: [etcdbackups]
  verbs: [get, list, watch, create, patch, delete]
# Bootstrap a cluster from a backup, and start again if spec.bootstrap is corrected; set the finalizer.
- apiGroups: [etcd.etcd.io]
  resources: [etcdrestores]
  verbs: [get, list, watch, create, patch, delete]
# Run each member in a StatefulSet of its own; scale down the source of a migration.
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list, watch, create, patch, delete]
# Run the agents that archive or mirror.
- apiGroups: [apps]
  resources: [deployments]
  verbs: [get, list, watch, create, patch, delete]
# Run the agents that back up and restore.
- apiGroups: [batch]
  resources: [jobs]
  verbs: [list, watch, create, delete]
# Read the members' state; mark a member's pod so that it never starts on an empty volume; restart a member that is down or the only one; check in a dry run that its next pod would be admitted.
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch, create, patch, delete]
# Check that the next pods fit into the quotas once the old ones have stopped.
- apiGroups: [""]
  resources: [resourcequotas]
  verbs: [list]
# Restart one of several members, if the PDB allows it.
- apiGroups: [""]
  resources: [pods/eviction]
  verbs: [create]
# Change CPU and memory without a restart.
- apiGroups: [""]
  resources: [pods/resize]
  verbs: [patch]
# Delete a member's previous data after a restore, without mounting its volume a second time.
- apiGroups: [""]
  resources: [pods/ephemeralcontainers]
  verbs: [patch]
# Create PVCs for a restore; record which member a PVC belongs to; expand PVCs; delete the PVCs of removed members.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [get, list, watch, create, patch, delete]
# Create the client, peer and member Services; take over those of a migration's source.
- apiGroups: [""]
  resources: [services]
  verbs: [get, list, watch, create, patch, delete]
# Resolve the hostnames of spec.services.aliases.
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [get, list, create, patch, delete]
# Resolve these hostnames with kube-dns, which does not read EndpointSlices.
- apiGroups: [""]
  resources: [endpoints]
  verbs: [get, create, patch]
# Store the members' settings and trusted CAs.
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get, list, watch, create, patch, delete]
# Write certificates and passwords; read the Secrets that you name. The operator cannot list Secrets, and deletes none: OpenShift requires that permission to change the owner references of password Secrets.
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, create, update, delete]
# Protect the quorum during node drains.
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, watch, create, patch, delete]
# Restrict who may connect.
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [get, list, watch, create, patch, delete]
# Request certificates from cert-manager.
- apiGroups: [cert-manager.io]
  resources: [certificates]
  verbs: [get, list, create, patch, delete]
# Report why cert-manager does not issue a certificate.
- apiGroups: [cert-manager.io]
  resources: [certificaterequests]
  verbs: [get]
# See that a namespace is being deleted, in which no pod can start to remove a backup's data; on OpenShift, read its range of user IDs.
- apiGroups: [""]
  resources: [namespaces]
  verbs: [get]
# Report why Kubernetes does not create a pod or a volume: only events have the cause.
- apiGroups: [""]
  resources: [events]
  verbs: [list]
# Record events.
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create, patch]
{{- end }}

{{- define "etcd-operator.storageClassRules" -}}
# Check which StorageClasses exist, and whether they allow expansion.
- apiGroups: [storage.k8s.io]
  resources: [storageclasses]
  verbs: [get, list]
# See whether a member's node is gone, being drained or closed to its next pod, and how members are spread over nodes and zones.
- apiGroups: [""]
  resources: [nodes]
  verbs: [list, watch]
# See from which nodes a volume can be reached, and find the retained volumes of a cluster that is created again.
- apiGroups: [""]
  resources: [persistentvolumes]
  verbs: [get, list]
{{- end }}

{{/* The operator's ServiceAccount as the one subject of a binding. */}}
{{- define "etcd-operator.subjects" -}}
subjects:
  - kind: ServiceAccount
    name: {{ include "etcd-operator.serviceAccountName" . }}
    namespace: {{ .Release.Namespace }}
{{- end }}
