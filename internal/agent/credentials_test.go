package agent_test

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// storesWithoutIdentity returns a store of each cloud whose server denies everything, and removes all credentials.
func storesWithoutIdentity(t *testing.T) map[string]task.Store {
	t.Helper()
	for _, name := range []string{
		"AWS_ACCESS_KEY_ID", "AWS_ACCESS_KEY", "AWS_WEB_IDENTITY_TOKEN_FILE", "AWS_CONTAINER_CREDENTIALS_FULL_URI",
		"AZURE_CLIENT_ID",
	} {
		t.Setenv(name, "")
	}
	// With this variable, Google's library looks nowhere else.
	t.Setenv("GOOGLE_APPLICATION_CREDENTIALS", filepath.Join(t.TempDir(), "missing"))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusForbidden)
		_, _ = io.WriteString(w, "<Error><Code>AccessDenied</Code></Error>")
	}))
	t.Cleanup(server.Close)
	const login = "the service account"
	return map[string]task.Store{
		"S3":    {Login: login, S3: &task.S3{Endpoint: server.URL, Region: "eu", Bucket: "backups", PathStyle: true}},
		"GCS":   {Login: login, GCS: &task.GCS{Endpoint: server.URL, Bucket: "backups"}},
		"Azure": {Login: login, Azure: &task.Azure{Endpoint: server.URL, Account: "tests", Container: "backups"}},
	}
}

func TestJob_ReportsThatItHasNoCredentials(t *testing.T) {
	stores := storesWithoutIdentity(t)
	list := func(s task.Store) string {
		a := agent.Agent{Root: t.TempDir(), Output: io.Discard}
		_, err := a.Do(t.Context(), task.Task{Kind: task.List, Store: s})
		if err == nil {
			t.Fatal("the listing has succeeded")
		}
		return err.Error()
	}
	for name, s := range stores {
		if got := list(s); !strings.Contains(got, "the pod has no credentials") || strings.Contains(got, "rejected") {
			t.Errorf("%s: %s", name, got)
		}
	}
	t.Setenv("AWS_ACCESS_KEY_ID", "id")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "key")
	if got := list(stores["S3"]); strings.Contains(got, "no credentials") || !strings.Contains(got, "rejected") {
		t.Errorf("with keys: %s", got)
	}
}

func TestArchiverAndCopier_AdviseDeletingAPodWithoutCredentials(t *testing.T) {
	_, url := etcd(t)
	pod, err := os.Hostname()
	if err != nil {
		t.Fatal(err)
	}
	for name, s := range storesWithoutIdentity(t) {
		follower := newArchiver(t, url)
		follower.task.Store = s
		copier := newArchiver(t, url)
		copier.task.Kind = task.Copy
		copier.task.Secondary = &task.Secondary{Store: s, Interval: time.Hour}
		for path, a := range map[string]*archiver{task.ArchivedPath: follower, task.CopiedPath: copier} {
			a.start(t)
			var answer struct{ Problem string }
			eventually(t, "it reports a problem", func() bool {
				_, body := a.ask(path)
				return json.Unmarshal([]byte(body), &answer) == nil && answer.Problem != ""
			})
			if !strings.Contains(answer.Problem, "the pod has no credentials") ||
				!strings.Contains(answer.Problem, "delete pod "+pod) {
				t.Errorf("%s at %s: %s", name, path, answer.Problem)
			}
			a.end()
			a.ends(t)
		}
	}
}
