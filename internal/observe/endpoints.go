package observe

import (
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// stoppingGracePeriod is for how long after its grace period a pod may still be about to go: volumes are unmounted, and clocks differ.
const stoppingGracePeriod = 30 * time.Second

// Overdue is whether a pod was to have stopped by now: the API server notes when its grace period ends.
func Overdue(pod *corev1.Pod, now time.Time) bool {
	return pod.DeletionTimestamp != nil && now.After(pod.DeletionTimestamp.Add(stoppingGracePeriod))
}

// endpoints are the members that run, as the operator reaches them: by IP address, since the names of pods that have
// just started do not resolve yet. A member that is stopping is left alone: etcd waits for open streams, ours too, for
// seconds before it stops. One that was to have stopped is asked again: without its kubelet its etcd may serve on.
func (o *Observer) endpoints(c render.Cluster, held inKubernetes) []etcd.Endpoint {
	var reachable []etcd.Endpoint
	credentials := o.credentials(c, held.planes)
	for i := range held.pods {
		pod := &held.pods[i]
		if pod.Status.PodIP == "" || pod.DeletionTimestamp != nil && !Overdue(pod, o.Now()) || orphaned(pod, held.workloads) || !ObservePod(pod).Running {
			continue
		}
		endpoint := etcd.Endpoint{
			Member:  memberOf(pod),
			Address: "http://" + net.JoinHostPort(pod.Status.PodIP, strconv.Itoa(render.ClientPort)),
			Host:    held.hostOf(pod.Spec),
		}
		if render.TalksTLS(pod.Spec) && credentials != nil {
			endpoint.Address = "https" + strings.TrimPrefix(endpoint.Address, "http")
			endpoint.Credentials = credentials.forMember(c.Host(endpoint.Member))
		}
		if endpoint.Credentials == nil || !credentials.isRoot {
			endpoint.Login = held.auth.login
		}
		reachable = append(reachable, endpoint)
	}
	slices.SortFunc(reachable, func(a, b etcd.Endpoint) int { return strings.Compare(a.Member, b.Member) })
	return reachable
}

// hostOf is what plain HTTP requests to a pod's etcd have to name, by the settings that it runs with.
func (h clusterObjects) hostOf(pod corev1.PodSpec) string {
	names := configsOf(pod)
	for i := range h.configs {
		if host := render.AllowedHost(&h.configs[i]); host != "" && slices.Contains(names, h.configs[i].Name) {
			return host
		}
	}
	return ""
}
