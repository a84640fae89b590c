//go:build integration

package operator

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	archiverctrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/archiver"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/execute"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// unsetByExample sets the fields for which package specs draws no values. No value may be the default, or a field that stays would go unnoticed.
const unsetByExample = `
services:
  client: {type: LoadBalancer, loadBalancerClass: example.com/a, loadBalancerSourceRanges: [192.0.2.0/24], allocateLoadBalancerNodePorts: false,
    externalTrafficPolicy: Local, ipFamilyPolicy: PreferDualStack}
podTemplate:
  spec:
    probes: {startup: {periodSeconds: 2}, liveness: {timeoutSeconds: 9}, readiness: {failureThreshold: 9}}
    initContainers: [{name: a, image: a, command: [a], args: [a], env: [{name: A, value: a}], volumeMounts: [{name: files, mountPath: /a}]}]
    sidecars: [{name: b, image: b, imagePullPolicy: Always, resources: {limits: {memory: 1Gi}}}]
backup:
  agent: {serviceAccountName: other, resources: {limits: {memory: 1Gi}}, nodeSelector: {a: b}, tolerations: [{operator: Exists}],
    imagePullSecrets: [{name: a}], env: [{name: A, value: b}], labels: {a: b}, annotations: {a: b}}
`

// TestUnsetFields_LeaveNoTrace sets and unsets every optional field, and compares the objects with those of a new cluster. The API server defaults and
// copies some fields, which server-side apply then does not remove. The test applies the objects itself, with the members stopped.
func TestUnsetFields_LeaveNoTrace(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	base := s.demo(0, fixedQuota, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Security.NetworkPolicy.Mode = v1alpha1.NetworkPolicyEnabled
		spec.Backup = &v1alpha1.BackupSpec{Continuous: &v1alpha1.ContinuousBackup{}, Store: v1alpha1.BackupStore{
			S3: &v1alpha1.S3Store{Bucket: "unused", CredentialsSecret: &v1alpha1.SecretName{Name: "missing"}}, // Without it, the archiver never starts.
		}}
		for _, name := range []string{"scratch", "files"} { // The drawn mounts name them.
			spec.PodTemplate.Spec.Volumes = append(spec.PodTemplate.Spec.Volumes, v1alpha1.Volume{Name: name, EmptyDir: &corev1.EmptyDirVolumeSource{}})
		}
	})
	s.create(base)
	s.applyStopped(base)
	fresh := s.appliedObjects()
	setAndUnset := func(what string, changed *v1alpha1.EtcdCluster) {
		s.stability.AllowEarlierTemplates(1, "the test itself applies and removes "+what)
		s.applyStopped(changed)
		s.applyStopped(base)
		now := s.appliedObjects()
		for name, want := range fresh {
			if diff := cmp.Diff(want, now[name]); diff != "" {
				t.Fatalf("after %s was set and unset, %s differs (- new, + here):\n%s", what, name, diff)
			}
		}
	}

	example := base.DeepCopy()
	if err := yaml.UnmarshalStrict([]byte(unsetByExample), &example.Spec); err != nil {
		t.Fatal(err)
	}
	setAndUnset("the example", example)

	random := rand.New(rand.NewPCG(1, 1))
	for _, knob := range knobs(t) {
		untested := knob.Drawn()
		for tries := 0; len(untested) > 0 && tries < 1000; tries++ {
			drawn, _ := knob.Draw(random)
			places := knob.Places(drawn.Value)
			rest := slices.DeleteFunc(slices.Clone(untested), func(place string) bool { return slices.Contains(places, place) })
			if len(rest) == len(untested) {
				continue
			}
			accepted, refusal := s.set(knob, drawn.Value, client.DryRunAll)
			if refusal != nil {
				continue
			}
			changed := &v1alpha1.EtcdCluster{}
			if err := runtime.DefaultUnstructuredConverter.FromUnstructured(accepted.Object, changed); err != nil {
				t.Fatal(err)
			}
			setAndUnset(knob.Path, changed)
			untested = rest
		}
		if len(untested) > 0 {
			t.Errorf("no accepted value was drawn for %v", untested)
		}
	}
}

// applyStopped applies the supporting objects of a cluster, its archiver and one stopped member.
func (s *scene) applyStopped(cluster *v1alpha1.EtcdCluster) {
	s.Helper()
	c := resources.Cluster{EtcdCluster: cluster, Domain: "cluster.local", Voters: 3}
	actions := []state.Action{plan.ApplyMember{Member: "demo-0", Start: state.StartSealed, Stopped: true}}
	for _, object := range c.Objects() {
		actions = append(actions, plan.ApplyObject{Kind: naming.KindOf(object), Name: object.GetName()})
	}
	s.eventually("the objects are applied", patience, func() error {
		executor := &execute.Executor{Writer: &kube.Writer{Client: env.Client, Live: env.Client}}
		if err := executor.Do(s.Context(), observe.Observed{Desired: c}, actions, func(state.Action, error) {}); err != nil {
			return err
		}
		deployment, err := archiverctrl.Deployment(c, jobs.Agents{Image: "missing"})
		if err != nil {
			return err
		}
		return jobs.ApplyDeployment(s.Context(), executor.Writer, c, deployment, nil)
	})
}

// appliedObjects is the snapshot with the spec of the archiver's Deployment.
func (s *scene) appliedObjects() map[string]string {
	s.Helper()
	objects, archiver := s.snapshot(), &appsv1.Deployment{}
	s.get(archiverctrl.ArchiverName("demo"), archiver)
	objects["the archiver"] = essence(&appsv1.Deployment{Spec: archiver.Spec})
	return objects
}
