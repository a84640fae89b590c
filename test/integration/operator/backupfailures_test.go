//go:build integration

package operator

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

// backupFailure is one way in which backups fail.
type backupFailure struct {
	name, reason string
	// cause has to be in the condition and in the notification.
	cause string
	// enable adds the failing feature to a store with encryption. inject and repair start and end the failure.
	enable         func(f *failingBackups, spec *v1alpha1.BackupSpec)
	inject, repair func(f *failingBackups)
}

func backupFailures() []backupFailure {
	archive := func(_ *failingBackups, spec *v1alpha1.BackupSpec) {
		spec.Continuous = &v1alpha1.ContinuousBackup{FlushInterval: metav1.Duration{Duration: time.Second}}
	}
	schedule := func(_ *failingBackups, spec *v1alpha1.BackupSpec) { spec.Schedule = "@yearly" }
	secondary := func(f *failingBackups, spec *v1alpha1.BackupSpec) {
		archive(f, spec)
		spec.Secondary = f.settings.spec.Secondary
	}
	wrong := func(secret, key, value string) func(*failingBackups) {
		return func(f *failingBackups) {
			f.writeSecrets(backupSettings{secrets: map[string]map[string]string{
				secret: {"access-key-id": storetest.AccessKey, key: value},
			}})
		}
	}
	rightSecrets := func(f *failingBackups) { f.writeSecrets(f.settings) }
	bucket := func(name string) func(*failingBackups) {
		return func(f *failingBackups) {
			f.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup.Store.S3.Bucket = name })
		}
	}
	answer := func(fault storetest.Fault) func(*failingBackups) {
		return func(f *failingBackups) { f.proxy.Tell(func(*http.Request) storetest.Fault { return fault }) }
	}
	return []backupFailure{
		{
			"wrong credentials", v1alpha1.ReasonArchiverNotReady, "access is denied",
			archive, wrong(storeSecret, "secret-access-key", "wrong"), rightSecrets,
		},
		{"missing bucket", v1alpha1.ReasonBackupFailed, "s3.bucket", schedule, bucket("typo"),
			bucket(storetest.Bucket)},
		{
			"wrong key", v1alpha1.ReasonKeyUnusable, "Secret " + identitySecret,
			nil, wrong(identitySecret, "identity.txt", newIdentity()), rightSecrets,
		},
		{
			"damaged snapshot", v1alpha1.ReasonBackupFailed, "EtcdBackup demo-",
			schedule, (*failingBackups).verifyDamagedBackup, func(f *failingBackups) { f.advance(61 * time.Minute) },
		},
		{
			"refused deletion", v1alpha1.ReasonRetentionFailed, "deletions are forbidden",
			schedule, (*failingBackups).refuseDeletion, (*failingBackups).allowDeletions,
		},
		{
			"stopped archive", v1alpha1.ReasonArchiverNotReady, "no space left",
			archive, answer(storetest.Fault{Status: http.StatusInsufficientStorage, Message: "no space left"}),
			answer(storetest.Fault{}),
		},
		{
			"failed drill", v1alpha1.ReasonDrillFailed, "EtcdBackup damaged", nil,
			func(f *failingBackups) { f.drill("damaged") }, func(f *failingBackups) { f.drill("intact") },
		},
		{
			"failing secondary store", v1alpha1.ReasonCopyFailing, "spec.backup.secondary.store",
			secondary, wrong(secondarySecret, "secret-access-key", "wrong"), rightSecrets,
		},
	}
}

// The condition, the plugin, the alert and the notification name the same reason and runbook, until the repair.
func TestBackupFailure_IsReportedEverywhere(t *testing.T) {
	t.Parallel()
	skip.UnlessInstalled(t, "promtool", "install the Debian package prometheus")
	for _, failure := range backupFailures() {
		t.Run(failure.name, func(t *testing.T) {
			t.Parallel()
			f := newFailingBackups(t, failure)
			if f.trouble.Delay > 0 {
				f.start()
				f.advance(f.trouble.Delay / 4)
				f.end()
				f.expectNotifications()
			}
			f.start()
			f.expectReports()
			f.end()
			f.expectNotifications("firing", "resolved")
			status := f.kubectlEtcd("status", "demo")
			if statusRow(status, "Problems") != "none" || statusRow(status, "Runbook") != "" {
				t.Errorf("after the repair, the status is:\n%s", status)
			}
			f.eventually("the alert has cleared", patience, func() error {
				return f.expectAlert(f.rule, "ALERTS", 0, 0)
			})
			// A failed verification stays for a day, because this schedule verifies no later backup.
			if failure.name != "damaged snapshot" {
				f.expectNoFailedJob()
			}
		})
	}
}

// failingBackups is a cluster with a webhook, whose backups fail in one way.
type failingBackups struct {
	*scene
	backupFailure
	trouble  incident.Trouble
	rule     alertRule
	clock    *skewed
	settings backupSettings
	gateway  *storetest.Gateway
	proxy    *storetest.Proxy
	changes  int32

	mutex sync.Mutex
	// heard has the alerts that the webhook has received, without the test notification.
	heard []receivedAlert
}

type receivedAlert struct {
	Status              string
	Labels, Annotations map[string]string
}

func (f *failingBackups) ServeHTTP(_ http.ResponseWriter, r *http.Request) {
	var message struct{ Alerts []receivedAlert }
	_ = json.NewDecoder(r.Body).Decode(&message)
	f.mutex.Lock()
	defer f.mutex.Unlock()
	f.heard = append(f.heard, slices.DeleteFunc(message.Alerts,
		func(a receivedAlert) bool { return a.Labels["class"] == "" })...)
}

func (f *failingBackups) alerts() []receivedAlert {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	return slices.Clone(f.heard)
}

func newFailingBackups(t *testing.T, failure backupFailure) *failingBackups {
	t.Helper()
	if _, err := buildOperator(); err != nil {
		t.Fatal(err)
	}
	f := &failingBackups{scene: newScene(t), backupFailure: failure, clock: &skewed{}}
	f.trouble, _ = incident.TroubleOf(failure.reason)
	f.rule = f.alertRule(f.trouble.Alert)
	webhook := httptest.NewServer(f)
	t.Cleanup(webhook.Close)
	f.create(&corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: f.namespace, Name: "alerts"},
		StringData: map[string]string{"url": webhook.URL},
	})
	f.gateway = f.s3Server()
	f.proxy = storetest.NewProxy(t, f.gateway)
	f.settings = f.productionSettings(f.gateway, newIdentity())
	f.writeSecrets(f.settings)
	backup := &v1alpha1.BackupSpec{Store: f.settings.spec.Store, Encryption: f.settings.spec.Encryption}
	backup.Store.S3.Endpoint, backup.Verification.Mode = v1alpha1.StoreEndpoint(f.proxy.URL), v1alpha1.VerifyNever
	if failure.enable != nil {
		failure.enable(f, backup)
	}
	f.operateWith(operatorOptions{now: f.clock.now})
	f.create(f.demo(1, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup = backup
		spec.Notifications = &v1alpha1.NotificationsSpec{URLSecret: v1alpha1.URLSecret{Name: "alerts"}}
	}))
	f.eventually("the cluster settles", longPatience, func() error { return isSettled(f.cluster()) })
	if failure.reason != v1alpha1.ReasonDrillFailed {
		f.awaitCondition("it works", func(c reporting.Condition) bool { return c.Status == reporting.True })
	}
	f.says(v1alpha1.ConditionNotified, v1alpha1.ReasonNotificationsArrive)
	return f
}

// advance moves the operator's clock, and wakes the controllers for incidents and notifications.
func (f *failingBackups) advance(by time.Duration) {
	f.clock.jump(by)
	f.annotate("test/woken", time.Now().String())
}

// touchSpec wakes the controllers that would notice a changed Secret only minutes later.
func (f *failingBackups) touchSpec() {
	f.changes++
	f.change(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup.Retention = &v1alpha1.BackupRetention{KeepLast: 100 + f.changes}
	})
}

// awaitCondition keeps a client writing while it waits.
func (f *failingBackups) awaitCondition(what string, holds func(reporting.Condition) bool) {
	f.Helper()
	f.eventually(f.trouble.Condition+" reports that "+what, failureLimit, func() error {
		c := f.cluster()
		if holds(reporting.ClusterCondition(c, f.trouble.Condition)) {
			return nil
		}
		f.put("key", time.Now().String())
		time.Sleep(time.Second)
		return unmet(summary(c))
	})
}

func (f *failingBackups) start() {
	f.inject(f)
	f.touchSpec()
	f.awaitCondition("it fails", func(c reporting.Condition) bool {
		return c.Reason == f.reason && strings.Contains(c.Message, f.cause)
	})
}

func (f *failingBackups) end() {
	f.repair(f)
	f.touchSpec()
	f.awaitCondition("it works again", func(c reporting.Condition) bool {
		return c.Status == reporting.True && c.Reason != f.reason
	})
}

func (f *failingBackups) expectReports() {
	_, runbook, _ := strings.Cut(f.rule.Annotations["runbook_url"], "/docs/")
	if !strings.Contains(f.rule.Annotations["reason"], f.reason) {
		f.Errorf("the alert names the reason %q", f.rule.Annotations["reason"])
	}
	// The condition of an archiver is a minute late.
	f.eventually("the alert fires", patience, func() error {
		return f.expectAlert(f.rule, `ALERTS{alertstate="firing"}`, f.trouble.Delay+2*time.Minute, 1)
	})
	status := f.kubectlEtcd("status", "demo")
	if !strings.Contains(statusRow(status, "Problems"), f.reason) || !strings.Contains(status, "/docs/"+runbook+"\n") {
		f.Errorf("the status does not name %s and %s:\n%s", f.reason, runbook, status)
	}
	f.advance(f.trouble.Delay)
	f.expectNotifications("firing")
	alert := f.alerts()[0]
	if alert.Labels["alertname"] != f.reason || alert.Labels["severity"] != f.rule.Labels["severity"] ||
		!strings.HasSuffix(alert.Annotations["runbook_url"], runbook) ||
		!strings.Contains(alert.Annotations["description"], f.cause) {
		f.Errorf("the notification does not name %s, %q and %s: %+v", f.reason, f.cause, runbook, alert)
	}
}

// expectNotifications waits for the states of all notifications so far, and checks that no more follow.
func (f *failingBackups) expectNotifications(want ...string) {
	f.Helper()
	check := func() error {
		f.advance(31 * time.Second) // It is the pause between two messages.
		time.Sleep(time.Second)
		var states []string
		for _, alert := range f.alerts() {
			states = append(states, alert.Status)
		}
		if !slices.Equal(states, want) {
			return fmt.Errorf("the webhook has received %+v, want %q", f.alerts(), want)
		}
		return nil
	}
	f.eventually("the webhook has all notifications", patience, check)
	for range 3 {
		if err := check(); err != nil {
			f.Fatal(err)
		}
	}
}

// damage overwrites the snapshot of a backup with zeros.
func (f *failingBackups) damage(name string) *v1alpha1.EtcdBackup {
	backup := f.becomes(name, "Completed", "Complete", metav1.ConditionTrue)
	files, err := filepath.Glob(filepath.Join(f.gateway.Folder, backup.Status.Path, "snapshot-*"))
	if err != nil || len(files) != 1 {
		f.Fatalf("the snapshots of %s are %v: %v", name, files, err)
	}
	err = os.WriteFile(files[0], make([]byte, backup.Status.StoredSize.Value()), 0o600)
	if err != nil {
		f.Fatal(err)
	}
	return backup
}

func (f *failingBackups) verifyDamagedBackup() {
	f.patch(f.damage(f.backupNames()[0]), `{"spec": {"verification": "Always"}}`)
}

func (f *failingBackups) drill(backup string) {
	f.backup(backup, func(spec *v1alpha1.EtcdBackupSpec) { spec.Verification = v1alpha1.VerifyNever })
	if f.becomes(backup, "Completed", "Complete", metav1.ConditionTrue); backup == "damaged" {
		f.damage(backup)
	}
	f.kubectlEtcd("drill", "demo")
}
