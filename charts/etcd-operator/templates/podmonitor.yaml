{{- if .Values.metrics.podMonitor.enabled }}
{{- $fullname := include "etcd-operator.fullname" . }}
{{- range list "members" "agents" }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $fullname }}-{{ . }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "etcd-operator.labelsWith" (list $ $.Values.metrics.podMonitor.labels) | nindent 4 }}
spec:
  namespaceSelector:
    {{- if $.Values.watchNamespaces }}
    matchNames:
      {{- toYaml $.Values.watchNamespaces | nindent 6 }}
    {{- else }}
    any: true
    {{- end }}
  selector:
    matchExpressions:
      {{- if eq . "members" }}
      - {key: etcd.etcd.io/cluster, operator: Exists}
      # A drill serves nobody, and is gone soon: nobody is to be called out for it.
      - {key: etcd.etcd.io/drill-of, operator: DoesNotExist}
      {{- else }}
      - {key: etcd.etcd.io/agent-of, operator: Exists}
      {{- end }}
  podMetricsEndpoints:
    - port: metrics
      path: /metrics
      {{- with $.Values.metrics.podMonitor.interval }}
      interval: {{ . }}
      {{- end }}
      {{- if eq . "members" }}
      # A job for each cluster, and nothing but "instance" to tell its members apart: so alerts that others have written for etcd
      # count the members of one cluster, and of no other.
      relabelings:
        - sourceLabels: [__meta_kubernetes_pod_label_etcd_etcd_io_cluster]
          targetLabel: cluster
        - sourceLabels: [__meta_kubernetes_namespace, __meta_kubernetes_pod_label_etcd_etcd_io_cluster]
          separator: /
          targetLabel: job
          replacement: etcd/$1
        - sourceLabels: [__meta_kubernetes_pod_label_etcd_etcd_io_member]
          targetLabel: instance
        - action: labeldrop
          regex: pod
      {{- else }}
      # The label "namespace" is that of the EtcdCluster. These are no etcds, which others know by their job.
      honorLabels: true
      relabelings:
        - targetLabel: job
          replacement: agent-metrics
      {{- end }}
{{- end }}
{{- end }}
