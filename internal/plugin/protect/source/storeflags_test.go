package source

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kinds"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

var at = time.Date(2026, 3, 1, 3, 15, 0, 0, time.UTC)

// A store in a file is what it would be in an EtcdCluster, where the API server adds defaults.
func TestStoreInAFileHasDefaults(t *testing.T) {
	file := filepath.Join(t.TempDir(), "store.yaml")
	if err := os.WriteFile(file, []byte("s3: {bucket: a}"), 0o600); err != nil {
		t.Fatal(err)
	}
	backup, err := (&StoreFlags{File: file}).Backup(t.Context(), plugintest.ClientWith(t), "list")
	if err != nil {
		t.Fatal(err)
	}
	definition, err := os.ReadFile("../../../../config/crd/bases/etcd.etcd.io_etcdbackups.yaml")
	if err != nil || !strings.Contains(string(definition), "default: "+defaultRegion+"\n") {
		t.Errorf("%s is not the default of the definition: %v", defaultRegion, err)
	}
	if to := jobs.StoreOf(*backup.Spec.Store).Described.S3; to.Region != defaultRegion || to.Endpoint != "https://s3.dualstack.us-east-1.amazonaws.com" {
		t.Errorf("%+v", to)
	}
}

// Pods that reach a store pull their images as the cluster's do, and what they make known may be a file.
func TestHowAStoreIsReached(t *testing.T) {
	cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo"}}
	cluster.Spec.Backup = &v1alpha1.BackupSpec{Agent: &v1alpha1.AgentSpec{ServiceAccountName: "backup"}}
	cluster.Spec.PodTemplate.Spec.ImagePullSecrets = []corev1.LocalObjectReference{{Name: "registry"}}
	k := &cli.Client{Namespace: "default", Client: fake.NewClientBuilder().WithScheme(kinds.Scheme()).WithObjects(cluster).Build()}
	backup, err := (&StoreFlags{Cluster: "demo", pullSecrets: []string{"mirror"}}).Backup(t.Context(), k, "old")
	if err != nil {
		t.Fatal(err)
	}
	if agent := backup.Spec.Agent; agent.ServiceAccountName != "backup" || len(agent.ImagePullSecrets) != 2 || agent.ImagePullSecrets[0].Name != "registry" || agent.ImagePullSecrets[1].Name != "mirror" {
		t.Errorf("the agent is %+v", agent)
	}
}
