package inventory

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

func TestPredecessorClaims_AreFoundByServiceName(t *testing.T) {
	c := resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Name: "vault"}}}
	c.Spec.Services.Client.Name, c.Spec.Services.Aliases = "shop-etcd", []v1alpha1.ServiceAlias{{Name: "kv"}}
	for _, test := range []struct {
		pvc  metav1.ObjectMeta
		want bool
	}{
		{metav1.ObjectMeta{Name: "data-shop-etcd-0"}, true},
		{metav1.ObjectMeta{Name: "etcd-data-kv-12"}, true},
		{metav1.ObjectMeta{Name: "data-vault-0"}, false},
		{metav1.ObjectMeta{Name: "data-my-shop-etcd-0"}, false},
		{metav1.ObjectMeta{Name: "data-shop-etcd-0", Labels: map[string]string{v1alpha1.LabelCluster: "other"}}, false},
		{metav1.ObjectMeta{Name: "data-shop-etcd-0", Annotations: map[string]string{v1alpha1.AnnotationDismiss: "true"}}, false},
	} {
		pvc := &corev1.PersistentVolumeClaim{ObjectMeta: test.pvc, Spec: corev1.PersistentVolumeClaimSpec{VolumeName: "pv"}}
		if got := isPredecessorClaim(c, pvc); got != test.want {
			t.Errorf("%+v: got %t", test.pvc, got)
		}
	}
}
