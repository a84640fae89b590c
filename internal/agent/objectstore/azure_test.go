package objectstore_test

import (
	"bytes"
	"crypto/tls"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

// newAzure is a store whose login is the account's key.
func newAzure(t *testing.T, o task.Azure, authority []byte) *objectstore.Azure {
	t.Helper()
	folder := t.TempDir()
	write(t, filepath.Join(folder, "account-key"), storetest.AzureKey+"\n")
	return openAzure(t, o, objectstore.Access{CredentialsFolder: folder, CA: authority})
}

func openAzure(t *testing.T, o task.Azure, access objectstore.Access) *objectstore.Azure {
	t.Helper()
	o.Account, o.Container, o.Prefix = storetest.AzureAccount, storetest.Bucket, "some/prefix"
	s, err := objectstore.NewAzure(o, access)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// nothingLeft is of Azure: blocks that are in no list are seen by nobody, and cannot be removed.
func nothingLeft() []string { return nil }

// azurite takes seconds to start.
func TestAzure(t *testing.T) {
	t.Parallel()
	server := storetest.StartAzure(t, "", "")
	t.Run("conforms", func(t *testing.T) { conform(t, newAzure(t, task.Azure{Endpoint: server.URL}, nil), nothingLeft) })
	t.Run("uploads with faults", func(t *testing.T) { azureUploadWithFaults(t, server) })
	t.Run("requests with faults", func(t *testing.T) {
		proxy := storetest.NewProxy(t, server)
		requestsWithFaults(t, newAzure(t, task.Azure{Endpoint: proxy.URL + "/" + storetest.AzureAccount}, nil), proxy)
	})
	t.Run("credentials from files", func(t *testing.T) { azureCredentialsFromFiles(t, server) })
	t.Run("a container that is not there", func(t *testing.T) { azureContainerThatIsNotThere(t, server) })
}

func TestAzureWithHTTPS(t *testing.T) {
	file, key, ca := certificate(t)
	server := storetest.StartAzure(t, file, key)
	t.Run("a custom CA", func(t *testing.T) {
		withACustomCA(t, newAzure(t, task.Azure{Endpoint: server.URL}, nil), func() objectstore.Store {
			return newAzure(t, task.Azure{Endpoint: server.URL}, ca)
		})
	})
	t.Run("a workload identity", func(t *testing.T) { azureWorkloadIdentity(t, server, file, key, ca) })
}

// A fault that passes is not noticed; one that stays is an error and leaves nothing.
func azureUploadWithFaults(t *testing.T, server *storetest.Gateway) {
	proxy := storetest.NewProxy(t, server)
	s := newAzure(t, task.Azure{Endpoint: proxy.URL + "/" + storetest.AzureAccount}, nil)
	isPut := func(comp string, full bool) func(*http.Request) bool {
		return func(r *http.Request) bool {
			return r.Method == http.MethodPut && r.URL.Query().Get("comp") == comp && full == (r.ContentLength == part)
		}
	}
	first, second, ends := isPut("block", true), isPut("block", false), isPut("blocklist", false)
	uploadWithFaults(t, s, proxy, nothingLeft, map[string]faultCase{
		"a block fails for now":                {first, storetest.Fault{Status: 500, Code: "InternalError"}, true},
		"the server is busy":                   {second, storetest.Fault{Status: 503, Code: "ServerBusy"}, true},
		"the connection is cut within a block": {first, storetest.Fault{CutRequest: 1 << 20}, true},
		"the server has the begin of a block":  {first, storetest.Fault{PassRequest: 1 << 20}, true},
		"the answer to a block is lost":        {first, storetest.Fault{LoseAnswer: true}, true},
		"the login expires within":             {second, storetest.Fault{Status: 403, Code: "AuthenticationFailed"}, false},
		"the account is full":                  {second, storetest.Fault{Status: 409, Code: "AccountLimit"}, false},
		"the end fails for now":                {ends, storetest.Fault{Status: 503, Code: "ServerBusy"}, true},
		"the end is refused":                   {ends, storetest.Fault{Status: 403, Code: "AuthorizationFailure"}, false},
		"the answer to the end is lost":        {ends, storetest.Fault{LoseAnswer: true}, true},
	})
}

// Credentials are read anew for each request.
func azureCredentialsFromFiles(t *testing.T, server *storetest.Gateway) {
	folder := t.TempDir()
	s := openAzure(t, task.Azure{Endpoint: server.URL}, objectstore.Access{CredentialsFolder: folder})
	key, sas := filepath.Join(folder, "account-key"), filepath.Join(folder, "sas-token")
	if _, err := s.List(t.Context(), ""); !errors.Is(err, os.ErrNotExist) || !strings.Contains(err.Error(), "neither account-key nor sas-token") {
		t.Errorf("without files: %v", err)
	}
	for content, want := range map[string]string{
		"?": "account-key is not base64",
		base64.StdEncoding.EncodeToString([]byte("wrong")): "403 Forbidden: AuthorizationFailure",
	} {
		write(t, key, content)
		if _, err := s.List(t.Context(), ""); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("with the key %q: %v", content, err)
		}
	}
	write(t, key, storetest.AzureKey+"\n")
	put(t, s, "a", "b")
	if err := os.Remove(key); err != nil {
		t.Fatal(err)
	}
	write(t, sas, "?"+storetest.AzureSAS(t, "rlwc")+"\n")
	put(t, s, "c", "d")
	if content := get(t, s, "c"); content != "d" {
		t.Errorf("it is %q", content)
	}
	if names := list(t, s, ""); !slices.Contains(names, "a") || !slices.Contains(names, "c") {
		t.Errorf("listed: %v", names)
	}
	err := s.Delete(t.Context(), "c")
	if err == nil || !strings.Contains(err.Error(), "AuthorizationPermissionMismatch") || strings.Contains(err.Error(), "sig=") {
		t.Errorf("deleting without the permission: %v", err)
	}
	write(t, sas, " ")
	if _, err := s.List(t.Context(), ""); err == nil || !strings.Contains(err.Error(), "contains no SAS token") {
		t.Errorf("with an empty token: %v", err)
	}
}

// The pod's token is exchanged for one that the store takes.
func azureWorkloadIdentity(t *testing.T, server *storetest.Gateway, certFile, keyFile string, ca []byte) {
	claims, err := json.Marshal(map[string]any{
		"aud": "https://storage.azure.com", "iss": "https://sts.windows.net/tenant/", "iat": time.Now().Unix() - 60, "nbf": time.Now().Unix() - 60, "exp": time.Now().Unix() + 3600,
	})
	if err != nil {
		t.Fatal(err)
	}
	token := base64.RawURLEncoding.EncodeToString([]byte(`{"alg":"RS256","typ":"JWT"}`)) + "." + base64.RawURLEncoding.EncodeToString(claims) + ".c2lnbmF0dXJl"
	exchanges := 0
	var failures []int
	authority := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, "/.well-known/openid-configuration") {
			tenant := "https://" + r.Host + "/tenant"
			_, _ = io.WriteString(w, `{"issuer": "`+tenant+`/v2.0", "token_endpoint": "`+tenant+`/oauth2/v2.0/token",
				"authorization_endpoint": "`+tenant+`/oauth2/v2.0/authorize"}`)
			return
		}
		if len(failures) > 0 {
			w.WriteHeader(failures[0])
			failures = failures[1:]
			_, _ = io.WriteString(w, `{"error": "invalid_client", "error_description": "AADSTS70021"}`)
			return
		}
		if !slices.Contains(strings.Fields(r.FormValue("scope")), "https://storage.azure.com/.default") {
			t.Errorf("the scope is %q", r.FormValue("scope"))
		}
		exchanges++
		for name, want := range map[string]string{
			"grant_type": "client_credentials", "client_id": "the client", "client_assertion": "of the pod",
			"client_assertion_type": "urn:ietf:params:oauth:client-assertion-type:jwt-bearer",
		} {
			if got := r.FormValue(name); got != want || r.URL.Path != "/tenant/oauth2/v2.0/token" {
				t.Errorf("%s is %q, not %q, at %s", name, got, want, r.URL)
			}
		}
		answerToken(w, token)
	}))
	pair, err := tls.LoadX509KeyPair(certFile, keyFile)
	if err != nil {
		t.Fatal(err)
	}
	authority.TLS = &tls.Config{Certificates: []tls.Certificate{pair}}
	authority.StartTLS()
	t.Cleanup(authority.Close)
	t.Setenv("AZURE_AUTHORITY_HOST", authority.URL+"/")
	// Region detection would query the instance metadata service.
	t.Setenv("AZURE_REGIONAL_AUTHORITY_NAME", "")
	t.Setenv("MSAL_FORCE_REGION", "")
	o := task.Azure{Endpoint: server.URL, Account: storetest.AzureAccount, Container: storetest.Bucket}
	s, err := objectstore.NewAzure(o, objectstore.Access{CA: ca})
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"AZURE_FEDERATED_TOKEN_FILE", "AZURE_CLIENT_ID", "AZURE_TENANT_ID"} {
		t.Setenv(name, "")
	}
	if _, err := s.List(t.Context(), ""); err == nil || !strings.Contains(err.Error(), "AZURE_TENANT_ID must be set") {
		t.Errorf("without an identity: %v", err)
	}
	pod := filepath.Join(t.TempDir(), "token")
	t.Setenv("AZURE_FEDERATED_TOKEN_FILE", pod)
	t.Setenv("AZURE_CLIENT_ID", "the client")
	t.Setenv("AZURE_TENANT_ID", "tenant")
	if _, err := s.List(t.Context(), ""); err == nil || !strings.Contains(err.Error(), pod+": no such file") || strings.Contains(err.Error(), "attempts") {
		t.Errorf("without the pod's token: %v", err)
	}
	write(t, pod, "of the pod")
	// A rejected identity is a final error. An outage of the authority is retried.
	failures = []int{http.StatusBadRequest, http.StatusServiceUnavailable}
	if _, err := s.List(t.Context(), ""); err == nil || !strings.Contains(err.Error(), "AADSTS70021") || len(failures) != 1 {
		t.Errorf("with a rejected identity: %v", err)
	}
	put(t, s, "a", "b")
	if content := get(t, s, "a"); content != "b" || exchanges != 1 {
		t.Errorf("it is %q after %d exchanges", content, exchanges)
	}
}

func TestAzureUploadSaysItsConditions(t *testing.T) {
	t.Parallel()
	scopes, condition, sums := 0, "", 0
	server := serverOf(t, func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodPut {
			w.Header().Set("X-Ms-Error-Code", "BlobNotFound")
			w.WriteHeader(http.StatusNotFound)
			return
		}
		if r.Header.Get("X-Ms-Encryption-Scope") == "backups" {
			scopes++
		}
		if versions := r.Header.Values("X-Ms-Version"); !slices.Equal(versions, []string{"2023-11-03"}) {
			t.Errorf("the API version is %v", versions)
		}
		if r.URL.Query().Get("comp") == "block" && r.Header.Get("Content-Md5") != "" {
			sums++
		}
		if r.URL.Query().Get("comp") == "blocklist" {
			condition = r.Header.Get("If-None-Match")
		}
		w.WriteHeader(http.StatusCreated)
	})
	put(t, newAzure(t, task.Azure{Endpoint: server, EncryptionScope: "backups"}, nil), "a", "b")
	if scopes != 2 || sums != 1 || condition != "*" {
		t.Errorf("of two requests %d have the scope and %d a checksum; the condition is %q", scopes, sums, condition)
	}
}

// Azure takes at most 50,000 blocks. A backup that would need more of 5 MiB is sent in larger ones.
func TestAzureBlocks(t *testing.T) {
	t.Parallel()
	for size, want := range map[int64]int64{200 << 30: part, 300 << 30: 7 << 20} {
		var mutex sync.Mutex
		var largest int64
		server := serverOf(t, func(w http.ResponseWriter, r *http.Request) {
			if r.Method != http.MethodPut {
				w.Header().Set("X-Ms-Error-Code", "BlobNotFound")
				w.WriteHeader(http.StatusNotFound)
				return
			}
			sent, _ := io.Copy(io.Discard, r.Body)
			mutex.Lock()
			defer mutex.Unlock()
			if r.URL.Query().Get("comp") == "block" {
				largest = max(largest, sent)
			}
			w.WriteHeader(http.StatusCreated)
		})
		if err := newAzure(t, task.Azure{Endpoint: server}, nil).Put(t.Context(), "a", long{bytes.NewReader(sample(9 << 20)), size}); err != nil {
			t.Fatal(err)
		}
		if largest != want {
			t.Errorf("of content of up to %d bytes a block has %d, want %d", size, largest, want)
		}
	}
}

func TestAzureList_SkipsDirectories(t *testing.T) {
	t.Parallel()
	blob := func(name, kind string) string {
		return `<Blob><Name>some/prefix/` + name + `</Name><Properties><Content-Length>0</Content-Length><ResourceType>` + kind +
			`</ResourceType><Last-Modified>Fri, 02 Jan 2026 03:04:05 GMT</Last-Modified></Properties></Blob>`
	}
	server := serverOf(t, func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, `<EnumerationResults><Blobs>`+blob("bases", "directory")+blob("bases/empty", "file")+`</Blobs><NextMarker /></EnumerationResults>`)
	})
	if names := list(t, newAzure(t, task.Azure{Endpoint: server}, nil), ""); strings.Join(names, " ") != "bases/empty" {
		t.Errorf("listed: %v", names)
	}
}

// A list comes in pages, whose order is not that of names for all kinds of accounts.
func TestAzureListOfSeveralPages(t *testing.T) {
	t.Parallel()
	blob := func(name string) string {
		return `<Blob><Name>some/prefix/` + name + `</Name><Properties><Content-Length>1</Content-Length><Last-Modified>Fri, 02 Jan 2026 03:04:05 GMT</Last-Modified></Properties></Blob>`
	}
	server := serverOf(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Query().Get("marker") == "" {
			_, _ = io.WriteString(w, `<EnumerationResults><Blobs>`+blob("b/c")+`</Blobs><NextMarker>more</NextMarker></EnumerationResults>`)
			return
		}
		_, _ = io.WriteString(w, `<EnumerationResults><Blobs>`+blob("b-c")+`</Blobs><NextMarker /></EnumerationResults>`)
	})
	if names := list(t, newAzure(t, task.Azure{Endpoint: server}, nil), ""); strings.Join(names, " ") != "b-c b/c" {
		t.Errorf("listed: %v", names)
	}
}

func TestAzureRetention(t *testing.T) {
	t.Parallel()
	for want, header := range map[string][2]string{
		"it is kept until 2027-01-02T03:04:05Z": {"X-Ms-Immutability-Policy-Until-Date", "Sat, 02 Jan 2027 03:04:05 GMT"},
		"there is a legal hold on it":           {"X-Ms-Legal-Hold", "true"},
	} {
		server := serverOf(t, func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodHead {
				w.Header().Set(header[0], header[1])
				w.Header().Set("Last-Modified", "Fri, 02 Jan 2026 03:04:05 GMT")
				w.Header().Set("Content-Length", "1")
				return
			}
			w.WriteHeader(http.StatusConflict)
			_, _ = io.WriteString(w, `<?xml version="1.0"?><Error><Code>BlobImmutableDueToPolicy</Code><Message>This operation is not permitted.</Message></Error>`)
		})
		err := newAzure(t, task.Azure{Endpoint: server}, nil).Delete(t.Context(), "a")
		if !errors.Is(err, objectstore.ErrRetained) || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "BlobImmutableDueToPolicy") {
			t.Errorf("the error is %v", err)
		}
	}
}

func azureContainerThatIsNotThere(t *testing.T, server *storetest.Gateway) {
	folder := t.TempDir()
	write(t, filepath.Join(folder, "account-key"), storetest.AzureKey)
	o := task.Azure{Endpoint: server.URL, Account: storetest.AzureAccount, Container: "other"}
	s, err := objectstore.NewAzure(o, objectstore.Access{CredentialsFolder: folder})
	if err != nil {
		t.Fatal(err)
	}
	_, listed := s.List(t.Context(), "")
	for doing, err := range map[string]error{"writing": s.Put(t.Context(), "a", strings.NewReader("b")), "listing": listed} {
		if err == nil || !strings.Contains(err.Error(), "ContainerNotFound") {
			t.Errorf("%s: %v", doing, err)
		}
	}
}

func TestAzureOptionsThatCannotWork(t *testing.T) {
	t.Parallel()
	for want, o := range map[string]task.Azure{
		`the endpoint "h:1" of the Azure store is not a valid server URL; use the form https://account.blob.core.windows.net`: {Account: "a", Endpoint: "h:1"},
		`the Azure store has no account: set it`: {Container: "c"},
	} {
		if _, err := objectstore.NewAzure(o, objectstore.Access{}); err == nil || err.Error() != want {
			t.Errorf("%+v: %v", o, err)
		}
	}
	if _, err := objectstore.NewAzure(task.Azure{Account: "a"}, objectstore.Access{CA: []byte("x")}); err == nil ||
		err.Error() != "the CA of the Azure store at https://a.blob.core.windows.net contains no PEM certificate" {
		t.Errorf("a CA without a certificate: %v", err)
	}
	if _, err := objectstore.NewAzure(task.Azure{Account: "a", Prefix: "a/../b"}, objectstore.Access{}); err == nil || !strings.Contains(err.Error(), `the prefix of the Azure store: "a/../b" cannot be`) {
		t.Errorf("a prefix that leaves the container: %v", err)
	}
}
