package observe_test

import (
	"slices"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func TestSlowWatchers_AreReadFromUnresponsiveMembersWithoutAQuorum(t *testing.T) {
	l := newLooks(t)
	expect := func(passed time.Duration, want ...string) {
		t.Helper()
		if got, _ := l.after(t, passed); !slices.Equal(got.SlowWatchers, want) {
			t.Errorf("got %v, want %v", got.SlowWatchers, want)
		}
	}
	expect(0)
	l.Etcd.Answer.List, l.Etcd.Answer.Statuses[1] = state.MemberList{}, state.MemberStatus{Member: "demo-1", Listens: true}
	l.Etcd.Readings["demo-1"], l.Etcd.Readings["demo-2"] = etcd.Metrics{SlowWatchers: 500}, etcd.Metrics{SlowWatchers: 1}
	expect(5*time.Second, "demo-1", "demo-2")
	delete(l.Etcd.Readings, "demo-1")
	l.Etcd.Readings["demo-2"] = etcd.Metrics{}
	expect(5*time.Second, "demo-1")
	expect(2 * time.Minute)
}
