{{/* The value at a dotted path in a map, as JSON. It is empty if the value is unset or empty, but not if it is false or 0. */}}
{{- define "etcd-cluster.valueAt" -}}
{{- $json := include "etcd-cluster.fieldAt" . }}
{{- if not (has $json (list `""` "[]" "{}")) }}{{ $json }}{{ end }}
{{- end }}

{{/* The values that have no effect, separated by commas. A parent chart may keep its own settings among those of its sub-chart. */}}
{{- define "etcd-cluster.ignoredValues" -}}
{{- $table := .Files.Get "bitnami-values.yaml" | fromYaml }}
{{- $applied := $table.applied }}
{{- $groups := list "" }}
{{- range $applied }}{{ $groups = concat $groups (list (regexFind `^\w+\.` .) (regexFind `.*\.` .)) }}{{ end }}
{{- $ignored := list }}
{{- range $group := uniq $groups }}
{{- $values := $.Values }}
{{- range splitList "." $group | compact }}{{ $values = get $values . | default dict }}{{ end }}
{{- range $key, $value := $values }}
{{- $path := print $group $key }}
{{- $placeholder := and (hasKey $table.placeholders $path) (eq (toJson $value) (toJson (get $table.placeholders $path))) }}
{{- if not (or $placeholder (has $path $applied) (has (print $path ".") $groups)) }}{{ $ignored = append $ignored $path }}{{ end }}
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
{{- $name := include "etcd-cluster.name" $root }}
{{- $fullname := include "etcd-cluster.fullname" $root }}
{{- $prefix := include "etcd-cluster.prefix" $root }}
{{- $alias := lookup "v1" "Service" $root.Release.Namespace $fullname }}
{{- $tls := ($values.spec.security).tls | default dict }}
{{- $clientTLS := or $values.auth.client.secureTransport ($tls.client).mode (eq (include "etcd-cluster.valueAt" (list $values "client.secureTransport")) "true") }}
{{- /* A takeover with Helm 3 applies the value spec only in the next upgrade. */}}
{{- $wanted := mergeOverwrite (deepCopy $spec) (deepCopy $values.spec) }}
{{- $client := dig "security" "tls" "client" dict $wanted }}
{{- $features := dict
  "loadBalancer" (has "LoadBalancer" $types) "nodePorts" (without $types "ClusterIP")
  "otherAliasType" (and $values.existingCluster (not (has (first $types) (list (last $types) (dig "spec" "type" "" $alias)))))
  "networkPolicy" (ne (include "etcd-cluster.valueAt" (list $values "networkPolicy.enabled")) "false")
  "auth" $auth "anonymous" (not (or $auth (and (eq (toString $client.mode) "Required") (ne (toString $client.clientCertificates) "Disabled"))))
  "jwt" (and $auth (ne (toString ($spec.security.auth.tokens).type) "Simple"))
  "clientTLS" (and $clientTLS (ne (toString ($tls.client).mode) "Disabled"))
  "peerTLS" (and ($values.auth.peer).secureTransport (not $values.auth.peer.useAutoTLS) (ne (toString ($tls.peer).mode) "Disabled"))
  "exists" (or $values.existingCluster (include "etcd-cluster.live" $root | fromJson))
  "persistence" $values.persistence.enabled "presets" (not $values.affinity)
  "otherNamespace" (ne (toString $values.namespaceOverride) $root.Release.Namespace) }}
{{- /* Settings that a migrated Service already has. Moving its ports to another Service would disconnect its clients. */}}
{{- $current := dict }}
{{- range ($spec.services).aliases }}
{{- if eq .name $fullname }}
{{- $current = dict "service.port" .port "service.ports.client" .port }}
{{- range $key, $value := pick ($alias.spec | default dict) "loadBalancerIP" "loadBalancerClass" "loadBalancerSourceRanges" "externalTrafficPolicy" }}
{{- $_ := set $current (print "service." $key) $value }}
{{- end }}
{{- range ($alias.spec).ports }}{{ $_ := merge $current (dict "service.nodePorts.client" .nodePort "service.nodePorts.clientPort" .nodePort) }}{{ end }}
{{- end }}
{{- end }}
{{- /* These settings must not excuse a second, unrestricted load balancer. */}}
{{- if ne (last $types) "ClusterIP" }}{{ $current = pick $current "service.port" "service.ports.client" }}{{ end }}
{{- $migratedLoadBalancer := and $current (eq (last $types) "ClusterIP") (eq (dig "spec" "type" "" $alias) "LoadBalancer") }}
{{- $problems := list }}
{{- $edit := dict }}
{{- $objects := list }}
{{- range $row := ($root.Files.Get "bitnami-values.yaml" | fromYaml).rejected }}
{{- $explicit := include "etcd-cluster.valueAt" (list $values (toString .set)) | trimPrefix "false" }}
{{- $adopted := or .migrated (include "etcd-cluster.valueAt" (list (dict "spec" $spec) (toString .set)) | trimPrefix `"Disabled"` | trimPrefix "false") }}
{{- if and (dig (toString .with) true $features) (or .met (not (or $explicit (and $values.existingCluster $adopted)))) }}
{{- $allowed := list "" }}
{{- range .allowed }}{{ $allowed = append $allowed (toJson . | trimAll `"`) }}{{ end }}
{{- range $path := .values }}
{{- $json := include "etcd-cluster.valueAt" (list $values $path) }}
{{- if has (trimAll `"` $json) (append $allowed (get $current $path | toJson | trimAll `"`)) }}
{{- else if and $row.met (tpl $row.met (merge (dict "spec" $wanted "fullname" $fullname) $root) | trim) }}
{{- else if and $migratedLoadBalancer (has $path (list "service.loadBalancerSourceRanges" "service.externalTrafficPolicy")) }}
{{- /* The edit would create a second load balancer, and leave the one that clients use unchanged. */}}
{{- $patch := printf `{"spec":{%q:%s}}` (trimPrefix "service." $path) $json | replace "'" `\u0027` }}
{{- $command := printf "kubectl patch service %s --namespace %s --type merge --patch '%s'" $fullname $root.Release.Namespace $patch }}
{{- $problems = append $problems (printf "%s%s: the chart does not manage the migrated load balancer. First run: %s" $prefix $path $command) }}
{{- else }}
{{- $advice := printf "`%s`: %s instead. %s" $path ($row.advice | default (printf "set `%s`" $row.set)) ($row.note | default "") }}
{{- $advice = replace "MEMBERS" (printf "*.%s-peer.%s.svc.%s" $name $root.Release.Namespace ($values.clusterDomain | default "cluster.local")) $advice }}
{{- $problems = append $problems (regexReplaceAll "`(.*?)`" (trim $advice) (print $prefix "${1}")) }}
{{- $context := printf `{"value": %s}` $json | fromJson }}
{{- /* Bitnami's chart renders templates in these values, but this chart does not render them in spec. */}}
{{- if not (and (or $row.edit $row.set) (contains "{{" $json)) }}
{{- else if and (kindIs "slice" $context.value) (include "etcd-cluster.hasUnknownTemplate" $context.value) }}
{{- $problems = append $problems (print $prefix $path ": replace its templates with their final text, also in the edit.") }}
{{- else if kindIs "string" $context.value }}{{ $_ := set $context "value" (include "etcd-cluster.tpl" (list $root $context.value $path)) }}
{{- else }}{{ include "etcd-cluster.renderValue" (list $root $context "value") }}
{{- end }}
{{- range list $root (dict "path" $path "set" $row.set "spec" $spec "features" $features "name" $name "fullname" $fullname) }}
{{- range $key, $field := . }}{{ $_ := set $context $key $field }}{{ end }}
{{- end }}
{{- $changes := tpl ($row.edit | default "{{ if .set }}{{ .set }}: {{ toJson .value }}{{ end }}") $context | fromYaml }}
{{- $object := and $row.object (tpl $row.object $context | fromYaml) }}
{{- if include "etcd-cluster.mayHaveCredential" (list $changes $object) }}
{{- /* The value is not reset either, so the chart rejects it until the user has moved it. */}}
{{- $also := ternary (printf " together with %sservice.annotations" $prefix) "" (hasPrefix "service." $path) }}
{{- $problems = append $problems (printf "%s%s: move it yourself%s, then remove it. No edit is printed for it, because that may contain credentials." $prefix $path $also) }}
{{- else }}
{{- if not (hasKey $changes (toString $row.set)) }}
{{- $_ := set $edit $path (ternary list (last ($row.allowed | default (list ""))) (kindIs "slice" $context.value)) }}
{{- end }}
{{- range $key, $value := $changes }}{{ $_ := set $edit $key $value }}{{ end }}
{{- with $object }}
{{- $objects = append $objects (merge . (dict "metadata" (dict "namespace" $root.Release.Namespace)) | toYaml) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- with $problems }}
{{- $message := print "the etcd-cluster chart does not support these values. To keep a running cluster as it is, set them to \"\".\n- " (join "\n- " .) }}
{{- with uniq $objects }}{{ $message = print $message "\n\nCreate these objects with kubectl create --filename:\n\n" (join "\n---\n" .) }}{{ end }}
{{- include "etcd-cluster.reject" (list $root $edit $message) }}
{{- end }}
{{- if and (not (has (int $spec.size) (list 0 1 3 5 7 9))) (not $values.spec.size) }}
{{- include "etcd-cluster.reject" (list $root (dict "replicaCount" (include "etcd-cluster.advice.size" $spec.size | int))
  (printf "%sreplicaCount is %v, but spec.size must be 0, 1, 3, 5, 7 or 9" $prefix $values.replicaCount)) }}
{{- else if eq (toString ($spec.storage).storageClassName) "-" }}
{{- range list "persistence.storageClass" "global.storageClass" "global.defaultStorageClass" }}
{{- if eq (include "etcd-cluster.valueAt" (list $values .)) `"-"` }}{{ $_ := set $edit . "" }}{{ end }}
{{- end }}
{{- include "etcd-cluster.reject" (list $root $edit
  (printf "the StorageClass \"-\" is not supported: name one in %sspec.storage.storageClassName, or use the default with the edit. Other charts read global values too" $prefix)) }}
{{- end }}
{{- end }}
