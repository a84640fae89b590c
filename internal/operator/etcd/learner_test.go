package etcd_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// A learner issues no tokens, and rejects those of voters with another key.
func TestLearner_WithAnotherSigningKeyHasAStatus(t *testing.T) {
	for _, minor := range minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			pool, c := newPool(t), newCluster(t, minor, 1)
			c.useSigningKey("the voter's")
			c.found(pool)
			c.writeAll(pool, "first", "second")
			c.turnOn(pool)
			c.login = login("first", secrets[state.OperatorUser])
			c.await(pool, "the voter is healthy", c.allServe)
			voter, learner := c.members[0], c.newcomer()
			persist(t, pool, "adding a learner", func() error { return pool.AddLearner(t.Context(), voter.address(), learner.peerURL()) })
			c.members = append(c.members, learner)
			c.useSigningKey("the learner's")
			c.start(learner, state.StartJoin)

			observed := c.await(pool, "the learner has caught up", func(e state.Etcd) bool {
				return c.allServe(e) && e.Promotable(state.ListedMember{ID: e.Statuses[1].ID, Learner: true})
			}).Statuses[1]
			if direct := pool.Statuses(t.Context(), c.endpoints())[1]; !direct.TokenRejected || !direct.Rejects {
				t.Fatalf("the learner does not reject the token: %+v", direct)
			}
			migrating := c.endpoints()
			migrating[1].MustAcceptToken = true
			if strict := pool.Observe(t.Context(), migrating).Statuses[1]; strict.Answered {
				t.Errorf("in a migration, it has the status %+v", strict)
			}
			persist(t, pool, "promoting it", func() error { return pool.Promote(t.Context(), voter.address(), observed.ID) })
			own := c.await(pool, "it is a voter", func(e state.Etcd) bool { return c.allServe(e) && !e.Statuses[1].Learner }).Statuses[1]

			changing := cmpopts.IgnoreFields(own, "Learner", "RaftApplied", "DBSize", "DBSizeInUse", "StorageVersion")
			if diff := cmp.Diff(own, observed, changing); diff != "" || !observed.Learner || observed.DBSize == 0 || observed.DBSizeInUse == 0 {
				t.Errorf("the learner had the status %+v; - its own, + from its metrics:\n%s", observed, diff)
			}
		})
	}
}
