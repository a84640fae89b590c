package plan

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func TestAuth(t *testing.T) {
	type change = func(*Observation)
	mode := func(mode v1alpha1.AuthMode) change { return func(o *Observation) { o.Cluster.Auth.Mode = mode } }
	own := func(o *Observation) { o.OwnData = true }
	lost := func(o *Observation) { o.Cluster.Available = false }
	first := func(o *Observation) {
		o.Cluster.AwaitsFirstData, o.Cluster.Available, o.Recorded.Phase = true, false, v1alpha1.RestorePhaseFilling
	}
	drill := func(o *Observation) { o.Drill = true }
	withTLS := func(o *Observation) { o.Cluster.Auth.ClientTLS = true }
	for name, c := range map[string]struct {
		changes []change
		want    task.Auth
	}{
		"no mode":                       {nil, task.Auth{Refuse: true}},
		"enabled":                       {[]change{mode(v1alpha1.AuthEnabled)}, task.Auth{}},
		"disabled":                      {[]change{mode(v1alpha1.AuthDisabled)}, task.Auth{Disable: true}},
		"own data":                      {[]change{mode(v1alpha1.AuthEnabled), own}, task.Auth{KeptRevision: 7}},
		"no mode, enforced":             {[]change{func(o *Observation) { o.Cluster.Auth.Revision = 7 }}, task.Auth{}},
		"no mode, open, own data":       {[]change{own}, task.Auth{Refuse: true, KeptRevision: 7}},
		"no mode, no quorum, own data":  {[]change{lost, own}, task.Auth{KeptRevision: 7}},
		"no mode, no quorum, a copy":    {[]change{lost}, task.Auth{Refuse: true}},
		"no mode, members have stopped": {[]change{lost, func(o *Observation) { o.Recorded.Phase = v1alpha1.RestorePhaseFilling }}, task.Auth{}},
		"no mode, a survivor":           {[]change{func(o *Observation) { o.Survivor = &SurvivorWanted{} }}, task.Auth{}},
		"no mode, a clone":              {[]change{first, withTLS}, task.Auth{Refuse: true}},
		"a drill with TLS":              {[]change{first, drill, withTLS}, task.Auth{}},
		"a drill without TLS":           {[]change{first, drill}, task.Auth{Refuse: true}},
	} {
		o := Observation{Cluster: Cluster{Available: true}, Recorded: Report{Phase: v1alpha1.RestorePhaseChecking, EarlierAuthRevision: 7}}
		for _, change := range c.changes {
			change(&o)
		}
		if got := o.Auth(); got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}
