package objects

import (
	"context"
	"hash/maphash"
	"strings"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// present has all objects of a control plane at one revision, except for Events. Most have only their identity, owners and finalizers.
type present struct {
	objects map[string]liveObject
	// addresses are the Services that use each ClusterIP and node port.
	addresses map[string]string
}

type liveObject struct {
	stored
	digest      uint64
	terminating bool
}

var digestSeed = maphash.MakeSeed()

// objectScope selects the objects of a control plane, except for Events.
func (c controlPlane) objectScope(keep func(path string, key kubeobject.Key, value []byte) bool) past.Scope {
	events := string(c) + "/events/"
	return past.Scope{
		Selector: task.Selector{Prefixes: []string{string(c) + "/"}},
		Keep: func(path, value []byte) bool {
			key, is := kubeobject.ParseKey(string(c), string(path))
			return is && key.Directory != "events" && (keep == nil || keep(string(path), key, value))
		},
		Skip: func(path string) string {
			if strings.HasPrefix(path, events) {
				return clientv3.GetPrefixRangeEnd(events)
			}
			return ""
		},
	}
}

// readPresent reads the live objects. If inspect is not nil, it gets each of them whole.
func (c controlPlane) readPresent(ctx context.Context, etcd *clientv3.Client, inspect func(stored)) (present, error) {
	p := present{objects: map[string]liveObject{}, addresses: map[string]string{}}
	_, revision, err := past.Position(ctx, etcd)
	if err != nil {
		return p, err
	}
	return p, past.ScanLive(ctx, etcd, c.objectScope(nil), revision, func(kv *mvccpb.KeyValue) {
		live := liveObject{stored: c.parse(string(kv.Key), past.ValueOf(kv, kv.ModRevision)), digest: maphash.Bytes(digestSeed, kv.Value)}
		if inspect != nil {
			inspect(live.stored)
		}
		for _, address := range addressesOf(live.Object) {
			p.addresses[address] = live.key.Namespace + "/" + live.key.Name
		}
		if live.terminating = kubeobject.IsTerminating(live.Object); !live.terminating && live.key.Directory != kubeobject.PVs {
			live.Bytes, live.Object = nil, identityOf(live.Object)
		}
		p.objects[live.path] = live
	})
}

func identityOf(object *kubeobject.Object) *kubeobject.Object {
	if object == nil {
		return nil
	}
	return &kubeobject.Object{PartialObjectMetadata: metav1.PartialObjectMetadata{
		TypeMeta: object.TypeMeta, ObjectMeta: metav1.ObjectMeta{Name: object.Name, UID: object.UID, OwnerReferences: object.OwnerReferences, Finalizers: object.Finalizers},
	}}
}

// has reports whether the object has exactly this value.
func (l liveObject) has(value []byte) bool {
	return l.exists() && l.digest == maphash.Bytes(digestSeed, value)
}

// is reports whether this is a version of another object.
func (l liveObject) is(other stored) bool {
	return l.exists() && (l.has(other.Bytes) || sameObject(l.stored, other))
}

func sameObject(a, b stored) bool { return past.SameObject(a.Value, b.Value, a.Object, b.Object) }

// readObject returns the whole live object, which may not exist.
func (c controlPlane) readObject(ctx context.Context, etcd *clientv3.Client, path string) (stored, error) {
	current, err := past.Get(ctx, etcd, path)
	if err != nil || len(current.Kvs) == 0 {
		return stored{}, err
	}
	return c.parse(path, past.ValueOf(current.Kvs[0], current.Kvs[0].ModRevision)), nil
}
