package objectstore_test

import (
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

func TestS3_DocumentedPolicyCoversOneNamespace(t *testing.T) {
	t.Parallel()
	gateway := storetest.StartServer(t, "minio")
	page, err := os.ReadFile("../../../docs/stores.md")
	if err != nil {
		t.Fatal(err)
	}
	_, policy, _ := strings.Cut(string(page), "```json\n")
	policy, _, _ = strings.Cut(strings.ReplaceAll(policy, "etcd-backups", storetest.Bucket), "```")
	role := credentials.STSAssumeRole{STSEndpoint: gateway.URL, Options: credentials.STSAssumeRoleOptions{
		AccessKey: storetest.AccessKey, SecretKey: storetest.SecretKey, Location: storetest.Region, Policy: policy,
	}}
	login, err := role.RetrieveWithCredContext(&credentials.CredContext{Client: http.DefaultClient})
	if err != nil {
		t.Fatal(err)
	}
	access := objectstore.Access{CredentialsFolder: t.TempDir()}
	for key, value := range map[string]string{
		"access-key-id": login.AccessKeyID, "secret-access-key": login.SecretAccessKey, "session-token": login.SessionToken,
	} {
		write(t, filepath.Join(access.CredentialsFolder, key), value)
	}
	own, other := options(gateway.URL), options(gateway.URL)
	own.Prefix, other.Prefix = "default", "default-2"
	ours, err := objectstore.NewS3(own, access)
	theirs, errTheirs := objectstore.NewS3(other, access)
	if err := errors.Join(err, errTheirs); err != nil {
		t.Fatal(err)
	}
	put(t, newS3(t, other, nil), "backup", "theirs")
	_, errList := theirs.List(t.Context(), "")
	_, errGet := theirs.Get(t.Context(), "backup", 0)
	errs := []error{errList, errGet, theirs.Delete(t.Context(), "backup"), theirs.Put(t.Context(), "new", strings.NewReader("x"))}
	if slices.Contains(errs, nil) {
		t.Errorf("list, get, delete and put in another namespace: %v", errs)
	}
	conform(t, ours, uploads(t, gateway))
}
