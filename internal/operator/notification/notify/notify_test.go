package notify

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/loopback"
)

// token stands for what is secret in a URL.
const token = "T0K3N"

// deliver sends a letter to a server by way of a sender, and gives the problem.
func deliver(t *testing.T, address string) string {
	t.Helper()
	to, err := ParseURL(address + "/hooks/" + token)
	if err != nil {
		t.Fatal(err)
	}
	return send(t, func(context.Context) (Receiver, error) { return Receiver{URL: to}, nil })
}

func send(t *testing.T, receiver func(context.Context) (Receiver, error)) string {
	t.Helper()
	sender, ended := NewSender(), make(chan string, 1)
	ctx, cancel := context.WithCancel(t.Context())
	stopped := make(chan error, 1)
	go func() { stopped <- sender.Start(ctx) }()
	defer func() {
		cancel()
		if err := <-stopped; err != nil {
			t.Error(err)
		}
	}()
	if !sender.Send(Letter{Receiver: receiver, Body: []byte(`{"a":1}`), Ended: func(problem string) { ended <- problem }}) {
		t.Fatal("an empty queue is full")
	}
	select {
	case problem := <-ended:
		return problem
	case <-time.After(2 * answerLimit):
		t.Fatal("the letter neither arrives nor fails")
	}
	return ""
}

// TestReceivers: whatever a webhook does, the problem is said in a sentence that has nothing of the URL.
func TestReceivers(t *testing.T) {
	var elsewhere atomic.Int32
	other := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { elsewhere.Add(1) }))
	defer other.Close()
	for name, test := range map[string]struct {
		answer http.HandlerFunc
		want   string
	}{
		"it takes it": {func(w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			if r.Method != http.MethodPost || r.URL.Path != "/hooks/"+token || string(body) != `{"a":1}` || r.Header.Get("Content-Type") != "application/json" {
				w.WriteHeader(http.StatusTeapot)
			}
		}, ""},
		"it fails": {func(w http.ResponseWriter, r *http.Request) {
			http.Error(w, r.URL.String(), http.StatusInternalServerError)
		}, "the webhook returned 500 Internal Server Error"},
		"it is no more": {http.NotFound, "the webhook returned 404 Not Found"},
		"it redirects":  {func(w http.ResponseWriter, r *http.Request) { http.Redirect(w, r, other.URL, http.StatusFound) }, "the webhook returned 302 Found"},
		"it talks without end": {func(w http.ResponseWriter, r *http.Request) {
			for r.Context().Err() == nil {
				if _, err := w.Write(make([]byte, 4096)); err != nil {
					return
				}
			}
		}, ""},
		"it talks nonsense": {func(w http.ResponseWriter, _ *http.Request) {
			connection, _, err := w.(http.Hijacker).Hijack()
			if err == nil {
				_, _ = connection.Write([]byte("220 mail.example.com ESMTP\r\n"))
				_ = connection.Close()
			}
		}, "the webhook is unreachable or does not use HTTP"},
	} {
		t.Run(name, func(t *testing.T) {
			server := httptest.NewServer(test.answer)
			defer server.Close()
			if problem := deliver(t, server.URL); problem != test.want {
				t.Errorf("%q, want %q", problem, test.want)
			}
		})
	}
	if elsewhere.Load() > 0 {
		t.Error("it follows redirections")
	}
}

func TestReceiversThatAreNotThere(t *testing.T) {
	if problem := deliver(t, "http://"+loopback.FreeAddress(t)); problem != "connection refused by the webhook's host" {
		t.Error(problem)
	}
	secured := httptest.NewUnstartedServer(http.NotFoundHandler())
	secured.Config.ErrorLog = log.New(io.Discard, "", 0)
	secured.StartTLS()
	defer secured.Close()
	if problem := deliver(t, secured.URL); !strings.HasPrefix(problem, "the webhook's certificate is not trusted") {
		t.Error(problem)
	}
	plain := httptest.NewServer(http.NotFoundHandler())
	defer plain.Close()
	if problem := deliver(t, strings.Replace(plain.URL, "http:", "https:", 1)); !strings.HasPrefix(problem, "the webhook does not use TLS") {
		t.Error(problem)
	}
	if problem := send(t, func(context.Context) (Receiver, error) { panic("a mistake") }); problem != "internal error while sending the notification: see the operator's log" {
		t.Error(problem)
	}
	missing := errors.New("the Secret a in b does not exist: create it")
	if problem := send(t, func(context.Context) (Receiver, error) { return Receiver{}, missing }); problem != missing.Error() {
		t.Error(problem)
	}
}

// TestAReceiverThatHangs: it holds up nobody else, and a full queue is told.
func TestAReceiverThatHangs(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = listener.Close() }()
	hangs := &url.URL{Scheme: "http", Host: listener.Addr().String()}
	sender := NewSender()
	sender.limit = time.Minute
	ctx, cancel := context.WithCancel(t.Context())
	stopped := make(chan error, 1)
	go func() { stopped <- sender.Start(ctx) }()
	letter := Letter{Receiver: func(context.Context) (Receiver, error) { return Receiver{URL: hangs}, nil }, Ended: func(string) {}}
	started, sent := time.Now(), 0
	for sent < 2*queueLength && sender.Send(letter) {
		sent++
	}
	if sent < queueLength || sent > queueLength+senders {
		t.Errorf("%d letters wait", sent)
	}
	cancel()
	<-stopped
	if took := time.Since(started); took > answerLimit/2 {
		t.Errorf("it takes %s to stop", took)
	}
	if problem := problemOf(letter.deliver(t.Context(), 50*time.Millisecond)); problem != "the webhook did not respond within 10s" {
		t.Error(problem)
	}
}

// TestProblems: those that cannot be brought about here.
func TestProblems(t *testing.T) {
	for want, err := range map[string]error{
		"the webhook did not respond within 10s":                                  &url.Error{Op: "Post", URL: "https://a/" + token, Err: context.DeadlineExceeded},
		"the webhook's host name cannot be resolved":                              &url.Error{Op: "Post", URL: "https://a/" + token, Err: &net.DNSError{Err: "no such host", Name: "a"}},
		"the webhook has a link-local address, which the operator does not allow": &url.Error{Op: "Post", URL: "https://a/" + token, Err: &net.OpError{Op: "dial", Err: errLinkLocal}},
		"the webhook returned 299":                                                statusError{code: 299},
	} {
		if got := problemOf(err); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

// TestLinkLocal: only the addresses are judged; nothing is sent.
func TestLinkLocal(t *testing.T) {
	for text, want := range map[string]bool{
		"169.254.1.2": true, "::ffff:169.254.1.2": true, "fe80::1": true, "127.0.0.1": false, "10.0.0.1": false, "2001:db8::1": false,
	} {
		if got := isLinkLocal(netip.MustParseAddr(text)); got != want {
			t.Errorf("%s: %t", text, got)
		}
	}
}

func TestParseURL(t *testing.T) {
	if to, err := ParseURL(" https://hooks.example.com/" + token + "?a=b\n"); err != nil || to.Host != "hooks.example.com" || to.RawQuery != "a=b" {
		t.Errorf("%v, %v", to, err)
	}
	for _, text := range []string{"", token, "ftp://a/" + token, "https://" + token + "\x7f/", "https:///" + token, "://" + token} {
		if _, err := ParseURL(text); err == nil || strings.Contains(err.Error(), token) {
			t.Errorf("%q: %v", text, err)
		}
	}
}

// decoded is JSON as a value.
func decoded(t *testing.T, content []byte, err error) map[string]any {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
	var value map[string]any
	if err := json.Unmarshal(content, &value); err != nil {
		t.Fatal(err)
	}
	return value
}
