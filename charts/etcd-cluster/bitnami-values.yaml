# What this chart does with each value of Bitnami's etcd chart 12.0.20, and with the older names that the charts of Milvus,
# APISIX and Mayastor set. The checks, the release notes and the README are generated from this table. A name includes the
# values below it, unless they are listed themselves. Other values are assumed to belong to a parent chart.

applied: [global, enabled, nameOverride, fullnameOverride, existingCluster, replicaCount, version, clusterDomain,
  auth.rbac.create, auth.rbac.enabled, auth.rbac.rootPassword, auth.rbac.existingSecret, auth.rbac.existingSecretPasswordKey,
  auth.client.secureTransport, auth.client.enableAuthentication, auth.peer.secureTransport,
  persistence.enabled, persistence.size, persistence.storageClass, persistence.labels, persistence.annotations,
  service.type, service.annotations, service.port, pdb.create, autoCompactionMode, autoCompactionRetention, extraEnvVars,
  commonLabels, podLabels, podAnnotations, resources, nodeSelector, tolerations, affinity, topologySpreadConstraints,
  priorityClassName, spec, requireOperator]

ignored:
  - because: The operator runs etcd's own image, with its own probes and a restricted security context.
    values: [image, kubeVersion, usePasswordFiles, logLevel, debug, maxProcs, resourcesPreset, livenessProbe, readinessProbe,
      startupProbe, customLivenessProbe, customReadinessProbe, customStartupProbe, podSecurityContext, containerSecurityContext,
      securityContext, volumePermissions, serviceAccount, automountServiceAccountToken, shareProcessNamespace, hostAliases,
      terminationGracePeriodSeconds, global.security, global.compatibility]
  - because: The operator manages membership, rolling updates, disruptions and defragmentation.
    values: [initialClusterToken, initialClusterState, removeMemberOnContainerTermination, lifecycleHooks, preUpgradeJob,
      updateStrategy, podManagementPolicy, statefulset, defrag, pdb.enabled, pdb.minAvailable, pdb.maxUnavailable]
  - because: The operator issues and mounts the keys, and members verify each other's certificates.
    values: [auth.client.certFilename, auth.client.certKeyFilename, auth.client.caFilename, auth.peer.certFilename,
      auth.peer.certKeyFilename, auth.peer.caFilename, auth.peer.useAutoTLS, auth.peer.enableAuthentication, auth.token.privateKey.filename]
  - because: Clients do not use these ports and names. The operator's chart sets up monitoring.
    values: [metrics, containerPorts, service.ports, service.peerPort, service.nodePorts, service.clientPortNameOverride,
      service.peerPortNameOverride, service.metricsPortNameOverride, service.headless, commonAnnotations]
  - because: They only matter together with a rejected value.
    values: [networkPolicy, nodeAffinityPreset, persistentVolumeClaimRetentionPolicy, service.sessionAffinityConfig, startFromSnapshot,
      disasterRecovery, diagnosticMode]
  - because: Only the parent chart reads them.
    values: [name, prefix, timeout, auth.tls, localpvScConfig, persistence.reclaimPolicy]

# A value is accepted if it is empty or in "allowed", if the feature in "with" is off, or if the value in "set" is set too.
# With "migrated", an existingCluster has it already. "advice" replaces the default advice.
rejected:
  # Access
  - {values: [service.loadBalancerSourceRanges], with: loadBalancer, set: spec.services.client.loadBalancerSourceRanges}
  - {values: [service.loadBalancerClass], with: loadBalancer, set: spec.services.client.loadBalancerClass}
  - {values: [service.loadBalancerIP], with: loadBalancer, advice: set your load balancer's annotation in service.annotations}
  - {values: [service.nodePorts.client, service.nodePorts.clientPort], with: nodePorts, set: spec.services.client.nodePort}
  - {values: [service.externalTrafficPolicy], allowed: [Cluster], with: nodePorts, set: spec.services.client.externalTrafficPolicy}
  - {values: [service.type], allowed: [ClusterIP], with: otherAliasType, advice: "with existingCluster, set spec.services.client.type"}
  - {values: [service.port, service.ports.client, containerPorts.client], allowed: [2379], advice: "use 2379, or set spec.services.aliases"}
  - {values: [service.clusterIP, service.externalIPs, service.extraPorts], migrated: true, advice: create your own Service next to the one in spec.services}
  - {values: [service.sessionAffinity], allowed: [None], migrated: true, advice: create your own Service next to the one in spec.services}
  - {values: [service.enabled], allowed: [true], advice: restrict access with spec.security.networkPolicy}
  - values: [networkPolicy.allowExternal]
    allowed: [true]
    with: networkPolicy
    set: spec.security.networkPolicy.mode
    advice: set spec.security.networkPolicy.mode to Enabled, and list the clients in spec.security.networkPolicy.clients
  - {values: [networkPolicy.allowExternalEgress], allowed: [true], with: networkPolicy, advice: create your own egress policy next to spec.security.networkPolicy}
  - {values: [extraDeploy], advice: add these objects to a parent chart}
  # Authentication
  - {values: [auth.rbac.enabled], allowed: [true], with: auth, set: spec.security.auth.mode, advice: "set auth.rbac.create to false, or spec.security.auth.mode"}
  - {values: [auth.rbac.allowNoneAuthentication, allowNoneAuthentication], allowed: [true], with: anonymous, set: spec.security.auth.mode}
  - {values: [auth.token.enabled], allowed: [true], with: auth, migrated: true, set: spec.security.auth.tokens.type}
  - {values: [auth.token.type], allowed: [jwt], with: auth, migrated: true, set: spec.security.auth.tokens.type}
  - {values: [auth.token.ttl], allowed: [10m], with: auth, migrated: true, set: spec.config.auth-token-ttl}
  - {values: [auth.token.privateKey.existingSecret], with: auth, migrated: true, set: spec.security.auth.tokens.signingKey}
  - {values: [auth.token.signMethod], allowed: [RS256, HS256], with: auth, migrated: true, set: spec.security.auth.tokens.signingKey}
  - {values: [auth.client.useAutoTLS], allowed: [false], advice: "set spec.security.tls, or use the certificates that the operator issues"}
  - {values: [auth.client.existingSecret], migrated: true, set: spec.security.tls.client.source}
  - {values: [auth.peer.existingSecret], with: peerTLS, migrated: true, set: spec.security.tls.peer.source}
  - {values: [client.secureTransport], allowed: [false], set: auth.client.secureTransport}
  - {values: [peer.secureTransport], allowed: [false], set: auth.peer.secureTransport}
  # Data
  - {values: [startFromSnapshot.enabled], allowed: [false], set: spec.bootstrap}
  - {values: [disasterRecovery.enabled], allowed: [false], set: spec.backup}
  - {values: [persistence.existingClaim], with: persistence, migrated: true, set: spec.bootstrap}
  - {values: [persistence.selector], with: persistence, set: spec.storage.storageClassName}
  - {values: [persistence.accessModes, persistence.accessMode], allowed: [[ReadWriteOnce], ReadWriteOnce], with: persistence, advice: use ReadWriteOnce}
  - {values: [extraVolumeClaimTemplates], set: spec.storage.wal}
  - {values: [persistentVolumeClaimRetentionPolicy.enabled], allowed: [false], set: spec.storage.retention}
  - {values: [statefulset.replicaCount], set: spec.size}
  - {values: [configuration, existingConfigmap, configFileConfigMap], advice: set spec.config}
  - {values: [command, args, extraEnvVarsCM, extraEnvVarsSecret, envVarsConfigMap], advice: set extraEnvVars or spec.config}
  - {values: [diagnosticMode.enabled], allowed: [false], set: spec.paused}
  - {values: [initContainers], set: spec.podTemplate.spec.initContainers}
  - {values: [sidecars], set: spec.podTemplate.spec.sidecars}
  - {values: [extraVolumes], set: spec.podTemplate.spec.volumes}
  - {values: [extraVolumeMounts], set: spec.podTemplate.spec.volumeMounts}
  # Placement
  - values: [podAntiAffinityPreset]
    allowed: [soft]
    with: presets
    set: spec.podTemplate.spec.affinity.podAntiAffinity
    advice: >-
      set spec.podTemplate.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution to
      [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {etcd.etcd.io/cluster: NAME}}}]
  - {values: [podAffinityPreset], with: presets, set: spec.podTemplate.spec.affinity.podAffinity}
  - {values: [nodeAffinityPreset.type], with: presets, set: spec.podTemplate.spec.affinity.nodeAffinity}
  - {values: [schedulerName], allowed: [default-scheduler], set: spec.podTemplate.spec.schedulerName}
  - {values: [runtimeClassName], advice: select the nodes with nodeSelector}
  - {values: [namespaceOverride], with: otherNamespace, advice: install the release in that namespace}
