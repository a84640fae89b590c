package past

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// managersOf returns the managed fields of a Kubernetes object, without the fields.
func managersOf(value []byte) []metav1.ManagedFieldsEntry {
	object := kubeobject.Parse(value)
	if object == nil {
		return nil
	}
	for i := range object.ManagedFields {
		object.ManagedFields[i].FieldsV1 = nil
	}
	return object.ManagedFields
}

// manager returns the field manager of a change if the managed fields prove one. They do not record who deletes an object, or who
// only removes fields.
func (v version) manager(previous version) string {
	var names []string
	for _, entry := range v.managers {
		if v.wroteWith(entry, previous) {
			names = append(names, entry.Manager)
		}
	}
	if slices.Sort(names); len(slices.Compact(names)) != 1 {
		return ""
	}
	return strings.ToValidUTF8(names[0], "")
}

// wroteWith reports whether a manager's entry belongs to this change: it differs from the previous version, or has the time of the change.
func (v version) wroteWith(entry metav1.ManagedFieldsEntry, previous version) bool {
	if v.Kind == task.Create {
		return true
	}
	if previous.number == v.number-1 {
		return !slices.ContainsFunc(previous.managers, func(old metav1.ManagedFieldsEntry) bool {
			return old.Manager == entry.Manager && old.Subresource == entry.Subresource && old.Operation == entry.Operation && old.Time.Equal(entry.Time)
		})
	}
	return entry.Time != nil && entry.Time.Unix() == v.Time.Unix()
}
