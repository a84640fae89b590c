package core

import (
	"strconv"

	"github.com/Masterminds/semver/v3"
)

// knownVersions are the versions that members are known to run.
type knownVersions struct {
	// answered are those of the members that answer, remembered those of members that answered before.
	answered, remembered []*semver.Version
	// unknown is one that is no version.
	unknown string
}

// knownVersions finds the versions that members run, or were last known to run.
func (v *view) knownVersions() knownVersions {
	var r knownVersions
	for _, m := range v.members {
		if m.status.Answered && (v.clusterID == "" || m.status.ClusterID == v.clusterID) {
			known := len(r.answered)
			if r.answered = appendVersion(r.answered, m.status.Version); len(r.answered) == known {
				r.unknown = m.status.Version
			}
			continue
		}
		for _, version := range v.lastVersions(m) {
			r.remembered = appendVersion(r.remembered, version)
		}
	}
	return r
}

// lastVersions are the versions that a member is last known to have run: by the status, or if that says nothing, by its volumes.
func (v *view) lastVersions(m *memberView) []string {
	if before, _ := v.Cluster.Recorded.member(m.Name); before.Version != "" {
		return []string{before.Version}
	}
	var versions []string
	for _, volume := range m.Volumes {
		if volume.ClusterID == v.clusterID && volume.Version != "" {
			versions = append(versions, volume.Version)
		}
	}
	return versions
}

// runsLaterMinor is whether a member serves with a later minor than the next one, on the way that the cluster goes: it has moved before one was
// lost whose successor has yet to join. It stays there.
func (v *view) runsLaterMinor(m *memberView) bool {
	next, errNext := semver.StrictNewVersion(v.Cluster.Spec.Version)
	final, errFinal := semver.StrictNewVersion(v.Cluster.Spec.FinalVersion)
	if !m.serves || errNext != nil || errFinal != nil {
		return false
	}
	runs, err := semver.StrictNewVersion(m.status.Version)
	return err == nil && runs.Minor() > next.Minor() && runs.Minor() <= final.Minor()
}

// unfinishedUpgrade names what the last upgrade still waits for before the next minor may follow: etcd moves its cluster
// version, and with it the version of the data, some seconds after the last member has moved, and only while all of them
// run (https://etcd.io/docs/v3.6/upgrades/upgrade_3_6/).
func (v *view) unfinishedUpgrade() Blocker {
	target, err := semver.StrictNewVersion(v.Cluster.Spec.Version)
	if err != nil {
		return Blocker{}
	}
	for _, m := range v.members {
		if !m.status.Answered || m.status.StorageVersion == "" {
			continue
		}
		runs, errRuns := semver.StrictNewVersion(m.status.Version)
		stored, errStored := semver.StrictNewVersion(m.status.StorageVersion)
		if errRuns == nil && errStored == nil && target.Minor() > runs.Minor() && stored.Minor() < runs.Minor() {
			return Blocker{Reason: UpgradeUnfinished, Member: m.Name, Version: minorOf(m.status.Version), StorageVersion: minorOf(m.status.StorageVersion)}
		}
	}
	return Blocker{}
}

// extremes are the lowest and the highest of some versions.
func extremes(versions []*semver.Version) (lowest, highest *semver.Version) {
	for _, version := range versions {
		if lowest == nil || version.LessThan(lowest) {
			lowest = version
		}
		if highest == nil || version.GreaterThan(highest) {
			highest = version
		}
	}
	return lowest, highest
}

// isLaterMinor is whether one version is of a later minor than another one.
func isLaterMinor(one, other string) bool {
	a, errA := semver.StrictNewVersion(one)
	b, errB := semver.StrictNewVersion(other)
	return errA == nil && errB == nil && a.Minor() > b.Minor()
}

// minorOf is MAJOR.MINOR of a version, or nothing. Most versions are whole, which takes less time to read than one that may lack parts.
func minorOf(version string) string {
	parsed, err := semver.StrictNewVersion(version)
	if err != nil {
		parsed, err = semver.NewVersion(version)
	}
	if err != nil {
		return ""
	}
	return strconv.FormatUint(parsed.Major(), 10) + "." + strconv.FormatUint(parsed.Minor(), 10)
}

func appendVersion(versions []*semver.Version, text string) []*semver.Version {
	version, err := semver.StrictNewVersion(text)
	if err != nil {
		return versions
	}
	return append(versions, version)
}
