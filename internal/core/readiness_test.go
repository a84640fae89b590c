package core_test

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/core"
)

func TestReady_IsFalseWhileTLSSettingsCannotTakeEffect(t *testing.T) {
	for reason, plane := range map[core.Reason]core.Plane{
		core.ReasonSourceNotReady: {Source: core.Problem{Reason: core.ReasonSourceNotReady, Message: "Secret a does not exist"}},
		core.ReasonNameTaken:      {Problem: core.Problem{Reason: core.ReasonNameTaken, Message: "Secret a does not belong to this cluster"}},
	} {
		w := newWorld()
		w.tell("member demo-0..2 settled")
		w.tell("etcd leader=demo-0")
		o := w.observe()
		plane.Name, plane.Trust = core.PlanePeer, core.TrustExact
		o.Planes = []core.Plane{plane}
		if ready := core.Decide(o).Report.Readiness[0]; ready.Status != core.False || ready.Reason != reason {
			t.Errorf("%s: %+v", reason, ready)
		}
	}
}
