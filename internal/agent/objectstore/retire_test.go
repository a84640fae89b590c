package objectstore_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

func TestAgent_ListsAndDeletesAClusterInEachStore(t *testing.T) {
	t.Parallel()
	for name, describe := range map[string]func(t *testing.T, login string) task.Store{
		"volume": func(*testing.T, string) task.Store { return task.Store{Folder: new("")} },
		"S3": func(t *testing.T, login string) task.Store {
			storetest.WriteCredentials(t, login, credentials.Value{AccessKeyID: storetest.AccessKey, SecretAccessKey: storetest.SecretKey})
			return task.Store{Credentials: true, S3: &task.S3{Endpoint: storetest.Start(t, "", "").URL, Bucket: storetest.Bucket, Region: storetest.Region, PathStyle: true}}
		},
		"GCS": func(t *testing.T, login string) task.Store {
			serviceAccount(t, login, tokens(t, "token"))
			return task.Store{Credentials: true, GCS: &task.GCS{Endpoint: storetest.StartGCS(t, "", "").URL, Bucket: storetest.Bucket}}
		},
		"Azure": func(t *testing.T, login string) task.Store {
			write(t, filepath.Join(login, "account-key"), storetest.AzureKey)
			return task.Store{Credentials: true, Azure: &task.Azure{Endpoint: storetest.StartAzure(t, "", "").URL, Account: storetest.AzureAccount, Container: storetest.Bucket}}
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var output bytes.Buffer
			a := agent.Agent{Root: t.TempDir(), Output: &output}
			login, volume := filepath.Join(a.Root, task.StoreCredentials), filepath.Join(a.Root, task.Volume)
			if err := errors.Join(os.MkdirAll(login, 0o750), os.MkdirAll(volume, 0o750)); err != nil {
				t.Fatal(err)
			}
			described := describe(t, login)
			s, err := objectstore.Open(described, objectstore.Access{CredentialsFolder: login})
			if described.Folder != nil {
				s, err = objectstore.NewVolume(volume)
			}
			if err != nil {
				t.Fatal(err)
			}
			const directory = "ns/db/1b4e28ba-2fa1-11d2-883f-0016d3cca427/"
			const data, foreign = "a/snapshot-AAAAAAAAAAAAAAAAAAAAAAAAAA", directory + "a/snapshot-1"
			names := []string{"a/manifest.json", data, "earlier/timeline-000001.json", "key-restores/1/plan"}
			for i := 1; i <= 50; i++ {
				names = append(names, fmt.Sprintf("archive/20260301T000000.000000000Z/segments/%020d-%020[1]d-20260301T000000.000000000Z", i))
			}
			for _, name := range names {
				put(t, s, directory+name, "12345")
			}
			put(t, s, foreign, "stays")

			_, err = a.Do(t.Context(), task.Task{Kind: task.List, Store: described, Name: directory, ListSpecs: true})
			lines := strings.Split(strings.TrimSpace(output.String()), "\n")
			var found task.Found
			if err != nil || json.Unmarshal([]byte(lines[len(lines)-2]), &found) != nil || found.Cluster.Totals != (task.Totals{Objects: 54, Size: 270, ArchiveSize: 250}) {
				t.Fatalf("%v: %s", err, &output)
			}
			remove := func(c task.FoundCluster) error {
				_, err := a.Do(t.Context(), task.Task{Kind: task.DeleteNamed, Store: described, Deletion: &task.BackupDeletion{Clusters: []task.FoundCluster{c}}})
				return err
			}
			outdated := *found.Cluster
			outdated.Modified = outdated.Modified.Add(-time.Second)
			if err := remove(outdated); err == nil || len(list(t, s, "")) != len(names)+1 {
				t.Errorf("a cluster that has written since the listing was deleted: %v", err)
			}
			for range 2 {
				if err := remove(*found.Cluster); err != nil || !slices.Equal(list(t, s, ""), []string{foreign}) {
					t.Fatalf("the store has %v: %v", list(t, s, ""), err)
				}
			}
		})
	}
}
