package plan

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/Masterminds/semver/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// VersionRefused says why members can never come from the versions that they run to the one that is wanted, or nothing if they can,
// once all of them are there.
func VersionRefused(wanted string, runs []string) reporting.Problem {
	var r knownVersions
	for _, version := range runs {
		r.answered = state.AppendVersion(r.answered, version)
		if len(state.AppendVersion(nil, version)) == 0 {
			r.unknown = version
		}
	}
	return versionHop(NextVersion(wanted, RunningVersions{All: runs, Answering: runs}), wanted, r)
}

// versionHop says why the version to run next cannot be reached from the versions that run, or the final one never could, or
// nothing if they can. Without a final one it is the next.
//
// A cluster moves up by one minor at a time (https://etcd.io/docs/v3.6/upgrades/upgrade_3_6/). When it moves back is for
// [prepareDowngrade] to say.
func versionHop(want, final string, r knownVersions) reporting.Problem {
	target, err := semver.StrictNewVersion(want)
	if err != nil {
		return reporting.Problem{Reason: v1alpha1.ReasonVersionHopRefused, Message: fmt.Sprintf("spec.version %q is invalid: use MAJOR.MINOR.PATCH, such as 3.6.18", want)}
	}
	if r.unknown != "" {
		return reporting.Problem{Reason: v1alpha1.ReasonVersionHopRefused, Message: fmt.Sprintf("a member runs the unsupported version %q", r.unknown)}
	}
	lowest, highest := state.Extremes(append(slices.Clone(r.answered), r.remembered...))
	if lowest == nil {
		return reporting.Problem{}
	}
	if problem := tooFarBack(cmp.Or(final, want), highest); !problem.IsZero() {
		return problem
	}
	refused := func(format string, args ...any) reporting.Problem {
		return reporting.Problem{Reason: v1alpha1.ReasonVersionHopRefused, Message: fmt.Sprintf("spec.version is %s but "+format, append([]any{want}, args...)...)}
	}
	switch {
	case target.Major() != lowest.Major():
		return refused("members run %s: the major version cannot change", lowest)
	case target.Minor() > lowest.Minor()+1:
		return refused("a member runs %s, and etcd upgrades one minor version at a time: upgrade to %d.%d first", lowest, lowest.Major(), lowest.Minor()+1)
	}
	if floor := upgradeFloors[lowest.Minor()]; floor != nil && target.Minor() > lowest.Minor() && lowest.LessThan(floor) {
		return refused("a member runs %s, which cannot be upgraded safely: upgrade to %s or a later %d.%d first", lowest, floor, floor.Major(), floor.Minor())
	}
	return reporting.Problem{}
}

// tooFarBack: what may not be left for the next minor may not be come back to from there either. The definition of the API compares
// with the spec before, which need not be what members run.
func tooFarBack(final string, highest *semver.Version) reporting.Problem {
	target, err := semver.StrictNewVersion(final)
	if err != nil || target.Major() != highest.Major() || target.Minor() >= highest.Minor() {
		return reporting.Problem{}
	}
	if floor := upgradeFloors[target.Minor()]; floor != nil && target.LessThan(floor) {
		return reporting.Problem{Reason: v1alpha1.ReasonVersionHopRefused, Message: fmt.Sprintf("spec.version is %s but a member runs %s, which can only be downgraded to %s or a later %d.%d: use one of these versions", final, highest, floor, floor.Major(), floor.Minor())}
	}
	return reporting.Problem{}
}
