package controller

import (
	"context"
	"fmt"
	"sync"
	"time"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/notify"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	notificationplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/notification/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/status"
)

// notificationsFieldManager writes the part of the status of an EtcdCluster that is about notifications.
const notificationsFieldManager = render.FieldManager + "-notifications"

// queueFull is when a message is tried again for which the queue had no room.
const queueFull = 10 * time.Second

// Notifications has a loop that tells the webhooks of clusters what has happened.
type Notifications struct {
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

// Loop is that loop.
func (n *Notifications) Loop(ctx context.Context, r *Reconciler, name client.ObjectKey) (*Round, error) {
	cluster := &v1alpha1.EtcdCluster{}
	found, err := r.readOwn(ctx, r.Client, name, cluster)
	if err != nil {
		return nil, err
	}
	if !found || !cluster.DeletionTimestamp.IsZero() || cluster.Spec.Notifications == nil {
		n.forget(name)
		metrics.Notifications(name.Namespace, name.Name, nil)
		return withoutNotifications(cluster), nil
	}
	observation := notificationplan.Observation{
		Now: r.Observer.Now().Truncate(time.Second), MinSeverity: state.Severity(cluster.Spec.Notifications.MinSeverity),
		Incidents: status.ClusterReport(cluster).Incidents, Recorded: status.NotificationsReport(cluster),
		Resend: cluster.Spec.Notifications.Format == v1alpha1.FormatAlertmanagerAPI,
	}
	var same bool
	if observation.Sent, same = n.sentTo(cluster); !same {
		// It was told nothing yet, and whether it can be reached is to be seen before there is something to tell.
		observation.Recorded = notificationplan.Report{}
	}
	decision := notificationplan.Decide(observation)
	if said := decision.Report.Condition; said.Type != "" {
		metrics.Notifications(name.Namespace, name.Name, ptr.To(said.Status == state.True))
	}
	written, recorded := status.Notifications(decision.Report, cluster.Generation), status.CurrentNotifications(cluster)
	round := &Round{
		Object: cluster, Writer: notificationsFieldManager, Status: &written, Recorded: &recorded, Events: decision.Events, RequeueAfter: decision.RequeueAfter,
	}
	if decision.Message != nil {
		round.Steps = []Step{func(context.Context) error {
			letter, err := n.letter(r, cluster, *decision.Message, observation.Now)
			if err != nil {
				return err
			}
			if !n.send(cluster, letter) {
				round.RequeueAfter = queueFull
			}
			return nil
		}}
	}
	return round, nil
}

// withoutNotifications takes what was told out of the status. The API server drops what its field manager does not apply again.
func withoutNotifications(cluster *v1alpha1.EtcdCluster) *Round {
	recorded := status.CurrentNotifications(cluster)
	if !cluster.DeletionTimestamp.IsZero() || recorded.Notifications == nil && len(recorded.Conditions) == 0 {
		return &Round{}
	}
	return &Round{Object: cluster, Writer: notificationsFieldManager, Status: &status.NotificationsStatus{}}
}

// letter is a message in the format that the receiver reads.
func (n *Notifications) letter(r *Reconciler, cluster *v1alpha1.EtcdCluster, message notificationplan.Message, now time.Time) (notify.Letter, error) {
	spec, name, to := *cluster.Spec.Notifications, client.ObjectKeyFromObject(cluster), receiverOf(cluster)
	about := notify.Subject{
		Namespace: cluster.Namespace, Name: cluster.Name, UID: string(cluster.UID), Paused: cluster.Spec.Paused,
		Healing: cluster.Spec.Healing.MemberUnhealthyAfter.Duration.String(), Version: n.Version,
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
			return observe.Receiver(ctx, r.Observer.Live, cluster.Namespace, spec)
		},
		Ended: func(problem string) {
			n.ended(name, to, problem, message.Told(now), r.Observer.Now())
			n.Ended(name.String())
		},
	}, err
}

// sentTo is what has become of the messages to the receiver of a cluster. It is not the same if the last message went to another one. An operator
// that has sent none yet takes the status to be about this one.
func (n *Notifications) sentTo(cluster *v1alpha1.EtcdCluster) (sent notificationplan.Sent, same bool) {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	name, to := client.ObjectKeyFromObject(cluster), receiverOf(cluster)
	last, known := n.sent[name]
	switch {
	case !known:
		n.keep(name, sentTo{receiver: to})
	case last.receiver != to:
		return notificationplan.Sent{UnderWay: last.UnderWay}, false
	}
	return last.Sent, true
}

// send sends a letter, and notes that it is under way.
func (n *Notifications) send(cluster *v1alpha1.EtcdCluster, letter notify.Letter) bool {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	if !n.Send(letter) {
		return false
	}
	name, to := client.ObjectKeyFromObject(cluster), receiverOf(cluster)
	sent := n.sent[name]
	if sent.receiver != to {
		sent = sentTo{receiver: to}
	}
	sent.UnderWay = true
	n.keep(name, sent)
	return true
}

// ended notes what has become of a letter.
func (n *Notifications) ended(cluster client.ObjectKey, to, problem string, told []notificationplan.Told, at time.Time) {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	sent, known := n.sent[cluster]
	if !known || sent.receiver != to {
		return // Nobody wants to know any more.
	}
	sent.UnderWay, sent.LastAt, sent.Problem = false, at.Truncate(time.Second), problem
	if problem != "" {
		sent.Failures++
	} else {
		sent.Failures, sent.Told = 0, latest(append(told, sent.Told...))
	}
	n.keep(cluster, sent)
}

// latest has the first entry of each incident, of as many as a status has incidents.
func latest(told []notificationplan.Told) []notificationplan.Told {
	var all []notificationplan.Told
	seen := map[int]bool{}
	for _, t := range told {
		if !seen[t.Incident] && len(all) < state.KeptIncidents {
			seen[t.Incident], all = true, append(all, t)
		}
	}
	return all
}

func (n *Notifications) keep(cluster client.ObjectKey, sent sentTo) {
	if n.sent == nil {
		n.sent = map[client.ObjectKey]sentTo{}
	}
	n.sent[cluster] = sent
}

// forget drops what is held in memory about a cluster.
func (n *Notifications) forget(cluster client.ObjectKey) {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	delete(n.sent, cluster)
}

// watch has changes of the status start rounds: it has the incidents.
func (n *Notifications) watch(b *builder.Builder, _ sources) {
	results := &notifier{}
	n.Ended = func(cluster string) { results.notify(keyOf(cluster)) }
	b.For(&v1alpha1.EtcdCluster{}).WatchesRawSource(results)
}
