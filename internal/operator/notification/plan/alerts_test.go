package plan

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// groupIs compares the alerts of the last message.
func (r *receiver) groupIs(want ...string) {
	r.Helper()
	var got []string
	for _, a := range r.last.Alerts {
		phase := "resolved"
		if state.Lasts(a.Incident) {
			phase = "firing"
		}
		got = append(got, fmt.Sprintf("%s %s[%s]", phase, a.Labels.Reason, a.Labels.Members))
	}
	if !slices.Equal(got, want) {
		r.Errorf("the group is %q, want %q", got, want)
	}
}

func TestAlerts_GroupKeepsFiringAlerts(t *testing.T) {
	r := newReceiver(t)
	r.begins(1, v1alpha1.ReasonQuorumLost)
	r.pass(time.Minute)
	r.begins(2, v1alpha1.ReasonNodeGone)
	r.pass(time.Minute)
	r.groupIs("firing NodeGone[]", "firing QuorumLost[]")
	r.restarts()
	r.ends(2)
	r.pass(20 * time.Second)
	r.ends(1)
	r.pass(20 * time.Second)
	r.groupIs("resolved NodeGone[]", "firing QuorumLost[]")
	r.pass(time.Minute)
	r.groupIs("resolved QuorumLost[]")
}

func TestAlerts_LabelsChangeOnlyWithTheCause(t *testing.T) {
	r := newReceiver(t)
	r.begins(1, v1alpha1.ReasonMemberDown)
	r.Incidents[0].Members = []string{"demo-0"}
	r.pass(time.Minute)
	r.restarts()
	r.Incidents[0].Members = []string{"demo-0", "demo-1"}
	r.begins(2, v1alpha1.ReasonNodeGone)
	r.pass(time.Minute)
	r.groupIs("firing NodeGone[]", "firing MemberDown[demo-0]")
	r.Incidents[1].Reason = v1alpha1.ReasonVolumeLost
	r.pass(time.Minute)
	r.groupIs("firing NodeGone[]", "resolved MemberDown[demo-0]", "firing VolumeLost[demo-0,demo-1]")
	r.Incidents[1].Members = []string{"demo-0", "demo-1", "demo-2"}
	r.ends(1)
	r.pass(time.Minute)
	r.groupIs("firing NodeGone[]", "resolved VolumeLost[demo-0,demo-1]")
}

func TestAlerts_AreResentWhileTheyFire(t *testing.T) {
	r := newReceiver(t)
	r.Resend = true
	r.begins(1, v1alpha1.ReasonQuorumLost)
	r.pass(time.Minute)
	told := r.Recorded.Told[0]
	r.tries = 0
	if r.pass(10 * time.Minute); r.tries != 10 || r.Recorded.Told[0] != told {
		t.Errorf("sent %d times in ten minutes; the status changed from %+v to %+v", r.tries, told, r.Recorded.Told[0])
	}
	r.groupIs("firing QuorumLost[]")
	r.ends(1)
	r.pass(2 * time.Minute)
	r.groupIs("resolved QuorumLost[]")
	r.tries = 0
	if r.pass(time.Hour); r.tries > 0 {
		t.Errorf("sent %d times without a firing alert", r.tries)
	}
}
