package objectstore

import (
	"context"
	"io"
	"slices"

	"github.com/minio/minio-go/v7"
)

// unlessMissing turns the error of a read into [ErrNotFound] if the server reports that the object does not exist, or
// if a listing shows that after a denial. Ceph answers 403 for a missing object if the policy limits listings to a
// prefix.
func (s *S3) unlessMissing(ctx context.Context, name string, err error) error {
	code := minio.ToErrorResponse(err).Code
	if code == minio.NoSuchKey && !isBare404(err) {
		return because(ErrNotFound, err)
	}
	if code != minio.AccessDenied {
		return err
	}
	objects, errList := s.List(ctx, name)
	if errList != nil || slices.ContainsFunc(objects, func(o Object) bool { return o.Name == name }) {
		return err
	}
	s.deniesMissing.Store(true)
	return ErrNotFound
}

// isBare404 reports whether a request for an object got a 404 without an S3 error in its body. The library takes that
// for NoSuchKey, but a proxy without a route responds in the same way, and so does a missing bucket to HEAD.
func isBare404(err error) bool {
	response := minio.ToErrorResponse(err)
	return response.Code == minio.NoSuchKey && response.XMLName.Local == ""
}

// stat requests the metadata of an object. A response to HEAD has no body, so it repeats a rejected request with GET to
// get the cause. It saves that request if isMissing accepts the code that the library derives from the status.
func (s *S3) stat(ctx context.Context, name string, isMissing func(code string) bool) (minio.ObjectInfo, error) {
	var info minio.ObjectInfo
	missing := false
	err := s.server.do(ctx, func() (err error) {
		info, err = s.core.StatObject(ctx, s.options.Bucket, s.key(name), minio.StatObjectOptions{})
		code := minio.ToErrorResponse(err).Code
		missing = isMissing(code)
		if code == "" || missing {
			return err
		}
		var body io.ReadCloser
		body, info, _, err = s.core.GetObject(ctx, s.options.Bucket, s.key(name), minio.GetObjectOptions{})
		if err == nil {
			_ = body.Close()
		}
		return err
	})
	if missing {
		return info, ErrNotFound
	}
	return info, s.unlessMissing(ctx, name, err)
}

// statBeforeUpload saves the requests that confirm a missing object, which can cost as much as an upload. The upload
// itself is conditional, and fails if the bucket is missing or access is really denied.
func (s *S3) statBeforeUpload(ctx context.Context, name string) error {
	_, err := s.stat(ctx, name, func(code string) bool {
		return code == minio.NoSuchKey || (code == minio.AccessDenied && s.deniesMissing.Load())
	})
	return err
}
