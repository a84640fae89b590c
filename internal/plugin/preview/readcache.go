package preview

import (
	"context"
	"reflect"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

// readCache keeps the results of reads until an object of their kind is written. The fake client encodes each object twice
// to read it, which would take most of a preview's time.
type readCache struct {
	live  client.Reader
	kinds sync.Map
}

func kindOf(object any) string {
	if untyped, is := object.(interface{ GetKind() string }); is {
		return untyped.GetKind()
	}
	return strings.TrimSuffix(reflect.TypeOf(object).Elem().Name(), "List")
}

func (r *readCache) of(object any) client.Reader {
	cached, _ := r.kinds.LoadOrStore(kindOf(object), &questions{live: r.live, answers: map[string]answer{}})
	reader, _ := cached.(client.Reader)
	return reader
}

func (r *readCache) wrote(object any, err error) error {
	r.kinds.Delete(kindOf(object))
	return err
}

func withReadCache(live client.WithWatch) client.Client {
	r := &readCache{live: live}
	return interceptor.NewClient(live, interceptor.Funcs{
		Get: func(ctx context.Context, _ client.WithWatch, name client.ObjectKey, o client.Object, options ...client.GetOption) error {
			return r.of(o).Get(ctx, name, o, options...)
		},
		List: func(ctx context.Context, _ client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			return r.of(list).List(ctx, list, options...)
		},
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, options ...client.CreateOption) error {
			return r.wrote(o, c.Create(ctx, o, options...))
		},
		Update: func(ctx context.Context, c client.WithWatch, o client.Object, options ...client.UpdateOption) error {
			return r.wrote(o, c.Update(ctx, o, options...))
		},
		Delete: func(ctx context.Context, c client.WithWatch, o client.Object, options ...client.DeleteOption) error {
			return r.wrote(o, c.Delete(ctx, o, options...))
		},
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, options ...client.PatchOption) error {
			return r.wrote(o, c.Patch(ctx, o, patch, options...))
		},
		Apply: func(ctx context.Context, c client.WithWatch, o runtime.ApplyConfiguration, options ...client.ApplyOption) error {
			return r.wrote(o, c.Apply(ctx, o, options...))
		},
		SubResourceCreate: func(ctx context.Context, c client.Client, name string, o, body client.Object, options ...client.SubResourceCreateOption) error {
			return r.wrote(o, c.SubResource(name).Create(ctx, o, body, options...))
		},
		SubResourceUpdate: func(ctx context.Context, c client.Client, name string, o client.Object, options ...client.SubResourceUpdateOption) error {
			return r.wrote(o, c.SubResource(name).Update(ctx, o, options...))
		},
		SubResourcePatch: func(ctx context.Context, c client.Client, name string, o client.Object, patch client.Patch, options ...client.SubResourcePatchOption) error {
			return r.wrote(o, c.SubResource(name).Patch(ctx, o, patch, options...))
		},
	})
}
