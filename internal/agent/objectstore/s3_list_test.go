package objectstore

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"

	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

func TestS3List_RetriesOnlyTheThrottledPage(t *testing.T) {
	var requested []string
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Query().Get("prefix") != "a/" || r.URL.Query().Get("max-keys") == "1" {
			fmt.Fprint(w, "<ListBucketResult><Name>backups</Name></ListBucketResult>")
			return
		}
		token := r.URL.Query().Get("continuation-token")
		requested = append(requested, token)
		if len(requested) == 2 {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		fmt.Fprintf(w, "<ListBucketResult><IsTruncated>%t</IsTruncated>"+
			"<NextContinuationToken>next</NextContinuationToken>"+
			"<Contents><Key>a/%s-object</Key></Contents></ListBucketResult>", token == "", token)
	}))
	defer server.Close()
	login := t.TempDir()
	storetest.WriteCredentials(t, login, credentials.Value{AccessKeyID: "user", SecretAccessKey: "secret"})
	options := task.S3{Endpoint: server.URL, Bucket: "backups", Region: storetest.Region, PathStyle: true}
	store, err := NewS3(options, Access{CredentialsFolder: login})
	if err != nil {
		t.Fatal(err)
	}
	objects, err := store.List(t.Context(), "a/")
	if err != nil || len(objects) != 2 || !slices.Equal(requested, []string{"", "next", "next"}) {
		t.Errorf("got %v from the pages %q: %v", objects, requested, err)
	}
}
