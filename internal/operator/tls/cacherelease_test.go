package tls

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func TestCachedSecrets_AreReleasedWithoutAnotherReconcile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, degraded := &Reader{Memory: &Memory{}}, state.Report{Conditions: []reporting.Condition{{Type: v1alpha1.ConditionDegraded, Status: reporting.True}}}
		r.remember(&certificateReader{}, degraded, nil)
		time.Sleep(kube.ReadSecretsEvery / 2)
		newer := &certificateReader{}
		r.remember(newer, degraded, nil)
		time.Sleep(kube.ReadSecretsEvery - time.Second)
		if r.Memory.secrets.Load() != newer {
			t.Error("the newer Secrets were released with the older ones")
		}
		time.Sleep(2 * time.Second)
		if r.Memory.secrets.Load() != nil {
			t.Error("expired Secrets are still in memory")
		}
	})
}
