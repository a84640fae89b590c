package live

import (
	"context"
	"fmt"
	"net"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
)

// server is a program that serves something by TLS in a pod of the test's namespace, behind a Service of the same name.
type server struct {
	name, image string
	// args are the program and its arguments.
	args []string
	env  []corev1.EnvVar
	port int32
	// health is the path that answers once the server serves.
	health string
	// files are volumes, by where they are mounted.
	files map[string]corev1.VolumeSource
}

// cpuRequest is the same as an etcd member's. A pod without a request gets almost no CPU time while other pods on its node are busy.
func cpuRequest() corev1.ResourceRequirements {
	return corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("100m")}}
}

// pod runs as any pod may that is "restricted".
func (s *server) pod(namespace string) *corev1.Pod {
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: s.name, Labels: map[string]string{"app": s.name}},
		Spec: corev1.PodSpec{
			TerminationGracePeriodSeconds: ptr.To[int64](1),
			AutomountServiceAccountToken:  ptr.To(false),
			SecurityContext: &corev1.PodSecurityContext{
				RunAsNonRoot: ptr.To(true), RunAsUser: ptr.To[int64](65532), FSGroup: ptr.To[int64](65532),
				SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
			},
			Containers: []corev1.Container{{
				Name: s.name, Image: s.image, Command: s.args, Env: s.env, Resources: cpuRequest(),
				ReadinessProbe: &corev1.Probe{PeriodSeconds: 1, ProbeHandler: corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{
					Path: s.health, Port: intstr.FromInt32(s.port), Scheme: corev1.URISchemeHTTPS,
				}}},
				SecurityContext: &corev1.SecurityContext{
					AllowPrivilegeEscalation: ptr.To(false),
					// The kube-apiserver binary has this file capability, and cannot be executed without it.
					Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}, Add: []corev1.Capability{"NET_BIND_SERVICE"}},
				},
			}},
		},
	}
	for path, source := range s.files {
		name := path[1:]
		pod.Spec.Volumes = append(pod.Spec.Volumes, corev1.Volume{Name: name, VolumeSource: source})
		pod.Spec.Containers[0].VolumeMounts = append(pod.Spec.Containers[0].VolumeMounts, corev1.VolumeMount{Name: name, MountPath: path})
	}
	return pod
}

// service leads to the pod.
func (s *server) service(namespace string) *corev1.Service {
	return &corev1.Service{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: s.name},
		Spec:       corev1.ServiceSpec{Selector: map[string]string{"app": s.name}, Ports: []corev1.ServicePort{{Port: s.port}}},
	}
}

// waitServes waits until a server's pod is ready.
func (k *Kubernetes) waitServes(s *server) {
	k.T.Helper()
	k.Eventually(s.name+" serves", 90*time.Second, func(ctx context.Context) error {
		pod := &corev1.Pod{}
		if err := k.Get(ctx, key(k.Namespace, s.name), pod); err != nil {
			return err
		}
		if !Ready(pod) {
			return fmt.Errorf("its pod is %s: %v", pod.Status.Phase, pod.Status.ContainerStatuses)
		}
		return nil
	})
}

// dial connects to a server's pod itself, whether its Service leads there or not.
func (k *Kubernetes) dial(s *server) func(ctx context.Context, network, address string) (net.Conn, error) {
	return func(ctx context.Context, network, _ string) (net.Conn, error) {
		if OnKind() {
			address, err := k.forward(s.name, int(s.port))
			if err != nil {
				return nil, err
			}
			return (&net.Dialer{}).DialContext(ctx, network, address)
		}
		pod := &corev1.Pod{}
		if err := k.Get(ctx, key(k.Namespace, s.name), pod); err != nil {
			return nil, err
		}
		return dialLocalCluster(ctx, net.JoinHostPort(pod.Status.PodIP, strconv.Itoa(int(s.port))))
	}
}
