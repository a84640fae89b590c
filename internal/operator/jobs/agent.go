// Package jobs builds the Jobs and Deployments that run etcd-agent, creates and deletes them, and reads their results.
package jobs

import (
	"encoding/json"
	"fmt"
	"maps"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// AgentContainer is the name of the container that does an agent's work.
const AgentContainer = "agent"

// jobApp is the name label of agents that run in a Job.
const jobApp = "etcd-agent"

// agentTries is how often the pod of an agent is made again after a failure that may pass. Kubernetes waits between them, from 10
// seconds to 6 minutes.
const agentTries = 5

// Agent is a Job whose pod carries out a task.
type Agent struct {
	// Owner is the object that it works for, and Name that of the Job.
	Owner           metav1.OwnerReference
	Namespace, Name string
	Task            task.Task
	Store           v1alpha1.BackupStore
	Spec            v1alpha1.AgentSpec
	// Secondary is the store that a copier writes to.
	Secondary *v1alpha1.BackupStore
	// AgentOf is the cluster whose NetworkPolicy admits the pod, if that is not the cluster of the task.
	AgentOf string
	// Scratch adds an emptyDir volume for a database. Agents with an EtcdImage always have one.
	Scratch bool
	// IDs are the user and group of the pod. [Prepare] sets them.
	IDs resources.PodIDs
	// Image is the operator's, which has the agent's program.
	Image string
	// EtcdImage is one with etcd's programs, for tasks that need them.
	EtcdImage string
	// PullSecrets are for both images, beside those of its spec.
	PullSecrets []corev1.LocalObjectReference
	// Secrets with the certificate and the login for members; empty without.
	TLSSecret, LoginSecret string
	// IdentitySecrets may have the private key of age that is needed. If there are several, some may not exist.
	IdentitySecrets []string
	// SourceTLSSecret and SourceLoginSecret are for an etcd outside; empty without.
	SourceTLSSecret, SourceLoginSecret string
	// Keys is how many keys it holds in memory, or the etcd that it starts.
	Keys int64
	// KeysEstimated reports that Keys is only an upper bound. Their memory is not requested if the namespace would reject that.
	KeysEstimated bool
	// Database is the size of the database that it keeps in its emptyDir volume; nil if there is none, or the size is unknown.
	Database *resource.Quantity
	// MemberLimits are the limits of a member whose data it works on. It gets them if its namespace requires limits.
	MemberLimits corev1.ResourceList
	// Volumes are those of a member that it works on; nil without.
	Volumes *MemberVolumes
	// Inputs identifies the task, for an agent whose result is valid only as long as the task is unchanged.
	Inputs string
}

// MemberVolumes are the volumes of a member, and what a pod has to be like that works on them.
type MemberVolumes struct {
	// Data and WAL are the PVCs. WAL is empty if it has no volume of its own; both are empty for an agent that only shares the member's node.
	Data, WAL string
	// LooksOnly is for an agent that only looks while no member runs. Its mount is read-only, but the claim is not: after a crash, a file system has to be
	// mended before it can be read.
	LooksOnly bool
	// Security is that of the member's pod: files belong to its user.
	Security *corev1.PodSecurityContext
	// Affinity and Spread say on which nodes the pod may be.
	Affinity *corev1.Affinity
	Spread   []corev1.TopologySpreadConstraint
	// SchedulerName and PriorityClassName are the member's, for a pod that may be the first to use its PVCs.
	SchedulerName, PriorityClassName string
}

// Job builds it.
func (a Agent) Job() (*batchv1.Job, error) {
	order, err := a.taskJSON()
	if err != nil {
		return nil, err
	}
	template := a.template(jobApp, order)
	return &batchv1.Job{
		TypeMeta:   metav1.TypeMeta{APIVersion: "batch/v1", Kind: "Job"},
		ObjectMeta: metav1.ObjectMeta{Namespace: a.Namespace, Name: a.Name, Labels: template.Labels, OwnerReferences: []metav1.OwnerReference{a.Owner}},
		Spec: batchv1.JobSpec{
			BackoffLimit: ptr.To[int32](agentTries),
			PodFailurePolicy: &batchv1.PodFailurePolicy{Rules: []batchv1.PodFailurePolicyRule{
				{Action: batchv1.PodFailurePolicyActionFailJob, OnExitCodes: &batchv1.PodFailurePolicyOnExitCodesRequirement{
					ContainerName: ptr.To(AgentContainer), Operator: batchv1.PodFailurePolicyOnExitCodesOpIn, Values: []int32{task.ExitFinal},
				}},
				// A drained node is no failure of the agent.
				{Action: batchv1.PodFailurePolicyActionIgnore, OnPodConditions: []batchv1.PodFailurePolicyOnPodConditionsPattern{
					{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue},
				}},
			}},
			Template: template,
		},
	}, nil
}

// Hash identifies the pod without its task, and the Inputs. A Job with another hash is outdated.
func (a Agent) Hash() string { return naming.Hash(a.template(jobApp, "")) + a.Inputs }

// taskJSON is the task as the agent is told it.
func (a Agent) taskJSON() (string, error) {
	store := StoreOf(a.Store)
	a.Task.Store = store.Described
	a.Task.Store.Login = store.login(a.Spec.ServiceAccountName)
	a.Task.TLS, a.Task.Login, a.Task.Identity = a.TLSSecret != "", a.LoginSecret != "", len(a.IdentitySecrets) > 0
	order, err := json.Marshal(a.Task)
	if err != nil {
		return "", fmt.Errorf("encoding the task of agent %s/%s as JSON: %w", a.Namespace, a.Name, err)
	}
	// Kubernetes takes $(NAME) and $$ in a variable for something else; JSON can do without.
	return strings.ReplaceAll(string(order), "$", `\u0024`), nil
}

// env is the task, and what the spec adds.
func (a Agent) env(order string) []corev1.EnvVar {
	var all []corev1.EnvVar
	names, parts := task.Variables(order)
	for i, name := range names {
		all = append(all, corev1.EnvVar{Name: name, Value: parts[i]})
	}
	for _, variable := range a.Spec.Env {
		added := corev1.EnvVar{Name: variable.Name, Value: variable.Value}
		if from := variable.ValueFrom; from != nil {
			added.ValueFrom = &corev1.EnvVarSource{SecretKeyRef: &corev1.SecretKeySelector{
				LocalObjectReference: corev1.LocalObjectReference{Name: from.SecretKeyRef.Name}, Key: from.SecretKeyRef.Key,
			}}
		}
		all = append(all, added)
	}
	return all
}

// template adds the agent's containers and volumes to [Agent.PodTemplate].
func (a Agent) template(app, order string) corev1.PodTemplateSpec {
	volumes, mounts := a.volumes()
	container := a.Container(AgentContainer, a.Image, task.Etcd+"/etcd-agent", "run")
	container.Env, container.VolumeMounts, container.TerminationMessagePath = a.env(order), mounts, task.ResultFile
	template := a.PodTemplate(app)
	pod := &template.Spec
	pod.Volumes = volumes
	if a.EtcdImage != "" {
		// etcd's image has etcd, the operator's the agent: it is copied, for neither has a shell or the other's programs.
		program := corev1.VolumeMount{Name: "program", MountPath: task.Programs}
		pod.Volumes = append(pod.Volumes, emptyDir("program"))
		install := a.Container("program", a.Image, task.Etcd+"/etcd-agent", "install", task.Programs+"/etcd-agent")
		install.VolumeMounts = []corev1.VolumeMount{program}
		pod.InitContainers = []corev1.Container{install}
		container.Image, container.Command = a.EtcdImage, []string{task.Programs + "/etcd-agent", "run"}
		container.VolumeMounts = append(container.VolumeMounts, program)
	}
	if a.EtcdImage != "" || a.Scratch {
		pod.Volumes = append(pod.Volumes, emptyDir("scratch"))
		container.VolumeMounts = append(container.VolumeMounts, corev1.VolumeMount{Name: "scratch", MountPath: task.Scratch})
	}
	pod.Containers = []corev1.Container{container}
	return template
}

// EphemeralContainer runs the task inside the pod of the member whose volumes it works on, and shares that pod's mounts. Many CSI drivers
// refuse to mount a volume for a second pod.
func (a Agent) EphemeralContainer(name string) (corev1.EphemeralContainer, error) {
	a.Spec = v1alpha1.AgentSpec{} // It configures pods and access to the store.
	order, err := a.taskJSON()
	if err != nil {
		return corev1.EphemeralContainer{}, err
	}
	container := a.template(jobApp, order).Spec.Containers[0]
	// An ephemeral container cannot have resources. The image is usually on the node already, and the pod may lack the pull secret for it.
	container.Name, container.Resources, container.ImagePullPolicy = name, corev1.ResourceRequirements{}, corev1.PullIfNotPresent
	return corev1.EphemeralContainer{EphemeralContainerCommon: corev1.EphemeralContainerCommon(container)}, nil
}

func emptyDir(name string) corev1.Volume {
	return corev1.Volume{Name: name, VolumeSource: corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}}
}

// agentMemory is how many bytes an agent needs, whatever the size of the data. If it starts an etcd, this needs memoryOfKey more for each key, for its index.
const agentMemory, memoryOfKey = 128 << 20, 512

// scratchOverhead is the ephemeral storage that an agent needs in addition to the database: etcd's WAL, the agent's binary and logs.
const scratchOverhead = 512 << 20

// Resources adds a request for ephemeral storage, unless the spec has a request or limit for it. Without one the scheduler may choose a
// node with a full disk, and GKE Autopilot evicts the pod at 1Gi.
func (a Agent) Resources() corev1.ResourceRequirements {
	resources := a.computeResources()
	_, requested := resources.Requests[corev1.ResourceEphemeralStorage]
	_, limited := resources.Limits[corev1.ResourceEphemeralStorage]
	if a.Database == nil || requested || limited {
		return resources
	}
	size := a.Database.Value()
	requests := corev1.ResourceList{corev1.ResourceEphemeralStorage: *resource.NewQuantity((size+size/10+scratchOverhead)>>20<<20, resource.BinarySI)}
	maps.Copy(requests, resources.Requests)
	resources.Requests = requests
	return resources
}

func (a Agent) computeResources() corev1.ResourceRequirements {
	if a.Spec.Resources != nil {
		return *a.Spec.Resources
	}
	// Without a limit: Linux would count what it holds of the files that a restore writes.
	return corev1.ResourceRequirements{Requests: corev1.ResourceList{
		corev1.ResourceCPU: resource.MustParse("100m"), corev1.ResourceMemory: *resource.NewQuantity((agentMemory+a.Keys*memoryOfKey)>>20<<20, resource.BinarySI),
	}}
}

// identities are the private keys of several Secrets, each in a file of its own.
func (a Agent) identities() *corev1.ProjectedVolumeSource {
	all := &corev1.ProjectedVolumeSource{DefaultMode: ptr.To[int32](0o440)}
	for i, name := range a.IdentitySecrets {
		all.Sources = append(all.Sources, corev1.VolumeProjection{Secret: &corev1.SecretProjection{
			LocalObjectReference: corev1.LocalObjectReference{Name: name}, Optional: ptr.To(true),
			Items: []corev1.KeyToPath{{Key: task.KeyIdentity, Path: fmt.Sprintf("%d-%s", i, task.KeyIdentity)}},
		}})
	}
	return all
}

// volumes are what the agent reads, and the store if that is one.
func (a Agent) volumes() (volumes []corev1.Volume, mounts []corev1.VolumeMount) {
	secret := func(volume, name, path string) {
		if name == "" {
			return
		}
		volumes = append(volumes, corev1.Volume{Name: volume, VolumeSource: corev1.VolumeSource{
			Secret: &corev1.SecretVolumeSource{SecretName: name, DefaultMode: ptr.To[int32](0o440)},
		}})
		mounts = append(mounts, corev1.VolumeMount{Name: volume, MountPath: path, ReadOnly: true})
	}
	secret("client-tls", a.TLSSecret, task.ClientTLS)
	secret("login", a.LoginSecret, task.Login)
	secret("source-tls", a.SourceTLSSecret, task.SourceTLS)
	secret("source-login", a.SourceLoginSecret, task.SourceLogin)
	switch len(a.IdentitySecrets) {
	case 0:
	case 1:
		secret("identity", a.IdentitySecrets[0], task.Identity)
	default:
		volumes = append(volumes, corev1.Volume{Name: "identity", VolumeSource: corev1.VolumeSource{Projected: a.identities()}})
		mounts = append(mounts, corev1.VolumeMount{Name: "identity", MountPath: task.Identity, ReadOnly: true})
	}
	claim := func(volume, name, path string, readOnly bool) {
		if name == "" {
			return
		}
		volumes = append(volumes, corev1.Volume{Name: volume, VolumeSource: corev1.VolumeSource{
			PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: name},
		}})
		mounts = append(mounts, corev1.VolumeMount{Name: volume, MountPath: path, ReadOnly: readOnly})
	}
	addStore := func(store Store, name, root string) {
		secret(name+"-credentials", store.Credentials, root+task.StoreCredentials)
		secret(name+"-ca", store.CA, root+task.StoreCA)
		if audience := store.Described.TokenAudience(); audience != "" {
			volumes = append(volumes, corev1.Volume{Name: name + "-token", VolumeSource: corev1.VolumeSource{Projected: &corev1.ProjectedVolumeSource{
				DefaultMode: ptr.To[int32](0o440),
				Sources:     []corev1.VolumeProjection{{ServiceAccountToken: &corev1.ServiceAccountTokenProjection{Audience: audience, Path: task.KeyToken}}},
			}}})
			mounts = append(mounts, corev1.VolumeMount{Name: name + "-token", MountPath: root + task.StoreToken, ReadOnly: true})
		}
		claim(name, store.Claim, root+task.Volume, false)
	}
	addStore(StoreOf(a.Store), "store", "")
	if a.Secondary != nil {
		addStore(StoreOf(*a.Secondary), "secondary", task.SecondaryRoot)
	}
	if v := a.Volumes; v != nil {
		claim(naming.DataVolume, v.Data, task.Data, v.LooksOnly)
		claim(naming.WALVolume, v.WAL, task.WAL, v.LooksOnly)
	}
	return volumes, mounts
}

// Agents are what is the same for all agents of an operator.
type Agents struct {
	// Image is the operator's own, which has the agent's program.
	Image string
	// Version is the operator's.
	Version string
	// Registry is as in [Operator].
	Registry string
}
