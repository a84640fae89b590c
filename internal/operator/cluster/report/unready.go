package report

import (
	"fmt"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

const (
	// sidecarGracePeriod is how long a container may keep failing after etcd is healthy. Many exit until they reach etcd.
	sidecarGracePeriod = time.Minute
	// readinessGracePeriod is how long a readiness probe or gate may take. Load balancers need minutes for a new target.
	readinessGracePeriod = 5 * time.Minute
)

// unreadyPods reports the healthy members that another container or a readiness gate keeps out of the client Service.
func unreadyPods(v *state.View) reporting.Problem {
	var messages []string
	for _, m := range v.ClusterMembers {
		before, _ := v.Cluster.Recorded.Member(m.Name)
		if m.Pod.Unready.Cause == "" || !m.Healthy || !before.Healthy {
			continue
		}
		healthyFor := min(v.Now.Sub(reporting.TimeOf(before.HealthySince)), v.Now.Sub(m.Pod.RunningSince))
		if healthyFor >= sidecarGracePeriod && (m.Pod.Unready.Failed || v.Now.Sub(m.Pod.Unready.Since) >= readinessGracePeriod) {
			messages = append(messages, unreadyMessage(m))
		}
	}
	if len(messages) == 0 {
		return reporting.Problem{}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonPodNotReady, Message: strings.Join(messages, "; ")}
}

// firstUnreadyPod continues the message of a cluster without a ready pod. That is already an outage, so it has no grace period.
func firstUnreadyPod(v *state.View) string {
	for _, m := range v.ClusterMembers {
		if m.Pod.Unready.Cause != "" {
			return "; " + unreadyMessage(m)
		}
	}
	return ""
}

func unreadyMessage(m *state.MemberView) string {
	return fmt.Sprintf("member %s is out of the client Service because its %s", m.Name, m.Pod.Unready.Cause)
}
