package plan

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func TestRequest_StartsOneDrill(t *testing.T) {
	fulfilled := func(request string, outcome v1alpha1.DrillOutcome) func(*Observation) {
		return func(o *Observation) {
			o.Recorded.Drill = ended("2026-03-02", outcome)
			o.Recorded.Drill.Request = request
		}
	}
	for name, c := range map[string]struct {
		change        func(*Observation)
		begins, waits bool
	}{
		"without a schedule":       {change: func(*Observation) {}, begins: true},
		"with a suspended one":     {change: func(o *Observation) { o.Spec = &Spec{Schedule: "0 3 * * *", Suspended: true} }, begins: true},
		"with an invalid one":      {change: func(o *Observation) { o.Spec = &Spec{Schedule: "never"} }, begins: true},
		"after an earlier request": {change: fulfilled("earlier", Succeeded), begins: true},
		"after its success":        {change: fulfilled("now", Succeeded)},
		"after its failure":        {change: fulfilled("now", Failed)},
		"while another drill runs": {change: func(o *Observation) { o.Drill = &Drill{Scheduled: o.Now, Started: o.Now} }},
		"without a backup":         {change: func(o *Observation) { o.Backup = "" }, waits: true},
	} {
		d := decide(t, observed(func(o *Observation) { o.Spec, o.Request = nil, "now" }, c.change))
		if (d.Begin != nil) != c.begins || (d.Status.DrillWaitsFor != "") != c.waits || d.End || d.Status.DrillRequest != "now" || !d.Overdue.IsZero() {
			t.Errorf("%s: got %+v", name, d)
		}
	}
}
