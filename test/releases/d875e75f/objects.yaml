apiVersion: v1
items:
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2026-12-31T09:47:28Z"
    generation: 1
    name: demo
    namespace: canceled-d875e75f
    resourceVersion: "3256"
    uid: 2fa57738-594c-45ff-a633-1fbf16635c69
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
      clusterID: 24e8ee38da3d67b7
      completeUntil: "2026-12-31T09:47:34Z"
      observedAt: "2026-12-31T09:47:34Z"
      revision: 51
    bootstrapMembers:
    - demo-0
    clusterID: 24e8ee38da3d67b7
    conditions:
    - lastTransitionTime: "2026-12-31T09:47:29Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-31T09:47:29Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2026-12-31T09:47:28Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2026-12-31T09:47:28Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-31T09:47:29Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T09:47:29Z"
      message: Archiving all changes every 1s
      observedGeneration: 1
      reason: ArchiverFollows
      status: "True"
      type: Archived
    dbSize: 64Ki
    endpoints:
    - http://demo-client.canceled-d875e75f.svc.cluster.local:2379
    - http://demo-0.canceled-d875e75f.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      sizes:
      - at: "2026-12-31T09:47:28Z"
        dbSize: 64Ki
      - at: "2026-12-31T09:47:28Z"
        dbSize: 64Ki
    measuredAt: "2026-12-31T09:47:29Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-31T09:47:28Z"
      id: 162bc1e66de88362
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
    creationTimestamp: "2026-12-31T09:45:06Z"
    generation: 1
    name: demo
    namespace: ceo
    resourceVersion: "467"
    uid: 1e9fea0b-01b0-4177-9cc3-38f69e9d7dee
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
      clusterID: e8c373d47978d5ba
      completeUntil: "2026-12-31T09:45:12Z"
      observedAt: "2026-12-31T09:45:13Z"
      revision: 9
    bootstrapMembers:
    - demo-0
    clusterID: e8c373d47978d5ba
    conditions:
    - lastTransitionTime: "2026-12-31T09:45:07Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-31T09:45:08Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2026-12-31T09:45:06Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2026-12-31T09:45:07Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-31T09:45:08Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T09:45:07Z"
      message: The secondary store has all backups and archived changes
      observedGeneration: 1
      reason: CopyUpToDate
      status: "True"
      type: Copied
    - lastTransitionTime: "2026-12-31T09:45:08Z"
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
      - at: "2026-12-31T09:45:07Z"
        dbSize: 64Ki
      - at: "2026-12-31T09:45:07Z"
        dbSize: 64Ki
    measuredAt: "2026-12-31T09:45:08Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-31T09:45:07Z"
      id: c2c161cfd15498a1
      name: demo-0
      revision: 1
      role: leader
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 1
    phase: Running
    ready: 1/1
    readyMembers: 1
    secondary:
      completeUntil: "2026-12-31T09:45:07Z"
      storesHash: 32a18e2a03
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2026-12-31T09:45:12Z"
    generation: 1
    name: encrypted
    namespace: ceo
    resourceVersion: "531"
    uid: dfe12f23-e086-4fc5-b7f8-b40d8cf2ddab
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
        - age1ljkzca4ttzzle8caf9yhj82f4gs8d0f9wt25y4fv0qg06gly2axqxk0d0j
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
    clusterID: 8be43f236a31a8fd
    conditions:
    - lastTransitionTime: "2026-12-31T09:45:13Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-31T09:45:14Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2026-12-31T09:45:13Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2026-12-31T09:45:13Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-31T09:45:14Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T09:45:13Z"
      message: The secondary store has all backups and archived changes
      observedGeneration: 1
      reason: CopyUpToDate
      status: "True"
      type: Copied
    - lastTransitionTime: "2026-12-31T09:45:14Z"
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
      - at: "2026-12-31T09:45:13Z"
        dbSize: 64Ki
      - at: "2026-12-31T09:45:13Z"
        dbSize: 64Ki
    measuredAt: "2026-12-31T09:45:14Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-31T09:45:13Z"
      id: fb06a824c855873b
      name: encrypted-0
      revision: 1
      role: leader
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 1
    phase: Running
    ready: 1/1
    readyMembers: 1
    secondary:
      completeUntil: "2026-12-31T09:45:14Z"
      storesHash: 32a18e2a03
    selector: etcd.etcd.io/cluster=encrypted
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      etcd.etcd.io/restore-rests-on: '{"restore":"unconfirmed","size":1,"version":"3.5.37","storage":{"medium":"Disk","size":"1Gi"},"tls":{"client":{"mode":"Disabled"},"peer":{"mode":"Disabled"},"certificates":{"duration":"2160h0m1s","authorityDuration":"87600h0m0s","overlap":"1h0m0s"}},"auth":{"mode":"Disabled"}}'
      etcd.etcd.io/restored-cluster-id: deb8fedb561c56e2
      etcd.etcd.io/restored-revision: "1798710391742445"
    creationTimestamp: "2026-12-31T09:46:27Z"
    generation: 2
    name: demo
    namespace: downgrade-d875e75f
    resourceVersion: "2356"
    uid: 8ffab3f3-d8e9-455d-863f-3b9dcf9d57a0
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
    clusterID: deb8fedb561c56e2
    conditions:
    - lastTransitionTime: "2026-12-31T09:46:34Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 2
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-31T09:46:33Z"
      message: An update of 1 of 1 members is pending until EtcdRestore unconfirmed
        is confirmed or rolled back
      observedGeneration: 2
      reason: RestoreInFlight
      status: "True"
      type: Progressing
    - lastTransitionTime: "2026-12-31T09:46:27Z"
      message: No problems
      observedGeneration: 2
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2026-12-31T09:46:27Z"
      message: All databases are below 80% of their quota
      observedGeneration: 2
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-31T09:46:28Z"
      message: An update of 1 of 1 members is pending until EtcdRestore unconfirmed
        is confirmed or rolled back
      observedGeneration: 2
      reason: RestoreInFlight
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T09:46:28Z"
      message: An update of 1 of 1 members is pending until EtcdRestore unconfirmed
        is confirmed or rolled back
      observedGeneration: 2
      reason: RestoreInFlight
      status: "True"
      type: Reconciling
    dbSize: 64Ki
    endpoints:
    - http://demo-client.downgrade-d875e75f.svc.cluster.local:2379
    - http://demo-0.downgrade-d875e75f.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1798710391742445
      nextRevisionAt: "2026-12-31T09:46:33Z"
      sizes:
      - at: "2026-12-31T09:46:33Z"
        dbSize: 64Ki
      - at: "2026-12-31T09:46:33Z"
        dbSize: 64Ki
    measuredAt: "2026-12-31T09:46:34Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-31T09:46:33Z"
      id: 8a2622cde2fc18e4
      name: demo-0
      revision: 1798710391742445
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
    creationTimestamp: "2026-12-31T09:47:01Z"
    generation: 1
    name: demo
    namespace: excluded-d875e75f
    resourceVersion: "3068"
    uid: 04b946ca-eab4-481b-951d-4832ffa62283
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
    clusterID: 3b55c7208d9a7173
    conditions:
    - lastTransitionTime: "2026-12-31T09:47:04Z"
      message: 2 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-31T09:47:25Z"
      message: Restarting member demo-2 to move its clients to members with faster
        disks
      observedGeneration: 1
      reason: MovingClients
      status: "True"
      type: Progressing
    - lastTransitionTime: "2026-12-31T09:47:24Z"
      message: 'the disk of member demo-2 is slow: a write takes 416ms, and 104µs
        on the other members, so it is out of the client Service; check what else
        uses the disk, or choose a faster spec.storage.storageClassName'
      observedGeneration: 1
      reason: SlowDisk
      status: "True"
      type: Degraded
    - lastTransitionTime: "2026-12-31T09:47:03Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-31T09:47:03Z"
      message: No node or zone has a majority of the members
      observedGeneration: 1
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2026-12-31T09:47:25Z"
      message: Restarting member demo-2 to move its clients to members with faster
        disks
      observedGeneration: 1
      reason: MovingClients
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T09:47:25Z"
      message: Restarting member demo-2 to move its clients to members with faster
        disks
      observedGeneration: 1
      reason: MovingClients
      status: "True"
      type: Reconciling
    dbSize: 64Ki
    endpoints:
    - http://demo-client.excluded-d875e75f.svc.cluster.local:2379
    - http://demo-0.excluded-d875e75f.svc.cluster.local:2379
    - http://demo-1.excluded-d875e75f.svc.cluster.local:2379
    - http://demo-2.excluded-d875e75f.svc.cluster.local:2379
    incidents:
    - class: disk
      members:
      - demo-2
      message: 'the disk of member demo-2 is slow: a write takes 416ms, and 104µs
        on the other members; check what else uses the disk, or choose a faster spec.storage.storageClassName'
      number: 1
      reason: SlowDisk
      severity: warning
      startedAt: "2026-12-31T09:47:24Z"
      times: 1
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 45
      nextRevisionAt: "2026-12-31T09:47:09Z"
      sizes:
      - at: "2026-12-31T09:47:03Z"
        dbSize: 64Ki
      - at: "2026-12-31T09:47:03Z"
        dbSize: 64Ki
    measuredAt: "2026-12-31T09:47:25Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-31T09:47:03Z"
      id: 3abcd56da3c7f7e8
      name: demo-0
      revision: 146
      role: leader
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-31T09:47:03Z"
      id: 454c1e17c298bdcd
      name: demo-1
      revision: 146
      role: voter
      version: 3.6.18
    - healthy: false
      healthySince: "2026-12-31T09:47:25Z"
      id: d3a038516ff19d56
      message: 'the disk of member demo-2 is slow: a write takes 416ms, and 104µs
        on the other members, so it is out of the client Service; check what else
        uses the disk, or choose a faster spec.storage.storageClassName'
      name: demo-2
      reason: SlowDisk
      role: voter
      slowPodUID: 3de7d7b3-06f4-418a-b0af-ec42e04b0d74
      version: 3.6.18
    nextOrdinal: 3
    observedGeneration: 1
    phase: Degraded
    ready: 2/3
    readyMembers: 2
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      argocd.argoproj.io/sync-options: Prune=false,Delete=false
      helm.sh/resource-policy: keep
      meta.helm.sh/release-name: shop
      meta.helm.sh/release-namespace: helm-d875e75f
    creationTimestamp: "2026-12-31T09:47:59Z"
    generation: 3
    labels:
      app.kubernetes.io/instance: shop
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: etcd
    name: demo
    namespace: helm-d875e75f
    resourceVersion: "3615"
    uid: 25ee72e8-948b-4e26-90f5-9a7572618898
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
    - clusterIP: 10.111.179.150
      name: shop-etcd
    bootstrapMembers:
    - demo-0
    clusterID: 36453bea4ad39f21
    conditions:
    - lastTransitionTime: "2026-12-31T09:48:00Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 3
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-31T09:48:01Z"
      message: All members are up to date
      observedGeneration: 3
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2026-12-31T09:47:59Z"
      message: No problems
      observedGeneration: 3
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2026-12-31T09:48:00Z"
      message: All databases are below 80% of their quota
      observedGeneration: 3
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-31T09:48:01Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 3
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    endpoints:
    - http://demo-client.helm-d875e75f.svc.cluster.local:2379
    - http://demo-0.helm-d875e75f.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 2
      nextRevisionAt: "2026-12-31T09:48:02Z"
      sizes:
      - at: "2026-12-31T09:48:00Z"
        dbSize: 64Ki
      - at: "2026-12-31T09:48:00Z"
        dbSize: 64Ki
    measuredAt: "2026-12-31T09:48:03Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-31T09:48:00Z"
      id: dd8d9a7791a79a6a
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
    creationTimestamp: "2026-12-31T09:46:52Z"
    generation: 2
    name: demo
    namespace: hibernated-d875e75f
    resourceVersion: "2818"
    uid: cacfdfe1-ffef-4884-8d89-afdd97306864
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
    clusterID: 6f54ba7dfb9495d7
    conditions:
    - lastTransitionTime: "2026-12-31T09:46:59Z"
      message: 'Hibernated: spec.size is 0'
      observedGeneration: 2
      reason: Hibernated
      status: "False"
      type: Available
    - lastTransitionTime: "2026-12-31T09:46:59Z"
      message: 'Hibernated: spec.size is 0'
      observedGeneration: 2
      reason: Hibernated
      status: "False"
      type: Progressing
    - lastTransitionTime: "2026-12-31T09:46:52Z"
      message: No problems
      observedGeneration: 2
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2026-12-31T09:46:52Z"
      message: 'client: valid until 2036-12-28T09:46:52Z (Secret demo-server-tls);
        peer: valid until 2036-12-28T09:46:52Z (Secret demo-peer-tls)'
      observedGeneration: 2
      reason: Valid
      status: "True"
      type: CertificatesValid
    - lastTransitionTime: "2026-12-31T09:46:53Z"
      message: All databases are below 80% of their quota
      observedGeneration: 2
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-31T09:46:59Z"
      message: Took EtcdBackup demo-h1798710414 before hibernation
      observedGeneration: 2
      reason: FinalBackupStored
      status: "True"
      type: BackedUpForHibernation
    - lastTransitionTime: "2026-12-31T09:46:59Z"
      message: 'Hibernated: spec.size is 0'
      observedGeneration: 2
      reason: Hibernated
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T09:46:54Z"
      message: EtcdBackup demo-261231-0946 is in the store
      observedGeneration: 2
      reason: BackupStored
      status: "True"
      type: BackedUp
    endpoints:
    - https://demo-client.hibernated-d875e75f.svc.cluster.local:2379
    - https://demo-0.hibernated-d875e75f.svc.cluster.local:2379
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 2
      nextRevisionAt: "2026-12-31T09:46:54Z"
      sizes:
      - at: "2026-12-31T09:46:53Z"
        dbSize: 64Ki
      - at: "2026-12-31T09:46:53Z"
        dbSize: 64Ki
    measuredAt: "2026-12-31T09:46:59Z"
    memberCount: 1
    members:
    - healthy: false
      healthySince: "2026-12-31T09:46:59Z"
      id: d7f9a6be36f8dc27
      message: the pod of member demo-0 is terminating
      name: demo-0
      role: voter
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 2
    phase: Hibernated
    ready: 0/0
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2026-12-31T09:45:29Z"
    generation: 1
    name: demo
    namespace: migrated-d875e75f
    resourceVersion: "1251"
    uid: 6eebc6f3-f376-4663-ac4e-d49bec9c7072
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
        - http://old-0.old.migrated-d875e75f.svc.cluster.local:2379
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
    - clusterIP: 10.101.182.49
      name: old-client
    clusterID: e4aaed71c8839cfd
    conditions:
    - lastTransitionTime: "2026-12-31T09:45:30Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-31T09:45:57Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2026-12-31T09:45:29Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2026-12-31T09:45:56Z"
      message: Replaced all members of the source
      observedGeneration: 1
      reason: Migrated
      status: "True"
      type: Migrated
    - lastTransitionTime: "2026-12-31T09:45:30Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-31T09:45:54Z"
      message: No node or zone has a majority of the members
      observedGeneration: 1
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2026-12-31T09:45:57Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    endpoints:
    - http://demo-client.migrated-d875e75f.svc.cluster.local:2379
    - http://demo-0.migrated-d875e75f.svc.cluster.local:2379
    - http://demo-1.migrated-d875e75f.svc.cluster.local:2379
    - http://demo-2.migrated-d875e75f.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      nextRevision: 2
      nextRevisionAt: "2026-12-31T09:45:29Z"
      sizes:
      - at: "2026-12-31T09:45:30Z"
        dbSize: 64Ki
      - at: "2026-12-31T09:45:30Z"
        dbSize: 64Ki
    measuredAt: "2026-12-31T09:45:57Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-31T09:45:30Z"
      id: e530f32fd79e55ff
      name: demo-0
      revision: 2
      role: leader
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-31T09:45:36Z"
      id: db68d8b78f13a36b
      name: demo-1
      revision: 2
      role: voter
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-31T09:45:41Z"
      id: 3f26d4803da63d29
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
    creationTimestamp: "2026-12-31T09:45:19Z"
    generation: 1
    name: demo
    namespace: release-d875e75f
    resourceVersion: "826"
    uid: bc86b79e-322c-4667-8e0a-f30bebd18ac8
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
      hash: 6bede439a5c02769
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
    clusterID: decb774eac553a8c
    conditions:
    - lastTransitionTime: "2026-12-31T09:45:20Z"
      message: The secondary store has all backups and archived changes
      observedGeneration: 1
      reason: CopyUpToDate
      status: "True"
      type: Copied
    - lastTransitionTime: "2026-12-31T09:45:23Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-31T09:45:24Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2026-12-31T09:45:20Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2026-12-31T09:45:20Z"
      message: 'client: valid until 2036-12-28T09:45:20Z (Secret demo-server-tls);
        peer: valid until 2036-12-28T09:45:20Z (Secret demo-peer-tls)'
      observedGeneration: 1
      reason: Valid
      status: "True"
      type: CertificatesValid
    - lastTransitionTime: "2026-12-31T09:45:24Z"
      message: 'Authentication is enabled: users (2) and roles (2) match the spec'
      observedGeneration: 1
      reason: AuthEnabled
      status: "True"
      type: AuthReady
    - lastTransitionTime: "2026-12-31T09:45:23Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-31T09:45:23Z"
      message: No node or zone has a majority of the members
      observedGeneration: 1
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2026-12-31T09:45:24Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T09:45:23Z"
      message: Archiving all changes every 1s
      observedGeneration: 1
      reason: ArchiverFollows
      status: "True"
      type: Archived
    - lastTransitionTime: "2026-12-31T09:45:24Z"
      message: EtcdBackup demo-261231-0945 is in the store
      observedGeneration: 1
      reason: BackupStored
      status: "True"
      type: BackedUp
    dbSize: 64Ki
    endpoints:
    - https://demo-client.release-d875e75f.svc.cluster.local:2379
    - https://demo-0.release-d875e75f.svc.cluster.local:2379
    - https://demo-1.release-d875e75f.svc.cluster.local:2379
    - https://demo-2.release-d875e75f.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      sizes:
      - at: "2026-12-31T09:45:23Z"
        dbSize: 64Ki
      - at: "2026-12-31T09:45:23Z"
        dbSize: 64Ki
    measuredAt: "2026-12-31T09:45:24Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-31T09:45:23Z"
      id: d32b0dc6a0a294ff
      name: demo-0
      revision: 1
      role: leader
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-31T09:45:23Z"
      id: ac0d1e9e3f716ae7
      name: demo-1
      revision: 1
      role: voter
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-31T09:45:23Z"
      id: 1feeca70d7cb7aa0
      name: demo-2
      revision: 1
      role: voter
      version: 3.6.18
    nextOrdinal: 3
    observedGeneration: 1
    phase: Running
    ready: 3/3
    readyMembers: 3
    secondary:
      completeUntil: "2026-12-31T09:45:23Z"
      storesHash: 32a18e2a03
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      etcd.etcd.io/restore-rests-on: '{"restore":"unconfirmed","size":3,"version":"3.6.18","storage":{"medium":"Disk","size":"1Gi"},"tls":{"client":{"mode":"Required"},"peer":{"mode":"Required"},"certificates":{"duration":"87600h0m0s","authorityDuration":"438000h0m0s","overlap":"1h0m0s"}},"auth":{"mode":"Disabled"}}'
      etcd.etcd.io/restored-cluster-id: 3fd0c550a48e000
      etcd.etcd.io/restored-revision: "1798710379333300"
    creationTimestamp: "2026-12-31T09:46:04Z"
    generation: 2
    name: demo
    namespace: restore-d875e75f
    resourceVersion: "2045"
    uid: 049c00ab-3ae5-41c9-b21c-399908154664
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
    clusterID: 3fd0c550a48e000
    conditions:
    - lastTransitionTime: "2026-12-31T09:46:24Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 2
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-31T09:46:24Z"
      message: 'spec.size cannot be changed from 3 to 1: EtcdRestore unconfirmed of
        EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm
        unconfirmed, or rollback'
      observedGeneration: 2
      reason: RestoreInFlight
      status: "False"
      type: Progressing
    - lastTransitionTime: "2026-12-31T09:46:25Z"
      message: 'spec.size cannot be changed from 3 to 1: EtcdRestore unconfirmed of
        EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm
        unconfirmed, or rollback'
      observedGeneration: 2
      reason: RestoreInFlight
      status: "True"
      type: Degraded
    - lastTransitionTime: "2026-12-31T09:46:04Z"
      message: 'client: valid until 2036-12-28T09:46:04Z (Secret demo-server-tls);
        peer: valid until 2036-12-28T09:46:04Z (Secret demo-peer-tls)'
      observedGeneration: 2
      reason: Valid
      status: "True"
      type: CertificatesValid
    - lastTransitionTime: "2026-12-31T09:46:07Z"
      message: All databases are below 80% of their quota
      observedGeneration: 2
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-31T09:46:24Z"
      message: No node or zone has a majority of the members
      observedGeneration: 2
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2026-12-31T09:46:25Z"
      message: 'spec.size cannot be changed from 3 to 1: EtcdRestore unconfirmed of
        EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm
        unconfirmed, or rollback'
      observedGeneration: 2
      reason: RestoreInFlight
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T09:46:25Z"
      message: 'spec.size cannot be changed from 3 to 1: EtcdRestore unconfirmed of
        EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm
        unconfirmed, or rollback'
      observedGeneration: 2
      reason: RestoreInFlight
      status: "True"
      type: Reconciling
    dbSize: 64Ki
    endpoints:
    - https://demo-client.restore-d875e75f.svc.cluster.local:2379
    - https://demo-0.restore-d875e75f.svc.cluster.local:2379
    - https://demo-1.restore-d875e75f.svc.cluster.local:2379
    - https://demo-2.restore-d875e75f.svc.cluster.local:2379
    incidents:
    - class: configuration
      message: 'spec.size cannot be changed from 3 to 1: EtcdRestore unconfirmed of
        EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm
        unconfirmed, or rollback'
      number: 1
      reason: RestoreInFlight
      severity: warning
      startedAt: "2026-12-31T09:46:25Z"
      times: 1
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1798710379333300
      nextRevisionAt: "2026-12-31T09:46:24Z"
      sizes:
      - at: "2026-12-31T09:46:23Z"
        dbSize: 64Ki
      - at: "2026-12-31T09:46:23Z"
        dbSize: 64Ki
    measuredAt: "2026-12-31T09:46:25Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-31T09:46:24Z"
      id: df3ad16e1803742b
      name: demo-0
      revision: 1798710379333300
      role: leader
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-31T09:46:23Z"
      id: 584e1d200ed290cf
      name: demo-1
      revision: 1798710379333300
      role: voter
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-31T09:46:24Z"
      id: a64567601505087e
      name: demo-2
      revision: 1798710379333300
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
    creationTimestamp: "2026-12-31T09:45:59Z"
    generation: 2
    name: demo
    namespace: rollout-d875e75f
    resourceVersion: "1467"
    uid: be551f84-e041-4a9e-9f25-430bc25ee5dc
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
    clusterID: e3a408b42bcf45ea
    conditions:
    - lastTransitionTime: "2026-12-31T09:46:02Z"
      message: 3 of 3 voters are healthy
      observedGeneration: 2
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-31T09:46:03Z"
      message: 'An update of 3 of 3 members is pending until the maintenance window
        opens at 2027-01-01T03:00:00Z. To start it now, run: kubectl etcd start-maintenance
        demo'
      observedGeneration: 2
      reason: WaitingForWindow
      status: "True"
      type: Progressing
    - lastTransitionTime: "2026-12-31T09:45:59Z"
      message: No problems
      observedGeneration: 2
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2026-12-31T09:45:59Z"
      message: 'client: valid until 2036-12-28T09:45:59Z (Secret demo-server-tls);
        peer: valid until 2036-12-28T09:45:59Z (Secret demo-peer-tls)'
      observedGeneration: 2
      reason: Valid
      status: "True"
      type: CertificatesValid
    - lastTransitionTime: "2026-12-31T09:46:02Z"
      message: All databases are below 80% of their quota
      observedGeneration: 2
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-31T09:46:02Z"
      message: No node or zone has a majority of the members
      observedGeneration: 2
      reason: WellSpread
      status: "True"
      type: MembersSpread
    - lastTransitionTime: "2026-12-31T09:46:03Z"
      message: 'An update of 3 of 3 members is pending until the maintenance window
        opens at 2027-01-01T03:00:00Z. To start it now, run: kubectl etcd start-maintenance
        demo'
      observedGeneration: 2
      reason: WaitingForWindow
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T09:46:03Z"
      message: 'An update of 3 of 3 members is pending until the maintenance window
        opens at 2027-01-01T03:00:00Z. To start it now, run: kubectl etcd start-maintenance
        demo'
      observedGeneration: 2
      reason: WaitingForWindow
      status: "True"
      type: Reconciling
    dbSize: 64Ki
    endpoints:
    - https://demo-client.rollout-d875e75f.svc.cluster.local:2379
    - https://demo-0.rollout-d875e75f.svc.cluster.local:2379
    - https://demo-1.rollout-d875e75f.svc.cluster.local:2379
    - https://demo-2.rollout-d875e75f.svc.cluster.local:2379
    leader: demo-1
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 2
      nextRevisionAt: "2026-12-31T09:46:03Z"
      sizes:
      - at: "2026-12-31T09:46:02Z"
        dbSize: 64Ki
      - at: "2026-12-31T09:46:02Z"
        dbSize: 64Ki
    measuredAt: "2026-12-31T09:46:03Z"
    memberCount: 3
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-31T09:46:02Z"
      id: edb93cacd1543349
      name: demo-0
      revision: 2
      role: voter
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-31T09:46:02Z"
      id: 8cb1e20d74154603
      name: demo-1
      revision: 2
      role: leader
      version: 3.6.18
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-31T09:46:02Z"
      id: a8a050b0242a9970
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
      since: "2026-12-31T09:46:03Z"
      windowOpensAt: "2027-01-01T03:00:00Z"
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    creationTimestamp: "2026-12-31T09:46:36Z"
    generation: 1
    name: demo
    namespace: undelete-d875e75f
    resourceVersion: "2542"
    uid: 1b4a7710-9bac-4d30-bde4-46cc3394221a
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
      clusterID: 58dfd7d7e2e1e48f
      completeUntil: "2026-12-31T09:46:42Z"
      observedAt: "2026-12-31T09:46:42Z"
      revision: 204
    bootstrapMembers:
    - demo-0
    clusterID: 58dfd7d7e2e1e48f
    conditions:
    - lastTransitionTime: "2026-12-31T09:46:36Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-31T09:46:37Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2026-12-31T09:46:36Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2026-12-31T09:46:36Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2026-12-31T09:46:37Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T09:46:37Z"
      message: Archiving all changes every 1s
      observedGeneration: 1
      reason: ArchiverFollows
      status: "True"
      type: Archived
    dbSize: 64Ki
    endpoints:
    - http://demo-client.undelete-d875e75f.svc.cluster.local:2379
    - http://demo-0.undelete-d875e75f.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      sizes:
      - at: "2026-12-31T09:46:36Z"
        dbSize: 64Ki
      - at: "2026-12-31T09:46:36Z"
        dbSize: 64Ki
    measuredAt: "2026-12-31T09:46:37Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2026-12-31T09:46:36Z"
      id: dcfb1868f64f72ee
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
    creationTimestamp: "2026-12-31T09:46:28Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: seed
    namespace: downgrade-d875e75f
    resourceVersion: "2229"
    uid: da54f6b7-bdae-4a54-8c21-70a52791a641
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
    clusterID: 9e3a011387b55b3a
    completedAt: "2026-12-31T09:46:28Z"
    conditions:
    - lastTransitionTime: "2026-12-31T09:46:28Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 873 B at downgrade-d875e75f/demo/8ffab3f3-d8e9-455d-863f-3b9dcf9d57a0/seed-da54f6b7bdae'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-31T09:46:29Z"
      message: 'Verified by a test restore in 291ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2026-12-31T09:46:29Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 873 B at downgrade-d875e75f/demo/8ffab3f3-d8e9-455d-863f-3b9dcf9d57a0/seed-da54f6b7bdae'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1206036897
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: downgrade-d875e75f/demo/8ffab3f3-d8e9-455d-863f-3b9dcf9d57a0/seed-da54f6b7bdae
    phase: Completed
    revision: 2
    snapshotSize: "36896"
    startedAt: "2026-12-31T09:46:28Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "873"
    verificationTook: 291ms
    verifiedAt: "2026-12-31T09:46:29Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    annotations:
      etcd.etcd.io/scheduled-at: "2026-12-31T09:46:53Z"
    creationTimestamp: "2026-12-31T09:46:53Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    labels:
      etcd.etcd.io/scheduled-for: demo
    name: demo-261231-0946
    namespace: hibernated-d875e75f
    resourceVersion: "2771"
    uid: 21386a69-7870-47b5-93bb-94e0943a2d39
  spec:
    clusterRef:
      name: demo
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 6f54ba7dfb9495d7
    completedAt: "2026-12-31T09:46:54Z"
    conditions:
    - lastTransitionTime: "2026-12-31T09:46:54Z"
      message: 'Backed up 0 keys at revision 1 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 817 B at hibernated-d875e75f/demo/cacfdfe1-ffef-4884-8d89-afdd97306864/demo-261231-0946-21386a697870'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-31T09:46:55Z"
      message: 'Verified by a test restore in 524ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2026-12-31T09:46:55Z"
      message: 'Backed up 0 keys at revision 1 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 817 B at hibernated-d875e75f/demo/cacfdfe1-ffef-4884-8d89-afdd97306864/demo-261231-0946-21386a697870'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1084519789
    member: demo-0
    observedGeneration: 1
    path: hibernated-d875e75f/demo/cacfdfe1-ffef-4884-8d89-afdd97306864/demo-261231-0946-21386a697870
    phase: Completed
    revision: 1
    snapshotSize: "36896"
    startedAt: "2026-12-31T09:46:54Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "817"
    verificationTook: 524ms
    verifiedAt: "2026-12-31T09:46:55Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    annotations:
      etcd.etcd.io/scheduled-at: "2026-12-31T09:46:54Z"
    creationTimestamp: "2026-12-31T09:46:54Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    labels:
      etcd.etcd.io/scheduled-for: demo
    name: demo-h1798710414
    namespace: hibernated-d875e75f
    resourceVersion: "2794"
    uid: ba85c734-6a0f-4154-b7df-adfb69269039
  spec:
    clusterRef:
      name: demo
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 6f54ba7dfb9495d7
    completedAt: "2026-12-31T09:46:55Z"
    conditions:
    - lastTransitionTime: "2026-12-31T09:46:55Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 856 B at hibernated-d875e75f/demo/cacfdfe1-ffef-4884-8d89-afdd97306864/demo-h1798710414-ba85c7346a0f'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-31T09:46:56Z"
      message: 'Verified by a test restore in 480ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2026-12-31T09:46:56Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 856 B at hibernated-d875e75f/demo/cacfdfe1-ffef-4884-8d89-afdd97306864/demo-h1798710414-ba85c7346a0f'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 3636635722
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: hibernated-d875e75f/demo/cacfdfe1-ffef-4884-8d89-afdd97306864/demo-h1798710414-ba85c7346a0f
    phase: Completed
    revision: 2
    snapshotSize: "36896"
    startedAt: "2026-12-31T09:46:54Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "856"
    verificationTook: 480ms
    verifiedAt: "2026-12-31T09:46:55Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    annotations:
      etcd.etcd.io/scheduled-at: "2026-12-31T09:45:23Z"
    creationTimestamp: "2026-12-31T09:45:23Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    labels:
      etcd.etcd.io/scheduled-for: demo
    name: demo-261231-0945
    namespace: release-d875e75f
    resourceVersion: "875"
    uid: af181985-024c-4dfb-9c8d-fbbb9f45775c
  spec:
    clusterRef:
      name: demo
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: decb774eac553a8c
    completedAt: "2026-12-31T09:45:24Z"
    conditions:
    - lastTransitionTime: "2026-12-31T09:45:24Z"
      message: 'Backed up 0 keys at revision 1 from member demo-1 (etcd 3.6.18): 40
        KiB, stored as 1.3 KiB at release-d875e75f/demo/bc86b79e-322c-4667-8e0a-f30bebd18ac8/demo-261231-0945-af181985024c'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-31T09:45:25Z"
      message: 'Verified by a test restore in 514ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2026-12-31T09:45:25Z"
      message: 'Backed up 0 keys at revision 1 from member demo-1 (etcd 3.6.18): 40
        KiB, stored as 1.3 KiB at release-d875e75f/demo/bc86b79e-322c-4667-8e0a-f30bebd18ac8/demo-261231-0945-af181985024c'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1084519789
    member: demo-1
    observedGeneration: 1
    path: release-d875e75f/demo/bc86b79e-322c-4667-8e0a-f30bebd18ac8/demo-261231-0945-af181985024c
    phase: Completed
    revision: 1
    snapshotSize: "40992"
    startedAt: "2026-12-31T09:45:23Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "1322"
    verificationTook: 514ms
    verifiedAt: "2026-12-31T09:45:25Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2026-12-31T09:45:24Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: nightly
    namespace: release-d875e75f
    resourceVersion: "885"
    uid: fdac9a72-25af-46e0-91fe-081a3814a3e0
  spec:
    clusterRef:
      name: demo
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: decb774eac553a8c
    completedAt: "2026-12-31T09:45:24Z"
    conditions:
    - lastTransitionTime: "2026-12-31T09:45:24Z"
      message: 'Backed up 3 keys at revision 4 from member demo-1 (etcd 3.6.18): 40
        KiB, stored as 1.4 KiB at release-d875e75f/demo/bc86b79e-322c-4667-8e0a-f30bebd18ac8/nightly-fdac9a7225af'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-31T09:45:25Z"
      message: 'Verified by a test restore in 220ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2026-12-31T09:45:25Z"
      message: 'Backed up 3 keys at revision 4 from member demo-1 (etcd 3.6.18): 40
        KiB, stored as 1.4 KiB at release-d875e75f/demo/bc86b79e-322c-4667-8e0a-f30bebd18ac8/nightly-fdac9a7225af'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 3438117773
    keys: 3
    member: demo-1
    observedGeneration: 1
    path: release-d875e75f/demo/bc86b79e-322c-4667-8e0a-f30bebd18ac8/nightly-fdac9a7225af
    phase: Completed
    revision: 4
    snapshotSize: "40992"
    startedAt: "2026-12-31T09:45:24Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "1407"
    verificationTook: 220ms
    verifiedAt: "2026-12-31T09:45:25Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2026-12-31T09:46:08Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: seed
    namespace: restore-d875e75f
    resourceVersion: "1727"
    uid: 627c6389-959c-4728-bb95-588e4d72ec92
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
    clusterID: ebc3a5b7584ad1c9
    completedAt: "2026-12-31T09:46:08Z"
    conditions:
    - lastTransitionTime: "2026-12-31T09:46:08Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 32
        KiB, stored as 929 B at restore-d875e75f/demo/049c00ab-3ae5-41c9-b21c-399908154664/seed-627c6389959c'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-31T09:46:10Z"
      message: 'Verified by a test restore in 531ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2026-12-31T09:46:10Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 32
        KiB, stored as 929 B at restore-d875e75f/demo/049c00ab-3ae5-41c9-b21c-399908154664/seed-627c6389959c'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1206036897
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: restore-d875e75f/demo/049c00ab-3ae5-41c9-b21c-399908154664/seed-627c6389959c
    phase: Completed
    revision: 2
    snapshotSize: "32800"
    startedAt: "2026-12-31T09:46:08Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "929"
    verificationTook: 531ms
    verifiedAt: "2026-12-31T09:46:10Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: 9bafdb4c-764a-4601-a287-1b4333eb8481
    creationTimestamp: "2026-12-31T09:47:36Z"
    generation: 1
    name: undelete
    namespace: canceled-d875e75f
    resourceVersion: "3283"
    uid: 9bafdb4c-764a-4601-a287-1b4333eb8481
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
    clusterID: 24e8ee38da3d67b7
    completedAt: "2026-12-31T09:47:52Z"
    conditions:
    - lastTransitionTime: "2026-12-31T09:47:52Z"
      message: 'Restored keys: 1 overwritten'
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-31T09:47:52Z"
      message: 'Restored keys: 1 overwritten'
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Ready
    keyRestore:
      examples:
      - update configmap/held
      overwritten: 1
      source: revision 196 from the live cluster, before the deletion of configmap/held
        in default at 2026-12-31T09:47:35Z
    observedGeneration: 1
    phase: Completed
    startedAt: "2026-12-31T09:47:36Z"
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: 044718f9-4543-441f-9203-9430cec9f18b
    creationTimestamp: "2026-12-31T09:46:29Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: unconfirmed
    namespace: downgrade-d875e75f
    resourceVersion: "2367"
    uid: 044718f9-4543-441f-9203-9430cec9f18b
  spec:
    backupRef:
      name: seed
    bumpRevision: 1000000000
    clusterRef:
      name: demo
    completion: Manual
    safetyBackup: Skip
  status:
    availableAt: "2026-12-31T09:46:34Z"
    clusterID: deb8fedb561c56e2
    clusterUID: 8ffab3f3-d8e9-455d-863f-3b9dcf9d57a0
    conditions:
    - lastTransitionTime: "2026-12-31T09:46:34Z"
      message: Restored 1 key at revision 1798710391742445
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-31T09:46:34Z"
      message: Restored 1 key at revision 1798710391742445
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Ready
    digest: 421cdbbd8b68b70ad45bfac849d8a824176014b2cc1baf77c5681c06922853b9
    dropsRemovedUsers: true
    earlierClusterID: 9e3a011387b55b3a
    earlierRevision: 3
    keys: 1
    members:
    - demo-0
    observedGeneration: 1
    phase: Restored
    raisedTo: 1798710391742445
    revision: 1798710391742445
    startedAt: "2026-12-31T09:46:30Z"
    stoppedAt: "2026-12-31T09:46:30Z"
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: f3297571-88bf-49f9-9407-581bd5a185c5
    creationTimestamp: "2026-12-31T09:45:25Z"
    generation: 1
    name: keys
    namespace: release-d875e75f
    resourceVersion: "905"
    uid: f3297571-88bf-49f9-9407-581bd5a185c5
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
    clusterID: decb774eac553a8c
    completedAt: "2026-12-31T09:45:26Z"
    conditions:
    - lastTransitionTime: "2026-12-31T09:45:26Z"
      message: 'Restored keys: 1 created, 1 overwritten, 1 deleted'
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-31T09:45:26Z"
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
      source: revision 4 from the backup nightly-fdac9a7225af of 2026-12-31T09:45:24Z
    observedGeneration: 1
    phase: Completed
    startedAt: "2026-12-31T09:45:25Z"
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: 498eb14b-b09c-47b3-bca8-ecb3f7c6a1ad
    creationTimestamp: "2026-12-31T09:46:10Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: unconfirmed
    namespace: restore-d875e75f
    resourceVersion: "2047"
    uid: 498eb14b-b09c-47b3-bca8-ecb3f7c6a1ad
  spec:
    backupRef:
      name: seed
    bumpRevision: 1000000000
    clusterRef:
      name: demo
    completion: Manual
    safetyBackup: Skip
  status:
    availableAt: "2026-12-31T09:46:24Z"
    clusterID: 3fd0c550a48e000
    clusterUID: 049c00ab-3ae5-41c9-b21c-399908154664
    conditions:
    - lastTransitionTime: "2026-12-31T09:46:25Z"
      message: 'Restored 1 key at revision 1798710379333300; the previous data is
        kept: run kubectl etcd restore confirm or rollback'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-31T09:46:25Z"
      message: 'Restored 1 key at revision 1798710379333300; the previous data is
        kept: run kubectl etcd restore confirm or rollback'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Ready
    digest: 421cdbbd8b68b70ad45bfac849d8a824176014b2cc1baf77c5681c06922853b9
    dropsRemovedUsers: true
    earlierClusterID: ebc3a5b7584ad1c9
    earlierRevision: 3
    keys: 1
    members:
    - demo-0
    - demo-1
    - demo-2
    observedGeneration: 1
    phase: Restored
    raisedTo: 1798710379333300
    revision: 1798710379333300
    startedAt: "2026-12-31T09:46:10Z"
    stoppedAt: "2026-12-31T09:46:11Z"
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    annotations:
      etcd.etcd.io/began-as: 60704f39-de75-43f4-9623-21e6dfd3987c
    creationTimestamp: "2026-12-31T09:46:41Z"
    generation: 1
    name: undelete
    namespace: undelete-d875e75f
    resourceVersion: "2552"
    uid: 60704f39-de75-43f4-9623-21e6dfd3987c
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
    clusterID: 58dfd7d7e2e1e48f
    completedAt: "2026-12-31T09:46:50Z"
    conditions:
    - lastTransitionTime: "2026-12-31T09:46:50Z"
      message: 'Restored keys: 3 created'
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Complete
    - lastTransitionTime: "2026-12-31T09:46:50Z"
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
      source: revision 197 from the live cluster, before the deletion of namespace/shop
        at 2026-12-31T09:46:40Z
    observedGeneration: 1
    phase: Completed
    startedAt: "2026-12-31T09:46:41Z"
kind: List
