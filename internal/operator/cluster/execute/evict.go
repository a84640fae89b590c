package execute

import (
	"context"
	"errors"
	"fmt"
	"net/http/httptrace"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

const (
	// evictionTimeout bounds the wait for a response. It is long because a canceled eviction can count against the PDB for two
	// minutes without deleting the pod.
	evictionTimeout = 15 * time.Second
	// evictionRetryLimit bounds the retries after a response with Retry-After. The client would block the worker for ten of them.
	evictionRetryLimit = 3 * time.Second
)

// evict deletes a pod as far as its disruption budget allows that
// (https://kubernetes.io/docs/concepts/scheduling-eviction/api-eviction/). Otherwise that is put off. It says that it has done
// nothing where there is nothing to ask: of a pod that several budgets are for the API server evicts nobody, for others neither.
//
// The precondition is the UID alone: with a resource version that does not hold any more the API server would count the pod
// against the budget for two minutes without deleting it.
func (w *Executor) evict(ctx context.Context, pod *corev1.Pod) (done bool, err error) {
	eviction := &policyv1.Eviction{
		ObjectMeta:    metav1.ObjectMeta{Namespace: pod.Namespace, Name: pod.Name},
		DeleteOptions: &metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &pod.UID}},
	}
	bounded, cancel := context.WithTimeout(ctx, evictionTimeout)
	defer cancel()
	bounded = httptrace.WithClientTrace(bounded, &httptrace.ClientTrace{
		GotFirstResponseByte: func() { time.AfterFunc(evictionRetryLimit, cancel) },
	})
	err = w.Client.SubResource("eviction").Create(bounded, pod, eviction)
	switch {
	case err == nil, apierrors.IsNotFound(err):
		return true, nil
	case apierrors.IsInternalError(err) && strings.Contains(err.Error(), severalBudgets):
		return false, nil
	case apierrors.IsTooManyRequests(err):
		return false, &kube.PostponedError{Err: fmt.Errorf("cannot evict pod %s/%s yet: %s", pod.Namespace, pod.Name, evictionRefusal(err))}
	case bounded.Err() != nil && ctx.Err() == nil:
		return false, &kube.PostponedError{Err: fmt.Errorf("cannot evict pod %s/%s yet: the API server delayed the request for more than %s", pod.Namespace, pod.Name, evictionRetryLimit)}
	}
	return false, fmt.Errorf("evicting pod %s/%s: %w", pod.Namespace, pod.Name, err)
}

// checkOthersReady does the PDB's check for a cluster that has disabled it, or whose PDB blocks all evictions. Otherwise a change that keeps
// pods from becoming ready while etcd is healthy, such as a crashing sidecar, would reach all members and leave the client Service without
// endpoints.
func (w *Executor) checkOthersReady(ctx context.Context, c resources.Cluster, target *corev1.Pod, needs int) error {
	if c.Spec.PodDisruptionBudget.Mode != v1alpha1.PodDisruptionBudgetDisabled && !c.BlocksEvictions() {
		return nil
	}
	pods, err := inventory.Pods(ctx, w.Live, c)
	if err != nil {
		return err
	}
	ready := 0
	for i := range pods {
		if pod := inventory.ObservePod(&pods[i]); inventory.IsMemberPod(c, &pods[i]) && pods[i].UID != target.UID && pod.Ready && !pod.Deleting {
			ready++
		}
	}
	if ready < needs {
		return &kube.PostponedError{Err: fmt.Errorf("cannot restart pod %s/%s yet: %d other pods are ready, and %d are required", target.Namespace, target.Name, ready, needs)}
	}
	return nil
}

// severalBudgets is in the API server's answer for a pod that several budgets are for. Its code, 500, is that of any failure as well, after
// which the budget has to be asked again (pkg/registry/core/pod/storage/eviction.go in Kubernetes).
const severalBudgets = "more than one PodDisruptionBudget"

// evictionRefusal is what the API server says, with the causes that it names.
func evictionRefusal(err error) string {
	said := []string{err.Error()}
	var status apierrors.APIStatus
	if errors.As(err, &status) && status.Status().Details != nil {
		for _, cause := range status.Status().Details.Causes {
			said = append(said, cause.Message)
		}
	}
	return strings.Join(said, " ")
}
