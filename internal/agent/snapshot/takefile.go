package snapshot

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"go.etcd.io/bbolt"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/loopback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// File is a snapshot that etcdctl or etcdutl has written, or a copy of a member's database.
type File struct {
	// Name is that in the store, and Version that of the etcd that it was made of.
	Name, Version string
}

// ErrFile says that no backup can be made of a file, however often that is tried.
var ErrFile = errors.New("it cannot be imported")

// TakeFile makes a backup of a file in the same store, which stays as it is. An etcd is started on the data, and backed up like any other: so the
// backup has all that others have. The scratch folder is left for whoever wants to see.
func TakeFile(ctx context.Context, s objectstore.Store, from File, r Request, scratch Scratch) (Manifest, error) {
	if existing, err := Load(ctx, s, r.Cluster, r.Name); err == nil || !errors.Is(err, ErrNoBackup) {
		return existing, err
	}
	failed := func(err error) (Manifest, error) {
		return Manifest{}, fmt.Errorf("the file %q in %s: %w", from.Name, s, err)
	}
	database := filepath.Join(scratch.Folder, "database")
	whole, err := fetchSnapshot(ctx, s, from.Name, database)
	if err != nil {
		return failed(err)
	}
	if err := checkDatabase(database, from.Version, whole); err != nil {
		return failed(err)
	}
	clientAddress, release, err := loopback.Reserve()
	if err != nil {
		return Manifest{}, err
	}
	defer release()
	peerAddress, release, err := loopback.Reserve()
	if err != nil {
		return Manifest{}, err
	}
	defer release()
	endpoint, peer, data := "http://"+clientAddress, "http://"+peerAddress, filepath.Join(scratch.Folder, "data")
	// Users stay in the data, but nobody is asked for a password. A cluster that wants that turns it on again.
	restoration := restoration{
		etcdutl: scratch.Etcdutl, arguments: []string{"--name", "scratch", "--initial-cluster", "scratch=" + peer, "--initial-advertise-peer-urls", peer}, auth: task.Auth{Disable: true},
	}
	if err := restoration.run(ctx, database, data); err != nil {
		return failed(fmt.Errorf("%w: etcdutl cannot restore it: %w", ErrFile, err))
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	there, err := os.Stat(databaseOf(data))
	if err != nil {
		return failed(err)
	}
	limit := scratchLimit(there.Size())
	running, end, err := start(ctx, scratch.Etcd, data, endpoint, peer, limit)
	if err != nil {
		return failed(err)
	}
	defer end()
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{endpoint}, Logger: zap.NewNop(), Context: running, DialTimeout: limit})
	if err != nil {
		return Manifest{}, err
	}
	defer func() { _ = client.Close() }()
	// It answers once it leads, and has applied all that it has.
	if _, err := client.Get(running, "\x00"); err != nil {
		return failed(cmp.Or(context.Cause(running), err))
	}
	r.Member, r.Endpoint, r.Client = path.Base(from.Name), endpoint, client
	r.Member = r.Member[:min(len(r.Member), 63)]
	r.fromFile = true
	m, err := Take(running, s, r)
	if err != nil && context.Cause(running) != nil {
		return failed(context.Cause(running))
	}
	return m, err
}

// fetchSnapshot brings the database of a snapshot to a file. It may be compressed. It is whole if etcd's checksum at its end says so; one that was
// copied from a member has none.
func fetchSnapshot(ctx context.Context, s objectstore.Store, name, to string) (whole bool, err error) {
	download := &download{ctx: ctx, store: s, object: name}
	defer download.close()
	plain, err := unpack(download)
	if err == nil {
		plain, err = untar(plain)
	}
	if err != nil {
		return false, download.firstError(fmt.Errorf("%w: %w", ErrFile, err))
	}
	file, err := newFile(to)
	if err != nil {
		return false, err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	target := &sink{to: guardNode(file, filepath.Dir(to), sizing.NewWAL), left: 1 << 62}
	snapshot := newVerifyingReader(plain)
	_, err = io.Copy(target, snapshot)
	switch copied := snapshot.size%512 == 0 && snapshot.size > 0; {
	case target.err != nil:
		return false, fmt.Errorf("writing it: %w", target.err)
	case errors.Is(err, errTrailer) && copied:
		return false, nil
	case err != nil && download.err != nil:
		return false, download.err
	case errors.Is(err, errTrailer) && lacksHeader(to):
		return false, errFormat
	case err != nil:
		return false, fmt.Errorf("%w: %w", ErrFile, err)
	}
	return true, file.Truncate(snapshot.size - checksumSize)
}

// errFormat is for a file that may be intact, but is in an unsupported format or is no snapshot at all.
var errFormat = fmt.Errorf("%w: it has no bbolt header, so it is not an etcd snapshot in a supported format: "+
	"plain or in a tar archive, and optionally compressed once with gzip, zstd or zip", ErrFile)

// lacksHeader reports whether a file does not start like a bbolt database. It only explains a failure, because bbolt
// can open a database whose first page is damaged.
func lacksHeader(name string) bool {
	file, err := os.Open(name)
	if err != nil {
		return false
	}
	defer func() { _ = file.Close() }()
	return !isDatabase(bufio.NewReader(file))
}

// checksumSize is how long etcd's checksum at the end of a snapshot is.
const checksumSize = 32

// checkDatabase refuses what is no database of etcd, or was made of another version than is said. If it is not known to be whole, it is looked through.
func checkDatabase(file, version string, whole bool) error {
	db, err := bbolt.Open(file, 0o600, &bbolt.Options{ReadOnly: true, Timeout: time.Second})
	if err != nil && lacksHeader(file) {
		return errFormat
	} else if err != nil {
		return fmt.Errorf("%w: it is not an etcd snapshot: %w", ErrFile, err)
	}
	defer func() { _ = db.Close() }()
	there, err := os.Stat(file)
	if err != nil {
		return err
	}
	return db.View(func(tx *bbolt.Tx) error {
		if there.Size() < tx.Size() {
			// To read what is not there would end the agent.
			return fmt.Errorf("%w: it is truncated: its database has %d bytes, but the file has %d", ErrFile, tx.Size(), there.Size())
		}
		if !whole {
			ReadAround(db)
			var damaged error
			for damage := range tx.Check() { // All of them: it does not end before.
				damaged = cmp.Or(damaged, damage)
			}
			if damaged != nil {
				return fmt.Errorf("%w: its database is corrupt: %w", ErrFile, damaged)
			}
		}
		cluster := tx.Bucket([]byte("cluster"))
		if cluster == nil || tx.Bucket(KeyBucket) == nil {
			return fmt.Errorf("%w: it is not an etcd snapshot", ErrFile)
		}
		// The version of the whole cluster, as 3.5.0: its minor.
		if ran := string(cluster.Get([]byte("clusterVersion"))); ran != "" && readerOf(ran) != readerOf(version) {
			return fmt.Errorf("%w: it was taken from etcd %s instead of %s: create another EtcdBackup with the correct spec.snapshot.version", ErrFile, minorOf(ran), version)
		}
		return nil
	})
}

// readerOf returns the minor that imports the data of a version.
func readerOf(version string) string {
	if minor := minorOf(version); !slices.Contains([]string{"3.0", "3.1", "3.2", "3.3", "3.4"}, minor) {
		return minor
	}
	return "3.5"
}

// minorOf is 3.5 of 3.5.21.
func minorOf(version string) string {
	parts := strings.SplitN(version, ".", 3)
	return strings.Join(parts[:min(len(parts), 2)], ".")
}
