// Package agent carries out the tasks of agents, in their pods.
package agent

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// FinalError is one that would come again, however often the task is tried.
type FinalError struct {
	Err error
	// Differs is whether the backup is not what it ought to be, Retained whether the store was told to keep what is to be deleted, and Compacted whether what
	// is to be compared was compacted meanwhile.
	Differs, Retained, Compacted bool
	// Protected reports that the data requires authentication, and the task refuses such data.
	Protected bool
}

// Error implements error.
func (e *FinalError) Error() string { return e.Err.Error() }

// Unwrap implements errors.
func (e *FinalError) Unwrap() error { return e.Err }

// Unstored is whether a task that failed was to make a backup, and the store has nothing of it.
func Unstored(kind task.Kind, err error) bool {
	return (kind == task.Backup || kind == task.Import) && !errors.Is(err, snapshot.ErrBegun)
}

// Agent does one task.
type Agent struct {
	// Root is where its files are; empty in a pod.
	Root string
	// Output is where what is listed is written; in a pod it is the standard output.
	Output io.Writer
	// Listen is where it tells how it is; in a pod it is [task.Port].
	Listen string
}

// Do carries out a task.
func (a Agent) Do(ctx context.Context, t task.Task) (task.Result, error) {
	done, err := survive(t.Kind, func() (task.Result, error) { return a.do(ctx, t) })
	rejected := errors.Is(err, objectstore.ErrDenied) && !errors.Is(err, objectstore.ErrNoCredentials)
	if rejected && t.Store.Login != "" && !errors.As(err, new(fieldError)) {
		err = fmt.Errorf("the store rejected %s: %w", t.Store.Login, err)
	}
	return done, err
}

// survive turns the end of a program that reads damaged data into an error. The library of etcd's database panics if a page of it is damaged, and
// reads past the end of a file that is too short.
func survive(kind task.Kind, do func() (task.Result, error)) (done task.Result, err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if broken := recover(); broken != nil {
			log.Printf("etcd-agent: %v\n%s", broken, debug.Stack())
			err = &FinalError{Differs: kind == task.Verify, Err: fmt.Errorf("the agent panicked while reading the data, which is probably corrupt: %v", broken)}
		}
	}()
	return do()
}

func (a Agent) do(ctx context.Context, t task.Task) (task.Result, error) {
	switch t.Kind {
	case task.RollBack:
		return a.rollBack(ctx, t)
	case task.Confirm:
		return task.Result{}, snapshot.Confirm(a.target(t))
	case task.RestoreKeys, task.UndoKeys:
		return a.restoreKeys(ctx, t)
	case task.Bind, task.Serve:
		<-ctx.Done()
		return task.Result{}, nil
	case task.Examine:
		return a.examine(t)
	case task.Revive:
		return a.revive(ctx, t)
	case task.Compare:
		return a.compare(ctx, t)
	case task.Mirror:
		return task.Result{}, a.mirror(ctx, t)
	case task.CutOver:
		return a.cutOver(ctx, t)
	default:
		return a.doWithStore(ctx, t)
	}
}

// doWithStore carries out a task that needs the store.
func (a Agent) doWithStore(ctx context.Context, t task.Task) (task.Result, error) {
	s, err := a.store(t.Store)
	if err != nil {
		return task.Result{}, err
	}
	switch t.Kind {
	case task.Backup:
		return a.backup(ctx, s, t)
	case task.Import:
		return a.importFile(ctx, s, t)
	case task.Inspect:
		m, err := load(ctx, s, t)
		return result(m, err)
	case task.Probe:
		return probe(ctx, s, t)
	case task.Verify:
		return a.verify(ctx, s, t)
	case task.Delete:
		return task.Result{}, a.remove(ctx, s, t)
	case task.DeleteNamed:
		return task.Result{}, a.deleteNamed(ctx, s, *t.Deletion)
	case task.List:
		return task.Result{}, a.list(ctx, s, t)
	case task.Survey:
		return a.survey(ctx, s, t)
	case task.Check:
		return a.check(ctx, s, t)
	case task.Fill:
		return a.fill(ctx, s, t)
	case task.Archive:
		return task.Result{}, a.archive(ctx, s, t)
	case task.Copy:
		return task.Result{}, a.copy(ctx, s, t)
	default:
		return task.Result{}, &FinalError{Err: fmt.Errorf("unknown task %q: the agent image and the operator have different versions", t.Kind)}
	}
}

// remove removes a backup, and what was left of others of its cluster that were never finished. If removing those fails, only
// the log says so, and the next deletion tries again.
func (a Agent) remove(ctx context.Context, s objectstore.Store, t task.Task) error {
	if err := snapshot.Delete(ctx, s, cluster(t), t.Name); errors.Is(err, objectstore.ErrRetained) {
		return &FinalError{Err: err, Retained: true}
	} else if err != nil {
		return err
	}
	if err := tidy(ctx, s, cluster(t), time.Now()); err != nil {
		log.Print("etcd-agent: ", err)
	}
	return nil
}

func (a Agent) path(elements ...string) string {
	return filepath.Join(append([]string{"/", a.Root}, elements...)...)
}

// program is one of etcd's own. Images of others than etcd's makers may have it elsewhere, and say so in PATH.
func (a Agent) program(name string) string {
	usual := a.path(task.Etcd, name)
	if _, err := os.Stat(usual); err != nil {
		if found, err := exec.LookPath(name); err == nil {
			return found
		}
	}
	return usual
}

func cluster(t task.Task) snapshot.Cluster {
	return snapshot.Cluster{Namespace: t.Cluster.Namespace, Name: t.Cluster.Name, UID: t.Cluster.UID}
}

// load reads the manifest. Only the store's own failures are worth another try.
func load(ctx context.Context, s objectstore.Store, t task.Task) (snapshot.Manifest, error) {
	m, err := snapshot.Load(ctx, s, cluster(t), t.Name)
	return m, classifyError(err)
}

// classifyError tells what would come again from what is worth another try.
func classifyError(err error) error {
	var differs *snapshot.DiffersError
	switch {
	case errors.Is(err, archive.ErrUnrecoverable), errors.Is(err, objectstore.ErrCold), errors.Is(err, snapshot.ErrUnknownVersion):
		return &FinalError{Err: err}
	case errors.As(err, &differs), errors.Is(err, snapshot.ErrNoBackup), errors.Is(err, snapshot.ErrUnusable):
		return &FinalError{Err: err, Differs: true}
	case errors.Is(err, snapshot.ErrProtected):
		return &FinalError{Err: fmt.Errorf("%w: set spec.security.auth.mode to Enabled or Disabled", snapshot.ErrProtected), Protected: true}
	case errors.Is(err, snapshot.ErrNoRoom):
		return &FinalError{Err: fmt.Errorf("%w with spec.storage of the EtcdCluster", err)}
	case errors.Is(err, snapshot.ErrIdentity):
		return &FinalError{Err: fmt.Errorf("%w; set spec.encryption.identitySecret of the EtcdBackup to the Secret with the key", err)}
	}
	return err
}

func (a Agent) verify(ctx context.Context, s objectstore.Store, t task.Task) (task.Result, error) {
	m, err := load(ctx, s, t)
	if err != nil {
		return task.Result{}, err
	}
	identities, err := a.identities(t)
	if err != nil {
		return task.Result{}, err
	}
	folder, err := os.MkdirTemp(a.path(task.Scratch), "trial-")
	if err != nil {
		return task.Result{}, fmt.Errorf("creating the verification directory: %w", err)
	}
	defer func() { _ = os.RemoveAll(folder) }()
	verified, err := snapshot.Verify(ctx, s, m, identities, snapshot.Scratch{
		Folder: folder, Etcd: a.program("etcd"), Etcdutl: a.program("etcdutl"),
	})
	done, err := result(m, classifyError(err))
	if err == nil {
		done.Trial = &task.Verified{Took: verified.Took}
	}
	return done, err
}

// identities are the private keys that there are.
func (a Agent) identities(t task.Task) (string, error) {
	if !t.Identity {
		return "", nil
	}
	files, err := filepath.Glob(a.path(task.Identity, "*"+task.KeyIdentity))
	if err == nil && len(files) == 0 {
		err = fs.ErrNotExist
	}
	var all strings.Builder
	for _, file := range files {
		content, failed := os.ReadFile(filepath.Clean(file))
		keys := task.NormalizeIdentities(content)
		if err = errors.Join(err, failed); len(files) > 1 && !snapshot.HasIdentity(keys) {
			continue // Another one may do.
		}
		all.WriteString(keys)
	}
	if err != nil {
		return "", fmt.Errorf("reading the private key of the backup: %w", err)
	}
	return all.String(), nil
}

func result(m snapshot.Manifest, err error) (task.Result, error) {
	if err != nil {
		return task.Result{}, err
	}
	stored := describe(m)
	return task.Result{Backup: &stored}, nil
}

func describe(m snapshot.Manifest) task.Stored {
	return task.Stored{
		Began: m.Begun, Ended: m.Ended, Member: m.Member.Name, Version: m.Member.Version, ClusterID: m.Cluster.EtcdID,
		Revision: m.State.Revision, Keys: m.State.Keys, Hash: m.State.Hash, Size: m.Snapshot.Size, StoredSize: m.Stored.Size,
		Recipients: m.Stored.Recipients,
	}
}
