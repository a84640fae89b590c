package kube

import (
	"context"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/log"
)

// WarningMessage is the message with which the operator logs a warning of the API server.
const WarningMessage = "Received a warning from the API server"

// WarningCode is the only code that the API server uses in a Warning header.
const WarningCode = 299

// endpointsDeprecated starts the warning for each request for Endpoints. No user can act on it: the operator has to
// write Endpoints because kube-dns does not read EndpointSlices.
const endpointsDeprecated = "v1 Endpoints is deprecated"

// WarningFunc is a warning handler for a client of the API server. It is not called for the deprecation of Endpoints.
type WarningFunc func(ctx context.Context, text string)

// HandleWarningHeaderWithContext implements rest.WarningHandlerWithContext.
func (f WarningFunc) HandleWarningHeaderWithContext(ctx context.Context, code int, _, text string) {
	if code == WarningCode && text != "" && !strings.HasPrefix(text, endpointsDeprecated) {
		f(ctx, text)
	}
}

// LogWarning logs a warning with the object that is being reconciled.
func LogWarning(ctx context.Context, text string) {
	log.FromContext(ctx).Info(WarningMessage, "warning", text)
}
