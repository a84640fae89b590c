package preview

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/Masterminds/semver/v3"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// applied is the raft index of members that are up to date.
const applied = 1_000_000

// members answer as etcd would. How they are at the beginning is what the operator has written into the status; no member is asked.
type members struct {
	// Etcd is nil: a migration is not previewed.
	migration.Etcd
	mutex sync.Mutex
	names resources.Cluster
	// id is etcd's ID of the cluster, and list its members; empty if it has yet to be founded.
	id     string
	list   []state.ListedMember
	leader string
	// running are the versions of those that run, by name.
	running map[string]string
	// figures are what the status says of their data.
	figures map[string]v1alpha1.MemberStatus
	// away are those that run and do not serve, and why. They do once their pod, whose UID is in pods, is made again.
	away map[string]string
	pods map[string]types.UID
	// downgrade is the minor that they were told to go back to.
	downgrade string
	users     users
}

func newMembers(cluster *v1alpha1.EtcdCluster, pods []corev1.Pod) *members {
	report := state.ReportOf(cluster)
	m := &members{
		names: resources.Cluster{EtcdCluster: cluster, Domain: naming.DomainOf(cluster)}, id: report.ClusterID, leader: report.Leader,
		figures: map[string]v1alpha1.MemberStatus{}, away: map[string]string{}, pods: map[string]types.UID{}, users: usersOf(cluster),
	}
	m.names.PeersBoth = slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return resources.PeersOf(pod.Spec) != m.names.TLS().WantedPeers() })
	m.names.MemberServices.Enabled = slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return m.names.AdvertisesService(memberOf(&pod), pod.Spec) })
	for i := range pods {
		m.pods[memberOf(&pods[i])] = pods[i].UID
	}
	for _, known := range report.Members {
		m.figures[known.Name] = known
		if known.ID != "" && known.Role != "" && m.id != "" {
			m.list = append(m.list, state.ListedMember{
				ID: known.ID, Name: known.Name, PeerURL: m.names.PeerURL(known.Name), Learner: known.Role == state.RoleLearner, Started: true,
			})
		}
		if _, runs := m.pods[known.Name]; runs && !known.Healthy {
			m.away[known.Name] = known.Message
		}
	}
	return m
}

// absent says which members are away at the beginning.
func (m *members) absent() (all []string) {
	for name, why := range m.away {
		all = append(all, fmt.Sprintf("assuming that member %s, which is unhealthy (%s), recovers after a restart", name, why))
	}
	slices.Sort(all)
	return all
}

// run has those members run whose pods do.
func (m *members) run(sets []appsv1.StatefulSet, pods []corev1.Pod) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	m.running = map[string]string{}
	for i := range pods {
		name := memberOf(&pods[i])
		if m.pods[name] != pods[i].UID {
			m.pods[name] = pods[i].UID
			delete(m.away, name)
			if figures := m.figures[name]; inventory.ObservePod(&pods[i]).Defragments {
				figures.DBSize = figures.DBSizeInUse
				m.figures[name] = figures
			}
		}
		if inventory.ObservePod(&pods[i]).Running {
			m.running[name] = resources.VersionOf(pods[i].ObjectMeta, pods[i].Spec)
		}
	}
	if len(m.list) == 0 {
		m.found(sets)
	}
	serving := 0
	for i := range m.list {
		l := &m.list[i]
		if _, runs := m.running[l.Name]; runs {
			l.Started = true
		}
		if !l.Learner && m.answers(l.Name) {
			serving++
		}
	}
	if leads := m.listed(m.leader); leads == nil || leads.Learner || !m.answers(m.leader) {
		m.leader = ""
	}
	for _, l := range m.list {
		if m.leader == "" && !l.Learner && m.answers(l.Name) {
			m.leader = l.Name
		}
	}
	if serving < state.Quorum(m.voters()) {
		m.leader = ""
	}
	if lowest, highest := m.minors(); lowest == m.downgrade && highest == m.downgrade {
		m.downgrade = ""
	}
}

// found makes the member list: of those that the StatefulSets name as founders, or of all whose data is there.
func (m *members) found(sets []appsv1.StatefulSet) {
	urls := map[string]string{}
	for i := range sets {
		for name, url := range resources.InitialURLs(&sets[i]) {
			urls[name] = url
		}
		if m.id != "" {
			urls[sets[i].Name] = m.names.PeerURL(sets[i].Name)
		}
	}
	if len(m.running) == 0 || len(m.running) < state.Quorum(len(urls)) {
		return
	}
	if m.id == "" {
		m.id = "c0ffee"
	}
	for name, url := range urls {
		m.list = append(m.list, state.ListedMember{ID: idOfMember(name), Name: name, PeerURL: url})
	}
	slices.SortFunc(m.list, func(a, b state.ListedMember) int { return state.CompareNames(a.Name, b.Name) })
}

// idOfMember is an ID for a member that does not exist yet. A name is never given twice.
func idOfMember(name string) string { return fmt.Sprintf("%x", name) }

func (m *members) listed(name string) *state.ListedMember {
	for i := range m.list {
		if m.list[i].Name == name {
			return &m.list[i]
		}
	}
	return nil
}

func (m *members) answers(name string) bool {
	_, runs := m.running[name]
	return runs && m.away[name] == "" && m.listed(name) != nil
}

func (m *members) voters() int { return state.MemberList{Members: m.list}.Voters() }

// minors are the lowest and the highest of those that run.
func (m *members) minors() (lowest, highest string) {
	var versions []*semver.Version
	for _, version := range m.running {
		if parsed, err := semver.NewVersion(version); err == nil {
			versions = append(versions, parsed)
		}
	}
	if len(versions) == 0 {
		return "", ""
	}
	low, high := state.Extremes(versions)
	return state.MinorOf(low.String()), state.MinorOf(high.String())
}

func (m *members) isAbsent(name string) bool {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	return m.away[name] != ""
}

// votes is whether a member is a voter of a cluster that serves.
func (m *members) votes(name string) bool {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	l := m.listed(name)
	return m.leader != "" && l != nil && !l.Learner
}

func (m *members) serves() bool {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	return m.leader != ""
}

// servesWith is whether the members with these pods are a quorum.
func (m *members) servesWith(pods []corev1.Pod) bool {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	serving := 0
	for i := range pods {
		if l := m.listed(memberOf(&pods[i])); l != nil && !l.Learner && m.answers(l.Name) {
			serving++
		}
	}
	return serving >= state.Quorum(m.voters())
}

// copies is for how long a member copies the data if it is new.
func (m *members) copies(name string) time.Duration {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if l := m.listed(name); l == nil || l.Started {
		return 0
	}
	return time.Duration(reporting.ValueOf(m.newest().DBSize)/copyRate) * time.Second
}

// newest are the figures of the member with the newest data.
func (m *members) newest() (newest v1alpha1.MemberStatus) {
	for _, figures := range m.figures {
		if figures.Revision >= newest.Revision {
			newest = figures
		}
	}
	return newest
}

// Observe implements observe.Etcd and act.Etcd.
func (m *members) Observe(_ context.Context, endpoints []etcd.Endpoint) state.Etcd {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	var seen state.Etcd
	for _, endpoint := range endpoints {
		answer := m.answer(endpoint.Member)
		seen.Statuses = append(seen.Statuses, answer)
		if answer.LeaderID != "" && !seen.List.Known {
			seen.List = m.memberList()
		}
	}
	return seen
}

func (m *members) memberList() state.MemberList {
	return state.MemberList{Known: m.leader != "", ClusterID: m.id, Members: slices.Clone(m.list)}
}

func (m *members) answer(name string) state.MemberStatus {
	s := state.MemberStatus{Member: name}
	l := m.listed(name)
	if !m.answers(name) {
		s.Error = m.away[name]
		return s
	}
	figures, known := m.figures[name]
	if !known {
		figures = m.newest()
	}
	s.Answered, s.ID, s.ClusterID, s.Learner, s.Version, s.DowngradeTarget = true, l.ID, m.id, l.Learner, m.running[name], m.downgrade
	// It says no revision: nobody writes, so there is no history to remove.
	s.DBSize, s.DBSizeInUse, s.RaftApplied = reporting.ValueOf(figures.DBSize), reporting.ValueOf(figures.DBSizeInUse), applied
	if leads := m.listed(m.leader); leads != nil {
		s.LeaderID = leads.ID
	}
	if stored, _ := m.minors(); !strings.HasPrefix(s.Version, "3.5.") {
		// It follows the oldest member, or goes back before the members do.
		if m.downgrade != "" {
			stored = m.downgrade
		}
		s.StorageVersion = stored + ".0"
	}
	return s
}

// Followers implements observe.Etcd and execute.EtcdAdmin.
func (m *members) Followers(ctx context.Context, leader etcd.Endpoint) ([]string, error) {
	return m.Peers(ctx, leader)
}

// Peers implements observe.Etcd.
func (m *members) Peers(_ context.Context, endpoint etcd.Endpoint) (ids []string, err error) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	for _, l := range m.list {
		if l.Name != endpoint.Member && m.answers(l.Name) {
			ids = append(ids, l.ID)
		}
	}
	return ids, nil
}

// Metrics implements observe.Etcd. Played members reach each other, have quick disks and the operator's clock.
func (*members) Metrics(context.Context, etcd.Endpoint) (etcd.Metrics, error) {
	return etcd.Metrics{}, nil
}

// MemberList implements act.Etcd.
func (m *members) MemberList(context.Context, string) (state.MemberList, error) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	return m.memberList(), nil
}

// MoveLeader implements act.Etcd.
func (m *members) MoveLeader(_ context.Context, _, to string) error {
	return m.change(to, func(i int) { m.leader = m.list[i].Name })
}

// AddLearner implements act.Etcd.
func (m *members) AddLearner(_ context.Context, _, peerURL string) error {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	name := m.names.Names().MemberOf(peerURL)
	m.list = append(m.list, state.ListedMember{ID: idOfMember(name), Name: name, PeerURL: peerURL, Learner: true})
	return nil
}

// Promote implements act.Etcd.
func (m *members) Promote(_ context.Context, _, id string) error {
	return m.change(id, func(i int) { m.list[i].Learner = false })
}

// Remove implements act.Etcd.
func (m *members) Remove(_ context.Context, _, id string) error {
	return m.change(id, func(i int) { m.list = slices.Delete(m.list, i, i+1) })
}

// MovePeerURL implements act.Etcd.
func (m *members) MovePeerURL(_ context.Context, _, id, peerURL string) error {
	return m.change(id, func(i int) { m.list[i].PeerURL = peerURL })
}

func (m *members) change(id string, how func(i int)) error {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	i := slices.IndexFunc(m.list, func(l state.ListedMember) bool { return l.ID == id })
	if i < 0 {
		return fmt.Errorf("there is no member %s", id)
	}
	how(i)
	return nil
}

// EnableDowngrade implements act.Etcd.
func (m *members) EnableDowngrade(_ context.Context, _, target string) error {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	m.downgrade = target
	return nil
}

// CancelDowngrade implements act.Etcd.
func (m *members) CancelDowngrade(ctx context.Context, address string) error {
	return m.EnableDowngrade(ctx, address, "")
}

// Disarm implements act.Etcd. The copy of etcd has no alarms.
func (m *members) Disarm(context.Context, string, string, string) error { return nil }

// Statuses implements observe.Etcd.
func (m *members) Statuses(ctx context.Context, endpoints []etcd.Endpoint) []state.MemberStatus {
	return m.Observe(ctx, endpoints).Statuses
}

// Compact implements act.Etcd.
func (m *members) Compact(context.Context, string, int64) error { return nil }

// Defragment implements execute.EtcdAdmin. A simulated member has shrunk its file when it starts.
func (m *members) Defragment(context.Context, string, time.Duration) error { return nil }

// LargestPrefixes implements observe.Etcd.
func (m *members) LargestPrefixes(context.Context, string, task.Memory) ([]v1alpha1.KeyPrefix, error) {
	return nil, nil
}

// FlushLog implements act.Etcd.
func (m *members) FlushLog(context.Context, string, int) error { return nil }

// Hashes implements act.Etcd and observe.Etcd. All members hold the same data.
func (m *members) Hashes(_ context.Context, endpoints []etcd.Endpoint, revision int64) (hashes []state.DataHash, err error) {
	for _, endpoint := range endpoints {
		hashes = append(hashes, state.DataHash{Member: endpoint.Member, Revision: revision})
	}
	return hashes, nil
}

// Digests implements observe.Etcd.
func (m *members) Digests(ctx context.Context, endpoints []etcd.Endpoint, _ task.Memory) ([]state.DataHash, error) {
	return m.Hashes(ctx, endpoints, 0)
}

// Compacted implements observe.Etcd.
func (m *members) Compacted(context.Context, etcd.Endpoint, int64) (bool, error) { return true, nil }

// IsRefusal implements act.Etcd.
func (m *members) IsRefusal(error) bool { return false }
