package objectstore

import (
	"bytes"
	"cmp"
	"context"
	"crypto/md5" //nolint:gosec // It is the checksum that the server compares, not one for secrets.
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"path"
	"strings"
	"time"

	"github.com/Azure/azure-sdk-for-go/sdk/azcore"
	"github.com/Azure/azure-sdk-for-go/sdk/azcore/streaming"
	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/blob"
	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/blockblob"
	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/container"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// maxBlocks is what Azure allows (https://learn.microsoft.com/azure/storage/blobs/scalability-targets).
const maxBlocks = 50_000

// Azure keeps objects in a container of Azure Blob Storage, as block blobs.
type Azure struct {
	server  *server
	login   *azureLogin
	options task.Azure
}

// NewAzure prepares access to a container. Nothing is asked of the server yet.
//
// The credentials are the file account-key or sas-token. Without them, the workload identity is used that AZURE_FEDERATED_TOKEN_FILE,
// AZURE_CLIENT_ID, AZURE_TENANT_ID and AZURE_AUTHORITY_HOST name.
func NewAzure(o task.Azure, access Access) (*Azure, error) {
	if o.Account == "" {
		return nil, errors.New("the Azure store has no account: set it")
	}
	o.Endpoint = cmp.Or(o.Endpoint, "https://"+o.Account+".blob.core.windows.net")
	endpoint, err := parseEndpoint("Azure", o.Endpoint, "https://account.blob.core.windows.net", true)
	if err != nil {
		return nil, err
	}
	if o.Prefix, err = parsePrefix("Azure", o.Prefix); err != nil {
		return nil, err
	}
	server, identify, err := connect("Azure store at "+o.Endpoint, access.CA)
	if err != nil {
		return nil, err
	}
	login := &azureLogin{
		url: endpoint.JoinPath(o.Container).String(), account: o.Account, folder: access.CredentialsFolder,
		options: azureOptions(server), identity: &azureIdentity{client: identify},
	}
	return &Azure{server: server, login: login, options: o}, nil
}

func (a *Azure) String() string {
	return "container " + path.Join(a.options.Container, a.options.Prefix) + " at " + a.options.Endpoint
}

// do runs a request with retries. Each attempt uses the current credentials.
func (a *Azure) do(ctx context.Context, request func(*container.Client) error) error {
	return a.server.do(ctx, func() error {
		client, err := a.login.client()
		if err != nil {
			return fmt.Errorf("logging in to the store: %w", &credentialsError{err})
		}
		return request(client)
	})
}

// doBlob is do for a request on one object.
func (a *Azure) doBlob(ctx context.Context, name string, request func(*blockblob.Client) error) error {
	return a.do(ctx, func(c *container.Client) error {
		return request(c.NewBlockBlobClient(path.Join(a.options.Prefix, name)))
	})
}

// Put implements Store. The server makes the object visible when it gets the list of its blocks, under the condition that
// the name is free. Blocks that are in no list cannot be removed; the server does so after a week.
func (a *Azure) Put(ctx context.Context, name string, from io.Reader) error {
	stat := func() error {
		_, err := a.properties(ctx, name)
		return blobNotFound(err)
	}
	write := func(from *content) error { return a.write(ctx, name, from) }
	return a.failed("writing", name, putNew(ctx, name, from, stat, write))
}

func (a *Azure) write(ctx context.Context, name string, from *content) error {
	// Two writers of a name must not take each other's blocks for their own, nor the object.
	upload := rand.Text()
	id := func(number int) string {
		return base64.StdEncoding.EncodeToString(fmt.Appendf(nil, "%s-%05d", upload, number))
	}
	var scope *blob.CPKScopeInfo
	if a.options.EncryptionScope != "" {
		scope = &blob.CPKScopeInfo{EncryptionScope: &a.options.EncryptionScope}
	}
	count, err := inParts(from, from.partSize(maxBlocks), atOnce, func(block part) error {
		switch {
		case len(block.content) == 0:
			return nil
		case block.number > maxBlocks:
			return fmt.Errorf("it has more than the %d blocks that Azure allows", maxBlocks)
		}
		sum := md5.Sum(block.content) //nolint:gosec // As above.
		options := &blockblob.StageBlockOptions{CPKScopeInfo: scope, TransactionalValidation: blob.TransferValidationTypeMD5(sum[:])}
		return a.doBlob(ctx, name, func(b *blockblob.Client) error {
			_, err := b.StageBlock(ctx, id(block.number), streaming.NopCloser(bytes.NewReader(block.content)), options)
			return err
		})
	})
	if err != nil {
		return err
	}
	ids := make([]string, count)
	for i := range ids {
		ids[i] = id(i + 1)
	}
	err = a.doBlob(ctx, name, func(b *blockblob.Client) error {
		_, err := b.CommitBlockList(ctx, ids, &blockblob.CommitBlockListOptions{
			AccessConditions: &blob.AccessConditions{ModifiedAccessConditions: &blob.ModifiedAccessConditions{IfNoneMatch: new(azcore.ETagAny)}},
			HTTPHeaders:      &blob.HTTPHeaders{BlobContentType: new("application/octet-stream")},
			Metadata:         map[string]*string{"Upload": &upload},
			CPKScopeInfo:     scope,
		})
		return err
	})
	if err == nil {
		return nil
	}
	// The commit may have succeeded although its response was lost.
	switch stored, missing := a.properties(ctx, name); {
	case missing != nil:
		return err
	case stored.Metadata["Upload"] != nil && *stored.Metadata["Upload"] == upload:
		return nil
	}
	return because(ErrExists, err)
}

// Get implements Store.
func (a *Azure) Get(ctx context.Context, name string, offset int64) (io.ReadCloser, error) {
	if err := checkName(name); err != nil {
		return nil, err
	}
	body, err := readFrom(ctx, a, name, offset, func() (io.ReadCloser, bool, error) {
		var response blob.DownloadStreamResponse
		err := a.doBlob(ctx, name, func(b *blockblob.Client) (err error) {
			response, err = b.DownloadStream(ctx, &blob.DownloadStreamOptions{Range: blob.HTTPRange{Offset: offset}})
			return err
		})
		return response.Body, response.ContentRange != nil, err
	})
	return body, a.failed("reading", name, blobNotFound(err))
}

// Stat implements Store.
func (a *Azure) Stat(ctx context.Context, name string) (Object, error) {
	if err := checkName(name); err != nil {
		return Object{}, err
	}
	stored, err := a.properties(ctx, name)
	if err != nil {
		return Object{}, a.failed("looking for", name, blobNotFound(err))
	}
	object, err := azureObject(name, stored.ContentLength, stored.LastModified)
	return object, a.failed("looking for", name, err)
}

func (a *Azure) properties(ctx context.Context, name string) (stored blob.GetPropertiesResponse, err error) {
	err = a.doBlob(ctx, name, func(b *blockblob.Client) error {
		stored, err = b.GetProperties(ctx, nil)
		return err
	})
	return stored, err
}

func azureObject(name string, size *int64, modified *time.Time) (Object, error) {
	if size == nil || modified == nil {
		return Object{}, fmt.Errorf("the server returned no size or modification time for %q", name)
	}
	return Object{Name: name, Size: *size, Modified: modified.UTC()}, nil
}

// List implements Store.
func (a *Azure) List(ctx context.Context, prefix string) ([]Object, error) {
	return listAll(ctx, a, prefix)
}

// Walk implements Walker. A server that is too old to start at a name rejects the request.
func (a *Azure) Walk(ctx context.Context, prefix, from string, visit func(Object) bool) error {
	root := a.options.Prefix
	if root != "" {
		root += "/"
	}
	options := &container.ListBlobsFlatOptions{Prefix: new(root + prefix)}
	if from != "" {
		ctx = context.WithValue(ctx, azureStartKey{}, root+from)
	}
	for {
		var page container.ListBlobsFlatResponse
		err := a.do(ctx, func(c *container.Client) (err error) {
			page, err = c.NewListBlobsFlatPager(options).NextPage(ctx)
			return err
		})
		if err != nil {
			return a.failed("listing", prefix, err)
		}
		for _, item := range cmp.Or(page.Segment, &container.BlobFlatListSegment{}).BlobItems {
			if item.Name == nil || item.Properties == nil {
				return a.failed("listing", prefix, errors.New("the server returned a blob without a name or properties"))
			}
			if kind := item.Properties.ResourceType; kind != nil && *kind == "directory" {
				continue // An account with a hierarchical namespace lists its directories too.
			}
			object, err := azureObject(strings.TrimPrefix(*item.Name, root), item.Properties.ContentLength, item.Properties.LastModified)
			if err != nil {
				return a.failed("listing", prefix, err)
			}
			if checkName(object.Name) == nil && !visit(object) {
				return nil
			}
		}
		if options.Marker = page.NextMarker; options.Marker == nil || *options.Marker == "" {
			break
		}
	}
	return nil
}

// Delete implements Store. An object that a policy of immutability protects stays.
func (a *Azure) Delete(ctx context.Context, name string) error {
	if err := checkName(name); err != nil {
		return err
	}
	err := a.doBlob(ctx, name, func(b *blockblob.Client) error {
		_, err := b.Delete(ctx, nil)
		return err
	})
	var refused *refusal
	if errors.As(err, &refused) && strings.HasPrefix(refused.code, "BlobImmutable") {
		err = fmt.Errorf("%w; %s (%w)", ErrRetained, a.retained(ctx, name), refused)
	}
	if errors.Is(blobNotFound(err), ErrNotFound) {
		return nil
	}
	return a.failed("deleting", name, err)
}

// blobNotFound turns the error for a missing blob into [ErrNotFound]. A missing container has another code.
func blobNotFound(err error) error {
	if refused, is := errors.AsType[*refusal](err); is && refused.code == "BlobNotFound" {
		return because(ErrNotFound, err)
	}
	return err
}

// retained tells until when an object has to stay, as far as the server says so.
func (a *Azure) retained(ctx context.Context, name string) string {
	switch stored, err := a.properties(ctx, name); {
	case err != nil:
		return "its expiry is unknown"
	case stored.LegalHold != nil && *stored.LegalHold:
		return "there is a legal hold on it"
	case stored.ImmutabilityPolicyExpiresOn == nil:
		return "its container has an immutability policy"
	default:
		return "it is kept until " + human.Time(*stored.ImmutabilityPolicyExpiresOn)
	}
}

func (a *Azure) failed(doing, name string, err error) error {
	if err == nil {
		return nil
	}
	var refused *refusal
	if errors.As(err, &refused) {
		switch {
		case errors.Is(err, ErrExists):
		case refused.code == "BlobArchived" || refused.code == "BlobBeingRehydrated":
			err = fmt.Errorf("%w (%w)", ErrCold, refused)
		case denies(refused.status):
			err = fmt.Errorf("%w (%w)", ErrDenied, refused)
		}
	}
	return fmt.Errorf("%s %q in %s: %w", doing, name, a, err)
}
