package objectstore

import (
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/minio/minio-go/v7"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// TestABucketInTheNameOfTheHost: whoever forgets pathStyle is told so, and not only that a name does not exist which stands nowhere in the spec.
func TestABucketInTheNameOfTheHost(t *testing.T) {
	t.Parallel()
	const advice = "set pathStyle to true"
	unknown := func(name string) error { return fmt.Errorf("lookup: %w", &net.DNSError{Name: name, IsNotFound: true}) }
	missing := minio.ErrorResponse{Code: minio.NoSuchBucket, StatusCode: 404}
	for name, c := range map[string]struct {
		endpoint  string
		pathStyle bool
		err       error
		advised   bool
	}{
		"nobody knows the name":               {err: unknown("backups.minio.example.com"), advised: true},
		"nobody knows the server":             {err: unknown("minio.example.com")},
		"a DNS server does not answer":        {err: &net.DNSError{Name: "backups.minio.example.com", IsTimeout: true}},
		"the certificate has not the name":    {err: x509.HostnameError{Certificate: &x509.Certificate{}, Host: "backups.minio.example.com"}, advised: true},
		"it has not that of the server":       {pathStyle: true, err: x509.HostnameError{Certificate: &x509.Certificate{}, Host: "minio.example.com"}},
		"the server finds another bucket":     {err: missing, advised: true},
		"the server finds none":               {pathStyle: true, err: missing},
		"Amazon finds none":                   {endpoint: "https://s3.dualstack.eu-central-1.amazonaws.com", err: missing},
		"something else that nobody explains": {err: errors.New("connection refused")},
	} {
		s := &S3{options: task.S3{Endpoint: "https://minio.example.com", Bucket: "backups", PathStyle: c.pathStyle}}
		if c.endpoint != "" {
			s.options.Endpoint = c.endpoint
		}
		err := s.failed("writing", "a", c.err)
		if strings.Contains(err.Error(), advice) != c.advised || !errors.Is(err, c.err) && !errors.As(err, new(minio.ErrorResponse)) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// TestWhatAStoreDoesNotGiveOut: a rule may have moved old objects to cold storage, or the key be disabled by which a bucket has encrypted them. Neither is
// the fault of the login.
func TestWhatAStoreDoesNotGiveOut(t *testing.T) {
	t.Parallel()
	s3 := func(code string, status int) error {
		return (&S3{}).failed("reading", "a", minio.ErrorResponse{Code: code, StatusCode: status})
	}
	azure := func(code string) error { return (&Azure{}).failed("reading", "a", &refusal{status: 409, code: code}) }
	for _, c := range []struct{ err, is error }{
		{s3("InvalidObjectState", 403), ErrCold}, {s3("KMS.DisabledException", 400), ErrDenied}, {s3("AccessDenied", 403), ErrDenied},
		{azure("BlobArchived"), ErrCold}, {azure("BlobBeingRehydrated"), ErrCold},
	} {
		if !errors.Is(c.err, c.is) || errors.Is(c.err, ErrCold) && errors.Is(c.err, ErrDenied) {
			t.Errorf("%v, want %v", c.err, c.is)
		}
	}
}

// TestAVolumeThatLetsNobodyWrite: an NFS export that belongs to root says 'permission denied', and not to whom.
func TestAVolumeThatLetsNobodyWrite(t *testing.T) {
	t.Parallel()
	err := (&Volume{folder: "/backups"}).failed("writing", "a", &fs.PathError{Op: "mkdir", Path: "/backups/default", Err: syscall.EACCES})
	if want := fmt.Sprintf("permission denied: give the agent's user %d or group", os.Getuid()); !strings.Contains(err.Error(), want) || !errors.Is(err, fs.ErrPermission) {
		t.Errorf("%v, want %s", err, want)
	}
}
