package plugin

import (
	"bytes"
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
	for arguments, want := range map[string]struct {
		user  string
		warns bool
	}{
		"status demo --as jane":                          {user: "jane"},
		"status demo --as-user jane":                     {user: "jane"},
		"backup demo --name b --as-user jane":            {user: "jane"},
		"backup demo --as b":                             {warns: true},
		"restore demo --from b --as undo":                {warns: true},
		"backups adopt a/b/c/d --cluster demo --as b":    {warns: true},
		"backups list --cluster demo --as jane":          {user: "jane"},
		"restore demo --from b --as undo --as-user jane": {user: "jane", warns: true},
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
			if user != want.user {
				t.Errorf("%s impersonates %q, want %q", arguments, user, want.user)
			}
		}
		if warns := strings.Contains(output.String(), "--as-user"); warns != want.warns {
			t.Errorf("%s printed %q, want a warning: %t", arguments, output.String(), want.warns)
		}
	}
}

func TestNameFlag_RefusesAsBesideName(t *testing.T) {
	if _, err := run(t, nil, "backup demo --name b --as jane"); err == nil || !strings.Contains(err.Error(), "[name as]") {
		t.Errorf("got %v, want an error that names both flags", err)
	}
}
