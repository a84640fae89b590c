{{- /* Each namespace has one operator. */}}
{{- range $namespace := .Values.watchNamespaces }}
# Kubernetes has one object of this name there, so Helm refuses to install a second operator for the namespace, also one of an earlier release.
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-operator
  namespace: {{ $namespace }}
  labels:
    {{- include "etcd-operator.labels" $ | nindent 4 }}
spec:
  holderIdentity: {{ $.Release.Namespace }}/{{ include "etcd-operator.fullname" $ }}
---
# All other operators read this and leave the namespace alone. They do not read the Lease, since Argo CD makes no Leases.
{{- /* Operators cache only ConfigMaps with the first label. The second keeps a copy out of another Kubernetes, where it would stop the operator that is there. */}}
{{- $labels := dict "etcd.etcd.io/cluster" "" "velero.io/exclude-from-backup" "true" }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: etcd-operator.etcd.etcd.io
  namespace: {{ $namespace }}
  labels:
    {{- include "etcd-operator.labelsWith" (list $ $labels) | nindent 4 }}
data:
  operatorNamespace: {{ $.Release.Namespace | quote }}
---
{{- end }}
