package protect

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/gorilla/websocket"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/remotecommand"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

// clientWithKilledAgents creates a pod with a status for each Job, in which each exec ends with exit code 137.
func clientWithKilledAgents(t *testing.T, state corev1.ContainerState, conditions ...corev1.PodCondition) *cli.Client {
	t.Helper()
	k := plugintest.ClientWith(t)
	k.Client = interceptor.NewClient(k.Client.(client.WithWatch), interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, object client.Object, _ ...client.CreateOption) error {
			job, is := object.(*batchv1.Job)
			if !is {
				return nil // The dry run of the pod.
			}
			spec := job.Spec.Template.Spec
			return c.Create(ctx, &corev1.Pod{
				ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "p", Labels: map[string]string{batchv1.JobNameLabel: job.Name}},
				Spec:       spec,
				Status: corev1.PodStatus{
					Conditions: conditions, ContainerStatuses: []corev1.ContainerStatus{{Name: spec.Containers[0].Name, State: state}},
				},
			})
		},
	})
	plugintest.ServeLogs(t, k, func(w http.ResponseWriter, _ string, r *http.Request) {
		upgrader := websocket.Upgrader{Subprotocols: []string{remotecommand.StreamProtocolV5Name}}
		connection, err := upgrader.Upgrade(w, r, nil)
		if err != nil {
			return
		}
		defer connection.Close()
		status, _ := json.Marshal(metav1.Status{
			Status: metav1.StatusFailure, Reason: remotecommand.NonZeroExitCodeReason,
			Details: &metav1.StatusDetails{Causes: []metav1.StatusCause{{Type: remotecommand.ExitCodeCauseType, Message: "137"}}},
		})
		_ = connection.WriteMessage(websocket.BinaryMessage, append([]byte{remotecommand.StreamErr}, status...))
		_ = connection.WriteMessage(websocket.CloseMessage, websocket.FormatCloseMessage(websocket.CloseNormalClosure, ""))
		for err == nil {
			_, _, err = connection.ReadMessage()
		}
	})
	return k
}

func TestKilledAgent_IsReportedWithItsCause(t *testing.T) {
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
	oomKilled := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 137, Reason: "OOMKilled"}}
	evicted := []corev1.PodCondition{{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue, Message: "the disk is full"}}
	const atLimit = "killed at its memory limit of 256Mi; raise it, as with --limits memory=512Mi"
	for _, c := range []struct {
		command, want string
		state         corev1.ContainerState
		conditions    []corev1.PodCondition
	}{
		{"get demo /a --limits memory=256Mi", atLimit, running, nil},
		{"get demo /a --limits memory=256Mi", atLimit, oomKilled, nil},
		{"get demo /a", "lack of memory; give it more with --requests and --limits", running, nil},
		{"get demo /a", "was evicted: the disk is full", running, evicted},
		{"backups list --limits memory=256Mi", atLimit, oomKilled, nil},
		{"backups download a/b/c/d --file - --limits memory=256Mi", atLimit, running, nil},
	} {
		store := plugintest.SavedAs(t, "volume: {claimName: backups}", false)
		_, err := run(t, clientWithKilledAgents(t, c.state, c.conditions...), c.command+" --image agent --store "+store)
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %q", c.command, err, c.want)
		}
	}
}

func TestAgentPod_NamesWhyItDidNotAnswer(t *testing.T) {
	command := "backups download a/b/c/d --file - --image agent --store " + plugintest.SavedAs(t, "volume: {claimName: backups}", false)
	deleted := plugintest.ClientWith(t)
	plugintest.ServeAgents(t, deleted, func(_ task.Task, _ io.Reader, out io.Writer) {
		if err := errors.Join(json.NewEncoder(out).Encode(task.DownloadReply{Snapshot: &task.Download{Size: 1 << 20}}),
			deleted.DeleteAllOf(t.Context(), &corev1.Pod{}, client.InNamespace("default"))); err != nil {
			t.Error(err)
		}
	})
	if _, err := run(t, deleted, command); !errors.As(err, new(cli.UnknownError)) || !strings.Contains(err.Error(), "was deleted while the command ran") {
		t.Errorf("a deleted pod: %v", err)
	}

	synctest.Test(t, func(t *testing.T) {
		const cause = `MountVolume.SetUp failed for volume "store" : secret "s3" not found`
		waiting := plugintest.ClientWith(t)
		waiting.Client = interceptor.NewClient(waiting.Client.(client.WithWatch), interceptor.Funcs{
			List: func(_ context.Context, _ client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
				switch list := list.(type) {
				case *corev1.PodList:
					list.Items = []corev1.Pod{{Status: corev1.PodStatus{Phase: corev1.PodPending}}}
				case *corev1.EventList:
					list.Items = []corev1.Event{{Reason: "FailedMount", Message: cause}}
				}
				return nil
			},
		})
		if _, err := run(t, waiting, command); err == nil || !strings.Contains(err.Error(), "cannot start: "+cause) {
			t.Errorf("a missing Secret: %v", err)
		}
	})
}

func TestUnreadableAnswer_NamesBothVersions(t *testing.T) {
	k := plugintest.ClientWith(t)
	plugintest.ServeAgents(t, k, func(_ task.Task, _ io.Reader, out io.Writer) {
		_, _ = io.WriteString(out, "later format\n")
	})
	arguments := []string{"get", "db", "key", "--image", "agent:v9.0.0", "--store",
		plugintest.SavedAs(t, "s3: {bucket: b}", false)}
	_, err := plugintest.Run(t, k, arguments, Group)
	for _, want := range []string{"cannot read the agent's answer", "The plugin has version", "agent:v9.0.0"} {
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "retry") {
			t.Errorf("got %v, want %q and no advice to retry", err, want)
		}
	}
}
