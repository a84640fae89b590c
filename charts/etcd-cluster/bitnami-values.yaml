# What this chart does with each value of Bitnami's etcd chart 12.0.20, and with the older names that the charts of Milvus,
# APISIX and Mayastor set. The checks, the release notes and the README are generated from this table. A name includes the
# values below it, unless they are listed themselves. Other values are assumed to belong to a parent chart.

applied: [global, enabled, nameOverride, fullnameOverride, existingCluster, replicaCount, version, clusterDomain,
  auth.rbac.create, auth.rbac.enabled, auth.rbac.rootPassword, auth.rbac.existingSecret, auth.rbac.existingSecretPasswordKey,
  auth.client.secureTransport, auth.client.enableAuthentication, auth.peer.secureTransport, auth.token.ttl,
  persistence.enabled, persistence.size, persistence.storageClass, persistence.labels, persistence.annotations,
  service.type, service.annotations, service.port, pdb.create, autoCompactionMode, autoCompactionRetention, extraEnvVars,
  commonLabels, podLabels, podAnnotations, resources, nodeSelector, tolerations, affinity, topologySpreadConstraints,
  priorityClassName, spec, requireOperator]

# The notes print "because" for the values that are set. Values in backticks get the sub-chart's prefix.
ignored:
  - because: The operator runs etcd's own image. Set `version`, and for another registry `spec.repository` and `spec.podTemplate.spec.imagePullSecrets`.
    values: [image]
  - because: etcd logs at the level info. Set `spec.config.log-level`.
    values: [logLevel, debug]
  - because: Set GOMAXPROCS in `extraEnvVars`.
    values: [maxProcs]
  - because: There are no presets. Set `resources`.
    values: [resourcesPreset]
  - because: The operator defines the probes. Set their timing in `spec.podTemplate.spec.probes`.
    values: [livenessProbe, readinessProbe, startupProbe, customLivenessProbe, customReadinessProbe, customStartupProbe]
  - because: Members run as a non-root user, by default 65532, with a restricted security context. Set the user and fsGroup in `spec.podTemplate.spec.securityContext`.
    values: [podSecurityContext, containerSecurityContext, securityContext, global.compatibility]
  - because: No init container changes the owner of a volume. If a volume ignores fsGroup, run chown on it, or set `spec.podTemplate.spec.securityContext.runAsUser`.
    values: [volumePermissions]
  - because: The chart creates no ServiceAccount, and members mount no token. Name your own in `spec.podTemplate.spec.serviceAccountName`.
    values: [serviceAccount, automountServiceAccountToken]
  - because: Members have 30 seconds to stop. Set `spec.podTemplate.spec.terminationGracePeriodSeconds`.
    values: [terminationGracePeriodSeconds]
  - because: An EtcdCluster has no equivalent.
    values: [kubeVersion, usePasswordFiles, shareProcessNamespace, hostAliases, lifecycleHooks, global.security]
  - because: The operator manages membership and rolling updates. To limit when members restart, set `spec.maintenance.window`.
    values: [initialClusterToken, initialClusterState, removeMemberOnContainerTermination, preUpgradeJob, updateStrategy, podManagementPolicy, statefulset]
  - because: Automatic defragmentation is off by default. To enable it, set `spec.maintenance.defragmentation.freePercent`, for example to 50.
    values: [defrag]
  - because: The operator sizes the PodDisruptionBudget to protect the quorum. To disable it, set `pdb.create` to false.
    values: [pdb.enabled, pdb.minAvailable, pdb.maxUnavailable]
  - because: With TLS, the operator issues and mounts the certificates. To use your own, set `spec.security.tls.client.source` or `spec.security.tls.peer.source`.
    values: [auth.client.certFilename, auth.client.certKeyFilename, auth.client.caFilename, auth.peer.certFilename,
      auth.peer.certKeyFilename, auth.peer.caFilename]
  - because: Members verify each other's certificates unless `auth.peer.secureTransport` is false.
    values: [auth.peer.useAutoTLS, auth.peer.enableAuthentication]
  - because: To sign tokens with your own key, set `spec.security.auth.tokens.signingKey`.
    values: [auth.token.privateKey.filename]
  - because: Members serve metrics on port 2381, but no PodMonitor exists by default. Set metrics.podMonitor.enabled in the operator's chart.
    values: [metrics]
  - because: The ports and their names are fixed. For another client port or Service, set `spec.services.aliases`.
    values: [containerPorts, service.ports, service.peerPort, service.nodePorts, service.clientPortNameOverride,
      service.peerPortNameOverride, service.metricsPortNameOverride, service.headless]
  - because: Set `podAnnotations`, `service.annotations` or `persistence.annotations`.
    values: [commonAnnotations]
  - because: No NetworkPolicy exists by default. Set `spec.security.networkPolicy.mode` to Enabled.
    values: [networkPolicy]
  - because: By default, PVCs outlive the cluster, but the PVC of a removed member is deleted. Set `spec.storage.retention`.
    values: [persistentVolumeClaimRetentionPolicy]
  - because: No backups are taken by default. Set `spec.backup`, and `spec.bootstrap` to start from a backup.
    values: [startFromSnapshot, disasterRecovery]
  - because: They only matter together with a rejected value, whose error names the replacement.
    values: [nodeAffinityPreset, service.sessionAffinityConfig, diagnosticMode]
  - because: Only the parent chart reads them.
    values: [name, prefix, timeout, auth.tls, localpvScConfig, persistence.reclaimPolicy]

# The defaults in values.yaml that exist only for parent charts to read. The notes do not list them as ignored. They do list
# a value from the user, so each default differs from what users write: ports are strings, and maps are empty.
placeholders:
  service.ports: {client: "2379", peer: "2380", metrics: "2381"}
  containerPorts: {client: "2379", peer: "2380", metrics: "2381"}
  service.nodePorts: {}
  service.headless: {}
  metrics: {}
  networkPolicy: {}
  startFromSnapshot: {}
  disasterRecovery: {}

# Entries of extraEnvVars that cannot become flags, and that clients do not depend on.
ignoredVariables: [ETCD_ENABLE_PPROF, ETCD_DEBUG, ETCD_LOGGER, ETCD_LOG_FORMAT, ETCD_LOG_OUTPUTS, ETCD_ENABLE_LOG_ROTATION,
  ETCD_LOG_ROTATION_CONFIG_JSON]
ignoredVariablesIfOff: [ETCD_ENABLE_V2, ETCD_PROXY, ETCD_AUTO_TLS, ETCD_PEER_AUTO_TLS, ETCD_FORCE_NEW_CLUSTER,
  ETCD_START_FROM_SNAPSHOT, ETCD_DISASTER_RECOVERY]

# A value is accepted if it is empty or in "allowed", if the feature in "with" is off, or if the value in "set" is set too.
# With "migrated", an existingCluster has it already. "met" replaces the checks of "set" and "migrated": it is a template that
# prints something if the spec restricts access as the value does. Its context has the fields spec and fullname.
#
# The rejection prints "advice", which defaults to naming "set", and "note". Values in backticks get the sub-chart's prefix.
# "edit" is a template for a map from dotted paths to new values. By default, it copies the value to "set". The rejected
# value is reset unless the edit has "set". "object" is a template for an object that the user has to create.
# Both get the root context with these fields: path and value (what was rejected), set, spec (as rendered), features,
# name (of the EtcdCluster) and fullname (of its Service).
rejected:
  # Access
  - values: [service.loadBalancerSourceRanges]
    with: loadBalancer
    set: spec.services.client.loadBalancerSourceRanges
    edit: &clientService |
      {{ .set }}: {{ ternary (int .value) .value (hasSuffix "nodePort" .set) | toJson }}
      {{ if ne .Values.service.type "ClusterIP" }}spec.services.client.type: {{ ternary "LoadBalancer" "NodePort" .features.loadBalancer }}{{ end }}
      {{ include "etcd-cluster.advice.serviceAnnotations" . }}
  - {values: [service.loadBalancerClass], with: loadBalancer, set: spec.services.client.loadBalancerClass, edit: *clientService}
  - values: [service.loadBalancerIP]
    with: loadBalancer
    advice: set your load balancer's annotation in `service.annotations`, or create a second load balancer
    note: &ungated >-
      Create your own Service only when the cluster is Ready, and delete it during a restore or a mirror.
      The operator cannot close it until authentication is enabled and the data is complete.
    object: &ownService '{{ include "etcd-cluster.advice.service" . }}'
  - {values: [service.nodePorts.client, service.nodePorts.clientPort], with: nodePorts, set: spec.services.client.nodePort, edit: *clientService}
  - {values: [service.externalTrafficPolicy], allowed: [Cluster], with: nodePorts, set: spec.services.client.externalTrafficPolicy, edit: *clientService}
  - values: [service.type]
    allowed: [ClusterIP]
    with: otherAliasType
    advice: with `existingCluster`, set `spec.services.client.type`
    edit: |
      spec.services.client.type: {{ toJson .value }}
      {{ include "etcd-cluster.advice.serviceAnnotations" . }}
  - values: [service.port, service.ports.client, containerPorts.client]
    allowed: [2379]
    advice: use 2379, and add a Service for the other port to `spec.services.aliases`
    edit: |
      {{- $aliases := (.spec.services).aliases | default list }}
      {{- $ports := list 0 2379 }}
      {{- range $aliases }}{{ $ports = append $ports (int .port) }}{{ end }}
      {{- range list "service.port" "service.ports.client" "containerPorts.client" }}
      {{- $port := include "etcd-cluster.valueAt" (list $.Values .) | trimAll `"` | int }}
      {{- if not (has $port $ports) }}{{ $aliases = append $aliases (dict "name" (print $.name "-port-" $port) "port" $port) }}{{ end }}
      {{- end }}
      spec.services.aliases: {{ uniq $aliases | toJson }}
  - {values: [service.clusterIP, service.externalIPs, service.extraPorts], migrated: true, advice: create your own Service, note: *ungated, object: *ownService}
  - {values: [service.sessionAffinity], allowed: [None], migrated: true, advice: create your own Service, note: *ungated, object: *ownService}
  - values: [service.enabled]
    allowed: [true]
    advice: use a ClusterIP Service
    note: To restrict access, set `spec.security.networkPolicy.mode` to Enabled.
    edit: "service.type: ClusterIP"
  - values: [networkPolicy.allowExternal]
    allowed: [true]
    with: networkPolicy
    set: spec.security.networkPolicy.mode
    advice: set `spec.security.networkPolicy.mode` to Enabled, and list the clients in `spec.security.networkPolicy.clients`
    note: >-
      Only that list decides, so the edit moves `networkPolicy.extraIngress` and `networkPolicy.ingressNSMatchLabels` there.
      It keeps the clients that your values list there, and replaces the list of an `existingCluster`.
    met: |
      {{- $own := (.Values.spec.security).networkPolicy | default dict }}
      {{- $policy := (.spec.security).networkPolicy | default dict }}
      {{- $lists := or .Values.networkPolicy.extraIngress .Values.networkPolicy.ingressNSMatchLabels }}
      {{- $bitnami := include "etcd-cluster.policyClients" . | fromJsonArray | uniq }}
      {{- $clients := $policy.clients | default list | uniq }}
      {{- $same := and (eq (len $clients) (len $bitnami)) (eq (len $clients) (concat $clients $bitnami | uniq | len)) }}
      {{- if eq (toString $own.mode) "Disabled" }}true
      {{- else if and (eq (toString $policy.mode) "Enabled") (or $same (and (kindIs "slice" $own.clients) (not $lists))) }}true
      {{- end }}
    edit: |
      {{- $own := ((.Values.spec.security).networkPolicy).clients | default list }}
      {{ .set }}: Enabled
      spec.security.networkPolicy.clients: {{ concat (include "etcd-cluster.policyClients" . | fromJsonArray) $own | uniq | toJson }}
      {{ if .Values.networkPolicy.extraIngress }}networkPolicy.extraIngress: []{{ end }}
      {{ if .Values.networkPolicy.ingressNSMatchLabels }}networkPolicy.ingressNSMatchLabels: ""{{ end }}
  - values: [networkPolicy.allowExternalEgress]
    allowed: [true]
    with: networkPolicy
    advice: create your own egress NetworkPolicy
    object: |
      {{- $policy := deepCopy .Values.networkPolicy }}
      {{- include "etcd-cluster.renderValue" (list . $policy "extraEgress") }}
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: {{ .name }}-egress}
      spec:
        podSelector: {matchLabels: {etcd.etcd.io/cluster: {{ .name }}}}
        policyTypes: [Egress]
        egress:
        - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
        - to: [{podSelector: {matchLabels: {etcd.etcd.io/cluster: {{ .name }}}}}]
        {{- range $policy.extraEgress }}
        - {{ toJson . }}
        {{- end }}
  - {values: [extraDeploy], advice: add these objects to a parent chart, note: The edit only removes the value.}
  # Authentication
  - values: [auth.rbac.enabled]
    allowed: [true]
    with: auth
    set: spec.security.auth.mode
    advice: set `auth.rbac.create` to false
    note: This disables authentication. To keep it, set only `spec.security.auth.mode` to Enabled.
    edit: "{auth.rbac.create: false, auth.rbac.enabled: false}"
  - values: [auth.rbac.allowNoneAuthentication, allowNoneAuthentication]
    allowed: [true]
    with: anonymous
    set: spec.security.auth.mode
    note: Clients then have to log in.
    edit: "{auth.rbac.create: true, {{ .set }}: Enabled}"
  - {values: [auth.token.enabled], allowed: [true], with: auth, migrated: true, set: spec.security.auth.tokens.type, edit: "{{ .set }}: Simple"}
  - {values: [auth.token.type], allowed: [jwt], with: auth, migrated: true, set: spec.security.auth.tokens.type, edit: "{{ .set }}: Simple"}
  - values: [auth.token.ttl]
    with: jwt
    set: spec.config.auth-token-ttl
    note: This applies only if that field or an `existingCluster` has a longer lifetime. The edit restarts running members.
    met: |
      {{- $seconds := (.spec.config | default dict) | dig "auth-token-ttl" 0 | int }}
      {{- $limit := include "etcd-cluster.flagValue" (list . "auth-token-ttl" .Values.auth.token.ttl) | default 600 | int }}
      {{- if and $seconds (or (le $seconds $limit) (eq (toString .Values.auth.token.ttl) "10m")) }}true{{ end }}
    edit: '{{ .set }}: {{ include "etcd-cluster.flagValue" (list . "auth-token-ttl" .value) | default "600" | quote }}'
  - values: [auth.token.privateKey.existingSecret]
    with: jwt
    migrated: true
    set: spec.security.auth.tokens.signingKey
    note: Simple tokens need no key.
    edit: &signingKey |
      {{- $token := .Values.auth.token }}
      {{- if and (ne (toString $token.enabled) "false") (eq ($token.type | default "jwt") "jwt") }}
      spec.security.auth.tokens.type: JWT
      {{ .set }}:
        name: {{ tpl (($token.privateKey).existingSecret | default (print .fullname "-jwt-token")) . | quote }}
        key: {{ ($token.privateKey).filename | default "jwt-token.pem" | quote }}
        method: {{ $token.signMethod | default "RS256" | quote }}
      {{- end }}
  - values: [auth.token.signMethod]
    allowed: [RS256, HS256]
    with: jwt
    migrated: true
    set: spec.security.auth.tokens.signingKey
    note: Create its Secret with a private key for this method. Simple tokens need no key.
    edit: *signingKey
  - values: [auth.client.useAutoTLS]
    allowed: [false]
    with: clientTLS
    advice: use the operator's certificates, and set `auth.client.enableAuthentication` to false
    note: Clients then need no certificate, as with Bitnami's chart. To keep mutual TLS, set only `auth.client.useAutoTLS` to false.
    edit: |
      auth.client.enableAuthentication: false
      spec.security.tls.client.clientCertificates: {{ (((.Values.spec.security).tls).client).clientCertificates | default "Disabled" }}
  - values: [auth.client.existingSecret]
    with: clientTLS
    migrated: true
    set: spec.security.tls.client.source
    note: >-
      The Secret in the edit needs tls.crt, tls.key and ca.crt, valid for server and client authentication and for MEMBERS.
      If your clients have no certificate, which is Bitnami's default, also set `spec.security.tls.client.clientCertificates` to Disabled.
    edit: |
      {{- $secret := include "etcd-cluster.advice.certificate" . }}
      {{ .set }}: {secrets: {server: {{ $secret }}, operator: {{ $secret }}}}
  - values: [auth.peer.existingSecret]
    with: peerTLS
    migrated: true
    set: spec.security.tls.peer.source
    note: The Secret in the edit needs tls.crt, tls.key and ca.crt, valid for server and client authentication and for MEMBERS.
    edit: '{{ .set }}: {secrets: {member: {{ include "etcd-cluster.advice.certificate" . }}}}'
  - values: [client.secureTransport]
    allowed: [false]
    set: auth.client.secureTransport
    edit: |
      {{ .set }}: true
      {{- if not (or .Values.client.enableAuthentication .Values.existingCluster ((.Values.spec.security).tls).client) }}
      spec.security.tls.client.clientCertificates: Disabled
      {{- end }}
  - {values: [peer.secureTransport], allowed: [false], set: auth.peer.secureTransport}
  # Data
  - values: [startFromSnapshot.enabled]
    allowed: [false]
    set: spec.bootstrap
    note: >-
      A new cluster starts from an EtcdBackup that imports the snapshot: check its file and etcd version.
      With authentication, use the root password of that data. If the edit names a Secret, create it with that password.
      An existing cluster keeps its data.
    edit: &bootstrap |
      {{- if not .features.exists }}
      {{ .set }}: {backupRef: {name: {{ .name }}-snapshot}}
      {{ if not .features.persistence }}persistence.enabled: true{{ end }}
      {{- if and .features.auth (not .Values.auth.rbac.rootPassword) (not .Values.auth.rbac.existingSecret) }}
      auth.rbac.existingSecret: {{ .fullname }}-password
      auth.rbac.existingSecretPasswordKey: etcd-root-password
      {{- end }}
      {{- end }}
    object: &import '{{ if not .features.exists }}{{ include "etcd-cluster.advice.import" . }}{{ end }}'
  - values: [disasterRecovery.enabled]
    allowed: [false]
    set: spec.backup
    edit: |
      {{- $recovery := .Values.disasterRecovery }}
      {{ .set }}:
        schedule: {{ ($recovery.cronjob).schedule | default "*/30 * * * *" | quote }}
        store: {volume: {claimName: {{ tpl (($recovery.pvc).existingClaim | default (print .name "-backups")) . | quote }}}}
        {{ with ($recovery.cronjob).snapshotHistoryLimit }}retention: {keepLast: {{ int . }}}{{ end }}
    object: |
      {{- $pvc := .Values.disasterRecovery.pvc | default dict }}
      {{- if not $pvc.existingClaim }}
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: {{ .name }}-backups}
      spec:
        accessModes: [ReadWriteMany]
        resources: {requests: {storage: {{ $pvc.size | default .Values.persistence.size | quote }}}}
        storageClassName: {{ $pvc.storageClassName | default "nfs" | quote }}
      {{- end }}
  - values: [persistence.existingClaim]
    with: persistence
    migrated: true
    set: spec.bootstrap
    note: >-
      A new cluster starts from an EtcdBackup that imports the database file: stop the old etcd, and check the file and etcd version.
      With authentication, use the root password of that data. If the edit names a Secret, create it with that password.
      An existing cluster keeps its data.
    edit: *bootstrap
    object: *import
  - values: [persistence.selector]
    with: persistence
    set: spec.storage.storageClassName
    note: Set the same storageClassName on the selected PersistentVolumes. A new class replaces running members.
    edit: "{{ .set }}: {{ .name }}"
  - {values: [persistence.accessModes, persistence.accessMode], allowed: [[ReadWriteOnce], ReadWriteOnce], with: persistence, advice: use ReadWriteOnce}
  - values: [extraVolumeClaimTemplates]
    with: persistence
    set: spec.storage.wal
    note: The only additional PVC is for the WAL. Adding it replaces running members.
    edit: |
      {{- $pvc := (ternary (toString .value | fromYamlArray) .value (kindIs "string" .value) | first).spec | default dict }}
      {{ .set }}:
        size: {{ (($pvc.resources).requests).storage | default "2Gi" | quote }}
        {{ with $pvc.storageClassName }}storageClassName: {{ quote . }}{{ end }}
  - values: [persistentVolumeClaimRetentionPolicy.enabled]
    allowed: [false]
    with: persistence
    set: spec.storage.retention
    edit: |
      {{ .set }}:
        whenDeleted: {{ .Values.persistentVolumeClaimRetentionPolicy.whenDeleted | default "Retain" | quote }}
        whenScaled: {{ .Values.persistentVolumeClaimRetentionPolicy.whenScaled | default "Retain" | quote }}
  - values: [statefulset.replicaCount]
    set: spec.size
    note: The edit scales a running cluster to this size. To keep its size, set only `statefulset.replicaCount` to "".
    edit: |
      {{ .set }}: {{ include "etcd-cluster.advice.size" .value }}
      replicaCount: {{ include "etcd-cluster.advice.size" .value }}
  - values: [configuration, command, args]
    advice: set `spec.config`
    note: >-
      The edit copies only the flags in the chart's etcd-flags.yaml.
      It drops the flags for certificates, so set `auth.client.secureTransport`, `auth.client.enableAuthentication` and `auth.peer.secureTransport` to keep mutual TLS.
    edit: &flags '{{ include "etcd-cluster.advice.flags" . }}'
  - values: [existingConfigmap, configFileConfigMap, extraEnvVarsCM, envVarsConfigMap]
    advice: set `spec.config` or `extraEnvVars`
    note: >-
      The edit copies only the flags in the chart's etcd-flags.yaml, and only if Helm can read the ConfigMap.
      It drops the flags for certificates, so set `auth.client.secureTransport`, `auth.client.enableAuthentication` and `auth.peer.secureTransport` to keep mutual TLS.
    edit: *flags
  - {values: [extraEnvVarsSecret], advice: "list the variables in `extraEnvVars`", note: The edit only removes the value.}
  - {values: [diagnosticMode.enabled], allowed: [false], set: spec.paused, note: The operator then neither creates nor changes members.}
  - values: [initContainers]
    set: spec.podTemplate.spec.initContainers
    note: &containers The edit omits unsupported fields, such as ports and securityContext, and mounts of etcd's own volumes.
    edit: &podItems '{{ include "etcd-cluster.advice.podItems" . }}'
  - {values: [sidecars], set: spec.podTemplate.spec.sidecars, note: *containers, edit: *podItems}
  - values: [extraVolumes]
    set: spec.podTemplate.spec.volumes
    note: The edit omits unsupported types, such as hostPath, and the names of etcd's own volumes.
    edit: *podItems
  - {values: [extraVolumeMounts], set: spec.podTemplate.spec.volumeMounts, note: The edit omits mounts of unsupported volumes., edit: *podItems}
  # Placement
  - values: [podAntiAffinityPreset]
    allowed: [soft]
    with: presets
    set: spec.podTemplate.spec.affinity.podAntiAffinity
    edit: &podPreset |
      {{- $term := printf "{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {etcd.etcd.io/cluster: %s}}}" .name }}
      {{- if eq (toString .value) "hard" }}
      {{ .set }}: {requiredDuringSchedulingIgnoredDuringExecution: [{{ $term }}]}
      {{- else if eq (toString .value) "soft" }}
      {{ .set }}: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {{ $term }}}]}
      {{- end }}
  - {values: [podAffinityPreset], with: presets, set: spec.podTemplate.spec.affinity.podAffinity, edit: *podPreset}
  - values: [nodeAffinityPreset.type]
    with: presets
    set: spec.podTemplate.spec.affinity.nodeAffinity
    edit: |
      {{- $preset := .Values.nodeAffinityPreset }}
      {{- $term := printf "{matchExpressions: [{key: %s, operator: In, values: %s}]}" (toJson $preset.key) (toStrings $preset.values | toJson) }}
      {{- if not (and $preset.key $preset.values) }}
      {{- else if eq (toString .value) "hard" }}
      {{ .set }}: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{{ $term }}]}}
      {{- else if eq (toString .value) "soft" }}
      {{ .set }}: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {{ $term }}}]}
      {{- end }}
  - {values: [schedulerName], allowed: [default-scheduler], set: spec.podTemplate.spec.schedulerName}
  - {values: [runtimeClassName], advice: "select the nodes with `nodeSelector`", note: "The edit only removes the value, so members use the default runtime."}
  - {values: [namespaceOverride], with: otherNamespace, advice: install the release in that namespace, note: The edit only removes the value.}
