package snapshot

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"strings"

	"filippo.io/age"
	"github.com/klauspost/compress/zstd"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
)

const (
	// tries is how often a download is taken up again without getting any further.
	tries = 5
	// copied is how much is written at once. Linux needs a third less time for it than with the 128 KiB of a block of zstd.
	copied = 1 << 20
)

// DiffersError is a backup that is not what it ought to be: not whole, not what the cluster had, or not there. It will not become
// that by another try.
type DiffersError struct{ Err error }

// Error implements error.
func (e *DiffersError) Error() string { return e.Err.Error() }

// Unwrap implements errors.
func (e *DiffersError) Unwrap() error { return e.Err }

// ErrIdentity says that what was given to decrypt a backup does not.
var ErrIdentity = errors.New("it cannot be decrypted")

// HasIdentity is whether a text has private keys of age, and nothing else but comments.
func HasIdentity(text string) bool {
	_, err := age.ParseIdentities(strings.NewReader(text))
	return err == nil
}

// Read writes the database that a backup has to a file, say: its snapshot without etcd's checksum at the end, with which it was compared. What
// is written is good only if there is no error. Identities are private keys of age, one a line; they are needed for encrypted backups only.
func Read(ctx context.Context, s objectstore.Store, m Manifest, identities string, to io.Writer) error {
	download := &download{ctx: ctx, store: s, object: m.Stored.Object}
	defer download.close()
	plain, err := decrypt(download, m, identities)
	if err != nil {
		return err
	}
	// With more than one, what follows is read, hashed and unpacked while this is hashed and written.
	unpacked, err := zstd.NewReader(plain, zstd.WithDecoderConcurrency(2), zstd.WithDecoderMaxWindow(8*window))
	if err != nil {
		return download.firstError(mismatch(s, m, err))
	}
	defer unpacked.Close()
	sink := &sink{to: to, left: m.Snapshot.Size - sha256.Size}
	// No more is written than there can be.
	snapshot := newVerifyingReader(io.LimitReader(unpacked, m.Snapshot.Size+1))
	_, err = io.CopyBuffer(sink, inFull{snapshot}, make([]byte, copied))
	// From here on nobody else reads the download.
	unpacked.Close()
	if err != nil {
		if sink.err != nil {
			return fmt.Errorf("writing the snapshot of the backup %q: %w", m.Name, sink.err)
		}
		return download.firstError(mismatch(s, m, err))
	}
	if _, err := io.Copy(io.Discard, download); err != nil {
		return download.firstError(mismatch(s, m, err))
	}
	if download.offset != m.Stored.Size {
		return mismatch(s, m, fmt.Errorf("it has %d bytes instead of the %d in the manifest", download.offset, m.Stored.Size))
	}
	// With this sum the whole is right, so that what is stored need not be hashed as well.
	if err := snapshot.finish().differs(m.Snapshot.Size, m.Snapshot.SHA256); err != nil {
		return mismatch(s, m, fmt.Errorf("the snapshot in it: %w", err))
	}
	return nil
}

// ReadCompressed decrypts a backup, and passes its zstd stream to read. Whoever decompresses it must verify it.
func ReadCompressed(
	ctx context.Context, s objectstore.Store, m Manifest, identities string, read func(io.Reader) error,
) error {
	download := &download{ctx: ctx, store: s, object: m.Stored.Object}
	defer download.close()
	plain, err := decrypt(download, m, identities)
	if err != nil {
		return err
	}
	if err := read(plain); err != nil {
		return download.firstError(fmt.Errorf("copying the object %q in %s: %w", m.Stored.Object, s, err))
	}
	if download.offset != m.Stored.Size {
		return mismatch(s, m, fmt.Errorf("it has %d bytes instead of the %d in the manifest", download.offset, m.Stored.Size))
	}
	return nil
}

func decrypt(from *download, m Manifest, identities string) (io.Reader, error) {
	if m.Stored.Encryption == "" {
		return from, nil
	}
	encrypted := fmt.Errorf("%w: the backup %q is encrypted for %s", ErrIdentity, m.Name, strings.Join(m.Stored.Recipients, ", "))
	keys, err := age.ParseIdentities(strings.NewReader(identities))
	if err != nil {
		return nil, fmt.Errorf("%w, and the provided key is not an age private key: %w; provide a key that starts with AGE-SECRET-KEY-",
			encrypted, err)
	}
	plain, err := age.Decrypt(from, keys...)
	if errors.As(err, new(*age.NoIdentityMatchError)) {
		return nil, fmt.Errorf("%w, and no matching private key was provided", encrypted)
	}
	if err != nil {
		return nil, from.firstError(mismatch(from.store, m, err))
	}
	return plain, nil
}

func mismatch(s objectstore.Store, m Manifest, err error) error {
	return &DiffersError{fmt.Errorf("the object %q in %s does not match the backup %q: %w; choose another backup",
		m.Stored.Object, s, m.Name, err)}
}

// Check reads what is stored of a backup through, and compares it with the manifest. It needs no private key, and does not look into
// it: what was good when it was stored is good still.
func Check(ctx context.Context, s objectstore.Store, m Manifest) error {
	download := &download{ctx: ctx, store: s, object: m.Stored.Object}
	defer download.close()
	stored := newMeasure()
	// No more is read than is needed to see that there is more.
	if _, err := io.Copy(stored, io.LimitReader(download, m.Stored.Size+1)); err != nil {
		return err
	}
	if err := stored.differs(m.Stored.Size, m.Stored.SHA256); err != nil {
		return &DiffersError{fmt.Errorf("the object %q in %s does not match the backup %q: %w", m.Stored.Object, s, m.Name, err)}
	}
	return nil
}

// sink writes what is left to be written, and drops the rest. It remembers that writing failed, rather than reading.
type sink struct {
	to   io.Writer
	left int64
	err  error
}

func (s *sink) Write(p []byte) (int, error) {
	wanted := p[:max(0, min(int64(len(p)), s.left))]
	n, err := s.to.Write(wanted)
	s.left -= int64(n)
	if err != nil {
		s.err = err
		return n, err
	}
	return len(p), nil
}

// inFull reads until the buffer is full, or there is an error.
type inFull struct{ from io.Reader }

func (f inFull) Read(p []byte) (n int, err error) {
	for n < len(p) && err == nil {
		var more int
		more, err = f.from.Read(p[n:])
		n += more
	}
	return n, err
}

// download reads an object, and takes it up again where the connection broke.
type download struct {
	ctx    context.Context
	store  objectstore.Store
	object string
	body   io.ReadCloser
	offset int64
	failed int
	err    error
}

func (d *download) Read(p []byte) (int, error) {
	for {
		if d.err != nil {
			return 0, d.err
		}
		n, err := d.next(p)
		if n > 0 {
			d.offset, d.failed = d.offset+int64(n), 0
			return n, nil
		}
		if err == io.EOF { //nolint:errorlint // Only the bare value is the end.
			return 0, io.EOF
		}
		if err == nil {
			continue
		}
		d.close()
		if d.failed++; d.failed >= tries || d.ctx.Err() != nil || errors.Is(err, objectstore.ErrNotFound) {
			d.err = fmt.Errorf("reading %q in %s from byte %d: %w", d.object, d.store, d.offset, err)
			if errors.Is(err, objectstore.ErrNotFound) {
				d.err = &DiffersError{d.err}
			}
		}
	}
}

func (d *download) next(p []byte) (int, error) {
	if d.body == nil {
		body, err := d.store.Get(d.ctx, d.object, d.offset)
		if err != nil {
			return 0, err
		}
		d.body = body
	}
	return d.body.Read(p)
}

func (d *download) close() {
	if d.body != nil {
		_ = d.body.Close()
		d.body = nil
	}
}

// firstError is the download's own error, if it has one: what could not be read is not damaged.
func (d *download) firstError(err error) error {
	if d.err != nil {
		return d.err
	}
	return err
}
