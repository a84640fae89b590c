package tls

import (
	"context"
	"fmt"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	tlsplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/plan"
)

// WriteCertificates does one step for the certificates of a plane, if all its Secrets are still those that were decided about.
// If it ends after some of the writes, the rest is still due.
func WriteCertificates(ctx context.Context, w *kube.Writer, c resources.Cluster, now time.Time, step tlsplan.WriteCertificates) error {
	usage, err := usage(ctx, w, c, step.Plane)
	if err != nil {
		return err
	}
	plane, err := ReadPlane(ctx, w.Live, c, step.Plane, usage, now)
	switch {
	case err != nil:
		return err
	case plane.LostSecrets != "":
		return &kube.StaleError{What: fmt.Sprintf("running members trust a %s CA that no longer exists", step.Plane)}
	case plane.EarlierLeaving:
		return &kube.StaleError{What: fmt.Sprintf("an earlier cluster with this name still has members or %s certificates", step.Plane)}
	case plane.Version != step.Version, step.Change == state.ReplaceExpiredCA && !plane.CanReplaceCA:
		return &kube.StaleError{What: fmt.Sprintf("the %s certificates have changed", step.Plane)}
	case !plane.Allows(step.Change):
		return &kube.StaleError{What: fmt.Sprintf("the running members trust other %s CAs than were observed", step.Plane)}
	}
	writes, err := plane.Change(step.Change)
	if err != nil {
		return err
	}
	if step.Change == state.RequestCertificates {
		return requestCertificates(ctx, w, c, plane, writes)
	}
	return writeSecrets(ctx, w, writes)
}

// requestCertificates asks cert-manager for the certificates that are wanted, and for no others. The note that it has been asked is written
// before the first request, and goes after the last one: without the note the operator would leave requests behind.
func requestCertificates(ctx context.Context, w *kube.Writer, c resources.Cluster, plane certificates.Plane, note []certificates.Write) error {
	if plane.Requested {
		if err := writeSecrets(ctx, w, note); err != nil {
			return err
		}
	}
	for _, request := range plane.Apply {
		if err := w.Apply(ctx, c, request); err != nil {
			return err
		}
	}
	for _, request := range plane.Withdraw {
		if err := w.DeleteExactly(ctx, request.GetKind(), request, request.GetUID()); err != nil {
			return err
		}
	}
	if plane.Requested {
		return nil
	}
	return writeSecrets(ctx, w, note)
}

// usage is who talks TLS on a plane, by what there is now.
func usage(ctx context.Context, w *kube.Writer, c resources.Cluster, plane state.PlaneName) (certificates.Usage, error) {
	pods, err := inventory.Pods(ctx, w.Live, c)
	if err != nil {
		return certificates.Usage{}, err
	}
	workloads, err := inventory.Workloads(ctx, w.Live, c)
	usage := UsageOf(plane, pods, workloads)
	if err != nil || usage.Any {
		return usage, err
	}
	pvcs, err := inventory.Claims(ctx, w.Live, c)
	usage.HasData = inventory.HaveData(pvcs)
	return usage, err
}

// writeSecrets writes Secrets in their order, up to the first that fails.
func writeSecrets(ctx context.Context, w *kube.Writer, writes []certificates.Write) error {
	for _, write := range writes {
		if err := w.WriteSecret(ctx, write.Secret, write.Before); err != nil {
			return err
		}
	}
	return nil
}
