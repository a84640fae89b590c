package live

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/subprocess"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// etcd is one member on this machine, with a folder that is corrupted here.
type etcd struct {
	t      *testing.T
	folder string
	ports  int
	run    *exec.Cmd
	said   strings.Builder
}

func startEtcd(t *testing.T, folder string, ports int) *etcd {
	t.Helper()
	binary := skip.UnlessBuilt(t, "etcd-3.6/etcd")
	e := &etcd{t: t, folder: folder, ports: ports}
	peer := fmt.Sprintf("http://127.0.0.1:%d", ports+1)
	e.run = exec.Command(binary, "--name=m", "--data-dir="+folder, "--initial-cluster=m="+peer, "--listen-peer-urls="+peer,
		"--initial-advertise-peer-urls="+peer, "--listen-client-urls="+e.url(), "--advertise-client-urls="+e.url())
	e.run.SysProcAttr = subprocess.KillWithParent()
	e.run.Stderr = &e.said
	if err := e.run.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(e.kill)
	return e
}

func (e *etcd) url() string { return fmt.Sprintf("http://127.0.0.1:%d", e.ports) }

func (e *etcd) kill() {
	_ = e.run.Process.Kill()
	_ = e.run.Wait()
}

// do uses a client, as soon as etcd serves.
func (e *etcd) do(use func(context.Context, *clientv3.Client) error) {
	e.t.Helper()
	ctx, cancel := context.WithTimeout(e.t.Context(), 20*time.Second)
	defer cancel()
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{e.url()}, Logger: zap.NewNop()})
	if err != nil {
		e.t.Fatal(err)
	}
	defer func() { _ = client.Close() }()
	if err := use(ctx, client); err != nil {
		e.t.Fatal(err)
	}
}

func TestEtcdDoesNotStartWithACorruptLog(t *testing.T) {
	ports, folder := 21300+os.Getpid()%500*2, t.TempDir()
	e := startEtcd(t, folder, ports)
	e.do(func(ctx context.Context, client *clientv3.Client) error {
		for n := range 50 {
			if _, err := client.Put(ctx, fmt.Sprint("key", n), "value"); err != nil {
				return err
			}
		}
		return nil
	})
	if err := CorruptLog(folder); err != nil {
		t.Fatal(err)
	}
	e.kill()
	again := startEtcd(t, folder, ports)
	ended := make(chan error, 1)
	go func() { ended <- again.run.Wait() }()
	select {
	case err := <-ended:
		if err == nil || !strings.Contains(again.said.String(), "crc mismatch") {
			t.Fatalf("etcd ended with %v and does not say why:\n%s", err, again.said.String())
		}
	case <-time.After(20 * time.Second):
		t.Fatal("etcd runs on a corrupt log")
	}
}

func TestEtcdReadsACorruptDatabase(t *testing.T) {
	ports, folder := 22300+os.Getpid()%500*2, t.TempDir()
	e := startEtcd(t, folder, ports)
	const value, other = "value-that-is-right", "value-that-is-wrong"
	e.do(func(ctx context.Context, client *clientv3.Client) error {
		if _, err := client.Put(ctx, "key", value); err != nil {
			return err
		}
		// A defragmentation brings everything from the write buffer to the file.
		_, err := client.Defragment(ctx, e.url())
		return err
	})
	if err := etcdtest.CorruptDatabase(folder, "no-such-value", "no-such-value"); err == nil {
		t.Error("a value that is not there was changed")
	}
	if err := etcdtest.CorruptDatabase(folder, value, other); err != nil {
		t.Fatal(err)
	}
	e.do(func(ctx context.Context, client *clientv3.Client) error {
		got, err := client.Get(ctx, "key")
		if err == nil && string(got.Kvs[0].Value) != other {
			err = fmt.Errorf("the value is %s: what runs does not see the change", got.Kvs[0].Value)
		}
		return err
	})
}

func TestNodeIsBack_NeedsACurrentStatusAndNoTaint(t *testing.T) {
	stopped := time.Date(2027, 1, 2, 12, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		ready     corev1.ConditionStatus
		heartbeat time.Duration
		taint     string
		back      bool
	}{
		"ready":                       {corev1.ConditionTrue, time.Minute, "fails", true},
		"ready before it was stopped": {corev1.ConditionTrue, -time.Second, "fails", false},
		"not ready":                   {corev1.ConditionFalse, time.Minute, "fails", false},
		"tainted as not ready":        {corev1.ConditionTrue, time.Minute, corev1.TaintNodeNotReady, false},
		"tainted as unreachable":      {corev1.ConditionTrue, time.Minute, corev1.TaintNodeUnreachable, false},
	} {
		ready := corev1.NodeCondition{Type: corev1.NodeReady, Status: c.ready, LastHeartbeatTime: metav1.NewTime(stopped.Add(c.heartbeat))}
		node := &corev1.Node{
			Spec:   corev1.NodeSpec{Taints: []corev1.Taint{{Key: c.taint, Effect: corev1.TaintEffectNoSchedule}}},
			Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{ready}},
		}
		if err := nodeIsBack(node, stopped); (err == nil) != c.back {
			t.Errorf("%s: got %v, want back=%t", name, err, c.back)
		}
	}
}
