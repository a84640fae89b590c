package snapshot

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"syscall"
	"time"

	"filippo.io/age"
	"github.com/klauspost/compress/zstd"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"golang.org/x/sync/errgroup"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Request is what backup is to be made.
type Request struct {
	// Name is unique among the backups of the cluster.
	Name    string
	Cluster Cluster
	// Member is whom to ask: its name, and its only endpoint in a client of its own.
	Member   string
	Endpoint string
	Client   *clientv3.Client
	// Recipients are public keys of age. With any, only who has one of the private keys can read the backup.
	Recipients []string
	// Operator is the version of who makes it.
	Operator string
	// Spec is that of the EtcdCluster, to be kept with the backup.
	Spec json.RawMessage
	// AuthRevision and ForUsers are kept in the manifest.
	AuthRevision uint64
	ForUsers     bool
	// fromFile is set by [TakeFile].
	fromFile bool
	// Limit is how long it may take; [MaxDuration] if it is 0, and never longer.
	Limit time.Duration
}

// MaxDuration is how long a backup may take. A snapshot that is older, and has no manifest, is removed some hours later: until then
// whatever request was under way has reached the store, or never will.
const MaxDuration = 20 * time.Hour

func (r Request) limit() time.Duration {
	if r.Limit > 0 {
		return min(r.Limit, MaxDuration)
	}
	return MaxDuration
}

// ErrBegun says that a backup failed after it was begun to write it, so that the store may have a part of it.
var ErrBegun = errors.New("it is incomplete")

// Take makes a backup, or returns the one of that name of the cluster that there is. Memory does not grow with the size of the
// database. An error leaves no backup; with [ErrBegun], a whole object may be left behind that no manifest refers to.
func Take(ctx context.Context, s objectstore.Store, r Request) (Manifest, error) {
	m := Manifest{Format: Format, Name: r.Name, Begun: time.Now().UTC(), Operator: r.Operator, Cluster: r.Cluster, Member: Member{Name: r.Member}, Spec: r.Spec}
	m.AuthRevision, m.ForUsers = r.AuthRevision, r.ForUsers
	m.FromFile = r.fromFile
	// Whatever goes wrong, the stream of the member ends.
	ctx, cancel := context.WithTimeoutCause(ctx, r.limit(), fmt.Errorf("%w: the limit is %s", errLate, r.limit()))
	defer cancel()
	failed := func(err error) (Manifest, error) {
		if late := context.Cause(ctx); errors.Is(late, errLate) {
			err = fmt.Errorf("%w: %w", late, err)
		}
		return Manifest{}, fmt.Errorf("the backup %q of the cluster %s/%s from its member %s: %w", r.Name, r.Cluster.Namespace, r.Cluster.Name, r.Member, err)
	}
	if existing, err := Load(ctx, s, r.Cluster, r.Name); err == nil {
		return existing, nil
	} else if !errors.Is(err, ErrNoBackup) {
		return failed(err)
	}
	recipients, err := ParseRecipients(r.Recipients)
	if err != nil {
		return failed(err)
	}
	before, err := r.Client.Status(ctx, r.Endpoint)
	if err != nil {
		return failed(fmt.Errorf("its status: %w", err))
	}
	both, working := errgroup.WithContext(ctx)
	// The member opens the snapshot before it sends the first of it, which is waited for here.
	content, err := openSnapshot(working, r.Client)
	if err != nil {
		return failed(fmt.Errorf("its snapshot: %w", err))
	}
	m.Cluster.EtcdID, m.Member.ID, m.Member.Version = HexID(before.Header.ClusterId), HexID(before.Header.MemberId), before.Version
	m.Stored = Stored{Object: path.Join(r.Cluster.folder(r.Name), snapshotName+rand.Text()), Compression: Zstd, Recipients: r.Recipients}
	if len(recipients) > 0 {
		m.Stored.Encryption = Age
	}
	both.Go(func() (err error) {
		m.State, err = state(working, r, before)
		return err
	})
	both.Go(func() error { return upload(working, s, &m, content, recipients, before.DbSize) })
	if err := both.Wait(); err != nil {
		return failed(begun{err})
	}
	m.Ended, m.PeakMemory = time.Now().UTC(), peakMemory()
	if m, err = m.write(ctx, s); err != nil {
		return failed(begun{err})
	}
	return m, nil
}

// begun is an error that is [ErrBegun], and says nothing of that: people have no use for it.
type begun struct{ error }

func (e begun) Unwrap() []error { return []error{e.error, ErrBegun} }

// errLate says that a backup was given up.
var errLate = errors.New("it timed out; use a faster store, or give the agents more CPU")

// state asks the member about the revision that it had before the snapshot was opened. Its answer is valid although the
// member has gone on: a revision never changes. It has compacted at least as much as the snapshot.
func state(ctx context.Context, r Request, before *clientv3.StatusResponse) (State, error) {
	revision := before.Header.Revision
	// This comes first: the member may hash its data for seconds, and the revision may be compacted by then.
	keys, err := r.Client.Get(ctx, "\x00", clientv3.WithFromKey(), clientv3.WithCountOnly(), clientv3.WithSerializable(), clientv3.WithRev(revision))
	if err != nil {
		return State{}, fmt.Errorf("counting its keys at revision %d: %w; if that revision was just compacted, take another backup", revision, err)
	}
	hash := &clientv3.HashKVResponse{Header: keys.Header}
	if before.DbSizeInUse <= task.MostHashed {
		if hash, err = hashAt(ctx, r, revision); err != nil {
			return State{}, fmt.Errorf("hashing it at revision %d: %w; if that revision was just compacted, take another backup", revision, err)
		}
	}
	if hash.Header.MemberId != before.Header.MemberId || keys.Header.MemberId != before.Header.MemberId {
		return State{}, fmt.Errorf("several members respond at %s; use the endpoint of one member", r.Endpoint)
	}
	return State{
		Revision: revision, LastRevision: keys.Header.Revision, Hash: hash.Hash, CompactRevision: hash.CompactRevision, Keys: keys.Count,
		RaftTerm: before.RaftTerm, RaftIndex: before.RaftIndex,
	}, nil
}

// hashAt is the member's hash of what it has at a revision. If it has compacted at this very one, it remembers the hash from before, which says nothing about
// the snapshot. So it hashes its newest revision anew, which it does if it is asked for 0: nobody has written since, but for this moment.
func hashAt(ctx context.Context, r Request, revision int64) (*clientv3.HashKVResponse, error) {
	_, err := r.Client.Get(ctx, "\x00", clientv3.WithCountOnly(), clientv3.WithSerializable(), clientv3.WithRev(revision-1))
	if errors.Is(err, rpctypes.ErrCompacted) {
		if hash, err := r.Client.HashKV(ctx, r.Endpoint, 0); err != nil || hash.Header.Revision == revision {
			return hash, err
		}
	}
	return r.Client.HashKV(ctx, r.Endpoint, revision)
}

// sized is content that says how long it is at most.
type sized struct {
	io.Reader
	size int64
}

// Size is by what a store chooses its parts.
func (s sized) Size() int64 { return s.size }

// upload sends the snapshot through compression and encryption to the store, and says in the manifest what arrived.
func upload(ctx context.Context, s objectstore.Store, m *Manifest, from io.Reader, recipients []age.Recipient, database int64) error {
	reader, writer := io.Pipe()
	snapshot, stored := newVerifyingReader(from), newMeasure()
	packed := make(chan error, 1)
	go func() {
		err := pack(writer, snapshot, recipients)
		writer.CloseWithError(err)
		packed <- err
	}()
	// The bytes are hashed as the store reads them, while the goroutine above compresses the next ones. The database may have grown since the member told
	// its size, and data that cannot be compressed gets a little longer.
	err := s.Put(ctx, m.Stored.Object, sized{io.TeeReader(reader, stored), database + database/10})
	// A store that gave up no longer reads.
	_ = reader.CloseWithError(errors.New("the store has stopped reading"))
	// If the store calls a part of it the whole, the sums below would be right, and only who restores the backup would find out.
	if unfinished := <-packed; err == nil {
		err = unfinished
	}
	whole := snapshot.finish()
	m.Snapshot = Snapshot{Size: whole.size, SHA256: whole.hex()}
	m.Stored.Size, m.Stored.SHA256 = stored.size, stored.hex()
	return err
}

// pack compresses and, with recipients, encrypts.
func pack(to io.Writer, from io.Reader, recipients []age.Recipient) error {
	var closers []io.Closer
	if len(recipients) > 0 {
		encrypted, err := age.Encrypt(to, recipients...)
		if err != nil {
			return err
		}
		to, closers = encrypted, []io.Closer{encrypted}
	}
	// With more than one, each block is compressed while the next is read and hashed, and the one before is encrypted.
	compressed, err := zstd.NewWriter(to, zstd.WithEncoderConcurrency(2), zstd.WithWindowSize(window), zstd.WithEncoderLevel(zstd.SpeedFastest))
	if err != nil {
		return err
	}
	if _, err := io.Copy(compressed, from); err != nil {
		return err
	}
	for _, c := range append([]io.Closer{compressed}, closers...) {
		if err := c.Close(); err != nil {
			return err
		}
	}
	return nil
}

// window is how far back the compression looks, which costs memory on both sides.
const window = 1 << 20

// ParseRecipients reads public keys of age.
func ParseRecipients(keys []string) ([]age.Recipient, error) {
	var all []age.Recipient
	for _, key := range keys {
		recipient, err := age.ParseX25519Recipient(key)
		if err != nil {
			return nil, fmt.Errorf("the recipient %q is not an age public key; use a key that starts with age1, as age-keygen prints it", key)
		}
		all = append(all, recipient)
	}
	return all, nil
}

// peakMemory is how many bytes this process had at most; 0 if that is not known.
func peakMemory() int64 {
	var used syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &used); err != nil {
		return 0
	}
	return used.Maxrss << 10
}

// HexID formats the ID of a member or a cluster as etcd prints it.
func HexID(id uint64) string { return fmt.Sprintf("%x", id) }
