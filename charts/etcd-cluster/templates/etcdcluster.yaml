{{- include "etcd-cluster.checkExistingData" . }}
{{- $values := toJson .Values | fromJson }}
{{- include "etcd-cluster.renderValues" (list . $values) }}
{{- $global := $values.global | default dict }}

{{- $config := dict }}
{{- $fileConfig := dict }}
{{- $env := list }}
{{- include "etcd-cluster.setUnlessEmpty" (list $config (dict "auto-compaction-mode" $values.autoCompactionMode "auto-compaction-retention" $values.autoCompactionRetention)) }}
{{- range $values.extraEnvVars }}
{{- if not (hasPrefix "ETCD_" .name) }}
{{- $env = append $env (ternary . (dict "name" .name "value" (include "etcd-cluster.string" .value)) (hasKey . "valueFrom")) }}
{{- else if .valueFrom }}
{{- $edited := without $values.extraEnvVars . }}
{{- $source := .valueFrom.configMapKeyRef }}
{{- $literal := and $source (dig "data" $source.key "" (lookup "v1" "ConfigMap" $.Release.Namespace $source.name)) }}
{{- if $literal }}{{ $edited = append $edited (dict "name" .name "value" $literal) }}{{ end }}
{{- $edit := dict "extraEnvVars" $edited }}
{{- $advice := ternary "The edit only removes it" "The edit copies it from the ConfigMap" (empty $literal) }}
{{- if include "etcd-cluster.envMayHaveCredential" (list $ $edited) }}
{{- $edit = dict }}
{{- $advice = "Replace valueFrom with value in that entry, or remove the entry" }}
{{- end }}
{{- $prefix := include "etcd-cluster.prefix" $ }}
{{- if eq .name "ETCD_ROOT_PASSWORD" }}
{{- fail (printf "%[1]sextraEnvVars: %[2]s is not an etcd flag: remove it, and name a Secret with the password in %[1]sauth.rbac.existingSecret and %[1]sauth.rbac.existingSecretPasswordKey" $prefix .name) }}
{{- end }}
{{- include "etcd-cluster.reject" (list $ $edit (printf "%sextraEnvVars: %s needs a literal value, because it becomes an etcd flag in spec.config. %s" $prefix .name $advice)) }}
{{- else }}
{{- $_ := set (ternary $fileConfig $config (hasPrefix "ETCD_CFG_" .name)) (include "etcd-cluster.flagName" .name) .value }}
{{- end }}
{{- end }}
{{- /* etcd prefers its configuration file to its variables. */}}
{{- range $flag, $value := $fileConfig }}{{ $_ := set $config $flag $value }}{{ end }}

{{- $storage := dict "size" $values.persistence.size }}
{{- if $values.persistence.enabled }}
{{- include "etcd-cluster.setUnlessEmpty" (list $storage (dict
  "storageClassName" (coalesce $global.storageClass $values.persistence.storageClass $global.defaultStorageClass)
  "labels" (include "etcd-cluster.strings" $values.persistence.labels | fromJson)
  "annotations" (include "etcd-cluster.strings" $values.persistence.annotations | fromJson))) }}
{{- else }}
{{- $_ := set $storage "medium" "Memory" }}
{{- end }}

{{- $auth := dict "mode" (ternary "Disabled" "Enabled" (empty (include "etcd-cluster.auth" .))) }}
{{- /* An existingCluster keeps its Secret, because the one from the takeover may have a retired password. */}}
{{- $rootSecret := include (ternary "etcd-cluster.passwordSource" "etcd-cluster.rootSecret" (empty $values.existingCluster)) . | fromJson }}
{{- if and (include "etcd-cluster.auth" .) $rootSecret (not (deepEqual $rootSecret (dict "name" (print (include "etcd-cluster.name" .) "-root")))) }}
{{- $_ := set $auth "rootSecret" $rootSecret }}
{{- end }}
{{- $tls := dict "client" (dict "mode" (ternary "Required" "Disabled" ($values.auth.client.secureTransport | default false))) }}
{{- if and $values.auth.client.secureTransport (eq (toString $values.auth.client.enableAuthentication) "false")
  (ne (toString ((($values.spec.security).tls).client).mode) "Disabled") }}
{{- $_ := set $tls.client "clientCertificates" "Disabled" }}
{{- end }}
{{- $peerTLS := toString ($values.auth.peer).secureTransport }}
{{- if or (has $peerTLS (list "true" "false")) (not $values.existingCluster) }}
{{- $_ := set $tls "peer" (dict "mode" (ternary "Disabled" "Required" (eq $peerTLS "false"))) }}
{{- end }}

{{- $pullSecrets := list }}
{{- range $global.imagePullSecrets }}
{{- $pullSecrets = append $pullSecrets (ternary (dict "name" .) . (kindIs "string" .)) }}
{{- end }}
{{- $pod := dict }}
{{- include "etcd-cluster.setUnlessEmpty" (list $pod (dict
  "resources" $values.resources "tolerations" $values.tolerations "affinity" $values.affinity "env" $env "imagePullSecrets" $pullSecrets
  "nodeSelector" (include "etcd-cluster.strings" $values.nodeSelector | fromJson)
  "topologySpreadConstraints" $values.topologySpreadConstraints "priorityClassName" $values.priorityClassName)) }}
{{- $metadata := dict }}
{{- include "etcd-cluster.setUnlessEmpty" (list $metadata (dict
  "labels" (include "etcd-cluster.strings" $values.podLabels | fromJson)
  "annotations" (include "etcd-cluster.strings" $values.podAnnotations | fromJson))) }}

{{- $service := dict "name" (include "etcd-cluster.fullname" .) "type" $values.service.type }}
{{- include "etcd-cluster.setUnlessEmpty" (list $service (dict "annotations" (include "etcd-cluster.strings" $values.service.annotations | fromJson))) }}
{{- /* The name of a client Service cannot be changed, so an existing cluster keeps the chart's Service as an alias. */}}
{{- $services := ternary (dict "client" $service) dict (empty $values.existingCluster) }}
{{- include "etcd-cluster.setUnlessEmpty" (list $services (dict "aliases" (include "etcd-cluster.aliases" (list . list) | fromJsonArray))) }}

{{- $spec := dict
  "size" (int $values.replicaCount) "storage" $storage "security" (dict "auth" $auth "tls" $tls) "services" $services
  "podTemplate" (dict "metadata" $metadata "spec" $pod)
  "podDisruptionBudget" (dict "mode" (ternary "Enabled" "Disabled" $values.pdb.create)) }}
{{- include "etcd-cluster.setUnlessEmpty" (list $spec (dict
  "version" $values.version
  "repository" (and $global.imageRegistry (printf "%s/etcd-development/etcd" (trimSuffix "/" (toString $global.imageRegistry))))
  "config" (include "etcd-cluster.strings" $config | fromJson)
  "commonLabels" (include "etcd-cluster.strings" $values.commonLabels | fromJson))) }}
{{- $placement := pick $values "affinity" "topologySpreadConstraints" | toJson }}
{{- $object := dict "spec" (mergeOverwrite $spec $values.spec) "annotations" dict }}
{{- if and (include "etcd-cluster.hasSecret" .) (not $values.existingCluster) }}
{{- $_ := set $object.annotations "etcd-cluster/generated-secret" (include "etcd-cluster.fullname" .) }}
{{- end }}
{{- $ttl := and ($values.auth.token).ttl (include "etcd-cluster.flagValue" (list . "auth-token-ttl" $values.auth.token.ttl)) }}
{{- if and $ttl (eq (toString $auth.mode) "Enabled") (ne (toString ($auth.tokens).type) "Simple") }}
{{- $_ := merge $object.spec (dict "config" (dict "auth-token-ttl" $ttl)) }}
{{- end }}
{{- if $values.existingCluster }}
{{- include "etcd-cluster.takeOver" (list $object .) }}
{{- end }}
{{- if not (hasKey $object.annotations "etcd-cluster/protections") }}
{{- include "etcd-cluster.checkProtections" (list $object .) }}
{{- end }}
{{- include "etcd-cluster.checkValues" (list . $object.spec) }}
{{- include "etcd-cluster.checkSelectors" (list . $object.spec $placement) }}
{{- include "etcd-cluster.checkFlags" (list . $object.spec $config $values.extraEnvVars) }}
{{- include "etcd-cluster.checkAccess" (list . $object.spec $config) }}
{{- include "etcd-cluster.checkAliases" (list . $object.spec) }}
apiVersion: etcd.etcd.io/v1alpha1
kind: EtcdCluster
metadata:
  name: {{ include "etcd-cluster.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "etcd-cluster.labels" . | nindent 4 }}
  {{- with $object.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- toYaml $object.spec | nindent 2 }}
{{- with $object.record }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $values.existingCluster }}-chart-values
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "etcd-cluster.labels" $ | nindent 4 }}
data:
  spec: {{ quote . }}
{{- end }}
