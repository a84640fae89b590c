//go:build bench

package bench

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// wantsTimeline is whether to say of each operation what happened when, instead of comparing it with what pods need for themselves.
func wantsTimeline() bool { return os.Getenv("BENCH_TIMELINE") != "" }

// timeline notes what happens to a cluster: what Kubernetes says of its pods, what the status says, what the operator does, and when
// members begin to serve. So it shows what waits for what.
type timeline struct {
	kubernetes *live.Kubernetes
	cluster    string
	began      time.Time
	stop       context.CancelFunc
	watching   sync.WaitGroup
	mutex      sync.Mutex
	moments    []moment
}

type moment struct {
	at        time.Time
	who, what string
}

// startTimeline begins to watch a cluster.
func startTimeline(k *live.Kubernetes, cluster string) *timeline {
	ctx, cancel := context.WithCancel(context.Background())
	t := &timeline{kubernetes: k, cluster: cluster, began: time.Now(), stop: cancel}
	for _, list := range []client.ObjectList{&corev1.PodList{}, &corev1.PersistentVolumeClaimList{}, &v1alpha1.EtcdClusterList{}} {
		t.watching.Go(func() { t.watch(ctx, list) })
	}
	return t
}

func (t *timeline) note(at time.Time, who, what string) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	t.moments = append(t.moments, moment{at, who, what})
}

// watch notes what is new of each object.
func (t *timeline) watch(ctx context.Context, list client.ObjectList) {
	changes, err := t.kubernetes.Watch(ctx, list, client.InNamespace(t.kubernetes.Namespace))
	if err != nil {
		t.note(time.Now(), "watch", err.Error())
		return
	}
	defer changes.Stop()
	before := map[string]map[string]string{}
	for {
		select {
		case <-ctx.Done():
			return
		case change, ok := <-changes.ResultChan():
			object, is := change.Object.(client.Object)
			if !ok {
				return
			}
			if !is || !strings.Contains(object.GetName(), t.cluster) {
				continue
			}
			key := fmt.Sprintf("%T %s", object, object.GetName())
			now := factsOf(object)
			for _, name := range sortedKeys(now) {
				if before[key][name] != now[name] {
					t.note(time.Now(), object.GetName(), name+" "+now[name])
				}
			}
			before[key] = now
			if change.Type == "DELETED" {
				t.note(time.Now(), object.GetName(), "is gone")
				delete(before, key)
			}
		}
	}
}

func sortedKeys(facts map[string]string) []string {
	var names []string
	for name := range facts {
		names = append(names, name)
	}
	slices.Sort(names)
	return names
}

// factsOf is what can change of an object that somebody may wait for.
func factsOf(object client.Object) map[string]string {
	facts := map[string]string{}
	if !object.GetDeletionTimestamp().IsZero() {
		facts["is being deleted"] = ""
	}
	switch o := object.(type) {
	case *corev1.Pod:
		facts["pod"] = string(o.UID)[:8]
		for _, c := range o.Status.Conditions {
			facts[string(c.Type)] = string(c.Status)
		}
		for i := range o.Status.ContainerStatuses {
			c := &o.Status.ContainerStatuses[i]
			facts["container"] = fmt.Sprintf("running=%t restarts=%d", c.State.Running != nil, c.RestartCount)
			facts["container started"] = fmt.Sprint(c.Started != nil && *c.Started)
		}
	case *corev1.PersistentVolumeClaim:
		facts["claim"] = string(o.Status.Phase)
	case *v1alpha1.EtcdCluster:
		facts["members"] = o.Status.Ready
		for _, c := range o.Status.Conditions {
			facts[c.Type] = fmt.Sprintf("%s %s: %s", c.Status, c.Reason, c.Message)
		}
	}
	return facts
}

// told are parts of messages in the logs of the operator and of etcd that say what somebody may have waited for.
var told = []string{
	"step done", "step deferred", "step failed", "Reconciler error",
	"starting etcd server", "serving peer traffic", "published local member", "failed to publish", "ready to serve client requests", "applied snapshot",
	"elected leader", "lost leader", "leader changed", "failed to reach the peer URL", "failed to get version", "starting initial corruption check",
	"initial corruption checking passed", "closed etcd server", "received signal", "slow fdatasync",
}

// readLogs notes what the operator and the members have said since the beginning.
func (t *timeline) readLogs(ctx context.Context) error {
	clients, err := kubernetes.NewForConfig(t.kubernetes.Config)
	if err != nil {
		return err
	}
	for _, namespace := range []string{live.OperatorNamespace, t.kubernetes.Namespace} {
		var pods corev1.PodList
		if err := t.kubernetes.List(ctx, &pods, client.InNamespace(namespace)); err != nil {
			return err
		}
		for i := range pods.Items {
			pod := &pods.Items[i]
			if namespace != live.OperatorNamespace && !strings.Contains(pod.Name, t.cluster) {
				continue
			}
			stream, err := clients.CoreV1().Pods(namespace).GetLogs(pod.Name, &corev1.PodLogOptions{Timestamps: true}).Stream(ctx)
			if err != nil {
				t.note(time.Now(), pod.Name, "its log cannot be read: "+err.Error())
				continue
			}
			t.readLog(pod.Name, bufio.NewScanner(stream))
			_ = stream.Close()
		}
	}
	return nil
}

func (t *timeline) readLog(pod string, lines *bufio.Scanner) {
	lines.Buffer(nil, 1<<20)
	before := ""
	for lines.Scan() {
		stamp, line, _ := strings.Cut(lines.Text(), " ")
		at, err := time.Parse(time.RFC3339Nano, stamp)
		if err != nil || at.Before(t.began) || !slices.ContainsFunc(told, func(part string) bool { return strings.Contains(line, part) }) {
			continue
		}
		var entry map[string]any
		if json.Unmarshal([]byte(line), &entry) == nil {
			line = fmt.Sprint(entry["msg"])
			for _, more := range []string{"step", "on", "why", "error", "took", "remote-member-id", "address"} {
				if entry[more] != nil {
					line += fmt.Sprintf("; %s: %v", more, entry[more])
				}
			}
		}
		// A member that is far behind says thousands of times that it cannot announce itself yet.
		if line != before {
			t.note(at, pod, line)
		}
		before = line
	}
}

// finish stops watching, and says all that happened, in order.
func (t *timeline) finish() string {
	ended := time.Now()
	t.stop()
	t.watching.Wait()
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	if err := t.readLogs(ctx); err != nil {
		t.note(ended, "logs", err.Error())
	}
	slices.SortStableFunc(t.moments, func(a, b moment) int { return a.at.Compare(b.at) })
	text := &strings.Builder{}
	for _, m := range t.moments {
		fmt.Fprintf(text, "%8.3f  %-28s %s\n", m.at.Sub(t.began).Seconds(), m.who, m.what)
	}
	return text.String()
}
