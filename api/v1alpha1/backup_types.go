package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// BackupSpec configures the store, schedule and retention of a cluster's backups.
//
// +kubebuilder:validation:XValidation:rule="!has(self.timeZone) || has(self.schedule)",message="timeZone requires schedule: set schedule, or remove timeZone"
// +kubebuilder:validation:XValidation:rule=`has(self.encryption) || !has(oldSelf.encryption) || size(oldSelf.encryption.recipients) == 0`,message=`backups are encrypted: keep spec.backup.encryption, or add "encryption: {recipients: []}" to spec.backup to store them unencrypted`,fieldPath=".encryption",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`!self.?store.?s3.hasValue() || has(self.store.s3.serverSideEncryption) || !oldSelf.?store.?s3.?serverSideEncryption.hasValue() || size(oldSelf.store.s3.serverSideEncryption) == 0`,messageExpression=`'the server encrypts backups: add "serverSideEncryption: %s" to spec.backup.store.s3 to keep that, or set it to "" to use the default of the bucket'.format([oldSelf.store.s3.serverSideEncryption])`,fieldPath=".store.s3.serverSideEncryption",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`!self.?secondary.?store.?s3.hasValue() || has(self.secondary.store.s3.serverSideEncryption) || !oldSelf.?secondary.?store.?s3.?serverSideEncryption.hasValue() || size(oldSelf.secondary.store.s3.serverSideEncryption) == 0`,messageExpression=`'the server encrypts backups: add "serverSideEncryption: %s" to spec.backup.secondary.store.s3 to keep that, or set it to "" to use the default of the bucket'.format([oldSelf.secondary.store.s3.serverSideEncryption])`,fieldPath=".secondary.store.s3.serverSideEncryption",reason=FieldValueRequired
type BackupSpec struct {
	// Store is where backups are stored. It is the default for the cluster's EtcdBackups.
	// +kubebuilder:validation:XValidation:rule=`(!has(self.s3) || !has(self.s3.endpoint) || !self.s3.endpoint.matches('^[^/]+//[^/]+/+[^/]')) && (!has(self.gcs) || !has(self.gcs.endpoint) || !self.gcs.endpoint.matches('^[^/]+//[^/]+/+[^/]'))`,messageExpression=`'endpoint %s must not have a path: use the fields bucket and prefix'.format([has(self.s3) ? self.s3.endpoint : self.gcs.endpoint])`
	// +required
	Store BackupStore `json:"store"`

	// Encryption encrypts backups and the archive. It is also the default for the cluster's EtcdBackups. To turn it
	// off, set recipients to an empty list.
	// +optional
	Encryption *BackupEncryption `json:"encryption,omitempty"`

	// Agent configures the backup and restore pods.
	// +optional
	Agent *AgentSpec `json:"agent,omitempty"`

	// Schedule is a standard cron expression with five fields, such as "15 3 * * *", or one of @hourly, @daily, @weekly and
	// @monthly. If unset, backups are taken on demand only.
	// +optional
	Schedule CronSchedule `json:"schedule,omitempty"`

	// TimeZone of the schedule, such as Europe/Berlin. Defaults to UTC.
	// +optional
	TimeZone TimeZone `json:"timeZone,omitempty"`

	// Suspend stops retention, and scheduled backups and drills.
	// +optional
	Suspend bool `json:"suspend,omitempty"`

	// Verification selects the scheduled backups that are verified with a test restore.
	// +kubebuilder:default={mode: Always}
	// +optional
	Verification BackupVerification `json:"verification,omitzero"`

	// Retention selects the scheduled backups to keep. The latest verified backup is never deleted.
	// Defaults to {keepLast: 7, keepDaily: 7}.
	// +optional
	Retention *BackupRetention `json:"retention,omitempty"`

	// Drill schedules restore tests, which measure the recovery time (RTO).
	// +optional
	Drill *BackupDrill `json:"drill,omitempty"`

	// Continuous archives every change, which enables point-in-time recovery (PITR).
	// +optional
	Continuous *ContinuousBackup `json:"continuous,omitempty"`

	// InitialData is what the cluster starts with if it has no volumes. Latest continues from the newest backup or archived change
	// that its namespace and name have in the store. Empty does not use that data. If unset, the cluster waits for your decision
	// when the store has such data or cannot be read.
	// +optional
	InitialData InitialData `json:"initialData,omitempty"`

	// Secondary copies the backups and the archive to a second store.
	// +optional
	Secondary *SecondaryStore `json:"secondary,omitempty"`
}

// VerificationMode selects the backups to verify.
//
// +kubebuilder:validation:Enum=Always;Never;Sampled
type VerificationMode string

// Modes of verification.
const (
	// VerifyAlways verifies every backup.
	VerifyAlways VerificationMode = "Always"
	// VerifyNever verifies none.
	VerifyNever VerificationMode = "Never"
	// VerifySampled verifies every nth scheduled backup.
	VerifySampled VerificationMode = "Sampled"
)

// BackupVerification selects the scheduled backups to verify.
//
// +kubebuilder:validation:XValidation:rule="(has(self.every) && self.every > 0) == (self.mode == 'Sampled')",message="every and mode Sampled require each other: set both or neither"
type BackupVerification struct {
	// Mode is Always, Sampled (every nth backup) or Never.
	// +kubebuilder:default=Always
	// +optional
	Mode VerificationMode `json:"mode,omitempty"`

	// Every is the n of mode Sampled: one in this many scheduled backups is verified.
	// +kubebuilder:validation:Minimum=2
	// +kubebuilder:validation:Maximum=1000
	// +optional
	Every int32 `json:"every,omitempty"`
}

// BackupRetention keeps a scheduled backup if any rule matches it. With {}, or if all rules are 0, all backups are
// kept.
type BackupRetention struct {
	// KeepLast is the number of most recent backups to keep.
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=10000
	// +optional
	KeepLast int32 `json:"keepLast,omitempty"`

	// KeepWithin keeps all backups within this duration before the latest one, such as 72h.
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[0-9]') && self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$') && duration(self) <= duration('876000h')`,messageExpression=`'retention.keepWithin is %s, must be a duration of hours, minutes and seconds up to 876000h, e.g. 72h'.format([self])`
	// +optional
	KeepWithin *metav1.Duration `json:"keepWithin,omitempty"`

	// KeepDaily is the number of days for which the last backup of each day is kept.
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=10000
	// +optional
	KeepDaily int32 `json:"keepDaily,omitempty"`

	// KeepWeekly is the number of weeks, starting on Monday, for which the last backup of each week is kept.
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=10000
	// +optional
	KeepWeekly int32 `json:"keepWeekly,omitempty"`

	// KeepMonthly is the number of months for which the last backup of each month is kept.
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=10000
	// +optional
	KeepMonthly int32 `json:"keepMonthly,omitempty"`
}

// BackupDrill schedules a restore of the latest backup into a temporary EtcdCluster named <cluster>-drill.
type BackupDrill struct {
	// Schedule is a cron expression, as for backups.
	// +required
	Schedule CronSchedule `json:"schedule"`

	// TimeZone of the schedule. Defaults to UTC.
	// +optional
	TimeZone TimeZone `json:"timeZone,omitempty"`
}

// ContinuousBackup configures the continuous archive.
//
// +kubebuilder:validation:XValidation:rule=`!has(self.segmentSize) || (size(string(self.segmentSize)) <= 32 && isQuantity(string(self.segmentSize)) && quantity(string(self.segmentSize)).compareTo(quantity('1Mi')) >= 0 && quantity(string(self.segmentSize)).compareTo(quantity('64Mi')) <= 0)`,messageExpression=`'segmentSize is %s, must be a quantity from 1Mi to 64Mi, e.g. 8Mi'.format([self.segmentSize])`,fieldPath=".segmentSize"
type ContinuousBackup struct {
	// FlushInterval is how often changes are uploaded to the store.
	// +kubebuilder:default="5s"
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[0-9]') && self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$') && duration(self) >= duration('1s') && duration(self) <= duration('5m')`,messageExpression=`'flushInterval is %s, must be a duration of hours, minutes and seconds from 1s to 5m, e.g. 5s'.format([self])`
	// +optional
	FlushInterval metav1.Duration `json:"flushInterval,omitzero"`

	// SegmentSize is the amount of buffered changes that triggers an early upload. The archiver needs a few times this size in
	// memory.
	// +kubebuilder:default="8Mi"
	// +optional
	SegmentSize *resource.Quantity `json:"segmentSize,omitempty"`

	// KeepFor is the window for point-in-time recovery. Older data is deleted.
	// +kubebuilder:default="168h"
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[0-9]') && self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$') && duration(self) >= duration('1h') && duration(self) <= duration('87600h')`,messageExpression=`'keepFor is %s, must be a duration of hours, minutes and seconds from 1h to 87600h, e.g. 168h'.format([self])`
	// +optional
	KeepFor metav1.Duration `json:"keepFor,omitzero"`

	// BaseEvery is the interval between the base backups that point-in-time restores start from.
	// +kubebuilder:default="24h"
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[0-9]') && self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$') && duration(self) >= duration('10m') && duration(self) <= duration('720h')`,messageExpression=`'baseEvery is %s, must be a duration of hours, minutes and seconds from 10m to 720h, e.g. 24h'.format([self])`
	// +optional
	BaseEvery metav1.Duration `json:"baseEvery,omitzero"`
}

// ArchiveStatus is how far the continuous archive is known to reach, as last reported by the archiver.
type ArchiveStatus struct {
	// ClusterID is the ID of the etcd cluster whose revisions are archived.
	// +kubebuilder:validation:MaxLength=32
	// +optional
	ClusterID string `json:"clusterID,omitempty"`

	// Store identifies the store that has the archive.
	// +kubebuilder:validation:MaxLength=64
	// +optional
	Store string `json:"store,omitempty"`

	// Base is the name of the current base backup.
	// +kubebuilder:validation:MaxLength=512
	// +optional
	Base string `json:"base,omitempty"`

	// Revision is the last revision in the store.
	// +optional
	Revision int64 `json:"revision,omitempty"`

	// CompleteUntil is the time before which all acknowledged writes are in the store.
	// +optional
	CompleteUntil *metav1.Time `json:"completeUntil,omitempty"`

	// LastGapEnd is the end of the most recent period that cannot be restored. It is unset if the archive has no gap.
	// +optional
	LastGapEnd *metav1.Time `json:"lastGapEnd,omitempty"`

	// ObservedAt is when the archiver reported this.
	// +optional
	ObservedAt *metav1.Time `json:"observedAt,omitempty"`
}
