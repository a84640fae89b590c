package observe_test

import (
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

const (
	serviceURL = "https://demo-0.default.svc.cluster.local:2380"
	podURL     = "https://demo-0-0.demo-peer.default.svc.cluster.local:2380"
)

func (s *situation) withPeerTLS(source *v1alpha1.PeerCertificateSource) *situation {
	s.cluster.Spec.Security.TLS.Peer.Mode, s.cluster.Spec.Security.TLS.Peer.Source = v1alpha1.PeerTLSRequired, source
	return s
}

// addServiceMember adds the StatefulSet and the Service of a member that uses its Service.
func (s *situation) addServiceMember(t *testing.T, name string, stopped bool) {
	t.Helper()
	c := s.render()
	c.MemberServices.Enabled = true
	set, service := &appsv1.StatefulSet{}, &corev1.Service{}
	applied(t, c.StatefulSet(plan.ApplyMember{Member: name, Start: state.StartSealed, Stopped: stopped}), set)
	applied(t, c.MemberService(name), service)
	s.add(set, service)
}

var ownPeerSecret = &v1alpha1.PeerCertificateSource{Secrets: &v1alpha1.PeerCertificateSecrets{Member: v1alpha1.CertificateSecret{Name: "own"}}}

func TestMemberServices_WhichClustersUseThem(t *testing.T) {
	for name, c := range map[string]struct {
		prepare func(*situation)
		url     string
		wanted  []string
	}{
		"new cluster":               {func(*situation) {}, serviceURL, []string{"demo-0", "demo-1", "demo-2"}},
		"external peer certificate": {func(s *situation) { s.withPeerTLS(ownPeerSecret) }, podURL, nil},
		"running with pod names":    {func(s *situation) { s.add(s.workload(t, "demo-0")) }, podURL, nil},
		"retained PVC, pod names":   {func(s *situation) { s.add(s.claim("demo-0")) }, podURL, nil},
		"retained PVC, Services": {func(s *situation) {
			claim := s.claim("demo-4")
			claim.Annotations[render.AnnotationMemberService] = "demo-4"
			s.add(claim)
		}, serviceURL, []string{"demo-4"}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSituation().withPeerTLS(nil)
			c.prepare(s)
			next := s.observe(t).Render
			if url := next.PeerURL("demo-0"); url != c.url || next.MemberOf(url) != "demo-0" || !slices.Equal(next.MemberServices.Wanted, c.wanted) {
				t.Errorf("peer URL %s of member %q, Services %v; want %s and %v", url, next.MemberOf(url), next.MemberServices.Wanted, c.url, c.wanted)
			}
		})
	}
}

func TestMemberServices_DeletesOnlyThoseOfRemovedMembers(t *testing.T) {
	s := newSituation().withPeerTLS(nil)
	s.cluster.Status.ClusterID, s.cluster.Status.NextOrdinal = "c1", 2
	s.addServiceMember(t, "demo-0", false)
	s.add(s.render().MemberService("demo-1"), s.render().MemberService("demo-2"))
	if unused := s.observe(t).Render.MemberServices.Unused; len(unused) > 0 {
		t.Errorf("without a member list, %v would be deleted", unused)
	}
	s.lists(state.ListedMember{ID: "a", PeerURL: serviceURL})
	want := state.Object{Kind: "Service", Name: "demo-1", State: state.Obsolete}
	if o := s.observe(t); !slices.Contains(o.Objects, want) || len(o.Render.MemberServices.Unused) != 1 {
		t.Errorf("objects are %v, unused Services %v; want only demo-1 to be deleted", o.Objects, o.Render.MemberServices.Unused)
	}
}

func TestMemberServices_SwitchToExternalCertificate(t *testing.T) {
	s := newSituation().withPeerTLS(nil)
	s.addServiceMember(t, "demo-0", false)
	s.withPeerTLS(ownPeerSecret).lists(state.ListedMember{ID: "a", PeerURL: serviceURL})
	o := s.observe(t)
	if got := o.Etcd.List.Members[0].WantedPeerURL; got != podURL || o.Render.PeersBoth || !slices.Equal(o.Render.MemberServices.Wanted, []string{"demo-0"}) {
		t.Errorf("wanted peer URL %q, both ports %t, Services %v", got, o.Render.PeersBoth, o.Render.MemberServices.Wanted)
	}

	const wildcard = "*.default.svc.cluster.local"
	if slices.Contains(o.Render.Certificates(state.PlanePeer)[0].Needs.DNSNames, wildcard) {
		t.Error("running members can change their peer URLs, so the certificate does not have to cover the Services")
	}
	s = newSituation().withPeerTLS(nil)
	s.addServiceMember(t, "demo-0", true)
	if !slices.Contains(s.withPeerTLS(ownPeerSecret).observe(t).Render.Certificates(state.PlanePeer)[0].Needs.DNSNames, wildcard) {
		t.Error("stopped members would get a certificate that does not cover their peer URLs")
	}
}
