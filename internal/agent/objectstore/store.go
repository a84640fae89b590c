// Package objectstore keeps the objects that backups are made of: in a bucket of S3 or Google Cloud Storage, in a
// container of Azure Blob Storage, or in a directory of a volume.
//
// All stores make the same promises, which are what backups rely upon. An object is either whole or not there: what was
// cut off while it was written is never seen. An object never changes: a name that is taken is refused, also to a writer
// that began before another one ended.
package objectstore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

var (
	// ErrExists is returned only by Put, and only after it has found an object with that name. An error code does not
	// prove that: Google responds with 412 to an upload that a policy forbids, too.
	ErrExists = errors.New("the object already exists")
	// ErrNotFound is returned only by Get and Stat, if the store works and has no such object. A missing bucket, or
	// the 404 of a proxy, is another error.
	ErrNotFound = errors.New("object not found")
	// ErrCold is returned for reading what the store has put away.
	ErrCold = errors.New("the object is in an archive storage class and cannot be read: restore it in the store, and remove the lifecycle rule that moves backups")
	// ErrDenied is returned for what the login may not do, or if the store does not know the login.
	ErrDenied = errors.New("access is denied")
	// ErrNoCredentials is returned if the store has no Secret, and the environment provides no identity.
	ErrNoCredentials = errors.New("the pod has no credentials")
	// ErrRetained is returned for deleting what the store was told to keep for some time.
	ErrRetained = errors.New("the object is protected by the store's retention; delete it after that period, or change the retention")
)

// ParallelRequests is how many small requests, such as deletions, an agent sends at the same time.
const ParallelRequests = 32

// Store keeps objects by name. A name is a path of slash-separated elements.
type Store interface {
	// Put writes a new object, in constant memory however long the content is. Content of more than 48 GiB has a method Size that tells, as an int64, how
	// long it is at most, since stores take a limited number of parts. An error of the content leaves no object; one of the store leaves none or, where
	// the answer to the last request was lost, a whole one. ErrExists says that the name is taken by a whole object, which may be one whose writer never
	// heard of its success.
	Put(ctx context.Context, name string, content io.Reader) error
	// Get reads an object from an offset, which is at most its size. A body that ends early is an error of its reader.
	Get(ctx context.Context, name string, offset int64) (io.ReadCloser, error)
	// Stat tells what is known about an object without reading it.
	Stat(ctx context.Context, name string) (Object, error)
	// List tells all objects whose name begins with a prefix, in the order of their names.
	List(ctx context.Context, prefix string) ([]Object, error)
	// Delete removes an object. It is no error if there is none.
	Delete(ctx context.Context, name string) error
	// String names the store in messages.
	String() string
}

// Access is by what a server lets the agent in, and by what the agent knows the server.
type Access struct {
	// CredentialsFolder has the files of a mounted Secret, or is empty: then the identity of the pod counts. The files are read again for every
	// request, and so may change. Their names are those that the constructor of the store lists.
	CredentialsFolder string
	// TokenFile has a token of the pod's service account, if the store is described as one that takes it.
	TokenFile string
	// CA are the certificates, in PEM, by which the server is known instead of by those of the system.
	CA []byte
}

// Open prepares access to the server that a task describes. A volume is no server: [NewVolume] opens it.
func Open(s task.Store, access Access) (Store, error) {
	switch {
	case s.S3 != nil:
		return NewS3(*s.S3, access)
	case s.GCS != nil:
		return NewGCS(*s.GCS, access)
	case s.Azure != nil:
		return NewAzure(*s.Azure, access)
	}
	return nil, errors.New("the task has no supported store: the agent image and the operator have different versions")
}

// Tidier is a store that can be rid of what writers have left that were killed before their object was whole. It is no object, and
// hidden from all else.
type Tidier interface {
	// RemovePartial removes that of objects whose name begins with a prefix, if nothing was written to it since before a time.
	RemovePartial(ctx context.Context, prefix string, before time.Time) (removed int, err error)
}

// Object is what a store knows about an object.
type Object struct {
	Name     string
	Size     int64
	Modified time.Time
}

// checkName refuses what could leave the folder or prefix of the store, or not be read back under the same name.
func checkName(name string) error {
	for element := range strings.SplitSeq(name, "/") {
		if element == "" || element == "." || element == ".." || strings.HasPrefix(element, partial) || strings.ContainsAny(element, "\\\x00") {
			return fmt.Errorf("%q cannot be the name of an object: use elements separated by single slashes, none of which is empty, . or .., "+
				"begins with %s or contains a backslash", name, partial)
		}
	}
	return nil
}

// parseEndpoint reads the URL of a server, which has a path for some stores only.
func parseEndpoint(store, endpoint, example string, path bool) (*url.URL, error) {
	parsed, err := url.Parse(endpoint)
	if err != nil || parsed.Host == "" || (parsed.Scheme != "https" && parsed.Scheme != "http") || !path && strings.Trim(parsed.Path, "/") != "" {
		return nil, fmt.Errorf("the endpoint %q of the %s store is not a valid server URL; use the form %s", endpoint, store, example)
	}
	return &url.URL{Scheme: parsed.Scheme, Host: parsed.Host, Path: strings.TrimRight(parsed.Path, "/")}, nil
}

// parsePrefix reads what comes before the names of all objects.
func parsePrefix(store, prefix string) (string, error) {
	prefix = strings.Trim(prefix, "/")
	if prefix == "" {
		return "", nil
	}
	if err := checkName(prefix); err != nil {
		return "", fmt.Errorf("the prefix of the %s store: %w", store, err)
	}
	return prefix, nil
}

// content reads what is to be stored, and remembers why that failed. Only a bare io.EOF is its end: io.ErrUnexpectedEOF,
// which some take for the end of a last, short block, is that of a broken source.
type content struct {
	ctx  context.Context
	from io.Reader
	err  error
}

func (c *content) Read(p []byte) (int, error) {
	if c.err == nil {
		c.err = c.ctx.Err()
	}
	if c.err != nil {
		return 0, c.err
	}
	n, err := c.from.Read(p)
	if err != nil && err != io.EOF {
		// Formatted, not wrapped: whoever looks for the end of a file must not find it.
		c.err = &contentError{err}
		return n, c.err
	}
	return n, err
}

// contentError hides what an error is from errors.Is of a library, while we can still get at it.
type contentError struct{ cause error }

func (e *contentError) Error() string { return "reading the data to upload: " + e.cause.Error() }

// failure is why something could not be stored: the source's error rather than what a library made of it.
func (c *content) failure(err error) error {
	var broken *contentError
	if errors.As(c.err, &broken) {
		return fmt.Errorf("reading the data to upload: %w", broken.cause)
	}
	if c.err != nil {
		return c.err
	}
	return err
}

// fill reads until the buffer is full, or the source ends.
func fill(from io.Reader, buffer []byte) (int, error) {
	for length := 0; ; {
		if length == len(buffer) {
			return length, nil
		}
		n, err := from.Read(buffer[length:])
		length += n
		if err != nil {
			return length, err
		}
	}
}

// putNew writes an object if its name is valid and stat finds it unused. That avoids a needless upload, and not all
// servers support the condition at the end of one.
func putNew(ctx context.Context, name string, from io.Reader, stat func() error, write func(*content) error) error {
	if err := checkName(name); err != nil {
		return err
	}
	switch err := stat(); {
	case err == nil:
		return ErrExists
	case !errors.Is(err, ErrNotFound):
		return err
	}
	source := &content{ctx: ctx, from: from}
	return source.failure(write(source))
}

// because adds the store's own error to one of the errors of this package.
func because(kind, cause error) error {
	if errors.Is(cause, kind) {
		return cause
	}
	return fmt.Errorf("%w (%w)", kind, cause)
}

// readFrom downloads an object from an offset. download reports whether the response is a byte range.
func readFrom(ctx context.Context, s Store, name string, offset int64, download func() (io.ReadCloser, bool, error)) (io.ReadCloser, error) {
	body, ranged, err := download()
	if hasStatus(err, http.StatusRequestedRangeNotSatisfiable) {
		// Servers reject a range that starts at the end of the object.
		if object, failed := s.Stat(ctx, name); failed == nil && object.Size == offset {
			return http.NoBody, nil
		}
	}
	if err != nil {
		return nil, err
	}
	if offset > 0 && !ranged {
		_ = body.Close()
		return nil, fmt.Errorf("the server ignored the range from byte %d: it returned 200 OK instead of 206", offset)
	}
	return body, nil
}
