//go:build integration

// Package operator tests the operator against a real kube-apiserver, a real kube-controller-manager and real etcd
// processes. Each test is one situation, with a namespace and operators of its own.
package operator

import (
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"testing"
	"time"

	"github.com/go-logr/logr"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/environment"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/stability"
)

// atOnce is how many tests run at the same time: they wait more than they compute.
const atOnce = "9"

// env is the cluster that all tests of the package share.
var env *environment.Environment

// restartWatcher records the restarts and pod templates of all tests.
var restartWatcher *stability.Watcher

func TestMain(m *testing.M) {
	environment.Isolate()
	os.Exit(run(m))
}

func run(m *testing.M) (code int) {
	flag.Parse()
	chosen := false
	flag.Visit(func(f *flag.Flag) { chosen = chosen || f.Name == "test.parallel" })
	if !chosen {
		_ = flag.Set("test.parallel", atOnce)
	}
	debug.SetGCPercent(400) // There is more memory than there are processors.
	ctrllog.SetLogger(logr.Discard())
	definitions, err := filepath.Abs(filepath.Join(root, "config", "crd", "bases"))
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	env, err = environment.Start(ctx, environment.Options{
		CRDs: []string{definitions}, AuditLog: true,
		Images:          map[string]environment.Runner{"etcd-operator": operatorImage(), "etcd-stable": etcdWithoutVersion()},
		ElectionTimeout: 500 * time.Millisecond, MaxRestartBackOff: 2 * time.Second,
	})
	if err != nil {
		fmt.Fprintln(os.Stderr, "start the environment:", err)
		return 1
	}
	defer func() {
		if err := env.Stop(); err != nil {
			fmt.Fprintln(os.Stderr, "stop the environment:", err)
			code = 1
		}
	}()
	if err := installPolicies(ctx); err != nil {
		fmt.Fprintln(os.Stderr, "install the chart's admission policies:", err)
		return 1
	}
	watching, stop := context.WithCancel(context.Background())
	defer stop()
	if err := changed.watch(watching, env.Config); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	if restartWatcher, err = stability.Watch(watching, env.Config, ""); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	return m.Run()
}
