package restore_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

func TestObserve_OneAgentDatesTheRevisionOfANewCluster(t *testing.T) {
	surveyed := &v1alpha1.StoredData{Archived: true, Revision: 7, Time: metav1.NewTime(readertest.Now)}
	for name, c := range map[string]struct {
		revision         int64
		latest, inPlace  bool
		found            *v1alpha1.StoredData
		checks, timeOnly bool
	}{
		"a backup":            {},
		"a revision":          {revision: 7, checks: true, timeOnly: true},
		"latest":              {latest: true, checks: true},
		"initialData: Latest": {revision: 7, found: surveyed},
		"a revision in place": {revision: 7, inPlace: true, checks: true},
	} {
		s := readertest.BackedUp().Add(readertest.AGoodBackup())
		restore := readertest.ARestore()
		restore.Spec.Revision = c.revision
		restore.Spec.Latest = c.latest
		member := "demo-0"
		if !c.inPlace {
			member = ""
			restore.Name = naming.BootstrapRestore(s.Cluster.Name)
			s.Cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &restore.Spec.BackupRef}
			s.Cluster.Status.ClusterID = ""
			s.Cluster.Status.Recovery = &v1alpha1.RecoveryStatus{Source: c.found}
		}
		o := s.Restore(t, restore)
		check := o.Target.Agent(restoreplan.AgentKey{Kind: restoreplan.Check}, member)
		checks := c.inPlace || o.Latest || o.Backup.Undated
		timeOnly := checks && check.Task.Restore.TimeOnly
		if checks != c.checks || timeOnly != c.timeOnly {
			t.Errorf("%s: checks: %t, only the time: %t", name, checks, timeOnly)
		}
	}
}
