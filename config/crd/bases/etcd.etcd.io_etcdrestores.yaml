---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: etcdrestores.etcd.etcd.io
spec:
  group: etcd.etcd.io
  names:
    kind: EtcdRestore
    listKind: EtcdRestoreList
    plural: etcdrestores
    singular: etcdrestore
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - description: Whose data is replaced
      jsonPath: .spec.clusterRef.name
      name: Cluster
      type: string
    - description: By what
      jsonPath: .spec.backupRef.name
      name: Backup
      type: string
    - description: Summary of the condition
      jsonPath: .status.phase
      name: Status
      type: string
    - description: The revision that the cluster began with
      jsonPath: .status.revision
      name: Revision
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - description: What is being done, or went wrong
      jsonPath: .status.conditions[?(@.type=="Complete")].message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          EtcdRestore restores a backup into an EtcdCluster in place, or recovers the cluster from quorum loss with the data of a
          surviving member. The previous data is kept until the restore is confirmed. With spec.keys, it restores only some keys while
          the cluster stays available.
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            description: Spec is the desired restore.
            properties:
              agent:
                description: Agent configures the restore pods. Defaults to the cluster's
                  spec.backup.agent.
                properties:
                  annotations:
                    additionalProperties:
                      maxLength: 4096
                      type: string
                    description: Annotations are added to the pods of agents.
                    maxProperties: 16
                    type: object
                    x-kubernetes-validations:
                    - message: the annotations of agents have as keys [prefix/]name,
                        with up to 63 letters, digits, -, _ and . in the name
                      rule: self.all(k,k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&k.indexOf('/')<=253)
                  env:
                    description: Env sets environment variables in the agents, such
                      as HTTPS_PROXY for the store. Connections to etcd never use
                      a proxy.
                    items:
                      properties:
                        name:
                          maxLength: 128
                          minLength: 1
                          pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                          type: string
                        value:
                          maxLength: 4096
                          type: string
                        valueFrom:
                          properties:
                            secretKeyRef:
                              properties:
                                key:
                                  maxLength: 253
                                  minLength: 1
                                  pattern: ^[-._a-zA-Z0-9]+$
                                  type: string
                                name:
                                  maxLength: 253
                                  minLength: 1
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  type: string
                              required:
                              - key
                              - name
                              type: object
                          required:
                          - secretKeyRef
                          type: object
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: an agent variable must have either value or valueFrom
                        rule: '!has(self.value)||!has(self.valueFrom)'
                      - message: env must not set ETCD_AGENT_TASK, which the operator
                          reserves for the agent's task
                        rule: self.name!='ETCD_AGENT_TASK'
                    maxItems: 16
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  imagePullSecrets:
                    description: ImagePullSecrets for the agent images, in addition
                      to the ones in the cluster's podTemplate.
                    items:
                      properties:
                        name:
                          maxLength: 253
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - message: 'must be the name of a Secret: lower-case letters,
                              digits, - and .'
                            rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                      required:
                      - name
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  labels:
                    additionalProperties:
                      maxLength: 63
                      type: string
                      x-kubernetes-validations:
                      - message: a label value must be up to 63 letters, digits, -,
                          _ and ., with a letter or digit first and last
                        rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                    description: Labels are added to the pods of agents.
                    maxProperties: 16
                    type: object
                    x-kubernetes-validations:
                    - message: 'the labels of agents have label names as keys: [prefix/]name,
                        with up to 63 letters, digits, -, _ and . in the name'
                      rule: self.all(k,k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&k.indexOf('/')<=253)
                  nodeSelector:
                    additionalProperties:
                      maxLength: 63
                      type: string
                      x-kubernetes-validations:
                      - message: a label value must be up to 63 letters, digits, -,
                          _ and ., with a letter or digit first and last
                        rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                    description: NodeSelector selects the nodes that agents run on.
                    maxProperties: 16
                    type: object
                    x-kubernetes-validations:
                    - message: 'the nodeSelector of agents has label names as keys:
                        [prefix/]name, with up to 63 letters, digits, -, _ and . in
                        the name'
                      rule: self.all(k,k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&k.indexOf('/')<=253)
                  repository:
                    description: Repository is the etcd image, without a tag, in which
                      agents restore data. Defaults to the cluster's repository.
                    maxLength: 255
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: the repository of agents must be an image name without
                        tag or digest, e.g. gcr.io/etcd-development/etcd
                      rule: self.matches('^[a-z0-9]([a-zA-Z0-9.-]*[a-zA-Z0-9])?(:[0-9]{1,5})?(/[a-z0-9]+([._-]+[a-z0-9]+)*)*$')
                  resources:
                    description: |-
                      Resources of the agents. Defaults to requests of 100m CPU and 128Mi of memory, and more memory to verify a backup with many
                      keys.
                    properties:
                      claims:
                        items:
                          properties:
                            name:
                              type: string
                            request:
                              type: string
                          required:
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                          x-kubernetes-int-or-string: true
                        type: object
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                          x-kubernetes-int-or-string: true
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: 'the resources of agents are requests and limits of
                        cpu, memory and ephemeral-storage: remove the others'
                      rule: '!has(self.claims)&&(!has(self.requests)||size(self.requests)==[''cpu'',''memory'',''ephemeral-storage''].filter(k,k
                        in self.requests).size())&&(!has(self.limits)||size(self.limits)==[''cpu'',''memory'',''ephemeral-storage''].filter(k,k
                        in self.limits).size())'
                    - message: 'the resources of agents must be quantities above 0,
                        e.g. 500m of cpu or 1Gi of memory (512m is half a byte: write
                        512Mi), and requests not above limits'
                      rule: '[''cpu'',''memory'',''ephemeral-storage''].all(k,(!has(self.requests)||!(k
                        in self.requests)||(quantity(string(self.requests[k])).isGreaterThan(quantity(''0''))&&(!has(self.limits)||!(k
                        in self.limits)||quantity(string(self.requests[k])).compareTo(quantity(string(self.limits[k])))<=0)))&&(!has(self.limits)||!(k
                        in self.limits)||quantity(string(self.limits[k])).isGreaterThan(quantity(k==''cpu''
                        ? ''0'':''1M''))))'
                  serviceAccountName:
                    description: |-
                      ServiceAccountName is the ServiceAccount that agent pods use to authenticate to the object store. They never call the
                      Kubernetes API.
                    maxLength: 253
                    type: string
                    x-kubernetes-validations:
                    - message: 'the serviceAccountName of agents must be the name
                        of a ServiceAccount: lower-case letters, digits, - and .,
                        e.g. etcd-backup'
                      rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                  tolerations:
                    description: Tolerations of agents.
                    items:
                      properties:
                        effect:
                          type: string
                        key:
                          type: string
                        operator:
                          type: string
                        tolerationSeconds:
                          format: int64
                          type: integer
                        value:
                          type: string
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                    x-kubernetes-validations:
                    - message: the tolerations of agents have the operator Exists
                        without a value or Equal with a key, the effect NoSchedule,
                        PreferNoSchedule or NoExecute, tolerationSeconds with NoExecute
                        only, and keys of at most 317 characters, values of at most
                        63
                      rule: self.all(t,(!has(t.key)||size(t.key)<=317)&&(!has(t.value)||size(t.value)<=63)&&(!has(t.operator)||t.operator
                        in ['','Exists','Equal'])&&(!has(t.effect)||t.effect in ['','NoSchedule','PreferNoSchedule','NoExecute'])&&(has(t.operator)&&t.operator=='Exists'
                        ? (!has(t.value)||t.value==''):(has(t.key)&&t.key!=''))&&(!has(t.tolerationSeconds)||(has(t.effect)&&t.effect=='NoExecute')))
                type: object
              approvedUID:
                description: |-
                  ApprovedUID starts a restore that waits with the reason AwaitingApproval, because a tool may have recreated it. Set it to
                  this object's metadata.uid.
                maxLength: 64
                type: string
              backupRef:
                description: |-
                  BackupRef is the EtcdBackup to restore, which can be of any cluster. To restore a backup that is only in a store, first adopt
                  it with an EtcdBackup that has spec.path. With revision, pointInTime or latest, it defaults to the cluster's own archive.
                properties:
                  name:
                    description: Name of the EtcdBackup.
                    maxLength: 52
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'it must be the name of an EtcdBackup: lower-case letters,
                        digits and -, e.g. demo-260301-0315'
                      rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                required:
                - name
                type: object
              bumpRevision:
                default: 1000000000
                description: |-
                  BumpRevision is the minimum increase of the revision. The restored cluster starts above every revision that it ever had, and
                  its history is compacted, so that watching clients relist (https://etcd.io/docs/v3.6/op-guide/recovery/). 0 keeps the
                  revisions of the backup, which can leave caching clients with stale data.
                format: int64
                maximum: 1000000000000
                minimum: 0
                type: integer
              clusterRef:
                description: ClusterRef is the EtcdCluster, in the same namespace.
                properties:
                  name:
                    description: Name of the EtcdCluster.
                    maxLength: 40
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'it must be the name of an EtcdCluster: lower-case
                        letters, digits and -, a letter first, e.g. demo'
                      rule: self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
                required:
                - name
                type: object
              completion:
                default: Automatic
                description: |-
                  Completion controls when the previous data is deleted. Automatic deletes it after the restored data is verified. Manual waits
                  until you set Confirm, which deletes it, or RollBack, which returns to it. A restore that is created with one of these
                  two values waits for an approval.
                enum:
                - Automatic
                - Manual
                - Confirm
                - RollBack
                type: string
              keys:
                description: Keys restores only these keys, with ordinary writes into
                  the running cluster. To undo that, set completion to RollBack.
                properties:
                  backupRef:
                    description: |-
                      BackupRef is the EtcdBackup to read the keys from. With pointInTime or revision, it only identifies the archive, and defaults
                      to the cluster's own.
                    properties:
                      name:
                        description: Name of the EtcdBackup.
                        maxLength: 52
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'it must be the name of an EtcdBackup: lower-case
                            letters, digits and -, e.g. demo-260301-0315'
                          rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                    required:
                    - name
                    type: object
                  deleted:
                    description: |-
                      Deleted selects several Kubernetes objects, which are restored like object. With the mode Overwrite, it selects only by name, and
                      the objects may exist.
                    properties:
                      etcdPrefix:
                        description: EtcdPrefix is the --etcd-prefix of the kube-apiserver,
                          with the same default as for a single object.
                        maxLength: 1024
                        type: string
                      firstRevision:
                        description: FirstRevision is the start of the period as a
                          revision, as kubectl etcd history --deleted prints it.
                        format: int64
                        minimum: 1
                        type: integer
                      helmRelease:
                        description: HelmRelease is an uninstalled Helm release. It
                          is restored with its history and its cluster-scoped objects.
                        maxLength: 53
                        pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                        type: string
                      intended:
                        description: Intended names pending deletions that a restored
                          controller may finish, as a refused restore lists them.
                        items:
                          maxLength: 1024
                          type: string
                        maxItems: 100
                        type: array
                        x-kubernetes-list-type: atomic
                      lastRevision:
                        description: LastRevision is the end of the period as a revision.
                        format: int64
                        minimum: 1
                        type: integer
                      namespace:
                        description: |-
                          Namespace is the default for objects, and the namespace in which the Helm release is stored. It also limits the period to the deletions
                          in this namespace. Cluster-scoped objects then have to be named.
                        maxLength: 63
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                        type: string
                      objects:
                        description: Objects are restored with their dependents.
                        items:
                          properties:
                            etcdPrefix:
                              description: EtcdPrefix is the --etcd-prefix of the
                                kube-apiserver. Defaults to /registry, or to the prefix
                                of the only control plane in the cluster.
                              maxLength: 1024
                              type: string
                            kind:
                              description: Kind is a kind or a resource as kubectl
                                accepts it, such as Namespace, deploy or widgets.example.com.
                              maxLength: 317
                              pattern: ^[A-Za-z][-A-Za-z0-9.]*$
                              type: string
                            name:
                              description: Name of the object.
                              maxLength: 253
                              pattern: ^[^/]+$
                              type: string
                            namespace:
                              description: Namespace of the object in that control
                                plane. Defaults to default, and is ignored for cluster-scoped
                                kinds.
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              type: string
                          required:
                          - kind
                          - name
                          type: object
                        maxItems: 100
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                      since:
                        description: Since selects the deletions that began at this
                          time or later, except for those that controllers perform
                          routinely.
                        format: date-time
                        type: string
                        x-kubernetes-validations:
                        - message: spec.keys.deleted.since must be a time after 2000,
                            such as 2026-03-01T10:15:30Z
                          rule: self>=timestamp('2000-01-01T00:00:00Z')
                      until:
                        description: Until is the end of that period. Defaults to
                          the present.
                        format: date-time
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: 'spec.keys.deleted selects no objects: set objects,
                        helmRelease, since or firstRevision'
                      rule: has(self.objects)||has(self.helmRelease)||has(self.since)||has(self.firstRevision)
                    - message: spec.keys.deleted.until requires an earlier time in
                        since
                      rule: '!has(self.until)||has(self.since)&&self.since<=self.until'
                    - message: spec.keys.deleted.firstRevision requires a lastRevision
                        that is not lower, and cannot be combined with since
                      rule: has(self.firstRevision)==has(self.lastRevision)&&(!has(self.firstRevision)||self.firstRevision<=self.lastRevision&&!has(self.since))
                    - message: 'spec.keys.deleted.objects cannot have their own etcdPrefix:
                        set spec.keys.deleted.etcdPrefix'
                      rule: '!has(self.objects)||self.objects.all(o,!has(o.etcdPrefix))'
                  dryRun:
                    description: DryRun reports in the status what would change, and
                      writes nothing.
                    type: boolean
                  leases:
                    default: Skip
                    description: |-
                      Leases is what happens to keys that had or have a lease: Skip leaves them alone, Reattach restores them if their lease still
                      exists, and Detach restores them without a lease.
                    enum:
                    - Skip
                    - Reattach
                    - Detach
                    type: string
                  mode:
                    default: Missing
                    description: |-
                      Mode is Missing (write only keys that do not exist), Overwrite (also overwrite changed keys) or Exact (also delete keys that
                      were created later).
                    enum:
                    - Missing
                    - Overwrite
                    - Exact
                    type: string
                  names:
                    description: Names are single keys. Write a byte that is not printable
                      as \xHH, as kubectl etcd history prints it.
                    items:
                      maxLength: 1024
                      minLength: 1
                      type: string
                    maxItems: 100
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                  object:
                    description: |-
                      Object is a deleted Kubernetes object to restore with its dependents, or a namespace with its contents. Without pointInTime,
                      revision or backupRef, it is restored as it was just before its last deletion began. With the mode Overwrite, an object that exists
                      gets its earlier content back, by default from before its last change.
                    properties:
                      etcdPrefix:
                        description: EtcdPrefix is the --etcd-prefix of the kube-apiserver.
                          Defaults to /registry, or to the prefix of the only control
                          plane in the cluster.
                        maxLength: 1024
                        type: string
                      kind:
                        description: Kind is a kind or a resource as kubectl accepts
                          it, such as Namespace, deploy or widgets.example.com.
                        maxLength: 317
                        pattern: ^[A-Za-z][-A-Za-z0-9.]*$
                        type: string
                      name:
                        description: Name of the object.
                        maxLength: 253
                        pattern: ^[^/]+$
                        type: string
                      namespace:
                        description: Namespace of the object in that control plane.
                          Defaults to default, and is ignored for cluster-scoped kinds.
                        maxLength: 63
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                        type: string
                    required:
                    - kind
                    - name
                    type: object
                  prefixes:
                    description: Prefixes select all keys that start with one of them.
                      An empty prefix selects all keys.
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 100
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
                x-kubernetes-validations:
                - message: 'spec.keys selects no keys: set names or prefixes, or object,
                    or deleted'
                  rule: has(self.names)||has(self.prefixes)||has(self.object)||has(self.deleted)
                - message: 'spec.keys.object restores one object: remove names and
                    prefixes, and use the mode Missing or Overwrite'
                  rule: '!has(self.object)||!has(self.names)&&!has(self.prefixes)&&self.mode!=''Exact'''
                - message: 'spec.keys.deleted restores only deleted objects, or named
                    objects with the mode Overwrite: remove object, names, prefixes
                    and any other mode'
                  rule: '!has(self.deleted)||!has(self.object)&&!has(self.names)&&!has(self.prefixes)&&(self.mode==''Missing''||self.mode==''Overwrite''&&!has(self.deleted.helmRelease)&&!has(self.deleted.since)&&!has(self.deleted.firstRevision))'
              latest:
                description: Latest restores the last change that is archived when
                  the restore starts. It is rejected if the backup is newer.
                type: boolean
              leaveBehind:
                description: |-
                  LeaveBehind lists members to exclude although their nodes are unreachable and etcd may still run there. Ensure that these
                  machines are off or that no client can reach them. Members whose node was deleted are excluded automatically.
                items:
                  maxLength: 63
                  minLength: 1
                  type: string
                maxItems: 9
                type: array
                x-kubernetes-list-type: set
              pointInTime:
                description: PointInTime to restore from a continuous archive.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: spec.pointInTime must be a time after 2000, such as 2026-03-01T10:15:30.500000Z
                  rule: self>=timestamp('2000-01-01T00:00:00Z')
              revision:
                description: Revision to restore from a continuous archive. backupRef
                  then only identifies the store and the cluster.
                format: int64
                minimum: 1
                type: integer
              safetyBackup:
                default: Required
                description: |-
                  SafetyBackup controls the backup that is taken before the restore: Required, or Skip, for example if the cluster has no
                  quorum. A rollback first backs up the data that it discards. With Skip, it proceeds if that fails.
                enum:
                - Required
                - Skip
                type: string
              survivor:
                description: |-
                  Survivor recovers from quorum loss with the data of one member, instead of restoring backupRef. By default, the member with
                  the most recent WAL is used.
                properties:
                  acceptDamage:
                    description: AcceptDamage allows a WAL that is corrupt before
                      its end. Acknowledged writes after the corruption are lost.
                    type: boolean
                  member:
                    description: Member is its name, such as demo-0. Defaults to the
                      member with the most recent WAL.
                    maxLength: 63
                    minLength: 1
                    type: string
                type: object
            required:
            - clusterRef
            type: object
            x-kubernetes-validations:
            - message: set exactly one of backupRef and survivor, or restore the cluster's
                own archive with revision, pointInTime or latest
              rule: has(self.backupRef) ? !has(self.survivor):has(self.survivor)||has(self.keys)||has(self.revision)||has(self.pointInTime)||has(self.latest)&&self.latest
            - message: 'keys cannot be combined with backupRef, survivor, leaveBehind
                or latest: to read a backup, set keys.backupRef'
              rule: '!has(self.keys)||!has(self.backupRef)&&!has(self.survivor)&&!has(self.leaveBehind)&&!(has(self.latest)&&self.latest)'
            - message: keys requires pointInTime, revision or keys.backupRef
              rule: '!has(self.keys)||has(self.keys.backupRef)||has(self.keys.object)||has(self.keys.deleted)||has(self.revision)||has(self.pointInTime)'
            - message: a period in keys.deleted cannot be combined with pointInTime,
                revision or keys.backupRef
              rule: '!has(self.keys)||!has(self.keys.deleted)||!has(self.keys.deleted.since)&&!has(self.keys.deleted.firstRevision)||!has(self.keys.backupRef)&&!has(self.revision)&&!has(self.pointInTime)'
            - message: 'keys cannot be changed, and survivor cannot be added or removed:
                create another EtcdRestore'
              rule: has(self.keys)==has(oldSelf.keys)&&(!has(self.keys)||self.keys==oldSelf.keys)&&has(self.survivor)==has(oldSelf.survivor)
            - message: survivor cannot be combined with revision, pointInTime, latest
                or bumpRevision
              rule: '!has(self.survivor)||!has(self.revision)&&!has(self.pointInTime)&&!(has(self.latest)&&self.latest)&&self.bumpRevision>0'
            - message: 'clusterRef and backupRef cannot be changed: create another
                EtcdRestore'
              rule: self.clusterRef==oldSelf.clusterRef&&has(self.backupRef)==has(oldSelf.backupRef)&&(!has(self.backupRef)||self.backupRef==oldSelf.backupRef)
            - message: 'survivor cannot be changed: create another EtcdRestore'
              rule: '!has(self.survivor)||!has(oldSelf.survivor)||self.survivor==oldSelf.survivor'
            - message: 'revision, pointInTime and latest cannot be changed: create
                another EtcdRestore'
              rule: has(self.revision)==has(oldSelf.revision)&&(!has(self.revision)||self.revision==oldSelf.revision)&&has(self.pointInTime)==has(oldSelf.pointInTime)&&(!has(self.pointInTime)||self.pointInTime==oldSelf.pointInTime)&&has(self.latest)==has(oldSelf.latest)&&(!has(self.latest)||self.latest==oldSelf.latest)
            - message: 'bumpRevision cannot be changed: create another EtcdRestore'
              rule: has(self.bumpRevision)==has(oldSelf.bumpRevision)&&(!has(self.bumpRevision)||self.bumpRevision==oldSelf.bumpRevision)
            - message: 'safetyBackup cannot be changed, except to Skip for a rollback:
                create another EtcdRestore'
              rule: has(self.safetyBackup)==has(oldSelf.safetyBackup)&&(!has(self.safetyBackup)||self.safetyBackup==oldSelf.safetyBackup||self.safetyBackup=='Skip'&&self.completion=='RollBack')
            - message: 'revision, pointInTime and latest are mutually exclusive: set
                one of them'
              rule: '[has(self.revision),has(self.pointInTime),has(self.latest)&&self.latest].filter(said,said).size()<=1'
          status:
            default:
              observedGeneration: -1
            description: |-
              Status is the observed state of the restore.

              Until the operator writes it, observedGeneration is -1, so that deployment tools wait.
            properties:
              authDisabled:
                description: AuthDisabled reports that the backup required authentication,
                  and the restore turned it off because the cluster's spec.security.auth.mode
                  is Disabled.
                type: boolean
              authRevision:
                description: AuthRevision is the value that etcd's revision of users
                  and roles is raised to, which invalidates all earlier JWTs. 0 leaves
                  it unchanged.
                format: int64
                type: integer
              availableAt:
                description: AvailableAt is when the cluster became available again.
                format: date-time
                type: string
              clusterID:
                description: ClusterID is etcd's ID of the restored cluster.
                maxLength: 32
                type: string
              clusterUID:
                description: ClusterUID is the UID of the EtcdCluster. The restore
                  does not apply to a recreated cluster with the same name.
                maxLength: 64
                type: string
              completedAt:
                description: CompletedAt is when the restore ended.
                format: date-time
                type: string
              conditions:
                description: 'Conditions include Complete: the data is restored and
                  verified, unless notCompared is set.'
                items:
                  properties:
                    lastTransitionTime:
                      format: date-time
                      type: string
                    message:
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              corrupt:
                description: |-
                  Corrupt is the name in the store of a backup that was found corrupt. For a base backup of the archive, that
                  includes the changes after it.
                maxLength: 512
                type: string
              dataTime:
                description: DataTime is when the restored data was backed up or imported,
                  or a time at which its archive shows it to have been current. For
                  a survivor, it is when the quorum was lost.
                format: date-time
                type: string
              digest:
                description: Digest is a hash of all keys with their values, versions,
                  revisions and leases.
                maxLength: 64
                type: string
              earlierAuthRevision:
                description: |-
                  EarlierAuthRevision is etcd's revision of users and roles before the cluster stopped, or 0 if it is unknown. The cluster's
                  own data with this revision is not raised to authRevision, because no JWT was revoked since.
                format: int64
                type: integer
              earlierClusterID:
                description: EarlierClusterID is the etcd cluster ID before the restore.
                maxLength: 32
                type: string
              earlierLearners:
                description: EarlierLearners is the number of learners that the cluster
                  had when it stopped.
                format: int32
                type: integer
              earlierQuorumLost:
                description: EarlierQuorumLost reports that the cluster had no quorum
                  when it stopped.
                type: boolean
              earlierRevision:
                description: EarlierRevision is the revision at which the previous
                  data was frozen. Without it, a rollback cannot bump the revision.
                format: int64
                type: integer
              expiredLeases:
                description: ExpiredLeases is the number of leases that the restore
                  revoked, or else its rollback.
                format: int64
                type: integer
              forgottenAt:
                description: ForgottenAt is when Kubernetes deleted the pods of excluded
                  members that may still run on unreachable nodes.
                format: date-time
                type: string
              keyRestore:
                description: KeyRestore is the result of a restore with spec.keys.
                properties:
                  conflicts:
                    description: Conflicts is the number of keys that were left alone
                      because they have another value, or were written concurrently.
                    format: int64
                    type: integer
                  created:
                    description: Created is the number of missing keys that were written.
                    format: int64
                    type: integer
                  deleted:
                    description: Deleted is the number of keys that were deleted.
                    format: int64
                    type: integer
                  examples:
                    description: |-
                      Examples lists up to 20 keys with what happened to them, conflicts first. Keys may be secret, so they are cut
                      after the prefix that selected them.
                    items:
                      maxLength: 256
                      type: string
                    maxItems: 20
                    type: array
                    x-kubernetes-list-type: atomic
                  leased:
                    description: Leased is the number of keys that were left alone
                      because of a lease.
                    format: int64
                    type: integer
                  overwritten:
                    description: Overwritten is the number of keys whose value was
                      replaced, including Kubernetes objects whose deletion was canceled.
                    format: int64
                    type: integer
                  source:
                    description: Source is the revision that was read, and where.
                    maxLength: 1024
                    type: string
                  unchanged:
                    description: Unchanged is the number of keys that already had
                      the value.
                    format: int64
                    type: integer
                  warnings:
                    description: Warnings name the Kubernetes objects that were not
                      restored, or that a rollback has kept, and why.
                    items:
                      maxLength: 256
                      type: string
                    maxItems: 10
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              keys:
                description: Keys is the number of keys of the restored cluster.
                format: int64
                type: integer
              lastRevision:
                description: LastRevision is the survivor's last revision after its
                  whole WAL is applied.
                format: int64
                type: integer
              learners:
                description: Learners lists the members that were learners when the
                  cluster stopped.
                items:
                  maxLength: 63
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              leasesExpiredAt:
                description: |-
                  LeasesExpiredAt is when the age of the data was measured. Leases with a shorter TTL are revoked with their keys. It is unset
                  if all leases are kept.
                format: date-time
                type: string
              leftBehind:
                description: LeftBehind lists the excluded members. Their PVCs are
                  kept, but are not used again unless the restore is rolled back.
                items:
                  maxLength: 63
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              loss:
                description: Loss describes the known writes that are missing after
                  a restore or a recovery from quorum loss, such as those after the
                  safety backup.
                maxLength: 4096
                type: string
              lostMembers:
                description: LostMembers were unreachable, or unfrozen in a rollback,
                  so the restore continued with the majority. The operator replaces
                  them.
                items:
                  maxLength: 63
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              members:
                description: Members lists the members whose volumes are restored.
                items:
                  maxLength: 63
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              newMember:
                description: NewMember is the member that the restore created because
                  all others were excluded.
                maxLength: 63
                type: string
              noRollback:
                description: NoRollback is why the restore cannot be rolled back,
                  if its previous data is gone.
                maxLength: 4096
                type: string
              noSurvivor:
                description: NoSurvivor reports that no reachable member has usable
                  data, so that only a backup can be restored.
                type: boolean
              notCompared:
                description: NotCompared is why the restore continued without verifying
                  the restored data.
                maxLength: 4096
                type: string
              observedGeneration:
                description: ObservedGeneration is the metadata.generation that this
                  status describes.
                format: int64
                type: integer
              phase:
                description: |-
                  Phase is one of, in order: Pending, Checking (each member's node reads the data and checks its size), BackingUp (safety
                  backup), Stopping, Filling (restoring the volumes), Starting, Comparing (verification), Restored (waiting for
                  spec.completion), Confirming (deleting the previous data) and Completed. A restore can also end with RollingBack and
                  RolledBack, or as Failed before any data was changed. A restore of keys goes from Pending to Writing and Completed, and
                  may have written some keys if it is Failed.
                enum:
                - Pending
                - Checking
                - BackingUp
                - Stopping
                - Filling
                - Starting
                - Comparing
                - Restored
                - Confirming
                - Completed
                - RollingBack
                - RolledBack
                - Failed
                - Writing
                type: string
              progress:
                description: Progress is the download progress during the phases Checking
                  and Filling.
                properties:
                  read:
                    anyOf:
                    - type: integer
                    - type: string
                    description: Read is the number of bytes that all agents have
                      read from the store.
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                    x-kubernetes-int-or-string: true
                  total:
                    anyOf:
                    - type: integer
                    - type: string
                    description: 'Total is the number of bytes to read: once for the
                      check, and once for each member.'
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                    x-kubernetes-int-or-string: true
                required:
                - read
                - total
                type: object
              progressedAt:
                description: |-
                  ProgressedAt is when progress was last recorded. If restoring the volumes stalls for too long, the restore is rolled back. In
                  Starting and Confirming, it is the start of the phase, and in RollingBack also when the members had stopped. In
                  BackingUp and Stopping, it is when the restore became blocked.
                format: date-time
                type: string
              raftIndex:
                description: RaftIndex is the value that the raft index is raised
                  above, so that clients with an earlier simple token do not hang.
                  0 leaves it unchanged.
                format: int64
                type: integer
              raisedTo:
                description: RaisedTo is the revision that the restored data is bumped
                  to, above all that clients have seen. 0 leaves it unchanged.
                format: int64
                type: integer
              revision:
                description: Revision at which the restored cluster started.
                format: int64
                type: integer
              safetyBackup:
                description: SafetyBackup is the EtcdBackup that was taken before
                  the restore.
                maxLength: 63
                type: string
              startedAt:
                description: StartedAt is when the restore started.
                format: date-time
                type: string
              stoppedAt:
                description: StoppedAt is when the operator started to stop the members.
                format: date-time
                type: string
              survivors:
                description: Survivors describes the data on the readable volumes
                  during recovery from a survivor.
                items:
                  properties:
                    beyond:
                      description: Beyond is the number of WAL entries after that
                        revision, which are applied during recovery.
                      format: int64
                      type: integer
                    lastIndex:
                      description: LastIndex is the raft index of that entry.
                      format: int64
                      type: integer
                    lastTerm:
                      description: LastTerm is the raft term of its last WAL entry.
                        The most recent WAL has the highest term, then the highest
                        index.
                      format: int64
                      type: integer
                    name:
                      description: Name of the member.
                      maxLength: 63
                      type: string
                    problem:
                      description: Problem is what is wrong with its data.
                      maxLength: 1024
                      type: string
                    revision:
                      description: Revision is the last revision in its database.
                      format: int64
                      type: integer
                  required:
                  - name
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              targetRevision:
                description: TargetRevision is the revision that spec.latest resolved
                  to when the restore started.
                format: int64
                type: integer
              unfrozenMembers:
                description: UnfrozenMembers did not stop at earlierRevision, for
                  example because they were down. A rollback replaces them.
                items:
                  maxLength: 63
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              verdict:
                description: Verdict is why the restore is rolled back, or how the
                  restored data differs from the backup.
                maxLength: 32768
                type: string
              withoutPreviousData:
                description: WithoutPreviousData lists the members whose volumes were
                  empty or were lost during the restore.
                items:
                  maxLength: 63
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - messageExpression: '''metadata.name %s has %d characters, must have at most
            50: Job names are derived from it''.format([self.metadata.name,size(self.metadata.name)])'
          optionalOldSelf: true
          rule: oldSelf.hasValue()||size(self.metadata.name)<=50
        - message: 'metadata.name must be of lower-case letters, digits and ''-'',
            without dots: Job names are derived from it'
          optionalOldSelf: true
          rule: oldSelf.hasValue()||self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
        - fieldPath: .spec.completion
          message: 'spec.completion cannot become RollBack: the previous data is being
            deleted; create another EtcdRestore, for example of status.safetyBackup'
          rule: '!has(self.spec.completion)||self.spec.completion!=''RollBack''||has(self.spec.keys)||!has(self.status)||!has(self.status.phase)||!(self.status.phase
            in [''Confirming'',''Completed''])||(has(oldSelf.spec.completion)&&oldSelf.spec.completion==''RollBack'')'
        - fieldPath: .spec.completion
          message: 'spec.completion cannot become Confirm: the restore is being rolled
            back; create another EtcdRestore'
          rule: '!has(self.spec.completion)||self.spec.completion!=''Confirm''||!has(self.status)||!has(self.status.phase)||!(self.status.phase
            in [''RollingBack'',''RolledBack''])||(has(oldSelf.spec.completion)&&oldSelf.spec.completion==''Confirm'')'
    served: true
    storage: true
    subresources:
      status: {}
