package reporting_test

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

func TestJob_StateAndSteps(t *testing.T) {
	type job = reporting.Job
	const (
		keep    = reporting.KeepJob
		start   = reporting.StartJob
		remove  = reporting.RemoveJob
		abandon = reporting.AbandonJob
	)
	for name, test := range map[string]struct {
		job               job
		state             reporting.JobState
		run, remove, stop reporting.JobStep
	}{
		"missing":          {job{}, reporting.JobMissing, start, keep, keep},
		"foreign":          {job{Foreign: true, Outdated: true}, reporting.JobForeign, keep, keep, keep},
		"pending":          {job{}, reporting.JobBlocked, keep, remove, remove},
		"pending outdated": {job{Outdated: true}, reporting.JobBlocked, remove, remove, remove},
		"terminating":      {job{Outdated: true, Terminating: true}, reporting.JobBlocked, keep, keep, keep},
		"running outdated": {job{Running: true, Outdated: true}, reporting.JobRunning, keep, remove, remove},
		"failed":           {job{Ended: true, Failed: true}, reporting.JobFailed, keep, remove, remove},
		"succeeded":        {job{Ended: true}, reporting.JobSucceeded, keep, remove, remove},
		"lost":             {job{Running: true, LostOn: "a"}, reporting.JobOnLostNode, abandon, abandon, remove},
		"lost after its end": {
			job{Ended: true, LostOn: "a"}, reporting.JobSucceeded, keep, remove, remove,
		},
		"lost during its deletion": {
			job{Ended: true, Terminating: true, LostOn: "a"}, reporting.JobOnLostNode, abandon, abandon, keep,
		},
	} {
		j := test.job
		j.Exists = name != "missing"
		if j.State() != test.state {
			t.Errorf("%s: the state is %q, want %q", name, j.State(), test.state)
		}
		got := [3]reporting.JobStep{j.RunStep(), j.RemoveStep(), j.StopStep()}
		if want := [3]reporting.JobStep{test.run, test.remove, test.stop}; got != want {
			t.Errorf("%s: the steps to run, remove and stop it are %q, want %q", name, got, want)
		}
	}
}
