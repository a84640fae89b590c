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
          EtcdRestore gives an EtcdCluster the data of a backup, under the same names and Services, or that of a member which has survived the loss of
          the majority. What the cluster had is kept beside it until the restore is confirmed.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: Spec is the restore that is wanted.
            properties:
              agent:
                description: 'Agent is how the pods run that move the data: as the
                  cluster''s spec.backup says if it is left out.'
                properties:
                  annotations:
                    additionalProperties:
                      description: AnnotationValue is the value of an annotation.
                      maxLength: 4096
                      type: string
                    description: Annotations are added to the pods of agents.
                    maxProperties: 16
                    type: object
                    x-kubernetes-validations:
                    - message: the annotations of agents have as keys [prefix/]name
                        with a name of at most 63 letters, digits, '-', '_' and '.'
                      rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                        && k.indexOf('/') <= 253)
                  env:
                    description: Env are variables for agents, such as HTTPS_PROXY
                      for the way to the store. They reach etcd without a proxy.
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
                      - message: 'a variable of agents has a value or a valueFrom:
                          remove one of them'
                        rule: '!has(self.value) || !has(self.valueFrom)'
                      - message: 'env cannot set ETCD_AGENT_TASK, by which agents
                          get their task: remove it'
                        rule: self.name != 'ETCD_AGENT_TASK'
                    maxItems: 16
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  imagePullSecrets:
                    description: ImagePullSecrets are for the images of agents, beside
                      those of the cluster's podTemplate.
                    items:
                      properties:
                        name:
                          maxLength: 253
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - message: 'it must be the name of a Secret: lower-case
                              letters, digits, - and ., e.g. s3-credentials'
                            rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                      required:
                      - name
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  labels:
                    additionalProperties:
                      description: LabelValue is the value of a label.
                      maxLength: 63
                      type: string
                      x-kubernetes-validations:
                      - message: a label value must be empty or at most 63 letters,
                          digits, '-', '_' and '.', beginning and ending with a letter
                          or digit
                        rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                    description: Labels are added to the pods of agents.
                    maxProperties: 16
                    type: object
                    x-kubernetes-validations:
                    - message: 'the labels of agents have label names as keys: [prefix/]name
                        with a name of at most 63 letters, digits, ''-'', ''_'' and
                        ''.'''
                      rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                        && k.indexOf('/') <= 253)
                  nodeSelector:
                    additionalProperties:
                      description: LabelValue is the value of a label.
                      maxLength: 63
                      type: string
                      x-kubernetes-validations:
                      - message: a label value must be empty or at most 63 letters,
                          digits, '-', '_' and '.', beginning and ending with a letter
                          or digit
                        rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                    description: NodeSelector are labels that the nodes of agents
                      have.
                    maxProperties: 16
                    type: object
                    x-kubernetes-validations:
                    - message: 'the nodeSelector of agents has label names as keys:
                        [prefix/]name with a name of at most 63 letters, digits, ''-'',
                        ''_'' and ''.'''
                      rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                        && k.indexOf('/') <= 253)
                  repository:
                    description: 'Repository is the etcd image, without its tag, in
                      which agents restore: the cluster''s if it is left out.'
                    maxLength: 255
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: the repository of agents must be an image name without
                        tag or digest, e.g. gcr.io/etcd-development/etcd
                      rule: self.matches('^[a-z0-9]([a-zA-Z0-9.-]*[a-zA-Z0-9])?(:[0-9]{1,5})?(/[a-z0-9]+([._-]+[a-z0-9]+)*)*$')
                  resources:
                    description: Resources of agents. If they are left out, 100m of
                      CPU and 128Mi of memory are requested, and more for a trial
                      of many keys.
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
                      rule: '!has(self.claims) && (!has(self.requests) || size(self.requests)
                        == [''cpu'',''memory'',''ephemeral-storage''].filter(k, k
                        in self.requests).size()) && (!has(self.limits) || size(self.limits)
                        == [''cpu'',''memory'',''ephemeral-storage''].filter(k, k
                        in self.limits).size())'
                    - message: 'the resources of agents must be quantities above 0,
                        e.g. 500m of cpu or 1Gi of memory (512m is half a byte: write
                        512Mi), and requests not above limits'
                      rule: '[''cpu'',''memory'',''ephemeral-storage''].all(k, (!has(self.requests)
                        || !(k in self.requests) || (quantity(string(self.requests[k])).isGreaterThan(quantity(''0''))
                        && (!has(self.limits) || !(k in self.limits) || quantity(string(self.requests[k])).compareTo(quantity(string(self.limits[k])))
                        <= 0))) && (!has(self.limits) || !(k in self.limits) || quantity(string(self.limits[k])).isGreaterThan(quantity(k
                        == ''cpu'' ? ''0'' : ''1M''))))'
                  serviceAccountName:
                    description: ServiceAccountName is whose identity agents have
                      towards the store. They never talk to the Kubernetes API.
                    maxLength: 253
                    type: string
                    x-kubernetes-validations:
                    - message: 'the serviceAccountName of agents must be the name
                        of a ServiceAccount: lower-case letters, digits, - and .,
                        e.g. etcd-backup'
                      rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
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
                      rule: 'self.all(t, (!has(t.key) || size(t.key) <= 317) && (!has(t.value)
                        || size(t.value) <= 63) && (!has(t.operator) || t.operator
                        in ['''',''Exists'',''Equal'']) && (!has(t.effect) || t.effect
                        in ['''',''NoSchedule'',''PreferNoSchedule'',''NoExecute''])
                        && (has(t.operator) && t.operator == ''Exists'' ? (!has(t.value)
                        || t.value == '''') : (has(t.key) && t.key != '''')) && (!has(t.tolerationSeconds)
                        || (has(t.effect) && t.effect == ''NoExecute'')))'
                type: object
              backupRef:
                description: BackupRef is the EtcdBackup, of whatever cluster. One
                  that is only in a store is made known by an EtcdBackup with spec.path.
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
                  BumpRevision is by how much the revision is raised at least. It is raised above every revision that the cluster ever had, whatever
                  was restored before, and all before is compacted, so that clients that watch find out
                  (https://etcd.io/docs/v3.6/op-guide/recovery/). 0 leaves revisions as they were: clients that cache may then keep old data for good.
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
                  Completion is when the data that the cluster had is given up: Automatic (when the restored data has been compared with the
                  backup), Manual (not until this is changed to one of the following), Confirm, or RollBack, which brings it back.
                enum:
                - Automatic
                - Manual
                - Confirm
                - RollBack
                type: string
              latest:
                description: Latest restores the last change that is archived when
                  the restore begins. It is refused if the backup is newer.
                type: boolean
              leaveBehind:
                description: |-
                  LeaveBehind are members that the cluster goes on without although their nodes do not answer, so that nobody knows whether their etcd still runs.
                  Make sure that these machines are off, or that no client reaches them. Members whose node does not exist are left behind without that.
                items:
                  maxLength: 63
                  minLength: 1
                  type: string
                maxItems: 9
                type: array
                x-kubernetes-list-type: set
              pointInTime:
                description: PointInTime is the moment to restore, out of a continuous
                  archive.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: spec.pointInTime must be a moment since 2000, such as 2026-03-01T10:15:30.500000Z
                  rule: self >= timestamp('2000-01-01T00:00:00Z')
              revision:
                description: Revision is the revision to restore, out of a continuous
                  archive. backupRef then only says in which store that is, and of
                  which cluster.
                format: int64
                minimum: 1
                type: integer
              safetyBackup:
                default: Required
                description: 'SafetyBackup is whether the cluster is backed up before:
                  Required, or Skip, e.g. if it no longer serves.'
                enum:
                - Required
                - Skip
                type: string
              survivor:
                description: |-
                  Survivor has the cluster go on with the data of one of its members, after it has lost the majority: instead of backupRef. The one with the
                  latest log is taken, or the one that is named.
                properties:
                  acceptDamage:
                    description: AcceptDamage goes on with a log that is damaged before
                      its end. Writes that come after the damage are lost, although
                      they were acknowledged.
                    type: boolean
                  member:
                    description: Member is its name, such as demo-0. If it is left
                      out, the member with the latest log is taken.
                    maxLength: 63
                    minLength: 1
                    type: string
                type: object
            required:
            - clusterRef
            type: object
            x-kubernetes-validations:
            - message: 'the cluster is given the data of a backup or that of a member:
                set either backupRef or survivor'
              rule: has(self.backupRef) != has(self.survivor)
            - message: 'a survivor is revived with all that it has, and at a later
                revision: leave revision, pointInTime, latest and bumpRevision out'
              rule: '!has(self.survivor) || !has(self.revision) && !has(self.pointInTime)
                && !(has(self.latest) && self.latest) && self.bumpRevision > 0'
            - message: 'clusterRef and backupRef cannot be changed: make another EtcdRestore'
              rule: self.clusterRef == oldSelf.clusterRef && has(self.backupRef) ==
                has(oldSelf.backupRef) && (!has(self.backupRef) || self.backupRef
                == oldSelf.backupRef)
            - message: 'survivor cannot be changed: make another EtcdRestore'
              rule: '!has(self.survivor) || !has(oldSelf.survivor) || self.survivor
                == oldSelf.survivor'
            - message: 'revision, pointInTime and latest cannot be changed: make another
                EtcdRestore'
              rule: has(self.revision) == has(oldSelf.revision) && (!has(self.revision)
                || self.revision == oldSelf.revision) && has(self.pointInTime) ==
                has(oldSelf.pointInTime) && (!has(self.pointInTime) || self.pointInTime
                == oldSelf.pointInTime) && has(self.latest) == has(oldSelf.latest)
                && (!has(self.latest) || self.latest == oldSelf.latest)
            - message: 'bumpRevision cannot be changed: make another EtcdRestore'
              rule: has(self.bumpRevision) == has(oldSelf.bumpRevision) && (!has(self.bumpRevision)
                || self.bumpRevision == oldSelf.bumpRevision)
            - message: 'safetyBackup cannot be changed: make another EtcdRestore'
              rule: has(self.safetyBackup) == has(oldSelf.safetyBackup) && (!has(self.safetyBackup)
                || self.safetyBackup == oldSelf.safetyBackup)
            - message: 'revision, pointInTime and latest are three ways to say how
                far: set one of them'
              rule: '[has(self.revision), has(self.pointInTime), has(self.latest)
                && self.latest].filter(said, said).size() <= 1'
          status:
            default:
              observedGeneration: -1
            description: |-
              Status is what has become of it.

              Until the operator writes it, observedGeneration is -1, so that deployment tools wait.
            properties:
              availableAt:
                description: AvailableAt is when the cluster served again.
                format: date-time
                type: string
              clusterID:
                description: ClusterID is etcd's ID of the restored cluster.
                maxLength: 32
                type: string
              clusterUID:
                description: ClusterUID is that of the EtcdCluster. Another one of
                  its name is none of this restore's.
                maxLength: 64
                type: string
              completedAt:
                description: CompletedAt is when the restore ended.
                format: date-time
                type: string
              conditions:
                description: 'Conditions is Complete: the cluster has the data of
                  the backup, and that was compared, unless notCompared says why not.'
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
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
              digest:
                description: Digest stands for all keys with their values, versions,
                  revisions and leases.
                maxLength: 64
                type: string
              dropsRemovedUsers:
                description: DropsRemovedUsers reports that users and roles removed
                  from the cluster's spec since the backup are not restored.
                type: boolean
              earlierClusterID:
                description: EarlierClusterID and ClusterID are etcd's IDs of the
                  cluster before and after.
                maxLength: 32
                type: string
              earlierLearners:
                description: EarlierLearners is the number of learners that the cluster
                  had when it stopped.
                format: int32
                type: integer
              earlierRevision:
                description: |-
                  EarlierRevision is the last revision of what the cluster had, if all members stopped with the same. Only then its revisions can be
                  raised if it is brought back.
                format: int64
                type: integer
              forgottenAt:
                description: 'ForgottenAt is when Kubernetes had forgotten the pods
                  of members that are left behind and may still run: nobody has heard
                  of their nodes.'
                format: date-time
                type: string
              keys:
                description: Keys is the number of keys of the restored cluster.
                format: int64
                type: integer
              lastRevision:
                description: LastRevision is the last revision of the member with
                  whose data the cluster goes on, when its whole log is applied.
                format: int64
                type: integer
              leftBehind:
                description: |-
                  LeftBehind are the members that the cluster goes on without. Their claims are kept, and no member runs on them again unless the restore is
                  rolled back.
                items:
                  maxLength: 63
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              loss:
                description: Loss describes the writes that a recovery from quorum
                  loss discards, as far as they are known.
                maxLength: 4096
                type: string
              lostMembers:
                description: LostMembers became unreachable during the restore, which
                  continued with the majority. The operator replaces them.
                items:
                  maxLength: 63
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              members:
                description: Members are those whose volumes are filled.
                items:
                  maxLength: 63
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              newMember:
                description: NewMember is the member that the restore has made, since
                  all others are left behind.
                maxLength: 63
                type: string
              noSurvivor:
                description: NoSurvivor is whether the data of no member can be used
                  that could be reached, so that only a backup is left.
                type: boolean
              notCompared:
                description: NotCompared is why the restore went on although what
                  the cluster serves was not compared with what its volumes were filled
                  with.
                maxLength: 4096
                type: string
              observedGeneration:
                description: ObservedGeneration is the metadata.generation that this
                  status is about.
                format: int64
                type: integer
              phase:
                description: |-
                  Phase is how far it is: Pending, Checking (on the node of each member all that is to be restored is read through, and room is looked
                  for), BackingUp (a safety backup is made), Stopping (members stop), Filling (volumes are given the data), Starting, Comparing (the data
                  is compared with the backup), Restored (waiting for spec.completion), Confirming (the earlier data is deleted) and Completed; or
                  RollingBack and RolledBack; or Failed, before anything was touched.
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
                type: string
              progress:
                description: Progress is how much was read from the store in the phases
                  Checking and Filling, as long as that goes on.
                properties:
                  read:
                    anyOf:
                    - type: integer
                    - type: string
                    description: Read is how many bytes they have read from the store,
                      all together.
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                    x-kubernetes-int-or-string: true
                  total:
                    anyOf:
                    - type: integer
                    - type: string
                    description: 'Total is how many they have to read: all of it once
                      to check, and once for each member.'
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                    x-kubernetes-int-or-string: true
                required:
                - read
                - total
                type: object
              progressedAt:
                description: |-
                  ProgressedAt is when that last grew. If volumes are not filled for too long after it, the restore is rolled back. In the phases Starting, Confirming and RollingBack
                  it is when these began, and in BackingUp and Stopping since when something is in the way.
                format: date-time
                type: string
              raftIndex:
                description: RaftIndex is the value that the raft index is raised
                  above, so that clients with an earlier simple token do not hang.
                  0 leaves it unchanged.
                format: int64
                type: integer
              raisedTo:
                description: 'RaisedTo is the revision that the data on the volumes
                  is raised to: above all that clients of the cluster have seen. 0
                  leaves it as it is.'
                format: int64
                type: integer
              revision:
                description: Revision is that which the restored cluster began with,
                  and Keys how many keys it had.
                format: int64
                type: integer
              safetyBackup:
                description: SafetyBackup is the EtcdBackup that was made before.
                maxLength: 63
                type: string
              startedAt:
                description: StartedAt is when the restore began, StoppedAt when members
                  were stopped.
                format: date-time
                type: string
              stoppedAt:
                description: StoppedAt is when the members were told to stop.
                format: date-time
                type: string
              survivors:
                description: Survivors is what was found on the volumes that could
                  be read, if the cluster is to go on with the data of a member.
                items:
                  description: SurvivorStatus is what a member has on its volumes.
                  properties:
                    beyond:
                      description: Beyond is the number of these entries.
                      format: int64
                      type: integer
                    lastIndex:
                      description: LastIndex is the index of that entry.
                      format: int64
                      type: integer
                    lastTerm:
                      description: 'LastTerm and LastIndex are those of the last entry
                        of its log. The highest has the latest log: first the term
                        counts, then the index.'
                      format: int64
                      type: integer
                    name:
                      description: Name is that of the member.
                      maxLength: 63
                      type: string
                    problem:
                      description: Problem is what is wrong with its data.
                      maxLength: 1024
                      type: string
                    revision:
                      description: Revision is the last in its database, and Beyond
                        how many entries its log has after that. They are applied
                        when the member is revived.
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
                description: TargetRevision is what spec.latest was when the restore
                  began.
                format: int64
                type: integer
              verdict:
                description: Verdict is why the restore is rolled back, or how the
                  restored data differs from the backup.
                maxLength: 32768
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'metadata.name must be at most 50 characters: names of Jobs are
            made from it'
          messageExpression: '''metadata.name %s has %d characters, must have at most
            50: names of Jobs are made from it''.format([self.metadata.name, size(self.metadata.name)])'
          optionalOldSelf: true
          rule: oldSelf.hasValue() || size(self.metadata.name) <= 50
        - message: 'metadata.name must be of lower-case letters, digits and ''-'',
            without dots: names of Jobs are made from it'
          optionalOldSelf: true
          rule: oldSelf.hasValue() || self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
        - fieldPath: .spec.completion
          message: 'spec.completion is Confirm or RollBack only once there is something
            to confirm or to roll back: begin with Automatic or Manual'
          optionalOldSelf: true
          rule: oldSelf.hasValue() || !has(self.spec.completion) || self.spec.completion
            in ['Automatic','Manual']
        - fieldPath: .spec.completion
          message: 'spec.completion cannot become RollBack: what the cluster had is
            given up; make another EtcdRestore, such as of status.safetyBackup'
          optionalOldSelf: true
          rule: '!has(self.spec.completion) || self.spec.completion != ''RollBack''
            || !has(self.status) || !has(self.status.phase) || !(self.status.phase
            in [''Confirming'',''Completed'']) || !oldSelf.hasValue() || (has(oldSelf.value().spec.completion)
            && oldSelf.value().spec.completion == ''RollBack'')'
        - fieldPath: .spec.completion
          message: 'spec.completion cannot become Confirm: the cluster is given back
            what it had; make another EtcdRestore'
          optionalOldSelf: true
          rule: '!has(self.spec.completion) || self.spec.completion != ''Confirm''
            || !has(self.status) || !has(self.status.phase) || !(self.status.phase
            in [''RollingBack'',''RolledBack'']) || !oldSelf.hasValue() || (has(oldSelf.value().spec.completion)
            && oldSelf.value().spec.completion == ''Confirm'')'
    served: true
    storage: true
    subresources:
      status: {}
