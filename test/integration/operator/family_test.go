//go:build integration

package operator

import (
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/subprocess"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/environment"
)

// TestWithoutIPv4 runs two tests once more where there is no IPv4: a cluster with TLS is backed up, and one loses a member. Their cluster is that of another
// process.
func TestWithoutIPv4(t *testing.T) {
	t.Parallel()
	// It finds the operator built, and so does not write the program anew that pods of other tests run.
	if _, err := buildOperator(); err != nil {
		t.Fatal(err)
	}
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	runtime.LockOSThread() // The process ends with the thread that has started it.
	defer runtime.UnlockOSThread()
	again := exec.CommandContext(t.Context(), program, "-test.run=^(TestBackup|TestMembersAreReplacedOnRequest)$", "-test.v")
	again.Env = environment.WithoutIPv4(os.Environ())
	again.SysProcAttr = subprocess.KillWithParent()
	said, err := again.CombinedOutput()
	for _, passed := range []string{"--- PASS: TestBackup ", "--- PASS: TestMembersAreReplacedOnRequest "} {
		if err != nil || !strings.Contains(string(said), passed) {
			t.Fatalf("%q is wanted, it ended with %v and said:\n%s", passed, err, said)
		}
	}
}
