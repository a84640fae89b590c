package controller

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/act"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/notify"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// Options of the controllers.
type Options struct {
	// Domain is the DNS domain of the Kubernetes cluster.
	Domain string
	// Operator are the operator's own pods.
	Operator render.Operator
	// Agents are what is the same for all agents.
	Agents render.Agents
	// Namespaces are those that are watched; none means all.
	Namespaces []string
	// Concurrency is the number of objects that each loop works on at the same time.
	Concurrency int
	// Now is the clock; nil means the real one.
	Now func() time.Time
	// WrapEtcd, if set, stands between what is carried out and the members, so that tests can cut it off anywhere.
	WrapEtcd func(act.Etcd) act.Etcd
}

// sources are what starts rounds beside the manager's caches.
type sources struct {
	// reader reads from these caches.
	reader client.Reader
	// agents are the pods of agents.
	agents cache.Cache
	// members are etcd's members.
	members *notifier
}

// Add adds all loops to a manager.
func Add(mgr ctrl.Manager, options Options) error {
	agents, err := watchAgents(mgr, options.Namespaces)
	if err != nil {
		return err
	}
	pool, from := etcd.NewPool(), sources{mgr.GetClient(), agents, &notifier{}}
	clusters, sender := &Clusters{}, notify.NewSender()
	heard := func(cluster client.ObjectKey) {
		clusters.resting.note(cluster)
		from.members.notify(cluster)
	}
	watcher := etcd.NewWatcher(pool, func(cluster string) { heard(keyOf(cluster)) })
	clusters.Watcher = watcher
	if err := mgr.Add(closer{watcher, pool}); err != nil {
		return err
	}
	if err := mgr.Add(sender); err != nil {
		return err
	}
	told := &Notifications{Send: sender.Send, Version: options.Agents.Version}
	for _, l := range []struct {
		name string // in the operator's metrics and logs
		loop Loop
		// watch names the objects whose changes start a round.
		watch func(*builder.Builder, sources)
		// kind is that of the objects that rounds are about, and cache has them.
		kind  client.ObjectList
		cache client.Reader
	}{
		{clustersLoop, clusters.Loop, clusters.watch, &v1alpha1.EtcdClusterList{}, from.reader},
		{"etcdbackup", Backup, watchBackups, &v1alpha1.EtcdBackupList{}, from.reader},
		{"backupschedule", BackupSchedule, watchBackupSchedules, &v1alpha1.EtcdClusterList{}, from.reader},
		{"etcdrestore", (&Restores{}).Loop, watchRestores, &v1alpha1.EtcdRestoreList{}, from.reader},
		{"bootstrap", Bootstrap, watchBootstraps, &v1alpha1.EtcdClusterList{}, from.reader},
		{"archiver", Archiver, watchArchivers, &v1alpha1.EtcdClusterList{}, from.reader},
		{"mirror", Mirror, watchMirrors, &v1alpha1.EtcdClusterList{}, from.reader},
		{"drill", Drill, watchDrills, &v1alpha1.EtcdClusterList{}, from.reader},
		{"notifications", told.Loop, told.watch, &v1alpha1.EtcdClusterList{}, from.reader},
		{"agentpod", AgentPod, watchAgentPods, &corev1.PodList{}, from.agents},
	} {
		reconciler, running := options.reconciler(mgr, pool, l.loop), controller.Options{
			MaxConcurrentReconciles: options.Concurrency,
			RateLimiter:             workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](50*time.Millisecond, longestBackoff),
		}
		if l.name == clustersLoop {
			working := make(places, max(options.Concurrency, 1))
			running.MaxConcurrentReconciles, running.NewQueue = options.Concurrency*waitingRounds, working.newQueue
			reconciler.Observer.Etcd = leavesPlace{reconciler.Observer.Etcd, working}
			reconciler.Actor.Etcd = actsWithoutPlace{reconciler.Actor.Etcd, working}
			reconciler.Observer.Hashing.Tell = heard
		}
		b := ctrl.NewControllerManagedBy(mgr).Named(l.name).WithOptions(running)
		l.watch(b, from)
		watchShares(b, l.cache, l.kind)
		if err := b.Complete(reconciler); err != nil {
			return fmt.Errorf("adding the controller %s: %w", l.name, err)
		}
	}
	return nil
}

// clustersLoop is the name of the loop that asks members how they are.
const clustersLoop = "etcdcluster"

// longestBackoff is how long an object whose rounds fail waits for its next one at most.
const longestBackoff = 30 * time.Second

// reconciler runs a loop. Each loop has an Observer of its own: what an Observer remembers of a cluster is for one round at a time, and the
// loops of clusters and of restores look at the same cluster at once.
func (o Options) reconciler(mgr ctrl.Manager, pool *etcd.Pool, loop Loop) *Reconciler {
	now, members := o.Now, act.Etcd(pool)
	if now == nil {
		now = time.Now
	}
	if o.WrapEtcd != nil {
		members = o.WrapEtcd(pool)
	}
	return &Reconciler{
		Loop:   loop,
		Client: mgr.GetClient(),
		Observer: &observe.Observer{
			Cache: mgr.GetClient(), Live: mgr.GetAPIReader(), Etcd: pool, Domain: o.Domain, Operator: o.Operator, Agents: o.Agents,
			Progress: observe.AskProgress, Archived: observe.AskArchived, Now: now,
		},
		Actor:  &act.Actor{Client: mgr.GetClient(), Live: mgr.GetAPIReader(), Etcd: members},
		Events: mgr.GetEventRecorder(render.FieldManager),
	}
}

// CacheOptions keep objects that others made out of the caches, and what takes memory for nothing.
func CacheOptions(namespaces []string) cache.Options {
	options := cache.Options{DefaultTransform: new(packer).transform, ByObject: map[client.Object]cache.ByObject{}}
	for _, kind := range ownedKinds {
		options.ByObject[kind.object] = withLabel(kind.label)
	}
	if len(namespaces) > 0 {
		options.DefaultNamespaces = map[string]cache.Config{}
		for _, namespace := range namespaces {
			options.DefaultNamespaces[namespace] = cache.Config{}
		}
	}
	return options
}

// withLabel selects the objects that have a label.
func withLabel(label string) cache.ByObject {
	exists, err := labels.NewRequirement(label, selection.Exists, nil)
	if err != nil {
		panic(err) // The label's name is a constant.
	}
	return cache.ByObject{Label: labels.NewSelector().Add(*exists)}
}

// watchAgents watches the pods of agents, because Kubernetes takes some seconds more to call a Job complete. They need a cache of their
// own: the manager's holds the pods of members, and a cache selects pods by one label only.
func watchAgents(mgr ctrl.Manager, namespaces []string) (cache.Cache, error) {
	options := CacheOptions(namespaces)
	options.HTTPClient, options.Scheme, options.Mapper = mgr.GetHTTPClient(), mgr.GetScheme(), mgr.GetRESTMapper()
	options.ByObject, options.DefaultTransform = map[client.Object]cache.ByObject{&corev1.Pod{}: withLabel(render.LabelAgentFor)}, cache.TransformStripManagedFields()
	pods, err := cache.New(mgr.GetConfig(), options)
	if err != nil {
		return nil, fmt.Errorf("watching the pods of agents: %w", err)
	}
	return pods, mgr.Add(pods)
}

// agentsEnd starts a round of the object that an agent works for when the agent's pod has ended.
func (s sources) agentsEnd() source.Source {
	byAgent := handler.TypedEnqueueRequestsFromMapFunc(func(ctx context.Context, pod *corev1.Pod) []reconcile.Request {
		return byLabel(render.LabelAgentFor)(ctx, pod)
	})
	return source.Kind(s.agents, &corev1.Pod{}, byAgent, predicate.NewTypedPredicateFuncs(observe.AgentEnded))
}

// byLabel finds the object that another one belongs to, whose name is in a label.
func byLabel(label string) handler.MapFunc {
	return func(_ context.Context, object client.Object) []reconcile.Request {
		name := object.GetLabels()[label]
		if name == "" {
			return nil
		}
		return []reconcile.Request{{NamespacedName: types.NamespacedName{Namespace: object.GetNamespace(), Name: name}}}
	}
}

// deletionChanged lets the beginning of a deletion pass: it changes no generation if the object has finalizers.
func deletionChanged() predicate.Predicate {
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		return e.ObjectOld.GetDeletionTimestamp().IsZero() != e.ObjectNew.GetDeletionTimestamp().IsZero()
	}}
}

// changesOfHeld are the changes that matter of objects which our finalizer holds: of the spec, the beginning of the deletion, and that somebody has taken the
// finalizer away, as kubectl replace does. Without it, a deletion would leave half done what they stand for.
func changesOfHeld() predicate.Predicate {
	held := func(object client.Object) bool { return controllerutil.ContainsFinalizer(object, render.Finalizer) }
	return predicate.Or(predicate.GenerationChangedPredicate{}, deletionChanged(), predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		return held(e.ObjectOld) && !held(e.ObjectNew)
	}})
}

// notifier starts rounds when members begin or end to serve.
type notifier struct {
	queue atomic.Pointer[workqueue.TypedRateLimitingInterface[reconcile.Request]]
}

// Start implements source.Source.
func (n *notifier) Start(_ context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
	n.queue.Store(&queue)
	return nil
}

// notify starts a round of a cluster. Members are watched from the first round on, so that there is a queue by then.
func (n *notifier) notify(cluster client.ObjectKey) {
	if queue := n.queue.Load(); queue != nil {
		(*queue).Add(reconcile.Request{NamespacedName: cluster})
	}
}

// keyOf reads what [client.ObjectKey] writes.
func keyOf(name string) client.ObjectKey {
	namespace, name, _ := strings.Cut(name, "/")
	return client.ObjectKey{Namespace: namespace, Name: name}
}

// closer closes connections when the manager stops.
type closer struct {
	watcher *etcd.Watcher
	pool    *etcd.Pool
}

// Start implements manager.Runnable.
func (c closer) Start(ctx context.Context) error {
	<-ctx.Done()
	c.watcher.Close()
	c.pool.Close()
	return nil
}

var _ source.Source = &notifier{}
