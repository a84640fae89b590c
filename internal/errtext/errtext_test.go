package errtext_test

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
)

func TestLine_KeepsTheOriginalText(t *testing.T) {
	for want, err := range map[string]error{
		"adding a member: context deadline exceeded":             fmt.Errorf("adding a member: %w", context.DeadlineExceeded),
		`Put "https://store.example.com/etcd/a": unexpected EOF`: errors.New(`Put "https://store.example.com/etcd/a?sig=secret": unexpected EOF`),
		"read tcp 10.0.0.7:2379: read: connection reset by peer": errors.New("read tcp 10.0.0.1:53210->10.0.0.7:2379: read: connection reset by peer"),
		"writing entries: context canceled; a is bad": fmt.Errorf("writing entries: %w",
			errors.Join(context.Canceled, context.Canceled, errors.New("a is bad"), context.Canceled, errors.New("a is bad"))),
		"panic: oh no": errors.New("panic: oh no\n\ngoroutine 1 [running]:\nmain.main()\n\t/src/main.go:7 +0x1d"),
	} {
		if got := errtext.Line(err); got != want {
			t.Errorf("Line(%q) = %q, want %q", err, got, want)
		}
	}
}

// TestWithoutPod: the texts are those of the controllers of Jobs and of Deployments.
func TestWithoutPod(t *testing.T) {
	for refusal, want := range map[string]string{
		`Error creating: pods "undo-check-0-qnrfc" is forbidden: exceeded quota: small`:                "exceeded quota: small",
		`pods "demo-archiver-6d5f-x7k2p" is forbidden: violates PodSecurity "restricted:latest": root`: `violates PodSecurity "restricted:latest": root`,
		"Error creating: no answer in time":                                                            "Error creating: no answer in time",
	} {
		if got := errtext.WithoutPod(refusal); got != want {
			t.Errorf("%q is said as %q", refusal, got)
		}
	}
}
