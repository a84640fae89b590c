package v1alpha1

// AuthMode enables or disables etcd's authentication.
//
// +kubebuilder:validation:Enum=Disabled;Enabled
type AuthMode string

// Modes of etcd's authentication.
const (
	// AuthDisabled gives every client that can connect full access.
	AuthDisabled AuthMode = "Disabled"
	// AuthEnabled limits each user to the permissions of its roles.
	AuthEnabled AuthMode = "Enabled"
)

// AuthSpec declares etcd's users and roles (https://etcd.io/docs/v3.6/op-guide/authentication/rbac/). The operator reverts
// manual changes to them. It leaves users and roles unchanged that were never declared.
//
// +kubebuilder:validation:XValidation:rule=`!has(self.users) || self.users.all(u, !has(u.roles) || sets.contains(['root'] + (has(self.roles) ? self.roles.map(d, d.name) : []), u.roles))`,messageExpression=`'users: %s have roles that spec.security.auth.roles does not declare; declare them (root is built in)'.format([self.users.filter(u, has(u.roles) && !sets.contains(['root'] + (has(self.roles) ? self.roles.map(d, d.name) : []), u.roles)).map(u, u.name)])`
// +kubebuilder:validation:XValidation:rule=`has(self.mode) || !has(oldSelf.mode) || oldSelf.mode != 'Enabled'`,message=`authentication is enabled: add "mode: Enabled" to spec.security.auth to keep it, or "mode: Disabled" to turn it off`,fieldPath=".mode",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`has(self.mode) || (!has(self.users) || size(self.users) == 0 || oldSelf.hasValue() && has(oldSelf.value().users) && oldSelf.value().users == self.users) && (!has(self.roles) || size(self.roles) == 0 || oldSelf.hasValue() && has(oldSelf.value().roles)) && (!has(self.rootSecret) || oldSelf.hasValue() && has(oldSelf.value().rootSecret) && oldSelf.value().rootSecret == self.rootSecret)`,message=`users, roles and rootSecret have no effect without a mode: add "mode: Enabled" to spec.security.auth, or "mode: Disabled" to leave the cluster open`,fieldPath=".mode",reason=FieldValueRequired,optionalOldSelf=true
type AuthSpec struct {
	// Mode is Disabled (every client that can connect has full access) or Enabled. It can be changed on a running cluster.
	// Disabling it removes the users and roles that the operator created. Unset means Disabled, but it must be set together with
	// users, roles or rootSecret, and cannot be removed while it is Enabled.
	// +optional
	Mode AuthMode `json:"mode,omitempty"`

	// RootSecret contains the root password. Defaults to a generated Secret <cluster>-root. Changing the Secret
	// changes the password in etcd. Unless it names the default, the field cannot be removed while authentication stays enabled.
	// +optional
	RootSecret *AuthSecret `json:"rootSecret,omitempty"`

	// Roles are sets of permissions. The built-in role root has full access.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=100
	// +optional
	Roles []AuthRole `json:"roles,omitempty"`

	// Users other than root.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=100
	// +optional
	Users []AuthUser `json:"users,omitempty"`

	// Tokens configures the tokens that etcd issues for password logins. A change triggers a rolling update.
	// +optional
	Tokens AuthTokens `json:"tokens,omitzero"`
}

// AuthTokenType is the type of token that etcd issues.
//
// +kubebuilder:validation:Enum=JWT;Simple
type AuthTokenType string

// Token types.
const (
	// AuthTokenJWT is a signed token that stays valid when members restart.
	AuthTokenJWT AuthTokenType = "JWT"
	// AuthTokenSimple is a token that members keep in memory and lose when they restart.
	AuthTokenSimple AuthTokenType = "Simple"
)

// AuthTokens configures login tokens.
//
// +kubebuilder:validation:XValidation:rule="!has(self.signingKey) || !has(self.type) || self.type == 'JWT'",message="tokens.signingKey requires the type JWT"
type AuthTokens struct {
	// Type is JWT or Simple. If unset, a cluster created with authentication or users gets JWT, and a running cluster keeps its type.
	// +optional
	Type AuthTokenType `json:"type,omitempty"`

	// KeyVersion rotates the JWT signing key when it changes, which revokes all tokens.
	// +kubebuilder:validation:Minimum=0
	// +optional
	KeyVersion int32 `json:"keyVersion,omitempty"`

	// SigningKey is your own JWT signing key, such as the key of an etcd that is migrated. The operator copies it once for each
	// keyVersion. By default, it generates a key.
	// +optional
	SigningKey *AuthSigningKey `json:"signingKey,omitempty"`
}

// AuthSigningKey selects a JWT signing key in a Secret in the same namespace.
type AuthSigningKey struct {
	// Name of the Secret.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +required
	Name string `json:"name"`

	// Key of the private key in the Secret.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +required
	Key string `json:"key"`

	// Method is the signing method.
	// +kubebuilder:default=RS256
	// +kubebuilder:validation:Enum=RS256;RS384;RS512;PS256;PS384;PS512;ES256;ES384;ES512;HS256;HS384;HS512
	// +optional
	Method string `json:"method,omitempty"`
}

// AuthSecret names a Secret in the same namespace with a password in the key password.
type AuthSecret struct {
	// Name of the Secret.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +required
	Name string `json:"name"`

	// Key of the password in the Secret. Defaults to password.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[-._a-zA-Z0-9]+$`
	// +optional
	Key string `json:"key,omitempty"`
}

// AuthName is the name of a user or of a role.
//
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=64
// +kubebuilder:validation:Pattern=`^[A-Za-z0-9]([-A-Za-z0-9._@]*[A-Za-z0-9])?$`
type AuthName string

// AuthRole is a set of permissions.
type AuthRole struct {
	// Name of the role.
	// +kubebuilder:validation:XValidation:rule=`self != 'root'`,message="roles must not declare root: it is built in, and users can refer to it by name"
	// +required
	Name AuthName `json:"name"`

	// Permissions on keys. All other access is denied.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +optional
	Permissions []AuthPermission `json:"permissions,omitempty"`
}

// AuthAccess is the type of access that a permission grants.
//
// +kubebuilder:validation:Enum=Read;Write;ReadWrite
type AuthAccess string

// Types of access.
const (
	AuthRead      AuthAccess = "Read"
	AuthWrite     AuthAccess = "Write"
	AuthReadWrite AuthAccess = "ReadWrite"
)

// AuthPermission grants access to keys.
//
// +kubebuilder:validation:XValidation:rule=`[has(self.key), has(self.prefix), has(self.range)].filter(x, x).size() == 1`,message="roles[].permissions must each have exactly one of key, prefix and range; all keys are prefix \"\""
type AuthPermission struct {
	// Access is Read, Write (which includes deletion) or ReadWrite.
	// +required
	Access AuthAccess `json:"access"`

	// Key is one key.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +optional
	Key *string `json:"key,omitempty"`

	// Prefix matches all keys that start with it. An empty prefix matches all keys.
	// +kubebuilder:validation:MaxLength=512
	// +optional
	Prefix *string `json:"prefix,omitempty"`

	// Range matches a range of keys.
	// +optional
	Range *AuthRange `json:"range,omitempty"`
}

// AuthRange is a range of keys in byte order.
//
// +kubebuilder:validation:XValidation:rule=`!has(self.end) || self.start < self.end`,messageExpression=`'roles[].permissions[].range.end is %s, must come after start %s, in the order of their bytes'.format([self.end, self.start])`
type AuthRange struct {
	// Start is the first key of the range.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +required
	Start string `json:"start"`

	// End is the first key after the range. If unset, the range includes all keys from start.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +optional
	End *string `json:"end,omitempty"`
}

// AuthUser is an etcd user. A user without a password authenticates with the common name of its certificate.
//
// +kubebuilder:validation:XValidation:rule=`has(self.passwordSecret) || self.name.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')`,messageExpression=`'users[].name is %s, must be lower-case letters, digits, - and . without passwordSecret: it is part of the name of a Secret'.format([self.name])`
type AuthUser struct {
	// Name of the user.
	// +kubebuilder:validation:XValidation:rule=`!(self in ['root', 'etcd-operator', 'etcd-server'])`,messageExpression=`'users must not have %s: root, etcd-operator and etcd-server belong to the operator'.format([self])`
	// +required
	Name AuthName `json:"name"`

	// Roles of the user: names from spec.security.auth.roles, or root.
	// +listType=set
	// +kubebuilder:validation:MaxItems=16
	// +optional
	Roles []AuthName `json:"roles,omitempty"`

	// PasswordSecret contains the user's password. Changing the Secret changes the password in etcd. If unset, the user
	// authenticates with a certificate, which the operator issues in the Secret <cluster>-user-<name>-tls, or <cluster>-client-tls
	// for the user client.
	// +optional
	PasswordSecret *AuthPasswordSecret `json:"passwordSecret,omitempty"`
}

// AuthPasswordSecret selects a password in a Secret in the same namespace.
type AuthPasswordSecret struct {
	// Name of the Secret.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +required
	Name string `json:"name"`

	// Key of the password in the Secret.
	// +kubebuilder:default=password
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +optional
	Key string `json:"key,omitempty"`
}
