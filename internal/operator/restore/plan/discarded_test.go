package plan

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func TestRollback_WaitsForTheBackupOfWhatItDiscards(t *testing.T) {
	for name, resolve := range map[string]func(*world){
		"the retry succeeds": func(w *world) { w.Discarded.Failed, w.Discarded.Complete = false, true },
		"the user skips it":  func(w *world) { w.SafetyWanted = false },
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, func(o *Observation) { o.Completion = Manual })
			w.ends(v1alpha1.RestorePhaseRestored, after)
			w.Completion, w.Discarded.Name = RollBackNow, "discarded"
			w.ends(v1alpha1.RestorePhaseRollingBack, after, "as EtcdBackup discarded")
			w.Discarded.Failed = true
			w.ends(v1alpha1.RestorePhaseRollingBack, after, "--skip-safety-backup")
			if !w.Discarded.Exists || !w.running {
				t.Errorf("the backup exists: %t; the members run: %t", w.Discarded.Exists, w.running)
			}
			resolve(w)
			w.ends(v1alpha1.RestorePhaseRolledBack, before)
		})
	}
}
