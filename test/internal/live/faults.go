package live

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// MayRequireLocal is false during a spec that is expected to run on kind.
var MayRequireLocal = true

// RequireLocal skips a test that reaches into nodes from the machine that runs it.
func (k *Kubernetes) RequireLocal(what string) {
	k.T.Helper()
	if !MayRequireLocal {
		k.T.Fatalf("%s needs the local cluster: add localOnly to this spec", what)
	}
	if OnKind() {
		k.T.Skipf("%s from outside needs the local cluster; this is kind", what)
	}
}

// EtcdVersions are the versions of etcd whose image every node has, or any if nodes can pull images.
func (k *Kubernetes) EtcdVersions() (have func(version string) bool, all []string) {
	k.T.Helper()
	if OnKind() {
		return func(string) bool { return true }, nil
	}
	var nodes corev1.NodeList
	if err := k.List(context.Background(), &nodes); err != nil {
		k.T.Fatal(err)
	}
	repository := strings.TrimSuffix(EtcdImage(), EtcdVersion())
	count := map[string]int{}
	for i := range nodes.Items {
		for _, image := range nodes.Items[i].Status.Images {
			for _, name := range image.Names {
				if version, ok := strings.CutPrefix(name, repository); ok {
					count[version]++
				}
			}
		}
	}
	for version, n := range count {
		if n == len(nodes.Items) {
			all = append(all, version)
		}
	}
	slices.Sort(all)
	return func(version string) bool { return slices.Contains(all, version) }, all
}

// RequireVersions fails a test whose etcd images the cluster does not have. Nodes report new images after a while.
func (k *Kubernetes) RequireVersions(versions ...string) {
	k.T.Helper()
	k.Eventually("the nodes have the images of etcd "+strings.Join(versions, ", ")+", which hack/cluster.sh has to load", 30*time.Second,
		func(context.Context) error {
			have, all := k.EtcdVersions()
			for _, version := range versions {
				if !have(version) {
					return fmt.Errorf("they have no etcd %s, only %v", version, all)
				}
			}
			return nil
		})
}

// Node does something to a node of the local cluster: stop, start, disconnect, isolate, connect.
func (k *Kubernetes) Node(action, node string) {
	k.T.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	if output, err := exec.CommandContext(ctx, "local-cluster", "node", action, node).CombinedOutput(); err != nil {
		k.T.Fatalf("local-cluster node %s %s: %v: %s", action, node, err, output)
	}
}

// FailNode makes a node of the local cluster fail, by stop, disconnect or isolate, until the function that it gives is called, or
// the test ends.
func (k *Kubernetes) FailNode(action, node string) (mend func()) {
	k.T.Helper()
	mended, back := false, map[string]string{"stop": "start", "disconnect": "connect", "isolate": "connect"}[action]
	var restartedAfter time.Time
	mend = func() {
		if mended {
			return
		}
		mended = true
		k.Node(back, node)
		k.Eventually("node "+node+" is ready again", 3*time.Minute, func(ctx context.Context) error {
			found := &corev1.Node{}
			if err := k.Get(ctx, key("", node), found); err != nil {
				return err
			}
			return nodeIsBack(found, restartedAfter)
		})
	}
	k.T.Cleanup(mend)
	k.Node(action, node)
	if action == "stop" {
		restartedAfter = time.Now().Truncate(time.Second)
	}
	return mend
}

// nodeIsBack returns an error until pods can be scheduled onto a node again. Otherwise, the next test could get two members on one node.
// A status from before restartedAfter does not count: Ready outlasts a short outage, and a kubelet may report NotReady when it starts.
func nodeIsBack(node *corev1.Node, restartedAfter time.Time) error {
	for _, taint := range node.Spec.Taints {
		if taint.Key == corev1.TaintNodeNotReady || taint.Key == corev1.TaintNodeUnreachable {
			return fmt.Errorf("it has the taint %s", taint.ToString())
		}
	}
	for _, c := range node.Status.Conditions {
		if c.Type == corev1.NodeReady && c.Status == corev1.ConditionTrue && !c.LastHeartbeatTime.Time.Before(restartedAfter) {
			return nil
		}
	}
	return errors.New("its kubelet has not reported Ready")
}

// MemberAwayFromOperator is a member of the cluster on a node that no pod of the operator runs on, and that node.
func (k *Kubernetes) MemberAwayFromOperator(cluster string) (member, node string) {
	k.T.Helper()
	for member, node := range k.MembersAwayFromOperator(cluster) {
		return member, node
	}
	k.T.Fatalf("the operator is on every node that a member of %s is on", cluster)
	return "", ""
}

// MembersAwayFromOperator are all such members, each with its node.
func (k *Kubernetes) MembersAwayFromOperator(cluster string) map[string]string {
	k.T.Helper()
	var operators corev1.PodList
	if err := k.List(context.Background(), &operators, client.InNamespace(OperatorNamespace)); err != nil {
		k.T.Fatal(err)
	}
	taken := map[string]bool{}
	for i := range operators.Items {
		taken[operators.Items[i].Spec.NodeName] = true
	}
	members := map[string]string{}
	for name, pod := range k.Pods(cluster) {
		if pod.Spec.NodeName != "" && !taken[pod.Spec.NodeName] {
			members[strings.TrimSuffix(name, "-0")] = pod.Spec.NodeName
		}
	}
	return members
}

// LoseVolume takes a member's claim, its volume and its pod away, as if the disk was gone.
func (k *Kubernetes) LoseVolume(member string) {
	k.T.Helper()
	k.LoseVolumes(func() {}, member)
}

// LoseVolumes does the same to several members at once. When the first has ended, it calls a function before it goes on with the others.
func (k *Kubernetes) LoseVolumes(afterFirst func(), members ...string) {
	k.T.Helper()
	var pods []string
	for _, member := range members {
		pods = append(pods, member+"-0")
	}
	k.LoseVolumesOfPods(afterFirst, "data", pods...)
}

// LoseVolumesOfPods does the same to pods, whose claims are called by a template and the pod, as StatefulSets do it.
func (k *Kubernetes) LoseVolumesOfPods(afterFirst func(), template string, pods ...string) {
	k.T.Helper()
	var volumes []*corev1.PersistentVolume
	for _, name := range pods {
		claim, volume := k.claim(template + "-" + name)
		// The claim stays, Terminating, as long as the pod uses it, and the volume as long as the claim.
		k.MustDelete(claim)
		k.MustDelete(volume)
		volumes = append(volumes, volume)
	}
	for i, name := range pods {
		pod := &corev1.Pod{}
		if err := k.Get(context.Background(), key(k.Namespace, name), pod); err != nil {
			k.T.Fatal(err)
		}
		k.MustDelete(pod)
		if i == 0 {
			k.waitEnded(pod)
			afterFirst()
		}
	}
	for _, volume := range volumes {
		k.Eventually("volume "+volume.Name+" is gone", 2*time.Minute, func(ctx context.Context) error {
			err := k.Get(ctx, client.ObjectKeyFromObject(volume), volume)
			if err == nil {
				return fmt.Errorf("it is %s", volume.Status.Phase)
			}
			return client.IgnoreNotFound(err)
		})
	}
}

// waitEnded waits until a pod is gone, or another one has its name.
func (k *Kubernetes) waitEnded(pod *corev1.Pod) {
	k.T.Helper()
	k.Eventually("pod "+pod.Name+" is gone", 2*time.Minute, func(ctx context.Context) error {
		now := &corev1.Pod{}
		err := k.Get(ctx, client.ObjectKeyFromObject(pod), now)
		if err == nil && now.UID == pod.UID {
			return fmt.Errorf("it is %s", now.Status.Phase)
		}
		return client.IgnoreNotFound(err)
	})
}

// claim is a claim, and its volume.
func (k *Kubernetes) claim(name string) (*corev1.PersistentVolumeClaim, *corev1.PersistentVolume) {
	k.T.Helper()
	claim, volume := &corev1.PersistentVolumeClaim{}, &corev1.PersistentVolume{}
	if err := k.Get(context.Background(), key(k.Namespace, name), claim); err != nil {
		k.T.Fatal(err)
	}
	if err := k.Get(context.Background(), key("", claim.Spec.VolumeName), volume); err != nil {
		k.T.Fatal(err)
	}
	return claim, volume
}

// DataFolder is where the machine that runs the local cluster has the data of a member.
func (k *Kubernetes) DataFolder(member string) string {
	k.T.Helper()
	_, volume := k.claim("data-" + member + "-0")
	if volume.Spec.Local == nil {
		k.T.Fatalf("volume %s is not of kind local", volume.Name)
	}
	return filepath.Join(volume.Spec.Local.Path, "data")
}

// CorruptLog changes a byte in a record of each file of etcd's write-ahead log: etcd finds that its checksum is wrong when
// it starts, and does not. folder is the data directory.
func CorruptLog(folder string) error {
	files, err := filepath.Glob(filepath.Join(folder, "member", "wal", "*.wal"))
	if err != nil || len(files) == 0 {
		return fmt.Errorf("%s has no log: %w", folder, err)
	}
	for _, file := range files {
		if err := corruptRecord(file, 2); err != nil {
			return err
		}
	}
	return nil
}

// corruptRecord changes the last byte of a record of a log file, which belongs to its data. A record begins with a
// little-endian 64-bit field: in its lower 56 bits the length, above them, if the sign is set, in the lowest three bits
// the padding that follows (server/storage/wal/encoder.go). The length itself stays right: a record that ends behind the
// end of the file would be taken for a torn write, and cut off.
func corruptRecord(name string, number int) error {
	file, err := os.OpenFile(name, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }()
	offset := int64(0)
	for record := 0; ; record++ {
		var field [8]byte
		if _, err := file.ReadAt(field[:], offset); err != nil {
			return fmt.Errorf("record %d of %s: %w", record, name, err)
		}
		bits := binary.LittleEndian.Uint64(field[:])
		length, padding := int64(bits&(1<<56-1)), int64(0)
		if bits>>63 == 1 {
			padding = int64(bits >> 56 & 7)
		}
		if length == 0 {
			return fmt.Errorf("%s has %d records only", name, record)
		}
		if record < number {
			offset += 8 + length + padding
			continue
		}
		var last [1]byte
		at := offset + 8 + length - 1
		if _, err := file.ReadAt(last[:], at); err != nil {
			return err
		}
		last[0] ^= 1
		_, err := file.WriteAt(last[:], at)
		return err
	}
}
