package plan

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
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

func TestRestore_NamesTheWayToAMovedStoreIfItReadsNothing(t *testing.T) {
	w := stuck(t, v1alpha1.RestorePhaseChecking, Check, reporting.Job{Exists: true, Running: true})
	w.MovedStoreAdvice = "; adopt it"
	for _, want := range []bool{false, true} {
		if got := Decide(w.Observation).Report.Condition().Message; strings.Contains(got, "adopt it") != want {
			t.Errorf("got %q, want advice: %t", got, want)
		}
		w.Now = w.Now.Add(time.Minute)
	}
}
