package decision_test

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func TestReady_IsFalseWhileTLSSettingsCannotTakeEffect(t *testing.T) {
	for reason, plane := range map[reporting.Reason]state.Plane{
		v1alpha1.ReasonCertificateSourceNotReady: {Source: reporting.Problem{Reason: v1alpha1.ReasonCertificateSourceNotReady, Message: "Secret a does not exist"}},
		v1alpha1.ReasonNameTaken:                 {Problem: reporting.Problem{Reason: v1alpha1.ReasonNameTaken, Message: "Secret a does not belong to this cluster"}},
	} {
		w := newWorld()
		w.tell("member demo-0..2 settled")
		w.tell("etcd leader=demo-0")
		o := w.observe()
		plane.Name, plane.Trust = state.PlanePeer, state.TrustExact
		o.Planes = []state.Plane{plane}
		if ready := reporting.ReadinessOf(decision.Decide(o).Report.Conditions)[0]; ready.Status != reporting.False || ready.Reason != reason {
			t.Errorf("%s: %+v", reason, ready)
		}
	}
}
