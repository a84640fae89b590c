// Package agentpod runs an agent in a temporary pod, reads its answer, and explains its failure. Listings and deletions
// are read from the log, so they need no permission for pods/exec. Keys and values never reach a log.
package agentpod

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	operatorkube "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/printable"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// temporaryJob builds the Job of an agent that runs once for a command, and has no owner.
func temporaryJob(ctx context.Context, k *cli.Client, name string, agent jobs.Agent) (job *batchv1.Job, err error) {
	agent.Owner, agent.Namespace, agent.Name = metav1.OwnerReference{Name: name}, k.Namespace, name
	if agent.Image, err = k.AgentImage(ctx); err != nil {
		return nil, err
	}
	if agent.IDs, err = operatorkube.DetectPodIDs(ctx, k.Client, k.Namespace); err != nil {
		return nil, err
	}
	if job, err = agent.Job(); err != nil {
		return nil, err
	}
	job.OwnerReferences, job.Spec.BackoffLimit, job.Spec.PodFailurePolicy = nil, new(int32(0)), nil
	job.Spec.TTLSecondsAfterFinished = new(int32(cli.JobTTL.Seconds()))
	return job, nil
}

// List has an agent list the store of a backup, and is what it has found.
func List(ctx context.Context, k *cli.Client, backup *v1alpha1.EtcdBackup, list task.Task) ([]task.Found, error) {
	list.Kind, list.Cluster.Namespace = task.List, cmp.Or(list.Cluster.Namespace, k.Namespace)
	job, err := start(ctx, k, "etcd-list-", backup, list)
	if err != nil {
		return nil, err
	}
	defer k.DeleteJob(ctx, job)
	pod, err := await(ctx, k, job, cmp.Or(k.Notes, io.Discard))
	if err != nil {
		return nil, err
	}
	found, err := readFound(ctx, k, pod)
	return found, explain(ctx, k, pod, err)
}

// Delete has an agent delete data from the store of a backup, and prints its progress.
func Delete(ctx context.Context, k *cli.Client, backup *v1alpha1.EtcdBackup, deletion task.BackupDeletion, progress io.Writer) error {
	job, err := start(ctx, k, "etcd-delete-", backup, task.Task{Kind: task.DeleteNamed, Deletion: &deletion})
	if err != nil {
		return err
	}
	defer k.DeleteJob(ctx, job)
	_, err = await(ctx, k, job, progress)
	return err
}

// printProgress copies the progress in an agent's log until the log ends. The exit code has the result, so an error
// only ends the progress.
func printProgress(ctx context.Context, k *cli.Client, pod *corev1.Pod, out io.Writer) {
	options := &corev1.PodLogOptions{Container: jobs.AgentContainer, Follow: true}
	log, err := k.Clientset.CoreV1().Pods(k.Namespace).GetLogs(pod.Name, options).Stream(ctx)
	if err != nil {
		return
	}
	defer log.Close()
	for lines := bufio.NewScanner(log); lines.Scan(); {
		if progress, is := bytes.CutPrefix(lines.Bytes(), []byte(task.ProgressPrefix)); is {
			fmt.Fprintln(out, printable.Line(progress))
		}
	}
}

func hasStarted(s *corev1.ContainerStatus) bool {
	return s.State.Running != nil || s.State.Terminated != nil
}

// start creates a Job that runs a task on the store of a backup. The caller deletes it.
func start(ctx context.Context, k *cli.Client, prefix string, backup *v1alpha1.EtcdBackup, t task.Task) (*batchv1.Job, error) {
	agent := jobs.Agent{Store: *backup.Spec.Store, Spec: ptr.Deref(backup.Spec.Agent, v1alpha1.AgentSpec{}), Task: t}
	job, err := temporaryJob(ctx, k, prefix+strings.ToLower(rand.Text()[:8]), agent)
	if err != nil {
		return nil, err
	}
	return job, k.CreateJob(ctx, job)
}

// await prints the progress of an agent, and returns its pod once it has succeeded.
func await(ctx context.Context, k *cli.Client, job *batchv1.Job, progress io.Writer) (*corev1.Pod, error) {
	pod, agent, err := k.PodOf(ctx, job, hasStarted)
	if err == nil {
		printProgress(ctx, k, pod, progress)
	}
	if err == nil && agent.State.Terminated == nil {
		pod, agent, err = k.PodOf(ctx, job, func(s *corev1.ContainerStatus) bool { return s.State.Terminated != nil })
	}
	if err != nil {
		return nil, err
	}
	if state := agent.State.Terminated; state.ExitCode != 0 {
		return nil, explain(ctx, k, pod, errors.New(cmp.Or(task.Decode(state.Message).Problem, state.Reason)))
	}
	return pod, nil
}

// logTries limits how often a log is read until it is complete.
const logTries = 20

// readFound is what an agent has written before it ended. The end of a log may be there only some time after the container has ended.
func readFound(ctx context.Context, k *cli.Client, pod *corev1.Pod) ([]task.Found, error) {
	for try := 1; ; try++ {
		found, err := readLog(ctx, k, pod)
		if err == nil || try == logTries {
			return found, err
		}
		if timeutil.Sleep(ctx, cli.PodPollInterval) != nil {
			return nil, err
		}
	}
}

func readLog(ctx context.Context, k *cli.Client, pod *corev1.Pod) ([]task.Found, error) {
	lines, err := k.Clientset.CoreV1().Pods(k.Namespace).GetLogs(pod.Name, &corev1.PodLogOptions{Container: jobs.AgentContainer}).DoRaw(ctx)
	if err != nil {
		return nil, fmt.Errorf("reading the log of pod %s/%s: %w", pod.Namespace, pod.Name, cli.OrCause(ctx, err))
	}
	all, end, err := parseFound(lines)
	notes := cmp.Or(k.Notes, io.Discard)
	if end.Only != "" {
		fmt.Fprintf(notes, "Listed only %s, because the store denies listing more\n", printable.Line([]byte(end.Only)))
	}
	if len(end.Skipped) > 0 {
		skipped := printable.Line([]byte(strings.Join(end.Skipped, ", ")))
		fmt.Fprintf(notes, "Skipped directories that the agent may not read: %s\n", skipped)
	}
	return all, err
}

// parseFound reads what an agent has listed, which has to be all of it. Libraries of the agent may write into the same log: what is no
// thing that was found is passed over, and the end tells how many there are.
func parseFound(lines []byte) ([]task.Found, task.FoundEnd, error) {
	all, passed := []task.Found{}, ""
	for line := range strings.Lines(string(lines)) {
		var found task.Found
		switch err := json.Unmarshal([]byte(line), &found); {
		case strings.HasPrefix(line, task.ProgressPrefix):
		case err != nil || found == (task.Found{}):
			passed = strings.TrimSpace(line)
		case found.End == nil:
			all = append(all, found)
		case found.End.Count == len(all):
			return all, *found.End, nil
		default:
			return nil, task.FoundEnd{}, answerError{fmt.Errorf(
				"the agent found %d entries, but only %d were received: narrow the list with --prefix", found.End.Count,
				len(all))}
		}
	}
	if passed != "" {
		return nil, task.FoundEnd{}, answerError{fmt.Errorf("the agent's list is incomplete and ends with %.200q",
			passed)}
	}
	return nil, task.FoundEnd{}, answerError{errors.New("the agent's list is incomplete")}
}
