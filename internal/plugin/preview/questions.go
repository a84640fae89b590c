package preview

import (
	"context"
	"fmt"
	"reflect"
	"sync"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// questions asks the API server each question once. A preview is about one moment, but it plays hundreds of rounds, and each would ask the same again: it
// took as long as the answers of a server that is far away.
type questions struct {
	live    client.Reader
	mutex   sync.Mutex
	answers map[string]answer
}

type answer struct {
	object runtime.Object
	err    error
}

// Get implements client.Reader.
func (q *questions) Get(ctx context.Context, name client.ObjectKey, object client.Object, options ...client.GetOption) error {
	return q.once(fmt.Sprint("get ", name), object, func() error { return q.live.Get(ctx, name, object, options...) })
}

// List implements client.Reader.
func (q *questions) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	return q.once(fmt.Sprint("list ", (&client.ListOptions{}).ApplyOptions(options)), list, func() error { return q.live.List(ctx, list, options...) })
}

func (q *questions) once(question string, into runtime.Object, ask func() error) error {
	q.mutex.Lock()
	defer q.mutex.Unlock()
	question = fmt.Sprintf("%s %T %v", question, into, into.GetObjectKind().GroupVersionKind())
	known, is := q.answers[question]
	if !is {
		err := ask()
		known = answer{into.DeepCopyObject(), err}
		q.answers[question] = known
	}
	reflect.ValueOf(into).Elem().Set(reflect.ValueOf(known.object.DeepCopyObject()).Elem())
	return known.err
}
