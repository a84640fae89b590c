package restore_test

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
)

// TestPinnedSpec_Changes stays as it was noted first, whatever the spec asks for. What is not noted is the spec's.
func TestPinnedSpec_Changes(t *testing.T) {
	spec := func(size int32, version, class string, tls v1alpha1.ClientTLSMode, auth v1alpha1.AuthMode) v1alpha1.EtcdClusterSpec {
		s := v1alpha1.EtcdClusterSpec{Size: &size, Version: version}
		s.Storage.StorageClassName, s.Security.TLS.Client.Mode, s.Security.Auth.Mode = &class, tls, auth
		return s
	}
	found := spec(3, "3.6.18", "fast", v1alpha1.ClientTLSDisabled, v1alpha1.AuthDisabled)
	cluster := &v1alpha1.EtcdCluster{Spec: found}
	if same, err := restore.AsRestored(cluster); err != nil || same != cluster {
		t.Errorf("without a restore: %v", err)
	}
	cluster.Annotations = map[string]string{}
	wanted := spec(5, "3.7.5", "slow", v1alpha1.ClientTLSRequired, v1alpha1.AuthEnabled)
	for _, note := range []lifecycle.PinnedSpec{restore.PinnedSpecOf("undo", &found), restore.PinnedSpecOf("undo", &wanted)} {
		if err := note.Note(cluster.Annotations); err != nil {
			t.Fatal(err)
		}
	}
	cluster.Spec = wanted
	cluster.Spec.Paused, cluster.Spec.Storage.Retention.WhenScaled = true, v1alpha1.RetentionRetain
	want := found
	want.Size = wanted.Size // Of what was noted last.
	want.Paused, want.Storage.Retention.WhenScaled = true, v1alpha1.RetentionRetain
	got, err := restore.AsRestored(cluster)
	if err != nil || !equality.Semantic.DeepEqual(got.Spec, want) {
		t.Errorf("%v: %+v, want %+v", err, got.Spec, want)
	}
	if by := lifecycle.Of(cluster).PinnedFor(); by != "undo" {
		t.Errorf("it is pinned for %q", by)
	}
	// What another restore has noted that is gone is not its own.
	if err := restore.PinnedSpecOf("redo", &wanted).Note(cluster.Annotations); err != nil {
		t.Fatal(err)
	}
	if got, err := restore.AsRestored(cluster); err != nil || *got.Spec.Size != 5 {
		t.Errorf("%v: %+v", err, got.Spec)
	}
	// A cluster that hibernates has to wake.
	asleep := spec(0, "3.6.18", "fast", v1alpha1.ClientTLSDisabled, v1alpha1.AuthDisabled)
	cluster.Annotations = map[string]string{}
	if err := restore.PinnedSpecOf("undo", &asleep).Note(cluster.Annotations); err != nil {
		t.Fatal(err)
	}
	if got, err := restore.AsRestored(cluster); err != nil || *got.Spec.Size != 5 || got.Spec.Version != "3.6.18" {
		t.Errorf("%v: %+v", err, got.Spec)
	}
	cluster.Annotations[v1alpha1.AnnotationPinnedSpec] = "{"
	if _, err := restore.AsRestored(cluster); err == nil || !strings.Contains(err.Error(), "was modified") {
		t.Errorf("what cannot be read: %v", err)
	}
}

// TestALargePinnedSpec: Kubernetes takes annotations of 256 KiB in all, and kubectl apply writes the whole spec into one.
func TestALargePinnedSpec(t *testing.T) {
	spec := v1alpha1.EtcdClusterSpec{Size: new(int32(3)), Version: "3.6.18"}
	for role := range 100 {
		permits := v1alpha1.AuthRole{Name: v1alpha1.AuthName(fmt.Sprintf("role-%d", role))}
		for key := range 50 {
			permits.Permissions = append(permits.Permissions, v1alpha1.AuthPermission{Access: v1alpha1.AuthRead, Prefix: new(fmt.Sprintf("/teams/%d/%d/", role, key))})
		}
		spec.Security.Auth.Roles = append(spec.Security.Auth.Roles, permits)
	}
	cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{}}}
	for range 2 { // What is noted already stays.
		if err := restore.PinnedSpecOf("undo", &spec).Note(cluster.Annotations); err != nil {
			t.Fatal(err)
		}
	}
	if size := len(cluster.Annotations[v1alpha1.AnnotationPinnedSpec]); size > 64<<10 {
		t.Errorf("the annotation has %d bytes", size)
	}
	if got, err := restore.AsRestored(cluster); err != nil || !equality.Semantic.DeepEqual(got.Spec, spec) {
		t.Errorf("%v: %+v", err, got)
	}
	for _, damaged := range []string{"x", "H4sIAAAAAAAA"} {
		cluster.Annotations[v1alpha1.AnnotationPinnedSpec] = damaged
		if _, err := restore.AsRestored(cluster); err == nil {
			t.Errorf("%q is read", damaged)
		}
	}
}

// TestThePinnedSize is the number of members that it has filled, whatever the cluster was on its way to.
func TestThePinnedSize(t *testing.T) {
	for size, want := range map[int32]int32{0: 0, 1: 2, 2: 2, 3: 2} {
		built := restore.Target{EtcdRestore: &v1alpha1.EtcdRestore{}, Cluster: resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{}}}
		built.Status.Members, built.Cluster.Spec.Size = []string{"demo-0", "demo-2"}, &size
		if got := built.PinnedSpec().Size; got != want {
			t.Errorf("of a cluster of %d: %d", size, got)
		}
	}
}

func TestPinnedChanges_AllowsTheAuthModeThatARestoreWaitsFor(t *testing.T) {
	before := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{}}}
	wanted := before.DeepCopy()
	wanted.Spec.Security.Auth.Mode = v1alpha1.AuthEnabled
	if refusals := restore.PinnedChanges(before, wanted); len(refusals) > 0 {
		t.Errorf("before the spec is pinned: %q", refusals)
	}
	if err := restore.PinnedSpecOf("undo", &before.Spec).Note(before.Annotations); err != nil {
		t.Fatal(err)
	}
	if len(restore.PinnedChanges(before, wanted)) == 0 {
		t.Error("the pinned mode can be changed")
	}
}
