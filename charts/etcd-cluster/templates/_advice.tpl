{{/* The path of this chart's values in the release, such as "milvus.etcd." for shop/charts/milvus/charts/etcd/templates. */}}
{{- define "etcd-cluster.prefix" -}}
{{- range $i, $name := splitList "/" .Template.BasePath }}{{ if and $i (not (mod $i 2)) }}{{ $name }}.{{ end }}{{ end }}
{{- end }}

{{/* Fails with a values file that fixes the problem. The arguments are the root context, a map from dotted paths to values, and the message. */}}
{{- define "etcd-cluster.reject" -}}
{{- $file := dict }}
{{- range $path, $value := index . 1 }}
{{- include "etcd-cluster.setField" (list $file (print (ternary "" (include "etcd-cluster.prefix" (first $)) (hasPrefix "global." $path)) $path) $value) }}
{{- end }}
{{- if not $file }}{{ fail (last .) }}{{ end }}
{{- fail (printf "%s\n\nMerge this edit into your values, or pass it as the last --values file and drop any --set of the same values:\n\n%s" (last .) (toYaml $file)) }}
{{- end }}

{{/* Not empty if a value has a template that may fail to render here. Its error would hide the rejection. */}}
{{- define "etcd-cluster.hasUnknownTemplate" -}}
{{- $known := `\{\{[- ]*(\$?\.(Release|Chart|Values|Values\.global)\.\w+[ |}]|(include|template) \\"common\.names\.(fullname|name))` }}
{{- if regexReplaceAll $known (toJson .) "" | contains "{{" }}true{{ end }}
{{- end }}

{{/* The templates below are parts of the edits and objects in bitnami-values.yaml, which describes their context. */}}

{{/* The smallest valid cluster size that is not below a number, or the largest one. */}}
{{- define "etcd-cluster.advice.size" -}}
{{- add1 (mul 2 (div (int .) 2)) | min 9 | max 1 }}
{{- end }}

{{/* The flags that can be set, from a configuration file, a command line or a ConfigMap. A flag that is already in effect keeps its value. */}}
{{- define "etcd-cluster.advice.flags" -}}
{{- $flags := dict }}
{{- if eq .path "configuration" }}
{{- $flags = ternary .value (toString .value | fromYaml) (kindIs "map" .value) }}
{{- else if has .path (list "command" "args") }}
{{- range regexFindAll `--[a-z0-9-]+(=\S+| [^-\s\\]\S*)?` (join " " .value) -1 }}
{{- $parts := append (regexSplit "[= ]" (trimPrefix "--" .) 2) "true" }}
{{- $_ := set $flags (first $parts) (index $parts 1 | trimAll `"'`) }}
{{- end }}
{{- else }}
{{- range $key, $text := (lookup "v1" "ConfigMap" .Release.Namespace (toString .value)).data }}
{{- $_ := merge $flags (ternary (dict (include "etcd-cluster.flagName" $key) $text) (fromYaml $text) (hasPrefix "ETCD_" $key)) }}
{{- end }}
{{- end }}
{{- range $flag, $value := $flags }}
{{- with and (not (hasKey ($.spec.config | default dict) $flag)) (include "etcd-cluster.flagValue" (list $ $flag $value)) }}
spec.config.{{ $flag }}: {{ toJson . }}
{{- end }}
{{- end }}
{{- end }}

{{/* Containers, volumes or mounts, without the fields and volumes that an EtcdCluster does not support. */}}
{{- define "etcd-cluster.advice.podItems" -}}
{{- $extra := pick .Values "extraVolumes" }}
{{- if kindIs "string" $extra.extraVolumes }}{{ include "etcd-cluster.renderValue" (list . $extra "extraVolumes") }}{{ end }}
{{- $volumes := dict }}
{{- range ((.spec.podTemplate).spec).volumes | default $extra.extraVolumes }}
{{- if pick . "configMap" "secret" "emptyDir" "projected" "persistentVolumeClaim" }}{{ $_ := set $volumes .name true }}{{ end }}
{{- end }}
{{- $volumes = omit $volumes "data" "wal" "trust" "server-tls" "peer-tls" }}
{{- $items := list }}
{{- range ternary (toString .value | fromYamlArray) .value (kindIs "string" .value) }}
{{- if has $.path (list "initContainers" "sidecars") }}
{{- $container := pick . "name" "image" "imagePullPolicy" "command" "args" "env" "resources" }}
{{- $mounts := list }}
{{- range .volumeMounts }}
{{- if hasKey $volumes .name }}{{ $mounts = append $mounts (pick . "name" "mountPath" "subPath" "readOnly") }}{{ end }}
{{- end }}
{{- include "etcd-cluster.setUnlessEmpty" (list $container (dict "volumeMounts" $mounts)) }}
{{- $items = append $items $container }}
{{- else if hasKey $volumes .name }}
{{- $items = append $items . }}
{{- end }}
{{- end }}
{{- with $items }}{{ $.set }}: {{ toJson . }}{{ end }}
{{- end }}

{{/* A reference to the user's certificate, or to a copy if the operator writes a Secret with the same name. */}}
{{- define "etcd-cluster.advice.certificate" -}}
{{- $reserved := regexMatch (printf "^%s-((server|operator|peer)-tls|(client|peer)-ca)$" .name) (toString .value) }}
{{- dict "name" (print .value (ternary "-copy" "" $reserved)) | toJson }}
{{- end }}

{{/* An EtcdBackup that imports a snapshot, or the database file on a PVC of Bitnami's chart. */}}
{{- define "etcd-cluster.advice.import" -}}
{{- $source := dict "existingClaim" .value "snapshotFilename" "data/member/snap/db" }}
{{- if eq .path "startFromSnapshot.enabled" }}{{ $source = .Values.startFromSnapshot }}{{ end -}}
apiVersion: etcd.etcd.io/v1alpha1
kind: EtcdBackup
metadata: {name: {{ .name }}-snapshot}
spec:
  clusterRef: {name: {{ .name }}}
  snapshot:
    file: {{ $source.snapshotFilename | default "snapshot.db" | quote }}
    version: {{ regexFind `3\.\d+\.\d+` (cat (include "etcd-cluster.valueAt" (list .Values "image.tag")) .spec.version "3.6.4") }}
  store:
    volume:
      claimName: {{ tpl (coalesce $source.existingClaim ((.Values.disasterRecovery | default dict).pvc).existingClaim (print .fullname "-snapshotter")) . | quote }}
{{- end }}

{{/* The client Service of an existingCluster does not get service.annotations, which may keep a load balancer private. */}}
{{- define "etcd-cluster.advice.serviceAnnotations" -}}
{{- if and .Values.existingCluster .Values.service.annotations }}
{{- $service := deepCopy .Values.service }}
{{- include "etcd-cluster.renderValue" (list . $service "annotations") -}}
spec.services.client.annotations: {{ merge dict (((.spec.services).client).annotations | default dict) $service.annotations | include "etcd-cluster.strings" }}
{{- end }}
{{- end }}

{{/* A Service with the settings that the client Service does not support. */}}
{{- define "etcd-cluster.advice.service" -}}
{{- $service := deepCopy .Values.service }}
{{- range list "extraPorts" "annotations" }}{{ include "etcd-cluster.renderValue" (list $ $service .) }}{{ end }}
{{- $metadata := dict "name" (print (trunc 56 .fullname) "-custom") }}
{{- $spec := dict
  "selector" (dict "etcd.etcd.io/cluster" .name "app.kubernetes.io/managed-by" "etcd-operator")
  "ports" (prepend ($service.extraPorts | default list) (dict "name" "client" "port" 2379)) }}
{{- include "etcd-cluster.setUnlessEmpty" (list $spec (pick $service "clusterIP" "externalIPs" "sessionAffinity" "sessionAffinityConfig")) }}
{{- if and $service.loadBalancerIP .features.loadBalancer }}
{{- /* The source ranges and annotations may restrict access, so this load balancer needs them too. */}}
{{- $settings := merge (dict "type" "LoadBalancer") ((.spec.services).client | default dict | deepCopy) $service }}
{{- include "etcd-cluster.setUnlessEmpty" (list $spec (pick $settings "type" "loadBalancerIP" "loadBalancerSourceRanges" "loadBalancerClass" "externalTrafficPolicy")) }}
{{- $_ := set $metadata "annotations" (include "etcd-cluster.strings" $settings.annotations | fromJson) }}
{{- end }}
{{- dict "apiVersion" "v1" "kind" "Service" "metadata" $metadata "spec" $spec | toJson }}
{{- end }}
