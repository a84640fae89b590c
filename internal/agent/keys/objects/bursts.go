package objects

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// The history is read from lookBack, or lookBackRevisions, before a selected deletion. That finds its cause, and what was deleted shortly before.
const lookBack, lookBackRevisions = 15 * time.Minute, 20_000

// burst has requested deletions that began in quick succession.
type burst []*deletion

// bursts groups the deletions that have no cause and are not routine. With a namespace, it ignores those that do not affect it.
func (l *deletionLog) bursts(namespace string) (bursts []burst) {
	var last *deletion
	for _, d := range l.all {
		if d.cause != nil || d.isRoutine() || kubeobject.IsTerminating(d.Object) || !d.affects(namespace) {
			continue
		}
		if last == nil || !d.when.Follows(last.when) {
			bursts = append(bursts, nil)
		}
		bursts[len(bursts)-1], last = append(bursts[len(bursts)-1], d), d
	}
	return bursts
}

// affects reports whether a deletion has deleted something in a namespace. Every deletion affects the empty one.
func (d *deletion) affects(namespace string) bool {
	return namespace == "" || slices.ContainsFunc(withEffects(d), func(effect *deletion) bool { return effect.namespace() == namespace })
}

// arguments select the burst in kubectl etcd undelete. With a namespace, a cluster-scoped object returns only by name.
func (b burst) arguments(namespace string) string {
	arguments := []string{fmt.Sprintf("--burst %d-%d", b[0].began, b[len(b)-1].began)}
	for _, d := range b {
		if namespace != "" && d.namespace() == "" && d.returned == 0 {
			arguments = append(arguments, argumentFor(d.stored))
		}
	}
	return strings.Join(arguments, " ")
}

// isIn reports whether a deletion may have begun in the selected period.
func (d *deletion) isIn(selected task.Deleted) bool {
	if selected.FirstRevision > 0 {
		return selected.FirstRevision <= d.began && d.began <= selected.LastRevision
	}
	return !d.when.Latest.Before(selected.Since) && (selected.Until.IsZero() || !d.when.Earliest.After(selected.Until))
}

func windowOf(selected task.Deleted) window {
	if selected.FirstRevision > 0 {
		return window{first: selected.FirstRevision - lookBackRevisions, last: selected.LastRevision}
	}
	return window{since: selected.Since.Add(-lookBack), until: selected.Until}
}

// Bursts lists the recent deletions of Kubernetes objects.
func (s Reader) Bursts(ctx context.Context, selected task.Deleted) (past.Answer, error) {
	prefix, err := s.etcdPrefix(ctx, selected.Prefix)
	if err != nil {
		return past.Answer{}, err
	}
	log, err := s.readDeletions(ctx, controlPlane(prefix), windowOf(selected))
	if err != nil {
		return past.Answer{}, err
	}
	answer, advice := past.Answer{Notes: log.notes}, commandsFor(s.Cluster.Namespace, s.Cluster.Name, log.controlPlane)
	for _, unknown := range log.gaps {
		if gap := unknown.Gap(); gap.Until.IsZero() || gap.Until.After(selected.Since) {
			answer.Gaps = append(answer.Gaps, gap)
		}
	}
	for _, b := range log.bursts(selected.Namespace) {
		if slices.ContainsFunc(withEffects(b...), func(d *deletion) bool { return d.isIn(selected) }) {
			summary := log.summarize(b, selected.Namespace)
			summary.Undo = advice.Undelete(b.arguments(selected.Namespace), selected.Namespace)
			answer.Bursts = append(answer.Bursts, summary)
		}
	}
	return answer, nil
}

func (l *deletionLog) summarize(b burst, namespace string) task.Burst {
	summary := task.Burst{
		Time: b[0].when.Earliest, Estimated: b[0].when.Estimated(), FirstRevision: b[0].began, LastRevision: b[len(b)-1].began, Kinds: map[string]int{},
	}
	for _, d := range b {
		summary.Deleted = append(summary.Deleted, d.nameOutside(namespace))
	}
	counted := map[string]bool{}
	for _, d := range slices.Backward(withEffects(b...)) {
		if counted[d.path] || d.isLeftToControllers() || !l.earlier(d).exists() {
			continue
		}
		counted[d.path] = true
		summary.Kinds[d.key.Resource()]++
		if d.returned == 0 {
			summary.Missing++
		}
	}
	return summary
}

// commands builds the plugin's commands for the control plane in an EtcdCluster.
type commands struct{ kubectl.ControlPlane }

func commandsFor(namespace, cluster string, plane controlPlane) commands {
	c := kubectl.ControlPlane{Cluster: kubectl.Cluster(namespace, cluster)}
	if plane != kubeobject.DefaultPrefix {
		c.Prefix = plane.flag()
	}
	return commands{c}
}
