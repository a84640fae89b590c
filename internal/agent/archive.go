package agent

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"log"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/stream"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

const (
	// pruneEvery is how often it is looked for what is not to be kept any longer, and retainedEvery how often if the store was told to keep some of that.
	pruneEvery, retainedEvery = time.Hour, 24 * time.Hour
	// pruneRetry is when a failed pruning is repeated.
	pruneRetry = 10 * time.Minute
	// lookEvery is how often an agent looks whether its Secrets have changed, and logs the problem of its archiver or mirror.
	lookEvery = time.Second
)

// archiver is an archiver with what is done around it.
type archiver struct {
	agent   Agent
	task    task.Task
	store   objectstore.Store
	follow  *archive.Archiver
	metrics *archiverMetrics
	gaps    *gapFinder
	// client is nil until the archiver has connected.
	client *atomic.Pointer[clientv3.Client]
	// usersChanged is when a change of users last requested a base, in Unix seconds.
	usersChanged *atomic.Int64
}

// archive stores all changes of a cluster until the context ends, or what was mounted for it has changed: then the pod's container
// is started again, and reads that anew.
func (a Agent) archive(ctx context.Context, s objectstore.Store, t task.Task) error {
	if t.Archive == nil {
		return &FinalError{Err: errors.New("the task has no archive settings: the agent image and the operator have different versions")}
	}
	defer debug.SetGCPercent(debug.SetGCPercent(gcPercent)) // It makes backups as well.
	mounted, err := a.mounted()
	if err != nil {
		return err
	}
	var client atomic.Pointer[clientv3.Client]
	defer func() {
		if connected := client.Load(); connected != nil {
			_ = connected.Close()
		}
	}()
	connect := func() (*clientv3.Client, error) {
		connected, err := a.members(t).connectAll(ctx)
		client.Store(connected)
		return connected, err
	}
	r := archiver{agent: a, task: t, store: s, client: &client, gaps: &gapFinder{keepFor: t.Archive.KeepFor}}
	r.usersChanged = &atomic.Int64{}
	r.follow, err = archive.New(connect, s, archive.Options{
		Cluster: cluster(t), Recipients: t.Recipients, Operator: t.OperatorVersion, Base: r.base, Reach: r.reach,
		FlushEvery: t.Archive.FlushInterval, FlushBytes: t.Archive.SegmentSize, BaseAge: t.Archive.BaseEvery,
		CorruptBase: t.Archive.CorruptBase, Unrestorable: t.Archive.Unrestorable,
		Snapshots: stream.Snapshots{Connect: r.connectMember, Space: a.scratchSpace(), Memory: t.Memory},
	})
	if err != nil {
		return &FinalError{Err: err}
	}
	r.metrics = newArchiverMetrics(t, r.follow.Status)
	r.metrics.answers = map[string]http.HandlerFunc{task.ArchivedPath: r.gaps.answer(r.status, r.metrics.pruneError)}
	stop, err := r.metrics.serve(ctx, a.Listen, r.metrics.ready)
	if err != nil {
		return err
	}
	defer stop()
	return r.run(ctx, mounted)
}

// status returns the archiver's status, with the remedy for its error.
func (r archiver) status() archive.Status {
	status := r.follow.Status()
	status.Err = withRestartAdvice(status.Err, r.task.Cluster.Namespace, r.task.Store.Credentials)
	return status
}

// run follows the cluster, looks after the store and around, and returns when all of that has ended.
func (r archiver) run(ctx context.Context, mounted []byte) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var working sync.WaitGroup
	defer working.Wait()
	working.Go(func() { r.follow.Follow(ctx) })
	working.Go(func() { r.probeStore(ctx) })
	working.Go(func() { r.followUsers(ctx) })
	working.Go(func() { r.followVersion(ctx) })
	working.Go(func() { r.saveSpec(ctx) })
	working.Go(func() {
		r.tendStore(ctx)
		cancel()
	})
	r.agent.untilFilesChange(ctx, mounted, r.metrics.update)
	cancel()
	return nil
}

// saveSpec stores the spec of the cluster, and retries until that succeeds. The operator starts a new archiver when the spec changes.
func (r archiver) saveSpec(ctx context.Context) {
	const retryAfter = 5 * time.Second
	for len(r.task.Spec) > 0 {
		err := archive.SaveSpec(ctx, r.store, cluster(r.task), r.task.Spec, time.Now())
		if err == nil || ctx.Err() != nil {
			return
		}
		log.Print("etcd-agent: ", err)
		_ = timeutil.Sleep(ctx, retryAfter)
	}
}

// untilFilesChange looks around until the context ends, or what was mounted has changed.
func (a Agent) untilFilesChange(ctx context.Context, mounted []byte, around func()) {
	for timeutil.Sleep(ctx, lookEvery) == nil {
		around()
		// Files are exchanged one after the other: what cannot be read now can be read soon.
		if now, err := a.mounted(); err == nil && !bytes.Equal(now, mounted) {
			log.Print("etcd-agent: a mounted Secret changed, restarting")
			return
		}
	}
}

// mounted tells the files apart that are read once, at the start.
func (a Agent) mounted() ([]byte, error) {
	digest := sha256.New()
	for _, folder := range []string{task.ClientTLS, task.Login, task.SourceTLS, task.SourceLogin, task.StoreCA, task.SecondaryRoot + task.StoreCA} {
		files, err := filepath.Glob(filepath.Join(a.path(folder), "[^.]*"))
		if err != nil {
			return nil, err
		}
		for _, file := range files {
			content, err := os.ReadFile(filepath.Clean(file))
			if err != nil {
				return nil, fmt.Errorf("reading a mounted Secret: %w", err)
			}
			_, _ = fmt.Fprintf(digest, "%s %d\n", file, len(content))
			_, _ = digest.Write(content)
		}
	}
	return digest.Sum(nil), nil
}

// reach says why no member can be reached.
func (r archiver) reach(ctx context.Context) error {
	client, err := r.connectMember(ctx)
	if err == nil {
		err = client.Close()
	}
	return err
}

// connectMember returns a client of the member that is best suited for a snapshot.
func (r archiver) connectMember(ctx context.Context) (*clientv3.Client, error) {
	_, client, err := r.agent.members(r.task).choose(ctx)
	return client, err
}

// scratchSpace returns the archiver's emptyDir volume.
func (a Agent) scratchSpace() snapshot.Space {
	limit, _ := strconv.ParseInt(os.Getenv(task.ScratchLimitVariable), 10, 64)
	return snapshot.Space{Directory: a.path(task.Scratch), Limit: limit}
}

// base makes a backup that recoveries can begin with.
func (r archiver) base(ctx context.Context) (snapshot.Manifest, error) {
	member, client, err := r.agent.members(r.task).choose(ctx)
	if err != nil {
		return snapshot.Manifest{}, err
	}
	defer func() { _ = client.Close() }()
	return snapshot.Take(ctx, r.store, snapshot.Request{
		Name: fmt.Sprintf("base-%019d", time.Now().UnixNano()), Cluster: cluster(r.task), Member: member.Name, Endpoint: member.URL, Client: client,
		Recipients: r.task.Recipients, Operator: r.task.OperatorVersion, Spec: r.task.Spec, AuthRevision: authRevision(ctx, client),
		ForUsers: withinUsersInterval(time.Unix(r.usersChanged.Load(), 0)),
	})
}

// tendStore removes what is not to be kept any longer, and looks for gaps in what is there, until the context ends, or the archiver has to begin anew. One
// comes after the other: who looks while something is removed finds gaps that are none.
func (r archiver) tendStore(ctx context.Context) {
	var prune time.Time
	follows := false
	for ctx.Err() == nil {
		cached := r
		cached.store = newListCache(r.store, r.task.Cluster)
		if now := time.Now(); !now.Before(prune) {
			prune = now.Add(cached.pruneAndTell(ctx, now))
		}
		wait := time.Until(prune)
		// Before it follows the cluster, the archiver may be about to begin another history for such a gap.
		if follows {
			again, open := cached.lookForGap(ctx)
			if open {
				log.Print("etcd-agent: the store lost archived changes, restarting with a new base backup")
				return
			}
			wait = min(wait, again)
			r.renewBase(ctx)
		}
		select {
		case <-time.After(wait):
		case <-r.metrics.begun:
			follows = true
			if r.metrics.pruneError() != "" {
				prune = time.Time{} // The store may have been unavailable until now.
			}
		case <-ctx.Done():
		}
	}
}

// renewBase requests a new base backup if the current one is unusable. A missing base is left to probeStore, which also reports the loss.
func (r archiver) renewBase(ctx context.Context) {
	_, err := snapshot.Load(ctx, r.store, cluster(r.task), r.follow.Status().Base)
	var differs *snapshot.DiffersError
	if errors.Is(err, snapshot.ErrUnusable) || errors.As(err, &differs) {
		log.Print("etcd-agent: taking a new base backup: ", err)
		r.follow.RenewBase()
	}
}

// pruneAndTell removes what is not to be kept any longer, and is when to do so again.
func (r archiver) pruneAndTell(ctx context.Context, now time.Time) (again time.Duration) {
	retained, err := r.prune(ctx, now)
	if err != nil {
		if ctx.Err() == nil {
			r.metrics.lastPrune.Store(new(errtext.Line(err)))
			r.metrics.countError(
				fmt.Errorf("pruning objects that are older than %s or incomplete: %w", r.task.Archive.KeepFor, err))
		}
		return pruneRetry
	}
	r.metrics.lastPrune.Store(nil)
	if retained == 0 {
		return pruneEvery
	}
	log.Printf("etcd-agent: %d objects older than %s are protected by the store's retention; retrying in a day", retained, r.task.Archive.KeepFor)
	return retainedEvery
}

// prune removes what only older moments need: first segments and marks of bases, and then the archiver's own backups that are marked
// no more, or were not within a day. At last it removes what agents that were killed have left, archivers among them. It returns how much the store was told
// to keep.
func (r archiver) prune(ctx context.Context, now time.Time) (retained int, err error) {
	c := cluster(r.task)
	last, err := snapshot.LastStored(ctx, r.store, c, now)
	if err != nil {
		return 0, err
	}
	keepFrom, abandoned := last.Add(-r.task.Archive.KeepFor), last.Add(-snapshot.AbandonedAfter)
	pruned, err := archive.Prune(ctx, r.store, c, keepFrom)
	if err != nil {
		return 0, err
	}
	retained = pruned.Retained
	own, err := snapshot.List(ctx, r.store, path.Join(c.Folder(), "base-"))
	if err != nil {
		return retained, err
	}
	// After the backups: one that is marked in between is one that is listed.
	bases, err := archive.Bases(ctx, r.store, c)
	if err != nil {
		return retained, err
	}
	for _, b := range own {
		name, before := path.Base(b.Path), keepFrom
		if !slices.Contains(pruned.Bases, name) && abandoned.Before(keepFrom) {
			before = abandoned // It may be about to be marked: until then it is read back, which may take hours.
		}
		if !task.IsBase(name) || slices.Contains(bases, name) || b.Err != nil || !b.Manifest.Ended.Before(before) {
			continue
		}
		switch err := snapshot.Delete(ctx, r.store, c, name); {
		case errors.Is(err, objectstore.ErrRetained):
			retained++
		case err != nil:
			return retained, err
		}
	}
	return retained, tidy(ctx, r.store, c, now)
}

// tidy removes what agents that were killed have left of backups of a cluster.
func tidy(ctx context.Context, s objectstore.Store, c snapshot.Cluster, now time.Time) error {
	removed, err := snapshot.RemoveUnfinished(ctx, s, c, now)
	if removed > 0 {
		log.Printf("etcd-agent: removed %d incomplete uploads older than a day", removed)
	}
	return errors.Join(err, keys.RemoveExpiredRecords(ctx, s, c, now))
}
