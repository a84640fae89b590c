package backups

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestBackup(t *testing.T) {
	demo, asleep := plugintest.ClusterOf("demo", 3), plugintest.ClusterOf("asleep", 0)
	demo.Spec.Backup, asleep.Spec.Backup = &v1alpha1.BackupSpec{}, &v1alpha1.BackupSpec{}
	servesOn := plugintest.ClusterOf("serves-on", 0)
	servesOn.Spec.Backup, servesOn.Status.ReadyMembers = &v1alpha1.BackupSpec{}, 3
	k := plugintest.ClientWith(t, demo, asleep, servesOn, plugintest.ClusterOf("bare", 3))
	if said, err := run(t, k, "backup demo"); err != nil || !strings.HasPrefix(said, "etcdbackup/demo-") {
		t.Errorf("%s, %v", said, err)
	}
	var made v1alpha1.EtcdBackupList
	if err := k.List(t.Context(), &made); err != nil || len(made.Items) != 1 || made.Items[0].Spec.ClusterRef.Name != "demo" {
		t.Errorf("%+v, %v", made.Items, err)
	}
	if _, err := run(t, k, "backup serves-on"); err != nil {
		t.Errorf("its data is about to be lost, and it cannot be backed up: %v", err)
	}
	for cluster, want := range map[string]string{"bare": "bare has no spec.backup: set spec.backup.store", "asleep": "kubectl etcd wake asleep --namespace default"} {
		if _, err := run(t, k, "backup "+cluster); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %s", err, want)
		}
	}
}

// A command that waits prints the steps, and fails if the backup does, or differs from the cluster.
func TestBackupWaits(t *testing.T) {
	for name, end := range map[string]struct {
		phase            v1alpha1.BackupPhase
		verified         metav1.ConditionStatus
		printed, problem string
	}{
		"verified":    {v1alpha1.BackupPhaseCompleted, "True", "etcdbackup/b: Completed, of the trial\n", ""},
		"not tried":   {v1alpha1.BackupPhaseCompleted, "Unknown", "etcdbackup/b: Completed, of the trial\n", ""},
		"it differs":  {v1alpha1.BackupPhaseCompleted, "False", "", "etcdbackup/b: Completed, of the trial"},
		"it fails":    {v1alpha1.BackupPhaseFailed, "Unknown", "", "etcdbackup/b: Failed, of the copy"},
		"it is stuck": {v1alpha1.BackupPhaseRunning, "Unknown", "", "etcdbackup/b has not finished and continues in the background: timed out after 1.5s (--timeout)"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				demo := plugintest.ClusterOf("demo", 3)
				demo.Spec.Backup = &v1alpha1.BackupSpec{}
				k, looks := plugintest.ClientWith(t, demo), 0
				k.Client = interceptor.NewClient(k.Client.(client.WithWatch), interceptor.Funcs{
					Get: func(ctx context.Context, under client.WithWatch, key client.ObjectKey, into client.Object, options ...client.GetOption) error {
						err := under.Get(ctx, key, into, options...)
						if backup, is := into.(*v1alpha1.EtcdBackup); is {
							backup.Status.Phase = v1alpha1.BackupPhaseRunning
							if looks++; looks > 1 {
								backup.Status.Phase = end.phase
							}
							backup.Status.Conditions = []metav1.Condition{
								{Type: v1alpha1.ConditionComplete, Message: "of the copy"}, {Type: v1alpha1.ConditionVerified, Status: end.verified, Message: "of the trial"},
							}
						}
						return err
					},
				})
				said, err := run(t, k, "backup demo --name b --wait --timeout 1500ms")
				if want := "etcdbackup/b created\netcdbackup/b: Running, of the copy\n" + end.printed; said != want {
					t.Errorf("%s\nwant %s", said, want)
				}
				if (err == nil) != (end.problem == "") || err != nil && err.Error() != end.problem {
					t.Errorf("%v, want %s", err, end.problem)
				}
			})
		})
	}
}
