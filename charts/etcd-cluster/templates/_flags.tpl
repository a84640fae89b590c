{{/* The etcd flag for an environment variable. Bitnami's image writes those with ETCD_CFG_ to a configuration file. */}}
{{- define "etcd-cluster.flagName" -}}
{{- trimPrefix "ETCD_" . | trimPrefix "CFG_" | lower | replace "_" "-" }}
{{- end }}

{{/*
A flag's value in the form that etcd accepts, such as 1073741824 for 1Gi. It is empty if there is none, or if the flag
cannot be set. The arguments are the root context, the flag and its value.
*/}}
{{- define "etcd-cluster.flagValue" -}}
{{- $flag := index . 1 }}
{{- $pattern := get ((first .).Files.Get "etcd-flags.yaml" | fromYaml) $flag }}
{{- $value := ternary (join "," (last .)) (include "etcd-cluster.string" (last .)) (kindIs "slice" (last .)) }}
{{- $number := regexFind `^\d+` $value }}
{{- $unit := trimPrefix $number $value | trimSuffix "B" }}
{{- $bytes := get (dict "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "K" 1000 "M" 1000000 "G" 1000000000) $unit }}
{{- $nanoseconds := get (dict "auth-token-ttl" 1000000000 "election-timeout" 1000000 "heartbeat-interval" 1000000) $flag }}
{{- if regexMatch $pattern $value }}
{{- else if and $bytes (hasSuffix "-bytes" $flag) }}{{ $value = mul $number $bytes }}
{{- else }}
{{- $value = ternary (printf "%dh" (mul $number 24)) (lower $value) (eq $unit "d") }}
{{- if $nanoseconds }}
{{- $start := now }}
{{- $value = div (sub (dateModify $value $start).UnixNano $start.UnixNano) $nanoseconds | default "" }}
{{- end }}
{{- end }}
{{- if and $pattern (regexMatch $pattern (toString $value)) }}{{ $value }}{{ end }}
{{- end }}

{{/*
Removes the ignored flags from the rendered spec, and fails for flags that the API server would reject. The arguments are
the root context, the spec, the flags from the values, and the rendered extraEnvVars.
*/}}
{{- define "etcd-cluster.checkFlags" -}}
{{- $root := first . }}
{{- $spec := index . 1 }}
{{- $prefix := include "etcd-cluster.prefix" $root }}
{{- $table := $root.Files.Get "bitnami-values.yaml" | fromYaml }}
{{- $patterns := $root.Files.Get "etcd-flags.yaml" | fromYaml }}
{{- $env := last . }}
{{- $problems := list }}
{{- $edit := dict }}
{{- range $flag, $given := $spec.config }}
{{- $value := include "etcd-cluster.string" $given }}
{{- $pattern := get $patterns $flag }}
{{- $variable := print "ETCD_" (upper $flag | replace "-" "_") }}
{{- if or (not (hasKey (index $ 2) $flag)) (and $pattern (regexMatch $pattern $value)) }}
{{- else if or (has $variable $table.ignoredVariables) (and (has $variable $table.ignoredVariablesIfOff) (has (lower $value) (list "" "0" "false" "no" "off"))) }}
{{- if not (unset $spec.config $flag) }}{{ $_ := unset $spec "config" }}{{ end }}
{{- else }}
{{- $fixed := include "etcd-cluster.flagValue" (list $root $flag $value) }}
{{- $origin := get (dict "auto-compaction-mode" "autoCompactionMode" "auto-compaction-retention" "autoCompactionRetention") $flag }}
{{- range $env }}
{{- if and (hasPrefix "ETCD_" .name) (eq (include "etcd-cluster.flagName" .name) $flag) }}
{{- $origin = print "extraEnvVars: " .name }}
{{- $env = without $env . }}
{{- if $fixed }}{{ $env = append $env (dict "name" .name "value" $fixed) }}{{ end }}
{{- $_ := set $edit "extraEnvVars" $env }}
{{- end }}
{{- end }}
{{- if hasKey ($root.Values.spec.config | default dict) $flag }}{{ $origin = print "spec.config." $flag }}{{ end }}
{{- if not (hasPrefix "extraEnvVars" $origin) }}{{ $_ := set $edit $origin $fixed }}{{ end }}
{{- if $fixed }}
{{- $problems = append $problems (printf "%s%s is %s, but must match %s: set it to %q" $prefix $origin (toJson $given) $pattern $fixed) }}
{{- else if $pattern }}
{{- /* A value that is not even of the flag's type may be a misplaced credential. */}}
{{- $problems = append $problems (printf "%s%s must match %s: correct its value, or remove it" $prefix $origin $pattern) }}
{{- else if eq $flag "root-password" }}
{{- $problems = append $problems (printf "%s%s is not an etcd flag: remove it, and set %sauth.rbac.rootPassword to its value" $prefix $origin $prefix) }}
{{- else }}
{{- $problems = append $problems (printf "%s%s is not an etcd flag that can be set: remove it. The chart's etcd-flags.yaml lists the supported flags" $prefix $origin) }}
{{- end }}
{{- end }}
{{- end }}
{{- if and $edit.extraEnvVars (include "etcd-cluster.envMayHaveCredential" (list $root $env)) }}
{{- $_ := unset $edit "extraEnvVars" }}
{{- $problems = append $problems (printf "Change %sextraEnvVars yourself. The list is not printed, because it may contain credentials" $prefix) }}
{{- end }}
{{- with $problems }}{{ include "etcd-cluster.reject" (list $root $edit (join "\n" .)) }}{{ end }}
{{- end }}
