//go:build linux

package environment

import (
	"context"
	"errors"
	"slices"
)

// CutNodeOff cuts a node off the network: nobody hears of its kubelet, and its pods run on, but reach nobody, also if they are deleted meanwhile.
func (e *Environment) CutNodeOff(ctx context.Context, node string) error {
	return errors.Join(e.StopKubelet(ctx, node), e.connectNode(node, false))
}

// ReconnectPods lets the pods of a node reach others again that was cut off. Its kubelet is still to be started: see StartKubelet.
func (e *Environment) ReconnectPods(node string) error { return e.connectNode(node, true) }

func (e *Environment) connectNode(node string, connected bool) error {
	e.agent.mutex.Lock()
	var networks []*podNetwork
	for _, worker := range e.agent.workers {
		if network := worker.podNetwork(); worker.pod.Spec.NodeName == node && network != nil {
			networks = append(networks, network)
		}
	}
	e.agent.mutex.Unlock()
	var failures []error
	for network := range slices.Values(networks) {
		failures = append(failures, network.setConnected(connected))
	}
	return errors.Join(failures...)
}
