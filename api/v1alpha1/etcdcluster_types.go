package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// EtcdCluster is an etcd cluster that the operator manages. Its name is the prefix of its Services, StatefulSets, pods and DNS
// names, so it must be a DNS label of at most 40 characters.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:subresource:scale:specpath=.spec.size,statuspath=.status.memberCount,selectorpath=.status.selector
// +kubebuilder:resource:path=etcdclusters,singular=etcdcluster,shortName=etcd
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.ready`,description="Healthy members out of the desired number"
// +kubebuilder:printcolumn:name="Version",type=string,JSONPath=`.status.version`,description="The etcd version that the whole cluster runs"
// +kubebuilder:printcolumn:name="Leader",type=string,JSONPath=`.status.leader`,description="The current leader"
// +kubebuilder:printcolumn:name="DB size",type=string,JSONPath=`.status.dbSize`,description="The largest member database"
// +kubebuilder:printcolumn:name="Status",type=string,JSONPath=`.status.phase`,description="Summary of the conditions"
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Message",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=="Progressing")].message`,description="What the operator is doing or waiting for"
// +kubebuilder:validation:XValidation:rule=`oldSelf.hasValue() || size(self.metadata.name) <= 40`,messageExpression=`'metadata.name %s has %d characters, must have at most 40: the names of StatefulSets, Services and pods are derived from it'.format([self.metadata.name, size(self.metadata.name)])`,optionalOldSelf=true
// +kubebuilder:validation:XValidation:rule=`oldSelf.hasValue() || self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')`,message="metadata.name must be a DNS label: lower-case letters, digits and -",messageExpression=`'metadata.name %s must be a DNS label (lower-case letters, digits and -, a letter first, no dots): Service and host names are derived from it'.format([self.metadata.name])`,optionalOldSelf=true
// +kubebuilder:validation:XValidation:rule=`!has(self.spec.bootstrap) || !has(self.status) || !has(self.status.clusterID) || !has(oldSelf.spec.bootstrap) || has(self.spec.bootstrap.backupRef) == has(oldSelf.spec.bootstrap.backupRef) && (!has(self.spec.bootstrap.backupRef) || self.spec.bootstrap.backupRef == oldSelf.spec.bootstrap.backupRef) && has(self.spec.bootstrap.source) == has(oldSelf.spec.bootstrap.source) && (!has(self.spec.bootstrap.source) || self.spec.bootstrap.source == oldSelf.spec.bootstrap.source) && has(self.spec.bootstrap.revision) == has(oldSelf.spec.bootstrap.revision) && (!has(self.spec.bootstrap.revision) || self.spec.bootstrap.revision == oldSelf.spec.bootstrap.revision) && has(self.spec.bootstrap.pointInTime) == has(oldSelf.spec.bootstrap.pointInTime) && (!has(self.spec.bootstrap.pointInTime) || self.spec.bootstrap.pointInTime == oldSelf.spec.bootstrap.pointInTime) && has(self.spec.bootstrap.latest) == has(oldSelf.spec.bootstrap.latest) && (!has(self.spec.bootstrap.latest) || self.spec.bootstrap.latest == oldSelf.spec.bootstrap.latest) && has(self.spec.bootstrap.mirror) == has(oldSelf.spec.bootstrap.mirror)`,message="spec.bootstrap cannot be changed once the cluster has its data: use an EtcdRestore to replace the data",fieldPath=".spec.bootstrap",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`!self.spec.?security.?tls.?client.?source.?secrets.hasValue() || ![self.spec.security.tls.client.source.secrets.server.name, self.spec.security.tls.client.source.secrets.operator.name].exists(n, n in [self.metadata.name + '-server-tls', self.metadata.name + '-operator-tls', self.metadata.name + '-client-ca']) || oldSelf.hasValue() && oldSelf.value().spec.?security.?tls.?client.?source.?secrets.hasValue() && oldSelf.value().spec.security.tls.client.source.secrets == self.spec.security.tls.client.source.secrets`,messageExpression=`'spec.security.tls.client.source.secrets must not name %s-server-tls, %s-operator-tls or %s-client-ca: the operator writes Secrets with these names; give yours another name'.format([self.metadata.name, self.metadata.name, self.metadata.name])`,optionalOldSelf=true,fieldPath=".spec.security.tls.client.source.secrets"
// +kubebuilder:validation:XValidation:rule=`!self.spec.?security.?tls.?peer.?source.?secrets.hasValue() || ![self.spec.security.tls.peer.source.secrets.member.name].exists(n, n in [self.metadata.name + '-peer-tls', self.metadata.name + '-peer-ca']) || oldSelf.hasValue() && oldSelf.value().spec.?security.?tls.?peer.?source.?secrets.hasValue() && oldSelf.value().spec.security.tls.peer.source.secrets == self.spec.security.tls.peer.source.secrets`,messageExpression=`'spec.security.tls.peer.source.secrets must not name %s-peer-tls or %s-peer-ca: the operator writes Secrets with these names; give yours another name'.format([self.metadata.name, self.metadata.name])`,optionalOldSelf=true,fieldPath=".spec.security.tls.peer.source.secrets"
// +kubebuilder:validation:XValidation:rule=`!self.spec.?services.?client.?name.hasValue() || !self.spec.services.client.name.startsWith(self.metadata.name + '-') || !self.spec.services.client.name.substring(size(self.metadata.name) + 1).matches('^(peer|[0-9]+)$')`,message="spec.services.client.name must not be <cluster>-peer or <cluster>-<number>: the operator creates Services with these names",fieldPath=".spec.services.client.name"
// +kubebuilder:validation:XValidation:rule=`!(has(self.spec.migration) ? self.spec.size == 0 : oldSelf.hasValue() && has(oldSelf.value().spec.migration)) || has(self.status) && has(self.status.conditions) && self.status.conditions.exists(c, c.type == 'Migrated' && c.status == 'True')`,message="spec.migration cannot be removed, and spec.size cannot be 0, until the migration has completed. To cancel it, set spec.migration.stage to Abort and then delete the EtcdCluster",optionalOldSelf=true,fieldPath=".spec.migration"
// +kubebuilder:validation:XValidation:rule=`has(self.spec.bootstrap) || !has(oldSelf.spec.bootstrap) || has(self.status) && (has(self.status.clusterID) ? !has(oldSelf.spec.bootstrap.mirror) || has(self.status.conditions) && self.status.conditions.all(c, c.type != 'Mirrored' || c.status == 'True') : has(self.status.conditions) && self.status.conditions.exists(c, c.reason == 'DataVolumesExist'))`,message="spec.bootstrap cannot be removed until the cluster has its data, and a mirror has cut over",fieldPath=".spec.bootstrap",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`self.spec.?security.?auth.?rootSecret.hasValue() || !oldSelf.spec.?security.?auth.?rootSecret.hasValue() || self.spec.?security.?auth.?mode.orValue('Disabled') != 'Enabled' || oldSelf.spec.security.auth.?mode.orValue('Disabled') != 'Enabled' || oldSelf.spec.security.auth.rootSecret.name == self.metadata.name + '-root' && oldSelf.spec.security.auth.rootSecret.?key.orValue('password') == 'password' || oldSelf.spec.security.auth.rootSecret.name == self.spec.?services.?client.?name.orValue('-') && oldSelf.spec.security.auth.rootSecret.?key.orValue('password') == 'etcd-root-password'`,messageExpression=`'the root password is in Secret %s: add "rootSecret: {name: %s, key: %s}" to spec.security.auth to keep it, or name another Secret'.format([oldSelf.spec.security.auth.rootSecret.name, oldSelf.spec.security.auth.rootSecret.name, oldSelf.spec.security.auth.rootSecret.?key.orValue('password')])`,fieldPath=".spec.security.auth.rootSecret",reason=FieldValueRequired
type EtcdCluster struct {
	metav1.TypeMeta `json:",inline"`
	// +optional
	metav1.ObjectMeta `json:"metadata,omitzero"`

	// Spec is the desired state of the cluster.
	// +required
	Spec EtcdClusterSpec `json:"spec"`

	// Status is the observed state of the cluster.
	// +optional
	//
	// Until the operator writes it, observedGeneration is -1, so that deployment tools wait.
	// +kubebuilder:default={"observedGeneration":-1}
	Status EtcdClusterStatus `json:"status,omitzero"`
}

// EtcdClusterList is a list of EtcdClusters.
//
// +kubebuilder:object:root=true
type EtcdClusterList struct {
	metav1.TypeMeta `json:",inline"`
	// +optional
	metav1.ListMeta `json:"metadata,omitzero"`
	Items           []EtcdCluster `json:"items"`
}

// EtcdClusterSpec is the desired state of a cluster.
//
// +kubebuilder:validation:XValidation:rule=`self.size != 0 || self.storage.medium != 'Memory'`,message="spec.size 0 (hibernated) needs spec.storage.medium Disk, not Memory: a cluster in memory would lose its data",fieldPath=".size",reason=FieldValueInvalid
// +kubebuilder:validation:XValidation:rule=`!has(self.config) || !('quota-backend-bytes' in self.config) || !self.config['quota-backend-bytes'].matches('^[0-9]{1,15}$') || !isQuantity(string(self.storage.size)) || (oldSelf.hasValue() && has(oldSelf.value().config) && oldSelf.value().config == self.config && string(oldSelf.value().storage.size) == string(self.storage.size)) || quantity(self.config['quota-backend-bytes']).compareTo(quantity(string(self.storage.size))) <= 0`,messageExpression=`'spec.config[quota-backend-bytes] is %s bytes, must not be larger than spec.storage.size %s: the volume would fill up before etcd rejects writes'.format([self.config['quota-backend-bytes'], self.storage.size])`,optionalOldSelf=true,fieldPath=".config"
// +kubebuilder:validation:XValidation:rule=`!has(self.config) || !('unsafe-no-fsync' in self.config) || self.config['unsafe-no-fsync'] != 'true' || self.storage.medium == 'Memory' || (oldSelf.hasValue() && has(oldSelf.value().config) && oldSelf.value().config == self.config)`,message="spec.config[unsafe-no-fsync] must not be true with spec.storage.medium Disk: acknowledged writes would be lost when a node fails",fieldPath=".config",optionalOldSelf=true
// +kubebuilder:validation:XValidation:rule=`!has(self.config) || !self.version.startsWith('3.7.') || (oldSelf.hasValue() && has(oldSelf.value().config) && oldSelf.value().config == self.config && oldSelf.value().version == self.version) || self.config.all(k, !k.startsWith('experimental-'))`,messageExpression=`'spec.config must not set %s with spec.version %s: etcd 3.7 has no experimental- flags and would not start; use the name without experimental-, or feature-gates'.format([self.config.filter(k, k.startsWith('experimental-')), self.version])`,optionalOldSelf=true,fieldPath=".config"
// +kubebuilder:validation:XValidation:rule=`!has(self.config) || !self.version.startsWith('3.6.') || !('feature-gates' in self.config) || (oldSelf.hasValue() && has(oldSelf.value().config) && oldSelf.value().config == self.config && oldSelf.value().version == self.version) || !self.config['feature-gates'].matches('FastLeaseKeepAlive|PriorityRequest')`,message="spec.config[feature-gates] must not name FastLeaseKeepAlive or PriorityRequest with spec.version 3.6: etcd knows them from 3.7 on",messageExpression=`'spec.config[feature-gates] is %s, must not name FastLeaseKeepAlive or PriorityRequest with spec.version %s: etcd knows them from 3.7 on and would not start'.format([self.config['feature-gates'], self.version])`,optionalOldSelf=true,fieldPath=".config"
// +kubebuilder:validation:XValidation:rule=`!has(self.bootstrap) || self.storage.medium != 'Memory'`,message="spec.bootstrap needs spec.storage.medium Disk, not Memory: the backup is restored onto volumes before the members start",fieldPath=".bootstrap",reason=FieldValueInvalid
// +kubebuilder:validation:XValidation:rule=`!has(self.bootstrap) || has(oldSelf.bootstrap)`,message="spec.bootstrap cannot be added: use an EtcdRestore to replace the data, or create another EtcdCluster",fieldPath=".bootstrap",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`!has(self.backup) || !has(self.backup.initialData) || self.backup.initialData != 'Latest' || self.storage.medium != 'Memory'`,message="spec.backup.initialData Latest needs spec.storage.medium Disk, not Memory",fieldPath=".backup.initialData"
// +kubebuilder:validation:XValidation:rule=`!has(self.bootstrap) || !has(self.bootstrap.mirror) || !has(oldSelf.bootstrap) || !has(oldSelf.bootstrap.mirror) || self.bootstrap.mirror == 'CutOver' || oldSelf.bootstrap.mirror == 'Follow'`,message="spec.bootstrap.mirror cannot return to Follow: clients may have written since the cut-over; create another cluster",fieldPath=".bootstrap.mirror",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`oldSelf.hasValue() || !has(self.bootstrap) || !has(self.bootstrap.source) || has(self.backup)`,message="spec.bootstrap.source requires spec.backup.store, where its snapshot is stored",optionalOldSelf=true,fieldPath=".bootstrap.source",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`!has(self.image) || !self.image.matches(':v?[0-9]+[.][0-9]+[.][0-9]+[^/]*$') || self.image.contains(':' + self.version.substring(0, 4)) || self.image.contains(':v' + self.version.substring(0, 4))`,messageExpression=`'spec.image is %s, which by its tag is of another minor version of etcd than spec.version %s: set both'.format([self.image, self.version])`,fieldPath=".image",reason=FieldValueInvalid
// +kubebuilder:validation:XValidation:rule=`!has(self.migration) || !has(self.bootstrap)`,message="spec.migration and spec.bootstrap are mutually exclusive: a migration gets its data from the members of its source",fieldPath=".migration"
// +kubebuilder:validation:XValidation:rule=`!has(self.migration) || self.storage.medium != 'Memory'`,message="spec.migration needs spec.storage.medium Disk, not Memory",fieldPath=".migration"
// +kubebuilder:validation:XValidation:rule=`!has(self.migration) || has(oldSelf.migration)`,message="spec.migration cannot be added to an existing cluster: create another EtcdCluster",fieldPath=".migration"
type EtcdClusterSpec struct {
	// Size is the number of members: 1, 3, 5, 7 or 9. An even number tolerates no more failures than the odd number below it
	// (https://etcd.io/docs/v3.6/faq/#why-an-odd-number-of-cluster-members). 0 hibernates the cluster: all pods stop and the PVCs
	// are kept, which is not allowed with storage.medium Memory. New members join as learners, and members leave etcd before their
	// pod and PVCs are deleted.
	// +kubebuilder:default=3
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=9
	// +kubebuilder:validation:XValidation:rule=`self == 0 || self % 2 == 1`,messageExpression=`'spec.size must be 0, 1, 3, 5, 7 or 9, not %d: an even number of members tolerates no more failures than %d; use %d or %d'.format([self, self - 1, self - 1, self + 1])`
	// +optional
	Size *int32 `json:"size,omitempty"`

	// Version is the etcd version, such as 3.6.18. The image tag is this version with a leading "v". 3.5, 3.6 and 3.7 are
	// supported. The operator upgrades through every required minor and patch version, and status.version shows the progress. The
	// lowest downgrade targets are 3.5.26 and 3.6.11.
	// +kubebuilder:default="3.6.18"
	// +kubebuilder:validation:MinLength=5
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches('^3[.][567][.](0|[1-9][0-9]{0,3})(-(0|[1-9][0-9]*|[0-9]*[A-Za-z-][0-9A-Za-z-]*)([.](0|[1-9][0-9]*|[0-9]*[A-Za-z-][0-9A-Za-z-]*))*)?$')`,message="spec.version must be MAJOR.MINOR.PATCH without a leading v, of etcd 3.5, 3.6 or 3.7, e.g. 3.6.18"
	// +kubebuilder:validation:XValidation:rule=`!self.matches('^3[.]5[.]([0-9]|10)(-|$)')`,message="spec.version 3.5.0 to 3.5.10 have no /livez and /readyz, by which pods are probed, and 3.5.0 to 3.5.2 can corrupt data (https://etcd.io/docs/v3.5/op-guide/data_corruption); use 3.5.11 or later"
	// +kubebuilder:validation:XValidation:rule=`!oldSelf.matches('^3[.][67][.]') || !self.matches('^3[.]5[.]([0-9]|1[0-9]|2[0-5])(-|$)')`,messageExpression=`'spec.version cannot be downgraded from %s to %s: a 3.5 before 3.5.26 can resurrect removed members at the next upgrade (https://etcd.io/docs/v3.6/upgrades/upgrade_3_6/); use 3.5.26 or later'.format([oldSelf, self])`
	// +kubebuilder:validation:XValidation:rule=`!oldSelf.startsWith('3.7.') || !self.matches('^3[.]6[.]([0-9]|10)(-|$)')`,messageExpression=`'spec.version cannot be downgraded from %s to %s: between 3.6 and 3.7 only 3.6.11 or later is supported by etcd (https://etcd.io/docs/v3.7/upgrades/upgrade_3_7/); use 3.6.11 or later'.format([oldSelf, self])`
	// +optional
	Version string `json:"version,omitempty"`

	// Repository is the image without its tag.
	// +kubebuilder:default="gcr.io/etcd-development/etcd"
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:XValidation:rule="self.matches('^[a-z0-9]([a-zA-Z0-9.-]*[a-zA-Z0-9])?(:[0-9]{1,5})?(/[a-z0-9]+([._-]+[a-z0-9]+)*)*$')",message="spec.repository must be an image name without tag or digest, e.g. gcr.io/etcd-development/etcd"
	// +optional
	Repository string `json:"repository,omitempty"`

	// Image is a full image name with a tag or digest, such as registry.k8s.io/etcd:3.6.18-0. It overrides repository. It must
	// contain the same minor version as version, or the members do not start.
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="self.matches('^[a-z0-9]([a-zA-Z0-9.-]*[a-zA-Z0-9])?(:[0-9]{1,5})?(/[a-z0-9]+([._-]+[a-z0-9]+)*)*(:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}(@sha256:[0-9a-f]{64})?|@sha256:[0-9a-f]{64})$')",message="spec.image must be an image with its tag, its digest or both, e.g. registry.k8s.io/etcd:3.6.18-0"
	// +optional
	Image string `json:"image,omitempty"`

	// Storage configures the members' volumes.
	// +kubebuilder:default={medium: Disk, size: "10Gi", retention: {whenDeleted: Retain, whenScaled: Delete}}
	// +optional
	Storage StorageSpec `json:"storage,omitzero"`

	// Security configures TLS, authentication and the NetworkPolicy.
	// +kubebuilder:default={}
	// +optional
	Security SecuritySpec `json:"security,omitzero"`

	// DeletionProtection, if Enabled, blocks the deletion of the EtcdCluster and its namespace. It requires the admission policies
	// of the Helm chart (admissionPolicies.install).
	// +kubebuilder:default=Disabled
	// +optional
	DeletionProtection DeletionProtection `json:"deletionProtection,omitempty"`

	// Bootstrap is the initial data of a new cluster, which is empty by default. It can be corrected until the cluster has its
	// data, and removed afterwards. If PVCs of an earlier cluster exist, the cluster waits until you remove
	// this field or those PVCs.
	// +optional
	Bootstrap *BootstrapSpec `json:"bootstrap,omitempty"`

	// Migration joins a running etcd and replaces its members, instead of bootstrapping a cluster. It can be set only at creation,
	// and removed once the condition Migrated is True.
	// +optional
	Migration *MigrationSpec `json:"migration,omitempty"`

	// Backup configures the store, schedule and retention of backups.
	// +optional
	Backup *BackupSpec `json:"backup,omitempty"`

	// The rules that list flags are generated from hack/crd/flags.txt.

	// Config sets etcd flags, named without the leading dashes, such as "snapshot-count": "10000"
	// (https://etcd.io/docs/v3.6/op-guide/configuration/). Validation rejects flags that spec.version does not have, values that
	// etcd would not start with, and flags that the operator manages (names, URLs, membership, directories, certificates, log
	// format).
	// +kubebuilder:validation:MaxProperties=64
	// +kubebuilder:validation:XValidation:rule=`self.all(k, size(self[k]) > 0 && !self[k].matches('[\\x00-\\x1f\\x7f]'))`,messageExpression=`'spec.config values must not be empty or hold control characters such as newlines: %s'.format([self.filter(k, size(self[k]) == 0 || self[k].matches('[\\x00-\\x1f\\x7f]'))])`
	// +kubebuilder:validation:XValidation:rule=`!('auto-compaction-mode' in self) || self['auto-compaction-mode'] in ['periodic','revision']`,message="spec.config[auto-compaction-mode] must be one of periodic, revision",messageExpression=`'spec.config[auto-compaction-mode] is %s, must be one of periodic, revision'.format([self['auto-compaction-mode']])`
	// +kubebuilder:validation:XValidation:rule=`!('log-level' in self) || self['log-level'] in ['debug','info','warn','error','panic','fatal']`,message="spec.config[log-level] must be one of debug, info, warn, error, panic, fatal",messageExpression=`'spec.config[log-level] is %s, must be one of debug, info, warn, error, panic, fatal'.format([self['log-level']])`
	// +kubebuilder:validation:XValidation:rule=`!('metrics' in self) || self['metrics'] in ['basic','extensive']`,message="spec.config[metrics] must be one of basic, extensive",messageExpression=`'spec.config[metrics] is %s, must be one of basic, extensive'.format([self['metrics']])`
	// +kubebuilder:validation:XValidation:rule=`!('backend-bbolt-freelist-type' in self) || self['backend-bbolt-freelist-type'] in ['array','map']`,message="spec.config[backend-bbolt-freelist-type] must be one of array, map",messageExpression=`'spec.config[backend-bbolt-freelist-type] is %s, must be one of array, map'.format([self['backend-bbolt-freelist-type']])`
	// +kubebuilder:validation:XValidation:rule=`['tls-min-version','tls-max-version'].all(k, !(k in self) || self[k] in ['TLS1.2','TLS1.3'])`,message="spec.config: TLS1.2 or TLS1.3, in this spelling",messageExpression=`'spec.config: %s must be TLS1.2 or TLS1.3, in this spelling'.format([['tls-min-version','tls-max-version'].filter(k, k in self && !(self[k] in ['TLS1.2','TLS1.3'])).map(k, k + '=' + self[k])])`
	// +kubebuilder:validation:XValidation:rule=`!('auto-compaction-retention' in self) || self['auto-compaction-retention'].matches('^[0-9]{1,12}$') || (self['auto-compaction-retention'].matches('^([0-9]{1,9}([.][0-9]{1,9})?(ms|s|m|h)){1,4}$') && !('auto-compaction-mode' in self && self['auto-compaction-mode'] == 'revision'))`,message="spec.config[auto-compaction-retention] must be a duration such as 30m or a number of hours, and with auto-compaction-mode revision a number of revisions",messageExpression=`'spec.config[auto-compaction-retention] is %s, must be a duration such as 30m or a number of hours, and with auto-compaction-mode revision a number of revisions'.format([self['auto-compaction-retention']])`
	// +kubebuilder:validation:XValidation:rule=`!('quota-backend-bytes' in self) || self['quota-backend-bytes'].matches('^(0|[1-9][0-9]{0,14})$')`,message="spec.config[quota-backend-bytes] must be a whole number of bytes, e.g. 8589934592",messageExpression=`'spec.config[quota-backend-bytes] is %s, must be a whole number of bytes of at most 15 digits, without a leading zero, e.g. 8589934592'.format([self['quota-backend-bytes']])`
	// +kubebuilder:validation:XValidation:rule=`!('feature-gates' in self) || self['feature-gates'].matches('^(AllAlpha|AllBeta|CompactHashCheck|FastLeaseKeepAlive|InitialCorruptCheck|LeaseCheckpoint|LeaseCheckpointPersist|PriorityRequest|SetMemberLocalAddr|StopGRPCServiceOnDefrag|TxnModeWriteWithSharedBuffer)=(true|false)(,(AllAlpha|AllBeta|CompactHashCheck|FastLeaseKeepAlive|InitialCorruptCheck|LeaseCheckpoint|LeaseCheckpointPersist|PriorityRequest|SetMemberLocalAddr|StopGRPCServiceOnDefrag|TxnModeWriteWithSharedBuffer)=(true|false))*$')`,message="spec.config[feature-gates] must be Gate=true or Gate=false, separated by commas",messageExpression=`'spec.config[feature-gates] is %s, must be Gate=true or Gate=false, separated by commas; etcd knows AllAlpha, AllBeta, CompactHashCheck, FastLeaseKeepAlive, InitialCorruptCheck, LeaseCheckpoint, LeaseCheckpointPersist, PriorityRequest, SetMemberLocalAddr, StopGRPCServiceOnDefrag, TxnModeWriteWithSharedBuffer'.format([self['feature-gates']])`
	// +kubebuilder:validation:XValidation:rule=`['heartbeat-interval','election-timeout'].exists(k, k in self && !self[k].matches('^[0-9]{1,9}$')) || (5 * int('heartbeat-interval' in self ? self['heartbeat-interval'] : '100') <= int('election-timeout' in self ? self['election-timeout'] : '1000') && int('election-timeout' in self ? self['election-timeout'] : '1000') <= 50000)`,messageExpression=`'spec.config[election-timeout] is %s and heartbeat-interval %s milliseconds: the timeout must be at least 5 times the interval and at most 50000'.format([int('election-timeout' in self ? self['election-timeout'] : '1000'), int('heartbeat-interval' in self ? self['heartbeat-interval'] : '100')])`
	// +kubebuilder:validation:XValidation:rule=`!('feature-gates' in self) || [['experimental-compact-hash-check-enabled','CompactHashCheck'],['experimental-initial-corrupt-check','InitialCorruptCheck'],['experimental-enable-lease-checkpoint','LeaseCheckpoint'],['experimental-enable-lease-checkpoint-persist','LeaseCheckpointPersist'],['experimental-stop-grpc-service-on-defrag','StopGRPCServiceOnDefrag'],['experimental-txn-mode-write-with-shared-buffer','TxnModeWriteWithSharedBuffer']].all(p, !(p[0] in self) || !self['feature-gates'].contains(p[1]))`,message="spec.config must not set the same feature in feature-gates and in an experimental- flag: etcd would not start; keep feature-gates"
	// +kubebuilder:validation:XValidation:rule=`(!('feature-gates' in self) || !self['feature-gates'].contains('LeaseCheckpointPersist=true')) && (!('experimental-enable-lease-checkpoint-persist' in self) || self['experimental-enable-lease-checkpoint-persist'] != 'true') || 'feature-gates' in self && self['feature-gates'].matches('(LeaseCheckpoint|AllAlpha)=true') || 'experimental-enable-lease-checkpoint' in self && self['experimental-enable-lease-checkpoint'] == 'true'`,message="spec.config: LeaseCheckpointPersist needs LeaseCheckpoint, without which etcd would not start: set feature-gates to LeaseCheckpoint=true,LeaseCheckpointPersist=true, or both experimental-enable-lease-checkpoint flags to true"
	// +kubebuilder:validation:XValidation:rule=`!('tls-min-version' in self) || self['tls-min-version'] != 'TLS1.3' || !('cipher-suites' in self) && !('tls-max-version' in self && self['tls-max-version'] == 'TLS1.2')`,message="spec.config[tls-min-version] TLS1.3 conflicts with tls-max-version TLS1.2 and with cipher-suites, which apply to TLS 1.2: etcd would not start"
	// +kubebuilder:validation:XValidation:rule=`!('cipher-suites' in self) || self['cipher-suites'].matches('^TLS_(AES_128_GCM_SHA256|AES_256_GCM_SHA384|CHACHA20_POLY1305_SHA256|(RSA|ECDHE_RSA|ECDHE_ECDSA)_WITH_(RC4_128_SHA|3DES_EDE_CBC_SHA|AES_(128|256)_CBC_SHA|AES_128_(CBC|GCM)_SHA256|AES_256_GCM_SHA384)|ECDHE_(RSA|ECDSA)_WITH_CHACHA20_POLY1305(_SHA256)?)(,TLS_(AES_128_GCM_SHA256|AES_256_GCM_SHA384|CHACHA20_POLY1305_SHA256|(RSA|ECDHE_RSA|ECDHE_ECDSA)_WITH_(RC4_128_SHA|3DES_EDE_CBC_SHA|AES_(128|256)_CBC_SHA|AES_128_(CBC|GCM)_SHA256|AES_256_GCM_SHA384)|ECDHE_(RSA|ECDSA)_WITH_CHACHA20_POLY1305(_SHA256)?))*$')`,message="spec.config[cipher-suites] must be names of cipher suites of Go, separated by commas without spaces, e.g. TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"
	// +kubebuilder:validation:XValidation:rule=`['distributed-tracing-sampling-rate','experimental-distributed-tracing-sampling-rate'].all(k, !(k in self) || self[k].matches('^0*([0-9]{1,6}|1000000)$'))`,message="spec.config: the sampling rate of tracing is how many of a million requests are traced, at most 1000000"
	// +kubebuilder:validation:XValidation:rule=`!('cors' in self) || self['cors'].matches('^([*]|https?://[^,/ ]+:[0-9]{1,5}(,https?://[^,/ ]+:[0-9]{1,5})*)$')`,message="spec.config[cors] must be * or URLs with a port and without a path, separated by commas, e.g. https://app.example.com:443"
	// +optional
	Config map[string]ConfigValue `json:"config,omitempty"`

	// PodTemplate customizes the member pods.
	// +kubebuilder:default={}
	// +optional
	PodTemplate PodTemplate `json:"podTemplate,omitzero"`

	// Services configures the client Service.
	// +kubebuilder:default={}
	// +optional
	Services ServicesSpec `json:"services,omitzero"`

	// PodDisruptionBudget configures the PDB that protects the quorum during node drains.
	// +optional
	PodDisruptionBudget PodDisruptionBudgetSpec `json:"podDisruptionBudget,omitzero"`

	// CommonLabels are added to the members' pods, StatefulSets and PVCs, and to the cluster's Services, ConfigMaps, Secrets,
	// Certificates, PDB and NetworkPolicy. Changing them restarts nothing. For agents, use spec.backup.agent.labels.
	// +kubebuilder:validation:MaxProperties=32
	// +kubebuilder:validation:XValidation:rule=`self.all(k, k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && k.indexOf('/') <= 253)`,message="spec.commonLabels keys must be label names: [prefix/]name, with up to 63 letters, digits, -, _ and . in the name"
	// +kubebuilder:validation:XValidation:rule=`self.all(k, !(k.startsWith('etcd.etcd.io/') || k in ['app.kubernetes.io/name','app.kubernetes.io/instance','app.kubernetes.io/managed-by']))`,message="spec.commonLabels must not set etcd.etcd.io/* or app.kubernetes.io/name, instance and managed-by: the operator sets them"
	// +optional
	CommonLabels map[string]LabelValue `json:"commonLabels,omitempty"`

	// Healing configures the automatic replacement of lost members and recovery from quorum loss.
	// +kubebuilder:default={}
	// +optional
	Healing HealingSpec `json:"healing,omitzero"`

	// Notifications configures a webhook that receives incidents.
	// +optional
	Notifications *NotificationsSpec `json:"notifications,omitempty"`

	// Maintenance configures the maintenance window, node drains, compaction and defragmentation.
	// +optional
	Maintenance MaintenanceSpec `json:"maintenance,omitzero"`

	// Paused stops all changes to this cluster. The operator still updates the status.
	// +optional
	Paused bool `json:"paused,omitempty"`
}

// PodDisruptionBudgetMode selects whether a cluster has a PodDisruptionBudget.
//
// +kubebuilder:validation:Enum=Enabled;Disabled
type PodDisruptionBudgetMode string

const (
	// PodDisruptionBudgetEnabled creates a PDB for clusters with more than one member.
	PodDisruptionBudgetEnabled PodDisruptionBudgetMode = "Enabled"
	// PodDisruptionBudgetDisabled creates no PDB.
	PodDisruptionBudgetDisabled PodDisruptionBudgetMode = "Disabled"
)

// PodDisruptionBudgetSpec configures the cluster's PodDisruptionBudget.
type PodDisruptionBudgetSpec struct {
	// Mode is Enabled (the default) or Disabled. Disable the PDB only if your platform forbids it: node drains can then evict a
	// majority of the members.
	// +optional
	Mode PodDisruptionBudgetMode `json:"mode,omitempty"`
}

// ConfigValue is the value of an etcd setting, as it would be written after the flag.
//
// +kubebuilder:validation:MaxLength=512
type ConfigValue string
