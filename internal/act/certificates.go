package act

import (
	"context"
	"fmt"
	"maps"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	tlsplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// writeCertificates does one step for the certificates of a plane, if all its Secrets are still those that were decided about.
// If it ends after some of the writes, the rest is still due.
func (a *Actor) writeCertificates(ctx context.Context, o observe.Observed, step tlsplan.WriteCertificates) error {
	usage, err := a.usage(ctx, o.Render, step.Plane)
	if err != nil {
		return err
	}
	plane, err := observe.ReadPlane(ctx, a.Live, o.Render, step.Plane, usage, o.Now)
	switch {
	case err != nil:
		return err
	case plane.LostSecrets != "":
		return &StaleError{What: fmt.Sprintf("members run that trust an authority of the plane %s which is gone", step.Plane)}
	case plane.EarlierLeaving:
		return &StaleError{What: fmt.Sprintf("an earlier cluster of this name still has members or certificates of the plane %s", step.Plane)}
	case plane.Version != step.Version:
		return &StaleError{What: fmt.Sprintf("the certificates of the plane %s have changed", step.Plane)}
	}
	writes, err := plane.Change(step.Change)
	if err != nil {
		return err
	}
	if step.Change == tlsplan.RequestCertificates {
		return a.requestCertificates(ctx, o.Render, plane, writes)
	}
	return a.writeSecrets(ctx, writes)
}

// requestCertificates asks cert-manager for the certificates that are wanted, and for no others. The note that it has been asked is written
// before the first request, and goes after the last one: without the note the operator would leave requests behind.
func (a *Actor) requestCertificates(ctx context.Context, c render.Cluster, plane certificates.Plane, note []certificates.Write) error {
	if plane.Requested {
		if err := a.writeSecrets(ctx, note); err != nil {
			return err
		}
	}
	for _, request := range plane.Apply {
		if err := a.apply(ctx, c, request); err != nil {
			return err
		}
	}
	for _, request := range plane.Withdraw {
		if err := a.deleteExactly(ctx, request.GetKind(), request, request.GetUID()); err != nil {
			return err
		}
	}
	if plane.Requested {
		return nil
	}
	return a.writeSecrets(ctx, note)
}

// usage is who talks TLS on a plane, by what there is now.
func (a *Actor) usage(ctx context.Context, c render.Cluster, plane state.PlaneName) (certificates.Usage, error) {
	pods, err := observe.Pods(ctx, a.Live, c)
	if err != nil {
		return certificates.Usage{}, err
	}
	workloads, err := observe.Workloads(ctx, a.Live, c)
	return observe.UsageOf(plane, pods, workloads), err
}

// writeSecrets writes Secrets in their order, up to the first that fails.
func (a *Actor) writeSecrets(ctx context.Context, writes []certificates.Write) error {
	for _, write := range writes {
		if err := a.writeSecret(ctx, write.Secret, write.Before); err != nil {
			return err
		}
	}
	return nil
}

// writeSecret makes a Secret, or replaces it if it is just as it was read.
func (a *Actor) writeSecret(ctx context.Context, secret, before *corev1.Secret) error {
	var err error
	if before == nil {
		err = a.Client.Create(ctx, secret, client.FieldOwner(render.FieldManager))
	} else {
		secret.UID, secret.ResourceVersion, secret.Finalizers = before.UID, before.ResourceVersion, before.Finalizers
		secret.Labels = withThoseOfOthers(secret.Labels, before.Labels)
		secret.Annotations = withThoseOfOthers(secret.Annotations, before.Annotations)
		err = a.Client.Update(ctx, secret, client.FieldOwner(render.FieldManager))
	}
	if err != nil {
		return fmt.Errorf("writing Secret %s/%s: %w", secret.Namespace, secret.Name, err)
	}
	return nil
}

// withThoseOfOthers are the labels or annotations that an object is to have, with those that others have put there, such as one by which a Secret is copied
// into other namespaces.
func withThoseOfOthers(wanted, before map[string]string) map[string]string {
	all := map[string]string{}
	for name, value := range before {
		ours := strings.HasPrefix(name, "etcd.etcd.io/") || name == render.LabelInstance && value == before[render.LabelCluster]
		if !ours {
			all[name] = value
		}
	}
	maps.Copy(all, wanted)
	return all
}

// movePeerURL makes etcd list another peer URL of a voter, if the member list is still the one that was decided on. A learner
// would become a voter by that (https://github.com/etcd-io/etcd/issues/21736).
func (a *Actor) movePeerURL(ctx context.Context, o observe.Observed, step plan.MovePeerURL) error {
	live, err := a.checkMemberList(ctx, o, step.ExpectedIDs)
	if err != nil {
		return err
	}
	if !votes(live.List, step.ID) {
		return &StaleError{What: fmt.Sprintf("member %s has no vote", step.Member)}
	}
	return a.callMember(o, step.Via, func(address string) error { return a.Etcd.MovePeerURL(ctx, address, step.ID, step.URL) })
}
