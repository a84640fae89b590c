package docs

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A pod that is built elsewhere lacks the labels and the settings that a user's policies and proxies require.
func TestPods_AreBuiltInOnePlace(t *testing.T) {
	literal := regexp.MustCompile(`[^\]]corev1\.(PodSpec|PodTemplateSpec)\{`)
	builders := []string{
		"internal/operator/resources/pod.go", "internal/operator/jobs/pod.go",
		"internal/plugin/migrate/network.go", // It only matches its pod against NetworkPolicies.
	}
	err := fs.WalkDir(os.DirFS(root), "internal", func(file string, _ fs.DirEntry, err error) error {
		isSource := strings.HasSuffix(file, ".go") && !strings.HasSuffix(file, "_test.go")
		if isSource && !slices.Contains(builders, file) && literal.MatchString(read(t, file)) {
			t.Errorf("%s builds a pod: start from jobs.Agent.PodTemplate", file)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
