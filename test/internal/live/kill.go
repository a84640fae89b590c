package live

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// KillEtcd ends the etcd process of a member, or of a pod of a hand-written StatefulSet, without warning.
func (k *Kubernetes) KillEtcd(member string) {
	k.T.Helper()
	if err := syscall.Kill(k.etcdProcess(member), syscall.SIGKILL); err != nil {
		k.T.Fatal(fmt.Errorf("killing the process of %s: %w", member, err))
	}
}

// RunsEtcd is whether the etcd process of a member runs, whatever Kubernetes knows of it.
func (k *Kubernetes) RunsEtcd(member string) bool {
	k.T.Helper()
	return len(k.etcdProcesses(member)) > 0
}

// etcdProcesses are the etcd processes of a member. Nodes of the local cluster share the process table of the machine; a process
// is told by the namespace of this test in its arguments.
func (k *Kubernetes) etcdProcesses(member string) (found []int) {
	k.T.Helper()
	k.RequireLocal("finding a process")
	processes, err := filepath.Glob("/proc/[0-9]*/cmdline")
	if err != nil {
		k.T.Fatal(err)
	}
	for _, name := range processes {
		// A process may have ended by now.
		line, err := os.ReadFile(name)
		if err != nil {
			continue
		}
		named, ours := false, false
		for argument := range bytes.SplitSeq(line, []byte{0}) {
			named = named || string(argument) == "--name="+member
			ours = ours || strings.HasPrefix(string(argument)+"-", "--initial-cluster-token="+k.Namespace+"-")
		}
		if named && ours {
			pid, err := strconv.Atoi(filepath.Base(filepath.Dir(name)))
			if err != nil {
				k.T.Fatal(err)
			}
			found = append(found, pid)
		}
	}
	return found
}

func (k *Kubernetes) allEtcdProcesses() []int { return k.processes("etcd") }

// PodProcesses returns the processes of a binary in one pod of the test's namespace. The kubelet writes the pod's name to its hosts file.
func (k *Kubernetes) PodProcesses(pod, binary string) []int {
	return slices.DeleteFunc(k.processes(binary), func(pid int) bool {
		hosts, _ := os.ReadFile(fmt.Sprintf("/proc/%d/root/etc/hosts", pid))
		return !slices.Contains(strings.Fields(string(hosts)), pod)
	})
}

// processes returns the processes of a binary in all pods of the test's namespace, which is the first DNS search domain of each.
func (k *Kubernetes) processes(binary string) (found []int) {
	entries, _ := os.ReadDir("/proc")
	for _, entry := range entries {
		pid, err := strconv.Atoi(entry.Name())
		if err != nil {
			continue
		}
		if command, _ := os.ReadFile(fmt.Sprintf("/proc/%d/comm", pid)); string(command) != binary+"\n" {
			continue
		}
		if resolver, _ := os.ReadFile(fmt.Sprintf("/proc/%d/root/etc/resolv.conf", pid)); bytes.Contains(resolver, []byte("search "+k.Namespace+".svc")) {
			found = append(found, pid)
		}
	}
	return found
}
