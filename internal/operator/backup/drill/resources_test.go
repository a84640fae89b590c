package drill_test

import (
	"reflect"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	drillctrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/drill"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/resourcetest"
)

// TestGoldenDrill shows the EtcdCluster of a drill: of a cluster that asks for little, and of one that sets all and has grown.
func TestGoldenDrill(t *testing.T) {
	little, all := resourcetest.PlainBackup().Cluster, resourcetest.FullBackup().Cluster
	little.Spec.Backup = &v1alpha1.BackupSpec{Store: *resourcetest.PlainBackup().Spec.Store}
	all.Spec.Backup.Continuous, all.Spec.Backup.Schedule = &v1alpha1.ContinuousBackup{}, "@daily"
	all.Status.Version = "3.5.33" // what the members run counts
	for name, drill := range map[string]*v1alpha1.EtcdCluster{
		"drill": drillctrl.Cluster(little, resourcetest.Night, "nightly", 0), "drill-everything": drillctrl.Cluster(all, resourcetest.Night, "nightly", 20<<30),
	} {
		resourcetest.Golden(t, name, resourcetest.YamlOf(t, drill))
	}
}

// What leads clients to a cluster does not lead them to its drill, and the cluster is left as it is.
func TestADrillIsForNobody(t *testing.T) {
	of := resourcetest.FullBackup().Cluster
	of.Spec.PodTemplate.Metadata.Labels = map[string]v1alpha1.LabelValue{"app": "store"}
	of.Spec.Security.TLS.Client.Mode = v1alpha1.ClientTLSPermissive
	of.Spec.Security.TLS.Client.DNSNames = []string{"etcd.example.com"}
	of.Spec.DeletionProtection = v1alpha1.DeletionProtectionEnabled
	before := of.DeepCopy()
	drill := resources.Cluster{EtcdCluster: drillctrl.Cluster(of, resourcetest.Night, "nightly", 0), Domain: "cluster.local"}
	if !naming.IsDrill(drill) || naming.IsDrill(of) {
		t.Error("which is the drill cannot be told")
	}
	spec := drill.Spec
	if spec.Services.Client.Type != "" || len(spec.Services.Client.Annotations) > 0 || len(spec.PodTemplate.Metadata.Labels) > 0 || spec.DeletionProtection != "" {
		t.Errorf("it has the Service %+v, the labels %v, and its protection is %q", spec.Services.Client, spec.PodTemplate.Metadata.Labels, spec.DeletionProtection)
	}
	if tls := spec.Security.TLS.Client; tls.Mode != v1alpha1.ClientTLSRequired || tls.Source != nil || len(tls.DNSNames) > 0 {
		t.Errorf("clients have %+v", tls)
	}
	pod := drill.StatefulSet(resources.Member{Name: "demo-drill-0", Start: state.StartBootstrap}).Spec.Template
	if pod.Labels[v1alpha1.LabelDrillOf] != "demo" {
		t.Errorf("Prometheus cannot leave its pod out by the labels %v", pod.Labels)
	}
	for _, object := range drill.Objects() {
		service, is := object.(*corev1.Service)
		if is && service.Name == "demo-drill-client" && labels.SelectorFromSet(service.Spec.Selector).Matches(labels.Set(pod.Labels)) {
			t.Errorf("clients are led to it by %v", service.Spec.Selector)
		}
	}
	if of.Spec.PodTemplate.Metadata.Labels["app"] != "store" || !before.Spec.Storage.Size.Equal(*of.Spec.Storage.Size) || of.Spec.Storage.Retention != before.Spec.Storage.Retention {
		t.Errorf("the cluster itself is %+v", of.Spec)
	}
}

// Members that may not share a node do not keep a drill from theirs. Those of others do.
func TestADrillBesideMembers(t *testing.T) {
	c := resourcetest.PlainBackup().Cluster
	apart := func(match map[string]string) corev1.PodAffinityTerm {
		return corev1.PodAffinityTerm{TopologyKey: corev1.LabelHostname, LabelSelector: &metav1.LabelSelector{MatchLabels: match}}
	}
	c.Spec.PodTemplate.Spec.Affinity = &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{
		RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{
			apart(map[string]string{v1alpha1.LabelCluster: "demo"}), apart(map[string]string{"app.kubernetes.io/name": "etcd"}), {TopologyKey: corev1.LabelHostname},
		},
		PreferredDuringSchedulingIgnoredDuringExecution: []corev1.WeightedPodAffinityTerm{{Weight: 1, PodAffinityTerm: apart(nil)}},
	}}
	c.Spec.Backup = &v1alpha1.BackupSpec{Store: *resourcetest.PlainBackup().Spec.Store}
	before := c.DeepCopy()
	from := drillctrl.Cluster(c, resourcetest.Night, "nightly", 0).Spec.PodTemplate.Spec.Affinity.PodAntiAffinity
	other := c
	other.EtcdCluster = c.DeepCopy()
	other.Name = "other"
	terms := from.RequiredDuringSchedulingIgnoredDuringExecution
	terms = append(terms, from.PreferredDuringSchedulingIgnoredDuringExecution[0].PodAffinityTerm)
	for i, others := range []bool{false, true, false, true} {
		if resourcetest.Selects(t, terms[i].LabelSelector, c.Names().MemberLabels("demo-0")) {
			t.Errorf("term %d keeps the drill from the cluster's members", i)
		}
		if resourcetest.Selects(t, terms[i].LabelSelector, other.Names().MemberLabels("other-0")) != others {
			t.Errorf("term %d keeps it from others: %v", i, !others)
		}
	}
	if !reflect.DeepEqual(before, c.EtcdCluster) {
		t.Error("the cluster itself is changed")
	}
}

// Root's password may be another one than that of the backup, so the operator gets into a drill by its certificate.
func TestADrillWithUsers(t *testing.T) {
	c := resourcetest.PlainBackup().Cluster
	c.Spec.Backup = &v1alpha1.BackupSpec{Store: *resourcetest.PlainBackup().Spec.Store}
	if mode := drillctrl.Cluster(c, resourcetest.Night, "nightly", 0).Spec.Security.TLS.Client.Mode; mode != c.Spec.Security.TLS.Client.Mode {
		t.Errorf("without users TLS is %q", mode)
	}
	c.Spec.Security.Auth.Mode = v1alpha1.AuthEnabled
	if mode := drillctrl.Cluster(c, resourcetest.Night, "nightly", 0).Spec.Security.TLS.Client.Mode; mode != v1alpha1.ClientTLSRequired {
		t.Errorf("with users TLS is %q", mode)
	}
}

func TestDrill_HasTheAuthModeOfItsCluster(t *testing.T) {
	c := resourcetest.PlainBackup().Cluster
	c.Spec.Backup = &v1alpha1.BackupSpec{Store: *resourcetest.PlainBackup().Spec.Store}
	for _, mode := range []v1alpha1.AuthMode{"", v1alpha1.AuthDisabled, v1alpha1.AuthEnabled} {
		c.Spec.Security.Auth.Mode = mode
		if got := drillctrl.Cluster(c, resourcetest.Night, "nightly", 0).Spec.Security.Auth.Mode; got != mode {
			t.Errorf("got %q, want %q", got, mode)
		}
	}
}
