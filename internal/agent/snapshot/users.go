package snapshot

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/authpb"
	"google.golang.org/protobuf/proto"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Buckets in etcd's database (server/storage/schema/bucket.go).
var (
	usersBucket = []byte("authUsers")
	rolesBucket = []byte("authRoles")
)

// removedSince returns the users and roles that the spec had at the time of the backup and no longer has, and the users
// that must have no password. The spec of a cluster with another name does not show what was removed.
func removedSince(m Manifest, now *task.Declared) (removed task.Declared, err error) {
	if now == nil {
		return removed, nil
	}
	removed.WithoutPassword = now.WithoutPassword
	if now.Cluster != m.Cluster.Name || len(m.Spec) == 0 {
		return removed, nil
	}
	var then struct {
		Security struct {
			Auth struct {
				Mode         string
				Users, Roles []struct{ Name string }
			}
		}
	}
	if err := json.Unmarshal(m.Spec, &then); err != nil {
		return removed, fmt.Errorf("reading the spec in the manifest of backup %q: %w", m.Name, err)
	}
	auth := then.Security.Auth
	if auth.Mode != "Enabled" {
		return removed, nil // The operator had not created them.
	}
	for _, user := range auth.Users {
		if !slices.Contains(now.Users, user.Name) {
			removed.Users = append(removed.Users, user.Name)
		}
	}
	for _, role := range auth.Roles {
		if !slices.Contains(now.Roles, role.Name) {
			removed.Roles = append(removed.Roles, role.Name)
		}
	}
	return removed, nil
}

// deleteUsersAndRoles deletes users, roles and passwords from a database that no etcd has open. Like etcd, it also
// revokes the roles from the remaining users. The auth revision stays, so the JWTs of those users remain valid.
func deleteUsersAndRoles(database string, removed task.Declared) (err error) {
	if len(removed.Users)+len(removed.Roles)+len(removed.WithoutPassword) == 0 {
		return nil
	}
	db, err := OpenSnapshot(database)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	return db.Update(func(tx *bbolt.Tx) (err error) {
		users, roles := tx.Bucket(usersBucket), tx.Bucket(rolesBucket)
		if users == nil || roles == nil {
			return nil
		}
		for _, name := range removed.Users {
			err = errors.Join(err, users.Delete([]byte(name)))
		}
		for _, name := range removed.Roles {
			err = errors.Join(err, roles.Delete([]byte(name)))
		}
		return errors.Join(err, updateUsers(users, removed))
	})
}

// updateUsers revokes the removed roles and passwords.
func updateUsers(users *bbolt.Bucket, removed task.Declared) error {
	isRevoked := func(role string) bool { return slices.Contains(removed.Roles, role) }
	changed := map[string][]byte{} // A bucket must not change during ForEach.
	err := users.ForEach(func(name, row []byte) (err error) {
		var user authpb.User
		if err := proto.Unmarshal(row, &user); err != nil {
			return fmt.Errorf("reading user %s: %w", name, err)
		}
		losesPassword := slices.Contains(removed.WithoutPassword, string(name))
		if losesPassword {
			user.Password = nil
			user.Options = &authpb.UserAddOptions{NoPassword: true}
		}
		if losesPassword || slices.ContainsFunc(user.Roles, isRevoked) {
			user.Roles = slices.DeleteFunc(user.Roles, isRevoked)
			changed[string(name)], err = proto.Marshal(&user)
		}
		return err
	})
	for name, row := range changed {
		err = errors.Join(err, users.Put([]byte(name), row))
	}
	return err
}
