package migration

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func TestIdentify_MarksOnlyMembersBehindAnAlias(t *testing.T) {
	c := resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "demo"}}, Domain: "cluster.local"}
	c.Spec.Services.Aliases = []v1alpha1.ServiceAlias{{Name: "old", Hostnames: []string{"old-0"}}, {Name: "demo-peer", Hostnames: []string{"a"}}}
	for host, want := range map[string]string{
		"old-0.old": "old-0", "old-0.old.shop": "old-0", "old-0.old.shop.svc": "old-0", "old-7.old.shop.svc.cluster.local.": "old-7",
		"old-0.old.other.svc": "", "old-0.old.shop.example.com": "", "old-0.older.shop.svc": "", "192.0.2.1": "",
		"demo-0-0.demo-peer.shop.svc.cluster.local": "",
	} {
		seen := &state.Etcd{List: state.MemberList{Members: []state.ListedMember{{ID: "a", PeerURL: "http://" + host + ":2380"}}}}
		if (Source{}).Identify(c, seen); seen.List.Members[0].Source != want {
			t.Errorf("%s belongs to the source as %q, want %q", host, seen.List.Members[0].Source, want)
		}
	}
}
