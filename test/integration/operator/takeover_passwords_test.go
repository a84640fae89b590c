//go:build integration

package operator

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

// prepareWithoutCertificates runs a cluster whose clients have TLS and a password, but no certificate.
func (s *scene) prepareWithoutCertificates(string) {
	s.become(rootLogin)
	s.running(1, longLivedTLS, authOn, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Security.TLS.Client.ClientCertificates = v1alpha1.ClientCertificatesDisabled
	})
	s.secures("authentication is enabled")
	s.sealed()
}

// checkWithoutCertificates checks that a password is still sufficient and still required.
func (s *scene) checkWithoutCertificates(release string) {
	s.login = rootLogin
	s.takeOver(release, func() { s.secures("authentication is enabled") })
	endpoint := s.cluster().Status.Endpoints[1]
	s.eventually("a password suffices", patience, func() error { return s.readWithoutCertificate(endpoint, *rootLogin) })
	if s.readWithoutCertificate(endpoint, login{}) == nil {
		s.Error(guarantee.Marker + "a client with neither a certificate nor a password has read a key")
	}
}
