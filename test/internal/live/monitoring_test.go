package live

import (
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

func TestOperatorWarnings_AreThoseOfTheNamespace(t *testing.T) {
	var written strings.Builder
	logger := zap.New(zap.WriteTo(&written), zap.JSONEncoder())
	logger.Info("step done", "namespace", "own")
	kube.LogWarning(log.IntoContext(t.Context(), logger.WithValues("namespace", "own")), "first")
	kube.LogWarning(log.IntoContext(t.Context(), logger.WithValues("namespace", "other")), "second")
	kube.LogWarning(log.IntoContext(t.Context(), logger), "third")
	want := []string{"warning for the operator: first", "warning for the operator: third"}
	if got := operatorWarnings(written.String(), "own"); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestRecordWarnings_IgnoresThePluginsOwn(t *testing.T) {
	m := &monitor{}
	m.recordWarnings("Warning: no key matches\nWarning: it is deprecated" + cli.WarningSuffix + "\ndone\n")
	if want := []string{"warning for the plugin: it is deprecated"}; !slices.Equal(m.warnings, want) {
		t.Errorf("got %q, want %q", m.warnings, want)
	}
}
