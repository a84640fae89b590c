{{- define "etcd-cluster.checkOperator" -}}
{{- if and .Values.requireOperator (not (.Capabilities.APIVersions.Has "etcd.etcd.io/v1alpha1/EtcdCluster")) }}
{{- fail (printf "the etcd operator is not installed: the API has no kind EtcdCluster. Install the chart etcd-operator first (https://github.com/etcd-k8s-operator/etcd-k8s-operator/blob/main/docs/installation.md). To render this chart without a cluster, pass --set %srequireOperator=false" (include "etcd-cluster.prefix" .)) }}
{{- end }}
{{- end }}

{{/* Without this check, replacing another etcd chart in a running release would give its clients an empty database at the same address. */}}
{{- define "etcd-cluster.checkExistingData" -}}
{{- $fullname := include "etcd-cluster.fullname" . }}
{{- $name := include "etcd-cluster.name" . }}
{{- $namespace := .Release.Namespace }}
{{- $manual := "https://github.com/etcd-k8s-operator/etcd-k8s-operator/blob/main/docs/migration.md" }}
{{- $cluster := include "etcd-cluster.live" . | fromJson }}
{{- $service := lookup "v1" "Service" $namespace $fullname }}
{{- $owner := dig "metadata" "labels" "etcd.etcd.io/cluster" $name $service }}
{{- $prefix := include "etcd-cluster.prefix" . }}
{{- $rename := dict "fullnameOverride" (print (trunc 51 $fullname) "-kv") }}
{{- $migrated := false }}
{{- range dig "status" "conditions" list $cluster }}
{{- if and (eq .type "Migrated") (eq .status "True") }}{{ $migrated = true }}{{ end }}
{{- end }}
{{- if and (dig "spec" "migration" "" $cluster) (not $migrated) }}
{{- fail (printf "the migration of EtcdCluster %s has not completed, and still needs its source. Run: kubectl etcd migrate confirm %s --namespace %s --wait" $name $name $namespace) }}
{{- else if $cluster }}
{{- else if and (ne $owner $name) (dig "metadata" "labels" "etcd.etcd.io/alias" "" $service) }}
{{- include "etcd-cluster.reject" (list . (dict "existingCluster" $owner) (printf "Service %s leads to EtcdCluster %s. To manage that cluster with this chart, set %sexistingCluster to %s; see %s" $fullname $owner $prefix $owner $manual)) }}
{{- else if ne $owner $name }}
{{- include "etcd-cluster.reject" (list . $rename (printf "Service %s belongs to EtcdCluster %s: choose another release name, or set %sfullnameOverride" $fullname $owner $prefix)) }}
{{- else if not .Values.spec.bootstrap }}
{{- range list (lookup "apps/v1" "StatefulSet" $namespace $fullname) (lookup "v1" "PersistentVolumeClaim" $namespace (printf "data-%s-0" $fullname)) }}
{{- $other := dig "metadata" "labels" "etcd.etcd.io/cluster" "" . }}
{{- if $other }}
{{- include "etcd-cluster.reject" (list $ $rename (printf "%s %s belongs to EtcdCluster %s: choose another release name, or set %sfullnameOverride" .kind .metadata.name $other $prefix)) }}
{{- else if . }}
{{- fail (printf "another etcd has data in %s %s/%s, and the new cluster would be empty. Migrate it first, see %s, or choose another release name" .kind $namespace .metadata.name $manual) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
