package task

// Where an agent finds what it needs.
const (
	// ResultFile is where it leaves its [Result].
	ResultFile = "/run/etcd-agent/result"
	// ClientTLS has ca.crt, tls.crt and tls.key, by which it talks to members.
	ClientTLS = "/etc/etcd-agent/client-tls"
	// Login has username and password, by which etcd knows it.
	Login = "/etc/etcd-agent/login"
	// SourceTLS and SourceLogin have the same for an etcd outside; tls.crt and tls.key may be missing there.
	SourceTLS   = "/etc/etcd-agent/source-tls"
	SourceLogin = "/etc/etcd-agent/source-login"
	// StoreCredentials are those for the store.
	StoreCredentials = "/etc/etcd-agent/store-credentials" //nolint:gosec // A folder.
	// StoreCA has ca.crt, whom to trust for the store's certificate.
	StoreCA = "/etc/etcd-agent/store-ca"
	// StoreToken has token, by which the agent's service account proves itself to the store.
	StoreToken = "/etc/etcd-agent/store-token" //nolint:gosec // A folder.
	// Identity has identity.txt, a private key of age; or several files whose names end so, if there are several that it may be.
	Identity = "/etc/etcd-agent/identity"
	// Volume is the root of the volume that is the store.
	Volume = "/var/lib/etcd-agent/store"
	// SecondaryRoot precedes the paths above for the secondary store.
	SecondaryRoot = "/var/lib/etcd-agent/secondary"
	// Scratch is empty at first.
	Scratch = "/var/lib/etcd-agent/scratch"
	// Programs has the agent's own program where it runs in an image that lacks it.
	Programs = "/var/lib/etcd-agent/bin"
	// Data and WAL are where a member's volumes are mounted.
	Data = "/var/lib/etcd"
	WAL  = "/var/lib/etcd-wal"
	// Etcd is where images of etcd have etcd and etcdutl.
	Etcd = "/usr/local/bin"
)

// Keys of Secrets that agents read.
const (
	KeyCA       = "ca.crt"
	KeyIdentity = "identity.txt"
	KeyToken    = "token"
)

// ScratchLimitVariable is the environment variable with an archiver's limit for ephemeral storage, in bytes.
const ScratchLimitVariable = "ETCD_AGENT_SCRATCH_LIMIT"
