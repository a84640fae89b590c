package decision_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// closeWindow closes the maintenance window until a point in time.
func (w *tlsWorld) closeWindow(opensAt time.Time) {
	w.adjust = func(o *state.Observation) {
		if o.Rollout.HasWindow = true; o.Now.Before(opensAt) {
			o.Rollout.WindowClosed, o.Rollout.OpensAt = true, opensAt
		}
	}
}

// expect checks the status, the reason and parts of the message of a condition.
func (w *tlsWorld) expect(kind, want string, parts ...string) {
	w.t.Helper()
	c := w.condition(kind)
	lacks := slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(c.Message, part) })
	if got := fmt.Sprintf("%s %s", c.Status, c.Reason); got != want || lacks {
		w.t.Errorf("%s is %s: %s\nwant %s with %q", kind, got, c.Message, want, parts)
	}
}

// expectRecovery checks that all members are available within five minutes, and restart one at a time.
func (w *tlsWorld) expectRecovery() {
	w.t.Helper()
	w.runUntil(w.Now.Add(5*time.Minute), func() {
		w.checkOneAtATime()
		if w.plane == state.PlaneClient && len(w.cutOff()) == 3 && w.condition(v1alpha1.ConditionAvailable).Status == reporting.True {
			w.t.Fatalf("the cluster is available although handshakes with %v fail", w.cutOff())
		}
	})
	w.expect(v1alpha1.ConditionAvailable, "True QuorumServes")
	w.expect(v1alpha1.ConditionCertificatesValid, "True Valid")
	if names := w.cutOff(); len(names) > 0 {
		w.t.Errorf("handshakes with %v still fail: %s", names, w.condition(v1alpha1.ConditionProgressing).Message)
	}
}

func TestCARotation_FinishesBeforeTheExpiry(t *testing.T) {
	setups, n := tlsSetups(), 0
	for _, left := range []time.Duration{261 * time.Second, 90 * time.Minute, 5 * time.Hour, 20 * day, 100 * day} {
		for _, overlap := range []time.Duration{0, time.Hour, 30 * day} {
			for _, closedFor := range []time.Duration{0, left / 2, left - time.Minute, 2 * left} {
				n++
				setup := setups[(n+n/len(setups))%len(setups)]
				t.Run(fmt.Sprintf("%s, %s left, overlap %s, window in %s", setup, left, overlap, closedFor), func(t *testing.T) {
					skip.UnlessSampled(t)
					w := newTLSWorld(t, setup, left, overlap)
					w.closeWindow(w.Now.Add(closedFor))
					w.provideCA()
					w.passExpiry()
					w.checkWaitsAreKept(overlap, left, closedFor)
				})
			}
		}
	}
}

// checkWaitsAreKept checks that the overlaps and the window were not shortened more than necessary.
func (w *tlsWorld) checkWaitsAreKept(overlap, left, closedFor time.Duration) {
	w.t.Helper()
	began, switched, dropped := w.steps["MakeAuthority"], w.steps["UseAuthority"], w.steps["DistrustOthers"]
	opensAt := w.expiry.Add(closedFor - left)
	if plenty := 2*overlap + 31*day; left-closedFor > plenty && began.Before(opensAt) {
		w.t.Errorf("the rotation began %s before the window", opensAt.Sub(began))
	}
	if closedFor == 0 && dropped.IsZero() {
		w.t.Error("the expired CA is still trusted")
	}
	if w.plane != state.PlaneClient {
		return
	}
	if want := min(overlap, w.expiry.Sub(began)/2-time.Minute); switched.Sub(began) < want {
		w.t.Errorf("the first overlap took %s, want %s", switched.Sub(began), want)
	}
	if want := min(overlap, w.expiry.Sub(switched)); !dropped.IsZero() && dropped.Sub(switched) < want {
		w.t.Errorf("the second overlap took %s, want %s", dropped.Sub(switched), want)
	}
}

// longWaits are the states that can last for months while members run, by the reason that reports them.
var longWaits = map[reporting.Reason]func(*state.Observation){
	v1alpha1.ReasonWaitingForSlot: func(o *state.Observation) { o.Rollout.Limit, o.Rollout.NoSlot = 1, true },
	v1alpha1.ReasonWaitingForWindow: func(o *state.Observation) {
		o.Rollout.HasWindow, o.Rollout.WindowClosed = true, true // An invalid window never opens.
	},
	v1alpha1.ReasonRestoreInFlight: func(o *state.Observation) { o.Cluster.Spec.PinnedFor = "undo" },
	v1alpha1.ReasonAdopting: func(o *state.Observation) {
		o.Objects = []state.Object{{Kind: "Service", Name: "demo-peer", State: state.Orphaned}}
	},
	v1alpha1.ReasonDataVolumesExist: func(o *state.Observation) {
		o.Members[0].Volumes = slices.Clone(o.Members[0].Volumes)
		o.Members[0].Volumes[0].CopyOf = "other/demo"
	},
	v1alpha1.ReasonRemovalUnconfirmed: func(o *state.Observation) {
		for _, name := range expand("demo-3..5") {
			volume := state.Volume{Name: "data-" + name, Bound: true, ClusterID: "c1", Kept: true}
			o.Members = append(o.Members, state.Member{Name: name, Volumes: []state.Volume{volume}})
		}
	},
	v1alpha1.ReasonChangingAuth: func(o *state.Observation) {
		o.Auth.Tokens.AwaitsFirstKey = true
		o.Auth.Tokens.Problem = reporting.Problem{Reason: v1alpha1.ReasonChangingAuth, Message: "no signing key"}
	},
	v1alpha1.ReasonMigrating: awaitConfirmation,
}

// awaitConfirmation adds a healthy source of four members, which keeps its majority.
func awaitConfirmation(o *state.Observation) {
	o.Migration.Stage = state.StageJoin
	i := slices.IndexFunc(o.Etcd.Statuses, func(s state.MemberStatus) bool { return s.Answered })
	if !o.Etcd.List.Known {
		return
	}
	for _, name := range expand("old-0..3") {
		status := o.Etcd.Statuses[i]
		status.Member, status.ID = name, memberID(name)
		o.Migration.Statuses = append(o.Migration.Statuses, status)
		o.Etcd.List.Members = append(o.Etcd.List.Members, state.ListedMember{ID: status.ID, Source: name, Started: true})
	}
}

func TestLongWaits_LetNoCertificateExpire(t *testing.T) {
	setups := tlsSetups()
	for i, reason := range slices.Sorted(maps.Keys(longWaits)) {
		for _, setup := range []tlsSetup{setups[i%len(setups)], setups[(i+5)%len(setups)]} {
			t.Run(fmt.Sprintf("%s, %s", reason, setup), func(t *testing.T) {
				skip.UnlessSampled(t)
				w := newTLSWorld(t, setup, 100*day, time.Hour)
				w.adjust = longWaits[reason]
				w.provideCA()
				w.passExpiry()
				if began := w.steps["MakeAuthority"]; reason == v1alpha1.ReasonMigrating && w.expiry.Sub(began) > 5*time.Hour {
					t.Errorf("the rotation began %s before the expiry", w.expiry.Sub(began))
				}
				if _, dropped := w.steps["DistrustOthers"]; reason == v1alpha1.ReasonMigrating && dropped {
					t.Error("the members no longer trust the CA of the source")
				}
			})
		}
	}
}

func TestStoppedCluster_KeepsValidCertificates(t *testing.T) {
	for _, restore := range []string{"", "slow"} {
		for _, setup := range tlsSetups() {
			t.Run(fmt.Sprintf("%s, restore %q", setup, restore), func(t *testing.T) {
				skip.UnlessSampled(t)
				w := newTLSWorld(t, setup, 200*day, time.Hour)
				w.Cluster.Spec.Size, w.Cluster.Spec.Restore = 0, restore
				w.provideCA()
				w.runUntil(w.expiry.Add(time.Hour), func() { w.expect(v1alpha1.ConditionCertificatesValid, "True Valid") })
				w.Cluster.Spec.Size, w.Cluster.Spec.Restore = 3, ""
				w.runUntil(w.Now.Add(5*time.Minute), func() {})
				w.expectRecovery()
			})
		}
	}
}

func TestWakeUp_AfterTheExpiry(t *testing.T) {
	for _, setup := range tlsSetups() {
		for name, slept := range map[string]time.Duration{"leaf": 100 * day, "CA": 300 * day} {
			t.Run(fmt.Sprintf("%s, %s", setup, name), func(t *testing.T) {
				w := newTLSWorld(t, setup, 200*day, time.Hour)
				w.Cluster.Spec.Size = 0
				w.runUntil(w.Now.Add(time.Minute), func() {})
				w.Now, w.Cluster.Spec.Size = w.Now.Add(slept), 3
				w.provideCA()
				w.runUntil(w.Now.Add(5*time.Minute), func() {})
				w.expectRecovery()
			})
		}
	}
}

func TestExpiredCA_IsReplacedWithoutTheUser(t *testing.T) {
	for _, setup := range tlsSetups() {
		for name, operatorRuns := range map[string]time.Duration{"before the rotation": 0, "during it": 25 * time.Second} {
			t.Run(fmt.Sprintf("%s, %s", setup, name), func(t *testing.T) {
				w := newTLSWorld(t, setup, 10*time.Minute, time.Hour)
				w.closeWindow(w.Now.Add(100 * day))
				w.provideCA()
				w.runUntil(w.Now.Add(operatorRuns), func() {})
				w.Now = w.expiry.Add(time.Hour)
				w.reconcile()
				w.expect(v1alpha1.ConditionCertificatesValid, "False CertificateExpired", "the CA in Secret demo-", "expired at "+human.Time(w.expiry))
				if c := w.condition(v1alpha1.ConditionAvailable); c.Status == reporting.True || c.Reason != v1alpha1.ReasonCertificateExpired {
					t.Errorf("Available is %+v", c)
				}
				if !w.issuedAt.Equal(w.Now) {
					t.Error("the certificates were not issued at once")
				}
				w.expectRecovery()
			})
		}
	}
}

func TestExpiredCA_WaitsForTheSourceAndNamesTheRemedy(t *testing.T) {
	remedies := map[string]string{
		"ca": "Put a valid CA into Secret given", "secrets": "Put a valid certificate and its CA into Secret given",
		"cert-manager": "cmctl renew --namespace default demo-",
	}
	for _, setup := range slices.DeleteFunc(tlsSetups(), func(s tlsSetup) bool { return s.source == "operator" }) {
		t.Run(setup.String(), func(t *testing.T) {
			w := newTLSWorld(t, setup, time.Hour, time.Hour)
			w.tell("cluster quorum-loss=FromSurvivor quorum-loss-after=5m")
			w.runUntil(w.expiry.Add(time.Hour), func() {})
			w.expect(v1alpha1.ConditionAvailable, "False CertificateExpired", "expired at", remedies[setup.source])
			w.expect(v1alpha1.ConditionDegraded, "True CertificateExpired", "healing is suspended until CertificateExpired is resolved")
			if len(w.steps) > 0 {
				t.Errorf("steps without a valid CA: %v", w.steps)
			}
			w.provideCA()
			w.expectRecovery()
		})
	}
}

func TestExpiredCA_RestartsLoseNothing(t *testing.T) {
	for name, test := range map[string]struct {
		prepare   func(*tlsWorld)
		restarted int
		message   string
	}{
		"data in memory": {func(w *tlsWorld) { w.tell("cluster in-memory") }, 0, "its data is in memory"},
		"deleted PVCs":   {func(w *tlsWorld) { w.tell("volume demo-0..2 leaving") }, 0, "its PVC is being deleted"},
		"a bad template": {func(w *tlsWorld) { w.broken = func(*state.Member) bool { return true } }, 1, "do not trust the new CA"},
		"a clock that has jumped": {func(w *tlsWorld) {
			w.adjust = func(o *state.Observation) { o.Etcd.Readings = []state.Reading{{Member: "demo-0", ClockAheadMax: -day}} }
		}, 0, "check the operator's clock"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newTLSWorld(t, tlsSetup{state.PlaneClient, "operator"}, time.Minute, time.Hour)
			test.prepare(w)
			w.Now = w.expiry.Add(time.Minute)
			w.runUntil(w.Now.Add(3*time.Minute), w.checkOneAtATime)
			if restarted := w.pods - 3; restarted != test.restarted {
				t.Errorf("%d members were restarted, want %d", restarted, test.restarted)
			}
			if c := w.condition(v1alpha1.ConditionDegraded); !strings.Contains(c.Message, test.message) {
				t.Errorf("Degraded is %+v, want %q", c, test.message)
			}
		})
	}
}

func TestPausedCluster_ReportsTheExpiry(t *testing.T) {
	w := newTLSWorld(t, tlsSetup{state.PlaneClient, "operator"}, 300*day, time.Hour)
	w.tell("cluster paused")
	expiry := w.leaf.NotAfter
	w.reconcile()
	w.expect(v1alpha1.ConditionProgressing, "False Paused", "not renewed", "demo-server-tls expires at "+human.Time(expiry))
	w.runUntil(expiry.Add(-day), func() {})
	w.expect(v1alpha1.ConditionCertificatesValid, "False CertificateExpiring", "Set spec.paused to false")
	w.runUntil(expiry.Add(day), func() {})
	w.expect(v1alpha1.ConditionAvailable, "False CertificateExpired", "the certificate in Secret demo-server-tls expired", "Set spec.paused to false")
	if len(w.steps) > 0 {
		t.Errorf("steps while paused: %v", w.steps)
	}
	w.tell("cluster paused=false")
	w.expectRecovery()
	if _, restarted := w.steps["RestartMember"]; restarted {
		t.Error("a renewal has restarted members")
	}
}

func TestCARotation_LeavesAPendingTemplateToTheWindow(t *testing.T) {
	for _, setup := range tlsSetups()[:2] {
		t.Run(setup.String(), func(t *testing.T) {
			w := newTLSWorld(t, setup, 20*day, time.Hour)
			w.closeWindow(w.Now.Add(40 * day))
			w.template = "unschedulable"
			w.passExpiry()
			for _, m := range w.Members {
				if strings.Contains(m.Workload.MemberHash+m.Pod.MemberHash, w.template) {
					t.Errorf("member %s got the pending template", m.Name)
				}
			}
			w.expect(v1alpha1.ConditionProgressing, "True WaitingForWindow")
		})
	}
}
