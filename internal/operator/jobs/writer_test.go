package jobs_test

import (
	"context"
	"errors"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

func TestPrepare_OmitsAnEstimatedRequestThatTheNamespaceForbids(t *testing.T) {
	for quota, want := range map[string]string{"1Gi": "372Mi", "256Mi": "128Mi"} {
		admit := func(_ context.Context, _ client.WithWatch, object client.Object, _ ...client.CreateOption) error {
			if pod, is := object.(*corev1.Pod); is && pod.Spec.Containers[0].Resources.Requests.Memory().Cmp(resource.MustParse(quota)) > 0 {
				return apierrors.NewForbidden(corev1.Resource("pods"), pod.Name, errors.New("exceeded quota"))
			}
			return nil
		}
		api := fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{Create: admit}).Build()
		agent := jobs.Agent{Namespace: "default", Name: "undo", Keys: 500_000, KeysEstimated: true}
		job, err := jobs.Prepare(t.Context(), &kube.Writer{Client: api, Live: api}, agent)
		if err != nil {
			t.Fatal(err)
		}
		// With another hash, the Job would be replaced again and again.
		if got := job.Spec.Template.Spec.Containers[0].Resources.Requests.Memory().String(); got != want || job.Annotations[naming.AnnotationAgentHash] != agent.Hash() {
			t.Errorf("with a quota of %s, got a request of %s and the annotations %v, want %s", quota, got, job.Annotations, want)
		}
	}
}
