package objectstore

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	"golang.org/x/oauth2"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// limits say how long requests may take. Tests shorten them.
var limits = struct{ firstPause, longestPause, stall, assembly, persistence, cleanup time.Duration }{
	// Each pause between two attempts is twice as long as the one before, or as long as the server asks for, up to the longest.
	firstPause: 200 * time.Millisecond, longestPause: 30 * time.Second,
	// stall is how long the server may take nothing of a request, or send nothing of its answer.
	stall: time.Minute,
	// assembly is how long it may think about a POST, by which S3 makes one object of many parts.
	assembly: 10 * time.Minute,
	// persistence is for how long a request is made again.
	persistence: 5 * time.Minute,
	// cleanup is for how long the remains of an upload that failed are tried to be removed.
	cleanup: 10 * time.Second,
}

// attempts is how often a request is made at least that fails for now.
const attempts = 5

// server is that of a store. It may be busy, restart or be out of reach for some minutes without ending a backup that takes hours.
type server struct {
	transport http.RoundTripper
	// answered is whether it ever has. Until then its address may be wrong, and somebody waits to hear that.
	answered atomic.Bool
	// uploadsByPost applies the stall timeout to POST requests too, because they carry object data.
	uploadsByPost bool
}

// do makes a request until it succeeds, or another attempt is in vain.
func (s *server) do(ctx context.Context, request func() error) error {
	for tries := (failures{server: s}); ; {
		err := request()
		if err == nil {
			return nil
		}
		if err := tries.pause(ctx, err); err != nil {
			return err
		}
	}
}

// refusal is an error that a server answered with.
type refusal struct {
	status        int
	code, message string
	pause         time.Duration
}

func (r *refusal) Error() string {
	answer := fmt.Sprintf("the server returned %d %s", r.status, http.StatusText(r.status))
	if said := strings.TrimSpace(r.code + " " + strings.Join(strings.Fields(r.message), " ")); said != "" {
		answer += ": " + said
	}
	return answer
}

// denies is whether a server's answer is that the login is unknown, or may not do this.
func denies(status int) bool {
	return status == http.StatusUnauthorized || status == http.StatusForbidden
}

// hasStatus reports whether err is an error response with one of the HTTP status codes.
func hasStatus(err error, statuses ...int) bool {
	var refused *refusal
	return errors.As(err, &refused) && slices.Contains(statuses, refused.status)
}

// send sends one request of the Azure or Google client. It returns redirects and error responses as a refusal, so
// that retries and error classification are the same for both. parse extracts the store's error code and message.
func (s *server) send(r *http.Request, parse func(*http.Response) (code, message string)) (*http.Response, error) {
	response, err := s.RoundTrip(r)
	if err != nil || response.StatusCode < http.StatusMultipleChoices {
		return response, err
	}
	defer response.Body.Close()
	limited := *response
	limited.Body = io.NopCloser(io.LimitReader(response.Body, 64<<10))
	refused := &refusal{status: response.StatusCode}
	refused.code, refused.message = parse(&limited)
	if seconds, err := strconv.Atoi(response.Header.Get("Retry-After")); err == nil {
		refused.pause = time.Duration(seconds) * time.Second
	}
	return nil, refused
}

// outlast is a context that ends some time after another one, for a request whose answer says what has to be cleaned up.
func outlast(ctx context.Context) (context.Context, context.CancelFunc) {
	longer, cancel := context.WithCancel(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, func() { time.AfterFunc(limits.cleanup, cancel) })
	return longer, func() {
		stop()
		cancel()
	}
}

// failures are those of one request.
type failures struct {
	server *server
	count  int
	since  time.Time
}

// pause waits before the attempt that follows one that failed. It returns why there is none.
func (f *failures) pause(ctx context.Context, err error) error {
	if f.count++; f.count == 1 {
		f.since = time.Now()
	}
	var untrusted x509.UnknownAuthorityError
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case errors.As(err, &untrusted):
		return fmt.Errorf("%w: if this is a private CA, put its certificate into a Secret and set caSecret", err)
	case errors.Is(err, http.ErrSchemeMismatch):
		return fmt.Errorf("%w: the server does not use TLS on this port, so endpoint must start with http://", err)
	case !isRetryable(err):
		return err
	case f.count >= attempts && (!f.server.answered.Load() || time.Since(f.since) >= limits.persistence):
		return fmt.Errorf("%w (the last of %d attempts)", err, f.count)
	}
	if f.count == attempts {
		log.Printf("etcd-agent: store request failed, retrying for %s: %v", limits.persistence, err)
	}
	wait := min(limits.firstPause<<min(f.count-1, 16), limits.longestPause)
	wait += rand.N(wait / 2) //nolint:gosec // Attempts are spread, not kept secret.
	var refused *refusal
	if errors.As(err, &refused) {
		wait = max(wait, min(refused.pause, limits.longestPause))
	}
	return timeutil.Sleep(ctx, wait)
}

// isRetryable tells whether another attempt may do better.
func isRetryable(err error) bool {
	var refused *refusal
	var answer minio.ErrorResponse
	var token credentials.ErrorResponse
	var login *oauth2.RetrieveError
	var unusable *credentialsError
	var certificate *tls.CertificateVerificationError
	switch {
	case errors.As(err, &refused):
		return isRetryableStatus(refused.status)
	case errors.As(err, &answer):
		return isRetryableStatus(answer.StatusCode) || slices.Contains(retryableCodes, answer.Code)
	}
	return !errors.Is(err, ErrExists) && !errors.As(err, &token) && !errors.As(err, &login) && !errors.As(err, &unusable) && !errors.As(err, &certificate)
}

// retryableCodes are S3's for what may pass although the status does not say so: the answer to a long request begins with 200 before its outcome is
// known. https://docs.aws.amazon.com/AmazonS3/latest/API/ErrorResponses.html
var retryableCodes = []string{"InternalError", "ServiceUnavailable", "SlowDown", "RequestTimeout", "OperationAborted", "ConditionalRequestConflict"}

func isRetryableStatus(status int) bool {
	switch status {
	case http.StatusRequestTimeout, http.StatusTooManyRequests, 499: // The last is said by some proxies if they were interrupted.
		return true
	case http.StatusNotImplemented, http.StatusHTTPVersionNotSupported, http.StatusInsufficientStorage:
		return false
	}
	return status >= http.StatusInternalServerError
}

// credentialsError is a failure to make use of the credentials that were given. Asking again does not help.
type credentialsError struct{ error }

func (e *credentialsError) Unwrap() error { return e.error }

// noCredentials returns an [ErrNoCredentials]. identity is what the store's cloud can provide instead of a Secret.
func noCredentials(identity string, cause error) error {
	return fmt.Errorf("%w: set the store's credentialsSecret, or give the agent's ServiceAccount %s (%w)",
		ErrNoCredentials, identity, cause)
}

// IsLoginError reports whether a request has failed because credentials are missing, unusable or rejected.
func IsLoginError(err error) bool {
	return errors.Is(err, ErrDenied) || errors.As(err, new(*credentialsError)) ||
		errors.As(err, new(credentials.ErrorResponse))
}

// errStalled ends a request on which nothing moves. TCP alone would wait for ever for a server that is silent.
var errStalled = errors.New("the server did not respond")

// RoundTrip implements http.RoundTripper. It ends requests on which nothing moves.
func (s *server) RoundTrip(r *http.Request) (*http.Response, error) {
	limit := limits.stall
	if r.Method == http.MethodPost && !s.uploadsByPost {
		limit = limits.assembly
	}
	ctx, cancel := context.WithCancelCause(r.Context())
	sending := &watch{limit: limit}
	sending.timer = time.AfterFunc(limit, func() { cancel(errStalled) })
	r = r.WithContext(ctx)
	if r.Body != nil && r.Body != http.NoBody {
		r.Body, r.GetBody = sentBody{r.Body, sending}, nil
	}
	answer, err := s.transport.RoundTrip(r)
	sending.end()
	if err != nil {
		if errors.Is(context.Cause(ctx), errStalled) {
			err = fmt.Errorf("%w for %s", errStalled, limit)
		}
		cancel(nil)
		return nil, err
	}
	if answer.StatusCode < http.StatusInternalServerError {
		s.answered.Store(true)
	}
	received := &receivedBody{ReadCloser: answer.Body, ctx: ctx, cancel: cancel, timer: time.AfterFunc(limits.stall, func() { cancel(errStalled) })}
	received.timer.Stop()
	answer.Body = received
	return answer, nil
}

// watch is until when something has to move.
type watch struct {
	limit time.Duration
	timer *time.Timer
	mutex sync.Mutex
	over  bool
}

func (w *watch) moved() {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	if !w.over {
		w.timer.Reset(w.limit)
	}
}

func (w *watch) end() {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	w.over = true
	w.timer.Stop()
}

// sentBody is the body of a request. It is read as fast as the server takes it.
type sentBody struct {
	io.ReadCloser
	watch *watch
}

func (b sentBody) Read(p []byte) (int, error) {
	b.watch.moved()
	return b.ReadCloser.Read(p)
}

// receivedBody is the body of an answer. Whoever reads it may take any time.
type receivedBody struct {
	io.ReadCloser
	ctx    context.Context //nolint:containedctx // That of the request, which lasts until the body is closed.
	cancel context.CancelCauseFunc
	timer  *time.Timer
}

func (b *receivedBody) Read(p []byte) (int, error) {
	b.timer.Reset(limits.stall)
	n, err := b.ReadCloser.Read(p)
	b.timer.Stop()
	if err != nil && err != io.EOF && errors.Is(context.Cause(b.ctx), errStalled) { //nolint:errorlint // Only the bare value is the end.
		err = fmt.Errorf("%w for %s", errStalled, limits.stall)
	}
	return n, err
}

func (b *receivedBody) Close() error {
	b.timer.Stop()
	err := b.ReadCloser.Close()
	b.cancel(nil)
	return err
}

// connect prepares the connections to the server of a store, and a client for whoever proves our identity to it.
func connect(store string, ca []byte) (*server, *http.Client, error) {
	transport, err := newTransport(store, ca, false)
	if err != nil {
		return nil, nil, err
	}
	identify, err := newTransport(store, ca, true)
	if err != nil {
		return nil, nil, err
	}
	identify.ResponseHeaderTimeout = limits.stall
	identify.Proxy = func(r *http.Request) (proxy *url.URL, err error) {
		// EKS Pod Identity is served by the node itself, without TLS. A proxy could not reach that server, and every backup would fail.
		if r.URL.Scheme == "https" {
			proxy, err = http.ProxyFromEnvironment(r)
		}
		return proxy, err
	}
	return &server{transport: transport}, newClient(identityServer{identify}), nil
}

// newClient takes a redirection for an answer like others: what is sent, and to whom, is not a server's to choose.
func newClient(transport http.RoundTripper) *http.Client {
	return &http.Client{Transport: transport, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
}

// newTransport trusts the given certificates in PEM and, if there are none or if it is told so, those of the system.
func newTransport(store string, ca []byte, system bool) (*http.Transport, error) {
	config := &tls.Config{MinVersion: tls.VersionTLS12}
	if len(ca) > 0 {
		config.RootCAs = x509.NewCertPool()
		if system {
			var err error
			if config.RootCAs, err = x509.SystemCertPool(); err != nil {
				return nil, err
			}
		}
		if !config.RootCAs.AppendCertsFromPEM(ca) {
			return nil, fmt.Errorf("the CA of the %s contains no PEM certificate", store)
		}
	}
	return &http.Transport{
		Proxy: http.ProxyFromEnvironment, DialContext: (&net.Dialer{Timeout: 30 * time.Second}).DialContext, TLSClientConfig: config,
		TLSHandshakeTimeout: 10 * time.Second, IdleConnTimeout: time.Minute, MaxIdleConnsPerHost: ParallelRequests,
		// An object is stored as it is given.
		DisableCompression: true,
	}, nil
}

// identityServer is one that gives tokens or keys. If it cannot do so for now, that is an error as if it were away: the libraries that talk to it take
// every answer for its last word.
type identityServer struct{ http.RoundTripper }

func (i identityServer) RoundTrip(r *http.Request) (*http.Response, error) {
	answer, err := i.RoundTripper.RoundTrip(r)
	if err != nil || !isRetryableStatus(answer.StatusCode) {
		return answer, err
	}
	_ = answer.Body.Close()
	return nil, &refusal{status: answer.StatusCode}
}
