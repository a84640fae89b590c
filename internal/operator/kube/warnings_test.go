package kube_test

import (
	"context"
	"slices"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
)

func TestWarningFunc_DropsOnlyTheDeprecationOfEndpoints(t *testing.T) {
	var got []string
	handler := kube.WarningFunc(func(_ context.Context, text string) { got = append(got, text) })
	warnings := []string{
		"v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice",
		"v1 ComponentStatus is deprecated in v1.19+",
		"etcd 3.6.0 has known faults",
	}
	for _, text := range warnings {
		handler.HandleWarningHeaderWithContext(t.Context(), kube.WarningCode, "-", text)
	}
	if !slices.Equal(got, warnings[1:]) {
		t.Errorf("got %q, want %q", got, warnings[1:])
	}
}
