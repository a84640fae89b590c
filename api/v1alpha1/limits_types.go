package v1alpha1

// HealingLimits are warning thresholds. The operator only reports them, in the Degraded condition.
type HealingLimits struct {
	// DiskLatencyMilliseconds is the limit for the p99 latency of a member's disk writes. A write that takes as long as etcd's
	// election timeout, 1000 by default, can cause a leader election. The value is rounded up to etcd's histogram buckets: 1, 2, 4
	// and so on.
	// +kubebuilder:default=500
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=8000
	// +optional
	DiskLatencyMilliseconds int32 `json:"diskLatencyMilliseconds,omitempty"`

	// ClockDifferenceSeconds is the limit for clock skew between the members and the operator.
	// +kubebuilder:default=5
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=86400
	// +optional
	ClockDifferenceSeconds int32 `json:"clockDifferenceSeconds,omitempty"`
}
