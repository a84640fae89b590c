package resources_test

import (
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/resourcetest"
)

// TestNamesFit: the longest name that the API accepts, and a member that comes late.
func TestNamesFit(t *testing.T) {
	c := resourcetest.Everything()
	c.Name = "a" + strings.Repeat("-b", 19) + "c"
	member := c.Name + "-99"
	names := []string{naming.PodName(member), naming.ClaimName(naming.WALVolume, member), naming.ClaimName(naming.DataVolume, member)}
	set := c.StatefulSet(resources.Member{Name: member, Start: state.StartBootstrap, InitialCluster: []string{member}})
	for _, object := range append(c.Objects(), set) {
		names = append(names, object.GetName())
		for _, value := range object.GetLabels() {
			if problems := validation.IsValidLabelValue(value); len(problems) > 0 {
				t.Errorf("label value %s: %v", value, problems)
			}
		}
	}
	for _, name := range names {
		if problems := validation.IsDNS1123Label(name); len(problems) > 0 {
			t.Errorf("%s: %v", name, problems)
		}
	}
	// Kubernetes adds a label with a hash of ten characters after the name of the StatefulSet.
	if revision := set.Name + "-0123456789"; len(revision) > 63 {
		t.Errorf("%s has %d characters", revision, len(revision))
	}
}

func TestOrdinal(t *testing.T) {
	c := resourcetest.Plain()
	for name, want := range map[string]int{"demo-0": 0, "demo-9": 9, "demo-10": 10} {
		if n, ok := c.Names().Ordinal(name); !ok || n != want {
			t.Errorf("%s: %d, %t; want %d", name, n, ok, want)
		}
	}
	// Also not ours: the members of a cluster that is called demo-1.
	for _, name := range []string{"demo", "demo-", "demo-x", "demo-01", "demo--1", "demo-+1", "demo-1-0", "demo-1-10", "other-0", "", "demo-0 "} {
		if n, ok := c.Names().Ordinal(name); ok {
			t.Errorf("%q is taken for member %d", name, n)
		}
	}
}

// TestMemberNamed: people name members by what kubectl get pods shows, too.
func TestMemberNamed(t *testing.T) {
	c := resourcetest.Plain()
	c.Name = "a-1"
	for name, want := range map[string]string{
		"a-1-0": "a-1-0", "a-1-0-0": "a-1-0", "pod/a-1-12-0": "a-1-12", "a-1": "a-1", "a-1-0-1": "a-1-0-1", "b-1-0-0": "b-1-0-0", "": "",
	} {
		if got := c.Names().MemberNamed(name); got != want {
			t.Errorf("%q is %q, want %q", name, got, want)
		}
	}
}

func TestAddresses(t *testing.T) {
	c := resourcetest.Plain()
	c.Domain = "example.org"
	want := []string{
		"http://demo-client.default.svc.example.org:2379",
		"http://demo-0-0.demo-peer.default.svc.example.org:2379",
		"http://demo-1-0.demo-peer.default.svc.example.org:2379",
	}
	if got := c.Endpoints([]string{"demo-0", "demo-1"}); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	if got := c.PeerURL("demo-0"); got != "http://demo-0-0.demo-peer.default.svc.example.org:2382" {
		t.Error(got)
	}
	if owner := c.ClaimOwner(); owner.Controller != nil || owner.UID != c.UID || owner.Kind != "EtcdCluster" {
		t.Errorf("claims are the StatefulSet controller's to make, and go with the cluster: %+v", owner)
	}
}

// TestConfigMapFollowsContent: a member keeps the settings that it was rolled to, since other settings have another
// name.
func TestConfigMapFollowsContent(t *testing.T) {
	c := resourcetest.Plain()
	before := c.Settings().ConfigMap()
	c.Spec.Config = map[string]v1alpha1.ConfigValue{"log-level": "debug"}
	if c.Settings().ConfigMap() == before {
		t.Error("other settings have the same name")
	}
	c.Spec.Config = nil
	if c.Settings().ConfigMap() != before {
		t.Error("the same settings have another name")
	}
}

// TestLivenessOutlastsDefragmentation: a member answers no probe while it defragments, and 2.3 GiB took 61 s. One that hangs is restarted
// after that time, too, so that it is no longer than that.
func TestLivenessOutlastsDefragmentation(t *testing.T) {
	for name, test := range map[string]struct {
		size, quota string
		seconds     int32
	}{
		"the smallest volume":   {"64Mi", "", 30},
		"the default":           {"10Gi", "", 165},
		"a large volume":        {"64Ti", "", 325},
		"a quota of the user's": {"200Gi", "107374182400", 4095},
		"etcd's own quota":      {"200Gi", "2147483648", 80},
		"etcd's default, as 0":  {"100Gi", "0", 80},
	} {
		c := resourcetest.Plain()
		c.Spec.Storage.Size = resourcetest.Quantity(test.size)
		if test.quota != "" {
			c.Spec.Config = map[string]v1alpha1.ConfigValue{"quota-backend-bytes": v1alpha1.ConfigValue(test.quota)}
		}
		probe := c.StatefulSet(memberZero).Spec.Template.Spec.Containers[0].LivenessProbe
		if got := probe.PeriodSeconds * probe.FailureThreshold; got != test.seconds {
			t.Errorf("%s: the kubelet ends etcd after %d s, want %d", name, got, test.seconds)
		}
	}
}

func TestQuotaLeavesRoom(t *testing.T) {
	for size, want := range map[string]string{"64Mi": "10485760", "1Gi": "333447168", "10Gi": "4381999104", "64Ti": "8589934592"} {
		c := resourcetest.Plain()
		c.Spec.Storage.Size = resourcetest.Quantity(size)
		if got := settings(t, c)["ETCD_QUOTA_BACKEND_BYTES"]; got != want {
			t.Errorf("%s: quota %s, want %s", size, got, want)
		}
	}
	c := resourcetest.Plain()
	c.Spec.Config = map[string]v1alpha1.ConfigValue{"quota-backend-bytes": "1"}
	if got := settings(t, c)["ETCD_QUOTA_BACKEND_BYTES"]; got != "1" {
		t.Errorf("the user's quota became %s", got)
	}
}

// TestFeatureGatesAreMerged: the user's gates come after the operator's, so that they can also turn those off.
func TestFeatureGatesAreMerged(t *testing.T) {
	c := resourcetest.Plain()
	c.Spec.Config = map[string]v1alpha1.ConfigValue{"feature-gates": "InitialCorruptCheck=false"}
	if got := settings(t, c)["ETCD_FEATURE_GATES"]; got != "InitialCorruptCheck=true,CompactHashCheck=true,InitialCorruptCheck=false" {
		t.Error(got)
	}
	c = version35()
	got := settings(t, c)
	if _, ok := got["ETCD_FEATURE_GATES"]; ok || got["ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK"] != "false" || got["ETCD_EXPERIMENTAL_COMPACT_HASH_CHECK_ENABLED"] != "true" {
		t.Errorf("etcd 3.5 has no feature gates: %v", got)
	}
}

// settings are what the ConfigMap of a cluster gives to etcd.
func settings(t *testing.T, c resources.Cluster) map[string]string {
	t.Helper()
	applied, err := resources.Applied(c.Objects()[0])
	if err != nil {
		t.Fatal(err)
	}
	texts := map[string]string{}
	for name, value := range applied.Object["data"].(map[string]any) {
		texts[name] = value.(string)
	}
	return texts
}

func TestDisruptionBudget(t *testing.T) {
	for voters, objects := range map[int]int{0: 3, 1: 3, 3: 4, 9: 4} {
		c := resourcetest.Plain()
		c.Voters = voters
		if got := len(c.Objects()); got != objects {
			t.Errorf("%d voters: %d objects, want %d: only several members have something to spare", voters, got, objects)
		}
	}
}

// TestNobodyTakesItForTheirs: deployment tools find what is theirs by labels, and delete what they did not ask for. Services and disruption budgets of
// other charts select pods by them.
func TestNobodyTakesItForTheirs(t *testing.T) {
	c := resourcetest.Everything()
	c.MemberPodsApart = true
	c.SetLabels(map[string]string{"app.kubernetes.io/instance": "shop", "argocd.argoproj.io/instance": "shop", "kustomize.toolkit.fluxcd.io/name": "shop"})
	c.Spec.Storage.Retention.WhenDeleted = v1alpha1.RetentionRetain
	set := c.StatefulSet(resources.Member{Name: "demo-0"})
	objects := append(c.Objects(), set, auth.AuthSecret(c, "demo-root", "word"))
	for i := range set.Spec.VolumeClaimTemplates {
		objects = append(objects, &set.Spec.VolumeClaimTemplates[i])
	}
	if len(objects) < 8 {
		t.Errorf("there are only %d objects", len(objects))
	}
	for _, object := range objects {
		for label, value := range object.GetLabels() {
			instance := strings.HasSuffix(label, "/instance")
			if value == "shop" || instance && len(object.GetOwnerReferences()) == 0 {
				t.Errorf("%T %s has no owner, or the cluster's label: %s=%s", object, object.GetName(), label, value)
			}
		}
	}
	if pod := set.Spec.Template.Labels; pod["app.kubernetes.io/name"] != "etcd-member" || pod[v1alpha1.LabelCluster] != c.Name {
		t.Errorf("others select the pods: %v", pod)
	}
	c.MemberPodsApart = false
	if pod := c.StatefulSet(resources.Member{Name: "demo-0"}).Spec.Template.Labels; pod["app.kubernetes.io/name"] != "etcd" {
		t.Errorf("people who select pods of an earlier release by their name find none: %v", pod)
	}
}
