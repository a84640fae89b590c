package objects

import (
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

// Plan plans the restore of Kubernetes objects. With overwrite, an object that exists gets its earlier content.
func (r Planner) Plan(ctx context.Context) (writeback.Plan, error) {
	q, err := r.parseRequest(ctx)
	if err != nil {
		return writeback.Plan{}, err
	}
	if r.Policy.Overwrite {
		for _, path := range q.targets[0].paths {
			if live, err := q.readObject(ctx, r.Etcd, path); err != nil {
				return writeback.Plan{}, err
			} else if live.exists() && !kubeobject.IsTerminating(live.Object) {
				return r.planRevert(ctx, q, live)
			}
		}
	}
	return r.planUndelete(ctx, q)
}

func (r Planner) planRevert(ctx context.Context, q request, live stored) (writeback.Plan, error) {
	point, change := r.From, ""
	if point == (task.Point{}) {
		last, err := r.Sources.lastOverwrite(ctx, live)
		if err != nil {
			return writeback.Plan{}, err
		}
		point.Revision, change = last.Revision-1, ", before its last change"
		if !last.Time.IsZero() {
			change += " at " + human.Time(last.Time)
		}
	}
	state, err := r.Sources.At(ctx, past.ScopeOfKeys([]string{live.path}), point)
	if err != nil {
		return writeback.Plan{}, err
	}
	was, plan := q.parse(live.path, state.Keys[live.path]), writeback.Plan{Source: state.Source + change}
	if !was.exists() {
		return writeback.Plan{}, fmt.Errorf("%w: %s did not exist at %s; see %s", past.ErrUnavailable, live, state.Source, kubectl.Help("history"))
	}
	if problem := revertProblem(live, was); problem != "" {
		return writeback.Plan{}, fmt.Errorf("%w: %s %s; print it with --revision %d, and apply what you need: see %s", writeback.ErrRefused, live, problem, state.Revision, kubectl.Help("get"))
	}
	step, err := revertStep(live, was)
	plan.Steps = []writeback.Step{step}
	return plan, err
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

// lastOverwrite finds the last change of an object's content or labels. Controllers update the status and annotations more often.
func (s Reader) lastOverwrite(ctx context.Context, live stored) (task.Change, error) {
	for _, since := range searchStarts() {
		history, err := s.History(ctx, task.Query{Selector: task.Selector{Keys: []string{live.path}}, From: task.Point{Time: since}, Values: true})
		if err != nil {
			return task.Change{}, err
		}
		for i, change := range slices.Backward(history.Changes) {
			if i > 0 {
				change.Previous = history.Changes[i-1].Value
			}
			if change.Previous != nil && (live.Object == nil || !live.Equivalent(kubeobject.Parse(change.Previous))) {
				return change, nil
			}
		}
	}
	return task.Change{}, fmt.Errorf("%w: the history has no earlier content of %s; specify a time or a backup", past.ErrUnavailable, live)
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
	return revertStep(live, stored{Value: past.Value{Bytes: step.Previous}, Object: kubeobject.Parse(step.Previous)})
}
