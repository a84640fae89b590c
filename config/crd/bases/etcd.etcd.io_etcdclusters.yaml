---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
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
    - description: Healthy members out of the desired number
      jsonPath: .status.ready
      name: Ready
      type: string
    - description: The etcd version that the whole cluster runs
      jsonPath: .status.version
      name: Version
      type: string
    - description: The current leader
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
    - description: What the operator is doing or waiting for
      jsonPath: .status.conditions[?(@.type=="Progressing")].message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          EtcdCluster is an etcd cluster that the operator manages. Its name is the prefix of its Services, StatefulSets, pods and DNS
          names, so it must be a DNS label of at most 40 characters.
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            description: Spec is the desired state of the cluster.
            properties:
              backup:
                description: Backup configures the store, schedule and retention of
                  backups.
                properties:
                  agent:
                    description: Agent configures the backup and restore pods.
                    properties:
                      annotations:
                        additionalProperties:
                          maxLength: 4096
                          type: string
                        maxProperties: 16
                        type: object
                        x-kubernetes-validations:
                        - message: the annotations of agents have as keys [prefix/]name,
                            with up to 63 letters, digits, -, _ and . in the name
                          rule: self.all(k,k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&k.indexOf('/')<=253)
                      env:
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
                        items:
                          properties:
                            name:
                              maxLength: 253
                              minLength: 1
                              type: string
                              x-kubernetes-validations:
                              - message: 'must be the name of a Secret: lower-case
                                  letters, digits, - and .'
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
                          - message: a label value must be up to 63 letters, digits,
                              -, _ and ., with a letter or digit first and last
                            rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                        maxProperties: 16
                        type: object
                        x-kubernetes-validations:
                        - message: 'the labels of agents have label names as keys:
                            [prefix/]name, with up to 63 letters, digits, -, _ and
                            . in the name'
                          rule: self.all(k,k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&k.indexOf('/')<=253)
                      nodeSelector:
                        additionalProperties:
                          maxLength: 63
                          type: string
                          x-kubernetes-validations:
                          - message: a label value must be up to 63 letters, digits,
                              -, _ and ., with a letter or digit first and last
                            rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                        maxProperties: 16
                        type: object
                        x-kubernetes-validations:
                        - message: 'the nodeSelector of agents has label names as
                            keys: [prefix/]name, with up to 63 letters, digits, -,
                            _ and . in the name'
                          rule: self.all(k,k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&k.indexOf('/')<=253)
                      repository:
                        maxLength: 255
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: the repository of agents must be an image name
                            without tag or digest, e.g. gcr.io/etcd-development/etcd
                          rule: self.matches('^[a-z0-9]([a-zA-Z0-9.-]*[a-zA-Z0-9])?(:[0-9]{1,5})?(/[a-z0-9]+([._-]+[a-z0-9]+)*)*$')
                      resources:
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
                          rule: '!has(self.claims)&&(!has(self.requests)||size(self.requests)==[''cpu'',''memory'',''ephemeral-storage''].filter(k,k
                            in self.requests).size())&&(!has(self.limits)||size(self.limits)==[''cpu'',''memory'',''ephemeral-storage''].filter(k,k
                            in self.limits).size())'
                        - message: 'the resources of agents must be quantities above
                            0, e.g. 500m of cpu or 1Gi of memory (512m is half a byte:
                            write 512Mi), and requests not above limits'
                          rule: '[''cpu'',''memory'',''ephemeral-storage''].all(k,(!has(self.requests)||!(k
                            in self.requests)||(quantity(string(self.requests[k])).isGreaterThan(quantity(''0''))&&(!has(self.limits)||!(k
                            in self.limits)||quantity(string(self.requests[k])).compareTo(quantity(string(self.limits[k])))<=0)))&&(!has(self.limits)||!(k
                            in self.limits)||quantity(string(self.limits[k])).isGreaterThan(quantity(k==''cpu''
                            ? ''0'':''1M''))))'
                      serviceAccountName:
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: 'the serviceAccountName of agents must be the name
                            of a ServiceAccount: lower-case letters, digits, - and
                            ., e.g. etcd-backup'
                          rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                      tolerations:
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
                          rule: self.all(t,(!has(t.key)||size(t.key)<=317)&&(!has(t.value)||size(t.value)<=63)&&(!has(t.operator)||t.operator
                            in ['','Exists','Equal'])&&(!has(t.effect)||t.effect in
                            ['','NoSchedule','PreferNoSchedule','NoExecute'])&&(has(t.operator)&&t.operator=='Exists'
                            ? (!has(t.value)||t.value==''):(has(t.key)&&t.key!=''))&&(!has(t.tolerationSeconds)||(has(t.effect)&&t.effect=='NoExecute')))
                    type: object
                  continuous:
                    description: Continuous archives every change, which enables point-in-time
                      recovery (PITR).
                    properties:
                      baseEvery:
                        default: 24h
                        description: BaseEvery is the interval between the base backups
                          that point-in-time restores start from.
                        maxLength: 32
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - messageExpression: '''baseEvery is %s, must be a duration
                            of hours, minutes and seconds from 10m to 720h, e.g. 24h''.format([self])'
                          rule: self.matches('^[0-9]')&&self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$')&&duration(self)>=duration('10m')&&duration(self)<=duration('720h')
                      flushInterval:
                        default: 5s
                        description: FlushInterval is how often changes are uploaded
                          to the store.
                        maxLength: 32
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - messageExpression: '''flushInterval is %s, must be a duration
                            of hours, minutes and seconds from 1s to 5m, e.g. 5s''.format([self])'
                          rule: self.matches('^[0-9]')&&self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$')&&duration(self)>=duration('1s')&&duration(self)<=duration('5m')
                      keepFor:
                        default: 168h
                        description: KeepFor is the window for point-in-time recovery.
                          Older data is deleted.
                        maxLength: 32
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - messageExpression: '''keepFor is %s, must be a duration
                            of hours, minutes and seconds from 1h to 87600h, e.g.
                            168h''.format([self])'
                          rule: self.matches('^[0-9]')&&self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$')&&duration(self)>=duration('1h')&&duration(self)<=duration('87600h')
                      segmentSize:
                        anyOf:
                        - type: integer
                        - type: string
                        default: 8Mi
                        description: |-
                          SegmentSize is the amount of buffered changes that triggers an early upload. The archiver needs a few times this size in
                          memory.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                        x-kubernetes-int-or-string: true
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .segmentSize
                      messageExpression: '''segmentSize is %s, must be a quantity
                        from 1Mi to 64Mi, e.g. 8Mi''.format([self.segmentSize])'
                      rule: '!has(self.segmentSize)||(size(string(self.segmentSize))<=32&&isQuantity(string(self.segmentSize))&&quantity(string(self.segmentSize)).compareTo(quantity(''1Mi''))>=0&&quantity(string(self.segmentSize)).compareTo(quantity(''64Mi''))<=0)'
                  drill:
                    description: Drill schedules restore tests, which measure the
                      recovery time (RTO).
                    properties:
                      schedule:
                        description: Schedule is a cron expression, as for backups.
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
                        - message: 'the schedule would never be due, because its months
                            do not have its day: every month has the days 1 to 28'
                          rule: '!self.matches(''(?i)^ *[^ ]+ +[^ ]+ +(3[01]([,-]3[01])*
                            +(0?2|feb)|31 +(0?[2469]|11|feb|apr|jun|sep|nov)(,(0?[2469]|11|feb|apr|jun|sep|nov))*)
                            +[*?] *$'')'
                      timeZone:
                        description: TimeZone of the schedule. Defaults to UTC.
                        maxLength: 64
                        type: string
                        x-kubernetes-validations:
                        - message: a time zone is a name of the IANA database, in
                            its spelling, such as Europe/Berlin, or UTC
                          rule: self.matches('^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+){0,2}$')&&self!='Local'&&timestamp('2000-01-01T00:00:00Z').getHours(self)>=0
                    required:
                    - schedule
                    type: object
                  encryption:
                    description: |-
                      Encryption encrypts backups and the archive. It is also the default for the cluster's EtcdBackups. To turn it
                      off, set recipients to an empty list.
                    properties:
                      identitySecret:
                        description: IdentitySecret contains a matching private key
                          in identity.txt. It is required to verify and restore a
                          backup.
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
                      recipients:
                        description: |-
                          Recipients are age public keys, as age-keygen prints them. Any of the matching private keys can decrypt the backup. An
                          empty list turns encryption off.
                        items:
                          maxLength: 64
                          type: string
                        maxItems: 8
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: 'recipients are public keys of age, as age-keygen
                            prints them: age1 and 58 more letters and digits'
                          rule: self.all(r,r.matches('^age1[02-9ac-hj-np-z]{58}$'))
                    required:
                    - recipients
                    type: object
                  initialData:
                    description: |-
                      InitialData is what the cluster starts with if it has no volumes. Latest continues from the newest backup or archived change
                      that its namespace and name have in the store. Empty does not use that data. If unset, the cluster waits for your decision
                      when the store has such data or cannot be read.
                    enum:
                    - Empty
                    - Latest
                    type: string
                  retention:
                    description: |-
                      Retention selects the scheduled backups to keep. The latest verified backup is never deleted.
                      Defaults to {keepLast: 7, keepDaily: 7}.
                    properties:
                      keepDaily:
                        description: KeepDaily is the number of days for which the
                          last backup of each day is kept.
                        format: int32
                        maximum: 10000
                        minimum: 0
                        type: integer
                      keepLast:
                        description: KeepLast is the number of most recent backups
                          to keep.
                        format: int32
                        maximum: 10000
                        minimum: 0
                        type: integer
                      keepMonthly:
                        description: KeepMonthly is the number of months for which
                          the last backup of each month is kept.
                        format: int32
                        maximum: 10000
                        minimum: 0
                        type: integer
                      keepWeekly:
                        description: KeepWeekly is the number of weeks, starting on
                          Monday, for which the last backup of each week is kept.
                        format: int32
                        maximum: 10000
                        minimum: 0
                        type: integer
                      keepWithin:
                        description: KeepWithin keeps all backups within this duration
                          before the latest one, such as 72h.
                        maxLength: 32
                        type: string
                        x-kubernetes-validations:
                        - messageExpression: '''retention.keepWithin is %s, must be
                            a duration of hours, minutes and seconds up to 876000h,
                            e.g. 72h''.format([self])'
                          rule: self.matches('^[0-9]')&&self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$')&&duration(self)<=duration('876000h')
                    type: object
                  schedule:
                    description: |-
                      Schedule is a standard cron expression with five fields, such as "15 3 * * *", or one of @hourly, @daily, @weekly and
                      @monthly. If unset, backups are taken on demand only.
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
                    - message: 'the schedule would never be due, because its months
                        do not have its day: every month has the days 1 to 28'
                      rule: '!self.matches(''(?i)^ *[^ ]+ +[^ ]+ +(3[01]([,-]3[01])*
                        +(0?2|feb)|31 +(0?[2469]|11|feb|apr|jun|sep|nov)(,(0?[2469]|11|feb|apr|jun|sep|nov))*)
                        +[*?] *$'')'
                  secondary:
                    description: Secondary copies the backups and the archive to a
                      second store.
                    properties:
                      intervalSeconds:
                        default: 60
                        description: IntervalSeconds is the time between two passes
                          of the copier.
                        format: int32
                        maximum: 900
                        minimum: 1
                        type: integer
                      keepFor:
                        default: 720h
                        description: KeepFor is the retention of the copy. The latest
                          backup is always kept.
                        maxLength: 32
                        type: string
                        x-kubernetes-validations:
                        - message: spec.backup.secondary.keepFor must be a number
                            of hours, e.g. 720h
                          rule: self.matches('^[0-9]{1,6}h(0m0s)?$')&&duration(self)>=duration('1h')
                      store:
                        description: Store receives the copy. It has the fields of
                          spec.backup.store.
                        properties:
                          azure:
                            properties:
                              account:
                                maxLength: 24
                                minLength: 3
                                type: string
                                x-kubernetes-validations:
                                - message: account is the name of a storage account,
                                    of lower-case letters and digits, e.g. mybackups
                                  rule: self.matches('^[a-z0-9]+$')
                              caSecret:
                                properties:
                                  name:
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'must be the name of a Secret: lower-case
                                        letters, digits, - and .'
                                      rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                                required:
                                - name
                                type: object
                              container:
                                maxLength: 63
                                minLength: 3
                                type: string
                                x-kubernetes-validations:
                                - message: 'container is the name of a container:
                                    lower-case letters, digits and single -, e.g.
                                    etcd-backups'
                                  rule: self.matches('^[a-z0-9](-?[a-z0-9])*$')
                              credentialsSecret:
                                properties:
                                  name:
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'must be the name of a Secret: lower-case
                                        letters, digits, - and .'
                                      rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                                required:
                                - name
                                type: object
                              encryptionScope:
                                maxLength: 63
                                minLength: 4
                                pattern: ^[A-Za-z0-9-]+$
                                type: string
                              endpoint:
                                maxLength: 512
                                type: string
                                x-kubernetes-validations:
                                - message: endpoint is the URL of a server, such as
                                    https://s3.example.com:9000
                                  rule: isURL(self)&&self.matches('^https?://[^/?#@]+(/[^?#@]*)?$')
                              prefix:
                                maxLength: 256
                                type: string
                                x-kubernetes-validations:
                                - message: must be names of letters, digits, _, -
                                    and . with no leading dot, separated by single
                                    slashes, e.g. prod/etcd
                                  rule: size(self)==0||self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')&&!self.matches('(^|/)[.]')
                            required:
                            - account
                            - container
                            type: object
                          gcs:
                            properties:
                              bucket:
                                maxLength: 222
                                minLength: 3
                                type: string
                                x-kubernetes-validations:
                                - message: 'a bucket is given by its name alone, without
                                    gs:// and a path: lower-case letters, digits,
                                    -, _ and ., e.g. etcd-backups'
                                  rule: self.matches('^[a-z0-9]([a-z0-9_-]*[a-z0-9])?([.][a-z0-9]([a-z0-9_-]*[a-z0-9])?)*$')
                              caSecret:
                                properties:
                                  name:
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'must be the name of a Secret: lower-case
                                        letters, digits, - and .'
                                      rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                                required:
                                - name
                                type: object
                              credentialsSecret:
                                properties:
                                  name:
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'must be the name of a Secret: lower-case
                                        letters, digits, - and .'
                                      rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                                required:
                                - name
                                type: object
                              endpoint:
                                maxLength: 512
                                type: string
                                x-kubernetes-validations:
                                - message: endpoint is the URL of a server, such as
                                    https://s3.example.com:9000
                                  rule: isURL(self)&&self.matches('^https?://[^/?#@]+(/[^?#@]*)?$')
                              kmsKeyName:
                                maxLength: 512
                                minLength: 1
                                pattern: ^[!-~]+$
                                type: string
                              prefix:
                                maxLength: 256
                                type: string
                                x-kubernetes-validations:
                                - message: must be names of letters, digits, _, -
                                    and . with no leading dot, separated by single
                                    slashes, e.g. prod/etcd
                                  rule: size(self)==0||self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')&&!self.matches('(^|/)[.]')
                              workloadIdentityProvider:
                                maxLength: 256
                                pattern: ^projects/[0-9]+/locations/global/workloadIdentityPools/[a-z0-9-]+/providers/[a-z0-9-]+$
                                type: string
                            required:
                            - bucket
                            type: object
                          s3:
                            properties:
                              bucket:
                                maxLength: 63
                                minLength: 3
                                type: string
                                x-kubernetes-validations:
                                - message: 'a bucket is given by its name alone, without
                                    s3:// and a path: letters, digits, -, _ and .,
                                    e.g. etcd-backups'
                                  rule: self.matches('^[A-Za-z0-9]([A-Za-z0-9_:-]*[A-Za-z0-9])?([.][A-Za-z0-9]([A-Za-z0-9_-]*[A-Za-z0-9])?)*$')
                              caSecret:
                                properties:
                                  name:
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'must be the name of a Secret: lower-case
                                        letters, digits, - and .'
                                      rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                                required:
                                - name
                                type: object
                              credentialsSecret:
                                properties:
                                  name:
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'must be the name of a Secret: lower-case
                                        letters, digits, - and .'
                                      rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                                required:
                                - name
                                type: object
                              endpoint:
                                maxLength: 512
                                type: string
                                x-kubernetes-validations:
                                - message: endpoint is the URL of a server, such as
                                    https://s3.example.com:9000
                                  rule: isURL(self)&&self.matches('^https?://[^/?#@]+(/[^?#@]*)?$')
                              kmsKeyID:
                                maxLength: 512
                                minLength: 1
                                pattern: ^[!-~]+$
                                type: string
                              pathStyle:
                                type: boolean
                              prefix:
                                maxLength: 256
                                type: string
                                x-kubernetes-validations:
                                - message: must be names of letters, digits, _, -
                                    and . with no leading dot, separated by single
                                    slashes, e.g. prod/etcd
                                  rule: size(self)==0||self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')&&!self.matches('(^|/)[.]')
                              region:
                                default: us-east-1
                                maxLength: 64
                                type: string
                                x-kubernetes-validations:
                                - message: a region has letters, digits, -, _, . and
                                    :, e.g. eu-central-1
                                  rule: self.matches('^[A-Za-z0-9_.:-]+$')
                              serverSideEncryption:
                                enum:
                                - AES256
                                - aws:kms
                                - ""
                                type: string
                            required:
                            - bucket
                            type: object
                            x-kubernetes-validations:
                            - message: 'kmsKeyID is for serverSideEncryption aws:kms
                                only: set that, or remove kmsKeyID'
                              rule: '!has(self.kmsKeyID)||(has(self.serverSideEncryption)&&self.serverSideEncryption==''aws:kms'')'
                          volume:
                            properties:
                              claimName:
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: 'claimName must be the name of a PersistentVolumeClaim:
                                    lower-case letters, digits, - and ., e.g. backups'
                                  rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                              path:
                                maxLength: 256
                                type: string
                                x-kubernetes-validations:
                                - message: must be names of letters, digits, _, -
                                    and . with no leading dot, separated by single
                                    slashes, e.g. prod/etcd
                                  rule: size(self)==0||self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')&&!self.matches('(^|/)[.]')
                            required:
                            - claimName
                            type: object
                        type: object
                        x-kubernetes-validations:
                        - message: 'a store is exactly one of s3, gcs, azure and volume:
                            set one of them'
                          rule: '[has(self.s3),has(self.gcs),has(self.azure),has(self.volume)].filter(given,given).size()==1'
                    required:
                    - store
                    type: object
                  store:
                    description: Store is where backups are stored. It is the default
                      for the cluster's EtcdBackups.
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
                            description: CASecret contains the CA of the endpoint's
                              certificate in ca.crt.
                            properties:
                              name:
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: 'must be the name of a Secret: lower-case
                                    letters, digits, - and .'
                                  rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                            required:
                            - name
                            type: object
                          container:
                            description: Container is the name of an existing container.
                            maxLength: 63
                            minLength: 3
                            type: string
                            x-kubernetes-validations:
                            - message: 'container is the name of a container: lower-case
                                letters, digits and single -, e.g. etcd-backups'
                              rule: self.matches('^[a-z0-9](-?[a-z0-9])*$')
                          credentialsSecret:
                            description: CredentialsSecret has the key account-key
                              or sas-token. If unset, agents use the workload identity
                              of their ServiceAccount.
                            properties:
                              name:
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: 'must be the name of a Secret: lower-case
                                    letters, digits, - and .'
                                  rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                            required:
                            - name
                            type: object
                          encryptionScope:
                            description: EncryptionScope that encrypts the blobs.
                              Defaults to the container's scope.
                            maxLength: 63
                            minLength: 4
                            pattern: ^[A-Za-z0-9-]+$
                            type: string
                          endpoint:
                            description: Endpoint is the URL of the account. Defaults
                              to https://<account>.blob.core.windows.net.
                            maxLength: 512
                            type: string
                            x-kubernetes-validations:
                            - message: endpoint is the URL of a server, such as https://s3.example.com:9000
                              rule: isURL(self)&&self.matches('^https?://[^/?#@]+(/[^?#@]*)?$')
                          prefix:
                            description: Prefix of all blob names, without a trailing
                              slash.
                            maxLength: 256
                            type: string
                            x-kubernetes-validations:
                            - message: must be names of letters, digits, _, - and
                                . with no leading dot, separated by single slashes,
                                e.g. prod/etcd
                              rule: size(self)==0||self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')&&!self.matches('(^|/)[.]')
                        required:
                        - account
                        - container
                        type: object
                      gcs:
                        description: GCS is a bucket of Google Cloud Storage.
                        properties:
                          bucket:
                            description: Bucket is the name of an existing bucket.
                            maxLength: 222
                            minLength: 3
                            type: string
                            x-kubernetes-validations:
                            - message: 'a bucket is given by its name alone, without
                                gs:// and a path: lower-case letters, digits, -, _
                                and ., e.g. etcd-backups'
                              rule: self.matches('^[a-z0-9]([a-z0-9_-]*[a-z0-9])?([.][a-z0-9]([a-z0-9_-]*[a-z0-9])?)*$')
                          caSecret:
                            description: CASecret contains the CA of the endpoint's
                              certificate in ca.crt.
                            properties:
                              name:
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: 'must be the name of a Secret: lower-case
                                    letters, digits, - and .'
                                  rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                            required:
                            - name
                            type: object
                          credentialsSecret:
                            description: |-
                              CredentialsSecret contains a service account key or an external_account configuration in service-account.json. If unset,
                              agents use the identity of their ServiceAccount.
                            properties:
                              name:
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: 'must be the name of a Secret: lower-case
                                    letters, digits, - and .'
                                  rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                            required:
                            - name
                            type: object
                          endpoint:
                            description: Endpoint is the URL of the server. Defaults
                              to Google's endpoint.
                            maxLength: 512
                            type: string
                            x-kubernetes-validations:
                            - message: endpoint is the URL of a server, such as https://s3.example.com:9000
                              rule: isURL(self)&&self.matches('^https?://[^/?#@]+(/[^?#@]*)?$')
                          kmsKeyName:
                            description: KMSKeyName is the full name of the key that
                              encrypts the objects. Defaults to the bucket's key.
                            maxLength: 512
                            minLength: 1
                            pattern: ^[!-~]+$
                            type: string
                          prefix:
                            description: Prefix of all object names, without a trailing
                              slash.
                            maxLength: 256
                            type: string
                            x-kubernetes-validations:
                            - message: must be names of letters, digits, _, - and
                                . with no leading dot, separated by single slashes,
                                e.g. prod/etcd
                              rule: size(self)==0||self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')&&!self.matches('(^|/)[.]')
                          workloadIdentityProvider:
                            description: WorkloadIdentityProvider is the full name
                              of the workload identity pool provider, for clusters
                              outside GKE.
                            maxLength: 256
                            pattern: ^projects/[0-9]+/locations/global/workloadIdentityPools/[a-z0-9-]+/providers/[a-z0-9-]+$
                            type: string
                        required:
                        - bucket
                        type: object
                      s3:
                        description: S3 is a bucket in Amazon S3 or an S3-compatible
                          server.
                        properties:
                          bucket:
                            description: Bucket is the name of an existing bucket.
                            maxLength: 63
                            minLength: 3
                            type: string
                            x-kubernetes-validations:
                            - message: 'a bucket is given by its name alone, without
                                s3:// and a path: letters, digits, -, _ and ., e.g.
                                etcd-backups'
                              rule: self.matches('^[A-Za-z0-9]([A-Za-z0-9_:-]*[A-Za-z0-9])?([.][A-Za-z0-9]([A-Za-z0-9_-]*[A-Za-z0-9])?)*$')
                          caSecret:
                            description: CASecret contains the CA of the endpoint's
                              certificate in ca.crt.
                            properties:
                              name:
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: 'must be the name of a Secret: lower-case
                                    letters, digits, - and .'
                                  rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                            required:
                            - name
                            type: object
                          credentialsSecret:
                            description: |-
                              CredentialsSecret has the keys access-key-id, secret-access-key and, for temporary credentials, session-token. If unset,
                              agents use the identity of their ServiceAccount.
                            properties:
                              name:
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: 'must be the name of a Secret: lower-case
                                    letters, digits, - and .'
                                  rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                            required:
                            - name
                            type: object
                          endpoint:
                            description: Endpoint is the URL of the server. Defaults
                              to Amazon's endpoint for the region.
                            maxLength: 512
                            type: string
                            x-kubernetes-validations:
                            - message: endpoint is the URL of a server, such as https://s3.example.com:9000
                              rule: isURL(self)&&self.matches('^https?://[^/?#@]+(/[^?#@]*)?$')
                          kmsKeyID:
                            description: KMSKeyID is the key for aws:kms. Defaults
                              to the bucket's key.
                            maxLength: 512
                            minLength: 1
                            pattern: ^[!-~]+$
                            type: string
                          pathStyle:
                            description: PathStyle puts the bucket into the URL path
                              instead of the host name, as most servers other than
                              Amazon's require.
                            type: boolean
                          prefix:
                            description: Prefix of all object names, without a trailing
                              slash.
                            maxLength: 256
                            type: string
                            x-kubernetes-validations:
                            - message: must be names of letters, digits, _, - and
                                . with no leading dot, separated by single slashes,
                                e.g. prod/etcd
                              rule: size(self)==0||self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')&&!self.matches('(^|/)[.]')
                          region:
                            default: us-east-1
                            description: Region of the bucket.
                            maxLength: 64
                            type: string
                            x-kubernetes-validations:
                            - message: a region has letters, digits, -, _, . and :,
                                e.g. eu-central-1
                              rule: self.matches('^[A-Za-z0-9_.:-]+$')
                          serverSideEncryption:
                            description: 'ServerSideEncryption requests encryption
                              by the server: AES256 or aws:kms. An empty string ends
                              that request.'
                            enum:
                            - AES256
                            - aws:kms
                            - ""
                            type: string
                        required:
                        - bucket
                        type: object
                        x-kubernetes-validations:
                        - message: 'kmsKeyID is for serverSideEncryption aws:kms only:
                            set that, or remove kmsKeyID'
                          rule: '!has(self.kmsKeyID)||(has(self.serverSideEncryption)&&self.serverSideEncryption==''aws:kms'')'
                      volume:
                        description: Volume is a directory of a PersistentVolumeClaim
                          in the same namespace.
                        properties:
                          claimName:
                            description: ClaimName is the name of the PVC. It must
                              be ReadWriteMany unless all agents and members run on
                              one node.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'claimName must be the name of a PersistentVolumeClaim:
                                lower-case letters, digits, - and ., e.g. backups'
                              rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                          path:
                            description: Path is the directory on the volume. Defaults
                              to its root.
                            maxLength: 256
                            type: string
                            x-kubernetes-validations:
                            - message: must be names of letters, digits, _, - and
                                . with no leading dot, separated by single slashes,
                                e.g. prod/etcd
                              rule: size(self)==0||self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')&&!self.matches('(^|/)[.]')
                        required:
                        - claimName
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - messageExpression: '''endpoint %s must not have a path: use
                        the fields bucket and prefix''.format([has(self.s3) ? self.s3.endpoint:self.gcs.endpoint])'
                      rule: (!has(self.s3)||!has(self.s3.endpoint)||!self.s3.endpoint.matches('^[^/]+//[^/]+/+[^/]'))&&(!has(self.gcs)||!has(self.gcs.endpoint)||!self.gcs.endpoint.matches('^[^/]+//[^/]+/+[^/]'))
                    - message: 'a store is exactly one of s3, gcs, azure and volume:
                        set one of them'
                      rule: '[has(self.s3),has(self.gcs),has(self.azure),has(self.volume)].filter(given,given).size()==1'
                  suspend:
                    description: Suspend stops retention, and scheduled backups and
                      drills.
                    type: boolean
                  timeZone:
                    description: TimeZone of the schedule, such as Europe/Berlin.
                      Defaults to UTC.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: a time zone is a name of the IANA database, in its
                        spelling, such as Europe/Berlin, or UTC
                      rule: self.matches('^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+){0,2}$')&&self!='Local'&&timestamp('2000-01-01T00:00:00Z').getHours(self)>=0
                  verification:
                    default:
                      mode: Always
                    description: Verification selects the scheduled backups that are
                      verified with a test restore.
                    properties:
                      every:
                        description: 'Every is the n of mode Sampled: one in this
                          many scheduled backups is verified.'
                        format: int32
                        maximum: 1000
                        minimum: 2
                        type: integer
                      mode:
                        default: Always
                        description: Mode is Always, Sampled (every nth backup) or
                          Never.
                        enum:
                        - Always
                        - Never
                        - Sampled
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: 'every and mode Sampled require each other: set both
                        or neither'
                      rule: (has(self.every)&&self.every>0)==(self.mode=='Sampled')
                required:
                - store
                type: object
                x-kubernetes-validations:
                - message: 'timeZone requires schedule: set schedule, or remove timeZone'
                  rule: '!has(self.timeZone)||has(self.schedule)'
                - fieldPath: .encryption
                  message: 'backups are encrypted: keep spec.backup.encryption, or
                    add "encryption: {recipients: []}" to spec.backup to store them
                    unencrypted'
                  reason: FieldValueRequired
                  rule: has(self.encryption)||!has(oldSelf.encryption)||size(oldSelf.encryption.recipients)==0
                - fieldPath: .store.s3.serverSideEncryption
                  messageExpression: '''the server encrypts backups: add "serverSideEncryption:
                    %s" to spec.backup.store.s3 to keep that, or set it to "" to use
                    the default of the bucket''.format([oldSelf.store.s3.serverSideEncryption])'
                  reason: FieldValueRequired
                  rule: '!self.?store.?s3.hasValue()||has(self.store.s3.serverSideEncryption)||!oldSelf.?store.?s3.?serverSideEncryption.hasValue()||size(oldSelf.store.s3.serverSideEncryption)==0'
                - fieldPath: .secondary.store.s3.serverSideEncryption
                  messageExpression: '''the server encrypts backups: add "serverSideEncryption:
                    %s" to spec.backup.secondary.store.s3 to keep that, or set it
                    to "" to use the default of the bucket''.format([oldSelf.secondary.store.s3.serverSideEncryption])'
                  reason: FieldValueRequired
                  rule: '!self.?secondary.?store.?s3.hasValue()||has(self.secondary.store.s3.serverSideEncryption)||!oldSelf.?secondary.?store.?s3.?serverSideEncryption.hasValue()||size(oldSelf.secondary.store.s3.serverSideEncryption)==0'
              bootstrap:
                description: |-
                  Bootstrap is the initial data of a new cluster, which is empty by default. It can be corrected until the cluster has its
                  data, and removed afterwards. If PVCs of an earlier cluster exist, the cluster waits until you remove
                  this field or those PVCs.
                properties:
                  backupRef:
                    description: BackupRef is the EtcdBackup to bootstrap from.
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
                    description: BumpRevision has the same meaning as in an EtcdRestore.
                      It is ignored with mirror, which keeps the revisions of the
                      source.
                    format: int64
                    maximum: 1000000000000
                    minimum: 0
                    type: integer
                  latest:
                    description: Latest restores the last change that is archived
                      when the cluster is created.
                    type: boolean
                  mirror:
                    description: |-
                      Mirror is Follow or CutOver. With Follow, the cluster replicates all changes of the source at the same revisions and admits
                      no clients. With CutOver, it catches up, verifies the data and admits clients.
                    enum:
                    - Follow
                    - CutOver
                    type: string
                  pointInTime:
                    description: PointInTime to restore from a continuous archive.
                    format: date-time
                    type: string
                    x-kubernetes-validations:
                    - message: spec.bootstrap.pointInTime must be a time after 2000,
                        such as 2026-03-01T10:15:30.500000Z
                      rule: self>=timestamp('2000-01-01T00:00:00Z')
                  revision:
                    description: Revision to restore from a continuous archive. backupRef
                      then only identifies the store and the cluster.
                    format: int64
                    minimum: 1
                    type: integer
                  source:
                    description: Source is an external etcd to import. The operator
                      first backs it up as EtcdBackup <cluster>-import.
                    properties:
                      credentialsSecret:
                        description: CredentialsSecret is a Secret with username and
                          password, if it requires authentication. Snapshots require
                          the role root.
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
                      endpoints:
                        description: Endpoints are the client URLs of its members,
                          one for each member. Do not use a load balancer.
                        items:
                          maxLength: 256
                          type: string
                          x-kubernetes-validations:
                          - message: an endpoint must be the client URL of an etcd
                              member, without a path or trailing slash, such as https://10.0.0.1:2379
                            rule: isURL(self)&&self.matches('^https?://([A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?|[[][0-9A-Fa-f:.]+[]])(:[0-9]{1,5})?$')
                        maxItems: 9
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: set
                      tlsSecret:
                        description: TLSSecret is a Secret with its CA in ca.crt,
                          and with tls.crt and tls.key if it requires a client certificate.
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
                    required:
                    - endpoints
                    type: object
                    x-kubernetes-validations:
                    - message: endpoints must use https:// if tlsSecret is set, and
                        http:// otherwise
                      rule: has(self.tlsSecret) ? self.endpoints.all(e,e.startsWith('https://')):self.endpoints.all(e,e.startsWith('http://'))
                type: object
                x-kubernetes-validations:
                - message: spec.bootstrap must have exactly one of backupRef and source
                  rule: has(self.backupRef)!=has(self.source)
                - message: spec.bootstrap.mirror requires spec.bootstrap.source
                  rule: '!has(self.mirror)||has(self.source)'
                - message: spec.bootstrap.revision, pointInTime and latest require
                    backupRef, which identifies the archive
                  rule: has(self.backupRef)||!has(self.revision)&&!has(self.pointInTime)&&!has(self.latest)
                - message: 'spec.bootstrap.revision, pointInTime and latest are mutually
                    exclusive: set one of them'
                  rule: '[has(self.revision),has(self.pointInTime),has(self.latest)&&self.latest].filter(said,said).size()<=1'
              commonLabels:
                additionalProperties:
                  maxLength: 63
                  type: string
                  x-kubernetes-validations:
                  - message: a label value must be up to 63 letters, digits, -, _
                      and ., with a letter or digit first and last
                    rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                description: |-
                  CommonLabels are added to the members' pods, StatefulSets and PVCs, and to the cluster's Services, ConfigMaps, Secrets,
                  Certificates, PDB and NetworkPolicy. Changing them restarts nothing. For agents, use spec.backup.agent.labels.
                maxProperties: 32
                type: object
                x-kubernetes-validations:
                - message: 'spec.commonLabels keys must be label names: [prefix/]name,
                    with up to 63 letters, digits, -, _ and . in the name'
                  rule: self.all(k,k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&k.indexOf('/')<=253)
                - message: 'spec.commonLabels must not set etcd.etcd.io/* or app.kubernetes.io/name,
                    instance and managed-by: the operator sets them'
                  rule: self.all(k,!(k.startsWith('etcd.etcd.io/')||k in ['app.kubernetes.io/name','app.kubernetes.io/instance','app.kubernetes.io/managed-by']))
              config:
                additionalProperties:
                  maxLength: 512
                  type: string
                description: |-
                  Config sets etcd flags, named without the leading dashes, such as "snapshot-count": "10000"
                  (https://etcd.io/docs/v3.6/op-guide/configuration/). Validation rejects flags that spec.version does not have, values that
                  etcd would not start with, and flags that the operator manages (names, URLs, membership, directories, certificates, log
                  format).
                maxProperties: 64
                type: object
                x-kubernetes-validations:
                - message: 'spec.config has an unknown etcd flag: use names such as
                    snapshot-count'
                  messageExpression: '''spec.config has the unknown etcd flag %s:
                    keys are names of etcd 3.5 to 3.7 flags without leading dashes,
                    e.g. snapshot-count (https://etcd.io/docs/v3.6/op-guide/configuration/)''.format([self.filter(k,!(k
                    in [''auth-token-ttl'',''auto-compaction-mode'',''auto-compaction-retention'',''backend-batch-interval'',''backend-batch-limit'',''backend-bbolt-freelist-type'',''bcrypt-cost'',''bootstrap-defrag-threshold-megabytes'',''cipher-suites'',''compact-hash-check-time'',''compaction-batch-limit'',''compaction-sleep-interval'',''corrupt-check-time'',''cors'',''distributed-tracing-address'',''distributed-tracing-instance-id'',''distributed-tracing-sampling-rate'',''distributed-tracing-service-name'',''downgrade-check-time'',''election-timeout'',''enable-distributed-tracing'',''enable-grpc-gateway'',''experimental-bootstrap-defrag-threshold-megabytes'',''experimental-compact-hash-check-enabled'',''experimental-compact-hash-check-time'',''experimental-compaction-batch-limit'',''experimental-compaction-sleep-interval'',''experimental-corrupt-check-time'',''experimental-distributed-tracing-address'',''experimental-distributed-tracing-instance-id'',''experimental-distributed-tracing-sampling-rate'',''experimental-distributed-tracing-service-name'',''experimental-downgrade-check-time'',''experimental-enable-distributed-tracing'',''experimental-enable-lease-checkpoint'',''experimental-enable-lease-checkpoint-persist'',''experimental-initial-corrupt-check'',''experimental-memory-mlock'',''experimental-snapshot-catchup-entries'',''experimental-stop-grpc-service-on-defrag'',''experimental-txn-mode-write-with-shared-buffer'',''experimental-warning-apply-duration'',''experimental-warning-unary-request-duration'',''experimental-watch-progress-notify-interval'',''feature-gates'',''grpc-keepalive-interval'',''grpc-keepalive-min-time'',''grpc-keepalive-timeout'',''heartbeat-interval'',''host-whitelist'',''initial-election-tick-advance'',''log-level'',''max-concurrent-streams'',''max-learners'',''max-request-bytes'',''max-snapshots'',''max-txn-ops'',''max-wals'',''memory-mlock'',''metrics'',''pre-vote'',''quota-backend-bytes'',''raft-read-timeout'',''raft-write-timeout'',''snapshot-catchup-entries'',''snapshot-count'',''socket-reuse-address'',''socket-reuse-port'',''tls-max-version'',''tls-min-version'',''unsafe-no-fsync'',''warning-apply-duration'',''warning-unary-request-duration'',''watch-progress-notify-interval'']||k
                    in [''name'',''data-dir'',''wal-dir'',''config-file'',''advertise-client-urls'',''initial-advertise-peer-urls'',''strict-reconfig-check'']||[''listen-'',''initial-cluster'',''discovery'',''force-new-cluster''].exists(p,k.startsWith(p))||k
                    in [''auth-token'',''self-signed-cert-validity'']||[''cert-file'',''key-file'',''ca-file'',''cert-auth'',''crl-file'',''allowed-cn'',''allowed-hostname'',''auto-tls'',''peer-skip-client-san-verification''].exists(p,k.endsWith(p))||k
                    in [''help'',''version'',''logger'',''log-format'',''log-outputs'',''enable-log-rotation'',''log-rotation-config-json'',''enable-pprof'',''v2-deprecation'',''enable-v2'',''experimental-enable-v2v3'']||k.startsWith(''proxy'')))])'
                  rule: self.all(k,k in ['auth-token-ttl','auto-compaction-mode','auto-compaction-retention','backend-batch-interval','backend-batch-limit','backend-bbolt-freelist-type','bcrypt-cost','bootstrap-defrag-threshold-megabytes','cipher-suites','compact-hash-check-time','compaction-batch-limit','compaction-sleep-interval','corrupt-check-time','cors','distributed-tracing-address','distributed-tracing-instance-id','distributed-tracing-sampling-rate','distributed-tracing-service-name','downgrade-check-time','election-timeout','enable-distributed-tracing','enable-grpc-gateway','experimental-bootstrap-defrag-threshold-megabytes','experimental-compact-hash-check-enabled','experimental-compact-hash-check-time','experimental-compaction-batch-limit','experimental-compaction-sleep-interval','experimental-corrupt-check-time','experimental-distributed-tracing-address','experimental-distributed-tracing-instance-id','experimental-distributed-tracing-sampling-rate','experimental-distributed-tracing-service-name','experimental-downgrade-check-time','experimental-enable-distributed-tracing','experimental-enable-lease-checkpoint','experimental-enable-lease-checkpoint-persist','experimental-initial-corrupt-check','experimental-memory-mlock','experimental-snapshot-catchup-entries','experimental-stop-grpc-service-on-defrag','experimental-txn-mode-write-with-shared-buffer','experimental-warning-apply-duration','experimental-warning-unary-request-duration','experimental-watch-progress-notify-interval','feature-gates','grpc-keepalive-interval','grpc-keepalive-min-time','grpc-keepalive-timeout','heartbeat-interval','host-whitelist','initial-election-tick-advance','log-level','max-concurrent-streams','max-learners','max-request-bytes','max-snapshots','max-txn-ops','max-wals','memory-mlock','metrics','pre-vote','quota-backend-bytes','raft-read-timeout','raft-write-timeout','snapshot-catchup-entries','snapshot-count','socket-reuse-address','socket-reuse-port','tls-max-version','tls-min-version','unsafe-no-fsync','warning-apply-duration','warning-unary-request-duration','watch-progress-notify-interval']||k
                    in ['name','data-dir','wal-dir','config-file','advertise-client-urls','initial-advertise-peer-urls','strict-reconfig-check']||['listen-','initial-cluster','discovery','force-new-cluster'].exists(p,k.startsWith(p))||k
                    in ['auth-token','self-signed-cert-validity']||['cert-file','key-file','ca-file','cert-auth','crl-file','allowed-cn','allowed-hostname','auto-tls','peer-skip-client-san-verification'].exists(p,k.endsWith(p))||k
                    in ['help','version','logger','log-format','log-outputs','enable-log-rotation','log-rotation-config-json','enable-pprof','v2-deprecation','enable-v2','experimental-enable-v2v3']||k.startsWith('proxy'))
                - messageExpression: '''spec.config must not set %s: names, URLs,
                    membership, discovery and directories belong to the operator;
                    remove the key''.format([self.filter(k,k in [''name'',''data-dir'',''wal-dir'',''config-file'',''advertise-client-urls'',''initial-advertise-peer-urls'',''strict-reconfig-check'']||[''listen-'',''initial-cluster'',''discovery'',''force-new-cluster''].exists(p,k.startsWith(p)))])'
                  rule: self.all(k,!(k in ['name','data-dir','wal-dir','config-file','advertise-client-urls','initial-advertise-peer-urls','strict-reconfig-check']||['listen-','initial-cluster','discovery','force-new-cluster'].exists(p,k.startsWith(p))))
                - messageExpression: '''spec.config must not set %s: certificates,
                    tokens and access control belong to spec.security; remove the
                    key''.format([self.filter(k,k in [''auth-token'',''self-signed-cert-validity'']||[''cert-file'',''key-file'',''ca-file'',''cert-auth'',''crl-file'',''allowed-cn'',''allowed-hostname'',''auto-tls'',''peer-skip-client-san-verification''].exists(p,k.endsWith(p)))])'
                  rule: self.all(k,!(k in ['auth-token','self-signed-cert-validity']||['cert-file','key-file','ca-file','cert-auth','crl-file','allowed-cn','allowed-hostname','auto-tls','peer-skip-client-san-verification'].exists(p,k.endsWith(p))))
                - messageExpression: '''spec.config must not set %s: logging outputs,
                    profiling, help and the v2 API or proxy do not apply to a member
                    in a pod; remove the key''.format([self.filter(k,k in [''help'',''version'',''logger'',''log-format'',''log-outputs'',''enable-log-rotation'',''log-rotation-config-json'',''enable-pprof'',''v2-deprecation'',''enable-v2'',''experimental-enable-v2v3'']||k.startsWith(''proxy''))])'
                  rule: self.all(k,!(k in ['help','version','logger','log-format','log-outputs','enable-log-rotation','log-rotation-config-json','enable-pprof','v2-deprecation','enable-v2','experimental-enable-v2v3']||k.startsWith('proxy')))
                - messageExpression: '''spec.config values must not be empty or hold
                    control characters such as newlines: %s''.format([self.filter(k,size(self[k])==0||self[k].matches(''[\\x00-\\x1f\\x7f]''))])'
                  rule: self.all(k,size(self[k])>0&&!self[k].matches('[\\x00-\\x1f\\x7f]'))
                - message: spec.config[auto-compaction-mode] must be one of periodic,
                    revision
                  messageExpression: '''spec.config[auto-compaction-mode] is %s, must
                    be one of periodic, revision''.format([self[''auto-compaction-mode'']])'
                  rule: '!(''auto-compaction-mode'' in self)||self[''auto-compaction-mode'']
                    in [''periodic'',''revision'']'
                - message: spec.config[log-level] must be one of debug, info, warn,
                    error, panic, fatal
                  messageExpression: '''spec.config[log-level] is %s, must be one
                    of debug, info, warn, error, panic, fatal''.format([self[''log-level'']])'
                  rule: '!(''log-level'' in self)||self[''log-level''] in [''debug'',''info'',''warn'',''error'',''panic'',''fatal'']'
                - message: spec.config[metrics] must be one of basic, extensive
                  messageExpression: '''spec.config[metrics] is %s, must be one of
                    basic, extensive''.format([self[''metrics'']])'
                  rule: '!(''metrics'' in self)||self[''metrics''] in [''basic'',''extensive'']'
                - message: spec.config[backend-bbolt-freelist-type] must be one of
                    array, map
                  messageExpression: '''spec.config[backend-bbolt-freelist-type] is
                    %s, must be one of array, map''.format([self[''backend-bbolt-freelist-type'']])'
                  rule: '!(''backend-bbolt-freelist-type'' in self)||self[''backend-bbolt-freelist-type'']
                    in [''array'',''map'']'
                - message: 'spec.config: TLS1.2 or TLS1.3, in this spelling'
                  messageExpression: '''spec.config: %s must be TLS1.2 or TLS1.3,
                    in this spelling''.format([[''tls-min-version'',''tls-max-version''].filter(k,k
                    in self&&!(self[k] in [''TLS1.2'',''TLS1.3''])).map(k,k+''=''+self[k])])'
                  rule: '[''tls-min-version'',''tls-max-version''].all(k,!(k in self)||self[k]
                    in [''TLS1.2'',''TLS1.3''])'
                - message: spec.config[auto-compaction-retention] must be a duration
                    such as 30m or a number of hours, and with auto-compaction-mode
                    revision a number of revisions
                  messageExpression: '''spec.config[auto-compaction-retention] is
                    %s, must be a duration such as 30m or a number of hours, and with
                    auto-compaction-mode revision a number of revisions''.format([self[''auto-compaction-retention'']])'
                  rule: '!(''auto-compaction-retention'' in self)||self[''auto-compaction-retention''].matches(''^[0-9]{1,12}$'')||(self[''auto-compaction-retention''].matches(''^([0-9]{1,9}([.][0-9]{1,9})?(ms|s|m|h)){1,4}$'')&&!(''auto-compaction-mode''
                    in self&&self[''auto-compaction-mode'']==''revision''))'
                - message: spec.config[quota-backend-bytes] must be a whole number
                    of bytes, e.g. 8589934592
                  messageExpression: '''spec.config[quota-backend-bytes] is %s, must
                    be a whole number of bytes of at most 15 digits, without a leading
                    zero, e.g. 8589934592''.format([self[''quota-backend-bytes'']])'
                  rule: '!(''quota-backend-bytes'' in self)||self[''quota-backend-bytes''].matches(''^(0|[1-9][0-9]{0,14})$'')'
                - message: spec.config[feature-gates] must be Gate=true or Gate=false,
                    separated by commas
                  messageExpression: '''spec.config[feature-gates] is %s, must be
                    Gate=true or Gate=false, separated by commas; etcd knows AllAlpha,
                    AllBeta, CompactHashCheck, FastLeaseKeepAlive, InitialCorruptCheck,
                    LeaseCheckpoint, LeaseCheckpointPersist, PriorityRequest, SetMemberLocalAddr,
                    StopGRPCServiceOnDefrag, TxnModeWriteWithSharedBuffer''.format([self[''feature-gates'']])'
                  rule: '!(''feature-gates'' in self)||self[''feature-gates''].matches(''^(AllAlpha|AllBeta|CompactHashCheck|FastLeaseKeepAlive|InitialCorruptCheck|LeaseCheckpoint|LeaseCheckpointPersist|PriorityRequest|SetMemberLocalAddr|StopGRPCServiceOnDefrag|TxnModeWriteWithSharedBuffer)=(true|false)(,(AllAlpha|AllBeta|CompactHashCheck|FastLeaseKeepAlive|InitialCorruptCheck|LeaseCheckpoint|LeaseCheckpointPersist|PriorityRequest|SetMemberLocalAddr|StopGRPCServiceOnDefrag|TxnModeWriteWithSharedBuffer)=(true|false))*$'')'
                - messageExpression: '''spec.config[election-timeout] is %s and heartbeat-interval
                    %s milliseconds: the timeout must be at least 5 times the interval
                    and at most 50000''.format([int(''election-timeout'' in self ?
                    self[''election-timeout'']:''1000''),int(''heartbeat-interval''
                    in self ? self[''heartbeat-interval'']:''100'')])'
                  rule: '[''heartbeat-interval'',''election-timeout''].exists(k,k
                    in self&&!self[k].matches(''^[0-9]{1,9}$''))||(5*int(''heartbeat-interval''
                    in self ? self[''heartbeat-interval'']:''100'')<=int(''election-timeout''
                    in self ? self[''election-timeout'']:''1000'')&&int(''election-timeout''
                    in self ? self[''election-timeout'']:''1000'')<=50000)'
                - message: 'spec.config must not set the same feature in feature-gates
                    and in an experimental- flag: etcd would not start; keep feature-gates'
                  rule: '!(''feature-gates'' in self)||[[''experimental-compact-hash-check-enabled'',''CompactHashCheck''],[''experimental-initial-corrupt-check'',''InitialCorruptCheck''],[''experimental-enable-lease-checkpoint'',''LeaseCheckpoint''],[''experimental-enable-lease-checkpoint-persist'',''LeaseCheckpointPersist''],[''experimental-stop-grpc-service-on-defrag'',''StopGRPCServiceOnDefrag''],[''experimental-txn-mode-write-with-shared-buffer'',''TxnModeWriteWithSharedBuffer'']].all(p,!(p[0]
                    in self)||!self[''feature-gates''].contains(p[1]))'
                - message: 'spec.config: LeaseCheckpointPersist needs LeaseCheckpoint,
                    without which etcd would not start: set feature-gates to LeaseCheckpoint=true,LeaseCheckpointPersist=true,
                    or both experimental-enable-lease-checkpoint flags to true'
                  rule: (!('feature-gates' in self)||!self['feature-gates'].contains('LeaseCheckpointPersist=true'))&&(!('experimental-enable-lease-checkpoint-persist'
                    in self)||self['experimental-enable-lease-checkpoint-persist']!='true')||'feature-gates'
                    in self&&self['feature-gates'].matches('(LeaseCheckpoint|AllAlpha)=true')||'experimental-enable-lease-checkpoint'
                    in self&&self['experimental-enable-lease-checkpoint']=='true'
                - message: 'spec.config[tls-min-version] TLS1.3 conflicts with tls-max-version
                    TLS1.2 and with cipher-suites, which apply to TLS 1.2: etcd would
                    not start'
                  rule: '!(''tls-min-version'' in self)||self[''tls-min-version'']!=''TLS1.3''||!(''cipher-suites''
                    in self)&&!(''tls-max-version'' in self&&self[''tls-max-version'']==''TLS1.2'')'
                - message: spec.config[cipher-suites] must be names of cipher suites
                    of Go, separated by commas without spaces, e.g. TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256
                  rule: '!(''cipher-suites'' in self)||self[''cipher-suites''].matches(''^TLS_(AES_128_GCM_SHA256|AES_256_GCM_SHA384|CHACHA20_POLY1305_SHA256|(RSA|ECDHE_RSA|ECDHE_ECDSA)_WITH_(RC4_128_SHA|3DES_EDE_CBC_SHA|AES_(128|256)_CBC_SHA|AES_128_(CBC|GCM)_SHA256|AES_256_GCM_SHA384)|ECDHE_(RSA|ECDSA)_WITH_CHACHA20_POLY1305(_SHA256)?)(,TLS_(AES_128_GCM_SHA256|AES_256_GCM_SHA384|CHACHA20_POLY1305_SHA256|(RSA|ECDHE_RSA|ECDHE_ECDSA)_WITH_(RC4_128_SHA|3DES_EDE_CBC_SHA|AES_(128|256)_CBC_SHA|AES_128_(CBC|GCM)_SHA256|AES_256_GCM_SHA384)|ECDHE_(RSA|ECDSA)_WITH_CHACHA20_POLY1305(_SHA256)?))*$'')'
                - message: 'spec.config: the sampling rate of tracing is how many
                    of a million requests are traced, at most 1000000'
                  rule: '[''distributed-tracing-sampling-rate'',''experimental-distributed-tracing-sampling-rate''].all(k,!(k
                    in self)||self[k].matches(''^0*([0-9]{1,6}|1000000)$''))'
                - message: spec.config[cors] must be * or URLs with a port and without
                    a path, separated by commas, e.g. https://app.example.com:443
                  rule: '!(''cors'' in self)||self[''cors''].matches(''^([*]|https?://[^,/
                    ]+:[0-9]{1,5}(,https?://[^,/ ]+:[0-9]{1,5})*)$'')'
                - message: 'spec.config: a whole number of at most 9 digits, without
                    a leading zero, e.g. 10000'
                  messageExpression: '''spec.config: %s must be a whole number of
                    at most 9 digits, without a leading zero, e.g. 10000''.format([[''auth-token-ttl'',''backend-batch-limit'',''bcrypt-cost'',''bootstrap-defrag-threshold-megabytes'',''compaction-batch-limit'',''distributed-tracing-sampling-rate'',''election-timeout'',''experimental-bootstrap-defrag-threshold-megabytes'',''experimental-compaction-batch-limit'',''experimental-distributed-tracing-sampling-rate'',''experimental-snapshot-catchup-entries'',''heartbeat-interval'',''max-concurrent-streams'',''max-learners'',''max-request-bytes'',''max-snapshots'',''max-txn-ops'',''max-wals'',''snapshot-catchup-entries'',''snapshot-count''].filter(k,k
                    in self&&!(self[k].matches(''^(0|[1-9][0-9]{0,8})$''))).map(k,k+''=''+self[k])])'
                  rule: '[''auth-token-ttl'',''backend-batch-limit'',''bcrypt-cost'',''bootstrap-defrag-threshold-megabytes'',''compaction-batch-limit'',''distributed-tracing-sampling-rate'',''election-timeout'',''experimental-bootstrap-defrag-threshold-megabytes'',''experimental-compaction-batch-limit'',''experimental-distributed-tracing-sampling-rate'',''experimental-snapshot-catchup-entries'',''heartbeat-interval'',''max-concurrent-streams'',''max-learners'',''max-request-bytes'',''max-snapshots'',''max-txn-ops'',''max-wals'',''snapshot-catchup-entries'',''snapshot-count''].all(k,!(k
                    in self)||self[k].matches(''^(0|[1-9][0-9]{0,8})$''))'
                - message: 'spec.config: a duration with a unit (ms, s, m, h), e.g.
                    500ms or 1h30m'
                  messageExpression: '''spec.config: %s must be a duration with a
                    unit (ms, s, m, h), e.g. 500ms or 1h30m''.format([[''backend-batch-interval'',''compact-hash-check-time'',''compaction-sleep-interval'',''corrupt-check-time'',''downgrade-check-time'',''experimental-compact-hash-check-time'',''experimental-compaction-sleep-interval'',''experimental-corrupt-check-time'',''experimental-downgrade-check-time'',''experimental-warning-apply-duration'',''experimental-warning-unary-request-duration'',''experimental-watch-progress-notify-interval'',''grpc-keepalive-interval'',''grpc-keepalive-min-time'',''grpc-keepalive-timeout'',''raft-read-timeout'',''raft-write-timeout'',''warning-apply-duration'',''warning-unary-request-duration'',''watch-progress-notify-interval''].filter(k,k
                    in self&&!(self[k].matches(''^(0|([0-9]{1,9}([.][0-9]{1,9})?(ns|us|ms|s|m|h)){1,4})$''))).map(k,k+''=''+self[k])])'
                  rule: '[''backend-batch-interval'',''compact-hash-check-time'',''compaction-sleep-interval'',''corrupt-check-time'',''downgrade-check-time'',''experimental-compact-hash-check-time'',''experimental-compaction-sleep-interval'',''experimental-corrupt-check-time'',''experimental-downgrade-check-time'',''experimental-warning-apply-duration'',''experimental-warning-unary-request-duration'',''experimental-watch-progress-notify-interval'',''grpc-keepalive-interval'',''grpc-keepalive-min-time'',''grpc-keepalive-timeout'',''raft-read-timeout'',''raft-write-timeout'',''warning-apply-duration'',''warning-unary-request-duration'',''watch-progress-notify-interval''].all(k,!(k
                    in self)||self[k].matches(''^(0|([0-9]{1,9}([.][0-9]{1,9})?(ns|us|ms|s|m|h)){1,4})$''))'
                - message: 'spec.config: true or false, in lower case'
                  messageExpression: '''spec.config: %s must be true or false, in
                    lower case''.format([[''enable-distributed-tracing'',''enable-grpc-gateway'',''experimental-compact-hash-check-enabled'',''experimental-enable-distributed-tracing'',''experimental-enable-lease-checkpoint'',''experimental-enable-lease-checkpoint-persist'',''experimental-initial-corrupt-check'',''experimental-memory-mlock'',''experimental-stop-grpc-service-on-defrag'',''experimental-txn-mode-write-with-shared-buffer'',''initial-election-tick-advance'',''memory-mlock'',''pre-vote'',''socket-reuse-address'',''socket-reuse-port'',''unsafe-no-fsync''].filter(k,k
                    in self&&!(self[k] in [''true'',''false''])).map(k,k+''=''+self[k])])'
                  rule: '[''enable-distributed-tracing'',''enable-grpc-gateway'',''experimental-compact-hash-check-enabled'',''experimental-enable-distributed-tracing'',''experimental-enable-lease-checkpoint'',''experimental-enable-lease-checkpoint-persist'',''experimental-initial-corrupt-check'',''experimental-memory-mlock'',''experimental-stop-grpc-service-on-defrag'',''experimental-txn-mode-write-with-shared-buffer'',''initial-election-tick-advance'',''memory-mlock'',''pre-vote'',''socket-reuse-address'',''socket-reuse-port'',''unsafe-no-fsync''].all(k,!(k
                    in self)||self[k] in [''true'',''false''])'
                - message: 'spec.config: at least 1, since etcd cannot work with 0'
                  messageExpression: '''spec.config: %s must be at least 1, since
                    etcd cannot work with 0''.format([[''heartbeat-interval'',''max-concurrent-streams'',''max-learners'',''max-request-bytes'',''max-txn-ops''].filter(k,k
                    in self&&!(!self[k].matches(''^0+$''))).map(k,k+''=''+self[k])])'
                  rule: '[''heartbeat-interval'',''max-concurrent-streams'',''max-learners'',''max-request-bytes'',''max-txn-ops''].all(k,!(k
                    in self)||!self[k].matches(''^0+$''))'
                - message: 'spec.config must not set a flag both with and without
                    experimental- before its name: etcd would not start; keep the
                    one without'
                  rule: '[''bootstrap-defrag-threshold-megabytes'',''compact-hash-check-time'',''compaction-batch-limit'',''compaction-sleep-interval'',''corrupt-check-time'',''distributed-tracing-address'',''distributed-tracing-instance-id'',''distributed-tracing-sampling-rate'',''distributed-tracing-service-name'',''downgrade-check-time'',''enable-distributed-tracing'',''memory-mlock'',''snapshot-catchup-entries'',''warning-apply-duration'',''warning-unary-request-duration'',''watch-progress-notify-interval''].all(k,!(k
                    in self)||!(''experimental-''+k in self))'
              deletionProtection:
                default: Disabled
                description: |-
                  DeletionProtection, if Enabled, blocks the deletion of the EtcdCluster and its namespace. It requires the admission policies
                  of the Helm chart (admissionPolicies.install).
                enum:
                - Disabled
                - Enabled
                type: string
              healing:
                default: {}
                description: Healing configures the automatic replacement of lost
                  members and recovery from quorum loss.
                properties:
                  dataCheckInterval:
                    default: 24h
                    description: |-
                      DataCheckInterval is how often the members' data is checked for consistency, in whole hours, such as 24h. 0s disables the
                      check. etcd checks at every compaction. The operator checks without compactions, and after each restart in a large cluster.
                    maxLength: 16
                    type: string
                    x-kubernetes-validations:
                    - message: dataCheckInterval must be whole hours up to 9999h,
                        e.g. 24h, or 0s for never
                      rule: self.matches('^(0s|[1-9][0-9]{0,3}h(0m0s)?)$')
                  limits:
                    default: {}
                    description: Limits are the thresholds for warnings about slow
                      disks and clock skew.
                    properties:
                      clockDifferenceSeconds:
                        default: 5
                        description: ClockDifferenceSeconds is the limit for clock
                          skew between the members and the operator.
                        format: int32
                        maximum: 86400
                        minimum: 1
                        type: integer
                      diskLatencyMilliseconds:
                        default: 500
                        description: |-
                          DiskLatencyMilliseconds is the limit for the p99 latency of a member's disk writes. A write that takes as long as etcd's
                          election timeout, 1000 by default, can cause a leader election. The value is rounded up to etcd's histogram buckets: 1, 2, 4
                          and so on.
                        format: int32
                        maximum: 8000
                        minimum: 1
                        type: integer
                    type: object
                  memberUnhealthyAfter:
                    default: 10m
                    description: |-
                      MemberUnhealthyAfter is how long a member's node may be deleted or not ready, or its disk stalled, before it is replaced, from 30s to 168h,
                      such as 1h30m. A member is replaced only while the other members have a quorum.
                    maxLength: 32
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - messageExpression: '''spec.healing.memberUnhealthyAfter is %s,
                        must be a duration of hours, minutes and seconds from 30s
                        to 168h, e.g. 10m or 1h30m''.format([self])'
                      rule: self.matches('^[0-9]')&&self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$')&&duration(self)>=duration('30s')&&duration(self)<=duration('168h')
                  quorumLoss:
                    default: Manual
                    description: |-
                      QuorumLoss is how the operator responds to quorum loss: Manual (it only reports), FromSurvivor (it recovers from a surviving
                      member) or FromBackup (the same, and it restores a verified backup if no member has usable data). Automatic recovery can lose
                      writes.
                    enum:
                    - Manual
                    - FromSurvivor
                    - FromBackup
                    type: string
                  quorumLossAfter:
                    description: |-
                      QuorumLossAfter is how long a quorum loss must last before the operator also gives up on members that may still recover, in
                      hours and minutes from 5m, such as 1h30m. Set it only if a node that is unreachable for that long is certainly off, because
                      its members could otherwise still serve clients. If unset, the operator acts only when a majority is permanently lost.
                    maxLength: 16
                    type: string
                    x-kubernetes-validations:
                    - message: quorumLossAfter must be hours and minutes from 5m to
                        999h, e.g. 1h30m
                      rule: self.matches('^([1-9][0-9]{0,2}h([1-5]?[0-9]m)?|([5-9]|[1-9][0-9]{1,3})m)(0s)?$')
                  slowMembers:
                    description: 'SlowMembers is the response to a slow disk: Report,
                      Avoid (default; move the leadership and the clients away) or
                      Replace (also replace the member).'
                    enum:
                    - Report
                    - Avoid
                    - Replace
                    type: string
                type: object
              image:
                description: |-
                  Image is a full image name with a tag or digest, such as registry.k8s.io/etcd:3.6.18-0. It overrides repository. It must
                  contain the same minor version as version, or the members do not start.
                maxLength: 512
                type: string
                x-kubernetes-validations:
                - message: spec.image must be an image with its tag, its digest or
                    both, e.g. registry.k8s.io/etcd:3.6.18-0
                  rule: self.matches('^[a-z0-9]([a-zA-Z0-9.-]*[a-zA-Z0-9])?(:[0-9]{1,5})?(/[a-z0-9]+([._-]+[a-z0-9]+)*)*(:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}(@sha256:[0-9a-f]{64})?|@sha256:[0-9a-f]{64})$')
              maintenance:
                description: Maintenance configures the maintenance window, node drains,
                  compaction and defragmentation.
                properties:
                  compaction:
                    description: Compaction discards the key history.
                    properties:
                      mode:
                        description: Mode is Periodic or Disabled. Defaults to Periodic
                          for new clusters.
                        enum:
                        - Periodic
                        - Disabled
                        type: string
                      retention:
                        default: 1h
                        description: Retention is the minimum time for which history
                          is kept, from 10m, unless the database is filling up.
                        maxLength: 16
                        type: string
                        x-kubernetes-validations:
                        - message: retention must be hours and minutes from 10m to
                            9999h, e.g. 90m or 24h
                          rule: self.matches('^([1-9][0-9]{0,3}h([0-9]{1,2}m)?(0s)?|[1-9][0-9]{1,4}m(0s)?)$')
                    type: object
                  defragmentation:
                    description: Defragmentation automatically returns free database
                      pages to the file system. If unset, it runs on request only.
                    properties:
                      freePercent:
                        default: 50
                        description: FreePercent is the share of free pages that triggers
                          a defragmentation.
                        format: int32
                        maximum: 90
                        minimum: 10
                        type: integer
                      window:
                        description: Window limits when a defragmentation may start.
                          Defaults to spec.maintenance.window, and has the same fields.
                        properties:
                          duration:
                            default: 1h
                            maxLength: 16
                            type: string
                            x-kubernetes-validations:
                            - message: the duration of a window must be hours and
                                minutes from 10m to 9999h, e.g. 90m or 3h
                              rule: self.matches('^([1-9][0-9]{0,3}h([0-9]{1,2}m)?(0s)?|[1-9][0-9]{1,4}m(0s)?)$')
                          schedule:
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
                            - message: 'the schedule would never be due, because its
                                months do not have its day: every month has the days
                                1 to 28'
                              rule: '!self.matches(''(?i)^ *[^ ]+ +[^ ]+ +(3[01]([,-]3[01])*
                                +(0?2|feb)|31 +(0?[2469]|11|feb|apr|jun|sep|nov)(,(0?[2469]|11|feb|apr|jun|sep|nov))*)
                                +[*?] *$'')'
                          timeZone:
                            maxLength: 64
                            type: string
                            x-kubernetes-validations:
                            - message: a time zone is a name of the IANA database,
                                in its spelling, such as Europe/Berlin, or UTC
                              rule: self.matches('^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+){0,2}$')&&self!='Local'&&timestamp('2000-01-01T00:00:00Z').getHours(self)>=0
                        required:
                        - schedule
                        type: object
                    type: object
                  onNodeDrain:
                    description: |-
                      OnNodeDrain is Evict (the default), or Replace: a new member joins on another node before the drain can finish. Use Replace
                      with local volumes.
                    enum:
                    - Evict
                    - Replace
                    type: string
                  window:
                    description: Window limits when voluntary changes restart or replace
                      members. Repairs, scaling and restores never wait.
                    properties:
                      duration:
                        default: 1h
                        description: Duration of the window, from 10m.
                        maxLength: 16
                        type: string
                        x-kubernetes-validations:
                        - message: the duration of a window must be hours and minutes
                            from 10m to 9999h, e.g. 90m or 3h
                          rule: self.matches('^([1-9][0-9]{0,3}h([0-9]{1,2}m)?(0s)?|[1-9][0-9]{1,4}m(0s)?)$')
                      schedule:
                        description: Schedule is a cron expression for the start of
                          the window.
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
                        - message: 'the schedule would never be due, because its months
                            do not have its day: every month has the days 1 to 28'
                          rule: '!self.matches(''(?i)^ *[^ ]+ +[^ ]+ +(3[01]([,-]3[01])*
                            +(0?2|feb)|31 +(0?[2469]|11|feb|apr|jun|sep|nov)(,(0?[2469]|11|feb|apr|jun|sep|nov))*)
                            +[*?] *$'')'
                      timeZone:
                        description: TimeZone of the schedule. Defaults to UTC.
                        maxLength: 64
                        type: string
                        x-kubernetes-validations:
                        - message: a time zone is a name of the IANA database, in
                            its spelling, such as Europe/Berlin, or UTC
                          rule: self.matches('^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+){0,2}$')&&self!='Local'&&timestamp('2000-01-01T00:00:00Z').getHours(self)>=0
                    required:
                    - schedule
                    type: object
                type: object
              migration:
                description: |-
                  Migration joins a running etcd and replaces its members, instead of bootstrapping a cluster. It can be set only at creation,
                  and removed once the condition Migrated is True.
                properties:
                  source:
                    description: Source is the etcd to join. With authentication,
                      the operator needs the role root. It has the fields of spec.bootstrap.source.
                    properties:
                      credentialsSecret:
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
                      endpoints:
                        items:
                          maxLength: 256
                          type: string
                          x-kubernetes-validations:
                          - message: an endpoint must be the client URL of an etcd
                              member, without a path or trailing slash, such as https://10.0.0.1:2379
                            rule: isURL(self)&&self.matches('^https?://([A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?|[[][0-9A-Fa-f:.]+[]])(:[0-9]{1,5})?$')
                        maxItems: 9
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: set
                      tlsSecret:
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
                    required:
                    - endpoints
                    type: object
                    x-kubernetes-validations:
                    - message: endpoints must use https:// if tlsSecret is set, and
                        http:// otherwise
                      rule: has(self.tlsSecret) ? self.endpoints.all(e,e.startsWith('https://')):self.endpoints.all(e,e.startsWith('http://'))
                  stage:
                    default: Join
                    description: |-
                      Stage is Join, Confirm or Abort. Join adds members while the source keeps its majority. Confirm removes the source's members
                      and cannot be undone. Abort removes the added members.
                    enum:
                    - Join
                    - Confirm
                    - Abort
                    type: string
                  statefulSet:
                    description: |-
                      StatefulSet is the source's StatefulSet in this namespace. After Confirm, the operator scales it to 0, one pod at a time, and
                      keeps its PVCs. If unset, the source's members are removed from etcd and you stop their processes.
                    maxLength: 63
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                required:
                - source
                type: object
                x-kubernetes-validations:
                - fieldPath: .stage
                  message: 'spec.migration.stage cannot be changed after Confirm:
                    the source''s members may have been removed'
                  rule: oldSelf.stage!='Confirm'||self.stage=='Confirm'
              notifications:
                description: Notifications configures a webhook that receives incidents.
                properties:
                  caSecret:
                    description: CASecret contains the CA of the webhook's certificate
                      in ca.crt.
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
                    description: MinSeverity is warning, to send all incidents, or
                      critical.
                    enum:
                    - warning
                    - critical
                    type: string
                  urlSecret:
                    description: URLSecret contains the webhook's URL. It is read
                      for each notification.
                    properties:
                      key:
                        default: url
                        description: Key of the URL in the Secret.
                        maxLength: 253
                        minLength: 1
                        pattern: ^[-._a-zA-Z0-9]+$
                        type: string
                      name:
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'urlSecret.name must be the name of a Secret: lower-case
                            letters, digits, - and ., e.g. chat'
                          rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                    required:
                    - name
                    type: object
                required:
                - urlSecret
                type: object
              paused:
                description: Paused stops all changes to this cluster. The operator
                  still updates the status.
                type: boolean
              podDisruptionBudget:
                description: PodDisruptionBudget configures the PDB that protects
                  the quorum during node drains.
                properties:
                  mode:
                    description: |-
                      Mode is Enabled (the default) or Disabled. Disable the PDB only if your platform forbids it: node drains can then evict a
                      majority of the members.
                    enum:
                    - Enabled
                    - Disabled
                    type: string
                type: object
              podTemplate:
                default: {}
                description: PodTemplate customizes the member pods.
                properties:
                  metadata:
                    default: {}
                    description: Metadata is added to every pod.
                    properties:
                      annotations:
                        additionalProperties:
                          maxLength: 4096
                          type: string
                        description: Annotations are added to every pod. The prefix
                          etcd.etcd.io/ is reserved.
                        maxProperties: 32
                        type: object
                        x-kubernetes-validations:
                        - messageExpression: '''annotations keys must be annotation
                            names ([prefix/]name with a name of at most 63 letters,
                            digits, -, _ and .), not %s''.format([self.filter(k,!(k.matches(''^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'')&&k.indexOf(''/'')<=253))])'
                          rule: self.all(k,k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&k.indexOf('/')<=253)
                        - messageExpression: '''annotations must not set %s: names
                            under etcd.etcd.io/ belong to the operator''.format([self.filter(k,k.startsWith(''etcd.etcd.io/''))])'
                          rule: self.all(k,!(k.startsWith('etcd.etcd.io/')))
                      labels:
                        additionalProperties:
                          maxLength: 63
                          type: string
                          x-kubernetes-validations:
                          - message: a label value must be up to 63 letters, digits,
                              -, _ and ., with a letter or digit first and last
                            rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                        description: Labels are added to every pod. The prefix etcd.etcd.io/
                          is reserved, as are app.kubernetes.io/name, instance and
                          managed-by.
                        maxProperties: 32
                        type: object
                        x-kubernetes-validations:
                        - messageExpression: '''labels keys must be label names ([prefix/]name
                            with a name of at most 63 letters, digits, -, _ and .),
                            not %s''.format([self.filter(k,!(k.matches(''^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'')&&k.indexOf(''/'')<=253))])'
                          rule: self.all(k,k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&k.indexOf('/')<=253)
                        - messageExpression: '''labels must not set %s: these labels
                            belong to the operator''.format([self.filter(k,k.startsWith(''etcd.etcd.io/'')||k
                            in [''app.kubernetes.io/name'',''app.kubernetes.io/instance'',''app.kubernetes.io/managed-by''])])'
                          rule: self.all(k,!(k.startsWith('etcd.etcd.io/')||k in ['app.kubernetes.io/name','app.kubernetes.io/instance','app.kubernetes.io/managed-by']))
                    type: object
                  spec:
                    default: {}
                    description: Spec is merged into every pod.
                    properties:
                      affinity:
                        description: Affinity of the pods. By default, a preferred
                          pod anti-affinity spreads the members over nodes and zones.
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
                                      maximum: 2147483647
                                      minimum: -2147483648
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
                                      maximum: 2147483647
                                      minimum: -2147483648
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
                                      maximum: 2147483647
                                      minimum: -2147483648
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
                          message: nodeAffinity must have at most 16 required and
                            16 preferred terms
                          rule: '!has(self.nodeAffinity)||((!has(self.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution)||size(self.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms)<=16)&&(!has(self.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution)||size(self.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution)<=16))'
                        - fieldPath: .nodeAffinity
                          messageExpression: '''nodeAffinity weights must be from
                            1 to 100, not all of %s''.format([self.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution.map(t,t.weight)])'
                          rule: '!has(self.nodeAffinity)||!has(self.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution)||self.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution.all(t,t.weight>=1&&t.weight<=100)'
                        - fieldPath: .podAffinity
                          message: podAffinity must have at most 16 required and 16
                            preferred terms
                          rule: '!has(self.podAffinity)||((!has(self.podAffinity.requiredDuringSchedulingIgnoredDuringExecution)||size(self.podAffinity.requiredDuringSchedulingIgnoredDuringExecution)<=16)&&(!has(self.podAffinity.preferredDuringSchedulingIgnoredDuringExecution)||size(self.podAffinity.preferredDuringSchedulingIgnoredDuringExecution)<=16))'
                        - fieldPath: .podAffinity
                          messageExpression: '''podAffinity weights must be from 1
                            to 100, not all of %s''.format([self.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.map(t,t.weight)])'
                          rule: '!has(self.podAffinity)||!has(self.podAffinity.preferredDuringSchedulingIgnoredDuringExecution)||self.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.all(t,t.weight>=1&&t.weight<=100)'
                        - fieldPath: .podAffinity
                          message: podAffinity terms must have a topologyKey of 1
                            to 317 characters, e.g. kubernetes.io/hostname
                          rule: '!has(self.podAffinity)||((!has(self.podAffinity.requiredDuringSchedulingIgnoredDuringExecution)||self.podAffinity.requiredDuringSchedulingIgnoredDuringExecution.all(t,size(t.topologyKey)>=1&&size(t.topologyKey)<=317))&&(!has(self.podAffinity.preferredDuringSchedulingIgnoredDuringExecution)||self.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.all(t,size(t.podAffinityTerm.topologyKey)>=1&&size(t.podAffinityTerm.topologyKey)<=317)))'
                        - fieldPath: .podAntiAffinity
                          message: podAntiAffinity must have at most 16 required and
                            16 preferred terms
                          rule: '!has(self.podAntiAffinity)||((!has(self.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution)||size(self.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution)<=16)&&(!has(self.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution)||size(self.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution)<=16))'
                        - fieldPath: .podAntiAffinity
                          messageExpression: '''podAntiAffinity weights must be from
                            1 to 100, not all of %s''.format([self.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.map(t,t.weight)])'
                          rule: '!has(self.podAntiAffinity)||!has(self.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution)||self.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.all(t,t.weight>=1&&t.weight<=100)'
                        - fieldPath: .podAntiAffinity
                          message: podAntiAffinity terms must have a topologyKey of
                            1 to 317 characters, e.g. kubernetes.io/hostname
                          rule: '!has(self.podAntiAffinity)||((!has(self.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution)||self.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.all(t,size(t.topologyKey)>=1&&size(t.topologyKey)<=317))&&(!has(self.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution)||self.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.all(t,size(t.podAffinityTerm.topologyKey)>=1&&size(t.podAffinityTerm.topologyKey)<=317)))'
                      env:
                        description: 'Env is added to the etcd container. Names that
                          start with ETCD_ are not allowed: use spec.config.'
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
                        - messageExpression: '''env must not set %s: etcd would read
                            it as a setting; use spec.config''.format([self.filter(e,e.name.startsWith(''ETCD_'')).map(e,e.name)])'
                          rule: self.all(e,!e.name.startsWith('ETCD_'))
                        - message: 'env must not set INITIAL_CLUSTER and INITIAL_CLUSTER_STATE:
                            the operator sets them'
                          rule: self.all(e,!(e.name in ['INITIAL_CLUSTER','INITIAL_CLUSTER_STATE']))
                        - messageExpression: '''env names must have 1 to 253 characters,
                            not %s''.format([self.filter(e,!(size(e.name)>=1&&size(e.name)<=253)).map(e,e.name)])'
                          rule: self.all(e,size(e.name)>=1&&size(e.name)<=253)
                        - messageExpression: '''env values must have at most 4096
                            characters: %s''.format([self.filter(e,has(e.value)&&size(e.value)>4096).map(e,e.name)])'
                          rule: self.all(e,!has(e.value)||size(e.value)<=4096)
                        - messageExpression: '''env valueFrom must have exactly one
                            of fieldRef, resourceFieldRef, configMapKeyRef, secretKeyRef,
                            and cannot be combined with value: %s''.format([self.filter(e,has(e.valueFrom)&&!((!has(e.value)||e.value=='''')&&[has(e.valueFrom.fieldRef),has(e.valueFrom.resourceFieldRef),has(e.valueFrom.configMapKeyRef),has(e.valueFrom.secretKeyRef),has(e.valueFrom.fileKeyRef)].filter(x,x).size()==1)).map(e,e.name)])'
                          rule: self.all(e,!has(e.valueFrom)||((!has(e.value)||e.value=='')&&[has(e.valueFrom.fieldRef),has(e.valueFrom.resourceFieldRef),has(e.valueFrom.configMapKeyRef),has(e.valueFrom.secretKeyRef),has(e.valueFrom.fileKeyRef)].filter(x,x).size()==1))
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
                        - message: imagePullSecrets must each have a name of 1 to
                            253 characters
                          rule: self.all(s,has(s.name)&&size(s.name)>=1&&size(s.name)<=253)
                      initContainers:
                        description: InitContainers run to completion, in order, before
                          the sidecars and etcd start.
                        items:
                          properties:
                            args:
                              items:
                                maxLength: 8192
                                type: string
                              maxItems: 32
                              type: array
                              x-kubernetes-list-type: atomic
                            command:
                              items:
                                maxLength: 8192
                                type: string
                              maxItems: 32
                              type: array
                              x-kubernetes-list-type: atomic
                            env:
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
                              maxItems: 32
                              type: array
                              x-kubernetes-list-map-keys:
                              - name
                              x-kubernetes-list-type: map
                            image:
                              maxLength: 512
                              pattern: ^[^ ]+$
                              type: string
                            imagePullPolicy:
                              enum:
                              - Always
                              - IfNotPresent
                              - Never
                              type: string
                            name:
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              type: string
                              x-kubernetes-validations:
                              - message: 'an init container or sidecar must not be
                                  named etcd: that is the member''s own container'
                                rule: self!='etcd'
                            resources:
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
                            volumeMounts:
                              items:
                                properties:
                                  mountPath:
                                    maxLength: 512
                                    pattern: ^/[^:]*$
                                    type: string
                                  name:
                                    maxLength: 63
                                    type: string
                                  readOnly:
                                    type: boolean
                                  subPath:
                                    maxLength: 512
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
                          required:
                          - image
                          - name
                          type: object
                        maxItems: 4
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      nodeSelector:
                        additionalProperties:
                          maxLength: 63
                          type: string
                          x-kubernetes-validations:
                          - message: a label value must be up to 63 letters, digits,
                              -, _ and ., with a letter or digit first and last
                            rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                        description: NodeSelector of the pods.
                        maxProperties: 32
                        type: object
                        x-kubernetes-validations:
                        - messageExpression: '''nodeSelector keys must be label names
                            ([prefix/]name with a name of at most 63 letters, digits,
                            -, _ and .), not %s''.format([self.filter(k,!(k.matches(''^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'')&&k.indexOf(''/'')<=253))])'
                          rule: self.all(k,k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&k.indexOf('/')<=253)
                      priorityClassName:
                        description: PriorityClassName of the pods.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'priorityClassName must be the name of a PriorityClass:
                            at most 253 lower-case letters, digits, ''-'' and ''.'''
                          rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                      probes:
                        description: Probes override the timing of etcd's probes.
                        properties:
                          liveness:
                            description: Liveness restarts a member that hangs. By
                              default, it allows at least 30 seconds, and more for
                              a large quota.
                            properties:
                              failureThreshold:
                                format: int32
                                maximum: 86400
                                minimum: 1
                                type: integer
                              periodSeconds:
                                format: int32
                                maximum: 60
                                minimum: 1
                                type: integer
                              timeoutSeconds:
                                format: int32
                                maximum: 60
                                minimum: 1
                                type: integer
                            type: object
                          readiness:
                            description: |-
                              Readiness takes a member out of the client Service after three seconds by default. Until then, the PDB also counts it as
                              healthy.
                            properties:
                              failureThreshold:
                                format: int32
                                maximum: 86400
                                minimum: 1
                                type: integer
                              periodSeconds:
                                format: int32
                                maximum: 60
                                minimum: 1
                                type: integer
                              timeoutSeconds:
                                format: int32
                                maximum: 60
                                minimum: 1
                                type: integer
                            type: object
                          startup:
                            description: Startup allows a member 30 minutes by default
                              to replay its WAL, receive a snapshot or defragment.
                            properties:
                              failureThreshold:
                                format: int32
                                maximum: 86400
                                minimum: 1
                                type: integer
                              periodSeconds:
                                format: int32
                                maximum: 60
                                minimum: 1
                                type: integer
                              timeoutSeconds:
                                format: int32
                                maximum: 60
                                minimum: 1
                                type: integer
                            type: object
                        type: object
                      resources:
                        description: |-
                          Resources of the etcd container: cpu, memory and ephemeral-storage. Defaults to requests of 100m CPU and 128Mi of memory,
                          without limits.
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
                          messageExpression: '''requests must only name cpu, memory
                            and ephemeral-storage, not all of %s''.format([self.requests])'
                          rule: '!has(self.requests)||size(self.requests)==[''cpu'',''memory'',''ephemeral-storage''].filter(k,k
                            in self.requests).size()'
                        - fieldPath: .limits
                          messageExpression: '''limits must only name cpu, memory
                            and ephemeral-storage, not all of %s''.format([self.limits])'
                          rule: '!has(self.limits)||size(self.limits)==[''cpu'',''memory'',''ephemeral-storage''].filter(k,k
                            in self.limits).size()'
                        - fieldPath: .requests
                          message: requests must be quantities above 0, e.g. 500m
                            of cpu or 1Gi of memory
                          messageExpression: '''requests must be quantities above
                            0, e.g. 500m of cpu or 1Gi of memory, not %s''.format([self.requests])'
                          rule: '[''cpu'',''memory'',''ephemeral-storage''].all(k,!has(self.requests)||!(k
                            in self.requests)||quantity(string(self.requests[k])).isGreaterThan(quantity(''0'')))'
                        - fieldPath: .limits
                          message: limits must be quantities above 0, e.g. 500m of
                            cpu or 1Gi of memory
                          messageExpression: '''limits must be quantities above 0,
                            e.g. 500m of cpu or 1Gi of memory, and of memory above
                            1M (512m is half a byte: write 512Mi), not %s''.format([self.limits])'
                          rule: '[''cpu'',''memory'',''ephemeral-storage''].all(k,!has(self.limits)||!(k
                            in self.limits)||quantity(string(self.limits[k])).isGreaterThan(quantity(k==''cpu''
                            ? ''0'':''1M'')))'
                        - fieldPath: .requests
                          messageExpression: '''requests must not exceed limits: %s
                            against %s''.format([self.requests,self.limits])'
                          rule: '!has(self.requests)||!has(self.limits)||[''cpu'',''memory'',''ephemeral-storage''].all(k,!(k
                            in self.requests)||!(k in self.limits)||quantity(string(self.requests[k])).compareTo(quantity(string(self.limits[k])))<=0)'
                        - fieldPath: .claims
                          message: 'claims must not be set: the pods have no resource
                            claims'
                          rule: '!has(self.claims)'
                      schedulerName:
                        description: SchedulerName is the scheduler that places the
                          pods.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'schedulerName must be the name of a scheduler:
                            at most 253 lower-case letters, digits, ''-'' and ''.'''
                          rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                      securityContext:
                        description: |-
                          SecurityContext of the pods. By default, members run as user and group 65532 and meet the restricted Pod Security Standard.
                          Each field that you set overrides its default.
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
                          messageExpression: '''runAsUser must be from 1 to 2147483647,
                            not %s: members never run as root''.format([self.runAsUser])'
                          rule: '!has(self.runAsUser)||(self.runAsUser>=1&&self.runAsUser<=2147483647)'
                        - message: runAsGroup and fsGroup must be from 0 to 2147483647
                          rule: (!has(self.runAsGroup)||(self.runAsGroup>=0&&self.runAsGroup<=2147483647))&&(!has(self.fsGroup)||(self.fsGroup>=0&&self.fsGroup<=2147483647))
                        - fieldPath: .runAsNonRoot
                          message: 'runAsNonRoot must not be false: members keep to
                            the restricted pod security standard'
                          rule: '!has(self.runAsNonRoot)||self.runAsNonRoot'
                        - fieldPath: .seccompProfile
                          messageExpression: '''seccompProfile.type must be RuntimeDefault
                            or Localhost, not %s: members keep to the restricted pod
                            security standard''.format([self.seccompProfile.type])'
                          rule: '!has(self.seccompProfile)||self.seccompProfile.type
                            in [''RuntimeDefault'',''Localhost'']'
                        - fieldPath: .seccompProfile
                          message: seccompProfile.localhostProfile must be set with
                            type Localhost, to at most 253 characters, and not with
                            another type
                          rule: '!has(self.seccompProfile)||(self.seccompProfile.type==''Localhost'')==(has(self.seccompProfile.localhostProfile)&&size(self.seccompProfile.localhostProfile)>=1&&size(self.seccompProfile.localhostProfile)<=253)'
                        - fieldPath: .appArmorProfile
                          messageExpression: '''appArmorProfile.type must be RuntimeDefault
                            or Localhost, not %s: members keep to the restricted pod
                            security standard''.format([self.appArmorProfile.type])'
                          rule: '!has(self.appArmorProfile)||self.appArmorProfile.type
                            in [''RuntimeDefault'',''Localhost'']'
                        - fieldPath: .seLinuxOptions
                          message: 'seLinuxOptions must have no user and role, and
                            as type container_t, container_init_t, container_kvm_t,
                            container_engine_t or none: members keep to the restricted
                            pod security standard'
                          rule: '!has(self.seLinuxOptions)||(!has(self.seLinuxOptions.user)&&!has(self.seLinuxOptions.role)&&(!has(self.seLinuxOptions.type)||self.seLinuxOptions.type
                            in ['''',''container_t'',''container_init_t'',''container_kvm_t'',''container_engine_t'']))'
                        - fieldPath: .windowsOptions
                          message: 'windowsOptions must not be set: members run on
                            Linux'
                          rule: '!has(self.windowsOptions)'
                        - fieldPath: .sysctls
                          messageExpression: '''sysctls must be at most 16, and safe
                            ones such as net.ipv4.tcp_keepalive_time, not all of %s:
                            members keep to the restricted pod security standard''.format([self.sysctls.map(c,c.name)])'
                          rule: '!has(self.sysctls)||(size(self.sysctls)<=16&&self.sysctls.all(c,c.name
                            in [''kernel.shm_rmid_forced'',''net.ipv4.ip_local_port_range'',''net.ipv4.ip_local_reserved_ports'',''net.ipv4.ip_unprivileged_port_start'',''net.ipv4.ping_group_range'',''net.ipv4.tcp_fin_timeout'',''net.ipv4.tcp_keepalive_intvl'',''net.ipv4.tcp_keepalive_probes'',''net.ipv4.tcp_keepalive_time'',''net.ipv4.tcp_syncookies'']))'
                        - fieldPath: .supplementalGroups
                          message: supplementalGroups must be at most 32 numbers from
                            0 to 2147483647
                          rule: '!has(self.supplementalGroups)||(size(self.supplementalGroups)<=32&&(size(self.supplementalGroups)==0||(self.supplementalGroups.min()>=0&&self.supplementalGroups.max()<=2147483647)))'
                        - message: fsGroupChangePolicy must be OnRootMismatch or Always,
                            supplementalGroupsPolicy Merge or Strict
                          rule: (!has(self.fsGroupChangePolicy)||self.fsGroupChangePolicy
                            in ['OnRootMismatch','Always'])&&(!has(self.supplementalGroupsPolicy)||self.supplementalGroupsPolicy
                            in ['Merge','Strict'])
                      serviceAccountName:
                        description: |-
                          ServiceAccountName is the ServiceAccount of the pods. Its token is not mounted, because etcd does not call the Kubernetes
                          API.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'serviceAccountName must be the name of a ServiceAccount:
                            at most 253 lower-case letters, digits, ''-'' and ''.'''
                          rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                      sidecars:
                        description: |-
                          Sidecars run next to etcd, as Kubernetes sidecar containers: they start before etcd and stop after it. While one is not
                          running, the pod is not ready and gets no new clients.
                        items:
                          properties:
                            args:
                              items:
                                maxLength: 8192
                                type: string
                              maxItems: 32
                              type: array
                              x-kubernetes-list-type: atomic
                            command:
                              items:
                                maxLength: 8192
                                type: string
                              maxItems: 32
                              type: array
                              x-kubernetes-list-type: atomic
                            env:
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
                              maxItems: 32
                              type: array
                              x-kubernetes-list-map-keys:
                              - name
                              x-kubernetes-list-type: map
                            image:
                              maxLength: 512
                              pattern: ^[^ ]+$
                              type: string
                            imagePullPolicy:
                              enum:
                              - Always
                              - IfNotPresent
                              - Never
                              type: string
                            name:
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              type: string
                              x-kubernetes-validations:
                              - message: 'an init container or sidecar must not be
                                  named etcd: that is the member''s own container'
                                rule: self!='etcd'
                            resources:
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
                            volumeMounts:
                              items:
                                properties:
                                  mountPath:
                                    maxLength: 512
                                    pattern: ^/[^:]*$
                                    type: string
                                  name:
                                    maxLength: 63
                                    type: string
                                  readOnly:
                                    type: boolean
                                  subPath:
                                    maxLength: 512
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
                          required:
                          - image
                          - name
                          type: object
                        maxItems: 4
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      terminationGracePeriodSeconds:
                        default: 30
                        description: TerminationGracePeriodSeconds is how long a member
                          has to transfer leadership and stop before it is killed.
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
                        - message: tolerations keys must have at most 317 characters,
                            values at most 63
                          rule: self.all(t,(!has(t.key)||size(t.key)<=317)&&(!has(t.value)||size(t.value)<=63))
                        - messageExpression: '''operator must be Exists or Equal,
                            not %s''.format([self.filter(t,has(t.operator)&&!(t.operator
                            in ['''',''Exists'',''Equal''])).map(t,t.operator)])'
                          rule: self.all(t,!has(t.operator)||t.operator in ['','Exists','Equal'])
                        - messageExpression: '''effect must be NoSchedule, PreferNoSchedule
                            or NoExecute, not %s''.format([self.filter(t,has(t.effect)&&!(t.effect
                            in ['''',''NoSchedule'',''PreferNoSchedule'',''NoExecute''])).map(t,t.effect)])'
                          rule: self.all(t,!has(t.effect)||t.effect in ['','NoSchedule','PreferNoSchedule','NoExecute'])
                        - message: tolerations with operator Exists must have no value,
                            and with Equal a key
                          rule: self.all(t,has(t.operator)&&t.operator=='Exists' ?
                            (!has(t.value)||t.value==''):(has(t.key)&&t.key!=''))
                        - message: tolerationSeconds must only be set with effect
                            NoExecute
                          rule: self.all(t,!has(t.tolerationSeconds)||(has(t.effect)&&t.effect=='NoExecute'))
                      topologySpreadConstraints:
                        description: |-
                          TopologySpreadConstraints of the pods. The labelSelector of a constraint defaults to the cluster's members. By default, the
                          members are spread over zones and nodes where possible.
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
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            minDomains:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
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
                        - message: topologyKey must have 1 to 317 characters, e.g.
                            topology.kubernetes.io/zone
                          rule: self.all(c,size(c.topologyKey)>=1&&size(c.topologyKey)<=317)
                        - messageExpression: '''maxSkew must be from 1 to 1000, not
                            %s''.format([self.filter(c,c.maxSkew<1||c.maxSkew>1000).map(c,c.maxSkew)])'
                          rule: self.all(c,c.maxSkew>=1&&c.maxSkew<=1000)
                        - messageExpression: '''whenUnsatisfiable must be DoNotSchedule
                            or ScheduleAnyway, not %s''.format([self.filter(c,!(c.whenUnsatisfiable
                            in [''DoNotSchedule'',''ScheduleAnyway''])).map(c,c.whenUnsatisfiable)])'
                          rule: self.all(c,c.whenUnsatisfiable in ['DoNotSchedule','ScheduleAnyway'])
                        - message: minDomains must be from 1 to 1000, with whenUnsatisfiable
                            DoNotSchedule
                          rule: self.all(c,!has(c.minDomains)||(c.minDomains>=1&&c.minDomains<=1000&&c.whenUnsatisfiable=='DoNotSchedule'))
                        - message: nodeAffinityPolicy and nodeTaintsPolicy must be
                            Honor or Ignore
                          rule: self.all(c,(!has(c.nodeAffinityPolicy)||c.nodeAffinityPolicy
                            in ['Honor','Ignore'])&&(!has(c.nodeTaintsPolicy)||c.nodeTaintsPolicy
                            in ['Honor','Ignore']))
                        - message: topologySpreadConstraints must have at most 8 matchLabelKeys,
                            16 matchLabels and 16 matchExpressions each
                          rule: self.all(c,(!has(c.matchLabelKeys)||size(c.matchLabelKeys)<=8)&&(!has(c.labelSelector)||((!has(c.labelSelector.matchLabels)||size(c.labelSelector.matchLabels)<=16)&&(!has(c.labelSelector.matchExpressions)||size(c.labelSelector.matchExpressions)<=16))))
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
                        - messageExpression: '''mountPath must be an absolute path
                            of at most 512 characters without colons, not %s''.format([self.filter(m,!(m.mountPath.startsWith(''/'')&&size(m.mountPath)<=512&&!m.mountPath.contains('':''))).map(m,m.mountPath)])'
                          rule: self.all(m,m.mountPath.startsWith('/')&&size(m.mountPath)<=512&&!m.mountPath.contains(':'))
                        - messageExpression: '''mountPath must not hold two dots:
                            %s''.format([self.filter(m,m.mountPath.contains(''..'')).map(m,m.mountPath)])'
                          rule: self.all(m,!(m.mountPath.contains('..')))
                        - messageExpression: '''mountPath must not hold two slashes
                            in a row: %s''.format([self.filter(m,m.mountPath.contains(''//'')).map(m,m.mountPath)])'
                          rule: self.all(m,!(m.mountPath.contains('//')))
                        - messageExpression: '''mountPath must not cover files of
                            the member (/, /etc, /tmp, /var, /var/lib, or anything
                            of /var/lib/etcd*, /usr, /proc, /sys, /dev): %s''.format([self.filter(m,m.mountPath
                            in [''/'',''/etc'',''/etc/'',''/tmp'',''/tmp/'',''/usr'',''/proc'',''/sys'',''/dev'',''/var'',''/var/'',''/var/lib'',''/var/lib/'']||[''/var/lib/etcd'',''/usr/'',''/proc/'',''/sys/'',''/dev/''].exists(p,m.mountPath.startsWith(p))).map(m,m.mountPath)])'
                          rule: self.all(m,!(m.mountPath in ['/','/etc','/etc/','/tmp','/tmp/','/usr','/proc','/sys','/dev','/var','/var/','/var/lib','/var/lib/']||['/var/lib/etcd','/usr/','/proc/','/sys/','/dev/'].exists(p,m.mountPath.startsWith(p))))
                        - message: volumeMounts must have at most one of subPath and
                            subPathExpr, of at most 512 characters
                          rule: self.all(m,(!has(m.subPath)||size(m.subPath)<=512)&&(!has(m.subPathExpr)||size(m.subPathExpr)<=512)&&!(has(m.subPath)&&has(m.subPathExpr)))
                        - messageExpression: '''mountPropagation must be None or HostToContainer,
                            not %s''.format([self.filter(m,has(m.mountPropagation)&&!(m.mountPropagation
                            in [''None'',''HostToContainer''])).map(m,m.mountPropagation)])'
                          rule: self.all(m,!has(m.mountPropagation)||m.mountPropagation
                            in ['None','HostToContainer'])
                      volumes:
                        description: Volumes are added to the pods.
                        items:
                          properties:
                            configMap:
                              description: ConfigMap is a ConfigMap of the namespace.
                              properties:
                                defaultMode:
                                  format: int32
                                  maximum: 2147483647
                                  minimum: -2147483648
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
                                        maximum: 2147483647
                                        minimum: -2147483648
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
                              description: EmptyDir is an empty directory with the
                                lifetime of the pod.
                              properties:
                                medium:
                                  type: string
                                mode:
                                  format: int32
                                  maximum: 2147483647
                                  minimum: -2147483648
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
                              - message: 'volumes names must be DNS labels: at most
                                  63 lower-case letters, digits and ''-'''
                                rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                            persistentVolumeClaim:
                              description: PersistentVolumeClaim is a PVC in the namespace.
                                All members share it.
                              properties:
                                claimName:
                                  type: string
                                readOnly:
                                  type: boolean
                              required:
                              - claimName
                              type: object
                            projected:
                              description: Projected combines several sources in one
                                directory.
                              properties:
                                defaultMode:
                                  format: int32
                                  maximum: 2147483647
                                  minimum: -2147483648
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
                                                  maximum: 2147483647
                                                  minimum: -2147483648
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
                                                  maximum: 2147483647
                                                  minimum: -2147483648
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
                                            maximum: 2147483647
                                            minimum: -2147483648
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
                                                  maximum: 2147483647
                                                  minimum: -2147483648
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
                                  maximum: 2147483647
                                  minimum: -2147483648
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
                                        maximum: 2147483647
                                        minimum: -2147483648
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
                          - messageExpression: '''volume %s must have exactly one
                              of configMap, secret, emptyDir, projected, persistentVolumeClaim,
                              has %s''.format([self.name,[has(self.configMap),has(self.secret),has(self.emptyDir),has(self.projected),has(self.persistentVolumeClaim)].filter(x,x).size()])'
                            rule: '[has(self.configMap),has(self.secret),has(self.emptyDir),has(self.projected),has(self.persistentVolumeClaim)].filter(x,x).size()==1'
                          - messageExpression: '''volume %s must name its source (configMap.name,
                              secret.secretName, persistentVolumeClaim.claimName)
                              with 1 to 253 characters''.format([self.name])'
                            rule: (!has(self.configMap)||(has(self.configMap.name)&&size(self.configMap.name)>=1&&size(self.configMap.name)<=253))&&(!has(self.secret)||(has(self.secret.secretName)&&size(self.secret.secretName)>=1&&size(self.secret.secretName)<=253))&&(!has(self.persistentVolumeClaim)||(has(self.persistentVolumeClaim.claimName)&&size(self.persistentVolumeClaim.claimName)>=1&&size(self.persistentVolumeClaim.claimName)<=253))
                          - messageExpression: '''defaultMode of volume %s must be
                              from 0 to 511 (octal 0777)''.format([self.name])'
                            rule: (!has(self.configMap)||(!has(self.configMap.defaultMode)||(self.configMap.defaultMode>=0&&self.configMap.defaultMode<=511)))&&(!has(self.secret)||(!has(self.secret.defaultMode)||(self.secret.defaultMode>=0&&self.secret.defaultMode<=511)))&&(!has(self.projected)||(!has(self.projected.defaultMode)||(self.projected.defaultMode>=0&&self.projected.defaultMode<=511)))
                          - messageExpression: '''volume %s must have at most 64 items,
                              or 1 to 16 projected sources''.format([self.name])'
                            rule: (!has(self.configMap)||!has(self.configMap.items)||size(self.configMap.items)<=64)&&(!has(self.secret)||!has(self.secret.items)||size(self.secret.items)<=64)&&(!has(self.projected)||(has(self.projected.sources)&&size(self.projected.sources)>=1&&size(self.projected.sources)<=16))
                          - message: emptyDir.medium must be Memory or unset, emptyDir.sizeLimit
                              a quantity above 0
                            messageExpression: '''volume %s must have as emptyDir.medium
                              Memory or none, as emptyDir.sizeLimit a quantity above
                              0''.format([self.name])'
                            rule: '!has(self.emptyDir)||((!has(self.emptyDir.medium)||self.emptyDir.medium
                              in ["",''Memory''])&&(!has(self.emptyDir.sizeLimit)||(quantity(string(self.emptyDir.sizeLimit)).isGreaterThan(quantity(''0'')))))'
                        maxItems: 8
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                        x-kubernetes-validations:
                        - message: 'volumes must not be named data, wal, trust, server-tls
                            or peer-tls: those are the member''s own'
                          rule: self.all(v,!(v.name in ['data','wal','trust','server-tls','peer-tls']))
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .volumeMounts
                      messageExpression: '''volumeMounts must each name a volume of
                        spec.podTemplate.spec.volumes, not %s''.format([self.volumeMounts.filter(m,!has(self.volumes)||!self.volumes.exists(v,v.name==m.name)).map(m,m.name)])'
                      rule: '!has(self.volumeMounts)||self.volumeMounts.all(m,has(self.volumes)&&self.volumes.exists(v,v.name==m.name))'
                    - fieldPath: .sidecars
                      message: sidecars and initContainers must have different names
                      rule: '!has(self.initContainers)||!has(self.sidecars)||self.sidecars.all(s,self.initContainers.all(c,c.name!=s.name))'
                    - fieldPath: .initContainers
                      message: 'initContainers: volumeMounts must each name a volume
                        of spec.podTemplate.spec.volumes'
                      rule: '!has(self.initContainers)||self.initContainers.all(c,!has(c.volumeMounts)||c.volumeMounts.all(m,has(self.volumes)&&self.volumes.exists(v,v.name==m.name)))'
                    - fieldPath: .sidecars
                      message: 'sidecars: volumeMounts must each name a volume of
                        spec.podTemplate.spec.volumes'
                      rule: '!has(self.sidecars)||self.sidecars.all(c,!has(c.volumeMounts)||c.volumeMounts.all(m,has(self.volumes)&&self.volumes.exists(v,v.name==m.name)))'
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
                description: Security configures TLS, authentication and the NetworkPolicy.
                properties:
                  auth:
                    default: {}
                    description: Auth declares etcd's users and roles.
                    properties:
                      mode:
                        description: |-
                          Mode is Disabled (every client that can connect has full access) or Enabled. It can be changed on a running cluster.
                          Disabling it removes the users and roles that the operator created. Unset means Disabled, but it must be set together with
                          users, roles or rootSecret, and cannot be removed while it is Enabled.
                        enum:
                        - Disabled
                        - Enabled
                        type: string
                      roles:
                        description: Roles are sets of permissions. The built-in role
                          root has full access.
                        items:
                          properties:
                            name:
                              description: Name of the role.
                              maxLength: 64
                              minLength: 1
                              pattern: ^[A-Za-z0-9]([-A-Za-z0-9._@]*[A-Za-z0-9])?$
                              type: string
                              x-kubernetes-validations:
                              - message: 'roles must not declare root: it is built
                                  in, and users can refer to it by name'
                                rule: self!='root'
                            permissions:
                              description: Permissions on keys. All other access is
                                denied.
                              items:
                                properties:
                                  access:
                                    description: Access is Read, Write (which includes
                                      deletion) or ReadWrite.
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
                                    description: Prefix matches all keys that start
                                      with it. An empty prefix matches all keys.
                                    maxLength: 512
                                    type: string
                                  range:
                                    description: Range matches a range of keys.
                                    properties:
                                      end:
                                        description: End is the first key after the
                                          range. If unset, the range includes all
                                          keys from start.
                                        maxLength: 512
                                        minLength: 1
                                        type: string
                                      start:
                                        description: Start is the first key of the
                                          range.
                                        maxLength: 512
                                        minLength: 1
                                        type: string
                                    required:
                                    - start
                                    type: object
                                    x-kubernetes-validations:
                                    - messageExpression: '''roles[].permissions[].range.end
                                        is %s, must come after start %s, in the order
                                        of their bytes''.format([self.end,self.start])'
                                      rule: '!has(self.end)||self.start<self.end'
                                required:
                                - access
                                type: object
                                x-kubernetes-validations:
                                - message: roles[].permissions must each have exactly
                                    one of key, prefix and range; all keys are prefix
                                    ""
                                  rule: '[has(self.key),has(self.prefix),has(self.range)].filter(x,x).size()==1'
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
                          RootSecret contains the root password. Defaults to a generated Secret <cluster>-root. Changing the Secret
                          changes the password in etcd. Unless it names the default, the field cannot be removed while authentication stays enabled.
                        properties:
                          key:
                            description: Key of the password in the Secret. Defaults
                              to password.
                            maxLength: 253
                            pattern: ^[-._a-zA-Z0-9]+$
                            type: string
                          name:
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
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          signingKey:
                            description: |-
                              SigningKey is your own JWT signing key, such as the key of an etcd that is migrated. The operator copies it once for each
                              keyVersion. By default, it generates a key.
                            properties:
                              key:
                                description: Key of the private key in the Secret.
                                maxLength: 253
                                minLength: 1
                                type: string
                              method:
                                default: RS256
                                description: Method is the signing method.
                                enum:
                                - RS256
                                - RS384
                                - RS512
                                - PS256
                                - PS384
                                - PS512
                                - ES256
                                - ES384
                                - ES512
                                - HS256
                                - HS384
                                - HS512
                                type: string
                              name:
                                maxLength: 253
                                minLength: 1
                                type: string
                            required:
                            - key
                            - name
                            type: object
                          type:
                            description: Type is JWT or Simple. If unset, a cluster
                              created with authentication or users gets JWT, and a
                              running cluster keeps its type.
                            enum:
                            - JWT
                            - Simple
                            type: string
                        type: object
                        x-kubernetes-validations:
                        - message: tokens.signingKey requires the type JWT
                          rule: '!has(self.signingKey)||!has(self.type)||self.type==''JWT'''
                      users:
                        description: Users other than root.
                        items:
                          properties:
                            name:
                              description: Name of the user.
                              maxLength: 64
                              minLength: 1
                              pattern: ^[A-Za-z0-9]([-A-Za-z0-9._@]*[A-Za-z0-9])?$
                              type: string
                              x-kubernetes-validations:
                              - messageExpression: '''users must not have %s: root,
                                  etcd-operator and etcd-server belong to the operator''.format([self])'
                                rule: '!(self in [''root'',''etcd-operator'',''etcd-server''])'
                            passwordSecret:
                              description: |-
                                PasswordSecret contains the user's password. Changing the Secret changes the password in etcd. If unset, the user
                                authenticates with a certificate, which the operator issues in the Secret <cluster>-user-<name>-tls, or <cluster>-client-tls
                                for the user client.
                              properties:
                                key:
                                  default: password
                                  description: Key of the password in the Secret.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                name:
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              required:
                              - name
                              type: object
                            roles:
                              description: 'Roles of the user: names from spec.security.auth.roles,
                                or root.'
                              items:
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
                          - messageExpression: '''users[].name is %s, must be lower-case
                              letters, digits, - and . without passwordSecret: it
                              is part of the name of a Secret''.format([self.name])'
                            rule: has(self.passwordSecret)||self.name.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                        maxItems: 100
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                    type: object
                    x-kubernetes-validations:
                    - messageExpression: '''users: %s have roles that spec.security.auth.roles
                        does not declare; declare them (root is built in)''.format([self.users.filter(u,has(u.roles)&&!sets.contains([''root'']+(has(self.roles)
                        ? self.roles.map(d,d.name):[]),u.roles)).map(u,u.name)])'
                      rule: '!has(self.users)||self.users.all(u,!has(u.roles)||sets.contains([''root'']+(has(self.roles)
                        ? self.roles.map(d,d.name):[]),u.roles))'
                    - fieldPath: .mode
                      message: 'authentication is enabled: add "mode: Enabled" to
                        spec.security.auth to keep it, or "mode: Disabled" to turn
                        it off'
                      reason: FieldValueRequired
                      rule: has(self.mode)||!has(oldSelf.mode)||oldSelf.mode!='Enabled'
                    - fieldPath: .mode
                      message: 'users, roles and rootSecret have no effect without
                        a mode: add "mode: Enabled" to spec.security.auth, or "mode:
                        Disabled" to leave the cluster open'
                      optionalOldSelf: true
                      reason: FieldValueRequired
                      rule: has(self.mode)||(!has(self.users)||size(self.users)==0||oldSelf.hasValue()&&has(oldSelf.value().users)&&oldSelf.value().users==self.users)&&(!has(self.roles)||size(self.roles)==0||oldSelf.hasValue()&&has(oldSelf.value().roles))&&(!has(self.rootSecret)||oldSelf.hasValue()&&has(oldSelf.value().rootSecret)&&oldSelf.value().rootSecret==self.rootSecret)
                  networkPolicy:
                    default: {}
                    description: NetworkPolicy restricts connections to the members.
                    properties:
                      clients:
                        description: Clients may connect to port 2379. Defaults to
                          all pods in the cluster's namespace. An empty list allows
                          no clients.
                        items:
                          properties:
                            anyone:
                              description: Anyone, written as {}, allows connections
                                from all sources.
                              type: object
                            ipBlock:
                              description: IPBlock selects addresses outside the pod
                                network, such as virtual machines.
                              properties:
                                cidr:
                                  maxLength: 43
                                  minLength: 1
                                  type: string
                                  x-kubernetes-validations:
                                  - message: cidr must be a block of addresses in
                                      its shortest form, with nothing after the prefix,
                                      e.g. 192.0.2.0/24 or 2001:db8::/32
                                    rule: isCIDR(self)&&string(cidr(self).masked())==self
                                except:
                                  items:
                                    maxLength: 43
                                    type: string
                                  maxItems: 16
                                  type: array
                                  x-kubernetes-list-type: atomic
                                  x-kubernetes-validations:
                                  - messageExpression: '''except must be blocks of
                                      addresses in their shortest form, with nothing
                                      after the prefix, e.g. 192.0.2.0/24; %s are
                                      not''.format([self.filter(e,!(isCIDR(e)&&string(cidr(e).masked())==e))])'
                                    rule: self.all(e,isCIDR(e)&&string(cidr(e).masked())==e)
                              required:
                              - cidr
                              type: object
                              x-kubernetes-validations:
                              - fieldPath: .except
                                messageExpression: '''except must be blocks within
                                  %s, and smaller; not all of %s are''.format([self.cidr,self.except])'
                                rule: '!has(self.except)||!isCIDR(self.cidr)||self.except.all(e,!isCIDR(e)||cidr(self.cidr).containsIP(cidr(e).ip())&&cidr(e).prefixLength()>cidr(self.cidr).prefixLength())'
                            namespaceSelector:
                              description: |-
                                NamespaceSelector selects namespaces by their labels; {} selects all. Every namespace has its name as the label
                                kubernetes.io/metadata.name.
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        maxLength: 317
                                        minLength: 1
                                        type: string
                                        x-kubernetes-validations:
                                        - message: 'a key of matchExpressions must
                                            be a label name: [prefix/]name, with up
                                            to 63 letters, digits, -, _ and . in the
                                            name'
                                          rule: self.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&self.indexOf('/')<=253
                                      operator:
                                        enum:
                                        - In
                                        - NotIn
                                        - Exists
                                        - DoesNotExist
                                        type: string
                                      values:
                                        items:
                                          maxLength: 63
                                          type: string
                                          x-kubernetes-validations:
                                          - message: a label value must be up to 63
                                              letters, digits, -, _ and ., with a
                                              letter or digit first and last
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
                                      rule: (self.operator in ['In','NotIn'])==(has(self.values)&&size(self.values)>0)
                                  maxItems: 8
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    maxLength: 63
                                    type: string
                                    x-kubernetes-validations:
                                    - message: a label value must be up to 63 letters,
                                        digits, -, _ and ., with a letter or digit
                                        first and last
                                      rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                                  maxProperties: 8
                                  type: object
                                  x-kubernetes-validations:
                                  - message: 'matchLabels keys must be label names:
                                      [prefix/]name, with up to 63 letters, digits,
                                      -, _ and . in the name'
                                    rule: self.all(k,k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&k.indexOf('/')<=253)
                              type: object
                            podSelector:
                              description: |-
                                PodSelector selects pods by label; {} selects all. Without namespaceSelector, it applies to the cluster's namespace. Pods
                                with hostNetwork never match, because they use their node's address.
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        maxLength: 317
                                        minLength: 1
                                        type: string
                                        x-kubernetes-validations:
                                        - message: 'a key of matchExpressions must
                                            be a label name: [prefix/]name, with up
                                            to 63 letters, digits, -, _ and . in the
                                            name'
                                          rule: self.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&self.indexOf('/')<=253
                                      operator:
                                        enum:
                                        - In
                                        - NotIn
                                        - Exists
                                        - DoesNotExist
                                        type: string
                                      values:
                                        items:
                                          maxLength: 63
                                          type: string
                                          x-kubernetes-validations:
                                          - message: a label value must be up to 63
                                              letters, digits, -, _ and ., with a
                                              letter or digit first and last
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
                                      rule: (self.operator in ['In','NotIn'])==(has(self.values)&&size(self.values)>0)
                                  maxItems: 8
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    maxLength: 63
                                    type: string
                                    x-kubernetes-validations:
                                    - message: a label value must be up to 63 letters,
                                        digits, -, _ and ., with a letter or digit
                                        first and last
                                      rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                                  maxProperties: 8
                                  type: object
                                  x-kubernetes-validations:
                                  - message: 'matchLabels keys must be label names:
                                      [prefix/]name, with up to 63 letters, digits,
                                      -, _ and . in the name'
                                    rule: self.all(k,k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&k.indexOf('/')<=253)
                              type: object
                          type: object
                          x-kubernetes-validations:
                          - message: 'an entry must have podSelector, namespaceSelector
                              or both, or ipBlock alone, or anyone alone; {podSelector:
                              {}} allows all pods in the namespace, {anyone: {}} all
                              sources'
                            rule: '[has(self.podSelector)||has(self.namespaceSelector),has(self.ipBlock),has(self.anyone)].filter(x,x).size()==1'
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      metrics:
                        description: |-
                          Metrics may connect to port 2381, which serves metrics and health checks but no data. Defaults to all pods in the cluster's
                          namespace. An empty list allows only the kubelet. Entries have the fields of clients.
                        items:
                          properties:
                            anyone:
                              type: object
                            ipBlock:
                              properties:
                                cidr:
                                  maxLength: 43
                                  minLength: 1
                                  type: string
                                  x-kubernetes-validations:
                                  - message: cidr must be a block of addresses in
                                      its shortest form, with nothing after the prefix,
                                      e.g. 192.0.2.0/24 or 2001:db8::/32
                                    rule: isCIDR(self)&&string(cidr(self).masked())==self
                                except:
                                  items:
                                    maxLength: 43
                                    type: string
                                  maxItems: 16
                                  type: array
                                  x-kubernetes-list-type: atomic
                                  x-kubernetes-validations:
                                  - messageExpression: '''except must be blocks of
                                      addresses in their shortest form, with nothing
                                      after the prefix, e.g. 192.0.2.0/24; %s are
                                      not''.format([self.filter(e,!(isCIDR(e)&&string(cidr(e).masked())==e))])'
                                    rule: self.all(e,isCIDR(e)&&string(cidr(e).masked())==e)
                              required:
                              - cidr
                              type: object
                              x-kubernetes-validations:
                              - fieldPath: .except
                                messageExpression: '''except must be blocks within
                                  %s, and smaller; not all of %s are''.format([self.cidr,self.except])'
                                rule: '!has(self.except)||!isCIDR(self.cidr)||self.except.all(e,!isCIDR(e)||cidr(self.cidr).containsIP(cidr(e).ip())&&cidr(e).prefixLength()>cidr(self.cidr).prefixLength())'
                            namespaceSelector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        maxLength: 317
                                        minLength: 1
                                        type: string
                                        x-kubernetes-validations:
                                        - message: 'a key of matchExpressions must
                                            be a label name: [prefix/]name, with up
                                            to 63 letters, digits, -, _ and . in the
                                            name'
                                          rule: self.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&self.indexOf('/')<=253
                                      operator:
                                        enum:
                                        - In
                                        - NotIn
                                        - Exists
                                        - DoesNotExist
                                        type: string
                                      values:
                                        items:
                                          maxLength: 63
                                          type: string
                                          x-kubernetes-validations:
                                          - message: a label value must be up to 63
                                              letters, digits, -, _ and ., with a
                                              letter or digit first and last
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
                                      rule: (self.operator in ['In','NotIn'])==(has(self.values)&&size(self.values)>0)
                                  maxItems: 8
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    maxLength: 63
                                    type: string
                                    x-kubernetes-validations:
                                    - message: a label value must be up to 63 letters,
                                        digits, -, _ and ., with a letter or digit
                                        first and last
                                      rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                                  maxProperties: 8
                                  type: object
                                  x-kubernetes-validations:
                                  - message: 'matchLabels keys must be label names:
                                      [prefix/]name, with up to 63 letters, digits,
                                      -, _ and . in the name'
                                    rule: self.all(k,k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&k.indexOf('/')<=253)
                              type: object
                            podSelector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        maxLength: 317
                                        minLength: 1
                                        type: string
                                        x-kubernetes-validations:
                                        - message: 'a key of matchExpressions must
                                            be a label name: [prefix/]name, with up
                                            to 63 letters, digits, -, _ and . in the
                                            name'
                                          rule: self.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&self.indexOf('/')<=253
                                      operator:
                                        enum:
                                        - In
                                        - NotIn
                                        - Exists
                                        - DoesNotExist
                                        type: string
                                      values:
                                        items:
                                          maxLength: 63
                                          type: string
                                          x-kubernetes-validations:
                                          - message: a label value must be up to 63
                                              letters, digits, -, _ and ., with a
                                              letter or digit first and last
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
                                      rule: (self.operator in ['In','NotIn'])==(has(self.values)&&size(self.values)>0)
                                  maxItems: 8
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    maxLength: 63
                                    type: string
                                    x-kubernetes-validations:
                                    - message: a label value must be up to 63 letters,
                                        digits, -, _ and ., with a letter or digit
                                        first and last
                                      rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                                  maxProperties: 8
                                  type: object
                                  x-kubernetes-validations:
                                  - message: 'matchLabels keys must be label names:
                                      [prefix/]name, with up to 63 letters, digits,
                                      -, _ and . in the name'
                                    rule: self.all(k,k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&k.indexOf('/')<=253)
                              type: object
                          type: object
                          x-kubernetes-validations:
                          - message: 'an entry must have podSelector, namespaceSelector
                              or both, or ipBlock alone, or anyone alone; {podSelector:
                              {}} allows all pods in the namespace, {anyone: {}} all
                              sources'
                            rule: '[has(self.podSelector)||has(self.namespaceSelector),has(self.ipBlock),has(self.anyone)].filter(x,x).size()==1'
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      mode:
                        description: |-
                          Mode is Disabled or Enabled. Enabled creates a NetworkPolicy that allows only the members, the operator, its agents and the
                          peers listed below. Unset means Disabled, but it must be set together with clients or metrics, and cannot be removed while
                          it is Enabled.
                        enum:
                        - Disabled
                        - Enabled
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .mode
                      message: 'the NetworkPolicy is enabled: add "mode: Enabled"
                        to spec.security.networkPolicy to keep it, or "mode: Disabled"
                        to remove it'
                      reason: FieldValueRequired
                      rule: has(self.mode)||!has(oldSelf.mode)||oldSelf.mode!='Enabled'
                    - fieldPath: .mode
                      message: 'spec.security.networkPolicy.clients and spec.security.networkPolicy.metrics
                        need a mode: add "mode: Enabled" to spec.security.networkPolicy,
                        or "mode: Disabled" to allow all sources'
                      optionalOldSelf: true
                      reason: FieldValueRequired
                      rule: has(self.mode)||(!has(self.clients)||oldSelf.hasValue()&&has(oldSelf.value().clients)&&oldSelf.value().clients==self.clients)&&(!has(self.metrics)||oldSelf.hasValue()&&has(oldSelf.value().metrics)&&oldSelf.value().metrics==self.metrics)
                    - fieldPath: .clients
                      message: 'the policy has a list of clients: keep it, or add
                        "clients: [{podSelector: {}}]" to spec.security.networkPolicy
                        to allow all pods in the namespace'
                      reason: FieldValueRequired
                      rule: has(self.clients)||!has(oldSelf.clients)||!has(self.mode)||self.mode!='Enabled'||!has(oldSelf.mode)||oldSelf.mode!='Enabled'||size(oldSelf.clients)==1&&has(oldSelf.clients[0].podSelector)&&!has(oldSelf.clients[0].namespaceSelector)&&!has(oldSelf.clients[0].podSelector.matchLabels)&&!has(oldSelf.clients[0].podSelector.matchExpressions)
                    - fieldPath: .metrics
                      message: 'the policy has a list of metrics: keep it, or add
                        "metrics: [{podSelector: {}}]" to spec.security.networkPolicy
                        to allow all pods in the namespace'
                      reason: FieldValueRequired
                      rule: has(self.metrics)||!has(oldSelf.metrics)||!has(self.mode)||self.mode!='Enabled'||!has(oldSelf.mode)||oldSelf.mode!='Enabled'||size(oldSelf.metrics)==1&&has(oldSelf.metrics[0].podSelector)&&!has(oldSelf.metrics[0].namespaceSelector)&&!has(oldSelf.metrics[0].podSelector.matchLabels)&&!has(oldSelf.metrics[0].podSelector.matchExpressions)
                  secretTemplate:
                    description: SecretTemplate adds labels and annotations to generated
                      Secrets, for tools such as Reflector or Reloader.
                    properties:
                      annotations:
                        additionalProperties:
                          maxLength: 4096
                          type: string
                        description: Annotations are added to the Secrets.
                        maxProperties: 32
                        type: object
                        x-kubernetes-validations:
                        - message: 'annotations keys must be annotation names: [prefix/]name,
                            with up to 63 letters, digits, -, _ and . in the name'
                          rule: self.all(k,k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&k.indexOf('/')<=253)
                        - message: 'annotations must not use etcd.etcd.io/: the operator
                            sets them'
                          rule: self.all(k,!k.startsWith('etcd.etcd.io/'))
                      labels:
                        additionalProperties:
                          maxLength: 63
                          type: string
                          x-kubernetes-validations:
                          - message: a label value must be up to 63 letters, digits,
                              -, _ and ., with a letter or digit first and last
                            rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                        description: Labels are added to the Secrets.
                        maxProperties: 32
                        type: object
                        x-kubernetes-validations:
                        - message: 'labels keys must be label names: [prefix/]name,
                            with up to 63 letters, digits, -, _ and . in the name'
                          rule: self.all(k,k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&k.indexOf('/')<=253)
                        - message: 'labels must not set etcd.etcd.io/* or app.kubernetes.io/name,
                            instance and managed-by: the operator sets them'
                          rule: self.all(k,!(k.startsWith('etcd.etcd.io/')||k in ['app.kubernetes.io/name','app.kubernetes.io/instance','app.kubernetes.io/managed-by']))
                      names:
                        description: Names selects generated Secrets. Defaults to
                          the ones with certificates for applications, so that no
                          CA key is copied by accident.
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: set
                    type: object
                  tls:
                    default: {}
                    description: TLS configures client TLS and peer TLS.
                    properties:
                      certificates:
                        default: {}
                        description: Certificates configures the lifetime of certificates.
                        properties:
                          authorityDuration:
                            default: 87600h
                            description: AuthorityDuration is the lifetime of the
                              CAs. Rotating a CA takes two rolling restarts.
                            maxLength: 32
                            minLength: 2
                            type: string
                            x-kubernetes-validations:
                            - messageExpression: '''spec.security.tls.certificates.authorityDuration
                                is %s, must be a duration of hours, minutes and seconds
                                from 1h to 438000h, e.g. 87600h''.format([self])'
                              rule: self.matches('^[0-9]')&&self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$')&&duration(self)>=duration('1h')&&duration(self)<=duration('438000h')
                          duration:
                            default: 2160h1s
                            description: |-
                              Duration is the lifetime of member and client certificates. Members load a renewed certificate without a restart.
                              The default is a special value: 90 days, and one more year for the certificates of applications, which often do not reload.
                            maxLength: 32
                            minLength: 2
                            type: string
                            x-kubernetes-validations:
                            - messageExpression: '''spec.security.tls.certificates.duration
                                is %s, must be a duration of hours, minutes and seconds
                                from 10m to 87600h, e.g. 2160h''.format([self])'
                              rule: self.matches('^[0-9]')&&self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$')&&duration(self)>=duration('10m')&&duration(self)<=duration('87600h')
                          overlap:
                            default: 1h
                            description: |-
                              Overlap is how long clients have to reload their certificates during a CA rotation or a change of source. The operator waits
                              twice: after adding the new CA to the trust bundle, and before removing the old one. Restart clients that read their Secret
                              only at startup during each wait.
                            maxLength: 32
                            minLength: 2
                            type: string
                            x-kubernetes-validations:
                            - messageExpression: '''overlap is %s, must be a duration
                                of hours, minutes and seconds from 0s to 720h, e.g.
                                1h''.format([self])'
                              rule: self.matches('^[0-9]')&&self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$')&&duration(self)<=duration('720h')
                        type: object
                        x-kubernetes-validations:
                        - messageExpression: '''overlap is %s, must be a sixth of
                            authorityDuration (%s) at most: the new CA must be in
                            use before the old one expires''.format([self.overlap,self.authorityDuration])'
                          rule: '!has(self.overlap)||!has(self.authorityDuration)||duration(self.overlap).getSeconds()*6<=duration(self.authorityDuration).getSeconds()'
                      client:
                        default: {}
                        description: Client configures TLS between clients and members,
                          on port 2379.
                        properties:
                          clientCertificates:
                            description: |-
                              ClientCertificates is Required (the default) or Disabled. With Disabled, TLS clients only verify the server, and log in with
                              a password.
                            enum:
                            - Required
                            - Disabled
                            type: string
                          dnsNames:
                            description: DNSNames are additional names in the server
                              certificate, such as the name of a load balancer.
                            items:
                              maxLength: 253
                              type: string
                            maxItems: 32
                            type: array
                            x-kubernetes-list-type: set
                            x-kubernetes-validations:
                            - messageExpression: '''dnsNames must be DNS names in
                                lower case, with * as their first part at most; %s
                                are not''.format([self.filter(n,!n.matches(''^([*][.])?[a-z0-9]+((-+|[.])[a-z0-9]+)*$''))])'
                              rule: self.all(n,n.matches('^([*][.])?[a-z0-9]+((-+|[.])[a-z0-9]+)*$'))
                          ipAddresses:
                            description: IPAddresses are additional addresses in the
                              server certificate, such as the address of a load balancer.
                            items:
                              maxLength: 45
                              type: string
                            maxItems: 32
                            type: array
                            x-kubernetes-list-type: set
                            x-kubernetes-validations:
                            - messageExpression: '''ipAddresses must be IP addresses;
                                %s are not''.format([self.filter(a,!isIP(a))])'
                              rule: self.all(a,isIP(a))
                          mode:
                            default: Required
                            description: |-
                              Mode is Required (mutual TLS), Disabled (plain TCP), or Permissive (both on the same port, to migrate the clients of a
                              running cluster one at a time). The Secret <cluster>-client-tls contains a client certificate.
                            enum:
                            - Disabled
                            - Permissive
                            - Required
                            type: string
                          source:
                            description: |-
                              Source of the certificates. Defaults to a CA that the operator creates. It can be changed on a running cluster: the members
                              trust both CAs during the change.
                            properties:
                              ca:
                                description: |-
                                  CA is a Secret with your CA and its key, in ca.crt and ca.key or in tls.crt and tls.key. The operator issues and renews the
                                  certificates with it.
                                properties:
                                  name:
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: name must be the name of a Secret
                                      rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                                required:
                                - name
                                type: object
                              certManager:
                                description: CertManager issues all certificates for
                                  client TLS with cert-manager, including the users'
                                  certificates.
                                properties:
                                  issuerRef:
                                    description: IssuerRef is the issuer. It must
                                      write its CA to ca.crt in the Secrets that it
                                      issues.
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
                                  privateKey:
                                    description: PrivateKey is the type of the certificates'
                                      keys. Defaults to ECDSA with 256 bits.
                                    properties:
                                      algorithm:
                                        description: Algorithm is RSA, ECDSA or Ed25519.
                                        enum:
                                        - RSA
                                        - ECDSA
                                        - Ed25519
                                        type: string
                                      size:
                                        description: Size in bits. Defaults to 2048
                                          for RSA, and to 256 for ECDSA.
                                        format: int32
                                        maximum: 2147483647
                                        minimum: -2147483648
                                        type: integer
                                    required:
                                    - algorithm
                                    type: object
                                    x-kubernetes-validations:
                                    - message: privateKey.size must be 2048, 3072,
                                        4096 or 8192 for RSA, 256, 384 or 521 for
                                        ECDSA, and unset for Ed25519
                                      rule: '!has(self.size)||!has(self.algorithm)||(self.algorithm==''RSA''
                                        ? self.size in [2048,3072,4096,8192]:self.algorithm==''ECDSA''&&self.size
                                        in [256,384,521])'
                                  subject:
                                    description: |-
                                      Subject adds attributes to the subject of each certificate. The operator sets the common name, because etcd
                                      uses it as the user name.
                                    properties:
                                      countries:
                                        description: Countries (C).
                                        items:
                                          maxLength: 128
                                          minLength: 1
                                          type: string
                                        maxItems: 8
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      localities:
                                        description: Localities (L).
                                        items:
                                          maxLength: 128
                                          minLength: 1
                                          type: string
                                        maxItems: 8
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      organizationalUnits:
                                        description: OrganizationalUnits (OU).
                                        items:
                                          maxLength: 128
                                          minLength: 1
                                          type: string
                                        maxItems: 8
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      organizations:
                                        description: Organizations (O).
                                        items:
                                          maxLength: 128
                                          minLength: 1
                                          type: string
                                        maxItems: 8
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      postalCodes:
                                        description: PostalCodes of the subject.
                                        items:
                                          maxLength: 128
                                          minLength: 1
                                          type: string
                                        maxItems: 8
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      provinces:
                                        description: Provinces (ST).
                                        items:
                                          maxLength: 128
                                          minLength: 1
                                          type: string
                                        maxItems: 8
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      serialNumber:
                                        description: SerialNumber of the subject,
                                          which is not the certificate's serial number.
                                        maxLength: 64
                                        minLength: 1
                                        type: string
                                      streetAddresses:
                                        description: StreetAddresses (STREET).
                                        items:
                                          maxLength: 128
                                          minLength: 1
                                          type: string
                                        maxItems: 8
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    type: object
                                required:
                                - issuerRef
                                type: object
                              secrets:
                                description: Secrets contain certificates that you
                                  provide. The operator then issues no client certificates.
                                properties:
                                  operator:
                                    description: |-
                                      Operator is the operator's client certificate. With authentication, its common name should be root; otherwise the operator
                                      logs in with a password.
                                    properties:
                                      name:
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
                                    description: Server is the members' server certificate.
                                      It needs the usages server auth and client auth,
                                      and all names that clients use.
                                    properties:
                                      name:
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
                                one of certManager, secrets and ca
                              rule: '[has(self.certManager),has(self.secrets),has(self.ca)].exists_one(set,set)'
                        type: object
                      peer:
                        default: {}
                        description: Peer configures TLS between members.
                        properties:
                          mode:
                            default: Required
                            description: |-
                              Mode is Required (mutual TLS, port 2380) or Disabled (plain TCP, port 2382). It can be changed on a running cluster: the
                              members listen on both ports during the change.
                            enum:
                            - Disabled
                            - Required
                            type: string
                          source:
                            description: |-
                              Source of the certificates. Defaults to a CA that the operator creates. It can be changed on a running cluster: the members
                              trust both CAs during the change. Any certificate from this CA can join the cluster, so do not use the same issuer for
                              clients.
                            properties:
                              ca:
                                properties:
                                  name:
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                    x-kubernetes-validations:
                                    - message: name must be the name of a Secret
                                      rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                                required:
                                - name
                                type: object
                              certManager:
                                description: CertManager issues the peer certificate
                                  with cert-manager.
                                properties:
                                  issuerRef:
                                    properties:
                                      group:
                                        default: cert-manager.io
                                        maxLength: 253
                                        type: string
                                        x-kubernetes-validations:
                                        - message: issuerRef.group must be an API
                                            group, e.g. cert-manager.io
                                          rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                                      kind:
                                        default: Issuer
                                        maxLength: 63
                                        type: string
                                        x-kubernetes-validations:
                                        - message: issuerRef.kind must be the kind
                                            of an issuer, e.g. Issuer or ClusterIssuer
                                          rule: self.matches('^[A-Z][A-Za-z0-9]*$')
                                      name:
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
                                  privateKey:
                                    properties:
                                      algorithm:
                                        enum:
                                        - RSA
                                        - ECDSA
                                        - Ed25519
                                        type: string
                                      size:
                                        format: int32
                                        maximum: 2147483647
                                        minimum: -2147483648
                                        type: integer
                                    required:
                                    - algorithm
                                    type: object
                                    x-kubernetes-validations:
                                    - message: privateKey.size must be 2048, 3072,
                                        4096 or 8192 for RSA, 256, 384 or 521 for
                                        ECDSA, and unset for Ed25519
                                      rule: '!has(self.size)||!has(self.algorithm)||(self.algorithm==''RSA''
                                        ? self.size in [2048,3072,4096,8192]:self.algorithm==''ECDSA''&&self.size
                                        in [256,384,521])'
                                  subject:
                                    properties:
                                      countries:
                                        items:
                                          maxLength: 128
                                          minLength: 1
                                          type: string
                                        maxItems: 8
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      localities:
                                        items:
                                          maxLength: 128
                                          minLength: 1
                                          type: string
                                        maxItems: 8
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      organizationalUnits:
                                        items:
                                          maxLength: 128
                                          minLength: 1
                                          type: string
                                        maxItems: 8
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      organizations:
                                        items:
                                          maxLength: 128
                                          minLength: 1
                                          type: string
                                        maxItems: 8
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      postalCodes:
                                        items:
                                          maxLength: 128
                                          minLength: 1
                                          type: string
                                        maxItems: 8
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      provinces:
                                        items:
                                          maxLength: 128
                                          minLength: 1
                                          type: string
                                        maxItems: 8
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      serialNumber:
                                        maxLength: 64
                                        minLength: 1
                                        type: string
                                      streetAddresses:
                                        items:
                                          maxLength: 128
                                          minLength: 1
                                          type: string
                                        maxItems: 8
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    type: object
                                required:
                                - issuerRef
                                type: object
                              secrets:
                                description: Secrets contain certificates that you
                                  provide.
                                properties:
                                  member:
                                    description: Member is the members' peer certificate.
                                      It needs the usages server auth and client auth,
                                      and the members' DNS names.
                                    properties:
                                      name:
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
                                one of certManager, secrets and ca
                              rule: '[has(self.certManager),has(self.secrets),has(self.ca)].exists_one(set,set)'
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: spec.security.tls.certificates.duration must be at
                        least 1h with cert-manager, which issues no shorter certificates
                      rule: '!(has(self.client)&&has(self.client.source)&&has(self.client.source.certManager)||has(self.peer)&&has(self.peer.source)&&has(self.peer.source.certManager))||!has(self.certificates)||!has(self.certificates.duration)||duration(self.certificates.duration)>=duration(''1h'')'
                type: object
                x-kubernetes-validations:
                - messageExpression: '''users: %s have no passwordSecret and authenticate
                    with certificates, which needs spec.security.tls.client.mode Permissive
                    or Required''.format([self.auth.users.filter(u,!has(u.passwordSecret)).map(u,u.name)])'
                  rule: '!has(self.auth)||!has(self.auth.mode)||!has(self.auth.users)||self.auth.mode!=''Enabled''||self.tls.client.mode!=''Disabled''||self.auth.users.all(u,has(u.passwordSecret))'
                - message: every user in spec.security.auth.users needs a passwordSecret,
                    because spec.security.tls.client.clientCertificates is Disabled
                  rule: '!has(self.auth)||!has(self.auth.mode)||!has(self.auth.users)||self.auth.mode!=''Enabled''||!has(self.tls.client.clientCertificates)||self.tls.client.clientCertificates!=''Disabled''||self.auth.users.all(u,has(u.passwordSecret))'
              services:
                default: {}
                description: Services configures the client Service.
                properties:
                  aliases:
                    description: Aliases are additional Services for clients, such
                      as those of an etcd that was migrated. The server certificate
                      covers them.
                    items:
                      properties:
                        hostnames:
                          description: |-
                            Hostnames make the Service headless. Each <hostname>.<name> resolves to the client Service. List the pod names of a former
                            StatefulSet here.
                          items:
                            maxLength: 63
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            type: string
                          maxItems: 9
                          type: array
                          x-kubernetes-list-type: set
                        name:
                          description: Name of the Service. A confirmed migration
                            takes over an existing Service with this name, and keeps
                            its ClusterIP.
                          maxLength: 63
                          pattern: ^[a-z]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        port:
                          default: 2379
                          description: Port is the client port of the Service. A headless
                            Service always uses 2379.
                          format: int32
                          maximum: 65535
                          minimum: 1
                          type: integer
                      required:
                      - name
                      type: object
                    maxItems: 4
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  client:
                    default: {}
                    description: Client configures the client Service, which routes
                      port 2379 to the ready voters.
                    properties:
                      allocateLoadBalancerNodePorts:
                        description: AllocateLoadBalancerNodePorts controls whether
                          node ports are allocated for the load balancer.
                        type: boolean
                      annotations:
                        additionalProperties:
                          maxLength: 4096
                          type: string
                        description: Annotations are added to the Service, e.g. for
                          a cloud's load balancer.
                        maxProperties: 32
                        type: object
                        x-kubernetes-validations:
                        - messageExpression: '''annotations keys must be annotation
                            names ([prefix/]name with a name of at most 63 letters,
                            digits, -, _ and .), not %s''.format([self.filter(k,!(k.matches(''^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'')&&k.indexOf(''/'')<=253))])'
                          rule: self.all(k,k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&k.indexOf('/')<=253)
                        - messageExpression: '''annotations must not set %s: names
                            under etcd.etcd.io/ belong to the operator''.format([self.filter(k,k.startsWith(''etcd.etcd.io/''))])'
                          rule: self.all(k,!(k.startsWith('etcd.etcd.io/')))
                      externalTrafficPolicy:
                        description: |-
                          ExternalTrafficPolicy is Cluster, or Local, which routes external clients only to members on the receiving node and preserves
                          their source address.
                        enum:
                        - Cluster
                        - Local
                        type: string
                      ipFamilies:
                        description: IPFamilies are IPv4, IPv6 or both. The first
                          cannot be changed once the Service exists.
                        items:
                          enum:
                          - IPv4
                          - IPv6
                          type: string
                        maxItems: 2
                        type: array
                        x-kubernetes-list-type: atomic
                      ipFamilyPolicy:
                        description: IPFamilyPolicy is SingleStack, PreferDualStack
                          or RequireDualStack.
                        enum:
                        - SingleStack
                        - PreferDualStack
                        - RequireDualStack
                        type: string
                      labels:
                        additionalProperties:
                          maxLength: 63
                          type: string
                          x-kubernetes-validations:
                          - message: a label value must be up to 63 letters, digits,
                              -, _ and ., with a letter or digit first and last
                            rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                        description: Labels are added to the Service. Some load balancers
                          choose the address by them.
                        maxProperties: 32
                        type: object
                        x-kubernetes-validations:
                        - message: 'labels must have label names as keys: [prefix/]name,
                            with up to 63 letters, digits, -, _ and . in the name,
                            but not etcd.etcd.io/* or app.kubernetes.io/name, instance
                            and managed-by, which the operator sets'
                          rule: self.all(k,k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&k.indexOf('/')<=253&&!(k.startsWith('etcd.etcd.io/')||k
                            in ['app.kubernetes.io/name','app.kubernetes.io/instance','app.kubernetes.io/managed-by']))
                      loadBalancerClass:
                        description: LoadBalancerClass selects the load balancer implementation.
                          It cannot be changed while the type is LoadBalancer.
                        maxLength: 317
                        pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                        type: string
                      loadBalancerSourceRanges:
                        description: LoadBalancerSourceRanges are the CIDRs that may
                          connect to the load balancer, such as 192.0.2.0/24.
                        items:
                          maxLength: 43
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: loadBalancerSourceRanges must be blocks of addresses,
                            e.g. 192.0.2.0/24 or 2001:db8::/32
                          rule: self.all(r,isCIDR(r))
                      name:
                        description: Name of the Service. Defaults to <cluster>-client.
                          It cannot be changed.
                        maxLength: 63
                        pattern: ^[a-z]([-a-z0-9]*[a-z0-9])?$
                        type: string
                      nodePort:
                        description: NodePort is the port on every node. If unset,
                          Kubernetes allocates one.
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                      trafficDistribution:
                        description: TrafficDistribution sets a routing preference,
                          such as PreferClose for members in the client's zone.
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
                      rule: self.type!='ClusterIP'||!(has(self.nodePort)||has(self.externalTrafficPolicy))
                    - message: loadBalancerClass, loadBalancerSourceRanges and allocateLoadBalancerNodePorts
                        need the type LoadBalancer
                      rule: self.type=='LoadBalancer'||!(has(self.loadBalancerClass)||has(self.loadBalancerSourceRanges)||has(self.allocateLoadBalancerNodePorts))
                    - message: two ipFamilies need the ipFamilyPolicy PreferDualStack
                        or RequireDualStack
                      rule: '!has(self.ipFamilies)||size(self.ipFamilies)<2||has(self.ipFamilyPolicy)&&self.ipFamilyPolicy!=''SingleStack'''
                    - message: 'name cannot be changed: clients would lose their address.
                        To add a name, create your own Service'
                      reason: FieldValueForbidden
                      rule: has(self.name) ? has(oldSelf.name)&&self.name==oldSelf.name:!has(oldSelf.name)
                  memberAddresses:
                    description: MemberAddresses is Services (default) or PodNames.
                      It is immutable.
                    enum:
                    - Services
                    - PodNames
                    type: string
                type: object
                x-kubernetes-validations:
                - fieldPath: .memberAddresses
                  message: 'cannot be changed: restore into a new cluster'
                  reason: FieldValueForbidden
                  rule: (has(self.memberAddresses)&&self.memberAddresses=='PodNames')==(has(oldSelf.memberAddresses)&&oldSelf.memberAddresses=='PodNames')
              size:
                default: 3
                description: |-
                  Size is the number of members: 1, 3, 5, 7 or 9. An even number tolerates no more failures than the odd number below it
                  (https://etcd.io/docs/v3.6/faq/#why-an-odd-number-of-cluster-members). 0 hibernates the cluster: all pods stop and the PVCs
                  are kept, which is not allowed with storage.medium Memory. New members join as learners, and members leave etcd before their
                  pod and PVCs are deleted.
                format: int32
                maximum: 9
                minimum: 0
                type: integer
                x-kubernetes-validations:
                - messageExpression: '''spec.size must be 0, 1, 3, 5, 7 or 9, not
                    %d: an even number of members tolerates no more failures than
                    %d; use %d or %d''.format([self,self - 1,self - 1,self+1])'
                  rule: self==0||self%2==1
              storage:
                default:
                  medium: Disk
                  retention:
                    whenDeleted: Retain
                    whenScaled: Delete
                  size: 10Gi
                description: Storage configures the members' volumes.
                properties:
                  annotations:
                    additionalProperties:
                      maxLength: 4096
                      type: string
                    description: Annotations are added to all PVCs, including existing
                      ones.
                    maxProperties: 32
                    type: object
                    x-kubernetes-validations:
                    - message: 'annotations keys must be annotation names: [prefix/]name,
                        with up to 63 letters, digits, -, _ and . in the name'
                      rule: self.all(k,k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&k.indexOf('/')<=253)
                    - message: 'annotations must not use etcd.etcd.io/, pv.kubernetes.io/,
                        volume.kubernetes.io/ or volume.beta.kubernetes.io/: the operator
                        and Kubernetes set them. For a StorageClass, use storageClassName'
                      rule: self.all(k,!k.matches('^(etcd[.]etcd|(pv|volume|volume[.]beta)[.]kubernetes)[.]io/'))
                  autoGrow:
                    description: AutoGrow expands the data volumes automatically as
                      the database grows.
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
                        description: ThresholdPercent triggers an expansion, from
                          50 to 95. It is the database size as a percentage of the
                          default quota for the volume.
                        format: int32
                        maximum: 95
                        minimum: 50
                        type: integer
                    required:
                    - limit
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .limit
                      messageExpression: '''spec.storage.autoGrow.limit is %s, must
                        be a quantity from 64Mi to 64Ti, e.g. 50Gi''.format([self.limit])'
                      rule: size(string(self.limit))<=32&&isQuantity(string(self.limit))&&quantity(string(self.limit)).compareTo(quantity('64Mi'))>=0&&quantity(string(self.limit)).compareTo(quantity('64Ti'))<=0
                  labels:
                    additionalProperties:
                      maxLength: 63
                      type: string
                      x-kubernetes-validations:
                      - message: a label value must be up to 63 letters, digits, -,
                          _ and ., with a letter or digit first and last
                        rule: self.matches('^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$')
                    description: Labels are added to all PVCs, including existing
                      ones.
                    maxProperties: 32
                    type: object
                    x-kubernetes-validations:
                    - message: 'labels keys must be label names: [prefix/]name, with
                        up to 63 letters, digits, -, _ and . in the name'
                      rule: self.all(k,k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')&&k.indexOf('/')<=253)
                    - message: 'labels must not set etcd.etcd.io/* or app.kubernetes.io/name,
                        instance and managed-by: the operator sets them'
                      rule: self.all(k,!(k.startsWith('etcd.etcd.io/')||k in ['app.kubernetes.io/name','app.kubernetes.io/instance','app.kubernetes.io/managed-by']))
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
                    description: Retention controls what happens to PVCs that are
                      no longer used.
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
                      Size of each member's data volume, from 64Mi to 64Ti. A larger size expands the PVCs if the StorageClass allows it. A smaller
                      size replaces the members one at a time, unless it is the default. etcd's quota defaults to 20% to 42% of this size and at
                      most 8 GiB; the rest is for the WAL and a second copy of the database. Below 512Mi, the WAL may not fit.
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                    x-kubernetes-int-or-string: true
                  storageClassName:
                    description: |-
                      StorageClassName is the StorageClass of the data volumes. Defaults to the default StorageClass. Changing it replaces the
                      members one at a time, adding each new member before removing an old one.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'spec.storage.storageClassName must be the name of
                        a StorageClass: at most 253 lower-case letters, digits, ''-''
                        and ''.'', e.g. fast'
                      rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                  volumeAttributesClassName:
                    description: |-
                      VolumeAttributesClassName is the VolumeAttributesClass of the data volumes, which sets driver options such as IOPS. Changing
                      it modifies the volumes in place. If you unset it, existing volumes keep their class.
                    maxLength: 253
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    type: string
                  wal:
                    description: |-
                      WAL puts the write-ahead log on a separate volume, so that its fsyncs do not compete with the database
                      (https://etcd.io/docs/v3.6/op-guide/hardware/#disks). Adding or removing it replaces the members one at a time.
                    properties:
                      size:
                        anyOf:
                        - type: integer
                        - type: string
                        default: 2Gi
                        description: |-
                          Size of each member's WAL volume, from 512Mi to 64Ti. A larger size expands the PVCs. A smaller size replaces the members one
                          at a time, unless it is the default.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                        x-kubernetes-int-or-string: true
                      storageClassName:
                        description: |-
                          StorageClassName is the StorageClass of the WAL volumes. Defaults to the default StorageClass. Changing it replaces the
                          members one at a time.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'wal.storageClassName must be the name of a StorageClass:
                            at most 253 lower-case letters, digits, ''-'' and ''.'',
                            e.g. fast'
                          rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                      volumeAttributesClassName:
                        description: VolumeAttributesClassName is the VolumeAttributesClass
                          of the WAL volumes.
                        maxLength: 253
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .size
                      messageExpression: '''spec.storage.wal.size is %s, must be a
                        quantity from 512Mi to 64Ti, e.g. 10Gi: etcd keeps five log
                        segments of 64 MB and writes a sixth''.format([self.size])'
                      rule: size(string(self.size))<=32&&isQuantity(string(self.size))&&quantity(string(self.size)).compareTo(quantity('512Mi'))>=0&&quantity(string(self.size)).compareTo(quantity('64Ti'))<=0
                type: object
                x-kubernetes-validations:
                - fieldPath: .medium
                  messageExpression: '''medium cannot be changed from %s to %s: data
                    would have to move between disk and memory; create a new cluster
                    and restore into it''.format([oldSelf.medium,self.medium])'
                  rule: self.medium==oldSelf.medium
                - fieldPath: .size
                  messageExpression: '''spec.storage.size is %s, must be a quantity
                    from 64Mi to 64Ti, e.g. 10Gi: the log segments of etcd alone take
                    64 MB''.format([self.size])'
                  rule: size(string(self.size))<=32&&isQuantity(string(self.size))&&quantity(string(self.size)).compareTo(quantity('64Mi'))>=0&&quantity(string(self.size)).compareTo(quantity('64Ti'))<=0
                - fieldPath: .storageClassName
                  message: 'spec.storage.storageClassName must not be set with spec.storage.medium
                    Memory: there is no volume to provision'
                  rule: self.medium!='Memory'||!has(self.storageClassName)
                - fieldPath: .wal
                  message: 'wal must not be set with spec.storage.medium Memory: there
                    is no volume to separate'
                  rule: self.medium!='Memory'||!has(self.wal)
                - fieldPath: .autoGrow
                  message: 'spec.storage.autoGrow must not be set with spec.storage.medium
                    Memory: there is no volume to grow'
                  rule: self.medium!='Memory'||!has(self.autoGrow)
                - fieldPath: .autoGrow.limit
                  messageExpression: '''spec.storage.autoGrow.limit is %s, must not
                    be less than spec.storage.size %s: volumes start at the size and
                    grow up to the limit''.format([self.autoGrow.limit,self.size])'
                  rule: '!has(self.autoGrow)||!isQuantity(string(self.autoGrow.limit))||!isQuantity(string(self.size))||quantity(string(self.autoGrow.limit)).compareTo(quantity(string(self.size)))>=0'
              version:
                default: 3.6.18
                description: |-
                  Version is the etcd version, such as 3.6.18. The image tag is this version with a leading "v". 3.5, 3.6 and 3.7 are
                  supported. The operator upgrades through every required minor and patch version, and status.version shows the progress. The
                  lowest downgrade targets are 3.5.26 and 3.6.11.
                maxLength: 64
                minLength: 5
                type: string
                x-kubernetes-validations:
                - message: spec.version must be MAJOR.MINOR.PATCH without a leading
                    v, of etcd 3.5, 3.6 or 3.7, e.g. 3.6.18
                  rule: self.matches('^3[.][567][.](0|[1-9][0-9]{0,3})(-(0|[1-9][0-9]*|[0-9]*[A-Za-z-][0-9A-Za-z-]*)([.](0|[1-9][0-9]*|[0-9]*[A-Za-z-][0-9A-Za-z-]*))*)?$')
                - message: spec.version 3.5.0 to 3.5.10 have no /livez and /readyz,
                    by which pods are probed, and 3.5.0 to 3.5.2 can corrupt data
                    (https://etcd.io/docs/v3.5/op-guide/data_corruption); use 3.5.11
                    or later
                  rule: '!self.matches(''^3[.]5[.]([0-9]|10)(-|$)'')'
                - messageExpression: '''spec.version cannot be downgraded from %s
                    to %s: a 3.5 before 3.5.26 can resurrect removed members at the
                    next upgrade (https://etcd.io/docs/v3.6/upgrades/upgrade_3_6/);
                    use 3.5.26 or later''.format([oldSelf,self])'
                  rule: '!oldSelf.matches(''^3[.][67][.]'')||!self.matches(''^3[.]5[.]([0-9]|1[0-9]|2[0-5])(-|$)'')'
                - messageExpression: '''spec.version cannot be downgraded from %s
                    to %s: between 3.6 and 3.7 only 3.6.11 or later is supported by
                    etcd (https://etcd.io/docs/v3.7/upgrades/upgrade_3_7/); use 3.6.11
                    or later''.format([oldSelf,self])'
                  rule: '!oldSelf.startsWith(''3.7.'')||!self.matches(''^3[.]6[.]([0-9]|10)(-|$)'')'
            type: object
            x-kubernetes-validations:
            - fieldPath: .size
              message: 'spec.size 0 (hibernated) needs spec.storage.medium Disk, not
                Memory: a cluster in memory would lose its data'
              reason: FieldValueInvalid
              rule: self.size!=0||self.storage.medium!='Memory'
            - fieldPath: .config
              messageExpression: '''spec.config[quota-backend-bytes] is %s bytes,
                must not be larger than spec.storage.size %s: the volume would fill
                up before etcd rejects writes''.format([self.config[''quota-backend-bytes''],self.storage.size])'
              optionalOldSelf: true
              rule: '!has(self.config)||!(''quota-backend-bytes'' in self.config)||!self.config[''quota-backend-bytes''].matches(''^[0-9]{1,15}$'')||!isQuantity(string(self.storage.size))||(oldSelf.hasValue()&&has(oldSelf.value().config)&&oldSelf.value().config==self.config&&string(oldSelf.value().storage.size)==string(self.storage.size))||quantity(self.config[''quota-backend-bytes'']).compareTo(quantity(string(self.storage.size)))<=0'
            - fieldPath: .config
              message: 'spec.config[unsafe-no-fsync] must not be true with spec.storage.medium
                Disk: acknowledged writes would be lost when a node fails'
              optionalOldSelf: true
              rule: '!has(self.config)||!(''unsafe-no-fsync'' in self.config)||self.config[''unsafe-no-fsync'']!=''true''||self.storage.medium==''Memory''||(oldSelf.hasValue()&&has(oldSelf.value().config)&&oldSelf.value().config==self.config)'
            - fieldPath: .config
              messageExpression: '''spec.config must not set %s with spec.version
                %s: etcd 3.7 has no experimental- flags and would not start; use the
                name without experimental-, or feature-gates''.format([self.config.filter(k,k.startsWith(''experimental-'')),self.version])'
              optionalOldSelf: true
              rule: '!has(self.config)||!self.version.startsWith(''3.7.'')||(oldSelf.hasValue()&&has(oldSelf.value().config)&&oldSelf.value().config==self.config&&oldSelf.value().version==self.version)||self.config.all(k,!k.startsWith(''experimental-''))'
            - fieldPath: .config
              message: 'spec.config[feature-gates] must not name FastLeaseKeepAlive
                or PriorityRequest with spec.version 3.6: etcd knows them from 3.7
                on'
              messageExpression: '''spec.config[feature-gates] is %s, must not name
                FastLeaseKeepAlive or PriorityRequest with spec.version %s: etcd knows
                them from 3.7 on and would not start''.format([self.config[''feature-gates''],self.version])'
              optionalOldSelf: true
              rule: '!has(self.config)||!self.version.startsWith(''3.6.'')||!(''feature-gates''
                in self.config)||(oldSelf.hasValue()&&has(oldSelf.value().config)&&oldSelf.value().config==self.config&&oldSelf.value().version==self.version)||!self.config[''feature-gates''].matches(''FastLeaseKeepAlive|PriorityRequest'')'
            - fieldPath: .bootstrap
              message: 'spec.bootstrap needs spec.storage.medium Disk, not Memory:
                the backup is restored onto volumes before the members start'
              reason: FieldValueInvalid
              rule: '!has(self.bootstrap)||self.storage.medium!=''Memory'''
            - fieldPath: .bootstrap
              message: 'spec.bootstrap cannot be added: use an EtcdRestore to replace
                the data, or create another EtcdCluster'
              reason: FieldValueForbidden
              rule: '!has(self.bootstrap)||has(oldSelf.bootstrap)'
            - fieldPath: .backup.initialData
              message: spec.backup.initialData Latest needs spec.storage.medium Disk,
                not Memory
              rule: '!has(self.backup)||!has(self.backup.initialData)||self.backup.initialData!=''Latest''||self.storage.medium!=''Memory'''
            - fieldPath: .bootstrap.mirror
              message: 'spec.bootstrap.mirror cannot return to Follow: clients may
                have written since the cut-over; create another cluster'
              reason: FieldValueForbidden
              rule: '!has(self.bootstrap)||!has(self.bootstrap.mirror)||!has(oldSelf.bootstrap)||!has(oldSelf.bootstrap.mirror)||self.bootstrap.mirror==''CutOver''||oldSelf.bootstrap.mirror==''Follow'''
            - fieldPath: .bootstrap.source
              message: spec.bootstrap.source requires spec.backup.store, where its
                snapshot is stored
              optionalOldSelf: true
              reason: FieldValueRequired
              rule: oldSelf.hasValue()||!has(self.bootstrap)||!has(self.bootstrap.source)||has(self.backup)
            - fieldPath: .image
              messageExpression: '''spec.image is %s, which by its tag is of another
                minor version of etcd than spec.version %s: set both''.format([self.image,self.version])'
              reason: FieldValueInvalid
              rule: '!has(self.image)||!self.image.matches('':v?[0-9]+[.][0-9]+[.][0-9]+[^/]*$'')||self.image.contains('':''+self.version.substring(0,4))||self.image.contains('':v''+self.version.substring(0,4))'
            - fieldPath: .migration
              message: 'spec.migration and spec.bootstrap are mutually exclusive:
                a migration gets its data from the members of its source'
              rule: '!has(self.migration)||!has(self.bootstrap)'
            - fieldPath: .migration
              message: spec.migration needs spec.storage.medium Disk, not Memory
              rule: '!has(self.migration)||self.storage.medium!=''Memory'''
            - fieldPath: .migration
              message: 'spec.migration cannot be added to an existing cluster: create
                another EtcdCluster'
              rule: '!has(self.migration)||has(oldSelf.migration)'
            - fieldPath: .config
              messageExpression: '''spec.config must not set %s with spec.version
                %s: etcd 3.5 does not know the flag and would not start; remove it
                (or use the name with experimental- before it, where there is one)''.format([self.config.filter(k,k
                in [''bootstrap-defrag-threshold-megabytes'',''compact-hash-check-time'',''compaction-batch-limit'',''compaction-sleep-interval'',''corrupt-check-time'',''distributed-tracing-address'',''distributed-tracing-instance-id'',''distributed-tracing-sampling-rate'',''distributed-tracing-service-name'',''downgrade-check-time'',''enable-distributed-tracing'',''experimental-warning-unary-request-duration'',''feature-gates'',''max-learners'',''memory-mlock'',''snapshot-catchup-entries'',''warning-apply-duration'',''warning-unary-request-duration'',''watch-progress-notify-interval'']),self.version])'
              optionalOldSelf: true
              rule: '!has(self.config)||!self.version.startsWith(''3.5.'')||(oldSelf.hasValue()&&has(oldSelf.value().config)&&oldSelf.value().config==self.config&&oldSelf.value().version==self.version)||self.config.all(k,!(k
                in [''bootstrap-defrag-threshold-megabytes'',''compact-hash-check-time'',''compaction-batch-limit'',''compaction-sleep-interval'',''corrupt-check-time'',''distributed-tracing-address'',''distributed-tracing-instance-id'',''distributed-tracing-sampling-rate'',''distributed-tracing-service-name'',''downgrade-check-time'',''enable-distributed-tracing'',''experimental-warning-unary-request-duration'',''feature-gates'',''max-learners'',''memory-mlock'',''snapshot-catchup-entries'',''warning-apply-duration'',''warning-unary-request-duration'',''watch-progress-notify-interval'']))'
          status:
            default:
              observedGeneration: -1
            description: |-
              Status is the observed state of the cluster.

              Until the operator writes it, observedGeneration is -1, so that deployment tools wait.
            properties:
              aliases:
                description: Aliases are the addresses of spec.services.aliases.
                items:
                  properties:
                    clusterIP:
                      maxLength: 45
                      type: string
                    name:
                      maxLength: 63
                      type: string
                  required:
                  - clusterIP
                  - name
                  type: object
                maxItems: 4
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              ambientMesh:
                description: |-
                  AmbientMesh is Excluded if the operator keeps the cluster's pods out of Istio's ambient mesh, or Inherited if their
                  namespace decides.
                maxLength: 32
                type: string
              archive:
                description: Archive is how far the continuous archive is known to
                  reach.
                properties:
                  base:
                    maxLength: 512
                    type: string
                  clusterID:
                    maxLength: 32
                    type: string
                  completeUntil:
                    format: date-time
                    type: string
                  lastGapEnd:
                    format: date-time
                    type: string
                  observedAt:
                    format: date-time
                    type: string
                  revision:
                    format: int64
                    type: integer
                  store:
                    maxLength: 64
                    type: string
                type: object
              auth:
                description: Auth is the state of authentication. It is set while
                  authentication is enabled or changing.
                properties:
                  clientsBlocked:
                    type: boolean
                  hash:
                    maxLength: 64
                    type: string
                  mode:
                    enum:
                    - Disabled
                    - Enabled
                    type: string
                  revision:
                    format: int64
                    type: integer
                  roles:
                    items:
                      maxLength: 64
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  tokenType:
                    enum:
                    - JWT
                    - Simple
                    type: string
                  users:
                    items:
                      properties:
                        login:
                          enum:
                          - Password
                          - Certificate
                          type: string
                        name:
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
                description: Backup has the results of drills.
                properties:
                  chosenDrill:
                    properties:
                      backup:
                        maxLength: 63
                        type: string
                      corrupt:
                        maxLength: 512
                        type: string
                      endedAt:
                        format: date-time
                        type: string
                      keys:
                        format: int64
                        type: integer
                      message:
                        maxLength: 32768
                        type: string
                      outcome:
                        enum:
                        - Running
                        - Succeeded
                        - Failed
                        type: string
                      request:
                        maxLength: 64
                        type: string
                      revision:
                        format: int64
                        type: integer
                      scheduledAt:
                        format: date-time
                        type: string
                      seconds:
                        format: int64
                        type: integer
                    type: object
                  drill:
                    properties:
                      backup:
                        maxLength: 63
                        type: string
                      corrupt:
                        maxLength: 512
                        type: string
                      endedAt:
                        format: date-time
                        type: string
                      keys:
                        format: int64
                        type: integer
                      message:
                        maxLength: 32768
                        type: string
                      outcome:
                        enum:
                        - Running
                        - Succeeded
                        - Failed
                        type: string
                      request:
                        maxLength: 64
                        type: string
                      revision:
                        format: int64
                        type: integer
                      scheduledAt:
                        format: date-time
                        type: string
                      seconds:
                        format: int64
                        type: integer
                    type: object
                  drillRequest:
                    maxLength: 64
                    type: string
                  drillRevision:
                    format: int64
                    type: integer
                  drillSucceededAt:
                    format: date-time
                    type: string
                  drillTook:
                    maxLength: 32
                    type: string
                  drillWaitsFor:
                    maxLength: 32768
                    type: string
                type: object
              bootstrapMembers:
                description: |-
                  BootstrapMembers are the initial members. They are recorded before the first one is created, and do not change when they are
                  replaced.
                items:
                  maxLength: 63
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              clusterID:
                description: ClusterID is the etcd cluster ID in hexadecimal. Once
                  it is set, the cluster is never bootstrapped again.
                maxLength: 32
                type: string
              conditions:
                description: |-
                  Conditions include Available (a quorum serves linearizable reads and writes), Progressing (a change is running or waiting)
                  and Degraded (the cluster has a problem). Ready, Reconciling and Stalled summarize them for deployment tools.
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
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              dataCheck:
                description: DataCheck is the result of the last consistency check.
                properties:
                  agreedAt:
                    format: date-time
                    type: string
                  alarm:
                    type: boolean
                  comparedAt:
                    format: date-time
                    type: string
                  differs:
                    type: boolean
                  error:
                    maxLength: 1024
                    type: string
                  failedAt:
                    format: date-time
                    type: string
                  failures:
                    format: int32
                    type: integer
                  revision:
                    format: int64
                    type: integer
                  wrong:
                    items:
                      properties:
                        member:
                          maxLength: 63
                          type: string
                        since:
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
              encryptsBackups:
                description: |-
                  EncryptsBackups reports that spec.backup.encryption last had recipients, also in an earlier EtcdCluster on these PVCs. While
                  that field is then unset, backups wait.
                type: boolean
              endpoints:
                description: Endpoints are the URL of the client Service, followed
                  by the client URLs of the members.
                items:
                  maxLength: 512
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              incidents:
                description: Incidents are the last 20 failures, newest first.
                items:
                  properties:
                    class:
                      maxLength: 32
                      type: string
                    done:
                      maxLength: 1024
                      type: string
                    endedAt:
                      format: date-time
                      type: string
                    members:
                      items:
                        maxLength: 63
                        type: string
                      maxItems: 32
                      type: array
                      x-kubernetes-list-type: atomic
                    message:
                      maxLength: 512
                      type: string
                    number:
                      format: int32
                      type: integer
                    reason:
                      maxLength: 64
                      type: string
                    restarts:
                      format: int32
                      type: integer
                    returnedAt:
                      format: date-time
                      type: string
                    secondsWithoutWrites:
                      format: int64
                      type: integer
                    severity:
                      enum:
                      - warning
                      - critical
                      type: string
                    startedAt:
                      format: date-time
                      type: string
                    times:
                      format: int32
                      type: integer
                  required:
                  - number
                  type: object
                maxItems: 20
                type: array
                x-kubernetes-list-type: atomic
              leader:
                description: Leader is the name of the current leader.
                maxLength: 63
                type: string
              lineage:
                description: |-
                  Lineage is Continued if the cluster got the data of an earlier one with its name, and otherwise New. It is set
                  when the cluster first serves clients. In a continued cluster, an EtcdRestore waits for an approval.
                enum:
                - New
                - Continued
                type: string
              maintenance:
                description: Maintenance is the state of compaction and the growth
                  of the databases.
                properties:
                  compactedAt:
                    format: date-time
                    type: string
                  compactedRevision:
                    format: int64
                    type: integer
                  compaction:
                    enum:
                    - Periodic
                    - Disabled
                    type: string
                  largestPrefixes:
                    items:
                      properties:
                        keys:
                          format: int64
                          type: integer
                        prefix:
                          maxLength: 128
                          type: string
                        size:
                          anyOf:
                          - type: integer
                          - type: string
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
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                    x-kubernetes-int-or-string: true
                  minQuota:
                    anyOf:
                    - type: integer
                    - type: string
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                    x-kubernetes-int-or-string: true
                  nextRevision:
                    format: int64
                    type: integer
                  nextRevisionAt:
                    format: date-time
                    type: string
                  quota:
                    anyOf:
                    - type: integer
                    - type: string
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                    x-kubernetes-int-or-string: true
                  sizeClass:
                    maxLength: 32
                    type: string
                  sizes:
                    items:
                      properties:
                        at:
                          format: date-time
                          type: string
                        dbSize:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                          x-kubernetes-int-or-string: true
                      required:
                      - at
                      - dbSize
                      type: object
                    maxItems: 2
                    type: array
                    x-kubernetes-list-type: atomic
                  sizing:
                    maxLength: 32
                    type: string
                type: object
              measuredAt:
                description: |-
                  MeasuredAt is when the database sizes and revisions were last updated. They are refreshed with every other status change, and
                  otherwise at most once a minute.
                format: date-time
                type: string
              memberCount:
                description: MemberCount is the number of members in etcd's member
                  list.
                format: int32
                type: integer
              members:
                description: Members lists every member that exists in etcd or in
                  Kubernetes.
                items:
                  properties:
                    dbSize:
                      anyOf:
                      - type: integer
                      - type: string
                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                      x-kubernetes-int-or-string: true
                    dbSizeInUse:
                      anyOf:
                      - type: integer
                      - type: string
                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                      x-kubernetes-int-or-string: true
                    defragmentationError:
                      maxLength: 1024
                      type: string
                    defragmentedAt:
                      format: date-time
                      type: string
                    defragmentedFor:
                      maxLength: 64
                      type: string
                    healthy:
                      type: boolean
                    healthySince:
                      format: date-time
                      type: string
                    id:
                      maxLength: 32
                      type: string
                    lagSeconds:
                      format: int64
                      type: integer
                    message:
                      maxLength: 32768
                      type: string
                    name:
                      maxLength: 63
                      type: string
                    noRoomIn:
                      anyOf:
                      - type: integer
                      - type: string
                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                      x-kubernetes-int-or-string: true
                    raftLag:
                      format: int64
                      type: integer
                    reason:
                      maxLength: 64
                      type: string
                    restarts:
                      format: int32
                      type: integer
                    revision:
                      format: int64
                      type: integer
                    revisionLag:
                      format: int64
                      type: integer
                    role:
                      enum:
                      - leader
                      - voter
                      - learner
                      type: string
                    slowPodUID:
                      maxLength: 64
                      type: string
                    version:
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
                description: NextOrdinal is the number in the name of the next member.
                  Lower numbers are never reused.
                format: int32
                minimum: 0
                type: integer
              notifications:
                description: Notifications records what was sent to the receiver.
                properties:
                  startedAt:
                    format: date-time
                    type: string
                  told:
                    items:
                      properties:
                        alertName:
                          maxLength: 64
                          type: string
                        at:
                          format: date-time
                          type: string
                        incident:
                          format: int32
                          type: integer
                        members:
                          maxLength: 2048
                          type: string
                        state:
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
                  status describes.
                format: int64
                type: integer
              phase:
                description: Phase summarizes the conditions.
                enum:
                - Pending
                - Creating
                - Running
                - Updating
                - Degraded
                - Unavailable
                - Hibernated
                - Restoring
                - Migrating
                - Paused
                - Deleting
                type: string
              quorumLostSince:
                description: QuorumLostSince is when the operator first observed the
                  current quorum loss. It is unset while there is a quorum.
                format: date-time
                type: string
              ready:
                description: Ready is the number of healthy and desired members, such
                  as "3/3".
                maxLength: 16
                type: string
              readyMembers:
                description: ReadyMembers is the number of healthy voters.
                format: int32
                type: integer
              recovery:
                description: Recovery relates the cluster to earlier ones in its store.
                properties:
                  checkedAt:
                    format: date-time
                    type: string
                  digest:
                    maxLength: 64
                    type: string
                  earlier:
                    items:
                      properties:
                        archived:
                          type: boolean
                        backup:
                          maxLength: 1024
                          type: string
                        compaction:
                          enum:
                          - Periodic
                          - Disabled
                          type: string
                        concurrent:
                          type: boolean
                        directory:
                          maxLength: 1024
                          type: string
                        keys:
                          format: int64
                          type: integer
                        pointInTime:
                          format: date-time
                          type: string
                        revision:
                          format: int64
                          type: integer
                        time:
                          format: date-time
                          type: string
                        tokenType:
                          enum:
                          - JWT
                          - Simple
                          type: string
                        uid:
                          maxLength: 1024
                          type: string
                      required:
                      - uid
                      type: object
                    maxItems: 4
                    type: array
                    x-kubernetes-list-type: atomic
                  hash:
                    maxLength: 64
                    type: string
                  initialData:
                    enum:
                    - Empty
                    - Latest
                    type: string
                  source:
                    properties:
                      archived:
                        type: boolean
                      backup:
                        maxLength: 1024
                        type: string
                      compaction:
                        enum:
                        - Periodic
                        - Disabled
                        type: string
                      concurrent:
                        type: boolean
                      directory:
                        maxLength: 1024
                        type: string
                      keys:
                        format: int64
                        type: integer
                      pointInTime:
                        format: date-time
                        type: string
                      revision:
                        format: int64
                        type: integer
                      time:
                        format: date-time
                        type: string
                      tokenType:
                        enum:
                        - JWT
                        - Simple
                        type: string
                      uid:
                        maxLength: 1024
                        type: string
                    required:
                    - uid
                    type: object
                  timeline:
                    maxLength: 64
                    type: string
                type: object
              restores:
                description: Restores are the names of the last EtcdRestores that
                  have started or waited for an approval. Another one with such a
                  name waits.
                items:
                  maxLength: 253
                  type: string
                maxItems: 200
                type: array
                x-kubernetes-list-type: atomic
              rollout:
                description: Rollout is the pending or running change. It is only
                  set with a maintenance window or a rollout limit.
                properties:
                  phase:
                    enum:
                    - WaitingForWindow
                    - Queued
                    - Active
                    type: string
                  since:
                    format: date-time
                    type: string
                  windowOpensAt:
                    format: date-time
                    type: string
                required:
                - phase
                - since
                type: object
              secondary:
                description: Secondary is the progress of the secondary store.
                properties:
                  completeUntil:
                    format: date-time
                    type: string
                  storesHash:
                    maxLength: 64
                    type: string
                type: object
              selector:
                description: Selector selects the members' pods, for the scale subresource.
                maxLength: 1024
                type: string
              version:
                description: Version is the lowest etcd version that a member runs.
                maxLength: 64
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - messageExpression: '''metadata.name %s has %d characters, must have at most
            40: the names of StatefulSets, Services and pods are derived from it''.format([self.metadata.name,size(self.metadata.name)])'
          optionalOldSelf: true
          rule: oldSelf.hasValue()||size(self.metadata.name)<=40
        - message: 'metadata.name must be a DNS label: lower-case letters, digits
            and -'
          messageExpression: '''metadata.name %s must be a DNS label (lower-case letters,
            digits and -, a letter first, no dots): Service and host names are derived
            from it''.format([self.metadata.name])'
          optionalOldSelf: true
          rule: oldSelf.hasValue()||self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
        - fieldPath: .spec.bootstrap
          message: 'spec.bootstrap cannot be changed once the cluster has its data:
            use an EtcdRestore to replace the data'
          reason: FieldValueForbidden
          rule: '!has(self.spec.bootstrap)||!has(self.status)||!has(self.status.clusterID)||!has(oldSelf.spec.bootstrap)||has(self.spec.bootstrap.backupRef)==has(oldSelf.spec.bootstrap.backupRef)&&(!has(self.spec.bootstrap.backupRef)||self.spec.bootstrap.backupRef==oldSelf.spec.bootstrap.backupRef)&&has(self.spec.bootstrap.source)==has(oldSelf.spec.bootstrap.source)&&(!has(self.spec.bootstrap.source)||self.spec.bootstrap.source==oldSelf.spec.bootstrap.source)&&has(self.spec.bootstrap.revision)==has(oldSelf.spec.bootstrap.revision)&&(!has(self.spec.bootstrap.revision)||self.spec.bootstrap.revision==oldSelf.spec.bootstrap.revision)&&has(self.spec.bootstrap.pointInTime)==has(oldSelf.spec.bootstrap.pointInTime)&&(!has(self.spec.bootstrap.pointInTime)||self.spec.bootstrap.pointInTime==oldSelf.spec.bootstrap.pointInTime)&&has(self.spec.bootstrap.latest)==has(oldSelf.spec.bootstrap.latest)&&(!has(self.spec.bootstrap.latest)||self.spec.bootstrap.latest==oldSelf.spec.bootstrap.latest)&&has(self.spec.bootstrap.mirror)==has(oldSelf.spec.bootstrap.mirror)'
        - fieldPath: .spec.security.tls.client.source.secrets
          messageExpression: '''spec.security.tls.client.source.secrets must not name
            %s-server-tls, %s-operator-tls or %s-client-ca: the operator writes Secrets
            with these names; give yours another name''.format([self.metadata.name,self.metadata.name,self.metadata.name])'
          optionalOldSelf: true
          rule: '!self.spec.?security.?tls.?client.?source.?secrets.hasValue()||![self.spec.security.tls.client.source.secrets.server.name,self.spec.security.tls.client.source.secrets.operator.name].exists(n,n
            in [self.metadata.name+''-server-tls'',self.metadata.name+''-operator-tls'',self.metadata.name+''-client-ca''])||oldSelf.hasValue()&&oldSelf.value().spec.?security.?tls.?client.?source.?secrets.hasValue()&&oldSelf.value().spec.security.tls.client.source.secrets==self.spec.security.tls.client.source.secrets'
        - fieldPath: .spec.security.tls.peer.source.secrets
          messageExpression: '''spec.security.tls.peer.source.secrets must not name
            %s-peer-tls or %s-peer-ca: the operator writes Secrets with these names;
            give yours another name''.format([self.metadata.name,self.metadata.name])'
          optionalOldSelf: true
          rule: '!self.spec.?security.?tls.?peer.?source.?secrets.hasValue()||![self.spec.security.tls.peer.source.secrets.member.name].exists(n,n
            in [self.metadata.name+''-peer-tls'',self.metadata.name+''-peer-ca''])||oldSelf.hasValue()&&oldSelf.value().spec.?security.?tls.?peer.?source.?secrets.hasValue()&&oldSelf.value().spec.security.tls.peer.source.secrets==self.spec.security.tls.peer.source.secrets'
        - fieldPath: .spec.services.client.name
          message: 'spec.services.client.name must not be <cluster>-peer or <cluster>-<number>:
            the operator creates Services with these names'
          rule: '!self.spec.?services.?client.?name.hasValue()||!self.spec.services.client.name.startsWith(self.metadata.name+''-'')||!self.spec.services.client.name.substring(size(self.metadata.name)+1).matches(''^(peer|[0-9]+)$'')'
        - fieldPath: .spec.migration
          message: spec.migration cannot be removed, and spec.size cannot be 0, until
            the migration has completed. To cancel it, set spec.migration.stage to
            Abort and then delete the EtcdCluster
          optionalOldSelf: true
          rule: '!(has(self.spec.migration) ? self.spec.size==0:oldSelf.hasValue()&&has(oldSelf.value().spec.migration))||has(self.status)&&has(self.status.conditions)&&self.status.conditions.exists(c,c.type==''Migrated''&&c.status==''True'')'
        - fieldPath: .spec.bootstrap
          message: spec.bootstrap cannot be removed until the cluster has its data,
            and a mirror has cut over
          reason: FieldValueForbidden
          rule: has(self.spec.bootstrap)||!has(oldSelf.spec.bootstrap)||has(self.status)&&(has(self.status.clusterID)
            ? !has(oldSelf.spec.bootstrap.mirror)||has(self.status.conditions)&&self.status.conditions.all(c,c.type!='Mirrored'||c.status=='True'):has(self.status.conditions)&&self.status.conditions.exists(c,c.reason=='DataVolumesExist'))
        - fieldPath: .spec.security.auth.rootSecret
          messageExpression: '''the root password is in Secret %s: add "rootSecret:
            {name: %s, key: %s}" to spec.security.auth to keep it, or name another
            Secret''.format([oldSelf.spec.security.auth.rootSecret.name,oldSelf.spec.security.auth.rootSecret.name,oldSelf.spec.security.auth.rootSecret.?key.orValue(''password'')])'
          reason: FieldValueRequired
          rule: self.spec.?security.?auth.?rootSecret.hasValue()||!oldSelf.spec.?security.?auth.?rootSecret.hasValue()||self.spec.?security.?auth.?mode.orValue('Disabled')!='Enabled'||oldSelf.spec.security.auth.?mode.orValue('Disabled')!='Enabled'||oldSelf.spec.security.auth.rootSecret.name==self.metadata.name+'-root'&&oldSelf.spec.security.auth.rootSecret.?key.orValue('password')=='password'||oldSelf.spec.security.auth.rootSecret.name==self.spec.?services.?client.?name.orValue('-')&&oldSelf.spec.security.auth.rootSecret.?key.orValue('password')=='etcd-root-password'
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: .status.selector
        specReplicasPath: .spec.size
        statusReplicasPath: .status.memberCount
      status: {}
