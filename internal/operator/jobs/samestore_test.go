package jobs_test

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
)

func TestSameStore_IgnoresATrailingSlash(t *testing.T) {
	at := func(endpoint v1alpha1.StoreEndpoint) *v1alpha1.BackupStore {
		return &v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: "backups", Endpoint: endpoint}}
	}
	plain, slash := at("https://a.example.com"), at("https://a.example.com/")
	if !jobs.SameStore(plain, slash) || jobs.StoreID(plain) != jobs.StoreID(slash) || jobs.SameStore(plain, at("https://b.example.com")) {
		t.Error("a trailing slash counts, or the host does not")
	}
}
