// Package observe reads everything about an etcd cluster, from Kubernetes and from etcd, into one plain value that
// decisions are made from. It writes nothing and decides nothing.
//
// Where to look:
//   - observe.go reads a cluster, from its objects to what its members say.
//   - target.go works out what the cluster is to be next, which is the spec or a step on the way to it.
//   - members.go puts the members together: pod.go reads their pods, and volumes.go compares their volumes with the spec.
//   - reach.go reads the members' own metrics: whom they reach, and how their disks and clocks do.
//   - lasting.go works out since when pods have had their problems.
//   - consistency.go asks members for the hashes of their data, for which hashing.go lets no round wait. lag.go works out for how long they are behind.
//   - maintenance.go reads what keeps databases small.
//   - lastwords.go recognizes by the end of its log why etcd does not run, such as a full disk or damaged data.
//     whyended.go says it in a sentence.
package observe

import (
	"context"
	"crypto/x509"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plainly"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/status"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Etcd asks the members of a cluster.
type Etcd interface {
	Observe(ctx context.Context, endpoints []etcd.Endpoint) state.Etcd
	// Statuses are what the members alone say of themselves.
	Statuses(ctx context.Context, endpoints []etcd.Endpoint) []state.MemberStatus
	ReadAuth(ctx context.Context, address string, question etcd.AuthQuestion) (state.AuthStore, error)
	// Peers are the IDs of the members that one of them is connected with.
	Peers(ctx context.Context, endpoint etcd.Endpoint) ([]string, error)
	// Metrics are what a member's own metrics say.
	Metrics(ctx context.Context, endpoint etcd.Endpoint) (etcd.Metrics, error)
	// Hashes are those of members' data at a revision, and Compacted is whether what the cluster had then has been compacted.
	Hashes(ctx context.Context, endpoints []etcd.Endpoint, revision int64) ([]state.DataHash, error)
	Compacted(ctx context.Context, endpoint etcd.Endpoint, revision int64) (bool, error)
	// LargestPrefixes are the keys that take most.
	LargestPrefixes(ctx context.Context, address string) ([]state.KeyPrefix, error)
}

// Observer reads clusters.
type Observer struct {
	// Cache reads our own objects; it lags behind.
	Cache client.Reader
	// Live reads from the API server, for what is seldom needed and not worth a cache: events, storage classes.
	Live client.Reader
	Etcd Etcd
	// Domain is the DNS domain of the Kubernetes cluster.
	Domain string
	// Operator are the operator's own pods.
	Operator render.Operator
	// Agents are what is the same for all agents.
	Agents render.Agents
	// Progress asks an agent how far it is, see [AskProgress]; nil if none is to be asked.
	Progress func(ctx context.Context, address string) (task.Progress, error)
	// Archived asks an archiver which moments can be restored, see [AskArchived]; nil if none is to be asked.
	Archived func(ctx context.Context, address string) (task.Archived, error)
	Now      func() time.Time
	// Served is the certificate that a server shows, by its address and name, as [ServedCertificate] finds it out; nil means just that.
	Served func(ctx context.Context, address, name string) *x509.Certificate

	// Hashing has members compared while rounds go on.
	Hashing Hashing

	// nodeList caches the nodes for all clusters.
	nodeList nodeList
	// volumeNodes remembers the nodes that volumes can be reached from.
	volumeNodes sync.Map
	// templateSizes remember, by the UIDs of claims, the sizes in the templates that they were made from.
	templateSizes sync.Map
	// clock remembers since when there has been a look at anything.
	clock steadyClock
	// clocksOfShares do the same for each namespace that has been another operator's, by its name.
	clocksOfShares sync.Map
	// authStates remembers what there was of passwords, by the cluster's UID. To forget it only means to read and to ask again.
	authStates sync.Map
	// revisions remember when each cluster had which, by its UID. To forget them only means not to know for how long a member is behind.
	revisions sync.Map
	// comparisons remember what members said of their data, by the cluster's UID. To forget one only means to ask again.
	comparisons sync.Map
	// comparing is held while members are asked by schedule: one cluster at a time.
	comparing sync.Mutex
	// largest remembers, by the cluster's UID, which keys take most.
	largest sync.Map
	// certificateReaders remember the Secrets of certificates, by the cluster's UID.
	certificateReaders sync.Map
	// ownCredentials are those of the operator, by the cluster's UID. To forget them only means to read them again.
	ownCredentials sync.Map
	// metrics remember what members' metrics said, by the cluster's UID.
	metrics sync.Map
	// problems remember when pods were first seen with their problems, by the cluster's UID. To forget them makes the operator wait longer.
	problems sync.Map
	// objectStates remember how objects compared with what is wanted, by the cluster's UID. To forget them only means to compare again.
	objectStates sync.Map
	// connectedStarts identifies, by cluster UID, the member processes that were last seen connected to each other.
	connectedStarts sync.Map
	// archives remember what archivers have said, by the names of clusters.
	archives sync.Map
	// archiversBehind remember since when archivers were seen not to keep up, by the cluster's name. To forget it makes people be told later.
	archiversBehind sync.Map
	// trialTurns remember whose trial was last let begin anew, by the cluster's name. To forget them may have two run at the same time.
	trialTurns sync.Map
	// clusters are the UIDs of those that are looked after, by their names.
	clusters sync.Map
}

// Observed is an observation, with everything that actions need besides.
type Observed struct {
	state.Observation
	// Render is the cluster as it is to be next.
	Render render.Cluster
	// Endpoints are the members that run, as the operator reaches them.
	Endpoints []etcd.Endpoint
	// Passwords are those of etcd's users that are to have one.
	Passwords map[string]string
	// Hashing has members compared while rounds go on. Without it, whoever has them compared waits.
	Hashing *Hashing
}

// Observe reads one cluster: first what Kubernetes has, then what etcd says. A StatefulSet is made after its member is in etcd's list. So if
// the list, which is read later, lacks the member of a StatefulSet, that member was removed.
func (o *Observer) Observe(ctx context.Context, cluster *v1alpha1.EtcdCluster) (Observed, error) {
	o.noteCluster(cluster)
	deferred, cluster, err := o.deferredChanges(ctx, cluster)
	if err != nil {
		return Observed{}, err
	}
	c, recorded, now, steady := o.cluster(cluster), lastReport(cluster), o.Now(), time.Now()
	observed := Observed{Render: c, Hashing: &o.Hashing}
	observed.Now, observed.WatchedSince = now.Truncate(time.Second), o.watchedSince(cluster.Namespace, now, steady)
	observed.Cluster = state.Cluster{
		Namespace: cluster.Namespace, Name: cluster.Name, UID: string(cluster.UID),
		Generation: cluster.Generation, Made: cluster.CreationTimestamp.Time, Deleting: !cluster.DeletionTimestamp.IsZero(), Recorded: recorded,
		Restored: c.RestoredClusterID(),
	}
	if observed.Cluster.Deleting {
		o.forget(cluster.UID)
		return observed, nil
	}
	held, err := o.readKubernetes(ctx, c)
	if err != nil {
		return Observed{}, err
	}
	if observed.Cluster.ActiveRestore, err = o.activeRestore(ctx, c); err != nil {
		return Observed{}, err
	}
	if err := o.askEtcd(ctx, c, held, &observed); err != nil {
		return Observed{}, err
	}
	observed.Cluster.FrozenFor = o.frozenFor(ctx, cluster, observed.Etcd)
	next := target(c, recorded, held, observed.Etcd)
	observed.Render, observed.Cluster.Spec = next, spec(cluster, next, memberNames(recorded, observed.Etcd))
	observed.Cluster.Spec.DeferredChanges, observed.Cluster.Spec.Maintenance = deferred, maintenance(cluster, next, now)
	observed.Cluster.Spec.MaxLearners = held.maxLearners(next)
	observed.Planes = o.checkNewestInUse(ctx, next, held.planes, observed.Endpoints)
	if observed.Members, err = o.members(ctx, next, held.clusterObjects, observed.Etcd, observed.WatchedSince); err != nil {
		return Observed{}, err
	}
	observed.Etcd.Disconnected = o.disconnectedVoters(ctx, observed)
	observed.Render.Reconnecting = len(observed.Etcd.Disconnected) > 0
	if observed.Objects, err = o.objects(ctx, observed.Render); err != nil {
		return Observed{}, err
	}
	observed.Objects = append(observed.Objects, orphans(next, held)...)
	o.timeProblems(cluster.UID, observed.Members, now, steady)
	observed.Placement = o.placement(ctx, next, held.pods)
	observed.StaleConfigs, observed.UnusedVolumes = staleConfigs(next, held.clusterObjects), held.unusedClaims
	o.readMetrics(ctx, cluster.UID, &observed)
	o.measureLag(cluster.UID, &observed.Etcd, time.Now())
	observed.Compared = o.compared(ctx, observed)
	observed.Etcd.Connected = o.connected(ctx, observed)
	if plan.AsksBackups(observed.Observation) {
		if observed.Backup, err = o.runningBackup(ctx, next); err != nil {
			return Observed{}, err
		}
	}
	observed.Largest = o.largestKeys(ctx, observed)
	if !observed.Etcd.List.Known {
		observed.Stored, observed.Restores = o.stored(ctx, cluster), o.restoresInto(ctx, cluster)
	}
	return observed, nil
}

// noteCluster remembers which cluster bears a name, and forgets an earlier one.
func (o *Observer) noteCluster(cluster *v1alpha1.EtcdCluster) {
	if before, known := o.clusters.Swap(client.ObjectKeyFromObject(cluster), cluster.UID); known && before != cluster.UID {
		o.forget(before)
	}
}

// Forget drops what is remembered of a cluster that is gone. Most are never seen while they are being deleted.
func (o *Observer) Forget(name client.ObjectKey) {
	o.archives.Delete(name)
	o.ForgetArchiver(name)
	if uid, known := o.clusters.LoadAndDelete(name); known {
		o.forget(uid)
	}
}

func (o *Observer) forget(uid any) {
	o.Hashing.end(uid)
	for _, remembered := range []*sync.Map{
		&o.authStates, &o.revisions, &o.comparisons, &o.largest, &o.certificateReaders, &o.ownCredentials, &o.metrics, &o.problems, &o.objectStates,
		&o.connectedStarts,
	} {
		remembered.Delete(uid)
	}
}

// lastReport is the report that was last written. If a restore has replaced the data since, everything is left out that the report says of
// the earlier data; names of members that were used stay used.
func lastReport(cluster *v1alpha1.EtcdCluster) state.Report {
	report := status.ClusterReport(cluster)
	id := render.Cluster{EtcdCluster: cluster}.RestoredClusterID()
	restored := id != ""
	if id == state.Unsettled {
		id = "" // It waits for its first data again.
	}
	if !restored || id == report.ClusterID {
		return report
	}
	report.ClusterID, report.Members, report.Leader, report.Version = id, nil, "", ""
	report.MemberCount, report.ReadyMembers, report.Data, report.WrongData = 0, 0, state.DataReport{}, nil
	report.History, report.Growth, report.Largest = state.HistoryReport{Mode: report.History.Mode}, state.Growth{}, nil
	return report
}

// askEtcd asks the members that run for what they say of themselves, and one of them for its users.
func (o *Observer) askEtcd(ctx context.Context, c render.Cluster, held inKubernetes, observed *Observed) error {
	observed.Endpoints = o.endpoints(c, held)
	observed.Etcd = o.Etcd.Observe(ctx, observed.Endpoints)
	if held.auth.login == nil && refused(observed.Etcd) {
		// Nothing in Kubernetes says that etcd asks clients who they are, and it does: its data may be that of an earlier cluster.
		if err := o.readOperatorPasswords(ctx, c, held.auth); err != nil {
			return err
		}
		observed.Endpoints = o.endpoints(c, held)
		observed.Etcd = o.Etcd.Observe(ctx, observed.Endpoints)
	}
	list := observed.Etcd.List
	for i := range list.Members {
		list.Members[i].Name = c.MemberOf(list.Members[i].PeerURL)
	}
	c.MemberServices.Enabled = usesMemberServices(c, held.workloads, held.claims)
	setWantedPeerURLs(c, list)
	observed.Auth, observed.Passwords = o.readAuth(ctx, observed.Cluster.Recorded, held.auth, *observed), held.auth.passwords
	return nil
}

// connected asks the leader whom it is connected with, if anything is decided by that.
func (o *Observer) connected(ctx context.Context, observed Observed) state.Connected {
	leader := plan.AsksLeader(observed.Observation)
	i := slices.IndexFunc(observed.Endpoints, func(e etcd.Endpoint) bool { return e.Member == leader })
	if i < 0 {
		return state.Connected{}
	}
	ids, err := o.Etcd.Peers(ctx, observed.Endpoints[i])
	if err != nil {
		return state.Connected{Error: plainly.Say(err)}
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
func named(cluster render.Cluster, annotation string) []string {
	var members []string
	for _, name := range strings.FieldsFunc(cluster.Annotations[annotation], func(r rune) bool { return r == ',' || unicode.IsSpace(r) }) {
		members = append(members, cluster.MemberNamed(name))
	}
	return members
}

// spec is the part of the spec that decisions depend on.
func spec(cluster *v1alpha1.EtcdCluster, built render.Cluster, members []string) state.Spec {
	size := int(*cluster.Spec.Size)
	if built.IsStopped() {
		size = 0
	}
	var dataCheckInterval time.Duration
	if every := cluster.Spec.Healing.DataCheckInterval; every != nil {
		dataCheckInterval = every.Duration
	}
	quorumLoss := state.QuorumLossPolicy(cluster.Spec.Healing.QuorumLoss)
	if render.IsDrill(cluster) {
		quorumLoss = "" // It has the spec of its cluster, and nobody's data.
	}
	return state.Spec{
		Size: size, Restore: built.StoppedFor(), PinnedFor: built.PinnedFor(), Bootstrap: built.BootstrapBackup(), Version: built.Spec.Version, FinalVersion: cluster.Spec.Version,
		Image:      built.Spec.Image,
		MemberHash: built.MemberHash(), RestartHash: built.RestartHash(), StorageHash: built.StorageHash(),
		SnapshotCount: built.SnapshotCount(),
		Replace:       named(built, render.AnnotationReplaceMembers), WrongData: named(built, render.AnnotationWrongData),
		UnhealthyAfter:     cluster.Spec.Healing.MemberUnhealthyAfter.Duration,
		Limits:             limits(cluster.Spec.Healing.Limits),
		DataCheckInterval:  dataCheckInterval,
		QuorumLoss:         quorumLoss,
		QuorumLossAfter:    cluster.Spec.Healing.QuorumLossAfter.Duration,
		KeepRemovedVolumes: cluster.Spec.Storage.Retention.WhenScaled == v1alpha1.RetentionRetain,
		InMemory:           cluster.Spec.Storage.Medium == v1alpha1.StorageMediumMemory,
		MemorySize:         built.MemorySize(),
		Peers:              built.Peers(),
		Paused:             cluster.Spec.Paused, Selector: labels.SelectorFromSet(built.Selector()).String(),
		Endpoints: built.Endpoints(members),
	}
}
