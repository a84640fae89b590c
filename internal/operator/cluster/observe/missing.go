package observe

import (
	"context"
	"errors"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/notification"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls"
)

// MissingObjects says what there is not of the objects that the spec of a cluster names and that others make: StorageClasses, what pods
// refer to, passwords and certificates. The error is about those that could not be read, which may be there.
func (r *Reader) MissingObjects(ctx context.Context, c resources.Cluster) (problems []reporting.Problem, failed error) {
	add := func(problem reporting.Problem, err error) {
		if failed = errors.Join(failed, err); err == nil && !problem.IsZero() {
			problems = append(problems, problem)
		}
	}
	if storage := c.Spec.Storage; storage.Medium != v1alpha1.StorageMediumMemory {
		add(r.classMissing(ctx, classField, storage.StorageClassName), nil)
		if storage.WAL != nil {
			add(r.classMissing(ctx, walClassField, storage.WAL.StorageClassName), nil)
		}
	}
	problems = append(problems, r.Missing(ctx, c.Namespace, kube.MemberReferences(c.AddedToPod()))...)
	problems = append(problems, r.Missing(ctx, c.Namespace, notification.NotificationReferences(c.Spec.Notifications))...)
	if _, made := c.Names().RootSecret(); c.WantsAuth() && !made && !auth.HasChartSecret(c) {
		add(auth.PasswordProblem(ctx, r.Reader, c, state.RootUser, c.Names().RootPassword()))
	}
	for _, user := range c.Spec.Security.Auth.Users {
		if c.WantsAuth() && user.PasswordSecret != nil {
			add(auth.PasswordProblem(ctx, r.Reader, c, string(user.Name), *user.PasswordSecret))
		}
	}
	for _, plane := range c.TLS().Planes() {
		if certificates.AsksCertManager(c, plane) {
			continue // It makes them once it is asked to.
		}
		secrets, err := tls.ReadSecrets(ctx, r.Live, c, certificates.SourceNames(c, plane))
		add(certificates.SourceProblem(c, plane, secrets, r.Now()), err)
	}
	return problems, failed
}
