{{/*
Fails for a label selector that was written for Bitnami's pods, and selects no member. The scheduler would ignore its rule.
The arguments are the root context and the rendered spec.
*/}}
{{- define "etcd-cluster.checkSelectors" -}}
{{- $root := first . }}
{{- $spec := last . }}
{{- $pod := dig "podTemplate" "spec" dict $spec }}
{{- $name := include "etcd-cluster.name" $root }}
{{- $added := merge dict (dig "podTemplate" "metadata" "labels" dict $spec) ($spec.commonLabels | default dict) }}
{{- $members := merge (dict "etcd.etcd.io/cluster" $name "etcd.etcd.io/member" "any" "app.kubernetes.io/name" "etcd-member" "app.kubernetes.io/instance" $name) $added }}
{{- $bitnami := merge (dict "app.kubernetes.io/name" ($root.Values.nameOverride | default "etcd") "app.kubernetes.io/instance" $root.Release.Name) $added }}
{{- $terms := list }}
{{- range omit ($pod.affinity | default dict) "nodeAffinity" }}{{ range . }}{{ range . }}{{ $terms = append $terms (.podAffinityTerm | default .) }}{{ end }}{{ end }}{{ end }}
{{- range $value, $rules := dict "affinity" $terms "topologySpreadConstraints" $pod.topologySpreadConstraints }}
{{- range $rules }}
{{- if and (get $root.Values $value) .labelSelector (not (without (.namespaces | default list) $root.Release.Namespace)) (include "etcd-cluster.misses" (list .labelSelector $members)) }}
{{- $text := toJson .labelSelector }}
{{- if or (not (include "etcd-cluster.misses" (list .labelSelector $bitnami))) (and (contains "etcd" $text) (not (contains "etcd.etcd.io/" $text))) }}
{{- fail (printf "%s has the labelSelector %s, which selects no member: use {matchLabels: {etcd.etcd.io/cluster: %s}} instead, which restarts running members. To keep the rule as it is, move the value to spec.podTemplate.spec.%s" $value $text $name $value) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* Not empty if a label selector does not match some labels. */}}
{{- define "etcd-cluster.misses" -}}
{{- $labels := last . }}
{{- range $key, $value := (first .).matchLabels }}{{ if ne (get $labels $key) (toString $value) }}true{{ end }}{{ end }}
{{- range (first .).matchExpressions }}
{{- $found := and (hasKey $labels .key) (or (not .values) (has (get $labels .key) .values)) }}
{{- if ne $found (has .operator (list "In" "Exists")) }}true{{ end }}
{{- end }}
{{- end }}
