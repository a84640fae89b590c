package agent_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/minio/minio-go/v7/pkg/credentials"
	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/loopback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storemeter"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

func TestAgentsAndCommands_WorkWithTheDocumentedPolicy(t *testing.T) {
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

// runEveryTask runs the tasks that the operator gives to agents with a store, and the plugin's commands between them.
func runEveryTask(t *testing.T, a *archiver, client *clientv3.Client) {
	for _, directory := range []string{task.Scratch, task.Data, filepath.Dir(task.Etcd)} {
		if err := os.MkdirAll(filepath.Join(a.Root, directory), 0o750); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Symlink(etcdtest.Programs(t, "3.6"), filepath.Join(a.Root, task.Etcd)); err != nil {
		t.Fatal(err)
	}
	a.task.Spec = json.RawMessage(`{"size":1}`)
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
	const configMap = "/registry/configmaps/shop/a"
	do(t, client, clientv3.OpPut("/registry/namespaces/shop", `{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop"}}`))
	do(t, client, clientv3.OpPut(configMap, `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"namespace":"shop","name":"a"}}`))
	do(t, client, clientv3.OpDelete(configMap))
	written, err := client.Put(t.Context(), "/app/a", "1")
	if err != nil {
		t.Fatal(err)
	}
	point := task.Point{Revision: written.Header.Revision}
	do(t, client, clientv3.OpDelete("/app/a"))
	a.stored(t, point.Revision+1)
	runEveryCommand(t, a, point.Revision)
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

// runEveryCommand runs the plugin's commands that start an agent with a store. The others leave that to the operator.
func runEveryCommand(t *testing.T, a *archiver, revision int64) {
	s3 := a.task.Store.S3
	store := v1alpha1.BackupStore{S3: &v1alpha1.S3Store{
		Endpoint: v1alpha1.StoreEndpoint(s3.Endpoint), Region: s3.Region, Bucket: s3.Bucket, PathStyle: true, CredentialsSecret: &v1alpha1.SecretName{Name: "s3"},
	}}
	file, err := json.Marshal(store)
	if err != nil {
		t.Fatal(err)
	}
	cluster := plugintest.Serving()
	cluster.UID, cluster.Spec.Backup = types.UID(owner.UID), &v1alpha1.BackupSpec{Store: store, Continuous: &v1alpha1.ContinuousBackup{}}
	cluster.Spec.Security.TLS.Client.Mode = v1alpha1.ClientTLSDisabled
	cluster.Spec.PodTemplate.Spec.Resources = &corev1.ResourceRequirements{Limits: corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("1Gi")}}
	k := plugintest.ClientWith(t, cluster, &v1alpha1.EtcdBackup{
		ObjectMeta: metav1.ObjectMeta{Namespace: owner.Namespace, Name: "nightly"}, Spec: v1alpha1.EtcdBackupSpec{Store: &store},
		Status: v1alpha1.EtcdBackupStatus{Path: owner.Folder() + "/nightly", CompletedAt: new(metav1.Now())},
	})
	plugintest.ServeAgents(t, k, func(order task.Task, in io.Reader, out io.Writer) {
		var err error
		pod := a.Agent
		if pod.Output = out; len(order.Members) > 0 {
			if order.Members = a.task.Members; order.Memory.Limit != 1<<30 {
				t.Errorf("the agent of a command got the memory %+v", order.Memory)
			}
		}
		if in != nil {
			err = pod.Query(t.Context(), order, in)
		} else {
			_, err = pod.Do(t.Context(), order)
		}
		if err != nil {
			t.Errorf("%s: %v", order.Kind, err)
		}
	})
	placeholders := strings.NewReplacer("FILE", plugintest.SavedAs(t, string(file), false), "REVISION", fmt.Sprint(revision))
	for command, want := range map[string]string{
		"backups list --cluster demo":                                           "nightly",
		"backups list --store FILE":                                             "nightly",
		"recover --store FILE":                                                  "kind: EtcdCluster",
		"recover demo --store FILE":                                             "kind: EtcdCluster",
		"history demo /app/a --store FILE":                                      "delete",
		"get demo --prefix /app/ --revision REVISION --store FILE":              "/app/a\n1\n",
		"diff demo --prefix /app/ --from-revision REVISION --store FILE":        "/app/a",
		"usage demo --since nightly":                                            "GROWTH",
		"restore demo --prefix /app/ --revision REVISION --dry-run":             "/app/a",
		"undelete demo configmap/a --in shop --etcd-prefix /registry --dry-run": "create configmaps/a",
	} {
		out, err := plugintest.Run(t, k, strings.Fields(placeholders.Replace(command)+" --image agent"), protect.Group)
		if err != nil || !strings.Contains(out, want) {
			t.Errorf("%s: got %v and %q, want %q", command, err, out, want)
		}
	}
}
