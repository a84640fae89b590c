package operate

import (
	"io"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestDefrag(t *testing.T) {
	inMemory := plugintest.ClusterOf("in-memory", 3)
	inMemory.Spec.Storage.Medium = v1alpha1.StorageMediumMemory
	k := plugintest.ClientWith(t, plugintest.ClusterOf("demo", 3), plugintest.ClusterOf("asleep", 0), inMemory)
	if said, err := run(t, k, "defrag demo"); err != nil || !strings.Contains(said, "defragmentation requested") {
		t.Errorf("%s, %v", said, err)
	}
	cluster, err := k.GetCluster(t.Context(), "demo")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := time.Parse(time.RFC3339, cluster.Annotations[v1alpha1.AnnotationDefragment]); err != nil {
		t.Error(err)
	}
	for name, why := range map[string]string{"asleep": "EtcdCluster default/asleep is hibernated (spec.size is 0), so no member is running. Run: kubectl etcd wake asleep --namespace", "in-memory": "would lose a member's data"} {
		if _, err := run(t, k, "defrag "+name); err == nil || !strings.Contains(err.Error(), why) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestDefrag_WaitFailsIfADatabaseHasNotShrunk(t *testing.T) {
	for failure, want := range map[string]string{"": "", "set spec.version": "the database of member demo-1 has not shrunk: set spec.version"} {
		demo := plugintest.ClusterOf("demo", 3)
		demo.Status.Members = []v1alpha1.MemberStatus{{Name: "demo-0", DefragmentedFor: "now"}, {Name: "demo-1", DefragmentedFor: "now", DefragmentationError: failure}}
		demo.Status.Conditions = []metav1.Condition{{Type: "Progressing", Status: "False"}}
		got := ""
		if err := awaitDefragmentation(t.Context(), plugintest.ClientWith(t, demo), demo, "now", &cli.Waiting{Enabled: true, Timeout: time.Minute}, io.Discard); err != nil {
			got = err.Error()
		}
		if got != want {
			t.Errorf("got the error %q, want %q", got, want)
		}
	}
}
