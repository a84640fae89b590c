package manager_test

import (
	"context"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/archiver"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/drill"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/key"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/initialdata"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/notification"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/clustertest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

// giveTo gives the namespace to the operator that runs in another one, as the chart does.
func giveTo(s *controllertest.Situation, operator string) *corev1.ConfigMap {
	s.T.Helper()
	share := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: kube.ShareConfigMap}, Data: map[string]string{"operatorNamespace": operator}}
	if err := s.Create(s.T.Context(), share); err != nil {
		s.T.Fatal(err)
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
	s, agents := clustertest.NewSituation(t, controllertest.Demo()), controllertest.Agents
	giveTo(s, "others")
	for name, c := range map[string]reconcile.Controller{
		"backups": backup.NewReconciler(s.Frame, agents), "schedules": &backup.ScheduleReconciler{Frame: s.Frame},
		"restores": restore.NewReconciler(s.Frame, agents, nil, nil), "bootstraps": initialdata.BootstrapReconciler{Frame: s.Frame},
		"archivers": archiver.NewReconciler(s.Frame, agents), "mirrors": &migration.MirrorReconciler{Frame: s.Frame}, "drills": drill.Reconciler{Frame: s.Frame},
		"notifications": &notification.Reconciler{Frame: s.Frame}, "pods of agents": jobs.PodReconciler{Frame: s.Frame}, "backup keys": key.Reconciler{Frame: s.Frame},
	} {
		reader := &recordingReader{Client: s}
		s.Controller, s.Frame.Client, s.Frame.Reader.Live = c, reader, reader
		if result, err := s.Reconcile(); err != nil || result != (ctrl.Result{}) || len(reader.read) > 0 || len(s.Writes) > 0 {
			t.Errorf("the loop of %s has read %v and written %v: %+v, %v", name, reader.read, s.Writes, result, err)
		}
	}
}

func TestAClusterIsLeftToAnotherOperator(t *testing.T) {
	s := clustertest.NewSituation(t, controllertest.Demo())
	s.Settle()
	s.Told()
	if len(s.Etcd.Watched["default/demo"]) == 0 || len(controllertest.Published(t, "demo")) == 0 {
		t.Fatal("the cluster is not looked after")
	}
	giveTo(s, "others")
	if err := s.Delete(t.Context(), s.Workload()); err != nil {
		t.Fatal(err)
	}
	if _, err := s.Reconcile(); err != nil || len(s.Writes) > 0 {
		t.Errorf("the operator has written %v: %v", s.Writes, err)
	}
	const want = "Normal LeftToOtherOperator ConfigMap default/etcd-operator.etcd.etcd.io assigns this namespace to the operator in namespace others, " +
		"so other operators ignore it. If that operator was removed, delete the ConfigMap"
	if told := s.Told(); told != want {
		t.Errorf("got  %q\nwant %q", told, want)
	}
	if watched, metrics := s.Etcd.Watched["default/demo"], strings.Join(controllertest.Published(t, "demo"), " "); len(watched) > 0 || strings.Contains(metrics, "etcd_operator_cluster_size") {
		t.Errorf("the operator still watches %v, and publishes %s", watched, metrics)
	}
}

func TestAnOperatorWorksInItsOwnShare(t *testing.T) {
	s := clustertest.NewSituation(t, controllertest.Demo())
	s.Frame.Reader.Operator.Namespace = "operators"
	giveTo(s, "operators")
	s.Settle()
	if available := s.Condition("Available"); !strings.HasPrefix(available, "True") {
		t.Errorf("Available is %s", available)
	}
}

// TestWaitingBeginsAnewAfterAHandOver: the operator has not seen what members did meanwhile, and must not give one up by the times in the status.
func TestWaitingBeginsAnewAfterAHandOver(t *testing.T) {
	s, now := clustertest.NewSituation(t, controllertest.Demo()), controllertest.Noon
	s.Frame.Reader.Now = func() time.Time { return now }
	s.Settle()
	share := giveTo(s, "others")
	if _, err := s.Reconcile(); err != nil {
		t.Fatal(err)
	}
	if err := s.Delete(t.Context(), share); err != nil {
		t.Fatal(err)
	}
	now = now.Add(5 * time.Second) // More would count as a jump of the clock.
	observed, err := clustertest.NewController(s).Reader.Observe(t.Context(), s.Cluster())
	if err != nil || !observed.WatchedSince.Equal(now) {
		t.Errorf("at %s it has been watching since %s: %v", now, observed.WatchedSince, err)
	}
}
