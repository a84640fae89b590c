package observe

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func TestDefragmenter_ReportsTheResultOfTheCall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var d Defragmenter
		for want, call := range map[string]func() error{
			"":         func() error { return nil },
			"no space": func() error { return errors.New("no space") },
		} {
			d.Start(t.Context(), "pod", 7, func(context.Context) error {
				time.Sleep(time.Minute)
				return call()
			})
			if synctest.Wait(); !d.Last().Running {
				t.Errorf("during the call: %+v", d.Last())
			}
			if time.Sleep(2 * time.Minute); d.Last() != (state.DefragmentCall{PodUID: "pod", SizeBefore: 7, Error: want}) {
				t.Errorf("after the call: %+v, want the error %q", d.Last(), want)
			}
		}
	})
}

func TestTimeLoads_MeasuresUntilTheStartupProbePasses(t *testing.T) {
	var mem memory
	for i, step := range []struct {
		uid     string
		started bool
		want    time.Duration
	}{{"a", false, 0}, {"a", false, time.Second}, {"a", true, time.Second}, {"a", true, time.Second}, {"b", true, 0}} {
		members := []state.Member{{Pod: state.Pod{UID: step.uid, Running: true, Started: step.started, Defragments: true}}}
		if mem.timeLoads(members, time.Unix(int64(i), 0)); members[0].Pod.LoadDuration != step.want {
			t.Errorf("observation %d: got %s, want %s", i, members[0].Pod.LoadDuration, step.want)
		}
	}
}

func TestFindHung_IgnoresAMemberThatDefragments(t *testing.T) {
	for drained, want := range map[bool]state.DiskState{false: state.DiskStalled, true: state.DiskSlow} {
		trackers := diskTrackers{"a": {Disk: state.Disk{State: state.DiskSlow}, readAt: time.Unix(100, 0)}}
		o := state.Observation{Now: time.Unix(200, 0), Members: []state.Member{{Name: "a", Pod: state.Pod{Running: true, DrainedToDefragment: drained}}}}
		o.Etcd.List.Known = true
		if trackers.findHung(o); trackers["a"].State != want {
			t.Errorf("drained %t: the disk's state is %d, want %d", drained, trackers["a"].State, want)
		}
	}
}
