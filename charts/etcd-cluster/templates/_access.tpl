{{/* Not empty if lookup reaches the API server, unlike with helm template or Argo CD. Helm itself lists Secrets to find its releases. */}}
{{- define "etcd-cluster.hasLookup" -}}
{{- if lookup "v1" "Secret" .Release.Namespace "" }}true{{ end }}
{{- end }}

{{/* The clients that Bitnami's NetworkPolicy admits without allowExternal, as JSON. It has the context of an edit. */}}
{{- define "etcd-cluster.policyClients" -}}
{{- $policy := deepCopy .Values.networkPolicy }}
{{- include "etcd-cluster.renderValue" (list . $policy "extraIngress") }}
{{- $clients := list (dict "podSelector" (dict "matchLabels" (dict (print .fullname "-client") "true"))) }}
{{- with $policy.ingressNSMatchLabels }}
{{- $clients = append $clients (dict "namespaceSelector" (dict "matchLabels" (include "etcd-cluster.strings" . | fromJson))
  "podSelector" (dict "matchLabels" (include "etcd-cluster.strings" ($policy.ingressNSPodMatchLabels | default dict) | fromJson))) }}
{{- end }}
{{- range $policy.extraIngress }}
{{- if or (not .ports) (regexMatch `"port":(2379\b|"client")` (toJson .ports)) }}
{{- $clients = concat $clients (.from | default (list (dict "anyone" dict))) }}
{{- end }}
{{- end }}
{{- toJson $clients }}
{{- end }}

{{/* Not empty if the first list is empty, which allows every address, or has a range that the second one lacks. */}}
{{- define "etcd-cluster.hasOtherRanges" -}}
{{- if not (first .) }}true{{ end }}
{{- range first . }}{{ if not (has . (last $)) }}true{{ end }}{{ end }}
{{- end }}

{{/*
Fails if the values restrict access and the rendered spec does not, mostly because an existingCluster keeps its settings. A field under
the value spec is the user's decision. The arguments are the root context, the rendered spec and the flags from the values.
*/}}
{{- define "etcd-cluster.checkAccess" -}}
{{- $root := first . }}
{{- $values := $root.Values }}
{{- $spec := index . 1 }}
{{- $prefix := include "etcd-cluster.prefix" $root }}
{{- $tls := $values.auth.client.secureTransport }}
{{- /* The chart's own default is a string, because Bitnami's default is false. After the takeover, --reuse-values can bring a default back as a boolean. */}}
{{- $certificates := and (has true (list $values.auth.client.enableAuthentication ($values.client).enableAuthentication)) (not (include "etcd-cluster.hasTakenOver" $root)) }}
{{- /* Each entry has a value, whether it is set, the field and setting that it needs, and the field's default. */}}
{{- $needs := list
  (list "auth.rbac.create" (and (include "etcd-cluster.auth" $root) (ne (toString $values.auth.rbac.enabled) "false")) "security.auth.mode" "Enabled" "Disabled")
  (list "auth.client.secureTransport" $tls "security.tls.client.mode" "Required" "Required")
  (list "auth.client.enableAuthentication" (and $tls $certificates) "security.tls.client.clientCertificates" "Required" "Required")
  (list "auth.peer.secureTransport" (eq (toString ($values.auth.peer).secureTransport) "true") "security.tls.peer.mode" "Required" "Required")
  (list "service.type" (eq $values.service.type "ClusterIP") "services.client.type" "ClusterIP" "ClusterIP") }}
{{- range $flag, $value := pick (last .) "cipher-suites" "tls-min-version" "cors" "host-whitelist" "auth-token-ttl" "bcrypt-cost" }}
{{- $needs = append $needs (list "extraEnvVars" true (print "config." $flag) (include "etcd-cluster.string" $value) "unset") }}
{{- end }}
{{- $problems := list }}
{{- $edit := dict }}
{{- range $needs }}
{{- $field := index . 2 }}
{{- $current := include "etcd-cluster.valueAt" (list $spec $field) | trimAll `"` | default (last .) }}
{{- if and (index . 1) (index . 3) (ne $current (index . 3 | toJson | trimAll `"`)) (not (include "etcd-cluster.valueAt" (list $values.spec $field))) }}
{{- $_ := set $edit (print "spec." $field) (index . 3) }}
{{- $keep := ternary "remove the variable" (printf "set %sspec.%s to %s" $prefix $field $current) (eq (first .) "extraEnvVars") }}
{{- $problems = append $problems (printf "%s%s needs spec.%s to be %s, but it is %s. To keep the cluster as it is, %s" $prefix (first .) $field (index . 3) $current $keep) }}
{{- end }}
{{- end }}
{{- with $problems }}
{{- include "etcd-cluster.reject" (list $root $edit (printf "EtcdCluster %s allows more access than these values. The edit restricts it, which may lock clients out.\n- %s"
  (include "etcd-cluster.name" $root) (join "\n- " .))) }}
{{- end }}
{{- $policy := dig "security" "networkPolicy" dict $values.spec | default dict }}
{{- if and (pick $policy "clients" "metrics") (not ($spec.security.networkPolicy).mode) }}
{{- fail (printf "%[1]sspec.security.networkPolicy lists sources, but has no mode: set %[1]sspec.security.networkPolicy.mode to Enabled, or to Disabled to allow all sources" $prefix) }}
{{- end }}
{{- $client := ($values.spec.services).client | default dict }}
{{- if and $values.service.loadBalancerSourceRanges $client.loadBalancerSourceRanges
  (include "etcd-cluster.hasOtherRanges" (list $client.loadBalancerSourceRanges $values.service.loadBalancerSourceRanges)) }}
{{- fail (printf "%[1]sservice.loadBalancerSourceRanges has no effect, and %[1]sspec.services.client.loadBalancerSourceRanges has other ranges: set the first to [], and list the ranges in the second" $prefix) }}
{{- end }}
{{- if $values.existingCluster }}
{{- if ne (dig "services" "client" "name" (print $values.existingCluster "-client") $spec) (include "etcd-cluster.fullname" $root) }}
{{- include "etcd-cluster.checkMigratedService" $root }}
{{- end }}
{{- $live := include "etcd-cluster.live" $root | fromJson }}
{{- if $live }}
{{- include "etcd-cluster.checkTakeoverPassword" (list $root $live) }}
{{- else if not (or $tls ((($values.spec.security).tls).client).mode (include "etcd-cluster.hasLookup" $root)) }}
{{- /* There is no edit, because pasting it could turn TLS off. */}}
{{- fail (printf "the chart cannot read EtcdCluster %[1]s, and would turn its client TLS off. Set %[2]sspec.security.tls.client.mode to the output of: kubectl get etcdclusters.etcd.etcd.io %[1]s --namespace %[3]s --output jsonpath={.spec.security.tls.client.mode}"
  $values.existingCluster $prefix $root.Release.Namespace) }}
{{- end }}
{{- end }}
{{- end }}

{{/* Fails if a migrated Service is more exposed than the values say. Neither the chart nor the operator changes these settings. */}}
{{- define "etcd-cluster.checkMigratedService" -}}
{{- $name := include "etcd-cluster.fullname" . }}
{{- $live := lookup "v1" "Service" .Release.Namespace $name }}
{{- $type := dig "spec" "type" "ClusterIP" $live }}
{{- $prefix := include "etcd-cluster.prefix" . }}
{{- $service := deepCopy .Values.service }}
{{- $client := (.Values.spec.services).client | default dict }}
{{- $ranges := $client.loadBalancerSourceRanges | default $service.loadBalancerSourceRanges }}
{{- $problem := printf "Service %s has the type %s, and the chart does not manage a migrated Service." $name $type }}
{{- $patch := printf "First run: kubectl patch service %s --namespace %s --type merge --patch" $name .Release.Namespace }}
{{- if eq $type "ClusterIP" }}
{{- else if has "ClusterIP" (list $service.type $client.type) }}
{{- fail (printf `%s To keep it exposed, set %sservice.type to %s, and do not set %sspec.services.client.type to ClusterIP. Otherwise, close it. %s '{"spec":{"type":"ClusterIP","loadBalancerSourceRanges":null}}'`
  $problem $prefix $type $prefix $patch) }}
{{- else if ne $type "LoadBalancer" }}
{{- else if and $ranges (include "etcd-cluster.hasOtherRanges" (list $live.spec.loadBalancerSourceRanges $ranges)) }}
{{- fail (printf "%s It allows other addresses than loadBalancerSourceRanges in the values. %s '%s'"
  $problem $patch (dict "spec" (dict "loadBalancerSourceRanges" $ranges) | toJson | replace "'" `\u0027`)) }}
{{- else }}
{{- /* An annotation may keep a load balancer private. Its value may be a credential. */}}
{{- include "etcd-cluster.renderValue" (list . $service "annotations") }}
{{- range $key, $value := $service.annotations }}
{{- if ne (include "etcd-cluster.string" $value) (dig "annotations" $key "" $live.metadata) }}
{{- fail (printf "%s Set its annotation %s with kubectl annotate, or remove it from %sservice.annotations" $problem $key $prefix) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* Not empty if an earlier revision of this release has taken the existingCluster over. */}}
{{- define "etcd-cluster.hasTakenOver" -}}
{{- if and .Values.existingCluster (not .Release.IsInstall) }}
{{- $live := include "etcd-cluster.live" . | fromJson }}
{{- if or (dig "metadata" "annotations" "etcd-cluster/applied-values" "" $live) (lookup "v1" "ConfigMap" .Release.Namespace (print .Values.existingCluster "-chart-values")) }}true{{ end }}
{{- end }}
{{- end }}

{{/* Fails if a takeover would replace the root password, which may have been changed since the migration. The arguments are the root context and the cluster. */}}
{{- define "etcd-cluster.checkTakeoverPassword" -}}
{{- $root := first . }}
{{- $live := last . }}
{{- $namespace := $root.Release.Namespace }}
{{- $rbac := $root.Values.auth.rbac }}
{{- if and (include "etcd-cluster.auth" $root) (or $rbac.existingSecret $rbac.rootPassword) (not (($root.Values.spec.security).auth).rootSecret)
  (eq (dig "spec" "security" "auth" "mode" "" $live) "Enabled")
  (not (include "etcd-cluster.hasTakenOver" $root)) }}
{{- $secret := merge (dig "spec" "security" "auth" "rootSecret" dict $live) (dict "name" (print $live.metadata.name "-root") "key" "password") }}
{{- $current := dig "data" $secret.key "" (lookup "v1" "Secret" $namespace $secret.name) }}
{{- $wanted := include "etcd-cluster.string" $rbac.rootPassword | b64enc }}
{{- if $rbac.existingSecret }}
{{- $named := include "etcd-cluster.rootSecret" $root | fromJson }}
{{- $wanted = dig "data" $named.key "" (lookup "v1" "Secret" $namespace $named.name) }}
{{- end }}
{{- if and $current $wanted (ne $current $wanted) }}
{{- include "etcd-cluster.reject" (list $root (dict "auth.rbac.existingSecret" $secret.name "auth.rbac.existingSecretPasswordKey" $secret.key)
  (printf "the takeover would replace the root password of EtcdCluster %s with the one from %sauth.rbac. Set the current password there, or use the edit. You can change it after the takeover"
    $live.metadata.name (include "etcd-cluster.prefix" $root))) }}
{{- end }}
{{- end }}
{{- end }}
