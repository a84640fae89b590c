package reconcile_test

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

var clusters = schema.GroupResource{Group: "etcd.etcd.io", Resource: "etcdclusters"}

// failStatusWrite lets one status write fail, and returns the events that it causes.
func failStatusWrite(t *testing.T, s *controllertest.Situation, object client.Object, failure error) string {
	t.Helper()
	s.FailOn("report", object.GetName(), failure)
	result := &reconcile.Result{Object: object, Status: &v1alpha1.EtcdClusterStatus{ClusterID: "c1"}}
	if err := s.Frame.Report(t.Context(), result); !errors.Is(err, failure) {
		t.Fatalf("got the error %v, want %v", err, failure)
	}
	return s.Told()
}

func TestRejectedStatus_IsReportedWithTheServersError(t *testing.T) {
	invalid := field.ErrorList{field.Forbidden(field.NewPath("spec", "bootstrap"), "cannot be changed")}
	for name, rejection := range map[string]error{
		"a validation rule": apierrors.NewInvalid(schema.GroupKind{Kind: "EtcdCluster"}, "demo", invalid),
		"a policy":          apierrors.NewForbidden(clusters, "demo", errors.New("a policy denies it")),
		"an outdated CRD":   apierrors.NewInternalError(errors.New(".status.new: field not declared in schema")),
	} {
		got := failStatusWrite(t, controllertest.NewSituation(t), controllertest.Demo(), rejection)
		if !strings.HasPrefix(got, "Warning StatusRejected ") || !strings.Contains(got, rejection.Error()) {
			t.Errorf("%s: the events are %q", name, got)
		}
	}
}

func TestRejectedStatus_ExcludesTransientErrors(t *testing.T) {
	for _, failure := range []error{
		apierrors.NewConflict(clusters, "demo", errors.New("the object has been modified")),
		apierrors.NewNotFound(clusters, "demo"),
		apierrors.NewInternalError(errors.New("etcdserver: request timed out")),
	} {
		if got := failStatusWrite(t, controllertest.NewSituation(t), controllertest.Demo(), failure); got != "" {
			t.Errorf("%v: the events are %q", failure, got)
		}
	}
}

func TestRejectedStatus_IsReportedEveryTenMinutesForEachObject(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := controllertest.NewSituation(t)
		backup := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo", UID: "uid-2"}}
		for retry := range 60 {
			// An error can quote a value that changes at each retry.
			rejection := apierrors.NewForbidden(clusters, "demo", errors.New(time.Now().String()))
			for _, object := range []client.Object{controllertest.Demo(), backup} {
				if got := failStatusWrite(t, s, object, rejection); (got != "") != (retry%20 == 0) {
					t.Errorf("at retry %d, the events of the %T are %q", retry, object, got)
				}
			}
			time.Sleep(30 * time.Second)
		}
	})
}
