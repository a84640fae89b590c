package inspect

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestStatus_GivesTheRealReasonForAMissingRPO(t *testing.T) {
	store := func(bucket string) *v1alpha1.BackupStore {
		return &v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: bucket}}
	}
	for name, test := range map[string]struct {
		change func(*v1alpha1.EtcdCluster)
		want   []string
	}{
		"no mistake": {func(*v1alpha1.EtcdCluster) {}, []string{"Problems: none", "(from EtcdBackup good)", "Restorable: verified backups since"}},
		"another store": {
			func(c *v1alpha1.EtcdCluster) { c.Spec.Backup.Store = *store("other") },
			[]string{"verified Data at risk (RPO): all data: the current store has no verified backup"},
		},
		"a wrong key": {
			func(c *v1alpha1.EtcdCluster) {
				c.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionDecryptable, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonKeyUnusable}}
			},
			[]string{"Problems: KeyUnusable", "Restorable: NOT with the configured private key", "all data: the private key in spec.backup.encryption.identitySecret"},
		},
		"an unconfirmed restore": {
			func(c *v1alpha1.EtcdCluster) {
				c.Status.ClusterID = "restored"
				c.Annotations = map[string]string{
					v1alpha1.AnnotationPinnedSpec: `{"restore":"forgotten"}`,
					naming.AnnotationOrigin:       `{"clusterIDs":["restored"],"backup":"other","path":"default/demo/uid/other"}`,
				}
			},
			[]string{"EtcdRestore forgotten is waiting for confirmation", "restore confirm forgotten", "restore rollback forgotten", "no verified backup since the last restore"},
		},
	} {
		demo := plugintest.ClusterOf("demo", 3)
		demo.UID, demo.Spec.Backup, demo.Status = "uid", &v1alpha1.BackupSpec{Store: *store("first")}, v1alpha1.EtcdClusterStatus{ClusterID: "c1"}
		test.change(demo)
		backup := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "good"}, Status: v1alpha1.EtcdBackupStatus{
			Path: "default/demo/uid/good", ClusterID: "c1", Store: store("first"), CompletedAt: &metav1.Time{Time: time.Now()},
			Conditions: []metav1.Condition{{Type: v1alpha1.ConditionComplete, Status: "True"}, {Type: v1alpha1.ConditionVerified, Status: "True"}},
		}}
		backup.Spec.ClusterRef.Name = "demo"
		restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "forgotten"}}
		restore.Spec.Completion, restore.Status.Phase = v1alpha1.CompleteManually, v1alpha1.RestorePhaseRestored
		output, err := run(t, plugintest.ClientWith(t, demo, backup, restore), "status demo")
		for _, want := range test.want {
			if err != nil || !strings.Contains(strings.Join(strings.Fields(output), " "), want) {
				t.Errorf("%s: want %q in\n%s%v", name, want, output, err)
			}
		}
	}
}

func TestStatus_OffersNoRollbackWithoutPreviousData(t *testing.T) {
	demo := plugintest.ClusterOf("demo", 1)
	demo.Annotations = map[string]string{v1alpha1.AnnotationPinnedSpec: `{"restore":"undo"}`}
	restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo"}}
	restore.Spec.Completion = v1alpha1.CompleteManually
	restore.Status = v1alpha1.EtcdRestoreStatus{Phase: v1alpha1.RestorePhaseRestored, NoRollback: "it is gone"}
	output, err := run(t, plugintest.ClientWith(t, demo, restore), "status demo")
	explains := strings.Contains(output, "It cannot be rolled back, because it is gone")
	if err != nil || !explains || strings.Contains(output, "restore rollback") {
		t.Errorf("got %v:\n%s", err, output)
	}
}
