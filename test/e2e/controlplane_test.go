//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"strconv"
	"strings"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// recordsInUse is how many ConfigMaps are written to, one after the other.
const recordsInUse = 20

// controlPlane is a kube-apiserver whose etcd is the cluster called demo, and those who use it: one writes to ConfigMaps all the time, and
// one watches them, as controllers do.
type controlPlane struct {
	backups
	server  *live.ControlPlane
	api     client.Client
	watched cache.Cache
	// etcd, if set, replaces the cluster's own client.
	etcd *clientv3.Client

	mu sync.Mutex
	// acknowledged are the numbers that were written last, by ConfigMap.
	acknowledged map[string]int
	failed       int
}

func beginControlPlane(b backups, cluster string) *controlPlane {
	GinkgoHelper()
	return useControlPlane(b, b.StartControlPlane(cluster))
}

func useControlPlane(b backups, server *live.ControlPlane) *controlPlane {
	GinkgoHelper()
	c := &controlPlane{backups: b, server: server, acknowledged: map[string]int{}}
	var err error
	c.api, err = client.New(c.server.Config, client.Options{})
	Expect(err).NotTo(HaveOccurred())
	watching := *c.server.Config
	watching.Timeout = 0 // Watches go on.
	c.watched, err = cache.New(&watching, cache.Options{ByObject: map[client.Object]cache.ByObject{
		&corev1.ConfigMap{}: {Namespaces: map[string]cache.Config{"default": {}}},
	}})
	Expect(err).NotTo(HaveOccurred())
	ctx, cancel := context.WithCancel(context.Background())
	var users sync.WaitGroup
	users.Go(func() { _ = c.watched.Start(ctx) })
	users.Go(func() { c.write(ctx) })
	DeferCleanup(func() {
		cancel()
		users.Wait()
	})
	_, err = c.watched.GetInformer(ctx, &corev1.ConfigMap{})
	Expect(err).NotTo(HaveOccurred())
	return c
}

// write writes growing numbers, and remembers which of them were acknowledged.
func (c *controlPlane) write(ctx context.Context) {
	for number := 1; ctx.Err() == nil; number++ {
		name := fmt.Sprintf("record-%d", number%recordsInUse)
		err := c.record(ctx, name, strconv.Itoa(number))
		c.mu.Lock()
		if err == nil {
			c.acknowledged[name] = number
		} else {
			c.failed++
		}
		c.mu.Unlock()
		select {
		case <-ctx.Done():
		case <-time.After(300 * time.Millisecond):
		}
	}
}

func (c *controlPlane) record(ctx context.Context, name, number string) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	object := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}, Data: map[string]string{"number": number}}
	err := c.api.Patch(ctx, object, client.RawPatch(types.MergePatchType, []byte(`{"data":{"number":"`+number+`"}}`)))
	if client.IgnoreNotFound(err) == nil && err != nil {
		err = c.api.Create(ctx, object)
	}
	return err
}

// views are the ConfigMaps as each of those sees them who must agree: revisions by name.
func (c *controlPlane) views(ctx context.Context, etcd *clientv3.Client) (map[string]map[string]string, *corev1.ConfigMapList, error) {
	const prefix = "/registry/configmaps/default/"
	stored, err := etcd.Get(ctx, prefix, clientv3.WithPrefix(), clientv3.WithKeysOnly())
	if err != nil {
		return nil, nil, fmt.Errorf("reading etcd: %w", err)
	}
	views := map[string]map[string]string{"etcd": {}}
	for _, kv := range stored.Kvs {
		views["etcd"][strings.TrimPrefix(string(kv.Key), prefix)] = strconv.FormatInt(kv.ModRevision, 10)
	}
	latest := &corev1.ConfigMapList{}
	for name, list := range map[string]func(*corev1.ConfigMapList) error{
		"a list": func(l *corev1.ConfigMapList) error { return c.api.List(ctx, l, client.InNamespace("default")) },
		"a list from the cache": func(l *corev1.ConfigMapList) error {
			return c.api.List(ctx, l, client.InNamespace("default"), ofAnyAge)
		},
		"a client that has watched": func(l *corev1.ConfigMapList) error { return c.watched.List(ctx, l, client.InNamespace("default")) },
	} {
		found := &corev1.ConfigMapList{}
		if err := list(found); err != nil {
			return nil, nil, fmt.Errorf("%s: %w", name, err)
		}
		views[name] = map[string]string{}
		for i := range found.Items {
			views[name][found.Items[i].Name] = found.Items[i].ResourceVersion
		}
		if name == "a list" {
			latest = found
		}
	}
	return views, latest, nil
}

// ofAnyAge has the API server answer from its cache, however old that is.
var ofAnyAge = &client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: "0"}}

// agrees waits until the API server, whoever watches it, and etcd have the same, all acknowledged writes among them. The writer is held
// meanwhile.
func (c *controlPlane) agrees(after string) *corev1.ConfigMapList {
	GinkgoHelper()
	etcd := c.etcd
	if etcd == nil {
		etcd = c.client("demo")
	}
	var latest *corev1.ConfigMapList
	c.Eventually("a client writes again after "+after, 2*patience, func(ctx context.Context) error {
		return c.record(ctx, "after", after)
	})
	c.mu.Lock()
	defer c.mu.Unlock()
	c.Eventually("all see the same after "+after, patience, func(ctx context.Context) error {
		views, list, err := c.views(ctx, etcd)
		if err != nil {
			return err
		}
		for name, view := range views {
			if !maps.Equal(view, views["etcd"]) {
				return fmt.Errorf(guarantee.Marker+"%s has %v, etcd %v", name, view, views["etcd"])
			}
		}
		latest = list
		return nil
	})
	numbers := map[string]int{}
	for i := range latest.Items {
		numbers[latest.Items[i].Name], _ = strconv.Atoi(latest.Items[i].Data["number"])
	}
	for name, number := range c.acknowledged {
		Expect(numbers[name]).To(BeNumerically(">=", number), guarantee.Marker+"after %s an acknowledged write to ConfigMap %s is gone", after, name)
	}
	GinkgoWriter.Printf("after %s: %d ConfigMaps, %d writes had failed by then\n", after, len(latest.Items), c.failed)
	return latest
}

// undone forgets what was acknowledged: a restore has undone it.
func (c *controlPlane) undone() {
	c.mu.Lock()
	defer c.mu.Unlock()
	clear(c.acknowledged)
}

// restore restores a backup, and checks that what was made after it is gone for everybody.
func (c *controlPlane) restore(name, backup string) {
	GinkgoHelper()
	later := "before-" + name
	c.Eventually("a ConfigMap is made that the restore undoes", patience, func(ctx context.Context) error { return c.record(ctx, later, "1") })
	c.MustCreate(&v1alpha1.EtcdRestore{
		ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, Name: name},
		Spec:       v1alpha1.EtcdRestoreSpec{ClusterRef: v1alpha1.ClusterReference{Name: "demo"}, BackupRef: v1alpha1.BackupReference{Name: backup}},
	})
	c.restored(name)
	c.WaitSettled("demo", 2*patience)
	c.undone()
	for _, object := range c.agrees(name).Items {
		Expect(object.Name).NotTo(Equal(later), guarantee.Marker+"ConfigMap %s is younger than the backup", later)
	}
}

var _ = Describe("A cluster that a kube-apiserver uses", Label("controlplane"), func() {
	It("keeps what is acknowledged, and leaves nobody with stale objects", localOnly, longest, func() {
		k := live.Connect(GinkgoTB())
		b := backups{k, k.StartObjectStore(resource.MustParse("64Mi"))}
		cluster := k.Cluster("demo", 3)
		cluster.Spec.Security.TLS.Certificates.Overlap = &metav1.Duration{Duration: 45 * time.Second}
		k.MustCreate(cluster)
		k.WaitSettled("demo", patience)
		c := beginControlPlane(b, "demo")
		c.agrees("its start")

		// The CA rotation includes rolling updates. The soak test also scales and upgrades such a cluster.
		workload := k.StartWorkload("demo", gently)
		etcd := workload.Client()
		member := k.Leader(etcd)
		id := k.MustMembers(etcd)[member]
		k.LoseVolume(member)
		k.WaitReplaced("demo", etcd, member, id, 4*patience)
		k.WaitEndState("demo", etcd, 3, 2*patience)
		c.agrees("the loss of the leader's volume")

		c.changeAuthorities()
		c.agrees("a change of the authorities")
		workload.Finish()
		workload.Disconnect()

		b.MustBackUp("first", "demo", b.store.Bucket("first"))
		b.verified("first")
		c.restore("once", "first")
		c.rollBack("undone", "first")
	})
})

// changeAuthorities has the cluster change its authorities. A kube-apiserver reads whom to trust when it starts: it is restarted once the
// Secret has the new authority beside the old one.
func (c *controlPlane) changeAuthorities() {
	GinkgoHelper()
	l := life{Kubernetes: c.Kubernetes}
	before := l.authorities()
	trusted := func(ctx context.Context) (string, error) {
		secret := &corev1.Secret{}
		err := c.Get(ctx, objectKey(c.Namespace, "demo-client-tls"), secret)
		return string(secret.Data[naming.KeyAuthority]), err
	}
	old, err := trusted(context.Background())
	Expect(err).NotTo(HaveOccurred())
	c.Annotate("demo", v1alpha1.AnnotationRotateAuthorities, "1")
	c.Eventually("clients are told of the new authority", 2*patience, func(ctx context.Context) error {
		now, err := trusted(ctx)
		if err == nil && now == old {
			err = errors.New("they are not")
		}
		return err
	})
	c.server.Restart()
	l.authoritiesAreOthers(before, "demo-client-ca", "demo-peer-ca")
	c.WaitSettled("demo", 2*patience)
}

// rollBack restores a backup, and then takes that back: all is there again that was there before.
func (c *controlPlane) rollBack(name, backup string) {
	GinkgoHelper()
	before := "before-" + name
	c.Eventually("a ConfigMap is made that is to come back", patience, func(ctx context.Context) error { return c.record(ctx, before, "1") })
	restore := &v1alpha1.EtcdRestore{
		ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, Name: name},
		Spec: v1alpha1.EtcdRestoreSpec{
			ClusterRef: v1alpha1.ClusterReference{Name: "demo"}, BackupRef: v1alpha1.BackupReference{Name: backup}, Completion: v1alpha1.CompleteManually,
		},
	}
	c.MustCreate(restore)
	phase := func(want string) {
		c.Eventually("the restore is "+want, 2*patience, func(ctx context.Context) error {
			err := c.Get(ctx, client.ObjectKeyFromObject(restore), restore)
			if err == nil && string(restore.Status.Phase) != want {
				err = fmt.Errorf("it is %s: %+v", restore.Status.Phase, restore.Status.Conditions)
			}
			return err
		})
	}
	phase("Restored")
	c.undone()
	c.agrees("a restore that is not confirmed")
	c.Eventually("it is rolled back", patience, func(ctx context.Context) error {
		if err := c.Get(ctx, client.ObjectKeyFromObject(restore), restore); err != nil {
			return err
		}
		restore.Spec.Completion = v1alpha1.CompleteByRollBack
		return c.Update(ctx, restore)
	})
	phase("RolledBack")
	c.WaitSettled("demo", 2*patience)
	c.undone()
	names := map[string]bool{}
	for _, object := range c.agrees("a roll-back").Items {
		names[object.Name] = true
	}
	Expect(names).To(HaveKey(before), guarantee.Marker+"what there was before the restore has to be back")
}
