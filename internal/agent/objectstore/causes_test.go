package objectstore_test

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func TestS3_NamesTheCauseOfARejectedHead(t *testing.T) {
	t.Parallel()
	for code, c := range map[string]struct {
		status  int
		message string
	}{
		"ExpiredToken":          {http.StatusBadRequest, "The provided token has expired."},
		"RequestTimeTooSkewed":  {http.StatusForbidden, "The difference between the request time and the current time is too large."},
		"InvalidAccessKeyId":    {http.StatusForbidden, "The AWS Access Key Id you provided does not exist in our records."},
		"SignatureDoesNotMatch": {http.StatusForbidden, "The request signature we calculated does not match."},
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(c.status)
			_, _ = fmt.Fprintf(w, "<Error><Code>%s</Code><Message>%s</Message></Error>", code, c.message) // HEAD drops it.
		}))
		t.Cleanup(server.Close)
		s := newS3(t, options(server.URL), nil)
		_, errStat := s.Stat(t.Context(), "a")
		for _, err := range []error{errStat, s.Put(t.Context(), "a", strings.NewReader("x"))} {
			if err == nil || !strings.Contains(err.Error(), c.message) || strings.Contains(err.Error(), "https://") {
				t.Errorf("%s: %v", code, err)
			}
		}
	}
}

func TestS3_ListsOnlyAfterARejectedHead(t *testing.T) {
	t.Parallel()
	for status, want := range map[int]struct {
		requests int32
		missing  bool
	}{http.StatusNotFound: {2, true}, http.StatusForbidden: {3, true}, http.StatusBadRequest: {2, false}} {
		var requests atomic.Int32
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if requests.Add(1); !r.URL.Query().Has("list-type") {
				w.WriteHeader(status)
				code := map[int]string{400: "InvalidRequest", 403: "AccessDenied", 404: "NoSuchKey"}[status]
				_, _ = fmt.Fprintf(w, "<Error><Code>%s</Code></Error>", code) // HEAD drops it.
				return
			}
			_, _ = io.WriteString(w, "<ListBucketResult></ListBucketResult>")
		}))
		t.Cleanup(server.Close)
		_, err := newS3(t, options(server.URL), nil).Stat(t.Context(), "a")
		if err == nil || errors.Is(err, objectstore.ErrNotFound) != want.missing || requests.Load() != want.requests {
			t.Errorf("%d: %v after %d requests, want %+v", status, err, requests.Load(), want)
		}
	}
}

func TestGCS_StaysInAManagedFolder(t *testing.T) {
	t.Parallel()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case !strings.HasSuffix(r.URL.Path, "/o"):
			w.WriteHeader(http.StatusNotFound)
		case !strings.HasPrefix(r.URL.Query().Get("prefix"), "some/prefix/shop/"):
			w.WriteHeader(http.StatusForbidden)
		}
		_, _ = io.WriteString(w, "{}")
	}))
	t.Cleanup(server.Close)
	if _, err := newGCS(t, task.GCS{Endpoint: server.URL}, nil).Stat(t.Context(), "shop/a"); !errors.Is(err, objectstore.ErrNotFound) {
		t.Errorf("got %v, want %v", err, objectstore.ErrNotFound)
	}
}
