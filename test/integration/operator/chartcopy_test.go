//go:build integration

package operator

import (
	"errors"
	"slices"
	"strings"
	"testing"

	eventsv1 "k8s.io/api/events/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func TestChartSecret_IsRepairedWithoutARestart(t *testing.T) {
	t.Parallel()
	r := installRelease(t, historyStart{released: true})
	r.checkInvariants(false)
	pod := r.pods()["demo-0-0"].UID
	revision := r.cluster().Status.Auth.Revision
	r.mustDeploy(r.next(nil))
	r.checkInvariants(false)

	r.step = "edit"
	r.must(r.kubectl("", "patch", "secret/demo", "--patch", `{"stringData": {"`+chartKey+`": "edited", "b": "c"}}`))
	r.earlier = append(r.earlier, "edited")
	r.checkInvariants(false)
	r.tells(v1alpha1.ReasonRootPasswordCopied)
	namesSource := func(event eventsv1.Event) bool { return strings.HasSuffix(event.Note, "edit Secret demo-root") }
	if !slices.ContainsFunc(r.events(), namesSource) {
		t.Error("no event names the source")
	}
	if r.passwordIn("demo", "b") != "c" {
		t.Error("the Secret's other key is gone")
	}

	r.step = "delete"
	r.must(r.kubectl("", "delete", "secret/demo"))
	r.checkInvariants(false)
	if r.pods()["demo-0-0"].UID != pod || r.cluster().Status.Auth.Revision != revision {
		t.Errorf("the member has restarted, or its tokens were revoked: %+v", r.cluster().Status.Auth)
	}
	// Helm can still use the Secret that the operator has created.
	r.setRootPassword()
	r.checkInvariants(false)
	r.reinstall()
	r.checkInvariants(false)
}

// Helm has already applied the Secret when the API server refuses the EtcdCluster.
func TestChartSecret_LogsInAfterARefusedUpgrade(t *testing.T) {
	t.Parallel()
	r := installRelease(t, historyStart{})
	r.checkInvariants(false)
	refused := r.next(chartValues{valuePassword: "chosen", "spec.backup.schedule": "mistyped"})
	if _, err := r.deploy(refused); err == nil {
		t.Fatal("the upgrade was accepted")
	}
	r.expectPassword(r.passwordIn("demo", chartKey))
	r.checkInvariants(false)
}

func TestChartSecret_KeepsItsPasswordWhileTheClusterIsPaused(t *testing.T) {
	t.Parallel()
	r := installRelease(t, historyStart{})
	r.setRootPassword()
	r.checkInvariants(false)
	r.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Paused = true })
	r.removeSource()
	if err := r.haveThePassword(); err != nil {
		t.Error(err)
	}
	if secret, _ := r.secret("demo"); secret.Annotations["helm.sh/resource-policy"] != "" {
		t.Error("the copy would outlive the release")
	}
	r.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Paused = false })
	r.changePassword()
	r.checkInvariants(false)
	r.changeLabel()
	r.checkInvariants(false)
	if manifest := r.must(r.helm("", "get", "manifest", "shop")); strings.Contains(manifest, chartKey) {
		t.Errorf("the revision still has the password:\n%s", manifest)
	}
}

// If the spec names the copy, as in stored revisions of earlier charts, a user would put the password there.
func TestChartSecret_NamesItsSourceWhenTheLoginIsRefused(t *testing.T) {
	t.Parallel()
	r := installRelease(t, historyStart{})
	r.checkInvariants(false)
	r.uninstall()
	r.must(r.kubectl("", "delete", "secrets", "demo-root", "demo-operator-auth"))
	r.mustDeploy(r.next(chartValues{"spec.security.auth.rootSecret": map[string]any{"name": "demo", "key": chartKey}}))
	r.says(v1alpha1.ConditionAuthReady, v1alpha1.ReasonLoginRefused, "into Secret demo-root")
	r.must(r.kubectl("", "patch", "secret/demo", "--patch", `{"stringData": {"`+chartKey+`": "`+r.password+`"}}`))
	r.tells(v1alpha1.ReasonRootPasswordCopied)
	r.must(r.kubectl("", "patch", "secret/demo-root", "--patch", `{"stringData": {"password": "`+r.password+`"}}`))
	r.checkInvariants(false)
}

func TestAuthSecrets_OutliveAClusterWithOnlyAnEtcdBackup(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	s.running(1, func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.Auth.Mode = v1alpha1.AuthEnabled })
	s.secures("authentication is enabled")
	store := s.store()
	s.backup("once", func(spec *v1alpha1.EtcdBackupSpec) { spec.Store = &store })
	s.eventually("the root Secret has no owner", patience, func() error {
		secret, err := s.secret("demo-root")
		if len(secret.OwnerReferences) > 0 {
			return errors.New("it has one")
		}
		return err
	})
	s.secures("the Secrets are written")
}
