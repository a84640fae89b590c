package protect_test

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

// drillable returns a client with the cluster demo, and a complete backup of the named cluster.
func drillable(t *testing.T, backupOf string, change func(*v1alpha1.EtcdClusterSpec)) *cli.Client {
	t.Helper()
	cluster := plugintest.Serving()
	cluster.UID, cluster.Spec.Backup = "uid", &v1alpha1.BackupSpec{}
	change(&cluster.Spec)
	return plugintest.ClientWith(t, cluster, &v1alpha1.EtcdBackup{
		ObjectMeta: metav1.ObjectMeta{Namespace: cluster.Namespace, Name: "nightly"},
		Spec:       v1alpha1.EtcdBackupSpec{ClusterRef: v1alpha1.ClusterReference{Name: backupOf}},
		Status: v1alpha1.EtcdBackupStatus{
			Phase: v1alpha1.BackupPhaseCompleted, Path: cluster.Namespace + "/" + backupOf + "/uid/nightly", CompletedAt: new(metav1.Now()),
			Conditions: []metav1.Condition{{Type: v1alpha1.ConditionComplete, Status: metav1.ConditionTrue}},
		},
	})
}

func TestDrill_NamesWhyItCannotStart(t *testing.T) {
	for want, k := range map[string]*cli.Client{
		"no complete EtcdBackup": drillable(t, "other", func(*v1alpha1.EtcdClusterSpec) {}),
		"spec.backup.store":      drillable(t, "demo", func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup = nil }),
		"is hibernated":          drillable(t, "demo", func(spec *v1alpha1.EtcdClusterSpec) { spec.Size = new(int32(0)) }),
		"spec.paused":            drillable(t, "demo", func(spec *v1alpha1.EtcdClusterSpec) { spec.Paused = true }),
	} {
		_, err := plugintest.Run(t, k, []string{"drill", "demo"}, protect.Group)
		if cluster, _ := k.GetCluster(t.Context(), "demo"); err == nil || !strings.Contains(err.Error(), want) || len(cluster.Annotations) > 0 {
			t.Errorf("got the error %v and the annotations %v, want %q and none", err, cluster.Annotations, want)
		}
	}
}

func TestDrill_WaitsForItsOwnResult(t *testing.T) {
	for name, c := range map[string]struct {
		outcome v1alpha1.DrillOutcome
		status  metav1.ConditionStatus
		want    string
	}{
		"a success":   {"Succeeded", metav1.ConditionTrue, "its result. Restore time (RTO): 42s"},
		"a failure":   {"Failed", metav1.ConditionFalse, "the drill has failed. its result"},
		"no operator": {want: "has not noticed the request within 1m0s"},
	} {
		synctest.Test(t, func(t *testing.T) {
			k := drillable(t, "demo", func(*v1alpha1.EtcdClusterSpec) {})
			report := func(after time.Duration, own bool, outcome v1alpha1.DrillOutcome, status metav1.ConditionStatus, message string) {
				time.AfterFunc(after, func() {
					cluster, _ := k.GetCluster(t.Context(), "demo")
					backup := &v1alpha1.BackupStatus{Drill: &v1alpha1.DrillStatus{Outcome: outcome}, DrillTook: &metav1.Duration{Duration: 42 * time.Second}}
					if c.outcome != "" {
						backup.DrillRequest = cluster.Annotations[v1alpha1.AnnotationDrill]
					}
					if own {
						backup.Drill.Request = backup.DrillRequest
					}
					cluster.Status.Backup, cluster.Status.Conditions = backup, []metav1.Condition{{Type: v1alpha1.ConditionDrilled, Status: status, Message: message}}
					if err := k.Status().Update(t.Context(), cluster); err != nil {
						t.Error(err)
					}
				})
			}
			report(5*time.Second, false, "Succeeded", metav1.ConditionTrue, "an earlier result")
			if c.outcome != "" {
				report(5*time.Minute, true, c.outcome, c.status, "its result")
			}
			out, err := plugintest.Run(t, k, []string{"drill", "demo", "--wait"}, protect.Group)
			if err != nil {
				out += err.Error()
			}
			if !strings.Contains(out, c.want) || (err == nil) != (c.outcome == "Succeeded") {
				t.Errorf("%s: got %v and:\n%s", name, err, out)
			}
		})
	}
}

func TestDrill_RefusesTheBackupOfAnotherCluster(t *testing.T) {
	k := drillable(t, "other", func(*v1alpha1.EtcdClusterSpec) {})
	_, err := plugintest.Run(t, k, strings.Fields("drill demo --backup nightly"), protect.Group)
	if cluster, _ := k.GetCluster(t.Context(), "demo"); err == nil || !strings.Contains(err.Error(), "not a backup of this") || len(cluster.Annotations) > 0 {
		t.Errorf("got the error %v and the annotations %v", err, cluster.Annotations)
	}
}

func TestDrill_PrintsTheResultOfAChosenBackup(t *testing.T) {
	for want, c := range map[string]struct {
		outcome  v1alpha1.DrillOutcome
		replaced bool
	}{
		"cluster: demo\nnamespace: default\noutcome: Succeeded": {outcome: "Succeeded"}, "outcome: Failed": {outcome: "Failed"},
		"has replaced this one": {replaced: true},
	} {
		synctest.Test(t, func(t *testing.T) {
			k := drillable(t, "demo", func(*v1alpha1.EtcdClusterSpec) {})
			time.AfterFunc(5*time.Second, func() {
				cluster, _ := k.GetCluster(t.Context(), "demo")
				if c.replaced {
					cluster.Annotations[v1alpha1.AnnotationDrill] = "another"
					_ = k.Update(t.Context(), cluster)
				}
				request := cluster.Annotations[v1alpha1.AnnotationDrill]
				status := &v1alpha1.BackupStatus{DrillRequest: request, ChosenDrill: &v1alpha1.DrillStatus{Request: request, Outcome: c.outcome}}
				if c.replaced {
					status.Drill, status.ChosenDrill = &v1alpha1.DrillStatus{Request: request, Outcome: "Succeeded"}, nil
				}
				cluster.Status.Backup = status
				_ = k.Status().Update(t.Context(), cluster)
			})
			out, err := plugintest.Run(t, k, strings.Fields("drill demo --backup nightly --wait -o yaml"), protect.Group)
			if err != nil {
				out += err.Error()
			}
			if !strings.Contains(out, want) || (err == nil) != (c.outcome == "Succeeded") {
				t.Errorf("want %q, got %v and:\n%s", want, err, out)
			}
		})
	}
}
