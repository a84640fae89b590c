package keys

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"strings"
	"time"

	"filippo.io/age"
	"github.com/klauspost/compress/zstd"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/writeback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

const (
	// recordFormat is the newest version of undo records. See docs/architecture/backup.md.
	recordFormat    = 2
	recordDirectory = "key-restores"
	recordLifetime  = 7 * 24 * time.Hour
)

// record is the undo record of a restore: its plan, and the revisions of its writes once it has finished.
type record struct {
	store      objectstore.Store
	directory  string
	recipients []string
	identities string
}

// recordHeader is the first JSON value of a stored plan. Each step follows as a value of its own.
type recordHeader struct {
	Format int `json:"format"`
	writeback.Plan
	Count int `json:"steps"`
}

func (r Restore) record() record {
	directory := path.Join(r.Target.Path(), recordDirectory, r.ID)
	return record{store: r.Sources.Store, directory: directory, recipients: r.Recipients, identities: r.Sources.Identities}
}

func (r record) savePlan(ctx context.Context, plan writeback.Plan) error {
	reader, writer := io.Pipe()
	defer func() { _ = reader.Close() }()
	go func() { writer.CloseWithError(r.encode(writer, plan)) }()
	if err := r.store.Put(ctx, path.Join(r.directory, "plan"), reader); err != nil {
		return fmt.Errorf("storing the undo record: %w", err)
	}
	// Nothing is written unless it can be undone, which needs the private key.
	body, err := r.store.Get(ctx, path.Join(r.directory, "plan"), 0)
	if err != nil {
		return fmt.Errorf("reading the undo record: %w", err)
	}
	defer body.Close()
	_, err = r.decrypt(body)
	return err
}

func (r record) encode(to io.Writer, plan writeback.Plan) (err error) {
	if len(r.recipients) > 0 {
		recipients, failed := age.ParseRecipients(strings.NewReader(strings.Join(r.recipients, "\n")))
		if failed != nil {
			return failed
		}
		encrypted, failed := age.Encrypt(to, recipients...)
		if failed != nil {
			return failed
		}
		defer func() { err = errors.Join(err, encrypted.Close()) }()
		to = encrypted
	}
	compressed, err := zstd.NewWriter(to, zstd.WithEncoderConcurrency(1), zstd.WithEncoderLevel(zstd.SpeedFastest), zstd.WithWindowSize(1<<20))
	if err != nil {
		return err
	}
	values := json.NewEncoder(compressed)
	err = values.Encode(recordHeader{Format: recordFormat, Plan: plan, Count: len(plan.Steps)})
	for i := 0; i < len(plan.Steps) && err == nil; i++ {
		err = values.Encode(plan.Steps[i])
	}
	return errors.Join(err, compressed.Close())
}

// decrypt looks at the record itself, because the cluster's encryption may have changed since it was written.
func (r record) decrypt(stored io.Reader) (io.Reader, error) {
	const magic = "age-"
	start := make([]byte, len(magic))
	if _, err := io.ReadFull(stored, start); err != nil {
		return nil, fmt.Errorf("reading the undo record: %w", err)
	}
	if stored = io.MultiReader(strings.NewReader(string(start)), stored); string(start) != magic {
		return stored, nil
	}
	identities, _ := age.ParseIdentities(strings.NewReader(r.identities)) // The error could quote a private key.
	plain, err := age.Decrypt(stored, identities...)
	var noMatch *age.NoIdentityMatchError
	if len(identities) == 0 || errors.As(err, &noMatch) {
		return nil, fmt.Errorf("%w: the undo record is encrypted, and no matching private key was provided", snapshot.ErrIdentity)
	}
	return plain, err
}

func (r record) saveRevisions(ctx context.Context, revisions []int64) error {
	content, err := json.Marshal(revisions)
	if err == nil {
		err = r.store.Put(ctx, path.Join(r.directory, "revisions"), strings.NewReader(string(content)))
	}
	if err != nil {
		return fmt.Errorf("storing the undo record: %w", err)
	}
	return nil
}

// load returns [objectstore.ErrNotFound] if there is no plan, and no revisions if the restore has not finished.
func (r record) load(ctx context.Context) (plan writeback.Plan, revisions []int64, err error) {
	body, err := r.store.Get(ctx, path.Join(r.directory, "plan"), 0)
	if err != nil {
		return writeback.Plan{}, nil, err
	}
	defer body.Close()
	if plan, err = r.decode(body); err != nil {
		return writeback.Plan{}, nil, fmt.Errorf("the undo record %s: %w", r.directory, err)
	}
	written, err := r.store.Get(ctx, path.Join(r.directory, "revisions"), 0)
	if errors.Is(err, objectstore.ErrNotFound) {
		return plan, nil, nil
	} else if err != nil {
		return writeback.Plan{}, nil, err
	}
	defer written.Close()
	if err = json.NewDecoder(written).Decode(&revisions); err == nil && len(revisions) != len(plan.Steps) {
		err = fmt.Errorf("the undo record %s has %d revisions for %d keys", r.directory, len(revisions), len(plan.Steps))
	}
	return plan, revisions, err
}

func (r record) decode(stored io.Reader) (writeback.Plan, error) {
	plain, err := r.decrypt(stored)
	if err != nil {
		return writeback.Plan{}, err
	}
	unpacked, err := zstd.NewReader(plain, zstd.WithDecoderConcurrency(1))
	if err != nil {
		return writeback.Plan{}, err
	}
	defer unpacked.Close()
	var header recordHeader
	values := json.NewDecoder(unpacked)
	if err := values.Decode(&header); err != nil {
		return writeback.Plan{}, err
	}
	if header.Format < 1 || header.Format > recordFormat {
		return writeback.Plan{}, fmt.Errorf("%w: it has format %d, but this operator reads formats 1 to %d", writeback.ErrRefused, header.Format, recordFormat)
	}
	for range header.Count {
		var step writeback.Step
		if err := values.Decode(&step); err != nil {
			return writeback.Plan{}, err
		}
		header.Steps = append(header.Steps, step)
	}
	// The checksum is at the end.
	_, err = io.Copy(io.Discard, unpacked)
	return header.Plan, err
}

// RemoveExpiredRecords deletes the undo records of a cluster that are older than a week. The plan of a record goes first.
func RemoveExpiredRecords(ctx context.Context, s objectstore.Store, c snapshot.Cluster, now time.Time) error {
	objects, err := s.List(ctx, path.Join(c.Folder(), recordDirectory)+"/")
	for _, object := range objects {
		if now.Sub(object.Modified) > recordLifetime {
			if err := s.Delete(ctx, object.Name); err != nil && !errors.Is(err, objectstore.ErrRetained) {
				return err
			}
		}
	}
	return err
}
