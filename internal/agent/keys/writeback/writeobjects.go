package writeback

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// Pace is how long a restore of Kubernetes objects waits for the controllers, which it cannot observe. The zero value does not wait.
type Pace struct {
	// Observe is the time in which the garbage collector sees a write, and Verify the time before the result is checked.
	Observe, Verify time.Duration
	// Request is the time that the garbage collector needs for each request.
	Request time.Duration
	// Settle is the time after which a deletion that has made no progress has ended or is stuck. The namespace controller starts after 5 s.
	Settle time.Duration
}

// ControllerPace suits a kube-controller-manager with its default rate limit.
var ControllerPace = Pace{Observe: time.Second, Verify: 3 * time.Second, Request: time.Second / 40, Settle: 7 * time.Second}

// Collecting is how long the garbage collector needs for a deletion. It remembers deleted owners, and would delete a restored dependent that is
// still in its queue.
func (p Pace) Collecting(requests int) time.Duration {
	return min(time.Duration(requests)*p.Request, 5*time.Minute)
}

// AwaitControllers waits until the controllers have processed a deletion whose last step was at a time, or now if that is zero.
func (p Pace) AwaitControllers(ctx context.Context, requests int, deleted time.Time) error {
	return timeutil.Sleep(ctx, time.Until(cmp.Or(deleted, time.Now()).Add(max(p.Collecting(requests), p.Settle))))
}

// Writer writes the steps of a plan to a cluster.
type Writer struct {
	Etcd *clientv3.Client
	Pace Pace
	// Progress may be nil.
	Progress *Progress
}

// maxBatch limits how many steps are copied for one write.
const maxBatch = 10_000

// stagedWriter writes the steps of a plan in their stages. After an error it does nothing more.
type stagedWriter struct {
	Stages
	etcd      *clientv3.Client
	pace      Pace
	progress  *Progress
	steps     []Step
	resumed   bool
	revisions []int64
	err       error
}

// WriteInStages is like [Writer.Write], and keeps Kubernetes controllers from deleting or replacing the restored objects. Each is written without its
// owner references, which are added once the garbage collector knows the object and its owners.
func (r Writer) WriteInStages(ctx context.Context, steps []Step, resumed bool) ([]int64, error) {
	w := &stagedWriter{Stages: StagesOf(steps), etcd: r.Etcd, pace: r.Pace, steps: steps, resumed: resumed, revisions: make([]int64, len(steps))}
	w.progress = r.Progress
	r.Progress.ExpectSteps(steps)
	ofNamespaces, ofOthers := w.Dependents()
	w.stopDeletions(ctx)
	for n, batch := range w.Passive {
		if w.write(ctx, batch); n == 0 {
			w.cancelDeletions(ctx, w.terminatingOf("PersistentVolume"))
		}
	}
	// Workload controllers do not retry a pod that a terminating namespace has rejected.
	if reopened := w.terminatingOf("Namespace"); len(reopened) > 0 {
		w.cancelDeletions(ctx, reopened)
		w.pause(ctx, r.Pace.Observe)
	}
	for n, batch := range w.Active {
		// An owner's controller adopts its dependents at once.
		if len(ofOthers) > 0 && !w.guarded(batch) && (n > 0 || len(slices.Concat(w.Passive...)) > 0) {
			w.pause(ctx, r.Pace.Observe)
		}
		w.write(ctx, batch)
	}
	for _, i := range w.Encrypted {
		w.write(ctx, []int{i})
	}
	for batch := range slices.Chunk(w.others, maxBatch) {
		w.write(ctx, batch)
	}
	if len(ofOthers) > 0 {
		w.pause(ctx, 2*r.Pace.Observe)
		w.attach(ctx, ofOthers)
	}
	w.write(ctx, w.Namespaces)
	if len(ofNamespaces) > 0 {
		w.pause(ctx, r.Pace.Observe)
		w.attach(ctx, ofNamespaces)
	}
	return w.revisions, w.err
}

func (w *stagedWriter) pause(ctx context.Context, duration time.Duration) {
	if w.err == nil {
		w.err = timeutil.Sleep(ctx, duration)
	}
}

func (w *stagedWriter) write(ctx context.Context, batch []int) {
	steps := make([]Step, len(batch))
	for n, i := range batch {
		if steps[n] = w.steps[i]; w.err == nil && len(kubeobject.OwnersOf(w.objects[i])) > 0 {
			steps[n].Value, w.err = w.steps[i].CreatedObject().WithOwners(nil)
		}
	}
	if w.err != nil {
		return
	}
	revisions, err := Writer{Etcd: w.etcd, Progress: w.progress}.Write(ctx, steps, w.resumed)
	for n, i := range batch {
		w.revisions[i] = revisions[n]
	}
	w.err = err
}

// attach restores the owner references. An object that no controller has changed meanwhile gets its exact former value.
func (w *stagedWriter) attach(ctx context.Context, batch []int) {
	w.each(ctx, batch, func(ctx context.Context, i int) (int64, error) {
		if w.revisions[i] <= 0 {
			return w.revisions[i], nil
		}
		revision, err := Modify(ctx, w.etcd, w.steps[i].Key, func(kv *mvccpb.KeyValue) (*clientv3.Op, error) {
			value, err := withOwnersOf(w.steps[i], kv)
			if value == nil {
				return nil, err
			}
			return new(clientv3.OpPut(string(kv.Key), string(value), clientv3.WithLease(clientv3.LeaseID(kv.Lease)))), err
		})
		return max(w.revisions[i], revision), err
	})
}

// each runs a write for each step of a batch, and records its revision.
func (w *stagedWriter) each(ctx context.Context, batch []int, write func(context.Context, int) (int64, error)) {
	if w.err == nil {
		w.err = InParallel(ctx, batch, func(ctx context.Context, i int) (err error) {
			w.revisions[i], err = write(ctx, i)
			return err
		})
	}
}

// withOwnersOf returns the current value with the step's owner references, or nil if it needs none.
func withOwnersOf(step Step, kv *mvccpb.KeyValue) ([]byte, error) {
	was, is := step.CreatedObject(), kubeobject.Parse(kv.Value)
	if is == nil || is.UID != was.UID {
		return nil, nil
	}
	owners, adopted := slices.Clone(is.OwnerReferences), metav1.GetControllerOfNoCopy(is) != nil
	for _, owner := range was.OwnerReferences {
		if !slices.Contains(kubeobject.OwnersOf(is), owner.UID) && (!adopted || owner.Controller == nil || !*owner.Controller) {
			owners = append(owners, owner)
		}
	}
	switch {
	case len(owners) == len(is.OwnerReferences):
		return nil, nil
	case kv.Version == 1:
		return step.Value, nil
	}
	return is.WithOwners(owners)
}

// Modify applies the operation that change returns for the current state of a key, and retries if a client is faster. It returns the revision of
// the write, or 0 if the key is missing or change returns no operation.
func Modify(ctx context.Context, etcd *clientv3.Client, key []byte, change func(*mvccpb.KeyValue) (*clientv3.Op, error)) (int64, error) {
	ctx, cancel := context.WithTimeout(ctx, past.RequestTimeout)
	defer cancel()
	for {
		current, err := past.Get(ctx, etcd, string(key))
		if err != nil || len(current.Kvs) == 0 {
			return 0, err
		}
		operation, err := change(current.Kvs[0])
		if err != nil || operation == nil {
			return 0, err
		}
		response, err := etcd.Txn(ctx).If(clientv3.Compare(clientv3.ModRevision(string(key)), "=", current.Kvs[0].ModRevision)).Then(*operation).Commit()
		if err != nil {
			return 0, fmt.Errorf("writing the key %q: %w", key, err)
		}
		if response.Succeeded {
			return response.Header.Revision, nil
		}
	}
}

// InParallel calls do for each index, with limited concurrency.
func InParallel(ctx context.Context, indexes []int, do func(context.Context, int) error) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(inFlight)
	for _, i := range indexes {
		group.Go(func() error { return do(ctx, i) })
	}
	return group.Wait()
}
