package agent_test

import (
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/metadata"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/loopback"
)

// protectedMember is an etcd with JWTs, and the agent for its volume. Its store has the backups "open" and "protected".
type protectedMember struct {
	*etcdtest.Member
	agent agent.Agent
	root  *clientv3.Client
}

func newProtectedMember(t *testing.T, minor string) protectedMember {
	t.Helper()
	a := agent.Agent{Root: t.TempDir(), Listen: loopback.FreeAddress(t)}
	in := func(name string) string { return filepath.Join(a.Root, name) }
	err := errors.Join(os.MkdirAll(in(task.Data), 0o750), os.MkdirAll(in(task.Volume), 0o750),
		os.MkdirAll(filepath.Dir(in(task.Etcd)), 0o750), os.Symlink(etcdtest.Programs(t, minor), in(task.Etcd)),
		os.WriteFile(in("key"), []byte("signing key of this test"), 0o600))
	store, opened := objectstore.NewVolume(in(task.Volume))
	if err := errors.Join(err, opened); err != nil {
		t.Fatal(err)
	}
	m := etcdtest.Run(t, minor, etcdtest.Settings{Name: "demo-0", Data: in(task.Data + "/data"), Flags: []string{
		"--bcrypt-cost=4", "--auth-token=jwt,sign-method=HS256,ttl=1h,priv-key=" + in("key"),
	}})
	m.Ready(t)
	take := func(name string, client *clientv3.Client) {
		_, err := snapshot.Take(t.Context(), store, snapshot.Request{
			Name: name, Cluster: snapshot.Cluster{Namespace: "default", Name: "demo", UID: "1"},
			Member: m.Name, Endpoint: m.Endpoint, Client: client,
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if _, err := m.Put(t.Context(), "key", "value"); err != nil {
		t.Fatal(err)
	}
	take("open", m.Client)
	root, _ := m.EnableAuth(t)
	take("protected", root)
	return protectedMember{m, a, root}
}

func (m protectedMember) do(t *testing.T, kind task.Kind, backup string, restore task.Restore) error {
	t.Helper()
	restore.Member, restore.InitialCluster = m.Name, map[string]string{m.Name: m.Peer}
	_, err := m.agent.Do(t.Context(), task.Task{
		Kind: kind, Name: backup, Cluster: task.Cluster{Namespace: "default", Name: "demo", UID: "1"},
		Store: task.Store{Folder: new("")}, Restore: &restore,
	})
	return err
}

// login waits for the member, and returns a token of root.
func (m protectedMember) login(t *testing.T) string {
	t.Helper()
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(50 * time.Millisecond) {
		login, err := m.Authenticate(t.Context(), "root", "test")
		if err == nil {
			return login.Token
		}
		if time.Now().After(deadline) {
			t.Fatal(err)
		}
	}
}

// write uses a token for a put. Unlike a read, that also accepts a token with a higher auth revision than etcd has.
func (m protectedMember) write(t *testing.T, token string) error {
	t.Helper()
	_, err := m.Put(metadata.AppendToOutgoingContext(t.Context(), rpctypes.TokenFieldNameGRPC, token), "key", "value")
	return err
}

func TestRestore_RefusesOrKeepsAuthenticationUnlessDisabled(t *testing.T) {
	for _, minor := range []string{"3.5", "3.6", "3.7"} {
		t.Run(minor, func(t *testing.T) {
			m := newProtectedMember(t, minor)
			m.Stop(t)
			refuse := task.Restore{ID: "r", Auth: task.Auth{Refuse: true}}
			if err := m.do(t, task.Check, "open", refuse); err != nil {
				t.Errorf("checking unprotected data: %v", err)
			}
			for _, kind := range []task.Kind{task.Check, task.Fill} {
				var final *agent.FinalError
				if err := m.do(t, kind, "protected", refuse); !errors.As(err, &final) || !final.Protected {
					t.Fatalf("%s of protected data: got %v, want a refusal", kind, err)
				}
			}
			keep := task.Restore{ID: "r"}
			if err := errors.Join(m.do(t, task.Check, "protected", keep), m.do(t, task.Fill, "protected", keep)); err != nil {
				t.Fatal(err)
			}
			m.Start(t)
			m.login(t)
			if _, err := m.Get(t.Context(), "key"); !errors.Is(err, rpctypes.ErrUserEmpty) {
				t.Errorf("a read without a login: %v", err)
			}
			m.Stop(t)
			if err := m.do(t, task.Fill, "protected", task.Restore{ID: "r2", Auth: task.Auth{Disable: true}}); err != nil {
				t.Fatal(err)
			}
			m.Start(t)
			m.Ready(t)
			if _, err := m.Get(t.Context(), "key"); err != nil {
				t.Errorf("a read with authentication disabled: %v", err)
			}
		})
	}
}

func TestRestore_RevokedJWTsStayRevoked(t *testing.T) {
	t.Parallel()
	for _, minor := range []string{"3.5", "3.6", "3.7"} {
		t.Run(minor, func(t *testing.T) {
			m := newProtectedMember(t, minor)
			var earlier []string
			for i, step := range []struct {
				kind task.Kind
				id   string
			}{{task.Fill, "r"}, {task.RollBack, "r"}, {task.Revive, "r2"}} {
				token := m.login(t)
				if err := m.write(t, token); err != nil {
					t.Fatalf("a new token before %s: %v", step.kind, err)
				}
				if earlier = append(earlier, token); step.kind != task.Revive { // A survivor may have missed the change.
					if _, err := m.root.UserChangePassword(t.Context(), "root", "test"); err != nil {
						t.Fatal(err)
					}
				}
				m.Stop(t)
				restore := task.Restore{ID: step.id, BumpRevision: 1000, Auth: task.Auth{Revision: uint64(1_800_000_000_000_000 + i*10_000_000)}}
				if err := errors.Join(m.do(t, step.kind, "protected", restore), m.do(t, step.kind, "protected", restore)); err != nil {
					t.Fatal(err)
				}
				m.Start(t)
				if err := m.write(t, m.login(t)); err != nil {
					t.Errorf("a new token after %s: %v", step.kind, err)
				}
				for n, token := range earlier {
					if err := m.write(t, token); !errors.Is(err, rpctypes.ErrAuthOldRevision) {
						t.Errorf("token %d after %s: got %v, want a rejection", n, step.kind, err)
					}
				}
			}
		})
	}
}

func TestRestore_KeepsJWTsOnlyIfUsersAreUnchanged(t *testing.T) {
	m := newProtectedMember(t, "3.6")
	token := m.login(t)
	for i, want := range []error{nil, rpctypes.ErrAuthOldRevision} {
		if want != nil {
			if _, err := m.root.UserChangePassword(t.Context(), "root", "test"); err != nil {
				t.Fatal(err)
			}
		}
		status, err := m.root.AuthStatus(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		m.Stop(t)
		restore := task.Restore{ID: strconv.Itoa(i), Auth: task.Auth{Revision: 1_800_000_000_000_000, KeptRevision: status.AuthRevision}}
		if err := m.do(t, task.Fill, "protected", restore); err != nil {
			t.Fatal(err)
		}
		m.Start(t)
		m.login(t)
		if err := m.write(t, token); !errors.Is(err, want) {
			t.Errorf("after restore %d: got %v, want %v", i, err, want)
		}
	}
}
