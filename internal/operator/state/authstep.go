package state

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// AuthStep is one change of etcd's users and roles. A step that is already done is no error.
type AuthStep struct {
	Change AuthChange
	User   string
	Role   string
	// Roles are those of a user whose password is set: it may have to be made again.
	Roles      []string
	Permission Permission
	Login      v1alpha1.AuthLogin
	// FastHash stores the password with the lowest bcrypt cost.
	FastHash bool
}

// AuthChange is what is changed.
type AuthChange string

// The changes.
const (
	AddRole          AuthChange = "AddRole"
	RemoveRole       AuthChange = "RemoveRole"
	GrantPermission  AuthChange = "GrantPermission"
	RevokePermission AuthChange = "RevokePermission"
	AddUser          AuthChange = "AddUser"
	RemoveUser       AuthChange = "RemoveUser"
	SetPassword      AuthChange = "SetPassword"
	GrantRole        AuthChange = "GrantRole"
	RevokeRole       AuthChange = "RevokeRole"
	EnableAuth       AuthChange = "EnableAuth"
	DisableAuth      AuthChange = "DisableAuth"
)

// String is the step for a person to read.
func (s AuthStep) String() string {
	switch s.Change {
	case AddRole:
		return "add role " + s.Role
	case RemoveRole:
		return "remove role " + s.Role
	case GrantPermission:
		return fmt.Sprintf("grant role %s %s access to %s", s.Role, s.Permission.Access, keys(s.Permission))
	case RevokePermission:
		return fmt.Sprintf("revoke the access of role %s to %s", s.Role, keys(s.Permission))
	case AddUser:
		return "add user " + s.User
	case RemoveUser:
		return "remove user " + s.User
	case SetPassword:
		return "set the password of user " + s.User
	case GrantRole:
		return fmt.Sprintf("grant user %s role %s", s.User, s.Role)
	case RevokeRole:
		return fmt.Sprintf("revoke role %[2]s from user %[1]s", s.User, s.Role)
	case EnableAuth:
		return "enable authentication"
	case DisableAuth:
		return "disable authentication"
	}
	return string(s.Change)
}

func keys(p Permission) string {
	if p.RangeEnd == "" {
		return fmt.Sprintf("%q", p.Key)
	}
	return fmt.Sprintf("%q to %q", p.Key, p.RangeEnd)
}
