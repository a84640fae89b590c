//go:build integration

package operator

import (
	"os"
	"path/filepath"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func continuesLatest(spec *v1alpha1.EtcdClusterSpec) {
	spec.Backup = &v1alpha1.BackupSpec{Store: storeOfRecordings, InitialData: v1alpha1.InitialDataLatest}
}

func startsEmpty(spec *v1alpha1.EtcdClusterSpec) { spec.Backup.InitialData = v1alpha1.InitialDataEmpty }

// backUpValue writes a value, and takes a backup of that name.
func (s *scene) backUpValue(value string) {
	s.Helper()
	// The cluster does not start before an agent has checked its store.
	if _, err := buildOperator(); err != nil {
		s.Fatal(err)
	}
	s.settled()
	s.put("key", value)
	s.backup(value, func(spec *v1alpha1.EtcdBackupSpec) { spec.Verification = v1alpha1.VerifyNever })
	s.becomes(value, "Completed", "Complete", metav1.ConditionTrue)
}

// prepareRecovered leaves three clusters in the store: a dismissed one, a continued one, and the running one that continues it.
func (s *scene) prepareRecovered(string) {
	store := s.store()
	withStore := func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup = &v1alpha1.BackupSpec{Store: store} }
	s.create(s.demo(1, withStore))
	s.backUpValue("dismissed")
	dismissed := s.recreate(withStore, startsEmpty)
	s.followAdvice(v1alpha1.ReasonEarlierDataFound, "--dismiss "+dismissed)
	s.says("DataContinued", v1alpha1.ReasonNoEarlierData)
	s.backUpValue("continued")
	s.says("DataContinued", v1alpha1.ReasonContinued, s.recreate(continuesLatest))
	s.backUpValue("recovered")
	s.expectLinkTo(dismissed) // It is inherited from the continued cluster.
	s.sealed()
}

// checkRecovered loses that cluster too. Only the release's links show which of the three to continue.
func (s *scene) checkRecovered(release string) {
	if release != "3a66b2fa" && release != "3c9436c4" { // Their clusters do not inherit links.
		s.deleteContinuedCluster()
	}
	s.takeOver(release, func() { s.settled() })
	s.says("DataContinued", v1alpha1.ReasonContinued)
	// Some samples were recorded before the restore completed, and so before this link was written.
	s.expectLinkTo(s.cluster().Status.Recovery.Source.UID)
	s.says("DataContinued", v1alpha1.ReasonContinued, s.recreate(continuesLatest))
	s.settled()
	s.holds("key", "recovered")
}

// expectLinkTo waits until the store has a link from the cluster to the earlier cluster with a UID.
func (s *scene) expectLinkTo(uid string) {
	s.Helper()
	s.eventually("the store has a link to "+uid, patience, func() error {
		cluster := s.cluster()
		links, err := filepath.Glob(filepath.Join(s.directoryInStore(string(cluster.UID)), "earlier", uid+".*"))
		if err == nil && len(links) == 0 {
			return unmet(summary(cluster))
		}
		return err
	})
}

// deleteContinuedCluster deletes the predecessor's directory from the store. Only the link that the running cluster has
// inherited then shows that the first cluster was dismissed.
func (s *scene) deleteContinuedCluster() {
	s.Helper()
	directory := s.directoryInStore(s.cluster().Status.Recovery.Source.UID)
	if _, err := os.Stat(directory); err != nil {
		s.Fatal(err)
	}
	if err := os.RemoveAll(directory); err != nil {
		s.Fatal(err)
	}
}

// directoryInStore returns the directory that the cluster with a UID has in storeOfRecordings.
func (s *scene) directoryInStore(uid string) string {
	s.Helper()
	pvc := &corev1.PersistentVolumeClaim{}
	s.get(storeOfRecordings.Volume.ClaimName, pvc)
	return filepath.Join(env.VolumeFolder(pvc), string(storeOfRecordings.Volume.Path), s.namespace, "demo", uid)
}
