package catalog_test

import (
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

func TestClusterProblem_NamesAMigrationWithoutAVoter(t *testing.T) {
	cluster := &v1alpha1.EtcdCluster{Spec: v1alpha1.EtcdClusterSpec{Size: new(int32(1)), Migration: &v1alpha1.MigrationSpec{}}}
	cluster.Name, cluster.Status.Members = "demo", []v1alpha1.MemberStatus{{Name: "demo-0", Role: "learner", Healthy: true}}
	problem := catalog.ClusterProblem(&v1alpha1.EtcdBackup{}, resources.Cluster{EtcdCluster: cluster})
	if !strings.Contains(problem.Message, "kubectl etcd migrate confirm demo") {
		t.Errorf("the backup waits with: %+v", problem)
	}
}
