package inventory

import (
	"context"
	"errors"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

func newVault() resources.Cluster {
	meta := metav1.ObjectMeta{Namespace: "shop", Name: "vault", CreationTimestamp: metav1.Unix(1.8e9, 0)}
	c := resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{ObjectMeta: meta}}
	c.Spec.Services.Client.Name, c.Spec.Services.Aliases = "shop-etcd", []v1alpha1.ServiceAlias{{Name: "kv"}}
	return c
}

func boundPVC(name string, labels, annotations map[string]string) *corev1.PersistentVolumeClaim {
	return &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name, UID: "old", Labels: labels, Annotations: annotations},
		Spec:       corev1.PersistentVolumeClaimSpec{VolumeName: "pv"},
	}
}

func retainedPV(pvc string, changes ...func(*corev1.PersistentVolume)) *corev1.PersistentVolume {
	pv := &corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: "pv"}, Spec: corev1.PersistentVolumeSpec{
		PersistentVolumeReclaimPolicy: corev1.PersistentVolumeReclaimRetain,
		ClaimRef:                      &corev1.ObjectReference{Namespace: "shop", Name: pvc, UID: "old"},
	}}
	for _, change := range changes {
		change(pv)
	}
	return pv
}

// newAPI avoids the default type converter, which parses Kubernetes' whole schema for each client.
func newAPI() *fake.ClientBuilder {
	return fake.NewClientBuilder().WithTypeConverters(managedfields.NewDeducedTypeConverter())
}

func countFound(t *testing.T, c resources.Cluster, objects ...client.Object) int {
	t.Helper()
	api := newAPI().WithObjects(objects...).Build()
	found, err := new(VolumeSearch).Find(t.Context(), &kube.Reader{Cache: api, Live: api}, c)
	if err != nil || len(found) > 0 && found[0].ID != "pvc-old" {
		t.Fatalf("found %+v: %v", found, err)
	}
	return len(found)
}

func TestVolumeSearch_MatchesVolumes(t *testing.T) {
	type pv = corev1.PersistentVolume
	type objects = []client.Object
	const own, other = "data-vault-3-0", "data-shop-etcd-0"
	set := func(name string) client.Object {
		return &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name}, Spec: appsv1.StatefulSetSpec{
			VolumeClaimTemplates: []corev1.PersistentVolumeClaim{{ObjectMeta: metav1.ObjectMeta{Name: "data"}}},
		}}
	}
	deleted, ofEarlier := boundPVC(own, nil, nil), boundPVC(own, nil, nil)
	deleted.DeletionTimestamp, deleted.Finalizers = new(metav1.Now()), []string{"kubernetes.io/pvc-protection"}
	ofEarlier.OwnerReferences = []metav1.OwnerReference{{UID: "earlier"}}
	later := metav1.NewTime(newVault().CreationTimestamp.Add(time.Minute))
	for name, test := range map[string]struct {
		objects objects
		want    int
	}{
		"any volume name":          {objects{boundPVC("storage-shop-etcd-0", nil, nil)}, 1},
		"an alias":                 {objects{boundPVC("etcd-data-kv-12", nil, nil)}, 1},
		"the cluster's name":       {objects{boundPVC("data-vault-0", nil, nil)}, 0},
		"the old StatefulSet":      {objects{boundPVC(other, nil, nil), set("shop-etcd")}, 1},
		"another StatefulSet":      {objects{boundPVC("data-my-shop-etcd-0", nil, nil), set("my-shop-etcd")}, 0},
		"another EtcdCluster":      {objects{boundPVC(other, map[string]string{v1alpha1.LabelCluster: "a"}, nil)}, 0},
		"a dismissed PVC":          {objects{boundPVC(other, nil, map[string]string{v1alpha1.AnnotationDismiss: "true"})}, 0},
		"a PVC and its PV":         {objects{boundPVC(other, nil, nil), retainedPV(other)}, 1},
		"a predecessor's PV":       {objects{retainedPV(other)}, 1},
		"a member's PV":            {objects{retainedPV(own)}, 1},
		"a PV that is in use":      {objects{retainedPV(own), boundPVC(own, nil, nil)}, 0},
		"its PVC is being deleted": {objects{retainedPV(own), deleted}, 1},
		"its PVC's owner is gone":  {objects{retainedPV(own), ofEarlier}, 1},
		"a reserved PV":            {objects{retainedPV(own, func(v *pv) { v.Spec.ClaimRef.UID = "" })}, 0},
		"another namespace":        {objects{retainedPV(own, func(v *pv) { v.Spec.ClaimRef.Namespace = "a" })}, 0},
		"a PV that is not kept":    {objects{retainedPV(own, func(v *pv) { v.Spec.PersistentVolumeReclaimPolicy = "Delete" })}, 0},
		"a PV of a failed restore": {objects{retainedPV(own, func(v *pv) { v.CreationTimestamp = later })}, 0},
	} {
		if got := countFound(t, newVault(), test.objects...); got != test.want {
			t.Errorf("%s: found %d volumes, want %d", name, got, test.want)
		}
	}
}

func TestVolumeSearch_AppliesToClusters(t *testing.T) {
	type cluster = resources.Cluster
	for name, test := range map[string]struct {
		change func(cluster)
		want   int
	}{
		"a leftover bootstrap": {func(c cluster) { c.Spec.Bootstrap = &v1alpha1.BootstrapSpec{} }, 1},
		"an empty store":       {func(c cluster) { c.Status.Recovery = &v1alpha1.RecoveryStatus{InitialData: "Empty"} }, 1},
		"data from the store":  {func(c cluster) { c.Status.Recovery = &v1alpha1.RecoveryStatus{InitialData: "Latest"} }, 0},
		"in memory":            {func(c cluster) { c.Spec.Storage.Medium = v1alpha1.StorageMediumMemory }, 0},
		"a drill":              {func(c cluster) { c.Labels = map[string]string{v1alpha1.LabelDrillOf: "a"} }, 0},
		"dismissed":            {func(c cluster) { c.Lifecycle().DismissVolume("pvc-old") }, 0},
		"another is dismissed": {func(c cluster) { c.Lifecycle().DismissVolume("pvc-older") }, 1},
		"the store is ignored": {func(c cluster) { c.Lifecycle().Choose(nil) }, 1},
		"a confirmed bootstrap": {func(c cluster) {
			c.Spec.Bootstrap = &v1alpha1.BootstrapSpec{}
			c.Lifecycle().Choose(nil)
		}, 0},
	} {
		c := newVault()
		test.change(c)
		if got := countFound(t, c, retainedPV("data-vault-0-0")); got != test.want {
			t.Errorf("%s: found %d volumes, want %d", name, got, test.want)
		}
		if links := c.Lifecycle().Dismissals(); len(links) > 0 {
			t.Errorf("%s: the store would get the links %+v", name, links)
		}
	}
}

func TestVolumeSearch_ListsPVsOnce(t *testing.T) {
	for _, response := range []error{nil, apierrors.NewForbidden(corev1.Resource("persistentvolumes"), "", errors.New("no role"))} {
		lists, search := 0, &VolumeSearch{}
		api := newAPI().WithInterceptorFuncs(interceptor.Funcs{
			List: func(_ context.Context, _ client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
				if _, pvs := list.(*corev1.PersistentVolumeList); !pvs {
					return nil
				}
				lists++
				return response
			},
		}).Build()
		for range 3 {
			if _, err := search.Find(t.Context(), &kube.Reader{Cache: api, Live: api}, newVault()); err != nil || lists != 1 {
				t.Errorf("response %v: %d lists, error %v", response, lists, err)
			}
		}
	}
}
