package snapshot

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/loopback"
)

// failToStart runs etcd as an existing member whose volume is new.
func failToStart(t *testing.T, minor, data string) {
	t.Helper()
	client := "http://" + loopback.FreeAddress(t)
	peer := "http://" + loopback.FreeAddress(t)
	etcd := exec.CommandContext(t.Context(), etcdtest.Programs(t, minor)+"/etcd", "--name=a", "--data-dir="+data,
		"--listen-client-urls="+client, "--advertise-client-urls="+client,
		"--listen-peer-urls="+peer, "--initial-advertise-peer-urls="+peer,
		"--initial-cluster=a="+peer, "--initial-cluster-state=existing")
	if output, err := etcd.CombinedOutput(); err == nil || !exists(databaseOf(data)) {
		t.Fatalf("want a failed start that leaves a database, got %v: %s", err, output)
	}
}

func TestHasPreviousData_IgnoresTheEmptyDatabaseOfAFailedStart(t *testing.T) {
	for _, minor := range etcdtest.Minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			target := Target{Restore: "r", Data: t.TempDir(), WAL: t.TempDir()}
			database := databaseOf(target.Data)
			check := func(state string, want bool, errs ...error) {
				t.Helper()
				if err := errors.Join(errs...); err != nil {
					t.Fatal(err)
				}
				if got := target.HasPreviousData(); got != want {
					t.Errorf("%s counts as data: %t", state, got)
				}
			}
			withWAL := target.WAL
			withoutWAL := t.TempDir()
			settings := etcdtest.Settings{Data: target.Data, Flags: []string{"--wal-dir=" + withWAL}}
			member := etcdtest.Run(t, minor, settings)
			stop := func() error {
				defer member.Kill()
				_, err := member.Defragment(t.Context(), member.Endpoint) // It commits all writes to the database.
				return err
			}
			member.Ready(t)
			check("a database that has its WAL but no keys", true, stop())
			target.WAL = withoutWAL
			check("a database that has neither its WAL nor keys", false)

			member.Start(t)
			member.Ready(t)
			_, err := member.Put(t.Context(), "key", "value")
			target.WAL = withWAL
			check("a database with its WAL", true, err, stop())
			target.WAL = withoutWAL
			check("a database without its WAL", true)
			check("a damaged database without its WAL", true, os.WriteFile(database, []byte("damaged"), 0o600))

			for state, wal := range map[string]string{"with the old WAL": withWAL, "without a WAL": withoutWAL} {
				target.WAL = wal
				check("a new volume "+state, false, os.RemoveAll(filepath.Join(target.Data, "member")))
				failToStart(t, minor, target.Data)
				check("the database of a failed start "+state, false)
				check("the empty file of a killed start "+state, false, os.Truncate(database, 0))
			}
		})
	}
}
