{{/*
Fails if the values would end a protection of existing data without saying so under spec. It then lists the protections of this revision in
an annotation. The next revision compares itself with that list, and the operator's admission policy lets a rollback omit what is on it.
The arguments are the dict with the spec and the annotations, and the root context.
*/}}
{{- define "etcd-cluster.checkProtections" -}}
{{- $object := first . }}
{{- $root := last . }}
{{- $prefix := include "etcd-cluster.prefix" $root }}
{{- $live := include "etcd-cluster.live" $root | fromJson }}
{{- $previous := dig "metadata" "annotations" "etcd-cluster/protections" "" $live | splitList " " }}
{{- $recorded := include "etcd-cluster.recordedProtections" $root | fromJsonArray }}
{{- $listed := list "checked" }}
{{- $problems := list }}
{{- range $root.Files.Get "protections.yaml" | fromYamlArray }}
{{- $state := include "etcd-cluster.protectionState" (list $object.spec .) }}
{{- $isOn := and $live (eq (include "etcd-cluster.protectionState" (list $live.spec .)) "on") }}
{{- $isOmitted := and (eq $state "off") (not (include "etcd-cluster.fieldAt" (list $root.Values.spec .field))) }}
{{- $setting := include "etcd-cluster.fieldAt" (list $live.spec .field) }}
{{- if eq $state "on" }}
{{- $listed = append $listed .field }}
{{- else if and $isOmitted (ternary (or .switch (has .field $previous)) (has .field $recorded) (not (empty $isOn))) }}
{{- $keep := ternary (printf "%sspec.%s to %s" $prefix .field ($setting | default "its earlier value")) (printf "%s%s to true" $prefix .switch) (empty .switch) }}
{{- $end := printf ", or set %sspec.%s to %s to end it" $prefix .field (toJson .ends) }}
{{- /* A new EtcdCluster leaves authentication in retained data on, whatever its mode is. */}}
{{- if and (not $live) (eq .field "security.auth.mode") }}{{ $end = ". Only a later upgrade can end it" }}{{ end }}
{{- $problems = append $problems (printf "Set %s to keep it%s" $keep $end) }}
{{- else if and $isOmitted $isOn (include "etcd-cluster.mustKeep" (list $previous .field)) }}
{{- include "etcd-cluster.setField" (list $object.spec .field (print "[" $setting "]" | fromJsonArray | first)) }}
{{- $listed = append $listed (print "kept:" .field) }}
{{- else if and $isOmitted (eq .field "backup.encryption") }}
{{- /* Otherwise the operator would hold the backups after a rollback to this revision. */}}
{{- $listed = append $listed "plainBackups" }}
{{- end }}
{{- end }}
{{- with $problems }}
{{- fail (printf "these values omit protections of EtcdCluster %s. Nothing was changed.\n- %s" (include "etcd-cluster.name" $root) (join "\n- " .)) }}
{{- end }}
{{- $listed = append $listed (include "etcd-cluster.checkRootSecret" (list $object.spec $root $live $previous $recorded)) | compact }}
{{- $_ := set $object.annotations "etcd-cluster/protections" (ternary "unchecked" (join " " $listed) (empty (include "etcd-cluster.hasLookup" $root))) }}
{{- end }}

{{/* "on" or "off" for a row of protections.yaml, or empty if it does not apply. The arguments are a spec and the row. */}}
{{- define "etcd-cluster.protectionState" -}}
{{- $row := last . }}
{{- if or (not $row.within) (include "etcd-cluster.fieldAt" (list (first .) (first $row.within)) | regexMatch (last $row.within)) }}
{{- $setting := include "etcd-cluster.fieldAt" (list (first .) $row.field) | default (toJson ($row.default | default $row.ends)) }}
{{- ternary "off" "on" (contains (toJson $row.ends | trimAll "{}") $setting) }}
{{- end }}
{{- end }}

{{/*
Not empty if a revision must repeat a field that is not in its values, because the previous one may have it and Helm would remove it. That is
so for a cluster that has no checked list yet, and from then on. The arguments are the previous list and the field.
*/}}
{{- define "etcd-cluster.mustKeep" -}}
{{- if or (not (has "checked" (first .))) (has (print "kept:" (last .)) (first .)) }}true{{ end }}
{{- end }}

{{/* The protections that the data has and no EtcdCluster shows, as JSON. The operator records them on the PVCs and in the status. */}}
{{- define "etcd-cluster.recordedProtections" -}}
{{- $live := include "etcd-cluster.live" . | fromJson }}
{{- /* The status lags behind a rollback that has ended the encryption. */}}
{{- $isPlain := contains "plainBackups" (dig "metadata" "annotations" "etcd-cluster/protections" "" $live) }}
{{- $records := list (dict "encryptsBackups" (and (not $isPlain) ($live.status).encryptsBackups)) }}
{{- range and (not $live) (lookup "v1" "PersistentVolumeClaim" .Release.Namespace "").items | default list }}
{{- $annotations := .metadata.annotations | default dict }}
{{- $isLeaving := or .metadata.deletionTimestamp .metadata.ownerReferences (get $annotations "etcd.etcd.io/removed") }}
{{- if and (eq (dig "labels" "etcd.etcd.io/cluster" "" .metadata) (include "etcd-cluster.name" $)) (not $isLeaving) }}
{{- $records = append $records (dig "etcd.etcd.io/record" "{}" $annotations | fromJson) }}
{{- end }}
{{- end }}
{{- $fields := list }}
{{- range $records }}
{{- $fields = concat $fields (.protections | default list) (list (and .encryptsBackups "backup.encryption") (and .users "security.auth.mode")) }}
{{- end }}
{{- toJson $fields }}
{{- end }}
