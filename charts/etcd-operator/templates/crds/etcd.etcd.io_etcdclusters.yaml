{{- /* Generated from config/crd/bases by hack/chart-crds.sh. Do not edit. */}}
{{- if .Values.crds.install }}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    {{- if .Values.crds.keep }}
    helm.sh/resource-policy: keep
    {{- end }}
    controller-gen.kubebuilder.io/version: v0.23.0
  name: etcdclusters.etcd.etcd.io
spec:
  group: etcd.etcd.io
  names:
    kind: EtcdCluster
    listKind: EtcdClusterList
    plural: etcdclusters
    shortNames:
    - etcd
    singular: etcdcluster
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - description: Members that serve, of those wanted
      jsonPath: .status.ready
      name: Ready
      type: string
    - description: The etcd version that the whole cluster runs
      jsonPath: .status.version
      name: Version
      type: string
    - description: The member that leads
      jsonPath: .status.leader
      name: Leader
      type: string
    - description: The largest member database
      jsonPath: .status.dbSize
      name: DB size
      type: string
    - description: Summary of the conditions
      jsonPath: .status.phase
      name: Status
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - description: What is being done or waited for
      jsonPath: .status.conditions[?(@.type=="Progressing")].message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          EtcdCluster is one etcd cluster: what it should be (spec) and what was last seen of it (status).

          Its name begins the names of everything that belongs to it (Services, StatefulSets, pods, DNS names), so it
          is limited to 40 characters of a DNS label.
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
            description: Spec is the cluster that is wanted.
            properties:
              backup:
                description: Backup says where the cluster is backed up to, when,
                  and what is kept.
                properties:
                  agent:
                    description: Agent is how the pods run that move the data.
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
                            with a name of at most 63 letters, digits, '-', '_' and
                            '.'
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
                        description: ImagePullSecrets are for the images of agents,
                          beside those of the cluster's podTemplate.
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
                              digits, '-', '_' and '.', beginning and ending with
                              a letter or digit
                            rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                        description: Labels are added to the pods of agents.
                        maxProperties: 16
                        type: object
                        x-kubernetes-validations:
                        - message: 'the labels of agents have label names as keys:
                            [prefix/]name with a name of at most 63 letters, digits,
                            ''-'', ''_'' and ''.'''
                          rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                            && k.indexOf('/') <= 253)
                      nodeSelector:
                        additionalProperties:
                          description: LabelValue is the value of a label.
                          maxLength: 63
                          type: string
                          x-kubernetes-validations:
                          - message: a label value must be empty or at most 63 letters,
                              digits, '-', '_' and '.', beginning and ending with
                              a letter or digit
                            rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                        description: NodeSelector are labels that the nodes of agents
                          have.
                        maxProperties: 16
                        type: object
                        x-kubernetes-validations:
                        - message: 'the nodeSelector of agents has label names as
                            keys: [prefix/]name with a name of at most 63 letters,
                            digits, ''-'', ''_'' and ''.'''
                          rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                            && k.indexOf('/') <= 253)
                      repository:
                        description: 'Repository is the etcd image, without its tag,
                          in which agents restore: the cluster''s if it is left out.'
                        maxLength: 255
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: the repository of agents must be an image name
                            without tag or digest, e.g. gcr.io/etcd-development/etcd
                          rule: self.matches('^[a-z0-9]([a-zA-Z0-9.-]*[a-zA-Z0-9])?(:[0-9]{1,5})?(/[a-z0-9]+([._-]+[a-z0-9]+)*)*$')
                      resources:
                        description: Resources of agents. If they are left out, 100m
                          of CPU and 128Mi of memory are requested, and more for a
                          trial of many keys.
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
                        - message: 'the resources of agents are requests and limits
                            of cpu, memory and ephemeral-storage: remove the others'
                          rule: '!has(self.claims) && (!has(self.requests) || size(self.requests)
                            == [''cpu'',''memory'',''ephemeral-storage''].filter(k,
                            k in self.requests).size()) && (!has(self.limits) || size(self.limits)
                            == [''cpu'',''memory'',''ephemeral-storage''].filter(k,
                            k in self.limits).size())'
                        - message: 'the resources of agents must be quantities above
                            0, e.g. 500m of cpu or 1Gi of memory (512m is half a byte:
                            write 512Mi), and requests not above limits'
                          rule: '[''cpu'',''memory'',''ephemeral-storage''].all(k,
                            (!has(self.requests) || !(k in self.requests) || (quantity(string(self.requests[k])).isGreaterThan(quantity(''0''))
                            && (!has(self.limits) || !(k in self.limits) || quantity(string(self.requests[k])).compareTo(quantity(string(self.limits[k])))
                            <= 0))) && (!has(self.limits) || !(k in self.limits) ||
                            quantity(string(self.limits[k])).isGreaterThan(quantity(k
                            == ''cpu'' ? ''0'' : ''1M''))))'
                      serviceAccountName:
                        description: ServiceAccountName is whose identity agents have
                          towards the store. They never talk to the Kubernetes API.
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: 'the serviceAccountName of agents must be the name
                            of a ServiceAccount: lower-case letters, digits, - and
                            ., e.g. etcd-backup'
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
                            PreferNoSchedule or NoExecute, tolerationSeconds with
                            NoExecute only, and keys of at most 317 characters, values
                            of at most 63
                          rule: 'self.all(t, (!has(t.key) || size(t.key) <= 317) &&
                            (!has(t.value) || size(t.value) <= 63) && (!has(t.operator)
                            || t.operator in ['''',''Exists'',''Equal'']) && (!has(t.effect)
                            || t.effect in ['''',''NoSchedule'',''PreferNoSchedule'',''NoExecute''])
                            && (has(t.operator) && t.operator == ''Exists'' ? (!has(t.value)
                            || t.value == '''') : (has(t.key) && t.key != '''')) &&
                            (!has(t.tolerationSeconds) || (has(t.effect) && t.effect
                            == ''NoExecute'')))'
                    type: object
                  continuous:
                    description: Continuous stores all changes beside the backups,
                      so that the cluster can be restored to any moment.
                    properties:
                      baseEvery:
                        default: 24h
                        description: BaseEvery is how often a backup is made that
                          restores begin with.
                        maxLength: 32
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: spec.backup.continuous.baseEvery must be a duration
                            of hours, minutes and seconds from 10m to 720h, e.g. 24h
                          messageExpression: '''spec.backup.continuous.baseEvery is
                            %s, must be a duration of hours, minutes and seconds from
                            10m to 720h, e.g. 24h''.format([self])'
                          rule: self.matches('^[0-9]') && self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$')
                            && duration(self) >= duration('10m') && duration(self)
                            <= duration('720h')
                      flushInterval:
                        default: 5s
                        description: FlushInterval is after what time a change is
                          on the store.
                        maxLength: 32
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: spec.backup.continuous.flushInterval must be a
                            duration of hours, minutes and seconds from 1s to 5m,
                            e.g. 5s
                          messageExpression: '''spec.backup.continuous.flushInterval
                            is %s, must be a duration of hours, minutes and seconds
                            from 1s to 5m, e.g. 5s''.format([self])'
                          rule: self.matches('^[0-9]') && self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$')
                            && duration(self) >= duration('1s') && duration(self)
                            <= duration('5m')
                      keepFor:
                        default: 168h
                        description: KeepFor is how far back the cluster can be restored
                          to any moment. What is older is removed.
                        maxLength: 32
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: spec.backup.continuous.keepFor must be a duration
                            of hours, minutes and seconds from 1h to 87600h, e.g.
                            168h
                          messageExpression: '''spec.backup.continuous.keepFor is
                            %s, must be a duration of hours, minutes and seconds from
                            1h to 87600h, e.g. 168h''.format([self])'
                          rule: self.matches('^[0-9]') && self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$')
                            && duration(self) >= duration('1h') && duration(self)
                            <= duration('87600h')
                      segmentSize:
                        anyOf:
                        - type: integer
                        - type: string
                        default: 8Mi
                        description: SegmentSize is how much is collected at most
                          before it is stored at once. The archiver holds a few times
                          as much in memory.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                        x-kubernetes-int-or-string: true
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .segmentSize
                      message: spec.backup.continuous.segmentSize must be a quantity
                        from 1Mi to 64Mi, e.g. 8Mi
                      messageExpression: '''spec.backup.continuous.segmentSize is
                        %s, must be a quantity from 1Mi to 64Mi, e.g. 8Mi''.format([self.segmentSize])'
                      rule: '!has(self.segmentSize) || (size(string(self.segmentSize))
                        <= 32 && isQuantity(string(self.segmentSize)) && quantity(string(self.segmentSize)).compareTo(quantity(''1Mi''))
                        >= 0 && quantity(string(self.segmentSize)).compareTo(quantity(''64Mi''))
                        <= 0)'
                  drill:
                    description: Drill tries now and then whether a backup can be
                      restored, and how long that takes.
                    properties:
                      schedule:
                        description: Schedule is as that of backups.
                        maxLength: 128
                        type: string
                        x-kubernetes-validations:
                        - message: 'a schedule has five fields as in cron: minute
                            (0-59), hour (0-23), day of month (1-31), month (1-12)
                            and day of week (0-7), such as 15 3 * * *; or it is @hourly,
                            @daily, @weekly or @monthly'
                          rule: self.matches('(?i)^ *(@(hourly|daily|midnight|weekly|monthly|yearly|annually)|([*?]|[0-5]?[0-9](-[0-5]?[0-9])?)(/0*[1-9][0-9]*)?(,([*?]|[0-5]?[0-9](-[0-5]?[0-9])?)(/0*[1-9][0-9]*)?)*
                            +([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?(,([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?)*
                            +([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?(,([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?)*
                            +([*?]|(0?[1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?(,([*?]|(0?[1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?)*
                            +([*?]|([0-7]|sun|mon|tue|wed|thu|fri|sat)(-([0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?(,([*?]|([0-7]|sun|mon|tue|wed|thu|fri|sat)(-([0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?)*)
                            *$')
                        - message: 'the months of the schedule do not have its day,
                            so that it would never be due: every month has the days
                            1 to 28'
                          rule: '!self.matches(''(?i)^ *[^ ]+ +[^ ]+ +(3[01]([,-]3[01])*
                            +(0?2|feb)|31 +(0?[2469]|11|feb|apr|jun|sep|nov)(,(0?[2469]|11|feb|apr|jun|sep|nov))*)
                            +[*?] *$'')'
                      timeZone:
                        description: TimeZone is UTC if it is left out.
                        maxLength: 64
                        type: string
                        x-kubernetes-validations:
                        - message: a time zone is a name of the IANA database, in
                            its spelling, such as Europe/Berlin, or UTC
                          rule: self.matches('^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+){0,2}$')
                            && self != 'Local' && timestamp('2000-01-01T00:00:00Z').getHours(self)
                            >= 0
                    required:
                    - schedule
                    type: object
                  encryption:
                    description: Encryption encrypts what is stored. EtcdBackups that
                      name no store use it too.
                    properties:
                      identitySecret:
                        description: IdentitySecret has, under identity.txt, a private
                          key that fits. It is needed to verify a backup, and to restore
                          it.
                        properties:
                          name:
                            description: Name of the Secret.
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
                      recipients:
                        description: Recipients are public keys of age, such as age-keygen
                          prints. Who has one of the private keys can read the backup.
                        items:
                          maxLength: 64
                          type: string
                        maxItems: 8
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: set
                        x-kubernetes-validations:
                        - message: 'recipients are public keys of age, as age-keygen
                            prints them: age1 and 58 more letters and digits'
                          rule: self.all(r, r.matches('^age1[02-9ac-hj-np-z]{58}$'))
                    required:
                    - recipients
                    type: object
                  retention:
                    default:
                      keepLast: 7
                    description: Retention is which of the scheduled backups are kept.
                      The last verified one is never removed.
                    properties:
                      keepDaily:
                        description: KeepDaily is for how many days the newest of
                          each day is kept.
                        format: int32
                        maximum: 10000
                        minimum: 0
                        type: integer
                      keepLast:
                        description: KeepLast is how many of the newest are kept.
                        format: int32
                        maximum: 10000
                        minimum: 0
                        type: integer
                      keepMonthly:
                        description: KeepMonthly is for how many months the newest
                          of each month is kept.
                        format: int32
                        maximum: 10000
                        minimum: 0
                        type: integer
                      keepWeekly:
                        description: KeepWeekly is for how many weeks, from Monday
                          on, the newest of each week is kept.
                        format: int32
                        maximum: 10000
                        minimum: 0
                        type: integer
                      keepWithin:
                        description: KeepWithin keeps all that are at most so much
                          older than the newest, such as 72h.
                        maxLength: 32
                        type: string
                        x-kubernetes-validations:
                        - message: spec.backup.retention.keepWithin must be a duration
                            of hours, minutes and seconds up to 876000h, e.g. 72h
                          messageExpression: '''spec.backup.retention.keepWithin is
                            %s, must be a duration of hours, minutes and seconds up
                            to 876000h, e.g. 72h''.format([self])'
                          rule: self.matches('^[0-9]') && self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$')
                            && duration(self) <= duration('876000h')
                    type: object
                  schedule:
                    description: |-
                      Schedule is when backups are made, in the form of cron (minute, hour, day of month, month and day of week), or
                      one of @hourly, @daily, @weekly and @monthly. Without it only EtcdBackups that people make are made.
                    maxLength: 128
                    type: string
                    x-kubernetes-validations:
                    - message: 'a schedule has five fields as in cron: minute (0-59),
                        hour (0-23), day of month (1-31), month (1-12) and day of
                        week (0-7), such as 15 3 * * *; or it is @hourly, @daily,
                        @weekly or @monthly'
                      rule: self.matches('(?i)^ *(@(hourly|daily|midnight|weekly|monthly|yearly|annually)|([*?]|[0-5]?[0-9](-[0-5]?[0-9])?)(/0*[1-9][0-9]*)?(,([*?]|[0-5]?[0-9](-[0-5]?[0-9])?)(/0*[1-9][0-9]*)?)*
                        +([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?(,([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?)*
                        +([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?(,([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?)*
                        +([*?]|(0?[1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?(,([*?]|(0?[1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?)*
                        +([*?]|([0-7]|sun|mon|tue|wed|thu|fri|sat)(-([0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?(,([*?]|([0-7]|sun|mon|tue|wed|thu|fri|sat)(-([0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?)*)
                        *$')
                    - message: 'the months of the schedule do not have its day, so
                        that it would never be due: every month has the days 1 to
                        28'
                      rule: '!self.matches(''(?i)^ *[^ ]+ +[^ ]+ +(3[01]([,-]3[01])*
                        +(0?2|feb)|31 +(0?[2469]|11|feb|apr|jun|sep|nov)(,(0?[2469]|11|feb|apr|jun|sep|nov))*)
                        +[*?] *$'')'
                  store:
                    description: Store is where backups are kept. EtcdBackups of the
                      cluster that name no store go there.
                    properties:
                      azure:
                        description: Azure is a container of Azure Blob Storage.
                        properties:
                          account:
                            description: Account is the storage account.
                            maxLength: 24
                            minLength: 3
                            type: string
                            x-kubernetes-validations:
                            - message: account is the name of a storage account, of
                                lower-case letters and digits, e.g. mybackups
                              rule: self.matches('^[a-z0-9]+$')
                          caSecret:
                            description: CASecret has, under ca.crt, whom to trust
                              for the endpoint's certificate.
                            properties:
                              name:
                                description: Name of the Secret.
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
                          container:
                            description: Container has to exist.
                            maxLength: 63
                            minLength: 3
                            type: string
                            x-kubernetes-validations:
                            - message: 'container is the name of a container: lower-case
                                letters, digits and single -, e.g. etcd-backups'
                              rule: self.matches('^[a-z0-9](-?[a-z0-9])*$')
                          credentialsSecret:
                            description: CredentialsSecret has account-key or sas-token.
                              Without it the workload identity of the agents' service
                              account is used.
                            properties:
                              name:
                                description: Name of the Secret.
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
                          encryptionScope:
                            description: EncryptionScope is what blobs are encrypted
                              with; the container's own if it is left out.
                            maxLength: 63
                            minLength: 4
                            pattern: ^[A-Za-z0-9-]+$
                            type: string
                          endpoint:
                            description: Endpoint is the URL of the account; https://<account>.blob.core.windows.net
                              if it is left out.
                            maxLength: 512
                            type: string
                            x-kubernetes-validations:
                            - message: endpoint is the URL of a server, such as https://s3.example.com:9000
                              rule: isURL(self) && self.matches('^https?://[^/?#@]+(/[^?#@]*)?$')
                          prefix:
                            description: Prefix is what the names of all blobs begin
                              with, without a slash at its end.
                            maxLength: 256
                            type: string
                            x-kubernetes-validations:
                            - message: a prefix or path is made of elements of letters,
                                digits, _, - and ., separated by single slashes, none
                                of which begins with a dot, e.g. prod/etcd without
                                a slash at its end
                              rule: size(self) == 0 || self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')
                                && !self.matches('(^|/)[.]')
                        required:
                        - account
                        - container
                        type: object
                      gcs:
                        description: GCS is a bucket of Google Cloud Storage.
                        properties:
                          bucket:
                            description: Bucket has to exist.
                            maxLength: 222
                            minLength: 3
                            type: string
                            x-kubernetes-validations:
                            - message: 'a bucket is given by its name alone, without
                                gs:// and a path: lower-case letters, digits, -, _
                                and ., e.g. etcd-backups'
                              rule: self.matches('^[a-z0-9]([a-z0-9_-]*[a-z0-9])?([.][a-z0-9]([a-z0-9_-]*[a-z0-9])?)*$')
                          caSecret:
                            description: CASecret has, under ca.crt, whom to trust
                              for the endpoint's certificate.
                            properties:
                              name:
                                description: Name of the Secret.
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
                          credentialsSecret:
                            description: |-
                              CredentialsSecret has the key of a service account, or an external_account, under service-account.json. Without it the
                              identity of the agents' service account is used.
                            properties:
                              name:
                                description: Name of the Secret.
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
                          endpoint:
                            description: Endpoint is the URL of the server; Google's
                              if it is left out.
                            maxLength: 512
                            type: string
                            x-kubernetes-validations:
                            - message: endpoint is the URL of a server, such as https://s3.example.com:9000
                              rule: isURL(self) && self.matches('^https?://[^/?#@]+(/[^?#@]*)?$')
                          kmsKeyName:
                            description: KMSKeyName is the full name of the key that
                              objects are encrypted with; the bucket's own if it is
                              left out.
                            maxLength: 512
                            minLength: 1
                            pattern: ^[!-~]+$
                            type: string
                          prefix:
                            description: Prefix is what the names of all objects begin
                              with, without a slash at its end.
                            maxLength: 256
                            type: string
                            x-kubernetes-validations:
                            - message: a prefix or path is made of elements of letters,
                                digits, _, - and ., separated by single slashes, none
                                of which begins with a dot, e.g. prod/etcd without
                                a slash at its end
                              rule: size(self) == 0 || self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')
                                && !self.matches('(^|/)[.]')
                          workloadIdentityProvider:
                            description: |-
                              WorkloadIdentityProvider is the full name of the provider by which Google knows the service accounts of a cluster
                              outside GKE.
                            maxLength: 256
                            pattern: ^projects/[0-9]+/locations/global/workloadIdentityPools/[a-z0-9-]+/providers/[a-z0-9-]+$
                            type: string
                        required:
                        - bucket
                        type: object
                      s3:
                        description: S3 is a bucket of Amazon S3, or of a server that
                          speaks its protocol.
                        properties:
                          bucket:
                            description: Bucket has to exist.
                            maxLength: 63
                            minLength: 3
                            type: string
                            x-kubernetes-validations:
                            - message: 'a bucket is given by its name alone, without
                                s3:// and a path: lower-case letters, digits, - and
                                ., e.g. etcd-backups'
                              rule: self.matches('^[a-z0-9]([a-z0-9-]*[a-z0-9])?([.][a-z0-9]([a-z0-9-]*[a-z0-9])?)*$')
                          caSecret:
                            description: CASecret has, under ca.crt, whom to trust
                              for the endpoint's certificate.
                            properties:
                              name:
                                description: Name of the Secret.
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
                          credentialsSecret:
                            description: |-
                              CredentialsSecret has the keys access-key-id, secret-access-key and, for temporary ones, session-token. Without it
                              the identity of the agents' service account is used.
                            properties:
                              name:
                                description: Name of the Secret.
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
                          endpoint:
                            description: Endpoint is the URL of the server; Amazon's
                              for the region if it is left out.
                            maxLength: 512
                            type: string
                            x-kubernetes-validations:
                            - message: endpoint is the URL of a server, such as https://s3.example.com:9000
                              rule: isURL(self) && self.matches('^https?://[^/?#@]+(/[^?#@]*)?$')
                          kmsKeyID:
                            description: KMSKeyID is the key for aws:kms; the bucket's
                              own if it is left out.
                            maxLength: 512
                            minLength: 1
                            pattern: ^[!-~]+$
                            type: string
                          pathStyle:
                            description: PathStyle puts the bucket into the URL's
                              path, not into the host's name, as most servers other
                              than Amazon's need.
                            type: boolean
                          prefix:
                            description: Prefix is what the names of all objects begin
                              with, without a slash at its end.
                            maxLength: 256
                            type: string
                            x-kubernetes-validations:
                            - message: a prefix or path is made of elements of letters,
                                digits, _, - and ., separated by single slashes, none
                                of which begins with a dot, e.g. prod/etcd without
                                a slash at its end
                              rule: size(self) == 0 || self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')
                                && !self.matches('(^|/)[.]')
                          region:
                            default: us-east-1
                            description: Region of the bucket.
                            maxLength: 64
                            type: string
                            x-kubernetes-validations:
                            - message: a region has lower-case letters, digits and
                                -, e.g. eu-central-1
                              rule: self.matches('^[a-z0-9][a-z0-9-]*$')
                          serverSideEncryption:
                            description: 'ServerSideEncryption asks the server to
                              encrypt what it stores: AES256, or aws:kms.'
                            enum:
                            - AES256
                            - aws:kms
                            type: string
                        required:
                        - bucket
                        type: object
                        x-kubernetes-validations:
                        - message: 'kmsKeyID is for serverSideEncryption aws:kms only:
                            set that, or remove kmsKeyID'
                          rule: '!has(self.kmsKeyID) || (has(self.serverSideEncryption)
                            && self.serverSideEncryption == ''aws:kms'')'
                      volume:
                        description: Volume is a directory of a PersistentVolumeClaim
                          in the same namespace.
                        properties:
                          claimName:
                            description: |-
                              ClaimName is the PersistentVolumeClaim. Agents on all nodes have to reach it, so it is ReadWriteMany unless all run
                              on one node.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'claimName must be the name of a PersistentVolumeClaim:
                                lower-case letters, digits, - and ., e.g. backups'
                              rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                          path:
                            description: Path is the directory on the volume; its
                              root if it is left out.
                            maxLength: 256
                            type: string
                            x-kubernetes-validations:
                            - message: a prefix or path is made of elements of letters,
                                digits, _, - and ., separated by single slashes, none
                                of which begins with a dot, e.g. prod/etcd without
                                a slash at its end
                              rule: size(self) == 0 || self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')
                                && !self.matches('(^|/)[.]')
                        required:
                        - claimName
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: 'the endpoint of s3 and gcs has no path: write the
                        bucket into bucket, and what comes after it into prefix'
                      messageExpression: '''endpoint %s has a path, but s3 and gcs
                        know none: write the bucket into bucket, and what comes after
                        it into prefix''.format([has(self.s3) ? self.s3.endpoint :
                        self.gcs.endpoint])'
                      rule: (!has(self.s3) || !has(self.s3.endpoint) || !self.s3.endpoint.matches('^[^/]+//[^/]+/+[^/]'))
                        && (!has(self.gcs) || !has(self.gcs.endpoint) || !self.gcs.endpoint.matches('^[^/]+//[^/]+/+[^/]'))
                    - message: 'a store is exactly one of s3, gcs, azure and volume:
                        set one of them'
                      rule: '[has(self.s3), has(self.gcs), has(self.azure), has(self.volume)].filter(given,
                        given).size() == 1'
                  suspend:
                    description: Suspend stops making and removing backups by schedule,
                      and drills.
                    type: boolean
                  timeZone:
                    description: TimeZone is that of the schedule, such as Europe/Berlin;
                      UTC if it is left out.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: a time zone is a name of the IANA database, in its
                        spelling, such as Europe/Berlin, or UTC
                      rule: self.matches('^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+){0,2}$')
                        && self != 'Local' && timestamp('2000-01-01T00:00:00Z').getHours(self)
                        >= 0
                  verification:
                    default:
                      mode: Always
                    description: Verification is which of the scheduled backups are
                      restored on trial and compared with the cluster.
                    properties:
                      every:
                        description: Every is of how many scheduled backups one is
                          verified, in mode Sampled.
                        format: int32
                        maximum: 1000
                        minimum: 2
                        type: integer
                      mode:
                        default: Always
                        description: Mode is Always, Sampled (one of every few) or
                          Never.
                        enum:
                        - Always
                        - Never
                        - Sampled
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: 'every is for mode Sampled, which needs it: set both
                        or neither'
                      rule: (has(self.every) && self.every > 0) == (self.mode == 'Sampled')
                required:
                - store
                type: object
                x-kubernetes-validations:
                - message: 'timeZone is for the schedule: set schedule, or remove
                    timeZone'
                  rule: '!has(self.timeZone) || has(self.schedule)'
              bootstrap:
                description: |-
                  Bootstrap is what a new cluster begins with. Without it a new cluster is empty. It can be corrected until the cluster has its
                  data; from then on only mirroring can be ended.
                properties:
                  backupRef:
                    description: BackupRef is the EtcdBackup whose data the cluster
                      begins with.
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
                  bumpRevision:
                    description: BumpRevision is as in an EtcdRestore. Left out, it
                      is 0 with source.
                    format: int64
                    maximum: 1000000000000
                    minimum: 0
                    type: integer
                  latest:
                    description: Latest has the cluster begin with the last change
                      that is archived when it is made.
                    type: boolean
                  mirror:
                    description: |-
                      Mirror is Follow: the cluster repeats all that the source does, with the same revisions, without clients; then CutOver: when it has all
                      of it, clients are let in.
                    enum:
                    - Follow
                    - CutOver
                    type: string
                  pointInTime:
                    description: PointInTime is the moment whose data the cluster
                      begins with, out of a continuous archive.
                    format: date-time
                    type: string
                    x-kubernetes-validations:
                    - message: spec.bootstrap.pointInTime must be a moment since 2000,
                        such as 2026-03-01T10:15:30.500000Z
                      rule: self >= timestamp('2000-01-01T00:00:00Z')
                  revision:
                    description: Revision is the revision that the cluster begins
                      with, out of a continuous archive. backupRef then only says
                      in which store that is, and of which cluster.
                    format: int64
                    minimum: 1
                    type: integer
                  source:
                    description: Source is an etcd outside whose data the cluster
                      begins with. EtcdBackup <cluster>-import is made of it first.
                    properties:
                      credentialsSecret:
                        description: |-
                          CredentialsSecret is a Secret with username and password, if it asks who is there. The user has to be root, as only root may
                          have a snapshot.
                        properties:
                          name:
                            description: Name of the Secret.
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
                      endpoints:
                        description: 'Endpoints are the URLs where its members serve
                          clients: one of each member, not of something in front of
                          them.'
                        items:
                          description: EtcdEndpoint is the URL where a member of etcd
                            serves clients.
                          maxLength: 256
                          type: string
                          x-kubernetes-validations:
                          - message: an endpoint is the URL where a member of etcd
                              serves clients, without a path and a slash at its end,
                              such as https://10.0.0.1:2379
                            rule: isURL(self) && self.matches('^https?://([A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?|[[][0-9A-Fa-f:.]+[]])(:[0-9]{1,5})?$')
                        maxItems: 9
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: set
                      tlsSecret:
                        description: TLSSecret is a Secret with ca.crt, whom to trust
                          for its certificates, and with tls.crt and tls.key if it
                          asks for one of the client.
                        properties:
                          name:
                            description: Name of the Secret.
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
                    required:
                    - endpoints
                    type: object
                    x-kubernetes-validations:
                    - message: endpoints are https:// with tlsSecret, which says whom
                        to trust, and http:// without
                      rule: 'has(self.tlsSecret) ? self.endpoints.all(e, e.startsWith(''https://''))
                        : self.endpoints.all(e, e.startsWith(''http://''))'
                type: object
                x-kubernetes-validations:
                - message: 'spec.bootstrap is a backup or an etcd outside: set one
                    of backupRef and source'
                  rule: has(self.backupRef) != has(self.source)
                - message: 'spec.bootstrap.mirror follows the etcd of spec.bootstrap.source:
                    set that as well, or leave mirror out'
                  rule: '!has(self.mirror) || has(self.source)'
                - message: 'spec.bootstrap.revision, pointInTime and latest say how
                    far what was archived beside a backup is to be followed: set backupRef
                    as well, or leave them out'
                  rule: has(self.backupRef) || !has(self.revision) && !has(self.pointInTime)
                    && !has(self.latest)
                - message: 'spec.bootstrap.revision, pointInTime and latest are three
                    ways to say how far: set one of them'
                  rule: '[has(self.revision), has(self.pointInTime), has(self.latest)
                    && self.latest].filter(said, said).size() <= 1'
              config:
                additionalProperties:
                  description: ConfigValue is the value of an etcd setting, as it
                    would be written after the flag.
                  maxLength: 512
                  type: string
                description: |-
                  Config holds etcd settings by the names of etcd's command-line flags without the dashes, e.g.
                  "snapshot-count": "10000" (https://etcd.io/docs/v3.6/op-guide/configuration/). Refused are flags that no
                  etcd 3.5 to 3.7 has, flags that spec.version does not have, values that etcd would not start with, and
                  what the operator owns (names, URLs, cluster membership, directories, certificates, logging format).
                maxProperties: 64
                type: object
                x-kubernetes-validations:
                - message: 'spec.config knows no such etcd flag: keys are names of
                    etcd 3.5 to 3.7 flags without leading dashes, e.g. snapshot-count'
                  messageExpression: '''spec.config knows no etcd flag called %s:
                    keys are names of etcd 3.5 to 3.7 flags without leading dashes,
                    e.g. snapshot-count (https://etcd.io/docs/v3.6/op-guide/configuration/)''.format([self.filter(k,
                    !(k in [''auth-token-ttl'',''auto-compaction-mode'',''auto-compaction-retention'',''backend-batch-interval'',''backend-batch-limit'',''backend-bbolt-freelist-type'',''bcrypt-cost'',''bootstrap-defrag-threshold-megabytes'',''cipher-suites'',''compact-hash-check-time'',''compaction-batch-limit'',''compaction-sleep-interval'',''corrupt-check-time'',''cors'',''distributed-tracing-address'',''distributed-tracing-instance-id'',''distributed-tracing-sampling-rate'',''distributed-tracing-service-name'',''downgrade-check-time'',''election-timeout'',''enable-distributed-tracing'',''enable-grpc-gateway'',''experimental-bootstrap-defrag-threshold-megabytes'',''experimental-compact-hash-check-enabled'',''experimental-compact-hash-check-time'',''experimental-compaction-batch-limit'',''experimental-compaction-sleep-interval'',''experimental-corrupt-check-time'',''experimental-distributed-tracing-address'',''experimental-distributed-tracing-instance-id'',''experimental-distributed-tracing-sampling-rate'',''experimental-distributed-tracing-service-name'',''experimental-downgrade-check-time'',''experimental-enable-distributed-tracing'',''experimental-enable-lease-checkpoint'',''experimental-enable-lease-checkpoint-persist'',''experimental-initial-corrupt-check'',''experimental-memory-mlock'',''experimental-snapshot-catchup-entries'',''experimental-stop-grpc-service-on-defrag'',''experimental-txn-mode-write-with-shared-buffer'',''experimental-warning-apply-duration'',''experimental-warning-unary-request-duration'',''experimental-watch-progress-notify-interval'',''feature-gates'',''grpc-keepalive-interval'',''grpc-keepalive-min-time'',''grpc-keepalive-timeout'',''heartbeat-interval'',''host-whitelist'',''initial-election-tick-advance'',''log-level'',''max-concurrent-streams'',''max-learners'',''max-request-bytes'',''max-snapshots'',''max-txn-ops'',''max-wals'',''memory-mlock'',''metrics'',''pre-vote'',''quota-backend-bytes'',''raft-read-timeout'',''raft-write-timeout'',''snapshot-catchup-entries'',''snapshot-count'',''socket-reuse-address'',''socket-reuse-port'',''tls-max-version'',''tls-min-version'',''unsafe-no-fsync'',''warning-apply-duration'',''warning-unary-request-duration'',''watch-progress-notify-interval'']
                    || k in [''name'',''data-dir'',''wal-dir'',''config-file'',''advertise-client-urls'',''initial-advertise-peer-urls'',''strict-reconfig-check'']
                    || [''listen-'',''initial-cluster'',''discovery'',''force-new-cluster''].exists(p,
                    k.startsWith(p)) || k in [''auth-token'',''self-signed-cert-validity'']
                    || [''cert-file'',''key-file'',''ca-file'',''cert-auth'',''crl-file'',''allowed-cn'',''allowed-hostname'',''auto-tls'',''peer-skip-client-san-verification''].exists(p,
                    k.endsWith(p)) || k in [''help'',''version'',''logger'',''log-format'',''log-outputs'',''enable-log-rotation'',''log-rotation-config-json'',''enable-pprof'',''v2-deprecation'',''enable-v2'',''experimental-enable-v2v3'']
                    || k.startsWith(''proxy'')))])'
                  rule: self.all(k, k in ['auth-token-ttl','auto-compaction-mode','auto-compaction-retention','backend-batch-interval','backend-batch-limit','backend-bbolt-freelist-type','bcrypt-cost','bootstrap-defrag-threshold-megabytes','cipher-suites','compact-hash-check-time','compaction-batch-limit','compaction-sleep-interval','corrupt-check-time','cors','distributed-tracing-address','distributed-tracing-instance-id','distributed-tracing-sampling-rate','distributed-tracing-service-name','downgrade-check-time','election-timeout','enable-distributed-tracing','enable-grpc-gateway','experimental-bootstrap-defrag-threshold-megabytes','experimental-compact-hash-check-enabled','experimental-compact-hash-check-time','experimental-compaction-batch-limit','experimental-compaction-sleep-interval','experimental-corrupt-check-time','experimental-distributed-tracing-address','experimental-distributed-tracing-instance-id','experimental-distributed-tracing-sampling-rate','experimental-distributed-tracing-service-name','experimental-downgrade-check-time','experimental-enable-distributed-tracing','experimental-enable-lease-checkpoint','experimental-enable-lease-checkpoint-persist','experimental-initial-corrupt-check','experimental-memory-mlock','experimental-snapshot-catchup-entries','experimental-stop-grpc-service-on-defrag','experimental-txn-mode-write-with-shared-buffer','experimental-warning-apply-duration','experimental-warning-unary-request-duration','experimental-watch-progress-notify-interval','feature-gates','grpc-keepalive-interval','grpc-keepalive-min-time','grpc-keepalive-timeout','heartbeat-interval','host-whitelist','initial-election-tick-advance','log-level','max-concurrent-streams','max-learners','max-request-bytes','max-snapshots','max-txn-ops','max-wals','memory-mlock','metrics','pre-vote','quota-backend-bytes','raft-read-timeout','raft-write-timeout','snapshot-catchup-entries','snapshot-count','socket-reuse-address','socket-reuse-port','tls-max-version','tls-min-version','unsafe-no-fsync','warning-apply-duration','warning-unary-request-duration','watch-progress-notify-interval']
                    || k in ['name','data-dir','wal-dir','config-file','advertise-client-urls','initial-advertise-peer-urls','strict-reconfig-check']
                    || ['listen-','initial-cluster','discovery','force-new-cluster'].exists(p,
                    k.startsWith(p)) || k in ['auth-token','self-signed-cert-validity']
                    || ['cert-file','key-file','ca-file','cert-auth','crl-file','allowed-cn','allowed-hostname','auto-tls','peer-skip-client-san-verification'].exists(p,
                    k.endsWith(p)) || k in ['help','version','logger','log-format','log-outputs','enable-log-rotation','log-rotation-config-json','enable-pprof','v2-deprecation','enable-v2','experimental-enable-v2v3']
                    || k.startsWith('proxy'))
                - message: spec.config must not set names, URLs, membership, discovery
                    and directories belong to the operator; remove the key
                  messageExpression: '''spec.config must not set %s: names, URLs,
                    membership, discovery and directories belong to the operator;
                    remove the key''.format([self.filter(k, k in [''name'',''data-dir'',''wal-dir'',''config-file'',''advertise-client-urls'',''initial-advertise-peer-urls'',''strict-reconfig-check'']
                    || [''listen-'',''initial-cluster'',''discovery'',''force-new-cluster''].exists(p,
                    k.startsWith(p)))])'
                  rule: self.all(k, !(k in ['name','data-dir','wal-dir','config-file','advertise-client-urls','initial-advertise-peer-urls','strict-reconfig-check']
                    || ['listen-','initial-cluster','discovery','force-new-cluster'].exists(p,
                    k.startsWith(p))))
                - message: spec.config must not set certificates, tokens and who may
                    connect belong to spec.security; remove the key
                  messageExpression: '''spec.config must not set %s: certificates,
                    tokens and who may connect belong to spec.security; remove the
                    key''.format([self.filter(k, k in [''auth-token'',''self-signed-cert-validity'']
                    || [''cert-file'',''key-file'',''ca-file'',''cert-auth'',''crl-file'',''allowed-cn'',''allowed-hostname'',''auto-tls'',''peer-skip-client-san-verification''].exists(p,
                    k.endsWith(p)))])'
                  rule: self.all(k, !(k in ['auth-token','self-signed-cert-validity']
                    || ['cert-file','key-file','ca-file','cert-auth','crl-file','allowed-cn','allowed-hostname','auto-tls','peer-skip-client-san-verification'].exists(p,
                    k.endsWith(p))))
                - message: spec.config must not set logging outputs, profiling, help
                    and the v2 API or proxy do not apply to a member in a pod; remove
                    the key
                  messageExpression: '''spec.config must not set %s: logging outputs,
                    profiling, help and the v2 API or proxy do not apply to a member
                    in a pod; remove the key''.format([self.filter(k, k in [''help'',''version'',''logger'',''log-format'',''log-outputs'',''enable-log-rotation'',''log-rotation-config-json'',''enable-pprof'',''v2-deprecation'',''enable-v2'',''experimental-enable-v2v3'']
                    || k.startsWith(''proxy''))])'
                  rule: self.all(k, !(k in ['help','version','logger','log-format','log-outputs','enable-log-rotation','log-rotation-config-json','enable-pprof','v2-deprecation','enable-v2','experimental-enable-v2v3']
                    || k.startsWith('proxy')))
                - message: spec.config values must not be empty or hold control characters
                    such as newlines
                  messageExpression: '''spec.config values must not be empty or hold
                    control characters such as newlines: that of %s''.format([self.filter(k,
                    size(self[k]) == 0 || self[k].matches(''[\\x00-\\x1f\\x7f]''))])'
                  rule: self.all(k, size(self[k]) > 0 && !self[k].matches('[\\x00-\\x1f\\x7f]'))
                - message: 'spec.config: a whole number of at most 9 digits, e.g.
                    10000'
                  messageExpression: '''spec.config: %s must be a whole number of
                    at most 9 digits, e.g. 10000''.format([[''auth-token-ttl'',''backend-batch-limit'',''bcrypt-cost'',''bootstrap-defrag-threshold-megabytes'',''compaction-batch-limit'',''distributed-tracing-sampling-rate'',''election-timeout'',''experimental-bootstrap-defrag-threshold-megabytes'',''experimental-compaction-batch-limit'',''experimental-distributed-tracing-sampling-rate'',''experimental-snapshot-catchup-entries'',''heartbeat-interval'',''max-concurrent-streams'',''max-learners'',''max-request-bytes'',''max-snapshots'',''max-txn-ops'',''max-wals'',''snapshot-catchup-entries'',''snapshot-count''].filter(k,
                    k in self && !(self[k].matches(''^[0-9]{1,9}$''))).map(k, k +
                    ''='' + self[k])])'
                  rule: '[''auth-token-ttl'',''backend-batch-limit'',''bcrypt-cost'',''bootstrap-defrag-threshold-megabytes'',''compaction-batch-limit'',''distributed-tracing-sampling-rate'',''election-timeout'',''experimental-bootstrap-defrag-threshold-megabytes'',''experimental-compaction-batch-limit'',''experimental-distributed-tracing-sampling-rate'',''experimental-snapshot-catchup-entries'',''heartbeat-interval'',''max-concurrent-streams'',''max-learners'',''max-request-bytes'',''max-snapshots'',''max-txn-ops'',''max-wals'',''snapshot-catchup-entries'',''snapshot-count''].all(k,
                    !(k in self) || self[k].matches(''^[0-9]{1,9}$''))'
                - message: 'spec.config: a duration with a unit (ms, s, m, h), e.g.
                    500ms or 1h30m'
                  messageExpression: '''spec.config: %s must be a duration with a
                    unit (ms, s, m, h), e.g. 500ms or 1h30m''.format([[''backend-batch-interval'',''compact-hash-check-time'',''compaction-sleep-interval'',''corrupt-check-time'',''downgrade-check-time'',''experimental-compact-hash-check-time'',''experimental-compaction-sleep-interval'',''experimental-corrupt-check-time'',''experimental-downgrade-check-time'',''experimental-warning-apply-duration'',''experimental-warning-unary-request-duration'',''experimental-watch-progress-notify-interval'',''grpc-keepalive-interval'',''grpc-keepalive-min-time'',''grpc-keepalive-timeout'',''raft-read-timeout'',''raft-write-timeout'',''warning-apply-duration'',''warning-unary-request-duration'',''watch-progress-notify-interval''].filter(k,
                    k in self && !(self[k].matches(''^(0|([0-9]{1,9}([.][0-9]{1,9})?(ns|us|ms|s|m|h)){1,4})$''))).map(k,
                    k + ''='' + self[k])])'
                  rule: '[''backend-batch-interval'',''compact-hash-check-time'',''compaction-sleep-interval'',''corrupt-check-time'',''downgrade-check-time'',''experimental-compact-hash-check-time'',''experimental-compaction-sleep-interval'',''experimental-corrupt-check-time'',''experimental-downgrade-check-time'',''experimental-warning-apply-duration'',''experimental-warning-unary-request-duration'',''experimental-watch-progress-notify-interval'',''grpc-keepalive-interval'',''grpc-keepalive-min-time'',''grpc-keepalive-timeout'',''raft-read-timeout'',''raft-write-timeout'',''warning-apply-duration'',''warning-unary-request-duration'',''watch-progress-notify-interval''].all(k,
                    !(k in self) || self[k].matches(''^(0|([0-9]{1,9}([.][0-9]{1,9})?(ns|us|ms|s|m|h)){1,4})$''))'
                - message: 'spec.config: true or false, in lower case'
                  messageExpression: '''spec.config: %s must be true or false, in
                    lower case''.format([[''enable-distributed-tracing'',''enable-grpc-gateway'',''experimental-compact-hash-check-enabled'',''experimental-enable-distributed-tracing'',''experimental-enable-lease-checkpoint'',''experimental-enable-lease-checkpoint-persist'',''experimental-initial-corrupt-check'',''experimental-memory-mlock'',''experimental-stop-grpc-service-on-defrag'',''experimental-txn-mode-write-with-shared-buffer'',''initial-election-tick-advance'',''memory-mlock'',''pre-vote'',''socket-reuse-address'',''socket-reuse-port'',''unsafe-no-fsync''].filter(k,
                    k in self && !(self[k] in [''true'',''false''])).map(k, k + ''=''
                    + self[k])])'
                  rule: '[''enable-distributed-tracing'',''enable-grpc-gateway'',''experimental-compact-hash-check-enabled'',''experimental-enable-distributed-tracing'',''experimental-enable-lease-checkpoint'',''experimental-enable-lease-checkpoint-persist'',''experimental-initial-corrupt-check'',''experimental-memory-mlock'',''experimental-stop-grpc-service-on-defrag'',''experimental-txn-mode-write-with-shared-buffer'',''initial-election-tick-advance'',''memory-mlock'',''pre-vote'',''socket-reuse-address'',''socket-reuse-port'',''unsafe-no-fsync''].all(k,
                    !(k in self) || self[k] in [''true'',''false''])'
                - message: 'spec.config: at least 1, since etcd cannot work with 0'
                  messageExpression: '''spec.config: %s must be at least 1, since
                    etcd cannot work with 0''.format([[''heartbeat-interval'',''max-concurrent-streams'',''max-learners'',''max-request-bytes'',''max-txn-ops''].filter(k,
                    k in self && !(!self[k].matches(''^0+$''))).map(k, k + ''='' +
                    self[k])])'
                  rule: '[''heartbeat-interval'',''max-concurrent-streams'',''max-learners'',''max-request-bytes'',''max-txn-ops''].all(k,
                    !(k in self) || !self[k].matches(''^0+$''))'
                - message: spec.config[auto-compaction-mode] must be one of periodic,
                    revision
                  messageExpression: '''spec.config[auto-compaction-mode] is %s, must
                    be one of periodic, revision''.format([self[''auto-compaction-mode'']])'
                  rule: '!(''auto-compaction-mode'' in self) || self[''auto-compaction-mode'']
                    in [''periodic'',''revision'']'
                - message: spec.config[log-level] must be one of debug, info, warn,
                    error, panic, fatal
                  messageExpression: '''spec.config[log-level] is %s, must be one
                    of debug, info, warn, error, panic, fatal''.format([self[''log-level'']])'
                  rule: '!(''log-level'' in self) || self[''log-level''] in [''debug'',''info'',''warn'',''error'',''panic'',''fatal'']'
                - message: spec.config[metrics] must be one of basic, extensive
                  messageExpression: '''spec.config[metrics] is %s, must be one of
                    basic, extensive''.format([self[''metrics'']])'
                  rule: '!(''metrics'' in self) || self[''metrics''] in [''basic'',''extensive'']'
                - message: spec.config[backend-bbolt-freelist-type] must be one of
                    array, map
                  messageExpression: '''spec.config[backend-bbolt-freelist-type] is
                    %s, must be one of array, map''.format([self[''backend-bbolt-freelist-type'']])'
                  rule: '!(''backend-bbolt-freelist-type'' in self) || self[''backend-bbolt-freelist-type'']
                    in [''array'',''map'']'
                - message: 'spec.config: TLS1.2 or TLS1.3, in this spelling'
                  messageExpression: '''spec.config: %s must be TLS1.2 or TLS1.3,
                    in this spelling''.format([[''tls-min-version'',''tls-max-version''].filter(k,
                    k in self && !(self[k] in [''TLS1.2'',''TLS1.3''])).map(k, k +
                    ''='' + self[k])])'
                  rule: '[''tls-min-version'',''tls-max-version''].all(k, !(k in self)
                    || self[k] in [''TLS1.2'',''TLS1.3''])'
                - message: spec.config[auto-compaction-retention] must be a duration
                    such as 30m or a number of hours, and with auto-compaction-mode
                    revision a number of revisions
                  messageExpression: '''spec.config[auto-compaction-retention] is
                    %s, must be a duration such as 30m or a number of hours, and with
                    auto-compaction-mode revision a number of revisions''.format([self[''auto-compaction-retention'']])'
                  rule: '!(''auto-compaction-retention'' in self) || self[''auto-compaction-retention''].matches(''^[0-9]{1,12}$'')
                    || (self[''auto-compaction-retention''].matches(''^([0-9]{1,9}([.][0-9]{1,9})?(ms|s|m|h)){1,4}$'')
                    && !(''auto-compaction-mode'' in self && self[''auto-compaction-mode'']
                    == ''revision''))'
                - message: spec.config[quota-backend-bytes] must be a whole number
                    of bytes, e.g. 8589934592
                  messageExpression: '''spec.config[quota-backend-bytes] is %s, must
                    be a whole number of bytes of at most 15 digits, e.g. 8589934592''.format([self[''quota-backend-bytes'']])'
                  rule: '!(''quota-backend-bytes'' in self) || self[''quota-backend-bytes''].matches(''^[0-9]{1,15}$'')'
                - message: spec.config[feature-gates] must be Gate=true or Gate=false,
                    separated by commas
                  messageExpression: '''spec.config[feature-gates] is %s, must be
                    Gate=true or Gate=false, separated by commas; etcd knows AllAlpha,
                    AllBeta, CompactHashCheck, FastLeaseKeepAlive, InitialCorruptCheck,
                    LeaseCheckpoint, LeaseCheckpointPersist, PriorityRequest, SetMemberLocalAddr,
                    StopGRPCServiceOnDefrag, TxnModeWriteWithSharedBuffer''.format([self[''feature-gates'']])'
                  rule: '!(''feature-gates'' in self) || self[''feature-gates''].matches(''^(AllAlpha|AllBeta|CompactHashCheck|FastLeaseKeepAlive|InitialCorruptCheck|LeaseCheckpoint|LeaseCheckpointPersist|PriorityRequest|SetMemberLocalAddr|StopGRPCServiceOnDefrag|TxnModeWriteWithSharedBuffer)=(true|false)(,(AllAlpha|AllBeta|CompactHashCheck|FastLeaseKeepAlive|InitialCorruptCheck|LeaseCheckpoint|LeaseCheckpointPersist|PriorityRequest|SetMemberLocalAddr|StopGRPCServiceOnDefrag|TxnModeWriteWithSharedBuffer)=(true|false))*$'')'
                - message: spec.config[election-timeout] (1000 if left out) must be
                    at least 5 times heartbeat-interval (100 if left out) and at most
                    50000 milliseconds
                  messageExpression: '''spec.config[election-timeout] is %s and heartbeat-interval
                    %s milliseconds: the timeout must be at least 5 times the interval
                    and at most 50000''.format([int(''election-timeout'' in self ?
                    self[''election-timeout''] : ''1000''), int(''heartbeat-interval''
                    in self ? self[''heartbeat-interval''] : ''100'')])'
                  rule: '[''heartbeat-interval'',''election-timeout''].exists(k, k
                    in self && !self[k].matches(''^[0-9]{1,9}$'')) || (5 * int(''heartbeat-interval''
                    in self ? self[''heartbeat-interval''] : ''100'') <= int(''election-timeout''
                    in self ? self[''election-timeout''] : ''1000'') && int(''election-timeout''
                    in self ? self[''election-timeout''] : ''1000'') <= 50000)'
                - message: 'spec.config must not set a flag both with and without
                    experimental- before its name: etcd would not start; keep the
                    one without'
                  rule: '[''bootstrap-defrag-threshold-megabytes'',''compact-hash-check-time'',''compaction-batch-limit'',''compaction-sleep-interval'',''corrupt-check-time'',''distributed-tracing-address'',''distributed-tracing-instance-id'',''distributed-tracing-sampling-rate'',''distributed-tracing-service-name'',''downgrade-check-time'',''enable-distributed-tracing'',''memory-mlock'',''snapshot-catchup-entries'',''warning-apply-duration'',''warning-unary-request-duration'',''watch-progress-notify-interval''].all(k,
                    !(k in self) || !(''experimental-'' + k in self))'
                - message: 'spec.config must not say the same by feature-gates and
                    by an experimental- flag: etcd would not start; keep feature-gates'
                  rule: '!(''feature-gates'' in self) || [[''experimental-compact-hash-check-enabled'',''CompactHashCheck''],[''experimental-initial-corrupt-check'',''InitialCorruptCheck''],[''experimental-enable-lease-checkpoint'',''LeaseCheckpoint''],[''experimental-enable-lease-checkpoint-persist'',''LeaseCheckpointPersist''],[''experimental-stop-grpc-service-on-defrag'',''StopGRPCServiceOnDefrag''],[''experimental-txn-mode-write-with-shared-buffer'',''TxnModeWriteWithSharedBuffer'']].all(p,
                    !(p[0] in self) || !self[''feature-gates''].contains(p[1]))'
                - message: 'spec.config: LeaseCheckpointPersist needs LeaseCheckpoint,
                    without which etcd would not start: set feature-gates to LeaseCheckpoint=true,LeaseCheckpointPersist=true,
                    or both experimental-enable-lease-checkpoint flags to true'
                  rule: (!('feature-gates' in self) || !self['feature-gates'].contains('LeaseCheckpointPersist=true'))
                    && (!('experimental-enable-lease-checkpoint-persist' in self)
                    || self['experimental-enable-lease-checkpoint-persist'] != 'true')
                    || 'feature-gates' in self && self['feature-gates'].matches('(LeaseCheckpoint|AllAlpha)=true')
                    || 'experimental-enable-lease-checkpoint' in self && self['experimental-enable-lease-checkpoint']
                    == 'true'
                - message: 'spec.config[tls-min-version] TLS1.3 goes neither with
                    tls-max-version TLS1.2 nor with cipher-suites, which are those
                    of TLS 1.2: etcd would not start'
                  rule: '!(''tls-min-version'' in self) || self[''tls-min-version'']
                    != ''TLS1.3'' || !(''cipher-suites'' in self) && !(''tls-max-version''
                    in self && self[''tls-max-version''] == ''TLS1.2'')'
                - message: spec.config[cipher-suites] must be names of cipher suites
                    of Go, separated by commas without spaces, e.g. TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256
                  rule: '!(''cipher-suites'' in self) || self[''cipher-suites''].matches(''^TLS_(AES_128_GCM_SHA256|AES_256_GCM_SHA384|CHACHA20_POLY1305_SHA256|(RSA|ECDHE_RSA|ECDHE_ECDSA)_WITH_(RC4_128_SHA|3DES_EDE_CBC_SHA|AES_(128|256)_CBC_SHA|AES_128_(CBC|GCM)_SHA256|AES_256_GCM_SHA384)|ECDHE_(RSA|ECDSA)_WITH_CHACHA20_POLY1305(_SHA256)?)(,TLS_(AES_128_GCM_SHA256|AES_256_GCM_SHA384|CHACHA20_POLY1305_SHA256|(RSA|ECDHE_RSA|ECDHE_ECDSA)_WITH_(RC4_128_SHA|3DES_EDE_CBC_SHA|AES_(128|256)_CBC_SHA|AES_128_(CBC|GCM)_SHA256|AES_256_GCM_SHA384)|ECDHE_(RSA|ECDSA)_WITH_CHACHA20_POLY1305(_SHA256)?))*$'')'
                - message: 'spec.config: the sampling rate of tracing is how many
                    of a million requests are traced, at most 1000000'
                  rule: '[''distributed-tracing-sampling-rate'',''experimental-distributed-tracing-sampling-rate''].all(k,
                    !(k in self) || self[k].matches(''^0*([0-9]{1,6}|1000000)$''))'
                - message: spec.config[cors] must be * or URLs with a port and without
                    a path, separated by commas, e.g. https://app.example.com:443
                  rule: '!(''cors'' in self) || self[''cors''].matches(''^([*]|https?://[^,/
                    ]+:[0-9]{1,5}(,https?://[^,/ ]+:[0-9]{1,5})*)$'')'
              deletionProtection:
                default: Disabled
                description: |-
                  DeletionProtection, if Enabled, makes the API refuse to delete the EtcdCluster, and with it the namespace, until it is
                  Disabled. An admission policy of the Helm chart does it (admissionPolicies.install); without that it does nothing.
                enum:
                - Disabled
                - Enabled
                type: string
              healing:
                default: {}
                description: Healing says what the operator does by itself about members
                  that are lost.
                properties:
                  dataCheckInterval:
                    default: 24h
                    description: |-
                      DataCheckInterval is how often the members' data is compared, in whole hours, e.g. 24h; 0s turns it off. Clusters that are compacted
                      are compared by etcd itself at no cost. Others are asked for hashes, if the database has at most 128 MiB.
                    maxLength: 16
                    type: string
                    x-kubernetes-validations:
                    - message: spec.healing.dataCheckInterval must be whole hours
                        up to 9999h, e.g. 24h, or 0s for never
                      rule: self.matches('^(0s|[1-9][0-9]{0,3}h(0m0s)?)$')
                  limits:
                    default: {}
                    description: Limits say from when on the operator warns of slow
                      disks and of clocks that differ.
                    properties:
                      clockDifferenceSeconds:
                        default: 5
                        description: ClockDifferenceSeconds is by how much the clocks
                          of members and operator may differ.
                        format: int32
                        maximum: 86400
                        minimum: 1
                        type: integer
                      diskLatencyMilliseconds:
                        default: 500
                        description: |-
                          DiskLatencyMilliseconds is what at most one of a hundred writes to a member's disk may exceed. A write that takes as long as etcd's
                          election timeout, 1000 by default, can cost the leader its office. etcd counts in steps: 1, 2, 4 and so on; the next larger one counts.
                        format: int32
                        maximum: 8000
                        minimum: 1
                        type: integer
                    type: object
                  memberUnhealthyAfter:
                    default: 10m
                    description: |-
                      MemberUnhealthyAfter is how long the node of a member may be gone (deleted, or not ready) before the member
                      is removed and replaced by a new one with an empty volume, from 30s to 168h, e.g. 1h30m. It is done only
                      while the other members keep a quorum.
                    maxLength: 32
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: spec.healing.memberUnhealthyAfter must be a duration
                        of hours, minutes and seconds from 30s to 168h, e.g. 10m
                      messageExpression: '''spec.healing.memberUnhealthyAfter is %s,
                        must be a duration of hours, minutes and seconds from 30s
                        to 168h, e.g. 10m or 1h30m''.format([self])'
                      rule: self.matches('^[0-9]') && self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$')
                        && duration(self) >= duration('30s') && duration(self) <=
                        duration('168h')
                  quorumLoss:
                    default: Manual
                    description: |-
                      QuorumLoss is what the operator does when the majority of the members is lost: Manual (nothing), FromSurvivor (go on with the data of a
                      member that is left) or FromBackup (the same; if no member's data can be used, restore a verified backup). Writes may be lost.
                    enum:
                    - Manual
                    - FromSurvivor
                    - FromBackup
                    type: string
                  quorumLossAfter:
                    description: |-
                      QuorumLossAfter is for how long the majority has to be lost before members are given up that may still come back, in hours and minutes from
                      5m, e.g. 1h30m. Set it only if a node that is silent for so long is off: its members might serve clients. Without it, the operator acts only
                      if the volumes or nodes of so many members are gone for good that no majority can come back.
                    maxLength: 16
                    type: string
                    x-kubernetes-validations:
                    - message: spec.healing.quorumLossAfter must be hours and minutes
                        from 5m to 999h, e.g. 1h30m
                      rule: self.matches('^([1-9][0-9]{0,2}h([1-5]?[0-9]m)?|([5-9]|[1-9][0-9]{1,3})m)(0s)?$')
                type: object
              image:
                description: |-
                  Image is the whole name of the image, with its tag or digest, in place of repository and v<version>: e.g. registry.k8s.io/etcd:3.6.16-0.
                  It has to be of the minor version that version names; members do not start with another one.
                maxLength: 512
                type: string
                x-kubernetes-validations:
                - message: spec.image must be an image with its tag, its digest or
                    both, e.g. registry.k8s.io/etcd:3.6.16-0
                  rule: self.matches('^[a-z0-9]([a-zA-Z0-9.-]*[a-zA-Z0-9])?(:[0-9]{1,5})?(/[a-z0-9]+([._-]+[a-z0-9]+)*)*(:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}(@sha256:[0-9a-f]{64})?|@sha256:[0-9a-f]{64})$')
              maintenance:
                description: Maintenance says what keeps the databases of members
                  small.
                properties:
                  compaction:
                    description: Compaction removes earlier values of keys.
                    properties:
                      mode:
                        description: Mode is Periodic or Disabled. Left out, it is
                          Periodic for new clusters.
                        enum:
                        - Periodic
                        - Disabled
                        type: string
                      retention:
                        default: 1h
                        description: Retention is for how long they can be read at
                          least, from 10m, unless the database fills.
                        maxLength: 16
                        type: string
                        x-kubernetes-validations:
                        - message: spec.maintenance.compaction.retention must be hours
                            and minutes from 10m to 9999h, e.g. 90m or 24h
                          rule: self.matches('^([1-9][0-9]{0,3}h([0-9]{1,2}m)?(0s)?|[1-9][0-9]{1,4}m(0s)?)$')
                    type: object
                  defragmentation:
                    description: Defragmentation gives what is free in databases back
                      to the disk, by itself. Without it that is done on request only.
                    properties:
                      freePercent:
                        default: 50
                        description: FreePercent is how much of a database has to
                          be free.
                        format: int32
                        maximum: 90
                        minimum: 10
                        type: integer
                      window:
                        description: 'Window is when it may begin: at any time if
                          it is left out.'
                        properties:
                          duration:
                            default: 1h
                            description: Duration is for how long it is open, from
                              10m.
                            maxLength: 16
                            type: string
                            x-kubernetes-validations:
                            - message: the duration of a window must be hours and
                                minutes from 10m to 9999h, e.g. 90m or 3h
                              rule: self.matches('^([1-9][0-9]{0,3}h([0-9]{1,2}m)?(0s)?|[1-9][0-9]{1,4}m(0s)?)$')
                          schedule:
                            description: Schedule is when it opens, as that of backups.
                            maxLength: 128
                            type: string
                            x-kubernetes-validations:
                            - message: 'a schedule has five fields as in cron: minute
                                (0-59), hour (0-23), day of month (1-31), month (1-12)
                                and day of week (0-7), such as 15 3 * * *; or it is
                                @hourly, @daily, @weekly or @monthly'
                              rule: self.matches('(?i)^ *(@(hourly|daily|midnight|weekly|monthly|yearly|annually)|([*?]|[0-5]?[0-9](-[0-5]?[0-9])?)(/0*[1-9][0-9]*)?(,([*?]|[0-5]?[0-9](-[0-5]?[0-9])?)(/0*[1-9][0-9]*)?)*
                                +([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?(,([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?)*
                                +([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?(,([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?)*
                                +([*?]|(0?[1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?(,([*?]|(0?[1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?)*
                                +([*?]|([0-7]|sun|mon|tue|wed|thu|fri|sat)(-([0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?(,([*?]|([0-7]|sun|mon|tue|wed|thu|fri|sat)(-([0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?)*)
                                *$')
                            - message: 'the months of the schedule do not have its
                                day, so that it would never be due: every month has
                                the days 1 to 28'
                              rule: '!self.matches(''(?i)^ *[^ ]+ +[^ ]+ +(3[01]([,-]3[01])*
                                +(0?2|feb)|31 +(0?[2469]|11|feb|apr|jun|sep|nov)(,(0?[2469]|11|feb|apr|jun|sep|nov))*)
                                +[*?] *$'')'
                          timeZone:
                            description: TimeZone is UTC if it is left out.
                            maxLength: 64
                            type: string
                            x-kubernetes-validations:
                            - message: a time zone is a name of the IANA database,
                                in its spelling, such as Europe/Berlin, or UTC
                              rule: self.matches('^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+){0,2}$')
                                && self != 'Local' && timestamp('2000-01-01T00:00:00Z').getHours(self)
                                >= 0
                        required:
                        - schedule
                        type: object
                    type: object
                type: object
              notifications:
                description: Notifications says whom the operator tells of incidents.
                properties:
                  caSecret:
                    description: CASecret has, under ca.crt, whom to trust for the
                      webhook's certificate.
                    properties:
                      name:
                        description: Name of the Secret.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'it must be the name of a Secret: lower-case letters,
                            digits, - and ., e.g. s3-credentials'
                          rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                    required:
                    - name
                    type: object
                  format:
                    default: Alertmanager
                    description: |-
                      Format is Alertmanager (the JSON that Prometheus' Alertmanager sends to webhooks, version 4), AlertmanagerAPI (for an Alertmanager
                      as the receiver) or Slack (a text, for Slack, Mattermost and others).
                    enum:
                    - Alertmanager
                    - Slack
                    - AlertmanagerAPI
                    type: string
                  minSeverity:
                    default: warning
                    description: MinSeverity is warning, which tells of all incidents,
                      or critical.
                    enum:
                    - warning
                    - critical
                    type: string
                  urlSecret:
                    description: URLSecret has the URL of a webhook. It is read when
                      there is something to tell.
                    properties:
                      key:
                        default: url
                        description: Key of the URL in the Secret.
                        maxLength: 253
                        minLength: 1
                        pattern: ^[-._a-zA-Z0-9]+$
                        type: string
                      name:
                        description: Name of the Secret.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'urlSecret.name must be the name of a Secret: lower-case
                            letters, digits, - and ., e.g. chat'
                          rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                    required:
                    - name
                    type: object
                required:
                - urlSecret
                type: object
              paused:
                description: Paused stops every step of the operator on this cluster;
                  observing and reporting go on.
                type: boolean
              podTemplate:
                default: {}
                description: PodTemplate is what members' pods get beside what the
                  operator gives them.
                properties:
                  metadata:
                    default: {}
                    description: Metadata is added to every pod.
                    properties:
                      annotations:
                        additionalProperties:
                          description: AnnotationValue is the value of an annotation.
                          maxLength: 4096
                          type: string
                        description: Annotations are added to every pod. Those under
                          etcd.etcd.io/ are the operator's.
                        maxProperties: 32
                        type: object
                        x-kubernetes-validations:
                        - message: 'spec.podTemplate.metadata.annotations keys must
                            be annotation names: [prefix/]name with a name of at most
                            63 letters, digits, ''-'', ''_'' and ''.'''
                          messageExpression: '''spec.podTemplate.metadata.annotations
                            keys must be annotation names ([prefix/]name with a name
                            of at most 63 letters, digits, -, _ and .), not %s''.format([self.filter(k,
                            !(k.matches(''^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'')
                            && k.indexOf(''/'') <= 253))])'
                          rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                            && k.indexOf('/') <= 253)
                        - message: 'spec.podTemplate.metadata.annotations must not
                            use etcd.etcd.io/: the operator owns these names'
                          messageExpression: '''spec.podTemplate.metadata.annotations
                            must not set %s: names under etcd.etcd.io/ belong to the
                            operator''.format([self.filter(k, k.startsWith(''etcd.etcd.io/''))])'
                          rule: self.all(k, !(k.startsWith('etcd.etcd.io/')))
                      labels:
                        additionalProperties:
                          description: LabelValue is the value of a label.
                          maxLength: 63
                          type: string
                          x-kubernetes-validations:
                          - message: a label value must be empty or at most 63 letters,
                              digits, '-', '_' and '.', beginning and ending with
                              a letter or digit
                            rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                        description: Labels are added to every pod. Those under etcd.etcd.io/
                          and app.kubernetes.io/ are the operator's.
                        maxProperties: 32
                        type: object
                        x-kubernetes-validations:
                        - message: 'spec.podTemplate.metadata.labels keys must be
                            label names: [prefix/]name with a name of at most 63 letters,
                            digits, ''-'', ''_'' and ''.'''
                          messageExpression: '''spec.podTemplate.metadata.labels keys
                            must be label names ([prefix/]name with a name of at most
                            63 letters, digits, -, _ and .), not %s''.format([self.filter(k,
                            !(k.matches(''^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'')
                            && k.indexOf(''/'') <= 253))])'
                          rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                            && k.indexOf('/') <= 253)
                        - message: 'spec.podTemplate.metadata.labels must not use
                            etcd.etcd.io/ and app.kubernetes.io/: the operator owns
                            these names'
                          messageExpression: '''spec.podTemplate.metadata.labels must
                            not set %s: names under etcd.etcd.io/ and app.kubernetes.io/
                            belong to the operator''.format([self.filter(k, k.startsWith(''etcd.etcd.io/'')
                            || k.startsWith(''app.kubernetes.io/''))])'
                          rule: self.all(k, !(k.startsWith('etcd.etcd.io/') || k.startsWith('app.kubernetes.io/')))
                    type: object
                  spec:
                    default: {}
                    description: Spec is merged into every pod.
                    properties:
                      affinity:
                        description: Affinity of the pods. Left out, members prefer
                          different hosts and zones.
                        properties:
                          nodeAffinity:
                            properties:
                              preferredDuringSchedulingIgnoredDuringExecution:
                                items:
                                  properties:
                                    preference:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        matchFields:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    weight:
                                      format: int32
                                      type: integer
                                  required:
                                  - preference
                                  - weight
                                  type: object
                                type: array
                                x-kubernetes-list-type: atomic
                              requiredDuringSchedulingIgnoredDuringExecution:
                                properties:
                                  nodeSelectorTerms:
                                    items:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        matchFields:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type: array
                                    x-kubernetes-list-type: atomic
                                required:
                                - nodeSelectorTerms
                                type: object
                                x-kubernetes-map-type: atomic
                            type: object
                          podAffinity:
                            properties:
                              preferredDuringSchedulingIgnoredDuringExecution:
                                items:
                                  properties:
                                    podAffinityTerm:
                                      properties:
                                        labelSelector:
                                          properties:
                                            matchExpressions:
                                              items:
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                  values:
                                                    items:
                                                      type: string
                                                    type: array
                                                    x-kubernetes-list-type: atomic
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              type: object
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        matchLabelKeys:
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        mismatchLabelKeys:
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        namespaceSelector:
                                          properties:
                                            matchExpressions:
                                              items:
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                  values:
                                                    items:
                                                      type: string
                                                    type: array
                                                    x-kubernetes-list-type: atomic
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              type: object
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        namespaces:
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        topologyKey:
                                          type: string
                                      required:
                                      - topologyKey
                                      type: object
                                    weight:
                                      format: int32
                                      type: integer
                                  required:
                                  - podAffinityTerm
                                  - weight
                                  type: object
                                type: array
                                x-kubernetes-list-type: atomic
                              requiredDuringSchedulingIgnoredDuringExecution:
                                items:
                                  properties:
                                    labelSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    matchLabelKeys:
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    mismatchLabelKeys:
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    namespaceSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    namespaces:
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    topologyKey:
                                      type: string
                                  required:
                                  - topologyKey
                                  type: object
                                type: array
                                x-kubernetes-list-type: atomic
                            type: object
                          podAntiAffinity:
                            properties:
                              preferredDuringSchedulingIgnoredDuringExecution:
                                items:
                                  properties:
                                    podAffinityTerm:
                                      properties:
                                        labelSelector:
                                          properties:
                                            matchExpressions:
                                              items:
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                  values:
                                                    items:
                                                      type: string
                                                    type: array
                                                    x-kubernetes-list-type: atomic
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              type: object
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        matchLabelKeys:
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        mismatchLabelKeys:
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        namespaceSelector:
                                          properties:
                                            matchExpressions:
                                              items:
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                  values:
                                                    items:
                                                      type: string
                                                    type: array
                                                    x-kubernetes-list-type: atomic
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              type: object
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        namespaces:
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        topologyKey:
                                          type: string
                                      required:
                                      - topologyKey
                                      type: object
                                    weight:
                                      format: int32
                                      type: integer
                                  required:
                                  - podAffinityTerm
                                  - weight
                                  type: object
                                type: array
                                x-kubernetes-list-type: atomic
                              requiredDuringSchedulingIgnoredDuringExecution:
                                items:
                                  properties:
                                    labelSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    matchLabelKeys:
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    mismatchLabelKeys:
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    namespaceSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    namespaces:
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    topologyKey:
                                      type: string
                                  required:
                                  - topologyKey
                                  type: object
                                type: array
                                x-kubernetes-list-type: atomic
                            type: object
                        type: object
                        x-kubernetes-validations:
                        - fieldPath: .nodeAffinity
                          message: spec.podTemplate.spec.affinity.nodeAffinity must
                            have at most 16 required and 16 preferred terms
                          rule: '!has(self.nodeAffinity) || ((!has(self.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution)
                            || size(self.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms)
                            <= 16) && (!has(self.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution)
                            || size(self.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution)
                            <= 16))'
                        - fieldPath: .nodeAffinity
                          message: spec.podTemplate.spec.affinity.nodeAffinity weights
                            must be from 1 to 100
                          messageExpression: '''spec.podTemplate.spec.affinity.nodeAffinity
                            weights must be from 1 to 100, not all of %s''.format([self.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution.map(t,
                            t.weight)])'
                          rule: '!has(self.nodeAffinity) || !has(self.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution)
                            || self.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution.all(t,
                            t.weight >= 1 && t.weight <= 100)'
                        - fieldPath: .podAffinity
                          message: spec.podTemplate.spec.affinity.podAffinity must
                            have at most 16 required and 16 preferred terms
                          rule: '!has(self.podAffinity) || ((!has(self.podAffinity.requiredDuringSchedulingIgnoredDuringExecution)
                            || size(self.podAffinity.requiredDuringSchedulingIgnoredDuringExecution)
                            <= 16) && (!has(self.podAffinity.preferredDuringSchedulingIgnoredDuringExecution)
                            || size(self.podAffinity.preferredDuringSchedulingIgnoredDuringExecution)
                            <= 16))'
                        - fieldPath: .podAffinity
                          message: spec.podTemplate.spec.affinity.podAffinity weights
                            must be from 1 to 100
                          messageExpression: '''spec.podTemplate.spec.affinity.podAffinity
                            weights must be from 1 to 100, not all of %s''.format([self.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.map(t,
                            t.weight)])'
                          rule: '!has(self.podAffinity) || !has(self.podAffinity.preferredDuringSchedulingIgnoredDuringExecution)
                            || self.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.all(t,
                            t.weight >= 1 && t.weight <= 100)'
                        - fieldPath: .podAffinity
                          message: spec.podTemplate.spec.affinity.podAffinity terms
                            must have a topologyKey of 1 to 317 characters, e.g. kubernetes.io/hostname
                          rule: '!has(self.podAffinity) || ((!has(self.podAffinity.requiredDuringSchedulingIgnoredDuringExecution)
                            || self.podAffinity.requiredDuringSchedulingIgnoredDuringExecution.all(t,
                            size(t.topologyKey) >= 1 && size(t.topologyKey) <= 317))
                            && (!has(self.podAffinity.preferredDuringSchedulingIgnoredDuringExecution)
                            || self.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.all(t,
                            size(t.podAffinityTerm.topologyKey) >= 1 && size(t.podAffinityTerm.topologyKey)
                            <= 317)))'
                        - fieldPath: .podAntiAffinity
                          message: spec.podTemplate.spec.affinity.podAntiAffinity
                            must have at most 16 required and 16 preferred terms
                          rule: '!has(self.podAntiAffinity) || ((!has(self.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution)
                            || size(self.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution)
                            <= 16) && (!has(self.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution)
                            || size(self.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution)
                            <= 16))'
                        - fieldPath: .podAntiAffinity
                          message: spec.podTemplate.spec.affinity.podAntiAffinity
                            weights must be from 1 to 100
                          messageExpression: '''spec.podTemplate.spec.affinity.podAntiAffinity
                            weights must be from 1 to 100, not all of %s''.format([self.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.map(t,
                            t.weight)])'
                          rule: '!has(self.podAntiAffinity) || !has(self.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution)
                            || self.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.all(t,
                            t.weight >= 1 && t.weight <= 100)'
                        - fieldPath: .podAntiAffinity
                          message: spec.podTemplate.spec.affinity.podAntiAffinity
                            terms must have a topologyKey of 1 to 317 characters,
                            e.g. kubernetes.io/hostname
                          rule: '!has(self.podAntiAffinity) || ((!has(self.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution)
                            || self.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.all(t,
                            size(t.topologyKey) >= 1 && size(t.topologyKey) <= 317))
                            && (!has(self.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution)
                            || self.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.all(t,
                            size(t.podAffinityTerm.topologyKey) >= 1 && size(t.podAffinityTerm.topologyKey)
                            <= 317)))'
                      env:
                        description: |-
                          Env is added to the etcd container, by value or by valueFrom. Names beginning with ETCD_ are
                          etcd settings: use spec.config.
                        items:
                          properties:
                            name:
                              type: string
                            value:
                              type: string
                            valueFrom:
                              properties:
                                configMapKeyRef:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      default: ""
                                      type: string
                                    optional:
                                      type: boolean
                                  required:
                                  - key
                                  type: object
                                  x-kubernetes-map-type: atomic
                                fieldRef:
                                  properties:
                                    apiVersion:
                                      type: string
                                    fieldPath:
                                      type: string
                                  required:
                                  - fieldPath
                                  type: object
                                  x-kubernetes-map-type: atomic
                                fileKeyRef:
                                  properties:
                                    key:
                                      type: string
                                    optional:
                                      default: false
                                      type: boolean
                                    path:
                                      type: string
                                    volumeName:
                                      type: string
                                  required:
                                  - key
                                  - path
                                  - volumeName
                                  type: object
                                  x-kubernetes-map-type: atomic
                                resourceFieldRef:
                                  properties:
                                    containerName:
                                      type: string
                                    divisor:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                                      x-kubernetes-int-or-string: true
                                    resource:
                                      type: string
                                  required:
                                  - resource
                                  type: object
                                  x-kubernetes-map-type: atomic
                                secretKeyRef:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      default: ""
                                      type: string
                                    optional:
                                      type: boolean
                                  required:
                                  - key
                                  type: object
                                  x-kubernetes-map-type: atomic
                              type: object
                          required:
                          - name
                          type: object
                        maxItems: 64
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                        x-kubernetes-validations:
                        - message: 'spec.podTemplate.spec.env must not set ETCD_*
                            variables: etcd would read them as settings; use spec.config'
                          messageExpression: '''spec.podTemplate.spec.env must not
                            set %s: etcd would read it as a setting; use spec.config''.format([self.filter(e,
                            e.name.startsWith(''ETCD_'')).map(e, e.name)])'
                          rule: self.all(e, !e.name.startsWith('ETCD_'))
                        - message: 'spec.podTemplate.spec.env must not set INITIAL_CLUSTER
                            and INITIAL_CLUSTER_STATE: the operator tells members
                            by them how to start'
                          rule: self.all(e, !(e.name in ['INITIAL_CLUSTER','INITIAL_CLUSTER_STATE']))
                        - message: spec.podTemplate.spec.env names must have 1 to
                            253 characters
                          messageExpression: '''spec.podTemplate.spec.env names must
                            have 1 to 253 characters, not %s''.format([self.filter(e,
                            !(size(e.name) >= 1 && size(e.name) <= 253)).map(e, e.name)])'
                          rule: self.all(e, size(e.name) >= 1 && size(e.name) <= 253)
                        - message: spec.podTemplate.spec.env values must have at most
                            4096 characters
                          messageExpression: '''spec.podTemplate.spec.env values must
                            have at most 4096 characters: %s''.format([self.filter(e,
                            has(e.value) && size(e.value) > 4096).map(e, e.name)])'
                          rule: self.all(e, !has(e.value) || size(e.value) <= 4096)
                        - message: spec.podTemplate.spec.env valueFrom must have exactly
                            one of fieldRef, resourceFieldRef, configMapKeyRef, secretKeyRef,
                            and no value beside it
                          messageExpression: '''spec.podTemplate.spec.env valueFrom
                            must have exactly one of fieldRef, resourceFieldRef, configMapKeyRef,
                            secretKeyRef, and no value beside it: %s''.format([self.filter(e,
                            has(e.valueFrom) && !((!has(e.value) || e.value == '''')
                            && [has(e.valueFrom.fieldRef), has(e.valueFrom.resourceFieldRef),
                            has(e.valueFrom.configMapKeyRef), has(e.valueFrom.secretKeyRef),
                            has(e.valueFrom.fileKeyRef)].filter(x, x).size() == 1)).map(e,
                            e.name)])'
                          rule: self.all(e, !has(e.valueFrom) || ((!has(e.value) ||
                            e.value == '') && [has(e.valueFrom.fieldRef), has(e.valueFrom.resourceFieldRef),
                            has(e.valueFrom.configMapKeyRef), has(e.valueFrom.secretKeyRef),
                            has(e.valueFrom.fileKeyRef)].filter(x, x).size() == 1))
                      imagePullPolicy:
                        default: IfNotPresent
                        description: ImagePullPolicy of the etcd image.
                        enum:
                        - Always
                        - IfNotPresent
                        - Never
                        type: string
                      imagePullSecrets:
                        description: ImagePullSecrets are the Secrets that the image
                          is pulled with.
                        items:
                          properties:
                            name:
                              default: ""
                              type: string
                          type: object
                          x-kubernetes-map-type: atomic
                        maxItems: 8
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: spec.podTemplate.spec.imagePullSecrets must each
                            have a name of 1 to 253 characters
                          rule: self.all(s, has(s.name) && size(s.name) >= 1 && size(s.name)
                            <= 253)
                      nodeSelector:
                        additionalProperties:
                          description: LabelValue is the value of a label.
                          maxLength: 63
                          type: string
                          x-kubernetes-validations:
                          - message: a label value must be empty or at most 63 letters,
                              digits, '-', '_' and '.', beginning and ending with
                              a letter or digit
                            rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                        description: NodeSelector of the pods.
                        maxProperties: 32
                        type: object
                        x-kubernetes-validations:
                        - message: 'spec.podTemplate.spec.nodeSelector keys must be
                            label names: [prefix/]name with a name of at most 63 letters,
                            digits, ''-'', ''_'' and ''.'''
                          messageExpression: '''spec.podTemplate.spec.nodeSelector
                            keys must be label names ([prefix/]name with a name of
                            at most 63 letters, digits, -, _ and .), not %s''.format([self.filter(k,
                            !(k.matches(''^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'')
                            && k.indexOf(''/'') <= 253))])'
                          rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                            && k.indexOf('/') <= 253)
                      priorityClassName:
                        description: PriorityClassName of the pods.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'spec.podTemplate.spec.priorityClassName must be
                            the name of a PriorityClass: at most 253 lower-case letters,
                            digits, ''-'' and ''.'''
                          rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                      resources:
                        description: |-
                          Resources of the etcd container: cpu, memory and ephemeral-storage. Left out, 100m CPU and 128Mi of memory
                          are requested, without limits.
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
                        - fieldPath: .requests
                          message: spec.podTemplate.spec.resources.requests must only
                            name cpu, memory and ephemeral-storage
                          messageExpression: '''spec.podTemplate.spec.resources.requests
                            must only name cpu, memory and ephemeral-storage, not
                            all of %s''.format([self.requests])'
                          rule: '!has(self.requests) || size(self.requests) == [''cpu'',''memory'',''ephemeral-storage''].filter(k,
                            k in self.requests).size()'
                        - fieldPath: .limits
                          message: spec.podTemplate.spec.resources.limits must only
                            name cpu, memory and ephemeral-storage
                          messageExpression: '''spec.podTemplate.spec.resources.limits
                            must only name cpu, memory and ephemeral-storage, not
                            all of %s''.format([self.limits])'
                          rule: '!has(self.limits) || size(self.limits) == [''cpu'',''memory'',''ephemeral-storage''].filter(k,
                            k in self.limits).size()'
                        - fieldPath: .requests
                          message: spec.podTemplate.spec.resources.requests must be
                            quantities above 0, e.g. 500m of cpu or 1Gi of memory
                          messageExpression: '''spec.podTemplate.spec.resources.requests
                            must be quantities above 0, e.g. 500m of cpu or 1Gi of
                            memory, not %s''.format([self.requests])'
                          rule: '[''cpu'',''memory'',''ephemeral-storage''].all(k,
                            !has(self.requests) || !(k in self.requests) || quantity(string(self.requests[k])).isGreaterThan(quantity(''0'')))'
                        - fieldPath: .limits
                          message: spec.podTemplate.spec.resources.limits must be
                            quantities above 0, e.g. 500m of cpu or 1Gi of memory,
                            and of memory above 1M
                          messageExpression: '''spec.podTemplate.spec.resources.limits
                            must be quantities above 0, e.g. 500m of cpu or 1Gi of
                            memory, and of memory above 1M (512m is half a byte: write
                            512Mi), not %s''.format([self.limits])'
                          rule: '[''cpu'',''memory'',''ephemeral-storage''].all(k,
                            !has(self.limits) || !(k in self.limits) || quantity(string(self.limits[k])).isGreaterThan(quantity(k
                            == ''cpu'' ? ''0'' : ''1M'')))'
                        - fieldPath: .requests
                          message: spec.podTemplate.spec.resources.requests must not
                            exceed limits
                          messageExpression: '''spec.podTemplate.spec.resources.requests
                            must not exceed limits: %s against %s''.format([self.requests,
                            self.limits])'
                          rule: '!has(self.requests) || !has(self.limits) || [''cpu'',''memory'',''ephemeral-storage''].all(k,
                            !(k in self.requests) || !(k in self.limits) || quantity(string(self.requests[k])).compareTo(quantity(string(self.limits[k])))
                            <= 0)'
                        - fieldPath: .claims
                          message: 'spec.podTemplate.spec.resources.claims must not
                            be set: the pods have no resource claims'
                          rule: '!has(self.claims)'
                      schedulerName:
                        description: SchedulerName is the scheduler that places the
                          pods.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'spec.podTemplate.spec.schedulerName must be the
                            name of a scheduler: at most 253 lower-case letters, digits,
                            ''-'' and ''.'''
                          rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                      securityContext:
                        description: |-
                          SecurityContext of the pods. Left out, members run as user and group 65532 under the "restricted" pod
                          security standard; fields given here replace those defaults one by one.
                        properties:
                          appArmorProfile:
                            properties:
                              localhostProfile:
                                type: string
                              type:
                                type: string
                            required:
                            - type
                            type: object
                          fsGroup:
                            format: int64
                            type: integer
                          fsGroupChangePolicy:
                            type: string
                          runAsGroup:
                            format: int64
                            type: integer
                          runAsNonRoot:
                            type: boolean
                          runAsUser:
                            format: int64
                            type: integer
                          seLinuxChangePolicy:
                            type: string
                          seLinuxOptions:
                            properties:
                              level:
                                type: string
                              role:
                                type: string
                              type:
                                type: string
                              user:
                                type: string
                            type: object
                          seccompProfile:
                            properties:
                              localhostProfile:
                                type: string
                              type:
                                type: string
                            required:
                            - type
                            type: object
                          supplementalGroups:
                            items:
                              format: int64
                              type: integer
                            type: array
                            x-kubernetes-list-type: atomic
                          supplementalGroupsPolicy:
                            type: string
                          sysctls:
                            items:
                              properties:
                                name:
                                  type: string
                                value:
                                  type: string
                              required:
                              - name
                              - value
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                          windowsOptions:
                            properties:
                              gmsaCredentialSpec:
                                type: string
                              gmsaCredentialSpecName:
                                type: string
                              hostProcess:
                                type: boolean
                              runAsUserName:
                                type: string
                            type: object
                        type: object
                        x-kubernetes-validations:
                        - fieldPath: .runAsUser
                          message: 'spec.podTemplate.spec.securityContext.runAsUser
                            must be from 1 to 2147483647: members never run as root'
                          messageExpression: '''spec.podTemplate.spec.securityContext.runAsUser
                            must be from 1 to 2147483647, not %s: members never run
                            as root''.format([self.runAsUser])'
                          rule: '!has(self.runAsUser) || (self.runAsUser >= 1 && self.runAsUser
                            <= 2147483647)'
                        - message: spec.podTemplate.spec.securityContext.runAsGroup
                            and fsGroup must be from 0 to 2147483647
                          rule: (!has(self.runAsGroup) || (self.runAsGroup >= 0 &&
                            self.runAsGroup <= 2147483647)) && (!has(self.fsGroup)
                            || (self.fsGroup >= 0 && self.fsGroup <= 2147483647))
                        - fieldPath: .runAsNonRoot
                          message: 'spec.podTemplate.spec.securityContext.runAsNonRoot
                            must not be false: members keep to the restricted pod
                            security standard'
                          rule: '!has(self.runAsNonRoot) || self.runAsNonRoot'
                        - fieldPath: .seccompProfile
                          message: 'spec.podTemplate.spec.securityContext.seccompProfile.type
                            must be RuntimeDefault or Localhost: members keep to the
                            restricted pod security standard'
                          messageExpression: '''spec.podTemplate.spec.securityContext.seccompProfile.type
                            must be RuntimeDefault or Localhost, not %s: members keep
                            to the restricted pod security standard''.format([self.seccompProfile.type])'
                          rule: '!has(self.seccompProfile) || self.seccompProfile.type
                            in [''RuntimeDefault'',''Localhost'']'
                        - fieldPath: .seccompProfile
                          message: spec.podTemplate.spec.securityContext.seccompProfile.localhostProfile
                            must be set with type Localhost, to at most 253 characters,
                            and not with another type
                          rule: '!has(self.seccompProfile) || (self.seccompProfile.type
                            == ''Localhost'') == (has(self.seccompProfile.localhostProfile)
                            && size(self.seccompProfile.localhostProfile) >= 1 &&
                            size(self.seccompProfile.localhostProfile) <= 253)'
                        - fieldPath: .appArmorProfile
                          message: 'spec.podTemplate.spec.securityContext.appArmorProfile.type
                            must be RuntimeDefault or Localhost: members keep to the
                            restricted pod security standard'
                          messageExpression: '''spec.podTemplate.spec.securityContext.appArmorProfile.type
                            must be RuntimeDefault or Localhost, not %s: members keep
                            to the restricted pod security standard''.format([self.appArmorProfile.type])'
                          rule: '!has(self.appArmorProfile) || self.appArmorProfile.type
                            in [''RuntimeDefault'',''Localhost'']'
                        - fieldPath: .seLinuxOptions
                          message: 'spec.podTemplate.spec.securityContext.seLinuxOptions
                            must have no user and role, and as type container_t, container_init_t,
                            container_kvm_t, container_engine_t or none: members keep
                            to the restricted pod security standard'
                          rule: '!has(self.seLinuxOptions) || (!has(self.seLinuxOptions.user)
                            && !has(self.seLinuxOptions.role) && (!has(self.seLinuxOptions.type)
                            || self.seLinuxOptions.type in ['''',''container_t'',''container_init_t'',''container_kvm_t'',''container_engine_t'']))'
                        - fieldPath: .windowsOptions
                          message: 'spec.podTemplate.spec.securityContext.windowsOptions
                            must not be set: members run on Linux'
                          rule: '!has(self.windowsOptions)'
                        - fieldPath: .sysctls
                          message: 'spec.podTemplate.spec.securityContext.sysctls
                            must be at most 16 of the safe ones (kernel.shm_rmid_forced,
                            net.ipv4.ip_local_port_range, net.ipv4.tcp_keepalive_time,
                            ...): members keep to the restricted pod security standard'
                          messageExpression: '''spec.podTemplate.spec.securityContext.sysctls
                            must be at most 16, and safe ones such as net.ipv4.tcp_keepalive_time,
                            not all of %s: members keep to the restricted pod security
                            standard''.format([self.sysctls.map(c, c.name)])'
                          rule: '!has(self.sysctls) || (size(self.sysctls) <= 16 &&
                            self.sysctls.all(c, c.name in [''kernel.shm_rmid_forced'',''net.ipv4.ip_local_port_range'',''net.ipv4.ip_local_reserved_ports'',''net.ipv4.ip_unprivileged_port_start'',''net.ipv4.ping_group_range'',''net.ipv4.tcp_fin_timeout'',''net.ipv4.tcp_keepalive_intvl'',''net.ipv4.tcp_keepalive_probes'',''net.ipv4.tcp_keepalive_time'',''net.ipv4.tcp_syncookies'']))'
                        - fieldPath: .supplementalGroups
                          message: spec.podTemplate.spec.securityContext.supplementalGroups
                            must be at most 32 numbers from 0 to 2147483647
                          rule: '!has(self.supplementalGroups) || (size(self.supplementalGroups)
                            <= 32 && (size(self.supplementalGroups) == 0 || (self.supplementalGroups.min()
                            >= 0 && self.supplementalGroups.max() <= 2147483647)))'
                        - message: spec.podTemplate.spec.securityContext.fsGroupChangePolicy
                            must be OnRootMismatch or Always, supplementalGroupsPolicy
                            Merge or Strict
                          rule: (!has(self.fsGroupChangePolicy) || self.fsGroupChangePolicy
                            in ['OnRootMismatch','Always']) && (!has(self.supplementalGroupsPolicy)
                            || self.supplementalGroupsPolicy in ['Merge','Strict'])
                      serviceAccountName:
                        description: 'ServiceAccountName is the account of the pods.
                          Its token is not mounted: etcd does not call Kubernetes.'
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'spec.podTemplate.spec.serviceAccountName must
                            be the name of a ServiceAccount: at most 253 lower-case
                            letters, digits, ''-'' and ''.'''
                          rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                      terminationGracePeriodSeconds:
                        default: 30
                        description: |-
                          TerminationGracePeriodSeconds is how long a member may take to stop, leadership handed over, before it is
                          killed.
                        format: int64
                        maximum: 600
                        minimum: 5
                        type: integer
                      tolerations:
                        description: Tolerations of the pods.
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
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: spec.podTemplate.spec.tolerations keys must have
                            at most 317 characters, values at most 63
                          rule: self.all(t, (!has(t.key) || size(t.key) <= 317) &&
                            (!has(t.value) || size(t.value) <= 63))
                        - message: spec.podTemplate.spec.tolerations operator must
                            be Exists or Equal
                          messageExpression: '''spec.podTemplate.spec.tolerations
                            operator must be Exists or Equal, not %s''.format([self.filter(t,
                            has(t.operator) && !(t.operator in ['''',''Exists'',''Equal''])).map(t,
                            t.operator)])'
                          rule: self.all(t, !has(t.operator) || t.operator in ['','Exists','Equal'])
                        - message: spec.podTemplate.spec.tolerations effect must be
                            NoSchedule, PreferNoSchedule or NoExecute
                          messageExpression: '''spec.podTemplate.spec.tolerations
                            effect must be NoSchedule, PreferNoSchedule or NoExecute,
                            not %s''.format([self.filter(t, has(t.effect) && !(t.effect
                            in ['''',''NoSchedule'',''PreferNoSchedule'',''NoExecute''])).map(t,
                            t.effect)])'
                          rule: self.all(t, !has(t.effect) || t.effect in ['','NoSchedule','PreferNoSchedule','NoExecute'])
                        - message: spec.podTemplate.spec.tolerations with operator
                            Exists must have no value, and with Equal a key
                          rule: 'self.all(t, has(t.operator) && t.operator == ''Exists''
                            ? (!has(t.value) || t.value == '''') : (has(t.key) &&
                            t.key != ''''))'
                        - message: spec.podTemplate.spec.tolerations tolerationSeconds
                            must only be set with effect NoExecute
                          rule: self.all(t, !has(t.tolerationSeconds) || (has(t.effect)
                            && t.effect == 'NoExecute'))
                      topologySpreadConstraints:
                        description: |-
                          TopologySpreadConstraints of the pods. A constraint without a labelSelector gets that of the cluster's
                          members. Left out, members spread over zones and hosts where they can.
                        items:
                          properties:
                            labelSelector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                              type: object
                              x-kubernetes-map-type: atomic
                            matchLabelKeys:
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            maxSkew:
                              format: int32
                              type: integer
                            minDomains:
                              format: int32
                              type: integer
                            nodeAffinityPolicy:
                              type: string
                            nodeTaintsPolicy:
                              type: string
                            topologyKey:
                              type: string
                            whenUnsatisfiable:
                              type: string
                          required:
                          - maxSkew
                          - topologyKey
                          - whenUnsatisfiable
                          type: object
                        maxItems: 8
                        type: array
                        x-kubernetes-list-map-keys:
                        - topologyKey
                        - whenUnsatisfiable
                        x-kubernetes-list-type: map
                        x-kubernetes-validations:
                        - message: spec.podTemplate.spec.topologySpreadConstraints
                            topologyKey must have 1 to 317 characters, e.g. topology.kubernetes.io/zone
                          rule: self.all(c, size(c.topologyKey) >= 1 && size(c.topologyKey)
                            <= 317)
                        - message: spec.podTemplate.spec.topologySpreadConstraints
                            maxSkew must be from 1 to 1000
                          messageExpression: '''spec.podTemplate.spec.topologySpreadConstraints
                            maxSkew must be from 1 to 1000, not %s''.format([self.filter(c,
                            c.maxSkew < 1 || c.maxSkew > 1000).map(c, c.maxSkew)])'
                          rule: self.all(c, c.maxSkew >= 1 && c.maxSkew <= 1000)
                        - message: spec.podTemplate.spec.topologySpreadConstraints
                            whenUnsatisfiable must be DoNotSchedule or ScheduleAnyway
                          messageExpression: '''spec.podTemplate.spec.topologySpreadConstraints
                            whenUnsatisfiable must be DoNotSchedule or ScheduleAnyway,
                            not %s''.format([self.filter(c, !(c.whenUnsatisfiable
                            in [''DoNotSchedule'',''ScheduleAnyway''])).map(c, c.whenUnsatisfiable)])'
                          rule: self.all(c, c.whenUnsatisfiable in ['DoNotSchedule','ScheduleAnyway'])
                        - message: spec.podTemplate.spec.topologySpreadConstraints
                            minDomains must be from 1 to 1000, with whenUnsatisfiable
                            DoNotSchedule
                          rule: self.all(c, !has(c.minDomains) || (c.minDomains >=
                            1 && c.minDomains <= 1000 && c.whenUnsatisfiable == 'DoNotSchedule'))
                        - message: spec.podTemplate.spec.topologySpreadConstraints
                            nodeAffinityPolicy and nodeTaintsPolicy must be Honor
                            or Ignore
                          rule: self.all(c, (!has(c.nodeAffinityPolicy) || c.nodeAffinityPolicy
                            in ['Honor','Ignore']) && (!has(c.nodeTaintsPolicy) ||
                            c.nodeTaintsPolicy in ['Honor','Ignore']))
                        - message: spec.podTemplate.spec.topologySpreadConstraints
                            must have at most 8 matchLabelKeys, 16 matchLabels and
                            16 matchExpressions each
                          rule: self.all(c, (!has(c.matchLabelKeys) || size(c.matchLabelKeys)
                            <= 8) && (!has(c.labelSelector) || ((!has(c.labelSelector.matchLabels)
                            || size(c.labelSelector.matchLabels) <= 16) && (!has(c.labelSelector.matchExpressions)
                            || size(c.labelSelector.matchExpressions) <= 16))))
                      volumeMounts:
                        description: VolumeMounts are added to the etcd container;
                          each must name a volume of spec.podTemplate.spec.volumes.
                        items:
                          properties:
                            bindMountOptions:
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: set
                            mountPath:
                              type: string
                            mountPropagation:
                              type: string
                            name:
                              type: string
                            readOnly:
                              type: boolean
                            recursiveReadOnly:
                              type: string
                            subPath:
                              type: string
                            subPathExpr:
                              type: string
                          required:
                          - mountPath
                          - name
                          type: object
                        maxItems: 8
                        type: array
                        x-kubernetes-list-map-keys:
                        - mountPath
                        x-kubernetes-list-type: map
                        x-kubernetes-validations:
                        - message: spec.podTemplate.spec.volumeMounts mountPath must
                            be an absolute path of at most 512 characters without
                            ':'
                          messageExpression: '''spec.podTemplate.spec.volumeMounts
                            mountPath must be an absolute path of at most 512 characters
                            without colons, not %s''.format([self.filter(m, !(m.mountPath.startsWith(''/'')
                            && size(m.mountPath) <= 512 && !m.mountPath.contains('':''))).map(m,
                            m.mountPath)])'
                          rule: self.all(m, m.mountPath.startsWith('/') && size(m.mountPath)
                            <= 512 && !m.mountPath.contains(':'))
                        - message: spec.podTemplate.spec.volumeMounts mountPath must
                            not hold '..'
                          messageExpression: '''spec.podTemplate.spec.volumeMounts
                            mountPath must not hold two dots: %s''.format([self.filter(m,
                            m.mountPath.contains(''..'')).map(m, m.mountPath)])'
                          rule: self.all(m, !(m.mountPath.contains('..')))
                        - message: spec.podTemplate.spec.volumeMounts mountPath must
                            not hold '//'
                          messageExpression: '''spec.podTemplate.spec.volumeMounts
                            mountPath must not hold two slashes in a row: %s''.format([self.filter(m,
                            m.mountPath.contains(''//'')).map(m, m.mountPath)])'
                          rule: self.all(m, !(m.mountPath.contains('//')))
                        - message: spec.podTemplate.spec.volumeMounts mountPath must
                            not cover files of the member
                          messageExpression: '''spec.podTemplate.spec.volumeMounts
                            mountPath must not cover files of the member (/, /etc,
                            /tmp, /var, /var/lib, or anything of /var/lib/etcd*, /usr,
                            /proc, /sys, /dev): %s''.format([self.filter(m, m.mountPath
                            in [''/'',''/etc'',''/etc/'',''/tmp'',''/tmp/'',''/usr'',''/proc'',''/sys'',''/dev'',''/var'',''/var/'',''/var/lib'',''/var/lib/'']
                            || [''/var/lib/etcd'',''/usr/'',''/proc/'',''/sys/'',''/dev/''].exists(p,
                            m.mountPath.startsWith(p))).map(m, m.mountPath)])'
                          rule: self.all(m, !(m.mountPath in ['/','/etc','/etc/','/tmp','/tmp/','/usr','/proc','/sys','/dev','/var','/var/','/var/lib','/var/lib/']
                            || ['/var/lib/etcd','/usr/','/proc/','/sys/','/dev/'].exists(p,
                            m.mountPath.startsWith(p))))
                        - message: spec.podTemplate.spec.volumeMounts must have at
                            most one of subPath and subPathExpr, of at most 512 characters
                          rule: self.all(m, (!has(m.subPath) || size(m.subPath) <=
                            512) && (!has(m.subPathExpr) || size(m.subPathExpr) <=
                            512) && !(has(m.subPath) && has(m.subPathExpr)))
                        - message: 'spec.podTemplate.spec.volumeMounts mountPropagation
                            must be None or HostToContainer: Bidirectional needs a
                            privileged container'
                          messageExpression: '''spec.podTemplate.spec.volumeMounts
                            mountPropagation must be None or HostToContainer, not
                            %s''.format([self.filter(m, has(m.mountPropagation) &&
                            !(m.mountPropagation in [''None'',''HostToContainer''])).map(m,
                            m.mountPropagation)])'
                          rule: self.all(m, !has(m.mountPropagation) || m.mountPropagation
                            in ['None','HostToContainer'])
                      volumes:
                        description: Volumes are added to the pods.
                        items:
                          description: |-
                            Volume is a volume that can be added to the pods. Of the kinds of volume it knows those that the "restricted"
                            pod security standard allows and that are of use beside etcd.
                          properties:
                            configMap:
                              description: ConfigMap is a ConfigMap of the namespace.
                              properties:
                                defaultMode:
                                  format: int32
                                  type: integer
                                defaultUser:
                                  format: int64
                                  type: integer
                                items:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      mode:
                                        format: int32
                                        type: integer
                                      path:
                                        type: string
                                      user:
                                        format: int64
                                        type: integer
                                    required:
                                    - key
                                    - path
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                name:
                                  default: ""
                                  type: string
                                optional:
                                  type: boolean
                              type: object
                              x-kubernetes-map-type: atomic
                            emptyDir:
                              description: EmptyDir is an empty folder that lives
                                as long as the pod.
                              properties:
                                medium:
                                  type: string
                                mode:
                                  format: int32
                                  type: integer
                                sizeLimit:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                                  x-kubernetes-int-or-string: true
                              type: object
                            name:
                              description: 'Name of the volume: at most 63 lower-case
                                letters, digits and ''-''.'
                              maxLength: 63
                              minLength: 1
                              type: string
                              x-kubernetes-validations:
                              - message: 'spec.podTemplate.spec.volumes names must
                                  be DNS labels: at most 63 lower-case letters, digits
                                  and ''-'''
                                rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                            persistentVolumeClaim:
                              description: PersistentVolumeClaim is a claim of the
                                namespace. All members share it.
                              properties:
                                claimName:
                                  type: string
                                readOnly:
                                  type: boolean
                              required:
                              - claimName
                              type: object
                            projected:
                              description: Projected is several sources in one folder.
                              properties:
                                defaultMode:
                                  format: int32
                                  type: integer
                                defaultUser:
                                  format: int64
                                  type: integer
                                sources:
                                  items:
                                    properties:
                                      clusterTrustBundle:
                                        properties:
                                          labelSelector:
                                            properties:
                                              matchExpressions:
                                                items:
                                                  properties:
                                                    key:
                                                      type: string
                                                    operator:
                                                      type: string
                                                    values:
                                                      items:
                                                        type: string
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                  required:
                                                  - key
                                                  - operator
                                                  type: object
                                                type: array
                                                x-kubernetes-list-type: atomic
                                              matchLabels:
                                                additionalProperties:
                                                  type: string
                                                type: object
                                            type: object
                                            x-kubernetes-map-type: atomic
                                          name:
                                            type: string
                                          optional:
                                            type: boolean
                                          path:
                                            type: string
                                          signerName:
                                            type: string
                                          user:
                                            format: int64
                                            type: integer
                                        required:
                                        - path
                                        type: object
                                      configMap:
                                        properties:
                                          items:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                mode:
                                                  format: int32
                                                  type: integer
                                                path:
                                                  type: string
                                                user:
                                                  format: int64
                                                  type: integer
                                              required:
                                              - key
                                              - path
                                              type: object
                                            type: array
                                            x-kubernetes-list-type: atomic
                                          name:
                                            default: ""
                                            type: string
                                          optional:
                                            type: boolean
                                        type: object
                                        x-kubernetes-map-type: atomic
                                      downwardAPI:
                                        properties:
                                          items:
                                            items:
                                              properties:
                                                fieldRef:
                                                  properties:
                                                    apiVersion:
                                                      type: string
                                                    fieldPath:
                                                      type: string
                                                  required:
                                                  - fieldPath
                                                  type: object
                                                  x-kubernetes-map-type: atomic
                                                mode:
                                                  format: int32
                                                  type: integer
                                                path:
                                                  type: string
                                                resourceFieldRef:
                                                  properties:
                                                    containerName:
                                                      type: string
                                                    divisor:
                                                      anyOf:
                                                      - type: integer
                                                      - type: string
                                                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                                                      x-kubernetes-int-or-string: true
                                                    resource:
                                                      type: string
                                                  required:
                                                  - resource
                                                  type: object
                                                  x-kubernetes-map-type: atomic
                                                user:
                                                  format: int64
                                                  type: integer
                                              required:
                                              - path
                                              type: object
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        type: object
                                      podCertificate:
                                        properties:
                                          certificateChainPath:
                                            type: string
                                          credentialBundlePath:
                                            type: string
                                          keyPath:
                                            type: string
                                          keyType:
                                            type: string
                                          maxExpirationSeconds:
                                            format: int32
                                            type: integer
                                          signerName:
                                            type: string
                                          user:
                                            format: int64
                                            type: integer
                                          userAnnotations:
                                            additionalProperties:
                                              type: string
                                            type: object
                                        required:
                                        - keyType
                                        - signerName
                                        type: object
                                      secret:
                                        properties:
                                          items:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                mode:
                                                  format: int32
                                                  type: integer
                                                path:
                                                  type: string
                                                user:
                                                  format: int64
                                                  type: integer
                                              required:
                                              - key
                                              - path
                                              type: object
                                            type: array
                                            x-kubernetes-list-type: atomic
                                          name:
                                            default: ""
                                            type: string
                                          optional:
                                            type: boolean
                                        type: object
                                        x-kubernetes-map-type: atomic
                                      serviceAccountToken:
                                        properties:
                                          audience:
                                            type: string
                                          expirationSeconds:
                                            format: int64
                                            type: integer
                                          path:
                                            type: string
                                          user:
                                            format: int64
                                            type: integer
                                        required:
                                        - path
                                        type: object
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                            secret:
                              description: Secret is a Secret of the namespace.
                              properties:
                                defaultMode:
                                  format: int32
                                  type: integer
                                defaultUser:
                                  format: int64
                                  type: integer
                                items:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      mode:
                                        format: int32
                                        type: integer
                                      path:
                                        type: string
                                      user:
                                        format: int64
                                        type: integer
                                    required:
                                    - key
                                    - path
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                optional:
                                  type: boolean
                                secretName:
                                  type: string
                              type: object
                          required:
                          - name
                          type: object
                          x-kubernetes-validations:
                          - message: 'spec.podTemplate.spec.volumes: a volume needs
                              exactly one of configMap, secret, emptyDir, projected,
                              persistentVolumeClaim'
                            messageExpression: '''spec.podTemplate.spec.volumes: volume
                              %s must have exactly one of configMap, secret, emptyDir,
                              projected, persistentVolumeClaim, has %s''.format([self.name,
                              [has(self.configMap), has(self.secret), has(self.emptyDir),
                              has(self.projected), has(self.persistentVolumeClaim)].filter(x,
                              x).size()])'
                            rule: '[has(self.configMap), has(self.secret), has(self.emptyDir),
                              has(self.projected), has(self.persistentVolumeClaim)].filter(x,
                              x).size() == 1'
                          - message: 'spec.podTemplate.spec.volumes: configMap.name,
                              secret.secretName and persistentVolumeClaim.claimName
                              must have 1 to 253 characters'
                            messageExpression: '''spec.podTemplate.spec.volumes: volume
                              %s must name its source (configMap.name, secret.secretName,
                              persistentVolumeClaim.claimName) with 1 to 253 characters''.format([self.name])'
                            rule: (!has(self.configMap) || (has(self.configMap.name)
                              && size(self.configMap.name) >= 1 && size(self.configMap.name)
                              <= 253)) && (!has(self.secret) || (has(self.secret.secretName)
                              && size(self.secret.secretName) >= 1 && size(self.secret.secretName)
                              <= 253)) && (!has(self.persistentVolumeClaim) || (has(self.persistentVolumeClaim.claimName)
                              && size(self.persistentVolumeClaim.claimName) >= 1 &&
                              size(self.persistentVolumeClaim.claimName) <= 253))
                          - message: 'spec.podTemplate.spec.volumes: defaultMode must
                              be from 0 to 511 (octal 0777)'
                            messageExpression: '''spec.podTemplate.spec.volumes: defaultMode
                              of volume %s must be from 0 to 511 (octal 0777)''.format([self.name])'
                            rule: (!has(self.configMap) || (!has(self.configMap.defaultMode)
                              || (self.configMap.defaultMode >= 0 && self.configMap.defaultMode
                              <= 511))) && (!has(self.secret) || (!has(self.secret.defaultMode)
                              || (self.secret.defaultMode >= 0 && self.secret.defaultMode
                              <= 511))) && (!has(self.projected) || (!has(self.projected.defaultMode)
                              || (self.projected.defaultMode >= 0 && self.projected.defaultMode
                              <= 511)))
                          - message: 'spec.podTemplate.spec.volumes: at most 64 items,
                              and 1 to 16 projected sources'
                            messageExpression: '''spec.podTemplate.spec.volumes: volume
                              %s must have at most 64 items, or 1 to 16 projected
                              sources''.format([self.name])'
                            rule: (!has(self.configMap) || !has(self.configMap.items)
                              || size(self.configMap.items) <= 64) && (!has(self.secret)
                              || !has(self.secret.items) || size(self.secret.items)
                              <= 64) && (!has(self.projected) || (has(self.projected.sources)
                              && size(self.projected.sources) >= 1 && size(self.projected.sources)
                              <= 16))
                          - message: 'spec.podTemplate.spec.volumes: emptyDir.medium
                              must be Memory or left out, emptyDir.sizeLimit a quantity
                              above 0'
                            messageExpression: '''spec.podTemplate.spec.volumes: volume
                              %s must have as emptyDir.medium Memory or none, as emptyDir.sizeLimit
                              a quantity above 0''.format([self.name])'
                            rule: '!has(self.emptyDir) || ((!has(self.emptyDir.medium)
                              || self.emptyDir.medium in ["",''Memory'']) && (!has(self.emptyDir.sizeLimit)
                              || (quantity(string(self.emptyDir.sizeLimit)).isGreaterThan(quantity(''0'')))))'
                        maxItems: 8
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                        x-kubernetes-validations:
                        - message: 'spec.podTemplate.spec.volumes must not be named
                            data, wal, trust, server-tls or peer-tls: those are the
                            member''s own'
                          rule: self.all(v, !(v.name in ['data','wal','trust','server-tls','peer-tls']))
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .volumeMounts
                      message: spec.podTemplate.spec.volumeMounts must each name a
                        volume of spec.podTemplate.spec.volumes
                      messageExpression: '''spec.podTemplate.spec.volumeMounts must
                        each name a volume of spec.podTemplate.spec.volumes, not %s''.format([self.volumeMounts.filter(m,
                        !has(self.volumes) || !self.volumes.exists(v, v.name == m.name)).map(m,
                        m.name)])'
                      rule: '!has(self.volumeMounts) || self.volumeMounts.all(m, has(self.volumes)
                        && self.volumes.exists(v, v.name == m.name))'
                type: object
              repository:
                default: gcr.io/etcd-development/etcd
                description: Repository is the image without its tag.
                maxLength: 255
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: spec.repository must be an image name without tag or digest,
                    e.g. gcr.io/etcd-development/etcd
                  rule: self.matches('^[a-z0-9]([a-zA-Z0-9.-]*[a-zA-Z0-9])?(:[0-9]{1,5})?(/[a-z0-9]+([._-]+[a-z0-9]+)*)*$')
              security:
                default: {}
                description: Security says how members and clients prove who they
                  are, and who may connect at all.
                properties:
                  auth:
                    default: {}
                    description: 'Auth says who may do what: etcd''s users and roles.'
                    properties:
                      mode:
                        default: Disabled
                        description: |-
                          Mode is Disabled (everybody who reaches a member may do everything) or Enabled. It can be changed while the cluster runs. When
                          it is turned off the operator removes the users and roles that it made.
                        enum:
                        - Disabled
                        - Enabled
                        type: string
                      roles:
                        description: Roles are sets of permissions. The role root,
                          which permits everything, is there by itself.
                        items:
                          description: AuthRole is a set of permissions.
                          properties:
                            name:
                              description: Name of the role.
                              maxLength: 64
                              minLength: 1
                              pattern: ^[A-Za-z0-9]([-A-Za-z0-9._@]*[A-Za-z0-9])?$
                              type: string
                              x-kubernetes-validations:
                              - message: 'spec.security.auth.roles must not have root:
                                  it permits everything and is there by itself; give
                                  it to users by its name'
                                rule: self != 'root'
                            permissions:
                              description: Permissions on keys. Nothing else is permitted.
                              items:
                                description: AuthPermission permits access to keys.
                                properties:
                                  access:
                                    description: Access is Read, Write (which deletes,
                                      too) or ReadWrite.
                                    enum:
                                    - Read
                                    - Write
                                    - ReadWrite
                                    type: string
                                  key:
                                    description: Key is one key.
                                    maxLength: 512
                                    minLength: 1
                                    type: string
                                  prefix:
                                    description: Prefix stands for all keys that begin
                                      with it, an empty one for all keys.
                                    maxLength: 512
                                    type: string
                                  range:
                                    description: Range is all keys between two.
                                    properties:
                                      end:
                                        description: End is the first key after the
                                          range. Without it the range has all keys
                                          from the start on.
                                        maxLength: 512
                                        minLength: 1
                                        type: string
                                      start:
                                        description: Start is the first of the keys.
                                        maxLength: 512
                                        minLength: 1
                                        type: string
                                    required:
                                    - start
                                    type: object
                                    x-kubernetes-validations:
                                    - message: spec.security.auth.roles[].permissions[].range.end
                                        must come after start, in the order of their
                                        bytes
                                      messageExpression: '''spec.security.auth.roles[].permissions[].range.end
                                        is %s, must come after start %s, in the order
                                        of their bytes''.format([self.end, self.start])'
                                      rule: '!has(self.end) || self.start < self.end'
                                required:
                                - access
                                type: object
                                x-kubernetes-validations:
                                - message: spec.security.auth.roles[].permissions
                                    must each have exactly one of key, prefix and
                                    range; all keys are prefix ""
                                  rule: '[has(self.key), has(self.prefix), has(self.range)].filter(x,
                                    x).size() == 1'
                              maxItems: 100
                              type: array
                              x-kubernetes-list-type: atomic
                          required:
                          - name
                          type: object
                        maxItems: 100
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      rootSecret:
                        description: |-
                          RootSecret has root's password under the key password. Without it the operator makes the Secret <cluster>-root. When the
                          password in it changes, that of root changes.
                        properties:
                          name:
                            description: Name of the Secret.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - name
                        type: object
                      tokens:
                        description: Tokens configures the tokens that etcd issues
                          for password logins. A change triggers a rolling update.
                        properties:
                          keyVersion:
                            description: KeyVersion rotates the JWT signing key when
                              it changes, which revokes all tokens.
                            format: int32
                            minimum: 0
                            type: integer
                          type:
                            description: Type is JWT or Simple. If unset, a cluster
                              created with authentication or users gets JWT, and a
                              running cluster keeps its type.
                            enum:
                            - JWT
                            - Simple
                            type: string
                        type: object
                      users:
                        description: Users besides root.
                        items:
                          description: 'AuthUser is a user of etcd. One without a
                            password is known by its certificate: by the common name.'
                          properties:
                            name:
                              description: Name of the user.
                              maxLength: 64
                              minLength: 1
                              pattern: ^[A-Za-z0-9]([-A-Za-z0-9._@]*[A-Za-z0-9])?$
                              type: string
                              x-kubernetes-validations:
                              - message: spec.security.auth.users must not have root,
                                  etcd-operator and etcd-server
                                messageExpression: '''spec.security.auth.users must
                                  not have %s: root, etcd-operator and etcd-server
                                  belong to the operator''.format([self])'
                                rule: '!(self in [''root'', ''etcd-operator'', ''etcd-server''])'
                            passwordSecret:
                              description: |-
                                PasswordSecret has the user's password. When it changes there, it changes in etcd. Without it the user is known by a
                                certificate, for which the operator makes the Secret <cluster>-user-<name>-tls; that of the user client is
                                <cluster>-client-tls.
                              properties:
                                key:
                                  default: password
                                  description: Key of the password in the Secret.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                name:
                                  description: Name of the Secret.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              required:
                              - name
                              type: object
                            roles:
                              description: 'Roles that the user has: of spec.security.auth.roles,
                                or root.'
                              items:
                                description: AuthName is the name of a user or of
                                  a role.
                                maxLength: 64
                                minLength: 1
                                pattern: ^[A-Za-z0-9]([-A-Za-z0-9._@]*[A-Za-z0-9])?$
                                type: string
                              maxItems: 16
                              type: array
                              x-kubernetes-list-type: set
                          required:
                          - name
                          type: object
                          x-kubernetes-validations:
                          - message: 'spec.security.auth.users[].name of a user without
                              passwordSecret must be lower-case letters, digits, -
                              and .: its certificate''s Secret is named by it'
                            messageExpression: '''spec.security.auth.users[].name
                              is %s, must be lower-case letters, digits, - and . without
                              passwordSecret: the Secret of its certificate is named
                              by it''.format([self.name])'
                            rule: has(self.passwordSecret) || self.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        maxItems: 100
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                    type: object
                    x-kubernetes-validations:
                    - message: spec.security.auth.users have roles that spec.security.auth.roles
                        does not declare
                      messageExpression: '''spec.security.auth.users: %s have roles
                        that spec.security.auth.roles does not declare; declare them
                        (root is there by itself)''.format([self.users.filter(u, has(u.roles)
                        && !sets.contains([''root''] + (has(self.roles) ? self.roles.map(d,
                        d.name) : []), u.roles)).map(u, u.name)])'
                      rule: '!has(self.users) || self.users.all(u, !has(u.roles) ||
                        sets.contains([''root''] + (has(self.roles) ? self.roles.map(d,
                        d.name) : []), u.roles))'
                  networkPolicy:
                    default: {}
                    description: NetworkPolicy says who may connect to the members.
                    properties:
                      clients:
                        default:
                        - podSelector: {}
                        description: |-
                          Clients may connect to port 2379. Left out, these are the pods of the cluster's namespace; with an empty list nobody but
                          the members and the operator.
                        items:
                          description: 'NetworkPeer is somebody who may connect: pods,
                            addresses, or anyone. Pods and addresses are named as
                            in a NetworkPolicy.'
                          properties:
                            anyone:
                              description: Anyone, as {}, is everybody who reaches
                                the members' addresses.
                              type: object
                            ipBlock:
                              description: IPBlock are addresses outside of the pods'
                                network, e.g. those of virtual machines.
                              properties:
                                cidr:
                                  description: CIDR is the block, e.g. 192.0.2.0/24
                                    or 2001:db8::/32.
                                  maxLength: 43
                                  minLength: 1
                                  type: string
                                  x-kubernetes-validations:
                                  - message: cidr must be a block of addresses in
                                      its shortest form, with nothing after the prefix,
                                      e.g. 192.0.2.0/24 or 2001:db8::/32
                                    rule: isCIDR(self) && string(cidr(self).masked())
                                      == self
                                except:
                                  description: Except are blocks within it that are
                                    left out.
                                  items:
                                    maxLength: 43
                                    type: string
                                  maxItems: 16
                                  type: array
                                  x-kubernetes-list-type: atomic
                                  x-kubernetes-validations:
                                  - message: except must be blocks of addresses in
                                      their shortest form, with nothing after the
                                      prefix, e.g. 192.0.2.0/24
                                    messageExpression: '''except must be blocks of
                                      addresses in their shortest form, with nothing
                                      after the prefix, e.g. 192.0.2.0/24; %s are
                                      not''.format([self.filter(e, !(isCIDR(e) &&
                                      string(cidr(e).masked()) == e))])'
                                    rule: self.all(e, isCIDR(e) && string(cidr(e).masked())
                                      == e)
                              required:
                              - cidr
                              type: object
                              x-kubernetes-validations:
                              - fieldPath: .except
                                message: except must be blocks within cidr, and smaller
                                messageExpression: '''except must be blocks within
                                  %s, and smaller; not all of %s are''.format([self.cidr,
                                  self.except])'
                                rule: '!has(self.except) || !isCIDR(self.cidr) ||
                                  self.except.all(e, !isCIDR(e) || cidr(self.cidr).containsCIDR(e)
                                  && cidr(e).prefixLength() > cidr(self.cidr).prefixLength())'
                            namespaceSelector:
                              description: |-
                                NamespaceSelector selects namespaces by their labels; {} selects all. Every namespace has its name as the label
                                kubernetes.io/metadata.name.
                              properties:
                                matchExpressions:
                                  description: MatchExpressions are requirements of
                                    labels.
                                  items:
                                    description: LabelRequirement is a requirement
                                      of one label.
                                    properties:
                                      key:
                                        description: Key is the label's name.
                                        maxLength: 317
                                        minLength: 1
                                        type: string
                                        x-kubernetes-validations:
                                        - message: 'a key of matchExpressions must
                                            be a label name: [prefix/]name with a
                                            name of at most 63 letters, digits, ''-'',
                                            ''_'' and ''.'''
                                          rule: self.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                                            && self.indexOf('/') <= 253
                                      operator:
                                        description: Operator is In, NotIn, Exists
                                          or DoesNotExist.
                                        enum:
                                        - In
                                        - NotIn
                                        - Exists
                                        - DoesNotExist
                                        type: string
                                      values:
                                        description: Values are those that the label
                                          has to have one of (In), or must not have
                                          (NotIn).
                                        items:
                                          description: LabelValue is the value of
                                            a label.
                                          maxLength: 63
                                          type: string
                                          x-kubernetes-validations:
                                          - message: a label value must be empty or
                                              at most 63 letters, digits, '-', '_'
                                              and '.', beginning and ending with a
                                              letter or digit
                                            rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                                        maxItems: 16
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                    x-kubernetes-validations:
                                    - message: matchExpressions must have values with
                                        the operators In and NotIn, and none with
                                        Exists and DoesNotExist
                                      rule: (self.operator in ['In', 'NotIn']) ==
                                        (has(self.values) && size(self.values) > 0)
                                  maxItems: 8
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    description: LabelValue is the value of a label.
                                    maxLength: 63
                                    type: string
                                    x-kubernetes-validations:
                                    - message: a label value must be empty or at most
                                        63 letters, digits, '-', '_' and '.', beginning
                                        and ending with a letter or digit
                                      rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                                  description: MatchLabels are labels with their values.
                                  maxProperties: 8
                                  type: object
                                  x-kubernetes-validations:
                                  - message: 'matchLabels keys must be label names:
                                      [prefix/]name with a name of at most 63 letters,
                                      digits, ''-'', ''_'' and ''.'''
                                    rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                                      && k.indexOf('/') <= 253)
                              type: object
                            podSelector:
                              description: |-
                                PodSelector selects pods by their labels; {} selects all. They are those of the cluster's namespace, unless
                                namespaceSelector says otherwise. Pods in the network of their node are not selected: they have its address.
                              properties:
                                matchExpressions:
                                  description: MatchExpressions are requirements of
                                    labels.
                                  items:
                                    description: LabelRequirement is a requirement
                                      of one label.
                                    properties:
                                      key:
                                        description: Key is the label's name.
                                        maxLength: 317
                                        minLength: 1
                                        type: string
                                        x-kubernetes-validations:
                                        - message: 'a key of matchExpressions must
                                            be a label name: [prefix/]name with a
                                            name of at most 63 letters, digits, ''-'',
                                            ''_'' and ''.'''
                                          rule: self.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                                            && self.indexOf('/') <= 253
                                      operator:
                                        description: Operator is In, NotIn, Exists
                                          or DoesNotExist.
                                        enum:
                                        - In
                                        - NotIn
                                        - Exists
                                        - DoesNotExist
                                        type: string
                                      values:
                                        description: Values are those that the label
                                          has to have one of (In), or must not have
                                          (NotIn).
                                        items:
                                          description: LabelValue is the value of
                                            a label.
                                          maxLength: 63
                                          type: string
                                          x-kubernetes-validations:
                                          - message: a label value must be empty or
                                              at most 63 letters, digits, '-', '_'
                                              and '.', beginning and ending with a
                                              letter or digit
                                            rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                                        maxItems: 16
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                    x-kubernetes-validations:
                                    - message: matchExpressions must have values with
                                        the operators In and NotIn, and none with
                                        Exists and DoesNotExist
                                      rule: (self.operator in ['In', 'NotIn']) ==
                                        (has(self.values) && size(self.values) > 0)
                                  maxItems: 8
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    description: LabelValue is the value of a label.
                                    maxLength: 63
                                    type: string
                                    x-kubernetes-validations:
                                    - message: a label value must be empty or at most
                                        63 letters, digits, '-', '_' and '.', beginning
                                        and ending with a letter or digit
                                      rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                                  description: MatchLabels are labels with their values.
                                  maxProperties: 8
                                  type: object
                                  x-kubernetes-validations:
                                  - message: 'matchLabels keys must be label names:
                                      [prefix/]name with a name of at most 63 letters,
                                      digits, ''-'', ''_'' and ''.'''
                                    rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                                      && k.indexOf('/') <= 253)
                              type: object
                          type: object
                          x-kubernetes-validations:
                          - message: 'an entry must have podSelector, namespaceSelector
                              or both, or ipBlock alone, or anyone alone; {podSelector:
                              {}} are all pods of the namespace, {anyone: {}} is everybody'
                            rule: '[has(self.podSelector) || has(self.namespaceSelector),
                              has(self.ipBlock), has(self.anyone)].filter(x, x).size()
                              == 1'
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      metrics:
                        default:
                        - podSelector: {}
                        description: |-
                          Metrics may connect to port 2381, which serves metrics and health but no data. Left out, these are the pods of the
                          cluster's namespace; with an empty list nobody but the kubelet.
                        items:
                          description: 'NetworkPeer is somebody who may connect: pods,
                            addresses, or anyone. Pods and addresses are named as
                            in a NetworkPolicy.'
                          properties:
                            anyone:
                              description: Anyone, as {}, is everybody who reaches
                                the members' addresses.
                              type: object
                            ipBlock:
                              description: IPBlock are addresses outside of the pods'
                                network, e.g. those of virtual machines.
                              properties:
                                cidr:
                                  description: CIDR is the block, e.g. 192.0.2.0/24
                                    or 2001:db8::/32.
                                  maxLength: 43
                                  minLength: 1
                                  type: string
                                  x-kubernetes-validations:
                                  - message: cidr must be a block of addresses in
                                      its shortest form, with nothing after the prefix,
                                      e.g. 192.0.2.0/24 or 2001:db8::/32
                                    rule: isCIDR(self) && string(cidr(self).masked())
                                      == self
                                except:
                                  description: Except are blocks within it that are
                                    left out.
                                  items:
                                    maxLength: 43
                                    type: string
                                  maxItems: 16
                                  type: array
                                  x-kubernetes-list-type: atomic
                                  x-kubernetes-validations:
                                  - message: except must be blocks of addresses in
                                      their shortest form, with nothing after the
                                      prefix, e.g. 192.0.2.0/24
                                    messageExpression: '''except must be blocks of
                                      addresses in their shortest form, with nothing
                                      after the prefix, e.g. 192.0.2.0/24; %s are
                                      not''.format([self.filter(e, !(isCIDR(e) &&
                                      string(cidr(e).masked()) == e))])'
                                    rule: self.all(e, isCIDR(e) && string(cidr(e).masked())
                                      == e)
                              required:
                              - cidr
                              type: object
                              x-kubernetes-validations:
                              - fieldPath: .except
                                message: except must be blocks within cidr, and smaller
                                messageExpression: '''except must be blocks within
                                  %s, and smaller; not all of %s are''.format([self.cidr,
                                  self.except])'
                                rule: '!has(self.except) || !isCIDR(self.cidr) ||
                                  self.except.all(e, !isCIDR(e) || cidr(self.cidr).containsCIDR(e)
                                  && cidr(e).prefixLength() > cidr(self.cidr).prefixLength())'
                            namespaceSelector:
                              description: |-
                                NamespaceSelector selects namespaces by their labels; {} selects all. Every namespace has its name as the label
                                kubernetes.io/metadata.name.
                              properties:
                                matchExpressions:
                                  description: MatchExpressions are requirements of
                                    labels.
                                  items:
                                    description: LabelRequirement is a requirement
                                      of one label.
                                    properties:
                                      key:
                                        description: Key is the label's name.
                                        maxLength: 317
                                        minLength: 1
                                        type: string
                                        x-kubernetes-validations:
                                        - message: 'a key of matchExpressions must
                                            be a label name: [prefix/]name with a
                                            name of at most 63 letters, digits, ''-'',
                                            ''_'' and ''.'''
                                          rule: self.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                                            && self.indexOf('/') <= 253
                                      operator:
                                        description: Operator is In, NotIn, Exists
                                          or DoesNotExist.
                                        enum:
                                        - In
                                        - NotIn
                                        - Exists
                                        - DoesNotExist
                                        type: string
                                      values:
                                        description: Values are those that the label
                                          has to have one of (In), or must not have
                                          (NotIn).
                                        items:
                                          description: LabelValue is the value of
                                            a label.
                                          maxLength: 63
                                          type: string
                                          x-kubernetes-validations:
                                          - message: a label value must be empty or
                                              at most 63 letters, digits, '-', '_'
                                              and '.', beginning and ending with a
                                              letter or digit
                                            rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                                        maxItems: 16
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                    x-kubernetes-validations:
                                    - message: matchExpressions must have values with
                                        the operators In and NotIn, and none with
                                        Exists and DoesNotExist
                                      rule: (self.operator in ['In', 'NotIn']) ==
                                        (has(self.values) && size(self.values) > 0)
                                  maxItems: 8
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    description: LabelValue is the value of a label.
                                    maxLength: 63
                                    type: string
                                    x-kubernetes-validations:
                                    - message: a label value must be empty or at most
                                        63 letters, digits, '-', '_' and '.', beginning
                                        and ending with a letter or digit
                                      rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                                  description: MatchLabels are labels with their values.
                                  maxProperties: 8
                                  type: object
                                  x-kubernetes-validations:
                                  - message: 'matchLabels keys must be label names:
                                      [prefix/]name with a name of at most 63 letters,
                                      digits, ''-'', ''_'' and ''.'''
                                    rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                                      && k.indexOf('/') <= 253)
                              type: object
                            podSelector:
                              description: |-
                                PodSelector selects pods by their labels; {} selects all. They are those of the cluster's namespace, unless
                                namespaceSelector says otherwise. Pods in the network of their node are not selected: they have its address.
                              properties:
                                matchExpressions:
                                  description: MatchExpressions are requirements of
                                    labels.
                                  items:
                                    description: LabelRequirement is a requirement
                                      of one label.
                                    properties:
                                      key:
                                        description: Key is the label's name.
                                        maxLength: 317
                                        minLength: 1
                                        type: string
                                        x-kubernetes-validations:
                                        - message: 'a key of matchExpressions must
                                            be a label name: [prefix/]name with a
                                            name of at most 63 letters, digits, ''-'',
                                            ''_'' and ''.'''
                                          rule: self.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                                            && self.indexOf('/') <= 253
                                      operator:
                                        description: Operator is In, NotIn, Exists
                                          or DoesNotExist.
                                        enum:
                                        - In
                                        - NotIn
                                        - Exists
                                        - DoesNotExist
                                        type: string
                                      values:
                                        description: Values are those that the label
                                          has to have one of (In), or must not have
                                          (NotIn).
                                        items:
                                          description: LabelValue is the value of
                                            a label.
                                          maxLength: 63
                                          type: string
                                          x-kubernetes-validations:
                                          - message: a label value must be empty or
                                              at most 63 letters, digits, '-', '_'
                                              and '.', beginning and ending with a
                                              letter or digit
                                            rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                                        maxItems: 16
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                    x-kubernetes-validations:
                                    - message: matchExpressions must have values with
                                        the operators In and NotIn, and none with
                                        Exists and DoesNotExist
                                      rule: (self.operator in ['In', 'NotIn']) ==
                                        (has(self.values) && size(self.values) > 0)
                                  maxItems: 8
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    description: LabelValue is the value of a label.
                                    maxLength: 63
                                    type: string
                                    x-kubernetes-validations:
                                    - message: a label value must be empty or at most
                                        63 letters, digits, '-', '_' and '.', beginning
                                        and ending with a letter or digit
                                      rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                                  description: MatchLabels are labels with their values.
                                  maxProperties: 8
                                  type: object
                                  x-kubernetes-validations:
                                  - message: 'matchLabels keys must be label names:
                                      [prefix/]name with a name of at most 63 letters,
                                      digits, ''-'', ''_'' and ''.'''
                                    rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                                      && k.indexOf('/') <= 253)
                              type: object
                          type: object
                          x-kubernetes-validations:
                          - message: 'an entry must have podSelector, namespaceSelector
                              or both, or ipBlock alone, or anyone alone; {podSelector:
                              {}} are all pods of the namespace, {anyone: {}} is everybody'
                            rule: '[has(self.podSelector) || has(self.namespaceSelector),
                              has(self.ipBlock), has(self.anyone)].filter(x, x).size()
                              == 1'
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      mode:
                        default: Disabled
                        description: |-
                          Mode is Disabled (no NetworkPolicy is made) or Enabled: a NetworkPolicy lets nobody connect to the members but themselves,
                          the operator, and whom the lists below name.
                        enum:
                        - Disabled
                        - Enabled
                        type: string
                    type: object
                  tls:
                    default: {}
                    description: TLS of the two planes on which etcd talks.
                    properties:
                      certificates:
                        default: {}
                        description: Certificates says for how long certificates are
                          valid.
                        properties:
                          authorityDuration:
                            default: 87600h
                            description: |-
                              AuthorityDuration is for how long those of the authorities are valid. Changing an authority restarts the members twice,
                              one after the other.
                            maxLength: 32
                            minLength: 2
                            type: string
                            x-kubernetes-validations:
                            - message: spec.security.tls.certificates.authorityDuration
                                must be a duration of hours, minutes and seconds from
                                1h to 438000h, e.g. 87600h
                              messageExpression: '''spec.security.tls.certificates.authorityDuration
                                is %s, must be a duration of hours, minutes and seconds
                                from 1h to 438000h, e.g. 87600h''.format([self])'
                              rule: self.matches('^[0-9]') && self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$')
                                && duration(self) >= duration('1h') && duration(self)
                                <= duration('438000h')
                          duration:
                            default: 2160h
                            description: Duration is for how long those of members
                              and clients are valid. Members take a new one without
                              a restart.
                            maxLength: 32
                            minLength: 2
                            type: string
                            x-kubernetes-validations:
                            - message: spec.security.tls.certificates.duration must
                                be a duration of hours, minutes and seconds from 10m
                                to 87600h, e.g. 2160h
                              messageExpression: '''spec.security.tls.certificates.duration
                                is %s, must be a duration of hours, minutes and seconds
                                from 10m to 87600h, e.g. 2160h''.format([self])'
                              rule: self.matches('^[0-9]') && self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$')
                                && duration(self) >= duration('10m') && duration(self)
                                <= duration('87600h')
                          overlap:
                            default: 1h
                            description: |-
                              Overlap is for how long clients are given to follow a change of the authority, or of the source, of their plane: once from when
                              the next authority is to be trusted until it signs, and once more until the one before is trusted no more. Clients that read
                              their Secret only when they start have to be restarted in each of the two.
                            maxLength: 32
                            minLength: 2
                            type: string
                            x-kubernetes-validations:
                            - message: spec.security.tls.certificates.overlap must
                                be a duration of hours, minutes and seconds from 0s
                                to 720h, e.g. 1h
                              messageExpression: '''spec.security.tls.certificates.overlap
                                is %s, must be a duration of hours, minutes and seconds
                                from 0s to 720h, e.g. 1h''.format([self])'
                              rule: self.matches('^[0-9]') && self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$')
                                && duration(self) <= duration('720h')
                        type: object
                        x-kubernetes-validations:
                        - message: spec.security.tls.certificates.overlap must be
                            a sixth of authorityDuration at most
                          messageExpression: '''spec.security.tls.certificates.overlap
                            is %s, must be a sixth of authorityDuration (%s) at most:
                            the next authority has to sign before the one before expires''.format([self.overlap,
                            self.authorityDuration])'
                          rule: '!has(self.overlap) || !has(self.authorityDuration)
                            || duration(self.overlap).getSeconds() * 6 <= duration(self.authorityDuration).getSeconds()'
                      client:
                        default: {}
                        description: Client is the plane between clients and members,
                          port 2379.
                        properties:
                          dnsNames:
                            description: DNSNames are further names by which clients
                              reach the members, e.g. that of a load balancer.
                            items:
                              maxLength: 253
                              type: string
                            maxItems: 32
                            type: array
                            x-kubernetes-list-type: set
                            x-kubernetes-validations:
                            - message: spec.security.tls.client.dnsNames must be DNS
                                names in lower case, with * as their first part at
                                most
                              messageExpression: '''spec.security.tls.client.dnsNames
                                must be DNS names in lower case, with * as their first
                                part at most; %s are not''.format([self.filter(n,
                                !n.matches(''^([*][.])?[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$''))])'
                              rule: self.all(n, n.matches('^([*][.])?[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'))
                          ipAddresses:
                            description: IPAddresses are further addresses by which
                              clients reach the members, e.g. that of a load balancer.
                            items:
                              maxLength: 45
                              type: string
                            maxItems: 32
                            type: array
                            x-kubernetes-list-type: set
                            x-kubernetes-validations:
                            - message: spec.security.tls.client.ipAddresses must be
                                IP addresses
                              messageExpression: '''spec.security.tls.client.ipAddresses
                                must be IP addresses; %s are not''.format([self.filter(a,
                                !isIP(a))])'
                              rule: self.all(a, isIP(a))
                          mode:
                            default: Required
                            description: |-
                              Mode is Required (TLS, and clients need a certificate), Disabled (plain TCP), or Permissive: both at the same port, so
                              that the clients of a running cluster can be changed one after the other. A ready-made client certificate is in the
                              Secret <cluster>-client-tls.
                            enum:
                            - Disabled
                            - Permissive
                            - Required
                            type: string
                          source:
                            description: |-
                              Source is where the certificates come from; left out, the operator's own authority signs them. It can be changed while the
                              cluster runs: members trust both for as long as it takes.
                            properties:
                              certManager:
                                description: CertManager lets cert-manager issue all
                                  certificates of the plane, those of users among
                                  them.
                                properties:
                                  issuerRef:
                                    description: 'IssuerRef is the issuer that signs.
                                      It has to say who is to be trusted: in ca.crt
                                      of the Secrets that it fills.'
                                    properties:
                                      group:
                                        default: cert-manager.io
                                        description: Group of the kind.
                                        maxLength: 253
                                        type: string
                                        x-kubernetes-validations:
                                        - message: issuerRef.group must be an API
                                            group, e.g. cert-manager.io
                                          rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                                      kind:
                                        default: Issuer
                                        description: Kind is Issuer, in the namespace
                                          of the cluster, ClusterIssuer, or the kind
                                          of an issuer of another group.
                                        maxLength: 63
                                        type: string
                                        x-kubernetes-validations:
                                        - message: issuerRef.kind must be the kind
                                            of an issuer, e.g. Issuer or ClusterIssuer
                                          rule: self.matches('^[A-Z][A-Za-z0-9]*$')
                                      name:
                                        description: Name of the issuer.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                        x-kubernetes-validations:
                                        - message: issuerRef.name must be the name
                                            of an issuer
                                          rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                                    required:
                                    - name
                                    type: object
                                required:
                                - issuerRef
                                type: object
                              secrets:
                                description: Secrets have been made by someone else.
                                  Certificates for clients are made nowhere then.
                                properties:
                                  operator:
                                    description: |-
                                      Operator is a certificate for clients, by which the operator talks to members. Where etcd asks clients who they are, its common
                                      name is best root: else the operator logs in with a password.
                                    properties:
                                      name:
                                        description: Name of the Secret.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                        x-kubernetes-validations:
                                        - message: name must be the name of a Secret
                                          rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                                    required:
                                    - name
                                    type: object
                                  server:
                                    description: 'Server is the certificate of the
                                      members: for servers and clients, and for the
                                      names by which they are reached.'
                                    properties:
                                      name:
                                        description: Name of the Secret.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                        x-kubernetes-validations:
                                        - message: name must be the name of a Secret
                                          rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                                    required:
                                    - name
                                    type: object
                                required:
                                - operator
                                - server
                                type: object
                            type: object
                            x-kubernetes-validations:
                            - message: spec.security.tls.client.source must have exactly
                                one of certManager and secrets
                              rule: has(self.certManager) != has(self.secrets)
                        type: object
                      peer:
                        default: {}
                        description: Peer is the plane between members.
                        properties:
                          mode:
                            default: Required
                            description: |-
                              Mode is Required (TLS with certificates on both sides, port 2380) or Disabled (plain TCP, port 2382). It can be changed
                              while the cluster runs: members listen on both until all of them are reached by the new one.
                            enum:
                            - Disabled
                            - Required
                            type: string
                          source:
                            description: |-
                              Source is where the certificates come from; left out, the operator's own authority signs them. It can be changed while the
                              cluster runs: members trust both for as long as it takes. Whoever has a certificate of it can become a member: share no
                              issuer with the plane of clients.
                            properties:
                              certManager:
                                description: CertManager lets cert-manager issue the
                                  certificate of the members.
                                properties:
                                  issuerRef:
                                    description: 'IssuerRef is the issuer that signs.
                                      It has to say who is to be trusted: in ca.crt
                                      of the Secrets that it fills.'
                                    properties:
                                      group:
                                        default: cert-manager.io
                                        description: Group of the kind.
                                        maxLength: 253
                                        type: string
                                        x-kubernetes-validations:
                                        - message: issuerRef.group must be an API
                                            group, e.g. cert-manager.io
                                          rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                                      kind:
                                        default: Issuer
                                        description: Kind is Issuer, in the namespace
                                          of the cluster, ClusterIssuer, or the kind
                                          of an issuer of another group.
                                        maxLength: 63
                                        type: string
                                        x-kubernetes-validations:
                                        - message: issuerRef.kind must be the kind
                                            of an issuer, e.g. Issuer or ClusterIssuer
                                          rule: self.matches('^[A-Z][A-Za-z0-9]*$')
                                      name:
                                        description: Name of the issuer.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                        x-kubernetes-validations:
                                        - message: issuerRef.name must be the name
                                            of an issuer
                                          rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                                    required:
                                    - name
                                    type: object
                                required:
                                - issuerRef
                                type: object
                              secrets:
                                description: Secrets have been made by someone else.
                                properties:
                                  member:
                                    description: 'Member is the certificate of the
                                      members: for servers and clients, and for the
                                      names by which they are reached.'
                                    properties:
                                      name:
                                        description: Name of the Secret.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                        x-kubernetes-validations:
                                        - message: name must be the name of a Secret
                                          rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                                    required:
                                    - name
                                    type: object
                                required:
                                - member
                                type: object
                            type: object
                            x-kubernetes-validations:
                            - message: spec.security.tls.peer.source must have exactly
                                one of certManager and secrets
                              rule: has(self.certManager) != has(self.secrets)
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: spec.security.tls.certificates.duration must be at
                        least 1h with cert-manager, which issues no shorter certificates
                      rule: '!(has(self.client) && has(self.client.source) && has(self.client.source.certManager)
                        || has(self.peer) && has(self.peer.source) && has(self.peer.source.certManager))
                        || !has(self.certificates) || !has(self.certificates.duration)
                        || duration(self.certificates.duration) >= duration(''1h'')'
                type: object
                x-kubernetes-validations:
                - message: spec.security.auth.users without passwordSecret are known
                    by their certificates, which needs spec.security.tls.client.mode
                    Permissive or Required
                  messageExpression: '''spec.security.auth.users: %s have no passwordSecret
                    and are known by their certificates, which needs spec.security.tls.client.mode
                    Permissive or Required''.format([self.auth.users.filter(u, !has(u.passwordSecret)).map(u,
                    u.name)])'
                  rule: '!has(self.auth) || !has(self.auth.users) || self.auth.mode
                    != ''Enabled'' || self.tls.client.mode != ''Disabled'' || self.auth.users.all(u,
                    has(u.passwordSecret))'
              services:
                default: {}
                description: Services says how clients reach the cluster.
                properties:
                  client:
                    default: {}
                    description: Client is the Service <cluster>-client on port 2379,
                      which leads to the voters that are ready.
                    properties:
                      allocateLoadBalancerNodePorts:
                        description: AllocateLoadBalancerNodePorts is whether the
                          load balancer gets a port on every node. Many need none.
                        type: boolean
                      annotations:
                        additionalProperties:
                          description: AnnotationValue is the value of an annotation.
                          maxLength: 4096
                          type: string
                        description: Annotations are added to the Service, e.g. for
                          a cloud's load balancer.
                        maxProperties: 32
                        type: object
                        x-kubernetes-validations:
                        - message: 'spec.services.client.annotations keys must be
                            annotation names: [prefix/]name with a name of at most
                            63 letters, digits, ''-'', ''_'' and ''.'''
                          messageExpression: '''spec.services.client.annotations keys
                            must be annotation names ([prefix/]name with a name of
                            at most 63 letters, digits, -, _ and .), not %s''.format([self.filter(k,
                            !(k.matches(''^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'')
                            && k.indexOf(''/'') <= 253))])'
                          rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                            && k.indexOf('/') <= 253)
                        - message: 'spec.services.client.annotations must not use
                            etcd.etcd.io/: the operator owns these names'
                          messageExpression: '''spec.services.client.annotations must
                            not set %s: names under etcd.etcd.io/ belong to the operator''.format([self.filter(k,
                            k.startsWith(''etcd.etcd.io/''))])'
                          rule: self.all(k, !(k.startsWith('etcd.etcd.io/')))
                      externalTrafficPolicy:
                        description: 'ExternalTrafficPolicy is Cluster, or Local:
                          nodes send clients from outside to members of their own
                          only, which then see the clients'' addresses.'
                        enum:
                        - Cluster
                        - Local
                        type: string
                      ipFamilies:
                        description: IPFamilies are IPv4, IPv6 or both. The first
                          cannot be changed once the Service exists.
                        items:
                          description: |-
                            IPFamily represents the IP Family (IPv4 or IPv6). This type is used
                            to express the family of an IP expressed by a type (e.g. service.spec.ipFamilies).
                          enum:
                          - IPv4
                          - IPv6
                          type: string
                        maxItems: 2
                        type: array
                        x-kubernetes-list-type: atomic
                      ipFamilyPolicy:
                        description: 'IPFamilyPolicy is SingleStack, PreferDualStack
                          or RequireDualStack: whether the Service has an address
                          of IPv4 and one of IPv6.'
                        enum:
                        - SingleStack
                        - PreferDualStack
                        - RequireDualStack
                        type: string
                      labels:
                        additionalProperties:
                          description: LabelValue is the value of a label.
                          maxLength: 63
                          type: string
                          x-kubernetes-validations:
                          - message: a label value must be empty or at most 63 letters,
                              digits, '-', '_' and '.', beginning and ending with
                              a letter or digit
                            rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                        description: Labels are added to the Service. Some load balancers
                          choose the address by them.
                        maxProperties: 32
                        type: object
                        x-kubernetes-validations:
                        - message: 'spec.services.client.labels must have label names
                            as keys: [prefix/]name with a name of at most 63 letters,
                            digits, ''-'', ''_'' and ''.'', but none under etcd.etcd.io/
                            and app.kubernetes.io/, which the operator sets'
                          rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                            && k.indexOf('/') <= 253 && !k.startsWith('etcd.etcd.io/')
                            && !k.startsWith('app.kubernetes.io/'))
                      loadBalancerClass:
                        description: LoadBalancerClass says who makes the load balancer.
                          It cannot be changed as long as the type is LoadBalancer.
                        maxLength: 317
                        pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                        type: string
                      loadBalancerSourceRanges:
                        description: LoadBalancerSourceRanges are the blocks of addresses
                          from which clients may connect to the load balancer, e.g.
                          192.0.2.0/24.
                        items:
                          maxLength: 43
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: loadBalancerSourceRanges must be blocks of addresses,
                            e.g. 192.0.2.0/24 or 2001:db8::/32
                          rule: self.all(r, isCIDR(r))
                      nodePort:
                        description: NodePort is the port on every node. Left out,
                          Kubernetes chooses one.
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                      trafficDistribution:
                        description: 'TrafficDistribution says which members clients
                          are sent to first, e.g. PreferClose: those of their zone.'
                        enum:
                        - PreferClose
                        - PreferSameZone
                        - PreferSameNode
                        type: string
                      type:
                        default: ClusterIP
                        description: Type is ClusterIP, NodePort or LoadBalancer.
                        enum:
                        - ClusterIP
                        - NodePort
                        - LoadBalancer
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: nodePort and externalTrafficPolicy need the type NodePort
                        or LoadBalancer
                      rule: self.type != 'ClusterIP' || !(has(self.nodePort) || has(self.externalTrafficPolicy))
                    - message: loadBalancerClass, loadBalancerSourceRanges and allocateLoadBalancerNodePorts
                        need the type LoadBalancer
                      rule: self.type == 'LoadBalancer' || !(has(self.loadBalancerClass)
                        || has(self.loadBalancerSourceRanges) || has(self.allocateLoadBalancerNodePorts))
                    - message: two ipFamilies need the ipFamilyPolicy PreferDualStack
                        or RequireDualStack
                      rule: '!has(self.ipFamilies) || size(self.ipFamilies) < 2 ||
                        has(self.ipFamilyPolicy) && self.ipFamilyPolicy != ''SingleStack'''
                type: object
              size:
                default: 3
                description: |-
                  Size is the number of members: 1, 3, 5, 7 or 9. An even number tolerates no more failures than the
                  one below it (https://etcd.io/docs/v3.6/faq/#why-an-odd-number-of-cluster-members).
                  0 hibernates the cluster: no pod runs, the volumes stay. Not with storage.medium Memory. Between sizes the
                  operator goes one member at a time: members join as learners, and leave before their pod and volume do.
                format: int32
                maximum: 9
                minimum: 0
                type: integer
                x-kubernetes-validations:
                - message: spec.size must be 0, 1, 3, 5, 7 or 9
                  messageExpression: '''spec.size must be 0, 1, 3, 5, 7 or 9, not
                    %d: an even number of members tolerates no more failures than
                    %d; use %d or %d''.format([self, self - 1, self - 1, self + 1])'
                  rule: self == 0 || self % 2 == 1
              storage:
                default:
                  medium: Disk
                  retention:
                    whenDeleted: Retain
                    whenScaled: Delete
                  size: 10Gi
                description: Storage says where each member keeps its data.
                properties:
                  autoGrow:
                    description: AutoGrow lets volumes grow by themselves. Left out,
                      they have the size above.
                    properties:
                      limit:
                        anyOf:
                        - type: integer
                        - type: string
                        description: 'Limit is the size up to which a data volume
                          grows: at least spec.storage.size, at most 64Ti.'
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                        x-kubernetes-int-or-string: true
                      thresholdPercent:
                        default: 80
                        description: ThresholdPercent is how much of four fifths of
                          a volume the database may fill before the volume grows,
                          from 50 to 95.
                        format: int32
                        maximum: 95
                        minimum: 50
                        type: integer
                    required:
                    - limit
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .limit
                      message: spec.storage.autoGrow.limit must be a quantity from
                        64Mi to 64Ti, e.g. 50Gi
                      messageExpression: '''spec.storage.autoGrow.limit is %s, must
                        be a quantity from 64Mi to 64Ti, e.g. 50Gi''.format([self.limit])'
                      rule: size(string(self.limit)) <= 32 && isQuantity(string(self.limit))
                        && quantity(string(self.limit)).compareTo(quantity('64Mi'))
                        >= 0 && quantity(string(self.limit)).compareTo(quantity('64Ti'))
                        <= 0
                  medium:
                    default: Disk
                    description: |-
                      Medium is Disk (a PersistentVolume per member) or Memory (lost with the pod; for tests and caches).
                      It cannot be changed.
                    enum:
                    - Disk
                    - Memory
                    type: string
                  retention:
                    default: {}
                    description: Retention says what becomes of volumes that are no
                      longer used.
                    properties:
                      whenDeleted:
                        default: Retain
                        description: WhenDeleted applies when the EtcdCluster is deleted.
                        enum:
                        - Retain
                        - Delete
                        type: string
                      whenScaled:
                        default: Delete
                        description: WhenScaled applies to the volumes of a member
                          that was removed by scaling in or replaced by another one.
                        enum:
                        - Retain
                        - Delete
                        type: string
                    type: object
                  size:
                    anyOf:
                    - type: integer
                    - type: string
                    default: 10Gi
                    description: |-
                      Size of each member's data volume, from 64Mi to 64Ti. Volumes grow in place, without a restart of a pod, where
                      their class can; for smaller ones members are exchanged one by one, each new one before an old one goes. The
                      default asks for no smaller ones.
                      etcd's quota is four fifths of it, 8 GiB at most, unless config says otherwise: the rest is for the log and for snapshots.
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                    x-kubernetes-int-or-string: true
                  storageClassName:
                    description: |-
                      StorageClassName is the class of the data volumes. Left out, the cluster's default class is used. For another
                      class members are exchanged one by one, each new one before an old one goes.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'spec.storage.storageClassName must be the name of
                        a StorageClass: at most 253 lower-case letters, digits, ''-''
                        and ''.'', e.g. fast'
                      rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                  wal:
                    description: |-
                      WAL puts the write-ahead log on a volume of its own, so that its fsyncs do not compete with the
                      database (https://etcd.io/docs/v3.6/op-guide/hardware/#disks). When it is added or removed
                      later, members are exchanged one by one, each new one before an old one goes.
                    properties:
                      size:
                        anyOf:
                        - type: integer
                        - type: string
                        default: 2Gi
                        description: |-
                          Size of each member's log volume, from 512Mi to 64Ti. It grows in place; for a smaller one members are
                          exchanged one by one. The default makes none smaller.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                        x-kubernetes-int-or-string: true
                      storageClassName:
                        description: |-
                          StorageClassName is the class of the log volumes. Left out, the cluster's default class is used. For another
                          class members are exchanged one by one, each new one before an old one goes.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'spec.storage.wal.storageClassName must be the
                            name of a StorageClass: at most 253 lower-case letters,
                            digits, ''-'' and ''.'', e.g. fast'
                          rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .size
                      message: spec.storage.wal.size must be a quantity from 512Mi
                        to 64Ti, e.g. 10Gi
                      messageExpression: '''spec.storage.wal.size is %s, must be a
                        quantity from 512Mi to 64Ti, e.g. 10Gi: etcd keeps five log
                        segments of 64 MB and writes a sixth''.format([self.size])'
                      rule: size(string(self.size)) <= 32 && isQuantity(string(self.size))
                        && quantity(string(self.size)).compareTo(quantity('512Mi'))
                        >= 0 && quantity(string(self.size)).compareTo(quantity('64Ti'))
                        <= 0
                type: object
                x-kubernetes-validations:
                - fieldPath: .medium
                  message: spec.storage.medium cannot be changed
                  messageExpression: '''spec.storage.medium cannot be changed from
                    %s to %s: data would have to move between disk and memory; make
                    a new cluster and restore into it''.format([oldSelf.medium, self.medium])'
                  rule: self.medium == oldSelf.medium
                - fieldPath: .size
                  message: spec.storage.size must be a quantity from 64Mi to 64Ti,
                    e.g. 10Gi
                  messageExpression: '''spec.storage.size is %s, must be a quantity
                    from 64Mi to 64Ti, e.g. 10Gi: the log segments of etcd alone take
                    64 MB''.format([self.size])'
                  rule: size(string(self.size)) <= 32 && isQuantity(string(self.size))
                    && quantity(string(self.size)).compareTo(quantity('64Mi')) >=
                    0 && quantity(string(self.size)).compareTo(quantity('64Ti')) <=
                    0
                - fieldPath: .storageClassName
                  message: 'spec.storage.storageClassName must not be set with spec.storage.medium
                    Memory: there is no volume to provision'
                  rule: self.medium != 'Memory' || !has(self.storageClassName)
                - fieldPath: .wal
                  message: 'spec.storage.wal must not be set with spec.storage.medium
                    Memory: there is no volume to separate'
                  rule: self.medium != 'Memory' || !has(self.wal)
                - fieldPath: .autoGrow
                  message: 'spec.storage.autoGrow must not be set with spec.storage.medium
                    Memory: there is no volume to grow'
                  rule: self.medium != 'Memory' || !has(self.autoGrow)
                - fieldPath: .autoGrow.limit
                  message: spec.storage.autoGrow.limit must not be less than spec.storage.size
                  messageExpression: '''spec.storage.autoGrow.limit is %s, must not
                    be less than spec.storage.size %s: volumes start at the size and
                    grow up to the limit''.format([self.autoGrow.limit, self.size])'
                  rule: '!has(self.autoGrow) || !isQuantity(string(self.autoGrow.limit))
                    || !isQuantity(string(self.size)) || quantity(string(self.autoGrow.limit)).compareTo(quantity(string(self.size)))
                    >= 0'
              version:
                default: 3.6.16
                description: |-
                  Version is the etcd version, such as 3.6.16. It names the image's tag, with a "v" before it.
                  3.5, 3.6 and 3.7 are supported. It can be set to any later version: the operator goes by way of each minor
                  between and of the patches that etcd asks for before the next minor, and status.version shows where it is.
                  Back it goes to 3.5.26 or 3.6.11 at the earliest.
                maxLength: 64
                minLength: 5
                type: string
                x-kubernetes-validations:
                - message: spec.version must be MAJOR.MINOR.PATCH without a leading
                    v, of etcd 3.5, 3.6 or 3.7, e.g. 3.6.16
                  rule: self.matches('^3[.][567][.](0|[1-9][0-9]{0,3})(-(0|[1-9][0-9]*|[0-9]*[A-Za-z-][0-9A-Za-z-]*)([.](0|[1-9][0-9]*|[0-9]*[A-Za-z-][0-9A-Za-z-]*))*)?$')
                - message: spec.version 3.5.0 to 3.5.10 have no /livez and /readyz,
                    by which pods are probed, and 3.5.0 to 3.5.2 can corrupt data
                    (https://etcd.io/docs/v3.5/op-guide/data_corruption); use 3.5.11
                    or later
                  rule: '!self.matches(''^3[.]5[.]([0-9]|10)(-|$)'')'
                - message: 'spec.version goes back to etcd 3.5 only to 3.5.26 or later:
                    an older 3.5 can bring removed members back to life'
                  messageExpression: '''spec.version cannot go back from %s to %s:
                    an older 3.5 than 3.5.26 can bring removed members back to life
                    at the next upgrade (https://etcd.io/docs/v3.6/upgrades/upgrade_3_6/);
                    use 3.5.26 or later''.format([oldSelf, self])'
                  rule: '!oldSelf.matches(''^3[.][67][.]'') || !self.matches(''^3[.]5[.]([0-9]|1[0-9]|2[0-5])(-|$)'')'
                - message: spec.version goes back from etcd 3.7 to 3.6 only to 3.6.11
                    or later
                  messageExpression: '''spec.version cannot go back from %s to %s:
                    between 3.6 and 3.7 only 3.6.11 or later is supported by etcd
                    (https://etcd.io/docs/v3.7/upgrades/upgrade_3_7/); use 3.6.11
                    or later''.format([oldSelf, self])'
                  rule: '!oldSelf.startsWith(''3.7.'') || !self.matches(''^3[.]6[.]([0-9]|10)(-|$)'')'
            type: object
            x-kubernetes-validations:
            - fieldPath: .size
              message: 'spec.size 0 (hibernated) needs spec.storage.medium Disk, not
                Memory: a cluster in memory would lose its data'
              reason: FieldValueInvalid
              rule: self.size != 0 || self.storage.medium != 'Memory'
            - fieldPath: .config
              message: 'spec.config[quota-backend-bytes] must not be larger than spec.storage.size:
                the volume would run full before etcd refuses writes'
              messageExpression: '''spec.config[quota-backend-bytes] is %s bytes,
                must not be larger than spec.storage.size %s: the volume would run
                full before etcd refuses writes''.format([self.config[''quota-backend-bytes''],
                self.storage.size])'
              optionalOldSelf: true
              rule: '!has(self.config) || !(''quota-backend-bytes'' in self.config)
                || !self.config[''quota-backend-bytes''].matches(''^[0-9]{1,15}$'')
                || !isQuantity(string(self.storage.size)) || (oldSelf.hasValue() &&
                has(oldSelf.value().config) && oldSelf.value().config == self.config
                && string(oldSelf.value().storage.size) == string(self.storage.size))
                || quantity(self.config[''quota-backend-bytes'']).compareTo(quantity(string(self.storage.size)))
                <= 0'
            - fieldPath: .config
              message: 'spec.config[unsafe-no-fsync] must not be true with spec.storage.medium
                Disk: acknowledged writes would be lost when a node fails'
              optionalOldSelf: true
              rule: '!has(self.config) || !(''unsafe-no-fsync'' in self.config) ||
                self.config[''unsafe-no-fsync''] != ''true'' || self.storage.medium
                == ''Memory'' || (oldSelf.hasValue() && has(oldSelf.value().config)
                && oldSelf.value().config == self.config)'
            - fieldPath: .config
              message: 'spec.config holds flags that etcd 3.5 does not know: remove
                them or use spec.version 3.6 or 3.7'
              messageExpression: '''spec.config must not set %s with spec.version
                %s: etcd 3.5 does not know the flag and would not start; remove it
                (or use the name with experimental- before it, where there is one)''.format([self.config.filter(k,
                k in [''bootstrap-defrag-threshold-megabytes'',''compact-hash-check-time'',''compaction-batch-limit'',''compaction-sleep-interval'',''corrupt-check-time'',''distributed-tracing-address'',''distributed-tracing-instance-id'',''distributed-tracing-sampling-rate'',''distributed-tracing-service-name'',''downgrade-check-time'',''enable-distributed-tracing'',''experimental-warning-unary-request-duration'',''feature-gates'',''max-learners'',''memory-mlock'',''snapshot-catchup-entries'',''warning-apply-duration'',''warning-unary-request-duration'',''watch-progress-notify-interval'']),
                self.version])'
              optionalOldSelf: true
              rule: '!has(self.config) || !self.version.startsWith(''3.5.'') || (oldSelf.hasValue()
                && has(oldSelf.value().config) && oldSelf.value().config == self.config
                && oldSelf.value().version == self.version) || self.config.all(k,
                !(k in [''bootstrap-defrag-threshold-megabytes'',''compact-hash-check-time'',''compaction-batch-limit'',''compaction-sleep-interval'',''corrupt-check-time'',''distributed-tracing-address'',''distributed-tracing-instance-id'',''distributed-tracing-sampling-rate'',''distributed-tracing-service-name'',''downgrade-check-time'',''enable-distributed-tracing'',''experimental-warning-unary-request-duration'',''feature-gates'',''max-learners'',''memory-mlock'',''snapshot-catchup-entries'',''warning-apply-duration'',''warning-unary-request-duration'',''watch-progress-notify-interval'']))'
            - fieldPath: .config
              message: 'spec.config must not set experimental-* flags with spec.version
                3.7, which would not start: use the name without experimental- or
                feature-gates'
              messageExpression: '''spec.config must not set %s with spec.version
                %s: etcd 3.7 has no experimental- flags and would not start; use the
                name without experimental-, or feature-gates''.format([self.config.filter(k,
                k.startsWith(''experimental-'')), self.version])'
              optionalOldSelf: true
              rule: '!has(self.config) || !self.version.startsWith(''3.7.'') || (oldSelf.hasValue()
                && has(oldSelf.value().config) && oldSelf.value().config == self.config
                && oldSelf.value().version == self.version) || self.config.all(k,
                !k.startsWith(''experimental-''))'
            - fieldPath: .config
              message: 'spec.config[feature-gates] must not name FastLeaseKeepAlive
                or PriorityRequest with spec.version 3.6: etcd knows them from 3.7
                on'
              messageExpression: '''spec.config[feature-gates] is %s, must not name
                FastLeaseKeepAlive or PriorityRequest with spec.version %s: etcd knows
                them from 3.7 on and would not start''.format([self.config[''feature-gates''],
                self.version])'
              optionalOldSelf: true
              rule: '!has(self.config) || !self.version.startsWith(''3.6.'') || !(''feature-gates''
                in self.config) || (oldSelf.hasValue() && has(oldSelf.value().config)
                && oldSelf.value().config == self.config && oldSelf.value().version
                == self.version) || !self.config[''feature-gates''].matches(''FastLeaseKeepAlive|PriorityRequest'')'
            - fieldPath: .bootstrap
              message: 'spec.bootstrap needs spec.storage.medium Disk, not Memory:
                the data of the backup is put on volumes before members start'
              reason: FieldValueInvalid
              rule: '!has(self.bootstrap) || self.storage.medium != ''Memory'''
            - fieldPath: .bootstrap
              message: 'spec.bootstrap cannot be added or taken away: use an EtcdRestore
                to give the cluster other data, or make another EtcdCluster'
              optionalOldSelf: true
              reason: FieldValueForbidden
              rule: '!oldSelf.hasValue() || has(self.bootstrap) == has(oldSelf.value().bootstrap)'
            - fieldPath: .bootstrap.mirror
              message: 'spec.bootstrap.mirror cannot go back to Follow: clients may
                have written since the cut-over; make another cluster'
              optionalOldSelf: true
              reason: FieldValueForbidden
              rule: '!oldSelf.hasValue() || !has(self.bootstrap) || !has(self.bootstrap.mirror)
                || !has(oldSelf.value().bootstrap) || !has(oldSelf.value().bootstrap.mirror)
                || self.bootstrap.mirror == ''CutOver'' || oldSelf.value().bootstrap.mirror
                == ''Follow'''
            - fieldPath: .bootstrap.source
              message: 'spec.bootstrap.source is backed up first: set spec.backup.store,
                where that is to be kept'
              optionalOldSelf: true
              reason: FieldValueRequired
              rule: oldSelf.hasValue() || !has(self.bootstrap) || !has(self.bootstrap.source)
                || has(self.backup)
            - fieldPath: .image
              message: 'spec.image and spec.version must be of the same minor version
                of etcd: set both'
              messageExpression: '''spec.image is %s, which by its tag is of another
                minor version of etcd than spec.version %s: set both''.format([self.image,
                self.version])'
              reason: FieldValueInvalid
              rule: '!has(self.image) || !self.image.matches('':v?[0-9]+[.][0-9]+[.][0-9]+[^/]*$'')
                || self.image.contains('':'' + self.version.substring(0, 4)) || self.image.contains('':v''
                + self.version.substring(0, 4))'
          status:
            default:
              observedGeneration: -1
            description: |-
              Status is what the operator last saw.

              Until the operator writes it, observedGeneration is -1, so that deployment tools wait.
            properties:
              archive:
                description: Archive is how far the continuous archive is known to
                  reach.
                properties:
                  clusterID:
                    description: ClusterID is the ID of the etcd cluster whose revisions
                      are archived.
                    maxLength: 32
                    type: string
                  completeUntil:
                    description: CompleteUntil is the time before which all acknowledged
                      writes are in the store.
                    format: date-time
                    type: string
                  lastGapEnd:
                    description: LastGapEnd is the end of the most recent period that
                      cannot be restored. It is unset if the archive has no gap.
                    format: date-time
                    type: string
                  observedAt:
                    description: ObservedAt is when the archiver reported this.
                    format: date-time
                    type: string
                  revision:
                    description: Revision is the last revision in the store.
                    format: int64
                    type: integer
                type: object
              auth:
                description: Auth is what the operator has made of etcd's authentication.
                  It is there while that is on or is being changed.
                properties:
                  hash:
                    description: Hash stands for what the spec asked for then, and
                      for the Secrets of passwords.
                    maxLength: 64
                    type: string
                  mode:
                    description: Mode is whether etcd was last seen to ask clients
                      who they are.
                    enum:
                    - Disabled
                    - Enabled
                    type: string
                  revision:
                    description: Revision is etcd's revision of users and roles as
                      of which they are as the spec asks for. 0 if they are not.
                    format: int64
                    type: integer
                  roles:
                    description: Roles are those that the operator made, or is about
                      to make. Only those are ever removed.
                    items:
                      maxLength: 64
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  users:
                    description: Users are those that the operator made, or is about
                      to make. Only those are ever removed.
                    items:
                      description: AuthUserStatus is a user that the operator made.
                      properties:
                        login:
                          description: Login is how the user proves who it is.
                          enum:
                          - Password
                          - Certificate
                          type: string
                        name:
                          description: Name of the user.
                          maxLength: 64
                          type: string
                      required:
                      - name
                      type: object
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                type: object
              backup:
                description: Backup is what has become of drills.
                properties:
                  drill:
                    description: Drill is the last one.
                    properties:
                      backup:
                        description: Backup is the EtcdBackup that it restores.
                        maxLength: 63
                        type: string
                      endedAt:
                        description: EndedAt is when it ended.
                        format: date-time
                        type: string
                      outcome:
                        description: Outcome is Running, Succeeded or Failed.
                        enum:
                        - Running
                        - Succeeded
                        - Failed
                        type: string
                      scheduledAt:
                        description: ScheduledAt is when it was due.
                        format: date-time
                        type: string
                    type: object
                  drillRevision:
                    description: DrillRevision is the revision that the last successful
                      drill restored.
                    format: int64
                    type: integer
                  drillSucceededAt:
                    description: DrillSucceededAt is when the last successful drill
                      ended.
                    format: date-time
                    type: string
                  drillTook:
                    description: 'DrillTook is how long the last successful drill
                      took: about what a restore takes.'
                    maxLength: 32
                    type: string
                  drillWaitsFor:
                    description: DrillWaitsFor is why a drill that is due has not
                      begun.
                    maxLength: 32768
                    type: string
                type: object
              bootstrapMembers:
                description: |-
                  BootstrapMembers are the names of the members that the cluster was, or is being, bootstrapped with. They
                  are recorded before the first of them is made, and stay when other members have taken their places.
                items:
                  maxLength: 63
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              clusterID:
                description: |-
                  ClusterID is etcd's own ID of the cluster, in hexadecimal. Once it stands here the cluster is never
                  bootstrapped again.
                maxLength: 32
                type: string
              conditions:
                description: |-
                  Conditions are Available (a quorum serves linearizable reads and writes), Progressing (the operator is
                  changing something, or waits to) and Degraded (something is wrong that the cluster survives, or does not).
                  Ready, Reconciling and Stalled say the same to deployment tools.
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
              dataCheck:
                description: DataCheck is the last comparison of the voters' data.
                properties:
                  agreedAt:
                    description: AgreedAt is the last moment of which it is known
                      that all voters held the same data.
                    format: date-time
                    type: string
                  alarm:
                    description: Alarm is whether etcd itself says that members hold
                      different data, and refuses requests until that is settled.
                    type: boolean
                  comparedAt:
                    description: ComparedAt is when the data was compared.
                    format: date-time
                    type: string
                  differs:
                    description: Differs is whether not all voters held the same data.
                    type: boolean
                  revision:
                    description: Revision is the one at which the data was compared.
                    format: int64
                    type: integer
                  wrong:
                    description: Wrong are the last members whose data was found to
                      be wrong.
                    items:
                      description: WrongDataStatus is a member whose data was found
                        to be wrong.
                      properties:
                        member:
                          description: Member is its name.
                          maxLength: 63
                          type: string
                        since:
                          description: Since is when its data was last known to be
                            right. It is left out if it never was.
                          format: date-time
                          type: string
                      required:
                      - member
                      type: object
                    maxItems: 8
                    type: array
                    x-kubernetes-list-map-keys:
                    - member
                    x-kubernetes-list-type: map
                type: object
              dbSize:
                anyOf:
                - type: integer
                - type: string
                description: DBSize is the size of the largest member database, rounded
                  up.
                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                x-kubernetes-int-or-string: true
              endpoints:
                description: Endpoints are the client URLs of the members, and before
                  them that of the client Service.
                items:
                  maxLength: 512
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              incidents:
                description: Incidents are the last 20 failures, the newest first.
                items:
                  description: Incident is a failure from its beginning to its end.
                    One that comes back within ten minutes is the same incident.
                  properties:
                    class:
                      description: Class is what kind of thing has failed.
                      maxLength: 32
                      type: string
                    done:
                      description: Done is what the operator did meanwhile.
                      maxLength: 1024
                      type: string
                    endedAt:
                      description: EndedAt is when it was over; it lasts if there
                        is none.
                      format: date-time
                      type: string
                    members:
                      description: Members are those that it was about so far.
                      items:
                        maxLength: 63
                        type: string
                      maxItems: 32
                      type: array
                      x-kubernetes-list-type: atomic
                    message:
                      description: Message says what was wrong.
                      maxLength: 512
                      type: string
                    number:
                      description: Number tells it from the others of the cluster.
                      format: int32
                      type: integer
                    reason:
                      description: Reason is that of the condition that tells of it.
                      maxLength: 64
                      type: string
                    restarts:
                      description: Restarts is how often Kubernetes has started the
                        processes of its members again meanwhile.
                      format: int32
                      type: integer
                    returnedAt:
                      description: ReturnedAt is when it last came back, if it did.
                      format: date-time
                      type: string
                    secondsWithoutWrites:
                      description: 'SecondsWithoutWrites is for how long the cluster
                        took no writes because of it, as far as that is known: by
                        the condition Available.'
                      format: int64
                      type: integer
                    severity:
                      description: Severity is critical if clients are not served
                        or data is in danger, else warning.
                      enum:
                      - warning
                      - critical
                      type: string
                    startedAt:
                      description: StartedAt is when it was first seen.
                      format: date-time
                      type: string
                    times:
                      description: Times is how often it has come.
                      format: int32
                      type: integer
                  required:
                  - number
                  type: object
                maxItems: 20
                type: array
                x-kubernetes-list-type: atomic
              leader:
                description: Leader is the name of the member that leads.
                maxLength: 63
                type: string
              maintenance:
                description: Maintenance is what the operator remembers of the databases.
                properties:
                  compactedAt:
                    description: CompactedAt is when.
                    format: date-time
                    type: string
                  compactedRevision:
                    description: CompactedRevision is the revision before which it
                      has last removed them.
                    format: int64
                    type: integer
                  compaction:
                    description: Compaction is whether it removes earlier values of
                      keys.
                    enum:
                    - Periodic
                    - Disabled
                    type: string
                  largestPrefixes:
                    description: LargestPrefixes are the keys that take most, if the
                      database fills.
                    items:
                      description: KeyPrefix is about all keys that begin alike.
                      properties:
                        keys:
                          description: Keys is how many there are.
                          format: int64
                          type: integer
                        prefix:
                          description: Prefix is what they begin with.
                          maxLength: 128
                          type: string
                        size:
                          anyOf:
                          - type: integer
                          - type: string
                          description: Size is about what they take, by a few of them.
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                          x-kubernetes-int-or-string: true
                      required:
                      - keys
                      - prefix
                      - size
                      type: object
                    maxItems: 5
                    type: array
                    x-kubernetes-list-type: atomic
                  leastInUse:
                    anyOf:
                    - type: integer
                    - type: string
                    description: LeastInUse is the least that was in use of a database
                      since.
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                    x-kubernetes-int-or-string: true
                  nextRevision:
                    description: NextRevision is the one before which it removes them
                      next.
                    format: int64
                    type: integer
                  nextRevisionAt:
                    description: NextRevisionAt is when the cluster had that revision.
                    format: date-time
                    type: string
                  sizes:
                    description: Sizes are earlier sizes of the largest database,
                      from which its growth follows.
                    items:
                      description: DatabaseSize is the size that a database had.
                      properties:
                        at:
                          description: At is when it had that size.
                          format: date-time
                          type: string
                        dbSize:
                          anyOf:
                          - type: integer
                          - type: string
                          description: DBSize is that of its file.
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                          x-kubernetes-int-or-string: true
                      required:
                      - at
                      - dbSize
                      type: object
                    maxItems: 2
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              measuredAt:
                description: |-
                  MeasuredAt is when the figures that change all the time (database sizes, revisions) were last written
                  here. They are refreshed with every other change, and otherwise at most once a minute.
                format: date-time
                type: string
              memberCount:
                description: MemberCount is the number of members in etcd's member
                  list.
                format: int32
                type: integer
              members:
                description: Members is every member that etcd or Kubernetes knows
                  of.
                items:
                  description: MemberStatus is what the operator last saw of one member.
                  properties:
                    dbSize:
                      anyOf:
                      - type: integer
                      - type: string
                      description: DBSize is the size of the member's database file,
                        rounded up.
                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                      x-kubernetes-int-or-string: true
                    dbSizeInUse:
                      anyOf:
                      - type: integer
                      - type: string
                      description: DBSizeInUse is the part of it that is in use; the
                        rest can be reclaimed by defragmentation.
                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                      x-kubernetes-int-or-string: true
                    defragmentedAt:
                      description: DefragmentedAt is when the operator last had the
                        member defragment its database.
                      format: date-time
                      type: string
                    defragmentedFor:
                      description: DefragmentedFor is the value of the annotation
                        etcd.etcd.io/defragment that it has followed.
                      maxLength: 64
                      type: string
                    healthy:
                      description: Healthy is whether the member answers, knows the
                        leader and has raised no alarm.
                      type: boolean
                    healthySince:
                      description: HealthySince is when Healthy last changed.
                      format: date-time
                      type: string
                    id:
                      description: ID is etcd's ID of the member, in hexadecimal.
                      maxLength: 32
                      type: string
                    lagSeconds:
                      description: LagSeconds is how long ago the cluster had the
                        revision that the member has, as far as the operator has watched.
                        0 if it has the newest.
                      format: int64
                      type: integer
                    message:
                      description: Message says what is wrong with the member.
                      maxLength: 32768
                      type: string
                    name:
                      description: Name of the member, which is that of its StatefulSet.
                      maxLength: 63
                      type: string
                    noRoomIn:
                      anyOf:
                      - type: integer
                      - type: string
                      description: NoRoomIn is the size of its volume if there was
                        most likely no room for the last defragmentation.
                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                      x-kubernetes-int-or-string: true
                    raftLag:
                      description: RaftLag is the number of raft entries by which
                        the member is behind the most advanced one.
                      format: int64
                      type: integer
                    reason:
                      description: Reason says it in one word, by those of conditions.
                        It is empty while the operator starts or restarts the member.
                      maxLength: 64
                      type: string
                    restarts:
                      description: Restarts is how often Kubernetes has started the
                        member's process again in its present pod.
                      format: int32
                      type: integer
                    revision:
                      description: Revision is the revision of the key space that
                        the member has.
                      format: int64
                      type: integer
                    revisionLag:
                      description: RevisionLag is the number of revisions by which
                        the member is behind the newest.
                      format: int64
                      type: integer
                    role:
                      description: Role is leader, voter or learner.
                      enum:
                      - leader
                      - voter
                      - learner
                      type: string
                    version:
                      description: Version is the etcd version that the member runs.
                      maxLength: 64
                      type: string
                  required:
                  - healthy
                  - name
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              nextOrdinal:
                description: |-
                  NextOrdinal is the number in the name of the next member. Those below it have been used, and are never used
                  again: a name that etcd's member list does not hold is that of a removed member.
                format: int32
                minimum: 0
                type: integer
              notifications:
                description: Notifications is what the receiver of notifications knows.
                properties:
                  startedAt:
                    description: StartedAt is since when the receiver is told of incidents.
                    format: date-time
                    type: string
                  told:
                    description: Told are the incidents that it was told of.
                    items:
                      description: ToldIncident is an incident that the receiver of
                        notifications was told of.
                      properties:
                        alertName:
                          description: AlertName is the alertname label, which stays
                            the same while the alert fires.
                          maxLength: 64
                          type: string
                        at:
                          description: At is when that was.
                          format: date-time
                          type: string
                        incident:
                          description: Incident is its number.
                          format: int32
                          type: integer
                        members:
                          description: Members is the members label, which also stays
                            the same.
                          maxLength: 2048
                          type: string
                        state:
                          description: 'State is what the last notification said of
                            it: firing or resolved.'
                          enum:
                          - firing
                          - resolved
                          type: string
                      required:
                      - incident
                      type: object
                    maxItems: 20
                    type: array
                    x-kubernetes-list-map-keys:
                    - incident
                    x-kubernetes-list-type: map
                type: object
              observedGeneration:
                description: ObservedGeneration is the metadata.generation that this
                  status is about.
                format: int64
                type: integer
              phase:
                description: Phase sums up the conditions.
                enum:
                - Pending
                - Creating
                - Running
                - Updating
                - Degraded
                - Unavailable
                - Hibernated
                - Restoring
                - Paused
                - Deleting
                type: string
              quorumLostSince:
                description: QuorumLostSince is since when too few members serve,
                  as far as the operator has seen; nothing if enough do.
                format: date-time
                type: string
              ready:
                description: Ready is readyMembers of the members wanted, as in "3/3".
                maxLength: 16
                type: string
              readyMembers:
                description: ReadyMembers is the number of voters that serve.
                format: int32
                type: integer
              selector:
                description: Selector selects the members' pods, for the scale subresource.
                maxLength: 1024
                type: string
              version:
                description: 'Version is the etcd version that the cluster as a whole
                  runs: the lowest of its members''.'
                maxLength: 64
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'metadata.name must be at most 40 characters: the names of StatefulSets,
            Services and pods are made from it'
          messageExpression: '''metadata.name %s has %d characters, must have at most
            40: the names of StatefulSets, Services and pods are made from it''.format([self.metadata.name,
            size(self.metadata.name)])'
          optionalOldSelf: true
          rule: oldSelf.hasValue() || size(self.metadata.name) <= 40
        - message: 'metadata.name must be a DNS label: lower-case letters, digits
            and ''-'', a letter first, no dots: Services and host names are made from
            it'
          messageExpression: '''metadata.name %s must be a DNS label (lower-case letters,
            digits and -, a letter first, no dots): Services and host names are made
            from it''.format([self.metadata.name])'
          optionalOldSelf: true
          rule: oldSelf.hasValue() || self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
        - fieldPath: .spec.bootstrap
          message: 'spec.bootstrap cannot be changed once the cluster has its data:
            it is what it began with; use an EtcdRestore to give it other data'
          optionalOldSelf: true
          reason: FieldValueForbidden
          rule: '!oldSelf.hasValue() || !has(self.spec.bootstrap) || !has(self.status)
            || !has(self.status.clusterID) || !has(oldSelf.value().spec.bootstrap)
            || has(self.spec.bootstrap.backupRef) == has(oldSelf.value().spec.bootstrap.backupRef)
            && (!has(self.spec.bootstrap.backupRef) || self.spec.bootstrap.backupRef
            == oldSelf.value().spec.bootstrap.backupRef) && has(self.spec.bootstrap.source)
            == has(oldSelf.value().spec.bootstrap.source) && (!has(self.spec.bootstrap.source)
            || self.spec.bootstrap.source == oldSelf.value().spec.bootstrap.source)
            && has(self.spec.bootstrap.revision) == has(oldSelf.value().spec.bootstrap.revision)
            && (!has(self.spec.bootstrap.revision) || self.spec.bootstrap.revision
            == oldSelf.value().spec.bootstrap.revision) && has(self.spec.bootstrap.pointInTime)
            == has(oldSelf.value().spec.bootstrap.pointInTime) && (!has(self.spec.bootstrap.pointInTime)
            || self.spec.bootstrap.pointInTime == oldSelf.value().spec.bootstrap.pointInTime)
            && has(self.spec.bootstrap.latest) == has(oldSelf.value().spec.bootstrap.latest)
            && (!has(self.spec.bootstrap.latest) || self.spec.bootstrap.latest ==
            oldSelf.value().spec.bootstrap.latest) && has(self.spec.bootstrap.mirror)
            == has(oldSelf.value().spec.bootstrap.mirror)'
        - fieldPath: .spec.security.tls.client.source.secrets
          message: 'spec.security.tls.client.source.secrets must not name <cluster>-server-tls,
            <cluster>-operator-tls or <cluster>-client-ca: the operator writes Secrets
            with these names; give yours another name'
          messageExpression: '''spec.security.tls.client.source.secrets must not name
            %s-server-tls, %s-operator-tls or %s-client-ca: the operator writes Secrets
            with these names; give yours another name''.format([self.metadata.name,
            self.metadata.name, self.metadata.name])'
          optionalOldSelf: true
          rule: '!self.spec.?security.?tls.?client.?source.?secrets.hasValue() ||
            ![self.spec.security.tls.client.source.secrets.server.name, self.spec.security.tls.client.source.secrets.operator.name].exists(n,
            n in [self.metadata.name + ''-server-tls'', self.metadata.name + ''-operator-tls'',
            self.metadata.name + ''-client-ca'']) || oldSelf.hasValue() && oldSelf.value().spec.?security.?tls.?client.?source.?secrets.hasValue()
            && oldSelf.value().spec.security.tls.client.source.secrets == self.spec.security.tls.client.source.secrets'
        - fieldPath: .spec.security.tls.peer.source.secrets
          message: 'spec.security.tls.peer.source.secrets must not name <cluster>-peer-tls
            or <cluster>-peer-ca: the operator writes Secrets with these names; give
            yours another name'
          messageExpression: '''spec.security.tls.peer.source.secrets must not name
            %s-peer-tls or %s-peer-ca: the operator writes Secrets with these names;
            give yours another name''.format([self.metadata.name, self.metadata.name])'
          optionalOldSelf: true
          rule: '!self.spec.?security.?tls.?peer.?source.?secrets.hasValue() || ![self.spec.security.tls.peer.source.secrets.member.name].exists(n,
            n in [self.metadata.name + ''-peer-tls'', self.metadata.name + ''-peer-ca''])
            || oldSelf.hasValue() && oldSelf.value().spec.?security.?tls.?peer.?source.?secrets.hasValue()
            && oldSelf.value().spec.security.tls.peer.source.secrets == self.spec.security.tls.peer.source.secrets'
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: .status.selector
        specReplicasPath: .spec.size
        statusReplicasPath: .status.memberCount
      status: {}
{{- end }}
