package observe

import (
	"crypto/sha256"
	"crypto/tls"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// operatorCredentials are the credentials by which the operator talks to the members of a cluster. Certificates are kept as they are sent: what a connection needs
// is made of them in a tenth of a millisecond, and takes several times the memory.
type operatorCredentials struct {
	// version stands for all of them.
	version [sha256.Size]byte
	own     tls.Certificate
	trusted []byte
	// isRoot is whether etcd takes the operator for root: by the common name of its certificate.
	isRoot bool
}

// credentials are those by which the operator talks to members; nil if it has none. All members of a cluster share them, also those that it has known since
// an earlier look.
func (o *Observer) credentials(c render.Cluster, planes []certificates.Plane) *operatorCredentials {
	for i := range planes {
		secret := planes[i].Secrets[c.OperatorSecret()]
		if secret == nil || planes[i].Trusted == nil {
			continue
		}
		pair, trusted := render.Pair(secret), planes[i].Trusted.PEM()
		version := sha256.Sum256(slices.Concat(pair.Certificate, pair.Key, trusted))
		known, _ := o.ownCredentials.Load(c.UID)
		if last, _ := known.(*operatorCredentials); last != nil && last.version == version {
			return last
		}
		if own, err := tls.X509KeyPair(pair.Certificate, pair.Key); err == nil {
			found := &operatorCredentials{version: version, own: own, trusted: trusted, isRoot: own.Leaf.Subject.CommonName == state.RootUser}
			found.own.Leaf = nil
			o.ownCredentials.Store(c.UID, found)
			return found
		}
	}
	return nil
}

// forMember gives the credentials for one member. It is dialed by its address, and has to prove its name by its certificate.
func (s *operatorCredentials) forMember(host string) *etcd.Credentials {
	return &etcd.Credentials{Version: host + string(s.version[:]), TLS: func() (*tls.Config, error) {
		trusted, err := pki.ParseBundle(s.trusted)
		if err != nil {
			return nil, err
		}
		return &tls.Config{
			MinVersion:         tls.VersionTLS12,
			Certificates:       []tls.Certificate{s.own},
			InsecureSkipVerify: true, //nolint:gosec // VerifyConnection does it.
			VerifyConnection:   func(state tls.ConnectionState) error { return trusted.Verify(state, host) },
		}, nil
	}}
}
