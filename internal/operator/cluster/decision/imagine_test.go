package decision_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// dice makes choices that depend on a seed alone.
type dice struct{ *rand.Rand }

// oneIn is true once in n times.
func (d dice) oneIn(n int) bool { return d.IntN(n) == 0 }

func choose[T any](d dice, options ...T) T { return options[d.IntN(len(options))] }

// cast are the members that an imagined cluster has, had and will have.
type cast struct {
	founders []string
	// listed are those in etcd's list; learners are the last of them, and unstarted is one of those, or nobody.
	listed    []string
	learners  []string
	unstarted string
	// removed are those that were in the list once, and of which something may be left.
	removed []string
	foreign bool
	next    int
}

// imagine makes up an observation. Anything may be the case that no law of Kubernetes or of etcd rules out; most of
// the time most things are well, or nothing interesting would ever happen.
func imagine(seed uint64) state.Observation {
	d := dice{rand.New(rand.NewPCG(seed, 1))}
	size := choose(d, 1, 3, 3, 3, 5)
	formed := !d.oneIn(3)
	o := state.Observation{Now: time.Unix(2_000_000_000+int64(seed), 0)}
	o.Cluster = state.Cluster{Name: "demo", Namespace: "default", UID: "uid-1", Generation: 2, Deleting: d.oneIn(40), Spec: d.spec(size)}
	c := d.cast(size, formed)
	if formed && !d.oneIn(6) {
		o.Cluster.Recorded.ClusterID = "c1"
	}
	if !d.oneIn(6) {
		o.Cluster.Recorded.BootstrapMembers = c.founders
	}
	if formed && !d.oneIn(4) {
		d.record(&o, c)
	}
	if d.oneIn(4) {
		o.Cluster.Spec.Replace = []string{choose(d, c.founders...)}
	}
	for _, kind := range []string{"ConfigMap", "Service"} {
		st := choose(d, state.Current, state.Current, state.Current, state.Missing, state.Drifted, state.Foreign, state.Obsolete)
		o.Objects = append(o.Objects, state.Object{Kind: kind, Name: "demo", State: st})
	}
	calm := d.oneIn(3)
	for _, name := range c.listed {
		if !calm && d.oneIn(10) {
			continue
		}
		o.Members = append(o.Members, d.member(name, c, formed, calm, o.Now))
	}
	for _, name := range c.removed {
		o.Members = append(o.Members, d.leftover(name, c))
	}
	if formed {
		o.Etcd = d.etcd(o.Members, c, calm)
		if d.oneIn(5) {
			o.Compared = d.compared(o.Etcd)
			o.Cluster.Spec.WrongData = choose(d, nil, nil, nil, []string{choose(d, c.listed...)})
		}
	}
	if d.oneIn(6) {
		d.loseMajority(&o)
	}
	d.wish(&o)
	if d.oneIn(5) {
		o.Failure = state.Failure{Step: choose(d, "ApplyMember", "DeleteVolumes", "DeleteMember", "RecreateMember"), Problem: reporting.Problem{Reason: v1alpha1.ReasonStepFailed, Message: "it failed"}}
	}
	if d.oneIn(3) {
		d.readMetrics(&o)
	}
	return o
}

// loseMajority lets a cluster lose its leader, which is to help itself; and most of the time enough members for that.
func (d dice) loseMajority(o *state.Observation) {
	spec := &o.Cluster.Spec
	spec.QuorumLoss = choose(d, state.FromSurvivor, state.FromBackup, "")
	spec.QuorumLossAfter = choose(d, 0, 0, 10*time.Minute)
	o.Cluster.Recorded.QuorumLostSince = reporting.TimeTo(o.Now.Add(-choose(d, time.Second, time.Hour, time.Hour)))
	o.Stored = state.Stored{Known: true, Backup: "b", VerifiedBackup: choose(d, "", "b"), VerifiedAt: o.Now.Add(-time.Hour), Archived: d.oneIn(2)}
	if o.Restores.Known = !d.oneIn(8); d.oneIn(6) {
		o.Restores.All = []state.RestoreSeen{{Name: "other", Made: o.Now.Add(-choose(d, time.Minute, 2*time.Hour)), Over: d.oneIn(2)}}
	}
	if !d.oneIn(8) {
		o.Etcd.List = state.MemberList{}
	}
	for i := range o.Etcd.Statuses {
		if !d.oneIn(12) {
			o.Etcd.Statuses[i].LeaderID = ""
		}
	}
	for i := range o.Members {
		m := &o.Members[i]
		m.Pod.Ready = m.Pod.Ready && d.oneIn(12)
		if d.oneIn(2) {
			m.Pod, m.Volumes = state.Pod{}, nil
			o.Etcd.Statuses = slices.DeleteFunc(o.Etcd.Statuses, func(s state.MemberStatus) bool { return s.Member == m.Name })
		}
		m.Node.Gone = m.Node.Gone || d.oneIn(6)
	}
}

func (d dice) spec(size int) state.Spec {
	spec := state.Spec{
		Size: size, FinalVersion: choose(d, "3.6.18", "3.6.18", "3.6.19", "3.7.5", "3.5.30"),
		MemberHash: choose(d, "b", "b", "b+cpu"), RestartHash: "b", StorageHash: choose(d, "disk", "disk", "disk", "other"), Paused: d.oneIn(40),
		MaxLearners: choose(d, 1, 2), SnapshotCount: 10_000, UnhealthyAfter: choose(d, 0, 10*time.Minute, 10*time.Minute),
		KeepRemovedVolumes: d.oneIn(2), InMemory: d.oneIn(12),
	}
	if d.oneIn(4) {
		spec.Size = choose(d, 0, 1, 3, 5)
	}
	spec.Maintenance = state.Maintenance{
		Compaction: choose(d, "", v1alpha1.CompactionPeriodic, v1alpha1.CompactionDisabled), ArchiveBehind: d.oneIn(8),
		FreePercent: choose(d, 0, 0, 50), WindowOpen: !d.oneIn(4), Request: choose(d, "", "", "", "now"),
	}
	return spec
}

// wish works out which version is next, as observing does.
func (d dice) wish(o *state.Observation) {
	var fleet plan.RunningVersions
	for _, s := range o.Etcd.Statuses {
		if known := o.Cluster.Recorded.ClusterID; known != "" && s.Answered && s.ClusterID != known {
			continue
		}
		fleet.All, fleet.Answering, fleet.DowngradeTarget = append(fleet.All, s.Version), append(fleet.Answering, s.Version), s.DowngradeTarget
	}
	for _, m := range o.Cluster.Recorded.Members {
		if statusOf(*o, m.Name) == nil {
			fleet.All, fleet.Unreachable = append(fleet.All, m.Version), append(fleet.Unreachable, m.Version)
		}
	}
	fleet.Joining, fleet.Founding = o.Etcd.List.Joining(o.Cluster.Spec.Size, o.Cluster.Spec.InMemory), o.Etcd.List.Founding()
	fleet.Stopped = o.Cluster.Spec.Size == 0 || slices.ContainsFunc(o.Members, func(m state.Member) bool { return m.Workload.Exists() && m.Workload.Stopped })
	o.Cluster.Spec.Version = plan.NextVersion(o.Cluster.Spec.FinalVersion, fleet)
}

// cast makes up who is a member: founders, some of which are gone, and others who have joined since.
func (d dice) cast(size int, formed bool) cast {
	c := cast{founders: expand(fmt.Sprintf("demo-0..%d", size-1)), next: size}
	if !formed {
		c.listed = c.founders
		return c
	}
	for _, name := range c.founders {
		if d.oneIn(8) && len(c.founders)-len(c.removed) > 1 {
			c.removed = append(c.removed, name)
			continue
		}
		c.listed = append(c.listed, name)
	}
	for range choose(d, 0, 0, 0, 1, 1, 2) {
		name := fmt.Sprintf("demo-%d", c.next)
		c.next++
		switch d.IntN(4) {
		case 0:
			c.removed = append(c.removed, name)
		case 1:
			c.listed = append(c.listed, name)
		default:
			c.listed, c.learners = append(c.listed, name), append(c.learners, name)
			if d.oneIn(2) {
				c.unstarted = name
			}
		}
	}
	if c.unstarted == "" && d.oneIn(12) {
		c.unstarted = choose(d, c.listed...)
	}
	c.foreign = d.oneIn(25)
	return c
}

// record makes up what the status says of the members.
func (d dice) record(o *state.Observation, c cast) {
	o.Cluster.Recorded.MemberCount = int32(len(c.listed))
	if !d.oneIn(4) {
		o.Cluster.Recorded.NextOrdinal = int32(c.next + choose(d, 0, 0, 1))
	}
	for _, name := range c.listed {
		if name == c.unstarted || d.oneIn(8) {
			continue
		}
		o.Cluster.Recorded.Members = append(o.Cluster.Recorded.Members, v1alpha1.MemberStatus{
			Name: name, ID: "id-" + name, Version: choose(d, "3.6.18", "3.6.18", "3.5.30"), Healthy: d.oneIn(2), Role: state.RoleVoter,
			HealthySince: reporting.TimeTo(o.Now.Add(-choose(d, time.Second, time.Minute, time.Hour))),
		})
	}
	o.Cluster.Recorded.Maintenance = &v1alpha1.MaintenanceStatus{
		Compaction: choose(d, v1alpha1.CompactionPeriodic, v1alpha1.CompactionDisabled), NextRevision: choose[int64](d, 0, 90, 100, 200), NextRevisionAt: reporting.TimeTo(o.Now.Add(-choose(d, time.Second, time.Hour))),
		CompactedRevision: choose[int64](d, 0, 90, 100),
	}
	if d.oneIn(3) {
		o.Cluster.Recorded.Conditions = []reporting.Condition{{
			Type: v1alpha1.ConditionProgressing, Status: reporting.True, Reason: choose[reporting.Reason](d, v1alpha1.ReasonRollingOut, v1alpha1.ReasonHibernated, v1alpha1.ReasonWakingUp),
			Message: "it was", LastTransitionTime: metav1.NewTime(o.Now.Add(-choose(d, time.Second, time.Hour))),
		}}
	}
}

func (d dice) member(name string, c cast, formed, calm bool, now time.Time) state.Member {
	m := state.Member{Name: name, Node: state.Node{Name: "node", Gone: d.oneIn(10), Since: now.Add(-choose(d, time.Minute, time.Hour))}}
	rare := func(n int) bool { return !calm && d.oneIn(n) }
	if !rare(10) {
		m.Workload = d.workload(name, c, formed, calm)
	}
	volume := state.Volume{
		Name: "data-" + name + "-0", UID: "claim-" + name, Bound: formed && name != c.unstarted || d.oneIn(3), Retained: calm || d.oneIn(2), WantRetained: true,
		OwnerUID: "uid-1", FoundedBy: choose(d, "uid-1", "uid-1", "uid-0"), StorageHash: choose(d, "disk", "disk", "other"),
		Deleting: rare(20), Size: 10 << 30, WantedSize: choose[int64](d, 10<<30, 10<<30, 20<<30, 1<<30), Expandable: d.oneIn(2),
	}
	if rare(6) {
		volume.OwnerUID = "uid-0"
	}
	if volume.WantedSize < volume.Size || d.oneIn(12) {
		volume.Mismatch, volume.OutOfReach = "it cannot become what is asked for", map[bool]string{true: "zone=a"}[volume.Expandable]
	}
	if volume.Bound && formed && !rare(4) && name != c.unstarted {
		volume.ClusterID = "c1"
	}
	if rare(12) {
		volume.Problem = reporting.Problem{Reason: choose[reporting.Reason](d, v1alpha1.ReasonStorageClassMissing, v1alpha1.ReasonVolumeLost), Message: "no volume"}
	}
	if !rare(10) {
		m.Volumes = []state.Volume{volume}
	}
	d.pod(&m, c, formed, rare)
	return m
}

func (d dice) workload(name string, c cast, formed, calm bool) state.Workload {
	w := state.Workload{
		State: state.Current, UID: "workload-" + name, MemberHash: choose(d, "a", "b", "b"), StorageHash: "disk",
		Start: choose(d, state.StartSealed, state.StartBootstrap), Observed: calm || !d.oneIn(8), InitialCluster: c.founders,
		Stopped: formed && d.oneIn(15), Defragments: d.oneIn(8),
	}
	if !formed {
		w.Start = state.StartBootstrap
	}
	if formed && slices.Contains(c.listed, name) && !slices.Contains(c.founders, name) {
		w.Start = choose(d, state.StartSealed, state.StartJoin)
		w.InitialCluster = choose(d, c.listed, c.founders)
	}
	if formed && calm && name != c.unstarted {
		w.Start = state.StartSealed
	}
	if !calm && d.oneIn(3) {
		w.State = choose(d, state.Drifted, state.Terminating, state.Foreign, state.Missing)
	}
	return w
}

func (d dice) pod(m *state.Member, c cast, formed bool, rare func(int) bool) {
	if rare(8) || m.Workload.Stopped {
		if m.Workload.Exists() && d.oneIn(2) {
			m.Workload.Problem = reporting.Problem{Reason: v1alpha1.ReasonQuotaExceeded, Message: "exceeded quota"}
		}
		return
	}
	hash := choose(d, "a", m.Workload.MemberHash)
	m.Pod = state.Pod{Exists: true, UID: "pod-" + m.Name, Deleting: rare(15), MemberHash: hash, RestartHash: choose(d, "b", hash), ResizeRefused: d.oneIn(4)}
	m.Pod.Start, m.Pod.StartFixed, m.Pod.Defragments = m.Workload.Start, rare(20), d.oneIn(15)
	if d.oneIn(4) {
		m.Pod.Resizing = "the kubelet is resizing the pod"
	}
	if rare(6) {
		m.Pod.Start = choose(d, state.StartBootstrap, state.StartJoin, state.StartSealed)
	}
	m.Pod.Running = formed && !rare(6) && m.Name != c.unstarted
	m.Pod.Started = m.Pod.Running && !rare(8)
	m.Pod.Ready = m.Pod.Running && !rare(5) && !slices.Contains(c.learners, m.Name)
	if !m.Pod.Running && d.oneIn(2) {
		reason := choose(d, v1alpha1.ReasonImagePullFailed, v1alpha1.ReasonCrashLooping, v1alpha1.ReasonVolumeEmpty, v1alpha1.ReasonDataCorrupt)
		m.Pod.Problem = reporting.Problem{Reason: reason, Message: "it does not run"}
	}
}

// leftover makes up what is left of a member that is not in the list any more.
func (d dice) leftover(name string, c cast) state.Member {
	m := state.Member{Name: name}
	removed := d.oneIn(2)
	if !removed || d.oneIn(2) {
		m.Workload = d.workload(name, c, true, true)
	}
	if !d.oneIn(5) {
		m.Volumes = []state.Volume{{
			Name: "data-" + name + "-0", UID: "claim-" + name, Bound: !d.oneIn(4), Retained: true, WantRetained: true, StorageHash: "disk",
			OwnerUID: choose(d, "uid-1", "uid-1", "uid-0"), FoundedBy: "uid-1", ClusterID: choose(d, "c1", "c1", "c1", "c9", ""),
			Removed: removed, Deleting: d.oneIn(8),
		}}
		if !m.Volumes[0].Bound {
			m.Volumes[0].ClusterID = ""
		}
	}
	if d.oneIn(2) {
		m.Pod = state.Pod{Exists: true, UID: "pod-" + name, Deleting: d.oneIn(2), Running: d.oneIn(3), MemberHash: "b", RestartHash: "b"}
	}
	return m
}
