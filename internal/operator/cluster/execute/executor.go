// Package execute runs the steps of an EtcdCluster's plan. It checks the live objects and the member list again before it removes anything.
package execute

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth"
	authplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration"
	migrationplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls"
	tlsplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/together"
)

// EtcdAdmin carries out calls to members.
type EtcdAdmin interface {
	auth.Admin
	Observe(ctx context.Context, endpoints []etcd.Endpoint) state.Etcd
	MemberList(ctx context.Context, address string) (state.MemberList, error)
	MoveLeader(ctx context.Context, address, to string) error
	AddLearner(ctx context.Context, address, peerURL string) error
	Promote(ctx context.Context, address, id string) error
	Remove(ctx context.Context, address, id string) error
	MovePeerURL(ctx context.Context, address, id, peerURL string) error
	Disarm(ctx context.Context, address, id, alarm string) error
	Compact(ctx context.Context, address string, revision int64) error
	Defragment(ctx context.Context, address string, timeout time.Duration) error
	EnableDowngrade(ctx context.Context, address, target string) error
	CancelDowngrade(ctx context.Context, address string) error
	FlushLog(ctx context.Context, address string, entries int) error
	Hashes(ctx context.Context, endpoints []etcd.Endpoint, revision int64) ([]state.DataHash, error)
	// Followers returns the IDs of the members that are connected to a leader.
	Followers(ctx context.Context, leader etcd.Endpoint) ([]string, error)
	// IsRefusal is whether etcd only refused for now.
	IsRefusal(err error) bool
}

// Executor runs the actions of the cluster plan. Each is idempotent and safe to interrupt. Before it disrupts a member it checks the live objects
// and the live member list, and it deletes with preconditions, so that a stale plan does nothing.
type Executor struct {
	*kube.Writer
	Etcd EtcdAdmin
}

// Do carries out the actions of one decision: supporting objects first, all at once; then members, all at once; then
// what disrupts, alone. done is called after every action.
func (w *Executor) Do(ctx context.Context, o observe.Observed, actions []state.Action, done func(state.Action, error)) error {
	o.Endpoints = slices.Concat(o.Endpoints, o.SourceEndpoints)
	var objects, members, disruptive []state.Action
	for _, action := range actions {
		switch about := action.Describe(); {
		case about.Disruptive:
			disruptive = append(disruptive, action)
		case about.Supporting:
			objects = append(objects, action)
		default:
			members = append(members, action)
		}
	}
	var failed []error
	for _, batch := range [][]state.Action{objects, members, disruptive} {
		errs := make([]error, len(batch))
		var wg together.Group
		for i, action := range batch {
			own := o
			own.Desired.EtcdCluster = o.Desired.DeepCopy() // Even who writes a quantity as text changes it, and the others read it at the same time.
			wg.Go(func() {
				if err := w.do(ctx, own, action); err != nil {
					errs[i] = &kube.StepError{Step: action.Describe().Step, Err: err}
				}
			})
		}
		wg.Wait()
		broken := false
		for i, action := range batch {
			done(action, errs[i])
			broken = broken || errs[i] != nil && !action.Describe().Optional && !kube.IsContested(errs[i])
		}
		failed = append(failed, errs...)
		if broken {
			break
		}
	}
	return joinFailures(failed)
}

// joinFailures joins the errors that are failures; those that pass count only if there are no others.
func joinFailures(errs []error) error {
	failures := slices.DeleteFunc(slices.Clone(errs), func(err error) bool { return err == nil || kube.IsRetryable(err) })
	if len(failures) > 0 {
		return errors.Join(failures...)
	}
	return errors.Join(errs...)
}

func (w *Executor) do(ctx context.Context, o observe.Observed, action state.Action) error {
	switch step := action.(type) {
	case plan.ApplyObject:
		return w.applyObject(ctx, o, step)
	case plan.ApplyMember:
		return w.flushAndApplyMember(ctx, o, step)
	case plan.AdoptObject:
		return w.adoptObject(ctx, o.Desired, step)
	case plan.RevertMember:
		return w.revertMember(ctx, o.Desired, step)
	case plan.SealPod:
		return w.sealPod(ctx, o.Desired, step)
	case plan.ExcludeMember, plan.DrainMember, plan.IncludeMember:
		return w.routeClients(ctx, o.Desired, step)
	case plan.MarkVolumes:
		return w.markVolumes(ctx, o.Desired, step)
	case plan.ExpandVolumes:
		return w.expandVolumes(ctx, o.Desired, step)
	case plan.ResizeMember:
		return w.resizeMember(ctx, o.Desired, step)
	case plan.EndDefragmentation:
		return w.endDefragmentation(ctx, o.Desired, step)
	case tlsplan.WriteCertificates:
		return tls.WriteCertificates(ctx, w.Writer, o.Desired, o.Now, step)
	case authplan.WriteAuthSecret:
		return auth.WriteAuthSecret(ctx, w.Writer, o.Desired, step)
	case authplan.ChangeAuth:
		return w.callMember(o, step.Via, func(address string) error { return auth.Change(ctx, w.Etcd, address, step, o.Passwords, o.Proofs) })
	case plan.DeleteObject:
		return w.deleteObject(ctx, o.Desired, step)
	case plan.DeleteConfig:
		return w.deleteConfig(ctx, o.Desired, step)
	case plan.RestartMember:
		return w.restartMember(ctx, o, step)
	case plan.RecreateMember:
		return w.recreateMember(ctx, o.Desired, step)
	default:
		return w.doInEtcd(ctx, o, action)
	}
}

// doInEtcd carries out what changes etcd itself, or is checked against the answers of etcd first.
func (w *Executor) doInEtcd(ctx context.Context, o observe.Observed, action state.Action) error {
	switch step := action.(type) {
	case plan.MoveLeader:
		return w.callMember(o, step.From, func(address string) error { return w.Etcd.MoveLeader(ctx, address, step.ToID) })
	case plan.BeginRestore:
		return w.beginRestore(ctx, o, step)
	case plan.AddMember:
		return w.addMember(ctx, o, step)
	case plan.PromoteMember:
		return w.promoteMember(ctx, o, step)
	case plan.RemoveMember:
		return w.removeMember(ctx, o, step)
	case plan.DeleteMember:
		return w.deleteMember(ctx, o, step)
	case plan.RetireVolumes:
		return w.retireVolumes(ctx, o, step)
	case plan.DeleteVolumes:
		return w.deleteVolumes(ctx, o, step)
	case plan.EnableDowngrade:
		return w.callMember(o, step.Via, func(address string) error { return w.Etcd.EnableDowngrade(ctx, address, step.Target) })
	case plan.CancelDowngrade:
		return w.callMember(o, step.Via, func(address string) error { return w.Etcd.CancelDowngrade(ctx, address) })
	case plan.MovePeerURL:
		return w.movePeerURL(ctx, o, step)
	case plan.Compact:
		return w.callMember(o, step.Via, func(address string) error { return w.Etcd.Compact(ctx, address, step.Revision) })
	case plan.AppendRaftEntry:
		return w.appendRaftEntry(ctx, o, step)
	case plan.DefragmentMember:
		return w.defragmentMember(ctx, o, step)
	case plan.DisarmAlarm:
		return w.disarm(ctx, o, step)
	case migrationplan.StopSourceMember:
		return w.stopSourceMember(ctx, o, step)
	case migrationplan.SourceAction:
		return migration.Execute(ctx, w.Writer, o.Desired, o.Now, step)
	}
	return fmt.Errorf("unknown action %T", action)
}

func (w *Executor) applyObject(ctx context.Context, o observe.Observed, step plan.ApplyObject) error {
	c := o.Desired
	if object := observe.WithUserMetadata(step.Kind); object != nil {
		return w.updateMetadata(ctx, o, step.Name, object)
	}
	for _, object := range c.Objects() {
		if object.GetObjectKind().GroupVersionKind().Kind == step.Kind && object.GetName() == step.Name {
			return w.Apply(ctx, c, object)
		}
	}
	return &kube.StaleError{What: fmt.Sprintf("%s %s is no longer part of the cluster", step.Kind, step.Name)}
}
