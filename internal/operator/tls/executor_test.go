package tls_test

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"math/big"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/execute"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	operatortls "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls"
	tlsplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/executortest"
)

var noon = time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)

// secured is a cluster that talks TLS.
func secured() observe.Observed {
	o := executortest.Observed()
	o.Now = noon
	tls := &o.Desired.Spec.Security.TLS
	tls.Client.Mode, tls.Peer.Mode = v1alpha1.ClientTLSRequired, v1alpha1.PeerTLSRequired
	tls.Certificates = v1alpha1.CertificatesSpec{Duration: metav1.Duration{Duration: 90 * time.Hour}, AuthorityDuration: metav1.Duration{Duration: 1000 * time.Hour}}
	return o
}

// usage is who talks TLS on a plane.
func usage(t *testing.T, s *executortest.Server, o observe.Observed, name state.PlaneName) certificates.Usage {
	t.Helper()
	var pods corev1.PodList
	if err := s.List(t.Context(), &pods, client.InNamespace(o.Desired.Namespace)); err != nil {
		t.Fatal(err)
	}
	workloads, err := inventory.Workloads(t.Context(), s, o.Desired)
	if err != nil {
		t.Fatal(err)
	}
	return operatortls.UsageOf(name, pods.Items, workloads)
}

func readPlane(t *testing.T, s *executortest.Server, o observe.Observed, name state.PlaneName) certificates.Plane {
	t.Helper()
	plane, err := operatortls.ReadPlane(context.Background(), s.Client, o.Desired, name, usage(t, s, o, name), o.Now)
	if err != nil {
		t.Fatal(err)
	}
	return plane
}

// applyChange does one step for the certificates of a plane as they are now.
func applyChange(t *testing.T, s *executortest.Server, o observe.Observed, name state.PlaneName, change state.CertificateChange) error {
	t.Helper()
	actor := execute.Executor{Writer: &kube.Writer{Client: s, Live: s}, Etcd: executortest.Three()}
	step := tlsplan.WriteCertificates{Plane: name, Version: readPlane(t, s, o, name).Version, Change: change}
	return actor.Do(context.Background(), o, []state.Action{step}, func(state.Action, error) {})
}

// observeCertificates are the Secrets of a plane, in a few words: who signed, and who is trusted.
func observeCertificates(t *testing.T, s *executortest.Server, o observe.Observed, name state.PlaneName, authorities map[string]string) string {
	t.Helper()
	known := func(text []byte) string {
		var names []string
		bundle, err := pki.ParseBundle(text)
		if err != nil {
			return "nobody"
		}
		for _, c := range bundle {
			key := string(pki.Bundle{c}.PEM())
			if authorities[key] == "" {
				authorities[key] = fmt.Sprintf("A%d", len(authorities)+1)
			}
			names = append(names, authorities[key])
		}
		return strings.Join(names, "+")
	}
	plane := readPlane(t, s, o, name)
	words := []string{"signs: " + known(plane.AuthoritySecret.Data[naming.KeyCertificate])}
	if next := certificates.NextPair(plane.AuthoritySecret).Certificate; len(next) > 0 {
		words = append(words, "next: "+known(next))
	}
	for _, wanted := range certificates.Certificates(o.Desired, name) {
		secret := plane.Secrets[wanted.Secret]
		if secret == nil {
			words = append(words, wanted.Secret+" missing")
			continue
		}
		leaf, err := pki.ParseLeaf(certificates.Pair(secret))
		if err != nil {
			t.Fatal(err)
		}
		by := "?"
		for text, authority := range authorities {
			bundle, err := pki.ParseBundle([]byte(text))
			if err == nil && pki.Signed(leaf, bundle[0]) {
				by = authority
			}
		}
		words = append(words, fmt.Sprintf("%s by %s trusts %s", strings.TrimPrefix(wanted.Secret, "demo-"), by, known(secret.Data[naming.KeyAuthority])))
	}
	return strings.Join(words, "; ")
}

// settle does what is due until nothing is, as the core would if all members followed at once.
func settle(t *testing.T, s *executortest.Server, o observe.Observed, name state.PlaneName) {
	t.Helper()
	for range 10 {
		plane := readPlane(t, s, o, name)
		var change state.CertificateChange
		switch {
		case plane.AuthorityDue != "":
			change = state.MakeAuthority
		case plane.Trust == state.TrustLacksNext:
			change = state.TrustAuthority
		case len(plane.SecretsDue) > 0:
			change = state.IssueCertificates
		case plane.HasNext:
			change = state.UseAuthority
		case plane.Trust == state.TrustHasOld:
			change = state.DropOldAuthorities
		default:
			return
		}
		if err := applyChange(t, s, o, name, change); err != nil {
			t.Fatalf("%s: %v", change, err)
		}
	}
	t.Fatal("it never ends")
}

// all are the Secrets of the plane of clients, alike.
func all(text string) string {
	return fmt.Sprintf("server-tls %[1]s; operator-tls %[1]s; client-tls %[1]s", text)
}

// TestAuthorityIsChanged follows the rounds, each of which is also cut off before every one of its writes: what is decided then
// leads to the same end.
func TestAuthorityIsChanged(t *testing.T) {
	o := secured()
	s := executortest.NewServer(t)
	authorities := map[string]string{}
	if err := applyChange(t, s, o, state.PlaneClient, state.MakeAuthority); err != nil {
		t.Fatal(err)
	}
	want := func(what, text string) {
		t.Helper()
		if got := strings.ReplaceAll(observeCertificates(t, s, o, state.PlaneClient, authorities), "A2+A1", "A1+A2"); got != text {
			t.Errorf("%s\ngot  %s\nwant %s", what, got, text)
		}
	}
	want("first", "signs: A1; "+all("by A1 trusts A1"))
	if plane := readPlane(t, s, o, state.PlaneClient); plane.Trust != state.TrustExact || len(plane.SecretsDue) > 0 || plane.AuthorityDue != "" {
		t.Errorf("%+v", plane.Plane)
	}
	o.Desired.Annotations = map[string]string{v1alpha1.AnnotationRotateAuthorities: "1"}
	for _, round := range []struct {
		change state.CertificateChange
		want   string
	}{
		{state.MakeAuthority, "signs: A1; next: A2; " + all("by A1 trusts A1")},
		{state.IssueCertificates, "signs: A1; next: A2; " + all("by A1 trusts A1+A2")},
		{state.UseAuthority, "signs: A2; " + all("by A1 trusts A1+A2")},
		{state.IssueCertificates, "signs: A2; " + all("by A2 trusts A1+A2")},
		{state.DropOldAuthorities, "signs: A2; " + all("by A2 trusts A1+A2")},
		{state.IssueCertificates, "signs: A2; " + all("by A2 trusts A2")},
	} {
		// Cut off before the second and the third write. The rounds that have no more than one are done then.
		for n := range 3 {
			count := 0
			s.Fail = func(verb string, _ client.Object) error {
				if verb == "get" {
					return nil
				}
				if count++; count > n {
					return executortest.ErrBroken
				}
				return nil
			}
			err := applyChange(t, s, o, state.PlaneClient, round.change)
			s.Fail = nil
			if err == nil {
				break
			}
		}
		if round.change == state.IssueCertificates {
			if err := applyChange(t, s, o, state.PlaneClient, round.change); err != nil {
				t.Fatalf("%s: %v", round.change, err)
			}
		}
		want(string(round.change), round.want)
	}
	if plane := readPlane(t, s, o, state.PlaneClient); plane.Trust != state.TrustExact || len(plane.SecretsDue) > 0 || plane.AuthorityDue != "" || plane.HasNext {
		t.Errorf("%+v", plane.Plane)
	}
}

// TestSecretsAreLost: what is left leads back to one authority, and no certificate is made by one that is not trusted.
func TestSecretsAreLost(t *testing.T) {
	for name, test := range map[string]struct {
		// begun is whether the authority is being changed: trusted by all, not used.
		begun bool
		gone  []string
		// next is what is done first, want what is there after that.
		next state.CertificateChange
		want string
	}{
		"a member's":                     {false, []string{"server-tls"}, state.IssueCertificates, "signs: A1; " + all("by A1 trusts A1")},
		"a member's, amid a change":      {true, []string{"server-tls"}, state.IssueCertificates, "signs: A1; next: A2; " + all("by A1 trusts A1+A2")},
		"the authority":                  {false, []string{"client-ca"}, state.MakeAuthority, "signs: nobody; next: A2; " + all("by A1 trusts A1")},
		"the authority, amid a change":   {true, []string{"client-ca"}, state.MakeAuthority, "signs: nobody; next: A3; " + all("by A1 trusts A1+A2")},
		"the authority and a client's":   {false, []string{"client-ca", "client-tls"}, state.MakeAuthority, "signs: nobody; next: A2; server-tls by A1 trusts A1; operator-tls by A1 trusts A1; demo-client-tls missing"},
		"the authority and the members'": {false, []string{"client-ca", "server-tls"}, state.MakeAuthority, "signs: A2; " + all("by A2 trusts A2")},
	} {
		t.Run(name, func(t *testing.T) {
			o, s, authorities := secured(), executortest.NewServer(t), map[string]string{}
			o.Desired.EtcdCluster = o.Desired.DeepCopy()
			settle(t, s, o, state.PlaneClient)
			observeCertificates(t, s, o, state.PlaneClient, authorities)
			if test.begun {
				o.Desired.Annotations = map[string]string{v1alpha1.AnnotationRotateAuthorities: "1"}
				for _, change := range []state.CertificateChange{state.MakeAuthority, state.IssueCertificates} {
					if err := applyChange(t, s, o, state.PlaneClient, change); err != nil {
						t.Fatal(err)
					}
				}
				observeCertificates(t, s, o, state.PlaneClient, authorities)
			}
			for _, secret := range test.gone {
				if err := s.Delete(t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-" + secret}}); err != nil {
					t.Fatal(err)
				}
			}
			if err := applyChange(t, s, o, state.PlaneClient, test.next); err != nil {
				t.Fatal(err)
			}
			got := observeCertificates(t, s, o, state.PlaneClient, authorities)
			if strings.ReplaceAll(got, "A2+A1", "A1+A2") != test.want {
				t.Errorf("\ngot  %s\nwant %s", got, test.want)
			}
			settle(t, s, o, state.PlaneClient)
			if plane := readPlane(t, s, o, state.PlaneClient); len(plane.Trusted) != 1 || plane.Authority == nil {
				t.Errorf("in the end %d authorities are trusted", len(plane.Trusted))
			}
		})
	}
}

// TestLostWhileMembersRun: members that run would not understand what a new authority signs, so that none is made.
func TestLostWhileMembersRun(t *testing.T) {
	o := secured()
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-0-0", Labels: o.Desired.Names().Selector()}, Spec: corev1.PodSpec{
		Containers: []corev1.Container{{Name: naming.ContainerName, Args: []string{"--listen-client-urls=https://0.0.0.0:2379", "--listen-peer-urls=http://0.0.0.0:2382"}}},
	}}
	s := executortest.NewServer(t, pod)
	if err := applyChange(t, s, o, state.PlaneClient, state.MakeAuthority); !executortest.IsStale(err) {
		t.Error(err)
	}
	// Among each other they talk without.
	if err := applyChange(t, s, o, state.PlanePeer, state.MakeAuthority); err != nil {
		t.Error(err)
	}
}

// running makes a pod of a member that trusts whom members of the plane are to trust now.
func running(t *testing.T, s *executortest.Server, o observe.Observed, plane state.PlaneName, member string) {
	t.Helper()
	name := "demo-trust-" + member
	trusted := string(readPlane(t, s, o, plane).Trusted.PEM())
	config := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}, Data: map[string]string{resources.TrustKey(plane): trusted}}
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: member + "-0", Labels: o.Desired.Names().Selector()}, Spec: corev1.PodSpec{
		Containers: []corev1.Container{{Name: naming.ContainerName, Args: []string{"--listen-client-urls=https://0.0.0.0:2379", "--listen-peer-urls=https://0.0.0.0:2380"}}},
		Volumes: []corev1.Volume{{Name: resources.TrustVolume, VolumeSource: corev1.VolumeSource{ConfigMap: &corev1.ConfigMapVolumeSource{
			LocalObjectReference: corev1.LocalObjectReference{Name: name},
		}}}},
	}}
	for _, object := range []client.Object{config, pod} {
		_ = s.Delete(t.Context(), object)
		object.SetResourceVersion("")
		if err := s.Create(t.Context(), object); err != nil {
			t.Fatal(err)
		}
	}
}

// TestAnOldCopyIsPutBack: the authorities that running members trust count for more than those in the Secret. An authority that was put back
// signs only once all members trust it, and they trust the authority of the certificates in use as long as these are in use.
func TestAnOldCopyIsPutBack(t *testing.T) {
	o, s, authorities := secured(), executortest.NewServer(t), map[string]string{}
	o.Desired.EtcdCluster = o.Desired.DeepCopy()
	settle(t, s, o, state.PlanePeer)
	old := readPlane(t, s, o, state.PlanePeer).AuthoritySecret.DeepCopy()
	observeCertificates(t, s, o, state.PlanePeer, authorities)
	o.Desired.Annotations = map[string]string{v1alpha1.AnnotationRotateAuthorities: "1"}
	settle(t, s, o, state.PlanePeer)
	observeCertificates(t, s, o, state.PlanePeer, authorities)
	for _, member := range []string{"demo-0", "demo-1"} {
		running(t, s, o, state.PlanePeer, member)
	}
	present := readPlane(t, s, o, state.PlanePeer).AuthoritySecret
	present.Data = old.Data
	if err := s.Update(t.Context(), present); err != nil {
		t.Fatal(err)
	}
	plane := readPlane(t, s, o, state.PlanePeer)
	if plane.Authority != nil || !plane.HasNext || plane.Trust != state.TrustHasOld || len(plane.Trusted) != 2 || plane.AuthorityDue != "" || fmt.Sprint(plane.SecretsDue) != "[demo-peer-tls]" {
		t.Fatalf("trusted are %d: %+v", len(plane.Trusted), plane.Plane)
	}
	if err := applyChange(t, s, o, state.PlanePeer, state.IssueCertificates); err != nil {
		t.Fatal(err)
	}
	if got, want := observeCertificates(t, s, o, state.PlanePeer, authorities), "signs: A1; peer-tls by A2 trusts A1+A2"; strings.ReplaceAll(got, "A2+A1", "A1+A2") != want {
		t.Errorf("\ngot  %s\nwant %s", got, want)
	}
	// The first member follows, then the other.
	running(t, s, o, state.PlanePeer, "demo-0")
	if plane := readPlane(t, s, o, state.PlanePeer); plane.Authority != nil || len(plane.Trusted) != 2 {
		t.Errorf("halfway: %+v", plane.Plane)
	}
	running(t, s, o, state.PlanePeer, "demo-1")
	settle(t, s, o, state.PlanePeer)
	if got, want := observeCertificates(t, s, o, state.PlanePeer, authorities), "signs: A1; peer-tls by A1 trusts A1"; got != want {
		t.Errorf("\ngot  %s\nwant %s", got, want)
	}
}

// TestAnExpiredAuthority signs nothing. If members run, another CA can replace it; if none does, all is made anew.
func TestAnExpiredAuthority(t *testing.T) {
	o, s := secured(), executortest.NewServer(t)
	settle(t, s, o, state.PlanePeer)
	running(t, s, o, state.PlanePeer, "demo-0")
	o.Now = o.Now.Add(1001 * time.Hour)
	if plane := readPlane(t, s, o, state.PlanePeer); plane.LostSecrets != "" || !plane.CanReplaceCA || plane.Expired.Secret != "demo-peer-ca" || len(plane.SecretsDue) > 0 {
		t.Errorf("%+v", plane.Plane)
	}
	if err := s.Delete(t.Context(), &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-0-0"}}); err != nil {
		t.Fatal(err)
	}
	settle(t, s, o, state.PlanePeer)
	if plane := readPlane(t, s, o, state.PlanePeer); plane.LostSecrets != "" || plane.Trust != state.TrustExact || len(plane.SecretsDue) > 0 || o.Now.After(plane.Expires) {
		t.Errorf("%+v", plane.Plane)
	}
}

// worn is a certificate as earlier operators made it: from a moment on that their clock said.
func worn(t *testing.T, by pki.Authority, r pki.Request, from, until time.Time) pki.Pair {
	t.Helper()
	signer, err := tls.X509KeyPair(by.Certificate, by.Key)
	if err != nil {
		t.Fatal(err)
	}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: r.CommonName}, DNSNames: r.DNSNames, IPAddresses: r.IPAddresses, SerialNumber: big.NewInt(7),
		NotBefore: from, NotAfter: until, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth, x509.ExtKeyUsageServerAuth},
	}
	made, err := x509.CreateCertificate(rand.Reader, template, signer.Leaf, key.Public(), signer.PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	encoded, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		t.Fatal(err)
	}
	return pki.Pair{
		Certificate: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: made}),
		Key:         pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: encoded}),
	}
}

// show puts a certificate into the Secret of the members.
func show(t *testing.T, s *executortest.Server, o observe.Observed, plane state.PlaneName, pair pki.Pair) {
	t.Helper()
	secret := readPlane(t, s, o, plane).Secrets[certificates.Certificates(o.Desired, plane)[0].Secret]
	secret.Data[naming.KeyCertificate], secret.Data[naming.KeyPrivate] = pair.Certificate, pair.Key
	if err := s.Update(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
}

// TestClocksOfOperators: one that is ahead makes certificates that are accepted now; what an earlier operator made for later is made
// again; and one that is behind keeps the authority.
func TestClocksOfOperators(t *testing.T) {
	o, s := secured(), executortest.NewServer(t)
	o.Desired.EtcdCluster = o.Desired.DeepCopy()
	o.Now = noon.Add(5 * time.Hour)
	settle(t, s, o, state.PlanePeer)
	running(t, s, o, state.PlanePeer, "demo-0")
	o.Now = noon
	members := certificates.Certificates(o.Desired, state.PlanePeer)[0]
	accepted := func() error {
		plane := readPlane(t, s, o, state.PlanePeer)
		return plane.Trusted.Accepts(certificates.Pair(plane.Secrets[members.Secret]), members.Request, noon)
	}
	plane := readPlane(t, s, o, state.PlanePeer)
	if err := accepted(); err != nil || len(plane.SecretsDue) > 0 || plane.AuthorityDue != "" || !plane.ValidFrom.IsZero() {
		t.Errorf("made by a clock that was ahead: %v, %+v", err, plane.Plane)
	}

	show(t, s, o, state.PlanePeer, worn(t, *plane.Authority, members.Request, noon.Add(3*time.Hour), noon.Add(90*time.Hour)))
	if plane = readPlane(t, s, o, state.PlanePeer); fmt.Sprint(plane.SecretsDue) != "[demo-peer-tls]" {
		t.Errorf("due is %v although members show what is not valid yet", plane.SecretsDue)
	}
	settle(t, s, o, state.PlanePeer)
	if err := accepted(); err != nil {
		t.Error(err)
	}

	o.Now = noon.Add(-500 * time.Hour)
	plane = readPlane(t, s, o, state.PlanePeer)
	if plane.Authority == nil || plane.AuthorityDue != "" || len(plane.SecretsDue) > 0 || plane.Trust != state.TrustExact || plane.ValidFrom.IsZero() {
		t.Errorf("by a clock that is behind: %+v", plane.Plane)
	}
}

// TestAYoungAuthorityOfOnesOwn: it has not been valid for longer than what it signs, and takes the place of the old one all the same. One
// that is not valid yet waits.
func TestAYoungAuthorityOfOnesOwn(t *testing.T) {
	o, s := secured(), executortest.NewServer(t)
	settle(t, s, o, state.PlanePeer)
	own, err := pki.NewAuthority("own", o.Now.Add(100*time.Hour), time.Hour*1000)
	if err != nil || !own.Bundle[0].NotBefore.Equal(o.Now) {
		t.Fatalf("%v, %v", own.Bundle[0].NotBefore, err)
	}
	secret := readPlane(t, s, o, state.PlanePeer).AuthoritySecret
	secret.Data[naming.KeyCertificate], secret.Data[naming.KeyPrivate] = own.Certificate, own.Key
	if err := s.Update(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	if plane := readPlane(t, s, o, state.PlanePeer); !plane.NextValidFrom.Equal(o.Now) {
		t.Errorf("it is valid from %v on", plane.NextValidFrom)
	}
	settle(t, s, o, state.PlanePeer)
	show(t, s, o, state.PlanePeer, worn(t, own, certificates.Certificates(o.Desired, state.PlanePeer)[0].Request, o.Now.Add(-5*time.Minute), o.Now.Add(90*time.Hour)))
	if plane := readPlane(t, s, o, state.PlanePeer); !plane.SignedByAuthority() || len(plane.SecretsDue) > 0 {
		t.Errorf("the certificate of members is not taken for one of the new authority: %+v", plane.Plane)
	}
}

// TestMembersOfAnEarlierCluster: nothing has got lost while they end, and nothing is made.
func TestMembersOfAnEarlierCluster(t *testing.T) {
	o := secured()
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-0-0", Labels: o.Desired.Names().Selector()}, Spec: corev1.PodSpec{
		Containers: []corev1.Container{{Name: naming.ContainerName, Args: []string{"--listen-client-urls=https://0.0.0.0:2379", "--initial-cluster-token=default-demo-uid-0"}}},
	}}
	s := executortest.NewServer(t, pod)
	if plane := readPlane(t, s, o, state.PlaneClient); plane.LostSecrets != "" || !plane.EarlierLeaving {
		t.Errorf("%+v", plane.Plane)
	}
	if err := applyChange(t, s, o, state.PlaneClient, state.MakeAuthority); !executortest.IsStale(err) {
		t.Error(err)
	}
	pod.Spec.Containers[0].Args[1] = "--initial-cluster-token=" + o.Desired.Token()
	if plane := readPlane(t, executortest.NewServer(t, pod), o, state.PlaneClient); plane.LostSecrets == "" || plane.EarlierLeaving {
		t.Errorf("of this one: %+v", plane.Plane)
	}
}

// TestSecretsFromBeforeTheCluster: no member begins with an authority that is nobody's, whatever else is in its Secret.
func TestSecretsFromBeforeTheCluster(t *testing.T) {
	o := secured()
	own, err := pki.NewAuthority("own", o.Now, time.Hour*1000)
	if err != nil {
		t.Fatal(err)
	}
	secret := certificates.Secret(o.Desired, "demo-client-ca", own.Pair, own.Certificate)
	secret.OwnerReferences = nil
	s := executortest.NewServer(t, secret)
	if plane := readPlane(t, s, o, state.PlaneClient); plane.Problem.Reason != v1alpha1.ReasonNameTaken || plane.Trust != state.TrustMissing {
		t.Errorf("%+v", plane.Plane)
	}
	// The Secret of a cluster that has members is adopted, even if they are stopped.
	s = executortest.NewServer(t, secret, o.Desired.StatefulSet(resources.Member{Name: "demo-0", Start: state.StartSealed, Stopped: true}))
	if plane := readPlane(t, s, o, state.PlaneClient); !plane.Problem.IsZero() || len(plane.Orphans) != 1 {
		t.Errorf("orphans %v: %+v", plane.Orphans, plane.Plane)
	}
}

// TestACertificateThatCannotBeWrittenHoldsNothingUp: what disrupts comes all the same.
func TestACertificateThatCannotBeWrittenHoldsNothingUp(t *testing.T) {
	o, s := secured(), executortest.NewServer(t)
	s.Fail = func(verb string, object client.Object) error {
		if _, is := object.(*corev1.Secret); is && verb != "get" {
			return executortest.ErrBroken
		}
		return nil
	}
	m := executortest.Three()
	o.Endpoints = executortest.Observed().Endpoints
	actor := execute.Executor{Writer: &kube.Writer{Client: s, Live: s}, Etcd: m}
	write := tlsplan.WriteCertificates{Plane: state.PlanePeer, Version: readPlane(t, s, o, state.PlanePeer).Version, Change: state.MakeAuthority}
	err := actor.Do(t.Context(), o, []state.Action{write, plan.DisarmAlarm{ID: "d", Alarm: "NOSPACE", Via: "demo-0"}}, func(state.Action, error) {})
	if err == nil || len(m.Asked) != 1 {
		t.Errorf("%v, asked %v", err, m.Asked)
	}
}

// TestAnAuthorityOfOnesOwn: one that someone puts into the Secret is trusted before it signs.
func TestAnAuthorityOfOnesOwn(t *testing.T) {
	o, s, authorities := secured(), executortest.NewServer(t), map[string]string{}
	settle(t, s, o, state.PlanePeer)
	observeCertificates(t, s, o, state.PlanePeer, authorities)
	own, err := pki.NewAuthority("own", o.Now, time.Hour*1000)
	if err != nil {
		t.Fatal(err)
	}
	secret := readPlane(t, s, o, state.PlanePeer).AuthoritySecret
	secret.Data[naming.KeyCertificate], secret.Data[naming.KeyPrivate] = own.Certificate, own.Key
	if err := s.Update(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	plane := readPlane(t, s, o, state.PlanePeer)
	if plane.Trust != state.TrustLacksNext || plane.Authority != nil || !plane.HasNext || len(plane.SecretsDue) > 0 {
		t.Fatalf("%+v", plane.Plane)
	}
	if err := applyChange(t, s, o, state.PlanePeer, state.TrustAuthority); err != nil {
		t.Fatal(err)
	}
	if got, want := observeCertificates(t, s, o, state.PlanePeer, authorities), "signs: nobody; next: A2; peer-tls by A1 trusts A1"; got != want {
		t.Errorf("\ngot  %s\nwant %s", got, want)
	}
	settle(t, s, o, state.PlanePeer)
	if got, want := observeCertificates(t, s, o, state.PlanePeer, authorities), "signs: A2; peer-tls by A2 trusts A2"; got != want {
		t.Errorf("\ngot  %s\nwant %s", got, want)
	}
}

// TestDueCertificates: certificates are made again when they are old, when they are gone, and when they are to say something else.
func TestDueCertificates(t *testing.T) {
	for name, test := range map[string]struct {
		change func(t *testing.T, s *executortest.Server, o *observe.Observed)
		due    string
	}{
		"nothing":    {func(*testing.T, *executortest.Server, *observe.Observed) {}, "[]"},
		"almost old": {func(_ *testing.T, _ *executortest.Server, o *observe.Observed) { o.Now = noon.Add(59 * time.Hour) }, "[]"},
		"old":        {func(_ *testing.T, _ *executortest.Server, o *observe.Observed) { o.Now = noon.Add(61 * time.Hour) }, "[demo-server-tls demo-operator-tls demo-client-tls]"},
		"another name": {func(_ *testing.T, _ *executortest.Server, o *observe.Observed) {
			o.Desired.Spec.Security.TLS.Client.DNSNames = []string{"a"}
		}, "[demo-server-tls]"},
		"another address": {func(_ *testing.T, _ *executortest.Server, o *observe.Observed) {
			o.Desired.Spec.Security.TLS.Client.IPAddresses = []string{"192.0.2.1"}
		}, "[demo-server-tls]"},
		"one is gone": {func(t *testing.T, s *executortest.Server, o *observe.Observed) {
			if err := s.Delete(t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-client-tls"}}); err != nil {
				t.Fatal(err)
			}
		}, "[demo-client-tls]"},
		"one is not readable": {func(t *testing.T, s *executortest.Server, o *observe.Observed) {
			secret := readPlane(t, s, *o, state.PlaneClient).Secrets["demo-operator-tls"]
			secret.Data[naming.KeyPrivate] = []byte("nonsense")
			if err := s.Update(t.Context(), secret); err != nil {
				t.Fatal(err)
			}
		}, "[demo-operator-tls]"},
	} {
		t.Run(name, func(t *testing.T) {
			o, s := secured(), executortest.NewServer(t)
			o.Desired.EtcdCluster = o.Desired.DeepCopy()
			if err := applyChange(t, s, o, state.PlaneClient, state.MakeAuthority); err != nil {
				t.Fatal(err)
			}
			test.change(t, s, &o)
			plane := readPlane(t, s, o, state.PlaneClient)
			if got := fmt.Sprint(plane.SecretsDue); got != test.due {
				t.Errorf("due: %s, want %s", got, test.due)
			}
			if len(plane.SecretsDue) == 0 {
				return
			}
			if err := applyChange(t, s, o, state.PlaneClient, state.IssueCertificates); err != nil {
				t.Fatal(err)
			}
			if plane = readPlane(t, s, o, state.PlaneClient); len(plane.SecretsDue) > 0 || plane.Trust != state.TrustExact {
				t.Errorf("afterwards %v are due, trust %v", plane.SecretsDue, plane.Trust)
			}
		})
	}
}

// TestCertificatesOfAStaleDecision: Secrets that have changed since are left alone, and so are another's.
func TestCertificatesOfAStaleDecision(t *testing.T) {
	o, s := secured(), executortest.NewServer(t)
	actor := execute.Executor{Writer: &kube.Writer{Client: s, Live: s}, Etcd: executortest.Three()}
	step := tlsplan.WriteCertificates{Plane: state.PlanePeer, Version: "another", Change: state.MakeAuthority}
	if err := actor.Do(t.Context(), o, []state.Action{step}, func(state.Action, error) {}); !executortest.IsStale(err) {
		t.Error(err)
	}
	s = executortest.NewServer(t, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-peer-tls"}})
	earlier := certificates.Secret(o.Desired, "demo-peer-ca", pki.Pair{}, nil)
	earlier.OwnerReferences[0].UID = "uid-0"
	if plane := readPlane(t, executortest.NewServer(t, earlier), o, state.PlanePeer); !plane.EarlierLeaving || !plane.Problem.IsZero() {
		t.Errorf("of an earlier cluster: leaving %v, %v", plane.EarlierLeaving, plane.Problem)
	}
	if plane := readPlane(t, s, o, state.PlanePeer); plane.EarlierLeaving || plane.Problem.Reason != v1alpha1.ReasonNameTaken || !strings.Contains(plane.Problem.Message, "demo-peer-tls") {
		t.Errorf("%v", plane.Problem)
	}
}

func TestPeerURLMoves(t *testing.T) {
	l := executortest.Three()
	l.Live.List.Members[0].WantedPeerURL = "https://x:2380"
	step := plan.MovePeerURL{Member: "demo-0", ID: "a", URL: "https://x:2380", Via: "demo-0", ExpectedIDs: []string{"a", "b", "c"}}
	if _, err := executortest.NewServer(t).Do(l, step); err != nil || len(l.Asked) != 1 || l.Asked[0] != "MovePeerURL http://10.0.0.1:2379 a https://x:2380" {
		t.Errorf("%v, asked %v", err, l.Asked)
	}
	l = executortest.Three()
	l.Live.List.Members[0].Learner = true
	if _, err := executortest.NewServer(t).Do(l, step); !executortest.IsStale(err) || len(l.Asked) > 0 {
		t.Errorf("of a learner: %v, asked %v", err, l.Asked)
	}
	step.ExpectedIDs = []string{"a", "b"}
	if _, err := executortest.NewServer(t).Do(l, step); !executortest.IsStale(err) {
		t.Error(err)
	}
}

// The plan can see a next CA that the executor does not, while the pod of a removed member is going away.
func TestRotationStage_NeedsItsCA(t *testing.T) {
	o, s := secured(), executortest.NewServer(t)
	settle(t, s, o, state.PlanePeer)
	before := readPlane(t, s, o, state.PlanePeer).Version
	for _, change := range []state.CertificateChange{state.UseAuthority, state.TrustAuthority} {
		if err := applyChange(t, s, o, state.PlanePeer, change); !executortest.IsStale(err) {
			t.Fatalf("%s without a next CA: %v", change, err)
		}
	}
	if after := readPlane(t, s, o, state.PlanePeer); after.Version != before || after.Authority == nil {
		t.Errorf("the Secrets have changed: %+v", after.Plane)
	}
	if err := applyChange(t, s, o, state.PlanePeer, state.MakeAuthority); err != nil {
		t.Fatal(err)
	}
	if err := applyChange(t, s, o, state.PlanePeer, state.DropOldAuthorities); !executortest.IsStale(err) {
		t.Errorf("dropping the old CAs before the next one signs: %v", err)
	}
}
