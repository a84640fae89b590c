package snapshot_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

func TestFill_DropsUsersAndRolesRemovedFromSpec(t *testing.T) {
	s, _ := volume(t)
	source := startMember(t, "3.6", t.TempDir())
	for _, name := range []string{"kept", "removed", "undeclared"} {
		_, userErr := source.UserAdd(t.Context(), name, "secret")
		_, roleErr := source.RoleAdd(t.Context(), name)
		if err := errors.Join(userErr, roleErr); err != nil {
			t.Fatal(err)
		}
	}
	for _, role := range []string{"kept", "removed"} {
		if _, err := source.UserGrantRole(t.Context(), "undeclared", role); err != nil {
			t.Fatal(err)
		}
	}
	request := source.request("one")
	spec, err := json.Marshal(v1alpha1.EtcdClusterSpec{Security: v1alpha1.SecuritySpec{Auth: v1alpha1.AuthSpec{
		Mode: v1alpha1.AuthEnabled, Users: []v1alpha1.AuthUser{{Name: "kept"}, {Name: "removed"}}, Roles: []v1alpha1.AuthRole{{Name: "kept"}, {Name: "removed"}},
	}}})
	if err != nil {
		t.Fatal(err)
	}
	request.Spec = spec
	made := take(t, s, request)
	for cluster, want := range map[string]string{
		made.Cluster.Name: "users [kept undeclared], roles [kept undeclared], granted [kept]",
		"clone":           "users [kept removed undeclared], roles [kept removed undeclared], granted [kept removed]",
	} {
		target := targets(t, source.programs)[0]
		target.InitialCluster = map[string][]string{target.Member: target.InitialCluster[target.Member]}
		target.Auth.Declared = &task.Declared{Cluster: cluster, Users: []string{"kept"}, Roles: []string{"kept"}}
		if err := errors.Join(snapshot.Fill(t.Context(), s, made, "", target), snapshot.Swap(t.Context(), target)); err != nil {
			t.Fatal(err)
		}
		restored := startFilled(t, "3.6", []snapshot.Target{target})[0]
		users, usersErr := restored.UserList(t.Context())
		roles, rolesErr := restored.RoleList(t.Context())
		user, userErr := restored.UserGet(t.Context(), "undeclared")
		if err := errors.Join(usersErr, rolesErr, userErr); err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprintf("users %v, roles %v, granted %v", users.Users, roles.Roles, user.Roles); got != want {
			t.Errorf("cluster %s has %s, want %s", cluster, got, want)
		}
	}
}

func TestFill_RemovesThePasswordOfACertificateUser(t *testing.T) {
	for _, minor := range etcdtest.Minors {
		t.Run(minor, func(t *testing.T) {
			s, _ := volume(t)
			source := startMember(t, minor, t.TempDir())
			for _, name := range []string{"root", "web"} {
				_, addErr := source.UserAdd(t.Context(), name, "secret")
				_, grantErr := source.UserGrantRole(t.Context(), name, "root")
				if err := errors.Join(addErr, grantErr); err != nil {
					t.Fatal(err)
				}
			}
			made := take(t, s, source.request("one"))
			target := targets(t, source.programs)[0]
			target.InitialCluster = map[string][]string{target.Member: target.InitialCluster[target.Member]}
			target.Auth.Declared = &task.Declared{Cluster: "clone", WithoutPassword: []string{"web", "absent"}}
			err := errors.Join(snapshot.Fill(t.Context(), s, made, "", target), snapshot.Swap(t.Context(), target))
			if err != nil {
				t.Fatal(err)
			}
			restored := startFilled(t, minor, []snapshot.Target{target})[0]
			if user, err := restored.UserGet(t.Context(), "web"); err != nil || len(user.Roles) != 1 {
				t.Fatalf("the user has lost its role: %v, %v", user, err)
			}
			if _, err := restored.AuthEnable(t.Context()); err != nil {
				t.Fatal(err)
			}
			for name, want := range map[string]bool{"root": true, "web": false} {
				if _, err := restored.Authenticate(t.Context(), name, "secret"); (err == nil) != want {
					t.Errorf("logging in as %s: %v", name, err)
				}
			}
		})
	}
}
