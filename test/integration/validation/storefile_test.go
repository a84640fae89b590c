//go:build integration

package validation

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/source"
)

func TestStoreFile_GetsTheChecksOfTheCRD(t *testing.T) {
	const store = "store: {s3: {bucket: backups}}\n"
	read := func(namespace, content string) error {
		flags := source.StoreFlags{File: filepath.Join(t.TempDir(), "store.yaml")}
		if err := os.WriteFile(flags.File, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		_, err := flags.Backup(t.Context(), &cli.Client{Client: api(), Namespace: namespace}, "")
		return err
	}
	for _, test := range []struct{ content, want string }{
		{store + "agent: {resources: {limits: {memory: 1Gi, cpu: 0.5}}}", "<nil>"},
		{"s3: {bucket: 's3://backups'}", "store.s3.bucket: "},
		{"{s3: {bucket: backups}, gcs: {bucket: backups}}", "is invalid: store: "},
		{store + "agent: {resources: {limits: {memory: 512m}}}", "512m is half a byte"},
	} {
		if err := read("default", test.content); !strings.Contains(fmt.Sprint(err), test.want) {
			t.Errorf("%s: got %v, want %s", test.content, err, test.want)
		}
	}
	if err := read("missing", store); err != nil {
		t.Errorf("a dry run that fails for another reason must not block the command: %v", err)
	}
	var backups v1alpha1.EtcdBackupList
	if err := api().List(t.Context(), &backups, client.InNamespace("default")); err != nil {
		t.Fatal(err)
	}
	for _, backup := range backups.Items {
		if strings.HasPrefix(backup.Name, "store-file") {
			t.Errorf("the check has created EtcdBackup %s", backup.Name)
		}
	}
}
