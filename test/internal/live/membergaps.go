package live

import (
	"context"
	"net"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// MemberGaps measures how long each running member accepts no writes. A client of the Service would hide such a member by using another one.
// A member counts as running from when its pod is first ready until the pod is deleted.
type MemberGaps struct {
	cancel  context.CancelFunc
	running sync.WaitGroup
	mutex   sync.Mutex
	longest map[string]time.Duration
}

// StartMemberGaps starts one writer for each running member of a cluster, including members that start later.
func (k *Kubernetes) StartMemberGaps(cluster string, interval time.Duration) *MemberGaps {
	k.T.Helper()
	k.RequireLocal("a client for each pod")
	ctx, cancel := context.WithCancel(context.Background())
	g := &MemberGaps{cancel: cancel, longest: map[string]time.Duration{}}
	k.T.Cleanup(func() { g.Stop() })
	writers := map[types.UID]context.CancelFunc{}
	g.running.Go(func() {
		for ; ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
			var pods corev1.PodList
			if k.List(ctx, &pods, client.InNamespace(k.Namespace), client.MatchingLabels{"etcd.etcd.io/cluster": cluster}) != nil {
				continue
			}
			running := map[types.UID]bool{}
			for _, pod := range pods.Items {
				running[pod.UID] = pod.DeletionTimestamp == nil
				if running[pod.UID] && Ready(&pod) && writers[pod.UID] == nil {
					writing, stop := context.WithCancel(ctx)
					writers[pod.UID] = stop
					g.running.Go(func() { g.write(writing, k, cluster, &pod, interval) })
				}
			}
			for uid, stop := range writers {
				if !running[uid] {
					stop()
				}
			}
		}
	})
	return g
}

func (g *MemberGaps) write(ctx context.Context, k *Kubernetes, cluster string, pod *corev1.Pod, interval time.Duration) {
	etcd, err := k.etcd(context.Background(), cluster+"-client", clientv3.Config{Endpoints: []string{net.JoinHostPort(pod.Status.PodIP, "2379")}})
	if err != nil {
		k.T.Errorf("connecting to pod %s: %v", pod.Name, err)
		return
	}
	defer func() { _ = etcd.Close() }()
	member, last := pod.Labels["etcd.etcd.io/member"], time.Now()
	record := func() {
		g.mutex.Lock()
		defer g.mutex.Unlock()
		g.longest[member], last = max(g.longest[member], time.Since(last)), time.Now()
	}
	// Writes overlap, because etcd drops a proposal during a leader change and that write only ends at its deadline.
	var writes sync.WaitGroup
	for ; ctx.Err() == nil; time.Sleep(interval) {
		writes.Go(func() {
			bounded, done := context.WithTimeout(ctx, time.Second)
			defer done()
			if _, err := etcd.Put(bounded, "gaps/"+member, ""); err == nil {
				record()
			}
		})
	}
	writes.Wait()
	record()
}

// Stop ends the writers and returns the longest gap of each member.
func (g *MemberGaps) Stop() map[string]time.Duration {
	g.cancel()
	g.running.Wait()
	return g.longest
}
