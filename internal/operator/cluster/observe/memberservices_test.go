package observe_test

import (
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

const (
	serviceURL = "https://demo-0.default.svc.cluster.local:2380"
	podURL     = "https://demo-0-0.demo-peer.default.svc.cluster.local:2380"
)

func withPeerTLS(s *readertest.Situation, source *v1alpha1.PeerCertificateSource) *readertest.Situation {
	s.Cluster.Spec.Security.TLS.Peer.Mode, s.Cluster.Spec.Security.TLS.Peer.Source = v1alpha1.PeerTLSRequired, source
	return s
}

// addServiceMember adds the StatefulSet and the Service of a member that uses its Service.
func addServiceMember(t *testing.T, s *readertest.Situation, name string, stopped bool) {
	t.Helper()
	c := s.Render()
	c.MemberServices.Enabled = true
	set, service := &appsv1.StatefulSet{}, &corev1.Service{}
	readertest.Applied(t, c.StatefulSet(resources.Member{Name: name, Start: state.StartSealed, Stopped: stopped}), set)
	readertest.Applied(t, c.MemberService(name), service)
	s.Add(set, service)
}

var ownPeerSecret = &v1alpha1.PeerCertificateSource{Secrets: &v1alpha1.PeerCertificateSecrets{Member: v1alpha1.CertificateSecret{Name: "own"}}}

func TestMemberServices_WhichClustersUseThem(t *testing.T) {
	for name, c := range map[string]struct {
		prepare func(*readertest.Situation)
		url     string
		wanted  []string
	}{
		"new cluster":               {func(*readertest.Situation) {}, serviceURL, []string{"demo-0", "demo-1", "demo-2"}},
		"external peer certificate": {func(s *readertest.Situation) { withPeerTLS(s, ownPeerSecret) }, podURL, nil},
		"running with pod names":    {func(s *readertest.Situation) { s.Add(s.Workload(t, "demo-0")) }, podURL, nil},
		"retained PVC, pod names":   {func(s *readertest.Situation) { s.Add(s.Claim("demo-0")) }, podURL, nil},
		"retained PVC, Services": {func(s *readertest.Situation) {
			claim := s.Claim("demo-4")
			claim.Annotations[naming.AnnotationMemberService] = "demo-4"
			s.Add(claim)
		}, serviceURL, []string{"demo-4"}},
	} {
		t.Run(name, func(t *testing.T) {
			s := withPeerTLS(readertest.NewSituation(), nil)
			c.prepare(s)
			next := s.Observe(t).Desired
			if url := next.PeerURL("demo-0"); url != c.url || next.Names().MemberOf(url) != "demo-0" || !slices.Equal(next.MemberServices.Wanted, c.wanted) {
				t.Errorf("peer URL %s of member %q, Services %v; want %s and %v", url, next.Names().MemberOf(url), next.MemberServices.Wanted, c.url, c.wanted)
			}
		})
	}
}

func TestMemberServices_DeletesOnlyThoseOfRemovedMembers(t *testing.T) {
	s := withPeerTLS(readertest.NewSituation(), nil)
	s.Cluster.Status.ClusterID, s.Cluster.Status.NextOrdinal = "c1", 2
	addServiceMember(t, s, "demo-0", false)
	s.Add(s.Render().MemberService("demo-1"), s.Render().MemberService("demo-2"))
	if unused := s.Observe(t).Desired.MemberServices.Unused; len(unused) > 0 {
		t.Errorf("without a member list, %v would be deleted", unused)
	}
	s.Lists(state.ListedMember{ID: "a", PeerURL: serviceURL})
	want := state.Object{Kind: "Service", Name: "demo-1", State: state.Obsolete}
	if o := s.Observe(t); !slices.Contains(o.Objects, want) || len(o.Desired.MemberServices.Unused) != 1 {
		t.Errorf("objects are %v, unused Services %v; want only demo-1 to be deleted", o.Objects, o.Desired.MemberServices.Unused)
	}
	next := state.Object{Kind: "Service", Name: "demo-2", State: state.Obsolete, Reserved: true}
	if o := s.Observe(t); !slices.Contains(o.Objects, next) {
		t.Errorf("objects are %v; want demo-2 to be reserved for the next member", o.Objects)
	}
}

func TestMemberServices_SwitchToExternalCertificate(t *testing.T) {
	s := withPeerTLS(readertest.NewSituation(), nil)
	addServiceMember(t, s, "demo-0", false)
	withPeerTLS(s, ownPeerSecret).Lists(state.ListedMember{ID: "a", PeerURL: serviceURL})
	o := s.Observe(t)
	if got := o.Etcd.List.Members[0].WantedPeerURL; got != podURL || o.Desired.PeersBoth || !slices.Equal(o.Desired.MemberServices.Wanted, []string{"demo-0"}) {
		t.Errorf("wanted peer URL %q, both ports %t, Services %v", got, o.Desired.PeersBoth, o.Desired.MemberServices.Wanted)
	}

	const wildcard = "*.default.svc.cluster.local"
	if slices.Contains(certificates.Certificates(o.Desired, state.PlanePeer)[0].Needs.DNSNames, wildcard) {
		t.Error("running members can change their peer URLs, so the certificate does not have to cover the Services")
	}
	s = withPeerTLS(readertest.NewSituation(), nil)
	addServiceMember(t, s, "demo-0", true)
	if !slices.Contains(certificates.Certificates(withPeerTLS(s, ownPeerSecret).Observe(t).Desired, state.PlanePeer)[0].Needs.DNSNames, wildcard) {
		t.Error("stopped members would get a certificate that does not cover their peer URLs")
	}
}
