{{/* The Secret and key that the values name as the source of the root password, as JSON. It is {} if they name none. */}}
{{- define "etcd-cluster.passwordSource" -}}
{{- $rbac := .Values.auth.rbac }}
{{- $source := dict }}
{{- if $rbac.existingSecret }}
{{- $name := toString $rbac.existingSecret }}
{{- if contains "{{" $name }}{{ $name = tpl $name . }}{{ end }}
{{- $source = dict "name" $name "key" ($rbac.existingSecretPasswordKey | default "etcd-root-password") }}
{{- else if or $rbac.rootPassword (include "etcd-cluster.uncopiedPassword" .) }}
{{- $source = dict "name" (include "etcd-cluster.fullname" .) "key" "etcd-root-password" }}
{{- end }}
{{- mergeOverwrite $source ((((.Values.spec).security).auth).rootSecret | default dict) | toJson }}
{{- end }}

{{/*
The Secret and key from which parent charts read the root password, as JSON. Without a source in the values, that is the chart's Secret,
or the one that an existingCluster has. A parent chart may pass a context that has only Values, Chart and Release.
*/}}
{{- define "etcd-cluster.rootSecret" -}}
{{- $secret := dict "name" (include "etcd-cluster.fullname" .) "key" "etcd-root-password" }}
{{- if .Values.existingCluster }}
{{- $secret = include "etcd-cluster.live" . | fromJson | dig "spec" "security" "auth" "rootSecret" (dict "name" (print .Values.existingCluster "-root")) }}
{{- end }}
{{- include "etcd-cluster.passwordSource" . | fromJson | default $secret | toJson }}
{{- end }}

{{/* Not empty if the release has the Secret <name>. */}}
{{- define "etcd-cluster.hasSecret" -}}
{{- $rbac := .Values.auth.rbac }}
{{- $own := dict "name" (include "etcd-cluster.fullname" .) "key" "etcd-root-password" | toJson }}
{{- $isCopy := and (not .Values.existingCluster) (eq (include "etcd-cluster.rootSecret" .) $own) }}
{{- if and (include "etcd-cluster.auth" .) (not $rbac.existingSecret) (or $rbac.rootPassword $isCopy) }}true{{ end }}
{{- end }}

{{/* Not empty if <name>-root exists and belongs to the operator. */}}
{{- define "etcd-cluster.hasOperatorSecret" -}}
{{- $name := include "etcd-cluster.name" . }}
{{- if lookup "v1" "Secret" .Release.Namespace (print $name "-root") | dig "metadata" "labels" "etcd.etcd.io/cluster" "" | eq $name }}true{{ end }}
{{- end }}

{{/*
The encoded password in the chart's Secret, if the operator has no copy of it, for example because <name>-root belongs to another
application, or if the cluster is paused and the operator would not put it back. The revision then has to repeat it, or Helm would remove it.
*/}}
{{- define "etcd-cluster.uncopiedPassword" -}}
{{- $isCopied := include "etcd-cluster.hasOperatorSecret" . }}
{{- $spec := (include "etcd-cluster.live" . | fromJson).spec }}
{{- $staysEmpty := and ($spec).paused (eq (toString (((($spec).security).auth).rootSecret).name) (include "etcd-cluster.fullname" .)) }}
{{- if not (or (and $isCopied (not $staysEmpty)) .Values.existingCluster (((.Values.spec).security).auth).rootSecret) }}
{{- lookup "v1" "Secret" .Release.Namespace (include "etcd-cluster.fullname" .) | dig "data" "etcd-root-password" "" }}
{{- end }}
{{- end }}

{{/*
Keeps a root password whose source the values omit, unless the operator has been copying it to <name>-root. It prints the entry for the list of
protections, if there is one. The arguments are the spec, the root context, the live cluster, its list, and the list on the PVCs.
*/}}
{{- define "etcd-cluster.checkRootSecret" -}}
{{- $field := "security.auth.rootSecret" }}
{{- $auth := dig "security" "auth" dict (first .) }}
{{- $root := index . 1 }}
{{- $live := index . 2 }}
{{- $named := dig "spec" "security" "auth" "rootSecret" dict $live }}
{{- $isCharts := eq (toString $named.name) (dig "metadata" "annotations" "etcd-cluster/generated-secret" "" $live) }}
{{- $default := print (include "etcd-cluster.name" $root) "-root" }}
{{- $prefix := include "etcd-cluster.prefix" $root }}
{{- if or $auth.rootSecret (ne (toString $auth.mode) "Enabled") $root.Values.existingCluster }}
{{- else if has $field (last .) }}
{{- fail (printf "the retained PVCs have a root password that is not in Secret %[1]s: set %[2]sauth.rbac.existingSecret or %[2]sauth.rbac.rootPassword" $default $prefix) }}
{{- else if and $named (not $isCharts) (include "etcd-cluster.mustKeep" (list (index . 3) $field)) }}
{{- $_ := set $auth "rootSecret" $named }}
{{- print "kept:" $field }}
{{- else if and (lookup "v1" "Secret" $root.Release.Namespace $default) (not (include "etcd-cluster.hasOperatorSecret" $root)) }}
{{- fail (printf "Secret %[1]s does not belong to the operator, so it cannot get a generated root password. To use the one in it, set %[2]sauth.rbac.existingSecret to %[1]s and %[2]sauth.rbac.existingSecretPasswordKey to its key. Otherwise set %[2]sauth.rbac.rootPassword"
  $default $prefix) }}
{{- end }}
{{- end }}
