package live

import (
	"context"
	"fmt"
	"os/exec"
	"strconv"
	"sync"
	"syscall"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// Stall is a delay of disk writes that outlasts any test.
const Stall = 30 * time.Minute

func (k *Kubernetes) etcdProcess(member string) int {
	k.T.Helper()
	found := k.etcdProcesses(member)
	if len(found) != 1 {
		k.T.Fatalf("the processes of member %s are %v, want one", member, found)
	}
	return found[0]
}

// untilEnded returns a function that ends a fault once, at the latest with the test.
func (k *Kubernetes) untilEnded(end func()) func() {
	end = sync.OnceFunc(end)
	k.T.Cleanup(end)
	return end
}

// DelayDisk delays each fdatasync of a member, also after a restart. It skips the test without strace.
func (k *Kubernetes) DelayDisk(member string, by time.Duration) (end func()) {
	k.T.Helper()
	skip.UnlessInstalled(k.T, "strace", "install the Debian package strace")
	ctx, stop := context.WithCancel(context.Background())
	trace := func(pid int) {
		// The member stops at every system call. On a saturated machine, both processes must preempt others when they wake
		// up, or its metrics would time out too.
		_ = exec.CommandContext(ctx, "chrt", "--other", "--all-tasks", "--pid", "0", strconv.Itoa(pid)).Run()
		tracer := exec.CommandContext(ctx, "chrt", "--other", "0", "nice", "-n", "-20", "strace", "-f", "-qq", "-o", "/dev/null", "-e", "trace=fdatasync",
			"-e", fmt.Sprintf("inject=fdatasync:delay_exit=%d", by.Microseconds()), "-p", strconv.Itoa(pid))
		// strace detaches on SIGTERM, but hangs if the member has begun to exit. It is killed then.
		tracer.Cancel, tracer.WaitDelay = func() error { return tracer.Process.Signal(syscall.SIGTERM) }, 3*time.Second
		_ = tracer.Run()
	}
	var tracing sync.WaitGroup
	first := k.etcdProcess(member)
	tracing.Go(func() {
		// A process that stalls while it starts is another fault than a disk that stalls under a running member.
		for trace(first); ctx.Err() == nil && by < Stall; time.Sleep(500 * time.Millisecond) {
			for _, pid := range k.etcdProcesses(member) {
				trace(pid)
			}
		}
	})
	return k.untilEnded(func() {
		stop()
		tracing.Wait()
	})
}

// FreezeEtcd stops the process of a member.
func (k *Kubernetes) FreezeEtcd(member string) (end func()) {
	k.T.Helper()
	return k.freeze(k.etcdProcess(member))
}

// Freeze stops the process of the object store, which keeps its objects.
func (s *ObjectStore) Freeze() (end func()) {
	k := s.kubernetes
	k.T.Helper()
	k.RequireLocal("finding a process")
	found := k.PodProcesses(storeName, "versitygw")
	if len(found) != 1 {
		k.T.Fatalf("the processes of the object store are %v, want one", found)
	}
	return k.freeze(found[0])
}

func (k *Kubernetes) freeze(pid int) (end func()) {
	k.T.Helper()
	if err := syscall.Kill(pid, syscall.SIGSTOP); err != nil {
		k.T.Fatal(err)
	}
	return k.untilEnded(func() { _ = syscall.Kill(pid, syscall.SIGCONT) }) // The kubelet may have killed it.
}

// LosePackets drops a share of the packets that arrive in the network namespace of a member's pod.
func (k *Kubernetes) LosePackets(member string, share float64) (end func()) {
	k.T.Helper()
	rule := func(action string) string {
		return fmt.Sprintf("nsenter --target %d --net iptables %s INPUT ! -i lo -m statistic --mode random --probability %g -j DROP", k.etcdProcess(member), action, share)
	}
	k.Shell(rule("-I"))
	return k.untilEnded(func() { k.Shell(rule("-D")) })
}
