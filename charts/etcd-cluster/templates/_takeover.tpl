{{/*
Adapts the spec and the annotations in a dict to a cluster that the release did not create. The spec starts from the live one, so the release describes
the whole cluster and the takeover restarts nothing. Like kubectl apply, later upgrades apply the difference from the values that were applied last.
They are in an annotation of the cluster, so a failed upgrade changes either both or neither.
*/}}
{{- define "etcd-cluster.takeOver" -}}
{{- $object := first . }}
{{- $root := last . }}
{{- $wanted := toJson $object.spec | fromJson }}
{{- /* Clients depend on these two, and neither restarts a member. They always apply, and stay if their values are dropped. */}}
{{- $always := dict "services" (pick $wanted.services "aliases") "security" (dict "auth" (pick $wanted.security.auth "rootSecret")) }}
{{- $_ := list (unset $wanted.services "aliases") (unset $wanted.security.auth "rootSecret") }}
{{- $_ := merge $object.annotations (dict "helm.sh/resource-policy" "keep" "argocd.argoproj.io/sync-options" "Prune=false,Delete=false") }}
{{- $record := toJson $wanted }}
{{- $_ := set $object.annotations "etcd-cluster/applied-values" $record }}
{{- $name := $root.Values.existingCluster }}
{{- $namespace := $root.Release.Namespace }}
{{- with lookup "etcd.etcd.io/v1alpha1" "EtcdCluster" $namespace $name }}
{{- $kept := eq (dig "annotations" "helm.sh/resource-policy" "" .metadata) "keep" }}
{{- $owned := eq (dig "annotations" "meta.helm.sh/release-name" "" .metadata) $root.Release.Name }}
{{- /* Earlier versions of this chart neither kept the cluster nor recorded the values, and had applied all of them. */}}
{{- $recorded := dig "data" "spec" (ternary "{}" "" (and $owned (not $kept))) (lookup "v1" "ConfigMap" $namespace (printf "%s-chart-values" $name)) }}
{{- if not $root.Release.IsInstall }}{{ $recorded = dig "annotations" "etcd-cluster/applied-values" $recorded .metadata }}{{ end }}
{{- $_ := set $object "spec" (omit .spec "migration") }}
{{- /* An upgrade with Helm 3 writes nothing to a custom resource that it adopts, and later only the difference between its manifests. */}}
{{- if or $recorded $root.Release.IsInstall (not (hasPrefix "v3" $root.Capabilities.HelmVersion.Version)) }}
{{- $applied := $recorded | default $record | fromJson }}
{{- include "etcd-cluster.checkOwnership" (list .metadata (omit $applied "version") $wanted) }}
{{- include "etcd-cluster.applyChanges" (list $object.spec $applied $wanted) }}
{{- $_ := mergeOverwrite $object.spec $always $root.Values.spec }}
{{- else if not $kept }}
{{- fail (printf "Helm 3 would delete EtcdCluster %s in a rollback. First run: kubectl annotate etcdcluster %s --namespace %s helm.sh/resource-policy=keep" $name $name $namespace) }}
{{- else }}
{{- /* Until the next upgrade can write the annotation, a ConfigMap has the values. */}}
{{- $_ := list (set $object "record" $record) (unset $object.annotations "etcd-cluster/applied-values") }}
{{- end }}
{{- end }}
{{- end }}

{{/* Applies the difference between the second and the third map to the first. */}}
{{- define "etcd-cluster.applyChanges" -}}
{{- $target := first . }}
{{- $before := index . 1 }}
{{- $after := last . }}
{{- range $key := keys $before $after | uniq }}
{{- $old := get $before $key }}
{{- $new := get $after $key }}
{{- if deepEqual $old $new }}
{{- else if kindIs "map" (get $target $key) }}
{{- include "etcd-cluster.applyChanges" (list (get $target $key) ($old | default dict) ($new | default dict)) }}
{{- if not (get $target $key) }}{{ $_ := unset $target $key }}{{ end }}
{{- else if hasKey $after $key }}
{{- $_ := set $target $key $new }}
{{- else }}
{{- $_ := unset $target $key }}
{{- end }}
{{- end }}
{{- end }}
