package etcd_test

import (
	"bytes"
	"io"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

func TestChangeAuth_StoresAFastHash(t *testing.T) {
	t.Parallel()
	for _, minor := range etcdtest.Minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			pool := newPool(t)
			c := newCluster(t, minor, 1)
			c.found(pool)
			c.turnOn(pool)
			c.login = login("first", secrets[state.OperatorUser])
			c.await(pool, "the member is healthy", c.allServe)
			root := c.as(state.RootUser, secrets[state.RootUser])
			// etcd stores a user's name, then the length of its hash, and then the hash with its cost.
			hasFastHash := func(user string) bool {
				stream, err := root.Snapshot(t.Context())
				if err != nil {
					t.Fatal(err)
				}
				defer stream.Close()
				database, err := io.ReadAll(stream)
				if err != nil {
					t.Fatal(err)
				}
				return bytes.Contains(database, []byte(user+"\x12\x3c$2a$04$"))
			}
			for user, change := range map[string]state.AuthChange{"added": state.AddUser, "app": state.SetPassword} {
				if hasFastHash(user) {
					t.Fatalf("%s already has a fast hash", user)
				}
				step := state.AuthStep{Change: change, User: user, Login: state.LoginPassword, FastHash: true}
				if err := pool.ChangeAuth(t.Context(), c.members[0].address(), step, "generated"); err != nil {
					t.Fatal(err)
				}
				if _, err := root.Authenticate(t.Context(), user, "generated"); err != nil || !hasFastHash(user) {
					t.Errorf("%s has no fast hash of its password: %v", user, err)
				}
				if _, err := root.Authenticate(t.Context(), user, ""); err == nil {
					t.Errorf("%s logs in without a password", user)
				}
			}
		})
	}
}
