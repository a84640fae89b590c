package lifecycle

import (
	"os"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

func protectionsOf(t *testing.T, manifest string) []string {
	t.Helper()
	cluster := &v1alpha1.EtcdCluster{}
	if err := yaml.UnmarshalStrict([]byte(manifest), cluster); err != nil {
		t.Fatal(err)
	}
	return Of(cluster).protections()
}

func TestProtections_AreThoseOfTheClusterChart(t *testing.T) {
	var rows []struct{ Field string }
	table, err := os.ReadFile("../../../charts/etcd-cluster/protections.yaml")
	if err == nil {
		err = yaml.Unmarshal(table, &rows)
	}
	if err != nil {
		t.Fatal(err)
	}
	want := []string{"security.auth.rootSecret"}
	for _, row := range rows {
		want = append(want, row.Field)
	}
	slices.Sort(want)
	if got := protectionsOf(t, `spec:
  security:
    auth: {mode: Enabled, rootSecret: {name: mine}}
    networkPolicy: {mode: Enabled, clients: [], metrics: [{ipBlock: {cidr: 192.0.2.0/24}}]}
  services: {client: {type: LoadBalancer, loadBalancerSourceRanges: [192.0.2.0/24]}}
  backup:
    encryption: {recipients: [a]}
    store: {s3: {bucket: a, serverSideEncryption: AES256}}
    secondary: {store: {s3: {bucket: b, serverSideEncryption: AES256}}}`); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	want = []string{"security.auth.mode", "security.networkPolicy.mode"}
	if got := protectionsOf(t, `metadata: {annotations: {etcd-cluster/protections: checked}}
spec:
  security:
    auth: {mode: Enabled, rootSecret: {name: mine}}
    tls: {client: {mode: Disabled}, peer: {mode: Disabled}}
    networkPolicy: {mode: Enabled, clients: [{podSelector: {}}]}
  backup: {encryption: {recipients: []}, store: {s3: {bucket: a}}}`); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

// Drift correction recreates a deleted EtcdCluster from the stored revision, without what kubectl has added.
func TestRecord_LetsARevisionEndOnlyTheEncryptionThatTheChartHasListed(t *testing.T) {
	for list, stays := range map[string]bool{"checked backup.encryption": false, "checked plainBackups": true} {
		cluster := &v1alpha1.EtcdCluster{}
		cluster.Annotations = map[string]string{naming.AnnotationChartProtections: list}
		cluster.Spec.Backup = &v1alpha1.BackupSpec{Encryption: &v1alpha1.BackupEncryption{Recipients: []string{"a"}}}
		pvc := &corev1.PersistentVolumeClaim{}
		pvc.Annotations = map[string]string{naming.AnnotationRecord: Of(cluster).RecordFor(pvc)}

		cluster.Annotations[naming.AnnotationChartProtections] = "checked plainBackups"
		cluster.Spec.Backup.Encryption = nil
		if got := Of(cluster).encryptsBackups(recordOn(pvc)); got != stays {
			t.Errorf("after the list %q, encryptsBackups is %v", list, got)
		}
	}
}
