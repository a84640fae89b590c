//go:build bench

package scale

import (
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

const (
	nextVersion = "3.6.19"
	// slotCount is the operator's limit for both rollouts and backups.
	slotCount      = 20
	unhealthyAfter = time.Minute
)

// fleet is the benchmark of a working fleet.
type fleet struct {
	*scale
	// deadlines has, for each member on a lost node, when its status said that it would be replaced.
	deadlines map[string]time.Time
}

// TestBenchScaleBusy measures a fleet whose databases keep changing: through simultaneous backups and certificate renewals, in its steady state,
// through an upgrade during which single nodes fail, and through the loss of a third of the nodes.
func TestBenchScaleBusy(t *testing.T) {
	f := fleet{&scale{T: t, clusters: number("SCALE_CLUSTERS", 1000), busy: true}, map[string]time.Time{}}
	f.begin("--max-concurrent-rollouts="+strconv.Itoa(slotCount), "--max-concurrent-backups="+strconv.Itoa(slotCount))
	f.figure("busy.clusters", float64(f.clusters), "clusters")
	f.create()
	f.phase("backups", f.backUpAndRenew)
	f.forEach(func(namespace string) error { return f.copyBackup(namespace, 1, backupsPerCluster) })
	time.Sleep(time.Duration(number("SCALE_REST", 60)) * time.Second)
	f.measure("busy", time.Duration(number("SCALE_STEADY", 600))*time.Second)
	f.phase("upgrade", f.upgrade)
	f.repairs("repair")
	f.phase("loss", f.loseAThird)
	f.repairs("loss.repair")
	all, err := whatMembersSaw()
	f.must(err)
	f.figure("rollouts.max", float64(all.MostRolling), "clusters")
	f.figure("backups.max", float64(all.MostBackups), "backups")
	f.figure("peak.memory.mb", f.memory().peak/1e6, "MB")
	f.writeResults()
}

// phase measures the duration and the CPU time of one phase, and the peak memory so far.
func (f fleet) phase(name string, run func()) {
	began, pid := time.Now(), f.operator.command.Process.Pid
	before, err := processorTime(pid)
	f.must(err)
	go func() { _ = profile("profile", name, 30) }()
	run()
	after, err := processorTime(pid)
	f.must(err)
	f.figure(name+".seconds", time.Since(began).Seconds(), "s")
	f.figure(name+".cpu.ms", float64((after-before).Milliseconds())/float64(f.clusters), "ms a cluster")
	f.figure(name+".peak.memory.mb", f.memory().peak/1e6, "MB")
}

func (f fleet) forEach(do func(namespace string) error) {
	var group errgroup.Group
	group.SetLimit(4)
	for i := range f.clusters {
		group.Go(func() error { return do(f.name(i)) })
	}
	f.must(group.Wait())
}

func (f fleet) patchAll(spec string) {
	f.forEach(func(namespace string) error {
		cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "etcd"}}
		return f.env.Client.Patch(f.Context(), cluster, client.RawPatch(types.MergePatchType, []byte(`{"spec":`+spec+`}`)))
	})
}

// await polls until all clusters are settled and meet a condition. Each poll records the deadlines of lost members, and reports how many clusters are done.
func (f fleet) await(condition func(*v1alpha1.EtcdClusterStatus) bool, polled func(done int)) {
	for limit := time.Now().Add(time.Duration(number("SCALE_PATIENCE", 3600)) * time.Second); ; time.Sleep(time.Duration(max(f.clusters, 200)) * 15 * time.Millisecond) {
		var all v1alpha1.EtcdClusterList
		f.must(f.env.Client.List(f.Context(), &all))
		left := slices.DeleteFunc(all.Items, func(c v1alpha1.EtcdCluster) bool {
			for i := range c.Status.Members {
				if m := &c.Status.Members[i]; m.Reason == "NodeGone" {
					f.deadlines[c.Namespace+"/etcd/"+m.Name] = m.HealthySince.Add(unhealthyAfter)
				}
			}
			return c.Status.ObservedGeneration == c.Generation && meta.IsStatusConditionTrue(c.Status.Conditions, "Ready") && condition(&c.Status)
		})
		if polled(f.clusters - len(left)); len(left) == 0 {
			return
		}
		if time.Now().After(limit) {
			f.Fatalf("%d clusters are not done, such as %s: %+v", len(left), left[0].Namespace, left[0].Status)
		}
	}
}

// backUpAndRenew makes all certificates due, and gives all clusters a schedule, which starts their first backups at once.
func (f fleet) backUpAndRenew() {
	expiry := time.Now().UTC().AddDate(0, 0, 20)
	f.forEach(func(namespace string) error { return f.ageCertificates(namespace, expiry) })
	f.patchAll(`{"backup":{"schedule":"@yearly","retention":{"keepLast":10000},"store":{"s3":{"bucket":"backups","endpoint":"http://127.0.0.1:1"}}},"healing":{"memberUnhealthyAfter":"1m"}}`)
	f.await(func(status *v1alpha1.EtcdClusterStatus) bool {
		certificates := meta.FindStatusCondition(status.Conditions, "CertificatesValid")
		return meta.IsStatusConditionTrue(status.Conditions, "BackedUp") && !strings.Contains(certificates.Message, expiry.Format(time.RFC3339))
	}, func(int) {})
}

// ageCertificates signs the certificates of a cluster again, so that their lifetime of 90 days ends at an earlier time.
func (f fleet) ageCertificates(namespace string, expiry time.Time) error {
	read := func(name string) (secret *corev1.Secret, pair tls.Certificate, err error) {
		secret = &corev1.Secret{}
		if err = f.env.Client.Get(f.Context(), client.ObjectKey{Namespace: namespace, Name: name}, secret); err == nil {
			pair, err = tls.X509KeyPair(secret.Data[corev1.TLSCertKey], secret.Data[corev1.TLSPrivateKeyKey])
		}
		return secret, pair, err
	}
	for name, caName := range map[string]string{"server": "client", "client": "client", "operator": "client", "peer": "peer"} {
		_, ca, err := read("etcd-" + caName + "-ca")
		if err != nil {
			return err
		}
		secret, pair, err := read("etcd-" + name + "-tls")
		if err != nil {
			return err
		}
		pair.Leaf.NotBefore, pair.Leaf.NotAfter = expiry.AddDate(0, 0, -90), expiry
		signed, err := x509.CreateCertificate(rand.Reader, pair.Leaf, ca.Leaf, pair.Leaf.PublicKey, ca.PrivateKey)
		if err != nil {
			return err
		}
		secret.Data[corev1.TLSCertKey] = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: signed})
		if err := f.env.Client.Update(f.Context(), secret); err != nil {
			return err
		}
	}
	return nil
}

// upgrade changes the version of all clusters. A node fails at the start, and after each fifth of the clusters until three fifths are done.
func (f fleet) upgrade() {
	f.patchAll(`{"version":"` + nextVersion + `"}`)
	lost := 0
	f.await(func(status *v1alpha1.EtcdClusterStatus) bool {
		return status.Version == nextVersion && status.ReadyMembers == 3
	}, func(done int) {
		if lost < 4 && done >= lost*f.clusters/5 {
			f.must(order("/lose?node=" + nodeName(24*lost)))
			lost++
		}
	})
}

// loseAThird loses every third node, and waits until all members on them are replaced.
func (f fleet) loseAThird() {
	query := url.Values{}
	for i := 2; i < nodeCount; i += 3 {
		query.Add("node", nodeName(i))
	}
	f.must(order("/lose?" + query.Encode()))
	f.await(func(status *v1alpha1.EtcdClusterStatus) bool {
		return status.ReadyMembers == 3 && !slices.ContainsFunc(status.Members, func(m v1alpha1.MemberStatus) bool { return m.Name == "etcd-2" })
	}, func(int) {})
}

// repairs reports how long after their deadlines the lost members were removed from etcd.
func (f fleet) repairs(name string) {
	all, err := whatMembersSaw()
	f.must(err)
	var late []time.Duration
	for member, deadline := range f.deadlines {
		if all.Removed[member].IsZero() {
			f.Fatalf("member %s was not removed", member)
		}
		late = append(late, all.Removed[member].Sub(deadline))
	}
	clear(f.deadlines)
	slices.Sort(late)
	f.figure(name+".members", float64(len(late)), "members")
	f.figure(name+".p50", late[len(late)/2].Seconds(), "s")
	f.figure(name+".p99", late[len(late)*99/100].Seconds(), "s")
}
