package observe

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kinds"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// hashedData is an etcd that remembers who was asked for hashes.
type hashedData struct {
	Etcd
	compacted bool
	err       error
	// differed is the revision at which a member held other data, and has compacted since.
	differed int64
	asked    []string
}

func (h *hashedData) Hashes(_ context.Context, endpoints []etcd.Endpoint, revision int64) (hashes []state.DataHash, err error) {
	var names []string
	for _, endpoint := range endpoints {
		names = append(names, endpoint.Member)
		hashes = append(hashes, state.DataHash{Member: endpoint.Member, Revision: revision, Compacted: h.differed})
	}
	if h.differed == revision {
		hashes[0].Hash = 1
	}
	if h.asked = append(h.asked, fmt.Sprint(names, " ", revision)); h.err != nil {
		return nil, h.err
	}
	return hashes, nil
}

func (h *hashedData) Digests(ctx context.Context, endpoints []etcd.Endpoint, _ task.Memory) ([]state.DataHash, error) {
	h.asked = append(h.asked, "digests")
	return h.Hashes(ctx, endpoints, 100)
}

func (h *hashedData) Compacted(_ context.Context, endpoint etcd.Endpoint, revision int64) (bool, error) {
	h.asked = append(h.asked, fmt.Sprint("since ", revision))
	return h.compacted, nil
}

// settled is a cluster of three members with which all is well. The first one leads.
func settled(now time.Time) Observed {
	cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo", UID: "uid-1"}}
	cluster.Spec.Version, cluster.Spec.Storage.Size = "3.6.18", new(resource.MustParse("1Gi"))
	var o Observed
	o.Desired = resources.Cluster{EtcdCluster: cluster}
	o.Now = now
	o.Cluster = state.Cluster{Namespace: "default", Name: "demo", UID: "uid-1", Recorded: state.Report{ClusterID: "c1"}}
	o.Cluster.Spec = state.Spec{Size: 3, Version: "3.6.18", FinalVersion: "3.6.18", MemberHash: "h", DataCheckInterval: 24 * time.Hour}
	o.Cluster.Recorded.DataCheck = &v1alpha1.DataCheckStatus{ComparedAt: reporting.TimeTo(now.Add(-24 * time.Hour)), Revision: 70}
	o.Etcd.List = state.MemberList{Known: true, ClusterID: "c1"}
	for n := range 3 {
		name, id := fmt.Sprint("demo-", n), fmt.Sprint("id-", n)
		o.Members = append(o.Members, state.Member{
			Name:     name,
			Workload: state.Workload{State: state.Current, MemberHash: "h", Version: "3.6.18", Start: state.StartSealed, Observed: true},
			Pod:      state.Pod{Exists: true, MemberHash: "h", Start: state.StartSealed, Running: true, Started: true, Ready: true},
			Volumes:  []state.Volume{{Name: "data-" + name, Bound: true, OwnerUID: "uid-1", ClusterID: "c1", Version: "3.6.18", Since36: 1}},
		})
		o.Etcd.List.Members = append(o.Etcd.List.Members, state.ListedMember{ID: id, Name: name, Started: true})
		o.Etcd.Statuses = append(o.Etcd.Statuses, state.MemberStatus{
			Member: name, Answered: true, ClusterID: "c1", ID: id, LeaderID: "id-0", Version: "3.6.18", Revision: int64(100 + n), RaftApplied: 200,
		})
		o.Endpoints = append(o.Endpoints, etcd.Endpoint{Member: name})
	}
	return o
}

// TestComparedData: members are asked for hashes only if nothing cheaper tells whether they hold the same, and seldom. The leader is the last.
func TestComparedData(t *testing.T) {
	const all, since = "[demo-1 demo-2 demo-0] 100", "since 70"
	alarm := func(o *Observed) {
		for i := range o.Etcd.Statuses {
			o.Etcd.Statuses[i].ClusterAlarms, o.Etcd.Statuses[i].AlarmIDs = []string{"CORRUPT"}, []string{"0"}
		}
	}
	large := func(o *Observed) { o.Etcd.Statuses[2].DBSizeInUse = task.MostHashed + 1 }
	running := v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "b"}}
	running.Spec.ClusterRef.Name, running.Status.Phase = "demo", "Running"
	for name, test := range map[string]struct {
		change  func(o *Observed)
		etcd    hashedData
		backup  bool
		asked   []string
		unknown bool
		// again are those that are asked half a minute later, and later those that are an hour later.
		again, later []string
	}{
		"it is not time": {change: func(o *Observed) {
			o.Cluster.Recorded.DataCheck = &v1alpha1.DataCheckStatus{ComparedAt: reporting.TimeTo(o.Now)}
		}, unknown: true},
		"it is turned off":       {change: func(o *Observed) { o.Cluster.Spec.DataCheckInterval = 0 }, unknown: true},
		"a member is away":       {change: func(o *Observed) { o.Etcd.Statuses[1].Answered = false }, unknown: true},
		"a change is under way":  {change: func(o *Observed) { o.Cluster.Spec.MemberHash = "other" }, unknown: true},
		"etcd has compared them": {etcd: hashedData{compacted: true}, asked: []string{since}, again: []string{since}, later: []string{since}},
		"nothing was compacted":  {asked: []string{since, all}, later: []string{since, all}},
		"etcd does not compare them": {change: func(o *Observed) {
			o.Desired.Spec.Config = map[string]v1alpha1.ConfigValue{"feature-gates": "CompactHashCheck=false"}
		}, etcd: hashedData{compacted: true}, asked: []string{all}, later: []string{all}},
		"a backup reads":                        {backup: true, asked: []string{since}, again: []string{since}, later: []string{since}, unknown: true},
		"there is much":                         {change: large, asked: []string{since, "digests", all}, later: []string{since, "digests", all}},
		"they cannot be compared":               {etcd: hashedData{err: errors.New("different compact revisions")}, asked: []string{since, all}, later: []string{since, all}},
		"a person suspects":                     {change: func(o *Observed) { o.Cluster.Spec.WrongData = []string{"demo-1"} }, asked: []string{all}, later: []string{all}},
		"an alarm is raised":                    {change: alarm, asked: []string{all}, again: []string{all}, later: []string{all}},
		"an alarm, and much to read":            {change: func(o *Observed) { alarm(o); large(o) }, backup: true, asked: []string{all}, again: []string{all}, later: []string{all}},
		"an alarm, and data that was compacted": {change: alarm, etcd: hashedData{differed: 90}, asked: []string{all, "[demo-1 demo-2 demo-0] 90"}, later: []string{all, "[demo-1 demo-2 demo-0] 90"}},
		"an alarm, and no way to compare":       {change: alarm, etcd: hashedData{err: errors.New("different compact revisions")}, asked: []string{all}, again: []string{all}, later: []string{all}},
	} {
		t.Run(name, func(t *testing.T) {
			now := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
			var backups []client.Object
			if test.backup {
				backups = append(backups, running.DeepCopy())
			}
			o := Reader{Reader: &kube.Reader{Cache: fake.NewClientBuilder().WithScheme(kinds.Scheme()).WithObjects(backups...).Build(), Now: func() time.Time { return now }}, Etcd: &test.etcd}
			look := func(after time.Duration) (state.Comparison, []string) {
				now, test.etcd.asked = now.Add(after), nil
				seen := settled(now)
				if test.change != nil {
					test.change(&seen)
				}
				return o.compared(t.Context(), seen), test.etcd.asked
			}
			got, asked := look(0)
			if !slices.Equal(asked, test.asked) || got.At.IsZero() != test.unknown {
				t.Errorf("%+v, asked %q", got, asked)
			}
			if (got.Error != "") != (test.etcd.err != nil) || got.ByEtcd && len(got.Hashes) > 0 {
				t.Errorf("%+v", got)
			}
			if (len(state.SameData(got.Hashes)) > 1) != (test.etcd.differed > 0) {
				t.Errorf("%+v", got)
			}
			if _, asked = look(30 * time.Second); !slices.Equal(asked, test.again) {
				t.Errorf("half a minute later it asks %q", asked)
			}
			if _, asked = look(time.Hour); !slices.Equal(asked, test.later) {
				t.Errorf("an hour later it asks %q", asked)
			}
		})
	}
}

func TestRestartWithoutInitialCheck_IsComparedOnce(t *testing.T) {
	now := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	members, compared := hashedData{compacted: true}, now.Add(-time.Hour)
	reader := Reader{Reader: &kube.Reader{Cache: fake.NewClientBuilder().WithScheme(kinds.Scheme()).Build(), Now: func() time.Time { return now }}, Etcd: &members}
	digests := []string{"digests", "[demo-1 demo-2 demo-0] 100"}
	for _, step := range []struct {
		name           string
		ago, interval  time.Duration
		noInitialCheck bool
		want           []string
	}{
		{"etcd has checked the member at its start", time.Second, 24 * time.Hour, false, nil},
		{"the check is disabled", time.Second, 0, true, nil},
		{"the node's clock is ahead", -time.Hour, 24 * time.Hour, true, nil},
		{"a member has restarted", time.Second, 24 * time.Hour, true, digests},
		{"it has been compared", time.Minute + time.Second, 24 * time.Hour, true, nil},
		{"it has restarted again", time.Second, 24 * time.Hour, true, digests},
	} {
		now, members.asked = now.Add(time.Minute), nil
		seen := settled(now)
		seen.Cluster.Spec.DataCheckInterval, seen.Cluster.Recorded.DataCheck.ComparedAt = step.interval, reporting.TimeTo(compared)
		seen.Members[1].Pod.RunningSince, seen.Members[1].Pod.InitialCheckOff = now.Add(-step.ago), step.noInitialCheck
		seen.Etcd.Statuses[1].DBSizeInUse = task.MostHashed + 1
		if got := reader.compared(t.Context(), seen); !got.At.IsZero() {
			compared = got.At
		}
		if !slices.Equal(members.asked, step.want) {
			t.Errorf("%s: got the requests %q, want %q", step.name, members.asked, step.want)
		}
	}
}

// TestOtherMembersAreComparedAnew: what a member said says nothing of those that take its place.
func TestOtherMembersAreComparedAnew(t *testing.T) {
	now := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	members := hashedData{}
	o := Reader{Reader: &kube.Reader{Now: func() time.Time { return now }}, Etcd: &members}
	seen := settled(now)
	seen.Cluster.Recorded.DataCheck = &v1alpha1.DataCheckStatus{Differs: true}
	for range 2 {
		o.compared(t.Context(), seen)
	}
	seen.Etcd.Statuses[1].Answered, now = false, now.Add(time.Minute)
	o.compared(t.Context(), seen)
	if want := []string{"[demo-1 demo-2 demo-0] 100", "[demo-2 demo-0] 100"}; !slices.Equal(members.asked, want) {
		t.Errorf("asked %q, want %q", members.asked, want)
	}
}

// TestRestoredMembersAreComparedAnew: a restore gives members of the same names other data.
func TestRestoredMembersAreComparedAnew(t *testing.T) {
	now := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	members := hashedData{differed: 100}
	o := Reader{Reader: &kube.Reader{Now: func() time.Time { return now }}, Etcd: &members}
	seen := settled(now)
	seen.Cluster.Recorded.DataCheck = &v1alpha1.DataCheckStatus{Differs: true}
	if got := o.compared(t.Context(), seen); len(state.SameData(got.Hashes)) != 2 {
		t.Fatalf("%+v", got)
	}
	members.differed = 0
	seen.Cluster.Recorded.ClusterID, seen.Etcd.List.ClusterID = "c2", "c2"
	for i := range seen.Etcd.Statuses {
		seen.Etcd.Statuses[i].ClusterID = "c2"
	}
	if got := o.compared(t.Context(), seen); len(state.SameData(got.Hashes)) != 1 {
		t.Errorf("what they held before the restore counts still: %+v", got)
	}
}

// TestLargeMembersRest: to compare members that have much would keep them from serving for much of the time.
func TestLargeMembersRest(t *testing.T) {
	now := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	same := []state.DataHash{{Member: "demo-0"}, {Member: "demo-1"}}
	for _, test := range []struct {
		cause  state.Cause
		hashes []state.DataHash
		after  time.Duration
	}{
		{state.Suspicion, same, 100 * time.Minute}, {state.Suspicion, nil, 8 * time.Minute},
		{state.Regular, nil, 8 * time.Minute},
		{state.Alarm, same, 3 * time.Minute},
		{state.Alarm, nil, 15 * time.Second}, // One of them did not answer in time. Nobody can write until they are compared.
	} {
		last, due := comparison{cause: test.cause, result: state.Comparison{Hashes: test.hashes}, at: now, took: time.Minute}, plan.DueComparison{Cause: test.cause}
		if !last.counts(due, now.Add(test.after-time.Second)) || last.counts(due, now.Add(test.after)) {
			t.Errorf("for cause %d with %d hashes it does not count for %s", test.cause, len(test.hashes), test.after)
		}
	}
}

// TestOldAgreementSaysNothing: if data is suspected once more, that the members held the same the last time does not count while they are asked.
func TestOldAgreementSaysNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		members := hanging{same: true, goOn: make(chan struct{})}
		o := Reader{Reader: &kube.Reader{Now: time.Now}, Etcd: &members}
		look := func() state.Comparison {
			seen := settled(time.Now())
			seen.Cluster.Recorded.DataCheck = &v1alpha1.DataCheckStatus{Differs: true}
			return o.compared(t.Context(), seen)
		}
		close(members.goOn)
		if got := look(); got.Pending || len(state.SameData(got.Hashes)) != 1 {
			t.Fatalf("%+v", got)
		}
		time.Sleep(7 * 24 * time.Hour)
		members.goOn = make(chan struct{})
		if got := look(); !got.Pending || len(got.Hashes) > 0 {
			t.Errorf("%+v", got)
		}
		close(members.goOn)
	})
}

// hanging are members whose disks hang until they are let go on. The first one holds other data, unless all hold the same.
type hanging struct {
	Etcd
	same  bool
	asked atomic.Int32
	goOn  chan struct{}
}

func (h *hanging) Hashes(ctx context.Context, endpoints []etcd.Endpoint, _ int64) (hashes []state.DataHash, err error) {
	h.asked.Add(1)
	select {
	case <-h.goOn:
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	for i, endpoint := range endpoints {
		hash := uint32(min(i, 1))
		if h.same {
			hash = 1
		}
		hashes = append(hashes, state.DataHash{Member: endpoint.Member, Hash: hash})
	}
	return hashes, nil
}

// TestNoRoundWaitsForHashes: members are asked once. Rounds go on without knowing what they hold, and one begins when that is known.
func TestNoRoundWaitsForHashes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		members, told := hanging{goOn: make(chan struct{})}, make(chan string, 1)
		o := Reader{Reader: &kube.Reader{Now: time.Now}, Etcd: &members}
		o.Changed = func(cluster client.ObjectKey) { told <- cluster.Name }
		// A member that hashes its data may not answer the operator meanwhile.
		look := func(answer ...bool) state.Comparison {
			t.Helper()
			began := time.Now()
			seen := settled(began)
			seen.Cluster.Recorded.DataCheck = &v1alpha1.DataCheckStatus{Differs: true}
			for i, answers := range answer {
				seen.Etcd.Statuses[i].Answered = answers
			}
			got := o.compared(t.Context(), seen)
			if took := time.Since(began); took > time.Second {
				t.Errorf("a round waits for %s", took)
			}
			return got
		}
		for i := range 20 {
			if got := look(true, i == 0); !got.Pending || len(got.Hashes) > 0 || members.asked.Load() != 1 {
				t.Fatalf("%+v, asked %d times", got, members.asked.Load())
			}
			time.Sleep(time.Minute)
		}
		close(members.goOn)
		if cluster := <-told; cluster != "demo" {
			t.Errorf("told of %s", cluster)
		}
		if got := look(); got.Pending || len(state.SameData(got.Hashes)) != 2 || members.asked.Load() != 1 {
			t.Errorf("%+v, asked %d times", got, members.asked.Load())
		}

		// The operator goes by the earlier result until the members have answered again. When the cluster is gone, it stops asking them.
		members.goOn = make(chan struct{})
		time.Sleep(7 * 24 * time.Hour)
		if got := look(); got.Pending || len(state.SameData(got.Hashes)) != 2 || members.asked.Load() != 2 {
			t.Errorf("%+v, asked %d times", got, members.asked.Load())
		}
		cluster := settled(time.Now()).Desired.EtcdCluster
		hashing := &o.memory(cluster).hashing
		o.Forget(client.ObjectKeyFromObject(cluster))
		synctest.Wait()
		if hashing.running() {
			t.Error("members of a cluster that is gone are waited for")
		}
		if o.memories.Len() > 0 {
			t.Error("what they said is remembered")
		}
	})
}

func TestFailedComparison_WaitsAfterARestart(t *testing.T) {
	now := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	members := hashedData{err: errors.New("connection reset by peer")}
	cache := fake.NewClientBuilder().WithScheme(kinds.Scheme()).Build()
	reader := Reader{Reader: &kube.Reader{Cache: cache, Now: func() time.Time { return now }}, Etcd: &members}
	for _, step := range []struct {
		after    time.Duration
		compares bool
	}{{0, true}, {time.Minute, false}, {5 * time.Minute, false}, {5 * time.Minute, true}} {
		now, members.asked = now.Add(step.after), nil
		seen := settled(now)
		seen.Members[1].Pod.RunningSince, seen.Members[1].Pod.InitialCheckOff = now.Add(-time.Second), true
		seen.Etcd.Statuses[1].DBSizeInUse = task.MostHashed + 1
		if got := reader.compared(t.Context(), seen); got.Error == "" || (len(members.asked) > 0) != step.compares {
			t.Errorf("at %s: got %+v after the requests %q", now.Format(time.TimeOnly), got, members.asked)
		}
	}
}
