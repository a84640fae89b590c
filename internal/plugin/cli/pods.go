package cli

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
)

// PodOptions configure the temporary pods of a command.
type PodOptions struct {
	Image            string
	Requests, Limits resourceFlag
}

// NewCommand builds a command.
type NewCommand = func(*Access) *cobra.Command

// RunsPods adds the flags --requests and --limits to a command that may run a temporary pod.
func RunsPods(newCommand NewCommand) NewCommand { return withPodFlags(newCommand, false) }

// RunsAgents also adds --image.
func RunsAgents(newCommand NewCommand) NewCommand { return withPodFlags(newCommand, true) }

func withPodFlags(newCommand NewCommand, image bool) NewCommand {
	return func(access *Access) *cobra.Command {
		options := PodOptions{Requests: resourceFlag{}, Limits: resourceFlag{}}
		command := newCommand(&Access{Version: access.Version, Connect: func() (*Client, error) {
			k, err := access.Connect()
			if err == nil {
				k.Pods = options
			}
			return k, err
		}})
		command.Flags().Var(options.Requests, "requests", "Resource requests of the command's pod, such as cpu=100m,memory=256Mi")
		command.Flags().Var(options.Limits, "limits", "Resource limits of the command's pod, such as cpu=1,memory=1Gi")
		if image {
			command.Flags().StringVar(&options.Image, "image", "", "Operator image to run. Defaults to the image of the installed operator")
		}
		return command
	}
}

// CreateJob creates the Job of a temporary pod, with the resources in the flags and the limits that its namespace requires.
func (k *Client) CreateJob(ctx context.Context, job *batchv1.Job) error {
	template := &job.Spec.Template
	for _, containers := range [][]corev1.Container{template.Spec.InitContainers, template.Spec.Containers} {
		for i := range containers {
			k.Pods.SetResources(&containers[i].Resources)
		}
	}
	kube.KeepOutOfMesh(ctx, k, job.Namespace, template)
	kube.AddRequiredLimits(ctx, k, job, template, nil)
	return k.Create(ctx, job)
}

// SetResources overrides the resources of a container with the flags.
func (o PodOptions) SetResources(resources *corev1.ResourceRequirements) {
	resources.Requests, resources.Limits = o.Requests.over(resources.Requests), o.Limits.over(resources.Limits)
	for name, limit := range o.Limits {
		if _, given := o.Requests[name]; !given && limit.Cmp(resources.Requests[name]) < 0 {
			resources.Requests[name] = limit
		}
	}
}

// resourceFlag is a flag in the format of kubectl set resources.
type resourceFlag corev1.ResourceList

func (f resourceFlag) Type() string { return "resources" }

func (f resourceFlag) String() string {
	var pairs []string
	for _, name := range slices.Sorted(maps.Keys(f)) {
		pairs = append(pairs, fmt.Sprintf("%s=%s", name, new(f[name])))
	}
	return strings.Join(pairs, ",")
}

func (f resourceFlag) Set(value string) error {
	for pair := range strings.SplitSeq(value, ",") {
		name, amount, _ := strings.Cut(pair, "=")
		quantity, err := ParseQuantity(amount)
		if err != nil || !slices.Contains([]string{"cpu", "memory", "ephemeral-storage"}, name) {
			return fmt.Errorf("%q is not cpu, memory or ephemeral-storage with a quantity, such as memory=256Mi", pair)
		}
		f[corev1.ResourceName(name)] = quantity
	}
	return nil
}

// over returns a copy of a list in which the flag's values take precedence.
func (f resourceFlag) over(list corev1.ResourceList) corev1.ResourceList {
	merged := corev1.ResourceList{}
	maps.Copy(merged, list)
	maps.Copy(merged, f)
	return merged
}
