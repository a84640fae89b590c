package schedule

import (
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

func TestCondition_HasTheReasonOfTheAlert(t *testing.T) {
	now, trouble := at("2026-03-20 04:30"), reporting.Problem{Reason: "Cause", Message: "cause"}
	run := func(daysAgo int, b Backup) Backup {
		b.Scheduled = at("2026-03-20 03:00").AddDate(0, 0, -daysAgo)
		b.Name, b.Made = Name("demo", b.Scheduled), b.Scheduled
		return b
	}
	good, failed := Backup{Complete: true, Verified: true}, Backup{Failed: true, Trouble: trouble}
	blocked, unverifiable := Backup{Trouble: trouble}, Backup{Complete: true, Trouble: trouble}
	for name, c := range map[string]struct {
		backups []Backup
		want    reporting.Reason
	}{
		"blocked":              {[]Backup{run(1, good), run(0, blocked)}, v1alpha1.ReasonBackupBlocked},
		"a blocked retry":      {[]Backup{run(1, good), run(1, failed), run(0, blocked)}, v1alpha1.ReasonBackupFailed},
		"two failed runs":      {[]Backup{run(2, good), run(1, failed), run(0, failed)}, v1alpha1.ReasonBackupOverdue},
		"catching up":          {[]Backup{run(5, good), run(0, Backup{})}, v1alpha1.ReasonBackupStored},
		"unverified for a day": {[]Backup{run(1, good), run(0, unverifiable)}, v1alpha1.ReasonBackupNotTried},
		"unverified for 9 days": {[]Backup{run(9, good), run(1, unverifiable), run(0, Backup{Complete: true})},
			v1alpha1.ReasonBackupUnverified},
		"missing": {
			[]Backup{run(1, good), run(0, Backup{Complete: true, Missing: true, VerificationFailed: true})},
			v1alpha1.ReasonDataMissing,
		},
	} {
		for i := range c.backups {
			c.backups[i].Scheduled = c.backups[i].Scheduled.Add(time.Duration(i) * time.Second)
		}
		o := Observation{Now: now, Since: at("2026-01-01 00:00"), Cluster: "demo", Backups: c.backups}
		o.Spec = Spec{Schedule: "0 3 * * *", VerifyEvery: 1}
		o.Recorded = reporting.Condition{Status: reporting.False, Reason: v1alpha1.ReasonBackupFailed}
		if d, err := Decide(o); err != nil || d.Condition.Reason != c.want {
			t.Errorf("%s: got %+v, want %s: %v", name, d.Condition, c.want, err)
		}
	}
}
