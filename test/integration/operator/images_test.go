//go:build integration

package operator

import (
	"fmt"
	"path/filepath"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/environment"
)

// ofKubernetes is an image as Kubernetes' makers call theirs, and stable one that does not say that it has etcd 3.7.
const (
	ofKubernetes = "registry.k8s.io/etcd:3.6.18-0"
	stable       = "registry.example.com/etcd-stable:stable"
)

func wholeImage(version, image string) func(*v1alpha1.EtcdClusterSpec) {
	return func(spec *v1alpha1.EtcdClusterSpec) { spec.Version, spec.Image = version, image }
}

// etcdWithoutVersion is an image with etcd 3.7 whose tags do not say so.
func etcdWithoutVersion() environment.Runner {
	return environment.ProgramImage{
		Entrypoint: []string{"etcd"}, Environment: []string{"ETCD_UNSAFE_NO_FSYNC=true", "ETCD_ELECTION_TIMEOUT=500", "ETCD_HEARTBEAT_INTERVAL=100"},
		Programs: func(string) (string, error) {
			program, err := filepath.EvalSymlinks(filepath.Join(root, "build", "bin", "etcd-3.7", "etcd"))
			return filepath.Dir(program), err
		},
	}
}

// TestImages: clients find the members of a cluster with an image of somebody else's by DNS. An image that has the next minor, and does not say so, takes
// down one member at most, and changes no data; once the spec says what it has, the cluster moves there.
func TestImages(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	l := s.live(3, secured, wholeImage("3.6.18", ofKubernetes))
	for member, pod := range s.pods() {
		if image := pod.Spec.Containers[0].Image; image != ofKubernetes {
			t.Errorf("%s runs %s", member, image)
		}
	}
	s.discovers()

	s.change(wholeImage("3.6.18", stable))
	s.says("Degraded", "ImageVersionDiffers", "3.6.18", "spec.image", "spec.version")
	s.eventually("the others serve with what they had", patience, func() error {
		had := 0
		for _, m := range s.cluster().Status.Members {
			if m.Healthy && m.Version == "3.6.18" {
				had++
			}
		}
		if had != 2 {
			return fmt.Errorf("%d do: %s", had, summary(s.cluster()))
		}
		return nil
	})
	s.change(wholeImage("3.7.5", stable))
	s.runs("3.7.5")
	l.finish()
}

// discovers has etcdctl find the members by the SRV records of the peers' Service.
func (s *scene) discovers() {
	s.Helper()
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "discovers"},
		Spec: corev1.PodSpec{
			RestartPolicy: corev1.RestartPolicyNever,
			Containers: []corev1.Container{{
				Name: "etcdctl", Image: "gcr.io/etcd-development/etcd:v3.6.18", TerminationMessagePolicy: corev1.TerminationMessageFallbackToLogsOnError,
				Command: []string{
					"/usr/local/bin/etcdctl", "--discovery-srv=demo-peer." + s.namespace + ".svc.cluster.local", "--command-timeout=20s",
					"--cacert=/tls/ca.crt", "--cert=/tls/tls.crt", "--key=/tls/tls.key", "put", "found", "by DNS",
				},
				VolumeMounts: []corev1.VolumeMount{{Name: "tls", MountPath: "/tls"}},
			}},
			Volumes: []corev1.Volume{{Name: "tls", VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: "demo-client-tls"}}}},
		},
	}
	s.create(pod)
	s.eventually("etcdctl finds the members by DNS", patience, func() error {
		s.get(pod.Name, pod)
		if pod.Status.Phase == corev1.PodFailed {
			s.Fatalf("it has ended: %+v", pod.Status.ContainerStatuses)
		}
		if pod.Status.Phase != corev1.PodSucceeded {
			return fmt.Errorf("its pod is %s", pod.Status.Phase)
		}
		return nil
	})
	s.holds("found", "by DNS")
}
