package resources

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// PlainPeerPort is where members listen to each other without TLS. With it they listen on [PeerPort]: etcd cannot do both on
// one port, and between the two a cluster does both.
const PlainPeerPort = 2382

// Volumes of certificates, and where they are mounted. The certificates of authorities are in a ConfigMap that is named by its
// content: etcd reads them only when it starts, and a member keeps those that it was rolled to. The others it reads at every
// handshake, so that a Secret that changes is all that a new one takes.
const (
	TrustVolume  = "trust"
	serverVolume = "server-tls"
	peerVolume   = "peer-tls"
	tlsMount     = "/var/lib/etcd-tls"
)

// TLS derives the TLS modes, flags and volumes of the members from the spec. [Cluster] describes the fields.
type TLS struct {
	naming.Cluster
	PeersBoth bool
	Trust     map[state.PlaneName]string
	trustID   string
}

// Planes are the planes that talk TLS, or are to.
func (c TLS) Planes() []state.PlaneName {
	var planes []state.PlaneName
	if c.Spec.Security.TLS.Client.Mode == v1alpha1.ClientTLSPermissive || c.Spec.Security.TLS.Client.Mode == v1alpha1.ClientTLSRequired {
		planes = append(planes, state.PlaneClient)
	}
	if c.Peers() != state.PeersPlain {
		planes = append(planes, state.PlanePeer)
	}
	return planes
}

// WantedPeers is how members are to talk to each other in the end.
func (c TLS) WantedPeers() state.PeerMode {
	if c.Spec.Security.TLS.Peer.Mode == v1alpha1.PeerTLSRequired {
		return state.PeersTLS
	}
	return state.PeersPlain
}

// Peers is how members are to talk to each other next.
func (c TLS) Peers() state.PeerMode {
	if c.PeersBoth {
		return state.PeersBoth
	}
	return c.WantedPeers()
}

// TalksTLS reports whether client TLS or peer TLS is enabled.
func (c TLS) TalksTLS(plane state.PlaneName) bool { return slices.Contains(c.Planes(), plane) }

// TrustConfigMap is the name of the ConfigMap with the certificates that members trust.
func (c TLS) TrustConfigMap() string { return c.Name + "-trust-" + c.trustHash() }

func (c TLS) trustHash() string { return cmp.Or(c.trustID, naming.Hash(c.Trust)) }

// trustIDOf returns the hash of the trust bundle that a pod mounts. It is empty without TLS.
func trustIDOf(pod corev1.PodSpec) string {
	for i := range pod.Volumes {
		if volume := &pod.Volumes[i]; volume.Name == TrustVolume && volume.ConfigMap != nil {
			return volume.ConfigMap.Name[strings.LastIndex(volume.ConfigMap.Name, "-")+1:]
		}
	}
	return ""
}

// TrustsCAs reports whether a pod mounts the current CAs, for each kind of TLS that both it and the spec enable.
func (c TLS) TrustsCAs(pod corev1.PodSpec, configs []corev1.ConfigMap) bool {
	var mounted map[string]string
	for i := range configs {
		if configs[i].Name == c.Name+"-trust-"+trustIDOf(pod) {
			mounted = configs[i].Data
		}
	}
	uses := map[state.PlaneName]bool{state.PlaneClient: TalksTLS(pod), state.PlanePeer: PeersOf(pod) != state.PeersPlain}
	return trustIDOf(pod) == c.trustHash() || !slices.ContainsFunc(c.Planes(), func(plane state.PlaneName) bool {
		return uses[plane] && mounted[TrustKey(plane)] != c.Trust[plane]
	})
}

// TrustKey is the key of the certificates that members trust on a plane.
func TrustKey(plane state.PlaneName) string { return string(plane) + ".crt" }

func (c TLS) trust() *corev1.ConfigMap {
	data := map[string]string{}
	for plane, text := range c.Trust {
		data[TrustKey(plane)] = text
	}
	return &corev1.ConfigMap{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "ConfigMap"},
		ObjectMeta: c.Meta(c.TrustConfigMap(), c.Labels()),
		Immutable:  ptr.To(true),
		Data:       data,
	}
}

// tlsHash stands for what members have to restart for: the modes, and the authorities that they trust. It is empty without TLS.
func (c TLS) tlsHash() string {
	if len(c.Planes()) == 0 {
		return ""
	}
	mode := c.Spec.Security.TLS.Client.Mode
	if c.IgnoresClientCertificates() {
		mode += " without certificates"
	}
	return fmt.Sprintf("client %s, peers %s, trust %s", mode, c.Peers(), c.trustHash())
}

// tlsVolumes are the volumes of certificates, with where they are mounted.
func (c TLS) tlsVolumes() ([]corev1.Volume, []corev1.VolumeMount) {
	var volumes []corev1.Volume
	var mounts []corev1.VolumeMount
	mode := ptr.To[int32](0o440)
	add := func(name string, source corev1.VolumeSource) {
		volumes = append(volumes, corev1.Volume{Name: name, VolumeSource: source})
		mounts = append(mounts, corev1.VolumeMount{Name: name, MountPath: tlsMount + "/" + name, ReadOnly: true})
	}
	secret := func(name string) corev1.VolumeSource {
		// Without the trusted certificates: those come from the ConfigMap alone.
		items := []corev1.KeyToPath{{Key: naming.KeyCertificate, Path: naming.KeyCertificate}, {Key: naming.KeyPrivate, Path: naming.KeyPrivate}}
		return corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: name, Items: items, DefaultMode: mode}}
	}
	if len(c.Planes()) > 0 {
		name := corev1.LocalObjectReference{Name: c.TrustConfigMap()}
		add(TrustVolume, corev1.VolumeSource{ConfigMap: &corev1.ConfigMapVolumeSource{LocalObjectReference: name, DefaultMode: mode}})
	}
	if c.TalksTLS(state.PlaneClient) {
		add(serverVolume, secret(c.ServerSecret()))
	}
	if c.TalksTLS(state.PlanePeer) {
		add(peerVolume, secret(c.PeerSecret()))
	}
	return volumes, mounts
}

// tlsFile is where a member has a file of its certificates.
func tlsFile(volume, key string) string { return tlsMount + "/" + volume + "/" + key }

// tlsArgs are etcd's settings for TLS (https://etcd.io/docs/v3.6/op-guide/security/). A peer proves itself by its key: its
// address is not compared with the names in its certificate, which would make connections depend on DNS
// (client/pkg/transport/listener_tls.go).
func (c TLS) tlsArgs() []string {
	var args []string
	if c.TalksTLS(state.PlaneClient) {
		args = append(args,
			"--cert-file="+tlsFile(serverVolume, naming.KeyCertificate), "--key-file="+tlsFile(serverVolume, naming.KeyPrivate))
		if !c.IgnoresClientCertificates() { // A trusted CA alone makes etcd require a certificate.
			args = append(args, "--trusted-ca-file="+tlsFile(TrustVolume, TrustKey(state.PlaneClient)), clientCertAuth)
		}
	}
	if c.TalksTLS(state.PlanePeer) {
		skip := "--peer-skip-client-san-verification=true"
		if c.Minor() == "3.5" {
			skip = "--experimental-peer-skip-client-san-verification=true"
		}
		args = append(args,
			"--peer-cert-file="+tlsFile(peerVolume, naming.KeyCertificate), "--peer-key-file="+tlsFile(peerVolume, naming.KeyPrivate),
			"--peer-trusted-ca-file="+tlsFile(TrustVolume, TrustKey(state.PlanePeer)), "--peer-client-cert-auth=true", skip)
	}
	return args
}

// listenClients are the URLs on which a member listens to clients. etcd tells both apart on one port.
func (c TLS) listenClients() string {
	plain, encrypted := fmt.Sprintf("http://0.0.0.0:%d", naming.ClientPort), fmt.Sprintf("https://0.0.0.0:%d", naming.ClientPort)
	switch c.Spec.Security.TLS.Client.Mode {
	case v1alpha1.ClientTLSRequired:
		return encrypted
	case v1alpha1.ClientTLSPermissive:
		return plain + "," + encrypted
	case v1alpha1.ClientTLSDisabled:
	}
	return plain
}

// listenPeers are the URLs on which a member listens to other members.
func (c TLS) listenPeers() string {
	plain, encrypted := fmt.Sprintf("http://0.0.0.0:%d", PlainPeerPort), fmt.Sprintf("https://0.0.0.0:%d", naming.PeerPort)
	switch c.Peers() {
	case state.PeersTLS:
		return encrypted
	case state.PeersBoth:
		return plain + "," + encrypted
	case state.PeersPlain:
	}
	return plain
}

func (c TLS) clientScheme() string {
	if c.TalksTLS(state.PlaneClient) {
		return "https"
	}
	return "http"
}

// TalksTLS is whether the members that are made from a template offer TLS to clients.
func TalksTLS(pod corev1.PodSpec) bool { return clientModeOf(pod) != v1alpha1.ClientTLSDisabled }

const clientCertAuth = "--client-cert-auth=true"

// IgnoresClientCertificates reports whether the spec has client TLS without client certificates.
func (c TLS) IgnoresClientCertificates() bool {
	return c.Spec.Security.TLS.Client.ClientCertificates == v1alpha1.ClientCertificatesDisabled && c.TalksTLS(state.PlaneClient)
}

// IgnoresClientCertificates reports whether a pod has client TLS without client certificates.
func IgnoresClientCertificates(pod corev1.PodSpec) bool {
	return TalksTLS(pod) && !slices.Contains(args(pod), clientCertAuth)
}

// setClientTLS gives a spec the client TLS modes of a pod.
func setClientTLS(spec *v1alpha1.ClientTLS, pod corev1.PodSpec) {
	if spec.Mode, spec.ClientCertificates = clientModeOf(pod), ""; IgnoresClientCertificates(pod) {
		spec.ClientCertificates = v1alpha1.ClientCertificatesDisabled
	}
}

// clientModeOf returns the client TLS mode of a pod.
func clientModeOf(pod corev1.PodSpec) v1alpha1.ClientTLSMode {
	switch plain, encrypted := listensOn(pod, "--listen-client-urls="); {
	case plain && encrypted:
		return v1alpha1.ClientTLSPermissive
	case encrypted:
		return v1alpha1.ClientTLSRequired
	}
	return v1alpha1.ClientTLSDisabled
}

// listensOn reports which schemes the URLs in one of etcd's flags have.
func listensOn(pod corev1.PodSpec, flag string) (plain, encrypted bool) {
	for _, arg := range args(pod) {
		if urls, is := strings.CutPrefix(arg, flag); is {
			return strings.Contains(urls, "http://"), strings.Contains(urls, "https://")
		}
	}
	return false, false
}

// PeersOf is how the members that are made from a template talk to each other.
func PeersOf(pod corev1.PodSpec) state.PeerMode {
	switch plain, encrypted := listensOn(pod, "--listen-peer-urls="); {
	case plain && encrypted:
		return state.PeersBoth
	case encrypted:
		return state.PeersTLS
	}
	return state.PeersPlain
}

// RecordPeers writes on a claim how the members of its cluster talk to each other.
func RecordPeers(claim *corev1.PersistentVolumeClaim, peers state.PeerMode) {
	if peers == state.PeersPlain {
		delete(claim.Annotations, naming.AnnotationPeers)
		return
	}
	claim.Annotations[naming.AnnotationPeers] = peers.String()
}

// SaysPeers is whether a claim says how the members of its cluster talk to each other. One that Kubernetes has made again after a loss says nothing yet.
func SaysPeers(claim *corev1.PersistentVolumeClaim) bool {
	return claim.Annotations[naming.AnnotationClusterID] != "" || claim.Annotations[naming.AnnotationPeers] != ""
}

// RecordedPeers is how the members of a claim's cluster talk to each other. A value that is not known may mean either.
func RecordedPeers(claim *corev1.PersistentVolumeClaim) state.PeerMode {
	switch claim.Annotations[naming.AnnotationPeers] {
	case "", state.PeersPlain.String():
		return state.PeersPlain
	case state.PeersTLS.String():
		return state.PeersTLS
	}
	return state.PeersBoth
}

func args(pod corev1.PodSpec) []string { return etcdContainer(&pod).Args }
