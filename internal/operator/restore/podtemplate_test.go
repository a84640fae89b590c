package restore_test

import (
	"maps"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/resourcetest"
)

func currentRevision(c resources.Cluster, member string) resources.Revision {
	return resources.Revision{StatefulSet: c.StatefulSet(resources.Member{Name: member, Start: state.StartSealed})}
}

func TestAgents_IgnoreAPendingChange(t *testing.T) {
	r := resourcetest.Restored(resourcetest.PlainBackup())
	pod := &r.Cluster.Spec.PodTemplate.Spec
	pod.NodeSelector = map[string]v1alpha1.LabelValue{"os": "linux", "pool": "old"}
	pod.SecurityContext = &corev1.PodSecurityContext{RunAsUser: new(int64(1000))}
	r.Revisions = []resources.Revision{currentRevision(r.Cluster, "demo-1"), currentRevision(r.Cluster, "demo-2")}
	image := r.Cluster.Names().ImageOf(r.Version())
	r.Cluster.Spec.Repository, r.NewVolumes = "registry.example.com/no-such-image", map[string]bool{"demo-2": true}
	pod.NodeSelector = map[string]v1alpha1.LabelValue{"os": "linux", "pool": "new"}
	pod.SecurityContext = &corev1.PodSecurityContext{RunAsUser: new(int64(2000))}

	for member, selector := range map[string]map[string]v1alpha1.LabelValue{"demo-1": {"os": "linux"}, "demo-2": pod.NodeSelector} {
		agent := r.Agent(restoreplan.AgentKey{Kind: restoreplan.Fill}, member)
		if user := *agent.Volumes.Security.RunAsUser; agent.EtcdImage != image || user != 1000 || !maps.Equal(agent.Spec.NodeSelector, selector) {
			t.Errorf("the agent of %s runs %s as user %d on %v", member, agent.EtcdImage, user, agent.Spec.NodeSelector)
		}
	}
}

func TestPeerURL_HasASchemeOnWhichAllMembersListen(t *testing.T) {
	plain, both, secured := resourcetest.Plain(), resourcetest.WithTLS(), resourcetest.WithTLS()
	both.PeersBoth = true
	// The PVCs record the change as soon as it is requested.
	pvc := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{}}}
	resources.RecordPeers(pvc, state.PeersBoth)
	for name, test := range map[string]struct {
		spec    resources.Cluster
		members [2]resources.Cluster
		want    string
	}{
		"enabling is pending":                {secured, [2]resources.Cluster{plain, plain}, "http://"},
		"enabling has reached one member":    {secured, [2]resources.Cluster{both, plain}, "http://"},
		"enabling has reached all members":   {secured, [2]resources.Cluster{both, both}, "http://"},
		"one member has closed the old port": {secured, [2]resources.Cluster{both, secured}, "https://"},
		"disabling is pending":               {plain, [2]resources.Cluster{secured, secured}, "https://"},
	} {
		r := resourcetest.Restored(resourcetest.PlainBackup())
		r.Cluster, r.Revisions = test.spec, []resources.Revision{currentRevision(test.members[0], "demo-1"), currentRevision(test.members[1], "demo-2")}
		if url := r.PeerURL("demo-1", pvc); !strings.HasPrefix(url, test.want) {
			t.Errorf("%s: the peer URL is %s", name, url)
		}
	}
}
