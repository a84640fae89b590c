apiVersion: v1
items:
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2027-01-01T16:17:27Z"
    generation: 1
    name: demo
    namespace: canceled-3c9436c4
    resourceVersion: "3410"
    uid: c0d78f78-954f-44f1-8e8a-07955844e680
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
    archive:
      clusterID: 127be9983c76fca4
      completeUntil: "2027-01-01T16:17:33Z"
      observedAt: "2027-01-01T16:17:33Z"
      revision: 197
      store: 8e4775ab23
    bootstrapMembers:
    - demo-0
    clusterID: 127be9983c76fca4
    conditions:
    - lastTransitionTime: "2027-01-01T16:17:28Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T16:17:28Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T16:17:27Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T16:17:27Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T16:17:28Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T16:17:28Z"
      message: Archiving all changes every 1s
      observedGeneration: 1
      reason: ArchiverFollows
      status: "True"
      type: Archived
    - lastTransitionTime: "2027-01-01T16:17:28Z"
      message: The store has no other data for this cluster to continue
      observedGeneration: 1
      reason: NoEarlierData
      status: "True"
      type: DataContinued
    dbSize: 64Ki
    endpoints:
    - http://demo-client.canceled-3c9436c4.svc.cluster.local:2379
    - http://demo-0.canceled-3c9436c4.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      quota: 318Mi
      sizes:
      - at: "2027-01-01T16:17:27Z"
        dbSize: 64Ki
      - at: "2027-01-01T16:17:27Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-01T16:17:28Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:17:27Z"
      id: a6a1e568a4aebeff
      name: demo-0
      revision: 1
      role: leader
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 1
    phase: Running
    ready: 1/1
    readyMembers: 1
    recovery:
      checkedAt: "2027-01-01T16:17:28Z"
      digest: e3b0c44298fc1c14
      hash: 07dae14ac1
      timeline: b24cef6b78
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2027-01-01T16:15:11Z"
    generation: 1
    name: demo
    namespace: ceo
    resourceVersion: "506"
    uid: c24256e3-af63-4ba4-ae69-8c61e0a5b967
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
    archive:
      clusterID: 166e543858c6f90b
      completeUntil: "2027-01-01T16:15:17Z"
      observedAt: "2027-01-01T16:15:17Z"
      revision: 9
      store: 8e4775ab23
    bootstrapMembers:
    - demo-0
    clusterID: 166e543858c6f90b
    conditions:
    - lastTransitionTime: "2027-01-01T16:15:11Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T16:15:12Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T16:15:11Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T16:15:11Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T16:15:12Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T16:15:11Z"
      message: The secondary store has all backups and archived changes
      observedGeneration: 1
      reason: CopyUpToDate
      status: "True"
      type: Copied
    - lastTransitionTime: "2027-01-01T16:15:12Z"
      message: Archiving all changes every 1s
      observedGeneration: 1
      reason: ArchiverFollows
      status: "True"
      type: Archived
    - lastTransitionTime: "2027-01-01T16:15:12Z"
      message: The store has no other data for this cluster to continue
      observedGeneration: 1
      reason: NoEarlierData
      status: "True"
      type: DataContinued
    dbSize: 64Ki
    endpoints:
    - http://demo-client.ceo.svc.cluster.local:2379
    - http://demo-0.ceo.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      quota: 318Mi
      sizes:
      - at: "2027-01-01T16:15:11Z"
        dbSize: 64Ki
      - at: "2027-01-01T16:15:11Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-01T16:15:12Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:15:11Z"
      id: aebbb836787600a2
      name: demo-0
      revision: 1
      role: leader
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 1
    phase: Running
    ready: 1/1
    readyMembers: 1
    recovery:
      checkedAt: "2027-01-01T16:15:12Z"
      digest: e3b0c44298fc1c14
      hash: 35e4f70c31
      timeline: d469ff4f13
    secondary:
      completeUntil: "2027-01-01T16:15:11Z"
      storesHash: 32a18e2a03
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2027-01-01T16:15:16Z"
    generation: 1
    name: encrypted
    namespace: ceo
    resourceVersion: "548"
    uid: c9530f92-4332-4cca-a490-45aff21a4377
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
        - age1czfaw4tk0tyqjzss5e9jdkk855rh4qlygwftp73l42qyqfjuy42ql4vykp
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
    bootstrapMembers:
    - encrypted-0
    clusterID: a18e6b64b7ae1a1b
    conditions:
    - lastTransitionTime: "2027-01-01T16:15:17Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T16:15:17Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T16:15:16Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T16:15:17Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T16:15:17Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T16:15:17Z"
      message: The secondary store has all backups and archived changes
      observedGeneration: 1
      reason: CopyUpToDate
      status: "True"
      type: Copied
    - lastTransitionTime: "2027-01-01T16:15:17Z"
      message: Archiving all changes every 1s
      observedGeneration: 1
      reason: ArchiverFollows
      status: "True"
      type: Archived
    - lastTransitionTime: "2027-01-01T16:15:17Z"
      message: The store has no other data for this cluster to continue
      observedGeneration: 1
      reason: NoEarlierData
      status: "True"
      type: DataContinued
    dbSize: 64Ki
    endpoints:
    - http://encrypted-client.ceo.svc.cluster.local:2379
    - http://encrypted-0.ceo.svc.cluster.local:2379
    leader: encrypted-0
    maintenance:
      compaction: Periodic
      quota: 318Mi
      sizes:
      - at: "2027-01-01T16:15:17Z"
        dbSize: 64Ki
      - at: "2027-01-01T16:15:17Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-01T16:15:17Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:15:17Z"
      id: 58193a3c1354828a
      name: encrypted-0
      revision: 1
      role: leader
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 1
    phase: Running
    ready: 1/1
    readyMembers: 1
    recovery:
      checkedAt: "2027-01-01T16:15:17Z"
      digest: e3b0c44298fc1c14
      hash: 509621df84
      timeline: 2615ab8244
    secondary:
      completeUntil: "2027-01-01T16:15:16Z"
      storesHash: 32a18e2a03
    selector: etcd.etcd.io/cluster=encrypted
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      etcd.etcd.io/restore-rests-on: '{"restore":"unconfirmed","size":1,"version":"3.5.37","storage":{"medium":"Disk","size":"1Gi"},"tls":{"client":{"mode":"Disabled"},"peer":{"mode":"Disabled"},"certificates":{"duration":"2160h0m1s","authorityDuration":"87600h0m0s","overlap":"1h0m0s"}},"auth":{"mode":"Disabled"}}'
      etcd.etcd.io/restored-cluster-id: 4eb696ff89737afe
      etcd.etcd.io/restored-revision: "1798820191683144"
      etcd.etcd.io/restored-size: "45056"
    creationTimestamp: "2027-01-01T16:16:26Z"
    generation: 2
    name: demo
    namespace: downgrade-3c9436c4
    resourceVersion: "2446"
    uid: 92aca457-d4dd-4b6b-90a4-8806b4162e0f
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
    version: 3.5.37
  status:
    bootstrapMembers:
    - demo-0
    clusterID: 4eb696ff89737afe
    conditions:
    - lastTransitionTime: "2027-01-01T16:16:34Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 2
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T16:16:33Z"
      message: An update of 1 of 1 members is pending until EtcdRestore unconfirmed
        is confirmed or rolled back
      observedGeneration: 2
      reason: RestoreInFlight
      status: "True"
      type: Progressing
    - lastTransitionTime: "2027-01-01T16:16:26Z"
      message: No problems
      observedGeneration: 2
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T16:16:27Z"
      message: All databases are below 80% of their quota
      observedGeneration: 2
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T16:16:27Z"
      message: An update of 1 of 1 members is pending until EtcdRestore unconfirmed
        is confirmed or rolled back
      observedGeneration: 2
      reason: RestoreInFlight
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T16:16:27Z"
      message: An update of 1 of 1 members is pending until EtcdRestore unconfirmed
        is confirmed or rolled back
      observedGeneration: 2
      reason: RestoreInFlight
      status: "True"
      type: Reconciling
    dbSize: 64Ki
    endpoints:
    - http://demo-client.downgrade-3c9436c4.svc.cluster.local:2379
    - http://demo-0.downgrade-3c9436c4.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1798820191683144
      nextRevisionAt: "2027-01-01T16:16:33Z"
      quota: 318Mi
      sizes:
      - at: "2027-01-01T16:16:33Z"
        dbSize: 64Ki
      - at: "2027-01-01T16:16:33Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-01T16:16:34Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:16:33Z"
      id: fe4963dbdda4dd53
      name: demo-0
      revision: 1798820191683144
      role: leader
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 2
    phase: Running
    ready: 1/1
    readyMembers: 1
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2027-01-01T16:17:00Z"
    generation: 1
    name: demo
    namespace: excluded-3c9436c4
    resourceVersion: "3224"
    uid: 48488fab-ce5c-4bd1-a035-4cd76abbeb7f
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
    bootstrapMembers:
    - demo-0
    - demo-1
    - demo-2
    clusterID: 9c0ddd60398f2963
    conditions:
    - lastTransitionTime: "2027-01-01T16:17:01Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T16:17:25Z"
      message: No change is in progress; see the Degraded condition
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T16:17:22Z"
      message: 'the disk of member demo-2 is slow: a write takes 414ms, and 94µs on
        the other members, so it is out of the client Service; check what else uses
        the disk, or choose a faster spec.storage.storageClassName'
      observedGeneration: 1
      reason: SlowDisk
      status: "True"
      type: Degraded
    - lastTransitionTime: "2027-01-01T16:17:01Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T16:17:01Z"
      message: No node or zone has a majority of the members
      observedGeneration: 1
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2027-01-01T16:17:25Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    endpoints:
    - http://demo-client.excluded-3c9436c4.svc.cluster.local:2379
    - http://demo-0.excluded-3c9436c4.svc.cluster.local:2379
    - http://demo-1.excluded-3c9436c4.svc.cluster.local:2379
    - http://demo-2.excluded-3c9436c4.svc.cluster.local:2379
    incidents:
    - class: disk
      members:
      - demo-2
      message: 'the disk of member demo-2 is slow: a write takes 414ms, and 94µs on
        the other members; check what else uses the disk, or choose a faster spec.storage.storageClassName'
      number: 1
      reason: SlowDisk
      severity: warning
      startedAt: "2027-01-01T16:17:22Z"
      times: 1
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 78
      nextRevisionAt: "2027-01-01T16:17:12Z"
      quota: 318Mi
      sizes:
      - at: "2027-01-01T16:17:01Z"
        dbSize: 64Ki
      - at: "2027-01-01T16:17:01Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-01T16:17:25Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:17:01Z"
      id: ffc9b45ebe606c5a
      name: demo-0
      revision: 163
      role: leader
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:17:01Z"
      id: bb3507b26247f58c
      name: demo-1
      revision: 163
      role: voter
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:17:25Z"
      id: be8e9519715c9a59
      message: 'the disk of member demo-2 is slow: a write takes 414ms, and 94µs on
        the other members, so it is out of the client Service; check what else uses
        the disk, or choose a faster spec.storage.storageClassName'
      name: demo-2
      reason: SlowDisk
      revision: 163
      role: voter
      slowPodUID: ea2c1166-2ed2-4923-8203-1fa127b41f2c
      version: 3.6.18
    nextOrdinal: 3
    observedGeneration: 1
    phase: Degraded
    ready: 3/3
    readyMembers: 3
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false,Delete=false
      etcd-cluster/applied-values: '{"podDisruptionBudget":{"mode":"Disabled"},"podTemplate":{"metadata":{},"spec":{}},"security":{"auth":{"mode":"Disabled"},"tls":{"client":{"mode":"Disabled"}}},"services":{},"size":3,"storage":{"size":"8Gi"}}'
      etcd-cluster/takeover: '{"base":{"config":{"max-txn-ops":"256"},"deletionProtection":"Disabled","healing":{"dataCheckInterval":"24h","limits":{"clockDifferenceSeconds":5,"diskLatencyMilliseconds":500},"memberUnhealthyAfter":"10m","quorumLoss":"Manual"},"podTemplate":{"metadata":{},"spec":{"imagePullPolicy":"IfNotPresent","terminationGracePeriodSeconds":30}},"repository":"gcr.io/etcd-development/etcd","security":{"auth":{"mode":"Disabled"},"networkPolicy":{"clients":[{"podSelector":{}}],"metrics":[{"podSelector":{}}],"mode":"Disabled"},"tls":{"certificates":{"authorityDuration":"87600h","duration":"2160h1s","overlap":"1h"},"client":{"mode":"Disabled"},"peer":{"mode":"Disabled"}}},"services":{"client":{"type":"ClusterIP"}},"size":1,"storage":{"medium":"Disk","retention":{"whenDeleted":"Delete","whenScaled":"Delete"},"size":"1Gi"},"version":"3.6.18"},"spec":{"config":{"max-txn-ops":"256"},"deletionProtection":"Disabled","healing":{"dataCheckInterval":"24h","limits":{"clockDifferenceSeconds":5,"diskLatencyMilliseconds":500},"memberUnhealthyAfter":"10m","quorumLoss":"Manual"},"podDisruptionBudget":{"mode":"Disabled"},"podTemplate":{"metadata":{},"spec":{"imagePullPolicy":"IfNotPresent","terminationGracePeriodSeconds":30}},"repository":"gcr.io/etcd-development/etcd","security":{"auth":{"mode":"Disabled"},"networkPolicy":{"clients":[{"podSelector":{}}],"metrics":[{"podSelector":{}}],"mode":"Disabled"},"tls":{"certificates":{"authorityDuration":"87600h","duration":"2160h1s","overlap":"1h"},"client":{"mode":"Disabled"},"peer":{"mode":"Disabled"}}},"services":{"aliases":[{"name":"shop-etcd"},{"hostnames":["shop-etcd-0","shop-etcd-1","shop-etcd-2"],"name":"shop-etcd-headless"}],"client":{"type":"ClusterIP"}},"size":1,"storage":{"medium":"Disk","retention":{"whenDeleted":"Delete","whenScaled":"Delete"},"size":"1Gi"},"version":"3.6.18"},"values":{"podDisruptionBudget":{"mode":"Enabled"},"podTemplate":{"metadata":{},"spec":{}},"security":{"auth":{"mode":"Disabled"},"tls":{"client":{"mode":"Disabled"}}},"services":{},"size":3,"storage":{"size":"8Gi"}}}'
      helm.sh/resource-policy: keep
      meta.helm.sh/release-name: shop
      meta.helm.sh/release-namespace: helm-3c9436c4
    creationTimestamp: "2027-01-01T16:17:53Z"
    generation: 3
    labels:
      app.kubernetes.io/instance: shop
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: etcd
    name: demo
    namespace: helm-3c9436c4
    resourceVersion: "3754"
    uid: 9f3edc0e-7974-48b3-8ef8-e1838745977e
  spec:
    config:
      max-txn-ops: "256"
    deletionProtection: Disabled
    healing:
      dataCheckInterval: 24h
      limits:
        clockDifferenceSeconds: 5
        diskLatencyMilliseconds: 500
      memberUnhealthyAfter: 10m
      quorumLoss: Manual
    podDisruptionBudget:
      mode: Disabled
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
          duration: 2160h1s
          overlap: 1h
        client:
          mode: Disabled
        peer:
          mode: Disabled
    services:
      aliases:
      - name: shop-etcd
        port: 2379
      - hostnames:
        - shop-etcd-0
        - shop-etcd-1
        - shop-etcd-2
        name: shop-etcd-headless
        port: 2379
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
    aliases:
    - clusterIP: 10.99.230.246
      name: shop-etcd
    bootstrapMembers:
    - demo-0
    clusterID: 86b3387d58f8cf2
    conditions:
    - lastTransitionTime: "2027-01-01T16:17:54Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 3
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T16:17:54Z"
      message: All members are up to date
      observedGeneration: 3
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T16:17:53Z"
      message: No problems
      observedGeneration: 3
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T16:17:53Z"
      message: All databases are below 80% of their quota
      observedGeneration: 3
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T16:17:54Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 3
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    endpoints:
    - http://demo-client.helm-3c9436c4.svc.cluster.local:2379
    - http://demo-0.helm-3c9436c4.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 2
      nextRevisionAt: "2027-01-01T16:17:55Z"
      quota: 318Mi
      sizes:
      - at: "2027-01-01T16:17:53Z"
        dbSize: 64Ki
      - at: "2027-01-01T16:17:53Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-01T16:17:55Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:17:53Z"
      id: d007d1f5e97ca22b
      name: demo-0
      revision: 2
      role: leader
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 3
    phase: Running
    ready: 1/1
    readyMembers: 1
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2027-01-01T16:16:52Z"
    generation: 2
    name: demo
    namespace: hibernated-3c9436c4
    resourceVersion: "2931"
    uid: 80a14ad8-4089-460f-81ce-01d5a3227088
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
    version: 3.6.18
  status:
    bootstrapMembers:
    - demo-0
    clusterID: 92e3b00fb9a60a13
    conditions:
    - lastTransitionTime: "2027-01-01T16:16:59Z"
      message: 'Hibernated: spec.size is 0'
      observedGeneration: 2
      reason: Hibernated
      status: "False"
      type: Available
    - lastTransitionTime: "2027-01-01T16:16:59Z"
      message: 'Hibernated: spec.size is 0'
      observedGeneration: 2
      reason: Hibernated
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T16:16:52Z"
      message: No problems
      observedGeneration: 2
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T16:16:52Z"
      message: 'client: valid until 2036-12-29T16:16:52Z (Secret demo-server-tls);
        peer: valid until 2036-12-29T16:16:52Z (Secret demo-peer-tls)'
      observedGeneration: 2
      reason: Valid
      status: "True"
      type: CertificatesValid
    - lastTransitionTime: "2027-01-01T16:16:53Z"
      message: All databases are below 80% of their quota
      observedGeneration: 2
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T16:16:59Z"
      message: Took EtcdBackup demo-h1798820214 before hibernation
      observedGeneration: 2
      reason: FinalBackupStored
      status: "True"
      type: BackedUpForHibernation
    - lastTransitionTime: "2027-01-01T16:16:59Z"
      message: 'Hibernated: spec.size is 0'
      observedGeneration: 2
      reason: Hibernated
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T16:16:53Z"
      message: EtcdBackup demo-h1798820214 is in the store
      observedGeneration: 2
      reason: BackupStored
      status: "True"
      type: BackedUp
    - lastTransitionTime: "2027-01-01T16:16:53Z"
      message: The store has no other data for this cluster to continue
      observedGeneration: 1
      reason: NoEarlierData
      status: "True"
      type: DataContinued
    endpoints:
    - https://demo-client.hibernated-3c9436c4.svc.cluster.local:2379
    - https://demo-0.hibernated-3c9436c4.svc.cluster.local:2379
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 2
      nextRevisionAt: "2027-01-01T16:16:54Z"
      quota: 318Mi
      sizes:
      - at: "2027-01-01T16:16:53Z"
        dbSize: 64Ki
      - at: "2027-01-01T16:16:53Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-01T16:16:59Z"
    memberCount: 1
    members:
    - healthy: false
      healthySince: "2027-01-01T16:16:59Z"
      id: 89efb93d8e05cdc5
      message: the pod of member demo-0 is terminating
      name: demo-0
      role: voter
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 2
    phase: Hibernated
    ready: 0/0
    recovery:
      checkedAt: "2027-01-01T16:16:53Z"
      digest: e3b0c44298fc1c14
      hash: e8cd105786
      timeline: 853f95bd46
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      etcd.etcd.io/restore-rests-on: '{"restore":"back","size":1,"version":"3.6.18","storage":{"medium":"Disk","size":"1Gi"},"tls":{"client":{"mode":"Disabled"},"peer":{"mode":"Disabled"},"certificates":{"duration":"2160h0m1s","authorityDuration":"87600h0m0s","overlap":"1h0m0s"}},"auth":{"mode":"Disabled"}}'
      etcd.etcd.io/restored-cluster-id: 45e0d1c8ee9d1c2e
      etcd.etcd.io/restored-revision: "1798820295161035"
      etcd.etcd.io/restored-size: "45056"
    creationTimestamp: "2027-01-01T16:18:10Z"
    generation: 1
    name: demo
    namespace: history-3c9436c4
    resourceVersion: "4883"
    uid: 81be00d8-8c31-40ac-9bf3-2990f0be87a7
  spec:
    backup:
      initialData: Latest
      retention:
        keepLast: 2
      schedule: 0 0 29 2 *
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
    bootstrapMembers:
    - demo-0
    clusterID: 45e0d1c8ee9d1c2e
    conditions:
    - lastTransitionTime: "2027-01-01T16:18:16Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T16:18:16Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T16:18:10Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T16:18:11Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T16:18:16Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T16:18:10Z"
      message: The store has no other data for this cluster to continue
      observedGeneration: 1
      reason: NoEarlierData
      status: "True"
      type: DataContinued
    - lastTransitionTime: "2027-01-01T16:18:17Z"
      message: EtcdBackup demo-u82a71c24e9 is in the store
      observedGeneration: 1
      reason: BackupStored
      status: "True"
      type: BackedUp
    dbSize: 64Ki
    endpoints:
    - http://demo-client.history-3c9436c4.svc.cluster.local:2379
    - http://demo-0.history-3c9436c4.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1798820295161035
      nextRevisionAt: "2027-01-01T16:18:16Z"
      quota: 318Mi
      sizes:
      - at: "2027-01-01T16:18:16Z"
        dbSize: 64Ki
      - at: "2027-01-01T16:18:16Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-01T16:18:16Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:18:16Z"
      id: 3a883a5410d1fb17
      name: demo-0
      revision: 1798820295161035
      role: leader
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 1
    phase: Running
    ready: 1/1
    readyMembers: 1
    recovery:
      checkedAt: "2027-01-01T16:18:17Z"
      digest: e3b0c44298fc1c14
      hash: 3c98f03820
      initialData: Empty
      timeline: 420c549941
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2027-01-01T16:15:35Z"
    generation: 1
    name: demo
    namespace: migrated-3c9436c4
    resourceVersion: "1338"
    uid: c9ebaafe-673a-4cbc-b515-abcb4c7d3428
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
        - http://old-0.old.migrated-3c9436c4.svc.cluster.local:2379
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
          duration: 2160h1s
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
    version: 3.6.18
  status:
    aliases:
    - clusterIP: 10.105.126.222
      name: old-client
    clusterID: ad8c1d152d98b360
    conditions:
    - lastTransitionTime: "2027-01-01T16:15:36Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T16:16:03Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T16:15:35Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T16:16:02Z"
      message: Replaced all members of the source
      observedGeneration: 1
      reason: Migrated
      status: "True"
      type: Migrated
    - lastTransitionTime: "2027-01-01T16:15:35Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T16:15:59Z"
      message: No node or zone has a majority of the members
      observedGeneration: 1
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2027-01-01T16:16:03Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    endpoints:
    - http://demo-client.migrated-3c9436c4.svc.cluster.local:2379
    - http://demo-0.migrated-3c9436c4.svc.cluster.local:2379
    - http://demo-1.migrated-3c9436c4.svc.cluster.local:2379
    - http://demo-2.migrated-3c9436c4.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      nextRevision: 2
      nextRevisionAt: "2027-01-01T16:15:35Z"
      quota: 318Mi
      sizes:
      - at: "2027-01-01T16:15:35Z"
        dbSize: 64Ki
      - at: "2027-01-01T16:15:35Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-01T16:16:03Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:15:35Z"
      id: 860f5544ec6ad128
      name: demo-0
      revision: 2
      role: leader
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:15:41Z"
      id: cf764f1e3158789b
      name: demo-1
      revision: 2
      role: voter
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:15:46Z"
      id: 4789ebfcf3c80418
      name: demo-2
      revision: 2
      role: voter
      version: 3.6.18
    nextOrdinal: 3
    observedGeneration: 1
    phase: Running
    ready: 3/3
    readyMembers: 3
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2027-01-01T16:18:07Z"
    generation: 1
    name: demo
    namespace: passwords-3c9436c4
    resourceVersion: "4447"
    uid: 40873156-b6e9-4f51-aa75-04df4725c217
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
          clientCertificates: Disabled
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
    version: 3.6.18
  status:
    auth:
      hash: 493d740c9b443453
      mode: Enabled
      revision: 13
      roles:
      - reader
      - writer
      tokenType: JWT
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
    clusterID: 3cb4dd238c1f3938
    conditions:
    - lastTransitionTime: "2027-01-01T16:18:08Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T16:18:08Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T16:18:07Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T16:18:07Z"
      message: 'client: valid until 2036-12-29T16:18:07Z (Secret demo-server-tls);
        peer: valid until 2036-12-29T16:18:07Z (Secret demo-peer-tls)'
      observedGeneration: 1
      reason: Valid
      status: "True"
      type: CertificatesValid
    - lastTransitionTime: "2027-01-01T16:18:08Z"
      message: 'Authentication is enabled: users (2) and roles (2) match the spec'
      observedGeneration: 1
      reason: AuthEnabled
      status: "True"
      type: AuthReady
    - lastTransitionTime: "2027-01-01T16:18:08Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T16:18:08Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    endpoints:
    - https://demo-client.passwords-3c9436c4.svc.cluster.local:2379
    - https://demo-0.passwords-3c9436c4.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1
      nextRevisionAt: "2027-01-01T16:18:08Z"
      quota: 318Mi
      sizes:
      - at: "2027-01-01T16:18:08Z"
        dbSize: 64Ki
      - at: "2027-01-01T16:18:08Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-01T16:18:08Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:18:08Z"
      id: 201861e5b65a14bf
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
      etcd.etcd.io/begins-with: c14924a3c5
      etcd.etcd.io/restore-rests-on: '{"restore":"demo-bootstrap","size":1,"version":"3.6.18","storage":{"medium":"Disk","size":"1Gi"},"tls":{"client":{"mode":"Disabled"},"peer":{"mode":"Disabled"},"certificates":{"duration":"2160h0m1s","authorityDuration":"87600h0m0s","overlap":"1h0m0s"}},"auth":{"mode":"Disabled"}}'
      etcd.etcd.io/restored-cluster-id: 4ac9e64c239ac102
      etcd.etcd.io/restored-revision: "1798820283100859"
      etcd.etcd.io/restored-size: "45056"
    creationTimestamp: "2027-01-01T16:18:02Z"
    generation: 1
    name: demo
    namespace: recovered-3c9436c4
    resourceVersion: "4258"
    uid: cc0c06e2-87bc-4ffd-bceb-6e9db5fb8a49
  spec:
    backup:
      initialData: Latest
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
    bootstrapMembers:
    - demo-0
    clusterID: 4ac9e64c239ac102
    conditions:
    - lastTransitionTime: "2027-01-01T16:18:05Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T16:18:04Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T16:18:02Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T16:18:04Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T16:18:05Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T16:18:02Z"
      message: Continues cluster 8311f96e-3ea6-4449-9c38-a662a4a1ff80 from a backup
        of 2027-01-01T16:18:01Z with 1 key, which was 1s old when this cluster was
        created
      observedGeneration: 1
      reason: Continued
      status: "True"
      type: DataContinued
    dbSize: 64Ki
    endpoints:
    - http://demo-client.recovered-3c9436c4.svc.cluster.local:2379
    - http://demo-0.recovered-3c9436c4.svc.cluster.local:2379
    incidents:
    - class: process
      endedAt: "2027-01-01T16:18:02Z"
      members:
      - demo-0
      message: member demo-0 has no StatefulSet
      number: 1
      reason: MemberDown
      severity: warning
      startedAt: "2027-01-01T16:18:02Z"
      times: 1
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1798820283100859
      nextRevisionAt: "2027-01-01T16:18:04Z"
      quota: 318Mi
      sizes:
      - at: "2027-01-01T16:18:04Z"
        dbSize: 64Ki
      - at: "2027-01-01T16:18:04Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-01T16:18:05Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:18:04Z"
      id: 8cd61e8e2013b0d1
      name: demo-0
      revision: 1798820283100859
      role: leader
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 1
    phase: Running
    ready: 1/1
    readyMembers: 1
    recovery:
      checkedAt: "2027-01-01T16:18:02Z"
      digest: e3b0c44298fc1c14
      hash: de4e0a08e8
      initialData: Latest
      source:
        backup: continued-2791ca2b6637
        compaction: Periodic
        keys: 1
        revision: 2
        time: "2027-01-01T16:18:01Z"
        uid: 8311f96e-3ea6-4449-9c38-a662a4a1ff80
      timeline: b2809cabce
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2027-01-01T16:15:23Z"
    generation: 1
    name: demo
    namespace: release-3c9436c4
    resourceVersion: "965"
    uid: 325522ce-f1f1-4eef-b33b-c6b41f365c1e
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
    version: 3.6.18
  status:
    auth:
      hash: 6981a40f4f2fb3f2
      mode: Enabled
      revision: 13
      roles:
      - reader
      - writer
      tokenType: JWT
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
    clusterID: cc6c873e0ab79dcb
    conditions:
    - lastTransitionTime: "2027-01-01T16:15:23Z"
      message: The secondary store has all backups and archived changes
      observedGeneration: 1
      reason: CopyUpToDate
      status: "True"
      type: Copied
    - lastTransitionTime: "2027-01-01T16:15:28Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T16:15:28Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T16:15:23Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T16:15:23Z"
      message: 'client: valid until 2036-12-29T16:15:23Z (Secret demo-server-tls);
        peer: valid until 2036-12-29T16:15:23Z (Secret demo-peer-tls)'
      observedGeneration: 1
      reason: Valid
      status: "True"
      type: CertificatesValid
    - lastTransitionTime: "2027-01-01T16:15:28Z"
      message: 'Authentication is enabled: users (2) and roles (2) match the spec'
      observedGeneration: 1
      reason: AuthEnabled
      status: "True"
      type: AuthReady
    - lastTransitionTime: "2027-01-01T16:15:27Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T16:15:27Z"
      message: No node or zone has a majority of the members
      observedGeneration: 1
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2027-01-01T16:15:28Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T16:15:27Z"
      message: Archiving all changes every 1s
      observedGeneration: 1
      reason: ArchiverFollows
      status: "True"
      type: Archived
    - lastTransitionTime: "2027-01-01T16:15:28Z"
      message: The store has no other data for this cluster to continue
      observedGeneration: 1
      reason: NoEarlierData
      status: "True"
      type: DataContinued
    - lastTransitionTime: "2027-01-01T16:15:31Z"
      message: EtcdBackup demo-uacd10cc0d1 is in the store
      observedGeneration: 1
      reason: BackupStored
      status: "True"
      type: BackedUp
    dbSize: 64Ki
    endpoints:
    - https://demo-client.release-3c9436c4.svc.cluster.local:2379
    - https://demo-0.release-3c9436c4.svc.cluster.local:2379
    - https://demo-1.release-3c9436c4.svc.cluster.local:2379
    - https://demo-2.release-3c9436c4.svc.cluster.local:2379
    leader: demo-2
    maintenance:
      compaction: Periodic
      quota: 318Mi
      sizes:
      - at: "2027-01-01T16:15:27Z"
        dbSize: 64Ki
      - at: "2027-01-01T16:15:27Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-01T16:15:28Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:15:27Z"
      id: a6f2458502e3b89
      name: demo-0
      revision: 1
      role: voter
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:15:27Z"
      id: e739eefaa5758562
      name: demo-1
      revision: 1
      role: voter
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:15:27Z"
      id: 98221d8fef2f9af3
      name: demo-2
      revision: 1
      role: leader
      version: 3.6.18
    nextOrdinal: 3
    observedGeneration: 1
    phase: Running
    ready: 3/3
    readyMembers: 3
    recovery:
      checkedAt: "2027-01-01T16:15:28Z"
      digest: e3b0c44298fc1c14
      hash: a2a7946729
      timeline: 57a3af6fa9
    secondary:
      completeUntil: "2027-01-01T16:15:27Z"
      storesHash: 32a18e2a03
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      etcd.etcd.io/restore-rests-on: '{"restore":"unconfirmed","size":3,"version":"3.6.18","storage":{"medium":"Disk","size":"1Gi"},"tls":{"client":{"mode":"Required"},"peer":{"mode":"Required"},"certificates":{"duration":"87600h0m0s","authorityDuration":"438000h0m0s","overlap":"1h0m0s"}},"auth":{"mode":"Disabled"}}'
      etcd.etcd.io/restored-cluster-id: e0cc877c4e662459
      etcd.etcd.io/restored-revision: "1798820179995684"
      etcd.etcd.io/restored-size: "36864"
    creationTimestamp: "2027-01-01T16:16:07Z"
    generation: 2
    name: demo
    namespace: restore-3c9436c4
    resourceVersion: "2132"
    uid: 714ef32a-11aa-4274-aba2-5bd67bca7dd5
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
    version: 3.6.18
  status:
    bootstrapMembers:
    - demo-0
    - demo-1
    - demo-2
    clusterID: e0cc877c4e662459
    conditions:
    - lastTransitionTime: "2027-01-01T16:16:24Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 2
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T16:16:24Z"
      message: 'spec.size cannot be changed from 3 to 1: EtcdRestore unconfirmed of
        EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm
        unconfirmed --namespace restore-3c9436c4, or kubectl etcd restore rollback
        unconfirmed --namespace restore-3c9436c4'
      observedGeneration: 2
      reason: RestoreInFlight
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T16:16:25Z"
      message: 'spec.size cannot be changed from 3 to 1: EtcdRestore unconfirmed of
        EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm
        unconfirmed --namespace restore-3c9436c4, or kubectl etcd restore rollback
        unconfirmed --namespace restore-3c9436c4'
      observedGeneration: 2
      reason: RestoreInFlight
      status: "True"
      type: Degraded
    - lastTransitionTime: "2027-01-01T16:16:07Z"
      message: 'client: valid until 2036-12-29T16:16:07Z (Secret demo-server-tls);
        peer: valid until 2036-12-29T16:16:07Z (Secret demo-peer-tls)'
      observedGeneration: 2
      reason: Valid
      status: "True"
      type: CertificatesValid
    - lastTransitionTime: "2027-01-01T16:16:08Z"
      message: All databases are below 80% of their quota
      observedGeneration: 2
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T16:16:24Z"
      message: No node or zone has a majority of the members
      observedGeneration: 2
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2027-01-01T16:16:25Z"
      message: 'spec.size cannot be changed from 3 to 1: EtcdRestore unconfirmed of
        EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm
        unconfirmed --namespace restore-3c9436c4, or kubectl etcd restore rollback
        unconfirmed --namespace restore-3c9436c4'
      observedGeneration: 2
      reason: RestoreInFlight
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T16:16:25Z"
      message: 'spec.size cannot be changed from 3 to 1: EtcdRestore unconfirmed of
        EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm
        unconfirmed --namespace restore-3c9436c4, or kubectl etcd restore rollback
        unconfirmed --namespace restore-3c9436c4'
      observedGeneration: 2
      reason: RestoreInFlight
      status: "True"
      type: Reconciling
    dbSize: 64Ki
    endpoints:
    - https://demo-client.restore-3c9436c4.svc.cluster.local:2379
    - https://demo-0.restore-3c9436c4.svc.cluster.local:2379
    - https://demo-1.restore-3c9436c4.svc.cluster.local:2379
    - https://demo-2.restore-3c9436c4.svc.cluster.local:2379
    incidents:
    - class: configuration
      message: 'spec.size cannot be changed from 3 to 1: EtcdRestore unconfirmed of
        EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm
        unconfirmed --namespace restore-3c9436c4, or kubectl etcd restore rollback
        unconfirmed --namespace restore-3c9436c4'
      number: 1
      reason: RestoreInFlight
      severity: warning
      startedAt: "2027-01-01T16:16:25Z"
      times: 1
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1798820179995684
      nextRevisionAt: "2027-01-01T16:16:24Z"
      quota: 318Mi
      sizes:
      - at: "2027-01-01T16:16:23Z"
        dbSize: 64Ki
      - at: "2027-01-01T16:16:23Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-01T16:16:25Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:16:24Z"
      id: aac3b71d8c413bef
      name: demo-0
      revision: 1798820179995684
      role: leader
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:16:23Z"
      id: 51544fa036c6c246
      name: demo-1
      revision: 1798820179995684
      role: voter
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:16:24Z"
      id: d1b086d3801e817c
      name: demo-2
      revision: 1798820179995684
      role: voter
      version: 3.6.18
    nextOrdinal: 3
    observedGeneration: 2
    phase: Degraded
    ready: 3/3
    readyMembers: 3
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2027-01-01T16:16:04Z"
    generation: 2
    name: demo
    namespace: rollout-3c9436c4
    resourceVersion: "1550"
    uid: 93218854-bca4-429d-b6d3-ce9439d56295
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
    version: 3.6.18
  status:
    bootstrapMembers:
    - demo-0
    - demo-1
    - demo-2
    clusterID: b467744317c4e22a
    conditions:
    - lastTransitionTime: "2027-01-01T16:16:05Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 2
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T16:16:06Z"
      message: 'An update of 3 of 3 members is pending until the maintenance window
        opens at 2028-01-01T03:00:00Z. To start it now, run: kubectl etcd start-maintenance
        demo --namespace rollout-3c9436c4'
      observedGeneration: 2
      reason: WaitingForWindow
      status: "True"
      type: Progressing
    - lastTransitionTime: "2027-01-01T16:16:04Z"
      message: No problems
      observedGeneration: 2
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T16:16:04Z"
      message: 'client: valid until 2036-12-29T16:16:04Z (Secret demo-server-tls);
        peer: valid until 2036-12-29T16:16:04Z (Secret demo-peer-tls)'
      observedGeneration: 2
      reason: Valid
      status: "True"
      type: CertificatesValid
    - lastTransitionTime: "2027-01-01T16:16:05Z"
      message: All databases are below 80% of their quota
      observedGeneration: 2
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T16:16:05Z"
      message: No node or zone has a majority of the members
      observedGeneration: 2
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2027-01-01T16:16:06Z"
      message: 'An update of 3 of 3 members is pending until the maintenance window
        opens at 2028-01-01T03:00:00Z. To start it now, run: kubectl etcd start-maintenance
        demo --namespace rollout-3c9436c4'
      observedGeneration: 2
      reason: WaitingForWindow
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T16:16:06Z"
      message: 'An update of 3 of 3 members is pending until the maintenance window
        opens at 2028-01-01T03:00:00Z. To start it now, run: kubectl etcd start-maintenance
        demo --namespace rollout-3c9436c4'
      observedGeneration: 2
      reason: WaitingForWindow
      status: "True"
      type: Reconciling
    dbSize: 64Ki
    endpoints:
    - https://demo-client.rollout-3c9436c4.svc.cluster.local:2379
    - https://demo-0.rollout-3c9436c4.svc.cluster.local:2379
    - https://demo-1.rollout-3c9436c4.svc.cluster.local:2379
    - https://demo-2.rollout-3c9436c4.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 2
      nextRevisionAt: "2027-01-01T16:16:06Z"
      quota: 318Mi
      sizes:
      - at: "2027-01-01T16:16:05Z"
        dbSize: 64Ki
      - at: "2027-01-01T16:16:05Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-01T16:16:06Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:16:05Z"
      id: fad7a718ad79c326
      name: demo-0
      revision: 2
      role: leader
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:16:05Z"
      id: 6692b3999b3bc36f
      name: demo-1
      revision: 2
      role: voter
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:16:05Z"
      id: 4f7e23548a3d07bd
      name: demo-2
      revision: 2
      role: voter
      version: 3.6.18
    nextOrdinal: 3
    observedGeneration: 2
    phase: Running
    ready: 3/3
    readyMembers: 3
    rollout:
      phase: WaitingForWindow
      since: "2027-01-01T16:16:06Z"
      windowOpensAt: "2028-01-01T03:00:00Z"
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2027-01-01T16:16:36Z"
    generation: 1
    name: demo
    namespace: undelete-3c9436c4
    resourceVersion: "2645"
    uid: 2e9612f0-5217-444c-be99-428b6a095a7a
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
    archive:
      clusterID: 552eb84824b89878
      completeUntil: "2027-01-01T16:16:42Z"
      observedAt: "2027-01-01T16:16:42Z"
      revision: 210
      store: 8e4775ab23
    bootstrapMembers:
    - demo-0
    clusterID: 552eb84824b89878
    conditions:
    - lastTransitionTime: "2027-01-01T16:16:37Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T16:16:37Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T16:16:36Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T16:16:36Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T16:16:37Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T16:16:37Z"
      message: Archiving all changes every 1s
      observedGeneration: 1
      reason: ArchiverFollows
      status: "True"
      type: Archived
    - lastTransitionTime: "2027-01-01T16:16:37Z"
      message: The store has no other data for this cluster to continue
      observedGeneration: 1
      reason: NoEarlierData
      status: "True"
      type: DataContinued
    dbSize: 64Ki
    endpoints:
    - http://demo-client.undelete-3c9436c4.svc.cluster.local:2379
    - http://demo-0.undelete-3c9436c4.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      quota: 318Mi
      sizes:
      - at: "2027-01-01T16:16:36Z"
        dbSize: 64Ki
      - at: "2027-01-01T16:16:36Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-01T16:16:37Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T16:16:36Z"
      id: 126227254ba66f7f
      name: demo-0
      revision: 1
      role: leader
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 1
    phase: Running
    ready: 1/1
    readyMembers: 1
    recovery:
      checkedAt: "2027-01-01T16:16:37Z"
      digest: e3b0c44298fc1c14
      hash: 1ca63a642e
      timeline: 3b7a6a605f
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-01T16:16:27Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: seed
    namespace: downgrade-3c9436c4
    resourceVersion: "2316"
    uid: d3db325b-06da-49b9-aa91-c0441212692a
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
    clusterID: a0df9f70822125e1
    completedAt: "2027-01-01T16:16:28Z"
    conditions:
    - lastTransitionTime: "2027-01-01T16:16:28Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 863 B at downgrade-3c9436c4/demo/92aca457-d4dd-4b6b-90a4-8806b4162e0f/seed-d3db325b06da'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:16:29Z"
      message: 'Verified by a test restore in 609ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2027-01-01T16:16:29Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 863 B at downgrade-3c9436c4/demo/92aca457-d4dd-4b6b-90a4-8806b4162e0f/seed-d3db325b06da'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1206036897
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: downgrade-3c9436c4/demo/92aca457-d4dd-4b6b-90a4-8806b4162e0f/seed-d3db325b06da
    phase: Completed
    revision: 2
    snapshotSize: "36896"
    startedAt: "2027-01-01T16:16:28Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "863"
    verificationTook: 609ms
    verifiedAt: "2027-01-01T16:16:29Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    annotations:
      etcd.etcd.io/auth-revision: "0"
      etcd.etcd.io/scheduled-at: "2027-01-01T16:16:53Z"
    creationTimestamp: "2027-01-01T16:16:53Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    labels:
      etcd.etcd.io/scheduled-for: demo
    name: demo-270101-1616
    namespace: hibernated-3c9436c4
    resourceVersion: "2893"
    uid: 3e6fcd52-f7c3-46dc-be5d-09a8a8219f46
  spec:
    clusterRef:
      name: demo
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 92e3b00fb9a60a13
    completedAt: "2027-01-01T16:16:53Z"
    conditions:
    - lastTransitionTime: "2027-01-01T16:16:53Z"
      message: 'Backed up 0 keys at revision 1 from member demo-0 (etcd 3.6.18): 28
        KiB, stored as 720 B at hibernated-3c9436c4/demo/80a14ad8-4089-460f-81ce-01d5a3227088/demo-270101-1616-3e6fcd52f7c3'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:16:54Z"
      message: 'Verified by a test restore in 533ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2027-01-01T16:16:54Z"
      message: 'Backed up 0 keys at revision 1 from member demo-0 (etcd 3.6.18): 28
        KiB, stored as 720 B at hibernated-3c9436c4/demo/80a14ad8-4089-460f-81ce-01d5a3227088/demo-270101-1616-3e6fcd52f7c3'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1084519789
    member: demo-0
    observedGeneration: 1
    path: hibernated-3c9436c4/demo/80a14ad8-4089-460f-81ce-01d5a3227088/demo-270101-1616-3e6fcd52f7c3
    phase: Completed
    revision: 1
    snapshotSize: "28704"
    startedAt: "2027-01-01T16:16:53Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "720"
    verificationTook: 533ms
    verifiedAt: "2027-01-01T16:16:54Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    annotations:
      etcd.etcd.io/auth-revision: "0"
      etcd.etcd.io/scheduled-at: "2027-01-01T16:16:54Z"
    creationTimestamp: "2027-01-01T16:16:54Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    labels:
      etcd.etcd.io/scheduled-for: demo
    name: demo-h1798820214
    namespace: hibernated-3c9436c4
    resourceVersion: "2907"
    uid: 3e598a70-b2de-4412-ba4a-1d555e200634
  spec:
    clusterRef:
      name: demo
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 92e3b00fb9a60a13
    completedAt: "2027-01-01T16:16:54Z"
    conditions:
    - lastTransitionTime: "2027-01-01T16:16:54Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 28
        KiB, stored as 723 B at hibernated-3c9436c4/demo/80a14ad8-4089-460f-81ce-01d5a3227088/demo-h1798820214-3e598a70b2de'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:16:55Z"
      message: 'Verified by a test restore in 181ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2027-01-01T16:16:55Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 28
        KiB, stored as 723 B at hibernated-3c9436c4/demo/80a14ad8-4089-460f-81ce-01d5a3227088/demo-h1798820214-3e598a70b2de'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 2810337373
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: hibernated-3c9436c4/demo/80a14ad8-4089-460f-81ce-01d5a3227088/demo-h1798820214-3e598a70b2de
    phase: Completed
    revision: 2
    snapshotSize: "28704"
    startedAt: "2027-01-01T16:16:54Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "723"
    verificationTook: 181ms
    verifiedAt: "2027-01-01T16:16:55Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    annotations:
      etcd.etcd.io/auth-revision: "0"
      etcd.etcd.io/scheduled-at: "2027-01-01T16:18:11Z"
    creationTimestamp: "2027-01-01T16:18:11Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    labels:
      etcd.etcd.io/scheduled-for: demo
    name: demo-270101-1618
    namespace: history-3c9436c4
    resourceVersion: "4657"
    uid: ed52870f-157d-42ed-8ffa-f97bb6992f95
  spec:
    clusterRef:
      name: demo
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 349e634b5ba35737
    completedAt: "2027-01-01T16:18:11Z"
    conditions:
    - lastTransitionTime: "2027-01-01T16:18:11Z"
      message: 'Backed up 0 keys at revision 1 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 829 B at history-3c9436c4/demo/81be00d8-8c31-40ac-9bf3-2990f0be87a7/demo-270101-1618-ed52870f157d'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:18:12Z"
      message: 'Verified by a test restore in 581ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2027-01-01T16:18:12Z"
      message: 'Backed up 0 keys at revision 1 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 829 B at history-3c9436c4/demo/81be00d8-8c31-40ac-9bf3-2990f0be87a7/demo-270101-1618-ed52870f157d'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1084519789
    member: demo-0
    observedGeneration: 1
    path: history-3c9436c4/demo/81be00d8-8c31-40ac-9bf3-2990f0be87a7/demo-270101-1618-ed52870f157d
    phase: Completed
    revision: 1
    snapshotSize: "36896"
    startedAt: "2027-01-01T16:18:11Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "829"
    verificationTook: 581ms
    verifiedAt: "2027-01-01T16:18:12Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    annotations:
      etcd.etcd.io/auth-revision: "0"
      etcd.etcd.io/scheduled-at: "2027-01-01T16:18:16Z"
    creationTimestamp: "2027-01-01T16:18:16Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    labels:
      etcd.etcd.io/scheduled-for: demo
    name: demo-u82a71c24e9
    namespace: history-3c9436c4
    resourceVersion: "4907"
    uid: 1fe30f04-914f-43cf-98de-3608d9344556
  spec:
    clusterRef:
      name: demo
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 45e0d1c8ee9d1c2e
    completedAt: "2027-01-01T16:18:17Z"
    conditions:
    - lastTransitionTime: "2027-01-01T16:18:17Z"
      message: 'Backed up 1 key at revision 1798820295161035 from member demo-0 (etcd
        3.6.18): 44 KiB, stored as 810 B at history-3c9436c4/demo/81be00d8-8c31-40ac-9bf3-2990f0be87a7/demo-u82a71c24e9-1fe30f04914f'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:18:18Z"
      message: 'Verified by a test restore in 246ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2027-01-01T16:18:18Z"
      message: 'Backed up 1 key at revision 1798820295161035 from member demo-0 (etcd
        3.6.18): 44 KiB, stored as 810 B at history-3c9436c4/demo/81be00d8-8c31-40ac-9bf3-2990f0be87a7/demo-u82a71c24e9-1fe30f04914f'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 2004470513
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: history-3c9436c4/demo/81be00d8-8c31-40ac-9bf3-2990f0be87a7/demo-u82a71c24e9-1fe30f04914f
    phase: Completed
    revision: 1798820295161035
    snapshotSize: "45088"
    startedAt: "2027-01-01T16:18:17Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "810"
    verificationTook: 246ms
    verifiedAt: "2027-01-01T16:18:18Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-01T16:18:13Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: replaced
    namespace: history-3c9436c4
    resourceVersion: "4708"
    uid: 2e680d78-3a78-461f-878f-eddb1513f936
  spec:
    clusterRef:
      name: demo
    verification: Never
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 349e634b5ba35737
    completedAt: "2027-01-01T16:18:13Z"
    conditions:
    - lastTransitionTime: "2027-01-01T16:18:13Z"
      message: 'Backed up 1 key at revision 3 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 882 B at history-3c9436c4/demo/81be00d8-8c31-40ac-9bf3-2990f0be87a7/replaced-2e680d783a78'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:18:13Z"
      message: spec.verification is Never
      observedGeneration: 1
      reason: NotWanted
      status: Unknown
      type: Verified
    - lastTransitionTime: "2027-01-01T16:18:13Z"
      message: 'Backed up 1 key at revision 3 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 882 B at history-3c9436c4/demo/81be00d8-8c31-40ac-9bf3-2990f0be87a7/replaced-2e680d783a78'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 2960261401
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: history-3c9436c4/demo/81be00d8-8c31-40ac-9bf3-2990f0be87a7/replaced-2e680d783a78
    phase: Completed
    revision: 3
    snapshotSize: "36896"
    startedAt: "2027-01-01T16:18:13Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "882"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-01T16:18:12Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: restored
    namespace: history-3c9436c4
    resourceVersion: "4682"
    uid: a8b23e6f-02ec-4b50-adc2-52be6482b3ae
  spec:
    clusterRef:
      name: demo
    verification: Never
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 349e634b5ba35737
    completedAt: "2027-01-01T16:18:12Z"
    conditions:
    - lastTransitionTime: "2027-01-01T16:18:13Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 820 B at history-3c9436c4/demo/81be00d8-8c31-40ac-9bf3-2990f0be87a7/restored-a8b23e6f02ec'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:18:12Z"
      message: spec.verification is Never
      observedGeneration: 1
      reason: NotWanted
      status: Unknown
      type: Verified
    - lastTransitionTime: "2027-01-01T16:18:13Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 820 B at history-3c9436c4/demo/81be00d8-8c31-40ac-9bf3-2990f0be87a7/restored-a8b23e6f02ec'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 100953234
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: history-3c9436c4/demo/81be00d8-8c31-40ac-9bf3-2990f0be87a7/restored-a8b23e6f02ec
    phase: Completed
    revision: 2
    snapshotSize: "36896"
    startedAt: "2027-01-01T16:18:12Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "820"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-01T16:18:01Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: continued
    namespace: recovered-3c9436c4
    resourceVersion: "4055"
    uid: 2791ca2b-6637-453e-bf9b-57c80e48458b
  spec:
    clusterRef:
      name: demo
    verification: Never
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 1c0b69f346819af3
    completedAt: "2027-01-01T16:18:01Z"
    conditions:
    - lastTransitionTime: "2027-01-01T16:18:01Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 857 B at recovered-3c9436c4/demo/8311f96e-3ea6-4449-9c38-a662a4a1ff80/continued-2791ca2b6637'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:18:01Z"
      message: spec.verification is Never
      observedGeneration: 1
      reason: NotWanted
      status: Unknown
      type: Verified
    - lastTransitionTime: "2027-01-01T16:18:01Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 857 B at recovered-3c9436c4/demo/8311f96e-3ea6-4449-9c38-a662a4a1ff80/continued-2791ca2b6637'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 2506397399
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: recovered-3c9436c4/demo/8311f96e-3ea6-4449-9c38-a662a4a1ff80/continued-2791ca2b6637
    phase: Completed
    revision: 2
    snapshotSize: "36896"
    startedAt: "2027-01-01T16:18:01Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "857"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-01T16:18:02Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: demo-c47ae555d1
    namespace: recovered-3c9436c4
    ownerReferences:
    - apiVersion: etcd.etcd.io/v1alpha1
      kind: EtcdCluster
      name: demo
      uid: cc0c06e2-87bc-4ffd-bceb-6e9db5fb8a49
    resourceVersion: "4185"
    uid: b1864903-41e2-4de3-b03b-be61ded3dac1
  spec:
    clusterRef:
      name: demo
    deletionPolicy: Retain
    path: recovered-3c9436c4/demo/8311f96e-3ea6-4449-9c38-a662a4a1ff80/continued-2791ca2b6637
    store:
      volume:
        claimName: backups
        path: etcd/backups
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 1c0b69f346819af3
    completedAt: "2027-01-01T16:18:01Z"
    conditions:
    - lastTransitionTime: "2027-01-01T16:18:03Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 857 B at recovered-3c9436c4/demo/8311f96e-3ea6-4449-9c38-a662a4a1ff80/continued-2791ca2b6637'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:18:03Z"
      message: 'Verified by a test restore in 206ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2027-01-01T16:18:03Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 857 B at recovered-3c9436c4/demo/8311f96e-3ea6-4449-9c38-a662a4a1ff80/continued-2791ca2b6637'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 2506397399
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: recovered-3c9436c4/demo/8311f96e-3ea6-4449-9c38-a662a4a1ff80/continued-2791ca2b6637
    phase: Completed
    revision: 2
    snapshotSize: "36896"
    startedAt: "2027-01-01T16:18:02Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "857"
    verificationTook: 206ms
    verifiedAt: "2027-01-01T16:18:03Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-01T16:17:58Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: dismissed
    namespace: recovered-3c9436c4
    resourceVersion: "3920"
    uid: af8416e0-eeb1-4a1a-9d32-2cb2c25a9ecd
  spec:
    clusterRef:
      name: demo
    verification: Never
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 37784419317105a9
    completedAt: "2027-01-01T16:17:58Z"
    conditions:
    - lastTransitionTime: "2027-01-01T16:17:58Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 825 B at recovered-3c9436c4/demo/0ec1dfbf-3cab-473d-a3b2-44584422c385/dismissed-af8416e0eeb1'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:17:58Z"
      message: spec.verification is Never
      observedGeneration: 1
      reason: NotWanted
      status: Unknown
      type: Verified
    - lastTransitionTime: "2027-01-01T16:17:58Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 825 B at recovered-3c9436c4/demo/0ec1dfbf-3cab-473d-a3b2-44584422c385/dismissed-af8416e0eeb1'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 3644338877
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: recovered-3c9436c4/demo/0ec1dfbf-3cab-473d-a3b2-44584422c385/dismissed-af8416e0eeb1
    phase: Completed
    revision: 2
    snapshotSize: "36896"
    startedAt: "2027-01-01T16:17:58Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "825"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-01T16:18:05Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: recovered
    namespace: recovered-3c9436c4
    resourceVersion: "4283"
    uid: bb75cdf6-e047-4e90-bd2e-d9534567b133
  spec:
    clusterRef:
      name: demo
    verification: Never
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 4ac9e64c239ac102
    completedAt: "2027-01-01T16:18:05Z"
    conditions:
    - lastTransitionTime: "2027-01-01T16:18:05Z"
      message: 'Backed up 1 key at revision 1798820283100860 from member demo-0 (etcd
        3.6.18): 44 KiB, stored as 932 B at recovered-3c9436c4/demo/cc0c06e2-87bc-4ffd-bceb-6e9db5fb8a49/recovered-bb75cdf6e047'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:18:05Z"
      message: spec.verification is Never
      observedGeneration: 1
      reason: NotWanted
      status: Unknown
      type: Verified
    - lastTransitionTime: "2027-01-01T16:18:05Z"
      message: 'Backed up 1 key at revision 1798820283100860 from member demo-0 (etcd
        3.6.18): 44 KiB, stored as 932 B at recovered-3c9436c4/demo/cc0c06e2-87bc-4ffd-bceb-6e9db5fb8a49/recovered-bb75cdf6e047'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1340651242
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: recovered-3c9436c4/demo/cc0c06e2-87bc-4ffd-bceb-6e9db5fb8a49/recovered-bb75cdf6e047
    phase: Completed
    revision: 1798820283100860
    snapshotSize: "45088"
    startedAt: "2027-01-01T16:18:05Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "932"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    annotations:
      etcd.etcd.io/auth-revision: "13"
      etcd.etcd.io/scheduled-at: "2027-01-01T16:15:28Z"
    creationTimestamp: "2027-01-01T16:15:28Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    labels:
      etcd.etcd.io/scheduled-for: demo
    name: demo-270101-1615
    namespace: release-3c9436c4
    resourceVersion: "910"
    uid: 153ec590-2334-4246-9559-3eb60aaf96b5
  spec:
    clusterRef:
      name: demo
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: cc6c873e0ab79dcb
    completedAt: "2027-01-01T16:15:28Z"
    conditions:
    - lastTransitionTime: "2027-01-01T16:15:28Z"
      message: 'Backed up 3 keys at revision 4 from member demo-0 (etcd 3.6.18): 32
        KiB, stored as 1.3 KiB at release-3c9436c4/demo/325522ce-f1f1-4eef-b33b-c6b41f365c1e/demo-270101-1615-153ec5902334'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:15:29Z"
      message: 'Verified by a test restore in 454ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2027-01-01T16:15:29Z"
      message: 'Backed up 3 keys at revision 4 from member demo-0 (etcd 3.6.18): 32
        KiB, stored as 1.3 KiB at release-3c9436c4/demo/325522ce-f1f1-4eef-b33b-c6b41f365c1e/demo-270101-1615-153ec5902334'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1500938065
    keys: 3
    member: demo-0
    observedGeneration: 1
    path: release-3c9436c4/demo/325522ce-f1f1-4eef-b33b-c6b41f365c1e/demo-270101-1615-153ec5902334
    phase: Completed
    revision: 4
    snapshotSize: "32800"
    startedAt: "2027-01-01T16:15:28Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "1337"
    verificationTook: 454ms
    verifiedAt: "2027-01-01T16:15:29Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    annotations:
      etcd.etcd.io/auth-revision: "13"
      etcd.etcd.io/scheduled-at: "2027-01-01T16:15:30Z"
    creationTimestamp: "2027-01-01T16:15:30Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    labels:
      etcd.etcd.io/scheduled-for: demo
    name: demo-uacd10cc0d1
    namespace: release-3c9436c4
    resourceVersion: "993"
    uid: d82d7ada-17d1-42f9-94b3-bce71867b1d6
  spec:
    clusterRef:
      name: demo
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: cc6c873e0ab79dcb
    completedAt: "2027-01-01T16:15:31Z"
    conditions:
    - lastTransitionTime: "2027-01-01T16:15:31Z"
      message: 'Backed up 3 keys at revision 10 from member demo-0 (etcd 3.6.18):
        32 KiB, stored as 1.4 KiB at release-3c9436c4/demo/325522ce-f1f1-4eef-b33b-c6b41f365c1e/demo-uacd10cc0d1-d82d7ada17d1'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:15:32Z"
      message: 'Verified by a test restore in 466ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2027-01-01T16:15:32Z"
      message: 'Backed up 3 keys at revision 10 from member demo-0 (etcd 3.6.18):
        32 KiB, stored as 1.4 KiB at release-3c9436c4/demo/325522ce-f1f1-4eef-b33b-c6b41f365c1e/demo-uacd10cc0d1-d82d7ada17d1'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1539053315
    keys: 3
    member: demo-0
    observedGeneration: 1
    path: release-3c9436c4/demo/325522ce-f1f1-4eef-b33b-c6b41f365c1e/demo-uacd10cc0d1-d82d7ada17d1
    phase: Completed
    revision: 10
    snapshotSize: "32800"
    startedAt: "2027-01-01T16:15:30Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "1462"
    verificationTook: 466ms
    verifiedAt: "2027-01-01T16:15:32Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-01T16:15:28Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: nightly
    namespace: release-3c9436c4
    resourceVersion: "921"
    uid: f5cb1fbd-ab13-41b8-a059-469ed35e0d0b
  spec:
    clusterRef:
      name: demo
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: cc6c873e0ab79dcb
    completedAt: "2027-01-01T16:15:29Z"
    conditions:
    - lastTransitionTime: "2027-01-01T16:15:29Z"
      message: 'Backed up 3 keys at revision 4 from member demo-0 (etcd 3.6.18): 32
        KiB, stored as 1.3 KiB at release-3c9436c4/demo/325522ce-f1f1-4eef-b33b-c6b41f365c1e/nightly-f5cb1fbdab13'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:15:30Z"
      message: 'Verified by a test restore in 592ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2027-01-01T16:15:30Z"
      message: 'Backed up 3 keys at revision 4 from member demo-0 (etcd 3.6.18): 32
        KiB, stored as 1.3 KiB at release-3c9436c4/demo/325522ce-f1f1-4eef-b33b-c6b41f365c1e/nightly-f5cb1fbdab13'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1500938065
    keys: 3
    member: demo-0
    observedGeneration: 1
    path: release-3c9436c4/demo/325522ce-f1f1-4eef-b33b-c6b41f365c1e/nightly-f5cb1fbdab13
    phase: Completed
    revision: 4
    snapshotSize: "32800"
    startedAt: "2027-01-01T16:15:28Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "1306"
    verificationTook: 592ms
    verifiedAt: "2027-01-01T16:15:30Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-01T16:16:10Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: seed
    namespace: restore-3c9436c4
    resourceVersion: "1813"
    uid: 3100c21e-b89c-4990-b926-968b5e035e48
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
    clusterID: 2d9a6f748ab21256
    completedAt: "2027-01-01T16:16:10Z"
    conditions:
    - lastTransitionTime: "2027-01-01T16:16:10Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 28
        KiB, stored as 875 B at restore-3c9436c4/demo/714ef32a-11aa-4274-aba2-5bd67bca7dd5/seed-3100c21eb89c'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:16:11Z"
      message: 'Verified by a test restore in 474ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2027-01-01T16:16:11Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 28
        KiB, stored as 875 B at restore-3c9436c4/demo/714ef32a-11aa-4274-aba2-5bd67bca7dd5/seed-3100c21eb89c'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1206036897
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: restore-3c9436c4/demo/714ef32a-11aa-4274-aba2-5bd67bca7dd5/seed-3100c21eb89c
    phase: Completed
    revision: 2
    snapshotSize: "28704"
    startedAt: "2027-01-01T16:16:10Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "875"
    verificationTook: 474ms
    verifiedAt: "2027-01-01T16:16:11Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: cf3517d8-bf85-41ab-b6a0-ce2a477e5a00
    creationTimestamp: "2027-01-01T16:17:32Z"
    generation: 1
    name: undelete
    namespace: canceled-3c9436c4
    resourceVersion: "3422"
    uid: cf3517d8-bf85-41ab-b6a0-ce2a477e5a00
  spec:
    bumpRevision: 1000000000
    clusterRef:
      name: demo
    completion: Automatic
    keys:
      leases: Skip
      mode: Missing
      object:
        kind: ConfigMap
        name: held
    safetyBackup: Required
  status:
    clusterID: 127be9983c76fca4
    completedAt: "2027-01-01T16:17:48Z"
    conditions:
    - lastTransitionTime: "2027-01-01T16:17:48Z"
      message: 'Restored keys: 1 overwritten'
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:17:48Z"
      message: 'Restored keys: 1 overwritten'
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Ready
    keyRestore:
      examples:
      - update configmap/held
      overwritten: 1
      source: revision 195 from the live cluster, before the deletion of configmap/held
        in default at 2027-01-01T16:17:31Z
    observedGeneration: 1
    phase: Completed
    startedAt: "2027-01-01T16:17:32Z"
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: 19d1c37b-beba-4a58-a2aa-903ee4b00447
    creationTimestamp: "2027-01-01T16:16:29Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: unconfirmed
    namespace: downgrade-3c9436c4
    resourceVersion: "2458"
    uid: 19d1c37b-beba-4a58-a2aa-903ee4b00447
  spec:
    backupRef:
      name: seed
    bumpRevision: 1000000000
    clusterRef:
      name: demo
    completion: Manual
    safetyBackup: Skip
  status:
    availableAt: "2027-01-01T16:16:34Z"
    clusterID: 4eb696ff89737afe
    clusterUID: 92aca457-d4dd-4b6b-90a4-8806b4162e0f
    conditions:
    - lastTransitionTime: "2027-01-01T16:16:34Z"
      message: Restored 1 key at revision 1798820191683144
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:16:34Z"
      message: Restored 1 key at revision 1798820191683144
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T16:16:29Z"
      message: Restored 1 key at revision 1798820191683144
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Reconciling
    digest: 421cdbbd8b68b70ad45bfac849d8a824176014b2cc1baf77c5681c06922853b9
    dropsRemovedUsers: true
    earlierClusterID: a0df9f70822125e1
    earlierRevision: 3
    keys: 1
    members:
    - demo-0
    observedGeneration: 1
    phase: Restored
    raisedTo: 1798820191683144
    revision: 1798820191683144
    startedAt: "2027-01-01T16:16:29Z"
    stoppedAt: "2027-01-01T16:16:30Z"
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: f17cb42e-d3c9-4bae-b371-e75eb35b5096
    creationTimestamp: "2027-01-01T16:18:13Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: back
    namespace: history-3c9436c4
    resourceVersion: "4921"
    uid: f17cb42e-d3c9-4bae-b371-e75eb35b5096
  spec:
    backupRef:
      name: restored
    bumpRevision: 1000000000
    clusterRef:
      name: demo
    completion: Automatic
    safetyBackup: Skip
  status:
    availableAt: "2027-01-01T16:18:16Z"
    clusterID: 45e0d1c8ee9d1c2e
    clusterUID: 81be00d8-8c31-40ac-9bf3-2990f0be87a7
    completedAt: "2027-01-01T16:18:18Z"
    conditions:
    - lastTransitionTime: "2027-01-01T16:18:17Z"
      message: Restored 1 key at revision 1798820295161035
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:18:18Z"
      message: Restored 1 key at revision 1798820295161035
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Ready
    digest: 70c4666a0252f70d01b8c1574c1501eaa9b3d582419c06594e322092fe54b8f3
    dropsRemovedUsers: true
    earlierClusterID: 349e634b5ba35737
    earlierRevision: 3
    keys: 1
    members:
    - demo-0
    observedGeneration: 1
    phase: Completed
    raisedTo: 1798820295161035
    revision: 1798820295161035
    startedAt: "2027-01-01T16:18:13Z"
    stoppedAt: "2027-01-01T16:18:14Z"
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: d44fbc94-37e5-4075-9607-f7455ee94987
      etcd.etcd.io/begins-with: c14924a3c5
    creationTimestamp: "2027-01-01T16:18:02Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: demo-bootstrap
    namespace: recovered-3c9436c4
    ownerReferences:
    - apiVersion: etcd.etcd.io/v1alpha1
      kind: EtcdCluster
      name: demo
      uid: cc0c06e2-87bc-4ffd-bceb-6e9db5fb8a49
    resourceVersion: "4273"
    uid: d44fbc94-37e5-4075-9607-f7455ee94987
  spec:
    backupRef:
      name: demo-c47ae555d1
    bumpRevision: 1000000000
    clusterRef:
      name: demo
    completion: Automatic
    safetyBackup: Skip
  status:
    availableAt: "2027-01-01T16:18:05Z"
    clusterID: 4ac9e64c239ac102
    clusterUID: cc0c06e2-87bc-4ffd-bceb-6e9db5fb8a49
    conditions:
    - lastTransitionTime: "2027-01-01T16:18:02Z"
      message: The cluster is available; verifying the restored data
      observedGeneration: 1
      reason: Restoring
      status: "False"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:18:02Z"
      message: The cluster is available; verifying the restored data
      observedGeneration: 1
      reason: Restoring
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T16:18:02Z"
      message: The cluster is available; verifying the restored data
      observedGeneration: 1
      reason: Restoring
      status: "True"
      type: Reconciling
    digest: 729c427bbbd8372583a6527ef47a19f8fc1e6fccb53f510b6c4b93459107f657
    dropsRemovedUsers: true
    keys: 1
    members:
    - demo-0
    observedGeneration: 1
    phase: Comparing
    raisedTo: 1798820283100859
    revision: 1798820283100859
    startedAt: "2027-01-01T16:18:03Z"
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: 26f5a03d-977b-463a-a221-a57200ca4fec
    creationTimestamp: "2027-01-01T16:15:30Z"
    generation: 1
    name: keys
    namespace: release-3c9436c4
    resourceVersion: "945"
    uid: 26f5a03d-977b-463a-a221-a57200ca4fec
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
    clusterID: cc6c873e0ab79dcb
    completedAt: "2027-01-01T16:15:30Z"
    conditions:
    - lastTransitionTime: "2027-01-01T16:15:30Z"
      message: 'Restored keys: 1 created, 1 overwritten, 1 deleted'
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:15:30Z"
      message: 'Restored keys: 1 created, 1 overwritten, 1 deleted'
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Ready
    keyRestore:
      created: 1
      deleted: 1
      examples:
      - delete undo/…
      - update undo/…
      - create undo/…
      overwritten: 1
      source: revision 4 from the backup nightly-f5cb1fbdab13 of 2027-01-01T16:15:29Z
    observedGeneration: 1
    phase: Completed
    startedAt: "2027-01-01T16:15:30Z"
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: 252adfcc-11a2-4653-8446-0a98ff465939
    creationTimestamp: "2027-01-01T16:16:11Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: unconfirmed
    namespace: restore-3c9436c4
    resourceVersion: "2131"
    uid: 252adfcc-11a2-4653-8446-0a98ff465939
  spec:
    backupRef:
      name: seed
    bumpRevision: 1000000000
    clusterRef:
      name: demo
    completion: Manual
    safetyBackup: Skip
  status:
    availableAt: "2027-01-01T16:16:24Z"
    clusterID: e0cc877c4e662459
    clusterUID: 714ef32a-11aa-4274-aba2-5bd67bca7dd5
    conditions:
    - lastTransitionTime: "2027-01-01T16:16:24Z"
      message: 'Restored 1 key at revision 1798820179995684; the previous data is
        kept: run kubectl etcd restore confirm unconfirmed --namespace restore-3c9436c4,
        or kubectl etcd restore rollback unconfirmed --namespace restore-3c9436c4'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:16:24Z"
      message: 'Restored 1 key at revision 1798820179995684; the previous data is
        kept: run kubectl etcd restore confirm unconfirmed --namespace restore-3c9436c4,
        or kubectl etcd restore rollback unconfirmed --namespace restore-3c9436c4'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T16:16:11Z"
      message: 'Restored 1 key at revision 1798820179995684; the previous data is
        kept: run kubectl etcd restore confirm unconfirmed --namespace restore-3c9436c4,
        or kubectl etcd restore rollback unconfirmed --namespace restore-3c9436c4'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Reconciling
    digest: 421cdbbd8b68b70ad45bfac849d8a824176014b2cc1baf77c5681c06922853b9
    dropsRemovedUsers: true
    earlierClusterID: 2d9a6f748ab21256
    earlierRevision: 3
    keys: 1
    members:
    - demo-0
    - demo-1
    - demo-2
    observedGeneration: 1
    phase: Restored
    raisedTo: 1798820179995684
    revision: 1798820179995684
    startedAt: "2027-01-01T16:16:11Z"
    stoppedAt: "2027-01-01T16:16:12Z"
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: 177323af-ed05-4a23-9a11-fa6c1217e793
    creationTimestamp: "2027-01-01T16:16:41Z"
    generation: 1
    name: undelete
    namespace: undelete-3c9436c4
    resourceVersion: "2654"
    uid: 177323af-ed05-4a23-9a11-fa6c1217e793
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
    clusterID: 552eb84824b89878
    completedAt: "2027-01-01T16:16:50Z"
    conditions:
    - lastTransitionTime: "2027-01-01T16:16:50Z"
      message: 'Restored keys: 3 created'
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T16:16:50Z"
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
      source: revision 199 from the live cluster, before the deletion of namespace/shop
        at 2027-01-01T16:16:40Z
    observedGeneration: 1
    phase: Completed
    startedAt: "2027-01-01T16:16:41Z"
kind: List
