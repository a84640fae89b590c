package storage

import (
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// The simulated CSI drivers. The kubelets and Kubernetes' controllers treat them like real ones.
const (
	// localDriver has volumes on one node, like OpenEBS LocalPV and TopoLVM.
	localDriver = "local.etcd-operator.local"
	// diskDriver has zonal volumes that are attached to a node, like cloud disks.
	diskDriver = "disk.etcd-operator.local"
	// nodeTopologyKey is the label by which localDriver identifies a node.
	nodeTopologyKey = "etcd-operator.local/nodeid"
)

// Parameters of a StorageClass. They are copied to the attributes of its volumes.
const (
	// parameterDriver selects a CSI driver. Without it, volumes are of the type local.
	parameterDriver = "driver"
	// parameterSingleMount, if "true", refuses to mount a volume for a second pod.
	parameterSingleMount = "singleMount"
	// parameterExpansion is when a volume can be expanded; by default, at any time.
	parameterExpansion = "expansion"

	// expandDetached expands a volume only while no pod uses it.
	expandDetached = "detached"
	// expandRemounted expands the disk at any time, and the file system when it is next mounted.
	expandRemounted = "remounted"
)

// Classes returns the StorageClasses of a new cluster.
func Classes() []*storagev1.StorageClass {
	class := func(name string, parameters map[string]string) *storagev1.StorageClass {
		return &storagev1.StorageClass{
			ObjectMeta:           metav1.ObjectMeta{Name: name},
			Provisioner:          ProvisionerName,
			Parameters:           parameters,
			ReclaimPolicy:        new(corev1.PersistentVolumeReclaimDelete),
			VolumeBindingMode:    new(storagev1.VolumeBindingWaitForFirstConsumer),
			AllowVolumeExpansion: new(true),
		}
	}
	standard := class("standard", nil)
	standard.Annotations = map[string]string{"storageclass.kubernetes.io/is-default-class": "true"}
	immediate := class("immediate", map[string]string{parameterDriver: diskDriver})
	immediate.VolumeBindingMode = new(storagev1.VolumeBindingImmediate)
	return []*storagev1.StorageClass{
		standard,
		class("node-local", map[string]string{parameterDriver: localDriver}),
		class("single-mount", map[string]string{parameterDriver: localDriver, parameterSingleMount: "true"}),
		class("zonal", map[string]string{parameterDriver: diskDriver}),
		immediate,
		class("expand-detached", map[string]string{parameterDriver: diskDriver, parameterExpansion: expandDetached}),
		class("expand-remounted", map[string]string{parameterDriver: diskDriver, parameterExpansion: expandRemounted}),
	}
}

// Drivers returns the CSIDriver objects that the StorageClasses need.
func Drivers() []*storagev1.CSIDriver {
	var drivers []*storagev1.CSIDriver
	for _, name := range []string{localDriver, diskDriver} {
		drivers = append(drivers, &storagev1.CSIDriver{
			ObjectMeta: metav1.ObjectMeta{Name: name},
			Spec:       storagev1.CSIDriverSpec{AttachRequired: new(name == diskDriver), FSGroupPolicy: new(storagev1.FileFSGroupPolicy)},
		})
	}
	return drivers
}
