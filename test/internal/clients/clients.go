// Package clients runs etcd clients of other projects against the local cluster. Each is configured by its example in
// docs/connecting.md, and otherwise has its defaults.
package clients

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/repository"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// Target is the etcd behind the Service NAME-client, with the certificate in the Secret NAME-client-tls. Its clients stop
// when the test of Kubernetes ends.
type Target struct {
	*live.Kubernetes
	Name string
	// Etcd is the test's own client.
	Etcd *clientv3.Client
}

func (t Target) must(err error) {
	t.T.Helper()
	if err != nil {
		t.T.Fatal(err)
	}
}

func (t Target) inCheckout(path string) string {
	t.T.Helper()
	root, err := repository.Root()
	t.must(err)
	return filepath.Join(root, path)
}

func (t Target) read(path string) string {
	t.T.Helper()
	content, err := os.ReadFile(t.inCheckout(path))
	t.must(err)
	return string(content)
}

// Host returns the name that the clients connect to. It is fully qualified, because these processes have no DNS search path.
func (t Target) Host() string { return t.Name + "-client." + t.Namespace + ".svc.cluster.local" }

// example returns the first code block in a language below a heading of the manual, adapted to the target.
func (t Target) example(heading, language, dir string) string {
	t.T.Helper()
	pages := t.read("docs/patroni.md") + t.read("docs/connecting.md")
	block := regexp.MustCompile("(?s)# " + regexp.QuoteMeta(heading) + "\n.*?```" + language + "\n(.*?)```").FindStringSubmatch(pages)
	if block == nil {
		t.T.Fatalf("the manual has no example for %s", heading)
	}
	return strings.NewReplacer("demo-client.default.svc.cluster.local", t.Host(), "demo-client.default.svc", t.Host(), "/etc/etcd-tls", dir).Replace(block[1])
}

// every calls a function repeatedly until the test ends.
func (t Target) every(pause time.Duration, do func(context.Context)) {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-time.After(pause):
				do(ctx)
			}
		}
	})
	t.T.Cleanup(func() {
		cancel()
		running.Wait()
	})
}

// mount keeps the files of the client Secret in a directory, as the kubelet does for a pod.
func (t Target) mount(dir string) string {
	t.T.Helper()
	version := ""
	update := func(ctx context.Context) error {
		var secret corev1.Secret
		err := t.Get(ctx, client.ObjectKey{Namespace: t.Namespace, Name: t.Name + "-client-tls"}, &secret)
		if err != nil || secret.ResourceVersion == version {
			return err
		}
		version = secret.ResourceVersion
		for name, content := range secret.Data {
			err = errors.Join(err, os.WriteFile(filepath.Join(dir, name), content, 0o600))
		}
		return err
	}
	t.must(update(context.Background()))
	t.every(5*time.Second, func(ctx context.Context) { _ = update(ctx) })
	return dir
}

// command returns a process that ends with the test binary at the latest.
func command(dir string, args ...string) *exec.Cmd {
	return live.HostCommand(dir, append([]string{"setpriv", "--pdeathsig=KILL"}, args...)...)
}

// start starts a process, whose log is kept in build/results/clients. It returns a function that kills it.
func (t Target) start(name string, process *exec.Cmd) (kill func()) {
	t.T.Helper()
	logs := t.inCheckout("build/results/clients")
	t.must(os.MkdirAll(logs, 0o750))
	log, err := os.OpenFile(filepath.Join(logs, t.Namespace+"-"+name+".log"), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	t.must(err)
	defer log.Close()
	if process.Stderr = log; process.Stdout == nil {
		process.Stdout = log
	}
	t.must(process.Start())
	kill = sync.OnceFunc(func() {
		_ = process.Process.Kill()
		_ = process.Wait()
	})
	t.T.Cleanup(kill)
	return kill
}

// Leases returns the IDs of the leases that a connection holds, according to etcd.
func (t Target) Leases(c *Connection) (ids []int64) {
	t.T.Helper()
	if c.leasePrefix == "" {
		return nil
	}
	t.Eventually("reading the leases of "+c.Client, time.Minute, func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
		defer cancel()
		held, err := t.Etcd.Get(ctx, c.leasePrefix, clientv3.WithPrefix())
		for i := 0; err == nil && i < len(held.Kvs); i++ {
			ids = append(ids, held.Kvs[i].Lease)
		}
		return err
	})
	return ids
}

// Works reports whether a connection has written or received an event since a point in time, and holds its lease.
func (t Target) Works(c *Connection, since time.Time) bool {
	seen := c.Since(since)
	return seen.Writes+seen.Events > 0 && (c.leasePrefix == "" || len(t.Leases(c)) > 0)
}

// WaitWorking waits until all connections work.
func (t Target) WaitWorking(connections []*Connection) {
	t.T.Helper()
	began := time.Now()
	for _, c := range connections {
		t.Eventually(c.Client+" works", 90*time.Second, func(context.Context) error {
			if !t.Works(c, began) {
				failures := c.Since(began).Errors
				return errors.New("its last error: " + strings.Join(failures[max(len(failures)-1, 0):], ""))
			}
			return nil
		})
	}
}
