package etcd_test

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/subprocess"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// TestImagesOfAnotherMinor: an image that is not of the minor that the spec says ends before it touches the data, whatever it is called. Its last words,
// of which Kubernetes keeps 2048 bytes, tell the operator why.
func TestImagesOfAnotherMinor(t *testing.T) {
	versions := map[string]string{"3.5": "3.5.37", "3.6": "3.6.18", "3.7": "3.7.5"}
	for said, version := range versions {
		for has := range versions {
			t.Run(said+" has "+has, func(t *testing.T) {
				c := newCluster(t, has, 1)
				c.version, c.image = version, "registry.example.com/etcd@sha256:00"
				m := c.members[0]
				ctx, cancel := context.WithTimeout(t.Context(), startLimit)
				defer cancel()
				process := exec.CommandContext(ctx, c.binary, c.arguments(m, state.StartBootstrap)...)
				process.SysProcAttr = subprocess.KillWithParent()
				process.Env = os.Environ()
				settings := c.rendered().Objects()[0].(*corev1.ConfigMap)
				for name, value := range settings.Data {
					process.Env = append(process.Env, name+"="+value)
				}
				if said == has {
					if err := process.Start(); err != nil {
						t.Fatal(err)
					}
					c.await(newPool(t), "it serves", c.allServe)
					cancel()
					_ = process.Wait()
					return
				}
				words, err := process.CombinedOutput()
				if err == nil || ctx.Err() != nil {
					t.Fatalf("it went on: %v, %.500s", err, words)
				}
				if found, _ := filepath.Glob(m.folder + "/*"); len(found) > 0 {
					t.Errorf("it has made %v", found)
				}
				pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "demo-0-0", Annotations: map[string]string{naming.AnnotationVersion: version}}}
				pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: naming.ContainerName, State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{
					ExitCode: int32(process.ProcessState.ExitCode()), Message: string(words[max(0, len(words)-2048):]),
				}}}}
				if problem := inventory.ObservePod(pod).Problem; problem.Reason != v1alpha1.ReasonImageVersionDiffers || !strings.Contains(problem.Message, version) {
					t.Errorf("of %q the operator makes %v", words[max(0, len(words)-300):], problem)
				}
			})
		}
	}
}

// TestMembersOfIPv6: members are told to listen on 0.0.0.0, by which Go means all addresses there are, also those of IPv6
// (https://pkg.go.dev/net#Listen).
func TestMembersOfIPv6(t *testing.T) {
	c := newCluster(t, "3.6", 1)
	m := c.members[0]
	arguments := c.arguments(m, state.StartBootstrap)
	for i, argument := range arguments {
		if strings.HasPrefix(argument, "--listen-") {
			arguments[i] = strings.ReplaceAll(argument, "127.0.0.1", "0.0.0.0") // as it was rendered
		}
	}
	process := exec.Command(c.binary, arguments...)
	process.SysProcAttr = subprocess.KillWithParent()
	if err := process.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = process.Process.Kill()
		_ = process.Wait()
	})
	pool, endpoint := newPool(t), etcd.Endpoint{Member: m.name, Address: fmt.Sprintf("http://[::1]:%d", m.client)}
	var seen state.Etcd
	for end := time.Now().Add(startLimit); time.Now().Before(end); time.Sleep(50 * time.Millisecond) {
		if seen = pool.Observe(t.Context(), []etcd.Endpoint{endpoint}); seen.List.Known {
			return
		}
	}
	t.Errorf("it does not serve: %+v", seen)
}
