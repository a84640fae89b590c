{{/*
Fails if spec.services.aliases would delete a Service that the chart or a migration added to a running cluster. Merging
the lists instead would change the releases that already set one. The arguments are the root context and the rendered spec.
*/}}
{{- define "etcd-cluster.checkAliases" -}}
{{- $root := first . }}
{{- $name := include "etcd-cluster.name" $root }}
{{- with and (hasKey ($root.Values.spec.services | default dict) "aliases") (include "etcd-cluster.live" $root | fromJson) }}
{{- /* The aliases of the previous revision, by their keys in managedFields. Helm does not remove any others. */}}
{{- $previous := dict }}
{{- $takeover := dig "annotations" "etcd-cluster/takeover" "{}" .metadata | fromJson | default (dict "base" .spec "spec" .spec) }}
{{- if $root.Values.existingCluster }}
{{- range ($takeover.spec.services).aliases }}{{ $_ := set $previous (include "etcd-cluster.itemKey" .) true }}{{ end }}
{{- else }}
{{- range .metadata.managedFields }}
{{- if hasPrefix "helm" .manager }}{{ $previous = merge $previous (dig "fieldsV1" "f:spec" "f:services" "f:aliases" dict .) }}{{ end }}
{{- end }}
{{- end }}
{{- $aliases := ((last $).services).aliases | default list }}
{{- $missing := dict }}
{{- range include "etcd-cluster.aliases" (list $root ($takeover.base.services).aliases) | fromJsonArray }}{{ $_ := set $missing .name . }}{{ end }}
{{- range $aliases }}{{ $_ := unset $missing .name }}{{ end }}
{{- $lost := list }}
{{- $patch := list }}
{{- range $i, $alias := (.spec.services).aliases }}
{{- if and (hasKey $missing .name) (hasKey $previous (include "etcd-cluster.itemKey" .)) }}
{{- $lost = append $lost .name }}
{{- $aliases = append $aliases (get $missing .name) }}
{{- $path := print "/spec/services/aliases/" $i }}
{{- $patch = concat (list (dict "op" "test" "path" (print $path "/name") "value" .name) (dict "op" "remove" "path" $path)) $patch }}
{{- end }}
{{- end }}
{{- if $lost }}
{{- $command := printf "kubectl patch etcdclusters.etcd.etcd.io %s --namespace %s --type json --patch '%s'" $name $root.Release.Namespace (toJson $patch) }}
{{- include "etcd-cluster.reject" (list $root (dict "spec.services.aliases" $aliases)
  (printf "%sspec.services.aliases would delete Service %s, which clients may use. The edit keeps it.\nTo delete it, first run: %s"
    (include "etcd-cluster.prefix" $root) (join " and " $lost) $command)) }}
{{- end }}
{{- end }}
{{- end }}
