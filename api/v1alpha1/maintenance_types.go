package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// MaintenanceSpec configures the maintenance window, node drains, compaction and defragmentation.
type MaintenanceSpec struct {
	// Window limits when voluntary changes restart or replace members. Repairs, scaling and restores never wait.
	// +optional
	Window *MaintenanceWindow `json:"window,omitempty"`

	// OnNodeDrain is Evict (the default), or Replace: a new member joins on another node before the drain can finish. Use Replace
	// with local volumes.
	// +optional
	OnNodeDrain NodeDrainPolicy `json:"onNodeDrain,omitempty"`

	// Compaction discards the key history.
	// +optional
	Compaction CompactionSpec `json:"compaction,omitzero"`

	// Defragmentation automatically returns free database pages to the file system. If unset, it runs on request only.
	// +optional
	Defragmentation *DefragmentationSpec `json:"defragmentation,omitempty"`
}

// NodeDrainPolicy is what happens to a member whose node is cordoned or tainted for removal.
//
// +kubebuilder:validation:Enum=Evict;Replace
type NodeDrainPolicy string

// Policies for node drains.
const (
	// NodeDrainEvict allows evictions while the other members have a quorum.
	NodeDrainEvict NodeDrainPolicy = "Evict"
	// NodeDrainReplace blocks evictions, and replaces the member.
	NodeDrainReplace NodeDrainPolicy = "Replace"
)

// CompactionMode enables or disables compaction by the operator.
//
// +kubebuilder:validation:Enum=Periodic;Disabled
type CompactionMode string

// Modes of compaction.
const (
	// CompactionPeriodic compacts once an hour, or once per retention period.
	CompactionPeriodic CompactionMode = "Periodic"
	// CompactionDisabled leaves compaction to etcd and its clients.
	CompactionDisabled CompactionMode = "Disabled"
)

// CompactionSpec configures how much key history is kept.
type CompactionSpec struct {
	// Mode is Periodic or Disabled. Defaults to Periodic for new clusters.
	// +optional
	Mode CompactionMode `json:"mode,omitempty"`

	// Retention is the minimum time for which history is kept, from 10m, unless the database is filling up.
	// +kubebuilder:default="1h"
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=16
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([1-9][0-9]{0,3}h([0-9]{1,2}m)?(0s)?|[1-9][0-9]{1,4}m(0s)?)$')`,message="retention must be hours and minutes from 10m to 9999h, e.g. 90m or 24h"
	// +optional
	Retention metav1.Duration `json:"retention,omitzero"`
}

// DefragmentationSpec configures automatic defragmentation.
type DefragmentationSpec struct {
	// FreePercent is the share of free pages that triggers a defragmentation.
	// +kubebuilder:default=50
	// +kubebuilder:validation:Minimum=10
	// +kubebuilder:validation:Maximum=90
	// +optional
	FreePercent int32 `json:"freePercent,omitempty"`

	// Window limits when a defragmentation may start. Defaults to spec.maintenance.window, and has the same fields.
	// +optional
	Window *MaintenanceWindow `json:"window,omitempty"`
}

// MaintenanceWindow is a recurring period of time.
type MaintenanceWindow struct {
	// Schedule is a cron expression for the start of the window.
	// +required
	Schedule CronSchedule `json:"schedule"`

	// Duration of the window, from 10m.
	// +kubebuilder:default="1h"
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=16
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([1-9][0-9]{0,3}h([0-9]{1,2}m)?(0s)?|[1-9][0-9]{1,4}m(0s)?)$')`,message="the duration of a window must be hours and minutes from 10m to 9999h, e.g. 90m or 3h"
	// +optional
	Duration metav1.Duration `json:"duration,omitzero"`

	// TimeZone of the schedule. Defaults to UTC.
	// +optional
	TimeZone TimeZone `json:"timeZone,omitempty"`
}

// MaintenanceStatus is the state of compaction and the growth of the databases.
type MaintenanceStatus struct {
	// Compaction is the mode that is in effect.
	// +optional
	Compaction CompactionMode `json:"compaction,omitempty"`

	// CompactedRevision is the revision of the operator's last compaction.
	// +optional
	CompactedRevision int64 `json:"compactedRevision,omitempty"`

	// CompactedAt is the time of that compaction.
	// +optional
	CompactedAt *metav1.Time `json:"compactedAt,omitempty"`

	// NextRevision is the revision of the next compaction.
	// +optional
	NextRevision int64 `json:"nextRevision,omitempty"`

	// NextRevisionAt is when the cluster had that revision.
	// +optional
	NextRevisionAt *metav1.Time `json:"nextRevisionAt,omitempty"`

	// LeastInUse is the smallest size in use of a database since then.
	// +optional
	LeastInUse *resource.Quantity `json:"leastInUse,omitempty"`

	// Quota is the smallest quota that a member runs with.
	// +optional
	Quota *resource.Quantity `json:"quota,omitempty"`

	// Sizing is the rule for the default quota and WAL settings.
	// +kubebuilder:validation:MaxLength=32
	// +optional
	Sizing SizingRule `json:"sizing,omitempty"`

	// MinQuota is the default quota that the cluster keeps if its rule gives less, as after the restore of a large database.
	// +optional
	MinQuota *resource.Quantity `json:"minQuota,omitempty"`

	// SizeClass is Small, or Large if a database file exceeds 128 MiB. Members of a Large cluster skip etcd's initial corruption check,
	// provided that their data is compared at each compaction.
	// +kubebuilder:validation:MaxLength=32
	// +optional
	SizeClass SizeClass `json:"sizeClass,omitempty"`

	// Sizes are earlier sizes of the largest database, used to estimate its growth.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2
	// +optional
	Sizes []DatabaseSize `json:"sizes,omitempty"`

	// LargestPrefixes are the key prefixes that use the most space. It is set while the database is filling up, if at most 64 MiB are in use.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=5
	// +optional
	LargestPrefixes []KeyPrefix `json:"largestPrefixes,omitempty"`
}

// SizingRule derives etcd's default quota and WAL settings from the size of a volume.
type SizingRule string

// SizingBudget leaves space for the WAL and for a second copy of the database.
const SizingBudget SizingRule = "Budget"

// SizeClass reports whether members can hash their database without a noticeable pause.
type SizeClass string

const (
	// SizeClassSmall is a database of at most 128 MiB.
	SizeClassSmall SizeClass = "Small"
	// SizeClassLarge is a larger database.
	SizeClassLarge SizeClass = "Large"
)

// DatabaseSize is one measurement of a database's size.
type DatabaseSize struct {
	// At is the time of the measurement.
	At metav1.Time `json:"at"`

	// DBSize is the size of the database file.
	DBSize resource.Quantity `json:"dbSize"`
}

// KeyPrefix describes the keys with a common prefix.
type KeyPrefix struct {
	// Prefix is a directory that at least ten keys share, or "(other keys)".
	// +kubebuilder:validation:MaxLength=128
	Prefix string `json:"prefix"`

	// Keys is the number of keys.
	Keys int64 `json:"keys"`

	// Size of the keys, estimated from a sample.
	Size resource.Quantity `json:"size"`
}
