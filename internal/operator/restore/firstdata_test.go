package restore_test

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	restorectrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

// TestAwaitsFirstData: an EtcdCluster that was made again has as empty a status as a new one. Its volumes are not filled as if there were
// nothing on them.
func TestAwaitsFirstData(t *testing.T) {
	for name, test := range map[string]struct {
		change func(t *testing.T, s *readertest.Situation)
		begins bool
	}{
		"nothing is there yet":       {func(*testing.T, *readertest.Situation) {}, true},
		"claims that a restore made": {func(_ *testing.T, s *readertest.Situation) { claimFoundedBy(s, "uid-1") }, true},
		"claims of an earlier one":   {func(_ *testing.T, s *readertest.Situation) { claimFoundedBy(s, "uid-0") }, false},
		"members":                    {func(t *testing.T, s *readertest.Situation) { s.Add(s.Workload(t, "demo-0")) }, false},
		"it has its data":            {func(_ *testing.T, s *readertest.Situation) { s.Cluster.Status.ClusterID = "c1" }, false},
		"its first data were wrong": {func(t *testing.T, s *readertest.Situation) {
			s.Cluster.Status.ClusterID, s.Cluster.Annotations = "c1", map[string]string{naming.AnnotationRestoredClusterID: state.Unsettled}
			s.Add(s.Workload(t, "demo-0"))
		}, true},
		"they were wrong, and another backup is asked for": {func(t *testing.T, s *readertest.Situation) {
			s.Cluster.Annotations = map[string]string{naming.AnnotationRestoredClusterID: state.Unsettled, naming.AnnotationBeginsWith: "another"}
			claimFoundedBy(s, "uid-1")
			s.Add(s.Workload(t, "demo-0"))
		}, true},
		"somebody has put back that they were wrong, and it serves others by now": {func(_ *testing.T, s *readertest.Situation) {
			s.Cluster.Status.ClusterID, s.Cluster.Annotations = "c1", map[string]string{naming.AnnotationRestoredClusterID: state.Unsettled}
			claimOf(s, "demo-0", "c1")
		}, false},
		"they were wrong, and a member had been replaced": {func(_ *testing.T, s *readertest.Situation) {
			s.Cluster.Status.ClusterID, s.Cluster.Annotations = "c1", map[string]string{naming.AnnotationRestoredClusterID: state.Unsettled}
			s.Cluster.Status.Members = []v1alpha1.MemberStatus{{Name: "demo-0"}, {Name: "demo-3"}}
			claimOf(s, "demo-0", state.Unsettled)
			claimOf(s, "demo-3", "c1")
		}, true},
		"it has the data of another spec.bootstrap": {func(_ *testing.T, s *readertest.Situation) {
			s.Cluster.Annotations = map[string]string{naming.AnnotationRestoredClusterID: "c2", naming.AnnotationBeginsWith: "another"}
			claimFoundedBy(s, "uid-1")
		}, true},
		"the same, and it runs": {func(t *testing.T, s *readertest.Situation) {
			s.Cluster.Annotations = map[string]string{naming.AnnotationRestoredClusterID: "c2", naming.AnnotationBeginsWith: "another"}
			s.Add(s.Workload(t, "demo-0"))
		}, false},
		"it is to begin with no backup": {func(_ *testing.T, s *readertest.Situation) { s.Cluster.Spec.Bootstrap = nil }, false},
	} {
		s := readertest.NewSituation()
		s.Cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "nightly"}}
		test.change(t, s)
		restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo", UID: "uid-2"}}
		restore.Spec.ClusterRef.Name, restore.Spec.BackupRef.Name = "demo", "nightly"
		s.Add(s.Cluster, restore)
		reader := s.Client(t)
		o := restorectrl.Reader{Reader: &kube.Reader{Cache: reader, Live: reader, Now: func() time.Time { return readertest.Now }}, Etcd: &s.Etcd, Endpoints: observe.Endpoints}
		seen, err := o.Observe(t.Context(), restore)
		if err != nil {
			t.Fatal(err)
		}
		if seen.Cluster.AwaitsFirstData != test.begins {
			t.Errorf("%s: %v", name, seen.Cluster.AwaitsFirstData)
		}
	}
}

// TestWhoAskedForARestore: tools put EtcdRestores back that were over, without their status. None of them replaces what the cluster has written since, least of all the
// one that brought its first data: it makes no safety backup.
func TestWhoAskedForARestore(t *testing.T) {
	for name, test := range map[string]struct {
		restore, id string
		want        string
	}{
		"a person makes one":              {"undo", "c1", ""},
		"it brings the first data":        {"demo-bootstrap", "", ""},
		"it comes to a cluster with data": {"demo-bootstrap", "c1", "it was created to bootstrap the EtcdCluster, which now has data: to replace that data, create an EtcdRestore with another name"},
	} {
		s := readertest.BackedUp().Add(readertest.AGoodBackup())
		s.Cluster.Status.ClusterID, s.Cluster.Spec.Bootstrap = test.id, &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "nightly"}}
		seen := s.Restore(t, readertest.ARestore(func(r *v1alpha1.EtcdRestore) { r.Name = test.restore }))
		if _, refuses := startVerdict(seen); strings.TrimPrefix(refuses, "No data was changed: ") != test.want {
			t.Errorf("%s: %q", name, refuses)
		}
	}
}

func claimFoundedBy(s *readertest.Situation, uid string) {
	claim := s.Claim("demo-0")
	claim.Annotations[naming.AnnotationOwnerUID], claim.Annotations[naming.AnnotationFoundedBy] = "uid-1", uid
	s.Add(claim)
}

// claimOf adds the claim of a member, which says whose data it has.
func claimOf(s *readertest.Situation, member, clusterID string) {
	claim := s.Claim(member)
	claim.Annotations[naming.AnnotationFoundedBy], claim.Annotations[naming.AnnotationClusterID] = "uid-1", clusterID
	s.Add(claim)
}

// TestARestoredClusterIsKnown: the core learns that the data was replaced, and nothing that the status says of the data before.
func TestARestoredClusterIsKnown(t *testing.T) {
	s := readertest.NewSituation()
	s.Cluster.Annotations = map[string]string{naming.AnnotationRestoredClusterID: "c2"}
	s.Cluster.Status.ClusterID = "c1"
	s.Cluster.Status.Members = []v1alpha1.MemberStatus{{Name: "demo-0"}}
	s.Cluster.Status.DataCheck = &v1alpha1.DataCheckStatus{Wrong: []v1alpha1.WrongDataStatus{{Member: "demo-0"}}}
	var want state.Cluster
	seen := s.Observe(t).Cluster
	if seen.Restored != "c2" || seen.Recorded.ClusterID != "c2" || len(seen.Recorded.Members) != len(want.Recorded.Members) {
		t.Errorf("restored %q, recorded %q, %v", seen.Restored, seen.Recorded.ClusterID, seen.Recorded.Members)
	}
	if len(seen.Recorded.Data().Wrong) > 0 {
		t.Errorf("the data of %+v was wrong before, and all its backups would be doubted for ever", seen.Recorded.Data().Wrong)
	}
}

// TestAClusterThatBeginsAgain: nothing that the status says of its first data counts any more, and once it says nothing it stays as it is.
func TestAClusterThatBeginsAgain(t *testing.T) {
	s := readertest.NewSituation()
	s.Cluster.Annotations = map[string]string{naming.AnnotationRestoredClusterID: state.Unsettled}
	s.Cluster.Status.ClusterID = "c1"
	s.Cluster.Status.Members = []v1alpha1.MemberStatus{{Name: "demo-0"}}
	if seen := s.Observe(t).Cluster; seen.Restored != state.Unsettled || seen.Recorded.ClusterID != "" || len(seen.Recorded.Members) > 0 {
		t.Errorf("restored %q, recorded %q, %v", seen.Restored, seen.Recorded.ClusterID, seen.Recorded.Members)
	}
	s.Cluster.Status.ClusterID = ""
	if seen := s.Observe(t).Cluster.Recorded; len(seen.Members) != 1 {
		t.Errorf("recorded are %v", seen.Members)
	}
}

// A volume that one node reaches brings all members of a new cluster there.
func TestAStoreForOneNode(t *testing.T) {
	for mode, want := range map[corev1.PersistentVolumeAccessMode]string{corev1.ReadWriteOnce: "backups", corev1.ReadWriteMany: ""} {
		s := readertest.NewSituation(&corev1.PersistentVolumeClaim{
			ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "backups"}, Spec: corev1.PersistentVolumeClaimSpec{AccessModes: []corev1.PersistentVolumeAccessMode{mode}},
		})
		s.Cluster.Spec.Size = new(int32(3))
		s.Cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "nightly"}}
		backup := readertest.AGoodBackup()
		backup.Spec.Store = &v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "backups"}}
		// It is told when the cluster runs.
		s.Cluster.Annotations = map[string]string{naming.AnnotationRestoredClusterID: "c2"}
		s.Cluster.Status.ClusterID, s.Cluster.Status.Members = "c2", []v1alpha1.MemberStatus{{Name: "demo-0"}, {Name: "demo-1"}, {Name: "demo-2"}}
		restore := readertest.ARestore(func(r *v1alpha1.EtcdRestore) {
			r.Status.Phase, r.Status.ClusterID = v1alpha1.RestorePhaseComparing, "c2"
		})
		if claim := s.Add(s.Cluster, backup).Restore(t, restore).OneNodeClaim; claim != want {
			t.Errorf("%s: it is %q, want %q", mode, claim, want)
		}
		restore.Status.EarlierClusterID = "c1"
		if claim := s.Restore(t, restore).OneNodeClaim; claim != "" {
			t.Errorf("%s: it is %q for volumes that were there", mode, claim)
		}
	}
}
