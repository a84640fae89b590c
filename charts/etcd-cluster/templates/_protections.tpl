{{/*
The API server rejects an update that omits a protection, and so it would reject a rollback to a revision from before that protection. With
lookup, the chart therefore states each protection that is off, and itself rejects values that omit one which is on. The arguments are
the dict with the spec and the annotations, and the root context.
*/}}
{{- define "etcd-cluster.stateProtections" -}}
{{- $object := first . }}
{{- $root := last . }}
{{- if include "etcd-cluster.hasLookup" $root }}
{{- $values := $root.Values }}
{{- $name := include "etcd-cluster.name" $root }}
{{- $prefix := include "etcd-cluster.prefix" $root }}
{{- $live := lookup "etcd.etcd.io/v1alpha1" "EtcdCluster" $root.Release.Namespace $name }}
{{- $policy := list "security.networkPolicy.mode" "Enabled" }}
{{- $problems := list }}
{{- /* Each entry has a field, its setting without the protection, and a field with the text that it must contain for the entry to apply. */}}
{{- range list
  (list "security.tls.client.mode" "Disabled" (list "security" "{"))
  (list "security.networkPolicy.mode" "Disabled" (list "security" "{"))
  (list "security.networkPolicy.clients" (list (dict "podSelector" dict)) $policy)
  (list "security.networkPolicy.metrics" (list (dict "podSelector" dict)) $policy)
  (list "backup.encryption" (dict "recipients" list) (list "backup" "{"))
  (list "backup.store.s3.serverSideEncryption" "" (list "backup.store.s3" "{"))
  (list "backup.secondary.store.s3.serverSideEncryption" "" (list "backup.secondary.store.s3" "{")) }}
{{- $field := first . }}
{{- $off := index . 1 }}
{{- $when := last . }}
{{- $isTLS := eq $field "security.tls.client.mode" }}
{{- $omitted := not (or (include "etcd-cluster.fieldAt" (list $values.spec $field)) (and $isTLS (kindIs "bool" $values.auth.client.secureTransport))) }}
{{- if and $omitted (contains (last $when) (include "etcd-cluster.fieldAt" (list $object.spec (first $when)))) }}
{{- $offText := toJson $off | trimAll "{}" }}
{{- $before := include "etcd-cluster.fieldAt" (list $live.spec $field) }}
{{- $after := include "etcd-cluster.fieldAt" (list $object.spec $field) }}
{{- $wasOn := and $before (not (contains $offText $before)) (contains (last $when) (include "etcd-cluster.fieldAt" (list $live.spec (first $when)))) }}
{{- if and $after (not (contains $offText $after)) }}
{{- else if and $wasOn (not $values.existingCluster) (include "etcd-cluster.isSetOutsideHelm" (list $live $field)) }}
{{- include "etcd-cluster.setField" (list $object.spec $field (print "[" $before "]" | fromJsonArray | first)) }}
{{- else if and $wasOn $isTLS }}
{{- $problems = append $problems (printf "%sauth.client.secureTransport: set it to true, or to false to turn client TLS off" $prefix) }}
{{- else if $wasOn }}
{{- $problems = append $problems (printf "%sspec.%s: set it to %s, or to %s to end that protection" $prefix $field $before (toJson $off)) }}
{{- else if $after }}
{{- else if ne $field "backup.encryption" }}
{{- include "etcd-cluster.setField" (list $object.spec $field $off) }}
{{- else if or $before (not (include "etcd-cluster.hadEncryptedBackups" (list $root $live))) }}
{{- /* The operator must not take this setting for the user's consent to store another cluster's encrypted data in plain text. */}}
{{- include "etcd-cluster.setField" (list $object.spec $field $off) }}
{{- $_ := set $object.annotations "etcd-cluster/encryption" "unset" }}
{{- end }}
{{- end }}
{{- end }}
{{- $auth := dig "security" "auth" dict $object.spec }}
{{- $secret := dig "spec" "security" "auth" "rootSecret" dict $live }}
{{- $default := print $name "-root" }}
{{- if ne (toString $auth.mode) "Enabled" }}
{{- else if not (or $values.existingCluster $values.auth.rbac.existingSecret $values.auth.rbac.rootPassword (($values.spec.security).auth).rootSecret
  (has $secret.name (list nil $default (include "etcd-cluster.fullname" $root))) (include "etcd-cluster.isSetOutsideHelm" (list $live "security.auth.rootSecret"))) }}
{{- $problems = append $problems (printf "%[1]sauth.rbac.existingSecret: set it to %[2]s and %[1]sauth.rbac.existingSecretPasswordKey to %[3]s, or set another password"
  $prefix $secret.name ($secret.key | default "password")) }}
{{- else if $auth.rootSecret }}
{{- else if and $secret (ne (dig "metadata" "annotations" "etcd-cluster/generated-secret" "" $live) $default) }}{{ $_ := set $auth "rootSecret" $secret }}
{{- else }}
{{- /* With the annotation, the operator still manages its default Secret. */}}
{{- $_ := list (set $auth "rootSecret" (dict "name" $default)) (set $object.annotations "etcd-cluster/generated-secret" $default) }}
{{- end }}
{{- with $problems }}
{{- fail (printf "these values omit a protection of EtcdCluster %s. Nothing was changed.\n- %s" $name (join "\n- " .)) }}
{{- end }}
{{- end }}
{{- end }}

{{/* The field at a dotted path in a map, as JSON. It is empty only if the field is unset. */}}
{{- define "etcd-cluster.fieldAt" -}}
{{- $value := first . }}
{{- range splitList "." (last .) }}{{ $value = pluck . (ternary $value dict (kindIs "map" $value)) | first }}{{ end }}
{{- if not (kindIs "invalid" $value) }}{{ toJson $value }}{{ end }}
{{- end }}

{{/* The arguments are a map, a dotted path in it, and the value to set there. */}}
{{- define "etcd-cluster.setField" -}}
{{- $map := first . }}
{{- $keys := splitList "." (index . 1) }}
{{- range initial $keys }}{{ $map = get (set $map . (get $map . | default dict)) . }}{{ end }}
{{- $_ := set $map (last $keys) (last .) }}
{{- end }}

{{/* Not empty if another field manager than Helm owns a field of a cluster's spec. The arguments are the cluster and the dotted path. */}}
{{- define "etcd-cluster.isSetOutsideHelm" -}}
{{- $path := print "f:spec.f:" (replace "." ".f:" (last .)) }}
{{- range dig "metadata" "managedFields" list (first .) }}
{{- if and (not (contains "helm" .manager)) (include "etcd-cluster.fieldAt" (list .fieldsV1 $path)) }}true{{ end }}
{{- end }}
{{- end }}

{{/*
Not empty if a cluster or its PVCs record encrypted backups. The operator then takes no backups until the user has set the encryption. The
arguments are the root context and the cluster, which may not exist.
*/}}
{{- define "etcd-cluster.hadEncryptedBackups" -}}
{{- if dig "status" "encryptsBackups" false (last .) }}true{{ end }}
{{- $name := include "etcd-cluster.name" (first .) }}
{{- range (lookup "v1" "PersistentVolumeClaim" (first .).Release.Namespace "").items }}
{{- if and (eq (dig "labels" "etcd.etcd.io/cluster" "" .metadata) $name) (contains "encryptsBackups" (toJson .metadata.annotations)) }}true{{ end }}
{{- end }}
{{- end }}
