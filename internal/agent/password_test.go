package agent_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

func TestLogin_PasswordWithWhitespace(t *testing.T) {
	for name, test := range map[string]struct {
		inEtcd, inSecret string
		source, refused  bool
	}{
		"cluster":                       {inEtcd: " secret\n", inSecret: " secret\n"},
		"source":                        {inEtcd: " secret\n", inSecret: " secret\n", source: true},
		"source, newline in the Secret": {inEtcd: "secret", inSecret: "secret\n", source: true},
		"source, wrong password":        {inEtcd: "secret", inSecret: "other\n", source: true, refused: true},
	} {
		t.Run(name, func(t *testing.T) {
			member := etcdtest.Cluster(t, "3.6", 1)[0]
			put(t, member.Client, "a")
			if _, err := member.UserAdd(t.Context(), "root", test.inEtcd); err != nil {
				t.Fatal(err)
			}
			if _, err := member.UserGrantRole(t.Context(), "root", "root"); err != nil {
				t.Fatal(err)
			}
			if _, err := member.AuthEnable(t.Context()); err != nil {
				t.Fatal(err)
			}
			a := newArchiver(t, member.Endpoint)
			a.task.Kind = task.Backup
			a.task.Archive = nil
			a.task.Name = "backup"
			a.task.Login = !test.source
			directory := task.Login
			if test.source {
				a.task.Source = &task.Source{URLs: []string{member.Endpoint}, Login: true}
				directory = task.SourceLogin
			}
			if err := os.MkdirAll(filepath.Join(a.Root, directory), 0o750); err != nil {
				t.Fatal(err)
			}
			a.mount(t, directory, "username", []byte("root\n"))
			a.mount(t, directory, "password", []byte(test.inSecret))
			if _, err := a.Do(t.Context(), a.task); (err != nil) != test.refused {
				t.Errorf("the backup returned %v, want an error: %t", err, test.refused)
			}
		})
	}
}
