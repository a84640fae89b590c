package inspect

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// reportLines is how much of each log a report has.
const reportLines = 10_000

func reportCommand(access *cli.Access) *cobra.Command {
	var file string
	command := &cobra.Command{
		Use:   "report CLUSTER",
		Short: "Collect diagnostics for a bug report",
		Long: "Write a zip file with the cluster's objects, events, status and versions, and the logs of its members and the operator. " +
			"Secrets are not included. Values of environment variables, and of all Secrets in the namespace that you can read, are redacted from all files.",
		Example:           "  kubectl etcd report demo",
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cli.CompleteCluster(access),
		RunE: cli.OnCluster(access, func(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
			if file == "" {
				file = fmt.Sprintf("%s-%s.zip", cluster.Name, time.Now().UTC().Format("060102-150405"))
			}
			to, err := os.OpenFile(file, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
			if err != nil {
				return err
			}
			r := &report{Client: k, cluster: cluster, zip: zip.NewWriter(to), out: out, version: access.Version, names: []string{
				cluster.Name, naming.DataVolume + "-" + cluster.Name, naming.WALVolume + "-" + cluster.Name,
			}}
			err = errors.Join(r.write(ctx), r.zip.Close(), to.Close())
			if ctx.Err() != nil {
				err = context.Cause(ctx) // What was left to read would only be said to be missing.
			}
			if err != nil {
				return errors.Join(fmt.Errorf("writing %s: %w", file, err), os.Remove(file))
			}
			cli.SetResult(ctx, map[string]any{"file": file, "files": r.files, "missing": append([]string{}, r.missing...)})
			fmt.Fprintf(out, "wrote %s with %d files; review them before you share it\n", file, r.files)
			if len(r.missing) > 0 {
				fmt.Fprintf(out, "%d items could not be read; see missing.txt\n", len(r.missing))
			}
			return nil
		}),
	}
	command.Flags().StringVar(&file, "file", "", "File to write. Defaults to the cluster's name and the time")
	return cli.WithResult(command, "the name of the file, and what could not be read")
}

// report is an archive that is being written.
type report struct {
	*cli.Client
	cluster *v1alpha1.EtcdCluster
	zip     *zip.Writer
	out     io.Writer
	version string
	files   int
	// secrets are left out of all files.
	secrets secrets
	// missing is what could not be read, and why.
	missing []string
	// names are those of the objects that are in it, and what those of others begin with that are gone.
	names []string
}

// reported are the kinds of the objects that belong to a cluster, with the label by which they are found.
var reported = []struct {
	kind  schema.GroupVersionKind
	label string
}{
	{appsv1.SchemeGroupVersion.WithKind("StatefulSet"), v1alpha1.LabelCluster},
	{corev1.SchemeGroupVersion.WithKind("Pod"), v1alpha1.LabelCluster},
	{corev1.SchemeGroupVersion.WithKind("PersistentVolumeClaim"), v1alpha1.LabelCluster},
	{corev1.SchemeGroupVersion.WithKind("ConfigMap"), v1alpha1.LabelCluster},
	{corev1.SchemeGroupVersion.WithKind("Service"), v1alpha1.LabelCluster},
	{schema.GroupVersionKind{Group: "policy", Version: "v1", Kind: "PodDisruptionBudget"}, v1alpha1.LabelCluster},
	{schema.GroupVersionKind{Group: "networking.k8s.io", Version: "v1", Kind: "NetworkPolicy"}, v1alpha1.LabelCluster},
	{schema.GroupVersionKind{Group: "batch", Version: "v1", Kind: "Job"}, v1alpha1.LabelAgentOf},
	{corev1.SchemeGroupVersion.WithKind("Pod"), v1alpha1.LabelAgentOf},
	{appsv1.SchemeGroupVersion.WithKind("Deployment"), v1alpha1.LabelAgentOf},
}

func (r *report) write(ctx context.Context) error {
	if err := r.secrets.read(ctx, r.Client, r.cluster); err != nil {
		r.lacks("the Secrets in the namespace, whose values are redacted from all files", err)
	}
	for _, kind := range reported {
		if err := r.objects(ctx, kind.kind, client.InNamespace(r.cluster.Namespace), client.MatchingLabels{kind.label: r.cluster.Name}); err != nil {
			return err
		}
	}
	for _, kind := range []string{"EtcdCluster", "EtcdBackup", "EtcdRestore"} {
		if err := r.objects(ctx, v1alpha1.GroupVersion.WithKind(kind), client.InNamespace(r.cluster.Namespace)); err != nil {
			return err
		}
	}
	if err := r.objects(ctx, corev1.SchemeGroupVersion.WithKind("Event"), client.InNamespace(r.cluster.Namespace)); err != nil {
		return err
	}
	if err := r.operator(ctx); err != nil {
		return err
	}
	pods, err := r.MemberPods(ctx, r.cluster)
	if err != nil {
		r.lacks("the member pods", err)
	}
	for i := range pods {
		if err := r.logs(ctx, &pods[i], naming.ContainerName); err != nil {
			return err
		}
	}
	return r.summaries(ctx)
}

// lacks notes what could not be read. The report is written all the same.
func (r *report) lacks(what string, err error) {
	r.missing = append(r.missing, fmt.Sprintf("%s: %v", what, err))
}

// objects writes a file for each object of a kind, and one for all events. Of the kinds that are not found by a label, those that name the cluster are taken.
func (r *report) objects(ctx context.Context, kind schema.GroupVersionKind, which ...client.ListOption) error {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
	if err := r.List(ctx, list, which...); err != nil {
		r.lacks("objects of the kind "+kind.Kind, err)
		return nil
	}
	slices.SortStableFunc(list.Items, func(a, b unstructured.Unstructured) int {
		return a.GetCreationTimestamp().Compare(b.GetCreationTimestamp().Time)
	})
	var events []byte
	for i := range list.Items {
		object := &list.Items[i]
		if !r.isAbout(object) {
			continue
		}
		withoutSecrets(object.Object, func(string) {})
		content, err := yaml.Marshal(object.Object)
		if err != nil {
			return err
		}
		if kind.Kind == "Event" { // There may be hundreds, which are read one after the other.
			events = append(append(events, "---\n"...), content...)
			continue
		}
		r.names = append(r.names, object.GetName())
		if err := r.file(path.Join("objects", strings.ToLower(kind.Kind), object.GetNamespace(), object.GetName()+".yaml"), content); err != nil {
			return err
		}
	}
	if len(events) > 0 {
		return r.file("events.yaml", events)
	}
	return nil
}

// isAbout is whether an object has to do with the cluster. Events are about the objects that do, or those that were made for them: by names that begin alike.
func (r *report) isAbout(object *unstructured.Unstructured) bool {
	switch object.GetKind() {
	case "EtcdCluster":
		return object.GetName() == r.cluster.Name
	case "EtcdBackup", "EtcdRestore":
		name, _, _ := unstructured.NestedString(object.Object, "spec", "clusterRef", "name")
		return name == r.cluster.Name
	case "Event":
		name, _, _ := unstructured.NestedString(object.Object, "involvedObject", "name")
		return slices.ContainsFunc(r.names, func(known string) bool { return name == known || strings.HasPrefix(name, known+"-") })
	}
	return true
}

// operator writes what there is of the operator, which may be in a namespace that the user cannot read.
func (r *report) operator(ctx context.Context) error {
	operator, err := r.Operator(ctx)
	if err != nil {
		r.lacks("the operator's Deployment", err)
		return nil
	}
	namespace := client.InNamespace(operator.Namespace)
	var pods corev1.PodList
	if err := r.List(ctx, &pods, namespace, client.MatchingLabels(operator.Spec.Selector.MatchLabels)); err != nil {
		r.lacks("the operator's pods", err)
	}
	for i := range pods.Items {
		if err := r.logs(ctx, &pods.Items[i], operator.Spec.Template.Spec.Containers[0].Name); err != nil {
			return err
		}
	}
	return r.objects(ctx, appsv1.SchemeGroupVersion.WithKind("Deployment"), namespace, cli.OperatorLabels)
}

// logs writes the log of a container, and that of the one before if it has started again.
func (r *report) logs(ctx context.Context, pod *corev1.Pod, container string) error {
	again := slices.ContainsFunc(pod.Status.ContainerStatuses, func(s corev1.ContainerStatus) bool { return s.Name == container && s.RestartCount > 0 })
	for _, previous := range []bool{false, true} {
		if previous && !again {
			continue
		}
		options := &corev1.PodLogOptions{Container: container, Previous: previous, Timestamps: true, TailLines: ptr.To(int64(reportLines))}
		content, err := r.Clientset.CoreV1().Pods(pod.Namespace).GetLogs(pod.Name, options).DoRaw(ctx)
		if err != nil {
			r.lacks("the log of pod "+pod.Namespace+"/"+pod.Name, err)
			continue
		}
		name := pod.Name + ".log"
		if previous {
			name = pod.Name + "-before.log"
		}
		if err := r.file(path.Join("logs", pod.Namespace, name), content); err != nil {
			return err
		}
	}
	return nil
}

// summaries writes what a person reads first.
func (r *report) summaries(ctx context.Context) error {
	var text bytes.Buffer
	all, err := summaries(ctx, r.Client, []string{r.cluster.Name}, "")
	if err == nil {
		err = statusPrinter{out: &text, now: time.Now(), version: r.version}.cluster(&all[0])
	}
	if err != nil {
		r.lacks("the status", err)
	}
	versions := fmt.Sprintf("%s %s\nwritten at %s\n", kubectl.Plugin, r.version, human.Time(time.Now()))
	if server, err := r.Clientset.Discovery().ServerVersion(); err != nil {
		r.lacks("the version of Kubernetes", err)
	} else {
		versions += "Kubernetes " + server.GitVersion + "\n"
	}
	if image, err := r.AgentImage(ctx); err != nil {
		r.lacks("the version of the operator", err)
	} else {
		versions += "operator " + image + "\n"
	}
	files := map[string]string{"status.txt": text.String(), "versions.txt": versions}
	if len(r.missing) > 0 {
		files["missing.txt"] = strings.Join(r.missing, "\n") + "\n"
	}
	for name, content := range files {
		if err := r.file(name, []byte(content)); err != nil {
			return err
		}
	}
	return nil
}

// file adds a file to the archive.
func (r *report) file(name string, content []byte) error {
	r.files++
	file, err := r.zip.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: time.Now()})
	if err == nil {
		_, err = io.WriteString(file, cli.Escape(r.secrets.leaveOut(string(content))))
	}
	return err
}
