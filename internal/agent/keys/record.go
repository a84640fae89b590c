package keys

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"time"

	"filippo.io/age"
	"github.com/klauspost/compress/zstd"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/objects"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/writeback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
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
	return r.saveList(ctx, "revisions", revisions)
}

// saveRollback records the revisions at which a rollback has written Kubernetes objects. A repeated rollback keeps the first list.
func (r record) saveRollback(ctx context.Context, steps []writeback.Step, revisions []int64) error {
	var written []int64
	for i, step := range steps {
		if revisions[i] > 0 && (kubeobject.Parse(step.Value) != nil || kubeobject.IsEncrypted(step.Value)) {
			written = append(written, revisions[i])
		}
	}
	if len(written) == 0 {
		return nil
	}
	if err := r.saveList(ctx, "rollback", written); !errors.Is(err, objectstore.ErrExists) {
		return err
	}
	return nil
}

func (r record) saveList(ctx context.Context, name string, revisions []int64) error {
	content, err := json.Marshal(revisions)
	if err == nil {
		err = r.store.Put(ctx, path.Join(r.directory, name), strings.NewReader(string(content)))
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
	if revisions, err = r.loadList(ctx, "revisions"); errors.Is(err, objectstore.ErrNotFound) {
		return plan, nil, nil
	} else if err == nil && len(revisions) != len(plan.Steps) {
		err = fmt.Errorf("the undo record %s has %d revisions for %d keys", r.directory, len(revisions), len(plan.Steps))
	}
	return plan, revisions, err
}

func (r record) loadList(ctx context.Context, name string) (revisions []int64, err error) {
	body, err := r.store.Get(ctx, path.Join(r.directory, name), 0)
	if err != nil {
		return nil, err
	}
	defer body.Close()
	err = json.NewDecoder(body).Decode(&revisions)
	return revisions, err
}

// ownWrites reads the undo records of the target. They outlive their EtcdRestores. Only the plans of unfinished restores are decrypted.
func (r Restore) ownWrites(ctx context.Context, paths []string) (objects.OwnWrites, error) {
	own := objects.OwnWrites{Since: time.Now().Add(-recordLifetime)}
	listed, err := r.Sources.Store.List(ctx, path.Join(r.Target.Path(), recordDirectory)+"/")
	if err != nil {
		return own, fmt.Errorf("listing the undo records: %w", err)
	}
	names := map[string]bool{}
	for _, object := range listed {
		names[object.Name] = true
	}
	for _, object := range listed {
		var plan writeback.Plan
		var revisions []int64
		other := r.record()
		switch other.directory = path.Dir(object.Name); path.Base(object.Name) {
		case "revisions":
			revisions, err = other.loadList(ctx, "revisions")
			own.Restored = append(own.Restored, revisions...)
		case "rollback":
			revisions, err = other.loadList(ctx, "rollback")
			own.RolledBack = append(own.RolledBack, revisions...)
		case "plan":
			if !names[path.Join(other.directory, "revisions")] {
				plan, _, err = other.load(ctx)
			}
			own.Unfinished = append(own.Unfinished, slices.DeleteFunc(plan.Steps, func(step writeback.Step) bool {
				return !step.Writes() || !slices.Contains(paths, string(step.Key))
			})...)
		}
		if err != nil && !errors.Is(err, objectstore.ErrNotFound) { // It may have expired meanwhile.
			return own, fmt.Errorf("looking for earlier restores: %w; specify a time or a revision", err)
		}
	}
	return own, nil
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
	listed, err := s.List(ctx, path.Join(c.Folder(), recordDirectory)+"/")
	for _, object := range listed {
		if now.Sub(object.Modified) > recordLifetime {
			if err := s.Delete(ctx, object.Name); err != nil && !errors.Is(err, objectstore.ErrRetained) {
				return err
			}
		}
	}
	return err
}
