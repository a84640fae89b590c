package pki

import (
	"crypto/x509"
	"errors"
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// CheckIssuing issues a certificate and verifies it, to find the constraints of the CA that make it unusable. The
// result does not depend on the time.
func (a Authority) CheckIssuing(r Request, clientAuth bool) error {
	pair, err := a.Issue(r, a.Bundle[0].NotBefore)
	if err != nil {
		return err
	}
	leaf, err := ParseLeaf(pair)
	if err != nil {
		return err
	}
	return a.CheckIssued(leaf, clientAuth)
}

// CheckIssued verifies a certificate of this CA for server authentication, and optionally for client authentication,
// at the start of its validity.
func (a Authority) CheckIssued(leaf *x509.Certificate, clientAuth bool) error {
	verify := func(usage x509.ExtKeyUsage, name string) error {
		_, err := leaf.Verify(x509.VerifyOptions{
			Roots: a.Bundle.Pool(), KeyUsages: []x509.ExtKeyUsage{usage},
			CurrentTime: timeutil.Later(leaf.NotBefore, a.Bundle[0].NotBefore),
		})
		var invalid x509.CertificateInvalidError
		if errors.As(err, &invalid) && invalid.Reason == x509.IncompatibleUsage {
			return fmt.Errorf("the CA's extended key usage lacks %s: %w", name, err)
		}
		return err
	}
	if err := verify(x509.ExtKeyUsageServerAuth, "serverAuth"); err != nil || !clientAuth {
		return err
	}
	return verify(x509.ExtKeyUsageClientAuth, "clientAuth")
}
