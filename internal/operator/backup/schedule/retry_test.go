package schedule

import (
	"slices"
	"testing"
	"time"
)

func TestFirstBackup_IsRetriedAfter1And4And16Hours(t *testing.T) {
	for _, cron := range []string{"15 3 * * *", "@weekly"} {
		created := time.Date(2027, 1, 4, 10, 0, 0, 0, time.UTC)
		o := Observation{
			Cluster: "demo", UID: "u", Since: created.Add(-time.Minute), Available: true, Spec: Spec{Schedule: cron},
			Backups: []Backup{{Name: Name("demo", created), Scheduled: created, Made: created, Failed: true}},
		}
		var retries []time.Duration
		for o.Now = created; o.Now.Sub(created) < 17*time.Hour; o.Now = o.Now.Add(5 * time.Minute) {
			d, err := Decide(o)
			if err != nil {
				t.Fatal(err)
			}
			if d.Create != nil {
				retries = append(retries, o.Now.Sub(created))
				o.Backups = append(o.Backups, Backup{Name: d.Create.Name, Scheduled: d.Create.Scheduled, Made: o.Now, Failed: true})
			}
		}
		if want := []time.Duration{time.Hour, 4 * time.Hour, 16 * time.Hour}; !slices.Equal(retries, want) {
			t.Errorf("with the schedule %q, got retries after %v, want %v", cron, retries, want)
		}
	}
}

func TestCorrection_StartsOneBackup(t *testing.T) {
	created := time.Date(2027, 1, 4, 10, 0, 0, 0, time.UTC)
	for _, last := range []Backup{{Failed: true, Outdated: Corrected}, {Cluster: "u", Outdated: OtherStore}} {
		last.Name, last.Scheduled, last.Made = Name("demo", created), created, created
		o := Observation{
			Now: created.Add(time.Minute), Cluster: "demo", UID: "u", Since: created, Available: true, Spec: Spec{Schedule: "@weekly"}, Backups: []Backup{last},
		}
		d, err := Decide(o)
		if err != nil || d.Create == nil || len(d.Delete) > 0 {
			t.Fatalf("after %+v, got %+v: %v", last, d, err)
		}
		o.Backups = append(o.Backups, Backup{Name: d.Create.Name, Scheduled: o.Now, Made: o.Now, Failed: true})
		o.Now = o.Now.Add(10 * time.Minute)
		if d, err = Decide(o); err != nil || d.Create != nil {
			t.Errorf("after %+v and another failure, got %+v: %v", last, d.Create, err)
		}
	}
}
