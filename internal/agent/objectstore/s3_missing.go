package objectstore

import (
	"context"
	"slices"

	"github.com/minio/minio-go/v7"
)

// unlessMissing replaces a denial with [ErrNotFound] if a listing shows that the object does not exist. Ceph answers 403 for
// a missing object if the policy limits listings to a prefix.
func (s *S3) unlessMissing(ctx context.Context, name string, err error) error {
	if minio.ToErrorResponse(err).Code != minio.AccessDenied {
		return err
	}
	objects, errList := s.List(ctx, name)
	if errList != nil || slices.ContainsFunc(objects, func(o Object) bool { return o.Name == name }) {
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
