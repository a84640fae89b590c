{{- /* Each namespace has one operator. */}}
{{- range $namespace := .Values.watchNamespaces }}
# Helm refuses to install a second operator for the namespace, because this name is taken. Other operators read it and ignore the namespace.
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
