package state

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// MigrationStage is spec.migration.stage. It is empty without a migration.
type MigrationStage string

// Stages of a migration.
const (
	StageJoin    MigrationStage = "Join"
	StageConfirm MigrationStage = "Confirm"
	StageAbort   MigrationStage = "Abort"
)

// Migration is the source of a migration by joining. etcd's member list marks its members with [ListedMember.Source].
type Migration struct {
	Stage MigrationStage
	// Statuses are the responses of the source's endpoints. Member is the endpoint's URL.
	Statuses []MemberStatus
	// Error is why the source cannot be queried, such as a missing Secret.
	Error       string
	StatefulSet SourceStatefulSet
	// Settings are the parts of the spec that must fit the source.
	Settings MigrationSettings
	// Checks and Backup are read only until the first member is added.
	Checks SourceChecks
	Backup SourceBackup
}

// SourceStatefulSet is the StatefulSet in spec.migration.statefulSet.
type SourceStatefulSet struct {
	Name, UID string
	Exists    bool
	// Controller is the kind and name of the object that controls it, if there is one.
	Controller string
	// Locked reports whether it has the label that marks it as replaced by this cluster.
	Locked bool
	// InMesh reports whether its pods are in Istio's ambient mesh.
	InMesh bool
	// Selector is its label selector. It is empty if a pod uses the host's network, where selectors do not apply.
	Selector string
	// Pods are the pods that it should have, in the order of their ordinals. Stopping are the pods that are terminating, or that it has been scaled below.
	Pods, Stopping []string
}

// Owns reports whether a name is one of the StatefulSet's pod names.
func (s SourceStatefulSet) Owns(name string) bool {
	ordinal, found := strings.CutPrefix(name, s.Name+"-")
	return s.Name != "" && found && ordinal != "" && strings.Trim(ordinal, "0123456789") == ""
}

// MigrationSettings are the parts of the spec that must fit the source.
type MigrationSettings struct {
	PeerTLS bool
	// SourceTLS reports whether the source's endpoints use TLS. ServesTLS and ServesPlain report what the new members accept from clients.
	SourceTLS, ServesTLS, ServesPlain bool
	// RootCertificate reports whether etcd identifies the operator as root by its client certificate.
	RootCertificate bool
	// TokenMethod is the JWT signing method of the new members, empty for simple tokens. TokenKeyGiven reports whether the user provides the key.
	TokenMethod   string
	TokenKeyGiven bool
	// Quota is the size to which the database of a new member can grow, in bytes.
	Quota int64
}

// SourceChecks are the results of probing the source.
type SourceChecks struct {
	Done  bool
	Peers []PeerProbe
	Auth  SourceAuth
	// ClientTrust is why the source's clients and the new members would reject each other's certificates.
	ClientTrust string
	// V2 is why the source's v2 data prevents joining.
	V2 string
	// Hostnames is why the hostnames of an alias could not be published after the confirmation.
	Hostnames string
}

// PeerProbe is the result of connecting to the peer URL of a source member. Fault is empty if a new member could connect.
type PeerProbe struct {
	Member, URL string
	Fault       PeerFault
	Error       string
}

// PeerFault is why a new member could not connect to a source member.
type PeerFault string

// Faults of peer connections.
const (
	PeerUnreachable PeerFault = "Unreachable"
	PeerAutoTLS     PeerFault = "AutoTLS"
	PeerUntrusted   PeerFault = "Untrusted"
)

// SourceAuth is how the source authenticates clients.
type SourceAuth struct {
	Error   string
	Enabled bool
	// RootPassword is whether the source accepts the root password of the spec.
	RootPassword Proof
	// TokenMethod is the signing method of the token that it issued for this password, empty for a simple token.
	TokenMethod string
}

// SourceBackup is the EtcdBackup that is taken before the first member is added. Name is empty without a store.
type SourceBackup struct {
	Name              string
	Exists, Completed bool
	// Failure is why it cannot complete.
	Failure string
}

// Alias is an entry of spec.services.aliases, or an obsolete one, with its Service.
type Alias struct {
	Name      string
	Hostnames []string
	// State compares the Service with the spec. It is Orphaned if a migration can take the Service over.
	State ObjectState
	// Conflict is why a Foreign Service cannot be taken over.
	Conflict  string
	ClusterIP string
	// SelectsSource reports whether a headless Service still selects the source's pods.
	SelectsSource bool
	// Published are the hostnames that resolve to this cluster. PublishedStale reports whether they have an outdated address.
	Published      []string
	PublishedStale bool
	// Unresolved is a published hostname that DNS does not resolve to this cluster yet. It is checked only during a migration.
	Unresolved string
	// SwitchedAt is when the Service began to route clients to this cluster. For a headless one, it is when the latest hostname did.
	SwitchedAt time.Time
}

// MigrationStep is the reason of the recorded condition Migrated.
func (o Observation) MigrationStep() reporting.Reason {
	c, _ := o.Cluster.Recorded.Condition(v1alpha1.ConditionMigrated)
	return c.Reason
}

// Migrating reports whether the cluster has a migration that has not completed.
func (o Observation) Migrating() bool {
	return o.Migration.Stage != "" && o.MigrationStep() != v1alpha1.ReasonMigrated
}

// minMigrationSize is the number of members with which any member of the source can be stopped without losing the quorum.
const minMigrationSize = 3

// adjustSpecForMigration applies the limits that hold until a migration has completed. The source may accept only one learner.
func (v *View) adjustSpecForMigration() {
	if spec := &v.Cluster.Spec; v.Migrating() && spec.Size > 0 {
		spec.MaxLearners = 1
		if slices.ContainsFunc(v.Etcd.List.Members, func(l ListedMember) bool { return l.Source != "" }) {
			spec.Size = max(spec.Size, minMigrationSize)
		}
	}
}

// findSource assesses the listed members of the source. Their votes count in all guards.
func (v *View) findSource() {
	if v.listedSources() == 0 {
		return
	}
	all, set := Etcd{Statuses: slices.Concat(v.Migration.Statuses, v.Etcd.Statuses)}, v.Migration.StatefulSet
	for i := range v.Etcd.List.Members {
		l := &v.Etcd.List.Members[i]
		if l.Source == "" {
			continue
		}
		m := &MemberView{Member: Member{Name: l.Source, Workload: Workload{State: Current}}, Listed: l}
		m.Pod.Deleting = set.Exists && set.Owns(m.Name) && (!slices.Contains(set.Pods, m.Name) || slices.Contains(set.Stopping, m.Name))
		for _, s := range v.Migration.Statuses {
			if s.Answered && s.ID == l.ID && s.ClusterID == v.ClusterID {
				m.Status = s
				m.Leads = s.LeaderID == s.ID
				m.Lag, m.CaughtUp = all.lag(s)
			}
		}
		m.Problem = v.sourceProblem(m)
		m.Healthy, m.Serves = m.Problem.IsZero(), m.Problem.IsZero()
		v.Source, v.ByID[l.ID] = append(v.Source, m), m
	}
	slices.SortFunc(v.Source, func(a, b *MemberView) int { return CompareNames(a.Name, b.Name) })
	// A new member must catch up with the source, not only with the other new members.
	for _, m := range v.ClusterMembers {
		if len(v.Source) > 0 && m.CaughtUp {
			m.Lag, m.CaughtUp = all.lag(m.Status)
		}
	}
}

func (v *View) sourceProblem(m *MemberView) reporting.Problem {
	var fault string
	switch s := m.Status; {
	case !s.Answered:
		fault = "does not respond at any of spec.migration.source.endpoints"
		if cause := v.errorOf(m); cause != "" {
			fault += ": " + cause
		}
	case s.LeaderID == "":
		fault = "has no leader"
	case len(s.Errors) > 0:
		fault = "reports: " + strings.Join(s.Errors, "; ")
	case len(s.Alarms) > 0:
		fault = "has raised the alarm " + strings.Join(s.Alarms, ", ")
	default:
		return reporting.Problem{}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonSourceUnhealthy, Message: fmt.Sprintf("member %s of the source %s", m.Name, fault)}
}

// errorOf returns the error of the endpoint that belongs to an unreachable source member, or "" if that endpoint cannot be identified.
func (v *View) errorOf(m *MemberView) string {
	failed := slices.DeleteFunc(slices.Clone(v.Migration.Statuses), func(s MemberStatus) bool { return s.Answered })
	for _, s := range failed {
		if host := hostOf(s.Member); host == hostOf(m.Listed.PeerURL) || strings.HasPrefix(host+".", m.Name+".") {
			return s.Member + ": " + s.Error
		}
	}
	// If every member has an endpoint, a single failure belongs to the single unreachable member.
	if len(failed) > 1 || len(failed) == 1 && len(v.Migration.Statuses) < v.listedSources() {
		return ""
	}
	return v.SourceError()
}

func (v *View) listedSources() (count int) {
	for _, l := range v.Etcd.List.Members {
		if l.Source != "" {
			count++
		}
	}
	return count
}

func hostOf(location string) string {
	if parsed, err := url.Parse(location); err == nil {
		return parsed.Hostname()
	}
	return location
}

// SourceError is the first error of querying the source.
func (v *View) SourceError() string {
	for _, s := range v.Migration.Statuses {
		if !s.Answered {
			return s.Member + ": " + s.Error
		}
	}
	return v.Migration.Error
}

// SourceVoters counts the voters of the source.
func (v *View) SourceVoters() (count int) {
	for _, m := range v.Source {
		if !m.Listed.Learner {
			count++
		}
	}
	return count
}

// ServingSourceVoters counts the voters of the source that serve and are caught up.
func (v *View) ServingSourceVoters() (count int) {
	for _, m := range v.Source {
		if !m.Listed.Learner && m.Serves && m.CaughtUp && !m.Leaves() {
			count++
		}
	}
	return count
}
