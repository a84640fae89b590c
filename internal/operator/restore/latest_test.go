package restore_test

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/resourcetest"
)

func TestLatest_ChecksTheStoreOnlyIfTheSourceIsGone(t *testing.T) {
	for name, c := range map[string]struct {
		change        func(*restore.Target)
		checks, first bool
	}{
		"an earlier cluster":    {func(*restore.Target) {}, true, false},
		"a bootstrap":           {func(r *restore.Target) { r.Status.EarlierClusterID = "" }, true, true},
		"its own archive":       {change: func(r *restore.Target) { r.Cluster.UID = "earlier" }},
		"a drill":               {change: func(r *restore.Target) { r.Labels = map[string]string{v1alpha1.LabelDrillOf: "demo"} }},
		"an automatic recovery": {change: func(r *restore.Target) { r.Annotations = map[string]string{naming.AnnotationOutOfReach: ""} }},
		"a running source": {change: func(r *restore.Target) {
			r.Backup.Cluster.EtcdCluster = r.Cluster.DeepCopy()
			r.Backup.Cluster.UID = "earlier"
		}},
	} {
		r := resourcetest.Restored(resourcetest.PlainBackup())
		r.Spec.Latest, r.Backup.Status.Path = true, "default/demo/earlier/nightly"
		c.change(&r)
		got := r.Agent(restoreplan.AgentKey{Kind: restoreplan.Check}, "").Task.Restore
		if (got.Into.Name == "demo") != c.checks || got.First != c.first {
			t.Errorf("%s: %+v", name, got)
		}
	}
}
