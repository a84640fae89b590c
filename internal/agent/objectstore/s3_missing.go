package objectstore

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/minio/minio-go/v7"
)

// unlessMissing replaces a denial with [ErrNotFound] if a listing shows that the object does not exist. Ceph answers 403 for
// a missing object if the policy limits listings to a prefix.
//
// A response to HEAD has no body, so it has only a status. If the listing is rejected with the same status, its body has the cause.
func (s *S3) unlessMissing(ctx context.Context, name string, err error) error {
	response := minio.ToErrorResponse(err)
	denied := response.Code == minio.AccessDenied
	// Without a body, the library uses the status line as the code.
	if !denied && !strings.HasPrefix(response.Code, "400") {
		return err
	}
	objects, errList := s.List(ctx, name)
	if cause, ok := errors.AsType[minio.ErrorResponse](errList); ok && cause.StatusCode == response.StatusCode && cause.Code != response.Code {
		cause.Region = cmp.Or(cause.Region, response.Region)
		return cause
	}
	if !denied || errList != nil || slices.ContainsFunc(objects, func(o Object) bool { return o.Name == name }) {
		return err
	}
	s.deniesMissing.Store(true)
	return ErrNotFound
}

// beforeUpload saves that listing, which costs as much as an upload, once the server is known to deny missing objects.
// The upload itself is conditional, and fails if access is really denied.
type beforeUpload struct{ *S3 }

// Stat implements Store.
func (b beforeUpload) Stat(ctx context.Context, name string) (Object, error) {
	if b.deniesMissing.Load() && checkName(name) == nil {
		if _, err := b.head(ctx, name); minio.ToErrorResponse(err).Code == minio.AccessDenied {
			return Object{}, ErrNotFound
		}
	}
	return b.S3.Stat(ctx, name)
}
