package etcd

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"time"

	"go.etcd.io/etcd/api/v3/authpb"
	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"golang.org/x/crypto/bcrypt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/together"
)

// authTimeout bounds a call about users or roles.
const authTimeout = 10 * time.Second

// readers is how many users or roles are asked for at once, and provers how many passwords are tried, for proveFor at most: the
// rest is tried at the next look.
const (
	readers  = 8
	provers  = 2
	proveFor = 3 * time.Second
)

// AuthQuestion is what is known before users and roles are read.
type AuthQuestion struct {
	// UpToDateRevision is the revision as of which all was as asked for: nothing is read if it is still that.
	UpToDateRevision uint64
	// Passwords are those that users are to have.
	Passwords map[string]string
	// Proven is of whom it is known, as of a revision, whether etcd takes them.
	Proven   map[string]state.Proof
	ProvenAt uint64
}

// AuthStatus is whether etcd asks clients who they are, and how often its users and roles have changed. The question goes through
// the raft log, as all about users and roles do.
func (p *Pool) AuthStatus(ctx context.Context, address string) (enabled bool, revision uint64, err error) {
	err = p.call(ctx, address, "reading the authentication status", callTimeout, func(ctx context.Context, c *clientv3.Client) error {
		answer, err := c.AuthStatus(ctx)
		if err == nil {
			enabled, revision = answer.Enabled, answer.AuthRevision
		}
		return err
	})
	return enabled, revision, err
}

// AuthRevision returns the revision of users and roles, or 0 if authentication is disabled or no quorum responds.
func AuthRevision(ctx context.Context, endpoints []Endpoint) int64 {
	pool := NewPool()
	defer pool.Close()
	endpoints, _ = pool.withLeader(ctx, endpoints)
	for _, endpoint := range endpoints {
		if enabled, revision, err := pool.AuthStatus(ctx, endpoint.Address); err == nil && enabled {
			return int64(revision) //nolint:gosec // It is at most the time in microseconds.
		}
	}
	return 0
}

// ReadAuth reads users and roles, unless etcd asks clients who they are and nothing has changed. It tries the passwords of users that
// are there.
func (p *Pool) ReadAuth(ctx context.Context, address string, question AuthQuestion) (state.AuthStore, error) {
	var store state.AuthStore
	var err error
	if store.Enabled, store.Revision, err = p.AuthStatus(ctx, address); err != nil {
		return state.AuthStore{}, err
	}
	if store.Enabled && store.Revision == question.UpToDateRevision {
		return store, nil
	}
	if store.Users, err = p.users(ctx, address); err != nil {
		return state.AuthStore{}, err
	}
	if store.Roles, err = p.roles(ctx, address); err != nil {
		return state.AuthStore{}, err
	}
	store.Read = true
	if !store.Enabled {
		return store, nil
	}
	return store, p.checkPasswords(ctx, address, store, question)
}

// checkPasswords tries the passwords of users.
func (p *Pool) checkPasswords(ctx context.Context, address string, store state.AuthStore, question AuthQuestion) error {
	until := time.Now().Add(proveFor)
	return all(provers, len(store.Users), func(i int) (err error) {
		user := &store.Users[i]
		password, wanted := question.Passwords[user.Name]
		proof, known := question.Proven[user.Name]
		switch {
		case !wanted:
		case known && question.ProvenAt == store.Revision:
			user.Proof = proof
		case time.Now().Before(until):
			user.Proof, err = p.logsIn(ctx, address, user.Name, password)
		}
		return err
	})
}

// logsIn is whether etcd takes a password. Any other answer proves nothing.
func (p *Pool) logsIn(ctx context.Context, address, user, password string) (proof state.Proof, err error) {
	switch _, err = p.authenticate(ctx, address, UserPassword{User: user, Password: password}); {
	case err == nil:
		return state.ProofTaken, nil
	case errorContains(err, loginFailedText):
		return state.ProofRefused, nil
	}
	return state.ProofNone, fmt.Errorf("logging in as %s on %s: %w", user, URL(address), err)
}

func (p *Pool) users(ctx context.Context, address string) (users []state.AuthUser, err error) {
	err = p.call(ctx, address, "reading the users", authTimeout, func(ctx context.Context, c *clientv3.Client) error {
		list, err := c.UserList(ctx)
		if err != nil {
			return err
		}
		users = make([]state.AuthUser, len(list.Users))
		return all(readers, len(users), func(i int) error {
			answer, err := c.UserGet(ctx, list.Users[i])
			if err == nil {
				users[i] = state.AuthUser{Name: list.Users[i], Roles: answer.Roles}
			}
			return err
		})
	})
	return users, err
}

func (p *Pool) roles(ctx context.Context, address string) (roles []state.AuthRole, err error) {
	err = p.call(ctx, address, "reading the roles", authTimeout, func(ctx context.Context, c *clientv3.Client) error {
		list, err := c.RoleList(ctx)
		if err != nil {
			return err
		}
		roles = make([]state.AuthRole, len(list.Roles))
		return all(readers, len(roles), func(i int) error {
			answer, err := c.RoleGet(ctx, list.Roles[i])
			if err != nil {
				return err
			}
			roles[i].Name = list.Roles[i]
			for _, permission := range answer.Perm {
				roles[i].Permissions = append(roles[i].Permissions, state.Permission{
					Key: string(permission.Key), RangeEnd: string(permission.RangeEnd), Access: accessOf(permission.PermType),
				})
			}
			return nil
		})
	})
	return roles, err
}

// all does something for each of so many, several at once.
func all(atOnce, count int, do func(i int) error) error {
	errs := make([]error, count)
	var wg together.Group
	for first := range min(atOnce, count) {
		wg.Go(func() {
			for i := first; i < count; i += atOnce {
				errs[i] = do(i)
			}
		})
	}
	wg.Wait()
	return errors.Join(errs...)
}

var accesses = map[state.Access]authpb.Permission_Type{
	state.Read: authpb.Permission_READ, state.Write: authpb.Permission_WRITE, state.ReadWrite: authpb.Permission_READWRITE,
}

func accessOf(kind authpb.Permission_Type) state.Access {
	for access, known := range accesses {
		if known == kind {
			return access
		}
	}
	return state.Access(kind.String())
}

// ChangeAuth makes one change of users and roles. A change that is already there is fine, but for a user that is to be added: nobody
// knows its password.
func (p *Pool) ChangeAuth(ctx context.Context, address string, step state.AuthStep, password string) error {
	timeout := authTimeout
	if password != "" {
		timeout = loginTimeout // etcd hashes it.
	}
	return p.call(ctx, address, step.String(), timeout, func(ctx context.Context, c *clientv3.Client) (err error) {
		switch step.Change {
		case state.AddRole:
			_, err = c.RoleAdd(ctx, step.Role)
			return ignoreError(err, rpctypes.ErrRoleAlreadyExist)
		case state.RemoveRole:
			_, err = c.RoleDelete(ctx, step.Role)
			return ignoreError(err, rpctypes.ErrRoleNotFound)
		case state.GrantPermission:
			kind := clientv3.PermissionType(accesses[step.Permission.Access])
			_, err = c.RoleGrantPermission(ctx, step.Role, step.Permission.Key, step.Permission.RangeEnd, kind)
		case state.RevokePermission:
			_, err = c.RoleRevokePermission(ctx, step.Role, step.Permission.Key, step.Permission.RangeEnd)
			return ignoreError(err, rpctypes.ErrPermissionNotGranted)
		case state.EnableAuth:
			_, err = c.AuthEnable(ctx)
		case state.DisableAuth:
			_, err = c.AuthDisable(ctx)
		default:
			return changeUser(ctx, c, step, password)
		}
		return err
	})
}

func changeUser(ctx context.Context, c *clientv3.Client, step state.AuthStep, password string) (err error) {
	switch step.Change {
	case state.AddUser:
		return addUser(ctx, c, step, password)
	case state.RemoveUser:
		_, err = c.UserDelete(ctx, step.User)
		return ignoreError(err, rpctypes.ErrUserNotFound)
	case state.SetPassword:
		return setPassword(ctx, c, step, password)
	case state.GrantRole:
		_, err = c.UserGrantRole(ctx, step.User, step.Role)
	case state.RevokeRole:
		_, err = c.UserRevokeRole(ctx, step.User, step.Role)
		return ignoreError(err, rpctypes.ErrRoleNotGranted)
	default:
		return fmt.Errorf("unknown authentication change %s", step.Change)
	}
	return err
}

func addUser(ctx context.Context, c *clientv3.Client, step state.AuthStep, password string) (err error) {
	switch {
	case step.Login == state.LoginCertificate:
		_, err = c.UserAddWithOptions(ctx, step.User, "", &clientv3.UserAddOptions{NoPassword: true})
	case password == "":
		return fmt.Errorf("the password of user %s is unknown", step.User)
	default:
		_, err = c.UserAdd(ctx, step.User, password)
	}
	if err == nil && step.FastHash { // etcd accepts a hash only for an existing user.
		err = changePassword(ctx, c, step, password)
	}
	return err
}

// changePassword lets etcd hash a password, or sends a hash of the lowest cost. After any change of users, etcd's Go
// client logs in once for each request in flight, and slow hashes can make those logins outlast their deadlines.
func changePassword(ctx context.Context, c *clientv3.Client, step state.AuthStep, password string) error {
	if !step.FastHash {
		_, err := c.UserChangePassword(ctx, step.User, password)
		return err
	}
	hash, err := bcrypt.GenerateFromPassword([]byte(password), bcrypt.MinCost)
	if err != nil {
		return fmt.Errorf("hashing the password of user %s: %w", step.User, err)
	}
	_, err = clientv3.RetryAuthClient(c).UserChangePassword(ctx, &etcdserverpb.AuthUserChangePasswordRequest{
		Name: step.User, HashedPassword: base64.StdEncoding.EncodeToString(hash),
	})
	return clientv3.ContextError(ctx, err)
}

// setPassword changes a password, and makes the user again if etcd still does not take it: one that was made without a password
// never gets one.
func setPassword(ctx context.Context, c *clientv3.Client, step state.AuthStep, password string) error {
	if password == "" {
		return fmt.Errorf("the password of user %s is unknown", step.User)
	}
	if err := changePassword(ctx, c, step, password); err != nil {
		return err
	}
	if _, err := c.Authenticate(ctx, step.User, password); !errorContains(err, loginFailedText) {
		return err
	}
	if _, err := c.UserDelete(ctx, step.User); err != nil {
		return err
	}
	if _, err := c.UserAdd(ctx, step.User, password); err != nil {
		return err
	}
	for _, role := range slices.Sorted(slices.Values(step.Roles)) {
		if _, err := c.UserGrantRole(ctx, step.User, role); err != nil {
			return err
		}
	}
	return nil
}
