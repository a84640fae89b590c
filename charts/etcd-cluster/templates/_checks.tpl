{{/* Rejects values that the chart would otherwise ignore. Bitnami's chart has many more, and some of them, such as startFromSnapshot, decide about data. */}}
{{- define "etcd-cluster.checkValues" -}}
{{- $values := .Values }}
{{- $known := list
  (list "" $values (list "global" "enabled" "nameOverride" "fullnameOverride" "replicaCount" "version" "auth" "persistence" "service" "pdb"
    "autoCompactionMode" "autoCompactionRetention" "extraEnvVars" "commonLabels" "podLabels" "podAnnotations" "resources" "nodeSelector" "tolerations"
    "affinity" "topologySpreadConstraints" "priorityClassName" "spec" "requireOperator"))
  (list "auth." $values.auth (list "rbac" "client" "peer"))
  (list "auth.rbac." $values.auth.rbac (list "create" "rootPassword" "existingSecret" "existingSecretPasswordKey"))
  (list "auth.client." $values.auth.client (list "secureTransport"))
  (list "auth.peer." $values.auth.peer (list "secureTransport"))
  (list "persistence." $values.persistence (list "enabled" "size" "storageClass" "labels" "annotations"))
  (list "service." $values.service (list "type" "annotations"))
  (list "pdb." $values.pdb (list "create"))
}}
{{- $unknown := list }}
{{- range $group := $known }}
{{- range $key, $_ := index $group 1 }}
{{- if not (has $key (last $group)) }}{{ $unknown = append $unknown (print (first $group) $key) }}{{ end }}
{{- end }}
{{- end }}
{{- if $unknown }}
{{- fail (printf "the etcd-cluster chart does not support the values %s: remove them, or set the matching EtcdCluster fields under the value spec. See https://github.com/etcd-k8s-operator/etcd-k8s-operator/tree/main/charts/etcd-cluster" (join ", " $unknown)) }}
{{- end }}
{{- end }}

{{- define "etcd-cluster.checkOperator" -}}
{{- if and .Values.requireOperator (not (.Capabilities.APIVersions.Has "etcd.etcd.io/v1alpha1/EtcdCluster")) }}
{{- fail "the etcd operator is not installed: the API has no kind EtcdCluster. Install the chart etcd-operator first (https://github.com/etcd-k8s-operator/etcd-k8s-operator/blob/main/docs/installation.md). To render this chart without a cluster, set requireOperator to false" }}
{{- end }}
{{- end }}

{{/* Without this check, replacing another etcd chart in a running release would give its clients an empty database at the same address. */}}
{{- define "etcd-cluster.checkExistingData" -}}
{{- $fullname := include "etcd-cluster.fullname" . }}
{{- $namespace := .Release.Namespace }}
{{- $pvc := printf "data-%s-0" $fullname }}
{{- if and (not .Values.spec.bootstrap) (or (lookup "apps/v1" "StatefulSet" $namespace $fullname) (lookup "v1" "PersistentVolumeClaim" $namespace $pvc)) }}
{{- if not (lookup "etcd.etcd.io/v1alpha1" "EtcdCluster" $namespace (include "etcd-cluster.name" .)) }}
{{- fail (printf "another etcd named %s has data in namespace %s, and the new cluster would be empty. Import the data with the value spec.bootstrap (https://github.com/etcd-k8s-operator/etcd-k8s-operator/blob/main/docs/migration.md), or delete StatefulSet %s and PVC %s first" $fullname $namespace $fullname $pvc) }}
{{- end }}
{{- end }}
{{- end }}
