package resources_test

import (
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/resourcetest"
)

// FuzzMemberOf: whatever etcd lists as a peer URL, it is that of one of our members or of nobody.
func FuzzMemberOf(f *testing.F) {
	c := resourcetest.Plain()
	f.Add(c.PeerURL("demo-0"))
	f.Add("https://demo-12-0.demo-peer.default.svc.example.org:2380")
	f.Add("https://demo-0.default.svc:2380")
	f.Add("http://10.9.8.7:2380")
	f.Add("http://demo--1-0.demo-peer.default.svc:2380")
	f.Fuzz(func(t *testing.T, url string) {
		member := c.Names().MemberOf(url)
		if member == "" {
			return
		}
		named := strings.Contains(url, member+"-0.demo-peer.default.svc") || strings.Contains(url, member+".default.svc")
		if _, ours := c.Names().Ordinal(member); !ours || c.Names().MemberOf(c.PeerURL(member)) != member || !named {
			t.Errorf("%q is taken for that of %q", url, member)
		}
	})
}
