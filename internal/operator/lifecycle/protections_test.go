package lifecycle

import (
	"os"
	"slices"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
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
