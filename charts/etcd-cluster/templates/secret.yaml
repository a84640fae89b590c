{{- if include "etcd-cluster.hasSecret" . }}
{{- $given := .Values.auth.rbac.rootPassword }}
{{- $stored := dig "data" "etcd-root-password" "" (lookup "v1" "Secret" .Release.Namespace (include "etcd-cluster.fullname" .)) }}
{{- $name := include "etcd-cluster.name" . }}
{{- $secret := print (include "etcd-cluster.fullname" .) "-password" }}
{{- $edit := dict "auth.rbac.existingSecret" $secret "auth.rbac.existingSecretPasswordKey" "etcd-root-password" }}
{{- $advice := printf "set %sauth.rbac.rootPassword to it, or store it in Secret %s and use the edit" (include "etcd-cluster.prefix" .) $secret }}
{{- if and (not $given) (not $stored) (lookup "v1" "Secret" .Release.Namespace (printf "%s-operator-auth" $name)) }}
{{- include "etcd-cluster.reject" (list . $edit (printf "EtcdCluster %s has data with a root password that a generated one would replace: %s. If the data is gone, delete Secret %s-operator-auth" $name $advice $name)) }}
{{- else if and (not $given) (not $stored) (include "etcd-cluster.restoresData" .) }}
{{- include "etcd-cluster.reject" (list . $edit (print "the data from spec.bootstrap or spec.backup.initialData may have a root password that a generated one would replace: " $advice)) }}
{{- end }}
{{- $empty := include "etcd-cluster.operatorFillsSecret" . }}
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
    {{- if $empty }}
    # Argo CD then neither applies nor prunes this Secret, so a password that is already there stays.
    argocd.argoproj.io/hook: Skip
    {{- end }}
    # The PVCs outlive the release, and their data needs this password.
    helm.sh/resource-policy: keep
  {{- end }}
type: Opaque
{{- if not $empty }}
data:
  etcd-root-password: {{ ternary ($stored | default (randAlphaNum 32 | b64enc)) (include "etcd-cluster.string" $given | b64enc) (empty $given) | quote }}
{{- end }}
{{- end }}
