//go:build linux

package cluster

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/hack/local/internal/netns"
)

// insideVariable tells a test that it runs in namespaces of its own.
const insideVariable = "LOCAL_CLUSTER_TEST_INSIDE"

// isolated runs a test again, in a network and with a /run of its own, where a cluster that is up is not seen. It is true inside.
func isolated(t *testing.T) bool {
	t.Helper()
	if os.Geteuid() != 0 {
		t.Skip("network namespaces need root")
	}
	if os.Getenv(insideVariable) != "" {
		if err := unix.Mount("tmpfs", "/run", "tmpfs", 0, ""); err != nil {
			t.Fatal(err)
		}
		return true
	}
	inside := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$", "-test.v")
	inside.Env = append(os.Environ(), insideVariable+"=1")
	// Go makes the mounts private in a process that it starts with these.
	inside.SysProcAttr = &syscall.SysProcAttr{Unshareflags: unix.CLONE_NEWNS | unix.CLONE_NEWNET}
	if output, err := inside.CombinedOutput(); err != nil {
		t.Fatalf("%v:\n%s", err, output)
	}
	return false
}

func TestPodsReachThoseOfOtherNodes(t *testing.T) {
	if !isolated(t) {
		return
	}
	for _, name := range []string{IPv4, IPv6, DualStack} {
		c := testCluster(t)
		c.IPFamily = name
		if err := c.startNetwork(); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		here, there := c.nodes()[0], c.nodes()[1]
		for _, f := range c.families() {
			t.Logf("%s: from %s to %s", name, here.address(f), there.podSubnet(f))
			address := podOf(t, there, f)
			reaches := func(timeout time.Duration) error {
				ctx, cancel := context.WithTimeout(t.Context(), timeout)
				defer cancel()
				connection, err := netns.Dial(ctx, here.namespace(), "tcp", address)
				if err != nil {
					return err
				}
				return connection.Close()
			}
			// A link that has just come up can drop the first neighbor solicitation, which Linux repeats after a second.
			if err := reaches(5 * time.Second); err != nil {
				t.Errorf("%s: %v", name, err)
			}
			if err := c.setWays(there, false); err != nil {
				t.Fatal(err)
			}
			if reaches(300*time.Millisecond) == nil {
				t.Errorf("%s: %s is reached although its node is isolated", name, address)
			}
			if err := c.setWays(there, true); err != nil {
				t.Fatal(err)
			}
			if err := reaches(5 * time.Second); err != nil {
				t.Errorf("%s, after the node was connected again: %v", name, err)
			}
		}
		if err := removeNetwork(); err != nil {
			t.Fatal(err)
		}
	}
}

func TestANodeThatStoppedHasNoRoutesToItsPods(t *testing.T) {
	if !isolated(t) {
		return
	}
	c := testCluster(t)
	c.IPFamily = IPv4
	if err := c.startNetwork(); err != nil {
		t.Fatal(err)
	}
	n := c.nodes()[0]
	if err := ip(n.namespace(), []string{"link add veth1 type veth peer name pod", "link set veth1 up", "route add 10.244.1.2 dev veth1"}); err != nil {
		t.Fatal(err)
	}
	if err := removePodLinks(n); err != nil {
		t.Fatal(err)
	}
	// The node's own link is still there, and the pod's can be made again.
	if err := ip(n.namespace(), []string{"link show eth0", "link add veth1 type veth peer name pod", "link set veth1 up", "route add 10.244.1.2 dev veth1"}); err != nil {
		t.Error(err)
	}
}

// podOf gives a node the address of one of its pods, and is where somebody listens there.
func podOf(t *testing.T, n node, f family) string {
	t.Helper()
	_, subnet, err := net.ParseCIDR(n.podSubnet(f))
	if err != nil {
		t.Fatal(err)
	}
	pod := subnet.IP
	pod[len(pod)-1] = 5
	if err := ip(n.namespace(), []string{fmt.Sprintf("address add %s dev lo%s", pod, f.ready)}); err != nil {
		t.Fatal(err)
	}
	var listener net.Listener
	if err := netns.Do(n.namespace(), func() (err error) {
		listener, err = (&net.ListenConfig{}).Listen(t.Context(), "tcp", net.JoinHostPort(pod.String(), "0"))
		return err
	}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	return listener.Addr().String()
}
