//go:build integration

package operator

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
)

// recreate deletes the cluster, and creates another one with its name. It returns the UID of the deleted one.
func (s *scene) recreate(changes ...func(*v1alpha1.EtcdClusterSpec)) string {
	s.Helper()
	old := s.cluster()
	s.delete(old)
	s.gone(old)
	s.create(s.demo(1, changes...))
	return string(old.UID)
}

// followAdvice runs the command in the condition DataContinued that ends with these flags.
func (s *scene) followAdvice(reason, flags string) {
	s.Helper()
	s.says("DataContinued", reason, "kubectl etcd recover demo --namespace "+s.namespace+" "+flags)
	s.kubectlEtcd(append([]string{"recover", "demo", "--timeout=2m"}, strings.Fields(flags)...)...)
}

func TestEarlierData_IsReportedAndAnsweredOnce(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	store := s.store()
	withStore := func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup = &v1alpha1.BackupSpec{Store: store} }
	latest := func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup.InitialData = v1alpha1.InitialDataLatest }
	s.create(s.demo(1, withStore, latest, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup.Store = v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "missing"}}
	}))
	s.says("Degraded", v1alpha1.ReasonStoreUnusable, "missing")
	s.followAdvice(v1alpha1.ReasonStoreUnusable, "--ignore-store")
	s.settled()
	s.change(withStore)
	s.backUpValue("real")

	first := s.recreate(withStore, startsEmpty)
	s.backUpValue("accident")
	second := s.recreate(withStore, startsEmpty)
	s.followAdvice(v1alpha1.ReasonEarlierDataFound, "--dismiss "+second)
	s.followAdvice(v1alpha1.ReasonEarlierDataFound, "--continue "+first)
	s.holds("key", "real")
	s.says("DataContinued", v1alpha1.ReasonNoEarlierData)
	s.backUpValue("continued")

	s.says("DataContinued", v1alpha1.ReasonContinued, s.recreate(withStore, latest))
	s.settled()
	s.holds("key", "continued")
}

func TestRecreatedCluster_RemembersUsersAndDefaults(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.become(rootLogin)
	s.operate()
	s.running(1, retainPVCs)
	s.change(authOn)
	s.secures("authentication is enabled, with simple tokens")
	s.recreate(retainPVCs, authOn, func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.Auth.Users = spec.Security.Auth.Users[:1] })
	s.secures("the cluster is back")
	s.takes("app", "the app's", false)
	if status := s.cluster().Status; status.Auth.TokenType != v1alpha1.AuthTokenSimple || status.Maintenance.Compaction != v1alpha1.CompactionPeriodic {
		t.Errorf("the token type is %s and the compaction %s, want Simple and Periodic", status.Auth.TokenType, status.Maintenance.Compaction)
	}
}

func TestTotalLoss_ReturnsRestoredDataAndOffersTheBackupBeforeADamagedOne(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	s.store()
	s.create(s.demo(1, continuesLatest))
	s.backUpValue("good")
	s.put("key", "corrupt")
	s.restore("undo", "good")
	s.restoreIs("undo", "Completed")
	recorded := func() error {
		// The cluster gets the origin of its data when the restore releases it, which is after the restore has completed.
		if c := s.cluster(); lifecycle.Of(c).PinnedFor() != "" || lifecycle.Of(c).Recovery().Timeline != catalog.TimelineID(c) {
			return unmet(summary(c))
		}
		return nil
	}
	s.eventually("the store has recorded the restore", patience, recorded)
	s.says("DataContinued", v1alpha1.ReasonContinued, s.recreate(continuesLatest))
	s.settled()
	s.holds("key", "good")

	s.eventually("the store has recorded the recovery", patience, recorded)
	s.backUpValue("intact")
	s.backUpValue("damaged")
	files, _ := filepath.Glob(s.storeDirectory() + "/etcd/backups/*/demo/*/damaged-*/snapshot*")
	s.writeFile(files[0], "damaged")
	s.followAdvice(v1alpha1.ReasonStoreUnusable, "--continue "+s.recreate(continuesLatest))
	s.holds("key", "intact")
}
