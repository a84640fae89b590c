{{/*
The values that an existingCluster already has, as JSON. It is empty if Helm cannot change the cluster in this upgrade.
The arguments are the dict of etcd-cluster.takeOver, the cluster's metadata and the root context.
*/}}
{{- define "etcd-cluster.recordedValues" -}}
{{- $object := first . }}
{{- $live := index . 1 }}
{{- $root := last . }}
{{- $current := get $object.annotations "etcd-cluster/applied-values" }}
{{- $kept := eq (dig "annotations" "helm.sh/resource-policy" "" $live) "keep" }}
{{- $recorded := dig "data" "spec" "" (lookup "v1" "ConfigMap" $live.namespace (printf "%s-chart-values" $live.name)) }}
{{- if not $root.Release.IsInstall }}{{ $recorded = dig "annotations" "etcd-cluster/applied-values" $recorded $live }}{{ end }}
{{- /* An upgrade with Helm 3 writes nothing to a custom resource that it adopts, and later only the difference between its manifests. */}}
{{- if or $recorded $root.Release.IsInstall (not (hasPrefix "v3" $root.Capabilities.HelmVersion.Version)) }}
{{- $recorded | default $current }}
{{- else if not $kept }}
{{- fail (printf "Helm 3 would delete EtcdCluster %s in a rollback. First run: kubectl annotate etcdclusters.etcd.etcd.io %s --namespace %s helm.sh/resource-policy=keep" $live.name $live.name $live.namespace) }}
{{- else }}
{{- /* Until the next upgrade can write the annotation, a ConfigMap has the values. */}}
{{- $_ := list (set $object "record" $current) (unset $object.annotations "etcd-cluster/applied-values") }}
{{- end }}
{{- end }}
