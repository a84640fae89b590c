//go:build linux

package storage

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/container-storage-interface/spec/lib/go/csi"
)

// A symbolic link stands in for the first pod's bind mount, so the test needs no privileges.
func TestSingleMount_RefusesSecondPod(t *testing.T) {
	plugin := &nodePlugin{kubelet: t.TempDir(), volumes: &folders{root: t.TempDir()}}
	volume := filepath.Join(plugin.volumes.root, "node-1", "pvc-1")
	target := func(pod string) string {
		return filepath.Join(plugin.kubelet, "pods", pod, "volumes", "kubernetes.io~csi", "pvc-1", "mount")
	}
	if err := errors.Join(os.MkdirAll(volume, 0o755), os.MkdirAll(filepath.Dir(target("first")), 0o755), os.Symlink(volume, target("first"))); err != nil {
		t.Fatal(err)
	}
	publish := func(pod string) error {
		_, err := plugin.NodePublishVolume(t.Context(), &csi.NodePublishVolumeRequest{
			VolumeId: volume, TargetPath: target(pod), Readonly: true, VolumeContext: map[string]string{parameterSingleMount: "true"},
		})
		return err
	}
	if err := publish("first"); err != nil {
		t.Errorf("repeating the first pod's request: %v", err)
	}
	if err := publish("second"); err == nil || !strings.Contains(err.Error(), "already mounted") {
		t.Errorf("the second pod got %v", err)
	}
}
