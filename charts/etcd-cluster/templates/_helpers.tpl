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

{{/*
The Secret and key with the root password, as JSON. If the values name none, a cluster that Helm can read keeps the Secret that it has, and
any other one gets the chart's Secret. A parent chart may pass a context that has only Values, Chart and Release.
*/}}
{{- define "etcd-cluster.rootSecret" -}}
{{- $rbac := .Values.auth.rbac }}
{{- $named := (((.Values.spec).security).auth).rootSecret | default dict }}
{{- $secret := dict "name" (include "etcd-cluster.fullname" .) "key" "etcd-root-password" }}
{{- if $rbac.existingSecret }}
{{- $name := toString $rbac.existingSecret }}
{{- if contains "{{" $name }}{{ $name = tpl $name . }}{{ end }}
{{- $secret = dict "name" $name "key" ($rbac.existingSecretPasswordKey | default $secret.key) }}
{{- else if not $rbac.rootPassword }}
{{- $live := lookup "etcd.etcd.io/v1alpha1" "EtcdCluster" .Release.Namespace (include "etcd-cluster.name" .) | dig "spec" "security" "auth" dict }}
{{- $default := dict "name" (printf "%s-root" (include "etcd-cluster.name" .)) }}
{{- if and $live.rootSecret (has $named.name (list nil $live.rootSecret.name)) }}{{ $secret = $live.rootSecret }}
{{- else if or .Values.existingCluster $named.name (eq (toString $live.mode) "Enabled") }}{{ $secret = $default }}
{{- end }}
{{- end }}
{{- mergeOverwrite $secret $named | toJson }}
{{- end }}

{{/* Not empty if the password in the chart's Secret is generated. */}}
{{- define "etcd-cluster.generatesPassword" -}}
{{- $rbac := .Values.auth.rbac }}
{{- if and (include "etcd-cluster.auth" .) (not (or $rbac.existingSecret $rbac.rootPassword .Values.existingCluster))
  (eq (include "etcd-cluster.rootSecret" .) (dict "name" (include "etcd-cluster.fullname" .) "key" "etcd-root-password" | toJson)) }}true{{ end }}
{{- end }}

{{/* Not empty if the chart has a Secret with the root password. */}}
{{- define "etcd-cluster.hasSecret" -}}
{{- $rbac := .Values.auth.rbac }}
{{- if or (include "etcd-cluster.generatesPassword" .) (and (include "etcd-cluster.auth" .) $rbac.rootPassword (not $rbac.existingSecret)) }}true{{ end }}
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
