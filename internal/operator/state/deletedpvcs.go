package state

import "slices"

// LosesVolume reports whether a PVC of a member with a pod is terminating. Kubernetes keeps it until the pod has stopped, and then deletes the
// volume too (https://kubernetes.io/docs/concepts/storage/persistent-volumes/#storage-object-in-use-protection).
func (m *MemberView) LosesVolume() bool {
	return m.Pod.Exists && !m.Pod.Deleting && slices.ContainsFunc(m.Volumes, func(v Volume) bool { return v.Deleting && v.Bound })
}
