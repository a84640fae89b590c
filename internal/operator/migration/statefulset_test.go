package migration_test

import (
	"context"
	"errors"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

func TestStopSourceMember_ShortensGracePeriodOfRemovedMember(t *testing.T) {
	for name, test := range map[string]struct {
		removeVia string
		foreign   bool
		rejection error
		wantGrace int64
	}{
		"removed member":           {removeVia: "demo-0", wantGrace: 1},
		"member that still votes":  {},
		"pod of another owner":     {removeVia: "demo-0", foreign: true},
		"deletion that is refused": {removeVia: "demo-0", rejection: errors.New("denied by a policy"), wantGrace: 1},
	} {
		t.Run(name, func(t *testing.T) {
			set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "old", UID: "set"}}
			pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "old-0"}}
			if !test.foreign {
				pod.OwnerReferences = append(pod.OwnerReferences, *metav1.NewControllerRef(set, appsv1.SchemeGroupVersion.WithKind("StatefulSet")))
			}
			var grace int64
			api := fake.NewClientBuilder().WithObjects(set, pod).WithInterceptorFuncs(interceptor.Funcs{
				Delete: func(_ context.Context, _ client.WithWatch, _ client.Object, options ...client.DeleteOption) error {
					grace = *(&client.DeleteOptions{}).ApplyOptions(options).GracePeriodSeconds
					return test.rejection
				},
			}).Build()
			cluster := resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "demo"}}}
			step := plan.StopSourceMember{StatefulSet: "old", UID: "set", Replicas: 1, Pod: "old-0", RemoveVia: test.removeVia}

			err := migration.StopSourceMember(t.Context(), &kube.Writer{Client: api, Live: api}, cluster, step)

			if err := errors.Join(err, api.Get(t.Context(), client.ObjectKeyFromObject(set), set)); err != nil {
				t.Fatal(err)
			}
			if grace != test.wantGrace || set.Spec.Replicas == nil || *set.Spec.Replicas != 0 {
				t.Errorf("grace period %d and replicas %v, want %d and 0", grace, set.Spec.Replicas, test.wantGrace)
			}
		})
	}
}
