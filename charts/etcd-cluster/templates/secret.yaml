{{- $rbac := .Values.auth.rbac }}
{{- $generated := include "etcd-cluster.generatesPassword" . }}
{{- if include "etcd-cluster.hasSecret" . }}
{{- $name := include "etcd-cluster.name" . }}
{{- $password := include "etcd-cluster.string" $rbac.rootPassword | b64enc }}
{{- $stored := lookup "v1" "Secret" .Release.Namespace (include "etcd-cluster.fullname" .) | dig "data" "etcd-root-password" "" }}
{{- $copies := lookup "v1" "Secret" .Release.Namespace (print $name "-root") | dig "data" dict }}
{{- $copy := get $copies "from-values" | default (get $copies "password") }}
{{- if $generated }}{{ $password = $stored | default $copy }}{{ end }}
{{- if and (not $password) (include "etcd-cluster.hasLookup" .) }}
{{- /* The operator does not replace the root password of existing data with one that has this prefix. */}}
{{- $hasData := or .Values.spec.bootstrap (eq (toString (.Values.spec.backup).initialData) "Latest")
  (lookup "v1" "Secret" .Release.Namespace (print $name "-operator-auth")) }}
{{- $password = print (ternary "" "provisional-" (empty $hasData)) (randAlphaNum 32) | b64enc }}
{{- end }}
{{- /* Without lookup, the chart would generate another password at each sync, so the operator does it once authentication is enabled. */}}
{{- $hasKey := or $password (eq (toString ((.Values.spec.security).auth).mode) "Disabled") }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "etcd-cluster.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "etcd-cluster.labels" . | nindent 4 }}
  annotations:
    {{- if $hasKey }}
    # Argo CD then deletes this Secret only after the EtcdCluster.
    argocd.argoproj.io/sync-wave: "-1"
    {{- else }}
    # Argo CD then neither applies nor prunes this Secret, so a password that is already there stays.
    argocd.argoproj.io/hook: Skip
    {{- end }}
    {{- if $generated }}
    etcd-cluster/generated: "true"
    {{- end }}
    {{- /* The operator's copy stays with the PVCs. Helm 3 cannot roll back to a revision whose Secret it has kept. */}}
    {{- if or .Values.existingCluster (and $generated $stored (ne $stored $copy)) }}
    # The data outlives the release, and needs this password.
    helm.sh/resource-policy: keep
    {{- end }}
type: Opaque
{{- if $hasKey }}
data:
  etcd-root-password: {{ quote $password }}
{{- end }}
{{- end }}
