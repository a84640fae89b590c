// Package storage is the cluster's dynamic volume provisioner: a volume is a directory that belongs to a node or a
// zone. It also simulates CSI drivers, see [Classes].
package storage

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/sig-storage-lib-external-provisioner/v13/controller"
)

// ProvisionerName is what a StorageClass names to have its volumes made here.
const ProvisionerName = "etcd-operator.local/folder"

// folders makes and removes the folders below root.
type folders struct {
	root string
	// sized gives each volume a file system of its size.
	sized  bool
	client kubernetes.Interface
}

// Provision makes the folder of a new volume.
func (f *folders) Provision(
	ctx context.Context, options controller.ProvisionOptions,
) (*corev1.PersistentVolume, controller.ProvisioningState, error) {
	fail := func(format string, arguments ...any) (*corev1.PersistentVolume, controller.ProvisioningState, error) {
		return nil, controller.ProvisioningFinished, fmt.Errorf(format, arguments...)
	}
	at, err := f.locate(ctx, options)
	if err != nil {
		return fail("placing the volume of PVC %s/%s: %w", options.PVC.Namespace, options.PVC.Name, err)
	}
	if mode := options.PVC.Spec.VolumeMode; mode != nil && *mode == corev1.PersistentVolumeBlock {
		return fail("claim %s/%s asks for a block volume; %s makes file systems only",
			options.PVC.Namespace, options.PVC.Name, ProvisionerName)
	}
	path := filepath.Join(f.root, at.name, options.PVName)
	if err := os.MkdirAll(path, 0o777); err != nil {
		return fail("making the folder of volume %s: %w", options.PVName, err)
	}
	if f.sized {
		if err := fileSystem(path).create(ctx, options.PVC.Spec.Resources.Requests.Storage().Value()); err != nil {
			return fail("creating the file system of volume %s: %w", options.PVName, err)
		}
	}
	// Open to all users whatever the umask, as the usual local provisioners do: pods without an fsGroup write too.
	if err := os.Chmod(path, 0o777); err != nil {
		return fail("opening the folder of volume %s to all users: %w", options.PVName, err)
	}
	return volume(options, at, path), controller.ProvisioningFinished, nil
}

// volume describes a directory as a CSI volume or a local one. For both, the kubelet applies a pod's fsGroup.
func volume(options controller.ProvisionOptions, at location, path string) *corev1.PersistentVolume {
	source, parameters := corev1.PersistentVolumeSource{Local: &corev1.LocalVolumeSource{Path: path}}, options.StorageClass.Parameters
	if driver := parameters[parameterDriver]; driver != "" {
		source = corev1.PersistentVolumeSource{CSI: &corev1.CSIPersistentVolumeSource{Driver: driver, VolumeHandle: path, VolumeAttributes: parameters}}
	}
	return &corev1.PersistentVolume{
		ObjectMeta: metav1.ObjectMeta{Name: options.PVName},
		Spec: corev1.PersistentVolumeSpec{
			PersistentVolumeReclaimPolicy: *options.StorageClass.ReclaimPolicy,
			AccessModes:                   options.PVC.Spec.AccessModes,
			VolumeMode:                    options.PVC.Spec.VolumeMode,
			Capacity: corev1.ResourceList{
				corev1.ResourceStorage: options.PVC.Spec.Resources.Requests[corev1.ResourceStorage],
			},
			PersistentVolumeSource: source,
			NodeAffinity: &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{
				NodeSelectorTerms: []corev1.NodeSelectorTerm{{
					MatchExpressions: []corev1.NodeSelectorRequirement{{
						Key: at.label, Operator: corev1.NodeSelectorOpIn, Values: []string{at.value},
					}},
				}},
			}},
		},
	}
}

// Delete removes the folder of a released volume.
func (f *folders) Delete(ctx context.Context, volume *corev1.PersistentVolume) error {
	path := directoryOf(volume)
	if err := f.checkDirectory(path); err != nil {
		return fmt.Errorf("volume %s: %w: remove the volume by hand", volume.Name, err)
	}
	if err := errors.Join(fileSystem(path).remove(ctx), os.RemoveAll(path)); err != nil {
		return fmt.Errorf("removing the folder of volume %s: %w", volume.Name, err)
	}
	return nil
}

// expand grows the file system of a volume, if it has one.
func (f *folders) expand(ctx context.Context, path string, size int64) error {
	if f == nil || !f.sized {
		return nil
	}
	if err := f.checkDirectory(path); err != nil {
		return err
	}
	return fileSystem(path).resize(ctx, size)
}

// directoryOf returns the directory of a volume; empty if the volume is of another type.
func directoryOf(volume *corev1.PersistentVolume) string {
	switch {
	case volume.Spec.Local != nil:
		return filepath.Clean(volume.Spec.Local.Path)
	case volume.Spec.CSI != nil:
		return filepath.Clean(volume.Spec.CSI.VolumeHandle)
	}
	return ""
}

// checkDirectory refuses a path that is not a volume's directory. Paths come from objects that users can write.
func (f *folders) checkDirectory(path string) error {
	if relative, err := filepath.Rel(f.root, path); err != nil || strings.Count(relative, "/") != 1 || strings.HasPrefix(relative, "..") {
		return fmt.Errorf("the path %q is not a directory LOCATION/VOLUME below %s", path, f.root)
	}
	return nil
}
