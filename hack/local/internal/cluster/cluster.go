//go:build linux

// Package cluster runs a real Kubernetes with several nodes on one machine, from plain programs: every node
// is a network namespace with a containerd, a kubelet and a kube-proxy of its own.
package cluster

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
)

// DefaultState is fixed, so that every clone of the repository sees the one local cluster of a machine.
const DefaultState = "/var/lib/etcd-operator-local"

const (
	controlPlaneName     = "control-plane"
	hostAPIServerAddress = "127.0.0.1:16443"
	hostSocksAddress     = "127.0.0.1:16080"
	region               = "local"
)

// MaximumNodes is what the addressing has room for and a machine can carry.
const MaximumNodes = 9

// Cluster is the local cluster of this machine.
type Cluster struct {
	// State is the directory of everything that the cluster writes.
	State string
	// Bin is the directory of the etcd, CoreDNS and pause binaries.
	Bin string
	// KubernetesBin is the directory of the Kubernetes binaries in a cluster that Up creates.
	KubernetesBin string
	// Nodes is how many nodes there are.
	Nodes int
	// IPFamily is IPv4, IPv6 or DualStack.
	IPFamily string
	// DNSCacheSeconds is how long CoreDNS caches answers in a cluster that Up creates.
	DNSCacheSeconds int
	// Program is this very program, which also serves as the provisioner and as the proxy.
	Program string
	// Output is where progress goes.
	Output io.Writer
}

// node is one machine of the cluster.
type node struct {
	name  string
	index int
}

func (c *Cluster) nodes() []node {
	nodes := make([]node, c.Nodes)
	for i := range nodes {
		nodes[i] = node{name: fmt.Sprintf("node-%d", i+1), index: i + 1}
	}
	return nodes
}

// node finds a node by its name.
func (c *Cluster) node(name string) (node, error) {
	nodes := c.nodes()
	if at := slices.IndexFunc(nodes, func(n node) bool { return n.name == name }); at >= 0 {
		return nodes[at], nil
	}
	return node{}, fmt.Errorf("there is no node %q: the cluster has node-1 to node-%d", name, c.Nodes)
}

func (n node) namespace() string { return namespacePrefix + n.name }

// zone spreads the nodes over three zones.
func (n node) zone() string { return "zone-" + string(rune('a'+(n.index-1)%3)) }

func (c *Cluster) path(elements ...string) string {
	return filepath.Join(append([]string{c.State}, elements...)...)
}

func (c *Cluster) nodePath(n node, elements ...string) string {
	return c.path(append([]string{"nodes", n.name}, elements...)...)
}

func (c *Cluster) logFile(process string) string { return c.path("logs", process+".log") }
func (c *Cluster) containerdSocket(n node) string {
	return c.nodePath(n, "run", "containerd.sock")
}

// Kubeconfig is the administrator's kubeconfig, for use on the host.
func (c *Cluster) Kubeconfig() string { return c.path("kubeconfig") }
