package operate

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	operatorkube "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// etcdctlProgram is where the etcd image has it.
const etcdctlProgram = "/usr/local/bin/etcdctl"

// A pod for etcdctl lasts as long as somebody may work with it, and has this time to start.
const (
	longestSession = 8 * time.Hour
	sessionStart   = 2 * time.Minute
)

// These flags allow for slow logins: on a busy node, bcrypt can take several seconds to check a password. They come
// first, so that later flags override them. With an environment variable, etcdctl would reject the user's own flag.
const (
	// loginTimeoutFlag replaces the default of 2 s. It is also how long a command waits for an unreachable member.
	loginTimeoutFlag = "--dial-timeout=15s"
	// commandTimeoutFlag replaces the default of 5 s, within which some commands, such as move-leader, log in again.
	// The user's commands do not get it, because it would also limit snapshot save, which has no default timeout.
	commandTimeoutFlag = "--command-timeout=45s"
)

// session is a pod in which etcdctl finds the cluster, and is allowed to do everything.
type session struct {
	*cli.Client
	pod, container string
	// logsIn reports whether each command logs in with root's password.
	logsIn bool
	// close removes the pod if it was made for the session.
	close func()
}

// openSession finds the pod for a session: that of a member, in which etcdctl has a certificate. If users have to log in, that is none of
// a user, so a pod is made that has root's password in a variable. On a command line it would stand in the log of the API server.
func openSession(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, member string) (*session, error) {
	if member != "" && !slices.Contains(cli.MembersOf(cluster), member) {
		return nil, noMember(cluster, member)
	}
	pods, err := k.MemberPods(ctx, cluster)
	if err != nil {
		return nil, err
	}
	var found string
	for i := range pods {
		runs := false
		for _, container := range pods[i].Status.ContainerStatuses {
			runs = runs || container.Name == naming.ContainerName && container.State.Running != nil
		}
		is := pods[i].Labels[v1alpha1.LabelMember]
		if runs && (found == "" || is == cmp.Or(member, cluster.Status.Leader)) {
			found = is
		}
	}
	switch {
	case found == "":
		return nil, fmt.Errorf("EtcdCluster %s/%s has no running member; see %s", cluster.Namespace, cluster.Name, kubectl.For(cluster).Status())
	case member != "" && found != member:
		return nil, fmt.Errorf("member %s of EtcdCluster %s/%s is not running; see %s",
			member, cluster.Namespace, cluster.Name, kubectl.For(cluster).Status())
	}
	if auth := cluster.Status.Auth; auth != nil && auth.Mode == v1alpha1.AuthEnabled {
		return openAsRoot(ctx, k, cluster, member, pods)
	}
	return &session{Client: k, pod: naming.PodName(found), container: naming.ContainerName, close: func() {}}, nil
}

// run runs etcdctl.
func (s *session) run(ctx context.Context, args []string, with cli.Streams) error {
	err := s.Exec(ctx, s.pod, s.container, append([]string{etcdctlProgram}, s.withLoginFlag(loginTimeoutFlag, args)...), with)
	if s.logsIn && cli.ExitCode(err) == cli.ExitKilled { // Without a login, the pod is a member's.
		return s.WhyKilled(ctx, s.pod, s.container)
	}
	return err
}

// withLoginFlag prepends a flag to the arguments if the session logs in.
func (s *session) withLoginFlag(flag string, args []string) []string {
	if !s.logsIn {
		return args
	}
	return append([]string{flag}, args...)
}

// openAsRoot makes a pod for a session. pods are those of the members.
func openAsRoot(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, member string, pods []corev1.Pod) (*session, error) {
	if member != "" && len(endpointsOf(cluster, member)) == 0 {
		return nil, fmt.Errorf("EtcdCluster %s/%s has no endpoint for member %s yet; retry when it is a voter", cluster.Namespace, cluster.Name, member)
	}
	ids, err := operatorkube.DetectPodIDs(ctx, k.Client, cluster.Namespace)
	if err != nil {
		return nil, err
	}
	agent := commandAgent(cluster, "etcdctl-"+strings.ToLower(rand.Text()[:8]))
	agent.IDs = ids
	job := sessionJob(cluster, member, agent)
	// The operator may have members pull their image from another registry than the spec says. That is the one that nodes reach.
	for i := range pods {
		for _, container := range pods[i].Spec.Containers {
			if container.Name == naming.ContainerName {
				job.Spec.Template.Spec.Containers[0].Image = container.Image
			}
		}
	}
	if err := k.CreateJob(ctx, job); err != nil {
		return nil, fmt.Errorf("creating a pod to log in to EtcdCluster %s/%s: %w", cluster.Namespace, cluster.Name, err)
	}
	remove := func() { k.DeleteJob(ctx, job) }
	starting, cancel := context.WithTimeoutCause(ctx, sessionStart, fmt.Errorf("it did not start within %s", sessionStart))
	defer cancel()
	pod, container, err := k.PodOf(starting, job, func(s *corev1.ContainerStatus) bool { return s.State.Running != nil || s.State.Terminated != nil })
	if err == nil && container.State.Terminated != nil {
		err = fmt.Errorf("etcdctl cannot connect to EtcdCluster %s/%s as root: %s", cluster.Namespace, cluster.Name,
			cmp.Or(problemOf(container.State.Terminated.Message), fmt.Sprint("exit code ", container.State.Terminated.ExitCode)))
	}
	if err != nil {
		remove()
		return nil, err
	}
	return &session{Client: k, pod: pod.Name, container: container.Name, logsIn: true, close: remove}, nil
}

// endpointsOf returns the client URL of a member, or of all members if it is empty.
func endpointsOf(cluster *v1alpha1.EtcdCluster, member string) []string {
	all := cluster.Status.Endpoints[min(1, len(cluster.Status.Endpoints)):] // The first one is the Service's.
	return slices.DeleteFunc(slices.Clone(all), func(url string) bool {
		return member != "" && !strings.Contains(url, "://"+naming.PodName(member)+".") && !naming.Of(cluster).IsServiceURL(member, url)
	})
}

// commandAgent has the settings for the pod of a command that needs no store. That pod may also run where members do.
func commandAgent(cluster *v1alpha1.EtcdCluster, job string) jobs.Agent {
	spec, member := jobs.SpecOf(cluster), cluster.Spec.PodTemplate.Spec
	spec.Tolerations = slices.Concat(member.Tolerations, spec.Tolerations)
	return jobs.Agent{
		Owner: metav1.OwnerReference{Name: job}, AgentOf: cluster.Name, Spec: spec,
		PullSecrets: member.ImagePullSecrets,
	}
}

// sessionJob is a pod that does nothing but wait, until etcdctl is run in it. All that is secret it gets from Secrets by name.
func sessionJob(cluster *v1alpha1.EtcdCluster, member string, agent jobs.Agent) *batchv1.Job {
	built := naming.Of(cluster)
	endpoints := endpointsOf(cluster, member)
	root := built.RootPassword()
	// It idles, waiting for input. If its login timed out on a busy member, the container would end and kill the user's
	// command.
	container := agent.Container("etcdctl", built.Image(), etcdctlProgram, "watch", "--interactive",
		"--dial-timeout=1m")
	container.ImagePullPolicy, container.Stdin = cluster.Spec.PodTemplate.Spec.ImagePullPolicy, true
	container.Env = []corev1.EnvVar{
		{Name: "ETCDCTL_ENDPOINTS", Value: strings.Join(endpoints, ",")},
		{Name: "ETCDCTL_USER", Value: "root"},
		{Name: "ETCDCTL_PASSWORD", ValueFrom: &corev1.EnvVarSource{SecretKeyRef: &corev1.SecretKeySelector{
			LocalObjectReference: corev1.LocalObjectReference{Name: root.Name}, Key: root.Key,
		}}},
	}
	template := agent.PodTemplate("etcdctl")
	pod := &template.Spec
	pod.TerminationGracePeriodSeconds = ptr.To(int64(1))
	if len(endpoints) > 0 && strings.HasPrefix(endpoints[0], "https://") {
		container.Env = append(container.Env, corev1.EnvVar{Name: "ETCDCTL_CACERT", Value: "/tls/ca.crt"},
			corev1.EnvVar{Name: "ETCDCTL_CERT", Value: "/tls/tls.crt"}, corev1.EnvVar{Name: "ETCDCTL_KEY", Value: "/tls/tls.key"})
		container.VolumeMounts = []corev1.VolumeMount{{Name: "tls", MountPath: "/tls", ReadOnly: true}}
		// Every cluster has this one. That for applications is not made if the certificates are somebody's own.
		pod.Volumes = []corev1.Volume{{Name: "tls", VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: built.OperatorSecret()}}}}
	}
	pod.Containers = []corev1.Container{container}
	return &batchv1.Job{
		ObjectMeta: metav1.ObjectMeta{Namespace: cluster.Namespace, Name: agent.Owner.Name, Labels: template.Labels},
		Spec: batchv1.JobSpec{
			BackoffLimit: ptr.To[int32](0), ActiveDeadlineSeconds: ptr.To(int64(longestSession.Seconds())), TTLSecondsAfterFinished: ptr.To(int32(cli.JobTTL.Seconds())),
			Template: template,
		},
	}
}

// ask runs etcdctl, and is what it prints.
func (s *session) ask(ctx context.Context, args ...string) (string, error) {
	var out, problems bytes.Buffer
	err := s.run(ctx, s.withLoginFlag(commandTimeoutFlag, args), cli.Streams{Out: &out, Err: &problems})
	if cli.ExitCode(err) > 0 {
		return "", fmt.Errorf("etcdctl %s in pod %s/%s: %s", args[0], s.Namespace, s.pod, cmp.Or(problemOf(problems.String()), err.Error()))
	}
	return out.String(), err
}

// problemOf is what etcdctl says in the end of why it failed, without what it has logged before.
func problemOf(said string) string {
	problem := strings.TrimSpace(said)
	for line := range strings.Lines(said) {
		if text, is := strings.CutPrefix(strings.TrimSpace(line), "Error: "); is {
			problem = text
		}
	}
	return problem
}
