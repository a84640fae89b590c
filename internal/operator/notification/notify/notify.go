// Package notify sends notifications to the webhooks that clusters name. A webhook that hangs, refuses or talks nonsense holds up nothing but its
// own messages. Its URL is a secret: no error has any of it.
package notify

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/together"
)

const (
	// answerLimit is how long a webhook may take, with all that is read before.
	answerLimit = 10 * time.Second
	// queueLength is how many messages wait, and senders how many are sent at once: so many that others get through while a webhook hangs that
	// hundreds of clusters have in common.
	queueLength = 256
	senders     = 64
)

// Receiver is a webhook.
type Receiver struct {
	URL *url.URL
	// Authorities are those that its certificate is trusted by; nil means those of the system.
	Authorities *x509.CertPool
}

// ParseURL reads the URL of a webhook. The error has none of it.
func ParseURL(text string) (*url.URL, error) {
	parsed, err := url.Parse(strings.TrimSpace(text))
	if err != nil || parsed.Host == "" || parsed.Scheme != "http" && parsed.Scheme != "https" {
		return nil, errors.New("it must start with http:// or https://")
	}
	return parsed, nil
}

// Letter is a message on its way.
type Letter struct {
	// Receiver reads to whom it goes. Its errors are told, so that they must have nothing of the URL.
	Receiver func(context.Context) (Receiver, error)
	Body     []byte
	// ForAPI reports whether the body is for an Alertmanager's API.
	ForAPI bool
	// Ended is called when it has arrived, or has failed for the reason given.
	Ended func(problem string)
}

// Sender sends letters.
type Sender struct {
	queue chan Letter
	limit time.Duration
}

// NewSender makes a sender, which sends nothing before it is started.
func NewSender() *Sender { return &Sender{queue: make(chan Letter, queueLength), limit: answerLimit} }

// Send puts a letter into the queue. It is false if the queue is full: then the letter is to be sent again later.
func (s *Sender) Send(l Letter) bool {
	select {
	case s.queue <- l:
		return true
	default:
		return false
	}
}

// Start implements manager.Runnable. If it ends before the queue is empty, another operator finds in the status what was not told.
func (s *Sender) Start(ctx context.Context) error {
	var all sync.WaitGroup
	for range senders {
		all.Go(func() {
			for {
				select {
				case <-ctx.Done():
					return
				case l := <-s.queue:
					l.Ended(s.send(ctx, l))
				}
			}
		})
	}
	all.Wait()
	return nil
}

// send sends a letter, and is why it has not arrived.
func (s *Sender) send(ctx context.Context, l Letter) (problem string) {
	if !together.Alone("sending a notification", func() { problem = problemOf(l.deliver(ctx, s.limit)) }) {
		return "internal error while sending the notification: see the operator's log"
	}
	return problem
}

// statusError is an answer other than a success.
type statusError struct {
	code int
	hint string
}

func (e statusError) Error() string {
	return strings.TrimSpace(fmt.Sprintf("the webhook returned %d %s", e.code, http.StatusText(e.code))) + e.hint
}

// hint explains an HTTP status that is probably caused by a format that does not match the URL.
func (l Letter) hint(to *url.URL, code int) string {
	switch api := strings.HasSuffix(to.Path, "/api/v2/alerts"); {
	case api && !l.ForAPI && code == http.StatusBadRequest:
		return ": to send to an Alertmanager, set spec.notifications.format to AlertmanagerAPI"
	case !api && l.ForAPI:
		return ": the URL of an Alertmanager must end in /api/v2/alerts"
	}
	return ""
}

// receiverError is that it is not known to whom a letter goes.
type receiverError struct{ error }

// deliver sends a letter once.
func (l Letter) deliver(ctx context.Context, limit time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	to, err := l.Receiver(ctx)
	if err != nil {
		return receiverError{err}
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, to.URL.String(), bytes.NewReader(l.Body))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("User-Agent", "etcd-operator")
	dialer := net.Dialer{ControlContext: refuseLinkLocal}
	client := http.Client{
		Transport: &http.Transport{
			Proxy: http.ProxyFromEnvironment, DialContext: dialer.DialContext, DisableKeepAlives: true, MaxResponseHeaderBytes: 64 << 10,
			TLSClientConfig: &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: to.Authorities},
		},
		// A redirection is an answer like others: where messages go is not the webhook's to choose.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	answer, err := client.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = answer.Body.Close() }()
	// Some servers take a request for broken off if nobody reads what they say.
	_, _ = io.CopyN(io.Discard, answer.Body, 64<<10)
	if answer.StatusCode < 200 || answer.StatusCode > 299 {
		return statusError{answer.StatusCode, l.hint(to.URL, answer.StatusCode)}
	}
	return nil
}

var errLinkLocal = errors.New("the address is link-local")

// refuseLinkLocal refuses addresses at which clouds give credentials to whoever asks from a node: the URL is by somebody who may not have those.
func refuseLinkLocal(_ context.Context, _, address string, _ syscall.RawConn) error {
	if to, err := netip.ParseAddrPort(address); err != nil || isLinkLocal(to.Addr()) {
		return errLinkLocal
	}
	return nil
}

func isLinkLocal(address netip.Addr) bool { return address.Unmap().IsLinkLocalUnicast() }

// problemOf says why a letter did not arrive, in words that are the same each time and have nothing of the URL; empty if it has arrived.
func problemOf(err error) string {
	var status statusError
	var receiver receiverError
	var host *net.DNSError
	var certificate *tls.CertificateVerificationError
	var timeout net.Error
	switch {
	case err == nil:
		return ""
	case errors.As(err, &status):
		return status.Error()
	case errors.As(err, &receiver):
		return errtext.Line(receiver)
	case errors.As(err, &timeout) && timeout.Timeout():
		return fmt.Sprintf("the webhook did not respond within %s", answerLimit)
	case errors.As(err, &host):
		return "the webhook's host name cannot be resolved"
	case errors.As(err, &certificate):
		return "the webhook's certificate is not trusted: put its CA into spec.notifications.caSecret"
	case errors.Is(err, http.ErrSchemeMismatch):
		return "the webhook does not use TLS: check whether its URL should start with http://"
	case errors.Is(err, errLinkLocal):
		return "the webhook has a link-local address, which the operator does not allow"
	case errors.Is(err, syscall.ECONNREFUSED):
		return "connection refused by the webhook's host"
	}
	return "the webhook is unreachable or does not use HTTP"
}
