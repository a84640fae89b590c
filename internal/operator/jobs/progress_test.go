package jobs_test

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

// Agents that run are asked, in the phases that take long, and only then.
func TestHowFarARestoreIs(t *testing.T) {
	running := func(name, ip string) *corev1.Pod {
		job := readertest.OwnJob(name, "EtcdRestore", "r1", "")
		pod := readertest.PodOf(job, name, 0, 0, "")
		pod.Status = corev1.PodStatus{Phase: corev1.PodRunning, PodIP: ip}
		return pod
	}
	restore := readertest.ARestore(func(r *v1alpha1.EtcdRestore) {
		r.Status.Phase, r.Status.Members = v1alpha1.RestorePhaseFilling, []string{"demo-0", "demo-1", "demo-2"}
	})
	s := readertest.BackedUp()
	for i, ip := range []string{"10.0.0.1", "10.0.0.2"} {
		name := fmt.Sprintf("undo-fill-%d", i)
		s.Add(readertest.OwnJob(name, "EtcdRestore", "r1", ""), running(name, ip))
	}
	ended := readertest.OwnJob("undo-fill-2", "EtcdRestore", "r1", batchv1.JobComplete)
	s.Add(ended, readertest.PodOf(ended, "c", 0, 0, `{"filled":{}}`))
	observer := s.RestoreReader(t)
	observer.Progress = func(_ context.Context, address string) (task.Progress, error) {
		if address == "10.0.0.2" {
			return task.Progress{}, errors.New("not reached")
		}
		return task.Progress{Read: 5, Total: 20}, nil
	}
	for phase, want := range map[v1alpha1.RestorePhase][2]int64{v1alpha1.RestorePhaseFilling: {5, 20}, v1alpha1.RestorePhaseStarting: {0, 0}} {
		restore.Status.Phase = phase
		o, err := observer.Observe(t.Context(), restore)
		if err != nil {
			t.Fatal(err)
		}
		for i, want := range [][2]int64{want, {0, 0}, {0, 0}} {
			if agent := o.Agents[restoreplan.AgentKey{Kind: restoreplan.Fill, Index: i}]; !agent.Exists || agent.Read != want[0] || agent.Total != want[1] {
				t.Errorf("in %s agent %d is %+v, want %v", phase, i, agent, want)
			}
		}
	}
}

// What is no progress is none.
func TestProgressIsAskedFor(t *testing.T) {
	const address = "127.77.0.1"
	listener, err := net.Listen("tcp", net.JoinHostPort(address, fmt.Sprint(task.Port)))
	if err != nil {
		t.Fatal(err)
	}
	said := ""
	server := &http.Server{ReadHeaderTimeout: time.Second, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != task.ProgressPath {
			t.Errorf("%s was asked for", r.URL)
		}
		_, _ = fmt.Fprint(w, said)
	})}
	go func() { _ = server.Serve(listener) }()
	defer func() { _ = server.Close() }()
	for answer, want := range map[string]string{
		`{"read":3,"total":7}`:  "{3 7 false} <nil>",
		`{"locating":true}`:     "{0 0 true} <nil>",
		`{"read":8,"total":7}`:  "invalid progress of 8 of 7 bytes",
		`{"read":-1,"total":7}`: "invalid progress of -1 of 7 bytes",
		"404 page not found":    "querying the agent at " + address,
		`{"read":` + strings.Repeat(" ", 2000) + `3,"total":7}`: "querying the agent at " + address,
	} {
		said = answer
		progress, err := jobs.AskProgress(t.Context(), address)
		if got := fmt.Sprint(progress, " ", err); !strings.Contains(got, want) {
			t.Errorf("%.30s: %s, want %s", answer, got, want)
		}
	}
	if _, err := jobs.AskProgress(t.Context(), "127.77.0.2"); err == nil {
		t.Error("nobody has answered")
	}
}
