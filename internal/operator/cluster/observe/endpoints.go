package observe

import (
	"context"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// endpoints are the members that run, as the operator reaches them: by IP address, since the names of pods that have
// just started do not resolve yet. A member that is stopping is left alone: etcd waits for open streams, ours too, for
// seconds before it stops. One that was to have stopped is asked again: without its kubelet its etcd may serve on.
func (r *Reader) endpoints(c resources.Cluster, held inKubernetes) []etcd.Endpoint {
	if awaitsNextMember(c, held.Objects, r.Now()) {
		return nil
	}
	var reachable []etcd.Endpoint
	credentials := r.tls(c).Credentials(c, held.planes)
	for i := range held.Pods {
		pod := &held.Pods[i]
		if pod.Status.PodIP == "" || pod.DeletionTimestamp != nil && !kube.Overdue(pod, r.Now()) || inventory.Orphaned(pod, held.Workloads) || !inventory.ObservePod(pod).Running {
			continue
		}
		endpoint := etcd.Endpoint{
			Member:  inventory.MemberOf(pod),
			Address: etcd.Address(string(c.UID), "http://"+net.JoinHostPort(pod.Status.PodIP, strconv.Itoa(naming.ClientPort))),
			Host:    resources.AllowedHost(settingsOf(held.Objects, pod.Spec)),
		}
		endpoint.MustAcceptToken = c.Lifecycle().Migrating()
		if resources.TalksTLS(pod.Spec) && credentials != nil {
			endpoint.Address = "https" + strings.TrimPrefix(endpoint.Address, "http")
			endpoint.Credentials = credentials.ForMember(c.Names().Host(endpoint.Member))
		}
		if endpoint.Credentials == nil || !credentials.IsRoot || resources.IgnoresClientCertificates(pod.Spec) {
			endpoint.Login = held.auth.Login
		}
		reachable = append(reachable, endpoint)
	}
	slices.SortFunc(reachable, func(a, b etcd.Endpoint) int { return strings.Compare(a.Member, b.Member) })
	return reachable
}

// awaitsNextMember reports whether stopped members are being started one at a time, and too few have a pod for a quorum.
// Those do not respond yet, and waiting for their timeouts would delay the next member by seconds.
func awaitsNextMember(c resources.Cluster, held inventory.Objects, now time.Time) bool {
	const justStarted = 10 * time.Second
	stopped := slices.ContainsFunc(held.Workloads, func(w appsv1.StatefulSet) bool { return ptr.Deref(w.Spec.Replicas, 1) == 0 })
	mayRespond := slices.ContainsFunc(held.Pods, func(pod corev1.Pod) bool {
		return inventory.ObservePod(&pod).Ready || now.Sub(pod.CreationTimestamp.Time).Abs() >= justStarted
	})
	return stopped && !mayRespond && len(held.Pods) < state.Quorum(len(lastReport(c.EtcdCluster).Members))
}

// authAddress is the address of the member that is asked for users and roles: a voter that serves, and a follower if there is one, since
// hashing passwords is work that the leader is spared.
func (o Observed) authAddress() string {
	if o.Migrating() {
		return "" // The source's users stay as they are.
	}
	leader := ""
	for _, endpoint := range o.Endpoints {
		for _, s := range o.Etcd.Statuses {
			serves := s.Member == endpoint.Member && s.Answered && s.LeaderID != "" && !s.Learner && s.ClusterID == o.Etcd.List.ClusterID
			switch {
			case !o.Etcd.List.Known || !serves:
			case s.ID != s.LeaderID:
				return endpoint.Address
			default:
				leader = endpoint.Address
			}
		}
	}
	return leader
}

// refused is whether a member does not let the operator in.
func refused(seen state.Etcd) bool {
	return slices.ContainsFunc(seen.Statuses, func(s state.MemberStatus) bool { return s.Refused })
}

// Endpoints returns the running members of a cluster for another controller, or none if they cannot be read. It caches nothing, so concurrent
// calls for one cluster are safe.
func Endpoints(ctx context.Context, from *kube.Reader, c resources.Cluster) []etcd.Endpoint {
	r := &Reader{Reader: from}
	held, err := r.readKubernetes(ctx, c)
	if err != nil {
		return nil
	}
	return r.endpoints(c, held)
}

// EndpointOf is where a member is reached.
func EndpointOf(o Observed, member string) (etcd.Endpoint, error) {
	i := slices.IndexFunc(o.Endpoints, func(e etcd.Endpoint) bool { return e.Member == member })
	if i < 0 {
		return etcd.Endpoint{}, &kube.StaleError{What: fmt.Sprintf("member %s is no longer running", member)}
	}
	return o.Endpoints[i], nil
}
