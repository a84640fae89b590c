package inspect

import (
	"archive/zip"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

// Nothing secret gets into a report, wherever it stands: each secret of the test has this word in it, which is looked for in all files.
func TestReport(t *testing.T) {
	const secret = "hush"
	demo := plugintest.Serving()
	demo.Spec.PodTemplate.Spec.Env = []corev1.EnvVar{{Name: "PROXY_PASSWORD", Value: "hush-of-a-variable"}}
	demo.Annotations = map[string]string{annotationLastApplied: `{"spec":{"podTemplate":{"spec":{"env":[{"value":"hush"}]}}}}`}
	demo.Status.Conditions = []metav1.Condition{{Type: "Degraded", Status: "True", Message: "https://me:hush-of-an-address@store.example.com refuses"}}
	pod := plugintest.PodOf("demo-0", "a")
	pod.Status.ContainerStatuses[0].RestartCount = 1
	pod.Spec.Containers = []corev1.Container{
		{Name: "etcd", Image: "etcd", Args: []string{"--name=demo-0"}, Env: []corev1.EnvVar{{Name: "PROXY_PASSWORD", Value: "hush"}}},
		{Name: "sidecar", Image: "proxy", Args: []string{"--token=hush"}, Command: []string{"proxy", "hush"}},
	}
	password := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-root", Labels: map[string]string{v1alpha1.LabelCluster: "demo"}},
		Data:       map[string][]byte{"username": []byte("root"), "password": []byte("hush-of-a-secret"), "tls.key": []byte("hush, a key")},
	}
	operator := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: "system", Name: "etcd-operator", Labels: cli.OperatorLabels}}
	operator.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"a": "b"}}
	operator.Spec.Template.Spec.Containers = []corev1.Container{{Name: "manager", Image: "operator:v1.2.3"}}
	runs := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "system", Name: "etcd-operator-1", Labels: map[string]string{"a": "b"}}}
	event := &corev1.Event{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "e"}, InvolvedObject: corev1.ObjectReference{Name: "demo-0"}, Message: "it fails with hush-of-a-secret"}
	ofBackup := &corev1.Event{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "of-a-backup"}, InvolvedObject: corev1.ObjectReference{Name: "ours-make-1"}, Message: "no node has room"}
	ofOthers := &corev1.Event{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "of-others"}, InvolvedObject: corev1.ObjectReference{Name: "theirs"}}
	backups := []*v1alpha1.EtcdBackup{{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "ours"}}, {ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "theirs"}}}
	backups[0].Spec.ClusterRef.Name, backups[1].Spec.ClusterRef.Name = "demo", "demo-two"
	k := plugintest.ClientWith(t, append(plugintest.OperatorRBAC("system", "etcdclusters"),
		demo, plugintest.ClusterOf("other", 1), backups[0], backups[1], pod, password, operator, runs, event, ofBackup, ofOthers)...)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/version" {
			w.Header().Set("Content-Type", "application/json")
			_, _ = io.WriteString(w, `{"gitVersion": "v1.37.2"}`)
			return
		}
		fmt.Fprintf(w, "the log of %s: password hush-of-a-secret, base64 %s, http://root:hush@x\nAuthorization: Bearer hush.hush.hush\n", r.URL.Path, "aHVzaC1vZi1hLXNlY3JldA==")
		_, _ = io.WriteString(w, "-----BEGIN EC PRIVATE KEY-----\nhush\n-----END EC PRIVATE KEY-----\nand more\n")
	}))
	defer server.Close()
	plugintest.Reach(t, k, server.URL)
	file := filepath.Join(t.TempDir(), "report.zip")
	said, err := run(t, k, "report demo --file "+file)
	if err != nil || strings.Contains(said, "could not be read") {
		t.Fatalf("%s, %v", said, err)
	}
	archive, err := zip.OpenReader(file)
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	files := map[string]string{}
	for _, f := range archive.File {
		opened, err := f.Open()
		if err != nil {
			t.Fatal(err)
		}
		content, _ := io.ReadAll(opened)
		files[f.Name] = string(content)
		if strings.Contains(string(content), secret) || strings.Contains(string(content), "aHVzaC1") {
			t.Errorf("%s has a secret:\n%s", f.Name, content)
		}
	}
	for name, has := range map[string]string{
		"status.txt": "EtcdCluster default/demo", "versions.txt": "Kubernetes v1.37.2\noperator operator:v1.2.3", "objects/etcdcluster/default/demo.yaml": "PROXY_PASSWORD",
		"objects/pod/default/demo-0-0.yaml": "--name=demo-0", "events.yaml": "it fails with", "logs/default/demo-0-0.log": "and more",
		"logs/default/demo-0-0-before.log": "the log of", "logs/system/etcd-operator-1.log": "the log of", "objects/deployment/system/etcd-operator.yaml": "operator:v1.2.3",
		"objects/etcdbackup/default/ours.yaml": "demo",
	} {
		if !strings.Contains(files[name], has) {
			t.Errorf("%s lacks %s:\n%s", name, has, files[name])
		}
	}
	if !strings.Contains(files["events.yaml"], "no node has room") || strings.Contains(files["events.yaml"], "of-others") {
		t.Errorf("these are not the events of the cluster and its backups:\n%s", files["events.yaml"])
	}
	if len(files["objects/etcdcluster/default/other.yaml"]+files["objects/etcdbackup/default/theirs.yaml"]) > 0 {
		t.Error("the report has another cluster")
	}
	if _, err := run(t, k, "report demo --file "+file); err == nil {
		t.Error("a file that exists was written over")
	}
}

// TestInterruptedReport: Ctrl-C leaves no archive that only seems to be whole.
func TestInterruptedReport(t *testing.T) {
	k, file := plugintest.ClientWith(t, plugintest.Serving(), plugintest.PodOf("demo-0", "a")), filepath.Join(t.TempDir(), "report.zip")
	ctx, interrupt := context.WithCancel(t.Context())
	plugintest.ServeLogs(t, k, func(http.ResponseWriter, string, *http.Request) { interrupt() })
	root := cli.NewRoot(&cli.Access{Connect: func() (*cli.Client, error) { return k, nil }, Version: "v1.0.0"}, Group)
	root.SetArgs([]string{"report", "demo", "--file", file})
	root.SetOut(io.Discard)
	err := root.ExecuteContext(ctx)
	if _, left := os.Stat(file); !errors.Is(err, context.Canceled) || !errors.Is(left, fs.ErrNotExist) {
		t.Errorf("%v; the file: %v", err, left)
	}
}
