package plan

import (
	"github.com/Masterminds/semver/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// versionRefused says why the members cannot come to the version of the spec, or nothing if they can.
func versionRefused(v *state.View) reporting.Problem {
	return versionHop(v.Cluster.Spec.Version, v.Cluster.Spec.FinalVersion, memberVersions(v))
}

// knownVersions are the versions that members are known to run.
type knownVersions struct {
	// answered are those of the members that answer, remembered those of members that answered before.
	answered, remembered []*semver.Version
	// unknown is one that is no version.
	unknown string
}

// memberVersions finds the versions that members run, or were last known to run.
func memberVersions(v *state.View) knownVersions {
	var r knownVersions
	for _, m := range v.ClusterMembers {
		if m.Status.Answered && (v.ClusterID == "" || m.Status.ClusterID == v.ClusterID) {
			known := len(r.answered)
			if r.answered = state.AppendVersion(r.answered, m.Status.Version); len(r.answered) == known {
				r.unknown = m.Status.Version
			}
			continue
		}
		for _, version := range lastVersions(v, m) {
			r.remembered = state.AppendVersion(r.remembered, version)
		}
	}
	return r
}

// lastVersions are the versions that a member is last known to have run: by the status, or if that says nothing, by its volumes.
func lastVersions(v *state.View, m *state.MemberView) []string {
	if before, _ := v.Cluster.Recorded.Member(m.Name); before.Version != "" {
		return []string{before.Version}
	}
	var versions []string
	for _, volume := range m.Volumes {
		if volume.ClusterID == v.ClusterID && volume.Version != "" {
			versions = append(versions, volume.Version)
		}
	}
	return versions
}

// runsLaterMinor is whether a member serves with a later minor than the next one, on the way that the cluster goes: it has moved before one was
// lost whose successor has yet to join. It stays there.
func runsLaterMinor(v *state.View, m *state.MemberView) bool {
	next, errNext := semver.StrictNewVersion(v.Cluster.Spec.Version)
	final, errFinal := semver.StrictNewVersion(v.Cluster.Spec.FinalVersion)
	if !m.Serves || errNext != nil || errFinal != nil {
		return false
	}
	runs, err := semver.StrictNewVersion(m.Status.Version)
	return err == nil && runs.Minor() > next.Minor() && runs.Minor() <= final.Minor()
}
