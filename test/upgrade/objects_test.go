package upgrade

import (
	"context"
	"encoding/json"
	"maps"
	"path"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/preview"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/specs"
)

// objects is the content of a namespace, by "Kind/name".
type objects map[string]json.RawMessage

func kindOf(object any) string { return reflect.TypeOf(object).Elem().Name() }

func (o objects) ofKind(kind string) (items []json.RawMessage) {
	for _, name := range slices.Sorted(maps.Keys(o)) {
		if strings.HasPrefix(name, kind+"/") {
			items = append(items, o[name])
		}
	}
	return items
}

func all[T any](o objects) []T { return convert[[]T](o.ofKind(kindOf(new(T)))) }

func (o objects) cluster() *v1alpha1.EtcdCluster { return &all[v1alpha1.EtcdCluster](o)[0] }

// withoutCluster returns what the garbage collector leaves after the EtcdCluster is deleted.
func (o objects) withoutCluster() objects {
	left := maps.Clone(o)
	maps.DeleteFunc(left, func(name string, object json.RawMessage) bool {
		return name == "EtcdCluster/"+key.Name || len(convert[metav1.PartialObjectMetadata](object).OwnerReferences) > 0
	})
	return left
}

// referenced has the objects that generated specs name.
var referenced = objects{
	"StorageClass/standard":                 json.RawMessage(`{"allowVolumeExpansion": true}`),
	"StorageClass/" + specs.OtherClass:      json.RawMessage(`{}`),
	"ConfigMap/" + specs.Files:              json.RawMessage(`{"data": {"a": "a"}}`),
	"Secret/" + specs.Files:                 json.RawMessage(`{"data": {"a": "YQ=="}}`),
	"PersistentVolumeClaim/" + specs.Shared: json.RawMessage(`{}`),
	"ServiceAccount/" + specs.Account:       json.RawMessage(`{}`),
	"ServiceAccount/default":                json.RawMessage(`{}`),
}

// server serves objects to a simulation, which reads each object before it writes it.
type server struct {
	client.Client
	stored objects
	read   sync.Map
}

func (s *server) Get(_ context.Context, name client.ObjectKey, object client.Object, _ ...client.GetOption) error {
	id := kindOf(object) + "/" + name.Name
	stored := referenced[id]
	if stored == nil {
		s.read.Store(id, reflect.TypeOf(object).Elem())
		stored = s.stored[id]
	}
	if stored == nil {
		return apierrors.NewNotFound(corev1.Resource(kindOf(object)), name.Name)
	}
	object.SetNamespace(name.Namespace)
	object.SetName(name.Name)
	return json.Unmarshal(stored, object)
}

func (s *server) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	if _, untyped := list.(*unstructured.UnstructuredList); untyped {
		return nil
	}
	kind := strings.TrimSuffix(kindOf(list), "List")
	for id := range s.stored {
		if strings.HasPrefix(id, kind+"/") {
			s.read.Store(id, reflect.ValueOf(list).Elem().FieldByName("Items").Type().Elem())
		}
	}
	return json.Unmarshal(must(json.Marshal(map[string]any{"items": s.stored.ofKind(kind)})), list)
}

// Create admits the dry runs of the preflight check.
func (*server) Create(context.Context, client.Object, ...client.CreateOption) error { return nil }

// simulate runs the operator until it has nothing left to do. etcd starts with the members and the data in the status of before.
func (o objects) simulate(before, cluster *v1alpha1.EtcdCluster, hour int) (objects, *preview.Preview) {
	ctx, live := context.Background(), &server{stored: o}
	live.read.Store("EtcdCluster/"+key.Name, reflect.TypeFor[v1alpha1.EtcdCluster]())
	result, simulated, err := preview.Simulate(ctx, live, before, cluster, epoch.Add(time.Duration(hour)*time.Hour))
	check(err)
	after := maps.Clone(o)
	for id, kind := range live.read.Range {
		object := reflect.New(kind.(reflect.Type)).Interface().(client.Object)
		if delete(after, id.(string)); simulated.Get(ctx, client.ObjectKey{Namespace: key.Namespace, Name: path.Base(id.(string))}, object) == nil {
			after[id.(string)] = must(json.Marshal(object))
		}
	}
	return after, result
}
