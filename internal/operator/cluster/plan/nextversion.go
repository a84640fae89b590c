package plan

import (
	"slices"

	"github.com/Masterminds/semver/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// upgradeFloors are, by minor, the first versions from which the next minor may be reached, and gone back from. Earlier 3.5 can bring
// removed members back to life, since 3.6 takes the membership from the v3 store
// (https://etcd.io/blog/2025/zombie_members_upgrade/); for 3.6 the floor is that of the upgrade guide to 3.7.
var upgradeFloors = map[uint64]*semver.Version{
	5: semver.MustParse("3.5.26"),
	6: semver.MustParse("3.6.11"),
}

// RunningVersions is what the version to run next depends on, besides the one that is wanted.
type RunningVersions struct {
	// All are the versions that members run or are last known to have run.
	All []string
	// Stopped: members are stopped, or only their volumes say what they ran, as those that are taken over from an earlier
	// EtcdCluster do. A cluster wakes with the minor that it went to sleep with.
	Stopped bool
	// Pinned reports that a restore can still be rolled back to data that the running minor version has written.
	Pinned bool
	// Joining: members are still to come, see [MemberList.Joining]. They join before the minor changes, and with the older one if
	// some members have moved already: no member can join while a downgrade is enabled, and a leader of 3.6 may send entries of 3.5,
	// on which a member of 3.7 ends.
	Joining bool
	// Founding: founders have yet to start for the first time, see [MemberList.Founding]. They do before the others go back a minor: etcd is told of that only
	// once all are there. On the way up they may be the first with the next minor, which may have an image if theirs has none.
	Founding bool
	// Unreachable are the versions in the StatefulSets of members that have run and do not answer: each would start with that. The
	// operator cannot ask such a member whether it is ready for another minor.
	Unreachable []string
	// Answering are the versions of the members that answer. DowngradeTarget is the minor to which etcd was told to go back, as far
	// as they say so.
	Answering       []string
	DowngradeTarget string
	// Mistaken: a member that was made for the version that is wanted runs another minor, by an image that is not what it is said to be. Nothing is
	// begun for that: to the way from there the image would belong again.
	Mistaken bool
}

// NextVersion is the version to run next on the way to the one that is wanted. A cluster moves by one minor at a time, upwards
// only from a version that is safe to leave, and begins with the next minor only when all members are there.
func NextVersion(wanted string, running RunningVersions) string {
	var versions []*semver.Version
	for _, text := range running.All {
		versions = state.AppendVersion(versions, text)
	}
	target, err := semver.StrictNewVersion(wanted)
	lowest, highest := state.Extremes(versions)
	if err != nil || running.Mistaken || lowest == nil || target.Major() != lowest.Major() || !wayKnown(lowest, highest, target) {
		return wanted
	}
	next := nextOnTheWay(versions, target)
	if next == nil {
		return wanted
	}
	return running.orStay(next, target, versions).String()
}

// nextOnTheWay is the version that follows on those that run, or nil if the operator knows none that is safe.
func nextOnTheWay(versions []*semver.Version, target *semver.Version) *semver.Version {
	lowest, highest := state.Extremes(versions)
	floor := upgradeFloors[lowest.Minor()]
	switch {
	case target.Minor() > lowest.Minor() && floor != nil && lowest.LessThan(floor):
		return intermediate(lowest.Minor(), versions)
	case target.Minor() > lowest.Minor()+1:
		return intermediate(lowest.Minor()+1, versions)
	case target.Minor()+1 < highest.Minor():
		return intermediate(highest.Minor()-1, versions)
	}
	return target
}

// intermediate returns the patch through which a cluster passes a minor version. A safe patch that a member already runs takes precedence over
// the latest one, so that an operator upgrade in the middle of a step does not restart that member again.
func intermediate(minor uint64, versions []*semver.Version) *semver.Version {
	if running, floor := newestOf(minor, versions), upgradeFloors[minor]; running != nil && floor != nil && !running.LessThan(floor) {
		return running
	}
	return state.LatestPatches[minor]
}

// orStay is the next version, or one that runs already as long as the members cannot go on to the next.
func (r RunningVersions) orStay(next, target *semver.Version, versions []*semver.Version) *semver.Version {
	lowest, highest := state.Extremes(versions)
	halfWay := lowest.Minor() != highest.Minor()
	switch {
	case (r.Stopped || r.Pinned) && target.Minor() != highest.Minor(),
		!halfWay && r.keepsMinor(lowest, next),
		halfWay && next.Minor() < highest.Minor() && !r.mayReturn(next):
		return highest
	case r.Joining && lowest.Minor() < next.Minor() && next.Minor() == highest.Minor() && r.stillRuns(lowest):
		// On half the way up, a member that joins starts with the version that the others still run; see [runsLaterMinor].
		return newestOf(lowest.Minor(), versions)
	}
	return next
}

// newestOf is the newest version of a minor.
func newestOf(minor uint64, versions []*semver.Version) *semver.Version {
	_, newest := state.Extremes(slices.DeleteFunc(slices.Clone(versions), func(v *semver.Version) bool { return v.Minor() != minor }))
	return newest
}

// keepsMinor is whether members that all run one minor keep it for now: others are still to join, or a member is away that was not
// on its way to the next minor.
func (r RunningVersions) keepsMinor(runs, next *semver.Version) bool {
	if next.Minor() == runs.Minor() {
		return false
	}
	to, back := state.MinorOf(next.String()), next.Minor() < runs.Minor()
	moving := !slices.ContainsFunc(r.Unreachable, func(template string) bool { return state.MinorOf(template) != to })
	untold := len(r.Unreachable) > 0 && len(r.Answering) > 0 && back && state.MinorOf(r.DowngradeTarget) != to
	return r.Joining || r.Founding && back || !moving || untold
}

// mayReturn is whether members that have moved to a later minor may go back to another that others are known to have run: one
// of these answers, or etcd was told. Otherwise all may have moved, and the data with them, see [mayGoBack].
func (r RunningVersions) mayReturn(next *semver.Version) bool {
	return state.MinorOf(r.DowngradeTarget) == state.MinorOf(next.String()) || r.stillRuns(next)
}

// stillRuns is whether a member answers that has not moved beyond a minor: it proves that the data has not either.
func (r RunningVersions) stillRuns(minor *semver.Version) bool {
	return slices.ContainsFunc(r.Answering, func(text string) bool {
		version, err := semver.StrictNewVersion(text)
		return err == nil && version.Minor() <= minor.Minor()
	})
}

// wayKnown is whether a version is known of every minor between those that run and the one that is wanted. Otherwise
// nothing is begun.
func wayKnown(lowest, highest, target *semver.Version) bool {
	for minor := min(lowest.Minor(), target.Minor()) + 1; minor < max(highest.Minor(), target.Minor()); minor++ {
		if state.LatestPatches[minor] == nil {
			return false
		}
	}
	return true
}
