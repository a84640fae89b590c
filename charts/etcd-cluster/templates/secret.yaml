{{- $rbac := .Values.auth.rbac }}
{{- if and $rbac.create $rbac.rootPassword (not $rbac.existingSecret) }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "etcd-cluster.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "etcd-cluster.labels" . | nindent 4 }}
type: Opaque
data:
  etcd-root-password: {{ include "etcd-cluster.string" $rbac.rootPassword | b64enc | quote }}
{{- end }}
