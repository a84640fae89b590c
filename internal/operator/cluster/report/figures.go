package report

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/requeue"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// figuresMatter reports whether a database has changed its size by a tenth, or the lag of a member has changed.
func figuresMatter(r, old state.Report) bool {
	return slices.ContainsFunc(r.Members, func(m v1alpha1.MemberStatus) bool {
		before, _ := old.Member(m.Name)
		now, was := reporting.ValueOf(m.DBSize), reporting.ValueOf(before.DBSize)
		return max(now, was) > min(now, was)/10*11 || m.LagSeconds != before.LagSeconds
	})
}

// keepFigures keeps the figures of the old report if they are all that changed, unless they are old.
func keepFigures(r state.Report, old state.Report, now time.Time, fleetSize int) state.Report {
	if !withFiguresOf(r, old).Equal(old) {
		return r
	}
	age, every := now.Sub(reporting.TimeOf(old.MeasuredAt)), requeue.Figures.For(fleetSize)
	if figuresMatter(r, old) {
		every = requeue.Figures.Min
	}
	undated := r
	// A clock that was ahead may have measured at a time that is yet to come.
	if undated.MeasuredAt = old.MeasuredAt; age >= 0 && age < every || undated.Equal(old) {
		return old
	}
	return r
}

// withFiguresOf returns a report with the sizes, revisions and lags of another one.
func withFiguresOf(r, other state.Report) state.Report {
	maintenance := r.History()
	maintenance.Sizes = other.History().Sizes
	r.MeasuredAt, r.DBSize, r.Maintenance, r.Members = other.MeasuredAt, other.DBSize, reporting.Optional(maintenance), slices.Clone(r.Members)
	for i := range r.Members {
		m := &r.Members[i]
		if was, known := other.Member(m.Name); known {
			m.DBSize, m.DBSizeInUse, m.Revision = was.DBSize, was.DBSizeInUse, was.Revision
			m.RaftLag, m.RevisionLag, m.LagSeconds = was.RaftLag, was.RevisionLag, was.LagSeconds
		}
	}
	return r
}

// largestSize returns the size of the largest database.
func largestSize(members []v1alpha1.MemberStatus) *resource.Quantity {
	var largest int64
	for i := range members {
		largest = max(largest, reporting.ValueOf(members[i].DBSize))
	}
	return reporting.InBytes(largest)
}
