//go:build linux

package cluster

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// toolPath is where the programs of the distribution are, whatever the caller's PATH is.
const toolPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

// tool returns the path of a program of the distribution, or its bare name if it is missing.
func tool(name string) string {
	for directory := range strings.SplitSeq(toolPath, ":") {
		if path := filepath.Join(directory, name); isFile(path) {
			return path
		}
	}
	return name
}

// networkPlugins is where the distribution keeps the plugins that join pods to their node.
const networkPlugins = "/usr/lib/cni"

// RequireRoot refuses users who cannot make namespaces and mounts.
func RequireRoot() error {
	if os.Geteuid() != 0 {
		return errors.New("local-cluster has to run as root, because it makes network namespaces, cgroups and mounts: " +
			"use sudo, or use kind, which needs Docker: make kind-create")
	}
	return nil
}

// checkPrograms names everything that is missing, at once.
func (c *Cluster) checkPrograms() error {
	var missing []string
	for _, name := range []string{
		"containerd", "containerd-shim-runc-v2", "ctr", "runc", "ip", "iptables", "ip6tables", "conntrack", "mount", "umount",
	} {
		if !filepath.IsAbs(tool(name)) {
			missing = append(missing, name)
		}
	}
	for _, plugin := range []string{"ptp", "host-local", "loopback"} {
		if !isFile(filepath.Join(networkPlugins, plugin)) {
			missing = append(missing, filepath.Join(networkPlugins, plugin))
		}
	}
	if len(missing) > 0 {
		return fmt.Errorf("this machine lacks %s: run hack/local/install-packages.sh", strings.Join(missing, ", "))
	}
	binaries := []string{c.etcdProgram(), filepath.Join(c.Bin, "coredns"), filepath.Join(c.Bin, "pause")}
	for _, name := range []string{"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy"} {
		binaries = append(binaries, filepath.Join(c.KubernetesBin, name))
	}
	if missing = slices.DeleteFunc(binaries, isFile); len(missing) > 0 {
		return fmt.Errorf("missing binaries %s: run hack/build.sh local etcd/3.6, or name other directories "+
			"with --bin and --kubernetes-bin", strings.Join(missing, ", "))
	}
	return nil
}
