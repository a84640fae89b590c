package objectstore

import (
	"context"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"net/http"
	"net/url"
	"path"
	"strconv"
	"strings"
)

func (g *GCS) write(ctx context.Context, name string, from *content) error {
	var upload *gcsUpload
	// An upload takes one chunk after the other.
	_, err := inParts(from, smallestPart, 1, func(chunk part) (err error) {
		if upload == nil {
			if upload, err = g.begin(ctx, name); err != nil {
				return err
			}
		}
		return upload.send(ctx, chunk.content, chunk.last)
	})
	if err != nil && upload != nil {
		err = upload.cancel(ctx, err)
	}
	return err
}

// begin opens the session of an upload.
func (g *GCS) begin(ctx context.Context, name string) (*gcsUpload, error) {
	query := url.Values{"uploadType": {"resumable"}, "name": {path.Join(g.options.Prefix, name)}, "ifGenerationMatch": {"0"}}
	if g.options.KMSKey != "" {
		query.Set("kmsKeyName", g.options.KMSKey)
	}
	answer, err := g.rest.do(ctx, request{
		method: http.MethodPost, url: g.objects("/upload/storage/v1", "", query),
		header: map[string]string{"Content-Type": "application/json; charset=UTF-8", "X-Upload-Content-Type": "application/octet-stream"},
		body:   []byte(`{"contentType":"application/octet-stream"}`),
	})
	if err != nil {
		return nil, err
	}
	defer answer.Body.Close()
	session, err := url.Parse(answer.Header.Get("Location"))
	if err != nil || session.RawQuery == "" {
		return nil, fmt.Errorf("the server began an upload without saying where to send it: its Location is %q", answer.Header.Get("Location"))
	}
	// The server may call itself by a name that is of no use here, and the login is for the endpoint only.
	session.Scheme, session.Host = g.endpoint.Scheme, g.endpoint.Host
	return &gcsUpload{rest: g.rest, session: session, sum: crc32.New(crc32.MakeTable(crc32.Castagnoli))}, nil
}

// gcsUpload sends an object in chunks. https://cloud.google.com/storage/docs/resumable-uploads
type gcsUpload struct {
	rest    *rest
	session *url.URL
	sum     interface {
		io.Writer
		Sum32() uint32
	}
	// stored is how much the server has.
	stored int64
}

// send sends the next chunk. After a failure it does not send again the bytes that the server has.
func (u *gcsUpload) send(ctx context.Context, chunk []byte, last bool) error {
	_, _ = u.sum.Write(chunk) // Never fails.
	begin := u.stored
	end := begin + int64(len(chunk))
	for tries := (failures{server: u.rest.server}); ; {
		before := u.stored
		stored, whole, err := u.read(u.rest.once(ctx, u.chunk(chunk[u.stored-begin:], u.stored, end, last)))
		if err == nil && !whole && (stored < end || last) {
			err = fmt.Errorf("the server has only %d of %d bytes", stored, end)
		}
		if err != nil {
			if err := tries.pause(ctx, err); err != nil {
				return err
			}
			if stored, whole, err = u.read(u.rest.do(ctx, u.chunk(nil, -1, -1, false))); err != nil {
				return err
			}
		}
		switch {
		case whole && last:
			return nil
		case whole:
			return errors.New("the server ended the upload before all was sent")
		case stored < before || stored > end:
			return fmt.Errorf("the server has %d bytes, but it had %d, and was sent %d", stored, before, end)
		}
		if u.stored = stored; stored == end && !last {
			return nil
		}
		if stored > before {
			tries = failures{server: u.rest.server}
		}
	}
}

// chunk sends the content from one offset to another or, with negative ones, asks what the server has.
func (u *gcsUpload) chunk(content []byte, begin, end int64, last bool) request {
	extent, total := "*", "*"
	if len(content) > 0 {
		extent = fmt.Sprintf("%d-%d", begin, end-1)
	}
	header := map[string]string{}
	if last {
		total = strconv.FormatInt(end, 10)
		// The server refuses what does not have this sum.
		header["X-Goog-Hash"] = "crc32c=" + base64.StdEncoding.EncodeToString(binary.BigEndian.AppendUint32(nil, u.sum.Sum32()))
	}
	header["Content-Range"] = "bytes " + extent + "/" + total
	return request{method: http.MethodPut, url: u.session, header: header, body: content, allowedStatus: http.StatusPermanentRedirect}
}

// read takes from an answer how much the server has, and whether that is the whole object.
func (u *gcsUpload) read(answer *http.Response, err error) (stored int64, whole bool, _ error) {
	if err != nil {
		return 0, false, err
	}
	defer answer.Body.Close()
	if _, err := io.Copy(io.Discard, io.LimitReader(answer.Body, errorLimit)); err != nil {
		return 0, false, err
	}
	if answer.StatusCode != http.StatusPermanentRedirect {
		return 0, true, nil
	}
	extent := answer.Header.Get("Range")
	if extent == "" {
		return 0, false, nil
	}
	last, err := strconv.ParseInt(strings.TrimPrefix(strings.TrimPrefix(extent, "bytes="), "0-"), 10, 64)
	if err != nil {
		return 0, false, fmt.Errorf("the server has the range %q, which is not from the begin of the upload on", extent)
	}
	return last + 1, false, nil
}

// cancel ends an upload after an error. It does so also if the agent was told to stop. The server removes uploads that were not
// ended after a week.
func (u *gcsUpload) cancel(ctx context.Context, err error) error {
	ctx, stop := context.WithTimeout(context.WithoutCancel(ctx), limits.cleanup)
	defer stop()
	_, left := u.rest.ask(ctx, request{method: http.MethodDelete, url: u.session})
	var refused *refusal
	// 499 is the answer to a cancellation; what ended by itself is gone.
	if errors.As(left, &refused) && (refused.status == 499 || refused.status == http.StatusNotFound || refused.status == http.StatusGone) {
		left = nil
	}
	if left != nil {
		err = fmt.Errorf("%w; what was uploaded is left behind for a week, since the upload could not be canceled either: %w", err, left)
	}
	return err
}
