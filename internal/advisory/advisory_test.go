package advisory_test

import (
	"os"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/advisory"
)

func TestFaults(t *testing.T) {
	for version, want := range map[string]struct {
		count int
		use   string
	}{
		"3.5.11": {11, "3.5.37"}, "3.5.26": {5, "3.5.37"}, "3.5.36": {2, "3.5.37"}, "3.6.4-custom.1": {6, "3.6.18"}, "3.6.17": {2, "3.6.18"},
		"3.6.19": {}, "3.7.0": {2, "3.7.5"}, "3.7.4": {1, "3.7.5"}, "": {}, "unknown": {},
	} {
		if faults, use := advisory.Faults(version); len(faults) != want.count || use != want.use {
			t.Errorf("%q: got %q, %s; want %+v", version, faults, use, want)
		}
	}
	for _, version := range advisory.Latest() {
		if warning := advisory.Warning(version); warning != "" {
			t.Errorf("a recommended patch has faults: %s", warning)
		}
	}
}

func TestSafeDefragmentPatch(t *testing.T) {
	for version, want := range map[string]string{"3.5.22": "3.5.23", "3.5.23": "", "3.6.4-custom.1": "3.6.5", "3.6.5": "", "3.7.0": ""} {
		if got := advisory.SafeDefragmentPatch(version); got != want {
			t.Errorf("%s: got %q, want %q", version, got, want)
		}
	}
}

// TestLatest_IsTheDefaultAndIsTested fails if a new patch is added to the advisories only.
func TestLatest_IsTheDefaultAndIsTested(t *testing.T) {
	want := map[string]string{}
	for _, version := range advisory.Latest() {
		minor := version[:strings.LastIndex(version, ".")]
		want["hack/etcd/"+minor+"/go.mod"] = "go.etcd.io/etcd/server/v3 v" + version + " "
		if minor == "3.6" {
			want["config/crd/bases/etcd.etcd.io_etcdclusters.yaml"] = "default: " + version + "\n"
			want["config/samples/etcd_v1alpha1_etcdcluster.yaml"] = "version: " + version + "\n"
		}
	}
	for file, text := range want {
		if content, err := os.ReadFile("../../" + file); err != nil || !strings.Contains(string(content), text) {
			t.Errorf("%s lacks %q (%v)", file, text, err)
		}
	}
}
