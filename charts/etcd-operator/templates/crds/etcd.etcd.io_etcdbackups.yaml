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
        description: 'EtcdBackup is one backup of one EtcdCluster in a store: made
          when the object is made, or one that is in the store already.'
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
            description: Spec is the backup that is wanted.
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
              clusterRef:
                description: 'ClusterRef is the EtcdCluster, in the same namespace.
                  With source or snapshot it need not exist: the backup is filed under
                  its name.'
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
                  DeletionPolicy is what becomes of the data in the store when the EtcdBackup is deleted: Delete or Retain. Left out it is
                  Delete, but Retain with path: what was there before stays.
                enum:
                - Delete
                - Retain
                type: string
              encryption:
                description: |-
                  Encryption encrypts what is stored. Left out, and with the store left out as well, it is that of the cluster's
                  spec.backup.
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
                        - message: 'it must be the name of a Secret: lower-case letters,
                            digits, - and ., e.g. s3-credentials'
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
                    - message: 'recipients are public keys of age, as age-keygen prints
                        them: age1 and 58 more letters and digits'
                      rule: self.all(r, r.matches('^age1[02-9ac-hj-np-z]{58}$'))
                required:
                - recipients
                type: object
              from:
                description: From is an EtcdBackup of another namespace, whose spec.sharedWith
                  has to name this one. This object then stands for the same data.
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
                  Path is that of a backup that is in the store already, <namespace>/<cluster>/<UID>/<backup> below the store's prefix. With
                  it nothing is backed up: the object stands for what is there, of whatever cluster it is, and makes it known here, also to a
                  Kubernetes that has never seen the cluster.
                maxLength: 512
                type: string
                x-kubernetes-validations:
                - message: path is <namespace>/<cluster>/<UID>/<backup>, as kubectl
                    etcd backups list prints it, without the store and its prefix
                  rule: self.matches('^[a-z0-9][-a-z0-9]*/[a-z0-9][-a-z0-9]*/[0-9a-f][-0-9a-f]*/[a-z0-9][-a-z0-9]*$')
              sharedWith:
                description: |-
                  SharedWith are the namespaces whose EtcdBackups may say where this backup is. To read it they need a Secret for the store, which its
                  owner gives them.
                items:
                  maxLength: 63
                  minLength: 1
                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: set
              snapshot:
                description: Snapshot is a file in the store that etcdctl or etcdutl
                  has written. A backup is made of it; the file stays as it is.
                properties:
                  file:
                    description: File is its name in the store, below the prefix or
                      path of that.
                    maxLength: 512
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: file is the name of a file below the prefix or path
                        of the store, such as old/snapshot.db.gz
                      rule: self.matches('^[ -.0-\\[\\]-~]+(/[ -.0-\\[\\]-~]+)*$')
                    - message: the file of a snapshot has no . and no .. in its path
                      rule: '!self.matches(''(^|/)[.][.]?(/|$)'')'
                  version:
                    description: Version is that of the etcd that it was made of,
                      such as 3.5.21.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: version is that of the etcd which the file was made
                        of, without a v, such as 3.5.21
                      rule: self.matches('^3[.][0-9]{1,3}[.][0-9]{1,3}(-[0-9A-Za-z.-]+)?$')
                required:
                - file
                - version
                type: object
              source:
                description: Source is an etcd outside that is backed up, instead
                  of the EtcdCluster.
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
                        - message: 'it must be the name of a Secret: lower-case letters,
                            digits, - and ., e.g. s3-credentials'
                          rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                    required:
                    - name
                    type: object
                  endpoints:
                    description: 'Endpoints are the URLs where its members serve clients:
                      one of each member, not of something in front of them.'
                    items:
                      description: EtcdEndpoint is the URL where a member of etcd
                        serves clients.
                      maxLength: 256
                      type: string
                      x-kubernetes-validations:
                      - message: an endpoint is the URL where a member of etcd serves
                          clients, without a path and a slash at its end, such as
                          https://10.0.0.1:2379
                        rule: isURL(self) && self.matches('^https?://([A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?|[[][0-9A-Fa-f:.]+[]])(:[0-9]{1,5})?$')
                    maxItems: 9
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: set
                  tlsSecret:
                    description: TLSSecret is a Secret with ca.crt, whom to trust
                      for its certificates, and with tls.crt and tls.key if it asks
                      for one of the client.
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
                required:
                - endpoints
                type: object
                x-kubernetes-validations:
                - message: endpoints are https:// with tlsSecret, which says whom
                    to trust, and http:// without
                  rule: 'has(self.tlsSecret) ? self.endpoints.all(e, e.startsWith(''https://''))
                    : self.endpoints.all(e, e.startsWith(''http://''))'
              store:
                description: 'Store is where the backup is kept: that of the cluster''s
                  spec.backup if it is left out.'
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
                        description: CASecret has, under ca.crt, whom to trust for
                          the endpoint's certificate.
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
                        description: EncryptionScope is what blobs are encrypted with;
                          the container's own if it is left out.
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
                        description: Prefix is what the names of all blobs begin with,
                          without a slash at its end.
                        maxLength: 256
                        type: string
                        x-kubernetes-validations:
                        - message: a prefix or path is made of elements of letters,
                            digits, _, - and ., separated by single slashes, none
                            of which begins with a dot, e.g. prod/etcd without a slash
                            at its end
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
                        - message: 'a bucket is given by its name alone, without gs://
                            and a path: lower-case letters, digits, -, _ and ., e.g.
                            etcd-backups'
                          rule: self.matches('^[a-z0-9]([a-z0-9_-]*[a-z0-9])?([.][a-z0-9]([a-z0-9_-]*[a-z0-9])?)*$')
                      caSecret:
                        description: CASecret has, under ca.crt, whom to trust for
                          the endpoint's certificate.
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
                        description: Endpoint is the URL of the server; Google's if
                          it is left out.
                        maxLength: 512
                        type: string
                        x-kubernetes-validations:
                        - message: endpoint is the URL of a server, such as https://s3.example.com:9000
                          rule: isURL(self) && self.matches('^https?://[^/?#@]+(/[^?#@]*)?$')
                      kmsKeyName:
                        description: KMSKeyName is the full name of the key that objects
                          are encrypted with; the bucket's own if it is left out.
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
                            of which begins with a dot, e.g. prod/etcd without a slash
                            at its end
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
                        - message: 'a bucket is given by its name alone, without s3://
                            and a path: lower-case letters, digits, - and ., e.g.
                            etcd-backups'
                          rule: self.matches('^[a-z0-9]([a-z0-9-]*[a-z0-9])?([.][a-z0-9]([a-z0-9-]*[a-z0-9])?)*$')
                      caSecret:
                        description: CASecret has, under ca.crt, whom to trust for
                          the endpoint's certificate.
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
                        description: Endpoint is the URL of the server; Amazon's for
                          the region if it is left out.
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
                        description: PathStyle puts the bucket into the URL's path,
                          not into the host's name, as most servers other than Amazon's
                          need.
                        type: boolean
                      prefix:
                        description: Prefix is what the names of all objects begin
                          with, without a slash at its end.
                        maxLength: 256
                        type: string
                        x-kubernetes-validations:
                        - message: a prefix or path is made of elements of letters,
                            digits, _, - and ., separated by single slashes, none
                            of which begins with a dot, e.g. prod/etcd without a slash
                            at its end
                          rule: size(self) == 0 || self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')
                            && !self.matches('(^|/)[.]')
                      region:
                        default: us-east-1
                        description: Region of the bucket.
                        maxLength: 64
                        type: string
                        x-kubernetes-validations:
                        - message: a region has lower-case letters, digits and -,
                            e.g. eu-central-1
                          rule: self.matches('^[a-z0-9][a-z0-9-]*$')
                      serverSideEncryption:
                        description: 'ServerSideEncryption asks the server to encrypt
                          what it stores: AES256, or aws:kms.'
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
                        description: Path is the directory on the volume; its root
                          if it is left out.
                        maxLength: 256
                        type: string
                        x-kubernetes-validations:
                        - message: a prefix or path is made of elements of letters,
                            digits, _, - and ., separated by single slashes, none
                            of which begins with a dot, e.g. prod/etcd without a slash
                            at its end
                          rule: size(self) == 0 || self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')
                            && !self.matches('(^|/)[.]')
                    required:
                    - claimName
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'the endpoint of s3 and gcs has no path: write the bucket
                    into bucket, and what comes after it into prefix'
                  messageExpression: '''endpoint %s has a path, but s3 and gcs know
                    none: write the bucket into bucket, and what comes after it into
                    prefix''.format([has(self.s3) ? self.s3.endpoint : self.gcs.endpoint])'
                  rule: (!has(self.s3) || !has(self.s3.endpoint) || !self.s3.endpoint.matches('^[^/]+//[^/]+/+[^/]'))
                    && (!has(self.gcs) || !has(self.gcs.endpoint) || !self.gcs.endpoint.matches('^[^/]+//[^/]+/+[^/]'))
                - message: 'a store is exactly one of s3, gcs, azure and volume: set
                    one of them'
                  rule: '[has(self.s3), has(self.gcs), has(self.azure), has(self.volume)].filter(given,
                    given).size() == 1'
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
                  rule: self != 'Sampled'
            required:
            - clusterRef
            type: object
            x-kubernetes-validations:
            - message: 'clusterRef cannot be changed: make another EtcdBackup'
              rule: self.clusterRef == oldSelf.clusterRef
            - message: 'store cannot be changed: make another EtcdBackup'
              rule: has(self.store) == has(oldSelf.store) && (!has(self.store) ||
                self.store == oldSelf.store)
            - message: 'path cannot be changed: make another EtcdBackup'
              rule: has(self.path) == has(oldSelf.path) && (!has(self.path) || self.path
                == oldSelf.path)
            - message: 'source cannot be changed: make another EtcdBackup'
              rule: has(self.source) == has(oldSelf.source) && (!has(self.source)
                || self.source == oldSelf.source)
            - message: 'a backup that is in the store already is not taken from anywhere:
                set one of path and source'
              rule: '!has(self.path) || !has(self.source)'
            - message: 'path is where the backup is in the store: set store as well'
              rule: '!has(self.path) || has(self.store)'
            - message: 'snapshot and from cannot be changed: make another EtcdBackup'
              rule: has(self.snapshot) == has(oldSelf.snapshot) && (!has(self.snapshot)
                || self.snapshot == oldSelf.snapshot) && has(self.from) == has(oldSelf.from)
                && (!has(self.from) || self.from == oldSelf.from)
            - message: 'path, source, snapshot and from are four places that a backup
                comes from: set one of them'
              rule: '[has(self.path) || has(self.source), has(self.snapshot), has(self.from)].filter(given,
                given).size() <= 1'
            - message: 'a backup of another namespace stays there, and so does its
                store: remove store, and deletionPolicy Delete'
              rule: '!has(self.from) || !has(self.store) && (!has(self.deletionPolicy)
                || self.deletionPolicy == ''Retain'')'
          status:
            default:
              observedGeneration: -1
            description: |-
              Status is what has become of it.

              Until the operator writes it, observedGeneration is -1, so that deployment tools wait.
            properties:
              agent:
                description: Agent is how its agents last ran. They run like that
                  again once the EtcdCluster is gone.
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
                description: CompletedAt is when the backup was whole in the store.
                format: date-time
                type: string
              conditions:
                description: |-
                  Conditions are Complete (it is in the store, whole) and Verified (it was read back, restored on trial, and is what the
                  cluster had).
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
              encryption:
                description: Encryption is how it was encrypted.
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
                        - message: 'it must be the name of a Secret: lower-case letters,
                            digits, - and ., e.g. s3-credentials'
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
                    - message: 'recipients are public keys of age, as age-keygen prints
                        them: age1 and 58 more letters and digits'
                      rule: self.all(r, r.matches('^age1[02-9ac-hj-np-z]{58}$'))
                required:
                - recipients
                type: object
              hashKV:
                description: |-
                  HashKV is etcd's hash of the key space at that revision. It is left out if the database has more than 128 MiB in use: a member serves nobody while it
                  hashes its data.
                format: int64
                type: integer
              keys:
                description: Keys is the number of keys at that revision.
                format: int64
                type: integer
              member:
                description: Member is whom it was taken from.
                maxLength: 63
                type: string
              observedGeneration:
                description: ObservedGeneration is the metadata.generation that this
                  status is about.
                format: int64
                type: integer
              path:
                description: Path is where it is in the store, below the prefix.
                maxLength: 512
                type: string
              phase:
                description: Phase sums up the conditions.
                enum:
                - Pending
                - Running
                - Verifying
                - Completed
                - Failed
                - Deleting
                type: string
              revision:
                description: Revision is the revision of the key space at which it
                  was compared with the cluster; it may have a few later ones.
                format: int64
                type: integer
              snapshotSize:
                anyOf:
                - type: integer
                - type: string
                description: SnapshotSize is what a member's database takes after
                  a restore.
                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                x-kubernetes-int-or-string: true
              startedAt:
                description: StartedAt is when the first agent was started.
                format: date-time
                type: string
              store:
                description: Store is where it is. It is written before anything is.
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
                        description: CASecret has, under ca.crt, whom to trust for
                          the endpoint's certificate.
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
                        description: EncryptionScope is what blobs are encrypted with;
                          the container's own if it is left out.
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
                        description: Prefix is what the names of all blobs begin with,
                          without a slash at its end.
                        maxLength: 256
                        type: string
                        x-kubernetes-validations:
                        - message: a prefix or path is made of elements of letters,
                            digits, _, - and ., separated by single slashes, none
                            of which begins with a dot, e.g. prod/etcd without a slash
                            at its end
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
                        - message: 'a bucket is given by its name alone, without gs://
                            and a path: lower-case letters, digits, -, _ and ., e.g.
                            etcd-backups'
                          rule: self.matches('^[a-z0-9]([a-z0-9_-]*[a-z0-9])?([.][a-z0-9]([a-z0-9_-]*[a-z0-9])?)*$')
                      caSecret:
                        description: CASecret has, under ca.crt, whom to trust for
                          the endpoint's certificate.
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
                        description: Endpoint is the URL of the server; Google's if
                          it is left out.
                        maxLength: 512
                        type: string
                        x-kubernetes-validations:
                        - message: endpoint is the URL of a server, such as https://s3.example.com:9000
                          rule: isURL(self) && self.matches('^https?://[^/?#@]+(/[^?#@]*)?$')
                      kmsKeyName:
                        description: KMSKeyName is the full name of the key that objects
                          are encrypted with; the bucket's own if it is left out.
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
                            of which begins with a dot, e.g. prod/etcd without a slash
                            at its end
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
                        - message: 'a bucket is given by its name alone, without s3://
                            and a path: lower-case letters, digits, - and ., e.g.
                            etcd-backups'
                          rule: self.matches('^[a-z0-9]([a-z0-9-]*[a-z0-9])?([.][a-z0-9]([a-z0-9-]*[a-z0-9])?)*$')
                      caSecret:
                        description: CASecret has, under ca.crt, whom to trust for
                          the endpoint's certificate.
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
                        description: Endpoint is the URL of the server; Amazon's for
                          the region if it is left out.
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
                        description: PathStyle puts the bucket into the URL's path,
                          not into the host's name, as most servers other than Amazon's
                          need.
                        type: boolean
                      prefix:
                        description: Prefix is what the names of all objects begin
                          with, without a slash at its end.
                        maxLength: 256
                        type: string
                        x-kubernetes-validations:
                        - message: a prefix or path is made of elements of letters,
                            digits, _, - and ., separated by single slashes, none
                            of which begins with a dot, e.g. prod/etcd without a slash
                            at its end
                          rule: size(self) == 0 || self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')
                            && !self.matches('(^|/)[.]')
                      region:
                        default: us-east-1
                        description: Region of the bucket.
                        maxLength: 64
                        type: string
                        x-kubernetes-validations:
                        - message: a region has lower-case letters, digits and -,
                            e.g. eu-central-1
                          rule: self.matches('^[a-z0-9][a-z0-9-]*$')
                      serverSideEncryption:
                        description: 'ServerSideEncryption asks the server to encrypt
                          what it stores: AES256, or aws:kms.'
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
                        description: Path is the directory on the volume; its root
                          if it is left out.
                        maxLength: 256
                        type: string
                        x-kubernetes-validations:
                        - message: a prefix or path is made of elements of letters,
                            digits, _, - and ., separated by single slashes, none
                            of which begins with a dot, e.g. prod/etcd without a slash
                            at its end
                          rule: size(self) == 0 || self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')
                            && !self.matches('(^|/)[.]')
                    required:
                    - claimName
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'a store is exactly one of s3, gcs, azure and volume: set
                    one of them'
                  rule: '[has(self.s3), has(self.gcs), has(self.azure), has(self.volume)].filter(given,
                    given).size() == 1'
              storedSize:
                anyOf:
                - type: integer
                - type: string
                description: StoredSize is what the backup takes in the store.
                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                x-kubernetes-int-or-string: true
              verificationTook:
                description: 'VerificationTook is how long the trial took from the
                  first byte read to the comparison: about what a restore takes.'
                maxLength: 32
                type: string
              verifiedAt:
                description: VerifiedAt is when the trial ended well.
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
        - message: 'metadata.name must be at most 52 characters: names of Jobs are
            made from it'
          messageExpression: '''metadata.name %s has %d characters, must have at most
            52: names of Jobs are made from it''.format([self.metadata.name, size(self.metadata.name)])'
          optionalOldSelf: true
          rule: oldSelf.hasValue() || size(self.metadata.name) <= 52
        - message: 'metadata.name must be of lower-case letters, digits and ''-'',
            without dots: names of Jobs are made from it'
          optionalOldSelf: true
          rule: oldSelf.hasValue() || self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
    served: true
    storage: true
    subresources:
      status: {}
{{- end }}
