package backup_test

import (
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

// otherBackup returns a backup of a cluster that was created some time from now, and for which conditions are true.
func otherBackup(name, cluster string, created time.Duration, conditions ...string) *v1alpha1.EtcdBackup {
	return readertest.ABackup(func(b *v1alpha1.EtcdBackup) {
		b.Name, b.UID, b.Spec.ClusterRef.Name = name, types.UID(name), cluster
		b.CreationTimestamp = metav1.NewTime(readertest.Now.Add(created))
		for _, kind := range conditions {
			condition := metav1.Condition{Type: kind, Status: metav1.ConditionTrue}
			condition.LastTransitionTime = b.CreationTimestamp
			b.Status.Conditions = append(b.Status.Conditions, condition)
		}
	})
}

func TestFailedJob_IsSupersededByALaterBackupOfItsCluster(t *testing.T) {
	const complete, verified = v1alpha1.ConditionComplete, v1alpha1.ConditionVerified
	elsewhere := func(created time.Duration) *v1alpha1.EtcdBackup {
		b := otherBackup("other", "demo", created, complete)
		b.Spec.Store = &v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "elsewhere"}}
		return b
	}
	for name, test := range map[string]struct {
		failed task.Kind
		other  *v1alpha1.EtcdBackup
		want   bool
	}{
		"a later backup":        {task.Backup, otherBackup("other", "demo", time.Hour, complete), true},
		"an incomplete one":     {task.Backup, otherBackup("other", "demo", time.Hour), false},
		"an earlier one":        {task.Backup, otherBackup("other", "demo", -time.Hour, complete), false},
		"during the retries":    {task.Backup, otherBackup("other", "demo", -time.Minute, complete), true},
		"elsewhere, meanwhile":  {task.Backup, elsewhere(-time.Minute), false},
		"elsewhere, afterwards": {task.Backup, elsewhere(time.Minute), true},
		"another cluster's":     {task.Backup, otherBackup("other", "shop", time.Hour, complete), false},
		"a later verification":  {task.Verify, otherBackup("other", "demo", time.Hour, complete, verified), true},
		"no verification":       {task.Verify, otherBackup("other", "demo", time.Hour, complete), false},
	} {
		failed := otherBackup("nightly", "demo", -10*time.Minute) // Its Job fails now.
		job := readertest.OwnJob(naming.BackupJob("nightly", test.failed), "EtcdBackup", failed.UID, batchv1.JobFailed)
		if got := backup(t, readertest.BackedUp().Add(job, test.other), failed).Superseded; got != test.want {
			t.Errorf("%s: superseded is %t", name, got)
		}
	}
}

func TestFailedDeletion_CountsTheOtherDeletionsOfItsCluster(t *testing.T) {
	s := readertest.BackedUp()
	for _, agent := range []struct {
		backup, cluster string
		kind            task.Kind
	}{{"a", "demo", task.Delete}, {"b", "demo", task.Delete}, {"c", "demo", task.Verify}, {"d", "shop", task.Delete}} {
		job := readertest.OwnJob(naming.BackupJob(agent.backup, agent.kind), "EtcdBackup", types.UID(agent.backup))
		job.Labels[naming.LabelAgentFor] = agent.backup
		s.Add(job, otherBackup(agent.backup, agent.cluster, 0))
	}
	stuck := readertest.ABackup()
	stuck.Status.LastFailure = &v1alpha1.AgentFailure{Task: string(task.Delete), AgentHash: "other settings"}
	o := backup(t, s, stuck)
	if o.OtherDeletions != 2 || !o.FailureOutdated {
		t.Errorf("%d other deletions, outdated %t", o.OtherDeletions, o.FailureOutdated)
	}
	stuck.Status.LastFailure.AgentHash = o.Object.Agent(task.Delete).Hash()
	if backup(t, s, stuck).FailureOutdated {
		t.Error("the failure is outdated although the settings are unchanged")
	}
}
