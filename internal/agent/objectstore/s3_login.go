package objectstore

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"

	"github.com/minio/minio-go/v7/pkg/credentials"
)

func s3Credentials(folder string, identify *http.Client) (_ *credentials.Credentials, anonymous bool) {
	if folder != "" {
		return credentials.New(folderCredentials(folder)), false
	}
	if os.Getenv("AWS_ACCESS_KEY_ID") == "" && cmp.Or(os.Getenv("AWS_WEB_IDENTITY_TOKEN_FILE"), os.Getenv("AWS_CONTAINER_CREDENTIALS_FULL_URI")) != "" {
		return credentials.New(&credentials.IAM{Client: identify, Endpoint: os.Getenv("AWS_ENDPOINT_URL_STS")}), false
	}
	keys, _ := new(credentials.EnvAWS).Retrieve() // It cannot fail.
	return credentials.NewEnvAWS(), keys.SignerType.IsAnonymous()
}

// folderCredentials reads credentials from the files of a folder, which may change at any time.
type folderCredentials string

func (f folderCredentials) RetrieveWithCredContext(*credentials.CredContext) (credentials.Value, error) {
	return f.Retrieve()
}

func (f folderCredentials) Retrieve() (credentials.Value, error) {
	var value credentials.Value
	for name, to := range map[string]*string{"access-key-id": &value.AccessKeyID, "secret-access-key": &value.SecretAccessKey, "session-token": &value.SessionToken} {
		content, err := os.ReadFile(filepath.Join(string(f), name))
		if err != nil && (name != "session-token" || !errors.Is(err, os.ErrNotExist)) {
			return credentials.Value{}, &credentialsError{fmt.Errorf("the credentials of the S3 store: %w", err)}
		}
		*to = strings.TrimSpace(string(content))
	}
	if value.AccessKeyID == "" || value.SecretAccessKey == "" {
		return credentials.Value{}, &credentialsError{fmt.Errorf("the credentials of the S3 store in %s: access-key-id or secret-access-key is empty", string(f))}
	}
	value.SignerType = credentials.SignatureV4
	return value, nil
}

// IsExpired has the files read again each time.
func (folderCredentials) IsExpired() bool { return true }
