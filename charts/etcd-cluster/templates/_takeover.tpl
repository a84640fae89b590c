{{/*
Adapts the spec and the annotations in a dict to a cluster that the release did not create. Each upgrade first undoes the previous one,
which leaves the base: the spec at the takeover, with the changes made outside Helm. It then applies the values that differ from those at
the takeover. The state is in an annotation of the cluster, so a failed upgrade or a rollback changes either both or neither.
*/}}
{{- define "etcd-cluster.takeOver" -}}
{{- $object := first . }}
{{- $root := last . }}
{{- $wanted := toJson $object.spec | fromJson }}
{{- /* Clients depend on the aliases and the password, and neither restarts a member, so they always apply. */}}
{{- $password := dict "security" (dict "auth" (pick $wanted.security.auth "rootSecret")) }}
{{- $_ := list (unset $wanted.services "aliases") (unset $wanted.security.auth "rootSecret") }}
{{- $_ := merge $object.annotations (dict "helm.sh/resource-policy" "keep" "argocd.argoproj.io/sync-options" "Prune=false,Delete=false") }}
{{- $_ := set $object.annotations "etcd-cluster/applied-values" (toJson $wanted) }}
{{- with $live := include "etcd-cluster.live" $root | fromJson }}
{{- $base := omit .spec "migration" | toJson | fromJson }}
{{- $_ := set $object "spec" $base }}
{{- with include "etcd-cluster.recordedValues" (list $object .metadata $root) }}
{{- $state := ternary "{}" (dig "annotations" "etcd-cluster/takeover" "{}" $live.metadata) $root.Release.IsInstall | fromJson }}
{{- if $state }}
{{- include "etcd-cluster.applyChanges" (list $base $state.spec $state.base true) }}
{{- include "etcd-cluster.omitAddedProtections" (list $base $state.spec $root) }}
{{- else }}
{{- $state = dict "values" (fromJson .) "spec" (mergeOverwrite $base $password | deepCopy) }}
{{- end }}
{{- $spec := deepCopy $base }}
{{- include "etcd-cluster.applyChanges" (list $spec $state.values (merge $wanted (pick $state.values "version")) false) }}
{{- /* The API server rejects an update that turns authentication off by omitting the mode. An unset mode also keeps authentication that was enabled with etcdctl. */}}
{{- $open := and (contains "QuorumServes" (toJson $live.status)) (not (contains "AuthNotManaged" (toJson $live.status))) }}
{{- if and (or (($live.spec.security).auth).mode $open) (eq $wanted.security.auth.mode "Disabled") }}
{{- $_ := merge $spec (dict "security" (dict "auth" (dict "mode" "Disabled"))) }}
{{- end }}
{{- $aliases := include "etcd-cluster.aliases" (list $root (dig "services" "aliases" list $base)) | fromJsonArray }}
{{- $_ := set $object "spec" (mergeOverwrite $spec $password (dict "services" (dict "aliases" $aliases)) $root.Values.spec) }}
{{- include "etcd-cluster.checkProtections" $ }}
{{- include "etcd-cluster.checkOwnership" (list $live.metadata (merge $state.spec (deepCopy $base)) $spec) }}
{{- $_ := set $object.annotations "etcd-cluster/takeover" (dict "values" $state.values "base" $base "spec" $spec | toJson) }}
{{- end }}
{{- end }}
{{- end }}

{{/* Applies the difference between the second and the third map to the first. If the last argument is true, scalars that were edited stay. */}}
{{- define "etcd-cluster.applyChanges" -}}
{{- $target := first . }}
{{- range $key := keys (index . 1) (index . 2) | uniq }}
{{- $old := get (index $ 1) $key }}
{{- $new := get (index $ 2) $key }}
{{- $live := get $target $key }}
{{- $dropped := not (hasKey (index $ 2) $key) }}
{{- /* The API server adds defaults to these objects, so they are removed as a whole. */}}
{{- $optional := `^(continuous|drill|encryption|store|s3|gcs|azure|source|compaction|defragmentation|window|notifications|signingKey|autoGrow|wal|.*Secret|.*Ref)$` }}
{{- if or (deepEqual $old $new) (and (last $) (hasKey (index $ 1) $key) (not (has (kindOf $live) (list "map" "slice"))) (not (deepEqual $old $live))) }}
{{- else if and (kindIs "map" $live) (not (and $dropped (or (regexMatch $optional $key) (kindIs "map" ($old).store)))) }}
{{- include "etcd-cluster.applyChanges" (list $live ($old | default dict) ($new | default dict) (last $)) }}
{{- if and $dropped (not $live) }}{{ $_ := unset $target $key }}{{ end }}
{{- else if $dropped }}{{ $_ := unset $target $key }}
{{- else }}{{ $_ := set $target $key $new }}
{{- end }}
{{- end }}
{{- end }}

{{/*
Removes the protections from a spec that the previous revision did not have, because they were added outside Helm. If a revision had them,
a rollback would end them. The arguments are the spec, the previous revision's spec and the root context.
*/}}
{{- define "etcd-cluster.omitAddedProtections" -}}
{{- $previous := index . 1 }}
{{- range (last .).Files.Get "protections.yaml" | fromYamlArray }}
{{- /* The field stays with a store or a load balancer that was added too. */}}
{{- $hasNewParent := and (include "etcd-cluster.protectionState" (list (first $) .)) (not (include "etcd-cluster.protectionState" (list $previous .))) }}
{{- if not (or .switch $hasNewParent (include "etcd-cluster.fieldAt" (list $previous .field))) }}
{{- $parent := first $ }}
{{- range splitList "." .field | initial }}{{ $parent = get $parent . | default dict }}{{ end }}
{{- $_ := unset $parent (splitList "." .field | last) }}
{{- end }}
{{- end }}
{{- end }}
