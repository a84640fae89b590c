// Package metrics holds the operator's own metrics. docs/reference/metrics.md has a table of them, which hack/generate.sh makes of their help.
package metrics

import (
	"slices"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/advisory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

var (
	members = newGauges("etcd_operator_members",
		"Members of a cluster, by role (leader, voter, learner, or none if the member never responded) and health (healthy, unhealthy).", "role", "health")

	conditions = newGauges("etcd_operator_cluster_condition",
		"Conditions of a cluster: 1 for the current status (True, False or Unknown), 0 for the other two.", "type", "status")

	size = newGauges("etcd_operator_cluster_size",
		"Desired number of members. 0 while the cluster is hibernated; the current number if it cannot hibernate or is paused.")

	restoring = newGauges("etcd_operator_cluster_restoring",
		"1 while a cluster is down for an EtcdRestore, is starting after a restore or hibernation, or has no voter "+
			"yet in a migration. 0 otherwise, and also if the restore makes no progress or follows an outage, or the "+
			"start exceeds five minutes.")

	rollout = newGauges("etcd_operator_cluster_rollout",
		"1 for the phase of a cluster's pending or running change (WaitingForWindow, Queued or Active). Only with a maintenance window or a rollout limit.", "phase")

	leaderChanges = newCounters("etcd_operator_cluster_leader_changes_total",
		"Leader changes that the operator observed, including planned ones.")

	dbSize = newGauges("etcd_operator_db_size_bytes",
		"Size of a member's database file, rounded up as in the status, and as old as `status.measuredAt`.", "member")

	unreached = newGauges("etcd_operator_member_unreached_peers",
		"Number of running peers that a member reports as unreachable. Absent for members that the operator cannot reach.", "member")

	diskProblem = newGauges("etcd_operator_member_disk_problem",
		"1 while the disk of a member is slower than the others' (reason SlowDisk) or stalled (DiskStalled). Absent otherwise.", "member", "reason")

	oomKills = newGauges("etcd_operator_member_oom_kill_timestamp_seconds",
		"Time at which a member was last OOMKilled. Absent an hour later, and when its pod is replaced.", "member")

	versionFaults = newGauges("etcd_operator_cluster_version_faults",
		"Number of known data and security faults of the lowest etcd version that a cluster runs, with the patch to use. Absent if there are none.", "version", "recommended")

	lagRevisions = newGauges("etcd_operator_member_lag_revisions",
		"Number of revisions by which a member is lagging, as of `status.measuredAt`. Absent while the member is unreachable.", "member")
	lagSeconds = newGauges("etcd_operator_member_lag_seconds",
		"Time by which a member is lagging, as far as the operator has observed; 0 if it has the latest revision. Absent while the member is unreachable.", "member")
	certificateExpiry = newGauges("etcd_operator_certificate_expiry_timestamp_seconds",
		"Earliest expiry among the client TLS or peer TLS certificates of a cluster, including its newest CA. Only for clusters with TLS.", "plane")

	archiverReady = newGauges("etcd_operator_cluster_archiver_ready",
		"1 while a cluster's archiver keeps up, otherwise 0. Only for clusters with a continuous archive.")

	mirrorFollows = newGauges("etcd_operator_cluster_mirror_follows",
		"1 while the mirror of an external etcd keeps up, otherwise 0. Only for clusters with a mirror.")

	notificationsArrive = newGauges("etcd_operator_cluster_notifications_arrive",
		"1 if a cluster's last notification was delivered, otherwise 0. Only for clusters with spec.notifications.")

	steps = newCounters("etcd_operator_steps_total",
		"Steps that the operator has completed.", "step")

	stepFailures = newCounters("etcd_operator_step_failures_total",
		"Steps that failed. A step that was deferred because its observation was stale counts neither as failed nor as completed.", "step")
)

// ofClusters are these and those of incidents: all that goes with a cluster.
var ofClusters = []*series{
	members, conditions, size, restoring, rollout, leaderChanges, dbSize, unreached, lagRevisions, lagSeconds,
	certificateExpiry, archiverReady, mirrorFollows, notificationsArrive, steps, stepFailures, incidents, openIncidents, paused, diskProblem, versionFaults,
	oomKills, retentionFailing,
}

func init() { register(ofClusters) }

func register(all []*series) {
	for _, metric := range all {
		metrics.Registry.MustRegister(metric)
	}
}

// Report publishes what was reported of a cluster, and what has changed since the last report.
func Report(namespace, cluster string, before, report state.Report) {
	count := map[[2]string]float64{}
	var counted, sizes, revisions, seconds, disks, faults []value
	if known, use := advisory.Faults(report.Version); len(known) > 0 {
		faults = append(faults, valueOf(float64(len(known)), report.Version, use))
	}
	for _, m := range report.Members {
		if m.Reason == v1alpha1.ReasonSlowDisk || m.Reason == v1alpha1.ReasonDiskStalled {
			disks = append(disks, valueOf(1, m.Name, m.Reason))
		}
		count[[2]string{roleOf(m), healthOf(m)}]++
		sizes = append(sizes, valueOf(float64(reporting.ValueOf(m.DBSize)), m.Name))
		if m.Revision != 0 { // One that did not answer has no revision, and nobody knows how far behind it is.
			revisions = append(revisions, valueOf(float64(m.RevisionLag), m.Name))
			seconds = append(seconds, valueOf(float64(m.LagSeconds), m.Name))
		}
	}
	diskProblem.set(namespace, cluster, disks...)
	versionFaults.set(namespace, cluster, faults...)
	dbSize.set(namespace, cluster, sizes...)
	lagRevisions.set(namespace, cluster, revisions...)
	lagSeconds.set(namespace, cluster, seconds...)
	for _, role := range []string{state.RoleLeader, state.RoleVoter, state.RoleLearner, noRole} {
		for _, health := range []string{"healthy", "unhealthy"} {
			counted = append(counted, valueOf(count[[2]string{role, health}], role, health))
		}
	}
	members.set(namespace, cluster, counted...)
	setConditions(namespace, cluster, report.Conditions, true)
	reportIncidents(namespace, cluster, report)
	reportLeader(namespace, cluster, before.Leader, report.Leader)
}

// leaders are the members that have led last, by their cluster. While another one is elected nobody leads, and the status says so.
var leaders sync.Map

func reportLeader(namespace, cluster, before, now string) {
	of := owner{namespace, cluster}
	leaderChanges.add(namespace, cluster, 0)
	last, _ := leaders.LoadOrStore(of, before)
	if now == "" || last == now {
		return
	}
	if last != "" {
		leaderChanges.add(namespace, cluster, 1)
	}
	leaders.Store(of, now)
}

// Size publishes how many members a cluster is to have. Alerts pass over one of size 0, but its members may serve on: see [resources.Cluster.Rests].
func Size(namespace, cluster string, wanted int32, report state.Report) {
	if wanted == 0 && report.Phase != v1alpha1.PhaseRestoring &&
		!slices.ContainsFunc(report.Conditions, func(c reporting.Condition) bool { return c.Reason == v1alpha1.ReasonHibernated }) {
		wanted = report.MemberCount
	}
	size.set(namespace, cluster, valueOf(float64(wanted)))
}

// Restoring publishes whether a cluster is not served as somebody has planned it, see [state.Report.IsPlanned]. Alerts pass over it.
func Restoring(namespace, cluster string, planned bool) {
	publish(restoring, namespace, cluster, &planned)
}

// Rollout publishes the phase of a cluster's voluntary change, if it has one.
func Rollout(namespace, cluster string, report v1alpha1.RolloutStatus) {
	if report.Phase == "" {
		rollout.set(namespace, cluster)
		return
	}
	rollout.set(namespace, cluster, valueOf(1, string(report.Phase)))
}

// Cuts publishes how many others each member does not reach that says whom it does.
func Cuts(namespace, cluster string, readings []state.Reading, cuts []state.Cut) {
	var all []value
	for _, r := range readings {
		if r.Unreached == nil {
			continue
		}
		count := 0.0
		for _, cut := range cuts {
			if cut.From == r.Member {
				count++
			}
		}
		all = append(all, valueOf(count, r.Member))
	}
	unreached.set(namespace, cluster, all...)
}

// OOMKills publishes when members were killed for lack of memory within the last hour.
func OOMKills(namespace, cluster string, members []state.Member, now time.Time) {
	var all []value
	for i := range members {
		if at := members[i].Pod.OOMKilledAt; now.Sub(at) < time.Hour {
			all = append(all, valueOf(float64(at.Unix()), members[i].Name))
		}
	}
	oomKills.set(namespace, cluster, all...)
}

// Certificates publishes when certificates expire.
func Certificates(namespace, cluster string, planes []state.Plane) {
	var all []value
	for _, plane := range planes {
		if !plane.Expires.IsZero() {
			all = append(all, valueOf(float64(plane.Expires.Unix()), string(plane.Name)))
		}
	}
	certificateExpiry.set(namespace, cluster, all...)
}

// Archiver publishes whether the archiver of a cluster keeps up; nil if there is to be none.
func Archiver(namespace, cluster string, ready *bool) {
	publish(archiverReady, namespace, cluster, ready)
}

// publish publishes 1 for what is so, 0 for what is not, and nothing of what nobody asks.
func publish(metric *series, namespace, cluster string, truth *bool) {
	metric.setIf(truth != nil, namespace, cluster, func() float64 {
		if *truth {
			return 1
		}
		return 0
	})
}

// Mirror publishes whether the mirror of a cluster keeps up with its source; nil if there is to be none.
func Mirror(namespace, cluster string, follows *bool) {
	publish(mirrorFollows, namespace, cluster, follows)
}

// Notifications publishes whether the last notification of a cluster has arrived; nil if none was sent.
func Notifications(namespace, cluster string, arrive *bool) {
	publish(notificationsArrive, namespace, cluster, arrive)
}

// noRole is the role of members that have never answered.
const noRole = "none"

func roleOf(m v1alpha1.MemberStatus) string {
	if m.Role == "" {
		return noRole
	}
	return string(m.Role)
}

func healthOf(m v1alpha1.MemberStatus) string {
	if m.Healthy {
		return "healthy"
	}
	return "unhealthy"
}

// Step counts a step.
func Step(namespace, cluster, step string, err error) {
	if err != nil {
		stepFailures.add(namespace, cluster, 1, step)
		return
	}
	steps.add(namespace, cluster, 1, step)
}

// Forget drops the metrics of a cluster that is gone.
func Forget(namespace, cluster string) {
	forget(ofClusters, namespace, cluster)
	leaders.Delete(owner{namespace, cluster})
}

func forget(all []*series, namespace, cluster string) {
	for _, metric := range all {
		metric.set(namespace, cluster)
	}
}
