//go:build linux

package environment

import (
	"errors"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
)

// startEphemeralContainers starts the ephemeral containers that were added to the pod since the last call. Each runs once.
func (w *podWorker) startEphemeralContainers(pod *corev1.Pod, goroutines *sync.WaitGroup) {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	for _, added := range pod.Spec.EphemeralContainers {
		if slices.ContainsFunc(w.ephemeral, func(c *containerRun) bool { return c.spec.Name == added.Name }) {
			continue
		}
		container := newContainerRun(w, new(corev1.Container(added.EphemeralContainerCommon)), nil)
		w.ephemeral = append(w.ephemeral, container)
		statuses := pod.Status.EphemeralContainerStatuses
		if i := slices.IndexFunc(statuses, func(s corev1.ContainerStatus) bool { return s.Name == added.Name && s.State.Terminated != nil }); i >= 0 {
			container.status = statuses[i] // It ran before the node restarted.
			continue
		}
		goroutines.Go(container.runOnce)
	}
}

// runOnce runs the container to its end, whatever the pod's restart policy is.
func (c *containerRun) runOnce() {
	process, err := c.start()
	var failure *startError
	if errors.As(err, &failure) {
		c.setWaiting(failure.reason, failure.Error())
		return
	}
	c.supervise(process)
}
