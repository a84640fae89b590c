package agent_test

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func TestAgents_ReportWhetherTheVolumeHadPreviousData(t *testing.T) {
	_, url := etcd(t)
	a := newArchiver(t, url)
	a.start(t)
	eventually(t, "there is a base backup", func() bool { return len(a.bases(t)) > 0 })
	a.end()
	a.ends(t)
	a.hasPrograms(t)
	for _, step := range []struct {
		kind     task.Kind
		restore  string
		wasEmpty bool
	}{
		{task.Fill, "first", true},
		{task.Fill, "first", true}, // A second attempt must not take the restored data for previous data.
		{task.RollBack, "first", true},
		{task.Fill, "second", true},
		{task.Confirm, "second", false},
		{task.Fill, "third", false},
		{task.Fill, "third", false},
		{task.RollBack, "third", false},
	} {
		work := a.task
		work.Kind = step.kind
		work.Name = a.bases(t)[0]
		work.Restore = &task.Restore{
			ID:             step.restore,
			Member:         "demo-0",
			InitialCluster: map[string]string{"demo-0": "http://127.0.0.1:1"},
		}
		result, err := a.Do(t.Context(), work)
		if err != nil {
			t.Fatalf("%+v: %v", step, err)
		}
		if step.kind != task.Confirm && result.Filled.NoPreviousData != step.wasEmpty {
			t.Errorf("%+v: got %+v", step, result.Filled)
		}
	}
}
