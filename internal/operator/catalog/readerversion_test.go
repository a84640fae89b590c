package catalog

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func TestReaderVersion_HasAnOfficialImageWithEtcdutl(t *testing.T) {
	latest := state.LatestPatches[5].String()
	for written, want := range map[string]string{"3.4.23": latest, "3.5.21-k3s1": latest, "3.5.21": "3.5.21", "3.99.0-rc.1": "3.99.0-rc.1"} {
		if got := readerVersion(written); got != want {
			t.Errorf("%s: got %s, want %s", written, got, want)
		}
	}
}
