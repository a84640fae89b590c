//go:build integration

package operator

import (
	"context"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// awaitsDecision checks that a new cluster is stalled as soon as it reports earlier data, and that it starts nothing.
func (s *scene) awaitsDecision(reason string, words ...string) {
	s.Helper()
	s.says("Degraded", reason, words...)
	for range 2 {
		var restores v1alpha1.EtcdRestoreList
		s.list(&restores)
		c := s.cluster()
		if !meta.IsStatusConditionTrue(c.Status.Conditions, v1alpha1.ConditionStalled) || c.Status.Phase != v1alpha1.PhasePending ||
			len(s.workloads())+len(restores.Items) > 0 {
			s.Fatalf("the cluster does not wait: %s, %s", c.Status.Phase, summary(c))
		}
		time.Sleep(2 * time.Second)
	}
}

func TestNewCluster_WaitsBesideItsBackups(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	store := s.store()
	withStore := func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup = &v1alpha1.BackupSpec{Store: store} }
	s.create(s.demo(1, withStore, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup.Encryption = &v1alpha1.BackupEncryption{
			Recipients: []string{"age1" + strings.Repeat("q", 58)}, IdentitySecret: &v1alpha1.SecretName{Name: "missing"},
		}
	}))
	s.eventually("the first cluster starts", patience, func() error {
		c := s.cluster()
		if c.Status.Phase == v1alpha1.PhaseRestoring || c.Status.Phase == v1alpha1.PhasePending || len(c.Status.Incidents) > 0 {
			t.Fatalf("an empty store is reported as %s: %s", c.Status.Phase, summary(c))
		}
		if len(s.workloads()) == 0 {
			return unmet(summary(c))
		}
		return nil
	})
	s.change(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup.Encryption = &v1alpha1.BackupEncryption{Recipients: []string{}}
	})
	s.backUpValue("first")

	lost := s.recreate(withStore)
	s.awaitsDecision(v1alpha1.ReasonEarlierDataFound, "--continue "+lost, "--ignore-store", "initialData to Latest")
	s.change(continuesLatest)
	s.settled()
	s.holds("key", "first")
	s.backUpValue("second")

	s.followAdvice(v1alpha1.ReasonEarlierDataFound, "--continue "+s.recreate(withStore))
	s.holds("key", "second")
}

func TestNewCluster_KeepsThePVCsOfTheEtcdThatItReplaces(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	pvc := &corev1.PersistentVolumeClaim{}
	s.get(s.store().Volume.ClaimName, pvc)
	pvc.ObjectMeta, pvc.Spec.VolumeName = metav1.ObjectMeta{Namespace: s.namespace, Name: "storage-shop-etcd-0"}, ""
	s.create(pvc)
	s.eventually("the PVC is bound", patience, func() error {
		if s.get(pvc.Name, pvc); pvc.Spec.VolumeName == "" {
			return unmet("it has no volume")
		}
		return nil
	})
	id := "pvc-" + string(pvc.UID)
	s.create(s.demo(1, func(spec *v1alpha1.EtcdClusterSpec) { spec.Services.Client.Name = "shop-etcd" }))
	prune := func() error { return env.Client.Delete(s.Context(), pvc, client.DryRunAll) }
	s.eventually("the PVC is protected before the operator runs", patience, func() error {
		if err := prune(); err == nil || !strings.Contains(err.Error(), "--dismiss "+id) {
			return unmet("its deletion is not denied with a command")
		}
		return nil
	})
	s.operate()
	s.awaitsDecision(v1alpha1.ReasonDataVolumesExist, pvc.Name, "--dismiss "+id)
	s.isRefused("pruning", prune, "--dismiss "+id)

	s.patch(s.cluster(), `{"spec":{"paused":true}}`)
	s.kubectlEtcd("recover", "demo", "--dismiss", id)
	s.eventually("a dismissed PVC can be deleted", patience, prune)
	s.patch(s.cluster(), `{"spec":{"paused":false}}`)
	s.settled()
}

func TestNewCluster_WaitsBesideItsRetainedPVs(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	store := s.store()
	s.running(1)
	s.put("key", "first day")
	s.backup("old", func(spec *v1alpha1.EtcdBackupSpec) { spec.Store, spec.Verification = &store, v1alpha1.VerifyNever })
	s.becomes("old", "Completed", "Complete", metav1.ConditionTrue)
	pvc := s.claimOf("demo-0")
	pv, id := &corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: pvc.Spec.VolumeName}}, "pvc-"+string(pvc.UID)
	s.patch(pv, `{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}`)
	t.Cleanup(func() {
		patch := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}`))
		_ = env.Client.Patch(context.Background(), pv, patch)
	})

	s.recreate()
	s.awaitsDecision(v1alpha1.ReasonDataVolumesExist, "PV "+pv.Name, "#recover-from-retained-volumes", "--dismiss "+id)
	s.recreate(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "old"}}
	})
	s.awaitsDecision(v1alpha1.ReasonDataVolumesExist, "--dismiss "+id)
	s.kubectlEtcd("recover", "demo", "--dismiss", id)
	s.settled()
	s.holds("key", "first day")
}
