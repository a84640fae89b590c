package objectstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path"
	"strings"
	"time"

	"google.golang.org/api/googleapi"
	"google.golang.org/api/option"
	"google.golang.org/api/storage/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// GCS keeps objects in a bucket of Google Cloud Storage.
type GCS struct {
	transport *gcsTransport
	objects   *storage.ObjectsService
	options   task.GCS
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
	server.uploadsByPost = true
	g := &GCS{transport: &gcsTransport{server: server, login: login, endpoint: endpoint}, options: o}
	if g.objects, err = g.newService(context.Background(), g.transport); err != nil {
		return nil, err
	}
	return g, nil
}

func (g *GCS) newService(ctx context.Context, transport http.RoundTripper) (*storage.ObjectsService, error) {
	service, err := storage.NewService(ctx,
		option.WithHTTPClient(newClient(transport)), option.WithEndpoint(g.transport.endpoint.String()+"/storage/v1/"))
	if err != nil {
		return nil, err
	}
	return service.Objects, nil
}

// gcsTransport authenticates requests and sends them to the configured endpoint.
type gcsTransport struct {
	server   *server
	login    *googleLogin
	endpoint *url.URL
}

func (t *gcsTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	// An upload session URL may name a host that is unreachable from here and must not receive the token.
	r.URL.Scheme, r.URL.Host, r.Host = t.endpoint.Scheme, t.endpoint.Host, ""
	if err := t.login.authorize(r); err != nil {
		if r.Body != nil {
			_ = r.Body.Close()
		}
		return nil, fmt.Errorf("logging in to the store: %w", err)
	}
	return t.server.send(r, func(response *http.Response) (code, message string) {
		failure := &googleapi.Error{}
		if errors.As(googleapi.CheckResponse(response), &failure) && len(failure.Errors) > 0 {
			code = failure.Errors[0].Reason
		}
		// Downloads report errors as plain text.
		return code, cmp.Or(failure.Message, failure.Body[:min(len(failure.Body), 200)])
	})
}

// withoutURL removes the URL from an http.Client error, because an upload session URL grants write access.
func withoutURL(err error) error {
	if failed, ok := errors.AsType[*url.Error](err); ok {
		return failed.Err
	}
	return err
}

// gcsCall runs a call of the generated client with retries.
func gcsCall[T any](ctx context.Context, g *GCS, call func(...googleapi.CallOption) (T, error)) (result T, err error) {
	err = g.transport.server.do(ctx, func() error {
		result, err = call()
		return withoutURL(err)
	})
	return result, err
}

func (g *GCS) String() string {
	return "bucket " + path.Join(g.options.Bucket, g.options.Prefix) + " at " + g.options.Endpoint
}

func (g *GCS) key(name string) string { return path.Join(g.options.Prefix, name) }

// Put implements Store. The server makes the object visible when the upload is finished, under the condition that the name
// is free. An upload that failed is canceled.
func (g *GCS) Put(ctx context.Context, name string, from io.Reader) error {
	stat := func() error {
		_, err := g.uploadID(ctx, name)
		if hasStatus(err, http.StatusNotFound) {
			return ErrNotFound // If it is the bucket that is missing, the upload fails.
		}
		return err
	}
	write := func(from *content) error { return g.write(ctx, name, from) }
	return g.failed("writing", name, putNew(ctx, name, from, stat, write))
}

// Get implements Store.
func (g *GCS) Get(ctx context.Context, name string, offset int64) (io.ReadCloser, error) {
	if err := checkName(name); err != nil {
		return nil, err
	}
	call := g.objects.Get(g.options.Bucket, g.key(name)).Context(ctx)
	if offset > 0 {
		call.Header().Set("Range", fmt.Sprintf("bytes=%d-", offset))
	}
	body, err := readFrom(ctx, g, name, offset, func() (io.ReadCloser, bool, error) {
		response, err := gcsCall(ctx, g, call.Download)
		if err != nil {
			return nil, false, err
		}
		return response.Body, response.StatusCode == http.StatusPartialContent, nil
	})
	return body, g.failed("reading", name, g.notFound(ctx, name, err))
}

// Stat implements Store.
func (g *GCS) Stat(ctx context.Context, name string) (Object, error) {
	if err := checkName(name); err != nil {
		return Object{}, err
	}
	stored, err := gcsCall(ctx, g, g.objects.Get(g.options.Bucket, g.key(name)).Fields("name,size,timeCreated,updated").Context(ctx).Do)
	if err != nil {
		return Object{}, g.failed("looking for", name, g.notFound(ctx, name, err))
	}
	object, err := gcsObject(name, stored)
	return object, g.failed("looking for", name, err)
}

func gcsObject(name string, stored *storage.Object) (object Object, err error) {
	object = Object{Name: name, Size: int64(stored.Size)} //nolint:gosec // Objects are at most 5 TiB.
	// A change of the storage class also sets updated, which would restart the retention.
	if created := cmp.Or(stored.TimeCreated, stored.Updated); created != "" {
		object.Modified, err = time.Parse(time.RFC3339, created)
	}
	return object, err
}

// List implements Store.
func (g *GCS) List(ctx context.Context, prefix string) ([]Object, error) {
	return listAll(ctx, g, prefix)
}

// Walk implements Walker.
func (g *GCS) Walk(ctx context.Context, prefix, from string, visit func(Object) bool) error {
	root := g.options.Prefix
	if root != "" {
		root += "/"
	}
	call := g.objects.List(g.options.Bucket).Prefix(root + prefix).Fields("nextPageToken,items(name,size,timeCreated,updated)").Context(ctx)
	if from != "" {
		call.StartOffset(root + from)
	}
	for {
		page, err := gcsCall(ctx, g, call.Do)
		if err != nil {
			// A bucket that is not there is no empty list.
			return g.failed("listing", prefix, err)
		}
		for _, item := range page.Items {
			object, err := gcsObject(strings.TrimPrefix(item.Name, root), item)
			if err != nil {
				return g.failed("listing", prefix, err)
			}
			if checkName(object.Name) == nil && !visit(object) {
				return nil
			}
		}
		if page.NextPageToken == "" {
			return nil
		}
		call.PageToken(page.NextPageToken)
	}
}

// Delete implements Store.
func (g *GCS) Delete(ctx context.Context, name string) error {
	if err := checkName(name); err != nil {
		return err
	}
	call := g.objects.Delete(g.options.Bucket, g.key(name)).Context(ctx)
	err := g.transport.server.do(ctx, func() error { return withoutURL(call.Do()) })
	if err = g.failed("deleting", name, g.notFound(ctx, name, err)); errors.Is(err, ErrNotFound) {
		return nil
	}
	return err
}

// notFound tells an object that is not there from a bucket that is not: the server says the same of both, but for the words.
func (g *GCS) notFound(ctx context.Context, name string, err error) error {
	if !hasStatus(err, http.StatusNotFound) {
		return err
	}
	// A role on a managed folder allows only listings whose prefix is in that folder.
	list := g.objects.List(g.options.Bucket).Prefix(g.key(name)).MaxResults(1).Fields("kind").Context(ctx)
	if _, missing := gcsCall(ctx, g, list.Do); missing != nil {
		return missing
	}
	return because(ErrNotFound, err)
}

func (g *GCS) failed(doing, name string, err error) error {
	if err == nil {
		return nil
	}
	var refused *refusal
	if errors.As(err, &refused) {
		switch {
		case refused.code == "retentionPolicyNotMet" || refused.code == "objectUnderActiveHold":
			err = fmt.Errorf("%w (%w)", ErrRetained, refused)
		case denies(refused.status):
			err = fmt.Errorf("%w (%w)", ErrDenied, refused)
		}
	}
	return fmt.Errorf("%s %q in %s: %w", doing, name, g, err)
}
