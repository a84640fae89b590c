package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// DataCheckStatus is the result of the last consistency check of the voters' data.
type DataCheckStatus struct {
	// ComparedAt is when the data was compared.
	// +optional
	ComparedAt *metav1.Time `json:"comparedAt,omitempty"`

	// Revision at which the data was compared.
	// +optional
	Revision int64 `json:"revision,omitempty"`

	// Differs reports whether the voters' data was inconsistent.
	// +optional
	Differs bool `json:"differs,omitempty"`

	// Alarm reports whether etcd has raised the CORRUPT alarm, during which it rejects requests.
	// +optional
	Alarm bool `json:"alarm,omitempty"`

	// AgreedAt is the last time at which all voters were known to have the same data.
	// +optional
	AgreedAt *metav1.Time `json:"agreedAt,omitempty"`

	// Failures is the number of regular comparisons that have failed since the last one that succeeded.
	// +optional
	Failures int32 `json:"failures,omitempty"`

	// FailedAt is when the last of those began.
	// +optional
	FailedAt *metav1.Time `json:"failedAt,omitempty"`

	// Error is why it failed.
	// +kubebuilder:validation:MaxLength=1024
	// +optional
	Error string `json:"error,omitempty"`

	// Wrong lists the last members whose data was found to be wrong.
	// +listType=map
	// +listMapKey=member
	// +kubebuilder:validation:MaxItems=8
	// +optional
	Wrong []WrongDataStatus `json:"wrong,omitempty"`
}

// WrongDataStatus is a member whose data was found to be wrong.
type WrongDataStatus struct {
	// Member is the name of the member.
	// +kubebuilder:validation:MaxLength=63
	Member string `json:"member"`

	// Since is when its data was last known to be correct. It is unset if that was never known.
	// +optional
	Since *metav1.Time `json:"since,omitempty"`
}
