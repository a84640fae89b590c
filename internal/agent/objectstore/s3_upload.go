package objectstore

import (
	"bytes"
	"cmp"
	"context"
	"crypto/md5" //nolint:gosec // It is what some servers compare, not one for secrets.
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"

	"github.com/minio/minio-go/v7"
)

const (
	// maxParts is what S3 allows (https://docs.aws.amazon.com/AmazonS3/latest/userguide/qfacts.html).
	maxParts = 10_000
	// markOfUpload is what objects are given of who wrote them, as metadata.
	markOfUpload = "Upload"
)

// write puts what fits into a part with one request, and the rest as an upload of several parts. The uploads of the library
// are not used since they drop the condition when they complete.
func (s *S3) write(ctx context.Context, name string, from *content) error {
	key, mark := s.key(name), rand.Text()
	object := minio.PutObjectOptions{ServerSideEncryption: s.encryption, ContentType: "application/octet-stream", UserMetadata: map[string]string{markOfUpload: mark}}
	var upload string
	begin := sync.OnceValue(func() error {
		return s.server.do(ctx, func() (err error) {
			// An agent that is stopped before the server answers would not know the ID of the upload, and could not remove it.
			ctx, cancel := outlast(ctx)
			defer cancel()
			upload, err = s.core.NewMultipartUpload(ctx, s.options.Bucket, key, object)
			return err
		})
	})
	var mutex sync.Mutex
	var parts []minio.CompletePart
	whole := false
	_, err := inParts(from, from.partSize(maxParts), atOnce, func(p part) error {
		if p.last && p.number == 1 {
			whole = true
			return s.finish(ctx, name, mark, object, func(object minio.PutObjectOptions) error { return s.putObject(ctx, key, p.content, object) })
		}
		if len(p.content) == 0 {
			return nil
		}
		if err := begin(); err != nil {
			return err
		}
		sent, err := s.sendPart(ctx, key, upload, p)
		mutex.Lock()
		defer mutex.Unlock()
		parts = append(parts, minio.CompletePart{PartNumber: p.number, ETag: sent.ETag})
		return err
	})
	if err == nil && !whole {
		slices.SortFunc(parts, func(a, b minio.CompletePart) int { return cmp.Compare(a.PartNumber, b.PartNumber) })
		err = s.finish(ctx, name, mark, minio.PutObjectOptions{}, func(options minio.PutObjectOptions) error {
			_, err := s.core.CompleteMultipartUpload(ctx, s.options.Bucket, key, upload, parts, options)
			return err
		})
	}
	if err != nil && upload != "" {
		err = s.abort(ctx, key, upload, err)
	}
	return err
}

// finish has the server make an object under the condition that its name is free. Backblaze B2 and Alibaba OSS do not know that condition: there it
// is looked right before, and of two writers of a name at the same moment the last one counts.
func (s *S3) finish(ctx context.Context, name, mark string, options minio.PutObjectOptions, write func(minio.PutObjectOptions) error) error {
	err := s.server.do(ctx, func() error {
		if !s.lacksConditions.Load() {
			onlyNew := options
			onlyNew.SetMatchETagExcept("*")
			err := write(onlyNew)
			if answer := minio.ToErrorResponse(err); answer.Code != minio.NotImplemented && answer.StatusCode != http.StatusNotImplemented {
				return err
			}
			s.lacksConditions.Store(true)
		}
		switch err := s.statBeforeUpload(ctx, name); {
		case err == nil:
			return ErrExists
		case !errors.Is(err, ErrNotFound):
			return err
		}
		return write(options)
	})
	if err == nil {
		return nil
	}
	// It may have been done although the answer was lost.
	switch info, missing := s.head(ctx, name); {
	case missing != nil:
		return err
	case info.UserMetadata[markOfUpload] == mark:
		return nil
	}
	return because(ErrExists, err)
}

func (s *S3) putObject(ctx context.Context, key string, content []byte, options minio.PutObjectOptions) error {
	// The checksum of the whole does instead of those of its pieces. With these, the library would not say how long an empty object is, which some
	// servers refuse.
	options.DisableContentSha256 = true
	return s.send(content, func(md5 string) error {
		_, err := s.core.PutObject(ctx, s.options.Bucket, key, bytes.NewReader(content), int64(len(content)), md5, checksum(content), options)
		return err
	})
}

func (s *S3) sendPart(ctx context.Context, key, upload string, p part) (sent minio.ObjectPart, err error) {
	if p.number > maxParts {
		return sent, fmt.Errorf("it has more than the %d parts that S3 allows", maxParts)
	}
	err = s.server.do(ctx, func() error {
		return s.send(p.content, func(md5 string) (err error) {
			sent, err = s.core.PutObjectPart(ctx, s.options.Bucket, key, upload, p.number, bytes.NewReader(p.content), int64(len(p.content)),
				// The checksum of the whole part does instead of those of its pieces.
				minio.PutObjectPartOptions{SSE: s.encryption, Md5Base64: md5, Sha256Hex: s.partChecksum(p.content), DisableContentSha256: true})
			return err
		})
	})
	return sent, err
}

// abort removes the parts of an upload that failed. Also whoever was told to stop cleans up. If even this fails, the bucket's rule for incomplete
// uploads has to.
func (s *S3) abort(ctx context.Context, key, upload string, err error) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), limits.cleanup)
	defer cancel()
	left := s.server.do(ctx, func() error { return s.core.AbortMultipartUpload(ctx, s.options.Bucket, key, upload) })
	if left != nil && minio.ToErrorResponse(left).Code != minio.NoSuchUpload {
		err = fmt.Errorf("%w; removing its parts also failed, so they remain in the bucket: %w", err, left)
	}
	return err
}

// send sends content with its MD5 checksum if the server asks for that, as of buckets with object lock, for which SHA-256 does not do
// (https://docs.aws.amazon.com/AmazonS3/latest/API/API_UploadPart.html). It is the slowest checksum of all.
func (s *S3) send(content []byte, do func(md5 string) error) error {
	if !s.wantsMD5.Load() {
		err := do("")
		if answer := minio.ToErrorResponse(err); answer.Code != "InvalidRequest" || !strings.Contains(answer.Message, "Content-MD5") {
			return err
		}
		s.wantsMD5.Store(true)
	}
	sum := md5.Sum(content) //nolint:gosec // It is what the server compares, not one for secrets.
	return do(base64.StdEncoding.EncodeToString(sum[:]))
}

// partChecksum is by what the server sees that a part came as it was sent. TLS sees to that as well, and to save its time, which is that of
// about a sixth of a backup on both sides, nothing is said then, as by AWS's own programs.
func (s *S3) partChecksum(part []byte) string {
	if s.secure {
		return ""
	}
	return checksum(part)
}

func checksum(part []byte) string {
	sum := sha256.Sum256(part)
	return hex.EncodeToString(sum[:])
}
