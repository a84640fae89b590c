package operate

import (
	"slices"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/resourcetest"
)

func TestEndpointsOf_ReturnsOnlyThatMember(t *testing.T) {
	for _, services := range []bool{false, true} {
		c := resourcetest.Plain()
		c.MemberServices.Enabled = services
		c.Status.Endpoints = c.Endpoints([]string{"demo-0", "demo-1", "demo-10"})
		if got := endpointsOf(c.EtcdCluster, "demo-1"); !slices.Equal(got, []string{c.ClientURL("demo-1")}) {
			t.Errorf("got %v of %v", got, c.Status.Endpoints)
		}
	}
}
