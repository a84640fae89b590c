package resources

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
)

// DefaultUserID is the user and group of pods, unless the spec or the platform chooses another one.
const DefaultUserID int64 = 65532

// PodIDs are the user and group that the platform assigns to the pods of a namespace. The zero value stands for [DefaultUserID].
type PodIDs struct{ User, Group int64 }

// Security returns a security context that meets the restricted Pod Security Standard
// (https://kubernetes.io/docs/concepts/security/pod-security-standards/#restricted). The fields that are set in want take precedence.
func (ids PodIDs) Security(want *corev1.PodSecurityContext) *corev1.PodSecurityContext {
	security := &corev1.PodSecurityContext{}
	if want != nil {
		security = want.DeepCopy()
	}
	setDefault(&security.RunAsNonRoot, true)
	setDefault(&security.RunAsUser, cmp.Or(ids.User, DefaultUserID))
	setDefault(&security.RunAsGroup, cmp.Or(ids.Group, DefaultUserID))
	setDefault(&security.FSGroup, cmp.Or(ids.Group, DefaultUserID))
	setDefault(&security.FSGroupChangePolicy, corev1.FSGroupChangeOnRootMismatch)
	setDefault(&security.SeccompProfile, corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault})
	return security
}

func setDefault[T any](field **T, value T) {
	if *field == nil {
		*field = &value
	}
}
