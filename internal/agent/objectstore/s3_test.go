package objectstore_test

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"log"
	"math/big"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

func options(endpoint string) task.S3 {
	return task.S3{Endpoint: endpoint, Region: storetest.Region, Bucket: storetest.Bucket, Prefix: "some/prefix", PathStyle: true}
}

func newS3(t *testing.T, o task.S3, authority []byte) *objectstore.S3 {
	t.Helper()
	s, err := objectstore.NewS3(o, objectstore.Access{CA: authority})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// uploads are those that were begun and neither completed nor aborted.
func uploads(t *testing.T, gateway *storetest.Gateway) func() []string {
	t.Helper()
	client := gateway.Admin(t)
	return func() (names []string) {
		for u := range client.ListIncompleteUploads(context.Background(), storetest.Bucket, "", true) {
			if u.Err != nil {
				t.Fatal(u.Err)
			}
			names = append(names, u.Key)
		}
		return names
	}
}

func isPart(number string) func(*http.Request) bool {
	return func(r *http.Request) bool {
		return r.Method == http.MethodPut && r.URL.Query().Get("partNumber") == number
	}
}

func endsUpload(r *http.Request) bool {
	return r.Method == http.MethodPost && r.URL.Query().Has("uploadId")
}

// A fault that passes is not noticed; one that stays is an error and leaves nothing.
func TestS3UploadWithFaults(t *testing.T) {
	t.Parallel()
	gateway := storetest.Start(t, "", "")
	proxy := storetest.NewProxy(t, gateway)
	s, left := newS3(t, options(proxy.URL), nil), uploads(t, gateway)
	begins := func(r *http.Request) bool { return r.Method == http.MethodPost && r.URL.Query().Has("uploads") }
	uploadWithFaults(t, s, proxy, left, map[string]faultCase{
		"the upload cannot begin for now":      {begins, storetest.Fault{Status: 503, Code: "SlowDown"}, true},
		"it may not begin":                     {begins, storetest.Fault{Status: 403, Code: "AccessDenied"}, false},
		"a part fails for now":                 {isPart("1"), storetest.Fault{Status: 500, Code: "InternalError"}, true},
		"the connection is cut within a part":  {isPart("1"), storetest.Fault{CutRequest: 1 << 20}, true},
		"the connection is cut within the end": {isPart("2"), storetest.Fault{CutRequest: 500}, true},
		"the answer to a part is lost":         {isPart("2"), storetest.Fault{LoseAnswer: true}, true},
		"the store is full":                    {isPart("2"), storetest.Fault{Status: 507, Code: "QuotaExceeded"}, false},
		"the login expires within":             {isPart("2"), storetest.Fault{Status: 403, Code: "ExpiredToken"}, false},
		"the end is refused":                   {endsUpload, storetest.Fault{Status: 403, Code: "AccessDenied"}, false},
		"the end fails for now":                {endsUpload, storetest.Fault{Status: 200, Code: "InternalError"}, true},
		"the answer to the end is lost":        {endsUpload, storetest.Fault{LoseAnswer: true}, true},
	})
}

func TestS3UploadWithDelays(t *testing.T) {
	objectstore.Impatient(t)
	gateway := storetest.Start(t, "", "")
	proxy := storetest.NewProxy(t, gateway)
	s, left := newS3(t, options(proxy.URL), nil), uploads(t, gateway)
	uploadWithFaults(t, s, proxy, left, map[string]faultCase{
		"a part is slow":        {isPart("1"), storetest.Fault{Delay: 300 * time.Millisecond}, true},
		"a part is never taken": {isPart("1"), storetest.Fault{Delay: 3 * time.Second, CutRequest: 1}, true},
	})
	// A server may take minutes to make one object of all parts. If it were asked again meanwhile, it might never come to an end.
	proxy.Tell(func(r *http.Request) storetest.Fault {
		if endsUpload(r) {
			return storetest.Fault{Delay: 2 * time.Second}
		}
		return storetest.Fault{}
	})
	if put(t, s, "slow", string(sample(part+1))); proxy.Faults() != 1 {
		t.Errorf("it was asked %d times to end the upload", proxy.Faults())
	}
	// An object of one part has only one answer to lose.
	proxy.Tell(func(r *http.Request) storetest.Fault {
		return storetest.Fault{LoseAnswer: r.Method == http.MethodPut && proxy.Faulted == 0}
	})
	if put(t, s, "small", "content"); get(t, s, "small") != "content" || proxy.Faults() != 1 {
		guarantee.Violated(t, "it is %q after %d faults", get(t, s, "small"), proxy.Faults())
	}
}

// Backblaze B2 and Alibaba OSS refuse to write under a condition, each in its way. Objects do not change there either.
func TestS3ServersWithoutConditions(t *testing.T) {
	t.Parallel()
	gateway := storetest.Start(t, "", "")
	for provider, status := range map[string]int{"Backblaze": http.StatusNotImplemented, "Alibaba": http.StatusBadRequest} {
		proxy := storetest.NewProxy(t, gateway)
		proxy.Tell(func(r *http.Request) storetest.Fault {
			if r.Header.Get("If-None-Match") == "" {
				return storetest.Fault{}
			}
			return storetest.Fault{Status: status, Code: "NotImplemented", Message: "A header you provided implies functionality that is not implemented"}
		})
		s := newS3(t, options(proxy.URL), nil)
		for name, content := range map[string]string{provider + "/small": "a", provider + "/big": string(sample(part + 1))} {
			put(t, s, name, content)
			if err := s.Put(t.Context(), name, strings.NewReader("other")); !errors.Is(err, objectstore.ErrExists) || get(t, s, name) != content {
				t.Errorf("%s: the second write: %v", name, err)
			}
		}
		late := readerFunc(func([]byte) (int, error) {
			put(t, s, provider+"/race", "first")
			return 0, io.EOF
		})
		if err := s.Put(t.Context(), provider+"/race", io.MultiReader(bytes.NewReader(sample(part+5)), late)); !errors.Is(err, objectstore.ErrExists) || get(t, s, provider+"/race") != "first" {
			t.Errorf("%s: a writer that ends later: %v", provider, err)
		}
		if proxy.Faults() != 1 {
			t.Errorf("%s was asked %d times for what it does not know", provider, proxy.Faults())
		}
	}
}

// Amazon is asked where the endpoint says, and for the region of that. Buckets with a dot would not match the server's certificate as part of its name.
func TestS3AddressesAtAmazon(t *testing.T) {
	t.Parallel()
	for endpoint, want := range map[string]string{
		"https://s3.eu-central-1.amazonaws.com":                 "https://backups.s3.eu-central-1.amazonaws.com/a eu-central-1",
		"https://s3.dualstack.eu-central-1.amazonaws.com":       "https://backups.s3.dualstack.eu-central-1.amazonaws.com/a eu-central-1",
		"https://s3-fips.us-gov-west-1.amazonaws.com":           "https://backups.s3-fips.us-gov-west-1.amazonaws.com/a us-gov-west-1",
		"https://s3.cn-north-1.amazonaws.com.cn":                "https://backups.s3.cn-north-1.amazonaws.com.cn/a cn-north-1",
		"https://s3.us-west-004.backblazeb2.com":                "https://backups.s3.us-west-004.backblazeb2.com/a us-east-1",
		"https://bucket.vpce-1.s3.eu-west-1.vpce.amazonaws.com": "https://backups.bucket.vpce-1.s3.eu-west-1.vpce.amazonaws.com/a eu-west-1",
		"https://s3.eu-central-1.amazonaws.com etcd.prod":       "https://s3.eu-central-1.amazonaws.com/etcd.prod/a eu-central-1",
	} {
		endpoint, bucket, _ := strings.Cut(endpoint, " ")
		s := newS3(t, task.S3{Endpoint: endpoint, Region: "us-east-1", Bucket: cmp.Or(bucket, "backups")}, nil)
		address, err := s.Address(t.Context(), "a")
		if err != nil {
			t.Fatal(err)
		}
		region := strings.Split(address.Query().Get("X-Amz-Credential"), "/")[2]
		if address.RawQuery = ""; address.String()+" "+region != want {
			t.Errorf("%s: it is asked at %s for the region %s, and not %s", endpoint, address, region, want)
		}
	}
}

func TestS3WrongRegion(t *testing.T) {
	t.Parallel()
	server := serverOf(t, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("X-Amz-Bucket-Region", "eu-central-1")
		w.WriteHeader(http.StatusBadRequest)
		if r.Method == http.MethodGet {
			_, _ = io.WriteString(w, `<Error><Code>AuthorizationHeaderMalformed</Code><Message>the region is wrong</Message><Region>eu-central-1</Region></Error>`)
		}
	})
	s := newS3(t, options(server), nil)
	_, listed := s.List(t.Context(), "")
	for _, err := range []error{listed, s.Put(t.Context(), "a", strings.NewReader("b"))} {
		if err == nil || !strings.Contains(err.Error(), "the bucket is in region eu-central-1, but the store's region is us-east-1: correct the region") {
			t.Errorf("the error is %v", err)
		}
	}
}

// S3 takes at most 10,000 parts. A backup that would need more of 5 MiB is sent in larger ones. Parts are sent side by side.
func TestS3Parts(t *testing.T) {
	t.Parallel()
	proxy := storetest.NewProxy(t, storetest.Start(t, "", ""))
	s, content := newS3(t, options(proxy.URL), nil), sample(12<<20)
	for size, want := range map[int64]int64{48 << 30: part, 100 << 30: 11 << 20} {
		var first int64
		var came []time.Time
		proxy.Tell(func(r *http.Request) storetest.Fault {
			if !r.URL.Query().Has("partNumber") {
				return storetest.Fault{}
			}
			if came = append(came, time.Now()); r.URL.Query().Get("partNumber") == "1" {
				first = r.ContentLength
			}
			if len(came) > 1 {
				return storetest.Fault{}
			}
			return storetest.Fault{Delay: 3 * time.Second}
		})
		name := fmt.Sprint("parts-", size)
		if err := s.Put(t.Context(), name, long{bytes.NewReader(content), size}); err != nil {
			t.Fatal(err)
		}
		if proxy.Tell(nil); first != want || get(t, s, name) != string(content) {
			t.Errorf("of content of up to %d bytes the first part has %d, want %d", size, first, want)
		}
		if between := came[1].Sub(came[0]); between > 3*time.Second {
			t.Errorf("the second part waited for the first: it came %s later", between)
		}
	}
}

// long is content that may be as long as it says.
type long struct {
	io.Reader
	size int64
}

func (l long) Size() int64 { return l.size }

// Whoever has reached a server waits for it to come back; whoever has not is told soon.
func TestS3ServerThatIsAway(t *testing.T) {
	t.Parallel()
	proxy := storetest.NewProxy(t, storetest.Start(t, "", ""))
	busy := func(times int) func(*http.Request) storetest.Fault {
		return func(*http.Request) storetest.Fault {
			if proxy.Faulted >= times {
				return storetest.Fault{}
			}
			return storetest.Fault{Status: http.StatusServiceUnavailable, Code: "SlowDown"}
		}
	}
	s := newS3(t, options(proxy.URL), nil)
	proxy.Tell(busy(1000))
	if _, err := s.List(t.Context(), ""); err == nil || !strings.Contains(err.Error(), "the last of 5 attempts") {
		t.Errorf("before it has ever answered: %v", err)
	}
	proxy.Tell(nil)
	list(t, s, "")
	proxy.Tell(busy(7))
	if put(t, s, "a", "b"); proxy.Faults() != 7 {
		t.Errorf("it was busy %d times", proxy.Faults())
	}
	proxy.Tell(busy(1000))
	began := time.Now()
	if _, err := s.List(t.Context(), ""); err == nil || time.Since(began) < 3*time.Second || time.Since(began) > time.Minute {
		t.Errorf("after %s: %v", time.Since(began), err)
	}
}

// A server that is silent in the middle of an object ends the reading, which can begin there anew.
func TestS3DownloadThatStalls(t *testing.T) {
	objectstore.Impatient(t)
	proxy := storetest.NewProxy(t, storetest.Start(t, "", ""))
	s, content := newS3(t, options(proxy.URL), nil), sample(1<<20)
	put(t, s, "object", string(content))
	proxy.Tell(func(*http.Request) storetest.Fault { return storetest.Fault{StallResponse: 1000} })
	body, err := s.Get(t.Context(), "object", 0)
	if err != nil {
		t.Fatal(err)
	}
	defer body.Close()
	got, err := io.ReadAll(body)
	if err == nil || !strings.Contains(err.Error(), "the server did not respond for 600ms") || !bytes.Equal(got, content[:1000]) {
		t.Errorf("%d bytes, %v", len(got), err)
	}
}

func TestS3DownloadThatIsCut(t *testing.T) {
	t.Parallel()
	gateway := storetest.Start(t, "", "")
	proxy := storetest.NewProxy(t, gateway)
	s := newS3(t, options(proxy.URL), nil)
	content := sample(1 << 20)
	put(t, s, "object", string(content))
	proxy.Tell(func(*http.Request) storetest.Fault { return storetest.Fault{CutResponse: 1000} })
	body, err := s.Get(t.Context(), "object", 0)
	if err != nil {
		t.Fatal(err)
	}
	defer body.Close()
	got, err := io.ReadAll(body)
	if err == nil || len(got) > 1000 || !bytes.HasPrefix(content, got) {
		t.Errorf("%d bytes, %v", len(got), err)
	}
}

// Delete refuses an object that object lock protects, and the error says until when.
func TestS3ObjectLock(t *testing.T) {
	t.Parallel()
	gateway := storetest.Start(t, "", "")
	client := gateway.Admin(t)
	if err := client.MakeBucket(t.Context(), "locked", minio.MakeBucketOptions{Region: storetest.Region, ObjectLocking: true}); err != nil {
		t.Fatal(err)
	}
	o := options(gateway.URL)
	o.Bucket = "locked"
	s := newS3(t, o, nil)
	for _, name := range []string{"kept", "held", "free"} {
		put(t, s, name, name)
	}
	mode, until := minio.Compliance, time.Now().Add(time.Hour).Truncate(time.Second).UTC()
	if err := client.PutObjectRetention(t.Context(), o.Bucket, o.Prefix+"/kept", minio.PutObjectRetentionOptions{Mode: &mode, RetainUntilDate: &until}); err != nil {
		t.Fatal(err)
	}
	on := minio.LegalHoldEnabled
	if err := client.PutObjectLegalHold(t.Context(), o.Bucket, o.Prefix+"/held", minio.PutObjectLegalHoldOptions{Status: &on}); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{"kept": "it is kept until " + until.Format(time.RFC3339), "held": "there is a legal hold on it"} {
		if err := s.Delete(t.Context(), name); !errors.Is(err, objectstore.ErrRetained) || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), `deleting "`+name+`"`) {
			t.Errorf("deleting what is %s: %v", name, err)
		}
	}
	if err := s.Delete(t.Context(), "free"); err != nil {
		t.Error(err)
	}
	if names := list(t, s, ""); strings.Join(names, " ") != "held kept" {
		t.Errorf("there are %v", names)
	}
}

// A bucket with object lock wants checksums that others need not take the time for.
func TestS3WantsMD5(t *testing.T) {
	t.Parallel()
	gateway := storetest.Start(t, "", "")
	proxy := storetest.NewProxy(t, gateway)
	s := newS3(t, options(proxy.URL), nil)
	content := sample(2*part + 1)
	uploads := func(r *http.Request) bool { return r.Method == http.MethodPut }
	plain := 0
	proxy.Tell(func(r *http.Request) storetest.Fault {
		if uploads(r) && r.Header.Get("Content-Md5") == "" {
			plain++
		}
		return storetest.Fault{}
	})
	put(t, s, "without", string(content))
	if plain != 3 {
		t.Errorf("of 3 parts %d came without MD5", plain)
	}
	// Amazon S3 words its answer differently for parts and for objects of one piece.
	for what, content := range map[string][]byte{"Part": content, "Object": []byte("small")} {
		s := newS3(t, options(proxy.URL), nil)
		refused := 0
		proxy.Tell(func(r *http.Request) storetest.Fault {
			if !uploads(r) || r.Header.Get("Content-Md5") != "" {
				return storetest.Fault{}
			}
			refused++
			return storetest.Fault{
				Status: http.StatusBadRequest, Code: "InvalidRequest",
				Message: "Content-MD5 OR x-amz-checksum- HTTP header is required for Put " + what + " requests with Object Lock parameters",
			}
		})
		put(t, s, what, string(content))
		put(t, s, what+"-again", string(content))
		proxy.Tell(nil)
		// Parts that are sent at the same time are refused each.
		if get(t, s, what) != string(content) || refused < 1 || refused > 2 {
			t.Errorf("%s: the server had to ask %d times", what, refused)
		}
	}
}

// The server is asked to encrypt objects of one part and of several.
func TestS3ServerSideEncryption(t *testing.T) {
	t.Parallel()
	proxy := storetest.NewProxy(t, storetest.Start(t, "", ""))
	for encryption, key := range map[string]string{"AES256": "", "aws:kms": "a-key"} {
		o := options(proxy.URL)
		o.Encryption, o.KMSKey, o.Prefix = encryption, key, strings.ReplaceAll(encryption, ":", "-")
		s := newS3(t, o, nil)
		asked := 0
		proxy.Tell(func(r *http.Request) storetest.Fault {
			begins := r.Method == http.MethodPost && r.URL.Query().Has("uploads") || r.Method == http.MethodPut && !r.URL.Query().Has("partNumber")
			if begins && r.Header.Get("X-Amz-Server-Side-Encryption") == encryption && r.Header.Get("X-Amz-Server-Side-Encryption-Aws-Kms-Key-Id") == key {
				asked++
			}
			return storetest.Fault{}
		})
		put(t, s, "small", "a")
		put(t, s, "big", string(sample(part+1)))
		if proxy.Tell(nil); asked != 2 {
			t.Errorf("%s was asked for with %d of 2 objects", encryption, asked)
		}
	}
}

// The token of the pod's service account is exchanged for keys that the store takes.
func TestS3WebIdentity(t *testing.T) {
	exchanges, session := 0, ""
	busy := true
	sts := serverOf(t, func(w http.ResponseWriter, r *http.Request) {
		if busy {
			busy = false
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		exchanges++
		for name, want := range map[string]string{"Action": "AssumeRoleWithWebIdentity", "RoleArn": "arn:aws:iam::1:role/backups", "WebIdentityToken": "of the pod"} {
			if got := r.FormValue(name); got != want {
				t.Errorf("%s is %q, not %q", name, got, want)
			}
		}
		_, _ = io.WriteString(w, `<AssumeRoleWithWebIdentityResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/"><AssumeRoleWithWebIdentityResult><Credentials>
			<AccessKeyId>`+storetest.AccessKey+`</AccessKeyId><SecretAccessKey>`+storetest.SecretKey+`</SecretAccessKey><SessionToken>`+session+`</SessionToken>
			<Expiration>`+time.Now().Add(time.Hour).UTC().Format(time.RFC3339)+`</Expiration></Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>`)
	})
	token := filepath.Join(t.TempDir(), "token")
	write(t, token, "of the pod")
	for name, value := range map[string]string{
		"AWS_ACCESS_KEY_ID": "", "AWS_SECRET_ACCESS_KEY": "", "AWS_WEB_IDENTITY_TOKEN_FILE": token, "AWS_ROLE_ARN": "arn:aws:iam::1:role/backups", "AWS_ENDPOINT_URL_STS": sts,
	} {
		t.Setenv(name, value)
	}
	s, err := objectstore.NewS3(options(storetest.Start(t, "", "").URL), objectstore.Access{})
	if err != nil {
		t.Fatal(err)
	}
	put(t, s, "a", "b")
	if content := get(t, s, "a"); content != "b" || exchanges != 1 {
		t.Errorf("it is %q after %d exchanges", content, exchanges)
	}

	// versitygw does not know the tokens of sessions that it did not begin.
	session = "session"
	var shown string
	s, err = objectstore.NewS3(options(serverOf(t, func(w http.ResponseWriter, r *http.Request) {
		shown = r.Header.Get("X-Amz-Security-Token")
		_, _ = io.WriteString(w, `<ListBucketResult xmlns="http://s3.amazonaws.com/doc/2006-03-01/"></ListBucketResult>`)
	})), objectstore.Access{})
	if err != nil {
		t.Fatal(err)
	}
	if names := list(t, s, ""); len(names) > 0 || shown != session {
		t.Errorf("the token of the session is %q, not %q; listed: %v", shown, session, names)
	}
}

// EKS Pod Identity serves keys to whoever shows the pod's token.
func TestS3PodIdentity(t *testing.T) {
	token := filepath.Join(t.TempDir(), "token")
	write(t, token, "of the pod")
	identity := serverOf(t, func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "of the pod" || r.URL.Path != "/v1/credentials" {
			w.WriteHeader(http.StatusForbidden)
			return
		}
		_, _ = io.WriteString(w, `{"AccessKeyId": "`+storetest.AccessKey+`", "SecretAccessKey": "`+storetest.SecretKey+`", "Token": "",
			"Expiration": "`+time.Now().Add(time.Hour).UTC().Format(time.RFC3339)+`"}`)
	})
	for name, value := range map[string]string{
		"AWS_ACCESS_KEY_ID": "", "AWS_SECRET_ACCESS_KEY": "", "AWS_WEB_IDENTITY_TOKEN_FILE": "",
		"AWS_CONTAINER_CREDENTIALS_FULL_URI": identity + "/v1/credentials", "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE": token,
	} {
		t.Setenv(name, value)
	}
	s, err := objectstore.NewS3(options(storetest.Start(t, "", "").URL), objectstore.Access{})
	if err != nil {
		t.Fatal(err)
	}
	put(t, s, "a", "b")
	if content := get(t, s, "a"); content != "b" {
		t.Errorf("it is %q", content)
	}
}

// certificate is one for 127.0.0.1 that signs itself, as files and as PEM.
func certificate(t *testing.T) (certificate, key string, ca []byte) {
	t.Helper()
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), NotAfter: time.Now().Add(time.Hour), IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}, IsCA: true, BasicConstraintsValid: true,
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, &private.PublicKey, private)
	if err != nil {
		t.Fatal(err)
	}
	encoded, err := x509.MarshalPKCS8PrivateKey(private)
	if err != nil {
		t.Fatal(err)
	}
	folder := t.TempDir()
	certificate, key = filepath.Join(folder, "tls.crt"), filepath.Join(folder, "tls.key")
	ca = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
	write(t, certificate, string(ca))
	write(t, key, string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: encoded})))
	return certificate, key, ca
}

func write(t *testing.T, path, content string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
}

// TestS3ByTheOtherScheme: https:// for a server without TLS, and http:// for one with it.
func TestS3ByTheOtherScheme(t *testing.T) {
	t.Parallel()
	answer := http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("a request has come through") })
	plain, secure := httptest.NewServer(answer), httptest.NewUnstartedServer(answer)
	secure.Config.ErrorLog = log.New(io.Discard, "", 0)
	secure.StartTLS()
	t.Cleanup(plain.Close)
	t.Cleanup(secure.Close)
	for endpoint, want := range map[string]string{
		strings.Replace(plain.URL, "http://", "https://", 1):  "endpoint must start with http://",
		strings.Replace(secure.URL, "https://", "http://", 1): "endpoint must start with https://",
	} {
		if err := newS3(t, options(endpoint), nil).Put(t.Context(), "a", strings.NewReader("b")); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", endpoint, err, want)
		}
	}
}

func TestS3WithACustomCA(t *testing.T) {
	t.Parallel()
	file, key, ca := certificate(t)
	gateway := storetest.Start(t, file, key)
	o := options(gateway.URL)
	withACustomCA(t, newS3(t, o, nil), func() objectstore.Store { return newS3(t, o, ca) })
	// Parts go without checksums there.
	s, content := newS3(t, o, ca), sample(part+1)
	put(t, s, "big", string(content))
	if get(t, s, "big") != string(content) {
		guarantee.Violated(t, "what is stored is not what was given")
	}
}

// withACustomCA checks that a store's server is known by the CA that was given, and only by that.
func withACustomCA(t *testing.T, without objectstore.Store, with func() objectstore.Store) {
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	var unknown x509.UnknownAuthorityError
	if err := without.Put(ctx, "a", strings.NewReader("b")); !errors.As(err, &unknown) || !strings.Contains(err.Error(), "put its certificate into a Secret and set caSecret") {
		t.Errorf("without the CA: %v", err)
	}
	s := with()
	put(t, s, "a", "b")
	if content := get(t, s, "a"); content != "b" {
		t.Errorf("it is %q", content)
	}
}

// Credentials are read anew from their files for each request.
func TestS3CredentialsFromFiles(t *testing.T) {
	gateway := storetest.Start(t, "", "")
	folder := t.TempDir()
	t.Setenv("AWS_ACCESS_KEY_ID", "")
	s, err := objectstore.NewS3(options(gateway.URL), objectstore.Access{CredentialsFolder: folder})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := s.List(t.Context(), ""); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("without files: %v", err)
	}
	write(t, filepath.Join(folder, "access-key-id"), storetest.AccessKey)
	write(t, filepath.Join(folder, "secret-access-key"), "wrong")
	if _, err := s.List(t.Context(), ""); minio.ToErrorResponse(err).Code != "" || !errors.Is(err, objectstore.ErrDenied) || !strings.Contains(err.Error(), "signature") {
		t.Errorf("with a wrong key: %v", err)
	}
	write(t, filepath.Join(folder, "secret-access-key"), storetest.SecretKey+"\n")
	put(t, s, "a", "b")
}

func TestS3OptionsThatCannotWork(t *testing.T) {
	t.Parallel()
	for want, o := range map[string]task.S3{
		`the endpoint "s3.example.com" of the S3 store is not a valid server URL; use the form https://s3.example.com`: {Endpoint: "s3.example.com", Bucket: "b"},
		`the endpoint "https://h/path" of the S3 store is not a valid server URL; use the form https://s3.example.com`: {Endpoint: "https://h/path", Bucket: "b"},
		`the encryption "rot13" of the S3 store is unknown; use AES256, aws:kms or none`:                               {Endpoint: "https://h", Bucket: "b", Encryption: "rot13"},
	} {
		if _, err := objectstore.NewS3(o, objectstore.Access{}); err == nil || err.Error() != want {
			t.Errorf("%+v: %v", o, err)
		}
	}
	if _, err := objectstore.NewS3(task.S3{Endpoint: "https://h", Bucket: "b"}, objectstore.Access{CA: []byte("x")}); err == nil ||
		err.Error() != "the CA of the S3 store at https://h contains no PEM certificate" {
		t.Errorf("a CA without a certificate: %v", err)
	}
	if _, err := objectstore.NewS3(task.S3{Endpoint: "https://h", Bucket: "b", Prefix: "a/../b"}, objectstore.Access{}); err == nil || !strings.Contains(err.Error(), `"a/../b" cannot be`) {
		t.Errorf("a prefix that leaves the bucket: %v", err)
	}
}
