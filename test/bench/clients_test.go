//go:build bench

package bench

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/source"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/clients"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

const clientPatience = 5 * time.Minute

// TestBenchClients runs the clients of other projects through planned operations and faults.
func TestBenchClients(t *testing.T) {
	var figures []Figure
	for _, group := range []struct {
		name string
		run  func(*clientBench)
	}{
		{"planned", (*clientBench).plannedOperations},
		{"slow_leader", func(b *clientBench) { b.slowDisk("slow_leader", true) }},
		{"slow_follower", func(b *clientBench) { b.slowDisk("slow_follower", false) }},
		{"migration", (*clientBench).migration},
		{"certificate", (*clientBench).certificate},
		{"logins", (*clientBench).logins},
	} {
		t.Run(group.name, func(t *testing.T) {
			group.run(&clientBench{Target: clients.Target{Kubernetes: live.Connect(t), Name: "demo"}, t: t, figures: &figures})
		})
	}
	if err := WriteResults("clients", figures); err != nil {
		t.Fatal(err)
	}
}

func (b *clientBench) create(cluster *v1alpha1.EtcdCluster) {
	b.MustCreate(cluster)
	b.WaitSettled("demo", clientPatience)
	b.WaitClusterVersion("demo", clientPatience)
	b.Etcd = b.Dial(live.Addresses{Service: "demo-client", TLSSecret: "demo-operator-tls"}, "https://"+b.ClusterIP("demo-client")+":2379")
}

func (b *clientBench) change(change func(*v1alpha1.EtcdClusterSpec)) {
	b.Change("demo", change)
	b.WaitSettled("demo", clientPatience)
}

func (b *clientBench) rollingUpdate() {
	b.change(func(s *v1alpha1.EtcdClusterSpec) { s.Config = map[string]v1alpha1.ConfigValue{"max-txn-ops": "256"} })
}

func (b *clientBench) plannedOperations() {
	store := b.StartObjectStore(resource.MustParse("256Mi"))
	b.create(b.Cluster("demo", 3))
	b.connections = b.StartApplications()
	b.operation("rolling_update", unnoticed, nil, (*clientBench).rollingUpdate)
	b.operation("replacement", unnoticed, nil, func(b *clientBench) {
		members := b.MustMembers(b.Etcd)
		b.Annotate("demo", v1alpha1.AnnotationReplaceMembers, strings.Join(slices.Collect(maps.Keys(members)), ","))
		for name, id := range members {
			b.WaitReplaced("demo", b.Etcd, name, id, clientPatience)
		}
	})
	scale := func(size int32) func(*clientBench) {
		return func(b *clientBench) { b.change(func(s *v1alpha1.EtcdClusterSpec) { s.Size = &size }) }
	}
	b.operation("scale_in", unnoticed, scale(5), scale(3))
	b.operation("defragmentation", unnoticed, nil, func(b *clientBench) { b.Plugin("defrag demo --wait") })
	b.operation("node_drain", unnoticed, nil, func(b *clientBench) {
		node := b.Pods("demo")[b.Leader(b.Etcd)+"-0"].Spec.NodeName
		output, err := b.TryShell("kubectl drain --timeout 2m --pod-selector etcd.etcd.io/member=" + b.Leader(b.Etcd) + " " + node)
		if b.Shell("kubectl uncordon " + node); err != nil {
			b.T.Fatalf("%v: %s", err, output)
		}
		b.WaitEndState("demo", b.Etcd, 3, clientPatience)
	})
	b.operation("upgrade", unnoticed, nil, func(b *clientBench) {
		_, versions := b.EtcdVersions()
		b.change(func(s *v1alpha1.EtcdClusterSpec) { s.Version = slices.Max(versions) })
	})
	b.operation("restore", resumed, func(b *clientBench) {
		b.MustBackUp("earlier", "demo", store.Bucket("clients"))
		b.WaitBackup("earlier", "Complete", "Stored", clientPatience)
	}, func(b *clientBench) { b.Plugin("restore demo --backup earlier --skip-safety-backup --wait") })
}

func (b *clientBench) migration() {
	b.Name = source.Name
	at := b.StartSource(source.StatefulSet{
		Namespace: b.Namespace, Version: live.EtcdVersion(), Replicas: 3, CA: source.NewCA(b.T), ServerNames: []string{b.Host()},
	})
	b.Etcd = b.Dial(at, "https://"+b.ClusterIP(at.Service)+":2379")
	b.startLibraries()
	b.connections = append(b.connections, b.StartApplications()...)
	b.Plugin("migrate statefulset/old --name demo --apply")
	b.measure("migration", unnoticed, func() { b.Plugin("migrate confirm demo --wait") })
}

// slowDisk compares the p90 of each connection before the fault with the one from 60 s after its start.
func (b *clientBench) slowDisk(name string, leader bool) {
	const window, reaction = 20 * time.Second, time.Minute
	b.create(b.Cluster("demo", 3))
	b.connections = b.StartApplications()
	b.startLibraries()
	member := b.Leader(b.Etcd)
	if !leader {
		member = map[bool]string{true: "demo-1", false: "demo-0"}[member == "demo-0"]
	}
	slowest := func() map[string]float64 {
		began, p90 := time.Now(), map[string]float64{}
		time.Sleep(window)
		for _, c := range b.connections {
			p90[c.Client] = max(p90[c.Client], c.Since(began).P90.Seconds())
		}
		delete(p90, clients.Traefik) // It does not write.
		return p90
	}
	normal := slowest()
	b.measure(name, resumed, func() {
		b.DelayDisk(member, 300*time.Millisecond)
		time.Sleep(reaction - afterOperation)
	})
	later := slowest()
	for _, of := range slices.Sorted(maps.Keys(later)) {
		*b.figures = append(*b.figures, Against(name+"."+of+".p90", later[of], normal[of], "s"))
		b.T.Logf("%-15s p90 %.3f s, normally %.3f s", of, later[of], normal[of])
		if later[of] > 2*normal[of] {
			b.T.Errorf("%s: the p90 of %s is more than twice the normal one", name, of)
		}
	}
}

// certificate starts the clients with a certificate that is about to expire, as if they had run for more than a year.
func (b *clientBench) certificate() {
	const life = 150 * time.Second // The clients start, and the kubelet updates the kube-apiserver's files.
	b.create(b.Cluster("demo", 3))
	b.Change("demo", func(s *v1alpha1.EtcdClusterSpec) { s.Paused = true })
	b.WaitCondition("demo", v1alpha1.ConditionProgressing, v1alpha1.ReasonPaused, clientPatience)
	read := func(name string) *corev1.Secret {
		secret := &corev1.Secret{}
		b.Eventually("reading "+name, time.Minute, func(ctx context.Context) error {
			return b.Get(ctx, client.ObjectKey{Namespace: b.Namespace, Name: name}, secret)
		})
		return secret
	}
	ca, err := pki.ParseAuthority(certificates.Pair(read("demo-client-ca")))
	if err != nil {
		b.T.Fatal(err)
	}
	issued, secret := time.Now(), read("demo-client-tls")
	pair, err := ca.Issue(pki.Request{CommonName: naming.ClientName, Life: life}, issued)
	secret.Data[naming.KeyCertificate], secret.Data[naming.KeyPrivate] = pair.Certificate, pair.Key
	if err := errors.Join(err, b.Update(b.T.Context(), secret)); err != nil {
		b.T.Fatal(err)
	}
	b.connections = b.StartApplications()
	b.startLibraries()
	b.measure("renewal", unnoticed, func() { b.change(func(s *v1alpha1.EtcdClusterSpec) { s.Paused = false }) })
	if status := b.Plugin("status demo"); !strings.Contains(status, "control-plane (its certificate") {
		b.T.Error("the status does not name the pod that has started with the old certificate")
	}
	b.measure("expiry", unnoticed, func() { time.Sleep(time.Until(issued.Add(life))) })
	b.measure("update_after_expiry", reloaded, b.rollingUpdate)
}
