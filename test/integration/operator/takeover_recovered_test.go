//go:build integration

package operator

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func continuesLatest(spec *v1alpha1.EtcdClusterSpec) {
	spec.Backup = &v1alpha1.BackupSpec{Store: storeOfRecordings, InitialData: v1alpha1.InitialDataLatest}
}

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
	s.followAdvice(v1alpha1.ReasonEarlierDataFound, "--dismiss "+s.recreate(withStore))
	s.says("DataContinued", v1alpha1.ReasonNoEarlierData)
	s.backUpValue("continued")
	s.says("DataContinued", v1alpha1.ReasonContinued, s.recreate(continuesLatest))
	s.backUpValue("recovered")
	s.sealed()
}

// checkRecovered loses that cluster too. Only the release's links show which of the three to continue.
func (s *scene) checkRecovered(string) {
	s.takeOver(func() { s.settled() })
	s.says("DataContinued", v1alpha1.ReasonContinued)
	s.says("DataContinued", v1alpha1.ReasonContinued, s.recreate(continuesLatest))
	s.settled()
	s.holds("key", "recovered")
}
