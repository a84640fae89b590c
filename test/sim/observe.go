package sim

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// now is the time of every observation; longAgo is longer ago than any patience lasts.
var (
	now     = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	longAgo = now.Add(-time.Hour)
)

// visible is what the API server shows: what is on a volume, and what a controller knows, it does not.
func (w *World) visible(s *State) Kube {
	seen := s.Live
	for m := range s.members() {
		member := &seen.Members[m]
		member.Claim = member.Claim.show()
		member.Workload.Known = Template{}
		made := member.Pod.Template
		member.Pod.Template = Template{MemberSpec: made.MemberSpec, Start: made.Start, Defragments: made.Defragments}
		member.Pod.Orphan, member.Pod.Shows = false, 0
		member.Pod.Ready = s.Leader != 0 && s.serves(m) && s.Voters.has(m) && !member.Pod.Blocked
		member.Pod.Blocked = false
	}
	return seen
}

// view is what the operator sees of a state, as a state: whatever it does not see is empty. In Claim.Data it has the
// clusters that members said they belong to, in Claim.Harm whose data differs, in Unreachable the members that it asked in vain, in Cut those that know no leader, and in
// Lives those that do not answer and that the leader is connected with.
func (w *World) view(s *State, unready bool) State {
	v := State{Live: s.Seen, Next: s.Next, Certificates: s.Certificates, Quota: s.Quota}
	if !s.Stale {
		v.Live = w.visible(s)
	}
	v.Live.Cluster = w.resting(v.Live.Cluster)
	s.readClaims(&v)
	if w.HelpsItself {
		s.readLoss(&v)
	}
	for m := range s.members() {
		seen, node := &v.Live.Members[m], &s.Nodes[m]
		seen.Pod.Ready = seen.Pod.Ready && !unready
		v.Nodes[m].Same = SameWorkload | SamePod | SameClaim
		if s.Stale {
			v.Nodes[m].Same = node.Same
		}
		switch samePod := !s.Stale || node.Same&SamePod != 0; {
		case seen.Pod.Phase != Running:
		case !samePod || !s.runs(m) || node.Unreachable || s.Live.Members[m].Pod.Blocked || !s.reaches(m) || seen.Pod.Deleting && seen.Node == Present:
			// One that is stopping is left alone, until it was to have stopped.
			v.Nodes[m].Unreachable = true
			v.Nodes[m].Lives = s.Leader != 0 && (s.serves(m) || node.Hangs)
		default:
			seen.Claim.Data, seen.Claim.Old = s.Live.Members[m].Claim.Data, s.Live.Members[m].Claim.Old
			seen.Claim.Stored, seen.Claim.Harm = s.Live.Members[m].Claim.Stored, s.Live.Members[m].Claim.Harm
			seen.Claim.Wasteful = s.Live.Members[m].Claim.Wasteful
			seen.Pod.Shows = s.Live.Members[m].Pod.Shows
			v.Nodes[m].Disk = node.Disk
			v.Nodes[m].Cut = s.Leader == 0 || !s.serves(m)
			if seen.Claim.Data == s.Formed {
				v.Alarms, v.NoSpace = s.Alarms, s.NoSpace
			}
			if !v.Nodes[m].Cut {
				v.Etcd = s.Etcd
				v.Version = 0
			}
		}
	}
	return v
}

func clusterID(id uint8) string {
	switch id {
	case 0:
		return ""
	case unsettled:
		return state.Unsettled
	}
	return "c" + strconv.Itoa(int(id))
}

var names = func() (names [MaxMembers + 1]string) {
	for m := range names {
		names[m] = fmt.Sprintf("etcd-%d", m)
	}
	return names
}()

func memberName(m int) string { return names[m] }

func memberID(m int, id uint8) string { return "m" + strconv.Itoa(m) + "." + strconv.Itoa(int(id)) }

// incarnationUID is the UID of an EtcdCluster, by how many have had its name.
func incarnationUID(incarnation uint8) string { return "u" + strconv.Itoa(int(incarnation)) }

// uid is the UID of an object as the operator knows it.
func uid(kind string, m int, same bool) string {
	id := kind + "-" + strconv.Itoa(m)
	if same {
		return id
	}
	return id + "-gone"
}

// spelled are the names of a set of members.
func spelled(set Set) []string {
	if set == 0 {
		return nil
	}
	list := make([]string, 0, set.size())
	for m := range MaxMembers {
		if set.has(m) {
			list = append(list, memberName(m))
		}
	}
	return list
}

// observation spells a view out for the core.
func (w *World) observation(v *State) state.Observation {
	c := &v.Live.Cluster
	o := state.Observation{Now: now, DrainDelay: time.Minute, Cluster: state.Cluster{
		Namespace: "default", Name: "etcd", UID: incarnationUID(c.Incarnation), Generation: 1, Deleting: c.Deleting,
		Spec: state.Spec{
			Size: int(c.Size), FinalVersion: c.Minor.String(),
			StorageHash: c.Storage.String(), MaxLearners: w.MaxLearners, Replace: spelled(c.Replace),
			UnhealthyAfter: 10 * time.Minute, KeepRemovedVolumes: w.Retain, Paused: c.Paused, SnapshotCount: 1000,
		},
		Recorded: c.sinceRestore(recorded(v)), Restored: clusterID(c.Restored),
	}}
	if w.Topics&Differences != 0 {
		o.Cluster.Spec.DataCheckInterval = time.Hour
	}
	if w.Defragments {
		o.Cluster.Spec.Maintenance = state.Maintenance{FreePercent: 50, HasWindow: true, WindowOpen: true}
	}
	if c.Holder != 0 {
		o.Cluster.Spec.Size, o.Cluster.Spec.Restore = 0, restoreName(c.Holder)
	}
	if c.PinnedSpec.By != 0 && !w.IgnoresPinned {
		o.Cluster.Spec.PinnedFor = restoreName(c.PinnedSpec.By)
		if c.PinnedSpec.Waits {
			o.Cluster.Spec.DeferredChanges = reporting.Problem{Reason: v1alpha1.ReasonRestoreInFlight, Message: "the spec cannot be changed"}
		}
	}
	if c.Bootstrap {
		o.Cluster.Spec.Bootstrap = "backup"
	}
	if c.Deleting {
		return o
	}
	w.head(v, &o)
	observeHolds(v, &o)
	if _, read := w.stage(v); read && o.Cluster.Spec.Peers != state.PeersPlain || v.inUse() {
		o.Planes = []state.Plane{w.observePlane(v)}
	}
	o.Members = make([]state.Member, 0, v.members())
	o.Etcd.Statuses = make([]state.MemberStatus, 0, v.members())
	for m := range v.members() {
		member := &v.Live.Members[m]
		if !member.empty() {
			seen := w.observeMember(v, m, o.Cluster.Spec.MemberHash)
			seen.Workload.Revision, seen.Pod.Revision = v.observeRevision(member.Workload.Want.MemberSpec), v.observeRevision(member.Pod.Template.MemberSpec)
			o.Members = append(o.Members, seen)
		}
		if member.Pod.Exists && member.Pod.Phase == Running {
			o.Etcd.Statuses = append(o.Etcd.Statuses, w.status(v, m))
			observeDisk(v, m, &o)
		}
	}
	if w.HelpsItself {
		w.observeLoss(v, &o)
	}
	o.Etcd.List, o.Preflight = w.list(v), v.preflight()
	w.observeRejections(v, &o.Etcd)
	if due := plan.ComparesData(o); len(due.Members) > 0 {
		o.Compared = state.Comparison{At: now, Revision: 1}
		for _, name := range due.Members {
			hash := state.DataHash{Member: name}
			if m := memberOf(name); v.Live.Members[m].Claim.Harm == Corrupt {
				hash.Hash = uint32(m + 1)
			}
			o.Compared.Hashes = append(o.Compared.Hashes, hash)
		}
	}
	var connected []string
	for m := range v.members() {
		if v.Nodes[m].Lives {
			connected = append(connected, memberID(m, v.Formed))
		}
	}
	if connected != nil && plan.AsksLeader(o) != "" {
		o.Etcd.Connected.IDs = connected
	}
	return o
}

// list is the member list, if a leader is known.
func (w *World) list(v *State) state.MemberList {
	if v.Leader == 0 {
		return state.MemberList{}
	}
	list := state.MemberList{Known: true, ClusterID: clusterID(v.Formed), Members: make([]state.ListedMember, 0, v.list().size())}
	for m := range v.members() {
		if v.list().has(m) {
			listed := state.ListedMember{
				ID: memberID(m, v.Formed), Name: memberName(m), PeerURL: peerURL(m, v.TLSURLs.has(m)),
				Learner: v.Learners.has(m), Started: v.Started.has(m),
			}
			if w.Secured && v.TLSURLs.has(m) != v.Live.Cluster.TLS {
				listed.WantedPeerURL = peerURL(m, v.Live.Cluster.TLS)
			}
			list.Members = append(list.Members, listed)
		}
	}
	return list
}

func peerURL(m int, byTLS bool) string {
	if byTLS {
		return "https://" + memberName(m)
	}
	return "http://" + memberName(m)
}

// reasons are those of Progressing for what is under way.
var reasons = map[Doing]reporting.Reason{Rolling: v1alpha1.ReasonRollingOut, Hibernated: v1alpha1.ReasonHibernated, Waking: v1alpha1.ReasonWakingUp, BeingRestored: v1alpha1.ReasonRestoring}

// recorded is the status, as far as it is modeled.
func recorded(v *State) state.Report {
	record := &v.Live.Cluster.Status
	r := state.Report{
		ClusterID: clusterID(record.ID), BootstrapMembers: spelled(record.Founders), NextOrdinal: int32(record.Next),
		MemberCount: int32(record.Count), DataCheck: reporting.Optional(v1alpha1.DataCheckStatus{Differs: record.Differs}),
	}
	r.Members = make([]v1alpha1.MemberStatus, 0, record.Members.size())
	for m := range v.members() {
		if record.Members.has(m) {
			r.Members = append(r.Members, v1alpha1.MemberStatus{
				Name: memberName(m), Healthy: !v.Live.Members[m].Ailing, HealthySince: reporting.TimeTo(longAgo), Version: record.version(m), SlowPodUID: v.slowPodUID(m),
			})
		}
	}
	if reason, known := reasons[record.Doing]; known {
		progressing := reporting.Condition{Type: v1alpha1.ConditionProgressing, Status: reporting.True, Reason: reason, LastTransitionTime: metav1.NewTime(longAgo)}
		if record.Doing == Waking && !slices.ContainsFunc(v.Live.Members[:], func(m Member) bool { return m.Ailing }) {
			progressing.LastTransitionTime = metav1.NewTime(now)
		}
		if record.Doing == Hibernated || record.Doing == BeingRestored {
			progressing.Status = reporting.False
		}
		r.Conditions = append(r.Conditions, progressing)
	}
	return r
}

func (w *World) observeMember(v *State, m int, want string) state.Member {
	member, same := &v.Live.Members[m], v.Nodes[m].Same
	o := state.Member{Name: memberName(m)}
	if workload := &member.Workload; workload.Exists {
		o.Workload = state.Workload{
			State: state.Current, UID: uid("set", m, same&SameWorkload != 0), Observed: workload.Settled, Start: workload.Want.Start,
			MemberHash: hashOf(workload.Want.MemberSpec), StorageHash: workload.Storage.String(),
			InitialCluster: spelled(workload.Want.Initial), Stopped: workload.Want.Stopped, Version: workload.Want.Minor.String(),
			Defragments: workload.Want.Defragments,
		}
		if workload.Ownerless {
			o.Workload.State = state.Orphaned
		}
		if workload.Want.Token != v.Live.Cluster.Incarnation {
			o.Workload.State = state.Foreign
		}
		if workload.Refused && !member.Pod.Exists {
			o.Workload.Problem = reporting.Problem{Reason: v1alpha1.ReasonQuotaExceeded, Message: "exceeded quota"}
		}
	}
	if member.Pod.Exists {
		o.Pod = observePod(member, uid("pod", m, same&SamePod != 0))
		observeResize(&member.Pod, want, &o.Pod)
		o.Pod.Undersized = member.Pod.Template.Resources.isBelow(v.Live.Cluster.Resources)
	}
	if member.Claim.Exists {
		o.Volumes = []state.Volume{w.observeClaim(&v.Live.Cluster, &member.Claim, uid("claim", m, same&SameClaim != 0))}
	}
	o.Pod.Overdue = member.Pod.Deleting && member.Node != Present
	switch member.Node {
	case Gone:
		o.Node = state.Node{Gone: true, Name: "node", Since: now}
	case GoneLong:
		o.Node = state.Node{Gone: true, Name: "node", Since: longAgo}
	case Present:
	}
	return o
}

func observePod(member *Member, id string) state.Pod {
	pod, noted := &member.Pod, member.Pod.Template.MemberSpec
	noted.Resources = pod.Noted
	o := state.Pod{
		Exists: true, UID: id, Deleting: pod.Deleting, MemberHash: hashOf(noted), RestartHash: hashOf(noted.restarts()),
		Running: pod.Phase == Running, Started: pod.Phase == Running, Ready: pod.Ready, Start: pod.Template.Start,
		Defragments: pod.Template.Defragments, Excluded: pod.Excluded, Draining: pod.Draining, DrainingFor: time.Minute,
		DrainedToDefragment: pod.ToDefragment,
	}
	switch pod.Phase {
	case Failing:
		o.Problem = reporting.Problem{Reason: v1alpha1.ReasonCrashLooping, Message: "etcd ended"}
	case FailingEmpty:
		o.Problem = reporting.Problem{Reason: v1alpha1.ReasonVolumeEmpty, Message: "etcd found nothing"}
	case FailingCorrupt:
		o.Problem = reporting.Problem{Reason: v1alpha1.ReasonDataCorrupt, Message: "etcd cannot read its log"}
	case FailingRemoved:
		o.Problem = reporting.Problem{Reason: v1alpha1.ReasonMemberRemoved, Message: "etcd was removed"}
	case Waiting:
		if pod.Template.Hash == Bad && member.Claim.Bound {
			o.Problem = reporting.Problem{Reason: v1alpha1.ReasonImagePullFailed, Message: "no such image"}
		}
	case Killed:
		o.Problem, o.ProblemSince = reporting.Problem{Reason: v1alpha1.ReasonCrashLooping, Message: "etcd was killed"}, now
	case Running:
	}
	return o
}

// applied is the raft index that members report who are not behind. It stands still, so that all that a flush is to write is
// still to be written.
const applied = 5000

func (w *World) observeClaim(c *Cluster, claim *Claim, id string) state.Volume {
	if claim.Unlabeled {
		return state.Volume{Name: "data", UID: id, Deleting: claim.Deleting, Bound: true, Unlabeled: true, Retained: true, WantRetained: true}
	}
	o := state.Volume{
		Name: "data", UID: id, Deleting: claim.Deleting, Bound: claim.Bound,
		OwnerUID: incarnationUID(claim.Owner), FoundedBy: incarnationUID(claim.Founder), Founders: spelled(claim.Founders),
		StorageHash: claim.Storage.String(), ClusterID: clusterID(claim.Marked), Removed: claim.Removed, Retained: true, WantRetained: true,
		Peers: claim.Peers, Kept: claim.Kept,
	}
	if claim.Marked != 0 && (w.Minor == 0 || claim.Ran != 0) {
		o.Version = claim.Ran.String()
		if claim.Ran == 0 || claim.Ran >= V36 {
			o.Since36 = applied
		}
	}
	if o.Bound {
		w.fit(c, claim, &o)
	}
	if w.ClassMissing && claim.Storage.Class == 0 && !claim.Bound && !claim.Deleting {
		o.Problem = reporting.Problem{Reason: v1alpha1.ReasonStorageClassMissing, Message: "no such class"}
	}
	return o
}

func (w *World) status(v *State, m int) state.MemberStatus {
	if v.Nodes[m].Unreachable {
		return state.MemberStatus{Member: memberName(m), Error: "connection refused"}
	}
	id := v.Live.Members[m].Claim.Data
	status := state.MemberStatus{
		Member: memberName(m), Answered: true, ClusterID: clusterID(id), ID: memberID(m, id),
		Version: v.Live.Members[m].Pod.Template.Minor.String(), RaftApplied: applied, Learner: v.Learners.has(m),
	}
	if minor := v.Live.Members[m].Pod.Template.Minor; minor >= V36 {
		status.StorageVersion, status.DowngradeTarget = v.Live.Members[m].Claim.Stored.data(), v.Downgrade.data()
	}
	if status.DBSize, status.DBSizeInUse = gibibyte/2, gibibyte/2; v.Live.Members[m].Claim.Wasteful {
		status.DBSizeInUse = gibibyte / 8
	}
	if !v.Nodes[m].Cut {
		status.LeaderID = memberID(int(v.Leader)-1, id)
	}
	if v.Live.Members[m].Claim.Old {
		status.RaftApplied = 1000
	}
	if v.NoSpace && v.Leader != 0 {
		status.ClusterAlarms, status.AlarmIDs = []string{state.AlarmNoSpace}, []string{memberID(int(v.Leader)-1, id)}
	}
	for ill := range v.members() {
		if v.Alarms.has(ill) && (v.Formed == 0 || id == v.Formed) {
			status.ClusterAlarms, status.AlarmIDs = append(status.ClusterAlarms, "CORRUPT"), append(status.AlarmIDs, memberID(ill, id))
			if ill == m {
				status.Alarms = []string{"CORRUPT"}
			}
		}
	}
	return status
}
