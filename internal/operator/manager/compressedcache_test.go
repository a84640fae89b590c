package manager

import (
	"os"
	"reflect"
	"strconv"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// rendered is the StatefulSet of a member as it comes from the API server.
func rendered(t *testing.T, file string) *appsv1.StatefulSet {
	t.Helper()
	text, err := os.ReadFile("../resources/testdata/" + file + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	set := &appsv1.StatefulSet{}
	_, member, _ := strings.Cut(string(text), "kind: StatefulSet\n")
	if err := yaml.UnmarshalStrict([]byte(member), set); err != nil {
		t.Fatal(err)
	}
	now := metav1.Unix(1_900_000_000, 0)
	set.UID, set.ResourceVersion, set.Generation, set.CreationTimestamp, set.DeletionTimestamp = "7f3c", "42", 3, now, &now
	set.OwnerReferences, set.Finalizers = []metav1.OwnerReference{{Kind: "EtcdCluster", Name: "demo"}}, []string{"example.org/hold"}
	return set
}

// TestObjectsShareTheirLabels, if they have the same ones, and the packer keeps none for ever.
func TestObjectsShareTheirLabels(t *testing.T) {
	var p packer
	of := func(cluster string) uintptr {
		shared := p.sharedLabels(map[string]string{"app": "etcd", "cluster": cluster})
		if len(shared) != 2 || shared["cluster"] != cluster {
			t.Fatalf("objects of %s have the labels %v", cluster, shared)
		}
		return reflect.ValueOf(shared).Pointer()
	}
	if first, other := of("a"), of("b"); of("a") != first || other == first {
		t.Error("objects share their labels with the wrong ones")
	}
	for n := range 3 * mostLabels {
		of(strconv.Itoa(n))
	}
	if len(p.labels) > mostLabels {
		t.Errorf("%d sets of labels are remembered", len(p.labels))
	}
}

// TestCachesPackObjects: who hears of an object, or reads it, learns all that it said, and it takes a fraction of the memory.
func TestCachesPackObjects(t *testing.T) {
	var p packer
	for i, file := range []string{"default", "everything", "default"} {
		set, want := rendered(t, file), rendered(t, file)
		set.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: "somebody"}}
		object, err := p.transform(set)
		if err != nil {
			t.Fatal(err)
		}
		if again, err := p.transform(object); err != nil || again != object {
			t.Errorf("%s: packed twice it is %v, %v", file, again, err)
		}
		small := object.(*packed)
		if got := small.DeepCopyObject(); !equality.Semantic.DeepEqual(got, want) {
			t.Errorf("%s: it comes out as\n%v, and was\n%v", file, got, want)
		}
		told := func(o client.Object) []any {
			return []any{
				o.GetNamespace(), o.GetName(), o.GetUID(), o.GetResourceVersion(), o.GetGeneration(), o.GetLabels(), o.GetAnnotations(), o.GetFinalizers(), o.GetOwnerReferences(),
				o.GetCreationTimestamp(), o.GetDeletionTimestamp(), o.GetManagedFields(), o.GetGenerateName(), o.GetSelfLink(), o.GetDeletionGracePeriodSeconds(),
			}
		}
		if got, want := told(small), told(want); !equality.Semantic.DeepEqual(got, want) {
			t.Errorf("%s: who hears of it is told\n%v, and not\n%v", file, got, want)
		}
		if whole, err := want.Marshal(); err != nil || i > 1 && len(small.text) > len(whole)/10 {
			t.Errorf("%s: %d of %d bytes are left (%v)", file, len(small.text), len(whole), err)
		}
	}
	cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Name: "demo"}}
	if got, err := p.transform(cluster); err != nil || got != any(cluster) {
		t.Errorf("an object that is no protocol buffer becomes %v, %v", got, err)
	}
}
