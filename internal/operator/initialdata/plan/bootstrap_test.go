package plan_test

import (
	"slices"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/initialdata/plan"
)

var now = time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)

func TestDecideBootstrap(t *testing.T) {
	exists, outdated := plan.Object{Exists: true, Created: now}, plan.Object{Exists: true, Outdated: true}
	for name, test := range map[string]struct {
		observed plan.Bootstrap
		want     []plan.Action
	}{
		"from a backup":                          {plan.Bootstrap{}, []plan.Action{plan.CreateRestore}},
		"existing volumes are used instead":      {plan.Bootstrap{HasVolumes: true}, nil},
		"clients are blocked before a mirror":    {plan.Bootstrap{Imports: true, WantsMirror: true}, []plan.Action{plan.BlockClients, plan.CreateBackup}},
		"another owner's backup is not used":     {plan.Bootstrap{Imports: true, Backup: plan.Object{Exists: true, Foreign: true}}, nil},
		"a new source first deletes the restore": {plan.Bootstrap{Imports: true, Backup: outdated, Restore: exists}, []plan.Action{plan.DeleteRestore}},
		"a new source then deletes the backup":   {plan.Bootstrap{Imports: true, Backup: outdated}, []plan.Action{plan.DeleteBackup}},
		"a failed restore is retried with a newer backup": {
			plan.Bootstrap{Imports: true, Backup: exists, Restore: plan.Object{Exists: true, Failed: true, Created: now.Add(-time.Minute)}},
			[]plan.Action{plan.DeleteRestore},
		},
		"a failed restore is not retried with the same backup": {
			plan.Bootstrap{Imports: true, Backup: exists, Restore: plan.Object{Exists: true, Failed: true, Created: now.Add(time.Minute)}}, nil,
		},
	} {
		if got := plan.DecideBootstrap(test.observed).Actions; !slices.Equal(got, test.want) {
			t.Errorf("%s: got %v, want %v", name, got, test.want)
		}
	}
}
