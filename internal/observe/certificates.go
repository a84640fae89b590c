package observe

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
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/together"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// planes reads the certificates of all planes that talk TLS, are to, or still do.
func (o *Observer) planes(ctx context.Context, c render.Cluster, held clusterObjects, recorded state.Report) ([]certificates.Plane, error) {
	reader := o.certificates(c)
	c.PeersBoth = peersBoth(c, held, state.MemberList{})
	c.MemberServices.Required = held.requireServiceNames()
	now := secured{c.Generation, c.Annotations, c.PeersBoth, map[state.PlaneName]certificates.Usage{}}
	for _, name := range []state.PlaneName{state.PlaneClient, state.PlanePeer} {
		now.usages[name] = UsageOf(name, held.pods, held.workloads)
	}
	if reader.planes == nil || !reflect.DeepEqual(reader.cluster, now) {
		var planes []certificates.Plane
		for _, name := range []state.PlaneName{state.PlaneClient, state.PlanePeer} {
			usage := now.usages[name]
			if !usage.Any && !slices.Contains(c.Planes(), name) {
				continue
			}
			plane, err := ReadPlane(ctx, reader, c, name, usage, o.Now())
			if err != nil {
				return nil, err
			}
			planes = append(planes, plane)
		}
		reader.planes, reader.cluster = planes, now // All or none: this reader may be that of the next look also if this one fails.
	}
	o.remember(c, reader, recorded, reader.planes)
	return reader.planes, nil
}

// trust are the authorities that members are to trust, by plane.
func trust(c render.Cluster, planes []certificates.Plane) map[state.PlaneName]string {
	trusted := map[state.PlaneName]string{}
	for i := range planes {
		if slices.Contains(c.Planes(), planes[i].Name) {
			trusted[planes[i].Name] = string(planes[i].Trusted.PEM())
		}
	}
	return trusted
}

// ReadPlane reads the objects that decide about the certificates of a plane, and has them examined.
func ReadPlane(ctx context.Context, live client.Reader, c render.Cluster, name state.PlaneName, usage certificates.Usage, now time.Time) (certificates.Plane, error) {
	found := certificates.Found{Usage: usage}
	var err error
	if found.Secrets, err = readSecrets(ctx, live, c, certificates.SecretNames(c, name)); err != nil {
		return certificates.Plane{}, err
	}
	for _, trust := range usage.Trust {
		config := &corev1.ConfigMap{}
		if exists, err := Read(ctx, live, client.ObjectKey{Namespace: c.Namespace, Name: trust}, config); err != nil {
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
		plane.Source.Message += "; cert-manager is not installed: there is no kind Certificate of " + render.CertManagerCertificate.GroupVersion().String()
	default:
		plane.Source.Message += "; " + certManagerMessage(ctx, live, c, plane.Unissued)
	}
	return plane, err
}

// readSecrets reads Secrets by their names, all at once: a slow API server would hold the cluster up for each of them. Those that do not exist are left out.
func readSecrets(ctx context.Context, live client.Reader, c render.Cluster, names []string) (map[string]*corev1.Secret, error) {
	found, failed := make([]*corev1.Secret, len(names)), make([]error, len(names))
	var all together.Group
	for i, name := range names {
		all.Go(func() {
			secret := &corev1.Secret{}
			exists, err := Read(ctx, live, client.ObjectKey{Namespace: c.Namespace, Name: name}, secret)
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
			return render.PeersOf(spec) != state.PeersPlain
		}
		return render.TalksTLS(spec)
	}
	var usage certificates.Usage
	for i := range pods {
		if talks(pods[i].Spec) {
			usage.Any = true
			if orphaned(&pods[i], workloads) {
				continue // It never comes back.
			}
			usage.Trust = append(usage.Trust, trustOf(pods[i].Spec)...)
			usage.Tokens = append(usage.Tokens, render.TokenOf(pods[i].Spec))
		}
	}
	for i := range workloads {
		if template := workloads[i].Spec.Template.Spec; ptr.Deref(workloads[i].Spec.Replicas, 1) > 0 && talks(template) {
			usage.Any = true
			usage.Tokens = append(usage.Tokens, render.TokenOf(template))
		} else if talks(template) {
			usage.Stopped = true
		}
	}
	slices.Sort(usage.Trust)
	usage.Trust = slices.Compact(usage.Trust)
	return usage
}

// orphaned is whether a pod is that of a member that was removed, and only has yet to go: on a node that is lost it may stay for long.
func orphaned(pod *corev1.Pod, workloads []appsv1.StatefulSet) bool {
	return pod.DeletionTimestamp != nil && !slices.ContainsFunc(workloads, func(w appsv1.StatefulSet) bool { return w.Name == memberOf(pod) })
}

// checkNewestInUse asks every running member for its certificate, if the old authorities are dropped once all show the newest.
func (o *Observer) checkNewestInUse(ctx context.Context, c render.Cluster, planes []certificates.Plane, endpoints []etcd.Endpoint) []state.Plane {
	var all []state.Plane
	for i := range planes {
		plane := planes[i].Plane
		if !planes[i].Usage.Any && !slices.Contains(c.Planes(), plane.Name) {
			continue
		}
		if awaited := planes[i].AwaitedCertificate(); awaited != nil {
			plane.NewestInUse = o.allServe(ctx, c, plane.Name, awaited, endpoints)
		}
		all = append(all, plane)
	}
	return all
}

// handshakeTimeout bounds the handshake with a member that is asked for its certificate.
const handshakeTimeout = 2 * time.Second

// allServe is whether all running members show a certificate. It is only compared: no member is trusted for showing it.
func (o *Observer) allServe(ctx context.Context, c render.Cluster, plane state.PlaneName, want *x509.Certificate, endpoints []etcd.Endpoint) bool {
	port, served := render.ClientPort, o.Served
	if plane == state.PlanePeer {
		port = render.PeerPort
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
		found := served(ctx, net.JoinHostPort(location.Hostname(), strconv.Itoa(port)), c.Host(endpoint.Member))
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
