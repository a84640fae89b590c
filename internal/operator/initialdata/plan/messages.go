package plan

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// secondaryNotRead starts the part of a message that stays for as long as the cluster reports its source.
const secondaryNotRead = ". The secondary store was not read, and may have newer data: "

// emptyInGit is the declarative form of --ignore-store.
const emptyInGit = "\nIn Git, set spec.backup.initialData to Empty to start without data from the store"

func condition(status reporting.ConditionStatus, reason reporting.Reason, message string) reporting.Condition {
	return reporting.Condition{Type: v1alpha1.ConditionDataContinued, Status: status, Reason: reason, Message: message}
}

func (o Observation) commands() kubectl.ClusterCommands { return kubectl.Cluster(o.Namespace, o.Name) }

func describeData(data v1alpha1.StoredData) string {
	if data.PointInTime != nil {
		return "the archived data of " + human.Time(data.PointInTime.Time)
	}
	if data.Archived {
		return fmt.Sprintf("archived revision %d of %s", data.Revision, human.Time(data.Time.Time))
	}
	return fmt.Sprintf("a backup of %s with %s", human.Time(data.Time.Time), reporting.Keys(data.Keys))
}

func describeSource(data v1alpha1.StoredData, created time.Time) reporting.Condition {
	return condition(reporting.True, v1alpha1.ReasonContinued, fmt.Sprintf("Continues cluster %s from %s, which was %s old when this cluster was created",
		data.UID, describeData(data), duration.HumanDuration(max(created.Sub(data.Time.Time), 0))))
}

// describeRunning returns the condition of a cluster that has its data. It is zero if there is nothing to report.
func (o Observation) describeRunning(earlier []v1alpha1.StoredData) reporting.Condition {
	switch {
	case len(earlier) > 0:
		lines := []string{"The store has data of an earlier cluster that this one does not continue"}
		for _, data := range earlier {
			if data.Concurrent {
				lines[0] = "An original and its copy have both been running with this store, so a recovery will ask which one is meant. " +
					"Delete the copy or give it another prefix, and then dismiss it in the original"
			}
			if data.Backup != "" {
				lines = append(lines, "To replace the current data with "+describeData(data)+", run: "+o.commands().Continue(data.UID))
			}
			lines = append(lines, "If cluster "+data.UID+" is not wanted, run: "+o.commands().Dismiss(data.UID))
		}
		return condition(reporting.False, v1alpha1.ReasonEarlierDataFound, strings.Join(lines, "\n"))
	case o.Recorded.Source != nil:
		return describeSource(*o.Recorded.Source, o.Created)
	case o.Hash == "":
		return reporting.Condition{}
	}
	return condition(reporting.True, v1alpha1.ReasonNoEarlierData, "The store has no other data for this cluster to continue")
}

// keepSecondaryWarning copies the warning about the secondary store from the previous message, which is its only record.
func (o Observation) keepSecondaryWarning(d *Decision) {
	_, cause, warned := strings.Cut(o.Condition.Message, secondaryNotRead)
	if warned && o.Recorded.Source != nil && d.Status.Source != nil && !strings.Contains(d.Condition.Message, secondaryNotRead) {
		cause, _, _ = strings.Cut(cause, "\n")
		d.Condition.Message = withFirstLine(d.Condition.Message, secondaryNotRead+cause)
	}
}

func (o Observation) describeFailure(cause string) reporting.Condition {
	if o.Unrecorded {
		return condition(reporting.False, v1alpha1.ReasonStoreUnusable, "The store has not recorded the last restore, so a total loss would return the replaced data: "+cause)
	}
	if !o.Waiting {
		return condition(reporting.Unknown, v1alpha1.ReasonStoreUnusable, "Cannot check the store for data to continue: "+cause)
	}
	return condition(reporting.False, v1alpha1.ReasonStoreUnusable,
		"Waiting for the data in the store: "+cause+o.alternatives()+emptyInGit+
			"\nFix the cause. To start without that data instead, run: "+o.commands().IgnoreStore())
}

// alternatives returns the lines with other ways to the newest data.
func (o Observation) alternatives() (lines string) {
	if o.Failure != "" {
		lines += "\nTo retry, run: " + kubectl.Namespace(o.Namespace).Delete(kubectl.Restores, o.Name+"-bootstrap")
	}
	if o.HasSecondary {
		lines += "\nTo use the copy in the secondary store, swap spec.backup.store and spec.backup.secondary.store"
	}
	return lines
}

// describeUnset explains the wait of a cluster without spec.backup.initialData.
func (o Observation) describeUnset(active bool) string {
	found := "The store has data of an earlier cluster with this name"
	if active {
		found += ", which may still be running"
	}
	if o.Bootstrap != nil {
		found += ". Without that data, the cluster starts from spec.bootstrap"
	}
	return found + "\nIn Git, set spec.backup.initialData to Latest to start with that data, or to Empty to start without it" +
		"\nTo start without it, run: " + o.commands().IgnoreStore()
}

func (o Observation) describeDoubt(reason reporting.Reason, doubt string, data v1alpha1.StoredData) reporting.Condition {
	return condition(reporting.False, reason, doubt+"\nTo start with "+describeData(data)+", run: "+o.commands().Continue(data.UID))
}

func (o Observation) describeChoices(found []task.EarlierData, earlier []v1alpha1.StoredData) reporting.Condition {
	lines := []string{"The store has separate histories from several earlier clusters: choose the one to recover"}
	for i, data := range earlier {
		if data.Concurrent {
			lines[0] = "An original and its copy have both been running with this store: choose the one to continue"
		}
		if problem := found[i].Problem; problem != "" {
			lines = append(lines, "Cluster "+data.UID+": "+problem)
		}
		if data.Backup != "" {
			lines = append(lines, "To start with "+describeData(data)+", run: "+o.commands().Continue(data.UID))
		}
	}
	lines[0] += emptyInGit + ", or to Latest with the unwanted UIDs in the annotation " + v1alpha1.AnnotationDismiss
	lines = slices.Insert(lines, 1, "To start without their data, run: "+o.commands().IgnoreStore())
	return condition(reporting.False, v1alpha1.ReasonEarlierDataFound, strings.Join(lines, "\n"))
}

// withFirstLine appends to the first line of a message. The other lines end with commands.
func withFirstLine(message, addition string) string {
	first, _, _ := strings.Cut(message, "\n")
	return first + addition + message[len(first):]
}
