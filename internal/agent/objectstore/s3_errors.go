package objectstore

import (
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"strings"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/s3utils"
)

// failed says what could not be done, and what to do about it.
func (s *S3) failed(doing, name string, err error) error {
	if err == nil {
		return nil
	}
	var answer minio.ErrorResponse
	_ = errors.As(err, &answer)
	switch {
	case errors.As(err, new(endpointError)):
		return err // It is the same for every object, and must not be truncated in a status message.
	case errors.Is(err, ErrRetained), errors.Is(err, ErrExists), errors.Is(err, ErrNotFound):
	case isBare404(answer):
		// The library has made up the message that the key does not exist.
		err = errors.New("the server returned 404 Not Found without an S3 error: check s3.endpoint and any proxy")
	case answer.Region != "" && answer.Region != s.options.Region && answer.StatusCode <= http.StatusBadRequest:
		err = fmt.Errorf("the bucket is in region %s, but the store's region is %s: correct the region (%w)", answer.Region, s.options.Region, err)
	case answer.Code == minio.InvalidObjectState:
		err = fmt.Errorf("%w (%w)", ErrCold, err)
	case denies(answer.StatusCode) && s.anonymous:
		err = noCredentials("a role with EKS Pod Identity or IRSA", because(ErrDenied, err))
	case denies(answer.StatusCode), strings.HasPrefix(answer.Code, "KMS."): // The key may be disabled by which the bucket has encrypted it.
		err = fmt.Errorf("%w (%w)", ErrDenied, err)
	case answer.StatusCode == http.StatusBadRequest && !s.secure && !strings.Contains(answer.Code, "Token"):
		err = fmt.Errorf("%w: if the server uses TLS, endpoint must start with https://", err)
	case s.wantsPathStyle(answer.Code, err) && s.withoutBucket() != nil:
		err = fmt.Errorf("if s3.endpoint is the bucket's own URL, set it to %s; if it is the server's, set pathStyle to true (%w)",
			s.withoutBucket(), err)
	case s.wantsPathStyle(answer.Code, err):
		err = fmt.Errorf("the server does not support virtual-hosted bucket names: set pathStyle to true, as most servers other than Amazon's require, and check that the bucket exists (%w)", err)
	default:
		err = withFieldToCheck(answer.Code, err)
	}
	return fmt.Errorf("%s %q in %s: %w", doing, name, s, err)
}

// withFieldToCheck names the field of the store in which a typo causes the error.
func withFieldToCheck(code string, err error) error {
	var network *net.OpError
	switch {
	case code == minio.NoSuchBucket:
		return fmt.Errorf("create the bucket, or correct s3.bucket (%w)", err)
	case errors.As(err, &network) && network.Op == "dial":
		return fmt.Errorf("the server is unreachable: check s3.endpoint and the network (%w)", err)
	}
	return err
}

// wantsPathStyle is whether a request has most likely failed since the bucket stood in the host's name: nobody knows that name, the server's certificate is not
// for it, or the server has looked for another bucket.
func (s *S3) wantsPathStyle(code string, err error) bool {
	var unknown *net.DNSError
	var unproven x509.HostnameError
	own := s.options.Bucket + "."
	switch {
	case errors.As(err, &unknown):
		return unknown.IsNotFound && strings.HasPrefix(unknown.Name, own)
	case errors.As(err, &unproven):
		return strings.HasPrefix(unproven.Host, own)
	}
	endpoint, failed := url.Parse(s.options.Endpoint)
	return code == minio.NoSuchBucket && !s.options.PathStyle && failed == nil && !s3utils.IsAmazonEndpoint(*endpoint)
}
