package schedule

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

func at(text string) time.Time {
	t, err := time.Parse("2006-01-02 15:04", text)
	if err != nil {
		panic(err)
	}
	return t
}

func done(name, scheduled string) Backup {
	return Backup{Name: name, Scheduled: at(scheduled), Made: at(scheduled), Complete: true, VerifyAsked: true, Verified: true}
}

func TestWhenABackupIsMade(t *testing.T) {
	for name, c := range map[string]struct {
		schedule, zone string
		since, now     string
		backups        []Backup
		suspended      bool
		made           string
		next           string
	}{
		"not yet":                         {schedule: "0 3 * * *", since: "2026-03-01 04:00", now: "2026-03-01 12:00", next: "2026-03-02 03:00"},
		"now":                             {schedule: "0 3 * * *", since: "2026-03-01 04:00", now: "2026-03-02 03:00", made: "demo-260302-0300", next: "2026-03-03 03:00"},
		"made before":                     {schedule: "0 3 * * *", since: "2026-03-01 04:00", now: "2026-03-02 03:00", backups: []Backup{done("a", "2026-03-02 03:00")}, next: "2026-03-03 03:00"},
		"missed for days":                 {schedule: "0 3 * * *", since: "2026-03-01 04:00", now: "2026-03-09 12:00", backups: []Backup{done("a", "2026-03-02 03:00")}, made: "demo-260309-0300", next: "2026-03-10 03:00"},
		"missed by the minute":            {schedule: "* * * * *", since: "2024-03-01 04:00", now: "2026-03-09 12:00", made: "demo-260309-1200", next: "2026-03-09 12:01"},
		"each leap year":                  {schedule: "0 0 29 2 *", since: "2020-03-01 04:00", now: "2026-03-09 12:00", made: "demo-240229-0000", next: "2028-02-29 00:00"},
		"while another is made":           {schedule: "0 3 * * *", since: "2026-03-01 04:00", now: "2026-03-03 03:00", backups: []Backup{{Name: "a", Scheduled: at("2026-03-02 03:00")}}, next: "2026-03-03 03:00"},
		"after one that failed":           {schedule: "0 3 * * *", since: "2026-03-01 04:00", now: "2026-03-03 03:00", backups: []Backup{{Name: "a", Scheduled: at("2026-03-02 03:00"), Failed: true}}, made: "demo-260303-0300", next: "2026-03-04 03:00"},
		"suspended":                       {schedule: "0 3 * * *", since: "2026-03-01 04:00", now: "2026-03-09 12:00", suspended: true},
		"after a clock that was ahead":    {schedule: "0 3 * * *", since: "2026-03-01 04:00", now: "2026-03-02 03:00", backups: []Backup{done("a", "2027-03-05 03:00")}, made: "demo-260302-0300", next: "2026-03-03 03:00"},
		"by a clock that is behind":       {schedule: "0 3 * * *", since: "2026-03-01 04:00", now: "2026-03-02 02:10", backups: []Backup{done("a", "2026-03-02 03:00")}, next: "2026-03-02 03:00"},
		"in another zone":                 {schedule: "0 3 * * *", zone: "Europe/Berlin", since: "2026-01-01 00:00", now: "2026-01-01 02:00", made: "demo-260101-0200", next: "2026-01-02 02:00"},
		"when clocks go forward":          {schedule: "0 3 * * *", zone: "Europe/Berlin", since: "2026-03-28 12:00", now: "2026-03-29 01:00", made: "demo-260329-0100", next: "2026-03-30 01:00"},
		"twice when they go back":         {schedule: "0 3 * * *", zone: "Europe/Berlin", since: "2026-10-24 12:00", now: "2026-10-25 02:00", made: "demo-261025-0200", next: "2026-10-26 02:00"},
		"in an hour that is left out":     {schedule: "30 2 * * *", zone: "Europe/Berlin", since: "2026-03-28 12:00", now: "2026-03-29 01:00", made: "demo-260329-0100", next: "2026-03-30 00:30"},
		"each week in that hour":          {schedule: "0 2 * * SUN", zone: "Europe/Berlin", since: "2026-03-23 12:00", now: "2026-04-04 12:00", made: "demo-260329-0100", next: "2026-04-05 00:00"},
		"each hour, one of them left out": {schedule: "30 * * * *", zone: "Europe/Berlin", since: "2026-03-29 00:45", now: "2026-03-29 01:15", next: "2026-03-29 01:30"},
		"in an hour that comes twice":     {schedule: "30 2 * * *", zone: "Europe/Berlin", since: "2026-10-24 12:00", now: "2026-10-25 02:00", made: "demo-261025-0030", next: "2026-10-26 01:30"},
		"on weekdays by name":             {schedule: "30 22 * * MON-FRI", since: "2026-03-06 23:00", now: "2026-03-09 12:00", next: "2026-03-09 22:30"},
		"on Sundays, as 7":                {schedule: "30 22 * * 7", since: "2026-03-06 23:00", now: "2026-03-07 12:00", next: "2026-03-08 22:30"},
		"up to Sunday, as 7":              {schedule: "30 22 * * 5-7", since: "2026-03-07 23:00", now: "2026-03-08 12:00", next: "2026-03-08 22:30"},
		"at the weekend":                  {schedule: "0 3 * * SAT-SUN", since: "2026-03-07 23:00", now: "2026-03-08 01:00", next: "2026-03-08 03:00"},
		"past midnight":                   {schedule: "0 22-3/2 * * *", since: "2026-03-07 22:30", now: "2026-03-07 23:30", next: "2026-03-08 00:00"},
		"around the turn of the year":     {schedule: "0 0 28-2 dec-jan *", since: "2026-03-07 22:30", now: "2026-12-31 12:00", made: "demo-261231-0000", next: "2027-01-01 00:00"},
		"every other day up to Sunday":    {schedule: "30 22 * * 1-7/2", since: "2026-03-06 23:00", now: "2026-03-07 12:00", next: "2026-03-08 22:30"},
		"on the last day of February":     {schedule: "0 0 29 2 *", since: "2026-03-06 23:00", now: "2026-03-07 12:00", next: "2028-02-29 00:00"},
		"with spaces around it":           {schedule: " 30 22  * * Mon ", since: "2026-03-06 23:00", now: "2026-03-07 12:00", next: "2026-03-09 22:30"},
		"by a word in capitals":           {schedule: "@Weekly", since: "2026-03-08 23:00", now: "2026-03-09 12:00", next: "2026-03-15 00:00"},
		"by a word":                       {schedule: "@weekly", since: "2026-03-06 23:00", now: "2026-03-09 12:00", made: "demo-260308-0000", next: "2026-03-15 00:00"},
	} {
		t.Run(name, func(t *testing.T) {
			d, err := Decide(Observation{
				Now: at(c.now), Cluster: "demo", Since: at(c.since), Backups: c.backups,
				Spec: Spec{Schedule: c.schedule, TimeZone: c.zone, Suspended: c.suspended, VerifyEvery: 1},
			})
			if err != nil {
				t.Fatal(err)
			}
			made := ""
			if d.Create != nil {
				made = d.Create.Name
			}
			if made != c.made || len(d.Delete) > 0 {
				t.Errorf("made %q, want %q; deleted %v", made, c.made, d.Delete)
			}
			if c.next == "" && !d.Next.IsZero() || c.next != "" && !d.Next.Equal(at(c.next)) {
				t.Errorf("next %v, want %s", d.Next, c.next)
			}
		})
	}
}

// A run that has brought nothing good is made up for before the next one, ever more seldom: nobody may see to a store that is gone.
func TestAFailedBackupIsMadeUpFor(t *testing.T) {
	for name, spoil := range map[string]func(*Backup){
		"it failed":                func(b *Backup) { b.Failed = true },
		"it is not what there was": func(b *Backup) { b.Complete, b.VerificationFailed = true, true },
		"it is good":               func(b *Backup) { b.Complete = true },
		"it is being made":         func(*Backup) {},
		"somebody deletes it":      func(b *Backup) { b.Failed, b.Deleting = true, true },
	} {
		o := Observation{Cluster: "demo", Since: at("2026-03-01 04:00"), Spec: Spec{Schedule: "0 3 * * *"}}
		var made []string
		for o.Now = at("2026-03-02 03:00"); o.Now.Before(at("2026-03-03 03:00")); o.Now = o.Now.Add(10 * time.Minute) {
			d, err := Decide(o)
			if err != nil {
				t.Fatal(err)
			}
			if d.Create == nil {
				continue
			}
			b := Backup{Name: d.Create.Name, Scheduled: d.Create.Scheduled, Made: d.Create.Scheduled}
			spoil(&b)
			made, o.Backups = append(made, b.Name), append(o.Backups, b)
		}
		want := []string{"demo-260302-0300"}
		if strings.HasPrefix(name, "it failed") || strings.HasPrefix(name, "it is not") {
			want = []string{"demo-260302-0300", "demo-260302-0400", "demo-260302-0700", "demo-260302-1900"}
		}
		if !slices.Equal(made, want) {
			t.Errorf("%s: %v are made, want %v", name, made, want)
		}
	}
	// The operator does not repeat the failed backup of an earlier EtcdCluster of the name.
	o := Observation{Now: at("2026-03-02 12:00"), Since: at("2026-03-02 11:00"), Spec: Spec{Schedule: "0 3 * * *"}, Backups: []Backup{{Scheduled: at("2026-03-02 03:00"), Failed: true}}}
	if d, err := Decide(o); err != nil || d.Create != nil {
		t.Errorf("%+v is made for an earlier cluster: %v", d.Create, err)
	}
}

// Two runs in a row without a good backup are too many, whatever became of them.
func TestWhenABackupIsOverdue(t *testing.T) {
	failed := Backup{Name: "b", Scheduled: at("2026-03-03 03:00"), Failed: true}
	for name, c := range map[string]struct {
		schedule  string
		backups   []Backup
		suspended bool
		want      string
	}{
		"none yet":                   {want: "2026-03-03 03:00"},
		"one is good":                {backups: []Backup{done("a", "2026-03-02 03:00")}, want: "2026-03-04 03:00"},
		"another has failed since":   {backups: []Backup{done("a", "2026-03-02 03:00"), failed}, want: "2026-03-04 03:00"},
		"another is being made":      {backups: []Backup{done("a", "2026-03-02 03:00"), {Name: "b", Scheduled: at("2026-03-03 03:00")}}, want: "2026-03-04 03:00"},
		"another is not what it was": {backups: []Backup{done("a", "2026-03-02 03:00"), {Name: "b", Scheduled: at("2026-03-03 03:00"), Complete: true, VerificationFailed: true}}, want: "2026-03-04 03:00"},
		"one is good again":          {backups: []Backup{failed, done("c", "2026-03-04 03:00")}, want: "2026-03-06 03:00"},
		"one of an earlier cluster":  {backups: []Backup{done("a", "2026-02-02 03:00")}, want: "2026-03-03 03:00"},
		"on weekdays":                {schedule: "0 3 * * MON-THU", backups: []Backup{done("a", "2026-03-04 03:00")}, want: "2026-03-09 03:00"},
		"one is of next year":        {backups: []Backup{done("a", "2026-03-02 03:00"), done("b", "2027-03-02 03:00")}, want: "2026-03-04 03:00"},
		"suspended":                  {suspended: true},
	} {
		t.Run(name, func(t *testing.T) {
			d, err := Decide(Observation{
				Now: at("2026-03-04 12:00"), Cluster: "demo", Since: at("2026-03-01 04:00"), Backups: c.backups,
				Spec: Spec{Schedule: cmp.Or(c.schedule, "0 3 * * *"), Suspended: c.suspended},
			})
			if err != nil {
				t.Fatal(err)
			}
			if c.want == "" && !d.Overdue.IsZero() || c.want != "" && !d.Overdue.Equal(at(c.want)) {
				t.Errorf("overdue at %v, want %s", d.Overdue, c.want)
			}
		})
	}
}

func TestNamesFit(t *testing.T) {
	if name := Name(strings.Repeat("x", 40), at("2026-03-01 04:00")); len(name) != 52 {
		t.Errorf("%s has %d characters", name, len(name))
	}
}

func TestRefusedSchedules(t *testing.T) {
	for c, want := range map[[2]string]string{
		{"61 * * * *", ""}:                `spec.backup.schedule "61 * * * *" is invalid`,
		{"* * * *", ""}:                   "use five fields",
		{"TZ=UTC * * * * *", ""}:          "set the time zone in spec.backup.timeZone",
		{"@daily", "Mars/Olympus"}:        `spec.backup.timeZone "Mars/Olympus" is unknown: use a time zone`,
		{"@daily", "Local"}:               `spec.backup.timeZone is "Local"`,
		{"@daily", "../../etc/passwd"}:    "is unknown: use a time zone",
		{"0 0 * * MON-XYZ", "Asia/Tokyo"}: "is invalid",
		{"0 0 * * 8", ""}:                 "is invalid",
		{"0 0 * * 6-7/0", ""}:             "is invalid",
		{"0 25-3 * * *", ""}:              "is invalid",
		{"0 0 30 2 *", ""}:                "because its months have no such day",
		{"0 0 31 apr-jun/2 *", ""}:        "because its months have no such day",
	} {
		if _, err := Decide(Observation{Now: at("2026-03-01 04:00"), Spec: Spec{Schedule: c[0], TimeZone: c[1]}}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: %v, want %s", c, err, want)
		}
	}
}

func TestOneOfEveryFewIsTriedOut(t *testing.T) {
	for every, want := range map[int]string{0: "......", 1: "vvvvvv", 3: "v..v..", 5: "v....v"} {
		o := Observation{Cluster: "demo", Since: at("2026-03-01 00:00"), Spec: Spec{Schedule: "0 3 * * *", VerifyEvery: every}}
		got := ""
		for day := range 6 {
			o.Now = at("2026-03-02 03:00").AddDate(0, 0, day)
			d, err := Decide(o)
			if err != nil || d.Create == nil {
				t.Fatal(d, err)
			}
			got += map[bool]string{true: "v", false: "."}[d.Create.Verify]
			o.Backups = append(o.Backups, Backup{Name: d.Create.Name, Scheduled: d.Create.Scheduled, Complete: true, VerifyAsked: d.Create.Verify})
		}
		if got != want {
			t.Errorf("every %d: %s, want %s", every, got, want)
		}
	}
}

// kept are the days of March of which the backups are kept, of one each day.
func kept(t *testing.T, r Retention, change func([]Backup)) string {
	t.Helper()
	var all []Backup
	for day := 1; day <= 31; day++ {
		all = append(all, done(fmt.Sprint(day), fmt.Sprintf("2026-03-%02d 03:00", day)))
	}
	if change != nil {
		change(all)
	}
	gone := Observation{Now: at("2026-03-31 04:00"), Backups: all, Spec: Spec{Retention: r}}.surplus()
	var left []string
	for _, b := range all {
		if !slices.Contains(gone, b.Name) {
			left = append(left, b.Name)
		}
	}
	return strings.Join(left, " ")
}

func TestRetention(t *testing.T) {
	if got := kept(t, Retention{}, nil); !strings.HasPrefix(got, "1 2 3") {
		t.Errorf("without a rule %s are kept", got)
	}
	for name, c := range map[string]struct {
		rules  Retention
		change func([]Backup)
		want   string
	}{
		"the last three":        {Retention{Last: 3}, nil, "29 30 31"},
		"those of two days":     {Retention{Within: 49 * time.Hour}, nil, "29 30 31"},
		"by a wrong clock, too": {Retention{Within: 49 * time.Hour}, func(b []Backup) { b[30].Made = at("2027-03-31 03:00") }, "28 29 30 31"},
		"one a week":            {Retention{Weekly: 3}, nil, "22 29 31"},
		"one a month":           {Retention{Monthly: 12}, nil, "31"},
		"several rules":         {Retention{Last: 2, Weekly: 2}, nil, "29 30 31"},
		"what people want":      {Retention{Last: 1}, func(b []Backup) { b[4].Kept = true }, "5 31"},
		"what a restore reads":  {Retention{Last: 1}, func(b []Backup) { b[4].Used = true }, "5 31"},
		"the last verified":     {Retention{Last: 2}, func(b []Backup) { b[30].Verified, b[29].Verified, b[28].Verified = false, false, false }, "28 30 31"},
		"not what is bad":       {Retention{Last: 2}, func(b []Backup) { b[30].Verified, b[30].VerificationFailed = false, true }, "29 30 31"},
		"what is certain":       {Retention{Last: 2}, func(b []Backup) { doubt(b[29:]) }, "28 29 30 31"},
		"one that is certain":   {Retention{Weekly: 1}, func(b []Backup) { doubt(b[3:]) }, "3 31"},
		"the newest of all":     {Retention{Within: time.Second}, nil, "31"},
		"the last few failures": {Retention{Last: 1}, func(b []Backup) { fail(b[:30]) }, "28 29 30 31"},
		"failures without data": {Retention{Last: 1}, func(b []Backup) { fail(b) }, "29 30 31"},
		"all that is left":      {Retention{Last: 1}, func(b []Backup) { fail(b); leaveData(b) }, "1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 30 31"},
		"not what goes already": {Retention{Last: 1}, func(b []Backup) { b[30].Deleting = true }, "30 31"},
		"what is being made":    {Retention{Last: 1}, func(b []Backup) { b[0].Complete, b[0].Verified = false, false }, "1 31"},
	} {
		if got := kept(t, c.rules, c.change); got != c.want {
			t.Errorf("%s: %s are kept, want %s", name, got, c.want)
		}
	}
}

// A cluster that is lost has no new backups. Those from before the loss are needed then, and a clock that is wrong makes them no older.
func TestRetentionWithoutNewBackups(t *testing.T) {
	o := Observation{Now: at("2026-05-31 04:00"), Spec: Spec{Retention: Retention{Within: 49 * time.Hour}}}
	for day := range 5 {
		o.Backups = append(o.Backups, done(fmt.Sprint(day), fmt.Sprintf("2026-03-%02d 03:00", day+1)))
	}
	failed := Backup{Name: "failed", Scheduled: at("2026-05-31 03:00"), Made: at("2026-05-31 03:00"), Failed: true}
	if o.Backups = append(o.Backups, failed); !slices.Equal(o.surplus(), []string{"1", "0"}) {
		t.Errorf("%v are removed", o.surplus())
	}
	// The same if the clock of the API server was ahead when it made one of them.
	ahead := done("ahead", "2026-03-05 04:00")
	ahead.Made = at("2027-03-05 04:00")
	if o.Backups = append(o.Backups, ahead); !slices.Equal(o.surplus(), []string{"1", "0"}) {
		t.Errorf("beside one that is dated next year, %v are removed", o.surplus())
	}
}

// Somebody who has kept all for a year wants to keep the last ones only. That does not fill the nodes with agents.
func TestThousandsAreDeletedByAndBy(t *testing.T) {
	o := Observation{Now: at("2026-12-31 04:00"), Since: at("2026-01-01 00:00"), Spec: Spec{Schedule: "@yearly", Retention: Retention{Last: 7}}}
	for hour := range 5000 {
		b := done(fmt.Sprint(hour), "2026-03-01 00:00")
		b.Scheduled = b.Scheduled.Add(time.Duration(hour) * time.Hour)
		b.Made = b.Scheduled
		o.Backups = append(o.Backups, b)
	}
	// The operator cannot delete this one yet, since the store was told to keep it. Ten others are deleted all the same.
	o.Backups[0].Deleting, o.Backups[0].Stuck = true, true
	for _, want := range []string{"10 9 8 7 6 5 4 3 2 1", "", "13 12 11"} {
		d, err := Decide(o)
		if got := strings.Join(d.Delete, " "); got != want || err != nil {
			t.Errorf("%q are deleted, want %q: %v", got, want, err)
		}
		for i := range 11 {
			o.Backups[i].Deleting = true
		}
		if want == "" {
			o.Backups = slices.Delete(o.Backups, 1, 4) // They are gone.
		}
	}
}

func doubt(backups []Backup) {
	for i := range backups {
		backups[i].Doubtful, backups[i].Verified = true, false
	}
}

// A backup that a clock has dated next year displaces no other until then, and stays.
func TestRetentionAfterAClockThatWasAhead(t *testing.T) {
	o := Observation{Now: at("2026-03-04 04:00"), Since: at("2026-03-01 00:00"), Spec: Spec{Schedule: "0 3 * * *", Retention: Retention{Last: 2}}}
	for _, day := range []string{"2026-03-02", "2026-03-03", "2026-03-04", "2027-03-03"} {
		o.Backups = append(o.Backups, done(day, day+" 03:00"))
	}
	if d, err := Decide(o); err != nil || d.Create != nil || !slices.Equal(d.Delete, []string{"2026-03-02"}) {
		t.Errorf("%+v is made, and %v are removed: %v", d.Create, d.Delete, err)
	}
}

func fail(backups []Backup) {
	for i := range backups {
		backups[i] = Backup{Name: backups[i].Name, Scheduled: backups[i].Scheduled, Failed: true}
	}
}

// leaveData has backups leave something in the store.
func leaveData(backups []Backup) {
	for i := range backups {
		backups[i].Cluster = "1b4e"
	}
}

// The backups of an EtcdCluster that was lost are no matter of the next one of its name, which may be empty. After a month only the last stays. That it is
// over is said by two clocks: the operator's, and that of the API server, by which backups were made.
func TestRetentionOfEarlierClusters(t *testing.T) {
	o := Observation{UID: "new", Spec: Spec{Retention: Retention{Last: 2}}}
	for day := range 5 {
		lost := done(fmt.Sprint("lost-", day), fmt.Sprintf("2026-03-%02d 03:00", day+1))
		lost.Cluster = "lost"
		now := done(fmt.Sprint("now-", day), fmt.Sprintf("2026-03-%02d 03:00", day+11))
		if now.Cluster = "new"; day == 4 {
			now.Cluster = "" // Nothing was stored yet.
		}
		o.Backups = append(o.Backups, lost, now)
	}
	for _, c := range []struct {
		now, made string
		want      []string
	}{
		{"2026-03-16 03:00", "2026-03-15 03:00", []string{"lost-2", "lost-1", "lost-0", "now-2", "now-1", "now-0"}},
		{"2026-05-16 03:00", "2026-03-15 03:00", []string{"lost-2", "lost-1", "lost-0", "now-2", "now-1", "now-0"}},
		{"2026-03-16 03:00", "2026-05-15 03:00", []string{"lost-2", "lost-1", "lost-0", "now-2", "now-1", "now-0"}},
		{"2026-05-16 03:00", "2026-05-15 03:00", []string{"lost-3", "lost-2", "lost-1", "lost-0", "now-2", "now-1", "now-0"}},
	} {
		o.Now = at(c.now)
		if o.Backups[len(o.Backups)-1].Made = at(c.made); !slices.Equal(o.surplus(), c.want) {
			t.Errorf("at %s, with one made at %s, %v are removed, want %v", c.now, c.made, o.surplus(), c.want)
		}
	}
}

// What the rules keep for a year stays, although the EtcdCluster was made anew meanwhile.
func TestRetentionOutlivesClusters(t *testing.T) {
	o := Observation{UID: "new", Now: at("2026-06-16 03:00")}
	for month := range 5 {
		b := done(fmt.Sprint(month+1), fmt.Sprintf("2026-%02d-01 03:00", month+1))
		if b.Cluster = "new"; month < 3 {
			b.Cluster = "lost"
		}
		o.Backups = append(o.Backups, b)
	}
	for _, rules := range []Retention{{}, {Monthly: 12}} {
		if o.Spec.Retention = rules; len(o.surplus()) > 0 {
			t.Errorf("with %+v %v are removed", rules, o.surplus())
		}
	}
}

// The condition is about the last backup that has ended, or that does not get on.
func TestWhetherItIsBackedUp(t *testing.T) {
	older, newer := done("old", "2026-03-02 03:00"), Backup{Name: "new", Scheduled: at("2026-03-03 03:00")}
	quota := reporting.Problem{Reason: "AgentBlocked", Message: "exceeded quota: small"}
	for name, c := range map[string]struct {
		backups  []Backup
		schedule string
		want     string
	}{
		"none yet":         {want: "Unknown BackupPending: No scheduled"},
		"one is good":      {backups: []Backup{older}, want: "True BackupStored: EtcdBackup old"},
		"another is made":  {backups: []Backup{older, newer}, want: "True BackupStored: EtcdBackup old"},
		"another is stuck": {backups: []Backup{older, change(newer, func(b *Backup) { b.Trouble = quota })}, want: "False BackupBlocked: EtcdBackup new: exceeded quota: small"},
		"another failed":   {backups: []Backup{older, change(newer, func(b *Backup) { b.Failed, b.Trouble = true, quota })}, want: "False BackupFailed: EtcdBackup new: exceeded"},
		"it was not tried": {backups: []Backup{change(older, func(b *Backup) { b.Trouble = quota })}, want: "True BackupNotTried: EtcdBackup old: exceeded"},
		"it is not good":   {backups: []Backup{change(older, func(b *Backup) { b.VerificationFailed = true })}, want: "False BackupFailed: EtcdBackup old"},
		"it goes":          {backups: []Backup{change(older, func(b *Backup) { b.Deleting = true })}, want: "Unknown BackupPending"},
		"of a lost one":    {backups: []Backup{change(older, func(b *Backup) { b.Cluster = "lost" })}, want: "Unknown BackupPending"},
		"one before it":    {backups: []Backup{change(newer, func(b *Backup) { b.Failed, b.Scheduled = true, at("2026-02-28 03:00") })}, want: "Unknown BackupPending"},
		"at no time":       {schedule: "99 * * * *", want: "False ScheduleInvalid: spec.backup.schedule"},
	} {
		d, _ := Decide(Observation{Now: at("2026-03-03 04:00"), UID: "new", Since: at("2026-03-01 00:00"), Backups: c.backups, Spec: Spec{Schedule: cmp.Or(c.schedule, "@daily")}})
		if said := fmt.Sprintf("%s %s: %s", d.Condition.Status, d.Condition.Reason, d.Condition.Message); !strings.HasPrefix(said, c.want) || d.Condition.Type != v1alpha1.ConditionBackedUp {
			t.Errorf("%s: %s, want %s", name, said, c.want)
		}
	}
}

func change(b Backup, how func(*Backup)) Backup {
	how(&b)
	return b
}

// Whatever the backups and the rules are: the newest that can be restored stays, and the newest that was verified, and what a person or
// a restore needs.
func TestTheLastGoodOneStays(t *testing.T) {
	for seed := range uint64(2000) {
		r := rand.New(rand.NewPCG(seed, 1))
		flip := func() bool { return r.IntN(3) == 0 }
		o := Observation{Now: at("2026-03-31 04:00"), Spec: Spec{Retention: Retention{
			Last: r.IntN(4), Daily: r.IntN(3), Weekly: r.IntN(3), Monthly: r.IntN(3), Within: time.Duration(r.IntN(100)) * time.Hour,
		}}}
		for i := range r.IntN(20) {
			b := Backup{Name: fmt.Sprint(i), Scheduled: o.Now.Add(-time.Duration(r.IntN(2000)) * time.Hour), Kept: r.IntN(9) == 0, Used: r.IntN(9) == 0, Deleting: flip()}
			b.Made = b.Scheduled
			switch r.IntN(3) {
			case 0:
				b.Failed = true
			case 1:
				b.Complete, b.Verified = true, flip()
				b.VerificationFailed = !b.Verified && flip()
			}
			o.Backups = append(o.Backups, b)
		}
		gone := o.surplus()
		var newest, verified string
		for _, b := range newestFirst(o.Backups) {
			good := b.Complete && !b.VerificationFailed && !b.Deleting
			if good && newest == "" {
				newest = b.Name
			}
			if good && b.Verified && verified == "" {
				verified = b.Name
			}
			if slices.Contains(gone, b.Name) && (b.Kept || b.Used || b.Deleting || !b.Complete && !b.Failed) {
				t.Errorf("seed %d: %+v is removed", seed, b)
			}
		}
		if newest != "" && slices.Contains(gone, newest) || verified != "" && slices.Contains(gone, verified) {
			t.Fatalf("seed %d: of %+v, %v are removed", seed, o.Backups, gone)
		}
	}
}

// FuzzSchedule: no text makes the parser, or the search for the last time, fail other than by an error.
func FuzzSchedule(f *testing.F) {
	for _, seed := range []string{"0 3 * * *", "*/5 1-3,7 ? JAN-MAR SUN", "@daily", "60 0 0 0 0", "* * * * * *", "0 0 31 2 *"} {
		f.Add(seed, "Europe/Berlin")
	}
	f.Fuzz(func(t *testing.T, schedule, zone string) {
		d, err := Decide(Observation{Now: at("2026-03-31 04:00"), Since: at("2020-01-01 00:00"), Cluster: "demo", Spec: Spec{Schedule: schedule, TimeZone: zone}})
		if err == nil && d.Create != nil && d.Create.Scheduled.After(at("2026-03-31 04:00")) {
			t.Errorf("%q in %q: made for %s, which is to come", schedule, zone, d.Create.Scheduled)
		}
	})
}

func TestRetention_MissingBackupsReplaceNoneAndExpireNormally(t *testing.T) {
	o := Observation{Now: at("2026-03-10 04:00"), Spec: Spec{Retention: Retention{Last: 5}}}
	for day := 1; day <= 9; day++ {
		b := done(fmt.Sprint(day), fmt.Sprintf("2026-03-%02d 03:00", day))
		if day > 3 {
			b.Verified, b.VerificationFailed, b.Missing = false, true, true
		}
		o.Backups = append(o.Backups, b)
	}
	if got := o.surplus(); !slices.Equal(got, []string{"4"}) {
		t.Errorf("deletes %v, want only the missing backup beyond keepLast", got)
	}
}
