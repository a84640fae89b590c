//go:build integration

package operator

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/environment"
)

// containerHolds delays the start or the termination of selected containers in a namespace.
type containerHolds struct {
	mutex sync.Mutex
	all   []*containerHold
}

// containerHold delays the containers that it matches until it is released.
type containerHold struct {
	matches func(environment.Container) bool
	// atTermination delays SIGTERM instead of the start.
	atTermination bool
	// kills makes each matching container exit as after SIGKILL, also after the release.
	kills atomic.Bool
	// pod is the name of the last pod that was delayed.
	pod      atomic.Pointer[string]
	released chan struct{}
	release  func()
}

func (h *containerHolds) add(matches func(environment.Container) bool, atTermination bool) *containerHold {
	hold := &containerHold{matches: matches, atTermination: atTermination, released: make(chan struct{})}
	hold.release = sync.OnceFunc(func() { close(hold.released) })
	h.mutex.Lock()
	defer h.mutex.Unlock()
	h.all = append(h.all, hold)
	return hold
}

// find returns the first hold that applies to a container, or nil.
func (h *containerHolds) find(container environment.Container, atTermination bool) *containerHold {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	for _, hold := range h.all {
		if hold.atTermination == atTermination && hold.isActive() && hold.matches(container) {
			hold.pod.Store(&container.Pod)
			return hold
		}
	}
	return nil
}

func (h *containerHold) isActive() bool {
	select {
	case <-h.released:
		return h.kills.Load()
	default:
		return true
	}
}

// heldPod returns the name of the last pod that was delayed, or "".
func (h *containerHold) heldPod() string {
	if pod := h.pod.Load(); pod != nil {
		return *pod
	}
	return ""
}

// isHolding returns an error until a container has been delayed.
func (h *containerHold) isHolding() error {
	if h.heldPod() == "" {
		return errors.New("no container matches yet")
	}
	return nil
}

// intercept is an [environment.Interceptor].
func (h *containerHolds) intercept(
	container environment.Container, start func() (environment.Running, error),
) (environment.Running, error) {
	p := &heldProcess{holds: h, container: container, done: make(chan struct{})}
	hold := h.find(container, false)
	if hold == nil {
		p.start(start)
		return p, nil
	}
	go func() {
		select {
		case <-p.done:
		case <-hold.released:
			if hold.kills.Load() {
				_ = p.Signal(syscall.SIGKILL) // There is no process that could return an error.
			}
			p.start(start)
		}
	}()
	return p, nil
}

// heldProcess is a running container whose process may not have started yet.
type heldProcess struct {
	holds     *containerHolds
	container environment.Container
	done      chan struct{}

	mutex   sync.Mutex
	process environment.Running
	// code is set if the container has exited without a process.
	code   int
	signal syscall.Signal
}

func (p *heldProcess) start(start func() (environment.Running, error)) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if p.code != 0 {
		return
	}
	process, err := start()
	if err != nil {
		p.exitEarly(0)
		return
	}
	p.process = process
	go func() {
		<-process.Done()
		close(p.done)
	}()
}

// exitEarly ends a container that has no process. The caller holds the mutex.
func (p *heldProcess) exitEarly(signal syscall.Signal) {
	p.code = 128 + int(signal)
	p.signal = signal
	close(p.done)
}

func (p *heldProcess) Signal(signal syscall.Signal) error {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	process := p.process
	if process == nil {
		if p.code == 0 && (signal == syscall.SIGTERM || signal == syscall.SIGKILL) {
			p.exitEarly(signal)
		}
		return nil
	}
	if signal != syscall.SIGTERM {
		return process.Signal(signal)
	}
	hold := p.holds.find(p.container, true)
	if hold == nil {
		return process.Signal(signal)
	}
	go func() {
		select {
		case <-p.done:
		case <-hold.released:
			_ = process.Signal(signal) // SIGKILL follows after the grace period.
		}
	}()
	return nil
}

func (p *heldProcess) Done() <-chan struct{} { return p.done }

func (p *heldProcess) Exit() (int, syscall.Signal) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if p.process != nil {
		return p.process.Exit()
	}
	return p.code, p.signal
}

// isAgentOfKind matches the agents of a kind, except for those that work for another member than [faultyMember].
func isAgentOfKind(kind task.Kind) func(environment.Container) bool {
	return func(container environment.Container) bool {
		for _, variable := range container.Environment {
			value, found := strings.CutPrefix(variable, task.Variable+"=")
			var given task.Task
			if found && json.Unmarshal([]byte(value), &given) == nil && given.Kind == kind {
				return given.Restore == nil || slices.Contains([]string{"", faultyMember}, given.Restore.Member)
			}
		}
		return false
	}
}

// isAgentOf matches the agents of an EtcdRestore that run as Jobs.
func isAgentOf(restore string) func(environment.Container) bool {
	return func(container environment.Container) bool { return strings.HasPrefix(container.Pod, restore+"-") }
}

func isEtcdContainer(container environment.Container) bool { return container.Name == "etcd" }
