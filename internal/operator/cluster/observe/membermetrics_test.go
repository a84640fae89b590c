package observe_test

import (
	"context"
	"fmt"
	"math"
	"reflect"
	"slices"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

// looks are looks at one cluster of three members that serve, by one operator.
type looks struct {
	*readertest.Situation
	observer *observe.Reader
	at       time.Time
}

func newLooks(t *testing.T) *looks {
	t.Helper()
	l := &looks{Situation: readertest.NewSituation(), at: readertest.Now}
	l.Cluster.Status.ClusterID = "c1"
	l.Etcd.Readings = map[string]etcd.Metrics{}
	var listed []state.ListedMember
	for n, id := range []string{"a", "b", "c"} {
		name := fmt.Sprintf("demo-%d", n)
		l.Add(l.Workload(t, name), l.Pod(name), l.Claim(name))
		l.Etcd.Answer.Statuses = append(l.Etcd.Answer.Statuses, state.MemberStatus{Member: name, Answered: true, ID: id, LeaderID: "a", ClusterID: "c1", Version: "3.6.18"})
		l.Etcd.Readings[name] = etcd.Metrics{}
		listed = append(listed, state.ListedMember{ID: id, PeerURL: l.Render().PeerURL(name), Started: true})
	}
	l.Lists(listed...)
	reader := l.Client(t)
	l.observer = &observe.Reader{Reader: &kube.Reader{Cache: reader, Live: reader, Domain: "cluster.local", Now: func() time.Time { return l.at }}, Etcd: &l.Etcd}
	return l
}

// after looks again after some time, and says whose metrics were read for it.
func (l *looks) after(t *testing.T, passed time.Duration) (state.Etcd, []string) {
	t.Helper()
	l.at, l.Etcd.Metered = l.at.Add(passed), nil
	observed, err := l.observer.Observe(context.Background(), l.Cluster)
	if err != nil {
		t.Fatal(err)
	}
	slices.Sort(l.Etcd.Metered)
	return observed.Etcd, l.Etcd.Metered
}

// TestWhenMetricsAreRead: seldom while all is well, and often while it is not.
func TestWhenMetricsAreRead(t *testing.T) {
	l, all := newLooks(t), []string{"demo-0", "demo-1", "demo-2"}
	for n, step := range []struct {
		passed time.Duration
		change func()
		want   []string
	}{
		{0, nil, all},
		{15 * time.Second, nil, nil},
		{4*time.Minute + 45*time.Second, nil, all},
		{15 * time.Second, func() { l.Etcd.Answer.Statuses[1].LeaderID = "" }, all},
		{4 * time.Second, nil, nil},
		// A member with a stalled disk may serve its metrics, but no status. It is not queried again soon after that has failed too.
		{time.Second, func() { l.Etcd.Answer.Statuses[1].Answered = false; delete(l.Etcd.Readings, "demo-1") }, all},
		{5 * time.Second, nil, []string{"demo-0", "demo-2"}},
		{5 * time.Second, func() { l.Etcd.Answer.Statuses[1].Answered, l.Etcd.Answer.Statuses[1].LeaderID = true, "b" }, all},
		{5 * time.Second, func() { l.Etcd.Answer.Statuses[1].LeaderID = "a" }, nil},
		// The clock was set back.
		{-time.Hour, nil, all},
	} {
		if step.change != nil {
			step.change()
		}
		if _, read := l.after(t, step.passed); !slices.Equal(read, step.want) {
			t.Errorf("step %d: read %v, want %v", n, read, step.want)
		}
	}
	l.Etcd.Readings = nil
	if e, read := l.after(t, time.Hour); len(read) != 3 || len(e.Readings) != 0 {
		t.Errorf("of members that do not say anything there are %v", e.Readings)
	}
	if _, read := l.after(t, 15*time.Second); len(read) != 0 {
		t.Errorf("%v were asked again at once", read)
	}
}

// TestWhomAMemberDoesNotReach: it probes others every 30 seconds, in two ways, and every five seconds while it does not reach them.
func TestWhomAMemberDoesNotReach(t *testing.T) {
	l := newLooks(t)
	for n, step := range []struct {
		passed time.Duration
		probed uint64
		want   []string
	}{
		{0, 100, nil},
		{5 * time.Minute, 120, []string{}},
		// It has not reached the other one for a while. Whether it does by now the next readings say, which follow soon.
		{5 * time.Minute, 150, nil},
		{15 * time.Second, 153, nil},
		{15 * time.Second, 156, []string{"b"}},
		{5 * time.Second, 157, []string{"b"}},
		// It does again.
		{5 * time.Second, 157, []string{"b"}},
		{15 * time.Second, 157, []string{}},
		{5 * time.Minute, 179, []string{}},
		// It was started anew.
		{5 * time.Minute, 2, []string{}},
		// The clock was set back.
		{-time.Hour, 22, nil},
		{5 * time.Minute, 42, []string{}},
	} {
		l.Etcd.Readings["demo-2"] = etcd.Metrics{Probed: map[string]uint64{"a": 7, "b": step.probed}, ProbeSeconds: map[string]float64{"b": float64(step.probed) / 1000}}
		e, read := l.after(t, step.passed)
		if got := e.Readings[2]; len(read) != 3 || !reflect.DeepEqual(got.Unreached, step.want) {
			t.Errorf("step %d: %#v, want %#v; read %v", n, got.Unreached, step.want, read)
		}
	}
}

// TestWhomAMemberHears: whoever it has received anything of within the last seconds. That is known only while members are asked often.
func TestWhomAMemberHears(t *testing.T) {
	l := newLooks(t)
	l.Etcd.Answer.Statuses[2].LeaderID = ""
	for n, step := range []struct {
		passed time.Duration
		heard  map[string]uint64
		want   []string
	}{
		{0, map[string]uint64{"a": 10, "b": 10}, nil},
		{5 * time.Second, map[string]uint64{"a": 11, "b": 10, "c": 1}, []string{"a", "c"}},
		{15 * time.Second, map[string]uint64{"a": 11, "b": 10, "c": 1}, []string{}},
		{16 * time.Second, map[string]uint64{"a": 12, "b": 10, "c": 1}, nil},
	} {
		l.Etcd.Readings["demo-1"] = etcd.Metrics{Heard: step.heard}
		if e, _ := l.after(t, step.passed); !reflect.DeepEqual(e.Readings[1].Hears, step.want) {
			t.Errorf("step %d: %#v, want %#v", n, e.Readings[1].Hears, step.want)
		}
	}
}

// TestWritesOfTheLastMinutes: etcd counts them since the start of a member.
func TestWritesOfTheLastMinutes(t *testing.T) {
	l := newLooks(t)
	counted := func(quick, all uint64) state.Durations {
		return state.Durations{{AtMost: time.Second, Count: quick}, {AtMost: math.MaxInt64, Count: all}}
	}
	for n, step := range []struct {
		passed    time.Duration
		log, want state.Durations
	}{
		{0, counted(900, 1000), nil},
		{5 * time.Minute, counted(1000, 1100), counted(100, 100)},
		{time.Minute, counted(1001, 1200), counted(100, 100)},
		{4 * time.Minute, counted(1002, 1300), counted(2, 200)},
		// It was started anew.
		{5 * time.Minute, counted(3, 3), counted(3, 3)},
		{5 * time.Minute, counted(100, 101), counted(97, 98)},
		// After this restart it has more writes than before, but fewer slow ones.
		{5 * time.Minute, counted(500, 500), counted(500, 500)},
	} {
		l.Etcd.Readings["demo-1"] = etcd.Metrics{Log: step.log}
		e, _ := l.after(t, step.passed)
		if got := e.Readings[1]; got.Member != "demo-1" || !slices.Equal(got.Log, step.want) {
			t.Errorf("step %d: %v, want %v", n, got, step.want)
		}
	}
}

// TestForgetsClusters: of a cluster that is gone, or that another one of its name has followed, nothing is remembered.
func TestForgetsClusters(t *testing.T) {
	l := newLooks(t)
	l.after(t, 0)
	if _, read := l.after(t, time.Second); len(read) > 0 {
		t.Errorf("%v were asked again", read)
	}
	l.observer.Forget(client.ObjectKeyFromObject(l.Cluster))
	if _, read := l.after(t, time.Second); len(read) != 3 {
		t.Errorf("what %v had said was remembered of a cluster that is gone", read)
	}
	l.Cluster.UID = "uid-2"
	l.after(t, time.Second)
	l.Cluster.UID = "uid-1"
	if _, read := l.after(t, time.Second); len(read) != 3 {
		t.Errorf("what %v had said was remembered of an earlier cluster", read)
	}
}

func TestUnreached_DistinguishesALostFirstProbeFromAPartition(t *testing.T) {
	// Each prober is given by the seconds between its observations. An untimed one has never succeeded.
	for name, test := range map[string]struct {
		timed, untimed []uint64
		partitioned    bool
	}{
		"healthy":                        {timed: []uint64{30, 30}},
		"lost first probe":               {timed: []uint64{30}, untimed: []uint64{5}},
		"partition":                      {timed: []uint64{5, 30}, partitioned: true},
		"partition since the start":      {untimed: []uint64{5, 5}, partitioned: true},
		"partition after the lost probe": {timed: []uint64{5}, untimed: []uint64{5}, partitioned: true},
	} {
		for _, interval := range []uint64{5, 6, 7, 15} {
			l := newLooks(t)
			l.Etcd.Answer.Statuses[1].LeaderID = "" // Every observation reads the metrics.
			for elapsed := uint64(0); elapsed < 120; elapsed += interval {
				count := func(periods []uint64) (sum uint64) {
					for _, period := range periods {
						sum += elapsed / period
					}
					return sum
				}
				l.Etcd.Readings["demo-2"] = etcd.Metrics{
					Probed:       map[string]uint64{"b": count(test.timed) + count(test.untimed)},
					ProbeSeconds: map[string]float64{"b": 0.00005 * float64(count(test.timed))},
				}
				e, _ := l.after(t, time.Duration(interval)*time.Second)
				if got := e.Readings[2].Unreached; elapsed >= 20 && slices.Contains(got, "b") != test.partitioned {
					t.Errorf("%s, read every %d s: unreached after %d s: %v", name, interval, elapsed, got)
				}
			}
		}
	}
}
