package inspect

import (
	"context"
	"fmt"
	"math"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// recovery is what would be lost, and for how long nobody would be served, if all volumes were.
type recovery struct {
	// Point is the moment whose data can be restored for certain, and From what it is restored from.
	Point *metav1.Time `json:"point,omitempty"`
	From  string       `json:"from,omitempty"`
	// RPOSeconds is the longest period of writes that would be lost. It is unset if all data is at risk, and otherwise at least 1.
	RPOSeconds int64 `json:"rpoSeconds,omitempty"`
	// Caveat continues the printed RPO.
	Caveat string `json:"-"`
	// Cause is why there is no Point.
	Cause string `json:"cause,omitempty"`
	// HibernatedAt is when a hibernated cluster stopped accepting writes.
	HibernatedAt *metav1.Time `json:"hibernatedAt,omitempty"`
	// Took is how long the last drill took to restore a backup, and MeasuredAt when that was.
	Took       *metav1.Duration `json:"took,omitempty"`
	MeasuredAt *metav1.Time     `json:"measuredAt,omitempty"`
	// DrilledBackup reports that a drill of a chosen backup has run, which does not measure that.
	DrilledBackup bool `json:"-"`
}

// recoveryOf reads it from what the operator has written. Only a backup that was restored counts, on trial or in earnest, and what the archiver has reported as stored.
func recoveryOf(cluster *v1alpha1.EtcdCluster, made []v1alpha1.EtcdBackup, now time.Time) recovery {
	point, backup := catalog.RecoveryPoint(cluster, made)
	known := recovery{Point: point}
	switch {
	case backup != nil:
		known.From = "EtcdBackup " + backup.Name
	case point != nil:
		known.From = "the continuous archive"
		if catalog.BesideArchive(cluster, catalog.TriedBackups(cluster, made)) == nil {
			known.From += "; no backup in its store is verified"
		}
	default:
		known.Cause = catalog.WhyNoRecoveryPoint(cluster, made)
	}
	switch {
	case point == nil && catalog.Unrecorded(cluster) && cluster.Status.Recovery != nil:
		known.Caveat = "; the store has not recorded the last restore, so a loss would return the replaced data"
	case len(lifecycle.Of(cluster).Recovery().Earlier) > 0:
		known.Caveat = "; a recovery would ask which cluster to continue"
	}
	if lifecycle.Of(cluster).Mirrors() { // Clients write there.
		known.Point, known.From, known.Cause = &metav1.Time{Time: now}, "the mirrored etcd", ""
	}
	if available := cli.Condition(cluster.Status.Conditions, v1alpha1.ConditionAvailable); available.Reason == v1alpha1.ReasonHibernated {
		known.HibernatedAt = &available.LastTransitionTime
	}
	if said := cluster.Status.Backup; said != nil {
		known.Took, known.MeasuredAt, known.DrilledBackup = said.DrillTook, said.DrillSucceededAt, said.ChosenDrill != nil
	}
	return known
}

// unconfirmedRestore returns the EtcdRestore that waits for the user's decision, or nil.
func unconfirmedRestore(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster) *v1alpha1.EtcdRestore {
	name, restore := lifecycle.Of(cluster).PinnedFor(), &v1alpha1.EtcdRestore{}
	if name == "" || k.Get(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: name}, restore) != nil {
		return nil
	}
	reason := cli.Condition(restore.Status.Conditions, v1alpha1.ConditionComplete).Reason
	undecided := reason == v1alpha1.ReasonRestoreBlocked || reason == v1alpha1.ReasonRestoreFailed
	phase := restore.Status.Phase
	manual := restore.Spec.Completion == v1alpha1.CompleteManually
	if (phase == v1alpha1.RestorePhaseRestored && (manual || undecided)) ||
		(phase == v1alpha1.RestorePhaseComparing && undecided) {
		return restore
	}
	return nil
}

// atRisk returns the period of writes that would be lost. Point must be set.
func (r *recovery) atRisk(now time.Time) time.Duration {
	if r.HibernatedAt != nil {
		now = r.HibernatedAt.Time
	}
	return max(now.Sub(r.Point.Time), 0)
}

// withRPO returns a copy of the summaries with RPOSeconds set. The originals lack it, so that time alone is no change for --watch.
func withRPO(all []summary, now time.Time) []summary {
	timed := append([]summary{}, all...)
	for i := range timed {
		if r := &timed[i].Recovery; r.Point != nil {
			r.RPOSeconds = max(int64(math.Ceil(r.atRisk(now).Seconds())), 1)
		}
	}
	return timed
}

// rpoColumn returns the RPO for a table.
func (r *recovery) rpoColumn(now time.Time) string {
	if r.Point == nil {
		return "all data"
	}
	return duration.HumanDuration(r.atRisk(now))
}

// loss says what would be lost.
func (r *recovery) loss(now time.Time) string {
	if r.Point == nil {
		return "all data: " + r.Cause
	}
	if r.HibernatedAt != nil {
		return fmt.Sprintf("at most the last %s before hibernation (from %s)", duration.HumanDuration(r.atRisk(now)), r.From)
	}
	return fmt.Sprintf("at most %s (from %s)", duration.HumanDuration(now.Sub(r.Point.Time)), r.From)
}

// outage says how long a restore takes.
func (r *recovery) outage(now time.Time) string {
	if unknown := r.Took == nil || r.MeasuredAt == nil; unknown && r.DrilledBackup {
		return "unknown: only a drill without --backup measures it"
	} else if unknown {
		return "unknown: no drill has run"
	}
	return fmt.Sprintf("%s (measured by a drill %s ago)", duration.HumanDuration(r.Took.Duration), duration.HumanDuration(now.Sub(r.MeasuredAt.Time)))
}
