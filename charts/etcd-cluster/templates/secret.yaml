{{- if include "etcd-cluster.hasSecret" . }}
{{- $given := .Values.auth.rbac.rootPassword }}
{{- $uncopied := and (not $given) (include "etcd-cluster.uncopiedPassword" .) }}
{{- $password := $uncopied | default (include "etcd-cluster.string" ($given | default "") | b64enc) }}
{{- $stored := lookup "v1" "Secret" .Release.Namespace (include "etcd-cluster.fullname" .) | dig "data" "etcd-root-password" "" }}
{{- /* YAML reads 012345 as 5349, and yes as true. A release that already has the result keeps it. */}}
{{- if and (has (kindOf $given) (list "float64" "bool")) (ne $password $stored) }}
{{- fail (printf "%sauth.rbac.rootPassword is not a string, so YAML may have changed it: put it in quotes" (include "etcd-cluster.prefix" .)) }}
{{- end }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "etcd-cluster.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "etcd-cluster.labels" . | nindent 4 }}
  annotations:
    # Argo CD then deletes this Secret only after the EtcdCluster.
    argocd.argoproj.io/sync-wave: "-1"
    # If this is true, the operator copies the root password into this Secret.
    etcd-cluster/generated: {{ empty $given | quote }}
    {{- if or .Values.existingCluster (and $uncopied (not (include "etcd-cluster.hasOperatorSecret" .))) }}
    # The data outlives the release, and needs this password.
    helm.sh/resource-policy: keep
    {{- end }}
type: Opaque
{{- /* A parent's pods need the key, and the operator writes none while authentication is off. */}}
{{- if or $password (eq (toString ((.Values.spec.security).auth).mode) "Disabled") }}
data:
  etcd-root-password: {{ quote $password }}
{{- end }}
{{- end }}
