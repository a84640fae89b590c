package auth

import (
	"context"
	"fmt"
	"maps"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	authplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

const passwordUsers = 50

// liveAuth reconciles the users and roles of a real etcd.
type liveAuth struct {
	*etcd.Pool
	t       *testing.T
	state   *State
	address string
	root    *clientv3.Client
	logins  *atomic.Int32
	// beforeChange runs before each change of the operator.
	beforeChange func(state.AuthStep)
}

func newLiveAuth(t *testing.T, minor string) *liveAuth {
	t.Helper()
	member := etcdtest.Run(t, minor, etcdtest.Settings{Flags: []string{"--bcrypt-cost=4"}})
	member.Ready(t)
	l := &liveAuth{Pool: etcd.NewPool(), t: t, beforeChange: func(state.AuthStep) {}}
	t.Cleanup(l.Close)
	l.root, _ = member.EnableAuth(t)
	l.address, l.logins = etcdtest.DelayLogins(t, member.Endpoint, 0)
	login := &etcd.Login{Version: "1", Users: []etcd.UserPassword{{User: "root", Password: "test"}}}
	l.SetCredentials([]etcd.Endpoint{{Address: l.address, Login: login}})
	l.state = &State{Auth: state.Auth{Wanted: true, Roles: []state.AuthRole{{Name: "app"}}}, Passwords: map[string]string{}}
	for i := range passwordUsers {
		user := state.AuthUser{Name: fmt.Sprint("u", i), Login: state.LoginPassword, Password: true, Roles: []string{"app"}}
		l.state.Users, l.state.Passwords[user.Name] = append(l.state.Users, user), "first"
	}
	l.settle()
	return l
}

func (l *liveAuth) ChangeAuth(ctx context.Context, address string, step state.AuthStep, password string) error {
	l.beforeChange(step)
	return l.Pool.ChangeAuth(ctx, address, step, password)
}

func (l *liveAuth) check(_ any, err error) {
	l.t.Helper()
	if err != nil {
		l.t.Fatal(err)
	}
}

// settle reconciles until all passwords are verified and no change is left. It returns the number of logins.
func (l *liveAuth) settle() int32 {
	l.t.Helper()
	l.logins.Store(0)
	reader := &Reader{Reader: &kube.Reader{Now: time.Now}, Etcd: l}
	for range 100 {
		auth := reader.queryStore(l.t.Context(), state.Report{}, l.state, l.address)
		if !auth.Known {
			l.t.Fatal(auth.Error)
		}
		if batches := authplan.Batches(auth, nil); len(batches) > 0 {
			change := authplan.ChangeAuth{Enabled: true, Revision: auth.Store.Revision, Steps: batches[0]}
			l.check(nil, Change(l.t.Context(), l, l.address, change, l.state.Passwords, &l.state.Proofs))
		} else if !authplan.MayAcceptOldPasswords(auth, nil) {
			return l.logins.Load()
		}
	}
	l.t.Fatal("users and roles do not settle")
	return 0
}

func (l *liveAuth) wantPermissions(prefix string) {
	l.state.Roles[0].Permissions = nil
	for i := range 100 {
		permission := state.Permission{Key: fmt.Sprint(prefix, i), Access: state.Read}
		l.state.Roles[0].Permissions = append(l.state.Roles[0].Permissions, permission)
	}
}

func TestProofs_SurviveOnlyTheOperatorsOwnChanges(t *testing.T) {
	for _, minor := range []string{"3.5", "3.6", "3.7"} {
		t.Run(minor, func(t *testing.T) {
			l := newLiveAuth(t, minor)
			l.wantPermissions("/a/")
			if logins := l.settle(); logins > 0 {
				t.Errorf("changing permissions took %d logins", logins)
			}

			before := &State{Passwords: maps.Clone(l.state.Passwords), Proofs: l.state.Proofs}
			for user := range l.state.Passwords {
				l.state.Passwords[user] = "second"
			}
			l.state.remember(before)
			if logins := l.settle(); logins > 3*passwordUsers {
				t.Errorf("changing %d passwords took %d logins", passwordUsers, logins)
			}
			l.check(l.root.Authenticate(t.Context(), "u7", "second"))

			l.wantPermissions("/b/")
			l.beforeChange = func(step state.AuthStep) {
				if step.Permission.Key == "/b/50" {
					l.check(l.root.UserChangePassword(t.Context(), "u7", "manual"))
				}
			}
			l.settle()
			l.check(l.root.Authenticate(t.Context(), "u7", "second"))
		})
	}
}

// Deleting the role makes two revocations redundant, so the revision grows by as much as the operator's batch has steps.
func TestProofs_RedundantChangesHideNoManualPassword(t *testing.T) {
	l := newLiveAuth(t, "3.6")
	l.state.Users[0].Roles, l.state.Users[1].Roles = nil, nil
	l.beforeChange = func(state.AuthStep) {
		l.beforeChange = func(state.AuthStep) {}
		l.check(l.root.RoleDelete(t.Context(), "app"))
		l.check(l.root.UserChangePassword(t.Context(), "u7", "manual"))
	}
	l.settle()
	l.check(l.root.Authenticate(t.Context(), "u7", "first"))
}
