package report

import (
	"fmt"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// reportData records a comparison of all voters, and any in which some of them differed.
func reportData(v *state.View) v1alpha1.DataCheckStatus {
	c, last := v.Compared, v.Cluster.Recorded.Data()
	now := last
	switch {
	case !c.At.IsZero() && c.Error == "" && (c.ByEtcd || v.Data.Same || v.Data.Who != ""):
		now = v1alpha1.DataCheckStatus{ComparedAt: reporting.TimeTo(c.At), Revision: c.Revision, Differs: v.Data.Who != "", AgreedAt: last.AgreedAt}
		if c.ByEtcd && !last.Differs {
			now.AgreedAt = last.ComparedAt // etcd has compared what was compacted: what they had at the last comparison, and not what came after it.
		} else if !c.ByEtcd && !now.Differs {
			now.AgreedAt = reporting.TimeTo(c.At)
		}
	case v.Etcd.List.Known && v.Voters() == 1:
		now.Differs = false // An only voter differs from nobody.
		now.Failures, now.FailedAt, now.Error = 0, nil, ""
	case v.Cluster.Spec.DataCheckInterval == 0:
		now.Failures, now.FailedAt, now.Error = 0, nil, ""
	case !c.At.IsZero() && c.Error != "" && v.SuspectsData() == state.Regular && !c.At.Equal(reporting.TimeOf(last.FailedAt)):
		now.Failures, now.FailedAt, now.Error = last.Failures+1, reporting.TimeTo(c.At), fmt.Sprintf("%.1024s", c.Error)
	}
	now.Alarm = v.RaisedAlarm() == state.AlarmCorrupt && (!v.Etcd.List.Known || v.SuspectsData() == state.Alarm)
	return now
}

// failingDataCheck reports a regular comparison that keeps failing. A single one can fail because a member restarts.
// A cluster that is stopped or starting is not compared.
func failingDataCheck(v *state.View, p plan.Plan) reporting.Problem {
	check := reportData(v)
	if check.Failures < 2 || p.FixedPhase != "" || v.Waking() {
		return reporting.Problem{}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonDataCheckFailing, Message: fmt.Sprintf(
		"the last %d comparisons of the members' data have failed: %s. See docs/troubleshooting.md#the-data-check-keeps-failing",
		check.Failures, check.Error)}
}

// mostWrong is how many of them are remembered. Their backups are marked within seconds.
const mostWrong = 8

// wrongData adds the members whose data is found to be wrong to those that are remembered: backups that were taken of them may be wrong as well. Names are
// never given to a second member, but by a restore, after which nobody is remembered.
func wrongData(v *state.View) []v1alpha1.WrongDataStatus {
	before := v.Cluster.Recorded
	all := before.Data().Wrong
	for _, m := range v.ClusterMembers {
		if isWrong(v, m) && !slices.ContainsFunc(all, func(w v1alpha1.WrongDataStatus) bool { return w.Member == m.Name }) {
			all = append(slices.Clone(all), v1alpha1.WrongDataStatus{Member: m.Name, Since: before.Data().AgreedAt})
		}
	}
	return all[max(0, len(all)-mostWrong):]
}

// isWrong is whether the data of a voter is certain to be wrong, or to have been. One that does not start for that cannot be compared, and what differed in one
// that etcd blames may have been compacted away: then a majority has to hold the same without it, and nobody anything else.
func isWrong(v *state.View, m *state.MemberView) bool {
	blamed := m.Problem.Reason == v1alpha1.ReasonDataDiffers || v.IsCorrupt(m)
	if v.Outvoted(m) || !blamed || m.Listed == nil || m.Listed.Learner || v.Data.Who != "" {
		return v.Outvoted(m)
	}
	others := 0
	for _, h := range v.Compared.Hashes {
		if other := v.ByName[h.Member]; other != nil && other != m && other.Listed != nil && !other.Listed.Learner {
			others++
		}
	}
	return others >= state.Quorum(v.Voters())
}
