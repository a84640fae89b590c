package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// HealingSpec configures the automatic replacement of lost members, recovery from quorum loss, and health warnings.
type HealingSpec struct {
	// MemberUnhealthyAfter is how long a member's node may be deleted or not ready, or its disk stalled, before it is replaced, from 30s to 168h,
	// such as 1h30m. A member is replaced only while the other members have a quorum.
	// +kubebuilder:default="10m"
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[0-9]') && self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$') && duration(self) >= duration('30s') && duration(self) <= duration('168h')`,messageExpression=`'spec.healing.memberUnhealthyAfter is %s, must be a duration of hours, minutes and seconds from 30s to 168h, e.g. 10m or 1h30m'.format([self])`
	// +optional
	MemberUnhealthyAfter metav1.Duration `json:"memberUnhealthyAfter,omitzero"`

	// SlowMembers is the response to a slow disk: Report, Avoid (default; move the leadership and the clients away) or Replace (also replace the member).
	// +optional
	SlowMembers SlowMembersPolicy `json:"slowMembers,omitempty"`

	// Limits are the thresholds for warnings about slow disks and clock skew.
	// +kubebuilder:default={}
	// +optional
	Limits HealingLimits `json:"limits,omitzero"`

	// DataCheckInterval is how often the members' data is checked for consistency, in whole hours, such as 24h. 0s disables the
	// check. etcd checks at every compaction. The operator checks without compactions, and after each restart in a large cluster.
	// +kubebuilder:default="24h"
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=16
	// +kubebuilder:validation:XValidation:rule=`self.matches('^(0s|[1-9][0-9]{0,3}h(0m0s)?)$')`,message="dataCheckInterval must be whole hours up to 9999h, e.g. 24h, or 0s for never"
	// +optional
	DataCheckInterval *metav1.Duration `json:"dataCheckInterval,omitempty"`

	// QuorumLoss is how the operator responds to quorum loss: Manual (it only reports), FromSurvivor (it recovers from a surviving
	// member) or FromBackup (the same, and it restores a verified backup if no member has usable data). Automatic recovery can lose
	// writes.
	// +kubebuilder:default=Manual
	// +optional
	QuorumLoss QuorumLossPolicy `json:"quorumLoss,omitempty"`

	// QuorumLossAfter is how long a quorum loss must last before the operator also gives up on members that may still recover, in
	// hours and minutes from 5m, such as 1h30m. Set it only if a node that is unreachable for that long is certainly off, because
	// its members could otherwise still serve clients. If unset, the operator acts only when a majority is permanently lost.
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=16
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([1-9][0-9]{0,2}h([1-5]?[0-9]m)?|([5-9]|[1-9][0-9]{1,3})m)(0s)?$')`,message="quorumLossAfter must be hours and minutes from 5m to 999h, e.g. 1h30m"
	// +optional
	QuorumLossAfter metav1.Duration `json:"quorumLossAfter,omitzero"`
}

// QuorumLossPolicy is how the operator responds to quorum loss.
//
// +kubebuilder:validation:Enum=Manual;FromSurvivor;FromBackup
type QuorumLossPolicy string

// Policies for quorum loss.
const (
	// QuorumLossManual leaves recovery to the user.
	QuorumLossManual QuorumLossPolicy = "Manual"
	// QuorumLossFromSurvivor recovers from a surviving member.
	QuorumLossFromSurvivor QuorumLossPolicy = "FromSurvivor"
	// QuorumLossFromBackup does the same, and restores a backup if no member's data can be used.
	QuorumLossFromBackup QuorumLossPolicy = "FromBackup"
)

// SlowMembersPolicy is how the operator responds to a member with a slow disk.
//
// +kubebuilder:validation:Enum=Report;Avoid;Replace
type SlowMembersPolicy string

// Policies for slow members.
const (
	// SlowMembersReport only reports the member.
	SlowMembersReport SlowMembersPolicy = "Report"
	// SlowMembersAvoid moves the leadership off the member, takes it out of the client Service, and restarts it once.
	SlowMembersAvoid SlowMembersPolicy = "Avoid"
	// SlowMembersReplace also replaces a member that stays slow.
	SlowMembersReplace SlowMembersPolicy = "Replace"
)
