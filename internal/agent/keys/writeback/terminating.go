package writeback

import (
	"bytes"
	"context"
	"slices"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
)

// stopDeletions gives the terminating objects their earlier versions, except for volumes, which need their PVCs. A Namespace only loses its
// deletionTimestamp: that stops the namespace controller, while its phase still keeps other controllers from creating objects in it.
func (w *stagedWriter) stopDeletions(ctx context.Context) {
	if len(w.terminating) == 0 {
		return
	}
	var namespaces, crds, others []int
	for _, i := range w.terminating {
		switch object := kubeobject.Parse(w.steps[i].Value); {
		case object != nil && object.Is("Namespace"):
			namespaces = append(namespaces, i)
		case object != nil && object.Is("CustomResourceDefinition"):
			crds = append(crds, i)
		case object == nil || !object.Is("PersistentVolume"):
			others = append(others, i)
		}
	}
	w.each(ctx, namespaces, func(ctx context.Context, i int) (int64, error) {
		return Modify(ctx, w.etcd, w.steps[i].Key, func(kv *mvccpb.KeyValue) (*clientv3.Op, error) {
			current := kubeobject.Parse(kv.Value)
			if !w.steps[i].isOf(kv) || current.DeletionTimestamp == nil {
				return nil, nil
			}
			value, err := current.WithoutDeletion(true)
			return new(clientv3.OpPut(string(kv.Key), string(value))), err
		})
	})
	w.cancelDeletions(ctx, crds)
	w.cancelDeletions(ctx, others)
	// A controller that was in the middle of its work can mark an object again.
	w.pause(ctx, w.pace.Settle)
	w.cancelDeletions(ctx, others)
}

// terminatingOf returns the steps for terminating objects of a kind.
func (w *stagedWriter) terminatingOf(kind string) []int {
	return slices.DeleteFunc(slices.Clone(w.terminating), func(i int) bool {
		object := kubeobject.Parse(w.steps[i].Value)
		return object == nil || !object.Is(kind)
	})
}

func (w *stagedWriter) cancelDeletions(ctx context.Context, batch []int) {
	w.each(ctx, batch, func(ctx context.Context, i int) (int64, error) { return w.steps[i].cancelDeletion(ctx, w.etcd) })
}

// cancelDeletion writes the earlier version over a terminating object, or creates it if its deletion has ended meanwhile. It can be repeated.
func (s Step) cancelDeletion(ctx context.Context, etcd *clientv3.Client) (revision int64, err error) {
	written, err := Modify(ctx, etcd, s.Key, func(kv *mvccpb.KeyValue) (*clientv3.Op, error) {
		current := kubeobject.Parse(kv.Value)
		switch revision = kv.ModRevision; {
		case !s.isOf(kv):
			revision = changedMeanwhile
		case kubeobject.IsTerminating(current), current == nil && !bytes.Equal(kv.Value, s.Value):
			return new(clientv3.OpPut(string(kv.Key), string(s.Value))), nil
		}
		return nil, nil
	})
	switch {
	case err != nil || written > 0:
		return written, err
	case revision != 0:
		return revision, nil
	case kubeobject.DeletesData(kubeobject.Parse(s.Value)):
		return changedMeanwhile, nil // Its data is gone.
	}
	return s.write(ctx, etcd, false)
}

// isOf reports whether a key still has the object that the step restores.
func (s Step) isOf(kv *mvccpb.KeyValue) bool {
	return past.SameObject(past.Value{Bytes: s.Value, Created: s.Created}, past.ValueOf(kv, kv.ModRevision), kubeobject.Parse(s.Value), kubeobject.Parse(kv.Value))
}

// ReopenNamespaces finishes what an interrupted restore has begun for terminating Namespaces. Otherwise nothing could be created in them again.
func (r Writer) ReopenNamespaces(ctx context.Context, steps []Step) error {
	for _, step := range steps {
		if !step.Terminating || !isNamespace(step.Key) {
			continue
		}
		_, err := Modify(ctx, r.Etcd, step.Key, func(kv *mvccpb.KeyValue) (*clientv3.Op, error) {
			if current := kubeobject.Parse(kv.Value); !step.isOf(kv) || !kubeobject.IsTerminating(current) || current.DeletionTimestamp != nil {
				return nil, nil
			}
			return new(clientv3.OpPut(string(kv.Key), string(step.Value))), nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func isNamespace(key []byte) bool {
	return bytes.HasSuffix(key[:max(bytes.LastIndexByte(key, '/'), 0)], []byte("/"+kubeobject.Namespaces))
}
