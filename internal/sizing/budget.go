// Package sizing budgets a member's volume: the file system, the WAL, the database, and the second copy of the database that
// a defragmentation, a snapshot from the leader or a restore needs. All sizes are in bytes.
package sizing

import "sort"

const (
	// MinVolume is the smallest data volume that can also hold the WAL.
	MinVolume = 512 << 20
	// MaxQuota is etcd's suggested maximum (https://etcd.io/docs/v3.6/dev-guide/limit/#storage-size-limit).
	MaxQuota = 8 << 30
	// NewWAL is the space for two WAL files: the one that etcd writes, and the one that it preallocates.
	NewWAL = 128 << 20
	// MaxSnapshotCount is the snapshot-count on large volumes.
	MaxSnapshotCount = 1000
	// DefaultWALFiles is etcd's default for max-wals.
	DefaultWALFiles = 5

	walFile = 64_000_000
	// entrySize is the average request size up to which the WAL stays within its budget. Larger requests, up to etcd's
	// limit of 1.5 MiB, use the space of the second copy.
	entrySize = 256 << 10
)

// Volumes describes the storage of one member.
type Volumes struct {
	// Data is the size of the data volume. WAL is the size of the separate WAL volume, or 0.
	Data, WAL int64
	// WALFiles is the member's max-wals. With 0, the budget chooses it.
	WALFiles int64
}

// Budget divides a data volume.
type Budget struct {
	Volumes
	// SnapshotCount and MaxWALs are the settings that bound the WAL. etcd keeps all entries since its last snapshot.
	SnapshotCount, MaxWALs int64
	// FileSystem and Log are what the file system and the WAL take.
	FileSystem, Log int64
	// Database is the largest database that leaves space for a second copy.
	Database int64
	// Full is the size of a database that fills the volume.
	Full int64
}

// For returns the budget of a member's volumes.
func For(v Volumes) Budget {
	// A tenth covers the journal, the inode tables and the 5% that ext4 reserves for root by default.
	b := Budget{Volumes: v, FileSystem: v.Data / 10}
	withLog := v.Data
	if v.WAL > 0 {
		withLog = v.WAL
	}
	b.SnapshotCount = min(max(withLog/16/entrySize, 100), MaxSnapshotCount)
	retained := walFile + max(walFile, b.SnapshotCount*entrySize)
	b.MaxWALs = retained / walFile
	if v.WAL == 0 {
		b.Log = max(retained, min(v.WALFiles, 1<<20)*walFile) + NewWAL
	}
	b.Full = max(0, v.Data-b.FileSystem-b.Log)
	b.Database = max(0, v.Data-b.FileSystem-max(b.Log, NewWAL)) * 10 / 21
	return b
}

// Capacity is the space for the database. A volume that is too small still gets some, since not every driver enforces sizes.
func (b Budget) Capacity() int64 { return max(b.Database, b.Data/6) >> 20 << 20 }

// Quota is the default of quota-backend-bytes.
func (b Budget) Quota() int64 { return min(b.Capacity(), MaxQuota) }

// UnrecordedQuota is the quota of data on a volume that has no record of one. No build has given such a volume a larger default.
func UnrecordedQuota(volume int64) int64 { return min(volume/5*4, MaxQuota) }

// QuotaLimit is the largest default quota for a cluster that needs more than [Budget.Quota]. It leaves no space for a second copy.
func (b Budget) QuotaLimit() int64 {
	return max(b.Quota(), min(UnrecordedQuota(b.Data), b.Full>>20<<20))
}

// ceiling is the most that a database gets if it is too large for its volume. Not every driver enforces the size of a volume.
func (b Budget) ceiling() int64 { return max(b.Full, UnrecordedQuota(b.Data)) }

// TooSmall reports whether the WAL can fill the volume while the database is almost empty.
func (b Budget) TooSmall() bool { return b.WAL == 0 && b.Data < MinVolume || b.Full == 0 }

// Holds reports whether a database fits with space to grow.
func (b Budget) Holds(database int64) bool { return database <= b.Capacity()/4*3 }

// MaxFree is an upper bound of the free space beside a database: etcd has at least one WAL file.
func (b Budget) MaxFree(database int64) int64 {
	if b.WAL > 0 {
		return b.Data - database
	}
	return b.Data - database - walFile
}

// SizeFor returns the smallest data volume, in steps of [MinVolume], that holds a database.
func (b Budget) SizeFor(database int64) int64 {
	const steps = 64 << 40 / MinVolume
	return MinVolume * int64(1+sort.Search(steps, func(i int) bool {
		b.Data = int64(i+1) * MinVolume
		return For(b.Volumes).Database>>20<<20/4*3 > database
	}))
}

// ForRestore returns the free space that restoring a database needs: the data, a tenth for growth until the previous data
// is deleted, and a new WAL.
func ForRestore(database int64) int64 { return database + database/10 + NewWAL }

// DefragmentRate is the lowest expected rate at which etcd defragments a database, in bytes per second. The slowest measured rate, on a busy
// machine, was 38 MiB/s, and others report 270 (https://github.com/etcd-io/etcd/issues/20952). At this rate, etcd's default quota of 2 GiB takes the
// 80 s that kubeadm's liveness probe allows. A longer tolerance would only delay the restart of a member that hangs.
const DefragmentRate = 25 << 20
