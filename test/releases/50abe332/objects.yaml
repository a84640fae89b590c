apiVersion: v1
items:
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      etcd.etcd.io/begins-with: 93f0a4409a
      etcd.etcd.io/restore-rests-on: '{"restore":"demo-bootstrap","size":1,"version":"3.6.18","storage":{"medium":"Disk","size":"1Gi"},"tls":{"client":{"mode":"Disabled"},"peer":{"mode":"Disabled"},"certificates":{"duration":"2160h0m1s","authorityDuration":"87600h0m0s","overlap":"1h0m0s"}},"auth":{}}'
      etcd.etcd.io/restored-cluster-id: 452129162b584f8e
      etcd.etcd.io/restored-revision: "1799577948294391"
      etcd.etcd.io/restored-size: "45056"
    creationTimestamp: "2027-01-10T10:45:47Z"
    generation: 2
    name: demo
    namespace: continued-50abe332
    resourceVersion: "1166"
    uid: c0b7f31d-4ee3-48cb-8b0b-5f8685dd52b5
  spec:
    deletionProtection: Disabled
    healing:
      dataCheckInterval: 24h0m0s
      limits:
        clockDifferenceSeconds: 5
        diskLatencyMilliseconds: 500
      memberUnhealthyAfter: 10m0s
      quorumLoss: Manual
    podTemplate:
      metadata: {}
      spec:
        imagePullPolicy: IfNotPresent
        terminationGracePeriodSeconds: 30
    repository: gcr.io/etcd-development/etcd
    security:
      auth: {}
      networkPolicy: {}
      tls:
        certificates:
          authorityDuration: 87600h0m0s
          duration: 2160h0m1s
          overlap: 1h0m0s
        client:
          mode: Disabled
        peer:
          mode: Disabled
    services:
      client:
        type: ClusterIP
    size: 1
    storage:
      medium: Disk
      retention:
        whenDeleted: Delete
        whenScaled: Delete
      size: 1Gi
    version: 3.6.18
  status:
    ambientMesh: Excluded
    bootstrapMembers:
    - demo-0
    clusterID: 452129162b584f8e
    conditions:
    - lastTransitionTime: "2027-01-10T10:45:54Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 2
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-10T10:45:54Z"
      message: All members are up to date
      observedGeneration: 2
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-10T10:45:47Z"
      message: No problems
      observedGeneration: 2
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-10T10:45:54Z"
      message: All databases are below 80% of their quota
      observedGeneration: 2
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-10T10:45:54Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 2
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    endpoints:
    - http://demo-client.continued-50abe332.svc.cluster.local:2379
    - http://demo-0.continued-50abe332.svc.cluster.local:2379
    leader: demo-0
    lineage: Continued
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1799577948294391
      nextRevisionAt: "2027-01-10T10:45:54Z"
      quota: 318Mi
      sizeClass: Small
      sizes:
      - at: "2027-01-10T10:45:54Z"
        dbSize: 64Ki
      - at: "2027-01-10T10:45:54Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-10T10:45:58Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-10T10:45:54Z"
      id: 15ed1f87f01bfc8f
      name: demo-0
      revision: 1799577948294391
      role: leader
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 2
    phase: Running
    ready: 1/1
    readyMembers: 1
    restores:
    - demo-bootstrap
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      etcd.etcd.io/restore-rests-on: '{"restore":"unconfirmed","size":1,"version":"3.6.18","storage":{"medium":"Disk","size":"1Gi"},"tls":{"client":{"mode":"Disabled"},"peer":{"mode":"Disabled"},"certificates":{"duration":"2160h0m1s","authorityDuration":"87600h0m0s","overlap":"1h0m0s"}},"auth":{}}'
      etcd.etcd.io/restored-cluster-id: 853d5aefc0d777af
      etcd.etcd.io/restored-revision: "1799577990487539"
      etcd.etcd.io/restored-size: "45056"
    creationTimestamp: "2027-01-10T10:46:15Z"
    generation: 1
    name: demo
    namespace: emptied-50abe332
    resourceVersion: "1719"
    uid: 3b596293-83b1-414c-a999-3c6bb9f5ea4c
  spec:
    deletionProtection: Disabled
    healing:
      dataCheckInterval: 24h
      limits:
        clockDifferenceSeconds: 5
        diskLatencyMilliseconds: 500
      memberUnhealthyAfter: 10m
      quorumLoss: Manual
    podTemplate:
      metadata: {}
      spec:
        imagePullPolicy: IfNotPresent
        terminationGracePeriodSeconds: 30
    repository: gcr.io/etcd-development/etcd
    security:
      auth: {}
      networkPolicy: {}
      tls:
        certificates:
          authorityDuration: 87600h
          duration: 2160h1s
          overlap: 1h
        client:
          mode: Disabled
        peer:
          mode: Disabled
    services:
      client:
        type: ClusterIP
    size: 1
    storage:
      medium: Disk
      retention:
        whenDeleted: Delete
        whenScaled: Delete
      size: 1Gi
    version: 3.6.18
  status:
    ambientMesh: Excluded
    bootstrapMembers:
    - demo-0
    clusterID: 853d5aefc0d777af
    conditions:
    - lastTransitionTime: "2027-01-10T10:46:38Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-10T10:46:38Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-10T10:46:27Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-10T10:46:18Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-10T10:46:38Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    endpoints:
    - http://demo-client.emptied-50abe332.svc.cluster.local:2379
    - http://demo-0.emptied-50abe332.svc.cluster.local:2379
    incidents:
    - class: volume
      endedAt: "2027-01-10T10:46:27Z"
      members:
      - demo-0
      message: etcd found no WAL on the volume of member demo-0
      number: 3
      reason: VolumeLost
      restarts: 5
      severity: warning
      startedAt: "2027-01-10T10:46:22Z"
      times: 1
    - class: process
      endedAt: "2027-01-10T10:46:38Z"
      members:
      - demo-0
      message: 'Quorum lost: 1 of 1 members required, running: none. May recover:
        demo-0 (pod demo-0-0: etcd exited with code 137 (Error): it was killed after
        a failed liveness probe or under node memory pressure. Run: kubectl describe
        pod --namespace emptied-50abe332 demo-0-0)'
      number: 2
      reason: QuorumLost
      restarts: 1
      secondsWithoutWrites: 17
      severity: critical
      startedAt: "2027-01-10T10:46:21Z"
      times: 1
    - class: process
      endedAt: "2027-01-10T10:46:22Z"
      members:
      - demo-0
      message: 'pod demo-0-0: etcd exited with code 137 (Error): it was killed after
        a failed liveness probe or under node memory pressure. Run: kubectl describe
        pod --namespace emptied-50abe332 demo-0-0'
      number: 1
      reason: CrashLooping
      severity: warning
      startedAt: "2027-01-10T10:46:20Z"
      times: 1
    leader: demo-0
    lineage: New
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1799577990487539
      nextRevisionAt: "2027-01-10T10:46:38Z"
      quota: 318Mi
      sizeClass: Small
      sizes:
      - at: "2027-01-10T10:46:38Z"
        dbSize: 64Ki
      - at: "2027-01-10T10:46:38Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-10T10:46:38Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-10T10:46:38Z"
      id: 4970199fcf86dec0
      name: demo-0
      revision: 1799577990487539
      role: leader
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 1
    phase: Running
    ready: 1/1
    readyMembers: 1
    restores:
    - unconfirmed
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      etcd-cluster/generated-secret: demo
      etcd-cluster/protections: checked security.auth.mode security.networkPolicy.mode
      meta.helm.sh/release-name: shop
      meta.helm.sh/release-namespace: generated-50abe332
    creationTimestamp: "2027-01-10T10:45:21Z"
    generation: 1
    labels:
      app.kubernetes.io/instance: shop
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: etcd
    name: demo
    namespace: generated-50abe332
    resourceVersion: "646"
    uid: 463f19b8-6c44-4de9-9dfe-05f341104953
  spec:
    deletionProtection: Disabled
    healing:
      dataCheckInterval: 24h
      limits:
        clockDifferenceSeconds: 5
        diskLatencyMilliseconds: 500
      memberUnhealthyAfter: 10m
      quorumLoss: Manual
    podDisruptionBudget:
      mode: Enabled
    podTemplate:
      metadata: {}
      spec:
        imagePullPolicy: IfNotPresent
        terminationGracePeriodSeconds: 30
    repository: gcr.io/etcd-development/etcd
    security:
      auth:
        mode: Enabled
      networkPolicy:
        mode: Enabled
      tls:
        certificates:
          authorityDuration: 87600h
          duration: 2160h1s
          overlap: 1h
        client:
          mode: Disabled
        peer:
          mode: Disabled
    services:
      aliases:
      - hostnames:
        - demo-0
        name: demo-headless
        port: 2379
      client:
        name: demo
        type: ClusterIP
    size: 1
    storage:
      medium: Disk
      retention:
        whenDeleted: Retain
        whenScaled: Delete
      size: 1Gi
    version: 3.6.18
  status:
    ambientMesh: Excluded
    auth:
      hash: 68e0747ceed38df8
      mode: Enabled
      revision: 7
      tokenType: JWT
      users:
      - login: Password
        name: etcd-operator
      - login: Password
        name: root
    bootstrapMembers:
    - demo-0
    clusterID: 13e44e62a65ac502
    conditions:
    - lastTransitionTime: "2027-01-10T10:45:25Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-10T10:45:26Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-10T10:45:21Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-10T10:45:25Z"
      message: 'Authentication is enabled: users (0) and roles (0) match the spec'
      observedGeneration: 1
      reason: AuthEnabled
      status: "True"
      type: AuthReady
    - lastTransitionTime: "2027-01-10T10:45:24Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-10T10:45:26Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    endpoints:
    - http://demo.generated-50abe332.svc.cluster.local:2379
    - http://demo-0.generated-50abe332.svc.cluster.local:2379
    leader: demo-0
    lineage: New
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1
      nextRevisionAt: "2027-01-10T10:45:24Z"
      quota: 318Mi
      sizeClass: Small
      sizes:
      - at: "2027-01-10T10:45:24Z"
        dbSize: 64Ki
      - at: "2027-01-10T10:45:24Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-10T10:45:26Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-10T10:45:24Z"
      id: 139bb516ad606e6e
      name: demo-0
      revision: 1
      role: leader
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 1
    phase: Running
    ready: 1/1
    readyMembers: 1
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2027-01-10T10:46:03Z"
    generation: 1
    name: demo
    namespace: imported-50abe332
    resourceVersion: "1300"
    uid: a0391b9a-4f43-425c-ac09-df8eccdba01f
  spec:
    deletionProtection: Disabled
    healing:
      dataCheckInterval: 24h
      limits:
        clockDifferenceSeconds: 5
        diskLatencyMilliseconds: 500
      memberUnhealthyAfter: 10m
      quorumLoss: Manual
    podTemplate:
      metadata: {}
      spec:
        imagePullPolicy: IfNotPresent
        terminationGracePeriodSeconds: 30
    repository: gcr.io/etcd-development/etcd
    security:
      auth: {}
      networkPolicy: {}
      tls:
        certificates:
          authorityDuration: 87600h
          duration: 2160h1s
          overlap: 1h
        client:
          mode: Disabled
        peer:
          mode: Disabled
    services:
      client:
        type: ClusterIP
    size: 1
    storage:
      medium: Disk
      retention:
        whenDeleted: Delete
        whenScaled: Delete
      size: 1Gi
    version: 3.6.18
  status:
    ambientMesh: Excluded
    bootstrapMembers:
    - demo-0
    clusterID: b12e85629ed6667d
    conditions:
    - lastTransitionTime: "2027-01-10T10:46:05Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-10T10:46:06Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-10T10:46:03Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-10T10:46:05Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-10T10:46:06Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    endpoints:
    - http://demo-client.imported-50abe332.svc.cluster.local:2379
    - http://demo-0.imported-50abe332.svc.cluster.local:2379
    leader: demo-0
    lineage: New
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1
      nextRevisionAt: "2027-01-10T10:46:05Z"
      quota: 318Mi
      sizeClass: Small
      sizes:
      - at: "2027-01-10T10:46:05Z"
        dbSize: 64Ki
      - at: "2027-01-10T10:46:05Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-10T10:46:06Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-10T10:46:05Z"
      id: fcbed5801602d0b2
      name: demo-0
      revision: 1
      role: leader
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 1
    phase: Running
    ready: 1/1
    readyMembers: 1
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      etcd.etcd.io/restore-rests-on: '{"restore":"unconfirmed","size":3,"version":"3.6.18","storage":{"medium":"Disk","size":"1Gi"},"tls":{"client":{"mode":"Disabled"},"peer":{"mode":"Disabled"},"certificates":{"duration":"2160h0m1s","authorityDuration":"87600h0m0s","overlap":"1h0m0s"}},"auth":{}}'
      etcd.etcd.io/restored-cluster-id: 61a1f401af28383a
      etcd.etcd.io/restored-revision: "1799578062790081"
      etcd.etcd.io/restored-size: "36864"
    creationTimestamp: "2027-01-10T10:46:47Z"
    generation: 1
    name: demo
    namespace: quorum-50abe332
    resourceVersion: "2482"
    uid: d40bd8ab-a669-4b40-a05e-b31b9ecbed75
  spec:
    deletionProtection: Disabled
    healing:
      dataCheckInterval: 24h
      limits:
        clockDifferenceSeconds: 5
        diskLatencyMilliseconds: 500
      memberUnhealthyAfter: 10m
      quorumLoss: Manual
    podTemplate:
      metadata: {}
      spec:
        imagePullPolicy: IfNotPresent
        terminationGracePeriodSeconds: 30
    repository: gcr.io/etcd-development/etcd
    security:
      auth: {}
      networkPolicy: {}
      tls:
        certificates:
          authorityDuration: 87600h
          duration: 2160h1s
          overlap: 1h
        client:
          mode: Disabled
        peer:
          mode: Disabled
    services:
      client:
        type: ClusterIP
    size: 3
    storage:
      medium: Disk
      retention:
        whenDeleted: Delete
        whenScaled: Delete
      size: 1Gi
    version: 3.6.18
  status:
    ambientMesh: Excluded
    bootstrapMembers:
    - demo-0
    - demo-1
    - demo-2
    clusterID: 61a1f401af28383a
    conditions:
    - lastTransitionTime: "2027-01-10T10:47:58Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-10T10:48:01Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-10T10:47:30Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-10T10:46:55Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-10T10:48:00Z"
      message: No node or zone has a majority of the members
      observedGeneration: 1
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2027-01-10T10:48:01Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    endpoints:
    - http://demo-client.quorum-50abe332.svc.cluster.local:2379
    - http://demo-0.quorum-50abe332.svc.cluster.local:2379
    - http://demo-1.quorum-50abe332.svc.cluster.local:2379
    - http://demo-2.quorum-50abe332.svc.cluster.local:2379
    incidents:
    - class: volume
      endedAt: "2027-01-10T10:47:30Z"
      members:
      - demo-0
      - demo-1
      message: etcd found no WAL on the volume of member demo-0
      number: 3
      reason: VolumeLost
      restarts: 26
      severity: warning
      startedAt: "2027-01-10T10:47:04Z"
      times: 1
    - class: process
      endedAt: "2027-01-10T10:47:58Z"
      members:
      - demo-0
      - demo-1
      - demo-2
      message: 'Quorum lost: 2 of 3 members required, running: demo-2. May recover:
        demo-1 (member demo-1 is starting: etcd is loading its database). Permanently
        lost: demo-0 (etcd found no WAL on the volume of member demo-0)'
      number: 2
      reason: QuorumLost
      restarts: 3
      secondsWithoutWrites: 54
      severity: critical
      startedAt: "2027-01-10T10:47:04Z"
      times: 1
    - class: network
      endedAt: "2027-01-10T10:47:05Z"
      members:
      - demo-0
      - demo-1
      message: 'member demo-0 is unreachable: connection reset by peer'
      number: 1
      reason: NotAnswering
      severity: warning
      startedAt: "2027-01-10T10:47:00Z"
      times: 1
    leader: demo-0
    lineage: New
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1799578062790081
      nextRevisionAt: "2027-01-10T10:47:56Z"
      quota: 318Mi
      sizeClass: Small
      sizes:
      - at: "2027-01-10T10:47:56Z"
        dbSize: 64Ki
      - at: "2027-01-10T10:47:56Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-10T10:48:01Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-10T10:47:56Z"
      id: 512a81dfca542193
      name: demo-0
      revision: 1799578062790081
      role: leader
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-10T10:47:58Z"
      id: 89e9730640cb02cf
      name: demo-1
      revision: 1799578062790081
      role: voter
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-10T10:48:01Z"
      id: 7e19f74eddb5b36
      name: demo-2
      revision: 1799578062790081
      role: voter
      version: 3.6.18
    nextOrdinal: 3
    observedGeneration: 1
    phase: Running
    ready: 3/3
    readyMembers: 3
    restores:
    - unconfirmed
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      etcd-cluster/generated-secret: demo
      etcd-cluster/protections: checked security.auth.mode
      meta.helm.sh/release-name: shop
      meta.helm.sh/release-namespace: root-50abe332
    creationTimestamp: "2027-01-10T10:44:49Z"
    generation: 1
    labels:
      app.kubernetes.io/instance: shop
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: etcd
    name: demo
    namespace: root-50abe332
    resourceVersion: "489"
    uid: e696d8a0-95e0-46f0-a066-abb8702da128
  spec:
    deletionProtection: Disabled
    healing:
      dataCheckInterval: 24h
      limits:
        clockDifferenceSeconds: 5
        diskLatencyMilliseconds: 500
      memberUnhealthyAfter: 10m
      quorumLoss: Manual
    podDisruptionBudget:
      mode: Enabled
    podTemplate:
      metadata: {}
      spec:
        imagePullPolicy: IfNotPresent
        terminationGracePeriodSeconds: 30
    repository: gcr.io/etcd-development/etcd
    security:
      auth:
        mode: Enabled
        rootSecret:
          key: etcd-root-password
          name: demo
      networkPolicy: {}
      tls:
        certificates:
          authorityDuration: 87600h
          duration: 2160h1s
          overlap: 1h
        client:
          mode: Disabled
        peer:
          mode: Disabled
    services:
      aliases:
      - hostnames:
        - demo-0
        name: demo-headless
        port: 2379
      client:
        name: demo
        type: ClusterIP
    size: 1
    storage:
      medium: Disk
      retention:
        whenDeleted: Retain
        whenScaled: Delete
      size: 1Gi
    version: 3.6.18
  status:
    ambientMesh: Excluded
    auth:
      hash: e29c447a0885eba6
      mode: Enabled
      revision: 7
      tokenType: JWT
      users:
      - login: Password
        name: etcd-operator
      - login: Password
        name: root
    bootstrapMembers:
    - demo-0
    clusterID: 18091eb1d5bb2ae5
    conditions:
    - lastTransitionTime: "2027-01-10T10:45:14Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-10T10:45:13Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-10T10:45:13Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-10T10:45:09Z"
      message: 'Authentication is enabled: users (0) and roles (0) match the spec'
      observedGeneration: 1
      reason: AuthEnabled
      status: "True"
      type: AuthReady
    - lastTransitionTime: "2027-01-10T10:44:52Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-10T10:45:14Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    endpoints:
    - http://demo.root-50abe332.svc.cluster.local:2379
    - http://demo-0.root-50abe332.svc.cluster.local:2379
    leader: demo-0
    lineage: New
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1
      nextRevisionAt: "2027-01-10T10:44:52Z"
      quota: 318Mi
      sizeClass: Small
      sizes:
      - at: "2027-01-10T10:44:52Z"
        dbSize: 64Ki
      - at: "2027-01-10T10:44:52Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-10T10:45:14Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-10T10:45:13Z"
      id: a9394fc55f1f9c66
      name: demo-0
      revision: 1
      role: leader
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 1
    phase: Running
    ready: 1/1
    readyMembers: 1
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-10T10:45:45Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: seed
    namespace: continued-50abe332
    resourceVersion: "1005"
    uid: 5541a52b-04c2-48d4-ad36-6b68d367013b
  spec:
    clusterRef:
      name: demo
    store:
      volume:
        claimName: backups
        path: etcd/backups
    verification: Never
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: fa0a590a2402301b
    completedAt: "2027-01-10T10:45:45Z"
    conditions:
    - lastTransitionTime: "2027-01-10T10:45:45Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 864 B at continued-50abe332/demo/cc3d1b0f-2706-43f9-9077-f4706e1732f3/seed-5541a52b04c2'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-10T10:45:45Z"
      message: spec.verification is Never
      observedGeneration: 1
      reason: NotWanted
      status: Unknown
      type: Verified
    - lastTransitionTime: "2027-01-10T10:45:45Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 864 B at continued-50abe332/demo/cc3d1b0f-2706-43f9-9077-f4706e1732f3/seed-5541a52b04c2'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1206036897
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: continued-50abe332/demo/cc3d1b0f-2706-43f9-9077-f4706e1732f3/seed-5541a52b04c2
    phase: Completed
    revision: 2
    snapshotSize: "36896"
    startedAt: "2027-01-10T10:45:45Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "864"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-10T10:46:19Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: seed
    namespace: emptied-50abe332
    resourceVersion: "1536"
    uid: 10b9d24b-c3a3-4e33-9eb6-6e76f975bc4a
  spec:
    clusterRef:
      name: demo
    store:
      volume:
        claimName: backups
        path: etcd/backups
    verification: Never
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: c4072c4dc62609e7
    completedAt: "2027-01-10T10:46:20Z"
    conditions:
    - lastTransitionTime: "2027-01-10T10:46:20Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 869 B at emptied-50abe332/demo/3b596293-83b1-414c-a999-3c6bb9f5ea4c/seed-10b9d24bc3a3'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-10T10:46:19Z"
      message: spec.verification is Never
      observedGeneration: 1
      reason: NotWanted
      status: Unknown
      type: Verified
    - lastTransitionTime: "2027-01-10T10:46:20Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 869 B at emptied-50abe332/demo/3b596293-83b1-414c-a999-3c6bb9f5ea4c/seed-10b9d24bc3a3'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1206036897
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: emptied-50abe332/demo/3b596293-83b1-414c-a999-3c6bb9f5ea4c/seed-10b9d24bc3a3
    phase: Completed
    revision: 2
    snapshotSize: "36896"
    startedAt: "2027-01-10T10:46:19Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "869"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-10T10:46:08Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: imported
    namespace: imported-50abe332
    resourceVersion: "1373"
    uid: edd5d809-bf82-492b-905d-615a5a6a6f9a
  spec:
    clusterRef:
      name: demo
    snapshot:
      file: old/snapshot.db
      version: 3.6.18
    store:
      volume:
        claimName: backups
        path: etcd/backups
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 1e32bd4ce4c35a6a
    completedAt: "2027-01-10T10:46:09Z"
    conditions:
    - lastTransitionTime: "2027-01-10T10:46:10Z"
      message: 'Backed up 2 keys at revision 5 from file old/snapshot.db (etcd 3.6.18):
        44 KiB, stored as 839 B at imported-50abe332/demo/a0391b9a-4f43-425c-ac09-df8eccdba01f/imported-edd5d809bf82'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-10T10:46:12Z"
      message: 'Verified by a test restore in 728ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2027-01-10T10:46:12Z"
      message: 'Backed up 2 keys at revision 5 from file old/snapshot.db (etcd 3.6.18):
        44 KiB, stored as 839 B at imported-50abe332/demo/a0391b9a-4f43-425c-ac09-df8eccdba01f/imported-edd5d809bf82'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 319999481
    keys: 2
    member: snapshot.db
    observedGeneration: 1
    path: imported-50abe332/demo/a0391b9a-4f43-425c-ac09-df8eccdba01f/imported-edd5d809bf82
    phase: Completed
    revision: 5
    snapshotSize: "45088"
    startedAt: "2027-01-10T10:46:08Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "839"
    verificationTook: 728ms
    verifiedAt: "2027-01-10T10:46:12Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-10T10:46:06Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: seed
    namespace: imported-50abe332
    resourceVersion: "1322"
    uid: 6207c669-9b66-4da3-b01f-9c76e35a4a41
  spec:
    clusterRef:
      name: demo
    store:
      volume:
        claimName: backups
        path: etcd/backups
    verification: Never
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: b12e85629ed6667d
    completedAt: "2027-01-10T10:46:07Z"
    conditions:
    - lastTransitionTime: "2027-01-10T10:46:07Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 860 B at imported-50abe332/demo/a0391b9a-4f43-425c-ac09-df8eccdba01f/seed-6207c6699b66'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-10T10:46:06Z"
      message: spec.verification is Never
      observedGeneration: 1
      reason: NotWanted
      status: Unknown
      type: Verified
    - lastTransitionTime: "2027-01-10T10:46:07Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 860 B at imported-50abe332/demo/a0391b9a-4f43-425c-ac09-df8eccdba01f/seed-6207c6699b66'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1206036897
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: imported-50abe332/demo/a0391b9a-4f43-425c-ac09-df8eccdba01f/seed-6207c6699b66
    phase: Completed
    revision: 2
    snapshotSize: "36896"
    startedAt: "2027-01-10T10:46:06Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "860"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-10T10:46:58Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: seed
    namespace: quorum-50abe332
    resourceVersion: "1970"
    uid: fdf4e38d-de44-4fd5-b534-74b34e88894d
  spec:
    clusterRef:
      name: demo
    store:
      volume:
        claimName: backups
        path: etcd/backups
    verification: Never
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 494a1529e790e171
    completedAt: "2027-01-10T10:46:59Z"
    conditions:
    - lastTransitionTime: "2027-01-10T10:47:00Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 28
        KiB, stored as 940 B at quorum-50abe332/demo/d40bd8ab-a669-4b40-a05e-b31b9ecbed75/seed-fdf4e38dde44'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-10T10:46:58Z"
      message: spec.verification is Never
      observedGeneration: 1
      reason: NotWanted
      status: Unknown
      type: Verified
    - lastTransitionTime: "2027-01-10T10:47:00Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 28
        KiB, stored as 940 B at quorum-50abe332/demo/d40bd8ab-a669-4b40-a05e-b31b9ecbed75/seed-fdf4e38dde44'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1206036897
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: quorum-50abe332/demo/d40bd8ab-a669-4b40-a05e-b31b9ecbed75/seed-fdf4e38dde44
    phase: Completed
    revision: 2
    snapshotSize: "28704"
    startedAt: "2027-01-10T10:46:58Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "940"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/begins-with: 93f0a4409a
    creationTimestamp: "2027-01-10T10:45:47Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: demo-bootstrap
    namespace: continued-50abe332
    ownerReferences:
    - apiVersion: etcd.etcd.io/v1alpha1
      kind: EtcdCluster
      name: demo
      uid: c0b7f31d-4ee3-48cb-8b0b-5f8685dd52b5
    resourceVersion: "1159"
    uid: 9ef060fa-e154-4b45-ac0d-779d94a41878
  spec:
    backupRef:
      name: seed
    bumpRevision: 1000000000
    clusterRef:
      name: demo
    completion: Automatic
    safetyBackup: Skip
  status:
    authRevision: 1799577948294391
    availableAt: "2027-01-10T10:45:55Z"
    clusterID: 452129162b584f8e
    clusterUID: c0b7f31d-4ee3-48cb-8b0b-5f8685dd52b5
    completedAt: "2027-01-10T10:45:58Z"
    conditions:
    - lastTransitionTime: "2027-01-10T10:45:56Z"
      message: Restored 1 key at revision 1799577948294391, backed up at 2027-01-10T10:45:45Z
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-10T10:45:58Z"
      message: Restored 1 key at revision 1799577948294391, backed up at 2027-01-10T10:45:45Z
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Ready
    dataTime: "2027-01-10T10:45:45Z"
    digest: 421cdbbd8b68b70ad45bfac849d8a824176014b2cc1baf77c5681c06922853b9
    keys: 1
    leasesExpiredAt: "2027-01-10T10:45:48Z"
    members:
    - demo-0
    observedGeneration: 1
    phase: Completed
    raisedTo: 1799577948294391
    revision: 1799577948294391
    startedAt: "2027-01-10T10:45:48Z"
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    creationTimestamp: "2027-01-10T10:46:22Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: unconfirmed
    namespace: emptied-50abe332
    resourceVersion: "1738"
    uid: 4b75992c-7691-4001-bf3a-f50aecf45452
  spec:
    backupRef:
      name: seed
    bumpRevision: 1000000000
    clusterRef:
      name: demo
    completion: Manual
    safetyBackup: Skip
  status:
    authRevision: 1799577990487539
    availableAt: "2027-01-10T10:46:38Z"
    clusterID: 853d5aefc0d777af
    clusterUID: 3b596293-83b1-414c-a999-3c6bb9f5ea4c
    conditions:
    - lastTransitionTime: "2027-01-10T10:46:39Z"
      message: Restored 1 key at revision 1799577990487539, backed up at 2027-01-10T10:46:20Z
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-10T10:46:39Z"
      message: Restored 1 key at revision 1799577990487539, backed up at 2027-01-10T10:46:20Z
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T10:46:22Z"
      message: Restored 1 key at revision 1799577990487539, backed up at 2027-01-10T10:46:20Z
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Reconciling
    dataTime: "2027-01-10T10:46:20Z"
    digest: 421cdbbd8b68b70ad45bfac849d8a824176014b2cc1baf77c5681c06922853b9
    earlierClusterID: c4072c4dc62609e7
    earlierQuorumLost: true
    keys: 1
    leasesExpiredAt: "2027-01-10T10:46:30Z"
    members:
    - demo-0
    noRollback: the volumes of demo-0 were empty or deleted, so the previous data
      is gone
    observedGeneration: 1
    phase: Restored
    raisedTo: 1799577990487539
    revision: 1799577990487539
    startedAt: "2027-01-10T10:46:23Z"
    stoppedAt: "2027-01-10T10:46:26Z"
    withoutPreviousData:
    - demo-0
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    creationTimestamp: "2027-01-10T10:47:05Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: unconfirmed
    namespace: quorum-50abe332
    resourceVersion: "2493"
    uid: 4e5e1c46-f708-4fd5-89da-d3cb1d8962da
  spec:
    backupRef:
      name: seed
    bumpRevision: 1000000000
    clusterRef:
      name: demo
    completion: Manual
    safetyBackup: Skip
  status:
    authRevision: 1799578062790081
    availableAt: "2027-01-10T10:47:59Z"
    clusterID: 61a1f401af28383a
    clusterUID: d40bd8ab-a669-4b40-a05e-b31b9ecbed75
    conditions:
    - lastTransitionTime: "2027-01-10T10:48:02Z"
      message: 'Restored 1 key at revision 1799578062790081, backed up at 2027-01-10T10:46:59Z;
        writes are lost: member demo-2 had revision 3, but the restored data ends
        at revision 2'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-10T10:48:02Z"
      message: 'Restored 1 key at revision 1799578062790081, backed up at 2027-01-10T10:46:59Z;
        writes are lost: member demo-2 had revision 3, but the restored data ends
        at revision 2'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-10T10:47:05Z"
      message: 'Restored 1 key at revision 1799578062790081, backed up at 2027-01-10T10:46:59Z;
        writes are lost: member demo-2 had revision 3, but the restored data ends
        at revision 2'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Reconciling
    dataTime: "2027-01-10T10:46:59Z"
    digest: 421cdbbd8b68b70ad45bfac849d8a824176014b2cc1baf77c5681c06922853b9
    earlierClusterID: 494a1529e790e171
    earlierQuorumLost: true
    keys: 1
    leasesExpiredAt: "2027-01-10T10:47:42Z"
    loss: 'writes are lost: member demo-2 had revision 3, but the restored data ends
      at revision 2'
    members:
    - demo-0
    - demo-1
    - demo-2
    observedGeneration: 1
    phase: Restored
    raisedTo: 1799578062790081
    revision: 1799578062790081
    startedAt: "2027-01-10T10:47:07Z"
    stoppedAt: "2027-01-10T10:47:27Z"
    withoutPreviousData:
    - demo-0
    - demo-1
kind: List
