package operate

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/signal"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/gorilla/websocket"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/remotecommand"
	"k8s.io/streaming/pkg/httpstream"
	"k8s.io/streaming/pkg/httpstream/spdy"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

// interrupts is the answer to a command that lasts until somebody presses Ctrl-C, which happens at once.
const interrupts = "^C"

// programs is an API server that runs programs in pods.
type programs struct {
	mutex sync.Mutex
	// ran are the pods with their containers, the commands and what these read.
	ran []string
	// answers are what commands print, by their beginning. One that begins with an exclamation mark fails with the rest.
	answers map[string]string
}

// serveExec has an API server run etcdctl, with answers by the beginnings of commands.
func serveExec(t *testing.T, k *cli.Client, answers map[string]string) *programs {
	t.Helper()
	p := &programs{answers: answers}
	server := httptest.NewServer(p)
	t.Cleanup(server.Close)
	plugintest.Reach(t, k, server.URL)
	return p
}

// take is what has run since it was last asked.
func (p *programs) take() []string {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	ran := p.ran
	p.ran = nil
	return ran
}

// ServeHTTP speaks the protocol of kubectl exec: each message begins with the number of its stream.
func (p *programs) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	upgrader := websocket.Upgrader{Subprotocols: []string{remotecommand.StreamProtocolV5Name}}
	connection, err := upgrader.Upgrade(w, r, nil)
	if err != nil {
		return
	}
	defer connection.Close()
	input, query := "", r.URL.Query()
	for query.Get("stdin") == "true" {
		_, message, err := connection.ReadMessage()
		if err != nil || len(message) > 0 && message[0] == remotecommand.StreamClose {
			break
		}
		input += string(message[1:])
	}
	pod := strings.Split(r.URL.Path, "/")[6]
	command := strings.Join(query["command"], " ")
	p.mutex.Lock()
	p.ran = append(p.ran, strings.TrimSpace(fmt.Sprintf("%s %s: %s %s", pod, query.Get("container"), command, input)))
	p.mutex.Unlock()
	status := metav1.Status{Status: metav1.StatusSuccess}
	for beginning, answer := range p.answers {
		if !strings.HasPrefix(command, "/usr/local/bin/etcdctl "+beginning) {
			continue
		}
		stream := byte(remotecommand.StreamStdOut)
		if answer == interrupts {
			_ = syscall.Kill(syscall.Getpid(), syscall.SIGINT)
			_, _, _ = connection.ReadMessage() // It ends with the command.
			return
		}
		if problem, fails := strings.CutPrefix(answer, "!"); fails {
			stream, answer = remotecommand.StreamStdErr, problem
			status = metav1.Status{Status: metav1.StatusFailure, Reason: remotecommand.NonZeroExitCodeReason, Details: &metav1.StatusDetails{
				Causes: []metav1.StatusCause{{Type: remotecommand.ExitCodeCauseType, Message: "3"}},
			}}
		}
		_ = connection.WriteMessage(websocket.BinaryMessage, append([]byte{stream}, answer...))
	}
	said, err := json.Marshal(status)
	if err != nil {
		return
	}
	_ = connection.WriteMessage(websocket.BinaryMessage, append([]byte{remotecommand.StreamErr}, said...))
	_ = connection.WriteMessage(websocket.CloseMessage, websocket.FormatCloseMessage(websocket.CloseNormalClosure, ""))
}

// TestWhereNoWebSocketGetsThrough: etcdctl is run all the same behind a proxy that lets none through, and by whoever may only create pods/exec.
func TestWhereNoWebSocketGetsThrough(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodPost {
			http.Error(w, "you may not get pods/exec", http.StatusForbidden)
			return
		}
		if _, err := httpstream.Handshake(r, w, []string{remotecommand.StreamProtocolV4Name}); err != nil {
			return
		}
		asked := make(chan httpstream.Stream, 3)
		connection := spdy.NewResponseUpgrader().UpgradeResponse(w, r, func(stream httpstream.Stream, _ <-chan struct{}) error {
			asked <- stream
			return nil
		})
		if connection == nil {
			return
		}
		defer connection.Close()
		said := map[string]string{corev1.StreamTypeStdout: strings.Join(r.URL.Query()["command"], " "), corev1.StreamTypeError: `{"status": "Success"}`}
		for range cap(asked) {
			stream := <-asked
			_, _ = io.WriteString(stream, said[stream.Headers().Get(corev1.StreamType)])
			_ = stream.Close()
		}
		<-connection.CloseChan()
	}))
	defer server.Close()
	k := plugintest.ClientWith(t)
	plugintest.Reach(t, k, server.URL)
	var out strings.Builder
	if err := k.Exec(t.Context(), "demo-0-0", "etcd", []string{"etcdctl", "get"}, cli.Streams{Out: &out, Err: io.Discard}); err != nil || out.String() != "etcdctl get" {
		t.Errorf("%q, %v", &out, err)
	}
}

func TestMoveLeader(t *testing.T) {
	alone := plugintest.ClusterOf("alone", 1)
	alone.Status.Leader, alone.Status.Members = "alone-0", []v1alpha1.MemberStatus{{Name: "alone-0", Role: "leader", Healthy: true}}
	for arguments, want := range map[string]string{
		"demo":        "demo-0-0 etcd: /usr/local/bin/etcdctl move-leader c",
		"demo demo-1": "demo-0-0 etcd: /usr/local/bin/etcdctl move-leader b",
		"demo demo-0": "demo-0 is already the leader",
		"demo demo-3": "it is still a learner",
		"demo demo-4": "its disk is full",
		"demo demo-9": "has no member demo-9: its members are demo-0, demo-1",
		"alone":       "no other healthy voter",
		"empty":       "has no leader",
	} {
		k := plugintest.ClientWith(t, plugintest.Serving(), alone, plugintest.ClusterOf("empty", 3), plugintest.PodOf("demo-1", "b"), plugintest.PodOf("demo-0", "a"))
		p := serveExec(t, k, nil)
		said, err := run(t, k, "move-leader "+arguments)
		if told := fmt.Sprint(said, err, p.ran); !strings.Contains(told, want) || len(p.ran) > 0 != strings.HasPrefix(want, "demo-0-0") {
			t.Errorf("%s: %s, want %s", arguments, told, want)
		}
	}
}

func TestCompact(t *testing.T) {
	behind := plugintest.Serving()
	behind.Name, behind.Status.Conditions = "behind", []metav1.Condition{{Type: "Archived", Status: "False", Message: "its pod does not run"}}
	k := plugintest.ClientWith(t, plugintest.Serving(), behind, plugintest.PodOf("demo-0", "a"))
	p := serveExec(t, k, map[string]string{"endpoint status": `[{"Status":{"header":{"revision":41}}},{"Status":{"header":{"revision":42}}}]`})
	said, err := run(t, k, "compact demo")
	if want := "etcdctl compaction 42 --physical --command-timeout 15m0s"; err != nil || !strings.Contains(said, "compacted to revision 42") || !strings.HasSuffix(p.ran[1], want) {
		t.Errorf("%s, %v, %q, want %s", said, err, p.ran, want)
	}
	if _, err := run(t, k, "compact behind"); err == nil || !strings.Contains(err.Error(), "lagging (its pod does not run) and would get a gap; wait for it to catch up") {
		t.Error(err)
	}
	mirrors := plugintest.Serving()
	mirrors.Status.Conditions = []metav1.Condition{{Type: "Mirrored", Status: "False"}}
	if _, err := run(t, plugintest.ClientWith(t, mirrors), "compact demo"); err == nil || !strings.Contains(err.Error(), "it mirrors another etcd") {
		t.Error(err)
	}
	p.answers = map[string]string{"compaction": "!{\"level\":\"warn\"}\nError: etcdserver: permission denied\n"}
	if _, err := run(t, k, "compact demo --revision 7"); err == nil || err.Error() != "etcdctl compaction in pod default/demo-0-0: etcdserver: permission denied" {
		t.Error(err)
	}
	// As of a cluster to which nobody has written since.
	p.answers = map[string]string{"compaction": "!Error: etcdserver: mvcc: required revision has been compacted\n"}
	if said, err := run(t, k, "compact demo --revision 7"); err != nil || !strings.Contains(said, "nothing to compact") {
		t.Errorf("%s, %v", said, err)
	}
}

func TestCompact_KeepsTheKeysOfAFailedRestore(t *testing.T) {
	restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo"}}
	restore.Spec = v1alpha1.EtcdRestoreSpec{ClusterRef: v1alpha1.ClusterReference{Name: "demo"}, Revision: 5, Keys: &v1alpha1.KeyRestoreSpec{}}
	restore.Status.Phase = v1alpha1.RestorePhaseFailed
	if _, err := run(t, plugintest.ClientWith(t, plugintest.Serving(), restore), "compact demo"); err == nil || !strings.Contains(err.Error(), "kubectl etcd backup demo") {
		t.Errorf("without a backup: %v", err)
	}
	backup := &v1alpha1.EtcdBackup{ObjectMeta: restore.ObjectMeta, Spec: v1alpha1.EtcdBackupSpec{ClusterRef: restore.Spec.ClusterRef}}
	backup.Status.CompletedAt = new(metav1.Now())
	if why := restoreNeedsHistory(t.Context(), plugintest.ClientWith(t, restore, backup), plugintest.Serving()); why != "" {
		t.Errorf("after a backup: %s", why)
	}
}

func TestCompact_WaitsOnlyForWhatTheArchiveLacks(t *testing.T) {
	for name, test := range map[string]struct {
		// archiver is its response, and recorded the revision in the status. The cluster is at revision 42.
		archiver string
		recorded int64
		waits    bool
	}{
		"the archiver has the revision":     {archiver: `{"etcdID":"c1","revision":42}`},
		"the status has the revision":       {recorded: 42},
		"the archive is lagging":            {archiver: `{"etcdID":"c1","revision":41}`, recorded: 40, waits: true},
		"the archiver is unreachable":       {recorded: 41, waits: true},
		"the archive is of an earlier etcd": {archiver: `{"etcdID":"c0","revision":99}`, waits: true},
	} {
		demo, archiver := plugintest.Serving(), &corev1.Pod{}
		demo.Spec.Backup = &v1alpha1.BackupSpec{Continuous: &v1alpha1.ContinuousBackup{}}
		demo.Status.ClusterID, demo.Status.Archive = "c1", &v1alpha1.ArchiveStatus{ClusterID: "c1", Revision: test.recorded}
		archiver.Namespace, archiver.Name = "default", "demo-archiver-a"
		archiver.Labels = map[string]string{"etcd.etcd.io/agent-of": "demo", "app.kubernetes.io/name": "etcd-archiver"}
		k := plugintest.ClientWith(t, demo, archiver)
		plugintest.ServeLogs(t, k, func(w http.ResponseWriter, path string, _ *http.Request) {
			if test.archiver == "" || !strings.HasPrefix(path, "http:demo-archiver-a:8080/proxy/") {
				w.WriteHeader(http.StatusForbidden)
			}
			_, _ = io.WriteString(w, test.archiver)
		})
		ctx, cancel := context.WithCancel(t.Context())
		// The command announces that it waits, and is interrupted then.
		err := awaitArchive(ctx, k, demo, 42, writerFunc(cancel))
		if cancel(); errors.Is(err, context.Canceled) != test.waits {
			t.Errorf("%s: got %v, want waiting: %t", name, err, test.waits)
		}
	}
}

// writerFunc calls a function for each write.
type writerFunc func()

func (f writerFunc) Write(text []byte) (int, error) {
	f()
	return len(text), nil
}

func TestShell(t *testing.T) {
	k := plugintest.ClientWith(t, plugintest.Serving(), plugintest.ClusterOf("empty", 3), plugintest.PodOf("demo-0", "a"), plugintest.PodOf("demo-2", "c"))
	p := serveExec(t, k, map[string]string{"get": "a value", "bad": "!unknown command"})
	for arguments, want := range map[string]string{
		"shell demo -- get --prefix /":           "demo-0-0 etcd: /usr/local/bin/etcdctl get --prefix /",
		"shell demo --member demo-2 -- get a":    "demo-2-0 etcd: /usr/local/bin/etcdctl get a",
		"shell demo -- etcdctl get a":            "demo-0-0 etcd: /usr/local/bin/etcdctl get a",
		"shell demo --member demo-1 -- get a":    "member demo-1 of EtcdCluster default/demo is not running; see",
		"shell empty -- get a":                   "EtcdCluster default/empty has no running member; see",
		"shell demo --member demo-1 --mebmer x ": "did you mean --member?",
		"shell demo get --prefix /":              "put etcdctl's arguments after --; see kubectl etcd shell --help",
		"shell demo --member demo-2-0 -- get a":  "demo-2-0 etcd: /usr/local/bin/etcdctl get a",
	} {
		p.ran = nil
		said, err := run(t, k, arguments)
		if told := fmt.Sprint(said, err, p.ran); !strings.Contains(told, want) || err == nil && said != "a value" {
			t.Errorf("%s: %s, want %s", arguments, told, want)
		}
	}
	if _, err := run(t, k, "shell demo -- bad"); cli.ExitCode(err) != 3 {
		t.Errorf("%v, want the exit code of etcdctl", err)
	}
}

// Without a command the shell reads one in each line, and goes on after one that fails.
func TestPrompt(t *testing.T) {
	k := plugintest.ClientWith(t, plugintest.Serving(), plugintest.PodOf("demo-0", "a"))
	p := serveExec(t, k, map[string]string{"bad": "!unknown command"})
	s := &session{Client: k, pod: "demo-0-0", container: "etcd"}
	var out, problems strings.Builder
	typed := "put greeting 'hello world'\n\nbad\nput \"un ended\nget a\\ b \"\"\nexit\nget never"
	if err := s.prompt(t.Context(), "demo", cli.Streams{In: strings.NewReader(typed), Out: &out, Err: &problems}, false); err == nil || err.Error() != "2 commands failed" {
		t.Errorf("a script does not notice what has failed: %v", err)
	}
	if got := strings.Join(p.ran, "\n"); got != "demo-0-0 etcd: /usr/local/bin/etcdctl put greeting hello world\ndemo-0-0 etcd: /usr/local/bin/etcdctl bad\ndemo-0-0 etcd: /usr/local/bin/etcdctl get a b" {
		t.Errorf("%s", got)
	}
	if !strings.Contains(problems.String(), "unknown command") || !strings.Contains(problems.String(), "unterminated quote") {
		t.Errorf("%s", &problems)
	}
}

// Ctrl-C ends a command, and not the shell with it. It ends what reads its commands from a file.
func TestCtrlC(t *testing.T) {
	k := plugintest.ClientWith(t, plugintest.Serving())
	p := serveExec(t, k, map[string]string{"watch": interrupts})
	s := &session{Client: k, pod: "demo-0-0", container: "etcd"}
	for typed, want := range map[bool]int{true: 2, false: 1} {
		t.Run(fmt.Sprintf("typed %t", typed), func(t *testing.T) {
			ctx, stop := signal.NotifyContext(t.Context(), os.Interrupt)
			defer stop()
			err := s.prompt(ctx, "demo", cli.Streams{In: strings.NewReader("watch a\nget a\n"), Out: io.Discard, Err: io.Discard}, typed)
			if ran := p.take(); typed != (err == nil) || len(ran) != want {
				t.Errorf("%v, %q", err, ran)
			}
			<-ctx.Done() // Somebody has pressed Ctrl-C.
		})
	}
}

// A script may read keys line by line, and run a command for each: that must not read the next keys. What etcdctl needs, it reads.
func TestWhatIsRead(t *testing.T) {
	for command, want := range map[string]bool{
		"get a": false, "del --prefix a": false, "put a b": false, "put a": true, "put a --prev-kv": true, "put --lease=1 a": true, "txn": true, "watch --interactive": true,
		"get a --user root": true, "": false,
	} {
		if got := mayRead(strings.Fields(command)); got != want {
			t.Errorf("%s reads: %t, want %t", command, got, want)
		}
	}
}

func TestWords(t *testing.T) {
	for line, want := range map[string][]string{
		`get  --prefix	/`: {"get", "--prefix", "/"}, `put a "b 'c' \"d\""`: {"put", "a", `b 'c' "d"`}, `put a ''`: {"put", "a", ""}, `put a'b'\ c '\'`: {"put", `ab c`, `\`}, "": nil,
	} {
		if got, err := words(line); err != nil || fmt.Sprintf("%q", got) != fmt.Sprintf("%q", want) {
			t.Errorf("%s: %q, %v, want %q", line, got, err, want)
		}
	}
}

// startJobPods gives each created Job a running pod. The returned Job is set to the last one that was created.
func startJobPods(k *cli.Client) *batchv1.Job {
	created := &batchv1.Job{}
	k.Client = interceptor.NewClient(k.Client.(client.WithWatch), interceptor.Funcs{
		Create: func(ctx context.Context, under client.WithWatch, object client.Object, options ...client.CreateOption) error {
			job, is := object.(*batchv1.Job)
			if !is {
				return under.Create(ctx, object, options...)
			}
			job.DeepCopyInto(created)
			pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "of-job", Labels: map[string]string{batchv1.JobNameLabel: job.Name}}}
			pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "etcdctl", State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}}
			if err := under.Create(ctx, pod); err != nil {
				return err
			}
			return under.Create(ctx, job, options...)
		},
	})
	return created
}

// If users have to log in, etcdctl runs in a pod that gets root's password from its Secret: no command has it, and no object that the plugin makes.
func TestShellLogsIn(t *testing.T) {
	demo := plugintest.Serving()
	demo.Status.Auth = &v1alpha1.AuthStatus{Mode: v1alpha1.AuthEnabled}
	demo.Spec.Security.TLS.Client.Source = &v1alpha1.ClientCertificateSource{Secrets: &v1alpha1.ClientCertificateSecrets{
		Server: v1alpha1.CertificateSecret{Name: "our-server"}, Operator: v1alpha1.CertificateSecret{Name: "our-client"},
	}}
	demo.Status.Endpoints = []string{"https://demo-client.default.svc.x:2379", "https://demo-0-0.demo-peer.default.svc.x:2379", "https://demo-1-0.demo-peer.default.svc.x:2379"}
	member := plugintest.PodOf("demo-0", "a")
	member.Spec.Containers = []corev1.Container{{Name: "etcd", Image: "mirror.example.com/etcd:v3.6.18"}, {Name: "proxy", Image: "proxy"}}
	k := plugintest.ClientWith(t, demo, member)
	p := serveExec(t, k, map[string]string{loginTimeoutFlag + " get": "a value"})
	made := startJobPods(k)
	said, err := run(t, k, "shell demo -- get a")
	if err != nil || said != "a value" || len(p.ran) != 1 || p.ran[0] != "of-job etcdctl: /usr/local/bin/etcdctl "+loginTimeoutFlag+" get a" {
		t.Fatalf("%s, %v, %q", said, err, p.ran)
	}
	if image := made.Spec.Template.Spec.Containers[0].Image; image != "mirror.example.com/etcd:v3.6.18" {
		t.Errorf("the pod has the image %s, and not that of the members, which nodes can pull", image)
	}
	mounted := made.Spec.Template.Spec.Volumes[0].Secret.SecretName
	if !slices.ContainsFunc(certificates.Certificates(resources.Cluster{EtcdCluster: demo}, state.PlaneClient), func(c certificates.Certificate) bool { return c.Secret == mounted }) {
		t.Errorf("the pod would wait for the Secret %s, which nobody makes", mounted)
	}
	variables := map[string]string{}
	for _, v := range made.Spec.Template.Spec.Containers[0].Env {
		variables[v.Name] = v.Value
		if from := v.ValueFrom; from != nil {
			variables[v.Name] = "of " + from.SecretKeyRef.Name + " " + from.SecretKeyRef.Key
		}
	}
	if variables["ETCDCTL_PASSWORD"] != "of demo-root password" || variables["ETCDCTL_ENDPOINTS"] != strings.Join(demo.Status.Endpoints[1:], ",") || variables["ETCDCTL_CERT"] != "/tls/tls.crt" {
		t.Errorf("%v", variables)
	}
	asleep := demo.DeepCopy()
	if _, err := run(t, plugintest.ClientWith(t, asleep), "shell demo -- get a"); err == nil || !strings.Contains(err.Error(), "EtcdCluster default/demo has no running member; see") {
		t.Errorf("a pod is made although there is nobody to ask: %v", err)
	}
	if _, err := run(t, k, "shell demo --member demo-9 -- get a"); err == nil || !strings.Contains(err.Error(), "has no member demo-9") {
		t.Errorf("another member is asked: %v", err)
	}
	if err := k.Get(t.Context(), client.ObjectKeyFromObject(made), &batchv1.Job{}); client.IgnoreNotFound(err) != nil || err == nil {
		t.Errorf("the Job is still there, or cannot be read: %v", err)
	}
}
