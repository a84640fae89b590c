package snapshot

import (
	"fmt"
	"os"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
)

// checkNode refuses a scratch folder that has no room for an etcd with so much data. Members may be on the same disk: it must not get full.
func checkNode(folder, what string, data int64) error {
	free, _, err := diskSpace(folder)
	if err != nil {
		return err
	}
	if needed := data + sizing.NewWAL; free < needed {
		return fmt.Errorf("the node's disk has %d MiB free, but %s needs %d MiB: free up space, or choose another node with the agent's nodeSelector",
			free>>20, what, needed>>20)
	}
	return nil
}

// CheckTarget refuses a restore that is certain to fail, without access to the volume: the image lacks etcdutl, or the data needs more than
// free bytes. Free is an upper bound, or 0 if unknown. Fill checks the actual free space.
func CheckTarget(m Manifest, t Target, free int64) error {
	if err := t.check(); err != nil {
		return err
	}
	if _, err := os.Stat(t.Etcdutl); err != nil {
		return fmt.Errorf("the image has no etcdutl, which creates data directories: %w; use the official etcd image, or one with all its binaries", err)
	}
	data := m.Snapshot.Size + t.Added
	if needed := sizing.ForRestore(data); free > 0 && free < needed {
		return fmt.Errorf("the volume has at most %d MiB free, but needs %d MiB: %d MiB for the data, 10%% for growth, and %d MiB for the WAL; %w",
			free>>20, needed>>20, data>>20, sizing.NewWAL>>20, ErrNoRoom)
	}
	return nil
}
