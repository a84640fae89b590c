package agent

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"path"
	"path/filepath"
	"slices"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/survivor"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/keyscan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// target is the volume that a task is about.
func (a Agent) target(t task.Task) snapshot.Target {
	if t.Restore == nil {
		return snapshot.Target{}
	}
	target := snapshot.Target{
		Restore: t.Restore.ID, First: t.Restore.First, Data: a.path(task.Data, "data"), Member: t.Restore.Member, InitialCluster: map[string][]string{},
		// The cluster is another one than before, and than any that another restore makes.
		Token: t.Restore.ID, BumpRevision: t.Restore.BumpRevision, RaiseTo: t.Restore.RaiseTo, Auth: t.Restore.Auth, Etcdutl: a.program("etcdutl"),
	}
	for member, url := range t.Restore.InitialCluster {
		target.InitialCluster[member] = []string{url}
	}
	if t.Restore.WAL {
		target.WAL = a.path(task.WAL, "wal")
	}
	return target
}

var errNoRestore = errors.New("the task has no restore settings: the agent image and the operator have different versions")

// check reads all that fill will need through, and tells what the last change is that is archived, if that is wanted. Given a member, it first
// checks that the data can fit on its volume.
func (a Agent) check(ctx context.Context, s objectstore.Store, t task.Task) (task.Result, error) {
	checked := &task.Checked{}
	corrupt := ""
	err := a.withRestoreSource(ctx, s, t, func(from *restoreSource) error {
		if t.Restore.TimeOnly && from.since != nil {
			checked.Time = from.since.CurrentUntil()
			return nil
		}
		defer a.reportProgress(ctx, from.store.read.Load, from.size())()
		if err := a.checkRoom(t, from.base, 0); err != nil {
			return err
		}
		if err := from.checkBase(ctx, t.Restore.Auth.Refuse); err != nil || from.since == nil {
			return err
		}
		from.baseIsGood, checked.Time = true, from.since.CurrentUntil()
		corrupt = from.since.CorruptBase
		if t.Restore.Latest && from.since.Target.IsLast() {
			checked.Target = from.since.Last
		}
		added, err := archive.Check(ctx, from.store, *from.since, from.identities)
		return cmp.Or(err, a.checkRoom(t, from.base, added))
	})
	if err != nil {
		return task.Result{}, err
	}
	return task.Result{Checked: checked, Corrupt: corrupt}, nil
}

// checkBase reads the backup through, and refuses protected data if refuseAuth is set.
func (r *restoreSource) checkBase(ctx context.Context, refuseAuth bool) error {
	var auth snapshot.AuthDetector
	if err := snapshot.Read(ctx, r.store, r.base, r.identities, &auth); err != nil {
		return err
	}
	if refuseAuth && auth.Enabled() {
		return snapshot.ErrProtected
	}
	return nil
}

// checkRoom refuses a volume without room for a backup, and for what is added to that. Without a member there is no volume yet.
func (a Agent) checkRoom(t task.Task, base snapshot.Manifest, added int64) error {
	if t.Restore.Member == "" {
		return nil
	}
	target := a.target(t)
	target.Added = added
	if err := snapshot.CheckTarget(base, target, t.Restore.FreeSpace); err != nil {
		return &FinalError{Err: err} // A person has to make room, and then another restore.
	}
	return nil
}

// fill gives a volume the data of a backup, up to a revision or a moment if that is asked for, and puts it in place.
func (a Agent) fill(ctx context.Context, s objectstore.Store, t task.Task) (task.Result, error) {
	target := a.target(t)
	earlier, frozen, baseName, authDisabled, dataTime := int64(0), false, "", false, time.Time{}
	target.AuthDisabled = func() { authDisabled = true }
	err := a.withRestoreSource(ctx, s, t, func(from *restoreSource) (err error) {
		defer a.reportProgress(ctx, from.store.read.Load, from.size())()
		if dataTime = from.time(); from.since != nil {
			baseName, dataTime = from.base.Name, from.since.Clamp(cmp.Or(t.Restore.DataTime, dataTime))
		}
		target.Prepare = func(ctx context.Context, database string) error {
			currentUntil, err := from.replay(ctx, database, dataTime)
			if age := from.age(t.Restore, currentUntil); err == nil && age > 0 {
				return target.ExpireLeases(database, age)
			}
			return err
		}
		if earlier, frozen, err = target.EarlierRevision(task.FreezeMark(t.Restore.ID)); err != nil {
			log.Print("etcd-agent: a rollback of this member cannot bump its revision: ", err)
			earlier, frozen = 0, false
		}
		// Filled and swapped before, and not reported: then there is nothing left of it to fill.
		return snapshot.Fill(ctx, from.store, from.base, from.identities, target)
	})
	if err != nil {
		return task.Result{}, err
	}
	if err := snapshot.Swap(ctx, target); err != nil {
		return task.Result{}, err
	}
	if err := survivor.RaiseIndex(target.Data, target.WAL, target.Auth.RaftIndex); err != nil {
		return task.Result{}, err
	}
	content, err := snapshot.DigestFile(filepath.Clean(target.Data))
	if err != nil {
		return task.Result{}, err
	}
	if t.Restore.RaiseTo > 0 && content.Revision <= earlier {
		return task.Result{}, &FinalError{Err: fmt.Errorf(
			"the volume had revision %d, but the restored data has only %d, so clients would keep stale data: the operator's clock is behind; correct it and create another EtcdRestore",
			earlier, content.Revision)}
	}
	filled := &task.Filled{ClusterID: target.EtcdID(), Content: content, Base: baseName, Time: dataTime, AuthDisabled: authDisabled}
	if database, err := os.Stat(filepath.Join(target.Data, "member", "snap", "db")); err == nil {
		filled.Size = database.Size()
	}
	filled.NoPreviousData = !target.KeptPreviousData()
	if frozen {
		filled.Earlier = earlier
	}
	filled.ExpiredLeases, err = target.ExpiredLeases()
	return task.Result{Filled: filled}, err
}

// replay adds the archived changes, if any, to the database of the base. It returns until when the result was current: the
// given time, or the time of the next change if that is earlier.
func (r *restoreSource) replay(ctx context.Context, database string, until time.Time) (time.Time, error) {
	if r.since == nil {
		return until, nil
	}
	// With all history since the base, the database could exceed its quota.
	r.baseIsGood, r.since.WithoutHistory = true, true
	replayed, err := archive.Replay(ctx, r.store, *r.since, r.identities, database)
	if !replayed.Next.IsZero() && replayed.Next.Before(until) {
		until = replayed.Next
	}
	return until, err
}

// rollBack gives a volume back what it had, at a later revision if clients have seen later ones since.
func (a Agent) rollBack(ctx context.Context, t task.Task) (task.Result, error) {
	target := a.target(t)
	if err := snapshot.RollBack(ctx, target); err != nil {
		return task.Result{}, err
	}
	if !target.HasPreviousData() {
		return task.Result{Filled: &task.Filled{NoPreviousData: true}}, nil
	}
	expired, err := snapshot.Advance(target, t.Restore.Age(t.Restore.DataTime))
	err = cmp.Or(err, survivor.RaiseIndex(target.Data, target.WAL, target.Auth.RaftIndex))
	if errors.Is(err, snapshot.ErrUnknownVersion) && target.RaiseTo == 0 {
		log.Print("etcd-agent: rolled back without changing the previous data: ", err) // An error would keep the cluster stopped.
		err = nil
	}
	return task.Result{Filled: &task.Filled{ExpiredLeases: expired}}, err
}

// restoreSource is what a restore reads: a backup, and what was archived since if that is added to it.
type restoreSource struct {
	store      *metered
	base       snapshot.Manifest
	since      *archive.Recovery
	identities string
	// baseIsGood is whether the base was read through, and is what it ought to be.
	baseIsGood bool
}

// time is when the data was backed up or archived.
func (r *restoreSource) time() time.Time {
	if r.since == nil {
		return r.base.Begun
	}
	return r.since.Time()
}

// minFileAge is the age that is assumed for an imported file, which does not record when it was saved.
// It exceeds the TTL of any usual lock, and keeps the data that has a long lease.
const minFileAge = 24 * time.Hour

// age returns the age of data that was current until a point in time, or 0 if all leases are to be kept.
func (r *restoreSource) age(restore *task.Restore, currentUntil time.Time) time.Duration {
	age := restore.Age(currentUntil)
	if r.base.FromFile && !restore.ExpireLeasesAt.IsZero() {
		return max(age, minFileAge)
	}
	return age
}

// size is how many bytes the base and the archived changes have in the store.
func (r *restoreSource) size() int64 {
	if r.since == nil {
		return r.base.Stored.Size
	}
	return r.base.Stored.Size + r.since.Bytes
}

// withRestoreSource finds what a task is to restore, and has it used. If the base of an archive proves to be damaged, an earlier one is used: so each
// is read only once, which may take an hour.
func (a Agent) withRestoreSource(ctx context.Context, s objectstore.Store, t task.Task, use func(*restoreSource) error) error {
	if t.Restore == nil {
		return &FinalError{Err: errNoRestore}
	}
	identities, err := a.identities(t)
	if err != nil {
		return err
	}
	damaged := map[string]error{}
	for {
		from := &restoreSource{store: &metered{Store: s}, identities: identities}
		located := a.serveProgress(ctx, func() task.Progress { return task.Progress{Locating: true} })
		from.base, from.since, err = base(ctx, s, t, damaged)
		located()
		if err != nil {
			return classifyError(err)
		}
		err = use(from)
		var differs *snapshot.DiffersError
		switch {
		case from.since == nil || from.baseIsGood:
			return classifyError(from.markCorrupt(err))
		case errors.As(err, &differs):
			damaged[from.base.Name] = differs
		case errors.Is(err, snapshot.ErrFilled): // By an earlier try, which found this base damaged.
			damaged[from.base.Name] = &snapshot.DiffersError{Err: err}
		default:
			return classifyError(err)
		}
	}
}

// base is the backup to begin with. With a revision or a moment to recover to, it is the last one before that is not known to be damaged, and the
// recovery says what was archived since.
func base(ctx context.Context, s objectstore.Store, t task.Task, damaged map[string]error) (snapshot.Manifest, *archive.Recovery, error) {
	plan := func(target archive.Target) (archive.Recovery, error) {
		return archive.Plan(ctx, s, cluster(t), target, func(_ context.Context, _ objectstore.Store, m snapshot.Manifest) error {
			return cmp.Or(damaged[m.Name], m.CheckVersion(t.Restore.EtcdVersion))
		})
	}
	var recovery archive.Recovery
	var err error
	switch target := (archive.Target{Revision: t.Restore.Revision, Time: t.Restore.Moment}); {
	case t.Restore.Latest && t.Kind == task.Fill:
		err = archive.ErrNoHistory // So the check has found.
	case t.Restore.Latest:
		recovery, err = latest(ctx, s, t, plan)
	case target.IsLast():
		m, err := load(ctx, s, t)
		return m, nil, cmp.Or(snapshot.MarkCorrupt(t.Name, err), m.CheckVersion(t.Restore.EtcdVersion))
	default:
		recovery, err = plan(target)
	}
	if errors.Is(err, archive.ErrNoHistory) {
		m, since, err := base(ctx, s, asGiven(t), damaged)
		if err != nil {
			err = fmt.Errorf("nothing was archived after the cluster was restored from EtcdBackup %s, and that restore cannot be repeated: %w; if that backup is in a different store than the archive, "+
				"restore it with another EtcdRestore, without latest", t.Restore.Origin.Backup, err)
		}
		return m, since, err
	}
	if err != nil {
		return snapshot.Manifest{}, nil, err
	}
	for _, passed := range recovery.SkippedBases {
		log.Printf("etcd-agent: using an earlier base backup: %s", passed)
	}
	return recovery.Base, &recovery, nil
}

// planner finds out how to recover a cluster to a target.
type planner func(archive.Target) (archive.Recovery, error)

// latest is the last change that is archived of what the cluster has, and not of what an earlier restore has replaced. Without any since that restore, the error is
// [archive.ErrNoHistory]. It is refused if the backup that is named beside the archive has more.
func latest(ctx context.Context, s objectstore.Store, t task.Task, plan planner) (archive.Recovery, error) {
	origin := t.Restore.Origin
	recovery, err := lastOf(origin, plan)
	if err != nil && !errors.Is(err, archive.ErrNoHistory) {
		return archive.Recovery{}, err
	}
	named, lost := snapshot.Load(ctx, s, cluster(t), t.Name)
	if given := err != nil && origin.Path == path.Join(cluster(t).Folder(), t.Name); lost == nil && !given { // Else it is what is restored.
		lost = outdated(named, recovery, origin.ClusterIDs, time.Now())
	}
	// One that is gone is no longer needed.
	if lost != nil && !errors.Is(lost, snapshot.ErrNoBackup) {
		return archive.Recovery{}, lost
	}
	if err != nil {
		return archive.Recovery{}, err
	}
	return recovery, cmp.Or(checkNotSuperseded(ctx, s, t, recovery), checkRevision(recovery, plan))
}

// lastOf is the last that is archived of a cluster, by the IDs that etcd has had for it.
func lastOf(origin task.Origin, plan planner) (archive.Recovery, error) {
	for _, id := range origin.ClusterIDs {
		if recovery, err := plan(archive.Target{EtcdID: id}); !errors.Is(err, archive.ErrNoHistory) {
			return recovery, err
		}
	}
	if origin.Backup == "" {
		return plan(archive.Target{}) // Nobody knows better.
	}
	return archive.Recovery{}, archive.ErrNoHistory
}

// checkRevision makes certain that the last revision of a recovery leads to the same data, since all volumes are filled up to that. A cluster whose restore left
// revisions as they were, and was rolled back, may have had it twice.
func checkRevision(recovery archive.Recovery, plan planner) error {
	found, err := plan(archive.Target{Revision: recovery.Last})
	if err == nil && found.Base.Cluster.EtcdID != recovery.Base.Cluster.EtcdID {
		err = fmt.Errorf("%w: the cluster's last revision, %d, also exists in data that was replaced; choose a point in time instead", archive.ErrUnrecoverable, recovery.Last)
	}
	return err
}

// asGiven is the task of giving a cluster once more what it was given by an earlier restore.
func asGiven(t task.Task) task.Task {
	origin, restore := t.Restore.Origin, *t.Restore
	t.Cluster, t.Name = task.AtPath(origin.Path)
	restore.Latest, restore.Revision, restore.Moment = false, origin.Revision, origin.Moment
	t.Restore = &restore
	return t
}

// archivedWithin is after what time all that a backup has is archived as well, by an archiver that works.
const archivedWithin = 5 * time.Minute

// outdated refuses an archive that ends before the backup which is named beside it was made: the latest that there is would be lost. IDs are those that etcd has
// had for the cluster, the present one first. A recovery without a base says that nothing is archived of them.
func outdated(named snapshot.Manifest, archived archive.Recovery, ids []string, now time.Time) error {
	age := func(id string) int {
		if n := slices.Index(ids, id); n >= 0 {
			return n
		}
		return len(ids)
	}
	newer, has := named.Begun.After(archived.Base.Begun), fmt.Sprintf("ends at revision %d of %s", archived.Last, archived.Base.Cluster.EtcdID)
	switch of, base := named.Cluster.EtcdID, archived.Base.Cluster.EtcdID; {
	case archived.Base.Name == "":
		newer, has = slices.Contains(ids, of), "has no data of that cluster"
	case of == base:
		newer = named.State.Revision > archived.Last
	case age(of) != age(base):
		newer = age(of) < age(base)
	}
	if !newer {
		return nil
	}
	err := fmt.Errorf("the backup %q has revision %d of the etcd cluster %s, and the archive %s", named.Name, named.State.Revision, named.Cluster.EtcdID, has)
	if now.Sub(named.Ended) < archivedWithin {
		return err // It may be archived soon: there is another try.
	}
	return fmt.Errorf("%w: %w; remove latest to restore the backup", archive.ErrUnrecoverable, err)
}

// compare compares what a restored cluster serves with what its volumes were filled with.
func (a Agent) compare(ctx context.Context, t task.Task) (task.Result, error) {
	if t.Restore == nil || t.Restore.Expected == nil {
		return task.Result{}, &FinalError{Err: errors.New("the task has no expected content: the agent image and the operator have different versions")}
	}
	member, client, err := a.members(t).choose(ctx)
	if err != nil {
		return task.Result{}, err
	}
	defer func() { _ = client.Close() }()
	want := *t.Restore.Expected
	has, err := keyscan.DigestCluster(ctx, client, want.Revision)
	if errors.Is(err, rpctypes.ErrCompacted) {
		return task.Result{}, &FinalError{Err: err, Compacted: true}
	}
	if err != nil {
		return task.Result{}, err
	}
	if has != want {
		return task.Result{}, &FinalError{Differs: true, Err: fmt.Errorf(
			"the restored cluster has %d keys with digest %s at revision %d according to member %s, but its volumes were restored with %d keys and digest %s",
			has.Keys, has.Digest, want.Revision, member.Name, want.Keys, want.Digest)}
	}
	return task.Result{}, nil
}
