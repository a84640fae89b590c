package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	tlsplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/plan"
)

// available is the condition Available. Clients need a quorum, valid certificates and the client Service.
func available(v *state.View, r state.Report, p plan.Plan) reporting.Condition {
	c := quorumAvailable(v, r, p)
	if asleep(v, p) || servedBySource(v) || v.ClusterID == "" {
		return c
	}
	if obstacle := clientCertificateProblem(v); !obstacle.IsZero() {
		c.Status, c.Reason, c.Message = reporting.False, obstacle.Reason, obstacle.Message
		return c
	}
	if cause := unreachableCause(v); !cause.IsZero() {
		c.Reason, c.Message = cause.Reason, cause.Message
	} else if c.Status == reporting.Unknown {
		c.Message += handshakeError(v)
	}
	if obstacle := clientServiceProblem(v); !obstacle.IsZero() && c.Status != reporting.False {
		c.Status, c.Reason, c.Message = reporting.False, obstacle.Reason, obstacle.Message
	}
	if blocked := v.Auth.BlocksClients != (v.Auth.OutdatedService != ""); blocked && c.Status != reporting.False || v.AwaitsPasswords() {
		c.Status, c.Reason = reporting.False, v1alpha1.ReasonAwaitingAuth
		c.Message = strings.TrimSuffix("Clients are blocked until etcd enforces authentication: "+cmp.Or(v.Auth.Problem.Message, v.Auth.Error), ": ")
	}
	return c
}

// authStatus records that clients are blocked even if a gate has stopped the other rules, so before any member starts.
func authStatus(v *state.View, p plan.Plan) *v1alpha1.AuthStatus {
	known := v.Cluster.Recorded.Auth
	if p.Auth != nil {
		known = p.Auth.Report
	}
	status := ptr.Deref(known, v1alpha1.AuthStatus{})
	status.ClientsBlocked = v.Auth.BlocksClients
	if status.Mode != "" {
		if status.TokenType = v1alpha1.AuthTokenSimple; v.Auth.Tokens.JWT {
			status.TokenType = v1alpha1.AuthTokenJWT
		}
	}
	return reporting.Optional(status)
}

// expiryProblems returns the expired certificates of a cluster that is not stopped, and the members that reject their
// replacements.
func expiryProblems(v *state.View, p plan.Plan) (problems []reporting.Problem) {
	if asleep(v, p) {
		return nil
	}
	for _, plane := range v.Planes {
		problems = append(problems, tlsplan.ExpiredProblem(v, plane), plan.RejectionProblem(v, plane))
	}
	return slices.DeleteFunc(problems, func(problem reporting.Problem) bool { return problem == p.Blocked })
}

// clientCertificateProblem returns why new TLS connections fail. The operator's own connections may be older, so that
// the members still respond to it.
func clientCertificateProblem(v *state.View) reporting.Problem {
	for _, plane := range v.Planes {
		switch {
		case plane.Expired.AffectsClients && !v.MemberClockIsBefore(plane.Expired.At):
			return tlsplan.ExpiredProblem(v, plane)
		case plane.Name == state.PlaneClient && slices.ContainsFunc(v.RejectingMembers(plane), isEndpoint):
			return plan.RejectionProblem(v, plane)
		}
	}
	return reporting.Problem{}
}

// unreachableCause returns the certificate problem that explains why no quorum responds. Otherwise the status would
// report a lost quorum, and recommend a restore that loses data.
func unreachableCause(v *state.View) (cause reporting.Problem) {
	if v.Etcd.List.Known {
		return cause
	}
	for _, plane := range v.Planes {
		if plane.CertificateMissing {
			cause = cmp.Or(cause, tlsplan.ExpiredProblem(v, plane))
		}
		cause = cmp.Or(cause, plan.RejectionProblem(v, plane), tlsplan.NotYetValidProblem(plane))
	}
	return cause
}

// handshakeError quotes the error of a member that presents an invalid certificate, as it does until the kubelet has
// updated a renewed Secret.
func handshakeError(v *state.View) string {
	for _, m := range v.ClusterMembers {
		if _, text, found := strings.Cut(m.Status.Error, "x509: "); found {
			text, _, _ = strings.Cut(text, ": current time") // The time would change the status in every reconcile.
			return fmt.Sprintf("; member %s: x509: %s", m.Name, text)
		}
	}
	return ""
}

// clientServiceProblem returns why the client Service does not route clients to this cluster.
func clientServiceProblem(v *state.View) reporting.Problem {
	i := slices.IndexFunc(v.Objects, func(o state.Object) bool {
		return o.Kind == "Service" && o.Name == v.Cluster.Spec.ClientService
	})
	if i < 0 || v.Objects[i].State.Exists() {
		return reporting.Problem{}
	}
	service, next := v.Objects[i], ". Creating it"
	switch {
	case service.State == state.Foreign:
		return reporting.Problem{Reason: v1alpha1.ReasonNameTaken, Message: fmt.Sprintf(
			"the client Service %s does not belong to this cluster, so its clients do not reach the members. "+
				"Recreate this cluster with another spec.services.client.name", service.Name)}
	case service.State == state.Terminating: // It keeps its address and endpoints until its finalizers are removed.
		return reporting.Problem{}
	case v.Cluster.Spec.Paused:
		next = ". Set spec.paused to false"
	case v.Failure.Step == plan.ApplyObject{}.Describe().Step:
		next = ": " + v.Failure.Problem.Message
	}
	return reporting.Problem{Reason: v1alpha1.ReasonClientServiceMissing, Message: fmt.Sprintf(
		"the client Service %s does not exist%s", service.Name, next)}
}

// isEndpoint reports whether a member is a ready endpoint of the client Service.
func isEndpoint(m *state.MemberView) bool { return m.Pod.Ready && !m.Pod.Deleting }
