package cli_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

// jobCommand creates a Job that requests one CPU and 1Gi, and prints its resources.
func jobCommand(access *cli.Access) *cobra.Command {
	return &cobra.Command{Use: "job", Args: cobra.NoArgs, RunE: func(command *cobra.Command, _ []string) error {
		k, err := access.Connect()
		if err != nil {
			return err
		}
		job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace, Name: "job"}}
		job.Spec.Template.Spec.Containers = []corev1.Container{{Resources: corev1.ResourceRequirements{
			Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1"), corev1.ResourceMemory: resource.MustParse("1Gi")},
		}}}
		err = k.CreateJob(command.Context(), job)
		got := job.Spec.Template.Spec.Containers[0].Resources
		fmt.Fprintf(command.OutOrStdout(), "%s-%s %s-%s", got.Requests.Cpu(), got.Limits.Cpu(), got.Requests.Memory(), got.Limits.Memory())
		return err
	}}
}

func TestRunsPods_SetsResources(t *testing.T) {
	for flags, want := range map[string]string{
		"":                                     "1-0 1Gi-0",
		"--requests cpu=50m":                   "50m-0 1Gi-0",
		"--limits cpu=2,memory=2Gi":            "1-2 1Gi-2Gi",
		"--limits cpu=500m --limits memory=1M": "500m-500m 1M-1M",
		"--limits memory=lots":                 `"memory=lots" is not cpu, memory or ephemeral-storage with a quantity`,
	} {
		group := cli.Group{Title: "Test", Commands: []cli.NewCommand{cli.RunsPods(jobCommand)}}
		output, err := plugintest.Run(t, plugintest.ClientWith(t), strings.Fields("job "+flags), group)
		if got := fmt.Sprint(output, err); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", flags, got, want)
		}
	}
}
