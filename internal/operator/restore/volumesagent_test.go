package restore_test

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/resourcetest"
)

// Pods that work on members' volumes run where these are, whatever nodes the other agents are to have; and beside the member if that runs.
func TestAgentsFollowVolumes(t *testing.T) {
	restore := resourcetest.Restored(resourcetest.FullBackup()) // Its agents are to be in the pool "backup".
	restore.Cluster.Spec.Backup.Agent.Tolerations = []corev1.Toleration{{Key: "backup"}, {Key: "etcd"}}
	template := &restore.Cluster.Spec.PodTemplate.Spec
	template.NodeSelector, template.Tolerations = map[string]v1alpha1.LabelValue{"disk": "local"}, []corev1.Toleration{{Key: "etcd"}}
	for _, scheduled := range []bool{true, false} {
		restore.Scheduled = map[string]bool{"demo-1": scheduled}
		for kind, beside := range map[restoreplan.Kind]bool{restoreplan.Check: true, restoreplan.Fill: false, restoreplan.RollBack: false, restoreplan.Confirm: false} {
			job, err := restore.Agent(restoreplan.AgentKey{Kind: kind, Index: 1}, "demo-1").Job()
			if err != nil {
				t.Fatal(err)
			}
			pod := job.Spec.Template.Spec
			tolerates := 2
			if kind == restoreplan.Fill || kind == restoreplan.Check && scheduled {
				tolerates = 1 // The member has to run where its volume is made. If it could not start there again, that has to show before it stops.
			}
			if len(pod.NodeSelector) != 1 || pod.NodeSelector["disk"] != "local" || len(pod.Tolerations) != tolerates {
				t.Errorf("%s runs on nodes with %v, and tolerates %v", kind, pod.NodeSelector, pod.Tolerations)
			}
			if follows := pod.Affinity != nil && pod.Affinity.PodAffinity != nil; follows != (beside && scheduled) {
				t.Errorf("%s runs beside its member: %v, whose pod has a node: %v", kind, follows, scheduled)
			}
		}
	}
	compare := restore.Agent(restoreplan.AgentKey{Kind: restoreplan.Compare}, "")
	if compare.Spec.NodeSelector["pool"] != "backup" {
		t.Errorf("who works on no volume runs on nodes with %v", compare.Spec.NodeSelector)
	}
}

// Going back needs nothing of the store, which may be why it is gone back.
func TestRollBackNeedsNoStore(t *testing.T) {
	restore := resourcetest.Restored(resourcetest.FullBackup())
	restore.Backup.EtcdBackup = nil
	job, err := restore.Agent(restoreplan.AgentKey{Kind: restoreplan.RollBack, Index: 1}, "demo-1").Job()
	if err != nil {
		t.Fatal(err)
	}
	for _, volume := range job.Spec.Template.Spec.Volumes {
		if volume.Secret != nil || volume.PersistentVolumeClaim != nil && volume.PersistentVolumeClaim.ClaimName != "data-demo-1-0" {
			t.Errorf("it needs %+v", volume)
		}
	}
}

// Many CSI drivers refuse to mount a volume for a second pod, even read-only.
func TestCheckAgent_MountsNoMemberVolume(t *testing.T) {
	restore := resourcetest.Restored(resourcetest.FullBackup())
	restore.SeparateWAL, restore.FreeSpace = map[string]bool{"demo-1": true}, map[string]int64{"demo-1": 1 << 30}
	agent := restore.Agent(restoreplan.AgentKey{Kind: restoreplan.Check, Index: 1}, "demo-1")
	job, err := agent.Job()
	if err != nil {
		t.Fatal(err)
	}
	for _, volume := range job.Spec.Template.Spec.Volumes {
		if claim := volume.PersistentVolumeClaim; claim != nil && strings.HasSuffix(claim.ClaimName, "-demo-1-0") {
			t.Errorf("it mounts PVC %s", claim.ClaimName)
		}
	}
	if free := agent.Task.Restore.FreeSpace; free != 1<<30 {
		t.Errorf("its task has %d bytes of free space", free)
	}
}

// The API server rejects an ephemeral container that has resources, or that mounts a volume which the pod lacks.
func TestConfirmAgent_FitsIntoMemberPod(t *testing.T) {
	restore := resourcetest.Restored(resourcetest.FullBackup())
	restore.SeparateWAL["demo-1"] = true
	container, err := restore.Agent(restoreplan.AgentKey{Kind: restoreplan.Confirm}, "demo-1").EphemeralContainer("confirm")
	if err != nil {
		t.Fatal(err)
	}
	if mounts := container.VolumeMounts; len(mounts) != 2 || mounts[0].Name != "data" || mounts[1].Name != "wal" || mounts[0].ReadOnly {
		t.Errorf("it mounts %+v", mounts)
	}
	if len(container.Resources.Requests)+len(container.Resources.Limits) > 0 || len(container.Env) != 1 {
		t.Errorf("it has resources %+v and variables %+v", container.Resources, container.Env)
	}
}
