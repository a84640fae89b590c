{{- if .Values.metrics.dashboards.enabled }}
{{- range $path, $content := .Files.Glob "dashboards/*.json" }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "etcd-operator.fullname" $ }}-{{ base $path | trimPrefix "etcd-" | trimSuffix ".json" }}-dashboard
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "etcd-operator.labelsWith" (list $ $.Values.metrics.dashboards.labels) | nindent 4 }}
  {{- with $.Values.metrics.dashboards.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
data:
  {{ base $path }}: |
    {{- $content | toString | trim | nindent 4 }}
{{- end }}
{{- end }}
