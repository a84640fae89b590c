package live

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live/alerts"
)

// monitor has the state of [Kubernetes.CheckQuiet] for one namespace. All clients for that namespace share it.
type monitor struct {
	clientset kubernetes.Interface

	mutex sync.Mutex
	// since is the time from which the operator's log has not been read.
	since time.Time
	// warnings are those that the plugin has printed since the last check.
	warnings []string
	expected []alerts.Alert
}

// monitored has a client for each strict namespace of the running test.
var monitored []*Kubernetes

// startMonitor adds the namespace to those of [CheckAllQuiet], until the test ends.
func (k *Kubernetes) startMonitor() {
	k.T.Helper()
	clientset, err := kubernetes.NewForConfig(k.clusterAdmin.Config)
	if err != nil {
		k.T.Fatal(err)
	}
	k.monitor = &monitor{clientset: clientset, since: time.Now()}
	k.clusterAdmin.monitor = k.monitor
	monitored = append(monitored, k)
	k.T.Cleanup(func() {
		monitored = slices.DeleteFunc(monitored, func(other *Kubernetes) bool { return other == k })
	})
}

// CheckAllQuiet runs [Kubernetes.CheckQuiet] for each namespace of the running test.
func CheckAllQuiet(timeout time.Duration) {
	for _, k := range monitored {
		k.CheckQuiet(timeout)
	}
}

// ExpectAlert accepts an alert for the objects whose names have a prefix, because the test leaves a fault on purpose.
func (k *Kubernetes) ExpectAlert(name, prefix string) {
	k.monitor.mutex.Lock()
	defer k.monitor.mutex.Unlock()
	k.monitor.expected = append(k.monitor.expected, alerts.Alert{Name: name, Object: prefix})
}

// CheckQuiet judges the namespace as a user's monitoring would. It fails the test if an object meets the condition of
// a default alert for the whole timeout, or if the API server has sent the operator or the plugin a warning.
// It waits only while such a condition holds.
func (k *Kubernetes) CheckQuiet(timeout time.Duration) {
	k.T.Helper()
	admin := k.AsClusterAdmin()
	var warnings []string
	admin.Eventually("reading the operator's log", timeout, func(ctx context.Context) (err error) {
		warnings, err = admin.takeWarnings(ctx)
		return err
	})
	var findings []string
	for _, alert := range admin.persistingAlerts(timeout) {
		findings = append(findings, alert.String())
	}
	findings = append(findings, warnings...)
	if len(findings) > 0 {
		k.T.Fatalf("namespace %s is not quiet:\n%s", k.Namespace, strings.Join(findings, "\n"))
	}
}

// persistingAlerts returns the unexpected alerts that are active in every sample, as Prometheus requires of an alert.
func (k *Kubernetes) persistingAlerts(timeout time.Duration) []alerts.Alert {
	k.T.Helper()
	sample := func() []alerts.Alert {
		var objects alerts.Objects
		k.Eventually("reading the objects for alerts", timeout, func(ctx context.Context) (err error) {
			objects, err = k.alertObjects(ctx)
			return err
		})
		return slices.DeleteFunc(alerts.Evaluate(objects, time.Now()), k.monitor.expects)
	}
	deadline := time.Now().Add(timeout)
	active := sample()
	for len(active) > 0 && time.Now().Before(deadline) {
		time.Sleep(time.Second)
		active = alerts.Persisting(active, sample())
	}
	return active
}

func (m *monitor) expects(alert alerts.Alert) bool {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	return slices.ContainsFunc(m.expected, func(expected alerts.Alert) bool {
		return alert.Name == expected.Name && strings.HasPrefix(alert.Object, expected.Object)
	})
}

func (k *Kubernetes) alertObjects(ctx context.Context) (alerts.Objects, error) {
	var (
		pods        corev1.PodList
		sets        appsv1.StatefulSetList
		deployments appsv1.DeploymentList
		jobs        batchv1.JobList
		budgets     policyv1.PodDisruptionBudgetList
		volumes     corev1.PersistentVolumeList
	)
	err := k.List(ctx, &volumes)
	for _, list := range []client.ObjectList{&pods, &sets, &deployments, &jobs, &budgets} {
		err = errors.Join(err, k.List(ctx, list, client.InNamespace(k.Namespace)))
	}
	own := slices.DeleteFunc(volumes.Items, func(volume corev1.PersistentVolume) bool {
		return volume.Spec.ClaimRef == nil || volume.Spec.ClaimRef.Namespace != k.Namespace
	})
	return alerts.Objects{
		Pods: pods.Items, StatefulSets: sets.Items, Deployments: deployments.Items, Jobs: jobs.Items,
		Budgets: budgets.Items, Volumes: own, Usage: k.volumeUsage(ctx, pods.Items, own),
	}, err
}

// volumeUsage returns what the kubelets report. It omits a volume that is only a directory, whose usage is that of the
// host's disk.
func (k *Kubernetes) volumeUsage(
	ctx context.Context, pods []corev1.Pod, volumes []corev1.PersistentVolume,
) (usage []alerts.VolumeUsage) {
	queried := map[string]bool{"": true}
	for i := range pods {
		if node := pods[i].Spec.NodeName; !queried[node] && Ready(&pods[i]) {
			queried[node] = true
			usage = append(usage, k.nodeUsage(ctx, node)...)
		}
	}
	return slices.DeleteFunc(usage, func(u alerts.VolumeUsage) bool {
		return u.PVC.Namespace != k.Namespace || !slices.ContainsFunc(volumes, func(pv corev1.PersistentVolume) bool {
			size := pv.Spec.Capacity.Storage().AsApproximateFloat64()
			return pv.Spec.ClaimRef.Name == u.PVC.Name && float64(u.CapacityBytes) <= size
		})
	})
}

// nodeUsage returns nothing for an unreachable kubelet, for which Prometheus would have no samples either.
func (k *Kubernetes) nodeUsage(ctx context.Context, node string) (usage []alerts.VolumeUsage) {
	var summary struct {
		Pods []struct{ Volume []alerts.VolumeUsage }
	}
	content, err := k.monitor.clientset.CoreV1().RESTClient().Get().Timeout(5*time.Second).
		AbsPath("/api/v1/nodes", node, "proxy/stats/summary").DoRaw(ctx)
	if err == nil {
		err = json.Unmarshal(content, &summary)
	}
	if err != nil {
		k.T.Logf("reading the volume usage on %s: %v", node, err)
	}
	for _, pod := range summary.Pods {
		usage = append(usage, pod.Volume...)
	}
	return usage
}

// takeWarnings returns the distinct warnings of the API server since the last call.
func (k *Kubernetes) takeWarnings(ctx context.Context) ([]string, error) {
	m := k.monitor
	m.mutex.Lock()
	defer m.mutex.Unlock()
	var pods corev1.PodList
	if err := k.List(ctx, &pods, client.InNamespace(OperatorNamespace)); err != nil {
		return nil, err
	}
	began := time.Now()
	warnings := slices.Clone(m.warnings)
	options := &corev1.PodLogOptions{SinceTime: &metav1.Time{Time: m.since}}
	for i := range pods.Items {
		if pods.Items[i].Status.Phase != corev1.PodRunning {
			continue
		}
		log, err := m.clientset.CoreV1().Pods(OperatorNamespace).GetLogs(pods.Items[i].Name, options).DoRaw(ctx)
		if err != nil {
			return nil, err
		}
		warnings = append(warnings, operatorWarnings(string(log), k.Namespace)...)
	}
	m.since = began
	m.warnings = nil
	slices.Sort(warnings)
	return slices.Compact(warnings), nil
}

// operatorWarnings returns the warnings in the operator's log that concern a namespace, or that name none.
func operatorWarnings(log, namespace string) (warnings []string) {
	for line := range strings.Lines(log) {
		var entry struct{ Namespace, Warning string }
		if !strings.Contains(line, kube.WarningMessage) || json.Unmarshal([]byte(line), &entry) != nil {
			continue
		}
		if entry.Namespace == "" || entry.Namespace == namespace {
			warnings = append(warnings, "warning for the operator: "+entry.Warning)
		}
	}
	return warnings
}

// recordWarnings keeps the API server's warnings that the plugin has printed in the output of a command.
func (m *monitor) recordWarnings(output string) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	for line := range strings.Lines(output) {
		if warning, found := strings.CutSuffix(strings.TrimSpace(line), cli.WarningSuffix); found {
			m.warnings = append(m.warnings, "warning for the plugin: "+strings.TrimPrefix(warning, "Warning: "))
		}
	}
}
