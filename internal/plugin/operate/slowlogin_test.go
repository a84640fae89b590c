package operate

import (
	"errors"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

// argumentsAsRoot returns the arguments that shell passes to etcdctl for a cluster with authentication.
func argumentsAsRoot(t *testing.T, command string) []string {
	t.Helper()
	demo := plugintest.Serving()
	demo.Status.Auth = &v1alpha1.AuthStatus{Mode: v1alpha1.AuthEnabled}
	k := plugintest.ClientWith(t, demo, plugintest.PodOf("demo-0", "a"))
	startJobPods(k)
	p := serveExec(t, k, nil)
	if _, err := run(t, k, "shell demo -- "+command); err != nil {
		t.Fatal(err)
	}
	_, arguments, _ := strings.Cut(p.take()[0], etcdctlProgram)
	return strings.Fields(arguments)
}

// The login takes longer than etcdctl's default dial timeout of 2 s.
func TestShell_WaitsForASlowLogin(t *testing.T) {
	byDefault, impatient := argumentsAsRoot(t, "user list"), argumentsAsRoot(t, "user list --dial-timeout 500ms")
	for _, minor := range etcdtest.Minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			member := etcdtest.Cluster(t, minor, 1, "--bcrypt-cost=4")[0]
			_, added := member.UserAdd(t.Context(), "root", "secret")
			_, granted := member.UserGrantRole(t.Context(), "root", "root")
			_, enabled := member.AuthEnable(t.Context())
			if err := errors.Join(added, granted, enabled); err != nil {
				t.Fatal(err)
			}
			address, _ := etcdtest.DelayLogins(t, member.Endpoint, 3*time.Second)
			etcdctl := func(arguments []string) string {
				command := exec.CommandContext(t.Context(), filepath.Join(etcdtest.Programs(t, minor), "etcdctl"), arguments...)
				command.Env = []string{"ETCDCTL_ENDPOINTS=" + address, "ETCDCTL_USER=root", "ETCDCTL_PASSWORD=secret"}
				output, _ := command.CombinedOutput()
				return string(output)
			}
			if output := etcdctl(byDefault); output != "root\n" {
				t.Errorf("etcdctl %q printed %s", byDefault, output)
			}
			if output := etcdctl(impatient); !strings.Contains(output, "context deadline exceeded") {
				t.Errorf("the user's timeout was ignored: etcdctl %q printed %s", impatient, output)
			}
		})
	}
}
