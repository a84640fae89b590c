package objectstore

import (
	"cmp"
	"context"
	"encoding/xml"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/Azure/azure-sdk-for-go/sdk/azcore"
	"github.com/Azure/azure-sdk-for-go/sdk/azcore/policy"
	"github.com/Azure/azure-sdk-for-go/sdk/azcore/runtime"
	"github.com/Azure/azure-sdk-for-go/sdk/azidentity"
	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/container"
)

// azureVersion pins the REST API version. The SDK defaults to the newest, which emulators and some regions reject.
const azureVersion = "2023-11-03"

// azureStartVersion is the first version in which a listing can start at a name. Only those requests use it.
const azureStartVersion = "2026-02-06"

// azureStartKey is the context key of that name. azblob 1.8.0 drops its own option StartFrom.
type azureStartKey struct{}

// azureOptions routes the SDK's requests through the server, which also does the retries.
func azureOptions(s *server) *container.ClientOptions {
	return &container.ClientOptions{ClientOptions: azcore.ClientOptions{
		Transport: azureTransport{s}, PerCallPolicies: []policy.Policy{azureVersionPolicy{}},
		Retry: policy.RetryOptions{MaxRetries: -1},
		// An http:// endpoint is the user's explicit choice.
		InsecureAllowCredentialWithHTTP: true,
	}}
}

type azureVersionPolicy struct{}

func (azureVersionPolicy) Do(r *policy.Request) (*http.Response, error) {
	r.Raw().Header["x-ms-version"] = []string{azureVersion} // The SDK sets this key in lowercase.
	if start, _ := r.Raw().Context().Value(azureStartKey{}).(string); start != "" {
		r.Raw().Header["x-ms-version"] = []string{azureStartVersion}
		r.Raw().URL.RawQuery += "&startFrom=" + strings.ReplaceAll(url.QueryEscape(start), "+", "%20")
	}
	return r.Next()
}

type azureTransport struct{ server *server }

func (t azureTransport) Do(r *http.Request) (*http.Response, error) {
	return t.server.send(r, func(response *http.Response) (code, message string) {
		var body struct{ Code, Message string }
		_ = xml.NewDecoder(response.Body).Decode(&body) // Responses to HEAD have no body.
		return cmp.Or(response.Header.Get("X-Ms-Error-Code"), body.Code), body.Message
	})
}

// azureLogin creates container clients that authenticate with an account key, a SAS token or workload identity.
type azureLogin struct {
	url, account, folder string
	options              *container.ClientOptions
	identity             *azureIdentity
}

// client reads the credential files on every call, so that a rotated Secret takes effect without a restart.
func (l *azureLogin) client() (*container.Client, error) {
	if l.folder == "" {
		return container.NewClient(l.url, l.identity, l.options)
	}
	keyFile, sasFile := filepath.Join(l.folder, "account-key"), filepath.Join(l.folder, "sas-token")
	content, err := os.ReadFile(keyFile)
	if err == nil {
		key := strings.TrimSpace(string(content))
		credential, err := container.NewSharedKeyCredential(l.account, key)
		if err != nil || key == "" {
			return nil, fmt.Errorf("%s is not base64; use the account key as Azure shows it", keyFile)
		}
		return container.NewClientWithSharedKeyCredential(l.url, credential, l.options)
	}
	content, missing := os.ReadFile(sasFile)
	if missing != nil {
		return nil, fmt.Errorf("%s has neither account-key nor sas-token: %w; %w", l.folder, err, missing)
	}
	sas, err := url.ParseQuery(strings.TrimPrefix(strings.TrimSpace(string(content)), "?"))
	if err != nil || len(sas) == 0 {
		return nil, fmt.Errorf("%s contains no SAS token; use the form sv=…&sig=…", sasFile)
	}
	return container.NewClientWithNoCredential(l.url+"?"+sas.Encode(), l.options)
}

// azureIdentity wraps azidentity's workload identity credential. azidentity flattens transport errors into text, so
// the wrapper records them to tell an outage, which is retried, from rejected credentials.
type azureIdentity struct {
	client       *http.Client
	transportErr atomic.Pointer[error]

	mutex      sync.Mutex
	credential *azidentity.WorkloadIdentityCredential
}

// GetToken implements azcore.TokenCredential.
func (i *azureIdentity) GetToken(ctx context.Context, o policy.TokenRequestOptions) (azcore.AccessToken, error) {
	i.mutex.Lock()
	defer i.mutex.Unlock()
	i.transportErr.Store(nil)
	token, err := i.token(ctx, o)
	if err == nil {
		return token, nil
	}
	err = &credentialsError{err}
	return token, fmt.Errorf("logging in to the store: %w", *cmp.Or(i.transportErr.Load(), &err))
}

func (i *azureIdentity) token(ctx context.Context, o policy.TokenRequestOptions) (_ azcore.AccessToken, err error) {
	if os.Getenv("AZURE_FEDERATED_TOKEN_FILE") == "" || os.Getenv("AZURE_CLIENT_ID") == "" || os.Getenv("AZURE_TENANT_ID") == "" {
		return azcore.AccessToken{}, noCredentials("a workload identity",
			errors.New("AZURE_FEDERATED_TOKEN_FILE, AZURE_CLIENT_ID and AZURE_TENANT_ID must be set"))
	}
	if i.credential == nil {
		i.credential, err = azidentity.NewWorkloadIdentityCredential(&azidentity.WorkloadIdentityCredentialOptions{
			ClientOptions: azcore.ClientOptions{Transport: i, Retry: policy.RetryOptions{MaxRetries: -1}},
			// Contact only the configured authority host: private clouds cannot reach the public one.
			DisableInstanceDiscovery: true,
		})
		if err != nil {
			return azcore.AccessToken{}, err
		}
	}
	return i.credential.GetToken(ctx, o)
}

// Do implements policy.Transporter.
func (i *azureIdentity) Do(r *http.Request) (*http.Response, error) {
	response, err := i.client.Do(r) //nolint:gosec // The pod's environment names the authority host.
	if err == nil {
		// Buffer the body here, so that a truncated response counts as a transport error.
		_, err = runtime.Payload(response)
	}
	if err != nil {
		i.transportErr.Store(&err)
		return nil, err
	}
	return response, nil
}
