package objects

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/writeback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// reversion is an object that exists, with the version whose content it gets.
type reversion struct {
	live, was stored
	source    string
	// restoredAt is set instead of was if the object's last change is a restore. It is the revision of that change.
	restoredAt int64
}

// Plan plans the restore of Kubernetes objects. With overwrite, those that exist get their earlier content, and the others are undeleted.
func (r Planner) Plan(ctx context.Context) (plan writeback.Plan, err error) {
	q, err := r.parseRequest(ctx)
	if err != nil {
		return plan, err
	}
	if r.Policy.Overwrite {
		if q.existing, q.targets, err = r.splitTargets(ctx, q); err != nil {
			return plan, err
		}
	}
	if len(q.existing) == 0 {
		return r.planUndelete(ctx, q)
	}
	find := r.versionsAtPoint
	if r.From == (task.Point{}) {
		find = r.versionsBeforeLastChange
	}
	reversions, err := find(ctx, q)
	if err == nil && len(q.targets) > 0 {
		plan, err = r.planUndelete(ctx, q)
	}
	if err != nil {
		return writeback.Plan{}, err
	}
	return r.addReversions(ctx, q, plan, reversions)
}

// splitTargets separates the targets that exist from those that are deleted or terminating.
func (r Planner) splitTargets(ctx context.Context, q request) (existing []stored, deleted []target, err error) {
	for _, t := range q.targets {
		var found stored
		for _, path := range t.paths {
			if live, err := q.readObject(ctx, r.Etcd, path); err != nil {
				return nil, nil, err
			} else if live.exists() && !kubeobject.IsTerminating(live.Object) {
				found = live
				break
			}
		}
		if !found.exists() {
			deleted = append(deleted, t)
		} else if !slices.Contains(pathsOf(existing), found.path) {
			existing = append(existing, found)
		}
	}
	return existing, deleted, nil
}

func pathsOf(objects []stored) (paths []string) {
	for _, s := range objects {
		paths = append(paths, s.path)
	}
	return paths
}

func (r Planner) versionsAtPoint(ctx context.Context, q request) (reversions []reversion, err error) {
	state, err := r.Sources.At(ctx, past.ScopeOfKeys(pathsOf(q.existing)), r.From)
	if err != nil {
		return nil, err
	}
	for _, live := range q.existing {
		was, err := q.versionIn(state, live)
		if err != nil {
			return nil, err
		}
		reversions = append(reversions, reversion{live: live, was: was, source: state.Source})
	}
	return reversions, nil
}

func (r Planner) versionsBeforeLastChange(ctx context.Context, q request) (reversions []reversion, err error) {
	own, err := r.OwnWrites(ctx, pathsOf(q.existing))
	if err != nil {
		return nil, err
	}
	for _, live := range q.existing {
		last, err := r.Sources.lastOverwrite(ctx, live, own)
		if err != nil {
			return nil, err
		}
		if own.isRestore(last) {
			source := fmt.Sprintf("revision %d, which a restore wrote", last.Revision)
			reversions = append(reversions, reversion{live: live, source: source, restoredAt: last.Revision})
			continue
		}
		state, err := r.Sources.At(ctx, past.ScopeOfKeys([]string{live.path}), task.Point{Revision: last.Revision - 1})
		if err != nil {
			return nil, err
		}
		v := reversion{live: live, source: state.Source + ", before its last change"}
		if !last.Time.IsZero() {
			v.source += " at " + human.Time(last.Time)
		}
		if v.was, err = q.versionIn(state, live); err != nil {
			return nil, err
		}
		reversions = append(reversions, v)
	}
	return reversions, nil
}

// versionIn returns the version of a live object in a past state, if it can be restored.
func (c controlPlane) versionIn(state past.State, live stored) (stored, error) {
	was := c.parse(live.path, state.Keys[live.path])
	if !was.exists() {
		return was, fmt.Errorf("%w: %s did not exist at %s; see %s", past.ErrUnavailable, live, state.Source, kubectl.Help("history"))
	}
	if problem := revertProblem(live, was); problem != "" {
		return was, fmt.Errorf("%w: %s %s; print it with --revision %d, and apply what you need: see %s", writeback.ErrRefused, live, problem, state.Revision, kubectl.Help("get"))
	}
	return was, nil
}

// addReversions completes the plan for the deleted objects, which may be empty.
func (r Planner) addReversions(ctx context.Context, q request, plan writeback.Plan, reversions []reversion) (writeback.Plan, error) {
	var namespaces []string
	for _, v := range reversions {
		if err := r.addReversion(ctx, q, &plan, v); err != nil {
			return writeback.Plan{}, err
		}
		if v.live.key.Directory == kubeobject.Namespaces {
			namespaces = append(namespaces, fmt.Sprintf("%[1]s is restored without the objects in it. To restore those, list them with diff %[1]s, "+
				"and name them in the restore; see %s", v.live, kubectl.Help("diff")))
		}
	}
	if len(namespaces) > 0 && len(plan.Steps) == 0 {
		return writeback.Plan{}, fmt.Errorf("%w: the named objects already have that content, and %s", writeback.ErrRefused, namespaces[0])
	}
	plan.Warnings = append(namespaces, plan.Warnings...)
	if r.From != (task.Point{}) || len(reversions)+len(q.targets) == 1 {
		plan.Source = reversions[0].source
		return plan, nil
	}
	plan.Source = "the version of each object before its last change"
	for _, v := range reversions {
		plan.Notes = append(plan.Notes, fmt.Sprintf("Read %s at %s", v.live.nameOutside(q.Namespace), v.source))
	}
	return plan, nil
}

func (r Planner) addReversion(ctx context.Context, q request, plan *writeback.Plan, v reversion) error {
	name := v.live.nameOutside(cmp.Or(q.Namespace, "default"))
	if v.restoredAt > 0 {
		plan.Unchanged++
		plan.Warnings = append(plan.Warnings, fmt.Sprintf("%s was not changed, because its last change was a restore, in revision %d. "+
			"For another version, add --at or --revision", name, v.restoredAt))
		return nil
	}
	// A controller may have updated the status while the past was read. Any other change becomes a conflict when the step is written.
	now, err := q.readObject(ctx, r.Etcd, v.live.path)
	if err != nil {
		return err
	}
	if sameObject(now, v.live) && isUnchanged(now, v.live) && !kubeobject.IsTerminating(now.Object) {
		if v.live = now; isUnchanged(now, v.was) {
			plan.Unchanged++
			return nil
		}
	}
	step, err := revertStep(v.live, v.was)
	step.Object = name
	plan.Steps = append(plan.Steps, step)
	return err
}

// revertStep gives a live object the content of another version. An encrypted one is replaced whole.
func revertStep(live, was stored) (step writeback.Step, err error) {
	step = writeback.Step{
		Kind: task.Update, Key: []byte(live.path), Value: was.Bytes, Object: live.String(),
		Compared: live.Revision, Version: live.Version, Previous: live.Bytes,
	}
	if live.Object != nil && was.Object != nil {
		step.Value, err = live.WithContentOf(was.Object)
	}
	return step, err
}

// revertProblem returns why a write that bypasses kube-apiserver's validation is not safe.
func revertProblem(live, was stored) string {
	switch {
	case live.isTransient(), live.key.Directory == kubeobject.PVs, live.key.Directory == kubeobject.PVCs, live.key.Directory == kubeobject.CRDs:
		return "is of a kind whose changes kube-apiserver must validate"
	case kubeobject.IsTerminating(was.Object):
		return "was being deleted then"
	case !slices.Equal(addressesOf(live.Object), addressesOf(was.Object)):
		return "had another ClusterIP or other node ports, which only kube-apiserver can allocate"
	}
	return ""
}

// revert returns the command that gives an object its content at a point, or from before its last change.
func (c commands) revert(s stored, point string) string {
	return c.Revert(strings.TrimSpace(human.ShellQuote(s.key.Resource()+"/"+s.key.Name)+" "+point), s.key.Namespace)
}

// InverseOf is like [Step.inverse], but a controller may have updated the status of an overwritten Kubernetes object.
func (r Planner) InverseOf(ctx context.Context, step writeback.Step, revision int64) (writeback.Step, error) {
	written := kubeobject.Parse(step.Value)
	if step.Object == "" || written == nil {
		return step.Inverse(revision), nil
	}
	live, err := controlPlane("").readObject(ctx, r.Etcd, string(step.Key))
	if err != nil || !written.SameContent(live.Object) || kubeobject.IsTerminating(live.Object) {
		return step.Inverse(revision), err
	}
	undo, err := revertStep(live, stored{Value: past.Value{Bytes: step.Previous}, Object: kubeobject.Parse(step.Previous)})
	undo.Object = step.Object
	return undo, err
}
