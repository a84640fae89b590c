package status

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	drillplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/drill/plan"
)

// DrillsReport reads the report about drills that the status of an EtcdCluster was last written from.
func DrillsReport(cluster *v1alpha1.EtcdCluster) drillplan.Report {
	report := drillplan.Report{}
	if c := meta.FindStatusCondition(cluster.Status.Conditions, drillplan.Drilled); c != nil {
		report.Condition = readCondition(*c)
	}
	if b := cluster.Status.Backup; b != nil {
		report.WaitsFor = b.DrillWaitsFor
		if last := b.Drill; last != nil {
			report.LastRun = &drillplan.Run{Outcome: string(last.Outcome), Backup: last.Backup, Scheduled: timeOf(last.ScheduledAt), Ended: timeOf(last.EndedAt)}
		}
		if b.DrillSucceededAt != nil {
			report.LastSuccess = &drillplan.Success{Ended: b.DrillSucceededAt.Time, Revision: b.DrillRevision}
			if b.DrillTook != nil {
				report.LastSuccess.Took = b.DrillTook.Duration
			}
		}
	}
	return report
}

// DrillsStatus is the part of the status of an EtcdCluster that is about drills.
type DrillsStatus struct {
	Conditions []metav1.Condition     `json:"conditions,omitempty"`
	Backup     *v1alpha1.BackupStatus `json:"backup,omitempty"`
}

// Drills is the part of the status of an EtcdCluster that says what a report about drills says.
func Drills(report drillplan.Report, generation int64) DrillsStatus {
	status := DrillsStatus{}
	if c := report.Condition; c.Type != "" {
		writeCondition(&status.Conditions, c, generation)
	}
	if report.LastRun != nil || report.LastSuccess != nil || report.WaitsFor != "" {
		status.Backup = &v1alpha1.BackupStatus{DrillWaitsFor: report.WaitsFor}
	}
	if last := report.LastRun; last != nil {
		status.Backup.Drill = &v1alpha1.DrillStatus{
			Outcome: v1alpha1.DrillOutcome(last.Outcome), Backup: last.Backup, ScheduledAt: timeTo(last.Scheduled), EndedAt: timeTo(last.Ended),
		}
	}
	if good := report.LastSuccess; good != nil {
		status.Backup.DrillSucceededAt, status.Backup.DrillRevision = timeTo(good.Ended), good.Revision
		status.Backup.DrillTook = &metav1.Duration{Duration: good.Took}
	}
	return status
}

// CurrentDrills is that part as the EtcdCluster has it.
func CurrentDrills(cluster *v1alpha1.EtcdCluster) DrillsStatus {
	status := DrillsStatus{Backup: cluster.Status.Backup}
	if c := meta.FindStatusCondition(cluster.Status.Conditions, drillplan.Drilled); c != nil {
		status.Conditions = append(status.Conditions, *c)
	}
	return status
}
