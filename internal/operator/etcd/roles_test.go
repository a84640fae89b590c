package etcd_test

import (
	"errors"
	"math/rand/v2"
	"slices"
	"testing"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	authplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// testRanges overlap and share start keys. An end of "\x00" is open.
var testRanges = []state.Permission{
	{Key: "\x00", RangeEnd: "\x00"},
	{Key: "a"},
	{Key: "a", RangeEnd: "b"},
	{Key: "a", RangeEnd: "c"},
	{Key: "a/1"},
	{Key: "b", RangeEnd: "c"},
	{Key: "c"},
	{Key: "c", RangeEnd: "\x00"},
}

// request is a read or a write of a key, or a read of a range.
type request struct {
	Key, RangeEnd string
	Access        state.Access
}

func testRequests() []request {
	requests := []request{{"a", "b", state.Read}, {"a", "c", state.Read}, {"c", "\x00", state.Read}}
	for _, key := range []string{"0", "a", "a/1", "a/2", "b", "c", "d"} {
		requests = append(requests, request{key, "", state.Read}, request{key, "", state.Write})
	}
	return requests
}

// The test changes a role at random, interrupts reconciles, and tries each access after every step.
func TestRoles_RandomChangesGiveTheDeclaredAccess(t *testing.T) {
	for i, minor := range minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(uint64(i), 0))
			role := newTestRole(t, minor)
			for range 25 {
				if random.IntN(3) == 0 { // Like an earlier release or etcdctl, this leaves duplicates.
					role.grant(randomPermissions(random)...)
				}
				role.changeTo(randomPermissions(random), random)
			}
		})
	}
}

// Every change of a role invalidates the JWTs of all clients, so an upgrade must not make one without need.
func TestRoles_HarmlessDuplicatesStay(t *testing.T) {
	t.Parallel()
	role := newTestRole(t, minors[0])
	key := state.Permission{Key: "a", Access: state.Read}
	prefix := state.Permission{Key: "a", RangeEnd: "b", Access: state.ReadWrite}
	role.grant(key, state.Permission{Key: "a", RangeEnd: "b", Access: state.Read}, prefix)
	role.c.change(role.pool, state.AuthStep{
		Change: state.RevokePermission, Role: "app", Permission: state.Permission{Key: "app/", RangeEnd: "app0"},
	})
	if steps := role.nextSteps([]state.Permission{key, prefix}); len(steps) > 0 {
		t.Errorf("got the steps %v, want none", steps)
	}
}

func randomPermissions(random *rand.Rand) (permissions []state.Permission) {
	for _, permission := range testRanges {
		permission.Access = []state.Access{state.Read, state.Write, state.ReadWrite}[random.IntN(3)]
		if random.IntN(2) == 0 {
			permissions = append(permissions, permission)
		}
	}
	return permissions
}

// testRole is the role app in a real etcd, with a client of its user.
type testRole struct {
	*testing.T
	c      *cluster
	pool   *etcd.Pool
	client *clientv3.Client
}

func newTestRole(t *testing.T, minor string) testRole {
	t.Helper()
	pool := newPool(t)
	c := newCluster(t, minor, 1)
	c.found(pool)
	c.turnOn(pool)
	pool.SetCredentials(c.withLogin(login("1", secrets[state.OperatorUser])))
	return testRole{T: t, c: c, pool: pool, client: c.as("app", secrets["app"])}
}

func (r testRole) grant(permissions ...state.Permission) {
	for _, permission := range permissions {
		r.c.change(r.pool, state.AuthStep{Change: state.GrantPermission, Role: "app", Permission: permission})
	}
}

// nextSteps returns what the next reconcile would do.
func (r testRole) nextSteps(wanted []state.Permission) []state.AuthStep {
	auth := state.Auth{Wanted: true, Roles: []state.AuthRole{{Name: "app", Permissions: wanted}}}
	auth.Store = r.c.ask(r.pool, etcd.AuthQuestion{})
	if batches := authplan.Batches(auth, nil); len(batches) > 0 {
		return batches[0]
	}
	return nil
}

// changeTo reconciles the role until no step is left, and checks the access during and after the change.
func (r testRole) changeTo(wanted []state.Permission, random *rand.Rand) {
	before := r.permitted()
	changedBy := map[request]state.AuthStep{}
	for reconciles := 0; ; reconciles++ {
		steps := r.nextSteps(wanted)
		if len(steps) == 0 {
			break
		}
		if reconciles == 10 {
			r.Fatalf("the role does not converge to %q: %v", wanted, steps)
		}
		if reconciles < 2 {
			steps = steps[:1+random.IntN(len(steps))]
		}
		for _, step := range steps {
			r.c.change(r.pool, step)
			for request, permitted := range r.permitted() {
				if _, known := changedBy[request]; !known && permitted != before[request] {
					changedBy[request] = step
				}
			}
		}
	}
	for request, permitted := range r.permitted() {
		if request.RangeEnd == "" && permitted != declares(wanted, request) {
			r.Fatalf("%q is permitted: %t, but the role should be %q", request, permitted, wanted)
		}
		if request.RangeEnd != "" && !permitted {
			continue // Grants come first, so an old and a new permission may briefly cover a range together.
		}
		if step, changed := changedBy[request]; changed && permitted == before[request] {
			r.Fatalf("%q is permitted before and after the change: %t, but not so after: %s", request, permitted, step)
		}
	}
}

// permitted tries each request.
func (r testRole) permitted() map[request]bool {
	results := map[request]bool{}
	for _, request := range testRequests() {
		operation := clientv3.OpGet(request.Key, clientv3.WithRange(request.RangeEnd), clientv3.WithSerializable())
		if request.Access == state.Write {
			operation = clientv3.OpPut(request.Key, "")
		}
		_, err := r.client.Do(r.Context(), operation)
		if err != nil && !errors.Is(err, rpctypes.ErrPermissionDenied) {
			r.Fatalf("%q: %v", request, err)
		}
		results[request] = err == nil
	}
	return results
}

// declares reports whether permissions allow a request for a single key.
func declares(permissions []state.Permission, r request) bool {
	return slices.ContainsFunc(permissions, func(p state.Permission) bool {
		inRange := r.Key > p.Key && (r.Key < p.RangeEnd || p.RangeEnd == "\x00")
		return (r.Key == p.Key || inRange) && (p.Access == r.Access || p.Access == state.ReadWrite)
	})
}
