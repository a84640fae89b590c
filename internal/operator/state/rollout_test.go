package state

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

func TestIsOutOfSpace_IgnoresAVolumeThatIsAlwaysTooSmall(t *testing.T) {
	for _, test := range []struct {
		volume int64
		reason reporting.Reason
		want   bool
	}{
		{256 << 20, v1alpha1.ReasonVolumeTooSmall, false},
		{256 << 20, v1alpha1.ReasonDatabaseFilling, true},
		{1 << 30, v1alpha1.ReasonVolumeTooSmall, true},
	} {
		v := &View{}
		v.Cluster.Spec.Maintenance.Volumes.Data = test.volume
		v.Cluster.Recorded.Conditions = []reporting.Condition{{Type: v1alpha1.ConditionSpaceAvailable, Status: reporting.False, Reason: test.reason}}
		if v.IsOutOfSpace() != test.want {
			t.Errorf("want %+v", test)
		}
	}
}
