package decision_test

import (
	"bytes"
	"crypto/x509"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	tlsplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

const (
	day = 24 * time.Hour
	// kubeletDelay is how long running pods keep the previous content of a Secret.
	kubeletDelay = 90 * time.Second
	// busyStep is the simulated time between two reconciles while something changes.
	busyStep = 5 * time.Second
)

// tlsSetup is the source of the certificates for client TLS or peer TLS.
type tlsSetup struct {
	plane  state.PlaneName
	source string
}

func (s tlsSetup) String() string { return string(s.plane) + " TLS from " + s.source }

func tlsSetups() (all []tlsSetup) {
	for _, source := range []string{"operator", "ca", "secrets", "cert-manager"} {
		all = append(all, tlsSetup{state.PlaneClient, source}, tlsSetup{state.PlanePeer, source})
	}
	return all
}

// tlsWorld adds real certificates to a world of three members. Like etcd, a member reads its trusted CAs only at startup.
type tlsWorld struct {
	*world
	tlsSetup
	t       *testing.T
	cluster resources.Cluster
	secrets map[string]*corev1.Secret
	// bundles are the trust bundles by their hash. A member hash consists of that hash, "#" and the template.
	bundles  map[string]pki.Bundle
	template string
	// leaf is the members' certificate since issuedAt, and previous the one before.
	leaf, previous *x509.Certificate
	issuedAt       time.Time
	// expiry is when the first CA expires.
	expiry time.Time
	// steps records when each step was first taken.
	steps map[string]time.Time
	// adjust changes each observation, and broken reports the pods that do not start.
	adjust func(*state.Observation)
	broken func(*state.Member) bool
}

// newTLSWorld returns a healthy cluster whose CA expires after the given time.
func newTLSWorld(t *testing.T, setup tlsSetup, left, overlap time.Duration) *tlsWorld {
	t.Helper()
	w := &tlsWorld{
		world: newWorld(), tlsSetup: setup, t: t, secrets: map[string]*corev1.Secret{}, bundles: map[string]pki.Bundle{},
		adjust: func(*state.Observation) {}, broken: func(*state.Member) bool { return false }, steps: map[string]time.Time{},
	}
	w.expiry, w.cluster = w.Now.Add(left), clusterWith(setup, overlap)
	now := w.Now
	w.Now = w.expiry.Add(-w.cluster.Spec.Security.TLS.Certificates.AuthorityDuration.Duration)
	w.provideCA()
	w.write(state.MakeAuthority)
	w.Now = now
	w.write(state.IssueCertificates)
	w.examine()
	w.previous = w.leaf
	w.tell("member demo-0..2 settled")
	w.tell("etcd leader=demo-0")
	clear(w.steps)
	return w
}

func clusterWith(setup tlsSetup, overlap time.Duration) resources.Cluster {
	cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo", UID: "uid-1"}}
	tls := &cluster.Spec.Security.TLS
	tls.Client.Mode, tls.Peer.Mode = v1alpha1.ClientTLSRequired, v1alpha1.PeerTLSRequired
	tls.Certificates = v1alpha1.CertificatesSpec{
		Duration: metav1.Duration{Duration: 90 * day}, AuthorityDuration: metav1.Duration{Duration: 365 * day},
		Overlap: &metav1.Duration{Duration: overlap},
	}
	switch given := (v1alpha1.CertificateSecret{Name: "given"}); setup.source {
	case "ca":
		tls.Client.Source, tls.Peer.Source = &v1alpha1.ClientCertificateSource{CA: &given}, &v1alpha1.PeerCertificateSource{CA: &given}
	case "secrets":
		tls.Client.Source = &v1alpha1.ClientCertificateSource{Secrets: &v1alpha1.ClientCertificateSecrets{
			Server: given, Operator: v1alpha1.CertificateSecret{Name: "given-operator"},
		}}
		tls.Peer.Source = &v1alpha1.PeerCertificateSource{Secrets: &v1alpha1.PeerCertificateSecrets{Member: given}}
	case "cert-manager":
		issuer := &v1alpha1.CertManagerSource{IssuerRef: v1alpha1.IssuerReference{Name: "issuer"}}
		tls.Client.Source = &v1alpha1.ClientCertificateSource{CertManager: issuer}
		tls.Peer.Source = &v1alpha1.PeerCertificateSource{CertManager: issuer}
	}
	return resources.Cluster{EtcdCluster: cluster, Domain: "cluster.local"}
}

// provideCA puts a CA that is valid for a year into the source. Certificates from other issuers outlive their CA.
func (w *tlsWorld) provideCA() {
	ca, err := pki.NewAuthority("given", w.Now, 365*day)
	must(err)
	if w.source == "ca" {
		w.secrets["given"] = certificates.Secret(w.cluster, "given", ca.Pair, ca.Certificate)
	}
	ca.Bundle[0].NotAfter = w.Now.Add(1000 * day)
	for _, wanted := range certificates.Certificates(w.cluster, w.plane) {
		if wanted.From != "" {
			wanted.Request.Life = 500 * day
			pair, err := ca.Issue(wanted.Request, w.Now)
			must(err)
			w.secrets[wanted.From] = certificates.Secret(w.cluster, wanted.From, pair, ca.Certificate)
		}
	}
}

// examine reads the Secrets, and derives the member hash from the trust bundle.
func (w *tlsWorld) examine() certificates.Plane {
	found := certificates.Found{Secrets: w.secrets, Usage: certificates.Usage{TrustByMember: map[string]string{}}}
	for _, m := range w.Members {
		found.Usage.Stopped = found.Usage.Stopped || m.Workload.Stopped
		if hash := m.Pod.MemberHash; m.Pod.Exists {
			found.Usage.Any, found.Usage.TrustByMember[m.Name] = true, hash
			found.Usage.Tokens = []string{w.cluster.Token()}
			found.Trust = append(found.Trust, &corev1.ConfigMap{
				ObjectMeta: metav1.ObjectMeta{Name: hash},
				Data:       map[string]string{resources.TrustKey(w.plane): string(w.bundles[trustOf(hash)].PEM())},
			})
		}
	}
	p, err := certificates.Examine(w.cluster, w.plane, found, w.Now)
	must(err)
	p.RequestsDue, p.NewestInUse = "", w.Now.Sub(w.issuedAt) >= kubeletDelay
	w.trust = naming.Hash(p.Trusted.PEM())
	w.hash, w.bundles[w.trust] = w.trust+"#"+w.template, p.Trusted
	w.wish()
	return p
}

func trustOf(memberHash string) string {
	trust, _, _ := strings.Cut(memberHash, "#")
	return trust
}

func (w *tlsWorld) write(change state.CertificateChange) {
	p := w.examine()
	writes, err := p.Change(change)
	must(err)
	for _, write := range writes {
		w.secrets[write.Secret.Name] = write.Secret
	}
	leaf, err := pki.ParseLeaf(certificates.Pair(w.secrets[certificates.Certificates(w.cluster, w.plane)[0].Secret]))
	must(err)
	if !leaf.Equal(w.leaf) {
		w.leaf, w.previous, w.issuedAt = leaf, w.leaf, w.Now
	}
}

// connects reports whether a member presents a valid certificate, and accepts the newest certificates of others.
func (w *tlsWorld) connects(m *state.Member) bool {
	accepts := func(bundle pki.Bundle, leaf *x509.Certificate) bool {
		return !w.Now.After(leaf.NotAfter) && slices.ContainsFunc(bundle, func(ca *x509.Certificate) bool {
			return bytes.Equal(ca.SubjectKeyId, leaf.AuthorityKeyId) && !w.Now.After(ca.NotAfter)
		})
	}
	presented := w.leaf
	if m.Pod.Created.Before(w.issuedAt) && w.Now.Sub(w.issuedAt) < kubeletDelay {
		presented = w.previous
	}
	return accepts(w.bundles[w.trust], presented) && accepts(w.bundles[trustOf(m.Pod.MemberHash)], w.leaf)
}

// cutOff returns the running members whose TLS handshakes fail.
func (w *tlsWorld) cutOff() (names []string) {
	for i := range w.Members {
		if m := &w.Members[i]; m.Pod.Running && !w.connects(m) {
			names = append(names, m.Name)
		}
	}
	return names
}

// updateMembers starts the pods that were created a while ago, and lets the members respond as their certificates allow.
func (w *tlsWorld) updateMembers() {
	var voting []string
	for i := range w.Members {
		m := &w.Members[i]
		if m.Pod.Exists && !m.Pod.Running && w.Now.Sub(m.Pod.Created) >= 2*busyStep && !w.broken(m) {
			w.tellPod(m, "running")
		}
		if m.Pod.Running && (w.plane == state.PlaneClient || w.connects(m)) {
			voting = append(voting, m.Name)
		}
	}
	if len(voting) < 2 {
		w.leader, voting = "", nil
	} else if !slices.Contains(voting, w.leader) {
		w.leader = voting[0]
	}
	for i := range w.Members {
		m, a := &w.Members[i], w.answers[w.Members[i].Name]
		m.Pod.Ready = slices.Contains(voting, m.Name)
		a.leaderless, a.silent = !m.Pod.Ready, w.plane == state.PlaneClient && !w.connects(m)
	}
}

// reconcile decides once and runs the actions. It reports whether anything is changing.
func (w *tlsWorld) reconcile() (busy bool) {
	p := w.examine()
	w.updateMembers()
	o := w.observe()
	o.Planes = []state.Plane{p.Plane}
	for i := range o.Members {
		m := &o.Members[i]
		m.Workload.TrustsCAs, m.Pod.TrustsCAs = trustOf(m.Workload.MemberHash) == w.trust, trustOf(m.Pod.MemberHash) == w.trust
	}
	w.adjust(&o)
	d := decision.Decide(o)
	w.Cluster.Recorded, w.decision = d.Report, d
	w.decision.Actions = nil
	for _, action := range d.Actions {
		if step := action.Describe().Step; w.steps[step].IsZero() {
			w.steps[step] = w.Now
		}
		switch step := action.(type) {
		case tlsplan.WriteCertificates:
			w.write(step.Change)
		case plan.AdoptObject: // An admission policy rejects it.
			continue
		default:
			w.decision.Actions = append(w.decision.Actions, action)
		}
		busy = true
	}
	w.act()
	starting := slices.ContainsFunc(w.Members, func(m state.Member) bool { return m.Pod.Exists && !m.Pod.Running })
	return busy || starting
}

// runUntil reconciles until a point in time, and calls check after each reconcile. Idle periods pass in steps that get
// shorter toward the expiry.
func (w *tlsWorld) runUntil(end time.Time, check func()) {
	for range 2000 {
		busy := w.reconcile()
		if check(); !w.Now.Before(end) {
			return
		}
		step := max(4*busyStep, w.expiry.Sub(w.Now).Abs()/3)
		if busy {
			step = busyStep
		} else if w.Now.Sub(w.issuedAt) < kubeletDelay {
			step = kubeletDelay / 2
		}
		w.Now = w.Now.Add(min(step, end.Sub(w.Now)).Truncate(time.Second))
	}
	w.t.Fatalf("the cluster does not settle: %s", w.condition(v1alpha1.ConditionProgressing).Message)
}

// passExpiry reconciles until after the expiry of the first CA, and fails if a handshake fails or two members are down.
func (w *tlsWorld) passExpiry() {
	w.t.Helper()
	w.runUntil(w.expiry.Add(3*time.Minute), func() {
		if names := w.cutOff(); len(names) > 0 {
			w.t.Fatalf("%s before the expiry, handshakes with %v fail: %s", w.expiry.Sub(w.Now), names, w.condition(v1alpha1.ConditionProgressing).Message)
		}
		w.checkOneAtATime()
	})
}

func (w *tlsWorld) checkOneAtATime() {
	down := slices.DeleteFunc(slices.Clone(w.Members), func(m state.Member) bool { return m.Pod.Running || m.Workload.Stopped })
	if len(down) > 1 {
		w.t.Fatalf("%d members are down", len(down))
	}
}

func (w *tlsWorld) condition(kind string) reporting.Condition {
	c, _ := w.Cluster.Recorded.Condition(kind)
	return c
}
