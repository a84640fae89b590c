package objectstore_test

import (
	"bytes"
	"context"
	"errors"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/minio/minio-go/v7"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

// Servers of all makers keep the same promises, as far as they can.
func TestS3Conforms(t *testing.T) {
	t.Parallel()
	for _, name := range storetest.Servers {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			gateway := storetest.StartServer(t, name)
			var leftOut []string
			if name == "rclone" {
				leftOut = append(leftOut, firstCounts)
			}
			conform(t, newS3(t, options(gateway.URL), nil), uploads(t, gateway), leftOut...)
		})
	}
}

// In a bucket whose object lock keeps each version for a day, backups can be written, and hidden by a deletion. What was hidden stays, and its name is
// free.
func TestS3BucketThatKeepsVersions(t *testing.T) {
	t.Parallel()
	gateway := storetest.StartServer(t, "minio")
	client := gateway.Admin(t)
	if err := client.MakeBucket(t.Context(), "locked", minio.MakeBucketOptions{Region: storetest.Region, ObjectLocking: true}); err != nil {
		t.Fatal(err)
	}
	mode, days, unit := minio.Compliance, uint(1), minio.Days
	if err := client.SetBucketObjectLockConfig(t.Context(), "locked", &mode, &days, &unit); err != nil {
		t.Fatal(err)
	}
	o := options(gateway.URL)
	o.Bucket = "locked"
	s, content := newS3(t, o, nil), sample(part+1)
	for range 2 {
		if err := s.Put(t.Context(), "backup", bytes.NewReader(content)); err != nil {
			t.Fatal(err)
		}
		put(t, s, "manifest", "small")
		if get(t, s, "backup") != string(content) {
			t.Fatal(guarantee.Marker + "what is stored is not what was given")
		}
		for _, name := range []string{"manifest", "backup"} {
			if err := s.Delete(t.Context(), name); err != nil {
				t.Fatal(err)
			}
		}
		if names := list(t, s, ""); len(names) > 0 {
			t.Errorf("after the deletion there are %v", names)
		}
	}
	kept := 0
	for version := range client.ListObjects(t.Context(), "locked", minio.ListObjectsOptions{Recursive: true, WithVersions: true}) {
		if version.Err != nil {
			t.Fatal(version.Err)
		}
		if !version.IsDeleteMarker {
			kept++
		}
	}
	if kept != 4 {
		t.Errorf("the bucket has kept %d versions of 4", kept)
	}
}

// behindProxy says to a process of TestS3ThroughAProxy that it is the agent.
const behindProxy = "STORE_BEHIND_PROXY"

// Agents reach a store through the proxy that their environment names. Go reads that once in each process, so this needs one of its own.
func TestS3ThroughAProxy(t *testing.T) {
	if os.Getenv(behindProxy) != "" {
		const directly = "it is asked for without the proxy"
		net.DefaultResolver = &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) {
			return nil, errors.New(directly)
		}}
		s, content := newS3(t, options("http://store.invalid"), nil), string(sample(part+1))
		put(t, s, "a", content)
		if names := list(t, s, ""); strings.Join(names, " ") != "a" || get(t, s, "a") != content {
			t.Errorf("there are %v", names)
		}
		// The server of EKS Pod Identity is on the node.
		token := filepath.Join(t.TempDir(), "token")
		write(t, token, "of the pod")
		for name, value := range map[string]string{
			"AWS_ACCESS_KEY_ID": "", "AWS_SECRET_ACCESS_KEY": "", "AWS_CONTAINER_CREDENTIALS_FULL_URI": "http://identity.invalid", "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE": token,
		} {
			t.Setenv(name, value)
		}
		identified, err := objectstore.NewS3(options("http://store.invalid"), objectstore.Access{})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := identified.List(t.Context(), ""); err == nil || !strings.Contains(err.Error(), "identity.invalid") || !strings.Contains(err.Error(), directly) {
			t.Errorf("the identity: %v", err)
		}
		return
	}
	proxy := storetest.NewProxy(t, storetest.Start(t, "", ""))
	agent := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestS3ThroughAProxy$")
	agent.Env = append(os.Environ(), behindProxy+"=1", "HTTP_PROXY="+proxy.URL, "http_proxy=", "NO_PROXY=", "no_proxy=")
	if said, err := agent.CombinedOutput(); err != nil {
		t.Errorf("%v: %s", err, said)
	}
}
