// Package tls keeps the certificates of a cluster: it reads their Secrets, and writes what package plan decides. Package certificates has the
// model of CAs and certificates. The cluster controller calls it during its own reconcile, because a CA rotation restarts members.
package tls

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"net"
	"net/url"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/together"
)

// Reader reads the certificates of one cluster.
type Reader struct {
	*kube.Reader
	Memory *Memory
	// Served returns the certificate of a server. It defaults to [ServedCertificate].
	Served func(ctx context.Context, address, name string) *x509.Certificate
}

// Memory is what a Reader caches between reconciles.
type Memory struct {
	secrets     atomic.Pointer[certificateReader]
	credentials *Credentials
}

// Planes reads the certificates of all planes that talk TLS, are to, or still do.
func (r *Reader) Planes(ctx context.Context, c resources.Cluster, held inventory.Objects, recorded state.Report) ([]certificates.Plane, error) {
	reader := r.certificates(c)
	c.PeersBoth = PeersBoth(c, held, state.MemberList{})
	c.MemberServices.Required = RequireServiceNames(held)
	now := secured{c.Generation, c.Annotations, c.Status.Aliases, c.PeersBoth, map[state.PlaneName]certificates.Usage{}}
	for _, name := range []state.PlaneName{state.PlaneClient, state.PlanePeer} {
		usage := UsageOf(name, held.Pods, held.Workloads)
		usage.HasData = inventory.HaveData(held.Claims)
		now.usages[name] = usage
	}
	if reader.planes == nil || !reflect.DeepEqual(reader.cluster, now) {
		var planes []certificates.Plane
		for _, name := range []state.PlaneName{state.PlaneClient, state.PlanePeer} {
			usage := now.usages[name]
			if !usage.Any && !slices.Contains(c.TLS().Planes(), name) {
				continue
			}
			plane, err := ReadPlane(ctx, reader, c, name, usage, r.Now())
			if err != nil {
				return nil, err
			}
			planes = append(planes, plane)
		}
		reader.planes, reader.cluster = planes, now // All or none: this reader may be that of the next look also if this one fails.
	}
	r.remember(reader, recorded, reader.planes)
	return reader.planes, nil
}

// Trust are the authorities that members are to trust, by plane.
func Trust(c resources.Cluster, planes []certificates.Plane) map[state.PlaneName]string {
	trusted := map[state.PlaneName]string{}
	for i := range planes {
		if slices.Contains(c.TLS().Planes(), planes[i].Name) {
			trusted[planes[i].Name] = string(planes[i].Trusted.PEM())
		}
	}
	return trusted
}

// ReadPlane reads the objects that decide about the certificates of a plane, and has them examined.
func ReadPlane(ctx context.Context, live client.Reader, c resources.Cluster, name state.PlaneName, usage certificates.Usage, now time.Time) (certificates.Plane, error) {
	found := certificates.Found{Usage: usage}
	var err error
	if found.Secrets, err = ReadSecrets(ctx, live, c, certificates.SecretNames(c, name)); err != nil {
		return certificates.Plane{}, err
	}
	for _, trust := range usage.Trust {
		config := &corev1.ConfigMap{}
		if exists, err := kube.Read(ctx, live, client.ObjectKey{Namespace: c.Namespace, Name: trust}, config); err != nil {
			return certificates.Plane{}, err
		} else if exists {
			found.Trust = append(found.Trust, config)
		}
	}
	if certificates.UsesCertManager(c, name, found.Secrets) {
		if found.Requests, found.NoCertManager, err = requests(ctx, live, c, name); err != nil {
			return certificates.Plane{}, err
		}
	}
	plane, err := certificates.Examine(c, name, found, now)
	switch {
	case plane.Unissued == "":
	case found.NoCertManager:
		plane.Source.Message += "; cert-manager is not installed: the API has no kind Certificate in " + certificates.CertManagerCertificate.GroupVersion().String()
	default:
		plane.Source.Message += "; " + certManagerMessage(ctx, live, c, plane.Unissued)
	}
	return plane, err
}

// ReadSecrets reads Secrets by their names, all at once: a slow API server would hold the cluster up for each of them. Those that do not exist are left out.
func ReadSecrets(ctx context.Context, live client.Reader, c resources.Cluster, names []string) (map[string]*corev1.Secret, error) {
	found, failed := make([]*corev1.Secret, len(names)), make([]error, len(names))
	var all together.Group
	for i, name := range names {
		all.Go(func() {
			secret := &corev1.Secret{}
			exists, err := kube.Read(ctx, live, client.ObjectKey{Namespace: c.Namespace, Name: name}, secret)
			if failed[i] = err; exists {
				found[i] = secret
			}
		})
	}
	all.Wait()
	if err := cmp.Or(failed...); err != nil {
		return nil, err
	}
	secrets := map[string]*corev1.Secret{}
	for _, secret := range found {
		if secret != nil {
			secrets[secret.Name] = secret
		}
	}
	return secrets, nil
}

// UsageOf finds out who talks TLS on a plane.
func UsageOf(plane state.PlaneName, pods []corev1.Pod, workloads []appsv1.StatefulSet) certificates.Usage {
	talks := func(spec corev1.PodSpec) bool {
		if plane == state.PlanePeer {
			return resources.PeersOf(spec) != state.PeersPlain
		}
		return resources.TalksTLS(spec)
	}
	usage := certificates.Usage{TrustByMember: map[string]string{}}
	for i := range pods {
		if talks(pods[i].Spec) {
			usage.Any = true
			if inventory.Orphaned(&pods[i], workloads) {
				continue // It never comes back.
			}
			for _, config := range inventory.TrustOf(pods[i].Spec) {
				usage.Trust = append(usage.Trust, config)
				usage.TrustByMember[pods[i].Labels[v1alpha1.LabelMember]] = config
			}
			usage.Tokens = append(usage.Tokens, resources.TokenOf(pods[i].Spec))
		}
	}
	for i := range workloads {
		if template := workloads[i].Spec.Template.Spec; ptr.Deref(workloads[i].Spec.Replicas, 1) > 0 && talks(template) {
			usage.Any = true
			usage.Tokens = append(usage.Tokens, resources.TokenOf(template))
		} else if talks(template) {
			usage.Stopped = true
		}
	}
	slices.Sort(usage.Trust)
	usage.Trust = slices.Compact(usage.Trust)
	return usage
}

// CheckNewestInUse asks every running member for its certificate, if the old authorities are dropped once all show the newest.
func (r *Reader) CheckNewestInUse(ctx context.Context, c resources.Cluster, planes []certificates.Plane, endpoints []etcd.Endpoint) []state.Plane {
	var all []state.Plane
	for i := range planes {
		plane := planes[i].Plane
		if !planes[i].Usage.Any && !slices.Contains(c.TLS().Planes(), plane.Name) {
			continue
		}
		if awaited := planes[i].AwaitedCertificate(); awaited != nil {
			plane.NewestInUse = r.allServe(ctx, c, plane.Name, awaited, endpoints)
		}
		all = append(all, plane)
	}
	return all
}

// handshakeTimeout bounds the handshake with a member that is asked for its certificate.
const handshakeTimeout = 2 * time.Second

// allServe is whether all running members show a certificate. It is only compared: no member is trusted for showing it.
func (r *Reader) allServe(ctx context.Context, c resources.Cluster, plane state.PlaneName, want *x509.Certificate, endpoints []etcd.Endpoint) bool {
	port, served := naming.ClientPort, r.Served
	if plane == state.PlanePeer {
		port = naming.PeerPort
	}
	if served == nil {
		served = ServedCertificate
	}
	for _, endpoint := range endpoints {
		location, err := url.Parse(endpoint.Address)
		if err != nil {
			return false
		}
		ctx, cancel := context.WithTimeout(ctx, handshakeTimeout)
		found := served(ctx, net.JoinHostPort(location.Hostname(), strconv.Itoa(port)), c.Names().Host(endpoint.Member))
		cancel()
		if found == nil || !found.Equal(want) {
			return false
		}
	}
	return len(endpoints) > 0
}

// ServedCertificate is the certificate that a server shows; nil if it shows none.
func ServedCertificate(ctx context.Context, address, name string) *x509.Certificate {
	var found *x509.Certificate
	dialer := tls.Dialer{Config: &tls.Config{
		MinVersion:         tls.VersionTLS12,
		ServerName:         name,
		InsecureSkipVerify: true, //nolint:gosec // It is looked at and not trusted.
		VerifyConnection: func(state tls.ConnectionState) error {
			found = state.PeerCertificates[0]
			return nil
		},
	}}
	if connection, err := dialer.DialContext(ctx, "tcp", address); err == nil {
		_ = connection.Close()
	}
	return found
}

// RequireServiceNames reports whether stopped members would dial each other's Services with TLS when they start. Their peer URLs cannot be
// changed while they are stopped, so a new peer certificate without those names would leave them without a quorum.
func RequireServiceNames(h inventory.Objects) bool {
	usesTLS := func(w appsv1.StatefulSet) bool { return resources.PeersOf(w.Spec.Template.Spec) != state.PeersPlain }
	return len(h.Services) > 0 && slices.ContainsFunc(h.Workloads, usesTLS) && !UsageOf(state.PlanePeer, h.Pods, h.Workloads).Any
}

// PeersBoth is whether members are to listen to each other both with TLS and without it: they do as long as etcd lists a member at the other
// kind of URL. Without the list, their StatefulSets say how they are reached. If only claims are left, e.g. those of an earlier EtcdCluster,
// these say it.
func PeersBoth(c resources.Cluster, held inventory.Objects, list state.MemberList) bool {
	wanted := c.TLS().WantedPeers()
	if list.Known {
		return slices.ContainsFunc(list.Members, func(l state.ListedMember) bool { return l.Name != "" && ChangesScheme(c, l) })
	}
	has := map[string]bool{}
	for i := range held.Workloads {
		w := &held.Workloads[i]
		has[w.Name] = true
		if resources.PeersOf(w.Spec.Template.Spec) != wanted {
			return true
		}
	}
	return slices.ContainsFunc(held.Claims, func(claim corev1.PersistentVolumeClaim) bool {
		data := claim.Annotations[naming.AnnotationClusterID] != "" && claim.Annotations[naming.AnnotationRemoved] != naming.Removed
		return data && !has[claim.Labels[v1alpha1.LabelMember]] && resources.RecordedPeers(&claim) != wanted
	})
}

// ChangesScheme reports whether peer TLS is being turned on or off for a member.
func ChangesScheme(c resources.Cluster, l state.ListedMember) bool {
	scheme, _, _ := strings.Cut(c.WantedPeerURL(l.Name), "://")
	return !strings.HasPrefix(l.PeerURL, scheme+"://")
}
