package inspect

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestSummary_RPOStopsGrowingWhileHibernated(t *testing.T) {
	stopped, cluster := metav1.NewTime(time.Now().AddDate(0, -1, 0)), plugintest.ClusterOf("demo", 0)
	cluster.Spec.Backup = &v1alpha1.BackupSpec{Schedule: "@daily", Continuous: &v1alpha1.ContinuousBackup{}}
	cluster.Status.Phase, cluster.Status.ClusterID = "Hibernated", "c1"
	cluster.Status.Conditions = []metav1.Condition{{Type: "Available", Status: "False", Reason: "Hibernated", LastTransitionTime: stopped}}
	cluster.Status.Archive = &v1alpha1.ArchiveStatus{ClusterID: "c1", Revision: 7, CompleteUntil: &metav1.Time{Time: stopped.Add(-8 * time.Second)}}
	s, want := summarize(cluster, nil), "at most the last 8s before hibernation (from the continuous archive; no backup in its store is verified)"
	if loss := s.Recovery.loss(time.Now()); loss != want || s.NextBackup != nil {
		t.Errorf("the RPO is %q, and the next backup at %v", loss, s.NextBackup)
	}
}

func TestRPOSeconds_IsNeverZero(t *testing.T) {
	now := time.Now()
	ago := func(d time.Duration) *metav1.Time { return new(metav1.NewTime(now.Add(-d))) }
	for want, r := range map[string]recovery{
		`"recovery":{}`:    {},
		`"rpoSeconds":1}`:  {Point: ago(0)},
		`"rpoSeconds":90}`: {Point: ago(90 * time.Second)},
		`"rpoSeconds":8,`:  {Point: ago(time.Hour + 8*time.Second), HibernatedAt: ago(time.Hour)},
	} {
		all := []summary{{Recovery: r}}
		if got, err := json.Marshal(withRPO(all, now)); err != nil || !strings.Contains(string(got), want) || all[0].Recovery.RPOSeconds != 0 {
			t.Errorf("got %s and %v, want %s", got, err, want)
		}
	}
}

func TestRecovery_DoesNotDenyADrillOfAChosenBackup(t *testing.T) {
	cluster := &v1alpha1.EtcdCluster{Status: v1alpha1.EtcdClusterStatus{Backup: &v1alpha1.BackupStatus{ChosenDrill: &v1alpha1.DrillStatus{}}}}
	known := recoveryOf(cluster, nil, time.Now())
	if got := known.outage(time.Now()); got != "unknown: only a drill without --backup measures it" {
		t.Error(got)
	}
}
