package core

import (
	"fmt"
	"strings"

	"github.com/Masterminds/semver/v3"
)

// prepareDowngrade readies etcd for members of the minor before. As long as a member still runs that minor, the cluster version
// has not moved, and the others may simply go back. Afterwards etcd has to be told: it then brings its data back to the
// older format while it runs, and only when all members have done so may the first one be replaced
// (https://etcd.io/docs/v3.6/downgrades/downgrading-etcd/). A downgrade that is not wanted any more is canceled first.
func prepareDowngrade(v *view, p *plan) bool {
	target := minorOf(v.Cluster.Spec.Version)
	lowest, highest := extremes(v.knownVersions().answered)
	leader := v.leader()
	if lowest == nil || leader == nil || !v.Etcd.List.Known || !strings.HasPrefix(target, "3.") {
		return false
	}
	asked := v.downgradeTarget()
	if asked == minorOf(highest.String()) {
		// All members have gone back; etcd forgets the downgrade within seconds.
		asked = ""
	}
	if asked != "" && asked != target {
		p.doing = v.cancelProgress(asked)
		p.actions = append(p.actions, CancelDowngrade{Via: leader.Name})
		return true
	}
	if semver.MustParse(target+".0").Minor() >= lowest.Minor() {
		return false
	}
	if refused := v.downgradeRefused(lowest); !refused.IsZero() {
		p.blocked, p.doing = refused, Progress{}
		return true
	}
	waiting := v.foreignMember().list()
	if len(waiting) == 0 {
		waiting = v.waitsForNodes()
	}
	if asked == target {
		// etcd knows, and brings its data back to the older format.
		if waiting = v.newerData(target).list(); len(waiting) == 0 {
			return false
		}
	}
	p.doing = Progress{Reason: ReasonDowngrading, Activity: Downgrading, Version: target, Waiting: waiting}
	if len(waiting) > 0 {
		return true
	}
	p.actions = append(p.actions, EnableDowngrade{Target: target, Via: leader.Name})
	return true
}

// cancelProgress says why a downgrade that etcd was told of is canceled.
func (v *view) cancelProgress(asked string) Progress {
	spec := v.Cluster.Spec
	if spec.FinalVersion != spec.Version && minorOf(spec.FinalVersion) == asked {
		return Progress{Reason: ReasonDowngrading, Activity: PostponingDowngrade, Name: asked, Version: spec.Version}
	}
	return Progress{Reason: ReasonDowngrading, Activity: CancelingDowngrade, Name: asked, FinalVersion: spec.FinalVersion}
}

// downgradeRefused says why members that all run a later minor can never go back, or nothing if they can. Those in memory would have to be exchanged, since
// they lose their data by a restart, and as long as etcd goes back it lets nobody join.
func (v *view) downgradeRefused(lowest *semver.Version) Problem {
	why := ""
	switch refused := v.versionRefused(); {
	case !refused.IsZero():
		return refused
	case v.Cluster.Spec.InMemory:
		why = fmt.Sprintf("members that keep their data in memory cannot go back; set it to %s", lowest)
	case lowest.Minor() < 6:
		why = "etcd can be downgraded from 3.6 on only"
	default:
		return Problem{}
	}
	return Problem{ReasonVersionHopRefused, fmt.Sprintf("spec.version is %s but every member runs %s or later, and %s", v.Cluster.Spec.FinalVersion, lowest, why)}
}

// mayGoBack is whether members may start with the version that is wanted: it is not older than all that run, or etcd is
// ready for it. Versions that are only remembered can forbid it, but never allow it. Founders that have not formed the cluster yet have no data of a later minor.
func (v *view) mayGoBack() bool { return v.mayGoBackIfTold(v.downgradeTarget()) }

// mayStartBack is the same for members that have no StatefulSet, or a stopped one. Without a leader no member serves, so the word of any that answers has to do:
// else there would never be a leader again. It may be outdated, so no member that runs is restarted for it.
func (v *view) mayStartBack() bool {
	told := v.downgradeTarget()
	for _, m := range v.members {
		if told == "" && v.leader() == nil && v.answersForUs(m) && m.status.DowngradeTarget != "" {
			told = minorOf(m.status.DowngradeTarget)
		}
	}
	return v.mayGoBackIfTold(told)
}

// mayGoBackIfTold is [view.mayGoBack], given the minor that etcd has been told to go back to.
func (v *view) mayGoBackIfTold(told string) bool {
	target, err := semver.StrictNewVersion(v.Cluster.Spec.Version)
	r := v.knownVersions()
	proven, _ := extremes(r.answered)
	if proven == nil {
		_, proven = extremes(r.remembered)
	}
	if err != nil || proven == nil || !v.formed() || target.Major() != proven.Major() || target.Minor() >= proven.Minor() {
		return true
	}
	wanted := minorOf(v.Cluster.Spec.Version)
	return told == wanted && v.newerData(wanted).IsZero()
}

// downgradeTarget is the minor that etcd has been told to go back to.
func (v *view) downgradeTarget() string {
	for _, m := range v.members {
		if m.serves && m.status.DowngradeTarget != "" {
			return minorOf(m.status.DowngradeTarget)
		}
	}
	return ""
}

// mayBeDowngrading is whether etcd may have been told to go back to an older minor, which keeps members from joining. Members
// of 3.5 do not say, and forget it some seconds after the last of them has gone back, unless someone joins before.
func (v *view) mayBeDowngrading() bool {
	lowest, _ := extremes(v.knownVersions().answered)
	return v.downgradeTarget() != "" || lowest != nil && lowest.Minor() == 5
}

// newerData names a member whose data is not yet in the format of the target.
func (v *view) newerData(target string) Blocker {
	for _, m := range v.members {
		if m.status.StorageVersion != "" && minorOf(m.status.StorageVersion) != target {
			return Blocker{Reason: StorageTooNew, Member: m.Name, StorageVersion: minorOf(m.status.StorageVersion)}
		}
	}
	return Blocker{}
}
