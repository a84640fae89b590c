package live

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"github.com/minio/minio-go/v7"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

// The test acts as the owner of the buckets. The operator's agents and the plugin act as a user who has only the policy.
const storeOwner, storeUser = "owner", "tests"

// Locate returns the bucket and the key of a path.
func (s *ObjectStore) Locate(path string) (bucket, key string) {
	name, key, _ := strings.Cut(path, "/")
	return s.bucket(name), key
}

// bucket returns the bucket for a name, and creates it at its first use.
func (s *ObjectStore) bucket(name string) string {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	bucket := "backups-" + naming.Hash(name)
	if !slices.Contains(s.buckets, bucket) {
		if err := s.MakeBucket(context.Background(), bucket, minio.MakeBucketOptions{Region: storeRegion}); err != nil {
			s.kubernetes.T.Fatalf("creating the bucket for %s: %v", name, err)
		}
		s.buckets = append(s.buckets, bucket)
		s.setPolicy(bucket)
	}
	return bucket
}

func (s *ObjectStore) allow(namespace string) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.namespaces = append(s.namespaces, namespace)
	for _, bucket := range s.buckets {
		s.setPolicy(bucket)
	}
}

// setPolicy attaches the manual's statements for each namespace.
func (s *ObjectStore) setPolicy(bucket string) {
	t := s.kubernetes.T
	var statements []any
	for _, namespace := range s.namespaces {
		var policy struct{ Statement []map[string]any }
		if err := json.Unmarshal([]byte(storetest.DocumentedPolicy(t, bucket, namespace)), &policy); err != nil {
			t.Fatal(err)
		}
		for _, statement := range policy.Statement {
			statement["Principal"] = storeUser
			statements = append(statements, statement)
		}
	}
	policy, err := json.Marshal(map[string]any{"Version": "2012-10-17", "Statement": statements})
	if err := errors.Join(err, s.SetBucketPolicy(context.Background(), bucket, string(policy))); err != nil {
		t.Fatalf("setting the policy of bucket %s: %v", bucket, err)
	}
}
