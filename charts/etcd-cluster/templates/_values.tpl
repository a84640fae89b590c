{{/* The value at a dotted path in a map, as JSON. It is empty if the value is unset or empty, but not if it is false or 0. */}}
{{- define "etcd-cluster.valueAt" -}}
{{- $value := first . }}
{{- range splitList "." (last .) }}{{ $value = get (ternary $value dict (kindIs "map" $value)) . }}{{ end }}
{{- if not (has (toJson $value) (list "null" `""` "[]" "{}")) }}{{ toJson $value }}{{ end }}
{{- end }}

{{/* The values that have no effect, separated by commas. A parent chart may keep its own settings among those of its sub-chart. */}}
{{- define "etcd-cluster.ignoredValues" -}}
{{- $applied := (.Files.Get "bitnami-values.yaml" | fromYaml).applied }}
{{- $groups := list "" }}
{{- range $applied }}{{ $groups = concat $groups (list (regexFind `^\w+\.` .) (regexFind `.*\.` .)) }}{{ end }}
{{- $ignored := list }}
{{- range $group := uniq $groups }}
{{- $values := $.Values }}
{{- range splitList "." $group | compact }}{{ $values = get $values . | default dict }}{{ end }}
{{- range $key, $_ := $values }}
{{- $path := print $group $key }}
{{- if not (or (has $path $applied) (has (print $path ".") $groups)) }}{{ $ignored = append $ignored $path }}{{ end }}
{{- end }}
{{- end }}
{{- join ", " $ignored }}
{{- end }}

{{/*
Fails for the rejected values in bitnami-values.yaml. Ignoring them would give a cluster that only looks right, and applying them
would change the running clusters of earlier releases. The arguments are the root context and the rendered spec.
*/}}
{{- define "etcd-cluster.checkValues" -}}
{{- $root := first . }}
{{- $spec := last . }}
{{- $values := toJson $root.Values | fromJson }}
{{- $types := list $values.service.type (dig "services" "client" "type" "ClusterIP" $spec) }}
{{- $auth := eq (dig "security" "auth" "mode" "" $spec) "Enabled" }}
{{- $alias := lookup "v1" "Service" $root.Release.Namespace (include "etcd-cluster.fullname" $root) }}
{{- $features := dict
  "loadBalancer" (has "LoadBalancer" $types) "nodePorts" (without $types "ClusterIP")
  "otherAliasType" (and $values.existingCluster (not (has (first $types) (list (last $types) (dig "spec" "type" "" $alias)))))
  "networkPolicy" (ne (include "etcd-cluster.valueAt" (list $values "networkPolicy.enabled")) "false")
  "auth" $auth "anonymous" (not (or $auth (and $values.auth.client.secureTransport $values.auth.client.enableAuthentication)))
  "peerTLS" ($values.auth.peer).secureTransport "persistence" $values.persistence.enabled "presets" (not $values.affinity)
  "otherNamespace" (ne (toString $values.namespaceOverride) $root.Release.Namespace) }}
{{- $problems := list }}
{{- range $row := ($root.Files.Get "bitnami-values.yaml" | fromYaml).rejected }}
{{- $explicit := include "etcd-cluster.valueAt" (list $values (toString .set)) | trimPrefix "false" }}
{{- $adopted := or .migrated (include "etcd-cluster.valueAt" (list (dict "spec" $spec) (toString .set)) | trimPrefix `"Disabled"` | trimPrefix "false") }}
{{- if and (dig (toString .with) true $features) (not $explicit) (not (and $values.existingCluster $adopted)) }}
{{- $allowed := list "" }}
{{- range .allowed }}{{ $allowed = append $allowed (toJson . | trimAll `"`) }}{{ end }}
{{- range .values }}
{{- if not (has (include "etcd-cluster.valueAt" (list $values .) | trimAll `"`) $allowed) }}
{{- $problems = append $problems (printf "%s: %s instead" . ($row.advice | default (print "set " $row.set))) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- with $problems }}
{{- fail (printf "the etcd-cluster chart does not support these values. To keep a running cluster as it is, set them to \"\".\n- %s" (join "\n- " . | replace "NAME" (include "etcd-cluster.name" $root))) }}
{{- end }}
{{- if and (not (has (int $spec.size) (list 0 1 3 5 7 9))) (not $values.spec.size) }}
{{- fail (printf "replicaCount is %v, but spec.size must be 0, 1, 3, 5, 7 or 9" $values.replicaCount) }}
{{- else if eq (toString ($spec.storage).storageClassName) "-" }}
{{- fail "persistence.storageClass or global.storageClass is \"-\": name a StorageClass, or remove the value to use the default" }}
{{- end }}
{{- end }}

{{/* Fails for an etcd flag that the API server would reject. The arguments are the root context, the user's name for it, the flag and its value. */}}
{{- define "etcd-cluster.checkFlag" -}}
{{- $pattern := get ((first .).Files.Get "etcd-flags.yaml" | fromYaml) (index . 2) }}
{{- if not $pattern }}
{{- fail (printf "%s is not an etcd flag that can be set: remove it. The operator manages names, addresses, TLS, tokens and logging" (index . 1)) }}
{{- else if not (regexMatch $pattern (include "etcd-cluster.string" (last .))) }}
{{- fail (printf "%s is %s, but must match %s" (index . 1) (toJson (last .)) $pattern) }}
{{- end }}
{{- end }}
