package jobs_test

import (
	"context"
	"errors"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/archiver"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/executortest"
)

// An archiver is made, left alone while it is right, changed with what it is made of, and removed by its UID.
func TestTheArchiver(t *testing.T) {
	cluster := resources.Cluster{EtcdCluster: executortest.Observed().Desired.DeepCopy(), Domain: "cluster.local"}
	cluster.Spec.Backup = &v1alpha1.BackupSpec{
		Store: v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "backups"}}, Continuous: &v1alpha1.ContinuousBackup{SegmentSize: cluster.Spec.Storage.Size},
	}
	s := executortest.NewServer(t)
	a := &kube.Writer{Client: s, Live: s}
	live := &appsv1.Deployment{}
	apply := func(image string, known *appsv1.Deployment) {
		t.Helper()
		wanted, err := archiver.Deployment(cluster, jobs.Agents{Image: image, Version: "1"})
		if err := errors.Join(err, jobs.ApplyDeployment(context.Background(), a, cluster, wanted, known)); err != nil {
			t.Fatal(err)
		}
		s.Read(t, "demo-archiver", live)
	}
	apply("etcd-operator:1", nil)
	apply("etcd-operator:1", live)
	if want := []string{"create demo-archiver-dry-run", "apply demo-archiver"}; !slices.Equal(s.Writes, want) {
		t.Errorf("the writes are %v, expected are %v", s.Writes, want)
	}
	apply("etcd-operator:2", live)
	if image := live.Spec.Template.Spec.Containers[0].Image; image != "etcd-operator:2" {
		t.Errorf("the image is %s", image)
	}
	live.UID = "archiver"
	if err := jobs.RemoveDeployment(context.Background(), a, live); err != nil {
		t.Fatal(err)
	}
	if uid := s.Preconditions["demo-archiver"].UID; uid == nil || *uid != "archiver" || s.Exists(t, live) {
		t.Errorf("it is there, or was deleted whatever its UID is: %v", uid)
	}
}
