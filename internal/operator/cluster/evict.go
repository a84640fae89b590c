package cluster

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
)

// evictionTimeout bounds an eviction. Where the API server says when to ask again the client waits for that by itself, ten times, which
// would keep others from being looked after.
const evictionTimeout = 3 * time.Second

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
	err = w.Client.SubResource("eviction").Create(bounded, pod, eviction)
	switch {
	case err == nil, apierrors.IsNotFound(err):
		return true, nil
	case apierrors.IsInternalError(err) && strings.Contains(err.Error(), severalBudgets):
		return false, nil
	case apierrors.IsTooManyRequests(err):
		return false, &kube.PostponedError{Err: fmt.Errorf("cannot evict pod %s/%s yet: %s", pod.Namespace, pod.Name, evictionRefusal(err))}
	case bounded.Err() != nil && ctx.Err() == nil:
		return false, &kube.PostponedError{Err: fmt.Errorf("cannot evict pod %s/%s yet: the API server delayed the request for more than %s", pod.Namespace, pod.Name, evictionTimeout)}
	}
	return false, fmt.Errorf("evicting pod %s/%s: %w", pod.Namespace, pod.Name, err)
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
