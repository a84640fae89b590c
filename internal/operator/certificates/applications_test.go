package certificates_test

import (
	"bytes"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/clientpods"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

const day = 24 * time.Hour

// issuer keeps the Secrets for client TLS up to date while time passes.
type issuer struct {
	*testing.T
	resources.Cluster
	found certificates.Found
	now   time.Time
}

func newIssuer(t *testing.T, duration time.Duration) *issuer {
	t.Helper()
	i := &issuer{T: t, Cluster: secured(), found: certificates.Found{Secrets: map[string]*corev1.Secret{}}, now: noon}
	i.Spec.Security.TLS.Certificates.AuthorityDuration.Duration = 3650 * day
	i.Spec.Security.Auth.Users = []v1alpha1.AuthUser{{Name: "web"}, {Name: "app", PasswordSecret: &v1alpha1.AuthPasswordSecret{}}}
	i.Spec.Security.TLS.Certificates.Duration.Duration = duration
	i.do(state.MakeAuthority)
	return i
}

func (i *issuer) examine() *certificates.Plane {
	plane, err := certificates.Examine(i.Cluster, state.PlaneClient, i.found, i.now)
	if err != nil {
		i.Fatal(err)
	}
	return &plane
}

func (i *issuer) do(changes ...state.CertificateChange) {
	for _, change := range changes {
		writes, err := i.examine().Change(change)
		if err != nil {
			i.Fatal(err)
		}
		for _, write := range writes {
			write.Secret.CreationTimestamp.Time = noon
			i.found.Secrets[write.Secret.Name] = write.Secret
		}
	}
}

func (i *issuer) pass(days int) {
	for range days {
		i.now = i.now.Add(day)
		i.do(state.IssueCertificates)
	}
}

func (i *issuer) remaining(secret string) time.Duration {
	leaf, err := pki.ParseLeaf(certificates.Pair(i.found.Secrets[secret]))
	if err != nil {
		i.Fatal(err)
	}
	return leaf.NotAfter.Sub(i.now)
}

// expectNamed checks whether a pod that has started on a day is reported.
func (i *issuer) expectNamed(startDay int, want bool) {
	i.Helper()
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(noon.Add(time.Duration(startDay) * day))}}
	pod := &corev1.Pod{
		Spec: corev1.PodSpec{
			Volumes:    []corev1.Volume{{Name: "tls", VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: "demo-client-tls"}}}},
			Containers: []corev1.Container{{Name: "app", VolumeMounts: []corev1.VolumeMount{{Name: "tls"}}}, {Name: "sidecar"}},
		},
		Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{
			{Name: "sidecar", State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}, {Name: "app", State: running},
		}},
	}
	secret, lists := clientpods.ReadClientSecret(i.EtcdCluster, i.found.Secrets["demo-client-tls"], i.now)
	if found, named := secret.Outdated(pod, i.now); named != want || named && !lists {
		i.Errorf("on day %d, the pod of day %d is named: %t, want %t (%v); pods are listed: %t", i.now.Sub(noon)/day, startDay, named, want, found, lists)
	}
}

func TestLifetime_ApplicationsAlwaysHaveAYearByDefault(t *testing.T) {
	i := newIssuer(t, certificates.DefaultDuration)
	for range 200 {
		for _, name := range []string{"demo-client-tls", "demo-user-web-tls", "demo-login-tls"} {
			if left := i.remaining(name); left < 395*day || left > 455*day {
				t.Fatalf("at %s, %s is valid for %d days", i.now, name, left/day)
			}
		}
		if left := max(i.remaining("demo-server-tls"), i.remaining("demo-operator-tls")); left > 90*day {
			t.Fatalf("the members or the operator have a certificate for %s", left)
		}
		i.pass(1)
	}
	if _, lists := clientpods.ReadClientSecret(i.EtcdCluster, i.found.Secrets["demo-client-tls"], i.now); lists {
		t.Error("pods are listed, although no certificate expires soon")
	}
}

func TestLifetime_CertManagerKeepsALongOneOnlyWhileItsCAAllows(t *testing.T) {
	for name, test := range map[string]struct{ ca, issued, want time.Duration }{
		"no certificate yet":         {3650 * day, 0, 90 * day},
		"a short certificate":        {3650 * day, 90 * day, 90 * day},
		"a long certificate":         {3650 * day, 455 * day, 455 * day},
		"a long one, and a short CA": {500 * day, 455 * day, 90 * day},
	} {
		i := newIssuer(t, certificates.DefaultDuration)
		i.Spec.Security.TLS.Client.Source = &v1alpha1.ClientCertificateSource{CertManager: &v1alpha1.CertManagerSource{}}
		ca, err := pki.NewAuthority("issuer", noon, test.ca)
		if err != nil {
			t.Fatal(err)
		}
		if test.issued > 0 {
			pair, err := ca.Issue(pki.Request{CommonName: "client", Life: test.issued}, ca.Bundle[0].NotBefore)
			if err != nil {
				t.Fatal(err)
			}
			i.found.Secrets["demo-client-tls-issued"] = &corev1.Secret{
				Data: map[string][]byte{naming.KeyCertificate: pair.Certificate, naming.KeyAuthority: ca.Bundle.PEM()},
			}
		}
		durations := map[any]any{}
		for _, request := range i.examine().Apply {
			spec, _ := request.Object["spec"].(map[string]any)
			durations[spec["secretName"]] = spec["duration"]
		}
		if durations["demo-client-tls-issued"] != test.want.String() {
			t.Errorf("%s: the requested durations are %v, want %s", name, durations, test.want)
		}
	}
}

func TestLifetime_RespectsTheSpec(t *testing.T) {
	for _, first := range []time.Duration{90 * day, certificates.DefaultDuration} {
		i := newIssuer(t, first)
		i.Spec.Security.TLS.Certificates.Duration.Duration = 90 * day
		if i.do(state.IssueCertificates); i.remaining("demo-client-tls") != 90*day || !i.examine().IsSettled() {
			t.Errorf("after %s, the certificate is valid for %s", first, i.remaining("demo-client-tls"))
		}
	}
}

func TestOutdatedClients_AreNamedTwoWeeksBeforeTheExpiry(t *testing.T) {
	i := newIssuer(t, 90*day)
	i.pass(75)
	i.expectNamed(59, false)
	// A longer lifetime does not help the pods that already run.
	i.Spec.Security.TLS.Certificates.Duration.Duration = certificates.DefaultDuration
	i.pass(2)
	i.expectNamed(59, true)
	i.expectNamed(61, false)
	i.pass(60)
	i.expectNamed(61, true)
	i.expectNamed(77, false)
}

func TestOutdatedClients_AreNamedWithoutARecord(t *testing.T) {
	i := newIssuer(t, 90*day)
	i.pass(77)
	delete(i.found.Secrets["demo-client-tls"].Annotations, naming.AnnotationValidity)
	i.expectNamed(59, true)
	i.expectNamed(61, false)
}

func TestOutdatedClients_AreNamedAtEachStageOfARotation(t *testing.T) {
	i := newIssuer(t, certificates.DefaultDuration)
	for started, change := range []state.CertificateChange{state.MakeAuthority, state.UseAuthority, state.DropOldAuthorities} {
		i.pass(1)
		i.expectNamed(started, false)
		i.do(change, state.IssueCertificates)
		i.expectNamed(started, change != state.DropOldAuthorities)
	}
}

func TestDescribeOutdated_FitsAnEvent(t *testing.T) {
	message := clientpods.DescribeOutdated(kubectl.Cluster(strings.Repeat("n", 63), strings.Repeat("c", 40)), slices.Repeat([]clientpods.OutdatedClient{{Pod: "shop"}}, 500))
	if len(message) > 1024 || !strings.Contains(message, "kubectl etcd status") {
		t.Errorf("%d bytes: %s", len(message), message)
	}
}

func TestRetainedCA_IsUsedOnlyWithItsData(t *testing.T) {
	for _, hasData := range []bool{true, false} {
		i := newIssuer(t, 90*day)
		retained := i.found.Secrets["demo-client-ca"]
		i.Retain(retained)
		maps.DeleteFunc(i.found.Secrets, func(_ string, secret *corev1.Secret) bool { return secret != retained })
		i.UID, i.found.Usage.HasData, i.Spec.Storage.Retention.WhenDeleted = "uid-2", hasData, v1alpha1.RetentionRetain
		if i.examine().AuthorityDue != "" {
			i.do(state.MakeAuthority)
		}
		i.do(state.IssueCertificates)
		same := bytes.Equal(i.found.Secrets["demo-client-tls"].Data[naming.KeyAuthority], retained.Data[naming.KeyAuthority])
		if same != hasData || !i.examine().IsSettled() {
			t.Errorf("with data: %t, the CA is the same: %t; %+v", hasData, same, i.examine().Plane)
		}
	}
}
