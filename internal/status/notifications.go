package status

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	notificationplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/notification/plan"
)

// NotificationsReport reads the report about notifications that the status of an EtcdCluster was last written from.
func NotificationsReport(cluster *v1alpha1.EtcdCluster) notificationplan.Report {
	report := notificationplan.Report{}
	if c := meta.FindStatusCondition(cluster.Status.Conditions, notificationplan.Notified); c != nil {
		report.Condition = readCondition(*c)
	}
	if n := cluster.Status.Notifications; n != nil {
		report.Started = timeOf(n.StartedAt)
		for _, told := range n.Told {
			report.Told = append(report.Told, notificationplan.Told{
				Incident: int(told.Incident), Over: told.State == v1alpha1.NotificationResolved, At: timeOf(told.At),
				Labels: notificationplan.Labels{Reason: state.Reason(told.AlertName), Members: told.Members},
			})
		}
	}
	return report
}

// NotificationsStatus is the part of the status of an EtcdCluster that is about notifications.
type NotificationsStatus struct {
	Conditions    []metav1.Condition            `json:"conditions,omitempty"`
	Notifications *v1alpha1.NotificationsStatus `json:"notifications,omitempty"`
}

// Notifications is the part of the status of an EtcdCluster that says what a report about notifications says.
func Notifications(report notificationplan.Report, generation int64) NotificationsStatus {
	status := NotificationsStatus{Notifications: &v1alpha1.NotificationsStatus{StartedAt: timeTo(report.Started)}}
	if report.Condition.Type != "" {
		writeCondition(&status.Conditions, report.Condition, generation)
	}
	for _, told := range report.Told {
		state := v1alpha1.NotificationFiring
		if told.Over {
			state = v1alpha1.NotificationResolved
		}
		status.Notifications.Told = append(status.Notifications.Told, v1alpha1.ToldIncident{
			Incident: int32(told.Incident), State: state, At: timeTo(told.At), //nolint:gosec // It counts failures.
			AlertName: string(told.Labels.Reason), Members: told.Labels.Members,
		})
	}
	return status
}

// CurrentNotifications is that part as the EtcdCluster has it.
func CurrentNotifications(cluster *v1alpha1.EtcdCluster) NotificationsStatus {
	status := NotificationsStatus{Notifications: cluster.Status.Notifications}
	if c := meta.FindStatusCondition(cluster.Status.Conditions, notificationplan.Notified); c != nil {
		status.Conditions = append(status.Conditions, *c)
	}
	return status
}
