package observe

import (
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func TestIdleFor_IncludesTheSourceOfAMigration(t *testing.T) {
	var last lastEntry
	start := time.Now()
	for second, step := range []struct {
		own, source uint64
		want        time.Duration
	}{{0, 7000, 0}, {0, 7000, time.Second}, {10, 7000, 2 * time.Second}, {10, 7001, 0}, {7002, 7001, 0}} {
		var o state.Observation
		o.Etcd.Statuses, o.Migration.Statuses = []state.MemberStatus{{RaftApplied: step.own}}, []state.MemberStatus{{RaftApplied: step.source}}
		if got := last.idleFor(o, start.Add(time.Duration(second)*time.Second)); got != step.want {
			t.Errorf("after %d s: got %s, want %s", second, got, step.want)
		}
	}
}
