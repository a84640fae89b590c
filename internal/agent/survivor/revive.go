package survivor

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"syscall"

	"go.etcd.io/bbolt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

// Settings are how a survivor is revived.
type Settings struct {
	// Target is its volume, and the new cluster, of which it is the only member. [backup.Confirm] and [backup.RollBack] take it afterward.
	snapshot.Target
	// Etcd is the program of the minor that the member ran.
	Etcd string
	// AcceptLoss goes on with a log that is damaged before its end. Acknowledged writes that come after the damage are lost.
	AcceptLoss bool
}

// Revived is what became of a survivor.
type Revived struct {
	// ClusterID is that of the new cluster, in hexadecimal.
	ClusterID string
	// Committed is the last revision that the member had in its database, and Last the last that its log has led to. All are there up to Last. Whether
	// there were later ones only the lost members could say.
	Committed, Last int64
	// Revision is what the new cluster goes on from.
	Revision int64
}

// reportName is the file that remembers what a survivor had.
const reportName = "revived.json"

// Revive makes a member that is stopped the only one of a new cluster, with all that is in its log, see above. What it had is kept beside that until
// the restore is confirmed or rolled back. It can be repeated after an error, and after it was killed.
func Revive(ctx context.Context, s Settings) (Revived, error) {
	if len(s.InitialCluster) != 1 {
		return Revived{}, fmt.Errorf("the new cluster has %d members; specify only the survivor, and add the others later", len(s.InitialCluster))
	}
	if s.BumpRevision == 0 && s.RaiseTo == 0 {
		return Revived{}, errors.New("no revision bump is set, but clients may have seen later revisions than the survivor has; set one")
	}
	data, wal := s.Earlier()
	state, err := Inspect(data, wal)
	if err == nil {
		err = s.refuse(state)
	}
	if err != nil {
		return Revived{}, fmt.Errorf("cannot recover from %s: %w", s.Member, err)
	}
	if err := s.fill(ctx, state); err != nil {
		return Revived{}, err
	}
	report, err := os.ReadFile(filepath.Join(s.Staging(), reportName))
	if err != nil {
		return Revived{}, err
	}
	var r Revived
	if err := json.Unmarshal(report, &r); err != nil {
		return Revived{}, fmt.Errorf("%s in %s is corrupt: %w; roll the restore back", reportName, s.Staging(), err)
	}
	return r, snapshot.Swap(ctx, s.Target)
}

// refuse says why data cannot be gone on with.
func (s Settings) refuse(state State) error {
	switch {
	case state.ClusterID == s.EtcdID():
		return fmt.Errorf("it is already a confirmed member of the new cluster %s", state.ClusterID)
	case state.DatabaseDamage != "":
		return fmt.Errorf("%s; choose another survivor, or restore a backup", state.DatabaseDamage)
	case state.LogDamage != "" && !s.AcceptLoss:
		return fmt.Errorf("acknowledged writes may be lost: %s; choose another survivor, restore a backup, or accept the loss", state.LogDamage)
	}
	return nil
}

// fill prepares the new data, while no etcd can open the old.
func (s Settings) fill(ctx context.Context, state State) error {
	changes := changesOf(state.log.beyond)
	info, err := os.Stat(state.database)
	if err != nil {
		return err
	}
	source, err := os.Open(state.database)
	if err != nil {
		return err
	}
	defer source.Close()
	if err := syscall.Flock(int(source.Fd()), syscall.LOCK_SH|syscall.LOCK_NB); err != nil {
		return fmt.Errorf("the database %s is in use: %w; stop its etcd first", state.database, err)
	}
	target := s.Target
	for _, change := range changes {
		target.Added += 2 * int64(len(change)) // In the log, and in the database.
	}
	return snapshot.FillFrom(ctx, snapshot.Source{
		Name: "the data of " + state.Name(),
		ID: fmt.Sprintf("member %s of %s, with its log to entry %d of term %d, and its database to %d",
			state.MemberID, state.ClusterID, state.LastIndex, state.LastTerm, state.Applied),
		Size: info.Size(),
		Write: func(ctx context.Context, path string, progress func(done int64)) error {
			if err := copyFile(ctx, source, path, progress); err != nil {
				return err
			}
			if len(changes) > 0 {
				if err := s.replay(ctx, path, changes); err != nil {
					return err
				}
			}
			return s.report(path, state)
		},
	}, target)
}

// report writes down what a survivor had, beside the database that was made of it.
func (s Settings) report(database string, state State) (err error) {
	r := Revived{ClusterID: s.EtcdID(), Committed: state.Revision}
	db, err := snapshot.OpenDatabase(database)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	err = db.View(func(tx *bbolt.Tx) error {
		r.Last, err = snapshot.LastRevision(tx)
		if err != nil {
			return err
		}
		// Etcd counts from the last row. A deletion that was compacted has none.
		row, _ := tx.Bucket(snapshot.KeyBucket).Cursor().Last()
		r.Revision = snapshot.RevisionOf(row)
		return nil
	})
	if err != nil {
		return err
	}
	r.Revision = max(r.Revision+int64(s.BumpRevision), s.RaiseTo) //nolint:gosec // Etcd adds them, too.
	content, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(filepath.Dir(database), reportName), content, 0o600)
}

// chunk is after how many bytes of a copy its progress is told.
const chunk = 16 << 20

func copyFile(ctx context.Context, from io.Reader, path string, progress func(done int64)) (err error) {
	to, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, to.Close()) }()
	for done := int64(0); ; {
		progress(done)
		n, err := io.CopyN(to, from, chunk)
		done += n
		if errors.Is(err, io.EOF) {
			progress(done)
			return nil
		}
		if err := errors.Join(err, ctx.Err()); err != nil {
			return err
		}
	}
}
