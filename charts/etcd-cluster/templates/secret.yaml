{{- if include "etcd-cluster.hasSecret" . }}
{{- $given := .Values.auth.rbac.rootPassword }}
{{- $stored := dig "data" "etcd-root-password" "" (lookup "v1" "Secret" .Release.Namespace (include "etcd-cluster.fullname" .)) }}
{{- $name := include "etcd-cluster.name" . }}
{{- if and (not $given) (not $stored) (lookup "v1" "Secret" .Release.Namespace (printf "%s-operator-auth" $name)) }}
{{- fail (printf "EtcdCluster %s has data with a root password that a generated one would replace: set auth.rbac.rootPassword or auth.rbac.existingSecret. If the data is gone, delete Secret %s-operator-auth" $name $name) }}
{{- else if and (not $given) (not $stored) (include "etcd-cluster.restoresData" .) }}
{{- fail "the data from spec.bootstrap or spec.backup.initialData may have a root password that a generated one would replace: set auth.rbac.rootPassword or auth.rbac.existingSecret" }}
{{- end }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "etcd-cluster.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "etcd-cluster.labels" . | nindent 4 }}
  {{- if or (not $given) .Values.existingCluster }}
  annotations:
    {{- if not $given }}
    etcd-cluster/generated: "true"
    {{- end }}
    # The PVCs outlive the release, and their data needs this password.
    helm.sh/resource-policy: keep
  {{- end }}
type: Opaque
data:
  etcd-root-password: {{ ternary ($stored | default (randAlphaNum 32 | b64enc)) (include "etcd-cluster.string" $given | b64enc) (empty $given) | quote }}
{{- end }}
