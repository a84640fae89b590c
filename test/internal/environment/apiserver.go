//go:build linux

package environment

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
)

// APIServer starts one more API server, which keeps its objects in another etcd than the cluster's own, and ends with the test. Pods can be
// reached by their names.
func (e *Environment) APIServer(t testing.TB, etcd, port string) kubernetes.Interface {
	t.Helper()
	c := &controlPlane{root: e.control.root, logs: filepath.Join(e.logs, strings.ReplaceAll(t.Name(), "/", "-")), files: e.control.files}
	replaced := func(argument string) bool {
		return strings.HasPrefix(argument, "--etcd-servers=") || strings.HasPrefix(argument, "--secure-port=")
	}
	arguments := append(slices.DeleteFunc(apiServerArguments(c.files), replaced), "--etcd-servers="+etcd, "--secure-port="+port)
	if err := os.MkdirAll(c.logs, 0o755); err != nil {
		t.Fatal(err)
	}
	var err error
	if c.apiServer, err = c.start("kube-apiserver", arguments...); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := c.apiServer.end(time.Second); err != nil {
			t.Error(err)
		}
	})
	c.config = rest.CopyConfig(e.Config)
	c.config.Host = "https://127.0.0.1:" + port
	if err := c.waitForAPIServer(t.Context()); err != nil {
		t.Fatal(err)
	}
	clientset, err := kubernetes.NewForConfig(c.config)
	if err != nil {
		t.Fatal(err)
	}
	return clientset
}
