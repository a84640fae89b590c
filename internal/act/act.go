// Package act carries out what was decided: one function per action, each idempotent and safe to be cut off anywhere.
// Whatever takes something away is checked against the live objects first and carries preconditions (UIDs, resource
// versions), so that a stale decision does nothing.
package act

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	authplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	tlsplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/together"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// Etcd carries out calls to members.
type Etcd interface {
	Observe(ctx context.Context, endpoints []etcd.Endpoint) state.Etcd
	MemberList(ctx context.Context, address string) (state.MemberList, error)
	MoveLeader(ctx context.Context, address, to string) error
	AddLearner(ctx context.Context, address, peerURL string) error
	Promote(ctx context.Context, address, id string) error
	Remove(ctx context.Context, address, id string) error
	MovePeerURL(ctx context.Context, address, id, peerURL string) error
	Disarm(ctx context.Context, address, id, alarm string) error
	Compact(ctx context.Context, address string, revision int64) error
	EnableDowngrade(ctx context.Context, address, target string) error
	CancelDowngrade(ctx context.Context, address string) error
	FlushLog(ctx context.Context, address string, entries int) error
	AuthStatus(ctx context.Context, address string) (enabled bool, revision uint64, err error)
	ChangeAuth(ctx context.Context, address string, step authplan.AuthStep, password string) error
	Hashes(ctx context.Context, endpoints []etcd.Endpoint, revision int64) ([]state.DataHash, error)
	// Peers are the IDs of the members that one of them is connected with.
	Peers(ctx context.Context, endpoint etcd.Endpoint) ([]string, error)
	// IsRefusal is whether etcd only refused for now.
	IsRefusal(err error) bool
}

// Actor carries out actions.
type Actor struct {
	// Client writes; its reads may be cached and are not used here.
	Client client.Client
	// Live reads from the API server.
	Live client.Reader
	Etcd Etcd

	// contests are with others who change the same objects.
	contests contests
	// hashed are what members have said of their data, until the step takes it for which they were asked, by the UID of the cluster. To forget that only means
	// to ask once more.
	hashed sync.Map
}

// StepError says which step failed.
type StepError struct {
	Step string
	Err  error
}

// Error implements error.
func (e *StepError) Error() string { return e.Step + ": " + e.Err.Error() }

// Unwrap implements errors.
func (e *StepError) Unwrap() error { return e.Err }

// NameTakenError is an object that bears a name of ours but is not ours.
type NameTakenError struct{ Kind, Namespace, Name string }

// Error implements error.
func (e *NameTakenError) Error() string {
	return state.NameTaken(e.Kind, e.Name).Message
}

// StaleError is a decision that does not fit the live objects any more. It is no failure: the next observation decides
// anew.
type StaleError struct{ What string }

// Error implements error.
func (e *StaleError) Error() string { return "the observation was stale: " + e.What }

// PostponedError is a step that etcd refuses for now, e.g. because its members have not been connected for long enough, or the API
// server, because of a disruption budget.
type PostponedError struct{ Err error }

// Error implements error.
func (e *PostponedError) Error() string { return e.Err.Error() }

// Unwrap implements errors.
func (e *PostponedError) Unwrap() error { return e.Err }

// IsRetryable is whether an error only means that something has changed meanwhile, or has to be asked again later.
func IsRetryable(err error) bool {
	var stale *StaleError
	return errors.As(err, &stale) || apierrors.IsConflict(err) || IsPostponed(err)
}

// IsPostponed is whether etcd, or the API server, refused for now.
func IsPostponed(err error) bool {
	var putOff *PostponedError
	return errors.As(err, &putOff)
}

// Do carries out the actions of one decision: supporting objects first, all at once; then members, all at once; then
// what disrupts, alone. done is called after every action.
func (a *Actor) Do(ctx context.Context, o observe.Observed, actions []state.Action, done func(state.Action, error)) error {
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
			own.Render.EtcdCluster = o.Render.DeepCopy() // Even who writes a quantity as text changes it, and the others read it at the same time.
			wg.Go(func() {
				if err := a.do(ctx, own, action); err != nil {
					errs[i] = &StepError{Step: action.Describe().Step, Err: err}
				}
			})
		}
		wg.Wait()
		broken := false
		for i, action := range batch {
			done(action, errs[i])
			broken = broken || errs[i] != nil && !action.Describe().Optional && !isContested(errs[i])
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
	failures := slices.DeleteFunc(slices.Clone(errs), func(err error) bool { return err == nil || IsRetryable(err) })
	if len(failures) > 0 {
		return errors.Join(failures...)
	}
	return errors.Join(errs...)
}

func (a *Actor) do(ctx context.Context, o observe.Observed, action state.Action) error {
	switch step := action.(type) {
	case plan.ApplyObject:
		return a.applyObject(ctx, o.Render, step)
	case plan.ApplyMember:
		return a.flushAndApplyMember(ctx, o, step)
	case plan.AdoptObject:
		return a.adoptObject(ctx, o.Render, step)
	case plan.RevertMember:
		return a.revertMember(ctx, o.Render, step)
	case plan.SealPod:
		return a.sealPod(ctx, o.Render, step)
	case plan.MarkVolumes:
		return a.markVolumes(ctx, o.Render, step)
	case plan.ExpandVolumes:
		return a.expandVolumes(ctx, o.Render, step)
	case plan.ResizeMember:
		return a.resizeMember(ctx, o.Render, step)
	case plan.EndDefragmentation:
		return a.endDefragmentation(ctx, o.Render, step)
	case tlsplan.WriteCertificates:
		return a.writeCertificates(ctx, o, step)
	case authplan.WriteAuthSecret:
		return a.writeAuthSecret(ctx, o.Render, step)
	case authplan.ChangeAuth:
		return a.changeAuth(ctx, o, step)
	case plan.DeleteObject:
		return a.deleteObject(ctx, o.Render, step)
	case plan.DeleteConfig:
		return a.deleteConfig(ctx, o.Render, step)
	case plan.RestartMember:
		return a.restartMember(ctx, o, step)
	case plan.RecreateMember:
		return a.recreateMember(ctx, o.Render, step)
	case plan.BeginRestore:
		return a.beginRestore(ctx, o, step)
	default:
		return a.doInEtcd(ctx, o, action)
	}
}

// doInEtcd carries out what changes etcd itself, or is checked against the answers of etcd first.
func (a *Actor) doInEtcd(ctx context.Context, o observe.Observed, action state.Action) error {
	switch step := action.(type) {
	case plan.MoveLeader:
		return a.callMember(o, step.From, func(address string) error { return a.Etcd.MoveLeader(ctx, address, step.ToID) })
	case plan.AddMember:
		return a.addMember(ctx, o, step)
	case plan.PromoteMember:
		return a.promoteMember(ctx, o, step)
	case plan.RemoveMember:
		return a.removeMember(ctx, o, step)
	case plan.DeleteMember:
		return a.deleteMember(ctx, o, step)
	case plan.RetireVolumes:
		return a.retireVolumes(ctx, o, step)
	case plan.DeleteVolumes:
		return a.deleteVolumes(ctx, o, step)
	case plan.EnableDowngrade:
		return a.callMember(o, step.Via, func(address string) error { return a.Etcd.EnableDowngrade(ctx, address, step.Target) })
	case plan.CancelDowngrade:
		return a.callMember(o, step.Via, func(address string) error { return a.Etcd.CancelDowngrade(ctx, address) })
	case plan.MovePeerURL:
		return a.movePeerURL(ctx, o, step)
	case plan.Compact:
		return a.callMember(o, step.Via, func(address string) error { return a.Etcd.Compact(ctx, address, step.Revision) })
	case plan.DisarmAlarm:
		return a.disarm(ctx, o, step)
	}
	return fmt.Errorf("no way is known to carry out %T", action)
}

func (a *Actor) applyObject(ctx context.Context, c render.Cluster, step plan.ApplyObject) error {
	for _, object := range c.Objects() {
		if object.GetObjectKind().GroupVersionKind().Kind == step.Kind && object.GetName() == step.Name {
			return a.apply(ctx, c, object)
		}
	}
	return &StaleError{What: fmt.Sprintf("%s %s is not part of the cluster any more", step.Kind, step.Name)}
}

// apply server-side applies an object, unless its name is taken by one that is not ours. The caches hold our objects
// only, so that this has to be asked of the API server.
func (a *Actor) apply(ctx context.Context, c render.Cluster, object client.Object) error {
	applied, err := render.Applied(object)
	if err != nil {
		return err
	}
	live, err := render.Empty(object)
	if err != nil {
		return err
	}
	switch exists, err := a.readAndAdopt(ctx, c, client.ObjectKeyFromObject(object), live); {
	case err != nil:
		return err
	case !exists:
	case !metav1.IsControlledBy(live, c.EtcdCluster):
		if owner := metav1.GetControllerOf(live); owner != nil && owner.Kind == "EtcdCluster" && owner.Name == c.Name {
			return &StaleError{What: describe(applied) + " of an earlier cluster of the same name is still there"}
		}
		return &NameTakenError{Kind: applied.GetKind(), Namespace: applied.GetNamespace(), Name: applied.GetName()}
	case live.GetDeletionTimestamp() != nil:
		return &StaleError{What: describe(applied) + " is being deleted"}
	default:
		if workload, ok := live.(*appsv1.StatefulSet); ok {
			if err := fit(applied, workload); err != nil {
				return err
			}
		}
	}
	if err := a.prepareApply(ctx, live, applied); err != nil {
		return err
	}
	sent := applied.DeepCopy() // The client puts the answer in its place.
	if err := render.ClearServiceAccount(applied, live); err != nil {
		return err
	}
	err = a.serverSideApply(ctx, applied)
	if service, ok := live.(*corev1.Service); ok && apierrors.IsInvalid(err) && service.UID != "" {
		if a.replacePorts(ctx, service, object) == nil { // Else there was another reason to refuse it.
			err = a.serverSideApply(ctx, applied)
		}
	}
	if err != nil {
		a.notWritten(live)
		return fmt.Errorf("applying %s: %w", describe(sent), err)
	}
	return a.noteAdmitted(ctx, sent, applied)
}

// noteAdmitted notes on an object what an admission policy has made of it, so that it is not applied again for that.
func (a *Actor) noteAdmitted(ctx context.Context, sent, answer *unstructured.Unstructured) error {
	admitted, err := render.AdmittedHash(answer, sent)
	if admitted == "" || err != nil {
		return err
	}
	annotations := sent.GetAnnotations()
	annotations[render.AnnotationAdmittedHash] = admitted
	sent.SetAnnotations(annotations)
	if sent.GetResourceVersion() != "" {
		sent.SetResourceVersion(answer.GetResourceVersion())
	}
	if err := a.serverSideApply(ctx, sent); err != nil {
		return fmt.Errorf("noting on %s what an admission policy has made of it: %w", describe(answer), err)
	}
	return nil
}

func (a *Actor) serverSideApply(ctx context.Context, applied *unstructured.Unstructured) error {
	return a.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(applied), client.FieldOwner(render.FieldManager), client.ForceOwnership)
}

// replacePorts sets the ports of a Service whose numbers were changed by hand. An apply cannot: ports are told apart by
// their number, so that ours would stand beside the changed one under the same name, which is refused.
func (a *Actor) replacePorts(ctx context.Context, live *corev1.Service, wanted client.Object) error {
	ours, ok := wanted.(*corev1.Service)
	if !ok {
		return nil
	}
	changed := live.DeepCopy()
	changed.Spec.Ports = ours.Spec.Ports
	return a.patch(ctx, live, changed)
}

// fit makes an applied StatefulSet fit the live one. One that is sealed stays sealed: a decision that would
// unseal it was made before the operator saw the member run.
func fit(applied *unstructured.Unstructured, live *appsv1.StatefulSet) error {
	if applied.GetAnnotations()[render.AnnotationStart] != render.StartSealed && live.Annotations[render.AnnotationStart] == render.StartSealed {
		return &StaleError{What: describe(applied) + " is sealed by now"}
	}
	applied.SetResourceVersion(live.ResourceVersion)
	return render.KeepStorage(applied, live)
}

// deleteExactly deletes the object with a UID, unless that is gone; another one of its name stays.
func (a *Actor) deleteExactly(ctx context.Context, kind string, object client.Object, uid types.UID, options ...client.DeleteOption) error {
	return a.deleteIf(ctx, kind, object, append(options, client.Preconditions{UID: &uid})...)
}

// deleteUnchanged deletes an object, unless that is gone, if it is just as it was read.
func (a *Actor) deleteUnchanged(ctx context.Context, kind string, object client.Object) error {
	uid, version := object.GetUID(), object.GetResourceVersion()
	return a.deleteIf(ctx, kind, object, client.Preconditions{UID: &uid, ResourceVersion: &version})
}

func (a *Actor) deleteIf(ctx context.Context, kind string, object client.Object, options ...client.DeleteOption) error {
	if err := a.Client.Delete(ctx, object, options...); err != nil && !apierrors.IsNotFound(err) {
		return fmt.Errorf("deleting %s %s/%s: %w", kind, object.GetNamespace(), object.GetName(), err)
	}
	return nil
}

func describe(object *unstructured.Unstructured) string {
	return fmt.Sprintf("%s %s/%s", object.GetKind(), object.GetNamespace(), object.GetName())
}
