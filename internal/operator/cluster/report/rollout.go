package report

import (
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// rolloutReport keeps the time at which the change became due through all phases, so that an interrupted rollout continues before later ones start.
func rolloutReport(v *state.View, p plan.Plan) *v1alpha1.RolloutStatus {
	if p.Rollout == "" {
		return nil
	}
	r := &v1alpha1.RolloutStatus{Phase: p.Rollout, Since: metav1.NewTime(v.Now)}
	if before := v.Cluster.Recorded.Rollout; before != nil && !before.Since.IsZero() {
		r.Since = before.Since
	}
	if r.Phase == v1alpha1.RolloutWaitingForWindow {
		r.WindowOpensAt = reporting.TimeTo(v.Rollout.OpensAt)
	}
	return r
}

// earlierTokens starts the part of the message of AuthReady that [withPendingRevocation] maintains.
const earlierTokens = ". Earlier tokens still work"

// withPendingRevocation adds to AuthReady that a rolling update has yet to revoke all tokens, and when it will.
func withPendingRevocation(v *state.View, p plan.Plan, c reporting.Condition) reporting.Condition {
	c.Message, _, _ = strings.Cut(c.Message, earlierTokens)
	if c.Status != reporting.True || !v.Auth.Tokens.EarlierAccepted {
		return c
	}
	c.Message += earlierTokens + ", and all tokens will be revoked when the members are updated"
	if p.Pending.Members > 0 {
		c.Message += ". " + pendingMessage(v, p.Pending)
	}
	return c
}

// pendingMessage describes what is pending, until when, and how to start it. It has no position in the queue, which would change the status of every
// queued cluster whenever one of them starts.
func pendingMessage(v *state.View, p plan.Pending) string {
	change := fmt.Sprintf("An update of %d of %d members", p.Members, len(v.ClusterMembers))
	if p.Members == 0 {
		change = "A CA rotation"
	}
	until := "the maintenance window opens at " + human.Time(v.Rollout.OpensAt)
	switch {
	case p.Reason == v1alpha1.ReasonRestoreInFlight:
		return fmt.Sprintf("%s is pending until EtcdRestore %s is confirmed or rolled back", change, v.Cluster.Spec.PinnedFor)
	case p.Reason == v1alpha1.ReasonWaitingForSlot:
		if until = fmt.Sprintf("a rollout slot is free (the operator has %d)", v.Rollout.Limit); !p.Startable {
			until = "all members are healthy and " + until
		}
	case v.Rollout.OpensAt.IsZero():
		until = "spec.maintenance.window is corrected"
	}
	return fmt.Sprintf("%s is pending until %s. To start it now, run: %s", change, until, v.Commands().StartMaintenance())
}
