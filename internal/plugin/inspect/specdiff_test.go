package inspect

import (
	"fmt"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestSpecChanges(t *testing.T) {
	before := plugintest.ClusterOf("demo", 3)
	before.Spec.Version, before.Spec.Paused = "3.6.14", true
	after := plugintest.ClusterOf("demo", 5)
	after.Spec.Config = map[string]v1alpha1.ConfigValue{"log-level": "\x1b[2J"}
	changes, err := specChanges(before, after)
	const want = `[config.log-level (unset) → "\u001b[2J" paused true → (unset) size 3 → 5 version 3.6.14 → 3.6.18]`
	if got := fmt.Sprint(changes); err != nil || got != want {
		t.Errorf("got %s, %v\nwant %s", got, err, want)
	}
}
