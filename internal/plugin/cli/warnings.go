package cli

import (
	"context"
	"io"

	"k8s.io/client-go/rest"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
)

// WarningSuffix marks the warnings of the API server, including those of admission policies and webhooks.
const WarningSuffix = " (from the API server)"

// printWarnings returns a handler that prints each warning once.
func printWarnings(out io.Writer) kube.WarningFunc {
	writer := rest.NewWarningWriter(out, rest.WarningWriterOptions{Deduplicate: true})
	return func(_ context.Context, text string) {
		writer.HandleWarningHeader(kube.WarningCode, "", text+WarningSuffix)
	}
}
