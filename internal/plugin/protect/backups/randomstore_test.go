package backups

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io/fs"
	mathrand "math/rand/v2"
	"os"
	"path"
	"path/filepath"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/uuid"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// storedDirectory is the directory of a cluster, or of one backup of an external etcd.
type storedDirectory struct {
	task.Cluster
	// prefix is that of its store. With a prefix, it is foreign to the store under test.
	prefix string
	// backups are the paths of its backups, the oldest first. archive has the objects of its archive and its base.
	backups, archive []string
	objects          []string
	external         bool
}

// randomStore is a volume with clusters, external etcds and the objects of other programs.
type randomStore struct {
	*testing.T
	*mathrand.Rand
	root        string
	directories []*storedDirectory
	// foreign has the objects that no deletion may remove.
	foreign []string
}

var (
	storeNamespaces = []string{"default", "default", "default-2"}
	storeNames      = []string{"db", "db-2", "default"}
)

func pick[T any](s *randomStore, from []T) T { return from[s.IntN(len(from))] }

func newRandomStore(t *testing.T, seed uint64) *randomStore {
	t.Helper()
	s := &randomStore{T: t, Rand: mathrand.New(mathrand.NewPCG(seed, 0)), root: t.TempDir()}
	for range 4 {
		s.addCluster("")
	}
	for range 3 {
		s.addCluster(pick(s, []string{"default", "default/db", "default/db/x", pick(s, s.directories).Path()}))
	}
	name := pick(s, []string{"outside", "db"})
	for range 1 + s.IntN(4) {
		d := s.addDirectory("", "default", name)
		d.external = true
		s.addBackup(d, "run", 30+s.IntN(300))
	}
	for range 12 {
		d := pick(s, s.directories)
		directory := pick(s, []string{
			"", "default", "default/db", "default/db/2026/01", "default/db-2/backups/daily", d.Path(),
			d.Path() + "/archive",
			d.Path() + "/earlier/x", pick(s, d.backups), pick(s, d.backups) + "/copy",
		})
		files := []string{"notes.txt", "snapshot-1.db", "manifest.json.bak", "dump/part/manifest.json"}
		if !task.InClusterDirectory(directory) {
			files = append(files, "manifest.json")
		}
		s.foreign = append(s.foreign, s.write(path.Join(directory, pick(s, files)), "{}", daysAgo(400)))
	}
	return s
}

func daysAgo(days int) time.Time { return time.Now().AddDate(0, 0, -days) }

func (s *randomStore) addDirectory(prefix, namespace, name string) *storedDirectory {
	cluster := task.Cluster{Namespace: namespace, Name: name, UID: string(uuid.NewUUID())}
	s.directories = append(s.directories, &storedDirectory{Cluster: cluster, prefix: prefix})
	return s.directories[len(s.directories)-1]
}

func (s *randomStore) addCluster(prefix string) {
	d := s.addDirectory(prefix, pick(s, storeNamespaces), pick(s, storeNames))
	for age := 100 + s.IntN(200); age > 10; age -= 30 + s.IntN(100) {
		s.addBackup(d, fmt.Sprint("nightly-", age), age)
	}
	if s.IntN(2) == 0 {
		const base, history = "base-0000000000000000001", "/archive/20200101T000000.000000000Z/"
		name := fmt.Sprintf("%020d-%020d-20200101T000000.000000000Z", 1, 1)
		d.archive = append(s.writeBackup(d, base, daysAgo(350)),
			s.add(d, d.Path()+history+"bases/"+name+"-"+base, "", daysAgo(350)),
			s.add(d, d.Path()+history+"segments/"+name, "changes", daysAgo(350)))
	}
	s.add(d, d.Path()+"/key-restores/"+rand.Text()+"/plan", "plan", daysAgo(20))
	if prefix != "" {
		s.foreign = append(s.foreign, d.objects...)
	}
}

func (s *randomStore) addBackup(d *storedDirectory, name string, age int) {
	d.backups = append(d.backups, d.Path()+"/"+name)
	s.writeBackup(d, name, daysAgo(age).Add(time.Duration(len(s.directories))*time.Minute))
}

func (s *randomStore) writeBackup(d *storedDirectory, name string, ended time.Time) []string {
	m := snapshot.Manifest{Format: snapshot.Format, Name: name, Begun: ended, Ended: ended}
	m.Cluster = snapshot.Cluster{Namespace: d.Namespace, Name: d.Name, UID: d.UID, EtcdID: "external"}
	m.State.Revision, m.State.LastRevision, m.Snapshot.Size = 2, 2, 1
	m.Stored = snapshot.Stored{Object: path.Join(d.Path(), name, "snapshot-"+rand.Text()), Size: 1, Compression: "zstd"}
	if !d.external {
		m.Spec, m.Cluster.EtcdID = json.RawMessage(`{"size":1}`), d.UID
	}
	content, err := json.Marshal(m)
	if err != nil {
		s.Fatal(err)
	}
	return []string{
		s.add(d, m.Stored.Object, "x", ended),
		s.add(d, path.Join(d.Path(), name, "manifest.json"), string(content), ended),
	}
}

func (s *randomStore) add(d *storedDirectory, name, content string, modified time.Time) string {
	name = s.write(path.Join(d.prefix, name), content, modified)
	d.objects = append(d.objects, name)
	return name
}

func (s *randomStore) write(name, content string, modified time.Time) string {
	file := filepath.Join(s.root, task.Volume, name)
	if err := os.MkdirAll(filepath.Dir(file), 0o750); err != nil {
		s.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
		s.Fatal(err)
	}
	if err := os.Chtimes(file, modified, modified); err != nil {
		s.Fatal(err)
	}
	return name
}

// objects returns the names of all files on the volume.
func (s *randomStore) objects() map[string]bool {
	all := map[string]bool{}
	volume := os.DirFS(filepath.Join(s.root, task.Volume))
	err := fs.WalkDir(volume, ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			all[name] = true
		}
		return err
	})
	if err != nil {
		s.Fatal(err)
	}
	return all
}
