package observe_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

func TestUnusedPVCs_AreNamedInTheStatus(t *testing.T) {
	s := readertest.NewSituation()
	s.Cluster.Status.ClusterID = "c1"
	for _, name := range []string{"data-demo-0-0", "wal-demo-0-1", "data-demo-0-1", "data-demo-0-0-copy"} {
		claim := s.Claim("demo-0")
		claim.Name = name
		s.Add(claim)
	}
	observed := s.Observe(t)
	observed.Members, observed.Cluster.Spec.Size = nil, 0 // Nothing else is to be reported.
	conditions := decision.Decide(observed.Observation).Report.Conditions
	if !slices.ContainsFunc(conditions, func(c reporting.Condition) bool {
		return c.Type == v1alpha1.ConditionDegraded && c.Status == reporting.False && strings.HasSuffix(c.Message, "kubectl --namespace default delete pvc data-demo-0-1 wal-demo-0-1")
	}) {
		t.Errorf("the conditions are %v", conditions)
	}
}
