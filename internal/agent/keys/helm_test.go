package keys_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// helmClient writes what Helm writes for the release web, in the same order.
type helmClient struct {
	*fixture
	encrypted, hooks bool
	writes           int
}

func recordKey(number int) string {
	return fmt.Sprintf("secrets/shop/sh.helm.release.v1.web.v%d", number)
}

func (h *helmClient) record(number int, status string) {
	h.Helper()
	h.writes++
	if h.encrypted {
		h.store(recordKey(number), fmt.Sprint("k8s:enc:aescbc:v1:key1:", status, h.writes))
		return
	}
	secret := &corev1.Secret{ObjectMeta: meta("shop", fmt.Sprint("sh.helm.release.v1.web.v", number)), Data: map[string][]byte{"release": fmt.Append(nil, h.writes)}}
	secret.Labels = map[string]string{"status": status}
	h.store(recordKey(number), secret)
}

func (h *helmClient) hook(number int, status, event string) {
	h.Helper()
	if h.hooks {
		h.record(number, status)
		hook := &corev1.ConfigMap{ObjectMeta: meta("shop", fmt.Sprint("hook-", h.writes))}
		hook.Annotations = map[string]string{"helm.sh/hook": event}
		h.store("configmaps/shop/hook", hook)
		h.remove("configmaps/shop/hook")
	}
}

func (h *helmClient) install() {
	h.Helper()
	h.record(1, "pending-install")
	role := &rbacv1.ClusterRole{ObjectMeta: meta("", "chart")}
	role.Annotations = map[string]string{"meta.helm.sh/release-name": "web", "meta.helm.sh/release-namespace": "shop"}
	h.store("clusterroles/chart", role)
	if h.encrypted {
		h.store("secrets/shop/chart", "k8s:enc:aescbc:v1:key1:chart")
	}
	h.hook(1, "pending-install", "post-install")
	h.record(1, "deployed")
}

func (h *helmClient) upgrade() {
	h.Helper()
	h.record(2, "pending-upgrade")
	h.hook(2, "pending-upgrade", "post-upgrade")
	h.record(1, "superseded")
	h.record(2, "deployed")
}

func (h *helmClient) uninstall(latest int, keepHistory bool) {
	h.Helper()
	h.hook(latest, "uninstalling", "pre-delete")
	h.record(latest, "uninstalling")
	h.remove("secrets/shop/chart", "clusterroles/chart")
	h.hook(latest, "uninstalling", "post-delete")
	if keepHistory {
		h.record(latest, "uninstalled")
		return
	}
	for number := 1; number <= latest; number++ {
		h.remove(recordKey(number))
	}
}

func TestUndelete_RestoresAHelmRelease(t *testing.T) {
	for _, variant := range []string{"", "hooks", "upgraded", "hooks upgraded", "keep-history", "hooks keep-history"} {
		for _, encrypted := range []bool{false, true} {
			t.Run(fmt.Sprint(variant, " encrypted=", encrypted), func(t *testing.T) {
				t.Parallel()
				h := &helmClient{fixture: newShop(t, "", ""), encrypted: encrypted, hooks: strings.Contains(variant, "hooks")}
				h.Object, h.Deleted = nil, &task.Deleted{HelmRelease: "web", Namespace: "shop"}
				latest := 1
				if h.install(); strings.Contains(variant, "upgraded") {
					h.upgrade()
					latest = 2
				}
				before := h.objects()
				for range 2 { // A restored record has a shorter history.
					h.uninstall(latest, strings.Contains(variant, "keep-history"))
					h.ID += "x"
					h.outcome(h.Restore.Run)
					h.expectObjects(before)
				}
			})
		}
	}
}

// Without Helm, the last version of the record is the right one.
func TestUndelete_RestoresAHelmReleaseThatKubectlDeleted(t *testing.T) {
	for _, hooks := range []bool{false, true} {
		h := &helmClient{fixture: newShop(t, "", ""), encrypted: true, hooks: hooks}
		h.install()
		before := h.objects()
		h.remove("clusterroles/", "secrets/shop/chart", recordKey(1))
		h.Object, h.Deleted = nil, &task.Deleted{Since: time.Now().Add(-time.Minute)}
		h.outcome(h.Restore.Run)
		h.expectObjects(before)
	}
}

func TestUndelete_DoesNotMixTwoHelmReleases(t *testing.T) {
	h := &helmClient{fixture: newShop(t, "", ""), encrypted: true}
	h.install()
	h.upgrade()
	h.uninstall(2, false)
	h.install()
	reinstalled := h.objects()
	h.Object, h.Deleted = nil, &task.Deleted{HelmRelease: "web", Namespace: "shop"}
	h.expectWarnings("v2 cannot return: its Helm release was installed again")
	h.outcome(h.Restore.Run)
	h.expectObjects(reinstalled)
}
