//go:build integration

package operator

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

var manualBlocks = regexp.MustCompile("(?s)```(?:sh|yaml)\n(.*?)```")

// fromManual returns the code blocks in a section of the manual that match a pattern.
func (s *scene) fromManual(page, heading, pattern string) (blocks string) {
	s.Helper()
	text, err := os.ReadFile(filepath.Join(root, "docs", page))
	if err != nil {
		s.Fatal(err)
	}
	_, section, _ := strings.Cut(string(text), "\n## "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	for _, block := range manualBlocks.FindAllStringSubmatch(section, -1) {
		if regexp.MustCompile(pattern).MatchString(block[1]) {
			blocks += block[1]
		}
	}
	return blocks
}

// paste runs commands in the scene's namespace. Like a terminal, it continues after an error.
func (s *scene) paste(commands string) string {
	s.Helper()
	binaries, err := filepath.Abs(filepath.Join(root, "build", "bin"))
	if err != nil {
		s.Fatal(err)
	}
	const setup = `cp "$KUBECONFIG" config; KUBECONFIG=config; kubectl config set-context --current --namespace "$1"`
	shell := exec.CommandContext(s.Context(), "bash", "-c", setup+" >/dev/null\n"+commands, "manual", s.namespace)
	shell.Dir = s.TempDir()
	shell.Env = append(os.Environ(), "KUBECONFIG="+env.Kubeconfig, "PATH="+binaries+":"+os.Getenv("PATH"))
	output, _ := shell.CombinedOutput()
	s.Logf("%s", output)
	return string(output)
}

// retire follows the manual for the cluster demo, except for the step that deletes its backups.
func (s *scene) retire() string {
	s.Helper()
	return s.paste(s.fromManual("operations.md", "Retire a cluster", `kubectl (get|delete)\b`))
}

func TestRetirement_KeepsTheRootPasswordOfClones(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	o := s.operate()
	s.running(1, retain, func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.Auth.Mode = v1alpha1.AuthEnabled })
	s.secures("authentication is enabled")
	o.stop() // The clones need not run.
	original, err := s.secret("demo-root")
	if err != nil {
		t.Fatal(err)
	}

	s.paste(s.fromManual("restore.md", "Into a new cluster", "kubectl create secret"))
	clone := &v1alpha1.EtcdCluster{}
	manifest := s.fromManual("restore.md", "Into a new cluster", "kind: EtcdCluster")
	if err := yaml.UnmarshalStrict([]byte(manifest), clone); err != nil {
		t.Fatal(err)
	}
	clone.Namespace = s.namespace
	earlier := clone.DeepCopy()
	earlier.Name = "earlier"
	earlier.Spec.Security.Auth.RootSecret.Name = "demo-root"
	s.create(clone)
	s.create(earlier)

	if output := s.retire(); !strings.Contains(output, "EtcdCluster earlier uses Secret demo-root") {
		t.Error("the procedure does not name the cluster that shares a Secret")
	}
	if _, err := s.secret("demo-root"); err != nil {
		t.Errorf("the Secret that another cluster names: %v", err)
	}

	s.delete(earlier)
	s.retire()
	if _, err := s.secret("demo-root"); err == nil {
		t.Error("the retired cluster's Secret remains")
	}
	copied, err := s.secret(clone.Spec.Security.Auth.RootSecret.Name)
	if err != nil || !bytes.Equal(copied.Data["password"], original.Data["password"]) {
		t.Errorf("the manual's clone lacks the root password: %v", err)
	}
}
