package controller_test

import (
	"context"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/controller"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
)

// giveTo gives the namespace to the operator that runs in another one, as the chart does.
func (s *situation) giveTo(operator string) *corev1.ConfigMap {
	s.t.Helper()
	share := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: observe.ShareConfigMap}, Data: map[string]string{"operatorNamespace": operator}}
	if err := s.Create(s.t.Context(), share); err != nil {
		s.t.Fatal(err)
	}
	return share
}

// recordingReader remembers the names of the objects that were read.
type recordingReader struct {
	client.Client
	read []string
}

// Get implements client.Reader.
func (r *recordingReader) Get(ctx context.Context, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
	r.read = append(r.read, key.Name)
	return r.Client.Get(ctx, key, object, options...)
}

// TestNoLoopWorksForAnotherOperator: none so much as reads its object, so none can come to a step.
func TestNoLoopWorksForAnotherOperator(t *testing.T) {
	for name, loop := range map[string]controller.Loop{
		"backups": controller.Backup, "schedules": controller.BackupSchedule, "restores": (&controller.Restores{}).Loop, "bootstraps": controller.Bootstrap,
		"archivers": controller.Archiver, "mirrors": controller.Mirror, "drills": controller.Drill, "notifications": (&controller.Notifications{}).Loop,
		"pods of agents": controller.AgentPod,
	} {
		s := newSituation(t, demo())
		s.giveTo("others")
		reader := &recordingReader{Client: s}
		s.reconciler.Loop, s.reconciler.Client, s.reconciler.Observer.Live = loop, reader, reader
		if result, err := s.reconcile(); err != nil || result != (ctrl.Result{}) || len(reader.read) > 0 || len(s.writes) > 0 {
			t.Errorf("the loop of %s has read %v and written %v: %+v, %v", name, reader.read, s.writes, result, err)
		}
	}
}

func TestAClusterIsLeftToAnotherOperator(t *testing.T) {
	s := newSituation(t, demo())
	s.settle()
	s.told()
	if len(s.etcd.watched["default/demo"]) == 0 || len(published(t, "demo")) == 0 {
		t.Fatal("the cluster is not looked after")
	}
	s.giveTo("others")
	if err := s.Delete(t.Context(), s.workload()); err != nil {
		t.Fatal(err)
	}
	if _, err := s.reconcile(); err != nil || len(s.writes) > 0 {
		t.Errorf("the operator has written %v: %v", s.writes, err)
	}
	const want = "Normal LeftToOtherOperator ConfigMap default/etcd-operator.etcd.etcd.io gives this namespace to the operator in namespace others, " +
		"so no other operator works here; if that one is gone, delete the ConfigMap"
	if told := s.told(); told != want {
		t.Errorf("got  %q\nwant %q", told, want)
	}
	if watched, metrics := s.etcd.watched["default/demo"], strings.Join(published(t, "demo"), " "); len(watched) > 0 || strings.Contains(metrics, "etcd_operator_cluster_size") {
		t.Errorf("the operator still watches %v, and publishes %s", watched, metrics)
	}
}

func TestAnOperatorWorksInItsOwnShare(t *testing.T) {
	s := newSituation(t, demo())
	s.reconciler.Observer.Operator.Namespace = "operators"
	s.giveTo("operators")
	s.settle()
	if available := s.condition("Available"); !strings.HasPrefix(available, "True") {
		t.Errorf("Available is %s", available)
	}
}

// TestWaitingBeginsAnewAfterAHandOver: the operator has not seen what members did meanwhile, and must not give one up by the times in the status.
func TestWaitingBeginsAnewAfterAHandOver(t *testing.T) {
	s, now := newSituation(t, demo()), noon
	s.reconciler.Observer.Now = func() time.Time { return now }
	s.settle()
	share := s.giveTo("others")
	if _, err := s.reconcile(); err != nil {
		t.Fatal(err)
	}
	if err := s.Delete(t.Context(), share); err != nil {
		t.Fatal(err)
	}
	now = now.Add(5 * time.Second) // More would count as a jump of the clock.
	observed, err := s.reconciler.Observer.Observe(t.Context(), s.cluster())
	if err != nil || !observed.WatchedSince.Equal(now) {
		t.Errorf("at %s it has been watching since %s: %v", now, observed.WatchedSince, err)
	}
}
