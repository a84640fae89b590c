package agent

import (
	"context"
	"encoding/json"
	"net/http"
	"sync"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// lookAgain is when a store is listed once more that seems to lack something. A list is not of one moment: of what is stored meanwhile it may have a part.
const lookAgain = 2 * time.Second

// lookLater is when a store is listed once more that could not be listed. A large archive has thousands of names.
const lookLater = time.Minute

// gapFinder finds out of which time an archive lacks changes, and tells whoever asks.
type gapFinder struct {
	mutex sync.Mutex
	// last is what the last look has found, and certain whether the one before has found the same.
	last            archive.Gap
	looked, certain bool
	// lost is what a probe last found missing, at lostAt. It is reported until the lost data would have expired, after keepFor.
	lost    string
	lostAt  time.Time
	keepFor time.Duration
}

// noteLoss records that a probe has found data missing.
func (g *gapFinder) noteLoss(at time.Time, cause error) {
	g.mutex.Lock()
	defer g.mutex.Unlock()
	g.lostAt, g.lost = at, cause.Error()
}

// note notes what a look has found, and is whether that is certain.
func (g *gapFinder) note(found archive.Gap) bool {
	g.mutex.Lock()
	defer g.mutex.Unlock()
	g.certain = g.looked && g.last.Equal(found)
	g.last, g.looked = found, true
	return g.certain
}

// answer reports how far the archive reaches, its last gap, and why the archiver had to start a new history, if it did.
func (g *gapFinder) answer(status func() archive.Status, pruneError func() string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		g.mutex.Lock()
		found, certain, lost, lostAt := g.last, g.certain, g.lost, g.lostAt
		g.mutex.Unlock()
		now, problem := status(), ""
		if now.Err != nil {
			problem = errtext.Line(now.Err)
		}
		if !certain || found.IsOpen() { // For an open one the archiver ends at once.
			w.WriteHeader(http.StatusServiceUnavailable)
			_ = json.NewEncoder(w).Encode(task.Archived{Problem: problem})
			return
		}
		said := task.Archived{EtcdID: now.EtcdID, Revision: now.Revision, Until: now.Current, GapFrom: found.From, GapUntil: found.Until, Problem: problem}
		said.Base = now.Base
		if now.Revision > 0 {
			said.Backlog = max(0, now.ClusterRevision-now.Revision)
		}
		if now.NoSnapshot != nil {
			said.NoSnapshot = errtext.Line(now.NoSnapshot)
		}
		if broken := now.Broken; broken != nil && !found.From.IsZero() {
			said.Why = broken.Error()
		}
		if now.Missing != nil {
			said.Missing = now.Missing.Error()
		}
		if time.Since(lostAt) < g.keepFor {
			said.LostAt, said.Lost = lostAt, lost
		}
		said.PruneError = pruneError()
		_ = json.NewEncoder(w).Encode(said)
	}
}

// lookForGap looks once more for what the archive lacks. It is when to do so again, and whether the archive is certain to lack changes after its last base: then
// no restore reaches the present until there is another one.
func (r archiver) lookForGap(ctx context.Context) (again time.Duration, open bool) {
	stretches, err := archive.Stretches(ctx, r.store, cluster(r.task))
	if err != nil {
		return lookLater, false // Whatever is in the way of that is in the way of archiving, which tells it.
	}
	found := archive.LastGap(stretches)
	if !r.gaps.note(found) {
		return lookAgain, false
	}
	return pruneEvery, found.IsOpen()
}
