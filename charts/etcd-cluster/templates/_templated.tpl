{{/* Renders the templates in a copy of the values, as Bitnami's chart does. The arguments are the root context and that copy. */}}
{{- define "etcd-cluster.renderValues" -}}
{{- $root := first . }}
{{- $values := last . }}
{{- range list "commonLabels" "podLabels" "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" }}
{{- include "etcd-cluster.renderValue" (list $root $values .) }}
{{- end }}
{{- include "etcd-cluster.renderValue" (list $root $values.persistence "labels") }}
{{- $_ := set $values.auth.rbac "existingSecret" (tpl ($values.auth.rbac.existingSecret | default "" | toString) $root) }}
{{- /* Kubernetes accepts any text in these, so a running cluster may have the template itself. Templates of other tools stay as they are. */}}
{{- range list
  (list $values "podAnnotations" "" "podTemplate.metadata.annotations") (list $values "extraEnvVars" "" "podTemplate.spec.env and spec.config")
  (list $values.service "annotations" "service." (and (not $values.existingCluster) "services.client.annotations"))
  (list $values.persistence "annotations" "persistence." (and $values.persistence.enabled "storage.annotations")) }}
{{- $value := get (first .) (index . 1) }}
{{- $pattern := `\{\{[^}]*(\.Values|\.Release|\.Chart|include |template )[^}]*}}` }}
{{- $template := regexFind $pattern (toJson $value) }}
{{- if kindIs "string" $value }}
{{- include "etcd-cluster.renderValue" (list $root (first .) (index . 1)) }}
{{- else if and $template (last .) }}
{{- $live := lookup "etcd.etcd.io/v1alpha1" "EtcdCluster" $root.Release.Namespace (include "etcd-cluster.name" $root) }}
{{- if not (or $live (lookup "v1" "PersistentVolumeClaim" $root.Release.Namespace "")) }}
{{- $prefix := include "etcd-cluster.prefix" $root }}
{{- $path := print (index . 2) (index . 1) }}
{{- /* Only entries that consist of the release's names are printed. Any other text, before or after rendering, may be a credential. */}}
{{- $onlyNames := `^([-./:]|\{\{[- ]*(\$?\.(Release|Chart)\.\w+|(include|template) "common\.names\.(fullname|name)" [.$])[- ]*}})+$` }}
{{- $names := list }}
{{- $entries := dict }}
{{- range $key, $entry := $value }}
{{- if regexMatch $pattern (toJson (list $key $entry)) }}
{{- $names = append $names (ternary (dig "name" $key (ternary $entry dict (kindIs "map" $entry))) $key (kindIs "slice" $value)) }}
{{- if and (kindIs "map" $value) (regexMatch $onlyNames (toString $entry)) }}{{ $_ := set $entries $key (tpl $entry $root) }}{{ end }}
{{- end }}
{{- end }}
{{- include "etcd-cluster.reject" (list $root (ternary dict (dict $path $entries) (empty $entries)) (printf "%s%s has a template in %s, and the chart cannot tell whether rendering it would change a running cluster: replace it with the final text, which restarts running members if it changes their pods. To change nothing, remove that entry and copy spec.%s from the EtcdCluster into %sspec in the values" $prefix $path (join " and " $names) (last .) $prefix)) }}
{{- else if not (contains $template (toJson $live.spec)) }}
{{- include "etcd-cluster.renderValue" (list $root (first .) (index . 1)) }}
{{- end }}
{{- end }}
{{- end }}
{{- /* The CRD accepts a fraction only as a string. */}}
{{- range $quantities := pick ($values.resources | default dict) "limits" "requests" }}
{{- range $name, $quantity := $quantities }}
{{- if contains "." (toJson $quantity) }}{{ $_ := set $quantities $name (toString $quantity) }}{{ end }}
{{- end }}
{{- end }}
{{- end }}

{{/* Renders a map or a list, which may also be given as YAML in a string. The arguments are the root context, a map and the key in it. */}}
{{- define "etcd-cluster.renderValue" -}}
{{- $value := get (index . 1) (last .) }}
{{- if or (kindIs "string" $value) (contains "{{" (toJson $value)) }}
{{- $parsed := print "value:" (include "etcd-cluster.tpl" (list (first .) (ternary $value (toYaml $value) (kindIs "string" $value)) (last .)) | nindent 2) | fromYaml }}
{{- if or $parsed.Error (kindIs "string" $parsed.value) }}{{ fail (printf "%s%s must be a map or a list, or its YAML%s" (include "etcd-cluster.prefix" (first .)) (last .) (ternary "" ": check its indentation and quotes" (empty $parsed.Error))) }}{{ end }}
{{- $_ := set (index . 1) (last .) $parsed.value }}
{{- end }}
{{- end }}
