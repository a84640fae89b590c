// Package condition describes the conditions of an EtcdCluster. The cluster controller, its events, the metrics and
// kubectl etcd status all follow its table.
package condition

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// Owner is the controller that writes a condition.
type Owner string

// The controllers that write conditions.
const (
	Cluster      Owner = "cluster"
	Schedule     Owner = "schedule"
	BackupKey    Owner = "backupkey"
	Archiver     Owner = "archiver"
	Secondary    Owner = "secondary"
	InitialData  Owner = "initialdata"
	Mirror       Owner = "mirror"
	Drill        Owner = "drill"
	Notification Owner = "notification"
)

// Row describes one type of condition.
type Row struct {
	Type  string
	Owner Owner
	// Good is the status of a healthy cluster. It is empty for conditions that only summarize the others or the activity.
	Good metav1.ConditionStatus
	// Stepwise reports that the opposite status is a normal step. Only the Problems are then reported.
	Stepwise bool
	// Planned are the reasons that are never a problem, and Problems the reasons that always are.
	Planned, Problems []string
	// Lasting reports that a problem may last, so the cluster is not reconciled more often for it.
	Lasting bool
}

const yes, no = metav1.ConditionTrue, metav1.ConditionFalse

// Table has every condition, in the order in which it is printed.
var Table = []Row{
	{Type: v1alpha1.ConditionAvailable, Owner: Cluster, Good: yes, Problems: []string{v1alpha1.ReasonNotAnswering}, Planned: []string{
		v1alpha1.ReasonHibernated, v1alpha1.ReasonRestoring, v1alpha1.ReasonMigrating, v1alpha1.ReasonWakingUp,
		v1alpha1.ReasonRollingOut, v1alpha1.ReasonAwaitingAuth,
	}},
	{Type: v1alpha1.ConditionDegraded, Owner: Cluster, Good: no},
	{Type: v1alpha1.ConditionCertificatesValid, Owner: Cluster, Good: yes},
	{
		Type: v1alpha1.ConditionAuthReady, Owner: Cluster, Good: yes, Problems: []string{v1alpha1.ReasonPasswordEndsInNewline},
		Planned: []string{v1alpha1.ReasonChangingAuth, v1alpha1.ReasonCleaningUp},
	},
	{Type: v1alpha1.ConditionSpaceAvailable, Owner: Cluster, Good: yes},
	{Type: v1alpha1.ConditionRestoreFits, Owner: Cluster, Good: yes, Lasting: true},
	{Type: v1alpha1.ConditionMembersSpread, Owner: Cluster, Good: yes, Lasting: true},
	{Type: v1alpha1.ConditionVersionRecommended, Owner: Cluster, Good: yes, Lasting: true},
	{Type: v1alpha1.ConditionMigrated, Owner: Cluster, Good: yes, Stepwise: true},
	{
		Type: v1alpha1.ConditionBackedUp, Owner: Schedule, Good: yes,
		Problems: []string{v1alpha1.ReasonBackupUnverified, v1alpha1.ReasonRetentionFailed},
	},
	{
		Type: v1alpha1.ConditionBackedUpForUpgrade, Owner: Cluster, Good: yes, Stepwise: true, Lasting: true,
		Problems: []string{v1alpha1.ReasonFinalBackupSkipped},
	},
	{
		Type: v1alpha1.ConditionBackedUpForHibernation, Owner: Cluster, Good: yes, Stepwise: true, Lasting: true,
		Problems: []string{v1alpha1.ReasonFinalBackupSkipped},
	},
	{Type: v1alpha1.ConditionDecryptable, Owner: BackupKey, Good: yes},
	{Type: v1alpha1.ConditionArchived, Owner: Archiver, Good: yes, Problems: []string{v1alpha1.ReasonPruningFailed}},
	{Type: v1alpha1.ConditionCopied, Owner: Secondary, Good: yes, Problems: []string{v1alpha1.ReasonCopyPruningFailed}},
	{Type: v1alpha1.ConditionDataContinued, Owner: InitialData, Good: yes},
	{Type: v1alpha1.ConditionMirrored, Owner: Mirror, Good: yes, Stepwise: true},
	{Type: v1alpha1.ConditionDrilled, Owner: Drill, Good: yes},
	{Type: v1alpha1.ConditionNotified, Owner: Notification, Good: yes},
	{Type: v1alpha1.ConditionProgressing, Owner: Cluster},
	{Type: v1alpha1.ConditionReady, Owner: Cluster},
	{Type: v1alpha1.ConditionReconciling, Owner: Cluster},
	{Type: v1alpha1.ConditionStalled, Owner: Cluster},
}

// Order returns the position of a type in the table. Unknown types come last.
func Order(kind string) int {
	for i := range Table {
		if Table[i].Type == kind {
			return i
		}
	}
	return len(Table)
}

// Of returns the row of a type. An unknown type, such as one of a newer operator, is good if it is True.
func Of(kind string) Row {
	if i := Order(kind); i < len(Table) {
		return Table[i]
	}
	return Row{Type: kind, Good: yes}
}

// IsProblem reports whether a condition deserves a warning.
func IsProblem(c metav1.Condition) bool {
	row := Of(c.Type)
	opposite := row.Good == yes && c.Status == no || row.Good == no && c.Status == yes
	return opposite && !row.Stepwise && !slices.Contains(row.Planned, c.Reason) || slices.Contains(row.Problems, c.Reason)
}
