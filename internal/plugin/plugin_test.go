package plugin

import (
	"bytes"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestImpersonation runs commands against a server that records the impersonated user of each request and refuses it.
func TestImpersonation(t *testing.T) {
	for _, arguments := range []string{
		"status demo --as jane", "status demo --as-user jane", "backup demo --name b --as jane",
		"restore demo --backup b --as jane", "backups adopt a/b/c/d --cluster demo --name b --as jane",
	} {
		users := make(chan string, 100)
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			users <- r.Header.Get("Impersonate-User")
			w.WriteHeader(http.StatusForbidden)
		}))
		kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
		content := fmt.Sprintf("{apiVersion: v1, kind: Config, current-context: a, contexts: [{name: a, context: {cluster: a}}], clusters: [{name: a, cluster: {server: %q}}]}", server.URL)
		if err := os.WriteFile(kubeconfig, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		var output bytes.Buffer
		root := Command("test")
		root.SetOut(&output)
		root.SetArgs(append(strings.Fields(arguments), "--kubeconfig", kubeconfig))
		err := root.ExecuteContext(t.Context())
		server.Close()
		if close(users); len(users) == 0 {
			t.Errorf("%s sent no request: %v", arguments, err)
		}
		for user := range users {
			if user != "jane" {
				t.Errorf("%s impersonates %q, want jane", arguments, user)
			}
		}
	}
}

func TestCommands_WarnOfAnotherMinorVersion(t *testing.T) {
	responses := map[string]string{
		"/api":    `{"versions": ["v1"]}`,
		"/apis":   `{}`,
		"/api/v1": `{"groupVersion": "v1", "resources": [{"name": "services", "kind": "Service", "namespaced": true}]}`,
		"/api/v1/namespaces/default/services": `{"apiVersion": "v1", "kind": "ServiceList",
			"items": [{"metadata": {"annotations": {"etcd.etcd.io/agent-image": "operator:v0.1.0"}}}]}`,
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		if responses[r.URL.Path] == "" {
			w.WriteHeader(http.StatusForbidden)
		}
		fmt.Fprint(w, responses[r.URL.Path])
	}))
	defer server.Close()
	defer func(original *os.File) { os.Stderr = original }(os.Stderr)
	for version, want := range map[string]int{"v0.1.2": 0, "v0.2.0": 1} {
		stderr, err := os.Create(filepath.Join(t.TempDir(), "stderr"))
		if err != nil {
			t.Fatal(err)
		}
		os.Stderr = stderr
		root := Command(version)
		root.SetOut(&bytes.Buffer{})
		root.SetArgs([]string{"version", "--kubeconfig", os.DevNull, "--server", server.URL, "--namespace", "default"})
		if err := errors.Join(root.ExecuteContext(t.Context()), stderr.Close()); err != nil {
			t.Fatal(err)
		}
		if printed, err := os.ReadFile(stderr.Name()); err != nil || bytes.Count(printed, []byte("Warning:")) != want {
			t.Errorf("plugin %s printed %q, want %d warnings: %v", version, printed, want, err)
		}
	}
}

// A command with wrong flags is refused before it does anything.
func TestRefusedCommands(t *testing.T) {
	file := filepath.Join(t.TempDir(), "store.yaml")
	if err := os.WriteFile(file, []byte("s3: {bukket: a}"), 0o600); err != nil {
		t.Fatal(err)
	}
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	if err := os.WriteFile(kubeconfig, []byte("{apiVersion: v1, kind: Config, clusters: [{name: a, cluster: {server: 'http://127.0.0.1:1'}}], contexts: [{name: a, context: {cluster: a}}], current-context: a}"), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv("KUBECONFIG", kubeconfig)
	for command, want := range map[string]string{
		"backups list":                           "at least one of the flags in the group [cluster store] is required",
		"backups delete a":                       "at least one of the flags in the group [cluster store] is required",
		"backups delete --cluster a":             "name backups or directories",
		"backups list --cluster a --store b":     "none of the others can be",
		"backups list --cluster a -o xml":        `invalid argument "xml" for "-o, --output" flag: must be json or yaml`,
		"backups lst":                            `unknown command "lst" for "kubectl etcd backups": did you mean list?`,
		"backups list --clustr a":                "unknown flag: --clustr: did you mean --cluster?",
		"restore rollback a --yes":               "unknown flag: --yes: see kubectl etcd restore rollback --help",
		"stats":                                  "status",
		"backups list --store " + file:           `must have the format of an EtcdCluster's spec.backup.store`,
		"backups list --store nowhere":           "no such file",
		"backups adopt --name a --cluster b":     "usage: kubectl etcd backups adopt PATH",
		"backups adopt a/b/c/d --cluster b":      "[name] is required",
		"backups list --cluster a --context b":   `context "b" does not exist`,
		"backups list --cluster a --timeout 10s": "connection refused",
		"backups list extra --cluster a":         "usage: kubectl etcd backups list",
		"backups list --cluster a --kubeconfig " + filepath.Join(file, "not"): "not a directory",
	} {
		root := Command("test")
		root.SetArgs(strings.Fields(command))
		root.SetOut(&bytes.Buffer{})
		root.SetErr(&bytes.Buffer{})
		if err := root.ExecuteContext(t.Context()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", command, err, want)
		}
	}
}

func TestHelp_ShowsEachCommandInItsGroup(t *testing.T) {
	help, err := run(t, nil, "--help")
	if err != nil {
		t.Fatal(err)
	}
	for title, command := range map[string]string{"Inspect clusters": "status", "Operate clusters": "defrag", "Back up and restore": "recover", "Migrate to the operator": "migrate"} {
		_, below, _ := strings.Cut(help, "\n"+title+":")
		if section, _, _ := strings.Cut(below, "\n\n"); !strings.Contains(section, "\n  "+command+" ") {
			t.Errorf("the group %q lacks %s:\n%s", title, command, help)
		}
	}
}
