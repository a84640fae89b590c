{{/* The name of the client Service. Applications that embed Bitnami's chart expect <release>-etcd, or the release name if that contains etcd. */}}
{{- define "etcd-cluster.fullname" -}}
{{- $suffix := .Values.nameOverride | default "etcd" }}
{{- $derived := ternary .Release.Name (printf "%s-%s" .Release.Name $suffix) (contains $suffix .Release.Name) }}
{{- .Values.fullnameOverride | default $derived | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The name of the EtcdCluster, which can have at most 40 characters. */}}
{{- define "etcd-cluster.name" -}}
{{- $name := include "etcd-cluster.fullname" . }}
{{- ternary $name (printf "%s-%s" ($name | trunc 31 | trimSuffix "-") ($name | sha256sum | trunc 8)) (le (len $name) 40) }}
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
{{- toYaml (merge $own (include "etcd-cluster.strings" .Values.commonLabels | fromJson)) }}
{{- end }}
