package objectstore

import (
	"bytes"
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"net/http"
	"strings"

	"google.golang.org/api/googleapi"
	"google.golang.org/api/storage/v1"
)

// write uploads an object: in one request if it is smaller than a chunk, otherwise as a resumable upload.
func (g *GCS) write(ctx context.Context, name string, from *content) error {
	upload := &gcsUpload{transport: g.transport}
	objects, err := g.newService(ctx, upload)
	if err != nil {
		return err
	}
	const contentType = "application/octet-stream"
	id := rand.Text()
	object := &storage.Object{Name: g.key(name), ContentType: contentType, Metadata: map[string]string{"upload": id}}
	call := objects.Insert(g.options.Bucket, object).Name(object.Name).IfGenerationMatch(0).Context(ctx).
		Media(from, googleapi.ChunkSize(smallestPart), googleapi.ContentType(contentType), googleapi.EnableAutoChecksum()).
		WithRetry(nil, func(error) bool { return false }) // gcsUpload retries.
	if g.options.KMSKey != "" {
		call.KmsKeyName(g.options.KMSKey)
	}
	if _, err = call.Do(); err == nil {
		return nil
	}
	err = withoutURL(err)
	if hasStatus(err, http.StatusPreconditionFailed) {
		switch stored, missing := g.uploadID(ctx, name); {
		case missing != nil: // A policy or a setting of the bucket has refused the upload.
		case stored == id:
			return nil // An earlier attempt has succeeded, but its response was lost.
		default:
			err = because(ErrExists, err)
		}
	}
	return upload.cancel(ctx, err)
}

// uploadID returns the ID of the upload that has created an object.
func (g *GCS) uploadID(ctx context.Context, name string) (string, error) {
	stored, err := gcsCall(ctx, g, g.objects.Get(g.options.Bucket, g.key(name)).Fields("metadata").Context(ctx).Do)
	if err != nil {
		return "", err
	}
	return stored.Metadata["upload"], nil
}

// gcsUpload is the transport of one upload. It retries each request like those of other stores, and records the
// session URL, because the generated client cannot cancel an upload.
type gcsUpload struct {
	transport *gcsTransport
	session   string
}

func (u *gcsUpload) RoundTrip(r *http.Request) (response *http.Response, err error) {
	if r.GetBody != nil {
		defer r.Body.Close()
	}
	err = u.transport.server.do(r.Context(), func() error {
		response, err = u.attempt(r.Clone(r.Context())) //nolint:bodyclose // The caller closes it.
		return err
	})
	return response, err
}

func (u *gcsUpload) attempt(r *http.Request) (_ *http.Response, err error) {
	if r.GetBody != nil {
		if r.Body, err = r.GetBody(); err != nil {
			return nil, err
		}
	}
	response, err := u.transport.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if u.session == "" && r.URL.Query().Get("uploadType") == "resumable" {
		u.session = response.Header.Get("Location")
	}
	// The server may persist only part of a chunk, which the client does not check. Resending the chunk is safe: the
	// server skips the bytes that it already has.
	if response.Header.Get("X-Http-Status-Code-Override") == "308" {
		_, sent, _ := strings.Cut(strings.TrimSuffix(r.Header.Get("Content-Range"), "/*"), "-")
		if stored := response.Header.Get("Range"); !strings.HasSuffix(stored, "-"+sent) {
			return nil, fmt.Errorf("the server stored only %q after receiving %q", stored, r.Header.Get("Content-Range"))
		}
	}
	// Buffer the body, so that a truncated response is retried too.
	body, err := io.ReadAll(response.Body)
	if err != nil {
		return nil, err
	}
	response.Body = io.NopCloser(bytes.NewReader(body))
	return response, nil
}

// cancel deletes the session of a failed upload, even if the agent is shutting down, and returns the upload's error.
func (u *gcsUpload) cancel(ctx context.Context, cause error) error {
	if u.session == "" {
		return cause
	}
	ctx, stop := context.WithTimeout(context.WithoutCancel(ctx), limits.cleanup)
	defer stop()
	request, err := http.NewRequestWithContext(ctx, http.MethodDelete, u.session, http.NoBody)
	if err == nil {
		err = u.transport.server.do(ctx, func() error {
			_, err := u.attempt(request) //nolint:bodyclose // The body is already buffered and closed.
			// 499 confirms the cancellation. 404 and 410 mean that the session has already ended.
			if hasStatus(err, 499, http.StatusNotFound, http.StatusGone) {
				return nil
			}
			return err
		})
	}
	if err == nil {
		return cause
	}
	return fmt.Errorf("%w; canceling the upload also failed, so its data remains for a week: %w", cause, err)
}
