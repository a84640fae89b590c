package migrate

import (
	"cmp"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

// sourceCertificateLife is how long the operator can log in to the source with the certificate that is issued for the migration.
const sourceCertificateLife = 90 * 24 * time.Hour

// credentials are how the source is queried.
type credentials struct {
	// trusted is nil without TLS.
	trusted      pki.Bundle
	certificate  pki.Pair
	rootPassword string
}

// readCredentials finds the source's root password and certificates, and sets the TLS modes and sources of the cluster.
func (s *source) readCredentials(ctx context.Context) (access credentials, err error) {
	if access.rootPassword, err = s.rootPassword(ctx); err != nil {
		return access, err
	}
	tls := &s.plan.Cluster.Spec.Security.TLS
	tls.Client.Mode, tls.Peer.Mode = v1alpha1.ClientTLSDisabled, v1alpha1.PeerTLSDisabled
	if s.settings["peer-cert-file"] != "" {
		tls.Peer.Mode = v1alpha1.PeerTLSRequired
		if tls.Peer.Source, err = s.peerCertificates(ctx); err != nil {
			return access, err
		}
	}
	if s.settings["cert-file"] == "" {
		return access, nil
	}
	if required, _ := strconv.ParseBool(s.settings["client-cert-auth"]); !required && s.settings["trusted-ca-file"] == "" {
		tls.Client.ClientCertificates = v1alpha1.ClientCertificatesDisabled
	}
	tls.Client.Mode = v1alpha1.ClientTLSRequired
	tls.Client.Source, err = s.clientCertificates(ctx, &access)
	return access, err
}

func (s *source) rootPassword(ctx context.Context) (string, error) {
	if s.RootSecret != "" {
		secret, err := s.secret(ctx, s.RootSecret)
		if err == nil && len(secret.Data[corev1.BasicAuthPasswordKey]) == 0 {
			err = fmt.Errorf("the Secret %s in --root-secret has no key %s", s.RootSecret, corev1.BasicAuthPasswordKey)
		}
		return string(secret.Data[corev1.BasicAuthPasswordKey]), err
	}
	password, _, err := s.file(ctx, s.settings["root-password-file"])
	return cmp.Or(s.settings["root-password"], strings.TrimRight(string(password), "\n")), err
}

// findCA returns the CAs in a setting, and the one whose key is in the same Secret or in --ca-secret.
func (s *source) findCA(ctx context.Context, flag string) (trusted pki.Bundle, ca *pki.Authority, err error) {
	text, siblings, err := s.file(ctx, s.settings[flag])
	if err != nil {
		return nil, nil, err
	}
	if trusted, err = pki.ParseBundle(text); err != nil {
		return nil, nil, fmt.Errorf("its %s %q is not a certificate that is mounted from a Secret or a ConfigMap: write the manifest by hand, see docs/migration.md",
			flag, s.settings[flag])
	}
	keys := slices.Collect(maps.Values(siblings))
	if s.CASecret != "" {
		given, err := s.secret(ctx, s.CASecret)
		if err != nil {
			return nil, nil, err
		}
		keys = slices.AppendSeq(keys, maps.Values(given.Data))
	}
	if flag == "cert-file" {
		if trusted = issuersOf(trusted, keys); trusted == nil {
			return nil, nil, errors.New("the CA of its server certificate is not in the same Secret: put it in a Secret, with its key if you have it, and pass --ca-secret")
		}
	}
	for _, certificate := range trusted {
		for _, key := range keys {
			if found, err := pki.ParseAuthority(pki.Pair{Certificate: pki.Bundle{certificate}.PEM(), Key: key}); err == nil && found.CanSign() {
				return trusted, &found, nil
			}
		}
	}
	return trusted, nil, nil
}

// issuersOf returns the certificates in some files that have signed a certificate of a chain.
func issuersOf(chain pki.Bundle, files [][]byte) (issuers pki.Bundle) {
	for _, file := range files {
		candidates, _ := pki.ParseBundle(file) // Other files are keys.
		for _, ca := range candidates {
			if slices.ContainsFunc(chain, func(c *x509.Certificate) bool { return c.CheckSignatureFrom(ca) == nil }) {
				issuers = issuers.With(ca)
			}
		}
	}
	return issuers
}

func (s *source) peerCertificates(ctx context.Context) (*v1alpha1.PeerCertificateSource, error) {
	_, ca, err := s.findCA(ctx, "peer-trusted-ca-file")
	switch {
	case err != nil:
		return nil, err
	case ca != nil:
		return &v1alpha1.PeerCertificateSource{CA: &v1alpha1.CertificateSecret{Name: s.addSecret("peer-issuer", pairData(ca.Pair, nil))}}, nil
	}
	name, err := s.require(ctx, "peer-certificate", "for server and client authentication, with the DNS name "+s.memberNames())
	return &v1alpha1.PeerCertificateSource{Secrets: &v1alpha1.PeerCertificateSecrets{Member: v1alpha1.CertificateSecret{Name: name}}}, err
}

func (s *source) clientCertificates(ctx context.Context, access *credentials) (from *v1alpha1.ClientCertificateSource, err error) {
	var ca *pki.Authority
	flag := "trusted-ca-file"
	if s.settings[flag] == "" {
		flag = "cert-file"
	}
	if access.trusted, ca, err = s.findCA(ctx, flag); err != nil {
		return nil, err
	}
	if ca != nil {
		from = &v1alpha1.ClientCertificateSource{CA: &v1alpha1.CertificateSecret{Name: s.addSecret("client-issuer", pairData(ca.Pair, nil))}}
		access.certificate, err = ca.Issue(pki.Request{CommonName: state.RootUser, Life: sourceCertificateLife}, time.Now())
	} else {
		from, err = s.givenClientCertificates(ctx, access)
	}
	s.plan.Cluster.Spec.Migration.Source.TLSSecret = &v1alpha1.SecretName{Name: s.addSecret("source-tls", pairData(access.certificate, access.trusted))}
	return from, err
}

// givenClientCertificates asks for the user's certificates. Until they exist, the source is queried with its own server certificate.
func (s *source) givenClientCertificates(ctx context.Context, access *credentials) (*v1alpha1.ClientCertificateSource, error) {
	names := "for server and client authentication, with the DNS names " + s.memberNames() + ", " + s.plan.Cluster.Name + "-client." + s.Namespace +
		".svc.<cluster domain> and those of spec.services.aliases"
	server, serverErr := s.require(ctx, "server-certificate", names)
	operator, operatorErr := s.require(ctx, "operator-certificate", "for client authentication, with the common name root")
	certificate, _, certificateErr := s.file(ctx, s.settings["cert-file"])
	key, _, keyErr := s.file(ctx, s.settings["key-file"])
	access.certificate = pki.Pair{Certificate: certificate, Key: key}
	if secret, err := s.secret(ctx, operator); err == nil {
		access.certificate = pki.Pair{Certificate: secret.Data[naming.KeyCertificate], Key: secret.Data[naming.KeyPrivate]}
	}
	secrets := &v1alpha1.ClientCertificateSecrets{Server: v1alpha1.CertificateSecret{Name: server}, Operator: v1alpha1.CertificateSecret{Name: operator}}
	return &v1alpha1.ClientCertificateSource{Secrets: secrets}, cmp.Or(serverErr, operatorErr, certificateErr, keyErr)
}

func (s *source) memberNames() string {
	return fmt.Sprintf("*.%s-peer.%s.svc.<cluster domain>", s.plan.Cluster.Name, s.Namespace)
}

// require returns the name of a certificate Secret, and lists it as required unless it exists.
func (s *source) require(ctx context.Context, suffix, purpose string) (string, error) {
	name := s.plan.Cluster.Name + "-" + suffix
	_, err := s.secret(ctx, name)
	if err != nil {
		s.plan.Required = append(s.plan.Required, fmt.Sprintf("Secret %s with ca.crt, tls.crt and tls.key from the source's CA, %s", name, purpose))
	}
	return name, client.IgnoreNotFound(err)
}

// keepAuthentication gives the cluster the source's root password and JWT signing key.
func (s *source) keepAuthentication(ctx context.Context, found state.SourceAuth, rootPassword string) error {
	spec := &s.plan.Cluster.Spec
	if found.RootPassword == state.ProofTaken {
		name := s.addSecret("root-password", map[string][]byte{corev1.BasicAuthUsernameKey: []byte(state.RootUser), corev1.BasicAuthPasswordKey: []byte(rootPassword)})
		spec.Security.Auth.Mode, spec.Security.Auth.RootSecret = v1alpha1.AuthEnabled, &v1alpha1.AuthSecret{Name: name}
		spec.Migration.Source.CredentialsSecret = &v1alpha1.SecretName{Name: name}
	}
	options := map[string]string{}
	for option := range strings.SplitSeq(s.settings["auth-token"], ",") {
		name, value, _ := strings.Cut(option, "=")
		options[name] = value
	}
	key, _, err := s.file(ctx, options["priv-key"])
	if key == nil {
		return err
	}
	spec.Security.Auth.Tokens.SigningKey = &v1alpha1.AuthSigningKey{
		Name: s.addSecret("signing-key", map[string][]byte{"key": key}), Key: "key", Method: options["sign-method"],
	}
	if ttl, err := time.ParseDuration(options["ttl"]); err == nil {
		setKey(&spec.Config, "auth-token-ttl", v1alpha1.ConfigValue(strconv.Itoa(int(ttl.Seconds()))))
	}
	return nil
}

func (s *source) addSecret(suffix string, data map[string][]byte) string {
	cluster := s.plan.Cluster.Name
	secret := &corev1.Secret{Data: data, ObjectMeta: metav1.ObjectMeta{
		Namespace: s.Namespace, Name: cluster + "-" + suffix, Labels: map[string]string{labelCreatedFor: cluster},
	}}
	s.plan.Secrets = append(s.plan.Secrets, secret)
	return secret.Name
}

func pairData(pair pki.Pair, trusted pki.Bundle) map[string][]byte {
	data := map[string][]byte{naming.KeyCertificate: pair.Certificate, naming.KeyPrivate: pair.Key}
	if trusted != nil {
		data[naming.KeyAuthority] = trusted.PEM()
	}
	return data
}
