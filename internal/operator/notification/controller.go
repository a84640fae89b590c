// Package notification sends the incidents of each cluster to its webhook. Package plan decides what to send, and package notify formats and
// delivers it.
package notification

import (
	"context"
	"fmt"
	"sync"
	"time"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/notification/notify"
	notificationplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/notification/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// notificationsFieldManager writes the part of the status of an EtcdCluster that is about notifications.
const notificationsFieldManager = naming.FieldManager + "-notifications"

// queueFull is when a message is tried again for which the queue had no room.
const queueFull = 10 * time.Second

// Reconciler sends the notifications of each cluster.
type Reconciler struct {
	*reconcile.Frame
	// Send sends a letter without waiting for it; false if there is no room.
	Send func(notify.Letter) bool
	// Ended starts a round of the cluster "namespace/name".
	Ended func(cluster string)
	// Version is the operator's.
	Version string

	mutex sync.Mutex
	// sent is what has become of the messages, by the cluster. Without it the status says what was told.
	sent map[client.ObjectKey]sentTo
}

// sentTo is what has become of the messages to a receiver.
type sentTo struct {
	notificationplan.Sent
	receiver string
}

// receiverOf tells the receivers of all clusters apart, also of one that was made again by the same name.
func receiverOf(cluster *v1alpha1.EtcdCluster) string {
	to := cluster.Spec.Notifications
	return fmt.Sprint(cluster.UID, to.URLSecret, ptr.Deref(to.CASecret, v1alpha1.SecretName{}), to.Format)
}

// Plan implements [reconcile.Controller].
func (r *Reconciler) Plan(ctx context.Context, name client.ObjectKey) (*reconcile.Result, error) {
	cluster := &v1alpha1.EtcdCluster{}
	found, err := r.ReadOwn(ctx, r.Client, name, cluster)
	if err != nil {
		return nil, err
	}
	if !found || !cluster.DeletionTimestamp.IsZero() || cluster.Spec.Notifications == nil {
		r.forget(name)
		metrics.Notifications(name.Namespace, name.Name, nil)
		return withoutNotifications(cluster), nil
	}
	observation := notificationplan.Observation{
		Now: r.Reader.Now().Truncate(time.Second), MinSeverity: incident.Severity(cluster.Spec.Notifications.MinSeverity),
		Incidents: cluster.Status.Incidents, Recorded: ptr.Deref(cluster.Status.Notifications, v1alpha1.NotificationsStatus{}),
		Condition: reporting.ClusterCondition(cluster, v1alpha1.ConditionNotified),
		Resend:    cluster.Spec.Notifications.Format == v1alpha1.FormatAlertmanagerAPI,
	}
	var same bool
	if observation.Sent, same = r.sentTo(cluster); !same {
		// It was told nothing yet, and whether it can be reached is to be seen before there is something to tell.
		observation.Recorded, observation.Condition = v1alpha1.NotificationsStatus{}, reporting.Condition{}
	}
	decision := notificationplan.Decide(observation)
	if said := decision.Condition; said.Type != "" {
		metrics.Notifications(name.Namespace, name.Name, ptr.To(said.Status == reporting.True))
	}
	written := &v1alpha1.EtcdClusterStatus{Notifications: &decision.Status, Conditions: reconcile.OwnCondition(cluster, decision.Condition)}
	result := &reconcile.Result{
		Object: cluster, Writer: notificationsFieldManager, Status: written, Recorded: recordedStatus(cluster), Events: decision.Events, RequeueAfter: decision.RequeueAfter,
	}
	if decision.Message != nil {
		result.Steps = []reconcile.Step{func(context.Context) error {
			letter, err := r.letter(cluster, *decision.Message, observation.Now)
			if err != nil {
				return err
			}
			if !r.send(cluster, letter) {
				result.RequeueAfter = queueFull
			}
			return nil
		}}
	}
	return result, nil
}

// recordedStatus returns the part of the status that is about notifications.
func recordedStatus(cluster *v1alpha1.EtcdCluster) *v1alpha1.EtcdClusterStatus {
	conditions := reporting.OnlyConditions(cluster.Status.Conditions, v1alpha1.ConditionNotified)
	return &v1alpha1.EtcdClusterStatus{Notifications: cluster.Status.Notifications, Conditions: conditions}
}

// withoutNotifications takes what was told out of the status. The API server drops what its field manager does not apply again.
func withoutNotifications(cluster *v1alpha1.EtcdCluster) *reconcile.Result {
	recorded := recordedStatus(cluster)
	if !cluster.DeletionTimestamp.IsZero() || recorded.Notifications == nil && len(recorded.Conditions) == 0 {
		return &reconcile.Result{}
	}
	return &reconcile.Result{Object: cluster, Writer: notificationsFieldManager, Status: &v1alpha1.EtcdClusterStatus{}}
}

// letter is a message in the format that the receiver reads.
func (r *Reconciler) letter(cluster *v1alpha1.EtcdCluster, message notificationplan.Message, now time.Time) (notify.Letter, error) {
	spec, name, to := *cluster.Spec.Notifications, client.ObjectKeyFromObject(cluster), receiverOf(cluster)
	about := notify.Subject{
		Namespace: cluster.Namespace, Name: cluster.Name, UID: string(cluster.UID), Paused: cluster.Spec.Paused,
		Healing: cluster.Spec.Healing.MemberUnhealthyAfter.Duration.String(), Version: r.Version,
	}
	var body []byte
	var err error
	switch spec.Format {
	case v1alpha1.FormatSlack:
		body, err = notify.Slack(about, message.Incidents)
	case v1alpha1.FormatAlertmanagerAPI:
		body, err = notify.AlertmanagerAPI(about, message.Alerts, now)
	default:
		body, err = notify.Alertmanager(about, message.Alerts, now)
	}
	return notify.Letter{
		Body: body, ForAPI: spec.Format == v1alpha1.FormatAlertmanagerAPI,
		Receiver: func(ctx context.Context) (notify.Receiver, error) {
			return Receiver(ctx, r.Reader.Live, cluster.Namespace, spec)
		},
		Ended: func(problem string) {
			r.ended(name, to, problem, message.Told(now), r.Reader.Now())
			r.Ended(name.String())
		},
	}, err
}

// sentTo is what has become of the messages to the receiver of a cluster. It is not the same if the last message went to another one. An operator
// that has sent none yet takes the status to be about this one.
func (r *Reconciler) sentTo(cluster *v1alpha1.EtcdCluster) (sent notificationplan.Sent, same bool) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	name, to := client.ObjectKeyFromObject(cluster), receiverOf(cluster)
	last, known := r.sent[name]
	switch {
	case !known:
		r.keep(name, sentTo{receiver: to})
	case last.receiver != to:
		return notificationplan.Sent{UnderWay: last.UnderWay}, false
	}
	return last.Sent, true
}

// send sends a letter, and notes that it is under way.
func (r *Reconciler) send(cluster *v1alpha1.EtcdCluster, letter notify.Letter) bool {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	if !r.Send(letter) {
		return false
	}
	name, to := client.ObjectKeyFromObject(cluster), receiverOf(cluster)
	sent := r.sent[name]
	if sent.receiver != to {
		sent = sentTo{receiver: to}
	}
	sent.UnderWay = true
	r.keep(name, sent)
	return true
}

// ended notes what has become of a letter.
func (r *Reconciler) ended(cluster client.ObjectKey, to, problem string, told []v1alpha1.ToldIncident, at time.Time) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	sent, known := r.sent[cluster]
	if !known || sent.receiver != to {
		return // Nobody wants to know any more.
	}
	sent.UnderWay, sent.LastAt, sent.Problem = false, at.Truncate(time.Second), problem
	if problem != "" {
		sent.Failures++
	} else {
		sent.Failures, sent.Told = 0, latest(append(told, sent.Told...))
	}
	r.keep(cluster, sent)
}

// latest has the first entry of each incident, of as many as a status has incidents.
func latest(told []v1alpha1.ToldIncident) []v1alpha1.ToldIncident {
	var all []v1alpha1.ToldIncident
	seen := map[int32]bool{}
	for _, t := range told {
		if !seen[t.Incident] && len(all) < state.KeptIncidents {
			seen[t.Incident], all = true, append(all, t)
		}
	}
	return all
}

func (r *Reconciler) keep(cluster client.ObjectKey, sent sentTo) {
	if r.sent == nil {
		r.sent = map[client.ObjectKey]sentTo{}
	}
	r.sent[cluster] = sent
}

// forget drops what is held in memory about a cluster.
func (r *Reconciler) forget(cluster client.ObjectKey) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	delete(r.sent, cluster)
}

// Watch has changes of the status start rounds: it has the incidents.
func (r *Reconciler) Watch(b *builder.Builder, _ reconcile.Sources) {
	results := &reconcile.Notifier{}
	r.Ended = func(cluster string) { results.Notify(reconcile.KeyOf(cluster)) }
	b.For(&v1alpha1.EtcdCluster{}).WatchesRawSource(results)
}
