package plan

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func TestDescribeSteps_NamesRemovalsFirst(t *testing.T) {
	steps := append(slices.Repeat([]state.AuthStep{{Change: state.AddRole, Role: "app"}}, 10),
		state.AuthStep{Change: state.RemoveRole, Role: "shop"}, state.AuthStep{Change: state.RemoveUser, User: "shop"})
	if got := describeSteps(steps); !strings.HasPrefix(got, "remove user shop, remove role shop, add role app") {
		t.Errorf("got %q", got)
	}
	if steps[0].Change != state.AddRole {
		t.Error("the order of the steps has changed, so a client could lose access in between")
	}
}
