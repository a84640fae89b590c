package decision_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// TestNoClockAndNoMapOrder: time is given, and nothing depends on the order of a map.
func TestNoClockAndNoMapOrder(t *testing.T) {
	for name, file := range sources(t) {
		ast.Inspect(file, func(node ast.Node) bool {
			switch n := node.(type) {
			case *ast.SelectorExpr:
				if of, ok := n.X.(*ast.Ident); ok && of.Name == "time" && slices.Contains([]string{"Now", "Since", "Until", "Sleep", "After"}, n.Sel.Name) {
					t.Errorf("%s calls time.%s", name, n.Sel.Name)
				}
			case *ast.RangeStmt:
				// The maps of the package are the indexes of a view.
				if over, ok := n.X.(*ast.SelectorExpr); ok && (over.Sel.Name == "ByName" || over.Sel.Name == "ByID") {
					t.Errorf("%s ranges over the map %s", name, over.Sel.Name)
				}
			case *ast.GoStmt:
				t.Errorf("%s starts a goroutine", name)
			}
			return true
		})
	}
}

func sources(t *testing.T) map[string]*ast.File {
	t.Helper()
	var files []string
	for _, pattern := range []string{".", "../../state", "../report", "../../*/plan", "../../backup/drill/plan", "../../backup/schedule"} {
		found, err := filepath.Glob(pattern + "/*.go")
		if err != nil || len(found) == 0 {
			t.Fatalf("%s has no sources: %v", pattern, err)
		}
		files = append(files, found...)
	}
	parsed := map[string]*ast.File{}
	for _, name := range files {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		source, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		if parsed[name], err = parser.ParseFile(token.NewFileSet(), name, source, 0); err != nil {
			t.Fatal(err)
		}
	}
	return parsed
}

// law is a property of every decision.
type law struct {
	name  string
	holds func(o state.Observation, d decision.Decision) bool
}

var laws = []law{
	{"the same observation leads to the same decision", func(o state.Observation, d decision.Decision) bool {
		return reflect.DeepEqual(decision.Decide(o), d)
	}},
	{"the order of what was observed does not matter", func(o state.Observation, d decision.Decision) bool {
		return reflect.DeepEqual(decision.Decide(reversed(o)), d)
	}},
	{"at most one action disrupts, and it is the last", func(_ state.Observation, d decision.Decision) bool {
		for i, action := range d.Actions {
			if action.Describe().Disruptive && i != len(d.Actions)-1 {
				return false
			}
		}
		return true
	}},
	{"nothing is done to a cluster that is deleted or paused", func(o state.Observation, d decision.Decision) bool {
		return !o.Cluster.Deleting && !o.Cluster.Spec.Paused || len(d.Actions) == 0
	}},
	{"a member has one StatefulSet to apply at most", func(_ state.Observation, d decision.Decision) bool {
		seen := map[string]bool{}
		for _, action := range d.Actions {
			if apply, ok := action.(plan.ApplyMember); ok {
				if seen[apply.Member] {
					return false
				}
				seen[apply.Member] = true
			}
		}
		return true
	}},
	{"a leader of several members is not restarted", func(o state.Observation, d decision.Decision) bool {
		restart, ok := disruption(d).(plan.RestartMember)
		if !ok || len(o.Etcd.List.Members) < 2 || restart.OnlyIfDown {
			return true
		}
		s := statusOf(o, restart.Member)
		return s == nil || s.ID != s.LeaderID
	}},
	{"while a pod is ready a quorum may serve, and what is not known is not restarted", func(o state.Observation, d decision.Decision) bool {
		restart, ok := disruption(d).(plan.RestartMember)
		ready := slices.ContainsFunc(o.Members, func(m state.Member) bool { return m.Pod.Ready })
		return !ok || o.Etcd.List.Known || restart.OnlyIfDown || restart.OnlyIfNoneReady && !ready
	}},
	{"a member that runs is restarted only if the others keep a quorum", quorumIsKept},
	{"while a member gets what is asked for, no other one that serves does", func(o state.Observation, d decision.Decision) bool {
		if len(d.Actions) == 0 {
			return true
		}
		member := ""
		switch step := d.Actions[len(d.Actions)-1].(type) {
		case plan.ResizeMember:
			member = step.Member
		case plan.RestartMember:
			member = step.Member
		}
		l := listedAs(o, member)
		if l == nil || l.Learner || !serves(o, *l) {
			return true
		}
		return !slices.ContainsFunc(o.Members, func(m state.Member) bool {
			upToDate := m.Workload.MemberHash == o.Cluster.Spec.MemberHash && m.Pod.MemberHash == o.Cluster.Spec.MemberHash
			l := listedAs(o, m.Name)
			return m.Name != member && l != nil && serves(o, *l) && m.Pod.Resizing != "" && upToDate
		})
	}},
	{"a member that has run never founds a cluster", func(o state.Observation, d decision.Decision) bool {
		for _, action := range d.Actions {
			apply, ok := action.(plan.ApplyMember)
			if ok && apply.Start == state.StartBootstrap && hasRun(o, apply.Member) {
				return false
			}
		}
		return true
	}},
	{"a pod is sealed only if its member has run or is sealed already, and if that can be", func(o state.Observation, d decision.Decision) bool {
		for _, action := range d.Actions {
			seal, ok := action.(plan.SealPod)
			m := memberOf(o, seal.Member)
			l := listedAs(o, seal.Member)
			ran := hasRun(o, seal.Member) || m.Workload.Start == state.StartSealed || o.Cluster.Spec.InMemory && l != nil && l.Started
			if ok && (!ran || !m.Workload.Exists() || m.Pod.UID != seal.PodUID || m.Pod.StartFixed || m.Pod.Start == state.StartSealed) {
				return false
			}
		}
		return true
	}},
	{"a cluster that was formed is not founded again", func(o state.Observation, d decision.Decision) bool {
		for _, action := range d.Actions {
			apply, ok := action.(plan.ApplyMember)
			made := slices.ContainsFunc(o.Members, func(m state.Member) bool { return m.Name == apply.Member && m.Workload.Exists() })
			if ok && !made && apply.Start == state.StartBootstrap && o.Cluster.Recorded.ClusterID != "" && !o.Etcd.List.Known {
				return false
			}
		}
		return true
	}},
	{"nothing founds beside a sealed or joining StatefulSet, but what the list says has never started", func(o state.Observation, d decision.Decision) bool {
		formed := slices.ContainsFunc(o.Members, func(m state.Member) bool { return m.Workload.Exists() && m.Workload.Start != state.StartBootstrap })
		for _, action := range d.Actions {
			apply, ok := action.(plan.ApplyMember)
			l := listedAs(o, apply.Member)
			if ok && formed && apply.Start == state.StartBootstrap && !memberOf(o, apply.Member).Workload.Exists() && (l == nil || l.Started) {
				return false
			}
		}
		return true
	}},
	{"a claim that ever had a volume is not deleted", func(_ state.Observation, d decision.Decision) bool {
		recreate, ok := disruption(d).(plan.RecreateMember)
		return !ok || !slices.ContainsFunc(recreate.Volumes, func(v state.Volume) bool { return v.Bound || v.ClusterID != "" })
	}},
	{"the cluster's ID and its founders stay as they were recorded", func(o state.Observation, d decision.Decision) bool {
		before := o.Cluster.Recorded
		return (before.ClusterID == "" || d.Report.ClusterID == before.ClusterID) &&
			(len(before.BootstrapMembers) == 0 || slices.Equal(d.Report.BootstrapMembers, before.BootstrapMembers))
	}},
	{"the founders are recorded before the first member is made", func(o state.Observation, d decision.Decision) bool {
		for _, action := range d.Actions {
			if apply, ok := action.(plan.ApplyMember); ok && apply.Start == state.StartBootstrap && !apply.Stopped && !slices.Equal(apply.InitialCluster, d.Report.BootstrapMembers) {
				return false
			}
		}
		return true
	}},
	{"a cluster goes on without its majority only if that is asked for, and nobody serves as far as can be seen", func(o state.Observation, d decision.Decision) bool {
		begin, ok := disruption(d).(plan.BeginRestore)
		if !ok {
			return true
		}
		spec := o.Cluster.Spec
		asked := spec.QuorumLoss != "" && !spec.InMemory && !spec.Paused && spec.Size > 0 && !o.Cluster.Deleting && (spec.QuorumLossAfter > 0 || len(begin.LeaveBehind) == 0)
		mayServe := slices.ContainsFunc(o.Members, func(m state.Member) bool { return m.Pod.Ready }) ||
			slices.ContainsFunc(o.Etcd.Statuses, func(s state.MemberStatus) bool { return s.ClusterID == "c1" && s.LeaderID != "" })
		return asked && !mayServe && !o.Etcd.List.Known && len(d.Actions) == 1 && !slices.ContainsFunc(o.Restores.All, func(r state.RestoreSeen) bool { return !r.Over })
	}},
	{"an unchanged world is not reported again", func(o state.Observation, d decision.Decision) bool {
		// The status of before may matter for one more decision.
		for range 2 {
			o.Cluster.Recorded = d.Report
			d = decision.Decide(o)
		}
		o.Cluster.Recorded = d.Report
		again := decision.Decide(o)
		return again.Report.Equal(d.Report) && len(again.Events) == 0
	}},
	{"all three conditions are reported, with reason and message", func(o state.Observation, d decision.Decision) bool {
		always := slices.DeleteFunc(reporting.WithoutReadiness(d.Report.Conditions), func(c reporting.Condition) bool { return c.Type == v1alpha1.ConditionVersionRecommended })
		return (len(always) == 3 || o.Cluster.Deleting) && !slices.ContainsFunc(d.Report.Conditions, func(c reporting.Condition) bool {
			return c.Status == "" || c.Reason == "" || c.Message == "" || c.LastTransitionTime.IsZero()
		})
	}},
	{"deployment tools are told what people are told", func(_ state.Observation, d decision.Decision) bool {
		said, serves := reporting.ReadinessOf(d.Report.Conditions), false
		for _, c := range reporting.WithoutReadiness(d.Report.Conditions) {
			serves = serves || c.Type == v1alpha1.ConditionAvailable && (c.Status == reporting.True || c.Reason == v1alpha1.ReasonHibernated)
		}
		if len(said) == 0 || said[0].Type != v1alpha1.ConditionReady || said[0].Reason == "" || said[0].Message == "" || said[0].LastTransitionTime.IsZero() {
			return false
		}
		if said[0].Status == reporting.True {
			return len(said) == 1 && serves
		}
		return len(said) == 2 && said[1].Type != v1alpha1.ConditionReady && said[1].Status == reporting.True && (d.Report.Phase != v1alpha1.PhaseRunning || !serves)
	}},
	{"there is another look, unless there is nothing to look for", func(_ state.Observation, d decision.Decision) bool {
		return d.RequeueAfter > 0 || d.Report.Phase == v1alpha1.PhaseDeleting || d.Report.Phase == v1alpha1.PhaseHibernated
	}},
}

// TestLaws checks all laws on random observations. LAWS is how many there are.
func TestLaws(t *testing.T) {
	observations := skip.Cases(t, 15_000)
	if text := os.Getenv("LAWS"); text != "" {
		observations = number(text)
	}
	happened := map[string]int{}
	for seed := range uint64(observations) {
		o := imagine(seed)
		d := decision.Decide(o)
		if !reflect.DeepEqual(o, imagine(seed)) {
			t.Fatalf("seed %d: to decide changed what was observed", seed)
		}
		for _, law := range slices.Concat(laws, dataLaws, membershipLaws) {
			if !law.holds(o, d) {
				t.Fatalf("seed %d: not so: %s\nactions: %+v\nmembers: %+v\netcd: %+v\ncluster: %+v", seed, law.name, d.Actions, o.Members, o.Etcd, o.Cluster)
			}
		}
		for _, action := range d.Actions {
			happened[action.Describe().Step]++
		}
	}
	// Or the laws would hold because nothing happens.
	skip.IfShort(t, "rare steps need all observations")
	for _, step := range steps {
		if happened[step.Describe().Step] < 20 {
			t.Errorf("%s happened %d times only", step.Describe().Step, happened[step.Describe().Step])
		}
	}
}

// steps are all that can be done.
var steps = []state.Action{
	plan.ApplyObject{}, plan.DeleteObject{}, plan.ApplyMember{}, plan.SealPod{}, plan.MarkVolumes{}, plan.RestartMember{}, plan.MoveLeader{},
	plan.RecreateMember{}, plan.AddMember{}, plan.PromoteMember{}, plan.RemoveMember{}, plan.DeleteMember{}, plan.RetireVolumes{},
	plan.DeleteVolumes{}, plan.ExpandVolumes{}, plan.ResizeMember{}, plan.EnableDowngrade{}, plan.CancelDowngrade{}, plan.DisarmAlarm{},
	plan.Compact{}, plan.EndDefragmentation{}, plan.BeginRestore{},
}

// disruption is the disruptive action of a decision, if it has one.
func disruption(d decision.Decision) state.Action {
	if len(d.Actions) == 0 || !d.Actions[len(d.Actions)-1].Describe().Disruptive {
		return nil
	}
	return d.Actions[len(d.Actions)-1]
}

func statusOf(o state.Observation, member string) *state.MemberStatus {
	for i := range o.Etcd.Statuses {
		if o.Etcd.Statuses[i].Member == member && o.Etcd.Statuses[i].Answered {
			return &o.Etcd.Statuses[i]
		}
	}
	return nil
}

// counts is whether a member that answers can be counted on.
func counts(o state.Observation, s state.MemberStatus) bool {
	newest := uint64(0)
	for _, other := range o.Etcd.Statuses {
		if other.ClusterID == s.ClusterID {
			newest = max(newest, other.RaftApplied)
		}
	}
	return s.Answered && s.LeaderID != "" && !isCorrupt(o, s) && len(s.Errors) == 0 && s.ClusterID == "c1" && newest-s.RaftApplied <= 1000
}

func quorumIsKept(o state.Observation, d decision.Decision) bool {
	restart, ok := disruption(d).(plan.RestartMember)
	if !ok || restart.OnlyIfDown || !o.Etcd.List.Known || len(o.Etcd.List.Members) == 1 {
		return true
	}
	if l := listedAs(o, restart.Member); l != nil && l.Learner {
		// Nobody misses it.
		return true
	}
	voters, _ := votersOf(o, "")
	_, staying := votersOf(o, restart.Member)
	return staying >= state.Quorum(voters) && restart.Needs >= state.Quorum(voters)
}

// hasRun is whether something says that a member has run. A StatefulSet that was made to found the cluster stays so until
// that is recorded on its claims: only then a claim without a record is known to be a lost one.
func hasRun(o state.Observation, member string) bool {
	if l := listedAs(o, member); l != nil && l.Started && !memberOf(o, member).Workload.Exists() {
		return true
	}
	for _, m := range o.Members {
		for _, v := range m.Volumes {
			if m.Name == member && v.ClusterID != "" {
				return true
			}
		}
	}
	return false
}

func reversed(o state.Observation) state.Observation {
	o.Members, o.Etcd.Statuses, o.Etcd.List.Members = slices.Clone(o.Members), slices.Clone(o.Etcd.Statuses), slices.Clone(o.Etcd.List.Members)
	slices.Reverse(o.Members)
	slices.Reverse(o.Etcd.Statuses)
	slices.Reverse(o.Etcd.List.Members)
	o.Etcd.Readings = slices.Clone(o.Etcd.Readings)
	slices.Reverse(o.Etcd.Readings)
	o.Compared.Hashes = slices.Clone(o.Compared.Hashes)
	slices.Reverse(o.Compared.Hashes)
	return o
}
