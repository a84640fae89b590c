package cluster_test

import (
	"context"
	"testing"
	"testing/synctest"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster"
)

// TestAComparisonThatPanics ends neither the operator nor all later comparisons, and does not count as one that has found no difference.
func TestAComparisonThatPanics(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		hashing := &cluster.Hashing{}
		if hashing.Begin(t.Context(), func(context.Context) { panic("a mistake") }) {
			t.Error("it has an outcome")
		}
		if !hashing.Begin(t.Context(), func(context.Context) {}) {
			t.Error("there is never another one")
		}
	})
}
