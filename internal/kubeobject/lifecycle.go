package kubeobject

import (
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
)

// IsEncrypted reports whether a value is encrypted at rest.
func IsEncrypted(value []byte) bool {
	_, encrypted := Encryption(value)
	return encrypted
}

// IsTerminating reports whether the deletion of an object is in progress. For a PersistentVolume, it begins when its PVC is gone and its reclaim
// policy applies. A Namespace is terminating until its phase is Active again.
func IsTerminating(object *Object) bool {
	switch {
	case object == nil:
		return false
	case object.DeletionTimestamp != nil:
		return true
	case object.Is("Namespace"):
		return Decode[corev1.Namespace](object, "Namespace").Status.Phase == corev1.NamespaceTerminating
	}
	return IsReclaimed(object)
}

// IsReclaimed reports whether a PersistentVolume's data is due for deletion.
func IsReclaimed(object *Object) bool {
	phase := VolumeOf(object).Status.Phase
	return (phase == corev1.VolumeReleased || phase == corev1.VolumeFailed) && DeletesData(object)
}

// DeletesData reports whether an object is a PersistentVolume whose data is deleted with its PVC.
func DeletesData(object *Object) bool {
	volume := VolumeOf(object).Spec
	return volume.ClaimRef != nil && volume.ClaimRef.UID != "" && volume.PersistentVolumeReclaimPolicy != corev1.PersistentVolumeReclaimRetain
}

// Expires reports whether Kubernetes deletes an object after some time, or whether it is history that a controller prunes.
func Expires(object *Object) bool {
	if object == nil {
		return false
	}
	scaledDown := ptr.Deref(Decode[appsv1.ReplicaSet](object, "ReplicaSet").Spec.Replicas, 1) == 0
	return object.Is("CertificateSigningRequest") || (scaledDown || object.Is("Job", "ControllerRevision")) && len(object.OwnerReferences) > 0 ||
		Decode[batchv1.Job](object, "Job").Spec.TTLSecondsAfterFinished != nil ||
		Decode[corev1.Secret](object, "Secret").Type == corev1.SecretTypeBootstrapToken
}

// OwnersOf returns the UIDs of an object's owners.
func OwnersOf(object *Object) (owners []types.UID) {
	if object == nil {
		return nil
	}
	for _, owner := range object.OwnerReferences {
		owners = append(owners, owner.UID)
	}
	return owners
}

// Decode returns the zero value for an object of another kind, and for one that cannot be decoded.
func Decode[T any, P interface {
	*T
	Unmarshal([]byte) error
}](object *Object, kind string) (typed T) {
	if object != nil && object.Is(kind) {
		_ = object.Decode(P(&typed))
	}
	return typed
}

// VolumeOf decodes a PersistentVolume.
func VolumeOf(object *Object) corev1.PersistentVolume {
	return Decode[corev1.PersistentVolume](object, "PersistentVolume")
}
