// Package manager wires the controllers and their caches, and has the tuning for large fleets.
package manager

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/archiver"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/drill"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/key"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/secondary"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/execute"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/initialdata"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/notification"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/notification/notify"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
)

// Options of the controllers.
type Options struct {
	// Domain is the DNS domain of the Kubernetes cluster.
	Domain string
	// Operator are the operator's own pods.
	Operator resources.Operator
	// Agents are what is the same for all agents.
	Agents jobs.Agents
	// Namespaces are those that are watched; none means all.
	Namespaces []string
	// OpenShift reports whether pods must run with the IDs of their namespace.
	OpenShift bool
	// Concurrency is the number of objects that each loop works on at the same time.
	Concurrency int
	// MaxRollouts and MaxBackups limit how many clusters change, and how many backups run, at the same time. 0 is no limit.
	MaxRollouts, MaxBackups int
	// DrainDelay is how long a member is out of the client Services before its removal. It defaults to [plan.ServiceDelay].
	DrainDelay time.Duration
	// Now is the clock; nil means the real one.
	Now func() time.Time
	// WrapEtcd, if set, stands between what is carried out and the members, so that tests can cut it off anywhere.
	WrapEtcd func(execute.EtcdAdmin) execute.EtcdAdmin
}

// longestBackoff is the longest wait before a failed reconcile is retried.
const longestBackoff = 30 * time.Second

// Add adds all controllers to a manager.
func Add(mgr ctrl.Manager, options Options) error {
	agentPods, err := watchAgents(mgr, options.Namespaces)
	if err != nil {
		return err
	}
	for _, index := range kube.Indexes {
		if err := mgr.GetFieldIndexer().IndexField(context.Background(), index.Kind, index.Name, index.Values); err != nil {
			return fmt.Errorf("indexing %ss by %s: %w", naming.KindOf(index.Kind), index.Name, err)
		}
	}
	w := wiring{Options: options, mgr: mgr, sources: reconcile.Sources{Reader: mgr.GetClient(), Agents: agentPods}, watchdog: &watchdog{}}
	pool, sender := etcd.NewPool(), notify.NewSender()
	backups := backup.NewReconciler(w.frame(), w.Agents)
	backups.Slots.Limit = w.MaxBackups
	return errors.Join(
		mgr.AddHealthzCheck("reconciles", w.watchdog.check),
		mgr.Add(sender),
		w.addClusters(pool),
		w.add("etcdbackup", backups, &v1alpha1.EtcdBackupList{}),
		w.add("backupsummary", &backups.Reader.Summaries, &v1alpha1.EtcdClusterList{}),
		w.add("backupschedule", &backup.ScheduleReconciler{Frame: w.frame()}, &v1alpha1.EtcdClusterList{}),
		w.add("backuprepeat", &backup.RepeatReconciler{ScheduleReconciler: backup.ScheduleReconciler{Frame: w.frame()}}, &v1alpha1.EtcdBackupList{}),
		w.add("backupkey", key.Reconciler{Frame: w.frame()}, &v1alpha1.EtcdClusterList{}),
		w.add("copier", &secondary.Reconciler{Frame: w.frame(), Agents: w.Agents}, &v1alpha1.EtcdClusterList{}),
		w.add("etcdrestore", restore.NewReconciler(w.frame(), w.Agents, pool, observe.Endpoints), &v1alpha1.EtcdRestoreList{}),
		w.add("recovery", initialdata.NewReconciler(w.frame(), w.Agents), &v1alpha1.EtcdClusterList{}),
		w.add("bootstrap", initialdata.BootstrapReconciler{Frame: w.frame()}, &v1alpha1.EtcdClusterList{}),
		w.add("archiver", archiver.NewReconciler(w.frame(), w.Agents), &v1alpha1.EtcdClusterList{}),
		w.add("mirror", &migration.MirrorReconciler{Frame: w.frame(), Agents: w.Agents, Mirrored: migration.QueryMirror}, &v1alpha1.EtcdClusterList{}),
		w.add("drill", drill.Reconciler{Frame: w.frame()}, &v1alpha1.EtcdClusterList{}),
		w.add("notifications", &notification.Reconciler{Frame: w.frame(), Send: sender.Send, Version: w.Agents.Version}, &v1alpha1.EtcdClusterList{}),
		w.add("agentpod", jobs.PodReconciler{Frame: w.frame()}, &corev1.PodList{}),
	)
}

type wiring struct {
	Options
	mgr      ctrl.Manager
	sources  reconcile.Sources
	watchdog *watchdog
}

// frame returns the clients of one controller.
func (w wiring) frame() *reconcile.Frame {
	cached, live := w.mgr.GetClient(), w.mgr.GetAPIReader()
	reader := &kube.Reader{Cache: cached, Live: live, Domain: w.Domain, Operator: w.Operator, Now: w.Now, OpenShift: w.OpenShift}
	reader.DryRun = client.NewDryRunClient(cached)
	if reader.Now == nil {
		reader.Now = time.Now
	}
	writer := &kube.Writer{Client: cached, Live: live, OpenShift: w.OpenShift}
	return &reconcile.Frame{Client: cached, Reader: reader, Writer: writer, Events: w.mgr.GetEventRecorder(naming.FieldManager)}
}

// addClusters adds the controller of EtcdCluster, which also watches the members.
func (w wiring) addClusters(pool *etcd.Pool) error {
	admin, slots := execute.EtcdAdmin(pool), make(workerSlots, max(w.Concurrency, 1))
	if w.WrapEtcd != nil {
		admin = w.WrapEtcd(pool)
	}
	clusters := cluster.NewReconciler(w.frame(), slotReleasingReader{pool, slots}, slotReleasingAdmin{admin, slots})
	watcher := etcd.NewWatcher(pool, func(name string) { clusters.Notify(reconcile.KeyOf(name)) })
	nodes, err := nodeCache(w.mgr)
	if err != nil {
		return err
	}
	clusters.Watcher, clusters.Reader.Rollouts.Limit = watcher, w.MaxRollouts
	clusters.Reader.DrainDelay = cmp.Or(w.DrainDelay, plan.ServiceDelay)
	clusters.Reader.Drains = &observe.DrainWatch{Nodes: nodes, Changed: clusters.Notify}
	if err := w.mgr.Add(closer{watcher, pool}); err != nil {
		return err
	}
	return w.add("etcdcluster", clusters, &v1alpha1.EtcdClusterList{}, func(b *builder.Builder, options *controller.Options) {
		options.MaxConcurrentReconciles, options.NewQueue = w.Concurrency*waitingPerSlot, slots.newQueue
		b.Watches(&v1alpha1.EtcdCluster{}, handler.Funcs{CreateFunc: new(newcomers).beginLast})
	})
}

// add adds a controller under the name that its metrics and logs have. kind lists the objects that it reconciles.
func (w wiring) add(name string, c reconcile.Controller, kind client.ObjectList, customize ...func(*builder.Builder, *controller.Options)) error {
	b, options := ctrl.NewControllerManagedBy(w.mgr).Named(name), controller.Options{
		MaxConcurrentReconciles: w.Concurrency,
		RateLimiter:             workqueue.NewTypedItemExponentialFailureRateLimiter[ctrl.Request](50*time.Millisecond, longestBackoff),
	}
	for _, change := range customize {
		change(b, &options)
	}
	c.Watch(b, w.sources)
	objects := w.sources.Reader
	if _, pods := kind.(*corev1.PodList); pods {
		objects = w.sources.Agents
	}
	reconcile.WatchShares(b, objects, kind)
	if err := b.WithOptions(options).Complete(reconcile.Reconciler{Controller: c, Track: w.watchdog.tracker(name)}); err != nil {
		return fmt.Errorf("adding the controller %s: %w", name, err)
	}
	return nil
}

// CacheOptions keep objects that others made out of the caches, and what takes memory for nothing.
func CacheOptions(namespaces []string) cache.Options {
	options := cache.Options{DefaultTransform: trimForCache, ByObject: map[client.Object]cache.ByObject{}}
	for _, kind := range kube.OwnedKinds {
		options.ByObject[kind.Object] = withLabel(kind.Label)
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
	options.ByObject, options.DefaultTransform = map[client.Object]cache.ByObject{&corev1.Pod{}: withLabel(naming.LabelAgentFor)}, trimAgentPod
	pods, err := cache.New(mgr.GetConfig(), options)
	if err != nil {
		return nil, fmt.Errorf("watching the pods of agents: %w", err)
	}
	return pods, mgr.Add(pods)
}

// nodeCache returns a cache that keeps only the names and specs of nodes. It is separate from the manager's, so that the operator starts without the
// permission to watch nodes.
func nodeCache(mgr ctrl.Manager) (cache.Cache, error) {
	nodes, err := cache.New(mgr.GetConfig(), cache.Options{
		HTTPClient: mgr.GetHTTPClient(), Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper(),
		DefaultTransform: func(object any) (any, error) {
			if node, is := object.(*corev1.Node); is {
				return &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: node.Name, ResourceVersion: node.ResourceVersion}, Spec: node.Spec}, nil
			}
			return object, nil
		},
	})
	if err != nil {
		return nil, fmt.Errorf("creating the cache of nodes: %w", err)
	}
	return nodes, mgr.Add(nodes)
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
