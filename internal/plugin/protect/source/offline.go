package source

import "github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"

// ReadStore returns the store in a file for --store, with its defaults. It needs no Kubernetes cluster.
func ReadStore(file string) (v1alpha1.BackupStore, error) {
	store, _, err := readStore(file)
	if err != nil {
		return v1alpha1.BackupStore{}, err
	}
	if store.S3 != nil && store.S3.Region == "" {
		store.S3.Region = defaultRegion
	}
	return *store, nil
}
