package plan

import "github.com/Masterminds/semver/v3"

func backupIsUsable(o Observation) Blocker {
	if blocker := backupBlocker(o); blocker.Refuses() {
		return blocker
	}
	return Blocker{}
}

func backupIsReady(o Observation) Blocker {
	if blocker := backupBlocker(o); !blocker.Refuses() {
		return blocker
	}
	return Blocker{}
}

// backupBlocker returns the first reason why the backup or the archive cannot be restored.
func backupBlocker(o Observation) Blocker {
	b := o.Backup
	switch {
	case o.Survivor != nil:
	case b.NoStore:
		return Blocker{Reason: archiveWithoutStore, Name: o.Cluster.Name}
	case b.Missing:
		return Blocker{Reason: backupMissing, Name: b.Name}
	case b.Deleting:
		return Blocker{Reason: backupDeleting, Name: b.Name}
	case b.Failed:
		return Blocker{Reason: backupFailed, Name: b.Name, Cause: b.Message}
	case b.VerificationFailed:
		return Blocker{Reason: backupDiffers, Name: b.Name, Cause: b.VerificationMessage}
	case b.Incomplete:
		return Blocker{Reason: backupIncomplete, Name: b.Name, Cause: b.Message}
	case b.Encrypted && !b.HasIdentity:
		return Blocker{Reason: backupWithoutKey, Name: b.Name, Details: b.Recipients}
	case b.Name != "" && o.Cluster.Exists && !b.ReadsArchive && !opensData(o.Cluster.Version, b.Version):
		return Blocker{Reason: backupTooNew, Name: b.Name, Cause: b.Version, Other: o.Cluster.Version}
	case o.Latest && b.ArchiveMoved:
		return Blocker{Reason: archiveMoved, Name: b.Name}
	case losesEncryption(o):
		return Blocker{Reason: encryptionUnset, Name: b.Name, Other: o.Cluster.Name}
	case b.StoreProblem != "":
		return Blocker{Reason: storeUnusable, Cause: b.StoreProblem + b.MovedStoreAdvice}
	}
	return Blocker{}
}

// losesEncryption reports whether a restore that has not started would give encrypted data to a new or another cluster,
// which would back it up unencrypted because its spec omits the setting. A drill takes no backups.
func losesEncryption(o Observation) bool {
	isCopy := o.Cluster.AwaitsFirstData || o.Backup.OfOtherCluster
	return o.isPending() && o.Backup.Encrypted && o.Cluster.EncryptionUnset && !o.Drill && isCopy
}

// opensData reports whether one version of etcd starts with the data of another. Each minor version opens the data of
// all earlier ones since 3.5 (schemaChanges in server/storage/schema/schema.go), and 3.5 opens the data of 3.4.
func opensData(version, dataVersion string) bool {
	runs, errRuns := semver.NewVersion(version)
	from, errFrom := semver.NewVersion(dataVersion)
	if errRuns != nil || errFrom != nil || runs.Major() != from.Major() || runs.Minor() < from.Minor() {
		return false
	}
	return from.Minor() >= 5 || runs.Minor() == from.Minor()+1
}

// failedVerification returns why the restored backup is known to be wrong. Its verification may end long after the
// restore has started. An archive may have another base.
func failedVerification(o Observation) Blocker {
	if blocker := backupBlocker(o); blocker.Reason == backupDiffers && !o.Backup.ReadsArchive {
		return blocker
	}
	return Blocker{}
}
