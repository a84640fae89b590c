package agent_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/minio/minio-go/v7/pkg/credentials"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/loopback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storemeter"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

func TestAgents_WorkWithTheDocumentedPolicy(t *testing.T) {
	for name, start := range map[string]func(*testing.T) (task.S3, credentials.Value){
		"MinIO": func(t *testing.T) (task.S3, credentials.Value) {
			server := storetest.StartServer(t, "minio")
			return task.S3{Endpoint: server.URL, Region: storetest.Region, Bucket: storetest.Bucket, PathStyle: true}, server.LogInWithPolicy(t)
		},
		"like Ceph": func(t *testing.T) (task.S3, credentials.Value) {
			server, _ := storemeter.Start(t)
			server.DeniesMissing = true
			return server.Options, credentials.Value{AccessKeyID: storetest.AccessKey, SecretAccessKey: storetest.SecretKey}
		},
	} {
		t.Run(name, func(t *testing.T) {
			client, url := etcd(t)
			a := newArchiver(t, url)
			store := func(root string) task.Store {
				options, login := start(t)
				storetest.WriteCredentials(t, filepath.Join(a.Root, root, task.StoreCredentials), login)
				return task.Store{S3: &options, Credentials: true}
			}
			a.task.Store, a.Output = store(""), &bytes.Buffer{}
			a.task.Secondary = &task.Secondary{Store: store(task.SecondaryRoot), Interval: 50 * time.Millisecond, KeepFor: time.Hour}
			runEveryTask(t, a, client)
		})
	}
}

// runEveryTask runs the tasks that the operator and the plugin's commands give to agents with a store.
func runEveryTask(t *testing.T, a *archiver, client *clientv3.Client) {
	for _, directory := range []string{task.Scratch, task.Data, filepath.Dir(task.Etcd)} {
		if err := os.MkdirAll(filepath.Join(a.Root, directory), 0o750); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Symlink(etcdtest.Programs(t, "3.6"), filepath.Join(a.Root, task.Etcd)); err != nil {
		t.Fatal(err)
	}
	a.start(t)
	a.stored(t, put(t, client, "before the backup"))
	order := a.task
	run := func(kinds ...task.Kind) (result task.Result) {
		t.Helper()
		for _, order.Kind = range kinds {
			var err error
			if result, err = a.Do(t.Context(), order); err != nil {
				t.Fatalf("%s: %v", order.Kind, err)
			}
		}
		return result
	}
	order.Name, order.Survey = "nightly", &task.SurveyInput{Version: "3.6.18", ClusterID: "1"}
	run(task.Backup, task.Inspect, task.Probe, task.Verify, task.Survey)
	written, err := client.Put(t.Context(), "/app/a", "1")
	if err != nil {
		t.Fatal(err)
	}
	point := task.Point{Revision: written.Header.Revision}
	do(t, client, clientv3.OpDelete("/app/a"))
	a.stored(t, point.Revision+1)
	if changes, text := a.query(t, task.Query{Kind: task.Get, Selector: appKeys, From: point}, clusterIsGone); summarize(changes) != "/app/a=1" {
		t.Errorf("the query returns %v: %s", changes, text)
	}
	order.Restore = &task.Restore{ID: "r", Member: "demo-0", InitialCluster: map[string]string{"demo-0": "http://127.0.0.1:1"}, Revision: point.Revision}
	run(task.Check, task.Fill)
	if run(task.Delete, task.Probe).Missing == "" {
		t.Error("a deleted backup is not reported as missing")
	}
	order.Name, order.ListSpecs = "", true
	order.Keys = &task.KeyRestore{ID: "k", Target: order.Cluster, ClusterID: fmt.Sprintf("%x", written.Header.ClusterId), Selector: appKeys, From: point}
	if run(task.RestoreKeys, task.UndoKeys, task.List); !strings.Contains(fmt.Sprint(a.Output), owner.Folder()+"/base-") {
		t.Errorf("the list lacks the base backup: %s", a.Output)
	}
	copier := *a
	copier.Listen, copier.task.Kind = loopback.FreeAddress(t), task.Copy
	copier.start(t)
	eventually(t, "the copier has finished a pass", func() bool {
		var copied task.Copied
		_, body := copier.ask(task.CopiedPath)
		return json.Unmarshal([]byte(body), &copied) == nil && !copied.Until.IsZero()
	})
}
