//go:build e2e

// Package e2e tests the operator as users have it: a pod, installed by its Helm chart, on real kubelets, with real
// volumes and real DNS. Each spec has a namespace and clusters of its own, so that it can run beside others, and again
// when it has failed. Those that others would disturb, or that take away what others need, are Serial.
package e2e

import (
	"slices"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	"github.com/onsi/ginkgo/v2/types"
	. "github.com/onsi/gomega"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/e2e/results"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// patience is how long anything may take here, on a slow machine under load.
const patience = 90 * time.Second

// resultsFolder is where a run leaves its results.
const resultsFolder = "../../build/test"

// long marks the specs that take longest. They start first, so that the others do not end long before them, and of these the longest.
const (
	long    = SpecPriority(1)
	longest = SpecPriority(2)
)

// sweep marks a slow variant of another spec or of an integration test. Only make test-sweeps runs it.
var sweep = Label("sweep")

// localOnly marks a spec that reaches into the nodes. On kind, it is skipped before it creates anything.
var localOnly = Label("local")

var _ = BeforeEach(func() {
	live.MayRequireLocal = slices.Contains(CurrentSpecReport().Labels(), localOnly[0])
	if live.MayRequireLocal && live.OnKind() {
		Skip("it needs the local cluster")
	}
})

func TestEndToEnd(t *testing.T) {
	live.ShortestPause = 400 * time.Millisecond // Polling would take a good part of the API server's CPU time.
	live.Strict = true
	RegisterFailHandler(Fail)
	RunSpecs(t, "End to end")
}

// A spec that has violated a guarantee fails its retry at once.
var _ = BeforeEach(func() {
	for _, earlier := range CurrentSpecReport().AdditionalFailures {
		if guarantee.ViolatedIn(earlier.Failure.Message) {
			Fail(earlier.Failure.Message)
		}
	}
})

// Each spec must leave its namespaces quiet. This runs before the cleanups, which stop what the spec has started.
var _ = AfterEach(func() {
	if CurrentSpecReport().State == types.SpecStatePassed {
		live.CheckAllQuiet(patience)
	}
})

// Ginkgo itself writes a dot for a spec that has passed, or a block of lines. hack/test-e2e.sh shows this line.
var _ = ReportAfterEach(func(spec SpecReport) {
	if spec.NumAttempts > 0 {
		Expect(results.AddProgress(resultsFolder, spec)).To(Succeed())
	}
})

var _ = ReportAfterSuite("Results", func(report Report) {
	if !report.SuiteConfig.DryRun {
		Expect(results.Write(resultsFolder, report)).To(Succeed())
	}
})
