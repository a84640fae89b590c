package decision_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	tlsplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/plan"
)

// TestCertificates: each round begins when the one before has reached every member, and not before.
func TestCertificates(t *testing.T) {
	settled := []string{"member demo-0..2 settled", "etcd leader=demo-0"}
	for _, test := range []struct {
		name  string
		world []string
		plane state.Plane
		want  state.CertificateChange
	}{
		{"nothing is there", nil, state.Plane{AuthorityDue: "there is no CA"}, state.MakeAuthority},
		{"the authority is old", settled, state.Plane{AuthorityDue: "it is old", Trust: state.TrustExact}, state.MakeAuthority},
		{"… and another one was begun", settled, state.Plane{AuthorityDue: "it is old", Trust: state.TrustExact, HasNext: true, SecretsDue: []string{"a"}}, state.MakeAuthority},
		{"someone put another authority there", settled, state.Plane{Trust: state.TrustLacksNext, HasNext: true, SecretsDue: []string{"a"}}, state.TrustAuthority},
		{"a certificate is due", settled, state.Plane{Trust: state.TrustExact, SecretsDue: []string{"a"}}, state.IssueCertificates},
		{"… while members are away", append(slices.Clone(settled), "pod demo-1 down"), state.Plane{Trust: state.TrustExact, SecretsDue: []string{"a"}}, state.IssueCertificates},
		{"… while members are to stop and cannot", append(slices.Clone(settled), "volume demo-1 leaving", "cluster size=0"), state.Plane{Trust: state.TrustExact, SecretsDue: []string{"a"}}, state.IssueCertificates},
		{"… while another authority waits", append(slices.Clone(settled), "pod demo-1 down"), state.Plane{Trust: state.TrustExact, HasNext: true, SecretsDue: []string{"a"}}, state.IssueCertificates},
		{"the next one is trusted by all", settled, state.Plane{Trust: state.TrustExact, HasNext: true}, state.UseAuthority},
		{"… and more than that", settled, state.Plane{Trust: state.TrustHasOld, HasNext: true, NewestInUse: true}, state.UseAuthority},
		{"… but one does not run", append(slices.Clone(settled), "pod demo-1 down"), state.Plane{Trust: state.TrustExact, HasNext: true}, ""},
		{"… but they have yet to be rolled", append(slices.Clone(settled), "cluster hash=b"), state.Plane{Trust: state.TrustExact, HasNext: true}, ""},
		{"the new certificates are shown", settled, state.Plane{Trust: state.TrustHasOld, NewestInUse: true}, state.DropOldAuthorities},
		{"… not by all", settled, state.Plane{Trust: state.TrustHasOld}, ""},
		{"… but one does not run", append(slices.Clone(settled), "pod demo-1 down"), state.Plane{Trust: state.TrustHasOld, NewestInUse: true}, ""},
		{"the next one is not valid yet", settled, state.Plane{Trust: state.TrustExact, HasNext: true, NextValidFrom: time.Date(2031, 1, 1, 0, 0, 0, 0, time.UTC)}, ""},
		{"all is done", settled, state.Plane{Trust: state.TrustExact, NewestInUse: true}, ""},
		{"cert-manager is to be asked", nil, state.Plane{RequestsDue: "it was not", Source: reporting.Problem{Reason: v1alpha1.ReasonCertificateSourceNotReady}}, state.RequestCertificates},
		{"it has not answered yet", nil, state.Plane{Source: reporting.Problem{Reason: v1alpha1.ReasonCertificateSourceNotReady}}, ""},
		{"it does not answer any more, and one is due", settled, state.Plane{Trust: state.TrustExact, SecretsDue: []string{"a"}, Source: reporting.Problem{Reason: v1alpha1.ReasonCertificateSourceNotReady}}, state.IssueCertificates},
		{"an earlier cluster's are there still", nil, state.Plane{AuthorityDue: "there is no CA", EarlierLeaving: true}, ""},
		{"a name is taken", settled, state.Plane{Trust: state.TrustExact, SecretsDue: []string{"a"}, Problem: reporting.Problem{Reason: v1alpha1.ReasonNameTaken, Message: "no"}}, ""},
		{"what members trust is lost", settled, state.Plane{AuthorityDue: "there is no CA", LostSecrets: "all is gone"}, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorld()
			for _, line := range test.world {
				w.tell(line)
			}
			o := w.observe()
			test.plane.Name, test.plane.Version = state.PlanePeer, "v"
			o.Planes = []state.Plane{test.plane}
			d := decision.Decide(o)
			var got state.CertificateChange
			for _, action := range d.Actions {
				if write, is := action.(tlsplan.WriteCertificates); is {
					got = write.Change
					if write.Plane != state.PlanePeer || write.Version != "v" {
						t.Errorf("%v among %v", write, d.Actions)
					}
				}
			}
			if got != test.want {
				t.Errorf("%q, want %q", got, test.want)
			}
		})
	}
}

// TestNothingWithoutCertificates: what could not start is not made, and nothing is restarted that would not come back.
func TestNothingWithoutCertificates(t *testing.T) {
	taken := reporting.Problem{Reason: v1alpha1.ReasonNameTaken, Message: "Secret demo-server-tls is another's"}
	for name, test := range map[string]struct {
		world []string
		plane state.Plane
		want  reporting.Reason
	}{
		"a name is taken":     {nil, state.Plane{Problem: taken}, v1alpha1.ReasonNameTaken},
		"not given yet":       {nil, state.Plane{Source: reporting.Problem{Reason: v1alpha1.ReasonCertificateSourceNotReady, Message: "no"}}, v1alpha1.ReasonCertificateSourceNotReady},
		"… of what is needed": {nil, state.Plane{Trust: state.TrustExact, CertificateMissing: true, Problem: taken}, v1alpha1.ReasonNameTaken},
		"they have got lost":  {[]string{"member demo-0..2 settled", "etcd leader=demo-0", "cluster hash=b"}, state.Plane{LostSecrets: "all is gone"}, v1alpha1.ReasonCertificatesLost},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld()
			for _, line := range test.world {
				w.tell(line)
			}
			o := w.observe()
			test.plane.Name = state.PlaneClient
			o.Planes = []state.Plane{test.plane}
			d := decision.Decide(o)
			if len(d.Actions) > 0 {
				t.Errorf("%v", d.Actions)
			}
			for _, kind := range []string{v1alpha1.ConditionDegraded, v1alpha1.ConditionCertificatesValid} {
				i := slices.IndexFunc(d.Report.Conditions, func(c reporting.Condition) bool { return c.Type == kind })
				if i < 0 || d.Report.Conditions[i].Reason != test.want {
					t.Errorf("%s: %v", kind, d.Report.Conditions)
				}
			}
		})
	}
}

// Neither a hibernation nor a replacement is possible in this state, also after the user has tried the first.
func TestLostSecretsAndDeletedPVCs_AdviseKeepingTheVolumesFirst(t *testing.T) {
	for _, size := range []string{"cluster size=3", "cluster size=0"} {
		w := newWorld()
		for _, line := range []string{"member demo-0..2 settled", "etcd leader=demo-0", "volume demo-0..2 leaving", size} {
			w.tell(line)
		}
		o := w.observe()
		o.Planes = []state.Plane{{Name: state.PlanePeer, LostSecrets: "the CA is lost"}}
		report := decision.Decide(o).Report
		for _, c := range report.Conditions {
			if strings.Contains(c.Message, "spec.size to 0") {
				t.Errorf("%s: %s advises a hibernation: %s", size, c.Type, c.Message)
			}
		}
		if degraded, _ := report.Condition(v1alpha1.ConditionDegraded); !strings.Contains(degraded.Message, "first keep their volumes: kubectl patch pv") {
			t.Errorf("%s: got %s", size, degraded.Message)
		}
	}
}

// TestClientsAreGivenTime: as long as is asked for, by a clock that has not jumped; but not until one that was ahead is overtaken.
func TestClientsAreGivenTime(t *testing.T) {
	const overlap = 3 * time.Hour
	for _, test := range []struct {
		name           string
		since, watched time.Duration
		waits          bool
	}{
		{"not over", -2 * time.Hour, -9 * time.Hour, true},
		{"over", -4 * time.Hour, -9 * time.Hour, false},
		{"the clock has just jumped", -4 * time.Hour, -time.Minute, true},
		{"it did so a while ago", -4 * time.Hour, -2 * time.Hour, false},
		{"dated by a clock that was ahead", 900 * time.Hour, -2 * time.Hour, true},
		{"… long ago", 900 * time.Hour, -4 * time.Hour, false},
	} {
		w := newWorld()
		w.tell("member demo-0..2 settled")
		w.tell("etcd leader=demo-0")
		o := w.observe()
		o.WatchedSince = o.Now.Add(test.watched)
		o.Planes = []state.Plane{{Name: state.PlaneClient, Trust: state.TrustExact, HasNext: true, ClientDeadline: o.Now.Add(test.since + overlap), Overlap: overlap}}
		if d := decision.Decide(o); (len(d.Actions) == 0) != test.waits {
			t.Errorf("%s: %v", test.name, d.Actions)
		}
	}
}

// TestCertificatesHoldNothingUp: a member is replaced while a certificate is due, as it is if that can never be written. Only who has none
// that is valid waits.
func TestCertificatesHoldNothingUp(t *testing.T) {
	for _, bare := range []bool{false, true} {
		w := newWorld()
		for _, line := range []string{"member demo-0..2 settled", "etcd leader=demo-0", "pod demo-2 none", "volume demo-2 problem VolumeLost it is gone"} {
			w.tell(line)
		}
		o := w.observe()
		o.Planes = []state.Plane{{Name: state.PlanePeer, Trust: state.TrustExact, SecretsDue: []string{"a"}, CertificateMissing: bare}}
		if d := decision.Decide(o); replaces(d, "demo-2") == bare || !slices.ContainsFunc(d.Actions, func(a state.Action) bool { return a.Describe().Step == "IssueCertificates" }) {
			t.Errorf("without a certificate that is valid: %v: %v", bare, d.Actions)
		}
	}
}

func TestExpiringCertificatesAreReported(t *testing.T) {
	w := newWorld()
	w.tell("member demo-0..2 settled")
	w.tell("etcd leader=demo-0")
	o := w.observe()
	at := time.Date(2026, 5, 1, 0, 0, 0, 0, time.UTC)
	o.Planes = []state.Plane{{Name: state.PlaneClient, Trust: state.TrustExact, Expires: at, FirstToExpire: "a"}, {Name: state.PlanePeer, Trust: state.TrustExact, Expires: at.Add(time.Hour), FirstToExpire: "b"}}
	valid := func(d decision.Decision) reporting.Condition {
		i := slices.IndexFunc(d.Report.Conditions, func(c reporting.Condition) bool { return c.Type == v1alpha1.ConditionCertificatesValid })
		return d.Report.Conditions[i]
	}
	d := decision.Decide(o)
	if c := valid(d); c.Status != reporting.True || c.Reason != v1alpha1.ReasonValid || c.Message != "client: valid until 2026-05-01T00:00:00Z (Secret a); peer: valid until 2026-05-01T01:00:00Z (Secret b)" {
		t.Errorf("%v", c)
	}
	o.Planes[1].ValidFrom = at
	if c := valid(decision.Decide(o)); c.Status != reporting.False || c.Reason != v1alpha1.ReasonCertificateNotYetValid || !strings.Contains(c.Message, "not valid before 2026-05-01T00:00:00Z") {
		t.Errorf("%v", c)
	}
	o.Planes[1].ValidFrom = time.Time{}
	o.Cluster.Recorded = d.Report
	o.Planes[1].Expiring = true
	d = decision.Decide(o)
	if c := valid(d); c.Status != reporting.False || c.Reason != v1alpha1.ReasonCertificateExpiring {
		t.Errorf("%v", c)
	}
	if !slices.ContainsFunc(d.Events, func(e reporting.Event) bool { return e.Warning && e.Reason == v1alpha1.ReasonCertificateExpiring }) {
		t.Errorf("%v", d.Events)
	}
}

// TestASourceThatGivesNothingMore: what there is stays in use, and it is said long before that expires.
func TestASourceThatGivesNothingMore(t *testing.T) {
	w := newWorld()
	w.tell("member demo-0..2 settled")
	w.tell("etcd leader=demo-0")
	o := w.observe()
	o.Planes = []state.Plane{{
		Name: state.PlaneClient, Trust: state.TrustExact, Expires: time.Date(2026, 5, 1, 0, 0, 0, 0, time.UTC), FirstToExpire: "b",
		Source: reporting.Problem{Reason: v1alpha1.ReasonCertificateSourceNotReady, Message: "Secret a does not exist"},
	}}
	d := decision.Decide(o)
	for _, c := range d.Report.Conditions {
		switch {
		case c.Type == v1alpha1.ConditionCertificatesValid && (c.Status != reporting.False || c.Reason != v1alpha1.ReasonCertificateSourceNotReady || c.Message != "client: valid until 2026-05-01T00:00:00Z (Secret b); Secret a does not exist"),
			c.Type == v1alpha1.ConditionDegraded && c.Reason != v1alpha1.ReasonCertificateSourceNotReady:
			t.Errorf("%v", c)
		}
	}
	// Until that lasts so long that a certificate is about to expire, on whatever plane.
	o.Planes = append(o.Planes, state.Plane{Name: state.PlanePeer, Trust: state.TrustExact, Expires: o.Now, FirstToExpire: "c"})
	for i := range o.Planes {
		expiring := o
		expiring.Planes = slices.Clone(o.Planes)
		expiring.Planes[i].Expiring = true
		for _, c := range decision.Decide(expiring).Report.Conditions {
			if c.Type == v1alpha1.ConditionCertificatesValid && (c.Reason != v1alpha1.ReasonCertificateExpiring || !strings.Contains(c.Message, "Secret a does not exist")) {
				t.Errorf("%s: %v", o.Planes[i].Name, c)
			}
		}
	}
}

// TestClaimsSayHowMembersTalk: what members that run are told next is recorded on their claims, before any of them is listed
// otherwise. Of one that is down nothing is.
func TestClaimsSayHowMembersTalk(t *testing.T) {
	w := newWorld()
	w.tell("member demo-0..2 settled")
	w.tell("etcd leader=demo-1")
	w.tell("pod demo-2 down")
	for _, peers := range []state.PeerMode{state.PeersPlain, state.PeersBoth, state.PeersTLS} {
		o := w.observe()
		o.Cluster.Spec.Peers = peers
		recorded := map[string]state.PeerMode{}
		for _, action := range decision.Decide(o).Actions {
			if mark, is := action.(plan.MarkVolumes); is {
				recorded[mark.Member] = mark.Volumes[0].Peers
			}
		}
		want := map[string]state.PeerMode{"demo-0": peers, "demo-1": peers}
		if peers == state.PeersPlain {
			want = map[string]state.PeerMode{} // as they are
		}
		if !maps.Equal(recorded, want) {
			t.Errorf("members talk %s, recorded is %v, not %v", peers, recorded, want)
		}
	}
}

// TestPeersMove: members are listed at their new URLs one after the other, once all of them listen to both.
func TestPeersMove(t *testing.T) {
	for _, test := range []struct {
		name string
		tell string
		want string
	}{
		{"all listen to both", "", "demo-0"},
		{"one does not run", "pod demo-1 down", ""},
		{"they have yet to be rolled", "cluster hash=b", ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorld()
			w.tell("member demo-0..2 settled")
			w.tell("etcd leader=demo-1")
			if test.tell != "" {
				w.tell(test.tell)
			}
			o := w.observe()
			o.Cluster.Spec.Peers = state.PeersBoth
			for i := range o.Etcd.List.Members {
				o.Etcd.List.Members[i].WantedPeerURL = "https://" + o.Etcd.List.Members[i].Name
			}
			d := decision.Decide(o)
			moved := ""
			for _, action := range d.Actions {
				if move, is := action.(plan.MovePeerURL); is {
					moved = move.Member
					if move.URL != "https://"+moved || move.Via != "demo-1" || len(move.ExpectedIDs) != 3 {
						t.Errorf("%v", move)
					}
				}
			}
			if moved != test.want {
				t.Errorf("%q moves, want %q: %v", moved, test.want, d.Actions)
			}
		})
	}
}
