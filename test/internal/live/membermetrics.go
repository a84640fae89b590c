package live

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

var metricsClient = &http.Client{Timeout: 2 * time.Second, Transport: &http.Transport{
	DialContext:        func(ctx context.Context, _, address string) (net.Conn, error) { return dialLocalCluster(ctx, address) },
	DisableKeepAlives:  true,
	DisableCompression: true,
}}

// MemberMetrics scrapes the members of a cluster on the local cluster, and returns the named metrics by member, each summed over its labels. If
// some members are unreachable, it returns the others' metrics together with an error.
func (k *Kubernetes) MemberMetrics(ctx context.Context, cluster string, names ...string) (map[string]map[string]float64, error) {
	var pods corev1.PodList
	err := k.List(ctx, &pods, client.InNamespace(k.Namespace), client.MatchingLabels{v1alpha1.LabelCluster: cluster})
	members := map[string]map[string]float64{}
	for _, pod := range pods.Items {
		member := pod.Labels[v1alpha1.LabelMember]
		if member == "" {
			continue
		}
		if metrics, failure := scrapeMetrics(ctx, pod.Status.PodIP, naming.MetricsPort, names); failure != nil {
			err = errors.Join(err, fmt.Errorf("scraping member %s: %w", member, failure))
		} else {
			members[member] = metrics
		}
	}
	return members, err
}

// AgentPod returns the running pod of the agent Deployment with an app label, such as [naming.ArchiverApp].
func (k *Kubernetes) AgentPod(ctx context.Context, app string) (*corev1.Pod, error) {
	var pods corev1.PodList
	if err := k.List(ctx, &pods, client.InNamespace(k.Namespace), client.MatchingLabels{naming.LabelApp: app}); err != nil {
		return nil, err
	}
	for i := range pods.Items {
		if pod := &pods.Items[i]; pod.Status.Phase == corev1.PodRunning && pod.DeletionTimestamp == nil {
			return pod, nil
		}
	}
	return nil, fmt.Errorf("no pod of %s is running", app)
}

// AgentMetrics scrapes the pod that [Kubernetes.AgentPod] returns.
func (k *Kubernetes) AgentMetrics(ctx context.Context, app string, names ...string) (map[string]float64, error) {
	pod, err := k.AgentPod(ctx, app)
	if err != nil {
		return nil, err
	}
	return scrapeMetrics(ctx, pod.Status.PodIP, task.Port, names)
}

func scrapeMetrics(ctx context.Context, ip string, port int, names []string) (map[string]float64, error) {
	if ip == "" {
		return nil, errors.New("its pod has no IP address")
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+net.JoinHostPort(ip, strconv.Itoa(port))+"/metrics", http.NoBody)
	if err != nil {
		return nil, err
	}
	response, err := metricsClient.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, errors.New(response.Status)
	}
	metrics, lines := map[string]float64{}, bufio.NewScanner(response.Body)
	for lines.Scan() {
		line := lines.Text()
		// A name can end with its first labels.
		selects := func(name string) bool {
			rest, found := strings.CutPrefix(line, name)
			return found && strings.IndexAny(rest, "{ ,") == 0
		}
		if i := slices.IndexFunc(names, selects); i >= 0 {
			value, err := strconv.ParseFloat(line[strings.LastIndexByte(line, ' ')+1:], 64)
			if err != nil {
				return nil, err
			}
			metrics[names[i]] += value
		}
	}
	return metrics, lines.Err()
}
