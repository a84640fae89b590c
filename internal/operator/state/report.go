package state

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// Report is the status of a cluster as a plain value.
type Report struct {
	ObservedGeneration int64
	Phase              v1alpha1.Phase
	Conditions         []Condition
	// Readiness are further conditions, which follow from these: see [Readiness]. They make no events, incidents or metrics.
	Readiness        []Condition
	ClusterID        string
	BootstrapMembers []string
	// NextOrdinal is the ordinal of the next member; all below it have been used.
	NextOrdinal  int
	Version      string
	Leader       string
	MemberCount  int
	ReadyMembers int
	Ready        string
	Endpoints    []string
	Aliases      []AliasAddress
	Selector     string
	Members      []MemberReport
	MeasuredAt   time.Time
	// QuorumLostSince is since when too few members serve; zero if enough do.
	QuorumLostSince time.Time
	Auth            AuthReport
	// Incidents are the last ones, the newest first.
	Incidents []Incident
	// Data is the last comparison of the members' data.
	Data DataReport
	// WrongData are the last members whose data was found to be wrong.
	WrongData []WrongData
	History   HistoryReport
	// Growth is a figure: it changes with the sizes.
	Growth Growth
	// Largest are the keys that take most, while the database fills.
	Largest []KeyPrefix
	Rollout RolloutReport
}

// Reason is the reason of a condition, an event or an incident. Package v1alpha1 defines the values.
type Reason string

// ConditionStatus is the status of a condition.
type ConditionStatus string

// The three truths.
const (
	True    ConditionStatus = "True"
	False   ConditionStatus = "False"
	Unknown ConditionStatus = "Unknown"
)

// Condition is one condition of a report.
type Condition struct {
	Type    string
	Status  ConditionStatus
	Reason  Reason
	Message string
	// Since is when Status last changed.
	Since time.Time
}

// Roles of a member.
const (
	RoleLeader  = "leader"
	RoleVoter   = "voter"
	RoleLearner = "learner"
)

// MemberReport is the report of one member.
type MemberReport struct {
	Name         string
	ID           string
	Role         string
	Version      string
	Healthy      bool
	HealthySince time.Time
	Message      string
	// Reason says in one word what is wrong. It is empty while the operator starts or restarts the member.
	Reason Reason
	// Restarts is how often Kubernetes has started its process again in the present pod.
	Restarts int
	Figures  Figures
	// DefragmentedAt is when the operator last had it defragment its database, DefragmentedFor the last wish for that which it has followed.
	DefragmentedAt  time.Time
	DefragmentedFor string
	// NoRoomIn is the size of its volume, in bytes, if it could not do that the last time; else 0.
	NoRoomIn int64
	// SlowPodUID is the pod that was in the client Service when its disk became slow.
	SlowPodUID string
}

// Figures change all the time; they are reported with every other change and otherwise seldom.
type Figures struct {
	DBSize      int64
	DBSizeInUse int64
	Revision    int64
	RaftLag     int64
	// RevisionLag is by how many revisions a member is behind the newest, and LagSeconds for how long, as far as that is known.
	RevisionLag int64
	LagSeconds  int64
}

// Condition finds a condition of the report.
func (r Report) Condition(kind string) (Condition, bool) {
	for _, c := range r.Conditions {
		if c.Type == kind {
			return c, true
		}
	}
	return Condition{}, false
}

// Member finds a member of the report.
func (r Report) Member(name string) (MemberReport, bool) {
	for _, m := range r.Members {
		if m.Name == name {
			return m, true
		}
	}
	return MemberReport{}, false
}

// SetCondition adds a condition.
func (r *Report) SetCondition(c Condition, old Report, now time.Time) {
	before, _ := old.Condition(c.Type)
	r.Conditions = append(r.Conditions, c.Following(before, now))
}

// Following is the condition as it follows on the one before: Since moves only when Status does, as Kubernetes asks.
func (c Condition) Following(before Condition, now time.Time) Condition {
	if c.Since = now; before.Status == c.Status {
		c.Since = before.Since
	}
	return c
}

// Equal is whether two reports say the same.
func (r Report) Equal(o Report) bool {
	return r.ObservedGeneration == o.ObservedGeneration && r.Phase == o.Phase && r.ClusterID == o.ClusterID &&
		r.Version == o.Version && r.Leader == o.Leader && r.MemberCount == o.MemberCount &&
		r.ReadyMembers == o.ReadyMembers && r.NextOrdinal == o.NextOrdinal && r.Ready == o.Ready && r.Selector == o.Selector &&
		r.MeasuredAt.Equal(o.MeasuredAt) && r.QuorumLostSince.Equal(o.QuorumLostSince) && slices.Equal(r.BootstrapMembers, o.BootstrapMembers) &&
		slices.Equal(r.Endpoints, o.Endpoints) && slices.Equal(r.Aliases, o.Aliases) && r.Auth.Equal(o.Auth) && r.sameData(o) && r.Rollout.equal(o.Rollout) &&
		slices.EqualFunc(r.Conditions, o.Conditions, Condition.equal) && slices.EqualFunc(r.Readiness, o.Readiness, Condition.equal) &&
		slices.EqualFunc(r.Incidents, o.Incidents, Incident.equal) &&
		slices.EqualFunc(r.Members, o.Members, func(a, b MemberReport) bool {
			same := a.HealthySince.Equal(b.HealthySince) && a.DefragmentedAt.Equal(b.DefragmentedAt)
			a.HealthySince, a.DefragmentedAt = b.HealthySince, b.DefragmentedAt
			return same && a == b
		})
}

func (d DataReport) equal(o DataReport) bool {
	return d.At.Equal(o.At) && d.Revision == o.Revision && d.Differs == o.Differs && d.Alarm == o.Alarm && d.Agreed.Equal(o.Agreed)
}

// sameData compares what is remembered of the databases and of what is in them.
func (r Report) sameData(o Report) bool {
	same := func(a, b WrongData) bool { return a.Member == b.Member && a.Since.Equal(b.Since) }
	return r.Data.equal(o.Data) && slices.EqualFunc(r.WrongData, o.WrongData, same) && r.History.equal(o.History) && r.Growth.equal(o.Growth) && slices.Equal(r.Largest, o.Largest)
}

func (c Condition) equal(o Condition) bool {
	return c.Type == o.Type && c.Status == o.Status && c.Reason == o.Reason && c.Message == o.Message && c.Since.Equal(o.Since)
}

// RoundUp makes sizes readable, and steady: to 64 KiB below 16 MiB, to 1 MiB above.
func RoundUp(size int64) int64 {
	step := int64(64 << 10)
	if size >= 16<<20 {
		step = 1 << 20
	}
	return (size + step - 1) / step * step
}
