apiVersion: v1
items:
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2027-01-01T02:29:31Z"
    generation: 1
    name: demo
    namespace: canceled-3a66b2fa
    resourceVersion: "3519"
    uid: 113a00a9-6724-496d-987e-3d7f17e2fbbc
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
      clusterID: f3bab59408c66e67
      completeUntil: "2027-01-01T02:29:38Z"
      observedAt: "2027-01-01T02:29:39Z"
      revision: 1
    bootstrapMembers:
    - demo-0
    clusterID: f3bab59408c66e67
    conditions:
    - lastTransitionTime: "2027-01-01T02:29:33Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T02:29:34Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T02:29:31Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T02:29:32Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T02:29:34Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T02:29:34Z"
      message: Archiving all changes every 1s
      observedGeneration: 1
      reason: ArchiverFollows
      status: "True"
      type: Archived
    - lastTransitionTime: "2027-01-01T02:29:34Z"
      message: The store has no other data for this cluster to continue
      observedGeneration: 1
      reason: NoEarlierData
      status: "True"
      type: DataContinued
    dbSize: 64Ki
    endpoints:
    - http://demo-client.canceled-3a66b2fa.svc.cluster.local:2379
    - http://demo-0.canceled-3a66b2fa.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      quota: 318Mi
      sizes:
      - at: "2027-01-01T02:29:32Z"
        dbSize: 64Ki
      - at: "2027-01-01T02:29:32Z"
        dbSize: 64Ki
    measuredAt: "2027-01-01T02:29:34Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:29:32Z"
      id: 35eab92087705ef4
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
      checkedAt: "2027-01-01T02:29:34Z"
      hash: 0b0647d15f
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2027-01-01T02:24:46Z"
    generation: 1
    name: demo
    namespace: ceo
    resourceVersion: "514"
    uid: fcb423df-edea-44ee-a5b2-848804252979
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
      clusterID: 671b1085480c0a74
      completeUntil: "2027-01-01T02:24:55Z"
      observedAt: "2027-01-01T02:24:56Z"
      revision: 9
    bootstrapMembers:
    - demo-0
    clusterID: 671b1085480c0a74
    conditions:
    - lastTransitionTime: "2027-01-01T02:24:48Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T02:24:50Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T02:24:46Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T02:24:48Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T02:24:50Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T02:24:47Z"
      message: The secondary store has all backups and archived changes
      observedGeneration: 1
      reason: CopyUpToDate
      status: "True"
      type: Copied
    - lastTransitionTime: "2027-01-01T02:24:50Z"
      message: Archiving all changes every 1s
      observedGeneration: 1
      reason: ArchiverFollows
      status: "True"
      type: Archived
    - lastTransitionTime: "2027-01-01T02:24:50Z"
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
      - at: "2027-01-01T02:24:48Z"
        dbSize: 64Ki
      - at: "2027-01-01T02:24:48Z"
        dbSize: 64Ki
    measuredAt: "2027-01-01T02:24:50Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:24:48Z"
      id: 60344658c2d4cf14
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
      checkedAt: "2027-01-01T02:24:50Z"
      hash: a95a2dfe50
    secondary:
      completeUntil: "2027-01-01T02:24:49Z"
      storesHash: 32a18e2a03
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2027-01-01T02:24:54Z"
    generation: 1
    name: encrypted
    namespace: ceo
    resourceVersion: "585"
    uid: 82345255-cc1e-45de-a313-6ccaeac220e7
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
        - age17tue6hs4zudyv3qza89dp4cufrm4xnq5w0kvy7keynuxcsp7q3aqanam6c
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
    clusterID: 41d39614a9962aa1
    conditions:
    - lastTransitionTime: "2027-01-01T02:24:58Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T02:25:00Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T02:24:54Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T02:24:58Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T02:25:00Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T02:24:57Z"
      message: The secondary store has all backups and archived changes
      observedGeneration: 1
      reason: CopyUpToDate
      status: "True"
      type: Copied
    - lastTransitionTime: "2027-01-01T02:25:01Z"
      message: Archiving all changes every 1s
      observedGeneration: 1
      reason: ArchiverFollows
      status: "True"
      type: Archived
    - lastTransitionTime: "2027-01-01T02:25:00Z"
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
      - at: "2027-01-01T02:24:58Z"
        dbSize: 64Ki
      - at: "2027-01-01T02:24:58Z"
        dbSize: 64Ki
    measuredAt: "2027-01-01T02:25:00Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:24:58Z"
      id: c4be975f69f95be9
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
      checkedAt: "2027-01-01T02:25:00Z"
      hash: 44357c3344
    secondary:
      completeUntil: "2027-01-01T02:25:00Z"
      storesHash: 32a18e2a03
    selector: etcd.etcd.io/cluster=encrypted
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      etcd.etcd.io/restore-rests-on: '{"restore":"unconfirmed","size":1,"version":"3.5.37","storage":{"medium":"Disk","size":"1Gi"},"tls":{"client":{"mode":"Disabled"},"peer":{"mode":"Disabled"},"certificates":{"duration":"2160h0m1s","authorityDuration":"87600h0m0s","overlap":"1h0m0s"}},"auth":{"mode":"Disabled"}}'
      etcd.etcd.io/restored-cluster-id: 702faaa1ae8ab44e
      etcd.etcd.io/restored-revision: "1798770496654429"
      etcd.etcd.io/restored-size: "45056"
    creationTimestamp: "2027-01-01T02:27:57Z"
    generation: 2
    name: demo
    namespace: downgrade-3a66b2fa
    resourceVersion: "2567"
    uid: 316633d5-9f04-47ad-8bfe-d07faf5ab7d1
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
    clusterID: 702faaa1ae8ab44e
    conditions:
    - lastTransitionTime: "2027-01-01T02:28:22Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 2
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T02:28:20Z"
      message: An update of 1 of 1 members is pending until EtcdRestore unconfirmed
        is confirmed or rolled back
      observedGeneration: 2
      reason: RestoreInFlight
      status: "True"
      type: Progressing
    - lastTransitionTime: "2027-01-01T02:27:57Z"
      message: No problems
      observedGeneration: 2
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T02:28:00Z"
      message: All databases are below 80% of their quota
      observedGeneration: 2
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T02:28:02Z"
      message: An update of 1 of 1 members is pending until EtcdRestore unconfirmed
        is confirmed or rolled back
      observedGeneration: 2
      reason: RestoreInFlight
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T02:28:02Z"
      message: An update of 1 of 1 members is pending until EtcdRestore unconfirmed
        is confirmed or rolled back
      observedGeneration: 2
      reason: RestoreInFlight
      status: "True"
      type: Reconciling
    dbSize: 64Ki
    endpoints:
    - http://demo-client.downgrade-3a66b2fa.svc.cluster.local:2379
    - http://demo-0.downgrade-3a66b2fa.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1798770496654429
      nextRevisionAt: "2027-01-01T02:28:21Z"
      quota: 318Mi
      sizes:
      - at: "2027-01-01T02:28:21Z"
        dbSize: 64Ki
      - at: "2027-01-01T02:28:21Z"
        dbSize: 64Ki
    measuredAt: "2027-01-01T02:28:22Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:28:21Z"
      id: 35658921af091721
      name: demo-0
      revision: 1798770496654429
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
    creationTimestamp: "2027-01-01T02:29:08Z"
    generation: 1
    name: demo
    namespace: excluded-3a66b2fa
    resourceVersion: "3305"
    uid: ce862acf-75f3-47b2-bbeb-8546b713c609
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
    clusterID: 1fa7ffbc3fae3c28
    conditions:
    - lastTransitionTime: "2027-01-01T02:29:10Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T02:29:27Z"
      message: Restarting member demo-2 to move its clients to members with faster
        disks
      observedGeneration: 1
      reason: MovingClients
      status: "True"
      type: Progressing
    - lastTransitionTime: "2027-01-01T02:29:27Z"
      message: 'the disk of member demo-2 is slow: a write takes 434ms, and 183µs
        on the other members, so it is out of the client Service; check what else
        uses the disk, or choose a faster spec.storage.storageClassName'
      observedGeneration: 1
      reason: SlowDisk
      status: "True"
      type: Degraded
    - lastTransitionTime: "2027-01-01T02:29:10Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T02:29:10Z"
      message: No node or zone has a majority of the members
      observedGeneration: 1
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2027-01-01T02:29:27Z"
      message: Restarting member demo-2 to move its clients to members with faster
        disks
      observedGeneration: 1
      reason: MovingClients
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T02:29:27Z"
      message: Restarting member demo-2 to move its clients to members with faster
        disks
      observedGeneration: 1
      reason: MovingClients
      status: "True"
      type: Reconciling
    dbSize: 64Ki
    endpoints:
    - http://demo-client.excluded-3a66b2fa.svc.cluster.local:2379
    - http://demo-0.excluded-3a66b2fa.svc.cluster.local:2379
    - http://demo-1.excluded-3a66b2fa.svc.cluster.local:2379
    - http://demo-2.excluded-3a66b2fa.svc.cluster.local:2379
    incidents:
    - class: disk
      members:
      - demo-2
      message: 'the disk of member demo-2 is slow: a write takes 434ms, and 183µs
        on the other members; check what else uses the disk, or choose a faster spec.storage.storageClassName'
      number: 1
      reason: SlowDisk
      severity: warning
      startedAt: "2027-01-01T02:29:27Z"
      times: 1
    leader: demo-1
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 34
      nextRevisionAt: "2027-01-01T02:29:16Z"
      quota: 318Mi
      sizes:
      - at: "2027-01-01T02:29:10Z"
        dbSize: 64Ki
      - at: "2027-01-01T02:29:10Z"
        dbSize: 64Ki
    measuredAt: "2027-01-01T02:29:27Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:29:10Z"
      id: 5cb53b0c47b95432
      name: demo-0
      revision: 100
      role: voter
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:29:10Z"
      id: 9adeb6b42f843166
      name: demo-1
      revision: 100
      role: leader
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:29:10Z"
      id: 95b072cb7c68aa1e
      message: 'the disk of member demo-2 is slow: a write takes 434ms, and 183µs
        on the other members, so it is out of the client Service; check what else
        uses the disk, or choose a faster spec.storage.storageClassName'
      name: demo-2
      reason: SlowDisk
      revision: 100
      role: voter
      slowPodUID: 2452c7b9-aca6-48d2-a2ea-e5da50f0752d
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
      helm.sh/resource-policy: keep
      meta.helm.sh/release-name: shop
      meta.helm.sh/release-namespace: helm-3a66b2fa
    creationTimestamp: "2027-01-01T02:30:08Z"
    generation: 3
    labels:
      app.kubernetes.io/instance: shop
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: etcd
    name: demo
    namespace: helm-3a66b2fa
    resourceVersion: "3881"
    uid: cd7fa4c1-049a-464d-91df-6dbe21f042ef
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
    - clusterIP: 10.97.109.112
      name: shop-etcd
    bootstrapMembers:
    - demo-0
    clusterID: daf2fc81ab54ce23
    conditions:
    - lastTransitionTime: "2027-01-01T02:30:09Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 3
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T02:30:09Z"
      message: All members are up to date
      observedGeneration: 3
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T02:30:08Z"
      message: No problems
      observedGeneration: 3
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T02:30:09Z"
      message: All databases are below 80% of their quota
      observedGeneration: 3
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T02:30:09Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 3
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    endpoints:
    - http://demo-client.helm-3a66b2fa.svc.cluster.local:2379
    - http://demo-0.helm-3a66b2fa.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 2
      nextRevisionAt: "2027-01-01T02:30:10Z"
      quota: 318Mi
      sizes:
      - at: "2027-01-01T02:30:09Z"
        dbSize: 64Ki
      - at: "2027-01-01T02:30:09Z"
        dbSize: 64Ki
    measuredAt: "2027-01-01T02:30:10Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:30:09Z"
      id: 782816f2ab0bd490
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
    creationTimestamp: "2027-01-01T02:28:56Z"
    generation: 2
    name: demo
    namespace: hibernated-3a66b2fa
    resourceVersion: "3073"
    uid: 374982b0-d547-4465-b965-5873ae2de8fe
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
    clusterID: 69626e9d4b5bf9dd
    conditions:
    - lastTransitionTime: "2027-01-01T02:29:05Z"
      message: 'Hibernated: spec.size is 0'
      observedGeneration: 2
      reason: Hibernated
      status: "False"
      type: Available
    - lastTransitionTime: "2027-01-01T02:29:05Z"
      message: 'Hibernated: spec.size is 0'
      observedGeneration: 2
      reason: Hibernated
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T02:28:56Z"
      message: No problems
      observedGeneration: 2
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T02:28:56Z"
      message: 'client: valid until 2036-12-29T02:28:56Z (Secret demo-server-tls);
        peer: valid until 2036-12-29T02:28:56Z (Secret demo-peer-tls)'
      observedGeneration: 2
      reason: Valid
      status: "True"
      type: CertificatesValid
    - lastTransitionTime: "2027-01-01T02:28:57Z"
      message: All databases are below 80% of their quota
      observedGeneration: 2
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T02:29:05Z"
      message: Took EtcdBackup demo-h1798770539 before hibernation
      observedGeneration: 2
      reason: FinalBackupStored
      status: "True"
      type: BackedUpForHibernation
    - lastTransitionTime: "2027-01-01T02:29:05Z"
      message: 'Hibernated: spec.size is 0'
      observedGeneration: 2
      reason: Hibernated
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T02:28:59Z"
      message: EtcdBackup demo-h1798770539 is in the store
      observedGeneration: 2
      reason: BackupStored
      status: "True"
      type: BackedUp
    - lastTransitionTime: "2027-01-01T02:28:58Z"
      message: The store has no other data for this cluster to continue
      observedGeneration: 1
      reason: NoEarlierData
      status: "True"
      type: DataContinued
    endpoints:
    - https://demo-client.hibernated-3a66b2fa.svc.cluster.local:2379
    - https://demo-0.hibernated-3a66b2fa.svc.cluster.local:2379
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 2
      nextRevisionAt: "2027-01-01T02:28:59Z"
      quota: 318Mi
      sizes:
      - at: "2027-01-01T02:28:57Z"
        dbSize: 64Ki
      - at: "2027-01-01T02:28:57Z"
        dbSize: 64Ki
    measuredAt: "2027-01-01T02:29:05Z"
    memberCount: 1
    members:
    - healthy: false
      healthySince: "2027-01-01T02:29:05Z"
      id: ef1b3b7ab6f265cb
      message: the pod of member demo-0 is terminating
      name: demo-0
      role: voter
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 2
    phase: Hibernated
    ready: 0/0
    recovery:
      checkedAt: "2027-01-01T02:28:58Z"
      hash: 2a6b2f3ec8
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2027-01-01T02:25:36Z"
    generation: 1
    name: demo
    namespace: migrated-3a66b2fa
    resourceVersion: "1368"
    uid: 040bbc3d-70fe-462c-b483-0e7e7d57401b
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
        - http://old-0.old.migrated-3a66b2fa.svc.cluster.local:2379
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
    - clusterIP: 10.101.106.142
      name: old-client
    clusterID: b79ac32156103ad1
    conditions:
    - lastTransitionTime: "2027-01-01T02:25:41Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T02:26:12Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T02:25:36Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T02:26:10Z"
      message: Replaced all members of the source
      observedGeneration: 1
      reason: Migrated
      status: "True"
      type: Migrated
    - lastTransitionTime: "2027-01-01T02:25:39Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T02:26:07Z"
      message: No node or zone has a majority of the members
      observedGeneration: 1
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2027-01-01T02:26:12Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    endpoints:
    - http://demo-client.migrated-3a66b2fa.svc.cluster.local:2379
    - http://demo-0.migrated-3a66b2fa.svc.cluster.local:2379
    - http://demo-1.migrated-3a66b2fa.svc.cluster.local:2379
    - http://demo-2.migrated-3a66b2fa.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      nextRevision: 2
      nextRevisionAt: "2027-01-01T02:25:36Z"
      quota: 318Mi
      sizes:
      - at: "2027-01-01T02:25:39Z"
        dbSize: 64Ki
      - at: "2027-01-01T02:25:39Z"
        dbSize: 64Ki
    measuredAt: "2027-01-01T02:26:12Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:25:39Z"
      id: 31f0a08517ac6786
      name: demo-0
      revision: 2
      role: leader
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:25:46Z"
      id: f54ca27ed42ae099
      name: demo-1
      revision: 2
      role: voter
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:25:52Z"
      id: 7e4003254db47410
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
    creationTimestamp: "2027-01-01T02:30:25Z"
    generation: 1
    name: demo
    namespace: passwords-3a66b2fa
    resourceVersion: "4567"
    uid: 3f4cbd6e-3f06-481b-8cb1-4c920bc3b90c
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
      hash: 59d1a5834d497ed2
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
    clusterID: 89f34f29a4c04781
    conditions:
    - lastTransitionTime: "2027-01-01T02:30:27Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T02:30:27Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T02:30:25Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T02:30:25Z"
      message: 'client: valid until 2036-12-29T02:30:25Z (Secret demo-server-tls);
        peer: valid until 2036-12-29T02:30:25Z (Secret demo-peer-tls)'
      observedGeneration: 1
      reason: Valid
      status: "True"
      type: CertificatesValid
    - lastTransitionTime: "2027-01-01T02:30:27Z"
      message: 'Authentication is enabled: users (2) and roles (2) match the spec'
      observedGeneration: 1
      reason: AuthEnabled
      status: "True"
      type: AuthReady
    - lastTransitionTime: "2027-01-01T02:30:26Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T02:30:27Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    endpoints:
    - https://demo-client.passwords-3a66b2fa.svc.cluster.local:2379
    - https://demo-0.passwords-3a66b2fa.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1
      nextRevisionAt: "2027-01-01T02:30:26Z"
      quota: 318Mi
      sizes:
      - at: "2027-01-01T02:30:26Z"
        dbSize: 64Ki
      - at: "2027-01-01T02:30:26Z"
        dbSize: 64Ki
    measuredAt: "2027-01-01T02:30:27Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:30:26Z"
      id: bedb358b9f69e745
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
      etcd.etcd.io/begins-with: 86935a4373
      etcd.etcd.io/restore-rests-on: '{"restore":"demo-bootstrap","size":1,"version":"3.6.18","storage":{"medium":"Disk","size":"1Gi"},"tls":{"client":{"mode":"Disabled"},"peer":{"mode":"Disabled"},"certificates":{"duration":"2160h0m1s","authorityDuration":"87600h0m0s","overlap":"1h0m0s"}},"auth":{"mode":"Disabled"}}'
      etcd.etcd.io/restored-cluster-id: c1bf6792e4168bb8
      etcd.etcd.io/restored-revision: "1798770619893944"
      etcd.etcd.io/restored-size: "45056"
    creationTimestamp: "2027-01-01T02:30:18Z"
    generation: 1
    name: demo
    namespace: recovered-3a66b2fa
    resourceVersion: "4375"
    uid: 3afdd5d2-7a15-44bb-8ea0-ae3b4868c417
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
    clusterID: c1bf6792e4168bb8
    conditions:
    - lastTransitionTime: "2027-01-01T02:30:22Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T02:30:22Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T02:30:18Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T02:30:22Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T02:30:22Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T02:30:19Z"
      message: Continues cluster 3e9add02-5833-43ae-af23-65dabab6b466 from a backup
        of 2027-01-01T02:30:18Z with 1 key, which was 0s old when this cluster was
        created
      observedGeneration: 1
      reason: Continued
      status: "True"
      type: DataContinued
    dbSize: 64Ki
    endpoints:
    - http://demo-client.recovered-3a66b2fa.svc.cluster.local:2379
    - http://demo-0.recovered-3a66b2fa.svc.cluster.local:2379
    incidents:
    - class: process
      endedAt: "2027-01-01T02:30:18Z"
      members:
      - demo-0
      message: member demo-0 has no StatefulSet
      number: 1
      reason: MemberDown
      severity: warning
      startedAt: "2027-01-01T02:30:18Z"
      times: 1
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1798770619893944
      nextRevisionAt: "2027-01-01T02:30:22Z"
      quota: 318Mi
      sizes:
      - at: "2027-01-01T02:30:22Z"
        dbSize: 64Ki
      - at: "2027-01-01T02:30:22Z"
        dbSize: 64Ki
    measuredAt: "2027-01-01T02:30:22Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:30:22Z"
      id: af2a7015f80cb7b
      name: demo-0
      revision: 1798770619893944
      role: leader
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 1
    phase: Running
    ready: 1/1
    readyMembers: 1
    recovery:
      checkedAt: "2027-01-01T02:30:19Z"
      hash: de4e0a08e8
      initialData: Latest
      source:
        backup: continued-4cfb05589709
        compaction: Periodic
        keys: 1
        revision: 2
        time: "2027-01-01T02:30:18Z"
        uid: 3e9add02-5833-43ae-af23-65dabab6b466
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2027-01-01T02:25:09Z"
    generation: 1
    name: demo
    namespace: release-3a66b2fa
    resourceVersion: "940"
    uid: 3fcb5903-fa40-4d94-b704-2cfb3b7a7998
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
    archive:
      clusterID: 5f96404874e1e8c1
      completeUntil: "2027-01-01T02:25:24Z"
      observedAt: "2027-01-01T02:25:25Z"
      revision: 4
    auth:
      hash: fd2f1bac33c668ba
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
    clusterID: 5f96404874e1e8c1
    conditions:
    - lastTransitionTime: "2027-01-01T02:25:10Z"
      message: The secondary store has all backups and archived changes
      observedGeneration: 1
      reason: CopyUpToDate
      status: "True"
      type: Copied
    - lastTransitionTime: "2027-01-01T02:25:21Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T02:25:20Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T02:25:11Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T02:25:11Z"
      message: 'client: valid until 2036-12-29T02:25:11Z (Secret demo-server-tls);
        peer: valid until 2036-12-29T02:25:11Z (Secret demo-peer-tls)'
      observedGeneration: 1
      reason: Valid
      status: "True"
      type: CertificatesValid
    - lastTransitionTime: "2027-01-01T02:25:20Z"
      message: 'Authentication is enabled: users (2) and roles (2) match the spec'
      observedGeneration: 1
      reason: AuthEnabled
      status: "True"
      type: AuthReady
    - lastTransitionTime: "2027-01-01T02:25:15Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T02:25:15Z"
      message: No node or zone has a majority of the members
      observedGeneration: 1
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2027-01-01T02:25:21Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T02:25:18Z"
      message: Archiving all changes every 1s
      observedGeneration: 1
      reason: ArchiverFollows
      status: "True"
      type: Archived
    - lastTransitionTime: "2027-01-01T02:25:24Z"
      message: EtcdBackup demo-270101-0225 is in the store
      observedGeneration: 1
      reason: BackupStored
      status: "True"
      type: BackedUp
    - lastTransitionTime: "2027-01-01T02:25:22Z"
      message: The store has no other data for this cluster to continue
      observedGeneration: 1
      reason: NoEarlierData
      status: "True"
      type: DataContinued
    dbSize: 64Ki
    endpoints:
    - https://demo-client.release-3a66b2fa.svc.cluster.local:2379
    - https://demo-0.release-3a66b2fa.svc.cluster.local:2379
    - https://demo-1.release-3a66b2fa.svc.cluster.local:2379
    - https://demo-2.release-3a66b2fa.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      quota: 318Mi
      sizes:
      - at: "2027-01-01T02:25:15Z"
        dbSize: 64Ki
      - at: "2027-01-01T02:25:15Z"
        dbSize: 64Ki
    measuredAt: "2027-01-01T02:25:21Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:25:15Z"
      id: 42d23d03eba57624
      name: demo-0
      revision: 1
      role: leader
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:25:15Z"
      id: ed5c551526ae9994
      name: demo-1
      revision: 1
      role: voter
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:25:15Z"
      id: 29666469e56c87a8
      name: demo-2
      revision: 1
      role: voter
      version: 3.6.18
    nextOrdinal: 3
    observedGeneration: 1
    phase: Running
    ready: 3/3
    readyMembers: 3
    recovery:
      checkedAt: "2027-01-01T02:25:22Z"
      hash: c1391dd434
    secondary:
      completeUntil: "2027-01-01T02:25:18Z"
      storesHash: 32a18e2a03
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      etcd.etcd.io/restore-rests-on: '{"restore":"unconfirmed","size":3,"version":"3.6.18","storage":{"medium":"Disk","size":"1Gi"},"tls":{"client":{"mode":"Required"},"peer":{"mode":"Required"},"certificates":{"duration":"87600h0m0s","authorityDuration":"438000h0m0s","overlap":"1h0m0s"}},"auth":{"mode":"Disabled"}}'
      etcd.etcd.io/restored-cluster-id: 37b8a743926af36b
      etcd.etcd.io/restored-revision: "1798770449249676"
      etcd.etcd.io/restored-size: "49152"
    creationTimestamp: "2027-01-01T02:26:35Z"
    generation: 2
    name: demo
    namespace: restore-3a66b2fa
    resourceVersion: "2237"
    uid: a3b8ef39-6f36-4732-a185-067cff54b1b8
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
    clusterID: 37b8a743926af36b
    conditions:
    - lastTransitionTime: "2027-01-01T02:27:44Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 2
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T02:27:45Z"
      message: 'spec.size cannot be changed from 3 to 1: EtcdRestore unconfirmed of
        EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm
        unconfirmed, or rollback'
      observedGeneration: 2
      reason: RestoreInFlight
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T02:27:50Z"
      message: 'spec.size cannot be changed from 3 to 1: EtcdRestore unconfirmed of
        EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm
        unconfirmed, or rollback'
      observedGeneration: 2
      reason: RestoreInFlight
      status: "True"
      type: Degraded
    - lastTransitionTime: "2027-01-01T02:26:35Z"
      message: 'client: valid until 2036-12-29T02:26:35Z (Secret demo-server-tls);
        peer: valid until 2036-12-29T02:26:35Z (Secret demo-peer-tls)'
      observedGeneration: 2
      reason: Valid
      status: "True"
      type: CertificatesValid
    - lastTransitionTime: "2027-01-01T02:26:44Z"
      message: All databases are below 80% of their quota
      observedGeneration: 2
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T02:27:45Z"
      message: No node or zone has a majority of the members
      observedGeneration: 2
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2027-01-01T02:27:50Z"
      message: 'spec.size cannot be changed from 3 to 1: EtcdRestore unconfirmed of
        EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm
        unconfirmed, or rollback'
      observedGeneration: 2
      reason: RestoreInFlight
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T02:27:50Z"
      message: 'spec.size cannot be changed from 3 to 1: EtcdRestore unconfirmed of
        EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm
        unconfirmed, or rollback'
      observedGeneration: 2
      reason: RestoreInFlight
      status: "True"
      type: Reconciling
    dbSize: 64Ki
    endpoints:
    - https://demo-client.restore-3a66b2fa.svc.cluster.local:2379
    - https://demo-0.restore-3a66b2fa.svc.cluster.local:2379
    - https://demo-1.restore-3a66b2fa.svc.cluster.local:2379
    - https://demo-2.restore-3a66b2fa.svc.cluster.local:2379
    incidents:
    - class: configuration
      message: 'spec.size cannot be changed from 3 to 1: EtcdRestore unconfirmed of
        EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm
        unconfirmed, or rollback'
      number: 1
      reason: RestoreInFlight
      severity: warning
      startedAt: "2027-01-01T02:27:50Z"
      times: 1
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1798770449249676
      nextRevisionAt: "2027-01-01T02:27:44Z"
      quota: 318Mi
      sizes:
      - at: "2027-01-01T02:27:42Z"
        dbSize: 64Ki
      - at: "2027-01-01T02:27:42Z"
        dbSize: 64Ki
    measuredAt: "2027-01-01T02:27:50Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:27:44Z"
      id: a6d925f3d1febe6a
      name: demo-0
      revision: 1798770449249676
      role: leader
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:27:42Z"
      id: fdb3f4ba0af788c9
      name: demo-1
      revision: 1798770449249676
      role: voter
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:27:45Z"
      id: 226a37de77845ea6
      name: demo-2
      revision: 1798770449249676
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
    creationTimestamp: "2027-01-01T02:26:17Z"
    generation: 2
    name: demo
    namespace: rollout-3a66b2fa
    resourceVersion: "1598"
    uid: 14d35d5f-2296-41c2-bbbf-c36a7de09658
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
    clusterID: eac617d853cd2218
    conditions:
    - lastTransitionTime: "2027-01-01T02:26:26Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 2
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T02:26:29Z"
      message: 'An update of 3 of 3 members is pending until the maintenance window
        opens at 2027-01-01T03:00:00Z. To start it now, run: kubectl etcd start-maintenance
        demo'
      observedGeneration: 2
      reason: WaitingForWindow
      status: "True"
      type: Progressing
    - lastTransitionTime: "2027-01-01T02:26:17Z"
      message: No problems
      observedGeneration: 2
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T02:26:17Z"
      message: 'client: valid until 2036-12-29T02:26:17Z (Secret demo-server-tls);
        peer: valid until 2036-12-29T02:26:17Z (Secret demo-peer-tls)'
      observedGeneration: 2
      reason: Valid
      status: "True"
      type: CertificatesValid
    - lastTransitionTime: "2027-01-01T02:26:23Z"
      message: All databases are below 80% of their quota
      observedGeneration: 2
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T02:26:23Z"
      message: No node or zone has a majority of the members
      observedGeneration: 2
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2027-01-01T02:26:29Z"
      message: 'An update of 3 of 3 members is pending until the maintenance window
        opens at 2027-01-01T03:00:00Z. To start it now, run: kubectl etcd start-maintenance
        demo'
      observedGeneration: 2
      reason: WaitingForWindow
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T02:26:29Z"
      message: 'An update of 3 of 3 members is pending until the maintenance window
        opens at 2027-01-01T03:00:00Z. To start it now, run: kubectl etcd start-maintenance
        demo'
      observedGeneration: 2
      reason: WaitingForWindow
      status: "True"
      type: Reconciling
    dbSize: 64Ki
    endpoints:
    - https://demo-client.rollout-3a66b2fa.svc.cluster.local:2379
    - https://demo-0.rollout-3a66b2fa.svc.cluster.local:2379
    - https://demo-1.rollout-3a66b2fa.svc.cluster.local:2379
    - https://demo-2.rollout-3a66b2fa.svc.cluster.local:2379
    leader: demo-1
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 2
      nextRevisionAt: "2027-01-01T02:26:29Z"
      quota: 318Mi
      sizes:
      - at: "2027-01-01T02:26:23Z"
        dbSize: 64Ki
      - at: "2027-01-01T02:26:23Z"
        dbSize: 64Ki
    measuredAt: "2027-01-01T02:26:29Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:26:23Z"
      id: 695d9e93a8f3991d
      name: demo-0
      revision: 2
      role: voter
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:26:23Z"
      id: 7c143e2b82b56933
      name: demo-1
      revision: 2
      role: leader
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:26:23Z"
      id: 7387e325af0360a0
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
      since: "2027-01-01T02:26:29Z"
      windowOpensAt: "2027-01-01T03:00:00Z"
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2027-01-01T02:28:28Z"
    generation: 1
    name: demo
    namespace: undelete-3a66b2fa
    resourceVersion: "2763"
    uid: 72989661-14b0-41f9-be1a-09ddce81859d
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
      clusterID: 425b6f3553f4d06a
      completeUntil: "2027-01-01T02:28:38Z"
      observedAt: "2027-01-01T02:28:38Z"
      revision: 2
    bootstrapMembers:
    - demo-0
    clusterID: 425b6f3553f4d06a
    conditions:
    - lastTransitionTime: "2027-01-01T02:28:31Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-01T02:28:33Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-01T02:28:28Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-01T02:28:31Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-01T02:28:33Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T02:28:33Z"
      message: Archiving all changes every 1s
      observedGeneration: 1
      reason: ArchiverFollows
      status: "True"
      type: Archived
    - lastTransitionTime: "2027-01-01T02:28:33Z"
      message: The store has no other data for this cluster to continue
      observedGeneration: 1
      reason: NoEarlierData
      status: "True"
      type: DataContinued
    dbSize: 64Ki
    endpoints:
    - http://demo-client.undelete-3a66b2fa.svc.cluster.local:2379
    - http://demo-0.undelete-3a66b2fa.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      quota: 318Mi
      sizes:
      - at: "2027-01-01T02:28:31Z"
        dbSize: 64Ki
      - at: "2027-01-01T02:28:31Z"
        dbSize: 64Ki
    measuredAt: "2027-01-01T02:28:33Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-01T02:28:31Z"
      id: ac9463cbc8e96bce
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
      checkedAt: "2027-01-01T02:28:33Z"
      hash: d5f3c89389
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-01T02:28:03Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: seed
    namespace: downgrade-3a66b2fa
    resourceVersion: "2428"
    uid: 8cb9b795-a561-49de-a76a-61c13b15c1b5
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
    clusterID: d792fc5877af19fb
    completedAt: "2027-01-01T02:28:04Z"
    conditions:
    - lastTransitionTime: "2027-01-01T02:28:04Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 863 B at downgrade-3a66b2fa/demo/316633d5-9f04-47ad-8bfe-d07faf5ab7d1/seed-8cb9b795a561'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T02:28:06Z"
      message: 'Verified by a test restore in 723ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2027-01-01T02:28:06Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 863 B at downgrade-3a66b2fa/demo/316633d5-9f04-47ad-8bfe-d07faf5ab7d1/seed-8cb9b795a561'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1206036897
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: downgrade-3a66b2fa/demo/316633d5-9f04-47ad-8bfe-d07faf5ab7d1/seed-8cb9b795a561
    phase: Completed
    revision: 2
    snapshotSize: "36896"
    startedAt: "2027-01-01T02:28:03Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "863"
    verificationTook: 723ms
    verifiedAt: "2027-01-01T02:28:06Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    annotations:
      etcd.etcd.io/scheduled-at: "2027-01-01T02:28:57Z"
    creationTimestamp: "2027-01-01T02:28:58Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    labels:
      etcd.etcd.io/scheduled-for: demo
    name: demo-270101-0228
    namespace: hibernated-3a66b2fa
    resourceVersion: "3035"
    uid: 18ebf72c-961a-44fc-9c6b-792c93ef287a
  spec:
    clusterRef:
      name: demo
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 69626e9d4b5bf9dd
    completedAt: "2027-01-01T02:28:58Z"
    conditions:
    - lastTransitionTime: "2027-01-01T02:28:58Z"
      message: 'Backed up 0 keys at revision 1 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 833 B at hibernated-3a66b2fa/demo/374982b0-d547-4465-b965-5873ae2de8fe/demo-270101-0228-18ebf72c961a'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T02:29:01Z"
      message: 'Verified by a test restore in 993ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2027-01-01T02:29:01Z"
      message: 'Backed up 0 keys at revision 1 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 833 B at hibernated-3a66b2fa/demo/374982b0-d547-4465-b965-5873ae2de8fe/demo-270101-0228-18ebf72c961a'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1084519789
    member: demo-0
    observedGeneration: 1
    path: hibernated-3a66b2fa/demo/374982b0-d547-4465-b965-5873ae2de8fe/demo-270101-0228-18ebf72c961a
    phase: Completed
    revision: 1
    snapshotSize: "36896"
    startedAt: "2027-01-01T02:28:58Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "833"
    verificationTook: 993ms
    verifiedAt: "2027-01-01T02:29:01Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    annotations:
      etcd.etcd.io/scheduled-at: "2027-01-01T02:28:59Z"
    creationTimestamp: "2027-01-01T02:29:00Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    labels:
      etcd.etcd.io/scheduled-for: demo
    name: demo-h1798770539
    namespace: hibernated-3a66b2fa
    resourceVersion: "3049"
    uid: f6bfca6d-cfb4-4fcf-81cf-e4392270949d
  spec:
    clusterRef:
      name: demo
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 69626e9d4b5bf9dd
    completedAt: "2027-01-01T02:29:00Z"
    conditions:
    - lastTransitionTime: "2027-01-01T02:29:00Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 833 B at hibernated-3a66b2fa/demo/374982b0-d547-4465-b965-5873ae2de8fe/demo-h1798770539-f6bfca6dcfb4'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T02:29:02Z"
      message: 'Verified by a test restore in 797ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2027-01-01T02:29:02Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 833 B at hibernated-3a66b2fa/demo/374982b0-d547-4465-b965-5873ae2de8fe/demo-h1798770539-f6bfca6dcfb4'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 3645697339
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: hibernated-3a66b2fa/demo/374982b0-d547-4465-b965-5873ae2de8fe/demo-h1798770539-f6bfca6dcfb4
    phase: Completed
    revision: 2
    snapshotSize: "36896"
    startedAt: "2027-01-01T02:29:00Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "833"
    verificationTook: 797ms
    verifiedAt: "2027-01-01T02:29:02Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-01T02:30:17Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: continued
    namespace: recovered-3a66b2fa
    resourceVersion: "4185"
    uid: 4cfb0558-9709-4d93-8d4e-dca6ee37ccac
  spec:
    clusterRef:
      name: demo
    verification: Never
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: b249bc3af10ba4fe
    completedAt: "2027-01-01T02:30:18Z"
    conditions:
    - lastTransitionTime: "2027-01-01T02:30:18Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 857 B at recovered-3a66b2fa/demo/3e9add02-5833-43ae-af23-65dabab6b466/continued-4cfb05589709'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T02:30:17Z"
      message: spec.verification is Never
      observedGeneration: 1
      reason: NotWanted
      status: Unknown
      type: Verified
    - lastTransitionTime: "2027-01-01T02:30:18Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 857 B at recovered-3a66b2fa/demo/3e9add02-5833-43ae-af23-65dabab6b466/continued-4cfb05589709'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 2506397399
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: recovered-3a66b2fa/demo/3e9add02-5833-43ae-af23-65dabab6b466/continued-4cfb05589709
    phase: Completed
    revision: 2
    snapshotSize: "36896"
    startedAt: "2027-01-01T02:30:18Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "857"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-01T02:30:19Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: demo-49ba35c494
    namespace: recovered-3a66b2fa
    ownerReferences:
    - apiVersion: etcd.etcd.io/v1alpha1
      kind: EtcdCluster
      name: demo
      uid: 3afdd5d2-7a15-44bb-8ea0-ae3b4868c417
    resourceVersion: "4315"
    uid: 83326190-33ce-4648-8417-e3eb809c0b75
  spec:
    clusterRef:
      name: demo
    deletionPolicy: Retain
    path: recovered-3a66b2fa/demo/3e9add02-5833-43ae-af23-65dabab6b466/continued-4cfb05589709
    store:
      volume:
        claimName: backups
        path: etcd/backups
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: b249bc3af10ba4fe
    completedAt: "2027-01-01T02:30:18Z"
    conditions:
    - lastTransitionTime: "2027-01-01T02:30:19Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 857 B at recovered-3a66b2fa/demo/3e9add02-5833-43ae-af23-65dabab6b466/continued-4cfb05589709'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T02:30:21Z"
      message: 'Verified by a test restore in 485ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2027-01-01T02:30:21Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 857 B at recovered-3a66b2fa/demo/3e9add02-5833-43ae-af23-65dabab6b466/continued-4cfb05589709'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 2506397399
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: recovered-3a66b2fa/demo/3e9add02-5833-43ae-af23-65dabab6b466/continued-4cfb05589709
    phase: Completed
    revision: 2
    snapshotSize: "36896"
    startedAt: "2027-01-01T02:30:19Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "857"
    verificationTook: 485ms
    verifiedAt: "2027-01-01T02:30:20Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-01T02:30:14Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: dismissed
    namespace: recovered-3a66b2fa
    resourceVersion: "4050"
    uid: bfd67082-b621-4eb5-9c70-205751f0a4b5
  spec:
    clusterRef:
      name: demo
    verification: Never
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 10ce322c0a064a28
    completedAt: "2027-01-01T02:30:14Z"
    conditions:
    - lastTransitionTime: "2027-01-01T02:30:14Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 860 B at recovered-3a66b2fa/demo/20daa0df-f1a7-44e4-85cb-68907bc3acb1/dismissed-bfd67082b621'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T02:30:14Z"
      message: spec.verification is Never
      observedGeneration: 1
      reason: NotWanted
      status: Unknown
      type: Verified
    - lastTransitionTime: "2027-01-01T02:30:14Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 860 B at recovered-3a66b2fa/demo/20daa0df-f1a7-44e4-85cb-68907bc3acb1/dismissed-bfd67082b621'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 3644338877
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: recovered-3a66b2fa/demo/20daa0df-f1a7-44e4-85cb-68907bc3acb1/dismissed-bfd67082b621
    phase: Completed
    revision: 2
    snapshotSize: "36896"
    startedAt: "2027-01-01T02:30:14Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "860"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-01T02:30:22Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: recovered
    namespace: recovered-3a66b2fa
    resourceVersion: "4400"
    uid: 98ae267f-b9e0-4679-bec7-71bc2f575199
  spec:
    clusterRef:
      name: demo
    verification: Never
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: c1bf6792e4168bb8
    completedAt: "2027-01-01T02:30:23Z"
    conditions:
    - lastTransitionTime: "2027-01-01T02:30:23Z"
      message: 'Backed up 1 key at revision 1798770619893945 from member demo-0 (etcd
        3.6.18): 44 KiB, stored as 907 B at recovered-3a66b2fa/demo/3afdd5d2-7a15-44bb-8ea0-ae3b4868c417/recovered-98ae267fb9e0'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T02:30:22Z"
      message: spec.verification is Never
      observedGeneration: 1
      reason: NotWanted
      status: Unknown
      type: Verified
    - lastTransitionTime: "2027-01-01T02:30:23Z"
      message: 'Backed up 1 key at revision 1798770619893945 from member demo-0 (etcd
        3.6.18): 44 KiB, stored as 907 B at recovered-3a66b2fa/demo/3afdd5d2-7a15-44bb-8ea0-ae3b4868c417/recovered-98ae267fb9e0'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 3548357542
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: recovered-3a66b2fa/demo/3afdd5d2-7a15-44bb-8ea0-ae3b4868c417/recovered-98ae267fb9e0
    phase: Completed
    revision: 1798770619893945
    snapshotSize: "45088"
    startedAt: "2027-01-01T02:30:22Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "907"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    annotations:
      etcd.etcd.io/scheduled-at: "2027-01-01T02:25:21Z"
    creationTimestamp: "2027-01-01T02:25:22Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    labels:
      etcd.etcd.io/scheduled-for: demo
    name: demo-270101-0225
    namespace: release-3a66b2fa
    resourceVersion: "977"
    uid: bf016707-c694-4b2c-8f36-8cb458ebd0df
  spec:
    clusterRef:
      name: demo
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 5f96404874e1e8c1
    completedAt: "2027-01-01T02:25:24Z"
    conditions:
    - lastTransitionTime: "2027-01-01T02:25:24Z"
      message: 'Backed up 3 keys at revision 4 from member demo-1 (etcd 3.6.18): 28
        KiB, stored as 1.3 KiB at release-3a66b2fa/demo/3fcb5903-fa40-4d94-b704-2cfb3b7a7998/demo-270101-0225-bf016707c694'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T02:25:28Z"
      message: 'Verified by a test restore in 1.578s: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2027-01-01T02:25:28Z"
      message: 'Backed up 3 keys at revision 4 from member demo-1 (etcd 3.6.18): 28
        KiB, stored as 1.3 KiB at release-3a66b2fa/demo/3fcb5903-fa40-4d94-b704-2cfb3b7a7998/demo-270101-0225-bf016707c694'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 901983711
    keys: 3
    member: demo-1
    observedGeneration: 1
    path: release-3a66b2fa/demo/3fcb5903-fa40-4d94-b704-2cfb3b7a7998/demo-270101-0225-bf016707c694
    phase: Completed
    revision: 4
    snapshotSize: "28704"
    startedAt: "2027-01-01T02:25:22Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "1320"
    verificationTook: 1.578s
    verifiedAt: "2027-01-01T02:25:28Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-01T02:25:23Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: nightly
    namespace: release-3a66b2fa
    resourceVersion: "988"
    uid: 37c1d4a2-54a0-4404-b349-7240031a4fac
  spec:
    clusterRef:
      name: demo
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 5f96404874e1e8c1
    completedAt: "2027-01-01T02:25:25Z"
    conditions:
    - lastTransitionTime: "2027-01-01T02:25:25Z"
      message: 'Backed up 3 keys at revision 4 from member demo-1 (etcd 3.6.18): 28
        KiB, stored as 1.3 KiB at release-3a66b2fa/demo/3fcb5903-fa40-4d94-b704-2cfb3b7a7998/nightly-37c1d4a254a0'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T02:25:28Z"
      message: 'Verified by a test restore in 1.103s: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2027-01-01T02:25:28Z"
      message: 'Backed up 3 keys at revision 4 from member demo-1 (etcd 3.6.18): 28
        KiB, stored as 1.3 KiB at release-3a66b2fa/demo/3fcb5903-fa40-4d94-b704-2cfb3b7a7998/nightly-37c1d4a254a0'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 901983711
    keys: 3
    member: demo-1
    observedGeneration: 1
    path: release-3a66b2fa/demo/3fcb5903-fa40-4d94-b704-2cfb3b7a7998/nightly-37c1d4a254a0
    phase: Completed
    revision: 4
    snapshotSize: "28704"
    startedAt: "2027-01-01T02:25:23Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "1311"
    verificationTook: 1.103s
    verifiedAt: "2027-01-01T02:25:28Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-01T02:26:50Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: seed
    namespace: restore-3a66b2fa
    resourceVersion: "1879"
    uid: df876307-c6d8-4c5f-8f50-ad808802bcd9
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
    clusterID: 504745b0d5d14b1a
    completedAt: "2027-01-01T02:26:53Z"
    conditions:
    - lastTransitionTime: "2027-01-01T02:26:53Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 40
        KiB, stored as 1 KiB at restore-3a66b2fa/demo/a3b8ef39-6f36-4732-a185-067cff54b1b8/seed-df876307c6d8'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T02:26:57Z"
      message: 'Verified by a test restore in 962ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2027-01-01T02:26:57Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 40
        KiB, stored as 1 KiB at restore-3a66b2fa/demo/a3b8ef39-6f36-4732-a185-067cff54b1b8/seed-df876307c6d8'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1206036897
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: restore-3a66b2fa/demo/a3b8ef39-6f36-4732-a185-067cff54b1b8/seed-df876307c6d8
    phase: Completed
    revision: 2
    snapshotSize: "40992"
    startedAt: "2027-01-01T02:26:51Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "1073"
    verificationTook: 962ms
    verifiedAt: "2027-01-01T02:26:57Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: 178772f7-4997-4332-a8ae-109c79d5aa4d
    creationTimestamp: "2027-01-01T02:29:46Z"
    generation: 1
    name: undelete
    namespace: canceled-3a66b2fa
    resourceVersion: "3550"
    uid: 178772f7-4997-4332-a8ae-109c79d5aa4d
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
    clusterID: f3bab59408c66e67
    completedAt: "2027-01-01T02:30:02Z"
    conditions:
    - lastTransitionTime: "2027-01-01T02:30:02Z"
      message: 'Restored keys: 1 overwritten'
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T02:30:02Z"
      message: 'Restored keys: 1 overwritten'
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Ready
    keyRestore:
      examples:
      - update configmap/held
      overwritten: 1
      source: revision 197 from the live cluster, before the deletion of configmap/held
        in default at 2027-01-01T02:29:45Z
    observedGeneration: 1
    phase: Completed
    startedAt: "2027-01-01T02:29:47Z"
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: 0671468e-6bc6-4652-a90e-ee9781089ba0
    creationTimestamp: "2027-01-01T02:28:06Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: unconfirmed
    namespace: downgrade-3a66b2fa
    resourceVersion: "2579"
    uid: 0671468e-6bc6-4652-a90e-ee9781089ba0
  spec:
    backupRef:
      name: seed
    bumpRevision: 1000000000
    clusterRef:
      name: demo
    completion: Manual
    safetyBackup: Skip
  status:
    availableAt: "2027-01-01T02:28:23Z"
    clusterID: 702faaa1ae8ab44e
    clusterUID: 316633d5-9f04-47ad-8bfe-d07faf5ab7d1
    conditions:
    - lastTransitionTime: "2027-01-01T02:28:24Z"
      message: Restored 1 key at revision 1798770496654429
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T02:28:07Z"
      message: Restored 1 key at revision 1798770496654429
      observedGeneration: 1
      reason: Restored
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T02:28:07Z"
      message: Restored 1 key at revision 1798770496654429
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Reconciling
    digest: 421cdbbd8b68b70ad45bfac849d8a824176014b2cc1baf77c5681c06922853b9
    dropsRemovedUsers: true
    earlierClusterID: d792fc5877af19fb
    earlierRevision: 3
    keys: 1
    members:
    - demo-0
    observedGeneration: 1
    phase: Restored
    raisedTo: 1798770496654429
    revision: 1798770496654429
    startedAt: "2027-01-01T02:28:08Z"
    stoppedAt: "2027-01-01T02:28:10Z"
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: ff697c52-13b4-451a-8d50-e26034762e2b
      etcd.etcd.io/begins-with: 86935a4373
    creationTimestamp: "2027-01-01T02:30:19Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: demo-bootstrap
    namespace: recovered-3a66b2fa
    ownerReferences:
    - apiVersion: etcd.etcd.io/v1alpha1
      kind: EtcdCluster
      name: demo
      uid: 3afdd5d2-7a15-44bb-8ea0-ae3b4868c417
    resourceVersion: "4383"
    uid: ff697c52-13b4-451a-8d50-e26034762e2b
  spec:
    backupRef:
      name: demo-49ba35c494
    bumpRevision: 1000000000
    clusterRef:
      name: demo
    completion: Automatic
    safetyBackup: Skip
  status:
    availableAt: "2027-01-01T02:30:22Z"
    clusterID: c1bf6792e4168bb8
    clusterUID: 3afdd5d2-7a15-44bb-8ea0-ae3b4868c417
    conditions:
    - lastTransitionTime: "2027-01-01T02:30:19Z"
      message: The cluster is available; verifying the restored data
      observedGeneration: 1
      reason: Restoring
      status: "False"
      type: Complete
    - lastTransitionTime: "2027-01-01T02:30:19Z"
      message: The cluster is available; verifying the restored data
      observedGeneration: 1
      reason: Restoring
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T02:30:19Z"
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
    raisedTo: 1798770619893944
    revision: 1798770619893944
    startedAt: "2027-01-01T02:30:19Z"
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: be0e22b3-c9ff-4d1d-b145-f0b6c5b5f0c0
    creationTimestamp: "2027-01-01T02:25:29Z"
    generation: 1
    name: keys
    namespace: release-3a66b2fa
    resourceVersion: "1010"
    uid: be0e22b3-c9ff-4d1d-b145-f0b6c5b5f0c0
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
    clusterID: 5f96404874e1e8c1
    completedAt: "2027-01-01T02:25:30Z"
    conditions:
    - lastTransitionTime: "2027-01-01T02:25:30Z"
      message: 'Restored keys: 1 created, 1 overwritten, 1 deleted'
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T02:25:30Z"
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
      source: revision 4 from the backup nightly-37c1d4a254a0 of 2027-01-01T02:25:25Z
    observedGeneration: 1
    phase: Completed
    startedAt: "2027-01-01T02:25:29Z"
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: 522faf27-544a-42da-935a-e20d37458733
    creationTimestamp: "2027-01-01T02:26:58Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: unconfirmed
    namespace: restore-3a66b2fa
    resourceVersion: "2235"
    uid: 522faf27-544a-42da-935a-e20d37458733
  spec:
    backupRef:
      name: seed
    bumpRevision: 1000000000
    clusterRef:
      name: demo
    completion: Manual
    safetyBackup: Skip
  status:
    availableAt: "2027-01-01T02:27:45Z"
    clusterID: 37b8a743926af36b
    clusterUID: a3b8ef39-6f36-4732-a185-067cff54b1b8
    conditions:
    - lastTransitionTime: "2027-01-01T02:27:48Z"
      message: 'Restored 1 key at revision 1798770449249676; the previous data is
        kept: run kubectl etcd restore confirm or rollback'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T02:26:58Z"
      message: 'Restored 1 key at revision 1798770449249676; the previous data is
        kept: run kubectl etcd restore confirm or rollback'
      observedGeneration: 1
      reason: Restored
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T02:26:58Z"
      message: 'Restored 1 key at revision 1798770449249676; the previous data is
        kept: run kubectl etcd restore confirm or rollback'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Reconciling
    digest: 421cdbbd8b68b70ad45bfac849d8a824176014b2cc1baf77c5681c06922853b9
    dropsRemovedUsers: true
    earlierClusterID: 504745b0d5d14b1a
    earlierRevision: 3
    keys: 1
    members:
    - demo-0
    - demo-1
    - demo-2
    observedGeneration: 1
    phase: Restored
    raisedTo: 1798770449249676
    revision: 1798770449249676
    startedAt: "2027-01-01T02:27:00Z"
    stoppedAt: "2027-01-01T02:27:09Z"
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: 27fe217a-97e2-4100-b0fc-fcec6718c61b
    creationTimestamp: "2027-01-01T02:28:45Z"
    generation: 1
    name: undelete
    namespace: undelete-3a66b2fa
    resourceVersion: "2787"
    uid: 27fe217a-97e2-4100-b0fc-fcec6718c61b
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
    clusterID: 425b6f3553f4d06a
    completedAt: "2027-01-01T02:28:54Z"
    conditions:
    - lastTransitionTime: "2027-01-01T02:28:54Z"
      message: 'Restored keys: 3 created'
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-01T02:28:54Z"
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
      source: revision 203 from the live cluster, before the deletion of namespace/shop
        at 2027-01-01T02:28:44Z
    observedGeneration: 1
    phase: Completed
    startedAt: "2027-01-01T02:28:45Z"
kind: List
