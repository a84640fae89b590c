{{/* Renders the templates in a copy of the values, as Bitnami's chart does. The arguments are the root context and that copy. */}}
{{- define "etcd-cluster.renderValues" -}}
{{- $root := first . }}
{{- $values := last . }}
{{- range list "commonLabels" "podLabels" "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" }}
{{- include "etcd-cluster.renderValue" (list $root $values .) }}
{{- end }}
{{- include "etcd-cluster.renderValue" (list $root $values.persistence "labels") }}
{{- $_ := set $values.auth.rbac "existingSecret" (tpl ($values.auth.rbac.existingSecret | default "" | toString) $root) }}
{{- /* Kubernetes accepts any text in these, so templates of other tools stay as they are. The last item is whether the value is used. */}}
{{- range list (list $values "podAnnotations" true) (list $values "extraEnvVars" true)
  (list $values.service "annotations" (not $values.existingCluster)) (list $values.persistence "annotations" $values.persistence.enabled) }}
{{- $value := get (first .) (index . 1) }}
{{- if or (kindIs "string" $value) (and (last .) (regexMatch `\{\{[^}]*(\.Values|\.Release|\.Chart|include |template )[^}]*}}` (toJson $value))) }}
{{- include "etcd-cluster.renderValue" (list $root (first .) (index . 1)) }}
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
