package migration

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Etcd probes the source of a migration.
type Etcd interface {
	ProbeAuth(ctx context.Context, address, rootPassword string) state.SourceAuth
	ProbePeer(ctx context.Context, peerURL, address string, own []tls.Certificate, trusted *x509.CertPool) (state.PeerFault, error)
	HasV2Data(ctx context.Context, endpoint etcd.Endpoint) (bool, error)
	Resolve(ctx context.Context, host string) []string
}

// Reader reads the source and the aliases of a cluster. The cluster controller calls it during its own reconcile, because the members of the
// source count for the quorum.
type Reader struct {
	*kube.Reader
	Etcd Etcd
}

// Source is the etcd in spec.migration, before it is queried.
type Source struct {
	// Endpoints are empty once the migration has completed: the source's names then lead to this cluster, and its Secrets may be gone.
	Endpoints []etcd.Endpoint
	migration state.Migration
}

// NewSource returns the source for a caller that reaches its members through other endpoints than those of the spec.
func NewSource(c resources.Cluster, set *appsv1.StatefulSet, endpoints []etcd.Endpoint) Source {
	return Source{Endpoints: endpoints, migration: state.Migration{Stage: state.StageJoin, StatefulSet: observeStatefulSet(c, set)}}
}

// Source reads the StatefulSet and the credentials of the source.
func (r *Reader) Source(ctx context.Context, c resources.Cluster) (source Source, err error) {
	spec := c.Spec.Migration
	if spec == nil {
		return source, nil
	}
	source.migration.Stage = state.MigrationStage(cmp.Or(spec.Stage, v1alpha1.MigrationJoin))
	var podIPs map[string]string
	if source.migration.StatefulSet, podIPs, err = r.statefulSet(ctx, c); err != nil || !c.Lifecycle().Migrating() {
		return source, err
	}
	access, fault, err := r.access(ctx, c)
	if source.migration.Error = fault; err != nil || fault != "" {
		return source, err
	}
	for _, endpoint := range spec.Source.Endpoints {
		location, err := url.Parse(string(endpoint))
		if err != nil {
			return source, fmt.Errorf("parsing spec.migration.source.endpoints: %w", err)
		}
		location.Host = net.JoinHostPort(location.Hostname(), cmp.Or(location.Port(), strconv.Itoa(naming.ClientPort)))
		// The name of the last pod moves to the new members while its member is still listed.
		host := podIPs[firstLabels(location.Hostname(), 2)]
		if host == "" {
			host = r.qualify(ctx, c, location.Hostname())
		}
		source.Endpoints = append(source.Endpoints, access.endpoint(c, location, net.JoinHostPort(host, location.Port())))
	}
	return source, nil
}

func firstLabels(host string, count int) string {
	labels := strings.Split(host, ".")
	return strings.Join(labels[:min(count, len(labels))], ".")
}

// qualify applies the DNS search path of the cluster's pods to a host name. The operator's own path starts with another namespace.
func (r *Reader) qualify(ctx context.Context, c resources.Cluster, host string) string {
	if net.ParseIP(host) != nil || strings.HasSuffix(host, ".") || strings.Contains(host+".", ".svc.") {
		return host
	}
	if local := fmt.Sprintf("%s.%s.svc.%s.", host, c.Namespace, c.Domain); len(r.Etcd.Resolve(ctx, local)) > 0 {
		return local
	}
	return host
}

// access are the credentials of the source.
type access struct {
	// trusted is nil without TLS, and client is empty without a client certificate.
	trusted pki.Bundle
	client  pki.Pair
	login   *etcd.Login
}

// access reads the Secrets of the source. fault says what is wrong with them.
func (r *Reader) access(ctx context.Context, c resources.Cluster) (a access, fault string, err error) {
	source := c.Spec.Migration.Source
	if named := source.TLSSecret; named != nil {
		secret, err := r.Secret(ctx, c, named.Name)
		if secret == nil {
			return a, fmt.Sprintf("Secret %s in spec.migration.source.tlsSecret does not exist", named.Name), err
		}
		a.client = pki.Pair{Certificate: secret.Data[naming.KeyCertificate], Key: secret.Data[naming.KeyPrivate]}
		if a.trusted, err = pki.ParseBundle(secret.Data[naming.KeyAuthority]); err == nil && len(a.client.Certificate) > 0 {
			_, err = pki.ParseLeaf(a.client)
		}
		if err != nil {
			return a, fmt.Sprintf("Secret %s in spec.migration.source.tlsSecret needs ca.crt, and tls.crt with tls.key: %v", named.Name, err), nil
		}
	}
	if named := source.CredentialsSecret; named != nil {
		secret, err := r.Secret(ctx, c, named.Name)
		if secret == nil || len(secret.Data[corev1.BasicAuthUsernameKey]) == 0 {
			return a, fmt.Sprintf("Secret %s in spec.migration.source.credentialsSecret does not exist, or has no username", named.Name), err
		}
		a.login = &etcd.Login{Version: string(secret.UID) + "/" + secret.ResourceVersion}
		user := strings.TrimSpace(string(secret.Data[corev1.BasicAuthUsernameKey]))
		for _, password := range task.SourcePasswords(string(secret.Data[corev1.BasicAuthPasswordKey])) {
			a.login.Users = append(a.login.Users, etcd.UserPassword{User: user, Password: password})
		}
	}
	return a, "", nil
}

// endpoint returns the endpoint for a URL that is reached at another host and port.
func (a access) endpoint(c resources.Cluster, location *url.URL, address string) etcd.Endpoint {
	endpoint := etcd.Endpoint{Member: location.String(), Address: etcd.Address(string(c.UID), location.Scheme+"://"+address), Login: a.login}
	if a.trusted == nil {
		return endpoint
	}
	endpoint.Credentials = &etcd.Credentials{Version: naming.Hash([][]byte{a.trusted.PEM(), a.client.Certificate}), TLS: func() (*tls.Config, error) {
		config := &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: a.trusted.Pool(), ServerName: location.Hostname()}
		if len(a.client.Certificate) == 0 {
			return config, nil
		}
		own, err := tls.X509KeyPair(a.client.Certificate, a.client.Key)
		config.Certificates = []tls.Certificate{own}
		return config, err
	}}
	return endpoint
}

// Identify marks the source's members in etcd's member list, and moves the responses of its endpoints out of seen. It returns the endpoints,
// each named after the member that responded there.
func (s Source) Identify(c resources.Cluster, seen *state.Etcd) (state.Migration, []etcd.Endpoint) {
	m, endpoints := s.migration, slices.Clone(s.Endpoints)
	if m.Stage == "" && len(c.Spec.Services.Aliases) == 0 {
		return m, nil
	}
	own := max(len(seen.Statuses)-len(endpoints), 0)
	seen.Statuses, m.Statuses = seen.Statuses[:own:own], seen.Statuses[own:]
	names := map[string]string{}
	for i := range seen.List.Members {
		l := &seen.List.Members[i]
		isOurs := c.Names().MemberOf(l.PeerURL) != "" || slices.ContainsFunc(seen.Statuses, func(s state.MemberStatus) bool { return s.ID == l.ID })
		name := sourceName(*l, m.StatefulSet)
		if !c.Lifecycle().Migrating() && !m.StatefulSet.Owns(name) {
			name = podBehindAlias(c, l.PeerURL)
		}
		if isOurs || name == "" {
			continue
		}
		if slices.ContainsFunc(seen.List.Members[:i], func(other state.ListedMember) bool { return other.Source == name }) {
			name = l.ID
		}
		l.Source, names[l.ID] = name, name
	}
	for i, status := range m.Statuses {
		if name := names[status.ID]; name != "" && status.ClusterID == seen.List.ClusterID {
			endpoints[i].Member = name
		}
	}
	return m, endpoints
}

// podBehindAlias returns the first label of a peer URL whose DNS name belongs to one of the cluster's headless aliases, and
// otherwise "". Such a name leads to the client Service, so the member can never be reached.
func podBehindAlias(c resources.Cluster, peerURL string) string {
	location, err := url.Parse(peerURL)
	if err != nil {
		return ""
	}
	pod, domain, _ := strings.Cut(location.Hostname(), ".")
	for _, alias := range c.Spec.Services.Aliases {
		inNamespace := alias.Name + "." + c.Namespace
		if len(alias.Hostnames) > 0 && (domain == alias.Name || domain == inNamespace || strings.HasPrefix(domain+".", inNamespace+".svc.")) {
			return pod
		}
	}
	return ""
}

// plainName matches the member names that are safe in --initial-cluster and in messages.
var plainName = regexp.MustCompile(`^[A-Za-z0-9][-A-Za-z0-9_.]{0,62}$`)

// sourceName returns the pod name of a source member, else its etcd name, else its ID.
func sourceName(l state.ListedMember, set state.SourceStatefulSet) string {
	if location, err := url.Parse(l.PeerURL); err == nil {
		if pod, _, _ := strings.Cut(location.Hostname(), "."); set.Owns(pod) {
			return pod
		}
	}
	if plainName.MatchString(l.Name) {
		return l.Name
	}
	return l.ID
}
