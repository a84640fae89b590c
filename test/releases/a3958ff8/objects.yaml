apiVersion: v1
items:
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      etcd.etcd.io/restore-rests-on: '{"restore":"unconfirmed","size":1,"version":"3.6.18","storage":{"medium":"Disk","size":"1Gi"},"tls":{"client":{"mode":"Disabled"},"peer":{"mode":"Disabled"},"certificates":{"duration":"2160h0m1s","authorityDuration":"87600h0m0s","overlap":"1h0m0s"}},"auth":{}}'
      etcd.etcd.io/restored-cluster-id: 6a3e04a60f48d67a
      etcd.etcd.io/restored-revision: "1799427127029737"
      etcd.etcd.io/restored-size: "53248"
    creationTimestamp: "2027-01-08T16:51:45Z"
    generation: 1
    name: demo
    namespace: leases-a3958ff8
    resourceVersion: "1078"
    uid: f191f576-746a-4dca-b175-173cdb628d91
  spec:
    backup:
      retention:
        keepDaily: 7
        keepLast: 7
      store:
        volume:
          claimName: backups
          path: etcd/backups
      verification:
        mode: Always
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
    clusterID: 6a3e04a60f48d67a
    conditions:
    - lastTransitionTime: "2027-01-08T16:52:12Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-08T16:52:12Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-08T16:51:45Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-08T16:51:49Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-08T16:52:12Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-08T16:51:47Z"
      message: The store has no other data for this cluster to continue
      observedGeneration: 1
      reason: NoEarlierData
      status: "True"
      type: DataContinued
    dbSize: 64Ki
    endpoints:
    - http://demo-client.leases-a3958ff8.svc.cluster.local:2379
    - http://demo-0.leases-a3958ff8.svc.cluster.local:2379
    firstAvailableAt: "2027-01-08T16:51:50Z"
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1799427127029737
      nextRevisionAt: "2027-01-08T16:52:12Z"
      quota: 318Mi
      sizeClass: Small
      sizes:
      - at: "2027-01-08T16:52:12Z"
        dbSize: 64Ki
      - at: "2027-01-08T16:52:12Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-08T16:52:12Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-08T16:52:12Z"
      id: 56abcce4256a57ea
      name: demo-0
      revision: 1799427127029737
      role: leader
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 1
    phase: Running
    ready: 1/1
    readyMembers: 1
    recovery:
      checkedAt: "2027-01-08T16:52:12Z"
      digest: e3b0c44298fc1c14
      hash: ac47f341aa
      initialData: Empty
      timeline: ddbf7d47d8
    restores:
    - unconfirmed
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2027-01-08T16:51:40Z"
    generation: 1
    name: demo
    namespace: omitted-a3958ff8
    resourceVersion: "697"
    uid: c4bd6478-d45c-496a-8c19-e6b6c5a94a91
  spec:
    backup:
      retention:
        keepDaily: 7
        keepLast: 7
      store:
        volume:
          claimName: backups
          path: etcd/backups
      verification:
        mode: Always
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
        whenDeleted: Retain
        whenScaled: Delete
      size: 1Gi
    version: 3.6.18
  status:
    ambientMesh: Excluded
    bootstrapMembers:
    - demo-0
    clusterID: c94c583097ee7d3c
    conditions:
    - lastTransitionTime: "2027-01-08T16:51:41Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-08T16:51:40Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-08T16:51:40Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-08T16:51:40Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-08T16:51:41Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    encryptsBackups: true
    endpoints:
    - http://demo-client.omitted-a3958ff8.svc.cluster.local:2379
    - http://demo-0.omitted-a3958ff8.svc.cluster.local:2379
    firstAvailableAt: "2027-01-08T16:51:41Z"
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 2
      nextRevisionAt: "2027-01-08T16:51:40Z"
      quota: 318Mi
      sizeClass: Small
      sizes:
      - at: "2027-01-08T16:51:40Z"
        dbSize: 64Ki
      - at: "2027-01-08T16:51:40Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-08T16:51:41Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-08T16:51:40Z"
      id: b42d87bee17e32b5
      name: demo-0
      revision: 2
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
      etcd-cluster/generated-secret: demo
      meta.helm.sh/release-name: shop
      meta.helm.sh/release-namespace: root-a3958ff8
    creationTimestamp: "2027-01-08T16:52:19Z"
    generation: 1
    labels:
      app.kubernetes.io/instance: shop
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: etcd
    name: demo
    namespace: root-a3958ff8
    resourceVersion: "1328"
    uid: ffc32b98-141a-4db2-b77b-d60daa7bf1d5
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
      networkPolicy:
        mode: Disabled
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
      hash: 92d3a45f3ed02dc3
      mode: Enabled
      revision: 6
      tokenType: JWT
      users:
      - login: Password
        name: etcd-operator
      - login: Password
        name: root
    bootstrapMembers:
    - demo-0
    clusterID: f9a1ca0511571231
    conditions:
    - lastTransitionTime: "2027-01-08T16:52:41Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-08T16:52:41Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-08T16:52:41Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-08T16:52:38Z"
      message: 'Authentication is enabled: users (0) and roles (0) match the spec'
      observedGeneration: 1
      reason: AuthEnabled
      status: "True"
      type: AuthReady
    - lastTransitionTime: "2027-01-08T16:52:21Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-08T16:52:41Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    endpoints:
    - http://demo.root-a3958ff8.svc.cluster.local:2379
    - http://demo-0.root-a3958ff8.svc.cluster.local:2379
    firstAvailableAt: "2027-01-08T16:52:23Z"
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1
      nextRevisionAt: "2027-01-08T16:52:21Z"
      quota: 318Mi
      sizeClass: Small
      sizes:
      - at: "2027-01-08T16:52:21Z"
        dbSize: 64Ki
      - at: "2027-01-08T16:52:21Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-08T16:52:41Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-08T16:52:41Z"
      id: db8a81f71367d158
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
    creationTimestamp: "2027-01-08T16:51:51Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: locked
    namespace: leases-a3958ff8
    resourceVersion: "922"
    uid: d920cd9e-1503-4cc9-a237-3240ba88de84
  spec:
    clusterRef:
      name: demo
    verification: Never
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 1502446559e07f87
    completedAt: "2027-01-08T16:51:52Z"
    conditions:
    - lastTransitionTime: "2027-01-08T16:51:52Z"
      message: 'Backed up 2 keys at revision 3 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 944 B at leases-a3958ff8/demo/f191f576-746a-4dca-b175-173cdb628d91/locked-d920cd9e1503'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-08T16:51:51Z"
      message: spec.verification is Never
      observedGeneration: 1
      reason: NotWanted
      status: Unknown
      type: Verified
    - lastTransitionTime: "2027-01-08T16:51:52Z"
      message: 'Backed up 2 keys at revision 3 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 944 B at leases-a3958ff8/demo/f191f576-746a-4dca-b175-173cdb628d91/locked-d920cd9e1503'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 3969641398
    keys: 2
    member: demo-0
    observedGeneration: 1
    path: leases-a3958ff8/demo/f191f576-746a-4dca-b175-173cdb628d91/locked-d920cd9e1503
    phase: Completed
    revision: 3
    snapshotSize: "36896"
    startedAt: "2027-01-08T16:51:51Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "944"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    creationTimestamp: "2027-01-08T16:51:58Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: unconfirmed
    namespace: leases-a3958ff8
    resourceVersion: "1091"
    uid: 5e1f6556-e0c1-4752-a2e8-82f4db6391e7
  spec:
    backupRef:
      name: locked
    bumpRevision: 1000000000
    clusterRef:
      name: demo
    completion: Manual
    safetyBackup: Skip
  status:
    authRevision: 1799427127029737
    availableAt: "2027-01-08T16:52:12Z"
    clusterID: 6a3e04a60f48d67a
    clusterUID: f191f576-746a-4dca-b175-173cdb628d91
    conditions:
    - lastTransitionTime: "2027-01-08T16:52:13Z"
      message: Restored 1 key at revision 1799427127029737, backed up at 2027-01-08T16:51:52Z;
        1 lease had expired, and was revoked with its keys
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-08T16:52:13Z"
      message: Restored 1 key at revision 1799427127029737, backed up at 2027-01-08T16:51:52Z;
        1 lease had expired, and was revoked with its keys
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-08T16:51:58Z"
      message: Restored 1 key at revision 1799427127029737, backed up at 2027-01-08T16:51:52Z;
        1 lease had expired, and was revoked with its keys
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Reconciling
    dataTime: "2027-01-08T16:51:52Z"
    digest: 421cdbbd8b68b70ad45bfac849d8a824176014b2cc1baf77c5681c06922853b9
    earlierClusterID: 1502446559e07f87
    earlierRevision: 4
    expiredLeases: 1
    keys: 1
    leasesExpiredAt: "2027-01-08T16:52:07Z"
    members:
    - demo-0
    observedGeneration: 1
    phase: Restored
    raisedTo: 1799427127029737
    revision: 1799427127029737
    startedAt: "2027-01-08T16:51:59Z"
    stoppedAt: "2027-01-08T16:52:02Z"
kind: List
