package plan

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func TestRestore_WarnsIfItDisablesAuthentication(t *testing.T) {
	for _, drill := range []bool{false, true} {
		w := newCluster(t)
		w.Drill, w.protected = drill, true
		w.ends(v1alpha1.RestorePhaseCompleted, after, "Restored 7 keys")
		reported := strings.Contains(w.Recorded.Condition().Message, "authentication was turned off")
		if warned := slices.Contains(w.warnings, v1alpha1.ReasonRestoredWithoutAuth); reported == drill || warned == drill {
			t.Errorf("drill=%t: got the message %q and the warnings %v", drill, w.Recorded.Condition().Message, w.warnings)
		}
	}
}

func TestRestore_NamesTheWayToAMovedStore(t *testing.T) {
	w := newWorld(t, nil)
	w.MovedStoreAdvice = "; adopt it"
	w.ends(v1alpha1.RestorePhaseCompleted, after, "7 keys")
	if !w.said(v1alpha1.RestorePhaseChecking, "Checking the data to restore (verifying the backup took 14s): starting an agent; adopt it") || strings.Contains(w.Recorded.Condition().Message, "adopt") {
		t.Errorf("got the messages %v", w.messages)
	}
}
