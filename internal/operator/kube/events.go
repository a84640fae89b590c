package kube

import (
	"context"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/fields"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
)

// longestMessage bounds what is quoted from elsewhere.
const longestMessage = 400

// Shorten truncates text from Kubernetes for a status message.
func Shorten(text string) string { return human.Shorten(strings.TrimSpace(text), longestMessage) }

// WarningsLast is for how long a warning counts.
const WarningsLast = 20 * time.Minute

// Warnings are the recent warnings about an object with the given reason, the newest first.
func (r *Reader) Warnings(ctx context.Context, namespace, uid, reason string, recent time.Duration) []string {
	var messages []string
	for _, event := range r.Events(ctx, namespace, uid, reason, corev1.EventTypeWarning, recent) {
		messages = append(messages, Shorten(event.Message))
	}
	return messages
}

// Events are those about an object with the given reason, the newest first.
func (r *Reader) Events(ctx context.Context, namespace, uid, reason, kind string, recent time.Duration) []corev1.Event {
	var list corev1.EventList
	selector := fields.Set{"involvedObject.uid": uid, "reason": reason, "type": kind}.AsSelector()
	if err := r.Live.List(ctx, &list, client.InNamespace(namespace), client.MatchingFieldsSelector{Selector: selector}); err != nil {
		return nil
	}
	slices.SortStableFunc(list.Items, func(a, b corev1.Event) int { return LastSeen(&b).Compare(LastSeen(&a)) })
	return slices.DeleteFunc(list.Items, func(event corev1.Event) bool { return !LastSeen(&event).After(r.Now().Add(-recent)) })
}

// LastSeen returns when an event last occurred.
func LastSeen(event *corev1.Event) time.Time {
	at := event.LastTimestamp.Time
	if event.Series != nil && event.Series.LastObservedTime.After(at) {
		at = event.Series.LastObservedTime.Time
	}
	if event.EventTime.After(at) {
		at = event.EventTime.Time
	}
	return at
}
