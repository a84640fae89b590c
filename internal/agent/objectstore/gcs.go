package objectstore

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path"
	"strings"
	"sync/atomic"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// GCS keeps objects in a bucket of Google Cloud Storage.
type GCS struct {
	rest     *rest
	endpoint *url.URL
	options  task.GCS
	// found is whether the bucket is known to be there.
	found atomic.Bool
}

// NewGCS prepares access to a bucket. Nothing is asked of the server yet.
//
// The credentials are the file service-account.json: the key of a service account, or a configuration of the type external_account. Without it, a
// provider of workload identity exchanges the pod's token. Without that as well, the identity of the environment is used: the file that
// GOOGLE_APPLICATION_CREDENTIALS names, or else the one that Google's metadata server gives the pod.
func NewGCS(o task.GCS, access Access) (*GCS, error) {
	o.Endpoint = cmp.Or(o.Endpoint, "https://storage.googleapis.com")
	endpoint, err := parseEndpoint("GCS", o.Endpoint, "https://storage.googleapis.com", false)
	if err != nil {
		return nil, err
	}
	if o.Prefix, err = parsePrefix("GCS", o.Prefix); err != nil {
		return nil, err
	}
	server, identify, err := connect("GCS store at "+o.Endpoint, access.CA)
	if err != nil {
		return nil, err
	}
	login := &googleLogin{folder: access.CredentialsFolder, provider: o.WorkloadIdentityProvider, token: access.TokenFile, client: identify}
	return &GCS{rest: &rest{server: server, client: newClient(server), authorize: login.authorize, explain: explainGCS}, endpoint: endpoint, options: o}, nil
}

func explainGCS(_ http.Header, body []byte) (code, message string) {
	var answer struct {
		Error struct {
			Message string `json:"message"`
			Errors  []struct {
				Reason string `json:"reason"`
			} `json:"errors"`
		} `json:"error"`
	}
	if json.Unmarshal(body, &answer) != nil {
		// Contents are asked for by requests whose errors are plain text.
		return "", string(body[:min(len(body), 200)])
	}
	if len(answer.Error.Errors) > 0 {
		code = answer.Error.Errors[0].Reason
	}
	return code, answer.Error.Message
}

func (g *GCS) String() string {
	return "bucket " + path.Join(g.options.Bucket, g.options.Prefix) + " at " + g.options.Endpoint
}

// objects is the URL of all objects of the bucket below base, or with a name that of one.
func (g *GCS) objects(base, name string, query url.Values) *url.URL {
	u := *g.endpoint
	u.Path = base + "/b/" + g.options.Bucket + "/o"
	u.RawPath = base + "/b/" + url.PathEscape(g.options.Bucket) + "/o"
	if name != "" {
		key := path.Join(g.options.Prefix, name)
		u.Path += "/" + key
		u.RawPath += "/" + url.PathEscape(key)
	}
	u.RawQuery = query.Encode()
	return &u
}

// Put implements Store. The server makes the object visible when the upload is finished, under the condition that the name
// is free. An upload that failed is canceled.
func (g *GCS) Put(ctx context.Context, name string, from io.Reader) error {
	if err := checkName(name); err != nil {
		return err
	}
	return g.failed("writing", name, putNew(ctx, g, name, from, func(from *content) error { return g.write(ctx, name, from) }))
}

// Get implements Store.
func (g *GCS) Get(ctx context.Context, name string, offset int64) (io.ReadCloser, error) {
	if err := checkName(name); err != nil {
		return nil, err
	}
	body, err := g.rest.read(ctx, g, name, offset, request{method: http.MethodGet, url: g.objects("/storage/v1", name, url.Values{"alt": {"media"}})})
	return body, g.failed("reading", name, g.notFound(ctx, err))
}

// gcsObject is what the server tells about an object.
type gcsObject struct {
	Name    string    `json:"name"`
	Size    int64     `json:"size,string"`
	Updated time.Time `json:"updated"`
}

// Stat implements Store.
func (g *GCS) Stat(ctx context.Context, name string) (Object, error) {
	if err := checkName(name); err != nil {
		return Object{}, err
	}
	var told gcsObject
	body, err := g.rest.ask(ctx, request{method: http.MethodGet, url: g.objects("/storage/v1", name, url.Values{"fields": {"name,size,updated"}})})
	if err == nil {
		err = json.Unmarshal(body, &told)
	}
	if err != nil {
		return Object{}, g.failed("looking for", name, g.notFound(ctx, err))
	}
	return Object{Name: name, Size: told.Size, Modified: told.Updated}, nil
}

// List implements Store.
func (g *GCS) List(ctx context.Context, prefix string) ([]Object, error) {
	root := g.options.Prefix
	if root != "" {
		root += "/"
	}
	query := url.Values{"prefix": {root + prefix}, "fields": {"nextPageToken,items(name,size,updated)"}}
	var all []Object
	for {
		var page struct {
			NextPageToken string      `json:"nextPageToken"`
			Items         []gcsObject `json:"items"`
		}
		body, err := g.rest.ask(ctx, request{method: http.MethodGet, url: g.objects("/storage/v1", "", query)})
		if err == nil {
			err = json.Unmarshal(body, &page)
		}
		if err != nil {
			// A bucket that is not there is no empty list.
			return nil, fmt.Errorf("listing %q in %s: %w", prefix, g, err)
		}
		for _, told := range page.Items {
			if name := strings.TrimPrefix(told.Name, root); checkName(name) == nil {
				all = append(all, Object{Name: name, Size: told.Size, Modified: told.Updated})
			}
		}
		if page.NextPageToken == "" {
			return all, nil
		}
		query.Set("pageToken", page.NextPageToken)
	}
}

// Delete implements Store.
func (g *GCS) Delete(ctx context.Context, name string) error {
	if err := checkName(name); err != nil {
		return err
	}
	_, err := g.rest.ask(ctx, request{method: http.MethodDelete, url: g.objects("/storage/v1", name, nil)})
	if err = g.failed("deleting", name, g.notFound(ctx, err)); errors.Is(err, ErrNotFound) {
		return nil
	}
	return err
}

// notFound tells an object that is not there from a bucket that is not: the server says the same of both, but for the words.
func (g *GCS) notFound(ctx context.Context, err error) error {
	var refused *refusal
	if !errors.As(err, &refused) || refused.status != http.StatusNotFound {
		return err
	}
	if !g.found.Load() {
		query := url.Values{"maxResults": {"1"}, "fields": {"kind"}}
		if _, missing := g.rest.ask(ctx, request{method: http.MethodGet, url: g.objects("/storage/v1", "", query)}); missing != nil {
			return missing
		}
		g.found.Store(true)
	}
	return fmt.Errorf("%w (%w)", ErrNotFound, refused)
}

func (g *GCS) failed(doing, name string, err error) error {
	if err == nil {
		return nil
	}
	var refused *refusal
	if errors.As(err, &refused) {
		switch {
		case refused.status == http.StatusPreconditionFailed:
			err = ErrExists
		case refused.code == "retentionPolicyNotMet" || refused.code == "objectUnderActiveHold":
			err = fmt.Errorf("%w (%w)", ErrRetained, refused)
		case denies(refused.status):
			err = fmt.Errorf("%w (%w)", ErrDenied, refused)
		}
	}
	return fmt.Errorf("%s %q in %s: %w", doing, name, g, err)
}
