{{/* The name of the client Service. Applications that embed Bitnami's chart expect <release>-etcd, or the release name if that contains etcd. */}}
{{- define "etcd-cluster.fullname" -}}
{{- $suffix := .Values.nameOverride | default "etcd" }}
{{- $derived := ternary .Release.Name (printf "%s-%s" .Release.Name $suffix) (contains $suffix .Release.Name) }}
{{- .Values.fullnameOverride | default $derived | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The name of the EtcdCluster, which can have at most 40 characters. */}}
{{- define "etcd-cluster.name" -}}
{{- $name := include "etcd-cluster.fullname" . }}
{{- $short := ternary $name (printf "%s-%s" ($name | trunc 31 | trimSuffix "-") ($name | sha256sum | trunc 8)) (le (len $name) 40) }}
{{- .Values.existingCluster | default $short }}
{{- end }}

{{/*
Parents of Bitnami's chart, such as APISIX, call this template of its library. Template names are global, so Bitnami's other charts in the same
release may get this definition: it has to work for any chart.
*/}}
{{- define "common.names.fullname" -}}
{{- $suffix := .Values.nameOverride | default (ternary "etcd" .Chart.Name (eq .Chart.Name "etcd-cluster")) }}
{{- $release := regexReplaceAll "[^a-z0-9-]+" (lower .Release.Name) "-" }}
{{- .Values.fullnameOverride | default (ternary $release (printf "%s-%s" $release $suffix) (contains $suffix $release)) | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* Not empty if clients must log in. */}}
{{- define "etcd-cluster.auth" -}}
{{- if or .Values.auth.rbac.create .Values.auth.rbac.enabled }}true{{ end }}
{{- end }}

{{/* The release's EtcdCluster as JSON. It is {} if that does not exist, or without lookup. A parent's context may lack Capabilities. */}}
{{- define "etcd-cluster.live" -}}
{{- if .Capabilities }}{{ include "etcd-cluster.checkOperator" . }}{{ end }}
{{- lookup "etcd.etcd.io/v1alpha1" "EtcdCluster" .Release.Namespace (include "etcd-cluster.name" .) | toJson }}
{{- end }}

{{/* The Services of Bitnami's chart that the EtcdCluster does not have anyway, as JSON. The arguments are the root context and the aliases to keep. */}}
{{- define "etcd-cluster.aliases" -}}
{{- with first . }}
{{- $fullname := include "etcd-cluster.fullname" . }}
{{- $aliases := dict }}
{{- if .Values.existingCluster }}
{{- $_ := set $aliases $fullname (dict "name" $fullname) }}
{{- range last $ }}
{{- $_ := set $aliases .name . }}
{{- end }}
{{- end }}
{{- $pods := list }}
{{- range until (int .Values.replicaCount) }}{{ $pods = append $pods (printf "%s-%d" $fullname .) }}{{ end }}
{{- /* OpenShift restricts the endpoints that the hostnames need. */}}
{{- if and $pods (le (len $fullname) 54) (or .Values.existingCluster (not (.Capabilities.APIVersions.Has "security.openshift.io/v1"))) }}
{{- $headless := printf "%s-headless" $fullname }}
{{- $_ := set $aliases $headless (dict "name" $headless "hostnames" (concat (dig $headless "hostnames" list $aliases) $pods | uniq)) }}
{{- end }}
{{- $sorted := list }}
{{- range $aliases }}{{ $sorted = append $sorted . }}{{ end }}
{{- toJson $sorted }}
{{- end }}
{{- end }}

{{/* A map as JSON, with all values as strings: YAML reads `version: 2` as a number. */}}
{{- define "etcd-cluster.strings" -}}
{{- $strings := dict }}
{{- range $key, $value := . }}
{{- $_ := set $strings $key (include "etcd-cluster.string" $value) }}
{{- end }}
{{- toJson $strings }}
{{- end }}

{{/* toString would print a large number with an exponent. */}}
{{- define "etcd-cluster.string" -}}
{{- if kindIs "string" . }}{{ . }}{{ else if not (kindIs "invalid" .) }}{{ toJson . }}{{ end }}
{{- end }}

{{/* Sets the entries of the second map in the first, except for the empty ones. */}}
{{- define "etcd-cluster.setUnlessEmpty" -}}
{{- $target := first . }}
{{- range $key, $value := last . }}
{{- if $value }}{{ $_ := set $target $key $value }}{{ end }}
{{- end }}
{{- end }}

{{- define "etcd-cluster.labels" -}}
{{- $own := dict "app.kubernetes.io/name" "etcd" "app.kubernetes.io/instance" .Release.Name "app.kubernetes.io/managed-by" .Release.Service }}
{{- $values := pick .Values "commonLabels" }}
{{- include "etcd-cluster.renderValue" (list . $values "commonLabels") }}
{{- toYaml (merge $own (include "etcd-cluster.strings" $values.commonLabels | fromJson)) }}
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
