package objectstore

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"
)

// errorLimit is how much of an answer is read for its error.
const errorLimit = 64 << 10

// rest makes the requests of stores that are reached by plain HTTP.
type rest struct {
	server *server
	client *http.Client
	// authorize adds what proves who asks.
	authorize func(*http.Request) error
	// explain takes the store's code and message out of an answer that is an error.
	explain func(header http.Header, body []byte) (code, message string)
}

// request is what is sent; unlike one of net/http, it can be sent again.
type request struct {
	method string
	url    *url.URL
	header map[string]string
	body   []byte
	// allowedStatus is a status that is no error besides those from 200 to 299.
	allowedStatus int
}

// refusal is an error that a server answered with.
type refusal struct {
	status        int
	code, message string
	pause         time.Duration
}

func (r *refusal) Error() string {
	answer := fmt.Sprintf("the server answers %d %s", r.status, http.StatusText(r.status))
	if said := strings.TrimSpace(r.code + " " + strings.Join(strings.Fields(r.message), " ")); said != "" {
		answer += ": " + said
	}
	return answer
}

// denies is whether a server's answer is that the login is unknown, or may not do this.
func denies(status int) bool {
	return status == http.StatusUnauthorized || status == http.StatusForbidden
}

// do makes a request until it is answered for good. It is for requests that can be made twice. The caller closes the answer's body.
func (r *rest) do(ctx context.Context, q request) (answer *http.Response, err error) {
	err = r.server.do(ctx, func() error {
		answer, err = r.once(ctx, q) //nolint:bodyclose // The caller does.
		return err
	})
	return answer, err
}

// ask is do for answers of which the status or a short body matters: if that breaks off, it is asked for again.
func (r *rest) ask(ctx context.Context, q request) (body []byte, err error) {
	err = r.server.do(ctx, func() error {
		body, err = readAll(r.once(ctx, q))
		return err
	})
	return body, err
}

func readAll(answer *http.Response, err error) ([]byte, error) {
	if err != nil {
		return nil, err
	}
	defer answer.Body.Close()
	return io.ReadAll(answer.Body)
}

// once makes a request.
func (r *rest) once(ctx context.Context, q request) (*http.Response, error) {
	made, err := http.NewRequestWithContext(ctx, q.method, q.url.String(), bytes.NewReader(q.body))
	if err != nil {
		return nil, err
	}
	for name, value := range q.header {
		made.Header.Set(name, value)
	}
	if err := r.authorize(made); err != nil {
		return nil, fmt.Errorf("the login to the store: %w", err)
	}
	answer, err := r.client.Do(made)
	if err != nil {
		var failed *url.Error
		if errors.As(err, &failed) {
			// The URL may have a signature.
			err = failed.Err
		}
		return nil, err
	}
	if answer.StatusCode < http.StatusMultipleChoices || answer.StatusCode == q.allowedStatus {
		return answer, nil
	}
	defer answer.Body.Close()
	body, _ := io.ReadAll(io.LimitReader(answer.Body, errorLimit))
	refused := &refusal{status: answer.StatusCode}
	refused.code, refused.message = r.explain(answer.Header, body)
	if seconds, err := strconv.Atoi(answer.Header.Get("Retry-After")); err == nil {
		refused.pause = time.Duration(seconds) * time.Second
	}
	return nil, refused
}

// parseEndpoint reads the URL of a server, which has a path for some stores only.
func parseEndpoint(store, endpoint, example string, path bool) (*url.URL, error) {
	parsed, err := url.Parse(endpoint)
	if err != nil || parsed.Host == "" || (parsed.Scheme != "https" && parsed.Scheme != "http") || !path && strings.Trim(parsed.Path, "/") != "" {
		return nil, fmt.Errorf("the endpoint %q of the %s store is no URL of a server; give one like %s", endpoint, store, example)
	}
	return &url.URL{Scheme: parsed.Scheme, Host: parsed.Host, Path: strings.TrimRight(parsed.Path, "/")}, nil
}

// parsePrefix reads what comes before the names of all objects.
func parsePrefix(store, prefix string) (string, error) {
	prefix = strings.Trim(prefix, "/")
	if prefix == "" {
		return "", nil
	}
	if err := checkName(prefix); err != nil {
		return "", fmt.Errorf("the prefix of the %s store: %w", store, err)
	}
	return prefix, nil
}

// read gets an object from an offset on.
func (r *rest) read(ctx context.Context, s Store, name string, offset int64, q request) (io.ReadCloser, error) {
	if offset > 0 {
		q.header = map[string]string{"Range": fmt.Sprintf("bytes=%d-", offset)}
	}
	answer, err := r.do(ctx, q)
	var refused *refusal
	if errors.As(err, &refused) && refused.status == http.StatusRequestedRangeNotSatisfiable {
		// There is nothing from the end on.
		if object, failed := s.Stat(ctx, name); failed == nil && object.Size == offset {
			return http.NoBody, nil
		}
	}
	if err != nil {
		return nil, err
	}
	if offset > 0 && answer.StatusCode != http.StatusPartialContent {
		_ = answer.Body.Close()
		return nil, fmt.Errorf("the server was asked for what comes after %d bytes and answers %s instead of 206", offset, answer.Status)
	}
	return answer.Body, nil
}
