package resources_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/resourcetest"
)

var sealedZero = resources.Member{Name: "demo-0", Start: state.StartSealed}

func revisionOf(c resources.Cluster, member resources.Member) resources.Revision {
	settings, _ := c.Objects()[0].(*corev1.ConfigMap)
	return resources.Revision{StatefulSet: c.StatefulSet(member), Settings: settings}
}

// edited returns a copy of a cluster with another spec.
func edited(c resources.Cluster, edit func(*resources.Cluster)) resources.Cluster {
	c.EtcdCluster, c.Trust = c.DeepCopy(), maps.Clone(c.Trust)
	edit(&c)
	return c
}

// changeAllButTLS changes every other part of a revision.
func changeAllButTLS(c *resources.Cluster) {
	c.Spec.Version, c.Spec.Image, c.Spec.Repository = "3.7.1", "", "registry.example.com/other"
	c.Spec.Config, c.TokenKey = map[string]v1alpha1.ConfigValue{"max-txn-ops": "7"}, "v2-other"
	c.Spec.PodTemplate = v1alpha1.PodTemplate{}
	c.Spec.PodTemplate.Spec.NodeSelector = map[string]v1alpha1.LabelValue{"pool": "other"}
	c.Spec.PodTemplate.Spec.InitContainers = []v1alpha1.Container{{Name: "fails", Image: "other"}}
}

func templateDiff(want, got *appsv1.StatefulSet) string {
	return cmp.Diff(want.Spec.Template, got.Spec.Template, cmpopts.EquateEmpty())
}

func TestStatefulSetAt_BuildsWhatTheEarlierSpecWouldHave(t *testing.T) {
	members := []resources.Member{
		sealedZero,
		{Name: "demo-0", Start: state.StartSealed, Stopped: true},
		{Name: "demo-1", Start: state.StartSealed, Defragment: true},
		{Name: "demo-7", Start: state.StartJoin, InitialCluster: []string{"demo-1", "demo-7"}, Departing: []string{"demo-1"}},
	}
	for name, ran := range map[string]resources.Cluster{
		"plain": resourcetest.Plain(), "TLS": resourcetest.WithTLS(), "everything": resourcetest.Everything(), "in memory": memory(),
		"peer TLS halfway": tlsOnItsWay(), "custom image": image("3.6.16", "registry.example.com/etcd:3.6.16-0"), "3.5": version35(),
	} {
		wanted := edited(ran, changeAllButTLS)
		for _, from := range members {
			for _, to := range members {
				want := ran.StatefulSet(to)
				got, settings := wanted.StatefulSetAt(revisionOf(ran, from), to)
				if diff := templateDiff(want, got); diff != "" || settings != nil || *got.Spec.Replicas != *want.Spec.Replicas {
					t.Errorf("%s, from %+v to %+v: %s", name, from, to, diff)
				}
				if hash := got.Annotations[naming.AnnotationMemberHash]; hash != ran.MemberHash() {
					t.Errorf("%s: the member hash is %s, want %s", name, hash, ran.MemberHash())
				}
			}
		}
	}
}

func TestStatefulSetAt_KeepsTheTLSModes(t *testing.T) {
	plain, secured := resourcetest.Plain(), resourcetest.WithTLS()
	for name, change := range map[string][2]resources.Cluster{"enabled": {plain, secured}, "disabled": {secured, plain}} {
		ran, wanted := change[0], change[1]
		got, _ := wanted.StatefulSetAt(revisionOf(ran, sealedZero), sealedZero)
		if diff := templateDiff(ran.StatefulSet(sealedZero), got); diff != "" {
			t.Errorf("TLS is %s: %s", name, diff)
		}
	}
}

func TestStatefulSetAt_AppliesOnlyUrgentChanges(t *testing.T) {
	quota := func(bytes v1alpha1.ConfigValue) func(*resources.Cluster) {
		return func(c *resources.Cluster) {
			if c.Spec.Config == nil {
				c.Spec.Config = map[string]v1alpha1.ConfigValue{}
			}
			c.Spec.Config["quota-backend-bytes"] = bytes
		}
	}
	secured := resourcetest.WithTLS()
	for name, test := range map[string]struct {
		ran    resources.Cluster
		change func(*resources.Cluster)
		urgent state.Urgent
	}{
		"a new CA":       {secured, func(c *resources.Cluster) { c.Trust[state.PlanePeer] = "two CAs" }, state.Urgent{}},
		"a first quota":  {secured, quota("9000000000"), state.Urgent{Quota: true}},
		"a larger quota": {edited(secured, quota("1000000")), quota("2000000"), state.Urgent{Quota: true}},
		"client TLS": {resourcetest.Plain(), func(c *resources.Cluster) {
			c.Spec.Security.TLS.Client.Mode, c.Trust = v1alpha1.ClientTLSRequired, map[state.PlaneName]string{state.PlaneClient: "a CA"}
		}, state.Urgent{ClientTLS: true}},
		"no client TLS": {secured, func(c *resources.Cluster) {
			c.Spec.Security.TLS.Client.Mode = v1alpha1.ClientTLSDisabled
			delete(c.Trust, state.PlaneClient)
		}, state.Urgent{ClientTLS: true}},
	} {
		member, revision := sealedZero, revisionOf(test.ran, sealedZero)
		member.Urgent = test.urgent
		alone := edited(test.ran, test.change)
		want := alone.StatefulSet(sealedZero)
		if got, _ := alone.StatefulSetAt(revision, member); templateDiff(want, got) != "" {
			t.Errorf("%s is the only change, so the member must match the spec: %s", name, templateDiff(want, got))
		}

		both := edited(edited(test.ran, changeAllButTLS), test.change)
		got, settings := both.StatefulSetAt(revision, member)
		if hash := got.Annotations[naming.AnnotationMemberHash]; slices.Contains([]string{test.ran.MemberHash(), both.MemberHash()}, hash) {
			t.Errorf("%s: the member has the hash of a revision that it does not run", name)
		}
		if diff := cmp.Diff(want.Spec.Template.Spec, got.Spec.Template.Spec, cmpopts.EquateEmpty(), cmpopts.IgnoreFields(corev1.Container{}, "LivenessProbe")); diff != "" {
			t.Errorf("%s together with other changes: %s", name, diff)
		}
		if (settings != nil) != test.urgent.Quota || settings != nil && settings.Name != alone.Settings().ConfigMap() {
			t.Errorf("%s: the new settings are %v", name, settings)
		}
	}
}

func TestTrustsCAs_IgnoresTLSThatThePodDoesNotUse(t *testing.T) {
	ran := edited(resourcetest.WithTLS(), func(c *resources.Cluster) {
		c.Spec.Security.TLS.Peer.Mode = v1alpha1.PeerTLSDisabled
		delete(c.Trust, state.PlanePeer)
	})
	var configs []corev1.ConfigMap
	for _, object := range ran.Objects() {
		if config, is := object.(*corev1.ConfigMap); is {
			configs = append(configs, *config)
		}
	}
	pod, wanted := ran.StatefulSet(sealedZero).Spec.Template.Spec, resourcetest.WithTLS()
	if !wanted.TLS().TrustsCAs(pod, configs) {
		t.Error("enabling peer TLS counts as a CA rotation")
	}
	if wanted.Trust[state.PlaneClient] = "two CAs"; wanted.TLS().TrustsCAs(pod, configs) {
		t.Error("a new client CA counts as trusted")
	}
}

func TestDelays_NameTheFieldAndTheOperationInProgress(t *testing.T) {
	before := resourcetest.Plain()
	before.Status.ClusterID, before.Spec.Size = "c1", new(int32(0))
	after := edited(before, func(c *resources.Cluster) {
		c.Spec.Size, c.Spec.Version, c.Spec.Storage.Size = new(int32(3)), "3.5.33", resourcetest.Quantity("1Gi")
	})
	got := strings.Join(lifecycle.Delays(before.Lifecycle().InProgress(), before.EtcdCluster, after.EtcdCluster), "\n")
	want := "spec.version: the downgrade waits until the cluster has woken up\nspec.storage: the storage move waits until the cluster has woken up"
	if got != want {
		t.Errorf("got:\n%s\nwant:\n%s", got, want)
	}
}

func TestStatefulSetAt_AddsTheNamespaceGuardToAnOlderTemplate(t *testing.T) {
	ran := resourcetest.Everything()
	old := revisionOf(ran, sealedZero)
	etcd := &old.Spec.Template.Spec.Containers[0]
	etcd.Args[1], etcd.Env, etcd.VolumeMounts = "--data-dir=/var/lib/etcd/data", etcd.Env[:len(etcd.Env)-1], slices.Delete(etcd.VolumeMounts, 1, 2)
	if resources.HasNamespaceGuard(old.Spec.Template.Spec) {
		t.Fatal("the older template counts as guarded")
	}
	got, _ := edited(ran, changeAllButTLS).StatefulSetAt(old, sealedZero)
	if diff := templateDiff(ran.StatefulSet(sealedZero), got); diff != "" || !resources.HasNamespaceGuard(got.Spec.Template.Spec) {
		t.Errorf("want the earlier revision with the guard; - want, + got:\n%s", diff)
	}
}
