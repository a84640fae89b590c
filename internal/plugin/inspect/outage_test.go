package inspect

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

func TestStatus_ShowsAStalledOutage(t *testing.T) {
	for _, endedAt := range []*metav1.Time{nil, new(metav1.Now())} {
		cluster := controllertest.Demo()
		cluster.Status.Phase = v1alpha1.PhaseRestoring
		cluster.Status.Incidents = []v1alpha1.Incident{{Reason: v1alpha1.ReasonOutageStalled, EndedAt: endedAt}}
		s := summarize(cluster, nil)
		listed := strings.Contains(s.problems(), v1alpha1.ReasonOutageStalled)
		isRed := strings.Contains(statusPrinter{color: true}.phase(&s), red)
		if open := endedAt == nil; listed != open || isRed != open {
			t.Errorf("open is %t, but the problems are %q, and red is %t", open, s.problems(), isRed)
		}
	}
}
