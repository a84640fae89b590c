// Package keys restores selected keys into a running cluster, and undoes that. Package past reads them, package objects selects
// those of Kubernetes, and package writeback writes them. Its memory grows with the selected keys only.
package keys

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/objects"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/writeback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// Restore restores keys into a running cluster, or undoes that. Both can be repeated after a crash.
type Restore struct {
	task.KeyRestore
	// Etcd is a client of the target. Sources.Live is the same client, or nil if the past is that of another cluster.
	Etcd    *clientv3.Client
	Sources past.Sources
	// Leader, if set, receives the writes, which a follower would have to forward.
	Leader *clientv3.Client
	// Recipients are the age public keys for the undo record.
	Recipients []string
	Pace       writeback.Pace
	// Progress, if set, counts the writes.
	Progress *writeback.Progress
}

func (r Restore) writer() writeback.Writer {
	return writeback.Writer{Etcd: cmp.Or(r.Leader, r.Etcd), Pace: r.Pace, Progress: r.Progress}
}

func (r Restore) planner() objects.Planner {
	return objects.Planner{
		KeyRestore: r.KeyRestore, Writer: writeback.Writer{Etcd: r.Etcd, Pace: r.Pace}, Sources: objects.Reader{Sources: r.Sources}, OwnWrites: r.ownWrites,
	}
}

// Run writes the keys. A repeated run continues with the stored plan, so that each write stays conditional on the revision that was first compared.
func (r Restore) Run(ctx context.Context) (task.KeyOutcome, error) {
	if err := r.checkClusterID(ctx); err != nil {
		return task.KeyOutcome{}, err
	}
	record := r.record()
	plan, revisions, err := record.load(ctx)
	resumed := err == nil
	if errors.Is(err, objectstore.ErrNotFound) {
		if plan, err = r.Plan(ctx); err != nil || r.DryRun {
			return plan.Outcome(), err
		}
		err = record.savePlan(ctx, plan)
	}
	if err != nil {
		return task.KeyOutcome{}, err
	}
	if revisions == nil {
		if revisions, err = r.writer().WriteInStages(ctx, plan.Steps, resumed); err != nil {
			return task.KeyOutcome{}, err
		}
		if err := record.saveRevisions(ctx, revisions); err != nil {
			return task.KeyOutcome{}, err
		}
	}
	if err := r.writer().Verify(ctx, &plan, revisions); err != nil {
		return task.KeyOutcome{}, err
	}
	return plan.OutcomeAfter(revisions), nil
}

// Plan reads the past and compares it with the cluster. It writes nothing.
func (r Restore) Plan(ctx context.Context) (writeback.Plan, error) {
	compare := r.planKeys
	if r.Object != nil || r.Deleted != nil {
		compare = r.planner().Plan
	}
	plan, err := compare(ctx)
	if err != nil {
		return writeback.Plan{}, err
	}
	return plan, writeback.CheckQuota(ctx, r.Etcd, plan.Steps, r.Quota)
}

func (r Restore) planKeys(ctx context.Context) (writeback.Plan, error) {
	earlier, err := r.Sources.At(ctx, past.Scope{Selector: r.Selector}, r.From)
	if err != nil {
		return writeback.Plan{}, err
	}
	plan, err := writeback.Compare(ctx, r.Etcd, r.Selector, earlier, r.Policy)
	if err != nil || r.DryRun {
		return plan, err
	}
	_, dependents := writeback.StagesOf(plan.Steps).Dependents()
	return plan, timeutil.Sleep(ctx, r.Pace.Collecting(len(dependents)))
}

// Undo reverts the writes of the restore, also of one that was interrupted. A key that has changed since is a conflict.
func (r Restore) Undo(ctx context.Context) (task.KeyOutcome, error) {
	undo, created, err := r.planUndo(ctx, true)
	if err == nil {
		r.Progress.ExpectSteps(undo.Steps)
		err = r.writer().ReopenNamespaces(ctx, created.Steps)
	}
	if err == nil {
		err = created.Run(ctx, r.Etcd, r.Progress)
	}
	if err != nil {
		return task.KeyOutcome{}, err
	}
	revisions, err := r.writer().Write(ctx, undo.Steps, true)
	if err == nil {
		err = r.record().saveRollback(ctx, undo.Steps, revisions)
	}
	if err != nil {
		return task.KeyOutcome{}, err
	}
	created.AddTo(&undo)
	return undo.OutcomeAfter(revisions), nil
}

// PlanUndo returns what [Restore.Undo] would do. It writes nothing.
func (r Restore) PlanUndo(ctx context.Context) (writeback.Plan, error) {
	undo, created, err := r.planUndo(ctx, false)
	if err != nil {
		return writeback.Plan{}, err
	}
	err = writeback.ReadMetadata(ctx, r.Etcd, undo.Steps, func(i int, current []*mvccpb.KeyValue, _ int64) {
		step := &undo.Steps[i]
		deleted := len(current) == 0 && step.Compared != 0 && step.Kind != task.Remove
		if deleted || len(current) > 0 && current[0].ModRevision != step.Compared {
			step.Kind = task.Conflict
		}
	})
	if err != nil {
		return writeback.Plan{}, err
	}
	created.AddTo(&undo)
	return undo, nil
}

// planUndo returns the inverse of the writes, except for the Kubernetes objects that were created. With save, it completes the undo record of an
// interrupted restore.
func (r Restore) planUndo(ctx context.Context, save bool) (undo writeback.Plan, created objects.Rollback, err error) {
	plan, revisions, err := r.record().load(ctx)
	switch {
	case errors.Is(err, objectstore.ErrNotFound) && r.Written:
		return undo, created, fmt.Errorf("%w: the undo record is not in the store, which keeps it for %s: %w", writeback.ErrRefused, recordLifetime, err)
	case errors.Is(err, objectstore.ErrNotFound):
		return undo, created, nil // The plan is stored before the first write.
	case err != nil:
		return undo, created, err
	}
	for _, warning := range plan.Warnings {
		undo.Notes = append(undo.Notes, "Warning of the restore: "+warning)
	}
	if err = r.checkClusterID(ctx); err == nil && revisions == nil {
		if revisions, err = r.findWrites(ctx, plan.Steps); err == nil && save {
			err = r.record().saveRevisions(ctx, revisions)
		}
	}
	for i := 0; i < len(plan.Steps) && err == nil; i++ {
		if step := plan.Steps[i]; revisions[i] > 0 && !step.CreatesObject() && !step.Terminating {
			step, err = r.planner().InverseOf(ctx, step, revisions[i])
			undo.Steps = append(undo.Steps, step)
		}
	}
	if err == nil {
		err = writeback.CheckQuota(ctx, r.Etcd, undo.Steps, r.Quota)
	}
	if err == nil {
		created, err = r.planner().PlanRollback(ctx, plan.Steps, revisions)
	}
	return undo, created, err
}

// findWrites finds the steps that an interrupted restore has written.
func (r Restore) findWrites(ctx context.Context, steps []writeback.Step) ([]int64, error) {
	revisions := make([]int64, len(steps))
	var changed []int
	err := writeback.ReadMetadata(ctx, r.Etcd, steps, func(i int, current []*mvccpb.KeyValue, revision int64) {
		switch step := steps[i]; {
		case !step.Writes():
		case len(current) > 0 && (current[0].ModRevision != step.Compared || step.Terminating):
			changed = append(changed, i) // Only the value shows who has written it.
		default:
			revisions[i] = step.WrittenAt(current, revision)
		}
	})
	if err != nil {
		return nil, err
	}
	err = writeback.InParallel(ctx, changed, func(ctx context.Context, i int) error {
		current, err := past.Get(ctx, r.Etcd, string(steps[i].Key))
		if err == nil {
			revisions[i] = steps[i].WrittenAt(current.Kvs, current.Header.Revision)
		}
		return err
	})
	return revisions, err
}

func (r Restore) checkClusterID(ctx context.Context) error {
	id, _, err := past.Position(ctx, r.Etcd)
	if err == nil && id != r.ClusterID {
		return fmt.Errorf("%w: the cluster's data was replaced meanwhile; its ID changed from %s to %s", writeback.ErrRefused, r.ClusterID, id)
	}
	return err
}
