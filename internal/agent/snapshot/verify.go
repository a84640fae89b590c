package snapshot

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/loopback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/subprocess"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// scratchLimit is how long a restored etcd may take to serve, and to tell what it has: a minute, and a second more for each MiB of its database, as all
// agents have. With 10 million keys, a processor is at work for a minute until it has read and hashed them all, and it may have a tenth of one.
func scratchLimit(database int64) time.Duration {
	return time.Minute + time.Duration(database>>20)*time.Second
}

// Scratch is where a backup is tried out.
type Scratch struct {
	// Folder is empty, and has room for the snapshot.
	Folder string
	// Etcd and Etcdutl are the programs of the minor that the backup was made of, or the next one.
	Etcd, Etcdutl string
}

// Verified is what a backup has proved to be.
type Verified struct {
	// Revision is that of the restored etcd.
	Revision int64
	Keys     int64
	Hash     uint32
	Took     time.Duration
}

// Verify reads a backup back, restores it, starts etcd on it, and compares with what the cluster said when the backup was
// made. Any error means that it is not verified. The folder is left for whoever wants to see.
func Verify(ctx context.Context, s objectstore.Store, m Manifest, identities string, scratch Scratch) (Verified, error) {
	began := time.Now()
	data := filepath.Join(scratch.Folder, "data")
	clientAddress, release, err := loopback.Reserve()
	if err != nil {
		return Verified{}, err
	}
	defer release()
	peerAddress, release, err := loopback.Reserve()
	if err != nil {
		return Verified{}, err
	}
	defer release()
	client, peer := "http://"+clientAddress, "http://"+peerAddress
	if err := restore(ctx, s, m, identities, scratch, data, peer); err != nil {
		return Verified{}, err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	limit := scratchLimit(m.Snapshot.Size)
	running, end, err := start(ctx, scratch.Etcd, data, client, peer, limit)
	if err != nil {
		return Verified{}, err
	}
	defer end()
	v, err := compare(running, m, client, limit)
	if err != nil {
		return Verified{}, fmt.Errorf("verifying the backup %q: %w", m.Name, cmp.Or(context.Cause(running), err))
	}
	v.Took = time.Since(began)
	return v, nil
}

// restore makes a data directory of a backup, that lets everybody in.
func restore(ctx context.Context, s objectstore.Store, m Manifest, identities string, scratch Scratch, data, peer string) error {
	if err := checkNode(scratch.Folder, fmt.Sprintf("verifying the backup %q", m.Name), m.Snapshot.Size); err != nil {
		return err
	}
	database := filepath.Join(scratch.Folder, "database")
	file, err := newFile(database)
	if err != nil {
		return err
	}
	if err := errors.Join(Read(ctx, s, m, identities, guardNode(file, scratch.Folder, 0)), file.Close()); err != nil {
		return err
	}
	restoration := restoration{
		etcdutl: scratch.Etcdutl, arguments: []string{"--name", "scratch", "--initial-cluster", "scratch=" + peer, "--initial-advertise-peer-urls", peer}, auth: task.Auth{Disable: true},
	}
	if err := restoration.run(ctx, database, data); err != nil {
		return fmt.Errorf("etcdutl cannot restore the backup %q: %w", m.Name, err)
	}
	return nil
}

// start runs etcd on a data directory, on loopback addresses only. The context that it returns is over as soon as etcd ends, and says why that is.
func start(ctx context.Context, program, data, client, peer string, limit time.Duration) (running context.Context, end func(), err error) {
	var said bytes.Buffer
	process := exec.CommandContext(ctx, program, "--name", "scratch", "--data-dir", data, "--listen-client-urls", client, "--advertise-client-urls", client, //nolint:gosec // The caller's program.
		"--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer, "--initial-cluster", "scratch="+peer, "--log-level", "error")
	process.Stdout, process.Stderr = &said, &said
	process.SysProcAttr = subprocess.KillWithParent()
	if err := process.Start(); err != nil {
		return nil, nil, fmt.Errorf("etcd cannot be started on the restored backup: %w", err)
	}
	running, stop := context.WithCancelCause(ctx)
	ended := make(chan struct{})
	go func() {
		_ = process.Wait()
		stop(whyEnded(process.ProcessState, said.Bytes()))
		close(ended)
	}()
	end = func() {
		_ = process.Process.Kill()
		<-ended
	}
	late := time.NewTimer(limit)
	defer late.Stop()
	look := time.NewTicker(50 * time.Millisecond)
	defer look.Stop()
	for {
		select {
		case <-running.Done():
			end()
			return nil, nil, context.Cause(running)
		case <-late.C:
			end()
			return nil, nil, fmt.Errorf("etcd did not start listening within %s on the restored backup: %s", limit, LastLine(said.Bytes()))
		case <-look.C:
			connection, err := (&net.Dialer{}).DialContext(ctx, "tcp", strings.TrimPrefix(client, "http://"))
			if err == nil {
				_ = connection.Close()
				return running, end, nil
			}
		}
	}
}

// whyEnded says why an etcd has ended that was to run. If Linux has too little memory for a pod, it kills what takes most, without a word.
func whyEnded(process *os.ProcessState, said []byte) error {
	if status, ok := process.Sys().(syscall.WaitStatus); ok && status.Signaled() && status.Signal() == syscall.SIGKILL {
		return errors.New("its etcd was killed, probably for lack of memory: it needs 64 MiB plus 512 bytes for each key; increase agent.resources")
	}
	return fmt.Errorf("etcd exited when started on the restored backup: %s", LastLine(said))
}

// compare asks the restored etcd for what the member was asked for.
func compare(ctx context.Context, m Manifest, endpoint string, limit time.Duration) (Verified, error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	client, err := clientv3.New(clientv3.Config{
		Endpoints: []string{endpoint}, Logger: zap.NewNop(), Context: ctx, DialTimeout: limit,
	})
	if err != nil {
		return Verified{}, err
	}
	defer func() { _ = client.Close() }()
	state := m.State
	// A linearizable read waits until it has a leader, and has applied all that it has.
	now, err := client.Get(ctx, "\x00", clientv3.WithFromKey(), clientv3.WithCountOnly())
	if err != nil {
		return Verified{}, fmt.Errorf("its keys cannot be counted: %w", err)
	}
	if r := now.Header.Revision; r < state.Revision || r > state.LastRevision {
		return Verified{}, differs("its revision is %d, but the cluster's was %d to %d", r, state.Revision, state.LastRevision)
	}
	keys, err := client.Get(ctx, "\x00", clientv3.WithFromKey(), clientv3.WithCountOnly(), clientv3.WithRev(state.Revision))
	if err != nil {
		return Verified{}, fmt.Errorf("its keys at revision %d cannot be counted: %w", state.Revision, err)
	}
	if keys.Count != state.Keys {
		return Verified{}, differs("it has %d keys at revision %d, the cluster had %d", keys.Count, state.Revision, state.Keys)
	}
	if !state.Hashed() { // The snapshot has been compared with etcd's checksum of it.
		return Verified{Revision: now.Header.Revision, Keys: keys.Count}, nil
	}
	hash, err := client.HashKV(ctx, endpoint, state.Revision)
	if err == nil && hash.CompactRevision < state.CompactRevision {
		// The cluster was compacted while the snapshot was opened.
		if _, err = client.Compact(ctx, state.CompactRevision, clientv3.WithCompactPhysical()); err == nil {
			hash, err = client.HashKV(ctx, endpoint, state.Revision)
		}
	}
	if err != nil {
		return Verified{}, fmt.Errorf("its hash at revision %d: %w", state.Revision, err)
	}
	if !state.Fits(hash) {
		return Verified{}, differs("its hash at revision %d is %d, compacted at %d; the cluster's was %d, compacted at %d",
			state.Revision, hash.Hash, hash.CompactRevision, state.Hash, state.CompactRevision)
	}
	return Verified{Revision: now.Header.Revision, Keys: keys.Count, Hash: hash.Hash}, nil
}

func differs(format string, values ...any) error { return &DiffersError{fmt.Errorf(format, values...)} }

// LastLine is the last thing that a program said, which is why it ended.
func LastLine(said []byte) string {
	lines := strings.Split(strings.TrimSpace(string(said)), "\n")
	return lines[len(lines)-1]
}
