package kubectl

import (
	"strconv"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
)

// Our resources, with their group. Without it, kubectl may choose another operator's resource of the same name.
const (
	Clusters = "etcdclusters.etcd.etcd.io"
	Backups  = "etcdbackups.etcd.etcd.io"
	Restores = "etcdrestores.etcd.etcd.io"
)

// Namespace builds the commands for the objects in a namespace.
type Namespace string

func (n Namespace) command(arguments string, flags ...string) string {
	return strings.Join(append([]string{"kubectl", arguments, "--namespace", string(n)}, flags...), " ")
}

// leading puts the namespace first, for commands whose last arguments are long.
func (n Namespace) leading(arguments ...string) string {
	return "kubectl --namespace " + string(n) + " " + strings.Join(arguments, " ")
}

// DeletePVCs deletes PVCs by name.
func (n Namespace) DeletePVCs(names ...string) string {
	return n.leading("delete pvc", strings.Join(names, " "))
}

// RetainVolumes keeps the PVs of the PVCs with a selector from being deleted with them.
func (n Namespace) RetainVolumes(selector string) string {
	volumes := n.leading("get pvc", "--selector "+selector+" --output jsonpath='{.items[*].spec.volumeName}'")
	return "kubectl patch pv $(" + volumes + `) --field-manager etcd-admin --patch '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'`
}

// List lists the objects of a kind.
func (n Namespace) List(kind string) string { return n.command("get " + kind) }

// Delete deletes objects by name.
func (n Namespace) Delete(kind string, names ...string) string {
	return n.command("delete " + kind + " " + strings.Join(names, " "))
}

// DeleteSelected deletes objects by label.
func (n Namespace) DeleteSelected(kinds, selector string) string {
	return n.command("delete " + kinds + " --selector " + selector)
}

// Patch patches objects, each given as resource/name.
func (n Namespace) Patch(patchType, patch string, objects ...string) string {
	return n.leading("patch", strings.Join(objects, " "), "--type", patchType, "--patch", human.ShellQuote(patch))
}

// ApproveRestore starts an EtcdRestore that waits because it may be a repetition.
func (n Namespace) ApproveRestore(name, uid string) string {
	return n.leading("patch "+Restores+" "+name, "--field-manager etcd-admin --type merge", `--patch '{"spec":{"approvedUID":"`+uid+`"}}'`)
}

// DeleteOnly deletes an object, given as resource/name, and keeps the objects that it owns.
func (n Namespace) DeleteOnly(object string) string {
	return n.leading("delete", object, "--cascade=orphan")
}

// DescribePod shows the events of a pod.
func (n Namespace) DescribePod(pod string) string { return n.command("describe pod", pod) }

// DescribePods shows the events of the selected pods.
func (n Namespace) DescribePods(selector string) string {
	return n.leading("describe pods --selector", selector)
}

// Logs shows the log of a container.
func (n Namespace) Logs(pod, container string) string {
	return n.command("logs "+pod, "--container", container)
}

// PreviousLogs shows the log of the container that has exited.
func (n Namespace) PreviousLogs(pod string) string { return n.command("logs", pod, "--previous") }

// RecentLogs shows the last log lines of the selected pods.
func (n Namespace) RecentLogs(selector string) string {
	return n.leading("logs --selector "+selector, "--tail=20")
}

// Annotate sets an annotation. Flux would remove it without the field manager.
func (c ClusterCommands) Annotate(key, value string) string {
	return c.in.leading("annotate --field-manager etcd-admin --overwrite "+Clusters+" "+c.name, key+"="+value)
}

// RemoveAnnotation removes an annotation.
func (c ClusterCommands) RemoveAnnotation(key string) string {
	return c.in.command("annotate "+Clusters+" "+c.name, key+"-")
}

// Scale sets the number of members.
func (c ClusterCommands) Scale(size int32) string {
	return c.in.command("scale "+Clusters+" "+c.name, "--replicas", strconv.Itoa(int(size)))
}

// SetConfig sets one flag in spec.config. Neither the flag nor the value may contain quotes.
func (c ClusterCommands) SetConfig(flag, value string) string {
	return c.in.leading("patch "+Clusters+" "+c.name, "--field-manager etcd-admin --type merge",
		`--patch '{"spec":{"config":{"`+flag+`":"`+value+`"}}}'`)
}

// Recreate deletes the EtcdCluster, and creates it again with the same spec, labels and annotations.
func (c ClusterCommands) Recreate() string {
	return c.in.command("get "+Clusters+" "+c.name, "--output yaml") + " | " + c.in.command("replace --force --cascade=foreground --filename -")
}

// MarkOutOfService marks a node as shut down.
func MarkOutOfService(node string) string {
	return "kubectl taint node " + node + " node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
}

// RetainVolume keeps the data of a PersistentVolume after its PVC is deleted.
func RetainVolume(volume string) string {
	return "kubectl patch persistentvolume " + volume + ` --patch '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'`
}
