package preview

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

type countedAuthReads struct {
	observe.Etcd
	reads int
}

func (c *countedAuthReads) ReadAuth(ctx context.Context, address string, q etcd.AuthQuestion) (state.AuthStore, error) {
	c.reads++
	return c.Etcd.ReadAuth(ctx, address, q)
}

func TestPlay_ReadsRolesIndependentlyOfTheirSize(t *testing.T) {
	reads := func(roles, permissions int) int {
		p, err := begin(t.Context(), nothing(t), nil, demo(func(s *spec) {
			s.Security.Auth.Mode = v1alpha1.AuthEnabled
			for r := range roles {
				role := v1alpha1.AuthRole{Name: v1alpha1.AuthName(fmt.Sprint("r", r))}
				for i := range permissions {
					role.Permissions = append(role.Permissions, v1alpha1.AuthPermission{Key: new(fmt.Sprint("/", i)), Access: "Read"})
				}
				s.Security.Auth.Roles = append(s.Security.Auth.Roles, role)
			}
		}))
		if err != nil {
			t.Fatal(err)
		}
		counted := &countedAuthReads{Etcd: p.reader.Etcd}
		p.reader.Etcd = counted
		if err := p.run(t.Context()); err != nil || !p.found.Settled {
			t.Fatalf("%v: %s", err, p.found.Outcome)
		}
		if granted := strings.Count(p.found.told(), "grant role"); granted != roles*permissions {
			t.Errorf("the preview grants %d of %d permissions", granted, roles*permissions)
		}
		return counted.reads
	}
	if few, many := reads(1, 1), reads(100, 100); many > few+5 {
		t.Errorf("read the roles %d times for 10,000 permissions, and %d times for one", many, few)
	}
}
