package objects

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/writeback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Rollback deletes the Kubernetes objects that a restore has created, except for those that must stay.
type Rollback struct {
	Steps     []writeback.Step
	revisions []int64
	// kept has the reason for each step whose object stays.
	kept map[int]string
}

// PlanRollback decides which of the created objects are deleted again.
func (r Planner) PlanRollback(ctx context.Context, steps []writeback.Step, revisions []int64) (Rollback, error) {
	o := Rollback{Steps: steps, revisions: revisions, kept: map[int]string{}}
	changed := make([]bool, len(steps))
	err := writeback.InParallel(ctx, slices.Concat(o.order()...), func(ctx context.Context, i int) error {
		current, err := controlPlane("").readObject(ctx, r.Etcd, string(steps[i].Key))
		changed[i] = current.exists() && o.hasChanged(i, current)
		return err
	})
	if err != nil {
		return o, err
	}
	for i := range changed {
		if changed[i] {
			o.kept[i] = "of a change since the restore"
		}
	}
	planes, err := r.controlPlanesOf(ctx, steps)
	if err != nil {
		return o, err
	}
	for _, plane := range planes {
		uses := newUses(plane, o)
		now, err := plane.readPresent(ctx, r.Etcd, uses.inspect)
		if err != nil {
			return o, err
		}
		maps.Copy(o.kept, uses.mustStay(now))
	}
	return o, nil
}

// controlPlanesOf finds the control planes of restored objects. A key has up to four segments after its --etcd-prefix.
func (r Planner) controlPlanesOf(ctx context.Context, steps []writeback.Step) (planes []controlPlane, err error) {
	tried := map[string]bool{}
	for _, step := range steps {
		segments := strings.Split(string(step.Key), "/")
		for n := max(len(segments)-4, 1); n <= len(segments)-2 && step.CreatesObject(); n++ {
			if prefix := strings.Join(segments[:n], "/"); !tried[prefix] {
				tried[prefix] = true
				namespaces, err := past.Get(ctx, r.Etcd, prefix+"/"+kubeobject.Namespaces+"/", clientv3.WithPrefix(), clientv3.WithCountOnly())
				if err != nil {
					return nil, err
				}
				if namespaces.Count > 0 && !slices.ContainsFunc(planes, func(p controlPlane) bool { return strings.HasPrefix(prefix, string(p)+"/") }) {
					planes = append(planes, controlPlane(prefix))
				}
			}
		}
	}
	return planes, nil
}

// hasChanged reports whether a restored object was changed or replaced. Controllers update the status of most objects, so that does not count.
func (o Rollback) hasChanged(i int, current stored) bool {
	if was := o.Steps[i].CreatedObject(); was != nil {
		return current.Created > o.revisions[i] || !kubeobject.IsTerminating(current.Object) && !was.SameContent(current.Object)
	}
	return current.Revision != o.revisions[i]
}

// order returns the steps in batches, owners first, so that no controller replaces a dependent.
func (o Rollback) order() (batches [][]int) {
	s := writeback.StagesOf(o.Steps)
	for _, batch := range slices.Backward(slices.Concat(s.Passive, s.Active, [][]int{s.Encrypted, s.Namespaces})) {
		batches = append(batches, slices.DeleteFunc(batch, func(i int) bool { return o.revisions[i] <= 0 }))
	}
	return batches
}

// Run deletes the objects. One that has changed meanwhile stays, and is an error, because what it uses must stay too: the next attempt plans again.
func (o Rollback) Run(ctx context.Context, etcd *clientv3.Client, progress *writeback.Progress) error {
	batches := o.order()
	progress.Expect(len(slices.Concat(batches...)))
	for _, batch := range batches {
		err := writeback.InParallel(ctx, batch, func(ctx context.Context, i int) error {
			defer progress.Advance()
			if o.kept[i] != "" {
				return nil
			}
			_, err := writeback.Modify(ctx, etcd, o.Steps[i].Key, func(kv *mvccpb.KeyValue) (*clientv3.Op, error) {
				if o.hasChanged(i, stored{Value: past.ValueOf(kv, kv.ModRevision), Object: kubeobject.Parse(kv.Value)}) {
					return nil, fmt.Errorf("%s was changed during the rollback", o.Steps[i].Name())
				}
				return new(clientv3.OpDelete(string(kv.Key))), nil
			})
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// AddTo adds a step for each object to the plan of a rollback, and a warning for each reason to keep some.
func (o Rollback) AddTo(plan *writeback.Plan) {
	var reasons []string
	names := map[string][]string{}
	for i, step := range o.Steps {
		if o.revisions[i] <= 0 || !step.CreatesObject() && !step.Terminating {
			continue
		}
		undo, reason := writeback.Step{Kind: task.Remove, Key: step.Key, Object: step.Object}, o.kept[i]
		if step.Terminating {
			reason = "a rollback never resumes a deletion"
		}
		if reason != "" {
			if undo.Kind = task.Conflict; names[reason] == nil {
				reasons = append(reasons, reason)
			}
			names[reason] = append(names[reason], cmp.Or(step.Object, string(step.Key)))
		}
		plan.Steps = append(plan.Steps, undo)
	}
	for _, reason := range reasons {
		plan.Warnings = append(plan.Warnings, fmt.Sprintf("kept, because %s: %s", reason, strings.Join(names[reason], ", ")))
	}
}
