package keys

import (
	"context"
	"errors"
	"fmt"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Restore restores keys into a running cluster, or undoes that. Both can be repeated after a crash.
type Restore struct {
	task.KeyRestore
	// Etcd is a client of the target. Sources.Live is the same client, or nil if the past is that of another cluster.
	Etcd    *clientv3.Client
	Sources Sources
	// Recipients are the age public keys for the undo record.
	Recipients []string
	Pace       Pace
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
		if revisions, err = r.writeInStages(ctx, plan.Steps, resumed); err != nil {
			return task.KeyOutcome{}, err
		}
		if err := record.saveRevisions(ctx, revisions); err != nil {
			return task.KeyOutcome{}, err
		}
	}
	if err := r.verify(ctx, &plan, revisions); err != nil {
		return task.KeyOutcome{}, err
	}
	return plan.outcomeAfter(revisions), nil
}

// Plan reads the past and compares it with the cluster. It writes nothing.
func (r Restore) Plan(ctx context.Context) (Plan, error) {
	compare := r.planKeys
	if r.Object != nil || r.Deleted != nil {
		compare = r.planObjects
	}
	plan, err := compare(ctx)
	if err != nil {
		return Plan{}, err
	}
	return plan, checkQuota(ctx, r.Etcd, plan.Steps, r.Quota)
}

func (r Restore) planKeys(ctx context.Context) (Plan, error) {
	past, err := r.Sources.At(ctx, Scope{Selector: r.Selector}, r.From)
	if err != nil {
		return Plan{}, err
	}
	plan, err := Compare(ctx, r.Etcd, r.Selector, past, r.Policy)
	if err != nil || r.DryRun {
		return plan, err
	}
	_, dependents := stagesOf(plan.Steps).dependents()
	return plan, pause(ctx, r.Pace.collecting(len(dependents)))
}

// Undo reverts the writes of the restore, also of one that was interrupted. A key that has changed since is a conflict.
func (r Restore) Undo(ctx context.Context) (task.KeyOutcome, error) {
	undo, objects, err := r.planUndo(ctx, true)
	if err == nil {
		err = r.reopenNamespaces(ctx, objects.steps)
	}
	if err == nil {
		err = objects.run(ctx, r.Etcd)
	}
	if err != nil {
		return task.KeyOutcome{}, err
	}
	revisions, err := write(ctx, r.Etcd, undo.Steps, true)
	if err != nil {
		return task.KeyOutcome{}, err
	}
	objects.addTo(&undo)
	return undo.outcomeAfter(revisions), nil
}

// PlanUndo returns what [Restore.Undo] would do. It writes nothing.
func (r Restore) PlanUndo(ctx context.Context) (Plan, error) {
	undo, objects, err := r.planUndo(ctx, false)
	if err != nil {
		return Plan{}, err
	}
	for i, step := range undo.Steps {
		current, err := get(ctx, r.Etcd, string(step.Key), clientv3.WithKeysOnly())
		if err != nil {
			return Plan{}, err
		}
		if len(current.Kvs) == 0 && step.Compared != 0 && step.Kind != task.Remove || len(current.Kvs) > 0 && current.Kvs[0].ModRevision != step.Compared {
			undo.Steps[i].Kind = task.Conflict
		}
	}
	objects.addTo(&undo)
	return undo, nil
}

// planUndo returns the inverse of the writes, except for the Kubernetes objects that were created. With save, it completes the undo record of an
// interrupted restore.
func (r Restore) planUndo(ctx context.Context, save bool) (undo Plan, objects objectRollback, err error) {
	plan, revisions, err := r.record().load(ctx)
	switch {
	case errors.Is(err, objectstore.ErrNotFound) && r.Written:
		return undo, objects, fmt.Errorf("%w: the undo record is not in the store, which keeps it for %s: %w", ErrRefused, recordLifetime, err)
	case errors.Is(err, objectstore.ErrNotFound):
		return undo, objects, nil // The plan is stored before the first write.
	case err != nil:
		return undo, objects, err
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
		if step := plan.Steps[i]; revisions[i] > 0 && !step.createsObject() && !step.Terminating {
			step, err = r.inverseOf(ctx, step, revisions[i])
			undo.Steps = append(undo.Steps, step)
		}
	}
	if err == nil {
		err = checkQuota(ctx, r.Etcd, undo.Steps, r.Quota)
	}
	if err == nil {
		objects, err = r.planObjectRollback(ctx, plan.Steps, revisions)
	}
	return undo, objects, err
}

// inverseOf is like [Step.inverse], but a controller may have updated the status of an overwritten Kubernetes object.
func (r Restore) inverseOf(ctx context.Context, step Step, revision int64) (Step, error) {
	written := kubeobject.Parse(step.Value)
	if step.Object == "" || written == nil {
		return step.inverse(revision), nil
	}
	live, err := controlPlane("").readObject(ctx, r.Etcd, string(step.Key))
	if err != nil || !written.SameContent(live.Object) || isTerminating(live.Object) {
		return step.inverse(revision), err
	}
	return revertStep(live, stored{Value: Value{Bytes: step.Previous}, Object: kubeobject.Parse(step.Previous)})
}

// findWrites finds the steps that an interrupted restore has written.
func (r Restore) findWrites(ctx context.Context, steps []Step) ([]int64, error) {
	revisions := make([]int64, len(steps))
	for i, step := range steps {
		if step.writes() {
			current, err := get(ctx, r.Etcd, string(step.Key))
			if err != nil {
				return nil, err
			}
			revisions[i] = step.writtenAt(current.Kvs, current.Header.Revision)
		}
	}
	return revisions, nil
}

func (r Restore) checkClusterID(ctx context.Context) error {
	id, _, err := position(ctx, r.Etcd)
	if err == nil && id != r.ClusterID {
		return fmt.Errorf("%w: the cluster's data was replaced meanwhile; its ID changed from %s to %s", ErrRefused, r.ClusterID, id)
	}
	return err
}
