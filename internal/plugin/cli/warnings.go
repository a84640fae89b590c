package cli

import (
	"context"
	"io"

	"k8s.io/client-go/rest"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
)

// WarningSuffix tells the warnings of the API server, its admission policies and its webhooks from the plugin's own.
const WarningSuffix = " (from the API server)"

// printWarnings returns a handler that prints each warning once.
func printWarnings(out io.Writer) kube.WarningFunc {
	writer := rest.NewWarningWriter(out, rest.WarningWriterOptions{Deduplicate: true})
	return func(_ context.Context, text string) {
		writer.HandleWarningHeader(kube.WarningCode, "", text+WarningSuffix)
	}
}
