package reconcile

import (
	"sync"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Memory holds one T for each object that a controller reconciles. The zero value is ready to use. An object has only one reconcile at a time,
// so a T needs a lock only for the fields that other goroutines use.
type Memory[T any] struct {
	mutex   sync.Mutex
	entries map[client.ObjectKey]*T
}

// Of returns the T of an object, which is empty at first.
func (m *Memory[T]) Of(name client.ObjectKey) *T {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if m.entries == nil {
		m.entries = map[client.ObjectKey]*T{}
	}
	if m.entries[name] == nil {
		m.entries[name] = new(T)
	}
	return m.entries[name]
}

// Forget drops the T of an object. A controller calls it when the object is gone.
func (m *Memory[T]) Forget(name client.ObjectKey) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	delete(m.entries, name)
}

// Len returns the number of objects that have a T.
func (m *Memory[T]) Len() int {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	return len(m.entries)
}
