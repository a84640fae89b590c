//go:build integration

package operator

import (
	"fmt"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

func configuredQuota(mebibytes int64) func(*v1alpha1.EtcdClusterSpec) {
	return func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Config = map[string]v1alpha1.ConfigValue{"quota-backend-bytes": v1alpha1.ConfigValue(fmt.Sprint(mebibytes << 20))}
	}
}

// runsWithQuota waits until etcd itself reports a quota in MiB, and accepts a write.
func (s *scene) runsWithQuota(mebibytes int64) {
	s.Helper()
	s.eventually(fmt.Sprint("etcd has a quota in MiB of ", mebibytes), patience, func() error {
		s.put("probe", "accepted")
		if got := s.member("demo-0").DbSizeQuota >> 20; got != mebibytes {
			return fmt.Errorf("it has %d MiB", got)
		}
		return nil
	})
}

func TestRevertedQuota_StopsNoWrites(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	store := s.store()
	s.create(s.demo(1, configuredQuota(64), func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup = &v1alpha1.BackupSpec{Store: store} }))
	s.settled()
	etcdtest.AddValues(t, s.connect(), "/large/", 24, 500_000)
	s.backup("large")
	s.becomes("large", "Completed", "Complete", metav1.ConditionTrue)

	before := s.pods()
	s.change(configuredQuota(8))
	s.says("Degraded", v1alpha1.ReasonQuotaTooSmall, "is 8 MiB", "keep a quota of 64 MiB")
	s.expectSamePods(before)
	if err := env.Client.Delete(t.Context(), before["demo-0-0"]); err != nil {
		t.Fatal(err)
	}
	s.eventually("the pod is recreated", patience, func() error {
		if pod := s.pods()["demo-0-0"]; pod == nil || pod.UID == before["demo-0-0"].UID {
			return unmet("it is not")
		}
		return nil
	})
	s.runsWithQuota(64)

	deleted, err := s.connect().Delete(t.Context(), "/large/", clientv3.WithPrefix())
	if err == nil {
		_, err = s.connect().Compact(t.Context(), deleted.Header.Revision, clientv3.WithCompactPhysical())
	}
	if err != nil {
		t.Fatal(err)
	}
	s.kubectlEtcd("defrag", "demo", "--wait", "--timeout", longPatience.String())
	s.settled()
	s.runsWithQuota(8)

	// The backup is larger than any quota that the member has now.
	s.restore("back", "large", func(spec *v1alpha1.EtcdRestoreSpec) {
		spec.SafetyBackup, spec.Completion = v1alpha1.SafetySkip, v1alpha1.CompleteManually
	})
	s.restoreIs("back", v1alpha1.RestorePhaseRestored)
	if quota := s.member("demo-0").DbSizeQuota; quota < 16<<20 {
		t.Errorf("the restored member has started with a quota of %d MiB", quota>>20)
	}
	s.put("after", "the restore")
	s.says("Degraded", v1alpha1.ReasonQuotaTooSmall)
	for _, incident := range s.cluster().Status.Incidents {
		if incident.Reason == v1alpha1.ReasonDatabaseFull || incident.Reason == v1alpha1.ReasonAlarmRaised {
			t.Errorf("etcd has rejected writes: %+v", incident)
		}
	}
}
