package kube

import (
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// Secret reads a Secret in a cluster's namespace.
func (r *Reader) Secret(ctx context.Context, c resources.Cluster, name string) (*corev1.Secret, error) {
	secret := &corev1.Secret{}
	if exists, err := Read(ctx, r.Live, client.ObjectKey{Namespace: c.Namespace, Name: name}, secret); !exists {
		return nil, err
	}
	return secret, nil
}

// Reference is a Secret, a ConfigMap or a claim that pods cannot start without, by the field of the spec that names it.
type Reference struct {
	Field, Kind, Name string
	// Keys are those that are needed of it.
	Keys []string
}

// Missing says once of each reference that its object, or a key of it, does not exist. Objects that cannot be read may exist.
func (r *Reader) Missing(ctx context.Context, namespace string, all []Reference) (problems []reporting.Problem) {
	known := map[[2]string]map[string]bool{}
	for _, ref := range all {
		id := [2]string{ref.Kind, ref.Name}
		if _, read := known[id]; !read {
			keys, err := r.keys(ctx, ref.Kind, client.ObjectKey{Namespace: namespace, Name: ref.Name})
			if err != nil {
				continue
			}
			known[id] = keys
		}
		message := ""
		lacks := slices.IndexFunc(ref.Keys, func(key string) bool { return !known[id][key] })
		switch {
		case known[id] == nil:
			message = fmt.Sprintf("%s %s in %s does not exist: create it", ref.Kind, ref.Name, ref.Field)
		case lacks >= 0:
			message = fmt.Sprintf("%s %s has no key %s, which %s requires: add it", ref.Kind, ref.Name, ref.Keys[lacks], ref.Field)
		}
		problem := reporting.Problem{Reason: v1alpha1.ReasonContainerConfigError, Message: message}
		if message != "" && !slices.Contains(problems, problem) {
			problems = append(problems, problem)
		}
	}
	return problems
}

// keys are those of a Secret or a ConfigMap, and none of a claim; nil if there is no such object.
func (r *Reader) keys(ctx context.Context, kind string, name client.ObjectKey) (map[string]bool, error) {
	secret, config := &corev1.Secret{}, &corev1.ConfigMap{}
	var err error
	switch kind {
	case "Secret":
		err = r.Live.Get(ctx, name, secret)
	case "PersistentVolumeClaim":
		err = r.Live.Get(ctx, name, &corev1.PersistentVolumeClaim{})
	default:
		err = r.Live.Get(ctx, name, config)
	}
	switch {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("reading %s %s: %w", kind, name, err)
	}
	keys := map[string]bool{}
	for _, key := range slices.Concat(slices.Collect(maps.Keys(secret.Data)), slices.Collect(maps.Keys(config.Data)), slices.Collect(maps.Keys(config.BinaryData))) {
		keys[key] = true
	}
	return keys, nil
}
