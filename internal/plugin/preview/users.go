package preview

import (
	"context"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// users are etcd's users and roles. At the beginning they are those that the spec has declared so far, if the operator looks after them.
type users struct{ state.AuthStore }

func usersOf(cluster *v1alpha1.EtcdCluster) users {
	store := state.AuthStore{Revision: 1}
	if said := cluster.Status.Auth; said != nil {
		declared := resources.Cluster{EtcdCluster: cluster}
		store.Enabled, store.Revision = said.Mode == v1alpha1.AuthEnabled, uint64(max(said.Revision, 1))
		store.Users, store.Roles = auth.AuthUsers(declared), auth.AuthRoles(declared)
		store.Roles = append(store.Roles, state.AuthRole{Name: state.RootRole})
	}
	return users{store}
}

// ReadAuth implements observe.Etcd. All passwords are taken for right.
func (m *members) ReadAuth(_ context.Context, _ string, question etcd.AuthQuestion) (state.AuthStore, error) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	store := m.users.AuthStore
	if store.Enabled && store.Revision == question.UpToDateRevision {
		store.Users, store.Roles = nil, nil
		return store, nil
	}
	store.Read, store.Users, store.Roles = true, nil, nil
	for _, user := range m.users.Users {
		known := state.AuthUser{Name: user.Name, Roles: slices.Clone(user.Roles)}
		if _, has := question.Passwords[user.Name]; has && store.Enabled {
			known.Proof = state.ProofTaken
		}
		store.Users = append(store.Users, known)
	}
	for _, role := range m.users.Roles {
		store.Roles = append(store.Roles, state.AuthRole{Name: role.Name, Permissions: slices.Clone(role.Permissions)})
	}
	return store, nil
}

// AuthStatus implements act.Etcd.
func (m *members) AuthStatus(context.Context, string) (enabled bool, revision uint64, err error) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	return m.users.Enabled, m.users.Revision, nil
}

// ChangeAuth implements act.Etcd.
func (m *members) ChangeAuth(_ context.Context, _ string, step state.AuthStep, _ string) error {
	m.applyAuth(step)
	return nil
}

func (m *members) applyAuth(steps ...state.AuthStep) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	for _, step := range steps {
		m.users.Revision++
		m.users.change(step)
	}
}

func (u *users) change(step state.AuthStep) {
	withName := func(role state.AuthRole) bool { return role.Name == step.Role }
	switch step.Change {
	case state.EnableAuth, state.DisableAuth:
		u.Enabled = step.Change == state.EnableAuth
	case state.AddRole:
		if !slices.ContainsFunc(u.Roles, withName) {
			u.Roles = append(u.Roles, state.AuthRole{Name: step.Role})
		}
	case state.RemoveRole:
		u.Roles = slices.DeleteFunc(u.Roles, withName)
	case state.GrantPermission, state.RevokePermission:
		i := slices.IndexFunc(u.Roles, withName)
		if i < 0 {
			return
		}
		role := &u.Roles[i]
		role.Permissions = slices.DeleteFunc(slices.Clone(role.Permissions), func(p state.Permission) bool {
			return p.Key == step.Permission.Key && p.RangeEnd == step.Permission.RangeEnd
		})
		if step.Change == state.GrantPermission {
			role.Permissions = append(role.Permissions, step.Permission)
		}
	default:
		u.changeUser(step)
	}
}

func (u *users) changeUser(step state.AuthStep) {
	i := slices.IndexFunc(u.Users, func(user state.AuthUser) bool { return user.Name == step.User })
	switch {
	case step.Change == state.AddUser && i < 0:
		u.Users = append(u.Users, state.AuthUser{Name: step.User})
	case i < 0:
	case step.Change == state.RemoveUser:
		u.Users = slices.Delete(u.Users, i, i+1)
	case step.Change == state.GrantRole:
		u.Users[i].Roles = append(slices.Clone(u.Users[i].Roles), step.Role)
	case step.Change == state.RevokeRole:
		u.Users[i].Roles = slices.DeleteFunc(slices.Clone(u.Users[i].Roles), func(role string) bool { return role == step.Role })
	}
}
