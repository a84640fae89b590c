package recovery

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func TestRecoverManifest_HasTheModesThatANewClusterNeeds(t *testing.T) {
	for stored, want := range map[string]string{
		`{}`: "/",
		`{"security":{"auth":{"users":[{"name":"a"}]},"networkPolicy":{"clients":[]}}}`:      "Disabled/Disabled",
		`{"security":{"auth":{"mode":"Enabled","users":[{"name":"a"}]},"networkPolicy":{}}}`: "Enabled/",
	} {
		located := &v1alpha1.EtcdBackup{Spec: v1alpha1.EtcdBackupSpec{Store: &v1alpha1.BackupStore{}, Agent: &v1alpha1.AgentSpec{}}}
		got, err := storedClusters([]task.Found{foundBackup("a/demo/1/base", 9, at, stored)})[0].manifest(located, "demo", "")
		security := got.cluster.Spec.Security
		if modes := string(security.Auth.Mode) + "/" + string(security.NetworkPolicy.Mode); err != nil || modes != want {
			t.Errorf("%s: got %q, %v, want %q", stored, modes, err, want)
		}
	}
}
