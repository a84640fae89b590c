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
  name: etcdbackups.etcd.etcd.io
spec:
  group: etcd.etcd.io
  names:
    kind: EtcdBackup
    listKind: EtcdBackupList
    plural: etcdbackups
    singular: etcdbackup
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - description: Whose data it is
      jsonPath: .spec.clusterRef.name
      name: Cluster
      type: string
    - description: Summary of the conditions
      jsonPath: .status.phase
      name: Status
      type: string
    - description: Whether it was restored on trial, and compared with the cluster
      jsonPath: .status.conditions[?(@.type=="Verified")].status
      name: Verified
      type: string
    - description: The revision of the key space that it has
      jsonPath: .status.revision
      name: Revision
      type: integer
    - description: What it takes in the store
      jsonPath: .status.storedSize
      name: Size
      type: string
    - jsonPath: .status.completedAt
      name: Completed
      type: date
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - description: What is being done, or went wrong
      jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: EtcdBackup is one backup of an EtcdCluster. Creating it takes
          a snapshot, or adopts a backup that is already in a store.
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            description: Spec is the desired backup.
            properties:
              agent:
                description: Agent configures the backup pods. Defaults to the cluster's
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
              clusterRef:
                description: |-
                  ClusterRef is the EtcdCluster in the same namespace. With source or snapshot, it does not have to exist and only determines
                  the path in the store.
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
              deletionPolicy:
                description: |-
                  DeletionPolicy is what happens to the stored data when the EtcdBackup is deleted: Delete or Retain. If it is
                  unset, the data is retained, unless the backup is incomplete, or a schedule created it and it has no annotation
                  etcd.etcd.io/keep.
                enum:
                - Delete
                - Retain
                type: string
              encryption:
                description: |-
                  Encryption encrypts the backup. It defaults to the cluster's spec.backup.encryption for a backup of that cluster, and
                  for any backup without a store of its own. An empty list of recipients turns it off.
                properties:
                  identitySecret:
                    description: IdentitySecret contains a matching private key in
                      identity.txt. It is required to verify and restore a backup.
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
                    - message: 'recipients are public keys of age, as age-keygen prints
                        them: age1 and 58 more letters and digits'
                      rule: self.all(r,r.matches('^age1[02-9ac-hj-np-z]{58}$'))
                required:
                - recipients
                type: object
              from:
                description: From refers to the data of an EtcdBackup in another namespace,
                  whose spec.sharedWith must list this namespace.
                properties:
                  name:
                    description: Name of the EtcdBackup.
                    maxLength: 52
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                  namespace:
                    description: Namespace of the EtcdBackup.
                    maxLength: 63
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                required:
                - name
                - namespace
                type: object
              path:
                description: |-
                  Path adopts an existing backup at <namespace>/<cluster>/<UID>/<backup> below the store's prefix, instead of taking one. The
                  backup can be of any cluster, also from another Kubernetes cluster.
                maxLength: 512
                type: string
                x-kubernetes-validations:
                - message: path is <namespace>/<cluster>/<UID>/<backup>, as kubectl
                    etcd backups list prints it, without the store and its prefix
                  rule: self.matches('^[a-z0-9][-a-z0-9]*/[a-z0-9][-a-z0-9]*/[0-9a-f][-0-9a-f]*/[a-z0-9][-a-z0-9]*$')
              repeat:
                description: Repeat backs up the source on a schedule, by creating
                  copies of this EtcdBackup. Deleting this one stops the schedule.
                properties:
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
                    description: Schedule is a standard cron expression, as in an
                      EtcdCluster.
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
                  suspend:
                    description: Suspend stops the schedule and its retention.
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
                required:
                - schedule
                type: object
              sharedWith:
                description: SharedWith lists the namespaces whose EtcdBackups may
                  refer to this backup. They also need their own Secret for the store.
                items:
                  maxLength: 63
                  minLength: 1
                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: set
              snapshot:
                description: Snapshot imports a file in the store that etcdctl or
                  etcdutl wrote. The file is not changed.
                properties:
                  file:
                    description: File is the name of the file below the store's prefix
                      or path.
                    maxLength: 512
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: file must be the name of a file below the prefix or
                        path of the store, such as old/snapshot.db.gz
                      rule: self.matches('^[ -.0-\\[\\]-~]+(/[ -.0-\\[\\]-~]+)*$')
                    - message: the file of a snapshot must not have . or .. in its
                        path
                      rule: '!self.matches(''(^|/)[.][.]?(/|$)'')'
                  version:
                    description: Version of the etcd that wrote the file, such as
                      3.5.21.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: version must be the version of the etcd that wrote
                        the file, without a v, such as 3.5.21
                      rule: self.matches('^3[.][0-9]{1,3}[.][0-9]{1,3}(-[0-9A-Za-z.-]+)?$')
                required:
                - file
                - version
                type: object
              source:
                description: Source is an external etcd to back up instead of the
                  EtcdCluster.
                properties:
                  credentialsSecret:
                    description: CredentialsSecret is a Secret with username and password,
                      if it requires authentication. Snapshots require the role root.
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
                    description: Endpoints are the client URLs of its members, one
                      for each member. Do not use a load balancer.
                    items:
                      maxLength: 256
                      type: string
                      x-kubernetes-validations:
                      - message: an endpoint must be the client URL of an etcd member,
                          without a path or trailing slash, such as https://10.0.0.1:2379
                        rule: isURL(self)&&self.matches('^https?://([A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?|[[][0-9A-Fa-f:.]+[]])(:[0-9]{1,5})?$')
                    maxItems: 9
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: set
                  tlsSecret:
                    description: TLSSecret is a Secret with its CA in ca.crt, and
                      with tls.crt and tls.key if it requires a client certificate.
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
                - message: endpoints must use https:// if tlsSecret is set, and http://
                    otherwise
                  rule: has(self.tlsSecret) ? self.endpoints.all(e,e.startsWith('https://')):self.endpoints.all(e,e.startsWith('http://'))
              store:
                description: Store is where the backup is stored. Defaults to the
                  cluster's spec.backup.store.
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
                        - message: account is the name of a storage account, of lower-case
                            letters and digits, e.g. mybackups
                          rule: self.matches('^[a-z0-9]+$')
                      caSecret:
                        description: CASecret contains the CA of the endpoint's certificate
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
                        description: CredentialsSecret has the key account-key or
                          sas-token. If unset, agents use the workload identity of
                          their ServiceAccount.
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
                      encryptionScope:
                        description: EncryptionScope that encrypts the blobs. Defaults
                          to the container's scope.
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
                        - message: must be names of letters, digits, _, - and . with
                            no leading dot, separated by single slashes, e.g. prod/etcd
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
                        - message: 'a bucket is given by its name alone, without gs://
                            and a path: lower-case letters, digits, -, _ and ., e.g.
                            etcd-backups'
                          rule: self.matches('^[a-z0-9]([a-z0-9_-]*[a-z0-9])?([.][a-z0-9]([a-z0-9_-]*[a-z0-9])?)*$')
                      caSecret:
                        description: CASecret contains the CA of the endpoint's certificate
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
                            - message: 'must be the name of a Secret: lower-case letters,
                                digits, - and .'
                              rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                        required:
                        - name
                        type: object
                      endpoint:
                        description: Endpoint is the URL of the server. Defaults to
                          Google's endpoint.
                        maxLength: 512
                        type: string
                        x-kubernetes-validations:
                        - message: endpoint is the URL of a server, such as https://s3.example.com:9000
                          rule: isURL(self)&&self.matches('^https?://[^/?#@]+(/[^?#@]*)?$')
                      kmsKeyName:
                        description: KMSKeyName is the full name of the key that encrypts
                          the objects. Defaults to the bucket's key.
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
                        - message: must be names of letters, digits, _, - and . with
                            no leading dot, separated by single slashes, e.g. prod/etcd
                          rule: size(self)==0||self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')&&!self.matches('(^|/)[.]')
                      workloadIdentityProvider:
                        description: WorkloadIdentityProvider is the full name of
                          the workload identity pool provider, for clusters outside
                          GKE.
                        maxLength: 256
                        pattern: ^projects/[0-9]+/locations/global/workloadIdentityPools/[a-z0-9-]+/providers/[a-z0-9-]+$
                        type: string
                    required:
                    - bucket
                    type: object
                  s3:
                    description: S3 is a bucket in Amazon S3 or an S3-compatible server.
                    properties:
                      bucket:
                        description: Bucket is the name of an existing bucket.
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 'a bucket is given by its name alone, without s3://
                            and a path: letters, digits, -, _ and ., e.g. etcd-backups'
                          rule: self.matches('^[A-Za-z0-9]([A-Za-z0-9_:-]*[A-Za-z0-9])?([.][A-Za-z0-9]([A-Za-z0-9_-]*[A-Za-z0-9])?)*$')
                      caSecret:
                        description: CASecret contains the CA of the endpoint's certificate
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
                            - message: 'must be the name of a Secret: lower-case letters,
                                digits, - and .'
                              rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                        required:
                        - name
                        type: object
                      endpoint:
                        description: Endpoint is the URL of the server. Defaults to
                          Amazon's endpoint for the region.
                        maxLength: 512
                        type: string
                        x-kubernetes-validations:
                        - message: endpoint is the URL of a server, such as https://s3.example.com:9000
                          rule: isURL(self)&&self.matches('^https?://[^/?#@]+(/[^?#@]*)?$')
                      kmsKeyID:
                        description: KMSKeyID is the key for aws:kms. Defaults to
                          the bucket's key.
                        maxLength: 512
                        minLength: 1
                        pattern: ^[!-~]+$
                        type: string
                      pathStyle:
                        description: PathStyle puts the bucket into the URL path instead
                          of the host name, as most servers other than Amazon's require.
                        type: boolean
                      prefix:
                        description: Prefix of all object names, without a trailing
                          slash.
                        maxLength: 256
                        type: string
                        x-kubernetes-validations:
                        - message: must be names of letters, digits, _, - and . with
                            no leading dot, separated by single slashes, e.g. prod/etcd
                          rule: size(self)==0||self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')&&!self.matches('(^|/)[.]')
                      region:
                        default: us-east-1
                        description: Region of the bucket.
                        maxLength: 64
                        type: string
                        x-kubernetes-validations:
                        - message: a region has letters, digits, -, _, . and :, e.g.
                            eu-central-1
                          rule: self.matches('^[A-Za-z0-9_.:-]+$')
                      serverSideEncryption:
                        description: 'ServerSideEncryption requests encryption by
                          the server: AES256 or aws:kms. An empty string ends that
                          request.'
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
                        description: ClaimName is the name of the PVC. It must be
                          ReadWriteMany unless all agents and members run on one node.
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
                        - message: must be names of letters, digits, _, - and . with
                            no leading dot, separated by single slashes, e.g. prod/etcd
                          rule: size(self)==0||self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')&&!self.matches('(^|/)[.]')
                    required:
                    - claimName
                    type: object
                type: object
                x-kubernetes-validations:
                - messageExpression: '''endpoint %s must not have a path: use the
                    fields bucket and prefix''.format([has(self.s3) ? self.s3.endpoint:self.gcs.endpoint])'
                  rule: (!has(self.s3)||!has(self.s3.endpoint)||!self.s3.endpoint.matches('^[^/]+//[^/]+/+[^/]'))&&(!has(self.gcs)||!has(self.gcs.endpoint)||!self.gcs.endpoint.matches('^[^/]+//[^/]+/+[^/]'))
                - message: 'a store is exactly one of s3, gcs, azure and volume: set
                    one of them'
                  rule: '[has(self.s3),has(self.gcs),has(self.azure),has(self.volume)].filter(given,given).size()==1'
              verification:
                default: Always
                description: Verification is Always, or Never.
                enum:
                - Always
                - Never
                - Sampled
                type: string
                x-kubernetes-validations:
                - message: 'spec.verification is Always or Never: Sampled is for the
                    schedule of an EtcdCluster'
                  rule: self!='Sampled'
            required:
            - clusterRef
            type: object
            x-kubernetes-validations:
            - message: 'clusterRef cannot be changed: create another EtcdBackup'
              rule: self.clusterRef==oldSelf.clusterRef
            - message: 'store cannot be changed: create another EtcdBackup'
              rule: has(self.store)==has(oldSelf.store)&&(!has(self.store)||self.store==oldSelf.store)
            - message: 'path cannot be changed: create another EtcdBackup'
              rule: has(self.path)==has(oldSelf.path)&&(!has(self.path)||self.path==oldSelf.path)
            - message: 'source cannot be changed: create another EtcdBackup'
              rule: has(self.source)==has(oldSelf.source)&&(!has(self.source)||self.source==oldSelf.source)
            - message: 'path and source are mutually exclusive: set one of them'
              rule: '!has(self.path)||!has(self.source)'
            - message: path requires store
              rule: '!has(self.path)||has(self.store)'
            - message: 'snapshot and from cannot be changed: create another EtcdBackup'
              rule: has(self.snapshot)==has(oldSelf.snapshot)&&(!has(self.snapshot)||self.snapshot==oldSelf.snapshot)&&has(self.from)==has(oldSelf.from)&&(!has(self.from)||self.from==oldSelf.from)
            - message: 'path, source, snapshot and from are mutually exclusive: set
                one of them'
              rule: '[has(self.path)||has(self.source),has(self.snapshot),has(self.from)].filter(given,given).size()<=1'
            - message: 'from refers to data that another namespace owns: remove store,
                and deletionPolicy Delete'
              rule: '!has(self.from)||!has(self.store)&&(!has(self.deletionPolicy)||self.deletionPolicy==''Retain'')'
            - message: 'repeat requires source: to schedule the backups of an EtcdCluster,
                set its spec.backup.schedule'
              rule: '!has(self.repeat)||has(self.source)'
          status:
            default:
              observedGeneration: -1
            description: |-
              Status is the observed state of the backup.

              Until the operator writes it, observedGeneration is -1, so that deployment tools wait.
            properties:
              agent:
                description: Agent is the last agent configuration, which is reused
                  after the EtcdCluster is deleted.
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
              checkedAt:
                description: CheckedAt is when the operator last checked whether the
                  backup is still in the store.
                format: date-time
                type: string
              clusterID:
                description: ClusterID is etcd's ID of the cluster, in hexadecimal.
                maxLength: 32
                type: string
              completedAt:
                description: CompletedAt is when the upload finished.
                format: date-time
                type: string
              conditions:
                description: Conditions include Complete (the backup is in the store)
                  and Verified (a test restore matched the cluster's data).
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
              encryption:
                description: Encryption that was applied to the backup.
                properties:
                  identitySecret:
                    description: IdentitySecret contains a matching private key in
                      identity.txt. It is required to verify and restore a backup.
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
                    - message: 'recipients are public keys of age, as age-keygen prints
                        them: age1 and 58 more letters and digits'
                      rule: self.all(r,r.matches('^age1[02-9ac-hj-np-z]{58}$'))
                required:
                - recipients
                type: object
              hashKV:
                description: |-
                  HashKV is etcd's hash of the key space at that revision. It is omitted if more than 128 MiB of the database is in use,
                  because hashing blocks the member.
                format: int64
                type: integer
              keys:
                description: Keys is the number of keys at that revision.
                format: int64
                type: integer
              lastDrill:
                description: LastDrill is the result of the last finished drill that
                  restored this backup.
                properties:
                  backup:
                    description: Backup is the EtcdBackup that it restores. It is
                      unset if the drill restores the continuous archive.
                    maxLength: 63
                    type: string
                  corrupt:
                    description: Corrupt is the name in the store of the backup or
                      base backup that the drill found corrupt.
                    maxLength: 512
                    type: string
                  endedAt:
                    description: EndedAt is when it ended.
                    format: date-time
                    type: string
                  keys:
                    description: Keys is the number of keys that a successful drill
                      verified.
                    format: int64
                    type: integer
                  message:
                    description: Message describes the result, or the cause of a failure.
                    maxLength: 32768
                    type: string
                  outcome:
                    description: Outcome is Running, Succeeded or Failed.
                    enum:
                    - Running
                    - Succeeded
                    - Failed
                    type: string
                  request:
                    description: Request is the value that the annotation etcd.etcd.io/drill
                      had when it started.
                    maxLength: 64
                    type: string
                  revision:
                    description: Revision that a successful drill restored.
                    format: int64
                    type: integer
                  scheduledAt:
                    description: ScheduledAt is when it was due.
                    format: date-time
                    type: string
                  seconds:
                    description: Seconds is how long the drill took to verify the
                      data or to fail, rounded up.
                    format: int64
                    type: integer
                type: object
              lastFailure:
                description: LastFailure is the last verification or deletion that
                  failed. It decides when the operator retries.
                properties:
                  agentHash:
                    description: AgentHash identifies the settings of the Job's pod.
                      The operator retries when they change.
                    maxLength: 128
                    type: string
                  jobUID:
                    description: JobUID identifies the Job.
                    maxLength: 64
                    type: string
                  locked:
                    description: Locked reports whether the store refused the deletion
                      because of a retention policy or a legal hold.
                    type: boolean
                  message:
                    description: Message is the cause.
                    maxLength: 8192
                    type: string
                  task:
                    description: Task is what the Job was to do.
                    enum:
                    - Verify
                    - Delete
                    type: string
                  time:
                    description: Time is when the operator saw the failure.
                    format: date-time
                    type: string
                required:
                - task
                - time
                type: object
              member:
                description: Member that the snapshot was taken from.
                maxLength: 63
                type: string
              observedGeneration:
                description: ObservedGeneration is the metadata.generation that this
                  status describes.
                format: int64
                type: integer
              path:
                description: Path of the backup below the store's prefix.
                maxLength: 512
                type: string
              phase:
                description: Phase summarizes the conditions.
                enum:
                - Pending
                - Running
                - Verifying
                - Completed
                - Failed
                - Deleting
                type: string
              revision:
                description: Revision at which the backup is compared with the cluster.
                  The backup may contain a few later revisions.
                format: int64
                type: integer
              snapshotSize:
                anyOf:
                - type: integer
                - type: string
                description: SnapshotSize is the size of a member's database after
                  a restore.
                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                x-kubernetes-int-or-string: true
              startedAt:
                description: StartedAt is when the first agent was started.
                format: date-time
                type: string
              store:
                description: Store that contains the backup. It is recorded before
                  anything is uploaded.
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
                        - message: account is the name of a storage account, of lower-case
                            letters and digits, e.g. mybackups
                          rule: self.matches('^[a-z0-9]+$')
                      caSecret:
                        description: CASecret contains the CA of the endpoint's certificate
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
                        description: CredentialsSecret has the key account-key or
                          sas-token. If unset, agents use the workload identity of
                          their ServiceAccount.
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
                      encryptionScope:
                        description: EncryptionScope that encrypts the blobs. Defaults
                          to the container's scope.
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
                        - message: must be names of letters, digits, _, - and . with
                            no leading dot, separated by single slashes, e.g. prod/etcd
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
                        - message: 'a bucket is given by its name alone, without gs://
                            and a path: lower-case letters, digits, -, _ and ., e.g.
                            etcd-backups'
                          rule: self.matches('^[a-z0-9]([a-z0-9_-]*[a-z0-9])?([.][a-z0-9]([a-z0-9_-]*[a-z0-9])?)*$')
                      caSecret:
                        description: CASecret contains the CA of the endpoint's certificate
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
                            - message: 'must be the name of a Secret: lower-case letters,
                                digits, - and .'
                              rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                        required:
                        - name
                        type: object
                      endpoint:
                        description: Endpoint is the URL of the server. Defaults to
                          Google's endpoint.
                        maxLength: 512
                        type: string
                        x-kubernetes-validations:
                        - message: endpoint is the URL of a server, such as https://s3.example.com:9000
                          rule: isURL(self)&&self.matches('^https?://[^/?#@]+(/[^?#@]*)?$')
                      kmsKeyName:
                        description: KMSKeyName is the full name of the key that encrypts
                          the objects. Defaults to the bucket's key.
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
                        - message: must be names of letters, digits, _, - and . with
                            no leading dot, separated by single slashes, e.g. prod/etcd
                          rule: size(self)==0||self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')&&!self.matches('(^|/)[.]')
                      workloadIdentityProvider:
                        description: WorkloadIdentityProvider is the full name of
                          the workload identity pool provider, for clusters outside
                          GKE.
                        maxLength: 256
                        pattern: ^projects/[0-9]+/locations/global/workloadIdentityPools/[a-z0-9-]+/providers/[a-z0-9-]+$
                        type: string
                    required:
                    - bucket
                    type: object
                  s3:
                    description: S3 is a bucket in Amazon S3 or an S3-compatible server.
                    properties:
                      bucket:
                        description: Bucket is the name of an existing bucket.
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 'a bucket is given by its name alone, without s3://
                            and a path: letters, digits, -, _ and ., e.g. etcd-backups'
                          rule: self.matches('^[A-Za-z0-9]([A-Za-z0-9_:-]*[A-Za-z0-9])?([.][A-Za-z0-9]([A-Za-z0-9_-]*[A-Za-z0-9])?)*$')
                      caSecret:
                        description: CASecret contains the CA of the endpoint's certificate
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
                            - message: 'must be the name of a Secret: lower-case letters,
                                digits, - and .'
                              rule: self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')
                        required:
                        - name
                        type: object
                      endpoint:
                        description: Endpoint is the URL of the server. Defaults to
                          Amazon's endpoint for the region.
                        maxLength: 512
                        type: string
                        x-kubernetes-validations:
                        - message: endpoint is the URL of a server, such as https://s3.example.com:9000
                          rule: isURL(self)&&self.matches('^https?://[^/?#@]+(/[^?#@]*)?$')
                      kmsKeyID:
                        description: KMSKeyID is the key for aws:kms. Defaults to
                          the bucket's key.
                        maxLength: 512
                        minLength: 1
                        pattern: ^[!-~]+$
                        type: string
                      pathStyle:
                        description: PathStyle puts the bucket into the URL path instead
                          of the host name, as most servers other than Amazon's require.
                        type: boolean
                      prefix:
                        description: Prefix of all object names, without a trailing
                          slash.
                        maxLength: 256
                        type: string
                        x-kubernetes-validations:
                        - message: must be names of letters, digits, _, - and . with
                            no leading dot, separated by single slashes, e.g. prod/etcd
                          rule: size(self)==0||self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')&&!self.matches('(^|/)[.]')
                      region:
                        default: us-east-1
                        description: Region of the bucket.
                        maxLength: 64
                        type: string
                        x-kubernetes-validations:
                        - message: a region has letters, digits, -, _, . and :, e.g.
                            eu-central-1
                          rule: self.matches('^[A-Za-z0-9_.:-]+$')
                      serverSideEncryption:
                        description: 'ServerSideEncryption requests encryption by
                          the server: AES256 or aws:kms. An empty string ends that
                          request.'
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
                        description: ClaimName is the name of the PVC. It must be
                          ReadWriteMany unless all agents and members run on one node.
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
                        - message: must be names of letters, digits, _, - and . with
                            no leading dot, separated by single slashes, e.g. prod/etcd
                          rule: size(self)==0||self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')&&!self.matches('(^|/)[.]')
                    required:
                    - claimName
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'a store is exactly one of s3, gcs, azure and volume: set
                    one of them'
                  rule: '[has(self.s3),has(self.gcs),has(self.azure),has(self.volume)].filter(given,given).size()==1'
              storedSize:
                anyOf:
                - type: integer
                - type: string
                description: StoredSize is the size of the backup in the store.
                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                x-kubernetes-int-or-string: true
              verificationTook:
                description: VerificationTook is the duration of the download, test
                  restore and comparison, which approximates the duration of a restore.
                maxLength: 32
                type: string
              verifiedAt:
                description: VerifiedAt is when verification succeeded.
                format: date-time
                type: string
              version:
                description: Version is the etcd version of that member.
                maxLength: 64
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - messageExpression: '''metadata.name %s has %d characters, must have at most
            52: Job names are derived from it''.format([self.metadata.name,size(self.metadata.name)])'
          optionalOldSelf: true
          rule: oldSelf.hasValue()||size(self.metadata.name)<=52
        - message: 'metadata.name must be of lower-case letters, digits and ''-'',
            without dots: Job names are derived from it'
          optionalOldSelf: true
          rule: oldSelf.hasValue()||self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
        - message: 'metadata.name must be at most 40 characters with spec.repeat:
            the names of the scheduled backups are derived from it'
          rule: '!has(self.spec.repeat)||size(self.metadata.name)<=40'
    served: true
    storage: true
    subresources:
      status: {}
{{- end }}
