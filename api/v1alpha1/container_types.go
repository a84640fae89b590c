package v1alpha1

import corev1 "k8s.io/api/core/v1"

// Container is an additional container in the members' pods. The fields have the same meaning as in a Pod. It runs as the pod's
// user, and meets the restricted Pod Security Standard.
type Container struct {
	// Name of the container.
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	// +kubebuilder:validation:XValidation:rule=`self != 'etcd'`,message="an init container or sidecar must not be named etcd: that is the member's own container"
	// +required
	Name string `json:"name"`

	// Image of the container.
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:Pattern=`^[^ ]+$`
	// +required
	Image string `json:"image"`

	// ImagePullPolicy is Always, IfNotPresent or Never.
	// +kubebuilder:validation:Enum=Always;IfNotPresent;Never
	// +optional
	ImagePullPolicy corev1.PullPolicy `json:"imagePullPolicy,omitempty"`

	// Command replaces the entrypoint of the image.
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=8192
	// +listType=atomic
	// +optional
	Command []string `json:"command,omitempty"`

	// Args are the arguments of the command.
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=8192
	// +listType=atomic
	// +optional
	Args []string `json:"args,omitempty"`

	// Env sets environment variables.
	// +kubebuilder:validation:MaxItems=32
	// +listType=map
	// +listMapKey=name
	// +optional
	Env []corev1.EnvVar `json:"env,omitempty"`

	// Resources of the container.
	// +optional
	Resources *corev1.ResourceRequirements `json:"resources,omitempty"`

	// VolumeMounts mount volumes of spec.podTemplate.spec.volumes. etcd's data cannot be mounted.
	// +kubebuilder:validation:MaxItems=8
	// +listType=map
	// +listMapKey=mountPath
	// +optional
	VolumeMounts []ContainerMount `json:"volumeMounts,omitempty"`
}

// ContainerMount mounts a volume in an additional container.
type ContainerMount struct {
	// Name of the volume.
	// +kubebuilder:validation:MaxLength=63
	// +required
	Name string `json:"name"`

	// MountPath is an absolute path in the container.
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:Pattern=`^/[^:]*$`
	// +required
	MountPath string `json:"mountPath"`

	// SubPath mounts only this file or directory of the volume.
	// +kubebuilder:validation:MaxLength=512
	// +optional
	SubPath string `json:"subPath,omitempty"`

	// ReadOnly mounts the volume read-only.
	// +optional
	ReadOnly bool `json:"readOnly,omitempty"`
}

// Probes override the timing of etcd's probes. Unset fields keep their defaults.
type Probes struct {
	// Startup allows a member 30 minutes by default to replay its WAL, receive a snapshot or defragment.
	// +optional
	Startup ProbeTiming `json:"startup,omitzero"`

	// Liveness restarts a member that hangs. By default, it allows at least 30 seconds, and more for a large quota.
	// +optional
	Liveness ProbeTiming `json:"liveness,omitzero"`

	// Readiness takes a member out of the client Service after three seconds by default. Until then, the PDB also counts it as
	// healthy.
	// +optional
	Readiness ProbeTiming `json:"readiness,omitzero"`
}

// ProbeTiming is the timing of a probe. The fields have the same meaning as in a Pod.
type ProbeTiming struct {
	// PeriodSeconds is how often the probe runs.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=60
	// +optional
	PeriodSeconds int32 `json:"periodSeconds,omitempty"`

	// TimeoutSeconds is how long the probe waits for a response.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=60
	// +optional
	TimeoutSeconds int32 `json:"timeoutSeconds,omitempty"`

	// FailureThreshold is the number of consecutive failures after which the probe has failed.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=86400
	// +optional
	FailureThreshold int32 `json:"failureThreshold,omitempty"`
}
