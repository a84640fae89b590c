package archiver_test

import (
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/archiver"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/resourcetest"
)

func TestDeployment_NamesTheBaseThatADrillHasFoundCorrupt(t *testing.T) {
	for drill, want := range map[v1alpha1.DrillStatus]string{
		{Outcome: "Failed", Corrupt: "base-1"}:    `"corruptBase":"base-1","unrestorable":true}`,
		{Outcome: "Succeeded", Corrupt: "base-1"}: `"corruptBase":"base-1"}`,
		{Outcome: "Failed"}:                       `"baseEvery":86400000000000}`,
	} {
		c := archived(resourcetest.WithTLS(), v1alpha1.AgentSpec{})
		c.Status.Backup = &v1alpha1.BackupStatus{Drill: &drill}
		deployment, err := archiver.Deployment(c, jobs.Agents{Image: "etcd-operator:1"})
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		for _, variable := range deployment.Spec.Template.Spec.Containers[0].Env {
			got += variable.Value
		}
		if !strings.Contains(got, want) {
			t.Errorf("after the drill %+v, the task lacks %s", drill, want)
		}
	}
}

func TestStatus_FollowsTheBaseOfAnIdleArchive(t *testing.T) {
	cluster := &v1alpha1.EtcdCluster{}
	for _, base := range []string{"base-1", "base-2"} {
		answer := archiver.ArchiveAnswer{Known: true, Archived: task.Archived{Revision: 7, Base: base}}
		cluster.Status.Archive = answer.Status(cluster)
		if cluster.Status.Archive.Base != base {
			t.Errorf("status.archive is %+v, want the base %s", cluster.Status.Archive, base)
		}
	}
}
