// Package secondary copies the backups and the archive of a cluster to a second store, and applies that store's own retention. The copy has the
// same layout, so everything that reads a store works with it. The primary store is only read.
package secondary

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"io"
	"path"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

// maxFailures ends a pass. One corrupt backup must not hold up the others, but an unreachable store fails for every object.
const maxFailures = 3

// Copier copies one cluster's objects.
type Copier struct {
	Primary, Secondary objectstore.Store
	Cluster            snapshot.Cluster
	KeepFor            time.Duration

	// distinct is set once the two stores are known not to be the same.
	distinct bool
	// cursor is nil if the next pass has to compare both stores completely.
	cursor *cursor
	// undeleted are the expired objects that are left after a failed deletion. The next pass returns them again.
	undeleted []string
}

// ErrSameStore is returned by [Copier.Remove] if the two stores are one, so that there is no copy.
var ErrSameStore = errors.New("set spec.backup.secondary.store to another bucket or prefix")

// Sync copies what the secondary store lacks. It returns the objects that have expired there, which the caller passes to [Copier.Remove].
func (c *Copier) Sync(ctx context.Context, now time.Time) (expired []string, err error) {
	switch done, err := c.copyNew(ctx, now); {
	case done && err != nil:
		return nil, err
	case done:
		return c.undeleted, nil
	}
	c.undeleted = nil
	both, err := listBoth(ctx, c.Primary, c.Secondary, c.Cluster)
	if err != nil {
		return nil, err
	}
	missing, expired, err := both.plan(ctx, c.Cluster, c.KeepFor, now)
	if err != nil {
		return nil, err
	}
	left, err := c.copyAll(ctx, both, missing)
	c.cursor = newCursor(c.Cluster, both, left, now)
	if err != nil {
		return nil, err // What has expired may be all that the secondary store has.
	}
	return expired, nil
}

// copyAll copies objects, and returns those that are left after a failure.
func (c *Copier) copyAll(ctx context.Context, both *union, missing []objectstore.Object) (left []objectstore.Object, err error) {
	var failures []error
	var lost error
	for i, object := range missing {
		switch err := c.copyObject(ctx, both, object); {
		case err == nil:
			both.objects[object.Name] = located{Object: object, copied: true}
		case errors.Is(err, objectstore.ErrNotFound): // The primary store may have deleted an object since it was listed.
		case errors.Is(err, errSnapshotLost):
			lost, left = cmp.Or(lost, err), append(left, object)
		default:
			if failures = append(failures, fmt.Errorf("copying %q: %w", object.Name, err)); len(failures) == maxFailures {
				return append(left, missing[i:]...), failures[0]
			}
			left = append(left, object)
		}
	}
	return left, cmp.Or(append(failures, lost)...)
}

var errSnapshotLost = errors.New("its snapshot is in neither store")

// copyObject copies a backup's data before its manifest, so that the secondary store never has half a backup.
func (c *Copier) copyObject(ctx context.Context, both *union, object objectstore.Object) error {
	if name, is := backupOf(object.Name); is {
		m, err := snapshot.Load(ctx, both, c.Cluster, name)
		if err == nil && !both.objects[m.Stored.Object].copied {
			err = c.transfer(ctx, m.Stored.Object, m.Stored.Size, m.Stored.SHA256)
		}
		if errors.Is(err, objectstore.ErrNotFound) {
			// A deletion removes the manifest first, so a manifest that still exists has lost its snapshot.
			for _, store := range []objectstore.Store{c.Secondary, c.Primary} {
				if _, err := store.Stat(ctx, object.Name); err == nil {
					return fmt.Errorf("the backup %s cannot be restored: %w; take a new backup, and delete %q from %s", name, errSnapshotLost, object.Name, store)
				} else if !errors.Is(err, objectstore.ErrNotFound) {
					return err
				}
			}
		}
		if err != nil || both.objects[object.Name].copied {
			return err
		}
	}
	return c.transfer(ctx, object.Name, object.Size, "")
}

func (c *Copier) transfer(ctx context.Context, name string, size int64, checksum string) error {
	body, err := c.Primary.Get(ctx, name, 0)
	if err != nil {
		return err
	}
	defer body.Close()
	err = c.Secondary.Put(ctx, name, &verified{from: body, size: size, checksum: checksum, sum: sha256.New()})
	if errors.Is(err, objectstore.ErrExists) {
		return nil
	}
	return err
}

// verified fails at the end of content that has the wrong size or checksum. A store then creates no object.
type verified struct {
	from       io.Reader
	size, read int64
	checksum   string
	sum        hash.Hash
}

// Size lets the store choose the size of its parts.
func (v *verified) Size() int64 { return v.size }

// Read implements io.Reader.
func (v *verified) Read(p []byte) (int, error) {
	n, err := v.from.Read(p)
	v.read += int64(n)
	_, _ = v.sum.Write(p[:n])
	if errors.Is(err, io.EOF) && (v.read != v.size || v.checksum != "" && v.checksum != hex.EncodeToString(v.sum.Sum(nil))) {
		return n, errors.New("the object in the primary store is corrupt: its size or checksum is wrong")
	}
	return n, err
}

// Remove deletes objects from the secondary store, except those that the store itself protects.
func (c *Copier) Remove(ctx context.Context, names []string) error {
	c.undeleted = names
	if len(names) == 0 {
		return nil
	}
	if err := c.checkDistinct(ctx); err != nil {
		return err
	}
	c.undeleted = nil
	for i, name := range names {
		var err error
		if backup, is := backupOf(name); is {
			err = snapshot.Delete(ctx, c.Secondary, c.Cluster, backup)
		} else {
			err = c.Secondary.Delete(ctx, name)
		}
		if errors.Is(err, objectstore.ErrRetained) {
			return nil // The remaining objects may be needed to restore this one.
		} else if err != nil {
			c.undeleted = names[i:]
			return err
		}
	}
	return nil
}

// checkDistinct finds out whether two endpoints lead to the same bucket. Retention would then delete from the primary store.
func (c *Copier) checkDistinct(ctx context.Context) error {
	if c.distinct {
		return nil
	}
	probe := path.Join(c.Cluster.Folder(), "probe-"+rand.Text())
	if err := c.Secondary.Put(ctx, probe, strings.NewReader("probe")); err != nil {
		return err
	}
	defer func() { _ = c.Secondary.Delete(ctx, probe) }()
	_, err := c.Primary.Stat(ctx, probe)
	if err == nil {
		return fmt.Errorf("%s is the same store as %s: %w", c.Secondary, c.Primary, ErrSameStore)
	}
	if c.distinct = errors.Is(err, objectstore.ErrNotFound); !c.distinct {
		return err
	}
	return nil
}

// backupOf returns the name of the backup whose manifest an object is.
func backupOf(object string) (name string, is bool) {
	directory, is := strings.CutSuffix(object, "/manifest.json")
	_, name, err := snapshot.ParsePath(directory)
	return name, is && err == nil
}
