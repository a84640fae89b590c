package objectstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path"
	"strings"
	"sync/atomic"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	"github.com/minio/minio-go/v7/pkg/encrypt"
	"github.com/minio/minio-go/v7/pkg/s3utils"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// S3 keeps objects in a bucket of a server that speaks S3.
type S3 struct {
	server      *server
	core        minio.Core
	options     task.S3
	encryption  encrypt.ServerSide
	credentials *credentials.Credentials
	// anonymous reports that there are no credentials, so that requests are unsigned. A public bucket accepts them.
	anonymous bool
	// pathStyle reports whether requests have the bucket in their path.
	pathStyle bool
	// endpointChecked reports that checkEndpoint has passed.
	endpointChecked atomic.Bool
	// secure is whether the server is reached by TLS.
	secure bool
	// wantsMD5 is whether the server has asked for MD5 checksums, and lacksConditions whether it has refused to write under a condition.
	wantsMD5, lacksConditions atomic.Bool
	// deniesMissing reports that the server answers 403 for an object that does not exist.
	deniesMissing atomic.Bool
}

// NewS3 prepares access to a bucket. Nothing is asked of the server yet.
//
// The credentials are the files access-key-id, secret-access-key and, for temporary ones, session-token. Without them, the environment's
// AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY are used, or else the identity that EKS gives the pod: the web identity that AWS_WEB_IDENTITY_TOKEN_FILE
// and AWS_ROLE_ARN name (IRSA), or what is served at AWS_CONTAINER_CREDENTIALS_FULL_URI (Pod Identity). If AWS's own server for web identities is not
// the right one, AWS_ENDPOINT_URL_STS names another.
func NewS3(o task.S3, access Access) (*S3, error) {
	endpoint, err := parseEndpoint("S3", o.Endpoint, "https://s3.example.com", false)
	if err != nil {
		return nil, err
	}
	if o.Prefix, err = parsePrefix("S3", o.Prefix); err != nil {
		return nil, err
	}
	s := &S3{options: o, secure: endpoint.Scheme == "https"}
	switch o.Encryption {
	case "":
	case "AES256":
		s.encryption = encrypt.NewSSE()
	case "aws:kms":
		if s.encryption, err = encrypt.NewSSEKMS(o.KMSKey, nil); err != nil {
			return nil, fmt.Errorf("the KMS key %q of the S3 store: %w", o.KMSKey, err)
		}
	default:
		return nil, fmt.Errorf("the encryption %q of the S3 store is unknown; use AES256, aws:kms or none", o.Encryption)
	}
	var identify *http.Client
	if s.server, identify, err = connect("S3 store at "+o.Endpoint, access.CA); err != nil {
		return nil, err
	}
	// An endpoint of Amazon's is in the one region that its name has.
	s.options.Region = cmp.Or(s3utils.GetRegionFromURL(*endpoint), o.Region)
	s.credentials, s.anonymous = s3Credentials(access.CredentialsFolder, identify)
	lookup := minio.BucketLookupDNS
	// A certificate for *.s3.example.com is good for no name with one more dot. A host name has no upper case, _ or : either.
	isHostName := o.Bucket == strings.ToLower(o.Bucket) && !strings.ContainsAny(o.Bucket, "_:")
	if s.pathStyle = o.PathStyle || !isHostName || s.secure && strings.Contains(o.Bucket, "."); s.pathStyle {
		lookup = minio.BucketLookupPath
	}
	if s.core, err = s.newClient(endpoint, lookup); err != nil {
		return nil, fmt.Errorf("the S3 store at %s: %w", o.Endpoint, err)
	}
	return s, nil
}

func (s *S3) newClient(endpoint *url.URL, lookup minio.BucketLookupType) (minio.Core, error) {
	client, err := minio.New(endpoint.Host, &minio.Options{
		Creds: s.credentials, Secure: s.secure, Transport: s.server, Region: s.options.Region, BucketLookup: lookup,
		MaxRetries: 1, // They are ours.
	})
	if err != nil {
		return minio.Core{}, err
	}
	// Unless it is told otherwise, the library takes another endpoint of Amazon's than the one that was given.
	client.SetS3EnableDualstack(strings.Contains(endpoint.Host, ".dualstack."))
	return minio.Core{Client: client}, nil
}

func (s *S3) String() string {
	return "bucket " + path.Join(s.options.Bucket, s.options.Prefix) + " at " + s.options.Endpoint
}

func (s *S3) key(name string) string { return path.Join(s.options.Prefix, name) }

// Put implements Store. The server makes the object visible when it has all parts, under the condition that the name is
// free. The parts of an upload that failed are removed.
func (s *S3) Put(ctx context.Context, name string, from io.Reader) error {
	if err := s.checkEndpoint(ctx, name); err != nil {
		return s.failed("writing", name, err)
	}
	stat := func() error { return s.statBeforeUpload(ctx, name) }
	write := func(from *content) error { return s.write(ctx, name, from) }
	return s.failed("writing", name, putNew(ctx, name, from, stat, write))
}

// Get implements Store.
func (s *S3) Get(ctx context.Context, name string, offset int64) (io.ReadCloser, error) {
	if err := checkName(name); err != nil {
		return nil, err
	}
	if err := s.checkEndpointToRead(ctx, name); err != nil {
		return nil, s.failed("reading", name, err)
	}
	var options minio.GetObjectOptions
	if offset > 0 {
		if err := options.SetRange(offset, 0); err != nil {
			return nil, s.failed("reading", name, err)
		}
	}
	var body io.ReadCloser
	err := s.server.do(ctx, func() (err error) {
		body, _, _, err = s.core.GetObject(ctx, s.options.Bucket, s.key(name), options)
		return err
	})
	if minio.ToErrorResponse(err).StatusCode == http.StatusRequestedRangeNotSatisfiable {
		// There is nothing from the end on.
		if object, failed := s.Stat(ctx, name); failed == nil && object.Size == offset {
			return http.NoBody, nil
		}
	}
	if err != nil {
		return nil, s.failed("reading", name, s.unlessMissing(ctx, name, err))
	}
	return body, nil
}

// Stat implements Store.
func (s *S3) Stat(ctx context.Context, name string) (Object, error) {
	if err := checkName(name); err != nil {
		return Object{}, err
	}
	if err := s.checkEndpointToRead(ctx, name); err != nil {
		return Object{}, s.failed("looking for", name, err)
	}
	info, err := s.stat(ctx, name, func(string) bool { return false })
	if err != nil {
		return Object{}, s.failed("looking for", name, err)
	}
	return Object{Name: name, Size: info.Size, Modified: info.LastModified}, nil
}

// head asks for all that the server tells about an object.
func (s *S3) head(ctx context.Context, name string) (info minio.ObjectInfo, err error) {
	err = s.server.do(ctx, func() error {
		info, err = s.core.StatObject(ctx, s.options.Bucket, s.key(name), minio.StatObjectOptions{})
		return err
	})
	return info, err
}

// List implements Store.
func (s *S3) List(ctx context.Context, prefix string) ([]Object, error) {
	return listAll(ctx, s, prefix)
}

// Walk implements Walker.
func (s *S3) Walk(ctx context.Context, prefix, from string, visit func(Object) bool) error {
	if err := s.checkEndpoint(ctx, prefix); err != nil {
		return s.failed("listing", prefix, err)
	}
	root := s.listPrefix("")
	if from != "" {
		from = root + from
	}
	for token := ""; ; {
		var page minio.ListBucketV2Result
		err := s.server.do(ctx, func() (err error) {
			page, err = s.listPage(ctx, root+prefix, from, token)
			return err
		})
		if err != nil {
			return s.failed("listing", prefix, err)
		}
		for _, info := range page.Contents {
			name := strings.TrimPrefix(info.Key, root)
			if checkName(name) == nil && !visit(Object{Name: name, Size: info.Size, Modified: info.LastModified}) {
				return nil
			}
		}
		if !page.IsTruncated {
			return nil
		}
		token = page.NextContinuationToken
	}
}

// listPage requests one page. The only method of the library that takes a continuation token takes no context.
func (s *S3) listPage(ctx context.Context, prefix, from, token string) (minio.ListBucketV2Result, error) {
	if err := ctx.Err(); err != nil {
		return minio.ListBucketV2Result{}, err
	}
	var page minio.ListBucketV2Result
	done := make(chan error, 1)
	go func() {
		var err error
		page, err = s.core.ListObjectsV2(s.options.Bucket, prefix, from, token, "", 0)
		done <- err
	}()
	select {
	case err := <-done:
		return page, err
	case <-ctx.Done():
		return minio.ListBucketV2Result{}, ctx.Err()
	}
}

// Delete implements Store. A bucket that has versions, as Amazon wants them for object lock, hides the object and keeps it as an earlier version.
// Other servers refuse to delete what object lock protects.
func (s *S3) Delete(ctx context.Context, name string) error {
	if err := checkName(name); err != nil {
		return err
	}
	err := s.server.do(ctx, func() error {
		return s.core.RemoveObject(ctx, s.options.Bucket, s.key(name), minio.RemoveObjectOptions{})
	})
	if minio.ToErrorResponse(err).Code == minio.AccessDenied {
		if lock := s.lock(ctx, name); lock != "" {
			err = fmt.Errorf("%w; %s (%w)", ErrRetained, lock, err)
		}
	}
	if minio.ToErrorResponse(err).StatusCode == http.StatusNotFound {
		// Amazon confirms the deletion of a missing object, but some servers do not.
		if _, missing := s.Stat(ctx, name); errors.Is(missing, ErrNotFound) {
			return nil
		}
	}
	return s.failed("deleting", name, err)
}

// lock tells what object lock says about an object, if it says something.
func (s *S3) lock(ctx context.Context, name string) string {
	info, err := s.head(ctx, name)
	if err != nil {
		return ""
	}
	if info.Metadata.Get("X-Amz-Object-Lock-Legal-Hold") == "ON" {
		return "there is a legal hold on it"
	}
	// An object keeps this header after its retention has ended.
	until, err := time.Parse(time.RFC3339, info.Metadata.Get("X-Amz-Object-Lock-Retain-Until-Date"))
	if err == nil && until.After(time.Now()) {
		return "it is kept until " + human.Time(until)
	}
	return ""
}
