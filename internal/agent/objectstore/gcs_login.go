package objectstore

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"sync"

	"golang.org/x/oauth2"
	"golang.org/x/oauth2/google"
)

// gcsScope is what the login is for: objects, not buckets and their policies.
const gcsScope = "https://www.googleapis.com/auth/devstorage.read_write"

// googleTokens exchanges tokens. It is a variable for tests only.
var googleTokens = "https://sts.googleapis.com/v1/token" //nolint:gosec // An address.

// googleLogin proves an identity to Google by tokens, each of which is used until shortly before it expires.
type googleLogin struct {
	folder string
	// provider exchanges the token in a file, if there is no folder.
	provider, token string
	client          *http.Client

	mutex  sync.Mutex
	key    []byte
	tokens oauth2.TokenSource
}

func (l *googleLogin) authorize(r *http.Request) error {
	tokens, err := l.source()
	if err != nil {
		return &credentialsError{err}
	}
	token, err := tokens.Token()
	if err != nil {
		return err
	}
	token.SetAuthHeader(r)
	return nil
}

// source is where tokens come from: that of before as long as the key is the same.
func (l *googleLogin) source() (oauth2.TokenSource, error) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	// It outlives the request for which it is made.
	ctx := context.WithValue(context.Background(), oauth2.HTTPClient, l.client)
	if l.folder == "" {
		if l.tokens != nil {
			return l.tokens, nil
		}
		find := google.FindDefaultCredentials
		if l.provider != "" {
			find = l.federated
		}
		found, err := find(ctx, gcsScope)
		if err != nil {
			return nil, noCredentials("a workload identity", err)
		}
		l.tokens = found.TokenSource
		return l.tokens, nil
	}
	file := filepath.Join(l.folder, "service-account.json")
	key, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	if l.tokens == nil || !bytes.Equal(key, l.key) {
		kind := google.ServiceAccount
		var given struct{ Type google.CredentialsType }
		if json.Unmarshal(key, &given) == nil && given.Type == google.ExternalAccount {
			kind = given.Type
		}
		read, err := google.CredentialsFromJSONWithType(ctx, key, kind, gcsScope)
		if err != nil {
			return nil, fmt.Errorf("%s is neither a service account key nor an external_account configuration: %w", file, err)
		}
		l.key, l.tokens = key, read.TokenSource
	}
	return l.tokens, nil
}

// federated has the provider of another cluster's identities vouch for the pod.
// https://cloud.google.com/iam/docs/workload-identity-federation-with-kubernetes
func (l *googleLogin) federated(ctx context.Context, scopes ...string) (*google.Credentials, error) {
	config, err := json.Marshal(map[string]any{ //nolint:gosec // It names a file with a secret, and has none.
		"type": google.ExternalAccount, "audience": "//iam.googleapis.com/" + l.provider, "subject_token_type": "urn:ietf:params:oauth:token-type:jwt",
		"token_url": googleTokens, "credential_source": map[string]string{"file": l.token},
	})
	if err != nil {
		return nil, err
	}
	return google.CredentialsFromJSONWithType(ctx, config, google.ExternalAccount, scopes...)
}
