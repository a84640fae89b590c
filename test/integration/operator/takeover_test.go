//go:build integration

package operator

import (
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/source"
)

// releases has a directory with the recordings of each earlier release.
var releases = filepath.Join("..", "..", "releases")

// The stores of recorded clusters, see [scene.store].
var (
	storeOfRecordings     = v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "backups", Path: "etcd/backups"}}
	secondaryOfRecordings = v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "backups", Path: "etcd/copies"}}
)

// sample is a situation in which a cluster is recorded.
type sample struct {
	// name is the prefix of its namespace.
	name, file string
	// prepare runs with the operator of the release, and check after the recording has been replayed.
	prepare, check func(s *scene, release string)
}

var samples = []sample{
	{"release", "cluster.tar.gz", (*scene).prepareCluster, (*scene).checkCluster},
	{"migrated", "migrated.tar.gz", (*scene).prepareMigrated, (*scene).checkMigrated},
	{"rollout", "pending-rollout.tar.gz", (*scene).preparePendingRollout, (*scene).checkPendingRollout},
	{"restore", "unconfirmed-restore.tar.gz", (*scene).prepareUnconfirmedRestore, (*scene).checkUnconfirmedRestore},
	{
		"downgrade", "restore-with-pending-downgrade.tar.gz",
		(*scene).prepareRestoreWithPendingDowngrade, (*scene).checkRestoreWithPendingDowngrade,
	},
	{"undelete", "undelete.tar.gz", (*scene).prepareUndelete, (*scene).checkUndelete},
	{"hibernated", "hibernated.tar.gz", (*scene).prepareHibernated, (*scene).checkHibernated},
	{"excluded", "excluded-member.tar.gz", (*scene).prepareExcludedMember, (*scene).checkExcludedMember},
	{"canceled", "canceled-deletion.tar.gz", (*scene).prepareCanceledDeletion, (*scene).checkCanceledDeletion},
	{"retained", "retained.tar.gz", (*scene).prepareRetained, (*scene).checkRetained},
	{"helm", "helm-release.tar.gz", (*scene).prepareHelmRelease, (*scene).checkHelmRelease},
	{"recovered", "recovered.tar.gz", (*scene).prepareRecovered, (*scene).checkRecovered},
	{"passwords", "without-client-certificates.tar.gz", (*scene).prepareWithoutCertificates, (*scene).checkWithoutCertificates},
	{"history", "restored-history.tar.gz", (*scene).prepareRestoredHistory, (*scene).checkRestoredHistory},
	{"large", "large-database.tar.gz", (*scene).prepareLargeDatabase, (*scene).checkLargeDatabase},
	{"retry", "failed-backup.tar.gz", (*scene).prepareFailedBackup, (*scene).checkFailedBackup},
	{"defrag", "failed-defragmentation.tar.gz", (*scene).prepareFailedDefragmentation, (*scene).checkFailedDefragmentation},
	{"drill", "requested-drill.tar.gz", (*scene).prepareRequestedDrill, (*scene).checkRequestedDrill},
	{"quota", "kept-configured-quota.tar.gz", (*scene).prepareKeptConfiguredQuota, (*scene).checkKeptQuota},
	{"default", "kept-default-quota.tar.gz", (*scene).prepareKeptDefaultQuota, (*scene).checkKeptQuota},
	{"key", "key-history.tar.gz", (*scene).prepareKeyHistory, (*scene).checkKeyHistory},
	{"tokens", "restore-with-tokens.tar.gz", (*scene).prepareRestoreWithTokens, (*scene).checkRestoreWithTokens},
	{"chosen", "chosen-drill.tar.gz", (*scene).prepareChosenDrill, (*scene).checkChosenDrill},
	{"encrypted", "retained-encryption.tar.gz", (*scene).prepareRetainedEncryption, (*scene).checkRetainedEncryption},
	{"omitted", "omitted-encryption.tar.gz", (*scene).prepareOmittedEncryption, (*scene).checkOmittedEncryption},
	{"leases", "restore-with-leases.tar.gz", (*scene).prepareRestoreWithLeases, (*scene).checkRestoreWithLeases},
	{"lag", "lagged-archive.tar.gz", (*scene).prepareLaggedArchive, (*scene).checkLaggedArchive},
	{"root", "changed-root-password.tar.gz", (*scene).prepareChangedRootPassword, (*scene).checkChangedRootPassword},
	{"generated", "generated-root-password.tar.gz", (*scene).prepareGeneratedPassword, (*scene).checkGeneratedPassword},
	{"protected", "retained-protections.tar.gz", (*scene).prepareProtectedPVC, (*scene).checkProtectedPVC},
	{"continued", "continued-cluster.tar.gz", (*scene).prepareContinuedCluster, (*scene).checkContinuedCluster},
	{"imported", "imported-file.tar.gz", (*scene).prepareImportedFile, (*scene).checkImportedFile},
	{"emptied", "restore-without-previous-data.tar.gz", (*scene).prepareEmptiedVolume, (*scene).checkEmptiedVolume},
	{"quorum", "restore-after-quorum-loss.tar.gz", (*scene).prepareLostQuorum, (*scene).checkLostQuorum},
}

func (s sample) namespace(release string) string {
	return s.name + "-" + strings.ReplaceAll(release, ".", "-")
}

// TestTakeover replays the clusters of earlier releases and starts today's operator on them.
func TestTakeover(t *testing.T) {
	t.Parallel()
	if _, err := buildOperator(); err != nil {
		t.Fatal(err)
	}
	for _, sample := range samples {
		recorded, err := filepath.Glob(filepath.Join(releases, "*", sample.file))
		if err != nil || len(recorded) == 0 {
			t.Fatalf("no release has %s: %v", sample.file, err)
		}
		for _, file := range recorded {
			release := filepath.Base(filepath.Dir(file))
			t.Run(release+"/"+strings.TrimSuffix(sample.file, ".tar.gz"), func(t *testing.T) {
				if release == "2e3798b6" && sample.name != "release" && !fullSweep() {
					t.Skip("d875e75f has the same sample; SWEEP=full runs this one")
				}
				t.Parallel()
				env.MakeNamespace(t, sample.namespace(release))
				s := newSceneIn(t, sample.namespace(release))
				if err := env.Replay(t.Context(), file); err != nil {
					t.Fatal(err)
				}
				sample.check(s, release)
			})
		}
	}
}

// restarts are requests by which a member would restart.
var restarts = regexp.MustCompile(
	`^(delete|create|deletecollection) pods\b|^patch pods \S+ resize$|^(create|update|delete) statefulsets\b`)

// mayRestartOnce lists the builds whose members may restart once. A later build has recorded each of their samples
// again. The samples of the other builds also stand for the last release, whose members must not restart.
var mayRestartOnce = []string{"ad5d0df", "3669cea", "8d2ed195", "2e3798b6", "d875e75f", "3a66b2fa"}

// takeOver starts the operator on a replayed cluster and calls await. It checks that the members keep their IDs and PVCs,
// that their quota holds the database, and that none has restarted, except for [mayRestartOnce]. It returns the
// operator's clock.
func (s *scene) takeOver(release string, await func()) *skewed {
	s.Helper()
	s.eventually("all members are ready, as they were before the operator was upgraded", patience, func() error {
		if ready := s.readyPods(); len(ready) != len(s.workloads()) || len(ready) == 0 {
			return fmt.Errorf("only %v are ready", slices.Sorted(maps.Keys(ready)))
		}
		return nil
	})
	lives, templates, identities := s.readyPods(), s.templates(), s.identities()
	s.markStatusStale()
	o, clock := s.upgradeOperator()
	s.eventually("the operator reports all members as ready", patience, func() error {
		if cluster := s.cluster(); int(cluster.Status.ReadyMembers) != len(lives) {
			return unmet(summary(cluster))
		}
		return nil
	})
	await()
	s.sealed()
	s.awaitStableMembers(len(lives))
	if diff := cmp.Diff(identities, s.identities()); diff != "" {
		s.Errorf("member IDs or PVCs have changed; - before, + after the upgrade of the operator:\n%s", diff)
	}
	s.expectQuotasAboveDatabase()
	writes, _ := s.requests(o.agent)
	s.Logf("to take the cluster over, the operator wrote %v", writes)
	if len(writes) == 0 {
		s.Error("the audit log does not show what the operator wrote")
	}
	if slices.Contains(mayRestartOnce, release) {
		s.expectAtMostOneRestart(o)
		return clock
	}
	if diff := cmp.Diff(lives, s.readyPods()); diff != "" {
		s.Errorf("members have restarted; - before, + after the upgrade of the operator:\n%s", diff)
	}
	if diff := cmp.Diff(templates, s.templates()); diff != "" {
		s.Errorf("templates of pods have changed; - before, + after the upgrade of the operator:\n%s", diff)
	}
	for _, write := range writes {
		if restarts.MatchString(write) {
			s.Errorf("the operator asked for: %s", write)
		}
	}
	return clock
}

// awaitStableMembers waits until this many members have stayed ready for five seconds, so that a late restart is seen too.
func (s *scene) awaitStableMembers(count int) {
	s.Helper()
	s.eventually("the members stay ready", 2*patience, func() error {
		before := s.readyPods()
		time.Sleep(5 * time.Second)
		if after := s.readyPods(); len(after) != count || !maps.Equal(before, after) {
			return fmt.Errorf("the ready pods were %v, and are %v", before, after)
		}
		return nil
	})
}

// expectAtMostOneRestart checks that the operator has deleted no member's pod twice.
func (s *scene) expectAtMostOneRestart(o *operator) {
	s.Helper()
	deletions := map[string]int{}
	for _, r := range s.audited(`"userAgent":"` + o.agent + `"`) {
		if r.Stage == "ResponseComplete" && r.Verb == "delete" && r.ObjectRef.Resource == "pods" && r.ResponseStatus.Code < 300 {
			deletions[r.ObjectRef.Name]++
		}
	}
	for name := range s.pods() {
		if deletions[name] > 1 {
			s.Errorf("the operator has restarted %s %d times, want at most once", name, deletions[name])
		}
	}
}

// identities returns the ID of each member, and the UID of each of the members' PVCs.
func (s *scene) identities() map[string]string {
	s.Helper()
	identities := map[string]string{}
	for _, member := range s.cluster().Status.Members {
		identities["member "+member.Name] = member.ID
	}
	for _, pvc := range s.claims() {
		identities["PVC "+pvc.Name] = string(pvc.UID)
	}
	return identities
}

// expectQuotasAboveDatabase checks the quota that each member gets at its next start.
func (s *scene) expectQuotasAboveDatabase() {
	s.Helper()
	database := s.cluster().Status.DBSize
	if database == nil {
		s.Fatal("the status has no size of the database")
	}
	for name, template := range s.templates() {
		settings := &corev1.ConfigMap{}
		s.get(template.Spec.Containers[0].EnvFrom[0].ConfigMapRef.Name, settings)
		if quota, _ := strconv.ParseInt(settings.Data["ETCD_QUOTA_BACKEND_BYTES"], 10, 64); quota < database.Value() {
			s.Errorf("%s gets a quota of %d bytes for a database of %s", name, quota, database)
		}
	}
}

// upgradeOperator starts today's operator in the namespace of the release's operator. Since 3669cea, the chart records that namespace.
func (s *scene) upgradeOperator() (*operator, *skewed) {
	s.Helper()
	share, clock := &corev1.ConfigMap{}, &skewed{}
	if _, err := kube.Read(s.Context(), env.Client, s.key(kube.ShareConfigMap), share); err != nil {
		s.Fatal(err)
	}
	return s.operateWith(operatorOptions{installedIn: share.Data["operatorNamespace"], now: clock.now}), clock
}

// markStatusStale resets status.readyMembers, so that a test can tell the status of today's operator from the recorded one.
func (s *scene) markStatusStale() {
	s.Helper()
	cluster := s.cluster()
	cluster.Status.ReadyMembers = 0
	if err := env.Client.Status().Update(s.Context(), cluster); err != nil {
		s.Fatal(err)
	}
}

// checkCluster checks the TLS, users, backups and archive of a cluster. A change of the spec then reaches all members, and nothing is lost.
func (s *scene) checkCluster(release string) {
	s.login = rootLogin
	s.takeOver(release, func() {
		s.runsTodaysAgent("demo-archiver")
		s.keepsUp()
		s.secures("the cluster is settled, with its users")
	})
	s.eventually("clients are let in with the passwords that they had", patience, func() error {
		connection, err := s.try(s.cluster().Status.Endpoints[1:])
		if err == nil {
			err = connection.Close()
		}
		return err
	})
	s.holds("written/then", "by "+release)
	s.becomes("nightly", "Completed", "Verified", metav1.ConditionTrue)
	s.put("written/now", "by this release")
	from, c := s.archiveOf(storeOfRecordings)
	s.recovers(from, s.archived(from, c, s.revision()))
	if release != "ad5d0df" && release != "3669cea" { // They have neither feature.
		s.checkSecondaryStore()
		s.checkUndoRecord()
	}

	w := s.write()
	s.change(annotatePods)
	s.podsAreAnnotated()
	s.secures("the cluster is settled again")
	w.finish()
	s.holds("written/then", "by "+release)
}

func (s *scene) runsTodaysAgent(deployment string) {
	s.Helper()
	s.eventually(deployment+" has the image of this operator", patience, func() error {
		live := &appsv1.Deployment{}
		s.get(deployment, live)
		if image := live.Spec.Template.Spec.Containers[0].Image; image != "etcd-operator:test" || live.Status.UpdatedReplicas != 1 {
			return fmt.Errorf("it has the image %s and the status %+v", image, live.Status)
		}
		return nil
	})
}

// checkSecondaryStore verifies a backup that the release has copied, and checks that today's copier continues the copied archive.
func (s *scene) checkSecondaryStore() {
	nightly := s.becomes("nightly", "Completed", "Verified", metav1.ConditionTrue)
	s.backup("copy", func(spec *v1alpha1.EtcdBackupSpec) {
		spec.Store, spec.Path = &secondaryOfRecordings, nightly.Status.Path
	})
	s.becomes("copy", "Completed", "Verified", metav1.ConditionTrue)
	s.runsTodaysAgent("demo-copier")
	s.put("written/copied", "by this release")
	from, c := s.archiveOf(secondaryOfRecordings)
	s.recovers(from, s.archived(from, c, s.revision()))
	s.says("Copied", "CopyUpToDate")
}

// checkUndoRecord rolls back the key restore of the release, which has created, overwritten and deleted a key.
func (s *scene) checkUndoRecord() {
	s.holds("undo/deleted", "in the backup")
	s.holds("undo/changed", "in the backup")
	s.lacks("undo/added")
	s.changeRestore("keys", v1alpha1.CompleteByRollBack)
	s.restoreIs("keys", "RolledBack")
	s.lacks("undo/deleted")
	s.holds("undo/changed", "after the backup")
	s.holds("undo/added", "after the backup")
}

// checkMigrated checks that a completed migration stays completed, and that the cluster can still be changed.
func (s *scene) checkMigrated(release string) {
	id := s.cluster().Status.ClusterID
	s.takeOver(release, func() { s.settled() })
	s.says("Migrated", "Migrated")
	old := &oldEtcd{StatefulSet: source.StatefulSet{Replicas: 1}, scene: s, clusterID: id}
	old.replaced()
	alias := &corev1.Service{}
	if s.get(source.ClientService, alias); !metav1.IsControlledBy(alias, s.cluster()) {
		s.Errorf("the source's Service has the owners %v", alias.OwnerReferences)
	}
	s.change(size(1))
	s.settled()
	s.holds("from", "the source")
}

// checkPendingRollout checks that a change of the pod template still waits for the maintenance window, and starts once it may.
func (s *scene) checkPendingRollout(release string) {
	s.takeOver(release, func() {})
	s.waitsForWindow(3)
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Maintenance.Window = nil })
	s.podsAreAnnotated()
	s.settled()
	s.holds("written/then", "by "+release)
}

// checkUnconfirmedRestore checks that the restore still defers a change of the size, and can be rolled back.
func (s *scene) checkUnconfirmedRestore(release string) {
	s.takeOver(release, func() {})
	s.says("Progressing", "RestoreInFlight", "spec.size")
	s.rollsBack()
	if members := s.settled().Status.Members; len(members) != 1 {
		s.Errorf("after the rollback, the members are %v, want one", members)
	}
	s.holds("key", "after the backup")
}

// checkRestoreWithPendingDowngrade rolls back a restore that has pinned spec.version, although the members run a newer one.
func (s *scene) checkRestoreWithPendingDowngrade(release string) {
	s.takeOver(release, func() {})
	s.rollsBack()
	s.says("Progressing", "WaitingForWindow")
	if running := s.member("demo-0").Version; running != version {
		s.Errorf("the member runs %s while the window is closed, want %s", running, version)
	}
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Maintenance.Window = nil })
	s.runs("3.5.37")
	s.holds("key", "after the backup")
}

// rollsBack rolls back the restore of [scene.restoreUnconfirmed], and checks that the cluster has its previous data and ID.
func (s *scene) rollsBack() {
	s.Helper()
	id := s.restoreIs("unconfirmed", "Restored").Status.EarlierClusterID
	s.holds("key", "in the backup")
	s.changeRestore("unconfirmed", v1alpha1.CompleteByRollBack)
	s.restoreIs("unconfirmed", "RolledBack", "except for those in EtcdBackup unconfirmed-")
	s.eventually("the cluster has its previous ID "+id, patience, func() error {
		if cluster := s.cluster(); cluster.Status.ClusterID != id || cluster.Status.ReadyMembers == 0 {
			return unmet(cluster.Status.ClusterID + ": " + summary(cluster))
		}
		return nil
	})
	s.holds("key", "after the backup")
}

func annotatePods(spec *v1alpha1.EtcdClusterSpec) {
	spec.PodTemplate.Metadata.Annotations = map[string]v1alpha1.AnnotationValue{"example.com/changed": "yes"}
}

// podsAreAnnotated waits until the change of [annotatePods] has been rolled out.
func (s *scene) podsAreAnnotated() {
	s.Helper()
	s.eventually("the change has reached all members", 2*patience, func() error {
		for name, pod := range s.pods() {
			if pod.Annotations["example.com/changed"] != "yes" {
				return fmt.Errorf("it has not reached %s", name)
			}
		}
		return nil
	})
}

// readyPods are the lives of the members' containers, by the pods that are ready: another start is another life.
func (s *scene) readyPods() map[string]string {
	s.Helper()
	lives := map[string]string{}
	for name, pod := range s.pods() {
		ready := func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue }
		if status := pod.Status.ContainerStatuses; len(status) > 0 && slices.ContainsFunc(pod.Status.Conditions, ready) && status[0].State.Running != nil {
			lives[name] = fmt.Sprintf("%s %s since %s", pod.UID, status[0].ContainerID, status[0].State.Running.StartedAt)
		}
	}
	return lives
}

// templates returns the members' pod templates without the namespace guard, which an upgrade adds for their next pods.
func (s *scene) templates() map[string]corev1.PodTemplateSpec {
	s.Helper()
	templates := map[string]corev1.PodTemplateSpec{}
	for _, set := range s.workloads() {
		if etcd := &set.Spec.Template.Spec.Containers[0]; resources.HasNamespaceGuard(set.Spec.Template.Spec) {
			etcd.Args[1] = "--data-dir=/var/lib/etcd/data"
			etcd.Env = slices.DeleteFunc(etcd.Env, func(v corev1.EnvVar) bool { return v.Name == "ETCDMEMBER_NAMESPACE" })
			etcd.VolumeMounts = slices.DeleteFunc(etcd.VolumeMounts, func(m corev1.VolumeMount) bool {
				return strings.HasPrefix(m.MountPath, "/var/lib/etcd-only-in-")
			})
		}
		templates[set.Name] = set.Spec.Template
	}
	return templates
}
