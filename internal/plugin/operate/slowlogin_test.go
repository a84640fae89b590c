package operate

import (
	"errors"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

// argumentsAsRoot returns the arguments that a command of the plugin passes to etcdctl for a cluster with authentication.
func argumentsAsRoot(t *testing.T, command string) []string {
	t.Helper()
	demo := plugintest.Serving()
	demo.Status.Auth = &v1alpha1.AuthStatus{Mode: v1alpha1.AuthEnabled}
	demo.Status.Endpoints = []string{"https://demo-client.default.svc:2379", "https://demo-0-0.demo-peer.default.svc:2379"}
	k := plugintest.ClientWith(t, demo, plugintest.PodOf("demo-0", "a"))
	startJobPods(k)
	p := serveExec(t, k, nil)
	if _, err := run(t, k, command); err != nil {
		t.Fatal(err)
	}
	_, arguments, _ := strings.Cut(p.take()[0], etcdctlProgram)
	return strings.Fields(arguments)
}

// withSlowLogins starts etcd with authentication. It returns the member's ID, and a function that runs etcdctl as root.
func withSlowLogins(t *testing.T, minor string, delay time.Duration) (id string, etcdctl func(arguments []string) string) {
	t.Helper()
	member := etcdtest.Cluster(t, minor, 1, "--bcrypt-cost=4")[0]
	user, added := member.UserAdd(t.Context(), "root", "secret")
	_, granted := member.UserGrantRole(t.Context(), "root", "root")
	_, enabled := member.AuthEnable(t.Context())
	if err := errors.Join(added, granted, enabled); err != nil {
		t.Fatal(err)
	}
	address, _ := etcdtest.DelayLogins(t, member.Endpoint, delay)
	return strconv.FormatUint(user.Header.MemberId, 16), func(arguments []string) string {
		command := exec.CommandContext(t.Context(), filepath.Join(etcdtest.Programs(t, minor), "etcdctl"), arguments...)
		command.Env = []string{"ETCDCTL_ENDPOINTS=" + address, "ETCDCTL_USER=root", "ETCDCTL_PASSWORD=secret"}
		output, _ := command.CombinedOutput()
		return string(output)
	}
}

// The login takes longer than etcdctl's default dial timeout of 2 s.
func TestShell_WaitsForASlowLogin(t *testing.T) {
	byDefault := argumentsAsRoot(t, "shell demo -- user list")
	impatient := argumentsAsRoot(t, "shell demo -- user list --dial-timeout 500ms")
	for _, minor := range etcdtest.Minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			_, etcdctl := withSlowLogins(t, minor, 3*time.Second)
			if output := etcdctl(byDefault); output != "root\n" {
				t.Errorf("etcdctl %q printed %s", byDefault, output)
			}
			if output := etcdctl(impatient); !strings.Contains(output, "context deadline exceeded") {
				t.Errorf("the user's timeout was ignored: etcdctl %q printed %s", impatient, output)
			}
		})
	}
}

// The second login of move-leader takes longer than etcdctl's default command timeout of 5 s.
func TestMoveLeader_WaitsForSlowLogins(t *testing.T) {
	arguments := argumentsAsRoot(t, "move-leader demo")
	for _, minor := range etcdtest.Minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			id, etcdctl := withSlowLogins(t, minor, 5500*time.Millisecond)
			toItself := slices.Concat(arguments[:len(arguments)-1], []string{id})
			if output := etcdctl(toItself); !strings.Contains(output, "Leadership transferred") {
				t.Errorf("etcdctl %q printed %s", toItself, output)
			}
		})
	}
}
