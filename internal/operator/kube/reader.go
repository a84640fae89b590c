// Package kube has what all controllers need to read and write Kubernetes objects: cached and live reads, events, server-side apply,
// and writes with preconditions.
package kube

import (
	"context"
	"fmt"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// Reader reads Kubernetes objects for one controller.
type Reader struct {
	// Cache reads the operator's own objects, and may lag.
	Cache client.Reader
	// Live reads from the API server.
	Live client.Reader
	// DryRun sends writes that the API server checks, but does not store. It is nil outside the operator.
	DryRun client.Writer
	// Domain is the DNS domain of the Kubernetes cluster.
	Domain string
	// Operator identifies the operator's own pods.
	Operator resources.Operator
	Now      func() time.Time
	// OpenShift reports whether pods must run with the IDs of their namespace.
	OpenShift bool

	// clock records since when the controller has been watching. clocksOfShares has one for each namespace that another operator had before.
	clock          steadyClock
	clocksOfShares sync.Map
}

// Cluster is an EtcdCluster with the names of everything that belongs to it. Objects are built from its [target] only.
func (r *Reader) Cluster(cluster *v1alpha1.EtcdCluster) resources.Cluster {
	return resources.Cluster{EtcdCluster: cluster, Domain: r.Domain, Operator: r.Operator}
}

// Read reads an object that may not exist.
func Read(ctx context.Context, from client.Reader, name client.ObjectKey, into client.Object) (exists bool, err error) {
	err = from.Get(ctx, name, into)
	if err != nil && !apierrors.IsNotFound(err) {
		return false, fmt.Errorf("reading %s %s: %w", naming.KindOf(into), name, err)
	}
	return err == nil, nil
}

// ReadPVC reads a claim; nil if there is none.
func ReadPVC(ctx context.Context, from client.Reader, namespace, name string) (*corev1.PersistentVolumeClaim, error) {
	claim := &corev1.PersistentVolumeClaim{}
	switch err := from.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, claim); {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("reading PVC %s/%s: %w", namespace, name, err)
	}
	return claim, nil
}
