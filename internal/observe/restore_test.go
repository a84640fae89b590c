package observe_test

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
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	backupplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// restoreMade is an EtcdRestore into a cluster that was made some seconds after the first one.
func restoreMade(name, cluster string, seconds int, phase v1alpha1.RestorePhase) *v1alpha1.EtcdRestore {
	r := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
	r.CreationTimestamp = metav1.NewTime(now.Truncate(time.Second).Add(time.Duration(seconds) * time.Second))
	r.Spec.ClusterRef.Name, r.Status.Phase = cluster, phase
	return r
}

// TestOrderOfRestores: of several EtcdRestores into a cluster the one that has begun, else the one that was made first; all others say
// what the webhook would have said.
func TestOrderOfRestores(t *testing.T) {
	const ahead = "EtcdRestore other into EtcdCluster demo is not over "
	for name, test := range map[string]struct {
		phase v1alpha1.RestorePhase
		other *v1alpha1.EtcdRestore
		want  string
	}{
		"alone":                         {"", nil, ""},
		"made before":                   {"", restoreMade("other", "demo", 0, ""), ahead + "(Pending): wait until it is, or delete it"},
		"made before, seen":             {"Pending", restoreMade("other", "demo", 0, "Pending"), ahead + "(Pending): wait until it is, or delete it"},
		"made after":                    {"", restoreMade("other", "demo", 20, ""), ""},
		"made after, and has begun":     {"Pending", restoreMade("other", "demo", 20, "BackingUp"), ahead + "(BackingUp): wait until it is, or delete it"},
		"made in the same second":       {"", restoreMade("other", "demo", 10, ""), ahead + "(Pending): wait until it is, or delete it"},
		"made in the same second, late": {"", restoreMade("zero", "demo", 10, ""), ""},
		"not confirmed":                 {"", restoreMade("other", "demo", 0, "Restored"), ahead + "(Restored): set its spec.completion to Confirm or RollBack"},
		"over":                          {"", restoreMade("other", "demo", 0, "RolledBack"), ""},
		"of another cluster":            {"", restoreMade("other", "another", 0, "Filling"), ""},
		"has begun itself":              {"Stopping", restoreMade("other", "demo", 0, "BackingUp"), ""},
	} {
		t.Run(name, func(t *testing.T) {
			own := restoreMade("undo", "demo", 10, test.phase)
			s := newSituation(own)
			if test.other != nil {
				s.add(test.other)
			}
			reader := s.client(t)
			o := observe.Observer{Cache: reader, Live: reader, Now: func() time.Time { return now }}
			observed, err := o.ObserveRestore(t.Context(), own)
			if err != nil || observed.BlockedBy.Message != test.want {
				t.Errorf("%v\ngot  %q\nwant %q", err, observed.BlockedBy.Message, test.want)
			}
		})
	}
}

// aGoodBackup is complete and verified.
func aGoodBackup() *v1alpha1.EtcdBackup {
	return aBackup(func(b *v1alpha1.EtcdBackup) {
		b.Status.Phase, b.Status.Version, b.Status.Path = backupplan.PhaseCompleted, "3.6.16", "default/demo/uid-1/nightly-b1"
		b.Status.Conditions = []metav1.Condition{
			{Type: backupplan.Complete, Status: metav1.ConditionTrue, Message: "it is there"},
			{Type: backupplan.Verified, Status: metav1.ConditionTrue, Message: "it was tried"},
		}
	})
}

func aRestore(changes ...func(*v1alpha1.EtcdRestore)) *v1alpha1.EtcdRestore {
	restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo", UID: "r1", Generation: 3}}
	restore.Spec = v1alpha1.EtcdRestoreSpec{
		ClusterRef: v1alpha1.ClusterReference{Name: "demo"}, BackupRef: v1alpha1.BackupReference{Name: "nightly"}, Completion: v1alpha1.CompleteAutomatically,
	}
	for _, change := range changes {
		change(restore)
	}
	return restore
}

func (s *situation) restore(t *testing.T, restore *v1alpha1.EtcdRestore) observe.ObservedRestore {
	t.Helper()
	observed, err := s.observer(t).ObserveRestore(context.Background(), restore)
	if err != nil {
		t.Fatal(err)
	}
	return observed
}

func TestARestoreIsObserved(t *testing.T) {
	s := backedUp().add(aGoodBackup())
	s.cluster.Annotations = map[string]string{render.AnnotationRestore: "other", render.AnnotationRestoredClusterID: "c0", render.AnnotationRestoredRevision: "70"}
	s.cluster.Status.Conditions = []metav1.Condition{{Type: state.Available, Status: metav1.ConditionTrue, Message: "all is well\nand a way out"}}
	o := s.restore(t, aRestore(func(r *v1alpha1.EtcdRestore) { r.Finalizers = []string{render.Finalizer} }))
	want := restoreplan.Observation{
		Now: now, WatchedSince: now.Truncate(time.Second), Name: "undo", Generation: 3, HasFinalizer: true, Completion: restoreplan.Automatic, CheckWanted: true, SafetyWanted: true,
		Cluster: restoreplan.Cluster{
			Exists: true, UID: "uid-1", StoppedFor: "other", Restored: "c0", ClusterID: "c1", Members: []string{"demo-0"}, Serves: true, Available: true, Stopped: true,
			Message: "all is well", NewName: "demo-1", Revision: 70,
		},
		Places: map[string]restoreplan.Place{},
		Safety: restoreplan.Safety{Name: "undo-safety"}, Claims: map[string]restoreplan.Claim{}, Agents: map[restoreplan.AgentKey]restoreplan.Agent{},
	}
	if diff := cmp.Diff(want, o.Observation); diff != "" {
		t.Error(diff)
	}
}

// The mirror of a cluster could not go on from revisions that its source never had.
func TestARestoreOfAClusterThatMirrors(t *testing.T) {
	s := backedUp().add(aGoodBackup())
	for _, want := range []int64{1000, 0} {
		o := s.restore(t, aRestore(func(r *v1alpha1.EtcdRestore) { r.Spec.BumpRevision = new(int64(1000)) }))
		if raises := o.Render.Agent(restoreplan.AgentKey{Kind: restoreplan.Fill}, "demo-0").Task.Restore.BumpRevision; o.Bump != want || raises != uint64(want) {
			t.Errorf("revisions are raised by %d, and on volumes by %d, want %d", o.Bump, raises, want)
		}
		s.cluster.Annotations = map[string]string{render.AnnotationMirrors: "true"}
		s.cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{Mirror: v1alpha1.MirrorFollow, Source: &v1alpha1.ExternalEtcd{}}
	}
}

// Before a restore replaces the data of a cluster, a member is asked for a safety backup, even if its database is full.
func TestWhoGivesTheSafetyBackup(t *testing.T) {
	for reason, gives := range map[state.Reason]bool{state.ReasonAlarmRaised: true, state.ReasonMemberUnhealthy: false, state.ReasonDataDiffers: false} {
		s := backedUp().add(aGoodBackup())
		s.cluster.Status.Members[0].Healthy, s.cluster.Status.Members[0].Reason = false, string(reason)
		if c := s.restore(t, aRestore()).Cluster; c.Serves != gives {
			t.Errorf("%s: it gives one: %t", reason, c.Serves)
		}
	}
}

// A cluster that is to begin with a backup has the members that it will have.
func TestARestoreOfANewClusterIsObserved(t *testing.T) {
	s := backedUp().add(aGoodBackup())
	s.cluster.Status = v1alpha1.EtcdClusterStatus{}
	s.cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "nightly"}}
	if c := s.restore(t, aRestore()).Cluster; !c.AwaitsFirstData || !cmp.Equal(c.Members, []string{"demo-0", "demo-1", "demo-2"}) {
		t.Errorf("%+v", c)
	}
}

// Clients of an earlier EtcdCluster of the name may have seen revisions to which several restores in a row have raised it, ahead of the clock.
func TestANewClusterBeginsAboveAnEarlierOne(t *testing.T) {
	s := backedUp().add(aGoodBackup())
	for name, given := range map[string][3]int64{"first": {70, 60, 0}, "last": {80, 90, 0}, "own": {200, 200, 1}, "other": {300, 300, 0}} {
		r := restoreMade(name, map[bool]string{true: "other", false: "demo"}[name == "other"], 0, restoreplan.Completed)
		r.Status.Revision, r.Status.RaisedTo, r.Status.ClusterUID = given[0], given[1], "uid-"+strconv.FormatInt(given[2], 10)
		s.add(r)
	}
	s.cluster.Status = v1alpha1.EtcdClusterStatus{}
	s.cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "nightly"}}
	if c := s.restore(t, aRestore()).Cluster; c.Revision != 90 {
		t.Errorf("clients are said to have seen revision %d", c.Revision)
	}
}

// encrypts has the cluster name a Secret for the private key of its backups.
func (s *situation) encrypts(secret string) *situation {
	s.cluster.Spec.Backup.Encryption = &v1alpha1.BackupEncryption{Recipients: []string{"age1"}, IdentitySecret: &v1alpha1.SecretName{Name: secret}}
	return s
}

// What cannot be restored is refused, or waited for, with what to do.
func TestUnusableBackups(t *testing.T) {
	for name, c := range map[string]struct {
		change  func(*situation, *v1alpha1.EtcdBackup)
		waits   string
		refuses string
	}{
		"a good one": {func(*situation, *v1alpha1.EtcdBackup) {}, "", ""},
		"none":       {func(_ *situation, b *v1alpha1.EtcdBackup) { b.Name = "other" }, "EtcdBackup nightly, which spec.backupRef names, does not exist: make it, or delete this object", ""},
		"one that is deleted": {func(_ *situation, b *v1alpha1.EtcdBackup) {
			b.DeletionTimestamp, b.Finalizers = new(metav1.NewTime(now)), []string{"x"}
		}, "", "EtcdBackup nightly is being deleted: choose another one"},
		"one that failed": {func(_ *situation, b *v1alpha1.EtcdBackup) {
			b.Status.Phase, b.Status.Conditions[0].Message = backupplan.PhaseFailed, "no room"
		}, "", "EtcdBackup nightly has failed: choose another one (no room)"},
		"one that differs": {func(_ *situation, b *v1alpha1.EtcdBackup) {
			b.Status.Conditions[1].Status, b.Status.Conditions[1].Message = metav1.ConditionFalse, "other keys"
		}, "", "EtcdBackup nightly is not what the cluster had: choose another one (other keys)"},
		"one that is not complete": {func(_ *situation, b *v1alpha1.EtcdBackup) {
			b.Status.Conditions[0].Status, b.Status.Conditions[0].Message = metav1.ConditionFalse, "an agent runs"
		}, "EtcdBackup nightly is not complete: an agent runs", ""},
		"one without a key": {func(_ *situation, b *v1alpha1.EtcdBackup) {
			b.Status.Encryption = &v1alpha1.BackupEncryption{Recipients: []string{"age1"}}
		}, "", "EtcdBackup nightly is encrypted: name a Secret with a private key in its spec.encryption.identitySecret, and make another EtcdRestore"},
		"one whose key was renamed": {func(s *situation, b *v1alpha1.EtcdBackup) {
			s.encrypts("renamed").add(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "renamed"}, Data: map[string][]byte{task.KeyIdentity: nil}})
			b.Status.Encryption = &v1alpha1.BackupEncryption{Recipients: []string{"age1"}, IdentitySecret: &v1alpha1.SecretName{Name: "earlier"}}
		}, "", ""},
		"one whose key is gone": {func(s *situation, b *v1alpha1.EtcdBackup) {
			s.encrypts("renamed")
			b.Status.Encryption = &v1alpha1.BackupEncryption{Recipients: []string{"age1"}, IdentitySecret: &v1alpha1.SecretName{Name: "earlier"}}
		}, "Secret renamed, which encryption.identitySecret names, does not exist: make it, or name the Secret that has the private key in spec.encryption.identitySecret of EtcdBackup nightly", ""},
		"one from before others were encrypted": {func(s *situation, _ *v1alpha1.EtcdBackup) { s.encrypts("missing") }, "", ""},
		"one of a later minor": {func(_ *situation, b *v1alpha1.EtcdBackup) { b.Status.Version = "3.7.1" }, "",
			"EtcdBackup nightly was made of etcd 3.7.1, whose data etcd 3.6.16 cannot start with: the cluster has to run the same minor, or a later one"},
		"one of the minor before": {func(_ *situation, b *v1alpha1.EtcdBackup) { b.Status.Version = "3.5.9" }, "", ""},
		"one of two minors before": {func(s *situation, b *v1alpha1.EtcdBackup) {
			s.cluster.Status.Version, b.Status.Version = "3.7.3", "3.5.9"
		}, "", ""},
		"one that is too old":   {func(_ *situation, b *v1alpha1.EtcdBackup) { b.Status.Version = "3.4.30" }, "", "EtcdBackup nightly was made of etcd 3.4.30"},
		"one that says nothing": {func(_ *situation, b *v1alpha1.EtcdBackup) { b.Status.Version = "new" }, "", "EtcdBackup nightly was made of etcd new"},
		"one without its store": {func(s *situation, _ *v1alpha1.EtcdBackup) { s.cluster.Spec.Backup = nil },
			"nothing says where the backup is to be kept", ""},
	} {
		t.Run(name, func(t *testing.T) {
			s, backup := backedUp(), aGoodBackup()
			c.change(s, backup)
			o := s.add(backup).restore(t, aRestore())
			for _, side := range [][2]string{{o.Backup.Message, c.waits}, {o.Refused.Message, c.refuses}} {
				if side[1] == "" && side[0] != "" || !strings.HasPrefix(side[0], side[1]) {
					t.Errorf("it says %q, expected is %q", side[0], side[1])
				}
			}
			if differs := name == "one that differs"; differs != (o.BackupDiffers != "") {
				t.Errorf("it differs: %q", o.BackupDiffers)
			}
		})
	}
}

// An archive may be encrypted although the backup is not that says where it is.
func TestTheMissingKeyOfAnArchive(t *testing.T) {
	s := backedUp().encrypts("missing").add(aGoodBackup())
	o := s.restore(t, aRestore(func(r *v1alpha1.EtcdRestore) { r.Spec.Latest = true }))
	if want := "Secret missing, which encryption.identitySecret names, does not exist"; !strings.HasPrefix(o.Backup.Message, want) {
		t.Errorf("it says %q, expected is %q", o.Backup.Message, want)
	}
}

// Whoever applies a file that was saved after an earlier restore puts the note of that one back. It counts only if a volume has that data.
func TestTheNoteOfAnEarlierRestore(t *testing.T) {
	for marked, want := range map[string]string{"c0": "c0", "c1": ""} {
		s := backedUp().add(aGoodBackup(), &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: render.ClaimName(render.DataVolume, "demo-0"), Annotations: map[string]string{render.AnnotationClusterID: marked},
		}})
		s.cluster.Annotations = map[string]string{render.AnnotationRestoredClusterID: "c0"}
		if got := s.restore(t, aRestore()).Cluster.Restored; got != want {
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
		s, backup := backedUp(), aGoodBackup()
		s.cluster.Spec.Backup.Continuous = &v1alpha1.ContinuousBackup{}
		s.cluster.Spec.Backup.Store, backup.Status.Store = c.is, &c.was
		for latest, want := range map[bool]bool{true: c.refused, false: false} {
			o := s.add(backup.DeepCopy()).restore(t, aRestore(func(r *v1alpha1.EtcdRestore) { r.Spec.Latest = latest }))
			if got := strings.Contains(o.Refused.Message, "is not in the store to which the continuous archive"); got != want {
				t.Errorf("%s, latest: %v: it says %q", name, latest, o.Refused.Message)
			}
			s.objects = s.objects[:len(s.objects)-1]
		}
	}
}

// With an archive, the backup only says where that is. Members that went back a minor start with another base of it.
func TestAnArchiveBesideABackupOfAnotherMinor(t *testing.T) {
	for version, target := range map[string]func(*v1alpha1.EtcdRestore){
		"3.7.1": func(r *v1alpha1.EtcdRestore) { r.Spec.Latest = true },
		"3.4.1": func(r *v1alpha1.EtcdRestore) { r.Spec.Revision = 7 },
	} {
		backup := aGoodBackup()
		backup.Status.Version = version
		if o := backedUp().add(backup).restore(t, aRestore(target)); !o.Refused.IsZero() || !o.Backup.IsZero() {
			t.Errorf("%s: %s%s", version, o.Refused.Message, o.Backup.Message)
		}
	}
}

// Members have stopped when their StatefulSets are to have no pod, their controller has seen that, and there is none.
func TestWhetherMembersHaveStopped(t *testing.T) {
	set := func(change func(*appsv1.StatefulSet)) *appsv1.StatefulSet {
		set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-0", Generation: 2, Labels: map[string]string{render.LabelCluster: "demo"}}}
		set.Spec.Replicas, set.Status.ObservedGeneration = new(int32(0)), 2
		change(set)
		return set
	}
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
		Namespace: "default", Name: "demo-0-0", Labels: map[string]string{render.LabelCluster: "demo"},
		OwnerReferences: []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "StatefulSet", Name: "demo-0", Controller: new(true)}},
	}}
	stopped := set(func(*appsv1.StatefulSet) {})
	const may = "StatefulSet demo-0 may still make a pod"
	for name, c := range map[string]struct {
		objects []client.Object
		running string
	}{
		"stopped":             {[]client.Object{stopped}, ""},
		"runs":                {[]client.Object{set(func(s *appsv1.StatefulSet) { s.Spec.Replicas = new(int32(1)) })}, may},
		"by default":          {[]client.Object{set(func(s *appsv1.StatefulSet) { s.Spec.Replicas = nil })}, may},
		"not seen":            {[]client.Object{set(func(s *appsv1.StatefulSet) { s.Status.ObservedGeneration = 1 })}, may},
		"a pod is counted":    {[]client.Object{set(func(s *appsv1.StatefulSet) { s.Status.Replicas = 1 })}, may},
		"a pod is there":      {[]client.Object{stopped, pod}, "there still is demo-0-0"},
		"nothing was made":    {nil, ""},
		"somebody else's pod": {[]client.Object{stopped, &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "other"}}}, ""},
	} {
		if got := backedUp().add(c.objects...).restore(t, aRestore()).Cluster; got.Running != c.running || got.Stopped != (c.running == "") {
			t.Errorf("%s: stopped is %v, and it says %q", name, got.Stopped, got.Running)
		}
	}
}

// Check agents run on the nodes of the members' pods.
func TestScheduledMembers(t *testing.T) {
	pod := func(member, node string, phase corev1.PodPhase) *corev1.Pod {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: member + "-0", Labels: map[string]string{render.LabelCluster: "demo", render.LabelMember: member},
			OwnerReferences: []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "StatefulSet", Name: member, Controller: new(true)}},
		}}
		pod.Spec.NodeName, pod.Status.Phase = node, phase
		return pod
	}
	s := backedUp().add(
		pod("demo-0", "n0", corev1.PodRunning), pod("demo-1", "n1", corev1.PodRunning), pod("demo-2", "", corev1.PodPending), pod("demo-3", "n3", corev1.PodFailed))
	for phase, want := range map[v1alpha1.RestorePhase]map[string]bool{
		restoreplan.Checking: {"demo-0": true, "demo-1": true}, restoreplan.Filling: nil,
	} {
		built := s.restore(t, aRestore(func(r *v1alpha1.EtcdRestore) { r.Status.Phase = phase })).Render
		if !maps.Equal(built.Scheduled, want) {
			t.Errorf("%s: %v, want %v", phase, built.Scheduled, want)
		}
	}
}

// The claims say whose data they hold, whether the log is elsewhere, and how the member was reached.
func TestClaimsToRestore(t *testing.T) {
	claim := func(volume, id string, notes map[string]string) *corev1.PersistentVolumeClaim {
		claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: render.ClaimName(volume, "demo-0"), Annotations: map[string]string{}}}
		for key, value := range notes {
			claim.Annotations[key] = value
		}
		if id != "" {
			claim.Annotations[render.AnnotationClusterID] = id
		}
		return claim
	}
	leaving := claim(render.DataVolume, "c1", nil)
	leaving.DeletionTimestamp, leaving.Finalizers = new(metav1.NewTime(now)), []string{"x"}
	overTLS := claim(render.DataVolume, "c1", nil)
	render.RecordPeers(overTLS, state.PeersTLS)
	for name, c := range map[string]struct {
		objects []client.Object
		want    restoreplan.Claim
		log     bool
		reached string
	}{
		"none":                {nil, restoreplan.Claim{Missing: true}, false, "http://"},
		"one":                 {[]client.Object{claim(render.DataVolume, "c1", nil)}, restoreplan.Claim{ClusterID: "c1"}, false, "http://"},
		"over TLS":            {[]client.Object{overTLS}, restoreplan.Claim{ClusterID: "c1"}, false, "https://"},
		"two":                 {[]client.Object{claim(render.DataVolume, "c1", nil), claim(render.WALVolume, "c1", nil)}, restoreplan.Claim{ClusterID: "c1"}, true, "http://"},
		"half marked":         {[]client.Object{claim(render.DataVolume, "c2", nil), claim(render.WALVolume, "c1", nil)}, restoreplan.Claim{}, true, "http://"},
		"being made":          {[]client.Object{claim(render.DataVolume, "", nil)}, restoreplan.Claim{}, false, "http://"},
		"left behind":         {[]client.Object{claim(render.DataVolume, "c1", map[string]string{render.AnnotationRemoved: render.Removed})}, restoreplan.Claim{ClusterID: "c1", LeftBehind: true}, false, "http://"},
		"left behind in part": {[]client.Object{claim(render.DataVolume, "c1", nil), claim(render.WALVolume, "c1", map[string]string{render.AnnotationRemoved: render.Removed})}, restoreplan.Claim{ClusterID: "c1", LeftInPart: true}, true, "http://"},
		"being deleted":       {[]client.Object{leaving}, restoreplan.Claim{ClusterID: "c1", Terminating: true}, false, "http://"},
	} {
		o := backedUp().add(c.objects...).restore(t, aRestore(func(r *v1alpha1.EtcdRestore) { r.Status.Members = []string{"demo-0"} }))
		if o.Claims["demo-0"] != c.want || o.Render.SeparateWAL["demo-0"] != c.log || !strings.HasPrefix(o.Render.PeerURLs["demo-0"], c.reached) {
			t.Errorf("%s: %+v, log %v, reached at %s", name, o.Claims["demo-0"], o.Render.SeparateWAL["demo-0"], o.Render.PeerURLs["demo-0"])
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
		{restoreplan.RollingBack, "c2", "c2", "c1", "", true},
		{restoreplan.RollingBack, "c2", "c0", "c2", "", true}, // Somebody has put the note of an earlier restore back.
		{restoreplan.RollingBack, "c2", "c2", "c2", state.Unsettled, false},
		{restoreplan.RollingBack, "", "c1", "c1", "", false},   // No member has run since, so that it may have the earlier data,
		{restoreplan.RollingBack, "c2", "c1", "c1", "", false}, // or the restored data, with which its member must not start.
		{restoreplan.Restored, "c2", "c2", "c2", "", false},
	} {
		claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: render.ClaimName(render.DataVolume, "demo-0")}}
		claim.Annotations = map[string]string{render.AnnotationClusterID: c.marked}
		s := backedUp().add(claim)
		s.cluster.Annotations, s.cluster.Status.ClusterID = map[string]string{render.AnnotationRestoredClusterID: c.noted}, c.said
		o := s.restore(t, aRestore(func(r *v1alpha1.EtcdRestore) {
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
		Namespace: "default", Name: render.ClaimName(render.DataVolume, "demo-0"), Labels: map[string]string{render.LabelCluster: "demo", render.LabelMember: "demo-0"},
		Annotations: map[string]string{render.AnnotationRemoved: render.Removed},
	}}
	grown.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("60Gi")}
	for want, change := range map[string]func(s *situation){
		"10Gi": func(*situation) {},
		"60Gi": func(s *situation) { s.add(grown) },
		"51840Mi": func(s *situation) {
			s.cluster.Spec.Storage.AutoGrow = &v1alpha1.AutoGrowSpec{Limit: resource.MustParse("90Gi"), ThresholdPercent: 80}
		},
	} {
		s, backup := backedUp(), aGoodBackup()
		s.cluster.Spec.Storage.Size, backup.Status.SnapshotSize = new(resource.MustParse("10Gi")), new(resource.MustParse("30Gi"))
		change(s.add(backup))
		made := s.restore(t, aRestore(func(r *v1alpha1.EtcdRestore) { r.Status.Phase = restoreplan.Filling })).Render.Claims("demo-3")[0]
		if got := made.Spec.Resources.Requests.Storage(); got.Cmp(resource.MustParse(want)) != 0 {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

// Whose a safety backup is, is on it: one of the name may be somebody else's.
func TestTheSafetyBackup(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*v1alpha1.EtcdBackup)
		want   restoreplan.Safety
	}{
		"complete": {func(*v1alpha1.EtcdBackup) {}, restoreplan.Safety{Exists: true, Complete: true, Message: "it is there"}},
		"failed": {func(b *v1alpha1.EtcdBackup) {
			b.Status.Phase, b.Status.Conditions[0].Status = backupplan.PhaseFailed, metav1.ConditionFalse
		}, restoreplan.Safety{Exists: true, Failed: true, Message: "it is there"}},
		"not ours":                   {func(b *v1alpha1.EtcdBackup) { b.Annotations = nil }, restoreplan.Safety{Exists: true, Complete: true, Foreign: true, Message: "it is there"}},
		"that of an earlier restore": {func(b *v1alpha1.EtcdBackup) { b.Annotations[render.AnnotationSafetyFor] = "r0" }, restoreplan.Safety{Exists: true, Complete: true, Foreign: true, Message: "it is there"}},
	} {
		safety := aGoodBackup()
		safety.Name, safety.Annotations = "undo-safety", map[string]string{render.AnnotationSafetyFor: "r1"}
		c.change(safety)
		c.want.Name = "undo-safety"
		if got := backedUp().add(safety).restore(t, aRestore()).Safety; got != c.want {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

// TestMembersOfARestoreByTheirPods: who names members in a hurry may write what kubectl get pods shows.
func TestMembersOfARestoreByTheirPods(t *testing.T) {
	o := backedUp().restore(t, aRestore(func(r *v1alpha1.EtcdRestore) {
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
		"reading claim":            &corev1.PersistentVolumeClaim{},
		"reading Job":              &batchv1.Job{},
		"listing the StatefulSets": &appsv1.StatefulSetList{},
		"listing the pods":         &corev1.PodList{},
	} {
		s := backedUp()
		s.breaks(kind, errOnFire)
		restore := aRestore(func(r *v1alpha1.EtcdRestore) { r.Status.Members = []string{"demo-0"} })
		if _, err := s.observer(t).ObserveRestore(context.Background(), restore); !errors.Is(err, errOnFire) || !strings.HasPrefix(err.Error(), name) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
