package migrate_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kinds"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/migrate"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/source"
)

// situation is a hand-written StatefulSet, and the responses of its members.
type situation struct {
	objects []client.Object
	set     *appsv1.StatefulSet
	version string
	peers   string
	auth    state.SourceAuth
	options migrate.Options
	// timeouts is the number of queries that get no response.
	timeouts int
	v2Keys   bool
}

func newSituation(t *testing.T, tls bool) *situation {
	t.Helper()
	old := source.StatefulSet{Namespace: "shop", Version: "3.5.9", Replicas: 3}
	s := &situation{version: old.Version, peers: "http"}
	if tls {
		old.CA, s.peers = source.NewCA(t), "https"
	}
	s.objects = old.Objects(t)
	s.set, _ = s.objects[len(s.objects)-1].(*appsv1.StatefulSet)
	for _, pod := range old.Pods() {
		s.objects = append(s.objects, &corev1.Pod{ObjectMeta: named(pod)})
	}
	return s
}

func named(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "shop", Name: name} }

func (s *situation) container() *corev1.Container { return &s.set.Spec.Template.Spec.Containers[0] }

func (s *situation) Observe(_ context.Context, endpoints []etcd.Endpoint) state.Etcd {
	if s.timeouts--; s.timeouts >= 0 {
		return state.Etcd{Statuses: make([]state.MemberStatus, len(endpoints))}
	}
	seen := state.Etcd{List: state.MemberList{Known: true, ClusterID: "c"}}
	for _, e := range endpoints {
		seen.Statuses = append(seen.Statuses, state.MemberStatus{Member: e.Member, Answered: true, ClusterID: "c", ID: e.Member, LeaderID: "old-0", Version: s.version})
		seen.List.Members = append(seen.List.Members, state.ListedMember{ID: e.Member, PeerURL: fmt.Sprintf("%s://%s.old:2380", s.peers, e.Member)})
	}
	return seen
}

func (s *situation) ProbeAuth(context.Context, string, string) state.SourceAuth { return s.auth }

func (s *situation) HasV2Data(context.Context, etcd.Endpoint) (bool, error) { return s.v2Keys, nil }

// inspect returns the printed plan, or the error.
func (s *situation) inspect(t *testing.T) string {
	t.Helper()
	s.options.Namespace, s.options.StatefulSet, s.options.Etcd = "shop", source.Name, s
	s.options.Forward = func(context.Context, string, int) (string, error) { return "127.0.0.1:1", nil }
	plan, err := migrate.Inspect(t.Context(), fake.NewClientBuilder().WithScheme(kinds.Scheme()).WithObjects(s.objects...).Build(), s.options)
	if err != nil {
		return "error: " + err.Error()
	}
	var printed strings.Builder
	if err := plan.Print(&printed, "migrate"); err != nil {
		t.Fatal(err)
	}
	return printed.String()
}

func bitnami(s *situation) {
	s.auth = state.SourceAuth{Enabled: true, RootPassword: state.ProofTaken, TokenMethod: "RS256"}
	s.set.Annotations = map[string]string{"meta.helm.sh/release-name": "shop", "argocd.argoproj.io/tracking-id": "shop"}
	s.objects = append(s.objects, &corev1.Secret{ObjectMeta: named("auth"), Data: map[string][]byte{"root": []byte("hunter2"), "jwt": []byte("hunter3")}})
	s.set.Spec.Template.Spec.Volumes = []corev1.Volume{{Name: "token", VolumeSource: corev1.VolumeSource{
		Secret: &corev1.SecretVolumeSource{SecretName: "auth", Items: []corev1.KeyToPath{{Key: "jwt", Path: "key.pem"}}},
	}}}
	c := s.container()
	c.VolumeMounts = append(c.VolumeMounts, corev1.VolumeMount{Name: "token", MountPath: "/token/"})
	c.Lifecycle = &corev1.Lifecycle{PreStop: &corev1.LifecycleHandler{Exec: &corev1.ExecAction{}}}
	c.Env = []corev1.EnvVar{
		{Name: "ETCD_ON_K8S", Value: "yes"}, {Name: "ETCD_DISASTER_RECOVERY", Value: "yes"},
		{Name: "ETCD_AUTH_TOKEN", Value: "jwt,priv-key=/token/key.pem,sign-method=RS256,ttl=10m"},
		{Name: "ETCD_ROOT_PASSWORD", ValueFrom: &corev1.EnvVarSource{SecretKeyRef: &corev1.SecretKeySelector{LocalObjectReference: corev1.LocalObjectReference{Name: "auth"}, Key: "root"}}},
	}
}

// configFile replaces the TLS flags with a file. etcd ignores the flag that remains.
func configFile(content string) func(*situation) {
	return func(s *situation) {
		s.objects = append(s.objects, &corev1.ConfigMap{ObjectMeta: named("config"), Data: map[string]string{"etcd.yaml": content}})
		pod, c := &s.set.Spec.Template.Spec, s.container()
		pod.Volumes = append(pod.Volumes, corev1.Volume{Name: "config", VolumeSource: corev1.VolumeSource{
			ConfigMap: &corev1.ConfigMapVolumeSource{LocalObjectReference: corev1.LocalObjectReference{Name: "config"}},
		}})
		c.VolumeMounts = append(c.VolumeMounts, corev1.VolumeMount{Name: "config", MountPath: "/config"})
		c.Args = []string{"--config-file=/config/etcd.yaml", "--max-txn-ops=256"}
	}
}

func TestInspect(t *testing.T) {
	for name, c := range map[string]struct {
		tls    bool
		change func(*situation)
		// want and wantNot are parts of the output, separated by |.
		want, wantNot string
	}{
		"plain": {
			change: func(*situation) {}, wantNot: "NetworkPolicy|--apply-secrets|status:",
			want: "name: old-cluster|version: 3.5.37|size: 3|max-txn-ops: \"256\"|http://old-2.old.shop.svc:2379|name: old-client|- old-2|retention policy to Retain",
		},
		"a slow first login": {change: func(s *situation) { s.timeouts = 1 }, want: "name: old-cluster", wantNot: "error: "},
		"flags in a shell script": {change: func(s *situation) {
			s.container().Args = []string{"exec etcd --max-request-bytes 4194304 \\\n --snapshot-count=${COUNT} --auto-compaction-retention='1h'"}
		}, want: "max-request-bytes: \"4194304\"|auto-compaction-retention: 1h", wantNot: "snapshot-count:|No automatic compaction"},
		"settings from a ConfigMap": {change: func(s *situation) {
			s.objects = append(s.objects, &corev1.ConfigMap{ObjectMeta: named("tuning"), Data: map[string]string{"keep": "5m", "bytes": "4194304"}})
			from := func(key string) *corev1.EnvVarSource {
				return &corev1.EnvVarSource{ConfigMapKeyRef: &corev1.ConfigMapKeySelector{LocalObjectReference: corev1.LocalObjectReference{Name: "tuning"}, Key: key}}
			}
			s.container().Env = []corev1.EnvVar{{Name: "ETCD_AUTO_COMPACTION_RETENTION", ValueFrom: from("keep")}, {Name: "BYTES", ValueFrom: from("bytes")}}
			s.container().Args = []string{"--max-request-bytes=$(BYTES)", "--snapshot-count=$(UNKNOWN)"}
		}, want: "auto-compaction-retention: 5m|max-request-bytes: \"4194304\"|snapshot-count is computed"},
		"a configuration file": {tls: true, change: configFile(`
quota-backend-bytes: 500000000
client-transport-security: {cert-file: /certs/tls.crt, key-file: /certs/tls.key, trusted-ca-file: /certs/ca.crt}
peer-transport-security: {cert-file: /certs/tls.crt, key-file: /certs/tls.key, trusted-ca-file: /certs/ca.crt}`),
			want: "quota-backend-bytes: \"500000000\"|name: old-cluster-peer-issuer|https://old-0.old", wantNot: "max-txn-ops"},
		"certificate filters in flags": {tls: true, change: func(s *situation) {
			s.container().Args = append(s.container().Args, "--client-crl-file=/certs/crl", "--peer-cert-allowed-cn", "etcd")
		}, want: "error: |client-crl-file, peer-cert-allowed-cn,|with a mirror|remove these settings"},
		"certificate filters in variables": {tls: true, change: func(s *situation) {
			s.container().Env = append(s.container().Env, corev1.EnvVar{Name: "ETCD_PEER_CRL_FILE", Value: "/certs/crl"},
				corev1.EnvVar{Name: "ETCD_CLIENT_CERT_ALLOWED_HOSTNAME", Value: "web"}, corev1.EnvVar{Name: "ETCD_CLIENT_CRL_FILE"})
		}, want: "error: |its client-cert-allowed-hostname, peer-crl-file,"},
		"certificate filters in a configuration file": {
			change: configFile("peer-transport-security: {cert-file: a, allowed-cn: [etcd], allowed-hostname: []}\n" +
				"client-transport-security: {cert-file: a, allowed-hostname: null}\nClientTLSInfo: {CRLFile: /crl}"),
			want: "error: |its client-crl-file, peer-allowed-cn,", wantNot: "allowed-hostname",
		},
		"certificate filters without TLS": {change: func(s *situation) {
			s.container().Args = append(s.container().Args, "--client-crl-file=/certs/crl", "--peer-cert-allowed-cn=etcd")
		}, want: "name: old-cluster", wantNot: "error: "},
		"client certificates from the system's CAs": {tls: true, change: func(s *situation) {
			s.container().Args = []string{"--cert-file=/certs/tls.crt", "--key-file=/certs/tls.key", "--client-cert-auth"}
			s.peers = "http"
		}, want: "mode: Required", wantNot: "error: |clientCertificates"},
		"auto-TLS in a configuration file": {change: configFile("peer-transport-security: {auto-tls: true}"), want: "error: |auto-TLS"},
		"a configuration file in the image": {
			change: func(s *situation) { s.container().Args = []string{"--config-file", "/etc/etcd.yaml"} }, want: "error: |/etc/etcd.yaml is not mounted",
		},
		"v2 keys":                  {change: func(s *situation) { s.v2Keys = true }, want: "error: |v2 API|mirror"},
		"the v2 API without a key": {change: func(s *situation) { s.container().Args = []string{"--enable-v2"} }, want: "name: old-cluster|serves the v2 API"},
		"Bitnami": {
			change: bitnami, wantNot: "hunter",
			want: "mode: Enabled|name: old-cluster-signing-key|auth-token-ttl: \"600\"|preStop|old-pre-upgrade|Nothing prevents|disasterRecovery|Suspend|Helm release shop|--apply-secrets",
		},
		"a JWT key that is not mounted": {change: func(s *situation) { bitnami(s); s.container().VolumeMounts = nil }, want: "error: |signingKey"},
		"an unknown root password":      {change: func(s *situation) { s.auth.Enabled = true }, want: "error: |--root-secret"},
		"a CA with its key": {
			tls: true, change: func(s *situation) { s.auth.Enabled = true }, wantNot: "PRIVATE KEY|mode: Enabled",
			want: "name: old-cluster-peer-issuer|name: old-cluster-client-issuer|https://old-0.old.shop.svc.cluster.local:2379",
		},
		"a CA without its key": {tls: true, change: func(s *situation) {
			secret, _ := s.objects[2].(*corev1.Secret)
			delete(secret.Data, "ca.key")
		}, want: "Create Secret old-cluster-peer-certificate|*.old-cluster-peer.shop.svc|name: old-cluster-operator-certificate|--ca-secret"},
		"auto-TLS":    {change: func(s *situation) { s.container().Args = []string{"--peer-auto-tls", "--name=a"} }, want: "error: |auto-TLS|mirror"},
		"an old etcd": {change: func(s *situation) { s.version = "3.4.37" }, want: "error: |3.4.37|mirror"},
		"another operator": {change: func(s *situation) {
			s.set.OwnerReferences = []metav1.OwnerReference{{APIVersion: "example.com/v1", Kind: "Etcd", Name: "main", Controller: new(true)}}
			s.objects[0].SetOwnerReferences(s.set.OwnerReferences)
		}, want: "kind: EtcdCluster|retention policy|1. Stop the operator of Etcd main|2. Detach|patch statefulset/old service/old-client --type|" +
			`"controller":true|5. Skip this step unless you detached|"finalizers":null}}' && kubectl --namespace shop delete etcd.example.com/main --cascade=orphan`},
		"another operator's source that cannot be joined": {change: func(s *situation) {
			s.version, s.set.OwnerReferences = "3.4.37", []metav1.OwnerReference{{Kind: "Etcd", Name: "main", Controller: new(true)}}
		}, want: "error: |3.4.37|do not stop its operator", wantNot: "orphan"},
		"a Service with a metrics port": {change: func(s *situation) {
			service, _ := s.objects[0].(*corev1.Service)
			service.Spec.Ports = append(service.Spec.Ports, corev1.ServicePort{Port: 9090})
		}, want: "old-client loses its port 9090", wantNot: "its port 23"},
		"a default name that is taken": {change: func(s *situation) {
			s.objects = append(s.objects, &policyv1.PodDisruptionBudget{ObjectMeta: named("old-cluster")})
		}, want: "name: old-migrated"},
		"the source's name": {change: func(s *situation) { s.options.Name = "old" }, want: "error: |StatefulSet old already exists|--name"},
		"an ingress policy": {change: func(s *situation) {
			s.objects = append(s.objects, &networkingv1.NetworkPolicy{ObjectMeta: named("closed"), Spec: networkingv1.NetworkPolicySpec{
				PodSelector: *s.set.Spec.Selector, PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeIngress},
			}})
		}, want: "name: old-cluster-migration|etcd.etcd.io/cluster: old-cluster|NetworkPolicy closed isolates", wantNot: "Egress"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSituation(t, c.tls)
			c.change(s)
			got := s.inspect(t)
			for part := range strings.SplitSeq(c.want, "|") {
				if !strings.Contains(got, part) {
					t.Errorf("missing %q", part)
				}
			}
			for part := range strings.SplitSeq(c.wantNot, "|") {
				if part != "" && strings.Contains(got, part) {
					t.Errorf("unexpected %q", part)
				}
			}
			if t.Failed() {
				t.Log(got)
			}
		})
	}
}
