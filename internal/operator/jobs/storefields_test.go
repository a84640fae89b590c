package jobs_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/randfill"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// accessFields are the fields of stores that do not change which objects a store has.
var accessFields = []string{
	"region", "pathStyle", "credentialsSecret", "caSecret", "workloadIdentityProvider",
	"serverSideEncryption", "kmsKeyID", "kmsKeyName", "encryptionScope",
}

func TestStores_ClassifyEveryField(t *testing.T) {
	random := randfill.NewWithSeed(1).NilChance(0)
	for kind := range reflect.TypeFor[v1alpha1.BackupStore]().Fields() {
		for field := range kind.Type.Elem().Fields() {
			var empty, changed v1alpha1.BackupStore
			reflect.ValueOf(&empty).Elem().FieldByName(kind.Name).Set(reflect.New(kind.Type.Elem()))
			empty.DeepCopyInto(&changed)
			for value := reflect.ValueOf(changed).FieldByName(kind.Name).Elem().FieldByName(field.Name); value.IsZero(); {
				random.Fill(value.Addr().Interface())
			}
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			access := slices.Contains(accessFields, name)
			if jobs.SameStore(&empty, &changed) != access || jobs.SamePlace(&empty, &changed) != (access || name == "endpoint") {
				t.Errorf("%s.%s: add it to placeFields in store.go if it selects the objects, or else to accessFields here", kind.Name, name)
			}
			if reflect.DeepEqual(jobs.StoreOf(empty).Described, task.Store{}) {
				t.Fatalf("agents do not get the store %s: add it to task.Store with the same JSON name", kind.Name)
			}
		}
	}
}
