package task

import (
	"hash/fnv"
	"time"
)

// Restore is what the tasks of a restore are about.
type Restore struct {
	// ID tells the restore from all others.
	ID string `json:"id"`
	// First is whether it brings a cluster its first data.
	First bool `json:"first,omitempty"`
	// Member is whose volume it is, and InitialCluster are all members with their peer URLs.
	Member         string            `json:"member,omitempty"`
	InitialCluster map[string]string `json:"initialCluster,omitempty"`
	// WAL is whether the log is on a volume of its own.
	WAL bool `json:"wal,omitempty"`
	// FreeSpace is an upper bound for the free bytes on the member's data volume, which Check cannot mount; 0 if it is unknown.
	FreeSpace int64 `json:"freeSpace,omitempty"`
	// Auth is what happens to authentication in the data.
	Auth Auth `json:"auth,omitzero"`
	// ExpireLeasesAt, if set, is when the age of the data is measured, see [Filled.ExpiredLeases].
	ExpireLeasesAt time.Time `json:"expireLeasesAt,omitzero"`
	// DataTime is until when the data was current, if the operator knows that. Agents that read an archive at different
	// times could disagree.
	DataTime time.Time `json:"dataTime,omitzero"`
	// TimeOnly makes Check report the time of the data without reading the data.
	TimeOnly bool `json:"timeOnly,omitempty"`
	// BumpRevision is by how much the revision is raised at least, and RaiseTo the lowest that it may have then.
	BumpRevision uint64 `json:"bumpRevision,omitempty"`
	RaiseTo      int64  `json:"raiseTo,omitempty"`
	// Revision, Moment or Latest is what to recover to, by what was archived; with none of them it is the backup itself. With Latest, Check finds out what
	// revision that is. If it has found none, nothing is archived since the cluster was given its data, and Fill gives it the same once more.
	Revision int64     `json:"revision,omitempty"`
	Moment   time.Time `json:"moment,omitzero"`
	Latest   bool      `json:"latest,omitempty"`
	// Origin is, with Latest, where the data comes from that the cluster has; empty if nobody knows.
	Origin Origin `json:"origin,omitzero"`
	// Into is, with Latest, the restored cluster if the source may no longer exist. Check then refuses data that the store shows to be superseded.
	// A download sets only the namespace.
	Into Cluster `json:"into,omitzero"`
	// EtcdVersion is that of the members that are to start with the data.
	EtcdVersion string `json:"etcdVersion,omitempty"`
	// AcceptDamage is whether a member is revived although its log is damaged before its end.
	AcceptDamage bool `json:"acceptDamage,omitempty"`
	// Expected is what the cluster is to have.
	Expected *Content `json:"expected,omitempty"`
}

// Age returns the age of data from a point in time, or 0 if all leases are to be kept.
func (r Restore) Age(since time.Time) time.Duration {
	if r.ExpireLeasesAt.IsZero() {
		return 0
	}
	return r.ExpireLeasesAt.Sub(since)
}

// Auth is what a restore or a rollback does to authentication in the data. The zero value changes nothing.
type Auth struct {
	// Disable turns authentication off. Refuse fails the task instead if the data requires it.
	Disable bool `json:"disable,omitempty"`
	Refuse  bool `json:"refuse,omitempty"`
	// Revision is the value that the revision of users and roles is raised to, which invalidates all earlier JWTs.
	Revision uint64 `json:"revision,omitempty"`
	// KeptRevision is not raised, because no JWT was revoked since. Some clients never replace an outdated one.
	KeptRevision uint64 `json:"keptRevision,omitempty"`
	// RaftIndex is the value that the raft index is raised above, so that requests with an earlier simple token do not hang.
	RaftIndex uint64 `json:"raftIndex,omitempty"`
	// Declared, if set, keeps users and roles that were removed from the spec since the backup from being restored.
	Declared *Declared `json:"declared,omitempty"`
}

// Declared lists the users and roles in the cluster's current spec.
type Declared struct {
	Cluster string   `json:"cluster"`
	Users   []string `json:"users,omitempty"`
	Roles   []string `json:"roles,omitempty"`
	// WithoutPassword are the users that log in with a certificate. They lose any password that the restored data has.
	WithoutPassword []string `json:"withoutPassword,omitempty"`
}

// Origin is where the data of a cluster comes from. By it the latest of that is told from what a restore has replaced.
type Origin struct {
	// ClusterIDs are etcd's IDs of the cluster since it was given the data: the present one first, then those that it had before it went on with a survivor.
	ClusterIDs []string `json:"clusterIDs"`
	// Until has the last revision that the survivor had of each of those earlier IDs. Later revisions were replaced.
	Until map[string]int64 `json:"until,omitempty"`
	// Backup is the EtcdBackup that it was given, and Path where that is in the store; empty if nobody knows of any.
	Backup string `json:"backup,omitempty"`
	Path   string `json:"path,omitempty"`
	// Revision or Moment is to what it was recovered by the archive beside that; with neither it was the backup itself.
	Revision int64     `json:"revision,omitempty"`
	Moment   time.Time `json:"moment,omitzero"`
}

// Content identifies all keys of a cluster at a revision, with their values, versions, revisions and leases. Digest is
// the sum of their hashes, so it does not depend on their order.
type Content struct {
	Revision int64  `json:"revision"`
	Keys     int64  `json:"keys"`
	Digest   string `json:"digest"`
}

// FreezeMark is what a cluster is frozen by before its members stop for a restore: the ID of no member, for which an alarm is raised. Whose
// database has the alarm has all that was written before, and etcd writes nothing after it: so those members have the same keys.
func FreezeMark(restore string) uint64 {
	hash := fnv.New64a()
	_, _ = hash.Write([]byte(restore)) // It never fails.
	return hash.Sum64() | 1            // 0 would be every member.
}
