apiVersion: v1
items:
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      etcd.etcd.io/drill: 2027-01-05T14:00:27.221979571Z backup=chosen
    creationTimestamp: "2027-01-05T14:00:25Z"
    generation: 1
    name: demo
    namespace: chosen-95b82d93
    resourceVersion: "1084"
    uid: aff5caae-b1fa-47c7-8b0d-5b433d06c7d3
  spec:
    backup:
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
    backup:
      chosenDrill:
        backup: chosen
        endedAt: "2027-01-05T14:00:29Z"
        keys: 1
        message: Restored EtcdBackup chosen into a temporary cluster in 2s, and verified
          1 key at revision 2
        outcome: Succeeded
        request: 2027-01-05T14:00:27.221979571Z backup=chosen
        revision: 2
        scheduledAt: "2027-01-05T14:00:27Z"
        seconds: 2
      drillRequest: 2027-01-05T14:00:27.221979571Z backup=chosen
    bootstrapMembers:
    - demo-0
    clusterID: 43a03d8e6fbdf264
    conditions:
    - lastTransitionTime: "2027-01-05T14:00:26Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-05T14:00:26Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-05T14:00:25Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-05T14:00:26Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-05T14:00:26Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T14:00:26Z"
      message: The store has no other data for this cluster to continue
      observedGeneration: 1
      reason: NoEarlierData
      status: "True"
      type: DataContinued
    dbSize: 64Ki
    endpoints:
    - http://demo-client.chosen-95b82d93.svc.cluster.local:2379
    - http://demo-0.chosen-95b82d93.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 2
      nextRevisionAt: "2027-01-05T14:00:26Z"
      quota: 318Mi
      sizeClass: Small
      sizes:
      - at: "2027-01-05T14:00:26Z"
        dbSize: 64Ki
      - at: "2027-01-05T14:00:26Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-05T14:00:26Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-05T14:00:26Z"
      id: b07f900de4a91396
      name: demo-0
      revision: 2
      role: leader
      version: 3.6.18
    nextOrdinal: 1
    observedGeneration: 1
    phase: Running
    ready: 1/1
    readyMembers: 1
    recovery:
      checkedAt: "2027-01-05T14:00:26Z"
      digest: e3b0c44298fc1c14
      hash: 9cea150459
      initialData: Empty
      timeline: 33dc2160d7
    selector: etcd.etcd.io/cluster=demo
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      etcd-cluster/generated-secret: chart
    creationTimestamp: "2027-01-05T14:00:02Z"
    generation: 1
    name: demo
    namespace: key-95b82d93
    resourceVersion: "422"
    uid: 596251b9-e92c-4af4-97ac-38e1d1cb1cde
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
          key: etcd-root-password
          name: chart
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
    auth:
      hash: 206e2f8c5ec415ab
      mode: Enabled
      revision: 14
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
    clusterID: f2cc861cacd16cf1
    conditions:
    - lastTransitionTime: "2027-01-05T14:00:03Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-05T14:00:18Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-05T14:00:02Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-05T14:00:18Z"
      message: 'Authentication is enabled: users (2) and roles (2) match the spec'
      observedGeneration: 1
      reason: AuthEnabled
      status: "True"
      type: AuthReady
    - lastTransitionTime: "2027-01-05T14:00:02Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-05T14:00:18Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    endpoints:
    - http://demo-client.key-95b82d93.svc.cluster.local:2379
    - http://demo-0.key-95b82d93.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1
      nextRevisionAt: "2027-01-05T14:00:02Z"
      quota: 318Mi
      sizeClass: Small
      sizes:
      - at: "2027-01-05T14:00:02Z"
        dbSize: 64Ki
      - at: "2027-01-05T14:00:02Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-05T14:00:18Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-05T14:00:02Z"
      id: cf8d1d523c25afae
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
      etcd.etcd.io/restore-rests-on: '{"restore":"unconfirmed","size":1,"version":"3.6.18","storage":{"medium":"Disk","size":"1Gi"},"tls":{"client":{"mode":"Disabled"},"peer":{"mode":"Disabled"},"certificates":{"duration":"2160h0m1s","authorityDuration":"87600h0m0s","overlap":"1h0m0s"}},"auth":{"mode":"Enabled","rootSecret":{"name":"root-password"},"roles":[{"name":"writer","permissions":[{"access":"ReadWrite","prefix":"written/"}]},{"name":"reader","permissions":[{"access":"Read","prefix":""}]}],"users":[{"name":"admin","roles":["root"],"passwordSecret":{"name":"admin-password","key":"password"}},{"name":"app","roles":["writer"],"passwordSecret":{"name":"app-password","key":"password"}}]}}'
      etcd.etcd.io/restored-cluster-id: 7eefdf79c17f47b2
      etcd.etcd.io/restored-revision: "1799157622809965"
      etcd.etcd.io/restored-size: "45056"
    creationTimestamp: "2027-01-05T14:00:19Z"
    generation: 1
    name: demo
    namespace: tokens-95b82d93
    resourceVersion: "737"
    uid: 6af8688c-8c70-4d90-a61a-c7b2146f51b5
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
    auth:
      hash: c0c030720e2766cf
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
    clusterID: 7eefdf79c17f47b2
    conditions:
    - lastTransitionTime: "2027-01-05T14:00:24Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-05T14:00:23Z"
      message: All members are up to date
      observedGeneration: 1
      reason: Settled
      status: "False"
      type: Progressing
    - lastTransitionTime: "2027-01-05T14:00:19Z"
      message: No problems
      observedGeneration: 1
      reason: AllMembersHealthy
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-05T14:00:23Z"
      message: 'Authentication is enabled: users (2) and roles (2) match the spec'
      observedGeneration: 1
      reason: AuthEnabled
      status: "True"
      type: AuthReady
    - lastTransitionTime: "2027-01-05T14:00:20Z"
      message: All databases are below 80% of their quota
      observedGeneration: 1
      reason: EnoughSpace
      status: "True"
      type: SpaceAvailable
    - lastTransitionTime: "2027-01-05T14:00:24Z"
      message: 1 of 1 voters are healthy
      observedGeneration: 1
      reason: QuorumServes
      status: "True"
      type: Ready
    dbSize: 64Ki
    endpoints:
    - http://demo-client.tokens-95b82d93.svc.cluster.local:2379
    - http://demo-0.tokens-95b82d93.svc.cluster.local:2379
    leader: demo-0
    maintenance:
      compaction: Periodic
      leastInUse: 64Ki
      nextRevision: 1799157622809965
      nextRevisionAt: "2027-01-05T14:00:23Z"
      quota: 318Mi
      sizeClass: Small
      sizes:
      - at: "2027-01-05T14:00:23Z"
        dbSize: 64Ki
      - at: "2027-01-05T14:00:23Z"
        dbSize: 64Ki
      sizing: Budget
    measuredAt: "2027-01-05T14:00:24Z"
    memberCount: 1
    members:
    - dbSize: 64Ki
      dbSizeInUse: 64Ki
      healthy: true
      healthySince: "2027-01-05T14:00:23Z"
      id: 183934e6e240aa70
      name: demo-0
      revision: 1799157622809965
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
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-05T14:00:26Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: chosen
    namespace: chosen-95b82d93
    resourceVersion: "1086"
    uid: d731f11a-3217-47c6-9bf3-58542949a196
  spec:
    clusterRef:
      name: demo
    verification: Always
  status:
    agent:
      repository: gcr.io/etcd-development/etcd
    clusterID: 43a03d8e6fbdf264
    completedAt: "2027-01-05T14:00:26Z"
    conditions:
    - lastTransitionTime: "2027-01-05T14:00:26Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 860 B at chosen-95b82d93/demo/aff5caae-b1fa-47c7-8b0d-5b433d06c7d3/chosen-d731f11a3217'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-05T14:00:27Z"
      message: 'Verified by a test restore in 250ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2027-01-05T14:00:27Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 860 B at chosen-95b82d93/demo/aff5caae-b1fa-47c7-8b0d-5b433d06c7d3/chosen-d731f11a3217'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 3506401211
    keys: 1
    lastDrill:
      backup: chosen
      endedAt: "2027-01-05T14:00:29Z"
      keys: 1
      message: Restored EtcdBackup chosen into a temporary cluster in 2s, and verified
        1 key at revision 2
      outcome: Succeeded
      request: 2027-01-05T14:00:27.221979571Z backup=chosen
      revision: 2
      scheduledAt: "2027-01-05T14:00:27Z"
      seconds: 2
    member: demo-0
    observedGeneration: 1
    path: chosen-95b82d93/demo/aff5caae-b1fa-47c7-8b0d-5b433d06c7d3/chosen-d731f11a3217
    phase: Completed
    revision: 2
    snapshotSize: "36896"
    startedAt: "2027-01-05T14:00:26Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "860"
    verificationTook: 250ms
    verifiedAt: "2027-01-05T14:00:27Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdBackup
  metadata:
    creationTimestamp: "2027-01-05T14:00:21Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: seed
    namespace: tokens-95b82d93
    resourceVersion: "612"
    uid: e1ebf30b-58a6-44e4-9dda-e0cf600ece29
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
    clusterID: b2b5236823a78bcd
    completedAt: "2027-01-05T14:00:21Z"
    conditions:
    - lastTransitionTime: "2027-01-05T14:00:21Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 1.2 KiB at tokens-95b82d93/demo/6af8688c-8c70-4d90-a61a-c7b2146f51b5/seed-e1ebf30b58a6'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-05T14:00:21Z"
      message: 'Verified by a test restore in 250ms: revision, key count and hash
        match the cluster'
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Verified
    - lastTransitionTime: "2027-01-05T14:00:21Z"
      message: 'Backed up 1 key at revision 2 from member demo-0 (etcd 3.6.18): 36
        KiB, stored as 1.2 KiB at tokens-95b82d93/demo/6af8688c-8c70-4d90-a61a-c7b2146f51b5/seed-e1ebf30b58a6'
      observedGeneration: 1
      reason: Stored
      status: "True"
      type: Ready
    hashKV: 1206036897
    keys: 1
    member: demo-0
    observedGeneration: 1
    path: tokens-95b82d93/demo/6af8688c-8c70-4d90-a61a-c7b2146f51b5/seed-e1ebf30b58a6
    phase: Completed
    revision: 2
    snapshotSize: "36896"
    startedAt: "2027-01-05T14:00:21Z"
    store:
      volume:
        claimName: backups
        path: etcd/backups
    storedSize: "1209"
    verificationTook: 250ms
    verifiedAt: "2027-01-05T14:00:21Z"
    version: 3.6.18
- apiVersion: etcd.etcd.io/v1alpha1
  kind: EtcdRestore
  metadata:
    creationTimestamp: "2027-01-05T14:00:21Z"
    finalizers:
    - etcd.etcd.io/data
    generation: 1
    name: unconfirmed
    namespace: tokens-95b82d93
    resourceVersion: "748"
    uid: 5c4537b9-3b4c-45e6-9628-799c18fb39bb
  spec:
    backupRef:
      name: seed
    bumpRevision: 1000000000
    clusterRef:
      name: demo
    completion: Manual
    safetyBackup: Skip
  status:
    authRevision: 1799157622809965
    availableAt: "2027-01-05T14:00:24Z"
    clusterID: 7eefdf79c17f47b2
    clusterUID: 6af8688c-8c70-4d90-a61a-c7b2146f51b5
    conditions:
    - lastTransitionTime: "2027-01-05T14:00:24Z"
      message: Restored 1 key at revision 1799157622809965, backed up at 2027-01-05T14:00:21Z
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Complete
    - lastTransitionTime: "2027-01-05T14:00:24Z"
      message: Restored 1 key at revision 1799157622809965, backed up at 2027-01-05T14:00:21Z
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-05T14:00:21Z"
      message: Restored 1 key at revision 1799157622809965, backed up at 2027-01-05T14:00:21Z
      observedGeneration: 1
      reason: Restored
      status: "True"
      type: Reconciling
    dataTime: "2027-01-05T14:00:21Z"
    digest: 421cdbbd8b68b70ad45bfac849d8a824176014b2cc1baf77c5681c06922853b9
    dropsRemovedUsers: true
    earlierAuthRevision: 13
    earlierClusterID: b2b5236823a78bcd
    earlierRevision: 3
    keys: 1
    members:
    - demo-0
    observedGeneration: 1
    phase: Restored
    raisedTo: 1799157622809965
    revision: 1799157622809965
    startedAt: "2027-01-05T14:00:21Z"
    stoppedAt: "2027-01-05T14:00:22Z"
kind: List
