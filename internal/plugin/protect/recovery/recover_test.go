package recovery

import (
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func foundBackup(path string, revision int64, ended time.Time, spec string) task.Found {
	return task.Found{Backup: &task.FoundBackup{Path: path, Stored: task.Stored{Revision: revision, Began: ended, Ended: ended}, Spec: json.RawMessage(spec)}}
}

func TestChooseCluster_NeverGuesses(t *testing.T) {
	all := storedClusters([]task.Found{foundBackup("a/demo/1/x", 9, at, ""), foundBackup("a/demo/2/x", 1, at, ""), foundBackup("b/other/3/x", 5, at, "")})
	for wanted, want := range map[string]string{
		"": "has 3 matching", "demo": "has 2 matching", "a/demo": "has 2 matching", "a/demo/1": "a/demo/1", "other": "b/other/3", "dem": `no cluster "dem"`,
	} {
		if got, err := chooseCluster(all, wanted); err == nil && got.Path() != want || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %s, %v; want %s", wanted, got.Path(), err, want)
		}
	}
}

func TestRecoverManifest_UsesTheNewestRecoverablePoint(t *testing.T) {
	const spec = `{"size":5,"paused":true,"bootstrap":{"source":{"endpoints":["http://old:2379"]}},"backup":{"store":{"s3":{"bucket":"first"}},"encryption":{"recipients":["age1"]}}}`
	located := &v1alpha1.EtcdBackup{
		ObjectMeta: metav1.ObjectMeta{Namespace: "new"},
		Spec:       v1alpha1.EtcdBackupSpec{Store: &v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: "second"}}, Agent: &v1alpha1.AgentSpec{}},
	}
	for name, test := range map[string]struct {
		last, want int64
		until      time.Duration
	}{"the archive is newer": {90, 90, time.Minute}, "the archive has stopped": {40, 0, -time.Minute}} {
		archive := &task.FoundArchive{Cluster: task.Cluster{Namespace: "a", Name: "demo", UID: "1"}, First: 1, Last: test.last, Until: at.Add(test.until)}
		stored := storedClusters([]task.Found{foundBackup("a/demo/1/old", 9, at.Add(-time.Hour), ""), {Archive: archive}, foundBackup("a/demo/1/new", 50, at, spec)})
		got, err := stored[0].manifest(located, "twin", "key")
		if err != nil {
			t.Fatal(err)
		}
		spec, backup := got.cluster.Spec, got.backup
		if *spec.Size != 5 || spec.Paused || spec.Bootstrap.Source != nil || spec.Bootstrap.Revision != test.want || spec.Bootstrap.BackupRef.Name != backup.Name ||
			backup.Spec.Path != "a/demo/1/new" || backup.Spec.Encryption.IdentitySecret.Name != "key" || !strings.Contains(got.notes[3], "is not the store that was read") {
			t.Errorf("%s: got %+v, %+v, %q", name, spec, backup.Spec, got.notes)
		}
	}
}

func TestRecoverManifest_UsesTheNewestSpec(t *testing.T) {
	located := &v1alpha1.EtcdBackup{Spec: v1alpha1.EtcdBackupSpec{Store: &v1alpha1.BackupStore{}, Agent: &v1alpha1.AgentSpec{}}}
	for stored, want := range map[time.Duration]v1alpha1.AuthMode{time.Minute: v1alpha1.AuthEnabled, -time.Minute: v1alpha1.AuthDisabled} {
		archived := &task.FoundSpec{Cluster: task.Cluster{Namespace: "a", Name: "demo", UID: "1"}, Stored: at.Add(stored), Spec: []byte(`{"security":{"auth":{"mode":"Enabled"}}}`)}
		all := storedClusters([]task.Found{foundBackup("a/demo/1/base", 9, at, `{"security":{"auth":{"mode":"Disabled"}}}`), {Spec: archived}})
		got, err := all[0].manifest(located, "demo", "")
		if notes := strings.Join(got.notes, "\n"); err != nil || got.cluster.Spec.Security.Auth.Mode != want || !strings.Contains(notes, "authentication "+string(want)) {
			t.Errorf("archived %s after the backup: got %+v, %v: %s", stored, got.cluster.Spec.Security.Auth, err, notes)
		}
	}
}

func TestEnsureIdentity_CreatesOnlyAMatchingKey(t *testing.T) {
	key, err := age.GenerateX25519Identity()
	file := filepath.Join(t.TempDir(), "identity.txt")
	if err == nil {
		err = os.WriteFile(file, []byte("\ufeff# created today\r\n"+key.String()+"\r\n"), 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	k := plugintest.ClientWith(t)
	for _, test := range []struct{ recipient, file, want string }{
		{key.Recipient().String(), "", "pass the private key with --identity-file"},
		{"age1other", file, "has no matching age private key"},
		{key.Recipient().String(), file, ""},
		{key.Recipient().String(), "", ""},
	} {
		err := ensureIdentity(t.Context(), k, &v1alpha1.BackupEncryption{Recipients: []string{test.recipient}, IdentitySecret: &v1alpha1.SecretName{Name: "key"}}, test.file, io.Discard)
		if (err == nil) != (test.want == "") || err != nil && !strings.Contains(err.Error(), test.want) {
			t.Errorf("%+v: got %v", test, err)
		}
	}
}

var at = time.Date(2026, 3, 1, 3, 15, 0, 0, time.UTC)

func TestRecoverManifest_WarnsOfTheOriginalsRootSecret(t *testing.T) {
	located := &v1alpha1.EtcdBackup{}
	located.Spec = v1alpha1.EtcdBackupSpec{Store: &v1alpha1.BackupStore{}, Agent: &v1alpha1.AgentSpec{}}
	for _, test := range []struct {
		name, secret string
		warns        bool
	}{{"twin", "demo-root", true}, {"demo", "demo-root", false}, {"twin", "own", false}} {
		spec := `{"security":{"auth":{"mode":"Enabled","rootSecret":{"name":"` + test.secret + `"}}}}`
		stored := storedClusters([]task.Found{foundBackup("a/demo/1/x", 9, at, spec)})
		got, err := stored[0].manifest(located, test.name, "")
		if err != nil || strings.Contains(strings.Join(got.notes, "\n"), "is deleted with") != test.warns {
			t.Errorf("%+v: got the notes %q, %v", test, got.notes, err)
		}
	}
}
