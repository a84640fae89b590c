package docs

import (
	"io/fs"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/repository"
)

func TestDependabot_AllowsEachIndirectTool(t *testing.T) {
	config, checked := read(t, ".github/dependabot.yml"), 0
	indirect := regexp.MustCompile(`(?m)(\S+) v\S+ // indirect$`)
	modules, _ := fs.Glob(os.DirFS(root), "hack/*/go.mod")
	nested, _ := fs.Glob(os.DirFS(root), "hack/*/*/go.mod")
	for _, path := range slices.Concat(modules, nested) {
		file := read(t, path)
		tools := strings.Join(regexp.MustCompile(`(?m)^tool (\([^)]*|.*)`).FindAllString(file, -1), "\n") + "\n"
		for _, module := range indirect.FindAllStringSubmatch(file, -1) {
			if !regexp.MustCompile(`\s` + regexp.QuoteMeta(module[1]) + `[/\n]`).MatchString(tools) {
				continue
			}
			if checked++; !strings.Contains(config, "dependency-name: "+module[1]+"}") {
				t.Errorf("%s has the tool %s: allow it in dependabot.yml", path, module[1])
			}
		}
	}
	if checked == 0 {
		t.Error("no module has a tool")
	}
}

func TestRelease_ChecksTheRepositoryBeforeItPushes(t *testing.T) {
	const script = "hack/check-repository.sh"
	if before, _, _ := strings.Cut(read(t, ".github/workflows/release.yml"), "docker login"); !strings.Contains(before, script) {
		t.Errorf("release.yml logs in to the registry before it runs %s", script)
	}
	repository.DependOn(t, "hack", "charts")
	ours := strings.TrimPrefix(strings.Fields(read(t, "go.mod"))[1], "github.com/")
	for arguments, want := range map[string]string{ours + " public": "", ours + " private": "visibility", "fork/operator public": "Go module"} {
		output, err := exec.CommandContext(t.Context(), "../../"+script, strings.Fields(arguments)...).CombinedOutput()
		if (err == nil) != (want == "") || !strings.Contains(string(output), want) {
			t.Errorf("%s: got %v and %q, want %q", arguments, err, output, want)
		}
	}
}
