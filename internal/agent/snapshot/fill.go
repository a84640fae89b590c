package snapshot

import (
	"context"
	"crypto/sha1" //nolint:gosec // It is how etcd makes its IDs.
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"syscall"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Target is whose volumes are filled, and for which cluster. All members of it are given the same, except for the name.
type Target struct {
	// Restore tells this restore from all others, by the UID of its object.
	Restore string
	// First is whether it brings a cluster its first data: what there is on the volume by then is nobody's.
	First bool
	// Data is etcd's data directory, and WAL its folder for the WAL if that is on a volume of its own. New data is prepared
	// beside them, and old data is moved there.
	Data, WAL string
	// Member is the name of the member. InitialCluster are all members with their peer URLs.
	Member         string
	InitialCluster map[string][]string
	// Token makes the IDs of the cluster and of its members differ from those of every other cluster, so that they never talk to
	// each other. It has to be new for each restore.
	Token string
	// BumpRevision is by how much the revision is raised at least, and RaiseTo the lowest that it may have then: higher than any that
	// clients have seen. If one of them is not 0, all revisions before are compacted, so that those who watch find out.
	BumpRevision uint64
	RaiseTo      int64
	// Auth is what happens to authentication. With Refuse, protected data fails with [ErrProtected].
	Auth task.Auth
	// AuthDisabled, if set, is called if Auth turns authentication off in data that required it.
	AuthDisabled func()
	// Etcdutl is the program of the minor that the cluster will have.
	Etcdutl string
	// Prepare, if there is one, may change the database after it was downloaded and checked. Added is how many bytes that adds, at least.
	Prepare func(ctx context.Context, database string) error
	Added   int64
	// Progress, if there is one, is told how many bytes of a stage are done. The stages are named by the constants below.
	Progress func(stage string, done, total int64)
}

// The stages of filling a volume, in their order.
const (
	StageDownload = "download"
	StageRestore  = "restore"
	StageSync     = "sync"
)

// filled is in the marker that says that everything was prepared. It names what was prepared, so that nothing else is taken for it.
type filled struct {
	Restore        string              `json:"restore"`
	Backup         string              `json:"backup"`
	SHA256         string              `json:"sha256"`
	Member         string              `json:"member"`
	InitialCluster map[string][]string `json:"initialCluster"`
	Token          string              `json:"token"`
	BumpRevision   uint64              `json:"bumpRevision"`
	RaiseTo        int64               `json:"raiseTo,omitempty"`
	SeparateWAL    bool                `json:"separateWAL"`
	First          bool                `json:"first,omitempty"`
}

// ErrFilled says that a volume was filled by the same restore, but not with the same.
var ErrFilled = errors.New("with different data")

// ErrNoRoom says that a volume is too small for what it is to be filled with. Nobody else writes to it, so that another try would meet the same.
var ErrNoRoom = errors.New("expand the volume")

// Source is what a volume is filled with.
type Source struct {
	// Name is that of the source in messages. ID tells it from all others, and SHA256, if there is one, what it has.
	Name, ID, SHA256 string
	// Size is that of the database.
	Size int64
	// Write writes the database to a new file. If there is no error, it is whole.
	Write func(ctx context.Context, path string, progress func(done int64)) error
}

// Fill prepares a member's data directory of a backup, beside the one that is there, which is not touched. It can be repeated
// after an error, and after it was killed: what is prepared already is recognized, and what is unfinished is made anew. Before, it
// removes what earlier restores have left, which takes space.
func Fill(ctx context.Context, s objectstore.Store, m Manifest, identities string, t Target) error {
	removed, err := removedSince(m, t.Auth.Declared)
	if err != nil {
		return err
	}
	return FillFrom(ctx, Source{
		Name: fmt.Sprintf("the backup %q", m.Name), ID: m.Cluster.folder(m.Name), SHA256: m.Snapshot.SHA256, Size: m.Snapshot.Size,
		Write: func(ctx context.Context, path string, progress func(done int64)) error {
			if err := downloadDatabase(ctx, s, m, identities, path, progress); err != nil {
				return err
			}
			return deleteUsersAndRoles(path, removed)
		},
	}, t)
}

// FillFrom does the same with a database from anywhere.
func FillFrom(ctx context.Context, from Source, t Target) error {
	if err := t.check(); err != nil {
		return err
	}
	want := filled{
		Restore: t.Restore, Backup: from.ID, SHA256: from.SHA256, Member: t.Member, InitialCluster: t.InitialCluster,
		Token: t.Token, BumpRevision: t.BumpRevision, RaiseTo: t.RaiseTo, SeparateWAL: t.WAL != "", First: t.First,
	}
	existing, err := t.marker()
	switch {
	case err == nil && reflect.DeepEqual(existing, want):
		return nil
	case err == nil:
		return fmt.Errorf("the volume of %s was already restored by %s, %w: %+v instead of %+v; roll that restore back, or start another one",
			t.Member, t.Restore, ErrFilled, existing, want)
	case !errors.Is(err, fs.ErrNotExist):
		return err
	}
	if err := t.fill(ctx, from); err != nil {
		for _, p := range t.dataFolders() {
			_ = os.RemoveAll(filepath.Dir(p.staged)) // What remains is removed by the next try.
		}
		if errors.Is(err, syscall.ENOSPC) {
			err = fmt.Errorf("%w; %w", err, ErrNoRoom)
		}
		return fmt.Errorf("restoring the volume of %s for restore %s: %w", t.Member, t.Restore, err)
	}
	return t.mark(want)
}

func (t Target) fill(ctx context.Context, from Source) error {
	for _, p := range t.dataFolders() {
		if exists(p.aside) {
			return fmt.Errorf("%s exists from a confirmed restore with the same name; start another restore", p.aside)
		}
		if err := os.RemoveAll(filepath.Dir(p.staged)); err != nil {
			return err
		}
		if err := os.MkdirAll(filepath.Dir(p.staged), 0o700); err != nil {
			return err
		}
	}
	if err := t.removeLeftovers(); err != nil {
		return err
	}
	if err := t.checkSpace(from.Size); err != nil {
		return err
	}
	database := filepath.Join(t.Staging(), "database")
	if err := from.Write(ctx, database, func(done int64) { t.progress(StageDownload, done, from.Size) }); err != nil {
		return err
	}
	if t.Prepare != nil {
		if err := t.Prepare(ctx, database); err != nil {
			return err
		}
	}
	t.progress(StageRestore, 0, from.Size)
	restoration := restoration{etcdutl: t.Etcdutl, arguments: t.arguments(), bump: t.bump, auth: t.Auth, authDisabled: t.AuthDisabled}
	if err := restoration.run(ctx, database, t.dataFolders()[0].staged); err != nil {
		return fmt.Errorf("etcdutl cannot restore %s: %w", from.Name, err)
	}
	t.progress(StageRestore, from.Size, from.Size)
	t.progress(StageSync, 0, from.Size)
	for _, p := range t.dataFolders() {
		if err := syncAll(filepath.Dir(p.staged)); err != nil {
			return err
		}
		// The staging itself has to be found again, too.
		if err := SyncPath(filepath.Dir(p.live)); err != nil {
			return err
		}
	}
	t.progress(StageSync, from.Size, from.Size)
	return ctx.Err()
}

// arguments are those of etcdutl snapshot restore, but for the snapshot and the data directory.
func (t Target) arguments() []string {
	var members []string
	for _, name := range slices.Sorted(maps.Keys(t.InitialCluster)) {
		for _, url := range t.InitialCluster[name] {
			members = append(members, name+"="+url)
		}
	}
	arguments := []string{
		"--name", t.Member, "--initial-cluster", strings.Join(members, ","),
		"--initial-cluster-token", t.Token, "--initial-advertise-peer-urls", strings.Join(t.InitialCluster[t.Member], ","),
	}
	if t.WAL != "" {
		arguments = append(arguments, "--wal-dir", t.dataFolders()[1].staged)
	}
	return arguments
}

// bump is by how much the revision is raised of a database that has the given one.
func (t Target) bump(last int64) uint64 {
	return max(t.BumpRevision, uint64(max(t.RaiseTo-last, 0)))
}

// restoreName is what can be part of a file's name.
var restoreName = regexp.MustCompile(`^[A-Za-z0-9-]+$`)

func (t Target) check() error {
	switch {
	case !restoreName.MatchString(t.Restore):
		return fmt.Errorf("%q is not a valid restore ID; use the UID of the EtcdRestore", t.Restore)
	case len(t.InitialCluster[t.Member]) == 0:
		return fmt.Errorf("the member %q has no peer URL in the initial cluster %v", t.Member, t.InitialCluster)
	case t.Token == "":
		return errors.New("the initial cluster has no token; use a new one")
	case !filepath.IsAbs(t.Data) || t.WAL != "" && !filepath.IsAbs(t.WAL):
		return fmt.Errorf("the data directory %q or the WAL directory %q is not an absolute path", t.Data, t.WAL)
	case t.WAL != "" && filepath.Dir(t.WAL) == filepath.Dir(t.Data):
		return fmt.Errorf("the data directory %s and the WAL directory %s have the same parent; omit the WAL directory, or use a separate mount", t.Data, t.WAL)
	}
	return nil
}

func (t Target) progress(stage string, done, total int64) {
	if t.Progress != nil {
		t.Progress(stage, done, total)
	}
}

// checkSpace refuses a volume that is too small, before anything is downloaded. Fill removes the remains of earlier restores, so
// they count as free.
func (t Target) checkSpace(database int64) error {
	data := database + t.Added
	for _, p := range t.dataFolders() {
		folder, needed := filepath.Dir(p.live), int64(sizing.NewWAL)
		if p.live == t.Data {
			needed = sizing.ForRestore(data)
		}
		free, _, err := diskSpace(folder)
		if err != nil {
			return err
		}
		if free += t.leftovers(folder); free < needed {
			return fmt.Errorf("the volume of %s has %d MiB free, but needs %d MiB: %d MiB for the data, 10%% for growth, and %d MiB for the WAL; %w",
				folder, free>>20, needed>>20, data>>20, sizing.NewWAL>>20, ErrNoRoom)
		}
	}
	return nil
}

// EtcdID is what etcd will call the cluster, in hexadecimal. It is computed as etcd does: IDs of members are of their peer URLs and
// the token, and that of the cluster is of theirs (server/etcdserver/api/membership).
func (t Target) EtcdID() string {
	var members []uint64
	for _, urls := range t.InitialCluster {
		members = append(members, firstOfSHA1([]byte(strings.Join(slices.Sorted(slices.Values(urls)), "")+t.Token)))
	}
	slices.Sort(members)
	var all []byte
	for _, id := range members {
		all = binary.BigEndian.AppendUint64(all, id)
	}
	return HexID(firstOfSHA1(all))
}

func firstOfSHA1(b []byte) uint64 {
	sum := sha1.Sum(b) //nolint:gosec // As above.
	return binary.BigEndian.Uint64(sum[:8])
}

// marker tells what was prepared, or that nothing was.
func (t Target) marker() (filled, error) {
	content, err := os.ReadFile(t.markerPath())
	if err != nil {
		return filled{}, err
	}
	var there filled
	if err := json.Unmarshal(content, &there); err != nil {
		return filled{}, fmt.Errorf("%s is corrupt: %w; roll the restore back, or start another one", t.markerPath(), err)
	}
	return there, nil
}

// mark writes the marker. It is whole or not there.
func (t Target) mark(f filled) error {
	content, err := json.Marshal(f)
	if err != nil {
		return err
	}
	unfinished := t.markerPath() + ".partial"
	if err := os.WriteFile(unfinished, content, 0o600); err != nil {
		return err
	}
	if err := SyncPath(unfinished); err != nil {
		return err
	}
	return move(unfinished, t.markerPath())
}

// downloadDatabase writes the database of a backup to a new file. If there is no error, it is whole.
func downloadDatabase(ctx context.Context, s objectstore.Store, m Manifest, identities, path string, progress func(done int64)) error {
	file, err := newFile(path)
	if err != nil {
		return err
	}
	return errors.Join(Read(ctx, s, m, identities, &keptFile{File: file, tell: progress}), file.Close())
}

func newFile(path string) (*os.File, error) {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return nil, fmt.Errorf("the directory for restoring a backup: %w; use one without %s", err, filepath.Base(path))
	}
	return file, nil
}

// keptFile is one that is to stay. What is written to it begins to go to the disk at once: if that began at the end, a restore would wait as long again.
type keptFile struct {
	*os.File
	done, begun int64
	// tell is told how much was written.
	tell func(done int64)
}

// writeBehind is after how many bytes they are sent on to the disk.
const writeBehind = 8 << 20

func (f *keptFile) Write(p []byte) (int, error) {
	n, err := f.File.Write(p)
	f.done += int64(n)
	f.tell(f.done)
	if f.done-f.begun >= writeBehind {
		startWriteback(f.File, f.begun, f.done-f.begun)
		f.begun = f.done
	}
	return n, err
}
