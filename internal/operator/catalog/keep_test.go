package catalog

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func TestKeep_DeletesOnlyScheduledIncompleteOrRequestedData(t *testing.T) {
	type spec = v1alpha1.EtcdBackupSpec
	source := &v1alpha1.ExternalEtcd{}
	for name, c := range map[string]struct {
		spec             spec
		label, keep      string
		incomplete, want bool
	}{
		"manual":                {want: true},
		"import":                {spec: spec{Source: source}, want: true},
		"snapshot file":         {spec: spec{Snapshot: &v1alpha1.SnapshotFile{}}, want: true},
		"first of a series":     {spec: spec{Source: source, Repeat: &v1alpha1.BackupRepeat{}}, want: true},
		"policy Delete":         {spec: spec{DeletionPolicy: v1alpha1.BackupDelete}, keep: "true"},
		"scheduled":             {label: v1alpha1.LabelScheduledFor},
		"later in a series":     {spec: spec{Source: source}, label: v1alpha1.LabelRepeats},
		"scheduled, kept":       {label: v1alpha1.LabelScheduledFor, keep: "yes", want: true},
		"scheduled, not kept":   {label: v1alpha1.LabelScheduledFor, keep: "false"},
		"scheduled, Retain":     {spec: spec{DeletionPolicy: v1alpha1.BackupRetain}, label: v1alpha1.LabelScheduledFor, want: true},
		"adopted, with a label": {spec: spec{Path: "a/b/c/d"}, label: v1alpha1.LabelScheduledFor, want: true},
		"incomplete":            {incomplete: true},
		"incomplete adoption":   {spec: spec{Path: "a/b/c/d"}, incomplete: true, want: true},
	} {
		b := &v1alpha1.EtcdBackup{Spec: c.spec}
		if c.label != "" {
			b.Labels = map[string]string{c.label: "demo"}
		}
		if c.keep != "" {
			b.Annotations = map[string]string{v1alpha1.AnnotationKeep: c.keep}
		}
		if !c.incomplete {
			b.Status.CompletedAt = new(metav1.Now())
		}
		if got := (Backup{EtcdBackup: b}).Keep(); got != c.want {
			t.Errorf("%s: Keep() = %v, want %v", name, got, c.want)
		}
	}
}
