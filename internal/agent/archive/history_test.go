package archive_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"filippo.io/age"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/seed"
)

var histories = flag.Int("histories", 1, "how many random histories are recovered for each minor of etcd")

var minors = []string{"3.5", "3.6", "3.7"}

// life is a random history of a member.
type life struct {
	*member
	history *etcdtest.History
}

// step does something. Nothing after the limit is compacted.
func (l *life) step(t *testing.T, limit int64) {
	t.Helper()
	if err := l.history.Step(t.Context(), limit); err != nil {
		t.Fatal(err)
	}
}

type state = etcdtest.Data

// state is what the member has.
func (m *member) state(t testing.TB) etcdtest.Data {
	t.Helper()
	return etcdtest.DataOf(t, m.Client, m.Endpoint)
}

// same compares a recovered member with what the original was, compacted alike: the hash depends on that.
func (m *member) same(t testing.TB, want etcdtest.Data) {
	t.Helper()
	got := m.state(t)
	if got.Compacted < want.Compacted {
		if _, err := m.Compact(t.Context(), want.Compacted, clientv3.WithCompactPhysical()); err != nil {
			t.Fatal(err)
		}
		got = m.state(t)
	}
	if got != want {
		guarantee.Violated(t, "what is recovered is\n%+v\nand was\n%+v", got, want)
	}
}

// Whatever a cluster has lived through, it comes back as it was at any revision and at any moment.
func TestARandomHistoryComesBack(t *testing.T) {
	t.Parallel()
	tryHistories(t, aRandomHistory)
}

// tryHistories tries something with random histories of each minor.
func tryHistories(t *testing.T, try func(t *testing.T, minor string, seed uint64)) {
	first := seed.Of(t)
	for n := range *histories {
		for _, minor := range minors {
			t.Run(fmt.Sprintf("%s-%d", minor, n), func(t *testing.T) {
				t.Parallel()
				try(t, minor, first+uint64(n))
			})
		}
	}
}

// beginLife makes a member, and fewer random changes than most. Tests draw others from the same seed by their stream.
func beginLife(t *testing.T, minor string, seed, stream uint64, most int) *life {
	m := newMember(t, minor)
	l := &life{m, &etcdtest.History{Client: m.Client, Random: rand.New(rand.NewPCG(seed, stream))}}
	for range l.history.Random.IntN(most) {
		l.step(t, l.Revision(t))
	}
	return l
}

func aRandomHistory(t *testing.T, minor string, seed uint64) {
	s, _ := volume(t)
	l := beginLife(t, minor, seed, 1, 100)
	m := l.member
	key, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	var recipients []string
	if l.history.Random.IntN(2) == 0 {
		recipients = append(recipients, key.Recipient().String())
	}
	o := m.options(s, recipients...)
	o.BaseBytes, o.BaseAge, o.FlushBytes = 3<<10, time.Second, 8<<10
	a, stop := follow(t, m.Client, s, o)
	m.archived(t, a)
	firstBase := a.Status().Base
	type point struct {
		state
		at time.Time
	}
	var points []point
	for range 4 {
		// A compaction makes no revision: a base made after one would be that of the last point, with less history than that had.
		if _, err := l.Put(t.Context(), l.history.Key(), l.history.Value()); err != nil {
			t.Fatal(err)
		}
		for range 20 + l.history.Random.IntN(100) {
			l.step(t, a.Status().Revision)
		}
		was := m.state(t)
		m.archived(t, a)
		at := time.Now()
		until(t, a, "all before this moment is stored", func(s archive.Status) bool { return s.Current.After(at) })
		points = append(points, point{was, at})
	}
	until(t, a, "it has another base", func(s archive.Status) bool { return s.Base != firstBase })
	for range 20 {
		l.step(t, a.Status().Revision)
	}
	m.archived(t, a)
	// A base fails if what it is compared with is compacted in that moment; then another one is made.
	until(t, a, "it has no error", func(s archive.Status) bool { return s.Err == nil })
	points = append(points, point{m.state(t), time.Time{}})
	stop()
	if status := a.Status(); status.Broken != nil || status.Err != nil {
		t.Fatalf("the history was broken: %+v", status)
	}
	for n, p := range points {
		target := archive.Target{Revision: p.Revision}
		switch {
		case p.at.IsZero():
			target = archive.Target{}
		case n%2 == 0:
			target = archive.Target{Time: p.at}
		}
		restored, replayed := m.recovered(t, s, minor, target, key.String())
		if replayed.Revision != p.Revision {
			guarantee.Violated(t, "%s is recovered as revision %d, and was %d", target, replayed.Revision, p.Revision)
		}
		restored.same(t, p.state)
		restored.Kill()
	}
}
