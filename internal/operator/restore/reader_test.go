package restore_test

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

// TestOrderOfRestores: of several EtcdRestores into a cluster the one that has begun, else the one that was made first; all others say
// what the webhook would have said.
func TestOrderOfRestores(t *testing.T) {
	const ahead = "EtcdRestore other of EtcdCluster demo is in progress "
	for name, test := range map[string]struct {
		phase v1alpha1.RestorePhase
		other *v1alpha1.EtcdRestore
		want  string
	}{
		"alone":                         {"", nil, ""},
		"made before":                   {"", readertest.RestoreMade("other", "demo", 0, ""), ahead + "(Pending): wait for it, or delete it"},
		"made before, seen":             {"Pending", readertest.RestoreMade("other", "demo", 0, "Pending"), ahead + "(Pending): wait for it, or delete it"},
		"made after":                    {"", readertest.RestoreMade("other", "demo", 20, ""), ""},
		"made after, and has begun":     {"Pending", readertest.RestoreMade("other", "demo", 20, "BackingUp"), ahead + "(BackingUp): wait for it, or delete it"},
		"made in the same second":       {"", readertest.RestoreMade("other", "demo", 10, ""), ahead + "(Pending): wait for it, or delete it"},
		"made in the same second, late": {"", readertest.RestoreMade("zero", "demo", 10, ""), ""},
		"not confirmed":                 {"", readertest.RestoreMade("other", "demo", 0, "Restored"), ahead + "(Restored): run kubectl etcd restore confirm other --namespace default, or kubectl etcd restore rollback other --namespace default"},
		"over":                          {"", readertest.RestoreMade("other", "demo", 0, "RolledBack"), ""},
		"of another cluster":            {"", readertest.RestoreMade("other", "another", 0, "Filling"), ""},
		"has begun itself":              {"Stopping", readertest.RestoreMade("other", "demo", 0, "BackingUp"), ""},
	} {
		t.Run(name, func(t *testing.T) {
			own := readertest.RestoreMade("undo", "demo", 10, test.phase)
			s := readertest.NewSituation(own)
			if test.other != nil {
				s.Add(test.other)
			}
			reader := s.Client(t)
			o := restore.Reader{Reader: &kube.Reader{Cache: reader, Live: reader, Now: func() time.Time { return readertest.Now }}}
			observed, err := o.Observe(t.Context(), own)
			got := ""
			if observed.Ahead != nil {
				got = restoreplan.NotOver(observed.Ahead)
			}
			if err != nil || got != test.want {
				t.Errorf("%v\ngot  %q\nwant %q", err, got, test.want)
			}
		})
	}
}

func TestARestoreIsObserved(t *testing.T) {
	s := readertest.BackedUp().Add(readertest.AGoodBackup())
	s.Cluster.Annotations = map[string]string{v1alpha1.AnnotationRestore: "other", naming.AnnotationRestoredClusterID: "c0", naming.AnnotationRestoredRevision: "70"}
	s.Cluster.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionAvailable, Status: metav1.ConditionTrue, Message: "all is well\nand a way out"}}
	o := s.Restore(t, readertest.ARestore(func(r *v1alpha1.EtcdRestore) { r.Finalizers = []string{naming.Finalizer} }))
	want := restoreplan.Observation{
		Now: readertest.Now, WatchedSince: readertest.Now.Truncate(time.Second), Namespace: "default", Name: "undo",
		Generation: 3, HasFinalizer: true, Completion: restoreplan.Automatic, SafetyWanted: true,
		Backup: restoreplan.Backup{Name: "nightly", Version: "3.6.18",
			Message: "it is there", VerificationMessage: "it was tried"},
		Cluster: restoreplan.Cluster{
			Exists: true, UID: "uid-1", StoppedFor: "other", Restored: "c0", ClusterID: "c1", Members: []string{"demo-0"}, Serves: true, Available: true, Stopped: true,
			Name: "demo", Version: "3.6.18", EncryptionUnset: true,
			Message: "all is well", NewName: "demo-1", Revision: 70, Auth: restoreplan.ClusterAuth{Declared: &task.Declared{Cluster: "demo"}},
		},
		Places: map[string]restoreplan.Place{},
		Safety: restoreplan.Safety{Name: "undo-safety"}, Claims: map[string]restoreplan.Claim{}, Agents: map[restoreplan.AgentKey]reporting.Job{},
	}
	want.OwnData, want.Request = true, o.Request // Another test has the request.
	if diff := cmp.Diff(want, o.Observation); diff != "" {
		t.Error(diff)
	}
}

// The mirror of a cluster could not go on from revisions that its source never had.
func TestARestoreOfAClusterThatMirrors(t *testing.T) {
	s := readertest.BackedUp().Add(readertest.AGoodBackup())
	for _, want := range []int64{1000, 0} {
		o := s.Restore(t, readertest.ARestore(func(r *v1alpha1.EtcdRestore) { r.Spec.BumpRevision = new(int64(1000)) }))
		if raises := o.Target.Agent(restoreplan.AgentKey{Kind: restoreplan.Fill}, "demo-0").Task.Restore.BumpRevision; o.Bump != want || raises != uint64(want) {
			t.Errorf("revisions are raised by %d, and on volumes by %d, want %d", o.Bump, raises, want)
		}
		s.Cluster.Annotations = map[string]string{v1alpha1.AnnotationMirrors: "true"}
		s.Cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{Mirror: v1alpha1.MirrorFollow, Source: &v1alpha1.ExternalEtcd{}}
	}
}

// Before a restore replaces the data of a cluster, a member is asked for a safety backup, even if its database is full.
func TestWhoGivesTheSafetyBackup(t *testing.T) {
	for reason, gives := range map[reporting.Reason]bool{v1alpha1.ReasonAlarmRaised: true, v1alpha1.ReasonMemberUnhealthy: false, v1alpha1.ReasonDataDiffers: false} {
		s := readertest.BackedUp().Add(readertest.AGoodBackup())
		s.Cluster.Status.Members[0].Healthy, s.Cluster.Status.Members[0].Reason = false, reason
		if c := s.Restore(t, readertest.ARestore()).Cluster; c.Serves != gives {
			t.Errorf("%s: it gives one: %t", reason, c.Serves)
		}
	}
}

// A cluster that is to begin with a backup has the members that it will have.
func TestARestoreOfANewClusterIsObserved(t *testing.T) {
	s := readertest.BackedUp().Add(readertest.AGoodBackup())
	s.Cluster.Status = v1alpha1.EtcdClusterStatus{}
	s.Cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "nightly"}}
	if c := s.Restore(t, readertest.ARestore()).Cluster; !c.AwaitsFirstData || !cmp.Equal(c.Members, []string{"demo-0", "demo-1", "demo-2"}) {
		t.Errorf("%+v", c)
	}
}

// Clients of an earlier EtcdCluster of the name may have seen revisions to which several restores in a row have raised it, ahead of the clock.
func TestANewClusterBeginsAboveAnEarlierOne(t *testing.T) {
	s := readertest.BackedUp().Add(readertest.AGoodBackup())
	for name, given := range map[string][3]int64{"first": {70, 60, 0}, "last": {80, 90, 0}, "own": {200, 200, 1}, "other": {300, 300, 0}} {
		r := readertest.RestoreMade(name, map[bool]string{true: "other", false: "demo"}[name == "other"], 0, v1alpha1.RestorePhaseCompleted)
		r.Status.Revision, r.Status.RaisedTo, r.Status.ClusterUID = given[0], given[1], "uid-"+strconv.FormatInt(given[2], 10)
		s.Add(r)
	}
	s.Cluster.Status = v1alpha1.EtcdClusterStatus{}
	s.Cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "nightly"}}
	if c := s.Restore(t, readertest.ARestore()).Cluster; c.Revision != 90 {
		t.Errorf("clients are said to have seen revision %d", c.Revision)
	}
}

// startVerdict returns the message with which an observed restore waits, or the one with which it is refused.
func startVerdict(o restore.Observed) (waits, refuses string) {
	blocker := o.StartBlocker()
	if blocker.Refuses() {
		return "", blocker.Message()
	}
	return blocker.Message(), ""
}

func TestObserve_KnowsTheRevisionOfARollbackThatNeverServed(t *testing.T) {
	earlier := readertest.RestoreMade("earlier", "demo", 0, v1alpha1.RestorePhaseFailed)
	earlier.Status.RaisedTo = 5_000_000_000
	s := readertest.BackedUp().Add(readertest.AGoodBackup(), earlier)
	o := s.Restore(t, readertest.ARestore(func(r *v1alpha1.EtcdRestore) {
		r.Status.Phase = v1alpha1.RestorePhaseStopping
	}))
	if o.Cluster.Revision != earlier.Status.RaisedTo {
		t.Errorf("the highest known revision is %d", o.Cluster.Revision)
	}
}

// encrypts has the cluster name a Secret for the private key of its backups.
func encrypts(s *readertest.Situation, secret string) *readertest.Situation {
	s.Cluster.Spec.Backup.Encryption = &v1alpha1.BackupEncryption{Recipients: []string{"age1"}, IdentitySecret: &v1alpha1.SecretName{Name: secret}}
	return s
}

// What cannot be restored is refused, or waited for, with what to do.
func TestUnusableBackups(t *testing.T) {
	for name, c := range map[string]struct {
		change  func(*readertest.Situation, *v1alpha1.EtcdBackup)
		waits   string
		refuses string
	}{
		"a good one": {func(*readertest.Situation, *v1alpha1.EtcdBackup) {}, "", ""},
		"none":       {func(_ *readertest.Situation, b *v1alpha1.EtcdBackup) { b.Name = "other" }, "EtcdBackup nightly in spec.backupRef does not exist: create it, or delete this object", ""},
		"one that is deleted": {func(_ *readertest.Situation, b *v1alpha1.EtcdBackup) {
			b.DeletionTimestamp, b.Finalizers = new(metav1.NewTime(readertest.Now)), []string{"x"}
		}, "", "EtcdBackup nightly is being deleted: choose another one"},
		"one that failed": {func(_ *readertest.Situation, b *v1alpha1.EtcdBackup) {
			b.Status.Phase, b.Status.Conditions[0].Message = v1alpha1.BackupPhaseFailed, "no room"
		}, "", "EtcdBackup nightly has failed: choose another one (no room)"},
		"one that differs": {func(_ *readertest.Situation, b *v1alpha1.EtcdBackup) {
			b.Status.Conditions[1].Status, b.Status.Conditions[1].Message = metav1.ConditionFalse, "other keys"
		}, "", "EtcdBackup nightly failed verification: choose another one (other keys)"},
		"one that is not complete": {func(_ *readertest.Situation, b *v1alpha1.EtcdBackup) {
			b.Status.Conditions[0].Status, b.Status.Conditions[0].Message = metav1.ConditionFalse, "an agent runs"
		}, "EtcdBackup nightly is not complete: an agent runs", ""},
		"one without a key": {func(_ *readertest.Situation, b *v1alpha1.EtcdBackup) {
			b.Status.Encryption = &v1alpha1.BackupEncryption{Recipients: []string{"age1"}}
		}, "", "EtcdBackup nightly is encrypted: set its spec.encryption to {recipients: [age1], identitySecret: {name: SECRET}}"},
		"one whose key was renamed": {func(s *readertest.Situation, b *v1alpha1.EtcdBackup) {
			encrypts(s, "renamed").Add(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "renamed"}, Data: map[string][]byte{task.KeyIdentity: nil}})
			b.Status.Encryption = &v1alpha1.BackupEncryption{Recipients: []string{"age1"}, IdentitySecret: &v1alpha1.SecretName{Name: "earlier"}}
		}, "", ""},
		"one whose key is gone": {func(s *readertest.Situation, b *v1alpha1.EtcdBackup) {
			encrypts(s, "renamed")
			b.Status.Encryption = &v1alpha1.BackupEncryption{Recipients: []string{"age1"}, IdentitySecret: &v1alpha1.SecretName{Name: "earlier"}}
		}, "Secret renamed in encryption.identitySecret does not exist: create it, or set spec.encryption.identitySecret of EtcdBackup nightly to the Secret with the private key", ""},
		"an encrypted one of another cluster": {func(_ *readertest.Situation, b *v1alpha1.EtcdBackup) {
			b.Spec.ClusterRef.Name = "other"
			b.Status.Encryption = &v1alpha1.BackupEncryption{Recipients: []string{"age1"}, IdentitySecret: &v1alpha1.SecretName{Name: "key"}}
		}, "EtcdBackup nightly is encrypted, but the backups of EtcdCluster demo would not be", ""},
		"an encrypted one of another cluster, with the cluster chart's default": {func(s *readertest.Situation, b *v1alpha1.EtcdBackup) {
			s.Cluster.Spec.Backup.Encryption, b.Spec.ClusterRef.Name = &v1alpha1.BackupEncryption{Recipients: []string{}}, "other"
			metav1.SetMetaDataAnnotation(&s.Cluster.ObjectMeta, "etcd-cluster/encryption", "unset")
			b.Status.Encryption = &v1alpha1.BackupEncryption{Recipients: []string{"age1"}, IdentitySecret: &v1alpha1.SecretName{Name: "key"}}
		}, "EtcdBackup nightly is encrypted, but the backups of EtcdCluster demo would not be", ""},
		"one from before others were encrypted": {func(s *readertest.Situation, _ *v1alpha1.EtcdBackup) { encrypts(s, "missing") }, "", ""},
		"one of a later minor": {func(_ *readertest.Situation, b *v1alpha1.EtcdBackup) { b.Status.Version = "3.7.1" }, "",
			"EtcdBackup nightly was taken from etcd 3.7.1, whose data etcd 3.6.18 cannot open: the cluster must run the same or a later minor version"},
		"one of the minor before": {func(_ *readertest.Situation, b *v1alpha1.EtcdBackup) { b.Status.Version = "3.5.9" }, "", ""},
		"one of two minors before": {func(s *readertest.Situation, b *v1alpha1.EtcdBackup) {
			s.Cluster.Status.Version, b.Status.Version = "3.7.5", "3.5.9"
		}, "", ""},
		"one that is too old":   {func(_ *readertest.Situation, b *v1alpha1.EtcdBackup) { b.Status.Version = "3.4.30" }, "", "EtcdBackup nightly was taken from etcd 3.4.30"},
		"one that says nothing": {func(_ *readertest.Situation, b *v1alpha1.EtcdBackup) { b.Status.Version = "new" }, "", "EtcdBackup nightly was taken from etcd new"},
		"one without its store": {func(s *readertest.Situation, _ *v1alpha1.EtcdBackup) { s.Cluster.Spec.Backup = nil },
			"no store is configured", ""},
	} {
		t.Run(name, func(t *testing.T) {
			s, backup := readertest.BackedUp(), readertest.AGoodBackup()
			c.change(s, backup)
			o := s.Add(backup).Restore(t, readertest.ARestore())
			waits, refuses := startVerdict(o)
			for _, side := range [][2]string{{waits, c.waits}, {refuses, c.refuses}} {
				if side[1] == "" && side[0] != "" || !strings.HasPrefix(side[0], side[1]) {
					t.Errorf("it says %q, expected is %q", side[0], side[1])
				}
			}
		})
	}
}

// An archive may be encrypted although the backup is not that says where it is.
func TestTheMissingKeyOfAnArchive(t *testing.T) {
	s := encrypts(readertest.BackedUp(), "missing").Add(readertest.AGoodBackup())
	o := s.Restore(t, readertest.ARestore(func(r *v1alpha1.EtcdRestore) { r.Spec.Latest = true }))
	const want = "Secret missing in encryption.identitySecret does not exist"
	if waits, _ := startVerdict(o); !strings.HasPrefix(waits, want) {
		t.Errorf("it says %q, expected is %q", waits, want)
	}
}

// Whoever applies a file that was saved after an earlier restore puts the note of that one back. It counts only if a volume has that data.
func TestTheNoteOfAnEarlierRestore(t *testing.T) {
	for marked, want := range map[string]string{"c0": "c0", "c1": ""} {
		s := readertest.BackedUp().Add(readertest.AGoodBackup(), &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: naming.ClaimName(naming.DataVolume, "demo-0"), Annotations: map[string]string{naming.AnnotationClusterID: marked},
		}})
		s.Cluster.Annotations = map[string]string{naming.AnnotationRestoredClusterID: "c0"}
		if got := s.Restore(t, readertest.ARestore()).Cluster.Restored; got != want {
			t.Errorf("the volume has the data of %s, and it was given that of %q, want %q", marked, got, want)
		}
	}
}

// In the store of an earlier backup the archive ends where it moved: the latest of that is not what the cluster has.
func TestTheLatestOfAnArchiveThatHasMoved(t *testing.T) {
	volume := func(claim string) v1alpha1.BackupStore {
		return v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: claim}}
	}
	bucket := func(endpoint v1alpha1.StoreEndpoint, region string) v1alpha1.BackupStore {
		return v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: "etcd-backups", Endpoint: endpoint, Region: region}}
	}
	for name, c := range map[string]struct {
		was, is v1alpha1.BackupStore
		refused bool
	}{
		"the same claim":                      {volume("backups"), volume("backups"), false},
		"another claim":                       {volume("earlier"), volume("backups"), true},
		"a bucket of the name elsewhere":      {bucket("https://minio-1", "us-east-1"), bucket("https://minio-2", "us-east-1"), true},
		"a bucket whose region was corrected": {bucket("https://minio-1", "us-east-1"), bucket("https://minio-1", "eu-west-1"), false},
	} {
		s, backup := readertest.BackedUp(), readertest.AGoodBackup()
		s.Cluster.Spec.Backup.Continuous = &v1alpha1.ContinuousBackup{}
		s.Cluster.Spec.Backup.Store, backup.Status.Store = c.is, &c.was
		for latest, want := range map[bool]bool{true: c.refused, false: false} {
			o := s.Add(backup.DeepCopy()).Restore(t, readertest.ARestore(func(r *v1alpha1.EtcdRestore) { r.Spec.Latest = latest }))
			_, refuses := startVerdict(o)
			if strings.Contains(refuses, "is not in the store that the cluster's continuous archive") != want {
				t.Errorf("%s, latest: %v: it says %q", name, latest, refuses)
			}
			s.Objects = s.Objects[:len(s.Objects)-1]
		}
	}
}

// With an archive, the backup only says where that is. Members that went back a minor start with another base of it.
func TestAnArchiveBesideABackupOfAnotherMinor(t *testing.T) {
	for version, target := range map[string]func(*v1alpha1.EtcdRestore){
		"3.7.1": func(r *v1alpha1.EtcdRestore) { r.Spec.Latest = true },
		"3.4.1": func(r *v1alpha1.EtcdRestore) { r.Spec.Revision = 7 },
	} {
		backup := readertest.AGoodBackup()
		backup.Status.Version = version
		o := readertest.BackedUp().Add(backup).Restore(t, readertest.ARestore(target))
		if blocker := o.StartBlocker(); !blocker.IsZero() {
			t.Errorf("%s: %s", version, blocker.Message())
		}
	}
}

// Members have stopped when their StatefulSets are to have no pod, their controller has seen that, and there is none.
func TestWhetherMembersHaveStopped(t *testing.T) {
	set := func(change func(*appsv1.StatefulSet)) *appsv1.StatefulSet {
		set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-0", Generation: 2, Labels: map[string]string{v1alpha1.LabelCluster: "demo"}}}
		set.Spec.Replicas, set.Status.ObservedGeneration = new(int32(0)), 2
		change(set)
		return set
	}
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
		Namespace: "default", Name: "demo-0-0", Labels: map[string]string{v1alpha1.LabelCluster: "demo"},
		OwnerReferences: []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "StatefulSet", Name: "demo-0", Controller: new(true)}},
	}}
	stopped := set(func(*appsv1.StatefulSet) {})
	const may = "StatefulSet demo-0 may still create a pod"
	for name, c := range map[string]struct {
		objects []client.Object
		running string
	}{
		"stopped":             {[]client.Object{stopped}, ""},
		"runs":                {[]client.Object{set(func(s *appsv1.StatefulSet) { s.Spec.Replicas = new(int32(1)) })}, may},
		"by default":          {[]client.Object{set(func(s *appsv1.StatefulSet) { s.Spec.Replicas = nil })}, may},
		"not seen":            {[]client.Object{set(func(s *appsv1.StatefulSet) { s.Status.ObservedGeneration = 1 })}, may},
		"a pod is counted":    {[]client.Object{set(func(s *appsv1.StatefulSet) { s.Status.Replicas = 1 })}, may},
		"a pod is there":      {[]client.Object{stopped, pod}, "remaining: demo-0-0"},
		"nothing was made":    {nil, ""},
		"somebody else's pod": {[]client.Object{stopped, &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "other"}}}, ""},
	} {
		if got := readertest.BackedUp().Add(c.objects...).Restore(t, readertest.ARestore()).Cluster; got.Running != c.running || got.Stopped != (c.running == "") {
			t.Errorf("%s: stopped is %v, and it says %q", name, got.Stopped, got.Running)
		}
	}
}

// Check agents run on the nodes of the members' pods.
func TestScheduledMembers(t *testing.T) {
	pod := func(member, node string, phase corev1.PodPhase) *corev1.Pod {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: member + "-0", Labels: map[string]string{v1alpha1.LabelCluster: "demo", v1alpha1.LabelMember: member},
			OwnerReferences: []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "StatefulSet", Name: member, Controller: new(true)}},
		}}
		pod.Spec.NodeName, pod.Status.Phase = node, phase
		return pod
	}
	s := readertest.BackedUp().Add(
		pod("demo-0", "n0", corev1.PodRunning), pod("demo-1", "n1", corev1.PodRunning), pod("demo-2", "", corev1.PodPending), pod("demo-3", "n3", corev1.PodFailed))
	for phase, want := range map[v1alpha1.RestorePhase]map[string]bool{
		v1alpha1.RestorePhaseChecking: {"demo-0": true, "demo-1": true}, v1alpha1.RestorePhaseFilling: nil,
	} {
		built := s.Restore(t, readertest.ARestore(func(r *v1alpha1.EtcdRestore) { r.Status.Phase = phase })).Target
		if !maps.Equal(built.Scheduled, want) {
			t.Errorf("%s: %v, want %v", phase, built.Scheduled, want)
		}
	}
}

// The claims say whose data they hold, whether the log is elsewhere, and how the member was reached.
func TestClaimsToRestore(t *testing.T) {
	claim := func(volume, id string, notes map[string]string) *corev1.PersistentVolumeClaim {
		claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: naming.ClaimName(volume, "demo-0"), Annotations: map[string]string{}}}
		for key, value := range notes {
			claim.Annotations[key] = value
		}
		if id != "" {
			claim.Annotations[naming.AnnotationClusterID] = id
		}
		return claim
	}
	leaving := claim(naming.DataVolume, "c1", nil)
	leaving.DeletionTimestamp, leaving.Finalizers = new(metav1.NewTime(readertest.Now)), []string{"x"}
	overTLS := claim(naming.DataVolume, "c1", nil)
	resources.RecordPeers(overTLS, state.PeersTLS)
	for name, c := range map[string]struct {
		objects []client.Object
		want    restoreplan.Claim
		log     bool
		reached string
	}{
		"none":                {nil, restoreplan.Claim{Missing: true}, false, "http://"},
		"one":                 {[]client.Object{claim(naming.DataVolume, "c1", nil)}, restoreplan.Claim{ClusterID: "c1"}, false, "http://"},
		"over TLS":            {[]client.Object{overTLS}, restoreplan.Claim{ClusterID: "c1"}, false, "https://"},
		"two":                 {[]client.Object{claim(naming.DataVolume, "c1", nil), claim(naming.WALVolume, "c1", nil)}, restoreplan.Claim{ClusterID: "c1"}, true, "http://"},
		"half marked":         {[]client.Object{claim(naming.DataVolume, "c2", nil), claim(naming.WALVolume, "c1", nil)}, restoreplan.Claim{}, true, "http://"},
		"being made":          {[]client.Object{claim(naming.DataVolume, "", nil)}, restoreplan.Claim{}, false, "http://"},
		"left behind":         {[]client.Object{claim(naming.DataVolume, "c1", map[string]string{naming.AnnotationRemoved: naming.Removed})}, restoreplan.Claim{ClusterID: "c1", LeftBehind: true}, false, "http://"},
		"left behind in part": {[]client.Object{claim(naming.DataVolume, "c1", nil), claim(naming.WALVolume, "c1", map[string]string{naming.AnnotationRemoved: naming.Removed})}, restoreplan.Claim{ClusterID: "c1", LeftInPart: true}, true, "http://"},
		"being deleted":       {[]client.Object{leaving}, restoreplan.Claim{ClusterID: "c1", Terminating: true}, false, "http://"},
	} {
		o := readertest.BackedUp().Add(c.objects...).Restore(t, readertest.ARestore(func(r *v1alpha1.EtcdRestore) { r.Status.Members = []string{"demo-0"} }))
		if o.Claims["demo-0"] != c.want || o.Target.SeparateWAL["demo-0"] != c.log || !strings.HasPrefix(o.Target.PeerURLs["demo-0"], c.reached) {
			t.Errorf("%s: %+v, log %v, reached at %s", name, o.Claims["demo-0"], o.Target.SeparateWAL["demo-0"], o.Target.PeerURLs["demo-0"])
		}
	}
}

// A member has lost its volume after a restore, and has got an empty one. A roll-back that waited for data on that would keep the whole cluster stopped.
func TestAClaimThatWasMadeSinceTheRestore(t *testing.T) {
	for _, c := range []struct {
		phase                   v1alpha1.RestorePhase
		id, noted, said, marked string
		missing                 bool
	}{
		{v1alpha1.RestorePhaseRollingBack, "c2", "c2", "c1", "", true},
		{v1alpha1.RestorePhaseRollingBack, "c2", "c0", "c2", "", true}, // Somebody has put the note of an earlier restore back.
		{v1alpha1.RestorePhaseRollingBack, "c2", "c2", "c2", state.Unsettled, false},
		{v1alpha1.RestorePhaseRollingBack, "", "c1", "c1", "", false},   // No member has run since, so that it may have the earlier data,
		{v1alpha1.RestorePhaseRollingBack, "c2", "c1", "c1", "", false}, // or the restored data, with which its member must not start.
		{v1alpha1.RestorePhaseRestored, "c2", "c2", "c2", "", true},
		{v1alpha1.RestorePhaseRestored, "c2", "c2", "c2", "c2", false},
	} {
		claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: naming.ClaimName(naming.DataVolume, "demo-0")}}
		claim.Annotations = map[string]string{naming.AnnotationClusterID: c.marked}
		s := readertest.BackedUp().Add(claim)
		s.Cluster.Annotations, s.Cluster.Status.ClusterID = map[string]string{naming.AnnotationRestoredClusterID: c.noted}, c.said
		o := s.Restore(t, readertest.ARestore(func(r *v1alpha1.EtcdRestore) {
			r.Status.Members, r.Status.Phase, r.Status.ClusterID = []string{"demo-0"}, c.phase, c.id
		}))
		if o.Claims["demo-0"].Missing != c.missing {
			t.Errorf("%+v: %+v", c, o.Claims["demo-0"])
		}
	}
}

// TestVolumesThatARestoreMakes have room for the backup, if those that were lost had grown, or the new ones may.
func TestVolumesThatARestoreMakes(t *testing.T) {
	grown := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{
		Namespace: "default", Name: naming.ClaimName(naming.DataVolume, "demo-0"), Labels: map[string]string{v1alpha1.LabelCluster: "demo", v1alpha1.LabelMember: "demo-0"},
		Annotations: map[string]string{naming.AnnotationRemoved: naming.Removed},
	}}
	grown.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("60Gi")}
	for want, change := range map[string]func(s *readertest.Situation){
		"10Gi": func(*readertest.Situation) {},
		"60Gi": func(s *readertest.Situation) { s.Add(grown) },
		"116640Mi": func(s *readertest.Situation) {
			s.Cluster.Spec.Storage.AutoGrow = &v1alpha1.AutoGrowSpec{Limit: resource.MustParse("200Gi"), ThresholdPercent: 80}
		},
	} {
		s, backup := readertest.BackedUp(), readertest.AGoodBackup()
		s.Cluster.Spec.Storage.Size, backup.Status.SnapshotSize = new(resource.MustParse("10Gi")), new(resource.MustParse("30Gi"))
		change(s.Add(backup))
		made := s.Restore(t, readertest.ARestore(func(r *v1alpha1.EtcdRestore) { r.Status.Phase = v1alpha1.RestorePhaseFilling })).Target.Claims("demo-3")[0]
		if got := made.Spec.Resources.Requests.Storage(); got.Cmp(resource.MustParse(want)) != 0 {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

// Whose a safety backup is, is on it: one of the name may be somebody else's.
func TestObserve_SafetyBackup(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*v1alpha1.EtcdBackup)
		want   restoreplan.Safety
	}{
		"complete": {func(*v1alpha1.EtcdBackup) {}, restoreplan.Safety{Exists: true, Complete: true, Message: "it is there"}},
		"failed": {func(b *v1alpha1.EtcdBackup) {
			b.Status.Phase, b.Status.Conditions[0].Status = v1alpha1.BackupPhaseFailed, metav1.ConditionFalse
		}, restoreplan.Safety{Exists: true, Failed: true, Message: "it is there"}},
		"not ours":                   {func(b *v1alpha1.EtcdBackup) { b.Annotations = nil }, restoreplan.Safety{Name: "undo-aee3d30407-safety"}},
		"that of an earlier restore": {func(b *v1alpha1.EtcdBackup) { b.Annotations[naming.AnnotationSafetyFor] = "r0" }, restoreplan.Safety{Name: "undo-aee3d30407-safety"}},
	} {
		safety := readertest.AGoodBackup()
		safety.Name, safety.Annotations = "undo-safety", map[string]string{naming.AnnotationSafetyFor: "r1"}
		c.change(safety)
		if c.want.Exists {
			c.want.Name = "undo-safety"
		}
		if got := readertest.BackedUp().Add(safety).Restore(t, readertest.ARestore()).Safety; got != c.want {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

// TestMembersOfARestoreByTheirPods: who names members in a hurry may write what kubectl get pods shows.
func TestMembersOfARestoreByTheirPods(t *testing.T) {
	o := readertest.BackedUp().Restore(t, readertest.ARestore(func(r *v1alpha1.EtcdRestore) {
		r.Spec.LeaveBehind, r.Spec.Survivor = []string{"demo-1-0", "demo-2"}, &v1alpha1.SurvivorSource{Member: "demo-0-0"}
	}))
	if !slices.Equal(o.LeaveBehind, []string{"demo-1", "demo-2"}) || o.Survivor.Member != "demo-0" {
		t.Errorf("left behind are %v, and %s goes on", o.LeaveBehind, o.Survivor.Member)
	}
}

func TestReadsOfRestoresThatFail(t *testing.T) {
	for name, kind := range map[string]any{
		"reading EtcdCluster":      &v1alpha1.EtcdCluster{},
		"reading EtcdBackup":       &v1alpha1.EtcdBackup{},
		"reading PVC":              &corev1.PersistentVolumeClaim{},
		"reading Job":              &batchv1.Job{},
		"listing the StatefulSets": &appsv1.StatefulSetList{},
		"listing the pods":         &corev1.PodList{},
	} {
		s := readertest.BackedUp()
		s.Breaks(kind, readertest.ErrOnFire)
		restore := readertest.ARestore(func(r *v1alpha1.EtcdRestore) { r.Status.Members = []string{"demo-0"} })
		if _, err := s.RestoreReader(t).Observe(context.Background(), restore); !errors.Is(err, readertest.ErrOnFire) || !strings.HasPrefix(err.Error(), name) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestObserve_OwnDataAndKeptLeases(t *testing.T) {
	type situation struct {
		*readertest.Situation
		backup  *v1alpha1.EtcdBackup
		restore *v1alpha1.EtcdRestore
	}
	imported := func(s situation) { s.backup.Spec.Snapshot = &v1alpha1.SnapshotFile{} }
	bootstraps := func(s situation) {
		s.Cluster.Status.ClusterID, s.Cluster.Spec.Bootstrap = "", &v1alpha1.BootstrapSpec{BackupRef: &s.restore.Spec.BackupRef}
	}
	external := func(s situation) { s.backup.Spec.Source = &v1alpha1.ExternalEtcd{} }
	migrates := func(s situation) {
		s.Cluster.Status.ClusterID = ""
		s.Cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{Source: &v1alpha1.ExternalEtcd{}}
	}
	itsImport := func(s situation) {
		s.backup.Name = s.Cluster.Name + "-import"
		s.restore.Spec.BackupRef.Name = s.backup.Name
	}
	inPlace := func(s situation) { s.Cluster.Status.ClusterID = "c1" }
	foreign := func(s situation) { s.backup.Status.Path = "production/demo/uid-0/nightly" }
	for name, c := range map[string]struct {
		changes          []func(situation)
		own, keepsLeases bool
	}{
		"its own backup":    {own: true},
		"another cluster's": {changes: []func(situation){foreign}},
		"from before its recreation": {own: true, changes: []func(situation){foreign, func(s situation) {
			s.backup.Status.ClusterID, s.restore.Status.EarlierClusterID = "c1", "c1"
		}}},
		"a file, in place": {changes: []func(situation){imported}},
		"a clone":          {changes: []func(situation){foreign, bootstraps}},

		"a file, as initial data":  {changes: []func(situation){imported, bootstraps}},
		"an external backup":       {changes: []func(situation){external, bootstraps}},
		"a live source":            {changes: []func(situation){external, itsImport, migrates}, keepsLeases: true},
		"not the source's backup":  {changes: []func(situation){external, migrates}},
		"the import, in place":     {changes: []func(situation){external, itsImport, migrates, inPlace}},
		"another cluster's import": {changes: []func(situation){external, itsImport, bootstraps}},
		"a drill": {keepsLeases: true, changes: []func(situation){foreign, bootstraps, func(s situation) {
			s.restore.Labels = map[string]string{v1alpha1.LabelDrillOf: "production"}
		}}},
		"a survivor": {keepsLeases: true, changes: []func(situation){func(s situation) { s.restore.Spec.Survivor = &v1alpha1.SurvivorSource{} }}},
	} {
		s := situation{readertest.BackedUp(), readertest.AGoodBackup(), readertest.ARestore()}
		for _, change := range c.changes {
			change(s)
		}
		if o := s.Add(s.backup).Restore(t, s.restore); o.OwnData != c.own || o.KeepsLeases != c.keepsLeases {
			t.Errorf("%s: own data: %t, keeps leases: %t", name, o.OwnData, o.KeepsLeases)
		}
	}
}

func TestObserve_WhetherAMemberHasRunWithTheRestoredData(t *testing.T) {
	for name, c := range map[string]struct {
		running      bool
		statusOf, id string
		neverRan     bool
	}{
		"no container has started":           {statusOf: "c2", neverRan: true},
		"the status is of the previous data": {statusOf: "c1", id: "a", neverRan: true},
		"a container is running":             {statusOf: "c2", running: true},
		"a member has responded":             {statusOf: "c2", id: "a"},
	} {
		s := readertest.BackedUp().Add(readertest.AGoodBackup())
		s.Cluster.Annotations = map[string]string{naming.AnnotationRestoredClusterID: "c2"}
		s.Cluster.Status.ClusterID, s.Cluster.Status.Members[0].ID = c.statusOf, c.id
		pod := s.Pod("demo-0")
		if !c.running {
			pod.Status.ContainerStatuses = nil
		}
		o := s.Add(pod).Restore(t, readertest.ARestore(func(r *v1alpha1.EtcdRestore) { r.Status.Phase = v1alpha1.RestorePhaseStarting }))
		if o.Cluster.NeverRan != c.neverRan {
			t.Errorf("%s: got %t", name, o.Cluster.NeverRan)
		}
	}
}

func TestObserve_NoticesADeletedWALPVC(t *testing.T) {
	s := readertest.BackedUp().Add(readertest.AGoodBackup())
	s.Cluster.Spec.Storage.WAL = &v1alpha1.WALStorage{Size: new(resource.MustParse("1Gi"))}
	s.Add(s.Workload(t, "demo-0"), s.Claim("demo-0"))
	o := s.Restore(t, readertest.ARestore(func(r *v1alpha1.EtcdRestore) {
		r.Status.Phase = v1alpha1.RestorePhaseFilling
		r.Status.Members = []string{"demo-0"}
	}))
	if !o.Claims["demo-0"].Missing || !o.Target.SeparateWAL["demo-0"] {
		t.Errorf("the WAL would be restored next to the data: %+v", o.Claims["demo-0"])
	}
}
