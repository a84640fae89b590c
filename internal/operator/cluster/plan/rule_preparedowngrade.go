package plan

import (
	"fmt"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/operation"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// prepareDowngrade readies etcd for members of the minor before. As long as a member still runs that minor, the cluster version
// has not moved, and the others may simply go back. Afterwards etcd has to be told: it then brings its data back to the
// older format while it runs, and only when all members have done so may the first one be replaced
// (https://etcd.io/docs/v3.6/downgrades/downgrading-etcd/). A downgrade that is not wanted any more is canceled first.
func prepareDowngrade(v *state.View, p *Plan) bool {
	target := state.MinorOf(v.Cluster.Spec.Version)
	lowest, highest := state.Extremes(memberVersions(v).answered)
	leader := v.Leader()
	if lowest == nil || leader == nil || !v.Etcd.List.Known || !strings.HasPrefix(target, "3.") {
		return false
	}
	asked := downgradeTarget(v)
	if asked == state.MinorOf(highest.String()) {
		// All members have gone back; etcd forgets the downgrade within seconds.
		asked = ""
	}
	if asked != "" && asked != target {
		if target == state.MinorOf(highest.String()) {
			withdrawTemplates(v, p, asked)
		}
		p.Progress = cancelProgress(v, asked)
		p.Actions = append(p.Actions, CancelDowngrade{Via: leader.Name})
		return true
	}
	if semver.MustParse(target+".0").Minor() >= lowest.Minor() {
		return false
	}
	if refused := downgradeRefused(v, lowest); !refused.IsZero() {
		p.Blocked, p.Progress = refused, Progress{}
		return true
	}
	if v.Waits(operation.Downgrade) != "" {
		return false
	}
	waiting := ForeignMember(v).list()
	if len(waiting) == 0 {
		waiting = waitsForNodes(v)
	}
	if asked == target {
		// etcd knows, and brings its data back to the older format.
		if waiting = newerData(v, target).list(); len(waiting) == 0 {
			return false
		}
	}
	p.Progress = Progress{Reason: v1alpha1.ReasonDowngrading, Activity: Downgrading, Version: target, Waiting: waiting}
	if len(waiting) > 0 {
		return true
	}
	p.Actions = append(p.Actions, EnableDowngrade{Target: target, Via: leader.Name})
	return true
}

// withdrawTemplates replaces the templates with the older minor version that no pod uses yet. Canceling a downgrade upgrades the data again, so
// a pod could not start with them. And if the downgrade is enabled again, they would pass for proof that the member's data is ready.
func withdrawTemplates(v *state.View, p *Plan, older string) {
	for _, m := range outdatedMembers(v) {
		if state.MinorOf(m.Workload.Version) == older && m.Pod.MemberHash != m.Workload.MemberHash && updateWaits(v, m) == "" {
			bringUpToDate(v, p, m)
		}
	}
}

// cancelProgress says why a downgrade that etcd was told of is canceled.
func cancelProgress(v *state.View, asked string) Progress {
	spec := v.Cluster.Spec
	if spec.FinalVersion != spec.Version && state.MinorOf(spec.FinalVersion) == asked {
		return Progress{Reason: v1alpha1.ReasonDowngrading, Activity: PostponingDowngrade, Name: asked, Version: spec.Version}
	}
	return Progress{Reason: v1alpha1.ReasonDowngrading, Activity: CancelingDowngrade, Name: asked, FinalVersion: spec.FinalVersion}
}

// downgradeRefused says why members that all run a later minor can never go back, or nothing if they can. Those in memory would have to be exchanged, since
// they lose their data by a restart, and as long as etcd goes back it lets nobody join.
func downgradeRefused(v *state.View, lowest *semver.Version) reporting.Problem {
	why := ""
	switch refused := versionRefused(v); {
	case !refused.IsZero():
		return refused
	case v.Cluster.Spec.InMemory:
		why = fmt.Sprintf("members that store their data in memory cannot be downgraded: set it to %s", lowest)
	case lowest.Minor() < 6:
		why = "etcd supports downgrades only from 3.6 or later"
	default:
		return reporting.Problem{}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonVersionHopRefused, Message: fmt.Sprintf("spec.version is %s but every member runs %s or later, and %s", v.Cluster.Spec.FinalVersion, lowest, why)}
}

// mayGoBack is whether members may start with the version that is wanted: it is not older than all that run, or etcd is
// ready for it. Versions that are only remembered can forbid it, but never allow it. Founders that have not formed the cluster yet have no data of a later minor.
func mayGoBack(v *state.View) bool { return mayGoBackIfTold(v, downgradeTarget(v)) }

// mayStartBack is the same for members that have no StatefulSet, or a stopped one. Without a leader no member serves, so the word of any that answers has to do:
// else there would never be a leader again. It may be outdated, so no member that runs is restarted for it.
func mayStartBack(v *state.View) bool {
	told := downgradeTarget(v)
	for _, m := range v.ClusterMembers {
		if told == "" && v.Leader() == nil && v.AnswersForUs(m) && m.Status.DowngradeTarget != "" {
			told = state.MinorOf(m.Status.DowngradeTarget)
		}
	}
	return mayGoBackIfTold(v, told)
}

// mayGoBackIfTold is [mayGoBack], given the minor that etcd has been told to go back to.
func mayGoBackIfTold(v *state.View, told string) bool {
	target, err := semver.StrictNewVersion(v.Cluster.Spec.Version)
	r := memberVersions(v)
	proven, _ := state.Extremes(r.answered)
	if proven == nil {
		_, proven = state.Extremes(r.remembered)
	}
	if err != nil || proven == nil || !formed(v) || target.Major() != proven.Major() || target.Minor() >= proven.Minor() {
		return true
	}
	wanted := state.MinorOf(v.Cluster.Spec.Version)
	return told == wanted && newerData(v, wanted).IsZero()
}

// downgradeTarget is the minor that etcd has been told to go back to.
func downgradeTarget(v *state.View) string {
	for _, m := range v.ClusterMembers {
		if m.Serves && m.Status.DowngradeTarget != "" {
			return state.MinorOf(m.Status.DowngradeTarget)
		}
	}
	return ""
}

// mayBeDowngrading is whether etcd may have been told to go back to an older minor, which keeps members from joining. Members
// of 3.5 do not say, and forget it some seconds after the last of them has gone back, unless someone joins before.
func mayBeDowngrading(v *state.View) bool {
	lowest, _ := state.Extremes(memberVersions(v).answered)
	return downgradeTarget(v) != "" || lowest != nil && lowest.Minor() == 5
}

// newerData names a member whose data is not yet in the format of the target.
func newerData(v *state.View, target string) Blocker {
	for _, m := range v.ClusterMembers {
		if m.Status.StorageVersion != "" && state.MinorOf(m.Status.StorageVersion) != target {
			return Blocker{Reason: StorageTooNew, Member: m.Name, StorageVersion: state.MinorOf(m.Status.StorageVersion)}
		}
	}
	return Blocker{}
}
