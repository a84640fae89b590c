{{/*
Errors end up in the logs of CI systems, so they must not contain credentials. A list in an edit replaces the user's list, and a masked
entry would become the real value. Such an edit is therefore omitted as a whole, and the error says what to change.
*/}}

{{/*
Not empty if a value may contain a credential: a container's command line or literal variable, the user or query of an address, or
annotations that mention one.
*/}}
{{- define "etcd-cluster.mayHaveCredential" -}}
{{- $pattern := `"(command|args|value)":|@|[?;] ?\w+[= ]|(?i:annotations":.*(passw|secret|token|credential|key|auth))` }}
{{- if toJson . | replace "@sha256:" "" | regexMatch $pattern }}true{{ end }}
{{- end }}

{{/* Not empty unless all literal values in a list of variables are known to be harmless. The arguments are the root context and the list. */}}
{{- define "etcd-cluster.envMayHaveCredential" -}}
{{- range last . }}
{{- $value := include "etcd-cluster.string" .value }}
{{- $flag := and (hasPrefix "ETCD_" .name) (include "etcd-cluster.flagValue" (list (first $) (include "etcd-cluster.flagName" .name) $value)) }}
{{- $known := or $flag (has $value (list "" "true" "false")) (has .name (list "TZ" "GOGC" "GOMAXPROCS" "GOMEMLIMIT")) }}
{{- if or (not $known) (include "etcd-cluster.mayHaveCredential" $value) (omit . "name" "value" "valueFrom") }}true{{ end }}
{{- end }}
{{- end }}

{{/*
Like tpl, whose errors quote their whole input. Placeholders stand in for the text between the actions while it runs.
The arguments are the root context, the text and the name of its value.
*/}}
{{- define "etcd-cluster.tpl" -}}
{{- $text := index . 1 }}
{{- $action := `(?s)\{\{(?:/\*.*?\*/|"(?:[^"\\\n]|\\.)*"|\x60[^\x60]*\x60|.)*?\}\}` }}
{{- $actions := append (regexFindAll $action $text -1) "" }}
{{- $literals := dict }}
{{- $masked := "" }}
{{- range $i, $part := regexSplit $action $text -1 }}
{{- if contains "{{" $part }}{{ fail (printf "%s%s has a template without its closing }}" (include "etcd-cluster.prefix" (first $)) (last $)) }}{{ end }}
{{- /* The surrounding spaces stay, because actions may trim them. */}}
{{- with trimAll " \t\r\n" $part }}
{{- $placeholder := printf "<hidden text %d>" $i }}
{{- $_ := set $literals $placeholder . }}
{{- $part = replace . $placeholder $part }}
{{- end }}
{{- $masked = print $masked $part (index $actions $i) }}
{{- end }}
{{- /* A function may transform the text of a named template, so it needs the real one. */}}
{{- $rendered := tpl (ternary $text $masked (regexMatch `\{\{[-\s]*(define|block)\s` $text)) (first .) }}
{{- range $placeholder, $literal := $literals }}{{ $rendered = replace $placeholder $literal $rendered }}{{ end }}
{{- $rendered }}
{{- end }}
