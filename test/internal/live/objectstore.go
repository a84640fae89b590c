package live

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"strconv"
	"sync"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

// Names of the object store and of what it is used by.
const (
	storeName   = "store"
	storePort   = 7070
	storeRegion = "us-east-1"
	// StoreCredentials is the Secret with the credentials, and StoreCA the one with whom to trust.
	StoreCredentials = "store-credentials"
	StoreCA          = "store-ca"
)

// ObjectStore is versitygw, an S3 server, in a pod of the test's namespace, with a bucket in memory and a certificate of its own
// authority.
type ObjectStore struct {
	// Client reaches the server whether others do or not.
	*minio.Client

	kubernetes *Kubernetes
	secrets    []corev1.Secret
	authority  pki.Authority
	server     *server
	// mutex guards buckets, and the namespaces that their policies allow.
	mutex               sync.Mutex
	buckets, namespaces []string
}

// StartObjectStore starts a server whose objects may take so much, until the test ends.
func (k *Kubernetes) StartObjectStore(capacity resource.Quantity) *ObjectStore {
	k.T.Helper()
	return k.startObjectStore(capacity, storeName)
}

// StartUnreachableObjectStore starts a server that only the test can reach until [ObjectStore.Expose]. Its Service never has
// an endpoint, because a pod can start before kube-proxy has removed one.
func (k *Kubernetes) StartUnreachableObjectStore(capacity resource.Quantity) *ObjectStore {
	k.T.Helper()
	return k.startObjectStore(capacity, "nowhere")
}

func (k *Kubernetes) startObjectStore(capacity resource.Quantity, selected string) *ObjectStore {
	k.T.Helper()
	s := &ObjectStore{kubernetes: k}
	s.certify()
	s.Share(k)
	s.server = storeServer(capacity)
	k.MustCreate(s.server.pod(k.Namespace))
	service := s.server.service(k.Namespace)
	service.Spec.Selector["app"] = selected
	k.MustCreate(service)
	k.waitServes(s.server)
	s.connect()
	return s
}

// certify makes the Secrets: that of the server, and those that its users need.
func (s *ObjectStore) certify() {
	k := s.kubernetes
	k.T.Helper()
	authority, err := pki.NewAuthority("object store", time.Now(), 24*time.Hour)
	if err != nil {
		k.T.Fatal(err)
	}
	server, err := authority.Issue(pki.Request{CommonName: storeName, DNSNames: []string{s.host()}, Server: true, Life: 24 * time.Hour}, time.Now())
	if err != nil {
		k.T.Fatal(err)
	}
	s.authority = authority
	password := rand.Text()
	k.MustCreate(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace, Name: storeName}, Data: map[string][]byte{
		naming.KeyCertificate: server.Certificate, naming.KeyPrivate: server.Key,
		"users.json": fmt.Appendf(nil, `{"accessAccounts": {%q: {"access": %[1]q, "secret": %q, "role": "user"}}}`, storeUser, password),
	}})
	s.secrets = []corev1.Secret{
		{ObjectMeta: metav1.ObjectMeta{Name: StoreCredentials}, Data: map[string][]byte{
			"access-key-id": []byte(storeUser), "secret-access-key": []byte(password),
		}},
		{ObjectMeta: metav1.ObjectMeta{Name: StoreCA}, Data: map[string][]byte{naming.KeyAuthority: authority.Certificate}},
	}
}

func storeServer(capacity resource.Quantity) *server {
	fromSecret := func(variable, key string) corev1.EnvVar {
		return corev1.EnvVar{Name: variable, ValueFrom: &corev1.EnvVarSource{SecretKeyRef: &corev1.SecretKeySelector{
			LocalObjectReference: corev1.LocalObjectReference{Name: StoreCredentials}, Key: key,
		}}}
	}
	const objects, metadata, certificate = "/objects", "/metadata", "/certificate"
	return &server{
		name: storeName, image: os.Getenv("OBJECT_STORE_IMAGE"), port: storePort, health: "/health",
		args: []string{
			"/usr/local/bin/versitygw", "--port", ":" + strconv.Itoa(storePort), "--region", storeRegion, "--health", "/health", "--quiet",
			"--cert", certificate + "/" + naming.KeyCertificate, "--key", certificate + "/" + naming.KeyPrivate,
			"--iam-dir", certificate, "posix", "--sidecar", metadata, objects,
		},
		env: []corev1.EnvVar{{Name: "ROOT_ACCESS_KEY", Value: storeOwner}, fromSecret("ROOT_SECRET_KEY", "secret-access-key")},
		files: map[string]corev1.VolumeSource{
			// Kubernetes makes a file system in memory as large as its limit: it can be full.
			objects:     {EmptyDir: &corev1.EmptyDirVolumeSource{Medium: corev1.StorageMediumMemory, SizeLimit: &capacity}},
			metadata:    {EmptyDir: &corev1.EmptyDirVolumeSource{}},
			certificate: {Secret: &corev1.SecretVolumeSource{SecretName: storeName}},
		},
	}
}

// Share makes the Secrets with the credentials and the authority in a namespace, under the names that Bucket says.
func (s *ObjectStore) Share(k *Kubernetes) {
	k.T.Helper()
	for i := range s.secrets {
		secret := s.secrets[i].DeepCopy()
		secret.Namespace = k.Namespace
		k.MustCreate(secret)
	}
	s.allow(k.Namespace)
}

// Bucket is the store as users describe it, without a prefix. Each name has a bucket with the manual's policy. The other
// methods take that name as the first element of a path.
func (s *ObjectStore) Bucket(name string) *v1alpha1.BackupStore {
	return &v1alpha1.BackupStore{S3: &v1alpha1.S3Store{
		Endpoint: v1alpha1.StoreEndpoint("https://" + s.address()), Bucket: s.bucket(name), Region: storeRegion, PathStyle: true,
		CredentialsSecret: &v1alpha1.SecretName{Name: StoreCredentials}, CASecret: &v1alpha1.SecretName{Name: StoreCA},
	}}
}

func (s *ObjectStore) host() string    { return storeName + "." + s.kubernetes.Namespace + ".svc" }
func (s *ObjectStore) address() string { return net.JoinHostPort(s.host(), strconv.Itoa(storePort)) }

// connect makes the client, which goes to the pod itself.
func (s *ObjectStore) connect() {
	k := s.kubernetes
	k.T.Helper()
	user := s.secrets[0].Data
	client, err := minio.New(s.address(), &minio.Options{
		Creds:  credentials.NewStaticV4(storeOwner, string(user["secret-access-key"]), ""),
		Secure: true, Region: storeRegion, BucketLookup: minio.BucketLookupPath, MaxRetries: 1,
		Transport: &http.Transport{
			TLSClientConfig: &tls.Config{RootCAs: s.authority.Bundle.Pool(), MinVersion: tls.VersionTLS12},
			DialContext:     k.dial(s.server),
		},
	})
	if err != nil {
		k.T.Fatal(err)
	}
	s.Client = client
}

// Expose makes the server reachable through its Service.
func (s *ObjectStore) Expose() {
	k := s.kubernetes
	k.T.Helper()
	k.Eventually("the Service "+storeName+" selects its pod", time.Minute, func(ctx context.Context) error {
		service := &corev1.Service{}
		if err := k.Get(ctx, key(k.Namespace, storeName), service); err != nil {
			return err
		}
		service.Spec.Selector = map[string]string{"app": storeName}
		return k.Update(ctx, service)
	})
}

// Manifest is that of the backup at a path below a prefix.
func (s *ObjectStore) Manifest(prefix, path string) (m snapshot.Manifest) {
	s.kubernetes.T.Helper()
	if err := json.Unmarshal(s.Read(prefix+"/"+path+"/manifest.json"), &m); err != nil {
		s.kubernetes.T.Fatal(err)
	}
	return m
}

// Objects are the names and sizes of the objects below a prefix, parts of unfinished uploads among them.
func (s *ObjectStore) Objects(prefix string) map[string]int64 {
	s.kubernetes.T.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	found := map[string]int64{}
	for object := range s.ListObjects(ctx, s.bucket(prefix), minio.ListObjectsOptions{Recursive: true}) {
		if object.Err != nil {
			s.kubernetes.T.Fatalf("listing the objects below %s: %v", prefix, object.Err)
		}
		found[prefix+"/"+object.Key] = object.Size
	}
	for upload := range s.ListIncompleteUploads(ctx, s.bucket(prefix), "", true) {
		if upload.Err != nil {
			s.kubernetes.T.Fatalf("listing the uploads below %s: %v", prefix, upload.Err)
		}
		found[prefix+"/"+upload.Key+" (unfinished)"] = upload.Size
	}
	return found
}

// Read reads an object.
func (s *ObjectStore) Read(object string) []byte {
	s.kubernetes.T.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	bucket, key := s.Locate(object)
	body, err := s.GetObject(ctx, bucket, key, minio.GetObjectOptions{})
	if err != nil {
		s.kubernetes.T.Fatal(err)
	}
	defer func() { _ = body.Close() }()
	content, err := io.ReadAll(body)
	if err != nil {
		s.kubernetes.T.Fatalf("reading %s: %v", object, err)
	}
	return content
}

// Remove removes an object.
func (s *ObjectStore) Remove(object string) {
	s.kubernetes.T.Helper()
	bucket, key := s.Locate(object)
	if err := s.RemoveObject(context.Background(), bucket, key, minio.RemoveObjectOptions{}); err != nil {
		s.kubernetes.T.Fatalf("removing %s: %v", object, err)
	}
}

func (s *ObjectStore) put(ctx context.Context, object string, content []byte) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	bucket, key := s.Locate(object)
	_, err := s.PutObject(ctx, bucket, key, bytes.NewReader(content), int64(len(content)), minio.PutObjectOptions{DisableMultipart: true})
	return err
}

// Fill leaves no room for anything, until the function that it gives is called.
func (s *ObjectStore) Fill() (empty func()) {
	k := s.kubernetes
	k.T.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	var filling []string
	for size := 16 << 20; size >= 4<<10; {
		object := fmt.Sprintf("filling/%d", len(filling))
		if err := s.put(ctx, object, make([]byte, size)); err != nil {
			if ctx.Err() != nil {
				k.T.Fatalf("filling the object store: %v", err)
			}
			size /= 2
			continue
		}
		filling = append(filling, object)
	}
	return func() {
		k.T.Helper()
		for _, object := range filling {
			s.Remove(object)
		}
	}
}
