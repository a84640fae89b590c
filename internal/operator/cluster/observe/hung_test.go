package observe

import (
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func TestFindHung_NeedsTheKubeletsEvidence(t *testing.T) {
	read := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	for name, change := range map[string]func(*state.Member, *diskTracker){
		"hung":                     func(*state.Member, *diskTracker) {},
		"unreachable only from us": func(m *state.Member, _ *diskTracker) { m.Pod.Ready = true },
		"node lost":                func(m *state.Member, _ *diskTracker) { m.Node.Gone = true },
		"stopping":                 func(m *state.Member, _ *diskTracker) { m.Pod.Deleting = true },
		"restarted":                func(m *state.Member, _ *diskTracker) { m.Pod.RunningSince = read.Add(time.Second) },
		"read recently":            func(_ *state.Member, d *diskTracker) { d.readAt = read.Add(time.Second) },
		"fast before":              func(_ *state.Member, d *diskTracker) { d.State = state.DiskNormal },
	} {
		member, disk := state.Member{Name: "demo-0", Pod: state.Pod{Running: true}}, &diskTracker{Disk: state.Disk{State: state.DiskSlow}, readAt: read}
		change(&member, disk)
		o := state.Observation{Now: read.Add(stalledAfter), Members: []state.Member{member}, Etcd: state.Etcd{List: state.MemberList{Known: true}}}
		if (diskTrackers{"demo-0": disk}).findHung(o); (disk.State == state.DiskStalled) != (name == "hung") {
			t.Errorf("%s: the state is %d", name, disk.State)
		}
	}
}
