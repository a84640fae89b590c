package preview

import (
	"context"
	"crypto/rand"
	"fmt"
	"strings"
	"sync"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	networkingv1 "k8s.io/api/networking/v1"
	policyv1 "k8s.io/api/policy/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// kubernetes is an API server in memory. The objects of the members are copied at the beginning, all others when they are first read. Nothing
// is ever written to the real one, of which it has only a reader.
type kubernetes struct {
	client.Client
	live client.Reader

	mutex sync.Mutex
	// deleted are objects that are not to be copied again.
	deleted map[string]bool
}

func copyOf(ctx context.Context, live client.Reader, cluster *v1alpha1.EtcdCluster) (*kubernetes, error) {
	objects := []client.Object{cluster}
	for _, list := range []client.ObjectList{&appsv1.StatefulSetList{}, &corev1.PodList{}, &corev1.ConfigMapList{}, &corev1.PersistentVolumeClaimList{}} {
		options := []client.ListOption{client.InNamespace(cluster.Namespace)}
		if _, claims := list.(*corev1.PersistentVolumeClaimList); !claims { // Members use claims by their names.
			options = append(options, client.MatchingLabels{v1alpha1.LabelCluster: cluster.Name})
		}
		if err := live.List(ctx, list, options...); err != nil {
			return nil, fmt.Errorf("reading the objects of EtcdCluster %s/%s: %w", cluster.Namespace, cluster.Name, err)
		}
		items, err := meta.ExtractList(list)
		if err != nil {
			return nil, err
		}
		for _, item := range items {
			if object, is := item.(client.Object); is && object.GetDeletionTimestamp() == nil { // Others are gone soon.
				object.SetFinalizers(nil)
				objects = append(objects, object)
			}
		}
	}
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{ // With all kinds of Kubernetes, making the copy would take most of the time.
		corev1.AddToScheme, appsv1.AddToScheme, discoveryv1.AddToScheme, policyv1.AddToScheme, networkingv1.AddToScheme, storagev1.AddToScheme, v1alpha1.AddToScheme,
	} {
		if err := add(scheme); err != nil {
			return nil, err
		}
	}
	k := &kubernetes{live: live, deleted: map[string]bool{}}
	k.Client = withReadCache(fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).WithInterceptorFuncs(interceptor.Funcs{
		Get: k.get, List: k.list, Create: k.create, Delete: k.delete, SubResourceCreate: k.createIn,
	}).Build())
	return k, nil
}

func newUID() types.UID { return types.UID("preview-" + strings.ToLower(rand.Text())) }

func (k *kubernetes) idOf(object client.Object, name client.ObjectKey) string {
	kind, _ := k.GroupVersionKindFor(object) // It is empty only of kinds that are never deleted.
	return kind.Kind + " " + name.String()
}

// get reads an object of the copy, and copies it first if it is not there.
func (k *kubernetes) get(ctx context.Context, in client.WithWatch, name client.ObjectKey, object client.Object, options ...client.GetOption) error {
	id := k.idOf(object, name)
	err := in.Get(ctx, name, object, options...)
	k.mutex.Lock()
	defer k.mutex.Unlock()
	if !apierrors.IsNotFound(err) || k.deleted[id] {
		return err
	}
	if err := k.live.Get(ctx, name, object, options...); err != nil {
		return err
	}
	object.SetResourceVersion("")
	if err := in.Create(ctx, object); err != nil && !apierrors.IsAlreadyExists(err) {
		return err
	}
	return in.Get(ctx, name, object, options...)
}

// list lists the objects of members, which are all in the copy. All others stay as they are.
func (k *kubernetes) list(ctx context.Context, in client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
	switch list.(type) {
	case *appsv1.StatefulSetList, *corev1.PodList, *corev1.ConfigMapList, *corev1.PersistentVolumeClaimList:
		return in.List(ctx, list, options...)
	}
	return k.live.List(ctx, list, options...)
}

func (k *kubernetes) create(ctx context.Context, in client.WithWatch, object client.Object, options ...client.CreateOption) error {
	object.SetUID(newUID())
	return in.Create(ctx, object, options...)
}

func (k *kubernetes) delete(ctx context.Context, in client.WithWatch, object client.Object, options ...client.DeleteOption) error {
	k.forget(object)
	return in.Delete(ctx, object, options...)
}

// createIn evicts a pod.
func (k *kubernetes) createIn(ctx context.Context, in client.Client, resource string, object, made client.Object, options ...client.SubResourceCreateOption) error {
	k.forget(object)
	return in.SubResource(resource).Create(ctx, object, made, options...)
}

func (k *kubernetes) forget(object client.Object) {
	k.mutex.Lock()
	defer k.mutex.Unlock()
	k.deleted[k.idOf(object, client.ObjectKeyFromObject(object))] = true
}
