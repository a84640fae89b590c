package controller

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
)

// lingeringPeriod is how long a sidecar has to end after an agent has failed. Meanwhile the agent's last words are read.
const lingeringPeriod = 15 * time.Second

// AgentPod ends pods whose agents have failed, but whose sidecars run on, such as that of a service mesh. Until a pod has ended, its Job makes no
// other one, and a schedule would wait for ever.
func AgentPod(ctx context.Context, r *Reconciler, name client.ObjectKey) (*Round, error) {
	pod := &corev1.Pod{}
	if found, err := r.readOwn(ctx, r.Observer.Live, name, pod); !found || err != nil || !observe.Lingers(pod) {
		return &Round{}, err
	}
	if left := lingeringPeriod - r.Observer.Now().Sub(observe.FailedAt(pod)); left > 0 {
		return &Round{RequeueAfter: left}, nil
	}
	return &Round{Steps: []Step{func(ctx context.Context) error { return r.Actor.Delete(ctx, pod) }}}, nil
}

func watchAgentPods(b *builder.Builder, from sources) {
	lingers := predicate.NewTypedPredicateFuncs(observe.Lingers)
	b.WatchesRawSource(source.Kind(from.agents, &corev1.Pod{}, &handler.TypedEnqueueRequestForObject[*corev1.Pod]{}, lingers))
}
