package observe

import (
	"context"
	"errors"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// MissingObjects says what there is not of the objects that the spec of a cluster names and that others make: StorageClasses, what pods
// refer to, passwords and certificates. The error is about those that could not be read, which may be there.
func (o *Observer) MissingObjects(ctx context.Context, c render.Cluster) (problems []state.Problem, failed error) {
	add := func(problem state.Problem, err error) {
		if failed = errors.Join(failed, err); err == nil && !problem.IsZero() {
			problems = append(problems, problem)
		}
	}
	if storage := c.Spec.Storage; storage.Medium != v1alpha1.StorageMediumMemory {
		add(o.classMissing(ctx, classField, storage.StorageClassName), nil)
		if storage.WAL != nil {
			add(o.classMissing(ctx, walClassField, storage.WAL.StorageClassName), nil)
		}
	}
	problems = append(problems, o.missing(ctx, c.Namespace, references(c, c.Spec.PodTemplate.Spec.Env, c.AddedVolumes()))...)
	problems = append(problems, o.missing(ctx, c.Namespace, notificationReferences(c.Spec.Notifications))...)
	if root, made := c.RootSecret(); c.WantsAuth() && !made {
		add(o.passwordProblem(ctx, c, state.RootUser, v1alpha1.AuthPasswordSecret{Name: root, Key: render.KeyPassword}))
	}
	for _, user := range c.Spec.Security.Auth.Users {
		if c.WantsAuth() && user.PasswordSecret != nil {
			add(o.passwordProblem(ctx, c, string(user.Name), *user.PasswordSecret))
		}
	}
	for _, plane := range c.Planes() {
		if c.AsksCertManager(plane) {
			continue // It makes them once it is asked to.
		}
		secrets, err := readSecrets(ctx, o.Live, c, certificates.SourceNames(c, plane))
		add(certificates.SourceProblem(c, plane, secrets, o.Now()), err)
	}
	return problems, failed
}

// passwordProblem says that a Secret of someone else's has no password for a user.
func (o *Observer) passwordProblem(ctx context.Context, c render.Cluster, user string, from v1alpha1.AuthPasswordSecret) (state.Problem, error) {
	secret, err := o.secret(ctx, c, from.Name)
	if err != nil {
		return state.Problem{}, err
	}
	return passwordMissing(user, from, secret), nil
}
