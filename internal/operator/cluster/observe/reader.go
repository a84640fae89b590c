// Package observe reads the Kubernetes objects and the etcd members of an EtcdCluster into one value, from which its plan is computed.
package observe

import (
	"context"
	"crypto/x509"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth"
	authplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/initialdata"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/slots"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Etcd asks the members of a cluster.
type Etcd interface {
	auth.Etcd
	migration.Etcd
	Observe(ctx context.Context, endpoints []etcd.Endpoint) state.Etcd
	// Statuses are what the members alone say of themselves.
	Statuses(ctx context.Context, endpoints []etcd.Endpoint) []state.MemberStatus
	// Peers are the IDs of the members that one of them is connected with.
	Peers(ctx context.Context, endpoint etcd.Endpoint) ([]string, error)
	// Followers returns the IDs of the members that are connected to a leader.
	Followers(ctx context.Context, leader etcd.Endpoint) ([]string, error)
	// Metrics are what a member's own metrics say.
	Metrics(ctx context.Context, endpoint etcd.Endpoint) (etcd.Metrics, error)
	// Hashes are those of members' data at a revision, and Compacted is whether what the cluster had then has been compacted.
	Hashes(ctx context.Context, endpoints []etcd.Endpoint, revision int64) ([]state.DataHash, error)
	Compacted(ctx context.Context, endpoint etcd.Endpoint, revision int64) (bool, error)
	// Digests returns a checksum of the keys that each member serves. Unlike Hashes, it blocks no client.
	Digests(ctx context.Context, endpoints []etcd.Endpoint, memory task.Memory) ([]state.DataHash, error)
	// LargestPrefixes are the keys that take most.
	LargestPrefixes(ctx context.Context, address string, memory task.Memory) ([]v1alpha1.KeyPrefix, error)
}

// Reader observes clusters. It writes nothing and decides nothing.
type Reader struct {
	*kube.Reader
	Etcd Etcd
	// Served returns the certificate of a server. It defaults to [tls.ServedCertificate].
	Served func(ctx context.Context, address, name string) *x509.Certificate
	// Changed, if set, is called when a background comparison of a cluster's data has ended.
	Changed func(client.ObjectKey)
	// Rollouts limits the clusters that change at the same time.
	Rollouts slots.Slots
	// Drains, if set, triggers reconciles for node drains.
	Drains *DrainWatch
	// DrainDelay is as in [state.Observation].
	DrainDelay time.Duration

	memories reconcile.Memory[memory]
	// nodeList caches the nodes for all clusters.
	nodeList nodeList
	// comparing limits scheduled comparisons to one cluster at a time.
	comparing sync.Mutex
}

func (r *Reader) tls(c resources.Cluster) *tls.Reader {
	return &tls.Reader{Reader: r.Reader, Memory: &r.memory(c.EtcdCluster).tls, Served: r.Served}
}

func (r *Reader) auth(c resources.Cluster) *auth.Reader {
	return &auth.Reader{Reader: r.Reader, Memory: &r.memory(c.EtcdCluster).auth, Etcd: r.Etcd}
}

// Observed is an observation, with everything that actions need besides.
type Observed struct {
	state.Observation
	// Desired is the cluster as it is to be next.
	Desired resources.Cluster
	// Endpoints are the members that run, as the operator reaches them.
	Endpoints []etcd.Endpoint
	// SourceEndpoints are the members of a migration's source.
	SourceEndpoints []etcd.Endpoint
	// Passwords are those of etcd's users that are to have one.
	Passwords map[string]string
	// Proofs are the results of verifying them, which last until the next reconcile.
	Proofs *auth.Proofs
	// ClientSecrets are the Secrets with certificates for applications.
	ClientSecrets []*corev1.Secret
	// Hashing compares the data of the members in the background.
	Hashing *Hashing
	// Defragmenter runs Defragment calls in the background.
	Defragmenter *Defragmenter
}

// Observe reads one cluster: first what Kubernetes has, then what etcd says. A StatefulSet is made after its member is in etcd's list. So if
// the list, which is read later, lacks the member of a StatefulSet, that member was removed.
func (r *Reader) Observe(ctx context.Context, cluster *v1alpha1.EtcdCluster) (Observed, error) {
	mem, restores := r.memory(cluster), &restore.Reader{Reader: r.Reader}
	onlyReplacements := restores.DefersOnlyReplacements(ctx, cluster)
	deferred, cluster, err := restores.DeferredChanges(ctx, cluster)
	if err != nil {
		return Observed{}, err
	}
	c, recorded, now, steady := r.Cluster(cluster), lastReport(cluster), r.Now(), time.Now()
	observed := Observed{Desired: c, Hashing: &mem.hashing, Defragmenter: &mem.defragmenter}
	observed.DefragmentCall = mem.defragmenter.Last() // It is read first, so that no size is older than the end of the call.
	observed.Now, observed.WatchedSince = now.Truncate(time.Second), r.WatchedSince(cluster.Namespace, now, steady)
	observed.Cluster = state.Cluster{
		Namespace: cluster.Namespace, Name: cluster.Name, UID: string(cluster.UID),
		Generation: cluster.Generation, Made: cluster.CreationTimestamp.Time, Deleting: !cluster.DeletionTimestamp.IsZero(), Recorded: recorded,
		Restored: c.Lifecycle().RestoredClusterID(), DefersOnlyReplacements: onlyReplacements, StoreCheck: initialdata.Awaited(cluster),
		ExpectsEmptyStore: c.Lifecycle().LeavesDataToUser() && cluster.Spec.Bootstrap == nil,
	}
	if observed.Cluster.Deleting {
		mem.hashing.stop()
		return observed, nil
	}
	if observed.EarlierVolumes, err = mem.volumeSearch.Find(ctx, r.Reader, c); err != nil {
		return Observed{}, err
	}
	held, err := r.readKubernetes(ctx, c)
	if err != nil {
		return Observed{}, err
	}
	observed.Cluster.Recorded = c.Lifecycle().Recall(recorded, held.Claims)
	if err := readRestoreState(ctx, restores, c, &observed.Cluster); err != nil {
		return Observed{}, err
	}
	if err := r.askEtcd(ctx, c, held, &observed); err != nil {
		return Observed{}, err
	}
	observed.Cluster.FrozenFor = restores.FrozenFor(ctx, cluster, observed.Etcd)
	next := setDesired(&observed, c, cluster, held, now)
	observed.Cluster.Spec.DeferredChanges = deferred
	observed.Planes, observed.ClientSecrets = r.tls(c).CheckNewestInUse(ctx, next, held.planes, observed.Endpoints), certificates.ClientSecrets(held.planes)
	if observed.Members, err = r.members(ctx, next, held.Objects); err != nil {
		return Observed{}, err
	}
	observed.Rollout, observed.FleetSize, observed.DrainDelay = r.rolloutPolicy(next, held.Pods, now), r.memories.Len(), r.DrainDelay
	if err := r.readDrains(ctx, held.Objects, &observed); err != nil {
		return Observed{}, err
	}
	if err := r.readMigration(ctx, held, &observed); err != nil {
		return Observed{}, err
	}
	observed.Etcd.Disconnected, observed.Etcd.PeersError = r.disconnectedVoters(ctx, observed)
	observed.Desired.Reconnecting = len(observed.Etcd.Disconnected) > 0
	r.readMetrics(ctx, &mem.metrics, &observed)
	observed.Desired.ExcludesPods, observed.Desired.StalledPods = slowPods(observed.Observation)
	if observed.Objects, err = r.objects(ctx, observed.Desired); err != nil {
		return Observed{}, err
	}
	observed.Objects = slices.Concat(observed.Objects, orphans(next, held), r.outdatedMetadata(ctx, next, held))
	mem.timePods(&observed.Observation, now, steady)
	observed.Placement, observed.StaleConfigs = r.placement(ctx, next, held.Pods), staleConfigs(next, held.Objects)
	observed.VolumeCopies, observed.UnusedVolumes = inventory.SplitUnused(next, held.UnusedClaims)
	mem.revisions.measureLag(&observed.Etcd, time.Now())
	observed.Etcd.IdleFor = mem.lastEntry.idleFor(observed.Observation, steady)
	return r.withDetails(ctx, cluster, next, observed)
}

// withDetails adds what is read only if the rest of the observation requires it.
func (r *Reader) withDetails(
	ctx context.Context, cluster *v1alpha1.EtcdCluster, next resources.Cluster, observed Observed,
) (Observed, error) {
	r.queryDetails(ctx, &observed)
	if err := r.readBackups(ctx, cluster, next, &observed); err != nil {
		return Observed{}, err
	}
	observed.TakenNames = r.takenNames(ctx, observed)
	return observed, nil
}

func readRestoreState(ctx context.Context, r *restore.Reader, c resources.Cluster, seen *state.Cluster) (err error) {
	if seen.ActiveRestore, err = r.ActiveRestore(ctx, c); err != nil {
		return err
	}
	seen.Lineage, err = r.Lineage(ctx, c)
	return err
}

// setDesired adds the spec that the members should run next, and returns the cluster with it.
func setDesired(observed *Observed, c resources.Cluster, cluster *v1alpha1.EtcdCluster, held inKubernetes, now time.Time) resources.Cluster {
	recorded := observed.Cluster.Recorded
	next := target(c, recorded, held, observed.Etcd)
	minQuota, deferredQuota := setQuota(&next, recorded, held.Objects, observed.Etcd)
	class := sizeClass(next, recorded, held.Objects)
	next.SkipsInitialCheck = skipsInitialCheck(next, class, recorded.History())
	mesh := meshMode(c, held.Objects, observed.Migration.StatefulSet)
	next.Memory = jobs.MemoryOf(next, held.Pods)
	next.InMesh = mesh == v1alpha1.MeshInherited
	enforced := observed.Auth.Enforced && !authplan.MayAcceptOldPasswords(observed.Auth, recorded.Auth)
	next.BlocksClients = auth.BlocksClients(c, held.Objects, enforced || refused(observed.Etcd))
	observed.Auth.BlocksClients, observed.Auth.OutdatedService = next.BlocksClients, auth.OutdatedService(next, held.Objects)
	observed.Desired, observed.Cluster.Spec = next, spec(cluster, next, memberNames(recorded, observed.Etcd))
	observed.Cluster.Spec.Maintenance = maintenance(cluster, next, now)
	observed.Cluster.Spec.Maintenance.DeferredQuota, observed.Cluster.Spec.MinQuota = deferredQuota, minQuota
	observed.Cluster.Spec.SizeClass, observed.Cluster.Spec.InitialCheckOff = class, next.Settings().InitialCheckOff()
	observed.Cluster.Spec.AmbientMesh = mesh
	observed.Desired.CompactsByDefault = compactsByDefault(c, observed.Cluster.Spec.Maintenance, recorded.History().Compaction, held.Objects)
	observed.Cluster.CompactsByDefault = observed.Desired.CompactsByDefault
	observed.Cluster.Spec.MaxLearners = maxLearners(held.Objects, next)
	return next
}

// queryDetails adds the results of queries that are only needed in some situations.
func (r *Reader) queryDetails(ctx context.Context, observed *Observed) {
	observed.Compared = r.compared(ctx, *observed)
	observed.Etcd.Connected = r.connected(ctx, *observed)
	observed.Largest = r.largestKeys(ctx, *observed)
}

// readBackups adds the backups that a change has to wait for and, without a quorum, the data that can be restored.
func (r *Reader) readBackups(ctx context.Context, cluster *v1alpha1.EtcdCluster, next resources.Cluster, observed *Observed) (err error) {
	if plan.AsksBackups(observed.Observation) {
		if observed.Backup, err = catalog.RunningBackup(ctx, r.Reader, next); err != nil {
			return err
		}
	}
	observed.FinalBackup = r.finalBackup(ctx, cluster)
	observed.Cluster.BackupFailures = state.BackupFailuresOf(cluster)
	if !observed.Etcd.List.Known {
		restores := &restore.Reader{Reader: r.Reader}
		observed.Stored, observed.Restores = catalog.Stored(ctx, r.Reader, cluster), restores.RestoresInto(ctx, cluster)
	}
	return nil
}

// lastReport is the report that was last written. If a restore has replaced the data since, everything is left out that the report says of
// the earlier data; names of members that were used stay used.
func lastReport(cluster *v1alpha1.EtcdCluster) state.Report {
	report := state.ReportOf(cluster)
	id := lifecycle.Of(cluster).RestoredClusterID()
	restored := id != ""
	if id == state.Unsettled {
		id = "" // It waits for its first data again.
	}
	if !restored || id == report.ClusterID {
		return report
	}
	report.ClusterID, report.Members, report.Leader, report.Version = id, nil, "", ""
	report.MemberCount, report.ReadyMembers, report.DataCheck, report.DBSize = 0, 0, nil, nil
	report.Maintenance = reporting.Optional(v1alpha1.MaintenanceStatus{Compaction: report.History().Compaction})
	return report
}

// askEtcd asks the members that run for what they say of themselves, and one of them for its users.
func (r *Reader) askEtcd(ctx context.Context, c resources.Cluster, held inKubernetes, observed *Observed) error {
	source, err := r.migration().Source(ctx, c)
	if err != nil {
		return err
	}
	observed.Endpoints = r.endpoints(c, held)
	observed.Etcd = r.Etcd.Observe(ctx, slices.Concat(observed.Endpoints, source.Endpoints))
	if held.auth.Login == nil && refused(observed.Etcd) {
		// Nothing in Kubernetes says that etcd asks clients who they are, and it does: its data may be that of an earlier cluster.
		if err := r.auth(c).ReadOperatorPasswords(ctx, c, held.auth); err != nil {
			return err
		}
		observed.Endpoints = r.endpoints(c, held)
		observed.Etcd = r.Etcd.Observe(ctx, slices.Concat(observed.Endpoints, source.Endpoints))
	}
	observed.Migration, observed.SourceEndpoints = source.Identify(c, &observed.Etcd)
	list := observed.Etcd.List
	for i := range list.Members {
		list.Members[i].Name = c.Names().MemberOf(list.Members[i].PeerURL)
	}
	c.MemberServices.Enabled = inventory.UsesMemberServices(c, held.Workloads, held.Claims)
	setWantedPeerURLs(c, list)
	observed.Auth, observed.Passwords = r.auth(c).Query(ctx, observed.Cluster.Recorded, held.auth, observed.authAddress()), held.auth.Passwords
	observed.Proofs = &held.auth.Proofs
	return nil
}

// connected asks the leader whom it is connected with, if anything is decided by that.
func (r *Reader) connected(ctx context.Context, observed Observed) state.Connected {
	leader := plan.AsksLeader(observed.Observation)
	i := slices.IndexFunc(observed.Endpoints, func(e etcd.Endpoint) bool { return e.Member == leader })
	if i < 0 {
		return state.Connected{}
	}
	ids, err := r.Etcd.Followers(ctx, observed.Endpoints[i])
	if err != nil {
		return state.Connected{Error: errtext.Line(err)}
	}
	return state.Connected{IDs: ids}
}

// memberNames are the members whose client URLs are published.
func memberNames(recorded state.Report, etcd state.Etcd) []string {
	var names []string
	switch {
	case etcd.List.Known:
		for _, l := range etcd.List.Members {
			if l.Name != "" && !l.Learner {
				names = append(names, l.Name)
			}
		}
	case len(recorded.Members) > 0:
		for _, m := range recorded.Members {
			if m.Role != state.RoleLearner {
				names = append(names, m.Name)
			}
		}
	default:
		names = slices.Clone(recorded.BootstrapMembers)
	}
	slices.SortFunc(names, state.CompareNames)
	return names
}

// named are the members that an annotation names, by their names or those of their pods.
func named(cluster resources.Cluster, annotation string) []string {
	var members []string
	for _, name := range strings.FieldsFunc(cluster.Annotations[annotation], func(r rune) bool { return r == ',' || unicode.IsSpace(r) }) {
		members = append(members, cluster.Names().MemberNamed(name))
	}
	return members
}

// spec is the part of the spec that decisions depend on.
func spec(cluster *v1alpha1.EtcdCluster, built resources.Cluster, members []string) state.Spec {
	size := int(*cluster.Spec.Size)
	if built.Lifecycle().IsStopped() {
		size = 0
	}
	var dataCheckInterval time.Duration
	if every := cluster.Spec.Healing.DataCheckInterval; every != nil {
		dataCheckInterval = every.Duration
	}
	quorumLoss := state.QuorumLossPolicy(cluster.Spec.Healing.QuorumLoss)
	if naming.IsDrill(cluster) {
		quorumLoss = "" // It has the spec of its cluster, and nobody's data.
	}
	return state.Spec{
		Size: size, Restore: built.Lifecycle().StoppedFor(), PinnedFor: built.Lifecycle().PinnedFor(),
		Bootstrap: built.Lifecycle().BootstrapBackup(), Version: built.Spec.Version, FinalVersion: cluster.Spec.Version,
		Image: built.Spec.Image, RequiresBootstrap: built.Spec.Bootstrap != nil,
		PrefersStore: built.Lifecycle().PrefersStore(), Hibernates: *cluster.Spec.Size == 0,
		MemberHash: built.MemberHash(), RestartHash: built.RestartHash(), StorageHash: built.StorageHash(),
		SnapshotCount: built.Settings().SnapshotCount(),
		Replace:       named(built, v1alpha1.AnnotationReplaceMembers), WrongData: named(built, v1alpha1.AnnotationWrongData),
		UnhealthyAfter:     cluster.Spec.Healing.MemberUnhealthyAfter.Duration,
		SlowMembers:        cluster.Spec.Healing.SlowMembers,
		Limits:             limits(cluster.Spec.Healing.Limits),
		DataCheckInterval:  dataCheckInterval,
		QuorumLoss:         quorumLoss,
		QuorumLossAfter:    cluster.Spec.Healing.QuorumLossAfter.Duration,
		KeepRemovedVolumes: cluster.Spec.Storage.Retention.WhenScaled == v1alpha1.RetentionRetain,
		InMemory:           cluster.Spec.Storage.Medium == v1alpha1.StorageMediumMemory,
		MemorySize:         built.MemorySize(),
		Peers:              built.TLS().Peers(),
		Paused:             cluster.Spec.Paused, Selector: labels.SelectorFromSet(built.Names().Selector()).String(),
		Endpoints: built.Endpoints(members), ClientService: built.Names().ClientService(),
	}
}

// inKubernetes is everything that Kubernetes has of a cluster and that is needed to reach its members.
type inKubernetes struct {
	inventory.Objects
	planes []certificates.Plane
	auth   *auth.State
	ids    resources.PodIDs
}

// readKubernetes reads what Kubernetes has of a cluster.
func (r *Reader) readKubernetes(ctx context.Context, c resources.Cluster) (held inKubernetes, err error) {
	recorded := lastReport(c.EtcdCluster)
	if held.Objects, err = inventory.ReadObjects(ctx, r.Reader, c); err != nil {
		return held, err
	}
	r.memory(c.EtcdCluster).keepVolumes(held.Claims)
	if held.ids, err = r.PodIDs(ctx, c.Namespace); err != nil {
		return held, err
	}
	if held.planes, err = r.tls(c).Planes(ctx, c, held.Objects, recorded); err != nil {
		return held, err
	}
	held.auth, err = r.auth(c).Read(ctx, c, held.Objects, recorded)
	return held, err
}
