package alerts

import (
	"slices"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/yaml"
)

func TestEvaluate(t *testing.T) {
	const (
		ready    = "conditions: [{type: Ready, status: 'True'}]"
		crashing = "containerStatuses: [{state: {waiting: {reason: CrashLoopBackOff}}}]"
		pulling  = "containerStatuses: [{state: {waiting: {reason: ImagePullBackOff}}}]"
		ofJob    = "metadata: {ownerReferences: [{kind: Job}]}"
		changed  = "currentRevision: a, updateRevision: b"
		stuck    = "conditions: [{type: Progressing, status: 'False'}]"
	)
	now := time.Date(2026, 1, 2, 0, 0, 0, 0, time.UTC)
	for _, test := range []struct{ kind, object, want string }{
		{"Pods", "status: {phase: Running, " + ready + "}", ""},
		{"Pods", "status: {phase: Succeeded}", ""},
		{"Pods", "status: {phase: Failed}", ""},
		{"Pods", "status: {phase: Pending}", "KubePodNotReady"},
		{"Pods", "status: {phase: Unknown, " + ready + "}", "KubePodNotReady"},
		{"Pods", "spec: {schedulingGates: [{name: a}]}, status: {phase: Pending}", ""},
		{"Pods", "status: {phase: Running, " + crashing + "}", "KubePodCrashLooping KubePodNotReady"},
		{"Pods", ofJob + ", status: {phase: Running}", ""},
		{"Pods", ofJob + ", status: {phase: Pending, " + pulling + "}", "KubeContainerWaiting"},

		{"StatefulSets", "status: {readyReplicas: 1}", ""},
		{"StatefulSets", "status: {readyReplicas: 0}", "KubeStatefulSetReplicasMismatch"},
		{"StatefulSets", "metadata: {generation: 2}, status: {readyReplicas: 1}", "KubeStatefulSetGenerationMismatch"},
		{"StatefulSets", "status: {readyReplicas: 1, " + changed + "}", "KubeStatefulSetUpdateNotRolledOut"},
		{"StatefulSets", "status: {readyReplicas: 1, updatedReplicas: 1, " + changed + "}", ""},
		{"StatefulSets", "spec: {replicas: 0}, status: {" + changed + "}", ""},

		{"Deployments", "status: {availableReplicas: 2}", ""},
		{"Deployments", "status: {availableReplicas: 0}", "KubeDeploymentReplicasMismatch"},
		{"Deployments", "metadata: {generation: 2}, spec: {replicas: 0}", "KubeDeploymentGenerationMismatch"},
		{"Deployments", "status: {availableReplicas: 1, " + stuck + "}", "KubeDeploymentRolloutStuck"},

		{"Jobs", "status: {failed: 2, active: 1, startTime: '2026-01-01T13:00:00Z'}", ""},
		{"Jobs", "status: {active: 1, startTime: '2026-01-01T11:00:00Z'}", "KubeJobNotCompleted"},
		{"Jobs", "status: {succeeded: 1, startTime: '2026-01-01T11:00:00Z'}", ""},
		{"Jobs", "status: {conditions: [{type: Failed, status: 'True'}]}", "KubeJobFailed"},

		{"Budgets", "status: {desiredHealthy: 2, currentHealthy: 2}", ""},
		{"Budgets", "status: {desiredHealthy: 2, currentHealthy: 1}", "KubePdbNotEnoughHealthyPods"},

		{"Volumes", "status: {phase: Released}", ""},
		{"Volumes", "status: {phase: Failed}", "KubePersistentVolumeErrors"},
		{"Volumes", "status: {phase: Pending}", "KubePersistentVolumeErrors"},
		{"Usage", "availableBytes: 3, capacityBytes: 100", ""},
		{"Usage", "availableBytes: 2, capacityBytes: 100", "KubePersistentVolumeFillingUp"},
		{"Usage", "inodesFree: 2, inodes: 100", "KubePersistentVolumeInodesFillingUp"},
	} {
		var objects Objects
		if err := yaml.UnmarshalStrict([]byte(test.kind+": [{"+test.object+"}]"), &objects); err != nil {
			t.Fatal(err)
		}
		var names []string
		for _, alert := range Evaluate(objects, now) {
			names = append(names, alert.Name)
		}
		if got := strings.Join(names, " "); got != test.want {
			t.Errorf("%s {%s}: got %q, want %q", test.kind, test.object, got, test.want)
		}
	}
}

func TestPersisting(t *testing.T) {
	earlier := []Alert{{"A", "stays", "before"}, {"A", "ends", ""}}
	current := []Alert{{"A", "stays", "now"}, {"B", "stays", ""}, {"A", "begins", ""}}
	if got := Persisting(earlier, current); !slices.Equal(got, current[:1]) {
		t.Errorf("got %v, want %v", got, current[:1])
	}
}
