package etcd_test

import (
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

// The login takes three times as long as any other query may.
func TestSession_WaitsForASlowLogin(t *testing.T) {
	t.Parallel()
	pool, c := newPool(t), newCluster(t, "3.6", 1)
	c.found(pool)
	c.turnOn(pool)
	c.login = login("first", secrets[state.OperatorUser])
	c.await(pool, "the member is healthy", c.allServe)
	step := state.AuthStep{Change: state.SetPassword, User: state.OperatorUser}
	if err := pool.ChangeAuth(t.Context(), c.members[0].address(), step, "slow"); err != nil {
		t.Fatal(err)
	}
	c.login = login("second", "slow")
	address, logins := etcdtest.DelayLogins(t, c.members[0].address(), 6*time.Second)
	endpoints := c.endpoints()
	endpoints[0].Address = address
	if seen := newPool(t).Observe(t.Context(), endpoints); !seen.List.Known || logins.Load() == 0 {
		t.Errorf("after %d slow logins, the first query returned %+v", logins.Load(), seen.Statuses)
	}
}
