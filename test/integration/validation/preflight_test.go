//go:build integration

package validation

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/archiver"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/preflight"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// In these manifests, NAME is the name of the test's namespace, which also names its cluster-scoped objects.
const (
	nodeManifest = `{apiVersion: v1, kind: Node, metadata: {name: NAME%s, labels: {kubernetes.io/hostname: NAME%[1]s, zone: NAME}}, spec: {%s}}`
	pvManifest   = `{apiVersion: v1, kind: PersistentVolume, metadata: {name: NAME}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce],
		local: {path: /data}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: %s, operator: In, values: [NAME]}]}]}}}}`
	pvcManifest = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-demo-0-0},
		spec: {volumeName: NAME, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`
	limitRangeManifest = `{apiVersion: v1, kind: LimitRange, metadata: {name: small}, spec: {limits: [{%s}]}}`
	// No controller computes the status of a quota here.
	quotaManifest  = `{apiVersion: v1, kind: ResourceQuota, metadata: {name: small}, spec: {hard: {%s}}, status: {hard: {%[1]s}, used: {%s}}}`
	policyManifest = `{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: NAME}, spec: {
		matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]},
		validations: [{expression: "false", message: pods need a cost center}]}}`
	bindingManifest = `{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: NAME},
		spec: {policyName: NAME, validationActions: [Deny], matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAME}}}}}`
	webhookManifest = `{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: NAME}, webhooks: [{
		name: sidecar.example.com, admissionReviewVersions: [v1], sideEffects: None, clientConfig: {url: "https://127.0.0.1:1"},
		namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAME}},
		rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}]}`
)

// addManifest creates an object with its status, or replaces the spec and the status of an existing one.
func addManifest(t *testing.T, namespace, manifest string) {
	t.Helper()
	content := fields(t, strings.NewReplacer("NAME", namespace, "\t", " ").Replace(manifest))
	added := &unstructured.Unstructured{Object: content}
	added.SetNamespace(namespace)
	stored := added.DeepCopy()
	err := api().Create(t.Context(), stored)
	if err == nil {
		t.Cleanup(func() { _ = api().Delete(context.Background(), stored) }) // Only cluster-scoped objects could affect other tests.
	} else {
		err = api().Get(t.Context(), client.ObjectKeyFromObject(stored), stored)
	}
	if kind := added.GetKind(); err == nil && (kind == "Node" || kind == "ResourceQuota") { // Admission taints a new node.
		stored.Object["spec"] = content["spec"]
		err = api().Update(t.Context(), stored)
	}
	if err == nil && content["status"] != nil {
		stored.Object["status"] = content["status"]
		err = api().Status().Update(t.Context(), stored)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// newMember creates a namespace with the StatefulSet and the pod of member demo-0, which requests 256Mi.
func newMember(t *testing.T) (resources.Cluster, *appsv1.StatefulSet) {
	t.Helper()
	namespace, cluster := newName(), &v1alpha1.EtcdCluster{}
	addManifest(t, namespace, "{apiVersion: v1, kind: Namespace, metadata: {name: NAME}}")
	addManifest(t, namespace, `{apiVersion: etcd.etcd.io/v1alpha1, kind: EtcdCluster, metadata: {name: demo},
		spec: {size: 1, podTemplate: {spec: {resources: {requests: {cpu: 100m, memory: 256Mi}}}}}}`)
	if err := api().Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: "demo"}, cluster); err != nil {
		t.Fatal(err)
	}
	c := resources.Cluster{EtcdCluster: cluster, Domain: "cluster.local"}
	set := c.StatefulSet(resources.Member{Name: "demo-0", Start: state.StartSealed})
	pod := kube.PodFor(set, &set.Spec.Template)
	pod.Name, pod.Spec.Volumes = "demo-0-0", append(pod.Spec.Volumes, corev1.Volume{Name: "data"})
	for _, created := range []client.Object{set, pod} {
		if err := api().Create(t.Context(), created); err != nil {
			t.Fatal(err)
		}
	}
	return c, set
}

// awaitResult allows for the caches of the admission plugins. An empty want matches only an empty result.
func awaitResult(t *testing.T, want string, result func() string) {
	t.Helper()
	got := ""
	err := wait.PollUntilContextTimeout(t.Context(), 100*time.Millisecond, time.Minute, true, func(context.Context) (bool, error) {
		got = result()
		return strings.Contains(got, want) && (got == "") == (want == ""), nil
	})
	if err != nil {
		t.Fatalf("got %q, want %q", got, want)
	}
}

type preflightCase struct {
	change func(*v1alpha1.PodSpec)
	// objects cause the result want. With remedy, the check passes again.
	objects      []string
	want, remedy string
}

func onNode(key, spec string) []string {
	return []string{pvcManifest, fmt.Sprintf(pvManifest, key), fmt.Sprintf(nodeManifest, "", spec)}
}

var preflightCases = map[string]preflightCase{
	"LimitRange": {
		objects: []string{fmt.Sprintf(limitRangeManifest, "type: Container, default: {memory: 64Mi}")},
		want:    "must be less than or equal to memory limit of 64Mi",
	},
	"quota that requires limits": {
		objects: []string{fmt.Sprintf(quotaManifest, "limits.memory: 1Gi", "limits.memory: 0")}, want: "must specify limits.memory",
	},
	"quota that only the old pod frees": {
		objects: []string{fmt.Sprintf(quotaManifest, "pods: 1", "pods: 2")}, want: "would exceed ResourceQuota small: they need 1 of pods",
		remedy: fmt.Sprintf(quotaManifest, "pods: 1", "pods: 1"),
	},
	"quota for a larger pod": {
		change: func(pod *v1alpha1.PodSpec) {
			pod.Resources.Requests[corev1.ResourceMemory] = resource.MustParse("512Mi")
		},
		objects: []string{fmt.Sprintf(quotaManifest, "requests.memory: 500Mi", "requests.memory: 256Mi")}, want: "they need 512Mi of requests.memory",
		remedy: fmt.Sprintf(quotaManifest, "requests.memory: 512Mi", "requests.memory: 256Mi"),
	},
	"admission policy":     {objects: []string{policyManifest, bindingManifest}, want: "pods need a cost center"},
	"webhook that is down": {objects: []string{webhookManifest}, want: `failed calling webhook "sidecar.example.com"`},
	"missing PriorityClass": {
		change: func(pod *v1alpha1.PodSpec) { pod.PriorityClassName = "missing" }, want: "no PriorityClass with name missing",
	},
	"missing Secret": {
		change: func(pod *v1alpha1.PodSpec) {
			pod.Volumes = []v1alpha1.Volume{{Name: "extra", Secret: &corev1.SecretVolumeSource{SecretName: "extra"}}}
		},
		want: "Secret extra", remedy: "{apiVersion: v1, kind: Secret, metadata: {name: extra}}",
	},
	"cordon with a local volume": {
		objects: append(onNode(corev1.LabelHostname, "unschedulable: true"), fmt.Sprintf(nodeManifest, "-other", "")),
		want:    "is cordoned, and no other node can take pod demo-0-0.",
		remedy:  fmt.Sprintf(nodeManifest, "", ""),
	},
	"taint with a zonal volume": {
		objects: onNode("zone", "taints: [{key: repair, effect: NoSchedule}]"), want: "has the taint repair:NoSchedule",
		remedy: fmt.Sprintf(nodeManifest, "-other", ""),
	},
}

func TestPreflight_AsksTheAPIServer(t *testing.T) {
	config := rest.CopyConfig(server.Config)
	config.Impersonate.UserName = "earlier-release"
	unauthorized, err := client.New(config, client.Options{Scheme: api().Scheme()})
	if err != nil {
		t.Fatal(err)
	}
	for name, test := range preflightCases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c, _ := newMember(t)
			check := preflight.Check{Reader: &kube.Reader{Live: api()}, API: api(), Cluster: c}
			result := func() string {
				return check.Restart(t.Context(), state.Successor{Member: "demo-0", FromSpec: test.change != nil})
			}
			awaitResult(t, "", result)
			if test.change != nil {
				test.change(&c.Spec.PodTemplate.Spec)
			}
			for _, manifest := range test.objects {
				addManifest(t, c.Namespace, manifest)
			}
			awaitResult(t, test.want, result)

			c.Annotations = map[string]string{v1alpha1.AnnotationSkipPreflight: "true"}
			awaitResult(t, "", result)
			c.Annotations = nil
			if test.remedy == "" { // Only a dry run finds these causes.
				check.API = unauthorized
			} else {
				addManifest(t, c.Namespace, test.remedy)
			}
			awaitResult(t, "", result)
		})
	}
}

func TestAddRequiredLimits(t *testing.T) {
	for want, manifest := range map[string]string{
		"cpu 0, memory 0":     fmt.Sprintf(limitRangeManifest, "type: Container, default: {memory: 1Gi}"),
		"cpu 0, memory 300Mi": fmt.Sprintf(limitRangeManifest, "type: Container, default: {memory: 64Mi}"),
		"cpu 1, memory 0":     fmt.Sprintf(limitRangeManifest, "type: Pod, max: {cpu: 2}"),
		"cpu 1, memory 300Mi": fmt.Sprintf(quotaManifest, "limits.cpu: 9, limits.memory: 9Gi", "limits.cpu: 0, limits.memory: 0"),
	} {
		t.Run(want, func(t *testing.T) {
			t.Parallel()
			c, set := newMember(t)
			addManifest(t, c.Namespace, manifest)
			awaitResult(t, want+", <nil>", func() string {
				template := &corev1.PodTemplateSpec{Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "agent", Image: "any", Resources: c.Resources()}}}}
				kube.AddRequiredLimits(t.Context(), api(), set, template, corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("300Mi")})
				_, err := kube.DryRunPod(t.Context(), api(), kube.PodFor(set, template))
				limits := template.Spec.Containers[0].Resources.Limits
				return fmt.Sprintf("cpu %s, memory %s, %v", limits.Cpu(), limits.Memory(), err)
			})
		})
	}
}

func TestPreflight_IgnoresAMissingOwner(t *testing.T) {
	c, set := newMember(t)
	job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, Name: "fill"}}
	job.Spec.Template.Spec = corev1.PodSpec{RestartPolicy: corev1.RestartPolicyNever, Containers: []corev1.Container{{Name: "agent", Image: "any"}}}
	check := preflight.Check{Reader: &kube.Reader{Live: api()}, API: api(), Cluster: c}
	addManifest(t, c.Namespace, strings.NewReplacer(`"false"`, `"!has(object.metadata.ownerReferences)"`, "pods need a cost center", "owner not found").Replace(policyManifest))
	addManifest(t, c.Namespace, bindingManifest)
	awaitResult(t, "owner not found", func() string { return check.Restart(t.Context(), state.Successor{Member: set.Name}) })
	result := func() string { return check.Stop(t.Context(), nil, []*batchv1.Job{job}) }
	awaitResult(t, "", result)
	addManifest(t, c.Namespace, fmt.Sprintf(quotaManifest, "limits.memory: 1Gi", "limits.memory: 0"))
	awaitResult(t, "must specify limits.memory", result)
}

func TestApplyDeployment_AddsRequiredLimits(t *testing.T) {
	c, _ := newMember(t)
	c.Spec.Backup = &v1alpha1.BackupSpec{
		Store: v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "backups"}}, Continuous: &v1alpha1.ContinuousBackup{SegmentSize: c.Spec.Storage.Size},
	}
	addManifest(t, c.Namespace, fmt.Sprintf(quotaManifest, "limits.cpu: 9", "limits.cpu: 0"))
	awaitResult(t, "cpu 1", func() string {
		live := &appsv1.Deployment{}
		wanted, err := archiver.Deployment(c, jobs.Agents{Image: "any"})
		if err != nil {
			t.Fatal(err)
		}
		err = errors.Join(
			jobs.ApplyDeployment(t.Context(), &kube.Writer{Client: api(), Live: api()}, c, wanted, nil),
			api().Get(t.Context(), client.ObjectKey{Namespace: c.Namespace, Name: "demo-archiver"}, live))
		if err != nil {
			return err.Error()
		}
		return fmt.Sprintf("cpu %s", live.Spec.Template.Spec.Containers[0].Resources.Limits.Cpu())
	})
}
