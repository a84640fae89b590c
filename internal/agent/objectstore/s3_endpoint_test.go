package objectstore

import (
	"context"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

// namedGateway is an S3 server at s3.test that also serves its bucket at backups.s3.test. At backups.test, it takes only path-style requests.
type namedGateway struct {
	*storetest.Gateway
	address string
}

func startNamedGateway(t *testing.T) namedGateway {
	t.Helper()
	t.Setenv("VGW_VIRTUAL_DOMAIN", "s3.test")
	gateway := storetest.Start(t, "", "")
	address, err := url.Parse(gateway.URL)
	if err != nil {
		t.Fatal(err)
	}
	return namedGateway{Gateway: gateway, address: address.Host}
}

func (g namedGateway) open(t *testing.T, o task.S3) *S3 {
	t.Helper()
	o.Region = storetest.Region
	s, err := NewS3(o, Access{})
	if err != nil {
		t.Fatal(err)
	}
	s.server.transport = &http.Transport{DisableKeepAlives: true, DialContext: func(ctx context.Context, network, address string) (net.Conn, error) {
		host, _, _ := net.SplitHostPort(address)
		if host != "s3.test" && host != "backups.s3.test" && host != "backups.test" {
			return nil, &net.DNSError{Name: host, IsNotFound: true}
		}
		return new(net.Dialer).DialContext(ctx, network, g.address)
	}}
	return s
}

// misplace stores an object where a path-style request to the bucket's URL puts it.
func (g namedGateway) misplace(t *testing.T, key string) {
	t.Helper()
	file := filepath.Join(g.Folder, key)
	if err := os.MkdirAll(filepath.Dir(file), 0o750); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte("data"), 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestS3_BucketURLAsEndpointIsRefusedWithTheCorrection(t *testing.T) {
	gateway := startNamedGateway(t)
	gateway.misplace(t, "backups/prod/shop/db/1/nightly")
	const correction = "s3.endpoint contains the bucket name: set it to http://s3.test"
	for _, pathStyle := range []bool{false, true} {
		s := gateway.open(t, task.S3{Endpoint: "http://backups.s3.test", Bucket: "backups", Prefix: "prod", PathStyle: pathStyle})
		for directory, want := range map[string]string{
			"shop/db/":    correction + ", and in the same change set s3.prefix to backups/prod, where the existing backups are",
			"shop/other/": correction,
		} {
			_, listing := s.List(t.Context(), directory+"links/")
			for _, err := range []error{listing, s.Put(t.Context(), directory+"2/new", strings.NewReader("data"))} {
				if err == nil || err.Error() != want {
					t.Errorf("pathStyle %t, %s: got %v, want %s", pathStyle, directory, err, want)
				}
			}
		}
		// Reads work with pathStyle, so that an existing EtcdBackup can be restored.
		if _, err := s.Stat(t.Context(), "shop/db/1/nightly"); pathStyle != (err == nil) || err != nil && !strings.HasPrefix(err.Error(), correction) {
			t.Errorf("pathStyle %t: reading a backup: %v", pathStyle, err)
		}
		corrected := gateway.open(t, task.S3{Endpoint: "http://s3.test", Bucket: "backups", Prefix: "backups/prod", PathStyle: pathStyle})
		if found, err := corrected.List(t.Context(), "shop/"); err != nil || len(found) != 1 || found[0].Name != "shop/db/1/nightly" {
			t.Errorf("pathStyle %t: after the correction, the store has %v (%v), want only the existing backup", pathStyle, found, err)
		}
	}
}

func TestS3_URLOfAnotherBucketTakesNoBackup(t *testing.T) {
	s := startNamedGateway(t).open(t, task.S3{Endpoint: "http://backups.s3.test", Bucket: "etcd", PathStyle: true})
	err := s.Put(t.Context(), "shop/db/1/nightly", strings.NewReader("data"))
	if err == nil || !strings.HasPrefix(err.Error(), "s3.endpoint contains a bucket name") || !strings.Contains(err.Error(), "s3.prefix to etcd ") {
		t.Errorf("got %v, want the endpoint as the cause, and the prefix", err)
	}
}

func TestS3_ServerMayHaveTheNameOfItsBucket(t *testing.T) {
	gateway, store := startNamedGateway(t), task.S3{Endpoint: "http://backups.test", Bucket: "backups"}
	if _, err := gateway.open(t, store).List(t.Context(), "shop/"); err == nil || !strings.Contains(err.Error(), "set pathStyle to true") {
		t.Errorf("got %v, want the advice to set pathStyle", err)
	}
	store.PathStyle = true
	s := gateway.open(t, store)
	if err := s.Put(t.Context(), "shop/db/1/nightly", strings.NewReader("data")); err != nil {
		t.Fatal(err)
	}
	if found, err := s.List(t.Context(), "shop/"); err != nil || len(found) != 1 {
		t.Errorf("the store has %v (%v), want one object", found, err)
	}
}
