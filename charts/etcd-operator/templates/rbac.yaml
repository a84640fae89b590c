{{- /* The operator's own permissions: no wildcards, nothing it does not use. */}}
{{- if .Values.rbac.create }}
{{- if .Values.watchNamespaces }}
{{- range $namespace := .Values.watchNamespaces }}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "etcd-operator.clusterName" $ }}
  namespace: {{ $namespace }}
  labels:
    {{- include "etcd-operator.labels" $ | nindent 4 }}
rules:
  {{- include "etcd-operator.namespaceRules" $ | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "etcd-operator.clusterName" $ }}
  namespace: {{ $namespace }}
  labels:
    {{- include "etcd-operator.labels" $ | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ include "etcd-operator.clusterName" $ }}
{{ include "etcd-operator.subjects" $ }}
---
{{- end }}
{{- end }}
{{- if or (not .Values.watchNamespaces) .Values.rbac.storageClasses }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "etcd-operator.clusterName" . }}
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
rules:
  {{- if not .Values.watchNamespaces }}
  {{- include "etcd-operator.namespaceRules" . | nindent 2 }}
  {{- end }}
  {{- include "etcd-operator.storageClassRules" . | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "etcd-operator.clusterName" . }}
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "etcd-operator.clusterName" . }}
{{ include "etcd-operator.subjects" . }}
---
{{- end }}
{{- if .Values.manager.leaderElection }}
{{- /* Operators in one namespace would share a lease, so that only one of them would ever work. Since this name is always the same, Helm refuses the second. */}}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: etcd-operator-leader-election
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
rules:
  # Leader election.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, update]
  # Record leader election events.
  - apiGroups: [""]
    resources: [events]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: etcd-operator-leader-election
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: etcd-operator-leader-election
{{ include "etcd-operator.subjects" . }}
{{- end }}
{{- end }}
