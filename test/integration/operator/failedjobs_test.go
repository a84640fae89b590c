//go:build integration

package operator

import (
	"fmt"
	"net/http"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

// refuseDeletion lets a scheduled backup expire while the store denies all deletions.
func (f *failingBackups) refuseDeletion() {
	f.proxy.Tell(func(r *http.Request) storetest.Fault {
		if r.Method != http.MethodDelete {
			return storetest.Fault{}
		}
		return storetest.Fault{Status: http.StatusForbidden, Code: "AccessDenied", Message: "deletions are forbidden"}
	})
	expired := f.backupNames()[0]
	f.backup("later", func(spec *v1alpha1.EtcdBackupSpec) { spec.Verification = v1alpha1.VerifyNever })
	later := f.becomes("later", "Completed", "Complete", metav1.ConditionTrue)
	f.patch(later, fmt.Sprintf(`{"metadata": {"labels": {%q: "demo"}}}`, v1alpha1.LabelScheduledFor))
	f.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup.Retention = &v1alpha1.BackupRetention{KeepLast: 1} })
	job := &batchv1.Job{}
	name := client.ObjectKey{Namespace: f.namespace, Name: naming.BackupJob(expired, task.Delete)}
	f.eventually("the deletion starts", patience, func() error { return env.Client.Get(f.Context(), name, job) })
	f.patch(job, `{"spec": {"backoffLimit": 0}}`) // Its retries would take more than five minutes.
}

func (f *failingBackups) allowDeletions() {
	f.proxy.Tell(func(*http.Request) storetest.Fault { return storetest.Fault{} })
	f.advance(time.Hour)
}

// expectNoFailedJob waits until the failed Jobs are removed.
func (f *failingBackups) expectNoFailedJob() {
	f.Helper()
	f.eventually("no failed Job remains", patience, func() error {
		var jobs batchv1.JobList
		if err := env.Client.List(f.Context(), &jobs, client.InNamespace(f.namespace)); err != nil {
			return err
		}
		for i := range jobs.Items {
			if job := &jobs.Items[i]; job.Status.Failed > 0 {
				return fmt.Errorf("the Job %s has %d failed pods", job.Name, job.Status.Failed)
			}
		}
		return nil
	})
}
