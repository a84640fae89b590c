package agent

import (
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/mirror"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func TestMirrorRates_AreMeasuredOnlyWhileItLags(t *testing.T) {
	var rates mirrorRates
	start := time.Now()
	for _, step := range []struct {
		second, currentSecond, revision, source int64
		want                                    task.Mirrored
	}{
		{0, 0, 100, 100, task.Mirrored{}},
		{29, 10, 11_000, 29_000, task.Mirrored{}},
		{30, 12, 12_100, 30_100, task.Mirrored{Backlog: 18_000, SourceRate: 1000, Rate: 400}},
		{45, 18, 18_000, 30_100, task.Mirrored{Backlog: 18_000, SourceRate: 1000, Rate: 400}},
		{60, 24, 24_100, 30_100, task.Mirrored{Backlog: 6000, Rate: 400}},
		{80, 79, 30_100, 30_100, task.Mirrored{}},
	} {
		at := func(second int64) time.Time { return start.Add(time.Duration(second) * time.Second) }
		rates.observe(at(step.second), mirror.Status{Revision: step.revision, SourceRevision: step.source, Current: at(step.currentSecond)})
		if rates.measured != step.want {
			t.Errorf("after %d s: got %+v, want %+v", step.second, rates.measured, step.want)
		}
	}
}
