package restore_test

import (
	"maps"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	restorectrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/resourcetest"
)

// TestMarkOfARestore: what a claim says of the data before is no longer so.
func TestMarkOfARestore(t *testing.T) {
	cluster := &v1alpha1.EtcdCluster{}
	cluster.Status.Version = "3.6.18"
	r := restorectrl.Target{EtcdRestore: &v1alpha1.EtcdRestore{}, Cluster: resources.Cluster{EtcdCluster: cluster}}
	r.Status.Members = []string{"demo-0", "demo-1"}
	for id, want := range map[string]map[string]string{
		"c2": {
			naming.AnnotationClusterID: "c2", naming.AnnotationVersion: "3.6.18", naming.AnnotationBootstrapMembers: "demo-0,demo-1", naming.AnnotationOwnerUID: "uid-1",
		},
		state.Unsettled: {naming.AnnotationClusterID: state.Unsettled, naming.AnnotationVersion: "3.5.37", naming.AnnotationSince36: "7", naming.AnnotationOwnerUID: "uid-1"},
	} {
		claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{
			naming.AnnotationClusterID: "c1", naming.AnnotationVersion: "3.5.37", naming.AnnotationSince36: "7", naming.AnnotationRemoved: naming.Removed,
			naming.AnnotationOwnerUID: "uid-1",
		}}}
		r.Mark(claim, id)
		if !maps.Equal(claim.Annotations, want) {
			t.Errorf("%q: %v, want %v", id, claim.Annotations, want)
		}
	}
}

// TestClaimsThatAreLeftBehind: what a cluster had may be on a volume alone that its roll-back does without.
func TestClaimsThatAreLeftBehind(t *testing.T) {
	r := restorectrl.Target{EtcdRestore: &v1alpha1.EtcdRestore{}, Cluster: resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Name: "demo"}}}}
	r.Status.EarlierClusterID, r.Status.NewMember = "c1", "demo-3"
	for _, c := range []struct{ member, says, id, kept string }{
		{"demo-1", "", "c1", ""}, {"demo-1", "c1", "c1", ""}, {"demo-1", state.Unsettled, state.Unsettled, naming.LeftBehind}, {"demo-3", state.Unsettled, state.Unsettled, ""},
	} {
		claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: naming.ClaimName(naming.DataVolume, c.member), Annotations: map[string]string{naming.AnnotationClusterID: c.says}}}
		r.LeaveBehind(claim)
		if got := claim.Annotations; got[naming.AnnotationRemoved] != naming.Removed || got[naming.AnnotationClusterID] != c.id || got[naming.AnnotationKept] != c.kept {
			t.Errorf("%+v: %v", c, got)
		}
	}
}

// TestTheNameOfASafetyBackup: each restore has its own, and keeps the one that it has begun with.
func TestTheNameOfASafetyBackup(t *testing.T) {
	named := func(name, recorded string) string {
		r := restorectrl.Target{EtcdRestore: &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Name: name}}}
		r.Status.SafetyBackup = recorded
		return r.SafetyBackup()
	}
	long := strings.Repeat("a", 45)
	if got := named(long, ""); got != long+"-safety" {
		t.Errorf("it is called %s", got)
	}
	if one, other := named(long+"-1", ""), named(long+"-2", ""); one == other || len(one) != 52 || len(other) != 52 {
		t.Errorf("they are called %s and %s", one, other)
	}
	if got := named(long+"-1", long+"-safety"); got != long+"-safety" {
		t.Errorf("it had another name: %s", got)
	}
}

// TestThePrivateKeyOfAnArchive: changes may be encrypted since the backup was made by which the archive is found.
func TestThePrivateKeyOfAnArchive(t *testing.T) {
	key := &v1alpha1.BackupEncryption{Recipients: []string{"age1"}, IdentitySecret: &v1alpha1.SecretName{Name: "identity"}}
	for whose, name := range map[string]func(catalog.Backup){
		"the backup's":  func(b catalog.Backup) { b.Spec.Encryption = key },
		"the cluster's": func(b catalog.Backup) { b.Cluster.Spec.Backup = &v1alpha1.BackupSpec{Encryption: key} }, // The backup names a store itself, and no key.
	} {
		for latest, want := range map[bool]int{true: 1, false: 0} {
			b := resourcetest.PlainBackup()
			name(b)
			r := restorectrl.Target{EtcdRestore: &v1alpha1.EtcdRestore{}, Cluster: b.Cluster, Backup: b}
			r.Spec.Latest = latest
			if got := r.Agent(restoreplan.AgentKey{Kind: restoreplan.Check}, "").IdentitySecrets; len(got) != want {
				t.Errorf("%s, the latest: %v, and it gets the Secrets %v", whose, latest, got)
			}
		}
	}
}

// TestNothingIsArchivedYet: a restore that the operator has made by itself goes on with the backup then, unless that only says where the archive is, and an earlier
// restore has replaced what it has. A person is told, and may have another one.
func TestNothingIsArchivedYet(t *testing.T) {
	const nightly, given = "default/demo/uid-1/nightly", "default/demo/uid-1/given"
	for name, c := range map[string]struct {
		byItself, restored bool
		of, want           string
	}{
		"by itself":                             {true, false, "c1", nightly},
		"by a person":                           {false, false, "c1", ""},
		"by itself, after an earlier restore":   {true, true, "c1", nightly},
		"by itself, with what was replaced":     {true, true, "c0", given},
		"by a person, after an earlier restore": {false, true, "c1", given},
	} {
		b, restore := resourcetest.PlainBackup(), &v1alpha1.EtcdRestore{}
		b.Status.Path, b.Status.ClusterID, restore.Spec.Latest, restore.Status.EarlierClusterID = nightly, c.of, true, "c1"
		if c.byItself {
			restore.Annotations = map[string]string{naming.AnnotationOutOfReach: ""}
		}
		if c.restored {
			b.Cluster.Annotations = map[string]string{naming.AnnotationOrigin: `{"clusterIDs":["c1"],"backup":"given","path":"` + given + `"}`}
		}
		r := restorectrl.Target{EtcdRestore: restore, Cluster: b.Cluster, Backup: b}
		if got := r.Agent(restoreplan.AgentKey{Kind: restoreplan.Check}, "").Task.Restore.Origin; got.Path != c.want {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

// TestTheOriginOfRestoredData: it is noted what a restore has given the cluster, when nobody can take that back any more.
func TestTheOriginOfRestoredData(t *testing.T) {
	const before = `{"clusterIDs":["c1"],"backup":"first","path":"default/demo/uid-1/first"}`
	for name, c := range map[string]struct {
		change func(*v1alpha1.EtcdRestore)
		want   string
	}{
		"a backup":    {func(*v1alpha1.EtcdRestore) {}, `{"clusterIDs":["c2"],"backup":"nightly","path":"default/demo/uid-1/nightly"}`},
		"a revision":  {func(r *v1alpha1.EtcdRestore) { r.Spec.Revision = 7 }, `{"clusterIDs":["c2"],"backup":"nightly","path":"default/demo/uid-1/nightly","revision":7}`},
		"the latest":  {func(r *v1alpha1.EtcdRestore) { r.Spec.Latest, r.Status.TargetRevision = true, 9 }, `{"clusterIDs":["c2"],"backup":"nightly","path":"default/demo/uid-1/nightly","revision":9}`},
		"the same":    {func(r *v1alpha1.EtcdRestore) { r.Spec.Latest = true }, `{"clusterIDs":["c2"],"backup":"first","path":"default/demo/uid-1/first"}`},
		"a survivor":  {func(r *v1alpha1.EtcdRestore) { r.Spec.Survivor = &v1alpha1.SurvivorSource{} }, `{"clusterIDs":["c2","c1"],"backup":"first","path":"default/demo/uid-1/first"}`},
		"a roll-back": {func(r *v1alpha1.EtcdRestore) { r.Status.Phase = "RolledBack" }, before},
		"first data":  {func(r *v1alpha1.EtcdRestore) { r.Status.EarlierClusterID = "" }, before},
	} {
		backup, restore := resourcetest.PlainBackup(), &v1alpha1.EtcdRestore{}
		backup.Status.Path = "default/demo/uid-1/nightly"
		restore.Spec.BackupRef.Name, restore.Status.Phase, restore.Status.EarlierClusterID, restore.Status.ClusterID = "nightly", "Completed", "c1", "c2"
		restore.Status.ClusterUID = "uid-1"
		c.change(restore)
		cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Name: "demo", UID: "uid-1", Annotations: map[string]string{naming.AnnotationOrigin: before}}}
		r, notes := restorectrl.Target{EtcdRestore: restore, Cluster: resources.Cluster{EtcdCluster: cluster}, Backup: backup}, maps.Clone(cluster.Annotations)
		if err := r.NoteOrigin(notes); err != nil || notes[naming.AnnotationOrigin] != c.want {
			t.Errorf("%s: %s, want %s: %v", name, notes[naming.AnnotationOrigin], c.want, err)
		}
		// Without a note, as kubectl replace leaves it, and with that of an earlier restore, which was put back.
		cluster.Status.ClusterID = "c2"
		for _, noted := range []map[string]string{nil, cluster.Annotations} {
			if cluster.Annotations = noted; r.LacksOrigin() != (c.want != before) {
				t.Errorf("%s: with the notes %v: %t", name, noted, r.LacksOrigin())
			}
		}
		if cluster.Annotations = notes; r.LacksOrigin() {
			t.Errorf("%s: the note is there", name)
		}
		cluster.Annotations = nil
		if cluster.Status.ClusterID = "c3"; r.LacksOrigin() {
			t.Errorf("%s: it is about data that was replaced since", name)
		}
	}
}

// TestPeersOfALostVolume: a claim that Kubernetes has made again says nothing of the members that were. They are reached as the spec wants, and the claim says
// so from then on: the next look, when some volumes are filled, has to come to the same.
func TestPeersOfALostVolume(t *testing.T) {
	for mode, want := range map[v1alpha1.PeerTLSMode]string{v1alpha1.PeerTLSRequired: "https://", v1alpha1.PeerTLSDisabled: "http://"} {
		cluster := &v1alpha1.EtcdCluster{}
		cluster.Spec.Security.TLS.Peer.Mode = mode
		r := restorectrl.Target{EtcdRestore: &v1alpha1.EtcdRestore{}, Cluster: resources.Cluster{EtcdCluster: cluster}}
		claim := &corev1.PersistentVolumeClaim{}
		for _, id := range []string{state.Unsettled, "c2", ""} {
			if url := r.PeerURL("demo-0", claim); !strings.HasPrefix(url, want) {
				t.Errorf("%s: reached at %s, with %v", mode, url, claim.Annotations)
			}
			r.Mark(claim, id)
		}
	}
}

// TestTheImageOfARestore is the cluster's, unless the restore names another one, or the cluster's backups do.
func TestTheImageOfARestore(t *testing.T) {
	for want, set := range map[string]func(c *v1alpha1.EtcdCluster, r *v1alpha1.EtcdRestore){
		"etcd:v3.6.18": func(*v1alpha1.EtcdCluster, *v1alpha1.EtcdRestore) {},
		"example.com/own:v3.6.18": func(_ *v1alpha1.EtcdCluster, r *v1alpha1.EtcdRestore) {
			r.Spec.Agent = &v1alpha1.AgentSpec{Repository: "example.com/own"}
		},
		"example.com/backups:v3.6.18": func(c *v1alpha1.EtcdCluster, _ *v1alpha1.EtcdRestore) {
			c.Spec.Backup = &v1alpha1.BackupSpec{Agent: &v1alpha1.AgentSpec{Repository: "example.com/backups"}}
		},
	} {
		cluster := &v1alpha1.EtcdCluster{Spec: v1alpha1.EtcdClusterSpec{Version: "3.6.18", Repository: "etcd"}}
		restore := &v1alpha1.EtcdRestore{}
		set(cluster, restore)
		built := restorectrl.Target{EtcdRestore: restore, Cluster: resources.Cluster{EtcdCluster: cluster}, Backup: catalog.Backup{EtcdBackup: &v1alpha1.EtcdBackup{}}}
		if got := built.Agent(restoreplan.AgentKey{Kind: restoreplan.Fill}, "demo-0").EtcdImage; got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
}

// TestTheFirstData: an agent is told whether there was data before, by what the restore noted when it began.
func TestTheFirstData(t *testing.T) {
	restore := &v1alpha1.EtcdRestore{}
	built := restorectrl.Target{EtcdRestore: restore, Cluster: resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{}}, Backup: catalog.Backup{EtcdBackup: &v1alpha1.EtcdBackup{}}}
	for earlier, want := range map[string]bool{"": true, "c1": false} {
		restore.Status.EarlierClusterID = earlier
		if got := built.Agent(restoreplan.AgentKey{Kind: restoreplan.Fill}, "demo-0").Task.Restore.First; got != want {
			t.Errorf("with %q before: %v", earlier, got)
		}
	}
}

func TestFill_GetsTheTimeUntilWhichTheDataWasCurrent(t *testing.T) {
	at := metav1.NewTime(time.Date(2026, 3, 1, 3, 15, 0, 0, time.UTC))
	checked, recovered := resourcetest.Restored(resourcetest.PlainBackup()), resourcetest.Restored(resourcetest.PlainBackup())
	checked.Status.DataTime = &at
	recovered.Name, recovered.Spec.Revision = naming.BootstrapRestore(recovered.Cluster.Name), 7
	recovered.Cluster.Status.Recovery = &v1alpha1.RecoveryStatus{Source: &v1alpha1.StoredData{Archived: true, Revision: 7, Time: at}}
	for _, r := range []restorectrl.Target{checked, recovered} {
		if got := r.Agent(restoreplan.AgentKey{Kind: restoreplan.Fill}, "demo-1").Task.Restore.DataTime; !got.Equal(at.Time) {
			t.Errorf("%s: got %v", r.Name, got)
		}
	}
}
