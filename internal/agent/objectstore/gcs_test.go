package objectstore_test

import (
	"bytes"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

// newGCS is a store whose login is that of a service account, proven to a token server of the test.
func newGCS(t *testing.T, o task.GCS, authority []byte) *objectstore.GCS {
	t.Helper()
	access := objectstore.Access{CredentialsFolder: t.TempDir(), CA: authority}
	serviceAccount(t, access.CredentialsFolder, tokens(t, "token"))
	o.Bucket, o.Prefix = storetest.Bucket, "some/prefix"
	s, err := objectstore.NewGCS(o, access)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// accountKey takes long to make.
var accountKey = sync.OnceValues(func() ([]byte, error) {
	private, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		return nil, err
	}
	return x509.MarshalPKCS8PrivateKey(private)
})

func serviceAccount(t *testing.T, folder, tokenServer string) {
	t.Helper()
	encoded, err := accountKey()
	if err != nil {
		t.Fatal(err)
	}
	key, err := json.Marshal(map[string]string{
		"type": "service_account", "client_email": "backups@example.com", "private_key_id": "1", "token_uri": tokenServer,
		"private_key": string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: encoded})),
	})
	if err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(folder, "service-account.json"), string(key))
}

// tokens is the URL of a server that gives every service account the same token.
func tokens(t *testing.T, token string) string {
	t.Helper()
	return serverOf(t, func(w http.ResponseWriter, r *http.Request) {
		if r.FormValue("grant_type") != "urn:ietf:params:oauth:grant-type:jwt-bearer" || r.FormValue("assertion") == "" {
			w.WriteHeader(http.StatusBadRequest)
			return
		}
		answerToken(w, token)
	})
}

func answerToken(w http.ResponseWriter, token string) {
	w.Header().Set("Content-Type", "application/json")
	_, _ = io.WriteString(w, `{"access_token": "`+token+`", "token_type": "Bearer", "expires_in": 3600, "issued_token_type": "urn:ietf:params:oauth:token-type:access_token"}`)
}

// serverOf is the URL of a server that answers as it is told.
func serverOf(t *testing.T, answer http.HandlerFunc) string {
	t.Helper()
	server := httptest.NewServer(answer)
	t.Cleanup(server.Close)
	return server.URL
}

// The server ends uploads, and so refuses what is taken, by itself. Of what was canceled it does not tell.
func TestGCSConforms(t *testing.T) {
	t.Parallel()
	conform(t, newGCS(t, task.GCS{Endpoint: storetest.StartGCS(t, "", "").URL}, nil), func() []string { return nil })
}

// A fault that passes is not noticed; one that stays is an error and leaves nothing.
func TestGCSUploadWithFaults(t *testing.T) {
	t.Parallel()
	server := storetest.NewResumable(t, storetest.StartGCS(t, "", ""))
	proxy := storetest.NewProxy(t, &server.Gateway)
	s := newGCS(t, task.GCS{Endpoint: proxy.URL}, nil)
	begins := func(r *http.Request) bool { return r.Method == http.MethodPost && !r.URL.Query().Has("upload_id") }
	sends := func(extent string) func(*http.Request) bool {
		return func(r *http.Request) bool {
			return r.Method == http.MethodPost && r.Header.Get("Content-Range") == extent
		}
	}
	first, last := sends(fmt.Sprintf("bytes 0-%d/*", part-1)), sends(fmt.Sprintf("bytes %d-%d/%d", part, part+999, part+1000))
	either := func(r *http.Request) bool { return first(r) || last(r) }
	uploadWithFaults(t, s, proxy, server.Open, map[string]faultCase{
		"the upload cannot begin for now":      {begins, storetest.Fault{Status: 503}, true},
		"it may not begin":                     {begins, storetest.Fault{Status: 403, Code: "forbidden"}, false},
		"the server is away when it begins":    {begins, storetest.Fault{CutRequest: 1}, true},
		"a chunk fails for now":                {first, storetest.Fault{Status: 500}, true},
		"the connection is cut within a chunk": {first, storetest.Fault{CutRequest: 1 << 20}, true},
		"the server has the begin of a chunk":  {first, storetest.Fault{PassRequest: 1 << 20}, true},
		"the answer to a chunk is lost":        {first, storetest.Fault{LoseAnswer: true}, true},
		"the connection is cut within the end": {last, storetest.Fault{CutRequest: 500}, true},
		"the answer to the end is lost":        {last, storetest.Fault{LoseAnswer: true}, true},
		"the end fails for now":                {last, storetest.Fault{Status: 503}, true},
		"the login expires within":             {last, storetest.Fault{Status: 401, Code: "authError"}, false},
		"the end is refused":                   {last, storetest.Fault{Status: 403, Code: "forbidden"}, false},
		"the session is gone":                  {last, storetest.Fault{Status: 410, Code: "gone"}, false},
		"the server redirects to another":      {begins, storetest.Fault{Status: 302}, false},
		"a chunk is slow":                      {first, storetest.Fault{Delay: 300 * time.Millisecond}, true},
		"no attempt gets through":              {either, storetest.Fault{Status: 503}, false},
	})
}

// An object smaller than a chunk is uploaded in one request, so a retry can find the object of an earlier attempt.
func TestGCSUpload_RetriesSmallObject(t *testing.T) {
	t.Parallel()
	proxy := storetest.NewProxy(t, storetest.StartGCS(t, "", ""))
	s := newGCS(t, task.GCS{Endpoint: proxy.URL}, nil)
	for i, fault := range []storetest.Fault{{Status: 503}, {CutRequest: 10}, {LoseAnswer: true}, {CutResponse: 10}} {
		proxy.Tell(func(r *http.Request) storetest.Fault {
			if r.Method != http.MethodPost || proxy.Faulted > 0 {
				return storetest.Fault{}
			}
			return fault
		})
		name := fmt.Sprint("small/", i)
		put(t, s, name, "content")
		if content := get(t, s, name); content != "content" || proxy.Faults() != 1 {
			guarantee.Violated(t, "%+v: got %q after %d faults", fault, content, proxy.Faults())
		}
	}
}

func TestGCSUpload_ResendsPartlyStoredChunk(t *testing.T) {
	t.Parallel()
	server := storetest.NewResumable(t, storetest.StartGCS(t, "", ""))
	server.TruncateNextChunk()
	s, content := newGCS(t, task.GCS{Endpoint: server.URL}, nil), string(sample(part+1))
	if put(t, s, "a", content); get(t, s, "a") != content {
		guarantee.Violated(t, "the stored object differs from the upload")
	}
}

func TestGCSRequestsWithFaults(t *testing.T) {
	t.Parallel()
	proxy := storetest.NewProxy(t, storetest.StartGCS(t, "", ""))
	requestsWithFaults(t, newGCS(t, task.GCS{Endpoint: proxy.URL}, nil), proxy)
}

// Whoever was faster is not replaced, and the upload does not stay.
func TestGCSRaceIsDecidedAtTheEnd(t *testing.T) {
	t.Parallel()
	server := storetest.NewResumable(t, storetest.StartGCS(t, "", ""))
	s := newGCS(t, task.GCS{Endpoint: server.URL}, nil)
	faster := readerFunc(func([]byte) (int, error) {
		put(t, s, "race", "first")
		return 0, io.EOF
	})
	if err := s.Put(t.Context(), "race", io.MultiReader(bytes.NewReader(sample(part+5)), faster)); !errors.Is(err, objectstore.ErrExists) {
		t.Errorf("the error is %v", err)
	}
	if content := get(t, s, "race"); content != "first" {
		t.Errorf("the object has %d bytes", len(content))
	}
	if open := server.Open(); len(open) > 0 {
		t.Errorf("left over: %v", open)
	}
}

func TestGCSWithACustomCA(t *testing.T) {
	t.Parallel()
	file, key, ca := certificate(t)
	o := task.GCS{Endpoint: storetest.StartGCS(t, file, key).URL}
	withACustomCA(t, newGCS(t, o, nil), func() objectstore.Store { return newGCS(t, o, ca) })
}

// The first request of an upload decides how the server stores the object, and whether it may take a name.
func TestGCSUploadBeginsWithItsConditions(t *testing.T) {
	t.Parallel()
	var begun *http.Request
	var body strings.Builder
	server := serverOf(t, func(w http.ResponseWriter, r *http.Request) {
		switch r.Method {
		case http.MethodPost:
			begun = r
			_, _ = io.Copy(&body, r.Body)
			_, _ = io.WriteString(w, `{}`)
		case http.MethodGet:
			if strings.HasSuffix(r.URL.Path, "/o") {
				_, _ = io.WriteString(w, `{}`)
				return
			}
			w.WriteHeader(http.StatusNotFound)
		}
	})
	put(t, newGCS(t, task.GCS{Endpoint: server, KMSKey: "projects/p/locations/l/keyRings/r/cryptoKeys/k"}, nil), "a", "b")
	for name, want := range map[string]string{"ifGenerationMatch": "0", "kmsKeyName": "projects/p/locations/l/keyRings/r/cryptoKeys/k", "name": "some/prefix/a"} {
		if got := begun.URL.Query().Get(name); got != want {
			t.Errorf("%s is %q, not %q", name, got, want)
		}
	}
	if !strings.Contains(body.String(), `"crc32c":"0oCwxA=="`) {
		t.Errorf("the upload has no checksum: %s", &body)
	}
	if login := begun.Header.Get("Authorization"); login != "Bearer token" {
		t.Errorf("the login is %q", login)
	}
}

func TestGCSRetention(t *testing.T) {
	t.Parallel()
	for reason, message := range map[string]string{
		"retentionPolicyNotMet": "Object 'backups/a' is subject to object retention and cannot be deleted until 2027-01-02T03:04:05Z",
		"objectUnderActiveHold": "Object 'backups/a' is under active Temporary hold and cannot be deleted, overwritten or archived until hold is removed.",
	} {
		server := serverOf(t, func(w http.ResponseWriter, r *http.Request) {
			w.WriteHeader(http.StatusForbidden)
			_, _ = io.WriteString(w, `{"error": {"code": 403, "message": "`+message+`", "errors": [{"reason": "`+reason+`"}]}}`)
		})
		err := newGCS(t, task.GCS{Endpoint: server}, nil).Delete(t.Context(), "a")
		if !errors.Is(err, objectstore.ErrRetained) || !strings.Contains(err.Error(), message) {
			t.Errorf("the error is %v", err)
		}
	}
}

func TestGCSBucketThatIsNotThere(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	serviceAccount(t, folder, tokens(t, "token"))
	s, err := objectstore.NewGCS(task.GCS{Endpoint: storetest.StartGCS(t, "", "").URL, Bucket: "other"}, objectstore.Access{CredentialsFolder: folder})
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Put(t.Context(), "a", strings.NewReader("b")); err == nil || !strings.Contains(err.Error(), `writing "a" in bucket other at`) {
		t.Errorf("writing: %v", err)
	}
	if objects, err := s.List(t.Context(), ""); err == nil {
		t.Errorf("listing: %v", objects)
	}
	// Whoever looks for a backup there must not take it for deleted.
	_, read := s.Get(t.Context(), "a", 0)
	_, stat := s.Stat(t.Context(), "a")
	for _, err := range []error{read, stat, s.Delete(t.Context(), "a")} {
		if err == nil || errors.Is(err, objectstore.ErrNotFound) {
			t.Errorf("an object: %v", err)
		}
	}
}

// A list comes in pages.
func TestGCSListOfSeveralPages(t *testing.T) {
	t.Parallel()
	server := serverOf(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Query().Get("pageToken") == "" {
			_, _ = io.WriteString(w, `{"nextPageToken": "more", "items": [{"name": "some/prefix/a", "size": "1", "timeCreated": "2026-01-02T03:04:05Z", "updated": "2027-01-02T03:04:05Z"}]}`)
			return
		}
		_, _ = io.WriteString(w, `{"items": [{"name": "some/prefix/b", "size": "2", "timeCreated": "2026-01-02T03:04:05Z", "updated": "2027-01-02T03:04:05Z"}]}`)
	})
	if names := list(t, newGCS(t, task.GCS{Endpoint: server}, nil), ""); strings.Join(names, " ") != "a b" {
		t.Errorf("listed: %v", names)
	}
	if all, err := newGCS(t, task.GCS{Endpoint: server}, nil).List(t.Context(), ""); err != nil || all[0].Modified.Year() != 2026 {
		t.Errorf("objects must have the time of their creation: %v, %v", all, err)
	}
}

// A server that does not know ranges would have a torn download begin anew in its middle.
func TestGCSServerWithoutRanges(t *testing.T) {
	t.Parallel()
	server := serverOf(t, func(w http.ResponseWriter, r *http.Request) { _, _ = io.WriteString(w, "0123456789") })
	if _, err := newGCS(t, task.GCS{Endpoint: server}, nil).Get(t.Context(), "a", 5); err == nil || !strings.Contains(err.Error(), "200 OK instead of 206") {
		t.Errorf("the error is %v", err)
	}
}

// loginOf is the login that a store of Google shows its server. The credentials are in a folder or, if that is empty, in the environment.
func loginOf(t *testing.T, folder string) func() (string, error) {
	t.Helper()
	var login string
	server := serverOf(t, func(w http.ResponseWriter, r *http.Request) {
		login = r.Header.Get("Authorization")
		_, _ = io.WriteString(w, `{}`)
	})
	s, err := objectstore.NewGCS(task.GCS{Endpoint: server, Bucket: storetest.Bucket}, objectstore.Access{CredentialsFolder: folder})
	if err != nil {
		t.Fatal(err)
	}
	return func() (string, error) {
		login = ""
		_, err := s.List(t.Context(), "")
		return login, err
	}
}

// The key is read anew for each request.
func TestGCSCredentialsFromFiles(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	login := loginOf(t, folder)
	if _, err := login(); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("without a key: %v", err)
	}
	write(t, filepath.Join(folder, "service-account.json"), `{"type": "authorized_user"}`)
	if _, err := login(); err == nil || !strings.Contains(err.Error(), "service-account.json is neither a service account key nor an external_account configuration") {
		t.Errorf("with another kind of credentials: %v", err)
	}
	for _, token := range []string{"first", "second"} {
		serviceAccount(t, folder, tokens(t, token))
		if got, err := login(); err != nil || got != "Bearer "+token {
			t.Errorf("the login is %q, not that of the %s key: %v", got, token, err)
		}
	}
	refused := serverOf(t, func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusBadRequest)
		_, _ = io.WriteString(w, `{"error": "invalid_grant", "error_description": "Invalid JWT Signature."}`)
	})
	serviceAccount(t, folder, refused)
	if _, err := login(); err == nil || !strings.Contains(err.Error(), "Invalid JWT Signature") || strings.Contains(err.Error(), "attempts") {
		t.Errorf("with a key that was deleted: %v", err)
	}
}

// federated writes a configuration of Google's workload identity federation, by which a pod's token is exchanged for the token "federated".
func federated(t *testing.T, file string) {
	t.Helper()
	exchange := serverOf(t, func(w http.ResponseWriter, r *http.Request) {
		if r.FormValue("subject_token") != "of the pod" || r.FormValue("audience") != "pool" {
			w.WriteHeader(http.StatusBadRequest)
			return
		}
		answerToken(w, "federated")
	})
	token := filepath.Join(t.TempDir(), "token")
	write(t, token, "of the pod")
	write(t, file, `{"type": "external_account", "audience": "pool", "subject_token_type": "urn:ietf:params:oauth:token-type:jwt",
		"token_url": "`+exchange+`", "credential_source": {"file": "`+token+`"}}`)
}

func TestGCSFederatedIdentityFromASecret(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	federated(t, filepath.Join(folder, "service-account.json"))
	if login, err := loginOf(t, folder)(); err != nil || login != "Bearer federated" {
		t.Errorf("the login is %q, %v", login, err)
	}
}

// Google takes the word of a provider for the service accounts of another cluster.
func TestGCSWorkloadIdentityProvider(t *testing.T) {
	const provider = "projects/1/locations/global/workloadIdentityPools/clusters/providers/prod"
	objectstore.GoogleTokens(t, serverOf(t, func(w http.ResponseWriter, r *http.Request) {
		if r.FormValue("subject_token") != "of the pod" || r.FormValue("audience") != "//iam.googleapis.com/"+provider {
			w.WriteHeader(http.StatusBadRequest)
			return
		}
		answerToken(w, "of the provider")
	}))
	token := filepath.Join(t.TempDir(), "token")
	write(t, token, "of the pod")
	var login string
	server := serverOf(t, func(w http.ResponseWriter, r *http.Request) {
		login = r.Header.Get("Authorization")
		_, _ = io.WriteString(w, `{}`)
	})
	s, err := objectstore.NewGCS(task.GCS{Endpoint: server, Bucket: storetest.Bucket, WorkloadIdentityProvider: provider}, objectstore.Access{TokenFile: token})
	if err != nil {
		t.Fatal(err)
	}
	if list(t, s, ""); login != "Bearer of the provider" {
		t.Errorf("the login is %q", login)
	}
}

func TestGCSCredentialsOfTheEnvironment(t *testing.T) {
	t.Run("a federated identity", func(t *testing.T) {
		config := filepath.Join(t.TempDir(), "config.json")
		federated(t, config)
		t.Setenv("GOOGLE_APPLICATION_CREDENTIALS", config)
		if login, err := loginOf(t, "")(); err != nil || login != "Bearer federated" {
			t.Errorf("the login is %q, %v", login, err)
		}
	})
	t.Run("the metadata server", func(t *testing.T) {
		metadata := serverOf(t, func(w http.ResponseWriter, r *http.Request) {
			if r.Header.Get("Metadata-Flavor") == "Google" && strings.HasSuffix(r.URL.Path, "/instance/service-accounts/default/token") {
				answerToken(w, "of the node")
			}
		})
		t.Setenv("GOOGLE_APPLICATION_CREDENTIALS", "")
		t.Setenv("HOME", t.TempDir())
		t.Setenv("GCE_METADATA_HOST", strings.TrimPrefix(metadata, "http://"))
		if login, err := loginOf(t, "")(); err != nil || login != "Bearer of the node" {
			t.Errorf("the login is %q, %v", login, err)
		}
	})
	t.Run("none", func(t *testing.T) {
		t.Setenv("GOOGLE_APPLICATION_CREDENTIALS", filepath.Join(t.TempDir(), "none"))
		if _, err := loginOf(t, "")(); !errors.Is(err, objectstore.ErrNoCredentials) {
			t.Errorf("the error is %v", err)
		}
	})
}

func TestGCSOptionsThatCannotWork(t *testing.T) {
	t.Parallel()
	for want, o := range map[string]task.GCS{
		`the endpoint "h:1" of the GCS store is not a valid server URL; use the form https://storage.googleapis.com`: {Endpoint: "h:1"},
	} {
		if _, err := objectstore.NewGCS(o, objectstore.Access{}); err == nil || err.Error() != want {
			t.Errorf("%+v: %v", o, err)
		}
	}
	if _, err := objectstore.NewGCS(task.GCS{Endpoint: "https://h"}, objectstore.Access{CA: []byte("x")}); err == nil ||
		err.Error() != "the CA of the GCS store at https://h contains no PEM certificate" {
		t.Errorf("a CA without a certificate: %v", err)
	}
	if _, err := objectstore.NewGCS(task.GCS{Prefix: "a/../b"}, objectstore.Access{}); err == nil || !strings.Contains(err.Error(), `the prefix of the GCS store: "a/../b" cannot be`) {
		t.Errorf("a prefix that leaves the bucket: %v", err)
	}
}
