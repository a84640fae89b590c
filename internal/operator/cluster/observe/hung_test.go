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

func TestFindHung_DetectsAStallBeforeTheFirstReadingAfterARestart(t *testing.T) {
	for wasReady, want := range map[bool]state.DiskState{true: state.DiskStalled, false: state.DiskSlow} {
		lastReading := time.Unix(1000, 0)
		disk := &diskTracker{Disk: state.Disk{State: state.DiskSlow}, readAt: lastReading}
		known := &metricsState{readAt: lastReading, disks: diskTrackers{"demo-0": disk}}
		observed := &Observed{}
		observed.Now, observed.Etcd.List.Known = lastReading.Add(4*time.Second), true
		observed.Members = []state.Member{{Name: "demo-0", Pod: state.Pod{Running: true, Ready: wasReady, RunningSince: lastReading.Add(time.Second)}}}
		(&Reader{}).readMetrics(t.Context(), known, observed)

		observed.Now, observed.Members[0].Pod.Ready = lastReading.Add(20*time.Second), false
		if known.disks.findHung(observed.Observation); disk.State != want {
			t.Errorf("the new process was ready: %t; got %v, want %v", wasReady, disk.State, want)
		}
	}
}
