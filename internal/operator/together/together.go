// Package together does several things at the same time.
package together

import (
	"fmt"
	"runtime/debug"
	"sync"
	"sync/atomic"

	"sigs.k8s.io/controller-runtime/pkg/log"
)

// Group has functions run at the same time. If one of them panics, so does whoever waits for them, and can recover. In a goroutine alone a panic ends the
// program: the operator would look after no cluster any more for what is wrong with one.
type Group struct {
	running sync.WaitGroup
	// panicked is what the first panic said, and where that was.
	panicked atomic.Pointer[string]
}

// Alone is for goroutines for which nobody waits: it runs a function there, and is whether that has come to its end. If it panics, the log says so.
func Alone(what string, do func()) (ended bool) {
	defer func() {
		if why := recover(); why != nil {
			log.Log.Error(fmt.Errorf("panic: %v", why), what+" stopped", "stack", string(debug.Stack()))
		}
	}()
	do()
	return true
}

// Go runs a function in a goroutine of its own.
func (g *Group) Go(do func()) {
	g.running.Go(func() {
		defer func() {
			if why := recover(); why != nil {
				said := fmt.Sprintf("%v\n\n%s", why, debug.Stack())
				g.panicked.CompareAndSwap(nil, &said)
			}
		}()
		do()
	})
}

// Wait waits until all have ended.
func (g *Group) Wait() {
	g.running.Wait()
	if said := g.panicked.Load(); said != nil {
		panic(*said)
	}
}
