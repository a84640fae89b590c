//go:build linux

package environment

import (
	"os"
	"testing"
)

// Interceptor replaces the start of a container. It can call start at once, later or never, and can wrap the process.
// It must not block. The container is reported as running from its return.
type Interceptor func(container Container, start func() (Running, error)) (Running, error)

// Intercept passes the start of each container in a namespace to an interceptor until the test ends.
func (e *Environment) Intercept(t testing.TB, namespace string, interceptor Interceptor) {
	e.agent.interceptors.Store(namespace, interceptor)
	t.Cleanup(func() { e.agent.interceptors.Delete(namespace) })
}

// startContainer starts a container, through the interceptor of its namespace if there is one.
func (a *nodeAgent) startContainer(runner Runner, tag string, container Container) (Running, error) {
	stored, _ := a.interceptors.Load(container.Namespace)
	interceptor, found := stored.(Interceptor)
	if !found {
		return runner.Start(tag, container)
	}
	return interceptor(container, func() (Running, error) {
		// The caller may have closed the log by now.
		log, err := os.OpenFile(container.Log.Name(), os.O_WRONLY|os.O_APPEND, 0)
		if err != nil {
			return nil, err
		}
		defer func() { _ = log.Close() }()
		container.Log = log
		return runner.Start(tag, container)
	})
}
