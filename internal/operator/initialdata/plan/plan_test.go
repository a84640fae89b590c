package plan

import (
	"strings"
	"testing"
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func TestDecide_JobsOfADay(t *testing.T) {
	unchanged := task.Result{Survey: &task.SurveyResult{Unchanged: true}}
	for name, test := range map[string]struct {
		o      Observation
		result task.Result
		want   int
	}{
		"a settled cluster":             {Observation{}, unchanged, 24},
		"one that must notice copies":   {Observation{MustNoticeCopies: true}, unchanged, 288},
		"a store that fails each check": {Observation{}, task.Result{}, 24},
	} {
		o, jobs := test.o, 0
		o.Now, o.Hash, o.Recorded.Hash = time.Unix(1.8e9, 0), "inputs", "inputs"
		for end := o.Now.Add(24 * time.Hour); o.Now.Before(end); {
			d := Decide(o)
			o.Recorded, o.Condition = d.Status, d.Condition
			switch d.Job {
			case reporting.StartJob:
				o.Job, jobs = reporting.Job{Exists: true, Ended: true, Result: test.result}, jobs+1
			case reporting.AbandonJob:
				o.Job = reporting.Job{}
			default:
				o.Now = o.Now.Add(d.RequeueAfter)
			}
		}
		if jobs != test.want {
			t.Errorf("%s: %d Jobs, want %d", name, jobs, test.want)
		}
	}
}

// The plugin of 3a66b2fa copies the revision of archived data into an EtcdRestore, where 0 means the backup alone.
func TestDecide_OffersAPointInTimeWithoutAValidRevision(t *testing.T) {
	at := time.Unix(1.8e9, 0)
	survey := &task.SurveyResult{Earlier: []task.EarlierData{{UID: "a", Backup: "base", Archived: true, Moment: at}}}
	d := Decide(Observation{Hash: "inputs", Job: reporting.Job{Exists: true, Ended: true, Result: task.Result{Survey: survey}}})
	if data := d.Status.Earlier[0]; data.Revision >= 0 || data.PointInTime == nil || !data.PointInTime.Time.Equal(at) {
		t.Errorf("the status offers %+v", data)
	}
}

func TestDecide_InitialData(t *testing.T) {
	found := func(earlier ...task.EarlierData) reporting.Job {
		return reporting.Job{Exists: true, Ended: true, Result: task.Result{Survey: &task.SurveyResult{Earlier: earlier}}}
	}
	a, b := task.EarlierData{UID: "a", ArchiveIdle: new(time.Hour)}, task.EarlierData{UID: "b", Backup: "new"}
	active, locked := task.EarlierData{UID: "a", ArchiveIdle: new(time.Minute)}, task.EarlierData{UID: "a", Problem: "wrong key"}
	incomplete, outdated := task.EarlierData{UID: "a", Problem: "a gap", Incomplete: true}, found()
	outdated.Outdated = true
	archived, imported := found(task.EarlierData{UID: "a", Archived: true}), found(task.EarlierData{UID: "a", Imported: true})
	latest, source := &v1alpha1.BootstrapSpec{Latest: true}, &v1alpha1.BootstrapSpec{Source: &v1alpha1.ExternalEtcd{}}
	for name, test := range map[string]struct {
		o Observation
		// want is the decision and its source, and advice the end of the message.
		want, advice string
	}{
		"an empty store":             {Observation{Job: found()}, "Empty", ""},
		"another store was empty":    {Observation{Job: outdated}, "", ""},
		"one cluster":                {Observation{Job: found(a)}, "Latest a", "created"},
		"a missing Secret":           {Observation{Problem: "no Secret"}, "", "--ignore-store"},
		"a lost result":              {Observation{Job: reporting.Job{Exists: true, Ended: true}}, "", "--ignore-store"},
		"the store is ignored":       {Observation{Problem: "no Secret", IgnoreStore: true}, "Empty", ""},
		"a wrong key":                {Observation{Job: found(locked), Choice: "a"}, "", "--ignore-store"},
		"unreadable newer data":      {Observation{Job: found(incomplete)}, "", "--continue a"},
		"older data is accepted":     {Observation{Job: found(incomplete), Choice: "a"}, "Latest a", ""},
		"an active archiver":         {Observation{Job: found(active)}, "", "--continue a"},
		"an active one is chosen":    {Observation{Job: found(active), Choice: "a"}, "Latest a", ""},
		"several clusters":           {Observation{Job: found(a, b)}, "", "--continue b"},
		"one of several is chosen":   {Observation{Job: found(a, b), Choice: "b"}, "Latest b", ""},
		"bootstrap names that one":   {Observation{Job: found(a), BootstrapFrom: "a"}, "Latest", ""},
		"bootstrap names older data": {Observation{Job: found(b), BootstrapFrom: "b", BootstrapBackup: "old"}, "", "--continue b"},
		"a failed restore":           {Observation{Job: found(b), Failure: "damaged"}, "", "--continue b"},
		"nothing older is left":      {Observation{Job: found(), Failure: "damaged"}, "", "--ignore-store"},
		"dismissed by a copy":        {Observation{Job: found(task.EarlierData{UID: "a", DismissedBy: "c"})}, "", "--continue a"},
		"unset, an empty store":      {Observation{NeedsChoice: true, Job: found()}, "Empty", ""},
		"unset, one cluster":         {Observation{NeedsChoice: true, Job: found(a)}, "", "--continue a"},
		"unset, and chosen":          {Observation{NeedsChoice: true, Job: found(a), Choice: "a"}, "Latest a", ""},
		"unset, and in bootstrap":    {Observation{NeedsChoice: true, Job: found(a), BootstrapFrom: "a"}, "Empty", ""},
		"unset, an old bootstrap":    {Observation{NeedsChoice: true, Job: found(b), BootstrapFrom: "a"}, "", "--continue b"},
		"unset, bootstrap.latest":    {Observation{NeedsChoice: true, Job: archived, BootstrapFrom: "a", Bootstrap: latest}, "Empty", ""},
		"an import and its source":   {Observation{Job: imported, Bootstrap: source}, "", "--continue a"},
		"only an import":             {Observation{Job: imported}, "Latest a", ""},
		"writes since the import":    {Observation{Job: archived, Bootstrap: source}, "Latest a", ""},
		"newer data than bootstrap":  {Observation{Job: found(b), BootstrapFrom: "a"}, "Latest b", ""},
	} {
		test.o.Waiting, test.o.Hash = true, "inputs"
		if test.o.BootstrapFrom != "" && test.o.Bootstrap == nil {
			test.o.Bootstrap = &v1alpha1.BootstrapSpec{}
		}
		d := Decide(test.o)
		got := strings.TrimSpace(string(d.Status.InitialData) + " " + ptr.Deref(d.Status.Source, v1alpha1.StoredData{}).UID)
		if got != test.want || !strings.HasSuffix(d.Condition.Message, test.advice) {
			t.Errorf("%s: %q, %s; want %q, %s", name, got, d.Condition.Message, test.want, test.advice)
		}
		if test.o.Waiting = false; Decide(test.o).Status.InitialData != "" {
			t.Errorf("%s: initial data was chosen for a running cluster", name)
		}
	}
}

func TestDecide_KeepsSayingThatTheSecondaryStoreWasNotRead(t *testing.T) {
	survey := &task.SurveyResult{Earlier: []task.EarlierData{{UID: "a", Backup: "last"}}, SecondaryError: "connection refused"}
	o := Observation{Waiting: true, Job: reporting.Job{Exists: true, Ended: true}}
	for _, check := range []struct {
		survey *task.SurveyResult
		reason reporting.Reason
	}{
		{survey, v1alpha1.ReasonContinued},
		{&task.SurveyResult{}, v1alpha1.ReasonContinued},
		{nil, v1alpha1.ReasonStoreUnusable},
		{&task.SurveyResult{Earlier: []task.EarlierData{{UID: "b", Backup: "other"}}}, v1alpha1.ReasonEarlierDataFound},
		{&task.SurveyResult{}, v1alpha1.ReasonContinued},
	} {
		o.Hash, o.Job.Survey = o.Hash+"x", check.survey
		d := Decide(o)
		if d.Status.Source == nil || d.Condition.Reason != check.reason || strings.Count(d.Condition.Message+"\n", "may have newer data: connection refused\n") != 1 {
			t.Errorf("the source is %v, and the condition %+v; want %s with the warning", d.Status.Source, d.Condition, check.reason)
		}
		o.Waiting, o.Recorded, o.Condition = false, d.Status, d.Condition
	}
}
