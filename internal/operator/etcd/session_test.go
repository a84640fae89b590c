package etcd_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// useSigningKey makes members that start from now on issue JWTs signed with the key.
func (c *cluster) useSigningKey(key string) {
	c.t.Helper()
	path := filepath.Join(c.t.TempDir(), "key")
	if err := os.WriteFile(path, []byte(key), 0o600); err != nil {
		c.t.Fatal(err)
	}
	c.extra = []string{"--auth-token=jwt,sign-method=HS256,priv-key=" + path}
}

// A rolling update stops at the first member that the operator cannot query.
func TestSession_ReachesMembersWithDifferentSigningKeys(t *testing.T) {
	t.Parallel()
	pool, c := newPool(t), newCluster(t, "3.6", 3)
	c.found(pool)
	c.turnOn(pool)
	c.login = login("first", secrets[state.OperatorUser])
	for n, m := range c.members[:2] {
		c.useSigningKey(fmt.Sprint("key-", n))
		c.kill(m)
		c.start(m, state.StartSealed)
		c.await(pool, "all members are healthy after the restart of "+m.name, c.allServe)
	}
}

// etcd rejects JWTs from before a change to users or roles, including the operator's own changes.
func TestSession_RenewsJWTAfterRoleChange(t *testing.T) {
	for _, minor := range minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			pool, c := newPool(t), newCluster(t, minor, 1)
			c.useSigningKey("key")
			c.found(pool)
			c.turnOn(pool)
			c.login = login("first", secrets[state.OperatorUser])
			c.await(pool, "the member is healthy", c.allServe)
			if _, err := pool.LargestPrefixes(t.Context(), c.members[0].address(), task.Memory{}); err != nil {
				t.Fatal(err)
			}
			c.change(pool, state.AuthStep{Change: state.AddRole, Role: "another"})
			if _, err := pool.LargestPrefixes(t.Context(), c.members[0].address(), task.Memory{}); err != nil {
				t.Errorf("reading keys after the change: %v", err)
			}
		})
	}
}
