apiVersion: v1
items:
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2026-12-30T08:08:26Z"
    generation: 1
    name: demo
    namespace: ceo
    resourceVersion: "481"
    uid: a90d7294-2c79-4d21-9eaa-d8a5e233810d
  spec:
    backup:
      continuous:
        baseEvery: 24h
        flushInterval: 1s
        keepFor: 168h
        segmentSize: 8Mi
      retention:
        keepLast: 7
      secondary:
        intervalSeconds: 1
        keepFor: 438000h0m0s
        store:
          volume:
            claimName: backups
            path: etcd/copies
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
      auth:
        mode: Disabled
      networkPolicy:
        clients:
        - podSelector: {}
        metrics:
        - podSelector: {}
        mode: Disabled
      tls:
        certificates:
          authorityDuration: 87600h
          duration: 2160h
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
    version: 3.6.16
  status:
    archive:
      clusterID: 4fa9f53587dc9965
      completeUntil: "2026-12-30T08:08:34Z"
      observedAt: "2026-12-30T08:08:34Z"
      revision: 9
    bootstrapMembers:
    - demo-0
    clusterID: 4fa9f53587dc9965
    conditions:
    - lastTransitionTime: "2026-12-30T08:08:28Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-30T08:08:29Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2026-12-30T08:08:26Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2026-12-30T08:08:27Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-30T08:08:29Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-30T08:08:27Z"
      message: The secondary store has all backups and archived changes
      observedGeneration: 1
      reason: CopyUpToDate
      status: "True"
      type: Copied
    - lastTransitionTime: "2026-12-30T08:08:29Z"
      message: Archiving all changes every 1s
      observedGeneration: 1
      reason: ArchiverFollows
      status: "True"
      type: Archived
    dbSize: 64Ki
    endpoints:
    - http://demo-client.ceo.svc.cluster.local:2379
    - http://demo-0.ceo.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      sizes:
      - at: "2026-12-30T08:08:27Z"
        dbSize: 64Ki
      - at: "2026-12-30T08:08:27Z"
        dbSize: 64Ki
    measuredAt: "2026-12-30T08:08:29Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-30T08:08:27Z"
      id: 3c5f0b11307f3eaf
      name: demo-0
      revision: 1
      role: leader
      version: 3.6.16
    nextOrdinal: 1
    observedGeneration: 1
    phase: Running
    ready: 1/1
    readyMembers: 1
    secondary:
      completeUntil: "2026-12-30T08:08:29Z"
      storesHash: 32a18e2a03
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.16
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2026-12-30T08:08:33Z"
    generation: 1
    name: encrypted
    namespace: ceo
    resourceVersion: "524"
    uid: 54192d33-fc4a-49d4-b770-61774c920c49
  spec:
    backup:
      continuous:
        baseEvery: 24h
        flushInterval: 1s
        keepFor: 168h
        segmentSize: 8Mi
      encryption:
        identitySecret:
          name: backup-key
        recipients:
        - age1v9vjm28rcmqjzge95cvzeve50ctsxxnxvj3md07jwj4kwc6ffads57vuwa
      retention:
        keepLast: 7
      secondary:
        intervalSeconds: 1
        keepFor: 438000h0m0s
        store:
          volume:
            claimName: backups
            path: etcd/copies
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
      auth:
        mode: Disabled
      networkPolicy:
        clients:
        - podSelector: {}
        metrics:
        - podSelector: {}
        mode: Disabled
      tls:
        certificates:
          authorityDuration: 87600h
          duration: 2160h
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
    version: 3.6.16
  status:
    bootstrapMembers:
    - encrypted-0
    clusterID: d26dc8d3894b3173
    conditions:
    - lastTransitionTime: "2026-12-30T08:08:35Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-30T08:08:35Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2026-12-30T08:08:33Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2026-12-30T08:08:35Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-30T08:08:35Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-30T08:08:34Z"
      message: The secondary store has all backups and archived changes
      observedGeneration: 1
      reason: CopyUpToDate
      status: "True"
      type: Copied
    - lastTransitionTime: "2026-12-30T08:08:36Z"
      message: Archiving all changes every 1s
      observedGeneration: 1
      reason: ArchiverFollows
      status: "True"
      type: Archived
    dbSize: 64Ki
    endpoints:
    - http://encrypted-client.ceo.svc.cluster.local:2379
    - http://encrypted-0.ceo.svc.cluster.local:2379
    leader: encrypted-0
    maintenance:
      compaction: Periodic
      sizes:
      - at: "2026-12-30T08:08:35Z"
        dbSize: 64Ki
      - at: "2026-12-30T08:08:35Z"
        dbSize: 64Ki
    measuredAt: "2026-12-30T08:08:35Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-30T08:08:35Z"
      id: 765742ea0a7a331a
      name: encrypted-0
      revision: 1
      role: leader
      version: 3.6.16
    nextOrdinal: 1
    observedGeneration: 1
    phase: Running
    ready: 1/1
    readyMembers: 1
    secondary:
      completeUntil: "2026-12-30T08:08:35Z"
      storesHash: 32a18e2a03
    selector: etcd.etcd.io/cluster=encrypted
    version: 3.6.16
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      etcd.etcd.io/restore-rests-on: '{"restore":"unconfirmed","size":1,"version":"3.5.33","storage":{"medium":"Disk","size":"1Gi"},"tls":{"client":{"mode":"Disabled"},"peer":{"mode":"Disabled"},"certificates":{"duration":"2160h0m0s","authorityDuration":"87600h0m0s","overlap":"1h0m0s"}},"auth":{"mode":"Disabled"}}'
      etcd.etcd.io/restored-cluster-id: 7e8e09266b56bc37
      etcd.etcd.io/restored-revision: "1798618223332672"
    creationTimestamp: "2026-12-30T08:10:12Z"
    generation: 2
    name: demo
    namespace: downgrade-2e3798b6
    resourceVersion: "2333"
    uid: 6aa4a895-3917-4855-8826-da9d17fbce79
  spec:
    deletionProtection: Disabled
    healing:
      dataCheckInterval: 24h0m0s
      limits:
        clockDifferenceSeconds: 5
        diskLatencyMilliseconds: 500
      memberUnhealthyAfter: 10m0s
      quorumLoss: Manual
    maintenance:
      window:
        duration: 10m0s
        schedule: 0 3 1 1 *
    podTemplate:
      metadata: {}
      spec:
        imagePullPolicy: IfNotPresent
        terminationGracePeriodSeconds: 30
    repository: gcr.io/etcd-development/etcd
    security:
      auth:
        mode: Disabled
      networkPolicy:
        clients:
        - podSelector: {}
        metrics:
        - podSelector: {}
        mode: Disabled
      tls:
        certificates:
          authorityDuration: 87600h0m0s
          duration: 2160h0m0s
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
    version: 3.5.33
  status:
    bootstrapMembers:
    - demo-0
    clusterID: 7e8e09266b56bc37
    conditions:
    - lastTransitionTime: "2026-12-30T08:10:27Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 2
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-30T08:10:26Z"
      message: An update of 1 of 1 members is pending until EtcdRestore unconfirmed
        is confirmed or rolled back
      observedGeneration: 2
      reason: RestoreInFlight
      status: "True"
      type: Progressing
    - lastTransitionTime: "2026-12-30T08:10:12Z"
      message: No problems
      observedGeneration: 2
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2026-12-30T08:10:13Z"
      message: All databases are below 80% of their quota
      observedGeneration: 2
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-30T08:10:15Z"
      message: An update of 1 of 1 members is pending until EtcdRestore unconfirmed
        is confirmed or rolled back
      observedGeneration: 2
      reason: RestoreInFlight
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-30T08:10:15Z"
      message: An update of 1 of 1 members is pending until EtcdRestore unconfirmed
        is confirmed or rolled back
      observedGeneration: 2
      reason: RestoreInFlight
      status: "True"
      type: Reconciling
    dbSize: 64Ki
    endpoints:
    - http://demo-client.downgrade-2e3798b6.svc.cluster.local:2379
    - http://demo-0.downgrade-2e3798b6.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1798618223332672
      nextRevisionAt: "2026-12-30T08:10:27Z"
      sizes:
      - at: "2026-12-30T08:10:27Z"
        dbSize: 64Ki
      - at: "2026-12-30T08:10:27Z"
        dbSize: 64Ki
    measuredAt: "2026-12-30T08:10:27Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-30T08:10:27Z"
      id: c8867ec18c6834a4
      name: demo-0
      revision: 1798618223332672
      role: leader
      version: 3.6.16
    nextOrdinal: 1
    observedGeneration: 2
    phase: Running
    ready: 1/1
    readyMembers: 1
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.16
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2026-12-30T08:11:04Z"
    generation: 1
    name: demo
    namespace: excluded-2e3798b6
    resourceVersion: "3021"
    uid: 1d10043f-8b06-4c29-a362-c2ede6e85a6b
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
      auth:
        mode: Disabled
      networkPolicy:
        clients:
        - podSelector: {}
        metrics:
        - podSelector: {}
        mode: Disabled
      tls:
        certificates:
          authorityDuration: 87600h
          duration: 2160h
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
    version: 3.6.16
  status:
    bootstrapMembers:
    - demo-0
    - demo-1
    - demo-2
    clusterID: 1dea215151eb28a4
    conditions:
    - lastTransitionTime: "2026-12-30T08:11:07Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-30T08:11:07Z"
      message: No change is in progress; see the Degraded condition
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2026-12-30T08:11:23Z"
      message: 'the disk of member demo-2 is slow: a write takes 404ms, and 249µs
        on the other members, so it is out of the client Service; check what else
        uses the disk, or choose a faster spec.storage.storageClassName'
      observedGeneration: 1
      reason: SlowDisk
      status: "True"
      type: Degraded
    - lastTransitionTime: "2026-12-30T08:11:05Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-30T08:11:05Z"
      message: No node or zone has a majority of the members
      observedGeneration: 1
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2026-12-30T08:11:07Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    endpoints:
    - http://demo-client.excluded-2e3798b6.svc.cluster.local:2379
    - http://demo-0.excluded-2e3798b6.svc.cluster.local:2379
    - http://demo-1.excluded-2e3798b6.svc.cluster.local:2379
    - http://demo-2.excluded-2e3798b6.svc.cluster.local:2379
    incidents:
    - class: disk
      members:
      - demo-2
      message: 'the disk of member demo-2 is slow: a write takes 404ms, and 249µs
        on the other members; check what else uses the disk, or choose a faster spec.storage.storageClassName'
      number: 1
      reason: SlowDisk
      severity: warning
      startedAt: "2026-12-30T08:11:23Z"
      times: 1
    leader: demo-1
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 46
      nextRevisionAt: "2026-12-30T08:11:12Z"
      sizes:
      - at: "2026-12-30T08:11:05Z"
        dbSize: 64Ki
      - at: "2026-12-30T08:11:05Z"
        dbSize: 64Ki
    measuredAt: "2026-12-30T08:11:23Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-30T08:11:05Z"
      id: c434674bd6c36ae6
      name: demo-0
      revision: 114
      role: voter
      version: 3.6.16
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-30T08:11:05Z"
      id: 26259dd3a1f4b83f
      name: demo-1
      revision: 114
      role: leader
      version: 3.6.16
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-30T08:11:05Z"
      id: 1a5dc8bf3d1f154d
      message: 'the disk of member demo-2 is slow: a write takes 404ms, and 249µs
        on the other members, so it is out of the client Service; check what else
        uses the disk, or choose a faster spec.storage.storageClassName'
      name: demo-2
      reason: SlowDisk
      revision: 114
      role: voter
      version: 3.6.16
    nextOrdinal: 3
    observedGeneration: 1
    phase: Degraded
    ready: 3/3
    readyMembers: 3
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.16
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2026-12-30T08:10:52Z"
    generation: 2
    name: demo
    namespace: hibernated-2e3798b6
    resourceVersion: "2792"
    uid: 6dded753-86e5-45f6-b1fb-ec29ad4d4ef9
  spec:
    backup:
      retention:
        keepLast: 7
      schedule: 0 3 1 1 *
      store:
        volume:
          claimName: backups
          path: etcd/backups
      verification:
        mode: Always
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
      auth:
        mode: Disabled
      networkPolicy:
        clients:
        - podSelector: {}
        metrics:
        - podSelector: {}
        mode: Disabled
      tls:
        certificates:
          authorityDuration: 438000h0m0s
          duration: 87600h0m0s
          overlap: 1h0m0s
        client:
          mode: Required
        peer:
          mode: Required
    services:
      client:
        type: ClusterIP
    size: 0
    storage:
      medium: Disk
      retention:
        whenDeleted: Delete
        whenScaled: Delete
      size: 1Gi
    version: 3.6.16
  status:
    bootstrapMembers:
    - demo-0
    clusterID: 1afde98315b23be7
    conditions:
    - lastTransitionTime: "2026-12-30T08:11:02Z"
      message: 'Hibernated: spec.size is 0'
      observedGeneration: 2
      reason: Hibernated
      status: "False"
      type: Available
    - lastTransitionTime: "2026-12-30T08:11:01Z"
      message: 'Hibernated: spec.size is 0'
      observedGeneration: 2
      reason: Hibernated
      status: "False"
      type: Progressing
    - lastTransitionTime: "2026-12-30T08:10:52Z"
      message: No problems
      observedGeneration: 2
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2026-12-30T08:10:52Z"
      message: 'client: valid until 2036-12-27T08:10:52Z (Secret demo-server-tls);
        peer: valid until 2036-12-27T08:10:52Z (Secret demo-peer-tls)'
      observedGeneration: 2
      reason: Valid
      status: "True"
      type: CertificatesValid
    - lastTransitionTime: "2026-12-30T08:10:53Z"
      message: All databases are below 80% of their quota
      observedGeneration: 2
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-30T08:11:01Z"
      message: Took EtcdBackup demo-h1798618256 before hibernation
      observedGeneration: 2
      reason: FinalBackupStored
      status: "True"
      type: BackedUpForHibernation
    - lastTransitionTime: "2026-12-30T08:11:02Z"
      message: 'Hibernated: spec.size is 0'
      observedGeneration: 2
      reason: Hibernated
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-30T08:10:56Z"
      message: EtcdBackup demo-h1798618256 is in the store
      observedGeneration: 2
      reason: BackupStored
      status: "True"
      type: BackedUp
    endpoints:
    - https://demo-client.hibernated-2e3798b6.svc.cluster.local:2379
    - https://demo-0.hibernated-2e3798b6.svc.cluster.local:2379
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 2
      nextRevisionAt: "2026-12-30T08:10:56Z"
      sizes:
      - at: "2026-12-30T08:10:53Z"
        dbSize: 64Ki
      - at: "2026-12-30T08:10:53Z"
        dbSize: 64Ki
    measuredAt: "2026-12-30T08:11:02Z"
    memberCount: 1
    members:
    - healthy: false
      healthySince: "2026-12-30T08:11:02Z"
      id: ed89e1f85841447f
      message: the pod of member demo-0 is terminating
      name: demo-0
      role: voter
      version: 3.6.16
    nextOrdinal: 1
    observedGeneration: 2
    phase: Hibernated
    ready: 0/0
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.16
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2026-12-30T08:08:58Z"
    generation: 1
    name: demo
    namespace: migrated-2e3798b6
    resourceVersion: "1216"
    uid: 51986249-efcb-48ae-bfbc-7f51f438c0ef
  spec:
    deletionProtection: Disabled
    healing:
      dataCheckInterval: 24h
      limits:
        clockDifferenceSeconds: 5
        diskLatencyMilliseconds: 500
      memberUnhealthyAfter: 10m
      quorumLoss: Manual
    migration:
      source:
        endpoints:
        - http://old-0.old.migrated-2e3798b6.svc.cluster.local:2379
      stage: Confirm
      statefulSet: old
    podTemplate:
      metadata: {}
      spec:
        imagePullPolicy: IfNotPresent
        terminationGracePeriodSeconds: 30
    repository: gcr.io/etcd-development/etcd
    security:
      auth:
        mode: Disabled
      networkPolicy:
        clients:
        - podSelector: {}
        metrics:
        - podSelector: {}
        mode: Disabled
      tls:
        certificates:
          authorityDuration: 87600h
          duration: 2160h
          overlap: 1h
        client:
          mode: Disabled
        peer:
          mode: Disabled
    services:
      aliases:
      - name: old-client
        port: 2379
      client:
        type: ClusterIP
    size: 3
    storage:
      medium: Disk
      retention:
        whenDeleted: Delete
        whenScaled: Delete
      size: 1Gi
    version: 3.6.16
  status:
    aliases:
    - clusterIP: 10.100.108.83
      name: old-client
    clusterID: 208fa721150e5874
    conditions:
    - lastTransitionTime: "2026-12-30T08:09:00Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-30T08:09:27Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2026-12-30T08:08:58Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2026-12-30T08:09:26Z"
      message: Replaced all members of the source
      observedGeneration: 1
      reason: Migrated
      status: "True"
      type: Migrated
    - lastTransitionTime: "2026-12-30T08:08:59Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-30T08:09:26Z"
      message: No node or zone has a majority of the members
      observedGeneration: 1
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2026-12-30T08:09:27Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    endpoints:
    - http://demo-client.migrated-2e3798b6.svc.cluster.local:2379
    - http://demo-0.migrated-2e3798b6.svc.cluster.local:2379
    - http://demo-1.migrated-2e3798b6.svc.cluster.local:2379
    - http://demo-2.migrated-2e3798b6.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      nextRevision: 2
      nextRevisionAt: "2026-12-30T08:08:58Z"
      sizes:
      - at: "2026-12-30T08:08:59Z"
        dbSize: 64Ki
      - at: "2026-12-30T08:08:59Z"
        dbSize: 64Ki
    measuredAt: "2026-12-30T08:09:27Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-30T08:08:59Z"
      id: 46ef068a15d90664
      name: demo-0
      revision: 2
      role: leader
      version: 3.6.16
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-30T08:09:06Z"
      id: 661bbcba7adcbe83
      name: demo-1
      revision: 2
      role: voter
      version: 3.6.16
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-30T08:09:12Z"
      id: ac05c05820c84faa
      name: demo-2
      revision: 2
      role: voter
      version: 3.6.16
    nextOrdinal: 3
    observedGeneration: 1
    phase: Running
    ready: 3/3
    readyMembers: 3
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.16
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2026-12-30T08:08:41Z"
    generation: 1
    name: demo
    namespace: release-2e3798b6
    resourceVersion: "824"
    uid: 5177f20e-603d-4101-996e-69c1936ec5bd
  spec:
    backup:
      continuous:
        baseEvery: 24h
        flushInterval: 1s
        keepFor: 168h
        segmentSize: 8Mi
      retention:
        keepLast: 7
      schedule: 0 3 1 1 *
      secondary:
        intervalSeconds: 1
        keepFor: 438000h0m0s
        store:
          volume:
            claimName: backups
            path: etcd/copies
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
      auth:
        mode: Enabled
        roles:
        - name: writer
          permissions:
          - access: ReadWrite
            prefix: written/
        - name: reader
          permissions:
          - access: Read
            prefix: ""
        rootSecret:
          name: root-password
        users:
        - name: admin
          passwordSecret:
            key: password
            name: admin-password
          roles:
          - root
        - name: app
          passwordSecret:
            key: password
            name: app-password
          roles:
          - writer
      networkPolicy:
        clients:
        - podSelector: {}
        metrics:
        - podSelector: {}
        mode: Disabled
      tls:
        certificates:
          authorityDuration: 438000h0m0s
          duration: 87600h0m0s
          overlap: 1h
        client:
          mode: Required
        peer:
          mode: Required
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
    version: 3.6.16
  status:
    auth:
      hash: 275cfafde0d1b315
      mode: Enabled
      revision: 13
      roles:
      - reader
      - writer
      users:
      - login: Password
        name: admin
      - login: Password
        name: app
      - login: Password
        name: etcd-operator
      - login: Password
        name: root
    bootstrapMembers:
    - demo-0
    - demo-1
    - demo-2
    clusterID: c23694dc81da0bfd
    conditions:
    - lastTransitionTime: "2026-12-30T08:08:42Z"
      message: The secondary store has all backups and archived changes
      observedGeneration: 1
      reason: CopyUpToDate
      status: "True"
      type: Copied
    - lastTransitionTime: "2026-12-30T08:08:49Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-30T08:08:51Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2026-12-30T08:08:42Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2026-12-30T08:08:42Z"
      message: 'client: valid until 2036-12-27T08:08:42Z (Secret demo-server-tls);
        peer: valid until 2036-12-27T08:08:42Z (Secret demo-peer-tls)'
      observedGeneration: 1
      reason: Valid
      status: "True"
      type: CertificatesValid
    - lastTransitionTime: "2026-12-30T08:08:49Z"
      message: 'Authentication is enabled: users (2) and roles (2) match the spec'
      observedGeneration: 1
      reason: AuthEnabled
      status: "True"
      type: AuthReady
    - lastTransitionTime: "2026-12-30T08:08:46Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-30T08:08:46Z"
      message: No node or zone has a majority of the members
      observedGeneration: 1
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2026-12-30T08:08:51Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-30T08:08:48Z"
      message: Archiving all changes every 1s
      observedGeneration: 1
      reason: ArchiverFollows
      status: "True"
      type: Archived
    - lastTransitionTime: "2026-12-30T08:08:51Z"
      message: EtcdBackup demo-261230-0808 is in the store
      observedGeneration: 1
      reason: BackupStored
      status: "True"
      type: BackedUp
    dbSize: 64Ki
    endpoints:
    - https://demo-client.release-2e3798b6.svc.cluster.local:2379
    - https://demo-0.release-2e3798b6.svc.cluster.local:2379
    - https://demo-1.release-2e3798b6.svc.cluster.local:2379
    - https://demo-2.release-2e3798b6.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      sizes:
      - at: "2026-12-30T08:08:46Z"
        dbSize: 64Ki
      - at: "2026-12-30T08:08:46Z"
        dbSize: 64Ki
    measuredAt: "2026-12-30T08:08:51Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-30T08:08:46Z"
      id: 1f5d216ca46bc2eb
      name: demo-0
      revision: 1
      role: leader
      version: 3.6.16
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-30T08:08:49Z"
      id: e6ed2313bd6e6ada
      name: demo-1
      revision: 1
      role: voter
      version: 3.6.16
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-30T08:08:46Z"
      id: a314368e5eab2dae
      name: demo-2
      revision: 1
      role: voter
      version: 3.6.16
    nextOrdinal: 3
    observedGeneration: 1
    phase: Running
    ready: 3/3
    readyMembers: 3
    secondary:
      completeUntil: "2026-12-30T08:08:48Z"
      storesHash: 32a18e2a03
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.16
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      etcd.etcd.io/restore-rests-on: '{"restore":"unconfirmed","size":3,"version":"3.6.16","storage":{"medium":"Disk","size":"1Gi"},"tls":{"client":{"mode":"Required"},"peer":{"mode":"Required"},"certificates":{"duration":"87600h0m0s","authorityDuration":"438000h0m0s","overlap":"1h0m0s"}},"auth":{"mode":"Disabled"}}'
      etcd.etcd.io/restored-cluster-id: 8c70bb7da99cd6e3
      etcd.etcd.io/restored-revision: "1798618195002623"
    creationTimestamp: "2026-12-30T08:09:35Z"
    generation: 2
    name: demo
    namespace: restore-2e3798b6
    resourceVersion: "2023"
    uid: 17ab028e-b2ae-4ce2-bd49-53041e0aa260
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
      auth:
        mode: Disabled
      networkPolicy:
        clients:
        - podSelector: {}
        metrics:
        - podSelector: {}
        mode: Disabled
      tls:
        certificates:
          authorityDuration: 438000h0m0s
          duration: 87600h0m0s
          overlap: 1h0m0s
        client:
          mode: Required
        peer:
          mode: Required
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
    version: 3.6.16
  status:
    bootstrapMembers:
    - demo-0
    - demo-1
    - demo-2
    clusterID: 8c70bb7da99cd6e3
    conditions:
    - lastTransitionTime: "2026-12-30T08:10:05Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 2
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-30T08:10:06Z"
      message: 'spec.size cannot be changed from 3 to 1: EtcdRestore unconfirmed of
        EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm
        unconfirmed, or rollback'
      observedGeneration: 2
      reason: RestoreInFlight
      status: "False"
      type: Progressing
    - lastTransitionTime: "2026-12-30T08:10:09Z"
      message: 'spec.size cannot be changed from 3 to 1: EtcdRestore unconfirmed of
        EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm
        unconfirmed, or rollback'
      observedGeneration: 2
      reason: RestoreInFlight
      status: "True"
      type: Degraded
    - lastTransitionTime: "2026-12-30T08:09:35Z"
      message: 'client: valid until 2036-12-27T08:09:35Z (Secret demo-server-tls);
        peer: valid until 2036-12-27T08:09:35Z (Secret demo-peer-tls)'
      observedGeneration: 2
      reason: Valid
      status: "True"
      type: CertificatesValid
    - lastTransitionTime: "2026-12-30T08:09:37Z"
      message: All databases are below 80% of their quota
      observedGeneration: 2
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-30T08:10:06Z"
      message: No node or zone has a majority of the members
      observedGeneration: 2
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2026-12-30T08:10:09Z"
      message: 'spec.size cannot be changed from 3 to 1: EtcdRestore unconfirmed of
        EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm
        unconfirmed, or rollback'
      observedGeneration: 2
      reason: RestoreInFlight
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-30T08:10:09Z"
      message: 'spec.size cannot be changed from 3 to 1: EtcdRestore unconfirmed of
        EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm
        unconfirmed, or rollback'
      observedGeneration: 2
      reason: RestoreInFlight
      status: "True"
      type: Reconciling
    dbSize: 64Ki
    endpoints:
    - https://demo-client.restore-2e3798b6.svc.cluster.local:2379
    - https://demo-0.restore-2e3798b6.svc.cluster.local:2379
    - https://demo-1.restore-2e3798b6.svc.cluster.local:2379
    - https://demo-2.restore-2e3798b6.svc.cluster.local:2379
    incidents:
    - class: configuration
      message: 'spec.size cannot be changed from 3 to 1: EtcdRestore unconfirmed of
        EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm
        unconfirmed, or rollback'
      number: 1
      reason: RestoreInFlight
      severity: warning
      startedAt: "2026-12-30T08:10:09Z"
      times: 1
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1798618195002623
      nextRevisionAt: "2026-12-30T08:10:05Z"
      sizes:
      - at: "2026-12-30T08:10:04Z"
        dbSize: 64Ki
      - at: "2026-12-30T08:10:04Z"
        dbSize: 64Ki
    measuredAt: "2026-12-30T08:10:09Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-30T08:10:05Z"
      id: 4ce04ee161c12190
      name: demo-0
      revision: 1798618195002623
      role: leader
      version: 3.6.16
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-30T08:10:04Z"
      id: 79d21ea417982cd9
      name: demo-1
      revision: 1798618195002623
      role: voter
      version: 3.6.16
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-30T08:10:06Z"
      id: 28c5c5b40be53f63
      name: demo-2
      revision: 1798618195002623
      role: voter
      version: 3.6.16
    nextOrdinal: 3
    observedGeneration: 2
    phase: Degraded
    ready: 3/3
    readyMembers: 3
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.16
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2026-12-30T08:09:29Z"
    generation: 2
    name: demo
    namespace: rollout-2e3798b6
    resourceVersion: "1424"
    uid: c1cb50ef-4f0b-4987-9002-7742f8998802
  spec:
    deletionProtection: Disabled
    healing:
      dataCheckInterval: 24h0m0s
      limits:
        clockDifferenceSeconds: 5
        diskLatencyMilliseconds: 500
      memberUnhealthyAfter: 10m0s
      quorumLoss: Manual
    maintenance:
      window:
        duration: 10m0s
        schedule: 0 3 1 1 *
    podTemplate:
      metadata:
        annotations:
          example.com/changed: "yes"
      spec:
        imagePullPolicy: IfNotPresent
        terminationGracePeriodSeconds: 30
    repository: gcr.io/etcd-development/etcd
    security:
      auth:
        mode: Disabled
      networkPolicy:
        clients:
        - podSelector: {}
        metrics:
        - podSelector: {}
        mode: Disabled
      tls:
        certificates:
          authorityDuration: 438000h0m0s
          duration: 87600h0m0s
          overlap: 1h0m0s
        client:
          mode: Required
        peer:
          mode: Required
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
    version: 3.6.16
  status:
    bootstrapMembers:
    - demo-0
    - demo-1
    - demo-2
    clusterID: 9b4451531c326acc
    conditions:
    - lastTransitionTime: "2026-12-30T08:09:31Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 2
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-30T08:09:32Z"
      message: 'An update of 3 of 3 members is pending until the maintenance window
        opens at 2027-01-01T03:00:00Z. To start it now, run: kubectl etcd start-maintenance
        demo'
      observedGeneration: 2
      reason: WaitingForWindow
      status: "True"
      type: Progressing
    - lastTransitionTime: "2026-12-30T08:09:29Z"
      message: No problems
      observedGeneration: 2
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2026-12-30T08:09:29Z"
      message: 'client: valid until 2036-12-27T08:09:29Z (Secret demo-server-tls);
        peer: valid until 2036-12-27T08:09:29Z (Secret demo-peer-tls)'
      observedGeneration: 2
      reason: Valid
      status: "True"
      type: CertificatesValid
    - lastTransitionTime: "2026-12-30T08:09:31Z"
      message: All databases are below 80% of their quota
      observedGeneration: 2
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-30T08:09:31Z"
      message: No node or zone has a majority of the members
      observedGeneration: 2
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2026-12-30T08:09:32Z"
      message: 'An update of 3 of 3 members is pending until the maintenance window
        opens at 2027-01-01T03:00:00Z. To start it now, run: kubectl etcd start-maintenance
        demo'
      observedGeneration: 2
      reason: WaitingForWindow
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-30T08:09:32Z"
      message: 'An update of 3 of 3 members is pending until the maintenance window
        opens at 2027-01-01T03:00:00Z. To start it now, run: kubectl etcd start-maintenance
        demo'
      observedGeneration: 2
      reason: WaitingForWindow
      status: "True"
      type: Reconciling
    dbSize: 64Ki
    endpoints:
    - https://demo-client.rollout-2e3798b6.svc.cluster.local:2379
    - https://demo-0.rollout-2e3798b6.svc.cluster.local:2379
    - https://demo-1.rollout-2e3798b6.svc.cluster.local:2379
    - https://demo-2.rollout-2e3798b6.svc.cluster.local:2379
    leader: demo-2
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 2
      nextRevisionAt: "2026-12-30T08:09:32Z"
      sizes:
      - at: "2026-12-30T08:09:31Z"
        dbSize: 64Ki
      - at: "2026-12-30T08:09:31Z"
        dbSize: 64Ki
    measuredAt: "2026-12-30T08:09:32Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-30T08:09:31Z"
      id: e6b4ea57799118e8
      name: demo-0
      revision: 2
      role: voter
      version: 3.6.16
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-30T08:09:31Z"
      id: 957eb9ad8ac52a64
      name: demo-1
      revision: 2
      role: voter
      version: 3.6.16
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-30T08:09:31Z"
      id: 77cf7be4c244657b
      name: demo-2
      revision: 2
      role: leader
      version: 3.6.16
    nextOrdinal: 3
    observedGeneration: 2
    phase: Running
    ready: 3/3
    readyMembers: 3
    rollout:
      phase: WaitingForWindow
      since: "2026-12-30T08:09:32Z"
      windowOpensAt: "2027-01-01T03:00:00Z"
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.16
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2026-12-30T08:10:31Z"
    generation: 1
    name: demo
    namespace: undelete-2e3798b6
    resourceVersion: "2508"
    uid: 60a5026b-0c9d-4bbc-b733-c0aca88977d0
  spec:
    backup:
      continuous:
        baseEvery: 24h
        flushInterval: 1s
        keepFor: 168h
        segmentSize: 8Mi
      retention:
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
      auth:
        mode: Disabled
      networkPolicy:
        clients:
        - podSelector: {}
        metrics:
        - podSelector: {}
        mode: Disabled
      tls:
        certificates:
          authorityDuration: 87600h
          duration: 2160h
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
    version: 3.6.16
  status:
    archive:
      clusterID: caf3f26fe116ed7c
      completeUntil: "2026-12-30T08:10:39Z"
      observedAt: "2026-12-30T08:10:40Z"
      revision: 1
    bootstrapMembers:
    - demo-0
    clusterID: caf3f26fe116ed7c
    conditions:
    - lastTransitionTime: "2026-12-30T08:10:34Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-30T08:10:34Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2026-12-30T08:10:31Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2026-12-30T08:10:33Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-30T08:10:34Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-30T08:10:34Z"
      message: Archiving all changes every 1s
      observedGeneration: 1
      reason: ArchiverFollows
      status: "True"
      type: Archived
    dbSize: 64Ki
    endpoints:
    - http://demo-client.undelete-2e3798b6.svc.cluster.local:2379
    - http://demo-0.undelete-2e3798b6.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      sizes:
      - at: "2026-12-30T08:10:33Z"
        dbSize: 64Ki
      - at: "2026-12-30T08:10:33Z"
        dbSize: 64Ki
    measuredAt: "2026-12-30T08:10:34Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-30T08:10:33Z"
      id: 1ca9045038bd61d9
      name: demo-0
      revision: 1
      role: leader
      version: 3.6.16
    nextOrdinal: 1
    observedGeneration: 1
    phase: Running
    ready: 1/1
    readyMembers: 1
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.16
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2026-12-30T08:10:15Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: seed
    namespace: downgrade-2e3798b6
    resourceVersion: "2202"
    uid: 308792a5-ee83-4940-9a10-1315905d789e
  spec:
    clusterRef:
      name: demo
    store:
      volume:
        claimName: backups
        path: etcd/backups
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 58759435bcf1bd14
    completedAt: "2026-12-30T08:10:16Z"
    conditions:
    - lastTransitionTime: "2026-12-30T08:10:16Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.16): 36
        KiB, stored as 865 B at downgrade-2e3798b6/demo/6aa4a895-3917-4855-8826-da9d17fbce79/seed-308792a5ee83'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-30T08:10:18Z"
      message: 'Verified by a test restore in 725ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2026-12-30T08:10:18Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.16): 36
        KiB, stored as 865 B at downgrade-2e3798b6/demo/6aa4a895-3917-4855-8826-da9d17fbce79/seed-308792a5ee83'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1206036897
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: downgrade-2e3798b6/demo/6aa4a895-3917-4855-8826-da9d17fbce79/seed-308792a5ee83
    phase: Completed
    revision: 2
    snapshotSize: "36896"
    startedAt: "2026-12-30T08:10:15Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "865"
    verificationTook: 725ms
    verifiedAt: "2026-12-30T08:10:18Z"
    version: 3.6.16
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    annotations:
      etcd.etcd.io/scheduled-at: "2026-12-30T08:10:54Z"
    creationTimestamp: "2026-12-30T08:10:54Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    labels:
      etcd.etcd.io/scheduled-for: demo
    name: demo-261230-0810
    namespace: hibernated-2e3798b6
    resourceVersion: "2734"
    uid: 65476aef-1a45-48f7-8cf7-0d53a4ce353a
  spec:
    clusterRef:
      name: demo
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 1afde98315b23be7
    completedAt: "2026-12-30T08:10:56Z"
    conditions:
    - lastTransitionTime: "2026-12-30T08:10:56Z"
      message: 'Backed up 0 keys at revision 1 from member demo-0 (etcd 3.6.16): 36
        KiB, stored as 836 B at hibernated-2e3798b6/demo/6dded753-86e5-45f6-b1fb-ec29ad4d4ef9/demo-261230-0810-65476aef1a45'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-30T08:10:57Z"
      message: 'Verified by a test restore in 662ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2026-12-30T08:10:57Z"
      message: 'Backed up 0 keys at revision 1 from member demo-0 (etcd 3.6.16): 36
        KiB, stored as 836 B at hibernated-2e3798b6/demo/6dded753-86e5-45f6-b1fb-ec29ad4d4ef9/demo-261230-0810-65476aef1a45'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1084519789
    member: demo-0
    observedGeneration: 1
    path: hibernated-2e3798b6/demo/6dded753-86e5-45f6-b1fb-ec29ad4d4ef9/demo-261230-0810-65476aef1a45
    phase: Completed
    revision: 1
    snapshotSize: "36896"
    startedAt: "2026-12-30T08:10:55Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "836"
    verificationTook: 662ms
    verifiedAt: "2026-12-30T08:10:57Z"
    version: 3.6.16
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    annotations:
      etcd.etcd.io/scheduled-at: "2026-12-30T08:10:56Z"
    creationTimestamp: "2026-12-30T08:10:57Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    labels:
      etcd.etcd.io/scheduled-for: demo
    name: demo-h1798618256
    namespace: hibernated-2e3798b6
    resourceVersion: "2768"
    uid: 1f3c4235-439e-4140-8d2c-05aeeaace590
  spec:
    clusterRef:
      name: demo
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 1afde98315b23be7
    completedAt: "2026-12-30T08:10:57Z"
    conditions:
    - lastTransitionTime: "2026-12-30T08:10:57Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.16): 36
        KiB, stored as 833 B at hibernated-2e3798b6/demo/6dded753-86e5-45f6-b1fb-ec29ad4d4ef9/demo-h1798618256-1f3c4235439e'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-30T08:10:59Z"
      message: 'Verified by a test restore in 373ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2026-12-30T08:10:59Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.16): 36
        KiB, stored as 833 B at hibernated-2e3798b6/demo/6dded753-86e5-45f6-b1fb-ec29ad4d4ef9/demo-h1798618256-1f3c4235439e'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 985387302
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: hibernated-2e3798b6/demo/6dded753-86e5-45f6-b1fb-ec29ad4d4ef9/demo-h1798618256-1f3c4235439e
    phase: Completed
    revision: 2
    snapshotSize: "36896"
    startedAt: "2026-12-30T08:10:57Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "833"
    verificationTook: 373ms
    verifiedAt: "2026-12-30T08:10:59Z"
    version: 3.6.16
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    annotations:
      etcd.etcd.io/scheduled-at: "2026-12-30T08:08:49Z"
    creationTimestamp: "2026-12-30T08:08:49Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    labels:
      etcd.etcd.io/scheduled-for: demo
    name: demo-261230-0808
    namespace: release-2e3798b6
    resourceVersion: "870"
    uid: 92d6e88f-3231-4301-a8ad-687a70f8ac8e
  spec:
    clusterRef:
      name: demo
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: c23694dc81da0bfd
    completedAt: "2026-12-30T08:08:51Z"
    conditions:
    - lastTransitionTime: "2026-12-30T08:08:51Z"
      message: 'Backed up 0 keys at revision 1 from member demo-1 (etcd 3.6.16): 40
        KiB, stored as 1.4 KiB at release-2e3798b6/demo/5177f20e-603d-4101-996e-69c1936ec5bd/demo-261230-0808-92d6e88f3231'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-30T08:08:53Z"
      message: 'Verified by a test restore in 792ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2026-12-30T08:08:53Z"
      message: 'Backed up 0 keys at revision 1 from member demo-1 (etcd 3.6.16): 40
        KiB, stored as 1.4 KiB at release-2e3798b6/demo/5177f20e-603d-4101-996e-69c1936ec5bd/demo-261230-0808-92d6e88f3231'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1084519789
    member: demo-1
    observedGeneration: 1
    path: release-2e3798b6/demo/5177f20e-603d-4101-996e-69c1936ec5bd/demo-261230-0808-92d6e88f3231
    phase: Completed
    revision: 1
    snapshotSize: "40992"
    startedAt: "2026-12-30T08:08:49Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "1388"
    verificationTook: 792ms
    verifiedAt: "2026-12-30T08:08:53Z"
    version: 3.6.16
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2026-12-30T08:08:52Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: nightly
    namespace: release-2e3798b6
    resourceVersion: "882"
    uid: 5e1d5d60-8338-4c05-a122-22a62ccbe06e
  spec:
    clusterRef:
      name: demo
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: c23694dc81da0bfd
    completedAt: "2026-12-30T08:08:53Z"
    conditions:
    - lastTransitionTime: "2026-12-30T08:08:53Z"
      message: 'Backed up 3 keys at revision 4 from member demo-1 (etcd 3.6.16): 40
        KiB, stored as 1.4 KiB at release-2e3798b6/demo/5177f20e-603d-4101-996e-69c1936ec5bd/nightly-5e1d5d608338'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-30T08:08:54Z"
      message: 'Verified by a test restore in 288ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2026-12-30T08:08:54Z"
      message: 'Backed up 3 keys at revision 4 from member demo-1 (etcd 3.6.16): 40
        KiB, stored as 1.4 KiB at release-2e3798b6/demo/5177f20e-603d-4101-996e-69c1936ec5bd/nightly-5e1d5d608338'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 2886182298
    keys: 3
    member: demo-1
    observedGeneration: 1
    path: release-2e3798b6/demo/5177f20e-603d-4101-996e-69c1936ec5bd/nightly-5e1d5d608338
    phase: Completed
    revision: 4
    snapshotSize: "40992"
    startedAt: "2026-12-30T08:08:52Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "1484"
    verificationTook: 288ms
    verifiedAt: "2026-12-30T08:08:54Z"
    version: 3.6.16
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2026-12-30T08:09:40Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: seed
    namespace: restore-2e3798b6
    resourceVersion: "1681"
    uid: 7f952042-ca6f-471d-8bbf-4102cb5c5653
  spec:
    clusterRef:
      name: demo
    store:
      volume:
        claimName: backups
        path: etcd/backups
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 75aa8b4445ee3d61
    completedAt: "2026-12-30T08:09:40Z"
    conditions:
    - lastTransitionTime: "2026-12-30T08:09:40Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.16): 32
        KiB, stored as 1011 B at restore-2e3798b6/demo/17ab028e-b2ae-4ce2-bd49-53041e0aa260/seed-7f952042ca6f'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-30T08:09:42Z"
      message: 'Verified by a test restore in 357ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2026-12-30T08:09:42Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.16): 32
        KiB, stored as 1011 B at restore-2e3798b6/demo/17ab028e-b2ae-4ce2-bd49-53041e0aa260/seed-7f952042ca6f'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1206036897
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: restore-2e3798b6/demo/17ab028e-b2ae-4ce2-bd49-53041e0aa260/seed-7f952042ca6f
    phase: Completed
    revision: 2
    snapshotSize: "32800"
    startedAt: "2026-12-30T08:09:40Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "1011"
    verificationTook: 357ms
    verifiedAt: "2026-12-30T08:09:42Z"
    version: 3.6.16
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: 95ef2b19-0b39-4d98-af44-54f796759920
    creationTimestamp: "2026-12-30T08:10:18Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: unconfirmed
    namespace: downgrade-2e3798b6
    resourceVersion: "2351"
    uid: 95ef2b19-0b39-4d98-af44-54f796759920
  spec:
    backupRef:
      name: seed
    bumpRevision: 1000000000
    clusterRef:
      name: demo
    completion: Manual
    safetyBackup: Skip
  status:
    availableAt: "2026-12-30T08:10:27Z"
    clusterID: 7e8e09266b56bc37
    clusterUID: 6aa4a895-3917-4855-8826-da9d17fbce79
    conditions:
    - lastTransitionTime: "2026-12-30T08:10:28Z"
      message: 'Restored 1 key at revision 1798618223332672; the previous data is
        kept: run kubectl etcd restore confirm or rollback'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-30T08:10:28Z"
      message: 'Restored 1 key at revision 1798618223332672; the previous data is
        kept: run kubectl etcd restore confirm or rollback'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Ready
    digest: 421cdbbd8b68b70ad45bfac849d8a824176014b2cc1baf77c5681c06922853b9
    dropsRemovedUsers: true
    earlierClusterID: 58759435bcf1bd14
    earlierRevision: 3
    keys: 1
    members:
    - demo-0
    observedGeneration: 1
    phase: Restored
    raisedTo: 1798618223332672
    revision: 1798618223332672
    startedAt: "2026-12-30T08:10:19Z"
    stoppedAt: "2026-12-30T08:10:20Z"
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: 84de8575-f803-4f95-988a-9754d0c886f0
    creationTimestamp: "2026-12-30T08:08:54Z"
    generation: 1
    name: keys
    namespace: release-2e3798b6
    resourceVersion: "903"
    uid: 84de8575-f803-4f95-988a-9754d0c886f0
  spec:
    bumpRevision: 1000000000
    clusterRef:
      name: demo
    completion: Automatic
    keys:
      backupRef:
        name: nightly
      leases: Skip
      mode: Exact
      prefixes:
      - undo/
    safetyBackup: Required
  status:
    clusterID: c23694dc81da0bfd
    completedAt: "2026-12-30T08:08:55Z"
    conditions:
    - lastTransitionTime: "2026-12-30T08:08:55Z"
      message: 'Restored keys: 1 created, 1 overwritten, 1 deleted'
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-30T08:08:55Z"
      message: 'Restored keys: 1 created, 1 overwritten, 1 deleted'
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Ready
    keyRestore:
      created: 1
      deleted: 1
      examples:
      - delete undo/added
      - update undo/changed
      - create undo/deleted
      overwritten: 1
      source: revision 4 from the backup nightly-5e1d5d608338 of 2026-12-30T08:08:53Z
    observedGeneration: 1
    phase: Completed
    startedAt: "2026-12-30T08:08:54Z"
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: 55395f4e-353d-434a-b618-eb0a24831aa1
    creationTimestamp: "2026-12-30T08:09:42Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: unconfirmed
    namespace: restore-2e3798b6
    resourceVersion: "2022"
    uid: 55395f4e-353d-434a-b618-eb0a24831aa1
  spec:
    backupRef:
      name: seed
    bumpRevision: 1000000000
    clusterRef:
      name: demo
    completion: Manual
    safetyBackup: Skip
  status:
    availableAt: "2026-12-30T08:10:06Z"
    clusterID: 8c70bb7da99cd6e3
    clusterUID: 17ab028e-b2ae-4ce2-bd49-53041e0aa260
    conditions:
    - lastTransitionTime: "2026-12-30T08:10:08Z"
      message: 'Restored 1 key at revision 1798618195002623; the previous data is
        kept: run kubectl etcd restore confirm or rollback'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-30T08:10:08Z"
      message: 'Restored 1 key at revision 1798618195002623; the previous data is
        kept: run kubectl etcd restore confirm or rollback'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Ready
    digest: 421cdbbd8b68b70ad45bfac849d8a824176014b2cc1baf77c5681c06922853b9
    dropsRemovedUsers: true
    earlierClusterID: 75aa8b4445ee3d61
    earlierRevision: 3
    keys: 1
    members:
    - demo-0
    - demo-1
    - demo-2
    observedGeneration: 1
    phase: Restored
    raisedTo: 1798618195002623
    revision: 1798618195002623
    startedAt: "2026-12-30T08:09:42Z"
    stoppedAt: "2026-12-30T08:09:45Z"
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: 4c6b2355-a020-4370-9d7c-9c566c1facb5
    creationTimestamp: "2026-12-30T08:10:45Z"
    generation: 1
    name: undelete
    namespace: undelete-2e3798b6
    resourceVersion: "2528"
    uid: 4c6b2355-a020-4370-9d7c-9c566c1facb5
  spec:
    bumpRevision: 1000000000
    clusterRef:
      name: demo
    completion: Automatic
    keys:
      leases: Skip
      mode: Missing
      object:
        kind: Namespace
        name: shop
    safetyBackup: Required
  status:
    clusterID: caf3f26fe116ed7c
    completedAt: "2026-12-30T08:10:48Z"
    conditions:
    - lastTransitionTime: "2026-12-30T08:10:48Z"
      message: 'Restored keys: 3 created'
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-30T08:10:48Z"
      message: 'Restored keys: 3 created'
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Ready
    keyRestore:
      created: 3
      examples:
      - create configmap/settings
      - create namespace/shop
      - create secret/password
      source: revision 201 from the live cluster
    observedGeneration: 1
    phase: Completed
    startedAt: "2026-12-30T08:10:45Z"
kind: List
