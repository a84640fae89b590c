package metrics

import (
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

func drillGauge(name, help string) *series { return newGauges("etcd_operator_drill_"+name, help) }

var (
	drillSucceeded = drillGauge("last_success_timestamp_seconds", "End time of a cluster's last successful drill.")
	drillTook      = drillGauge("last_success_seconds", "Duration of a cluster's last successful drill, until all data was available and verified (RTO).")
	drillNext      = drillGauge("next_timestamp_seconds", "Time at which a cluster's next drill is due; in the past if it is blocked. Absent while spec.backup.suspend is set.")
	drillOverdue   = drillGauge("overdue_timestamp_seconds", "Deadline for the second drill after a cluster's last successful one. Absent while spec.backup.suspend is set.")
	drillFailing   = drillGauge("failing", "1 if a cluster's last finished drill failed, otherwise 0.")
	drillGauges    = []*series{drillSucceeded, drillTook, drillNext, drillOverdue, drillFailing}
)

func init() { register(drillGauges) }

// DrillResults are the results and the schedule of a cluster's drills.
type DrillResults struct {
	Schedule
	// SucceededAt and Took describe the last successful drill, if there was one.
	SucceededAt time.Time
	Took        time.Duration
	// Reason is the reason of the condition Drilled.
	Reason reporting.Reason
}

// Drills publishes the results of a cluster's drills. The zero value removes the series.
func Drills(namespace, cluster string, d DrillResults) {
	set := func(gauge *series, known bool, number func() float64) { gauge.setIf(known, namespace, cluster, number) }
	moment := func(at time.Time) func() float64 { return func() float64 { return float64(at.Unix()) } }
	set(drillSucceeded, !d.SucceededAt.IsZero(), moment(d.SucceededAt))
	set(drillTook, !d.SucceededAt.IsZero(), d.Took.Seconds)
	set(drillNext, !d.Next.IsZero(), moment(d.Next))
	set(drillOverdue, !d.Overdue.IsZero(), moment(d.Overdue))
	set(drillFailing, d.Reason != "", func() float64 {
		if d.Reason == v1alpha1.ReasonDrillFailed {
			return 1
		}
		return 0
	})
}
