package agent

import (
	"bufio"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path"
	"sync"
	"time"

	"github.com/klauspost/compress/zstd"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// drainLimit is how long a download waits for the plugin to receive the end of its output.
const drainLimit = time.Minute

// Download writes the snapshot that the [task.Restore] in its input selects; see [task.DownloadReply]. It returns an
// error only if it fails after the snapshot has begun.
func (a Agent) Download(ctx context.Context, t task.Task, input io.Reader) error {
	d := &download{Agent: a, replies: json.NewEncoder(a.Output)}
	_, err := survive(t.Kind, func() (task.Result, error) {
		if err := json.NewDecoder(input).Decode(&t.Restore); err != nil {
			return task.Result{}, err
		}
		return task.Result{}, d.run(ctx, t)
	})
	if err != nil && !d.begun {
		return d.replies.Encode(task.DownloadReply{Problem: errtext.Line(err)})
	} else if err != nil {
		return err
	}
	// pods/exec can drop output that is still in transit when the process exits. The plugin closes the input last.
	received := make(chan struct{})
	go func() {
		_, _ = io.Copy(io.Discard, input)
		close(received)
	}()
	select {
	case <-received:
	case <-time.After(drainLimit):
	}
	return nil
}

type download struct {
	Agent
	replies *json.Encoder
	// begun reports that the rest of the output is binary.
	begun bool
}

func (d *download) run(ctx context.Context, t task.Task) error {
	s, err := d.store(t.Store)
	if err != nil {
		return err
	}
	if t.Cluster.UID == "" {
		found, err := latestCluster(ctx, past.Sources{Store: s, Cluster: cluster(t)})
		if err != nil {
			return err
		}
		t.Cluster.UID = found.UID
	}
	err = d.withRestoreSource(ctx, s, t, func(from *restoreSource) error {
		if from.since != nil {
			return d.sendReplayed(ctx, from)
		}
		return d.sendBackup(ctx, from)
	})
	return adviseIdentityFlag(err)
}

// adviseIdentityFlag replaces the advice to edit an EtcdBackup, of which a download may have none.
func adviseIdentityFlag(err error) error {
	var final *FinalError
	if errors.Is(err, snapshot.ErrIdentity) && errors.As(err, &final) {
		return errors.New(errors.Unwrap(final.Err).Error() + "; name the Secret with the key in --identity-secret")
	}
	return err
}

// sendBackup only decrypts. The plugin decompresses and verifies, so pods/exec carries no more than the store has.
func (d *download) sendBackup(ctx context.Context, from *restoreSource) error {
	m := from.base
	return snapshot.ReadCompressed(ctx, from.store, m, from.identities, func(compressed io.Reader) error {
		if err := d.begin(from, m.State.Revision, m.Snapshot); err != nil {
			return err
		}
		_, err := io.Copy(d.Output, compressed)
		return err
	})
}

// sendReplayed builds the database in the scratch directory as a restore does, and appends etcd's checksum.
func (d *download) sendReplayed(ctx context.Context, from *restoreSource) error {
	file, err := os.CreateTemp(d.path(task.Scratch), "download-")
	if err != nil {
		return err
	}
	defer func() { _, _ = file.Close(), os.Remove(file.Name()) }()
	replayed, err := d.replay(ctx, from, file)
	if err != nil {
		return err
	}
	info, err := file.Stat()
	if err != nil {
		return err
	}
	if err := d.begin(from, replayed.Revision, snapshot.Snapshot{Size: info.Size() + sha256.Size}); err != nil {
		return err
	}
	compressed, err := zstd.NewWriter(d.Output,
		zstd.WithEncoderConcurrency(2), zstd.WithWindowSize(1<<20), zstd.WithEncoderLevel(zstd.SpeedFastest))
	if err != nil {
		return err
	}
	sum, database := sha256.New(), bufio.NewReaderSize(io.NewSectionReader(file, 0, info.Size()), 1<<20)
	if _, err = io.Copy(io.MultiWriter(sum, compressed), database); err == nil {
		_, err = compressed.Write(sum.Sum(nil))
	}
	return errors.Join(err, compressed.Close())
}

func (d *download) replay(ctx context.Context, from *restoreSource, file *os.File) (archive.Replayed, error) {
	ctx, cancel := context.WithCancel(ctx)
	var reporter sync.WaitGroup
	defer reporter.Wait()
	defer cancel()
	total := from.size()
	reporter.Go(func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-time.After(time.Second):
				progress := task.Progress{Read: min(from.store.read.Load(), total), Total: total}
				_ = d.replies.Encode(task.DownloadReply{Progress: &progress})
			}
		}
	})
	if err := snapshot.Read(ctx, from.store, from.base, from.identities, file); err != nil {
		return archive.Replayed{}, err
	}
	from.baseIsGood, from.since.WithoutHistory = true, true
	return archive.Replay(ctx, from.store, *from.since, from.identities, file.Name())
}

func (d *download) begin(from *restoreSource, revision int64, file snapshot.Snapshot) error {
	d.begun = true
	reply := task.DownloadReply{Snapshot: &task.Download{
		Backup: path.Join(from.base.Cluster.Folder(), from.base.Name), Revision: revision, Time: from.time(),
		EtcdVersion: from.base.Member.Version, Size: file.Size, SHA256: file.SHA256,
	}}
	if from.since == nil {
		reply.MaxBytes = from.base.Stored.Size
	}
	return d.replies.Encode(reply)
}
