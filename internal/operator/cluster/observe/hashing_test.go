package observe_test

import (
	"context"
	"testing"
	"testing/synctest"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
)

// TestAComparisonThatPanics ends neither the operator nor all later comparisons, and does not count as one that has found no difference.
func TestAComparisonThatPanics(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		hashing := &observe.Hashing{}
		if hashing.Begin(t.Context(), nil, func(context.Context) { panic("a mistake") }) {
			t.Error("it has an outcome")
		}
		if !hashing.Begin(t.Context(), nil, func(context.Context) {}) {
			t.Error("there is never another one")
		}
	})
}
