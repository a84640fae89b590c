{{/*
Helpers of Bitnami's chart that parent charts call. Template names are global, and Helm uses the definition with the
fewest directories in its path. This file is nested so that other charts and their sub-charts keep their own definitions.
*/}}

{{- define "etcd.secretName" -}}
{{- (include "etcd-cluster.rootSecret" . | fromJson).name }}
{{- end }}

{{- define "etcd.secretPasswordKey" -}}
{{- (include "etcd-cluster.rootSecret" . | fromJson).key | default "password" }}
{{- end }}

{{- define "etcd.clientProtocol" -}}
{{- $mode := ((((.Values.spec).security).tls).client).mode | default (ternary "Required" "Disabled" (.Values.auth.client.secureTransport | default false)) }}
{{- ternary "http" "https" (eq $mode "Disabled") }}
{{- end }}

{{- define "etcd.peerProtocol" -}}
{{- $mode := ((((.Values.spec).security).tls).peer).mode | default (toString (.Values.auth.peer).secureTransport) }}
{{- ternary "http" "https" (has $mode (list "Disabled" "false")) }}
{{- end }}

{{- define "etcd.fullname" -}}
{{- include "etcd-cluster.fullname" . }}
{{- end }}

{{- define "etcd.name" -}}
{{- include "common.names.name" . }}
{{- end }}

{{- define "common.names.name" -}}
{{- .Values.nameOverride | default (ternary "etcd" .Chart.Name (eq .Chart.Name "etcd-cluster")) | trunc 63 | trimSuffix "-" }}
{{- end }}

{{- define "common.names.namespace" -}}
{{- .Values.namespaceOverride | default .Release.Namespace }}
{{- end }}

{{- define "common.names.dependency.fullname" -}}
{{- include "common.names.fullname" (dict "Values" .chartValues "Chart" (dict "Name" .chartName) "Release" .context.Release) }}
{{- end }}
