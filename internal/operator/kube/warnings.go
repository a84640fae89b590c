package kube

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/log"
)

// WarningMessage is the message with which the operator logs a warning of the API server.
const WarningMessage = "Received a warning from the API server"

// WarningCode is the only code that the API server uses in a Warning header.
const WarningCode = 299

// WarningFunc is a warning handler for a client of the API server.
type WarningFunc func(ctx context.Context, text string)

// HandleWarningHeaderWithContext implements rest.WarningHandlerWithContext.
func (f WarningFunc) HandleWarningHeaderWithContext(ctx context.Context, code int, _, text string) {
	if code == WarningCode && text != "" {
		f(ctx, text)
	}
}

// LogWarning logs a warning with the object that is being reconciled.
func LogWarning(ctx context.Context, text string) {
	log.FromContext(ctx).Info(WarningMessage, "warning", text)
}
