package objectstore

import (
	"context"
	"errors"
	"io"
	"net"
	"net/url"
	"path"
	"strings"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/s3utils"
)

// Many consoles show a bucket's own URL, BUCKET.HOST. With that as the endpoint, path-style requests read and write objects below
// BUCKET/PREFIX, but a listing reads the object BUCKET/, so a recovery finds no backups. The name alone does not prove the mistake:
// minio.example.com may have a bucket named minio.

// errNoListing is the result of a listing that the server has taken for the download of an object.
var errNoListing = errors.New("the server cannot list the bucket")

// endpointError describes how to correct an endpoint that is the URL of a bucket.
type endpointError string

func (e endpointError) Error() string { return string(e) }

// withoutBucket returns the endpoint without the bucket at the start of its host name, or nil if it does not start with it.
func (s *S3) withoutBucket() *url.URL {
	endpoint, err := url.Parse(s.options.Endpoint)
	if err != nil {
		return nil
	}
	host, found := strings.CutPrefix(strings.ToLower(endpoint.Host), s.options.Bucket+".")
	if !found {
		return nil
	}
	return &url.URL{Scheme: endpoint.Scheme, Host: host}
}

// checkEndpoint fails if the endpoint is the URL of a bucket. It sends no more requests after it has passed once.
func (s *S3) checkEndpoint(ctx context.Context, name string) error {
	if s.endpointChecked.Load() || net.ParseIP(s.core.EndpointURL().Hostname()) != nil {
		return nil
	}
	server := s.withoutBucket()
	if server != nil {
		if err := s.probeBucketURL(server, name); err != nil {
			return err
		}
	}
	if s.pathStyle {
		switch err := s.server.do(ctx, func() error { return s.probeListing(ctx, name) }); {
		case errors.Is(err, errNoListing):
			return endpointError("s3.endpoint contains a bucket name: move that to s3.bucket" + s.prefixIfUsed())
		case server == nil && minio.ToErrorResponse(err).Code == minio.AccessDenied: // The policy may still allow the request itself.
		case err != nil:
			return err
		}
	}
	s.endpointChecked.Store(true)
	return nil
}

// checkEndpointToRead lets path-style reads pass, so that a backup that was written to a bucket's URL can still be restored by its name.
func (s *S3) checkEndpointToRead(ctx context.Context, name string) error {
	if s.pathStyle {
		return nil
	}
	return s.checkEndpoint(ctx, name)
}

// probeListing requests one page of a listing.
func (s *S3) probeListing(ctx context.Context, name string) error {
	for info := range s.core.ListObjectsIter(ctx, s.options.Bucket, minio.ListObjectsOptions{Prefix: s.listPrefix(name), MaxKeys: 1, Recursive: true}) {
		//nolint:errorlint // A bare EOF is an empty response; a wrapped one is a broken connection.
		if info.Err == io.EOF || minio.ToErrorResponse(info.Err).Code == minio.NoSuchKey {
			return errNoListing
		}
		return info.Err
	}
	return ctx.Err()
}

// probeBucketURL lists the root of the endpoint, and returns the correction if the bucket responds there.
func (s *S3) probeBucketURL(server *url.URL, name string) error {
	client, err := s.newClient(server, minio.BucketLookupDNS) // It puts the bucket back into the host name.
	if err != nil {
		return nil //nolint:nilerr // The rest of the name is not a server.
	}
	list := func(prefix string) (minio.ListBucketV2Result, error) {
		return client.ListObjectsV2(s.options.Bucket, prefix, "", "", "", 1)
	}
	// The other prefix is advised only if it has data of this cluster: a recovery from an empty prefix would start an empty cluster.
	directory := ""
	if elements := strings.SplitAfterN(name, "/", 3); len(elements) > 1 {
		directory = strings.Join(elements[:min(2, len(elements)-1)], "")
	}
	misplaced, err := list(s.misplacedPrefix() + "/" + directory)
	if misplaced.Name != s.options.Bucket && !s3utils.IsAmazonEndpoint(*server) {
		// A policy may allow only listings of the configured prefix.
		if listed, _ := list(s.listPrefix(name)); listed.Name != s.options.Bucket {
			return nil
		}
	}
	advice := "s3.endpoint contains the bucket name: set it to " + server.String()
	switch {
	case err != nil:
		advice += s.prefixIfUsed()
	case len(misplaced.Contents) > 0:
		advice += ", and in the same change set s3.prefix to " + s.misplacedPrefix() + ", where the existing backups are"
	}
	return endpointError(advice)
}

// prefixIfUsed is the advice for a bucket that could not be searched for misplaced backups.
func (s *S3) prefixIfUsed() string {
	return ". If backups have succeeded with the current endpoint, set s3.prefix to " + s.misplacedPrefix() + " in the same change"
}

// misplacedPrefix is the prefix of the objects that path-style requests have written to a bucket's URL.
func (s *S3) misplacedPrefix() string { return path.Join(s.options.Bucket, s.options.Prefix) }

// listPrefix returns the start of the keys whose names start with prefix. Unlike key, it keeps a trailing slash.
func (s *S3) listPrefix(prefix string) string {
	return strings.TrimPrefix(s.options.Prefix+"/"+prefix, "/")
}
