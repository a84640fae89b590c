package snapshot

import (
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/loopback"
)

// A trial of 10.3 GB with 10 million keys takes a processor for two minutes, of which it may have a tenth.
func TestTheTimeOfATrial(t *testing.T) {
	for megabytes, least := range map[int64]time.Duration{1: time.Minute, 10_300: 20 * time.Minute} {
		if limit := scratchLimit(megabytes * 1_000_000); limit < least {
			t.Errorf("%d MB have %s, and need %s", megabytes, limit, least)
		}
	}
}

// An etcd that ends says why. One that is killed cannot say it: the agent does.
func TestWhyATrialsEtcdEnded(t *testing.T) {
	address, release, err := loopback.Reserve()
	if err != nil {
		t.Fatal(err)
	}
	defer release()
	for script, says := range map[string]string{
		"echo first; echo the last word; exit 1": "etcd exited when started on the restored backup: the last word",
		"kill -9 $$":                             "its etcd was killed, probably for lack of memory: it needs 64 MiB plus 512 bytes for each key; increase agent.resources",
	} {
		program := filepath.Join(t.TempDir(), "etcd")
		if err := os.WriteFile(program, []byte("#!/bin/sh\n"+script+"\n"), 0o700); err != nil {
			t.Fatal(err)
		}
		if _, _, err := start(t.Context(), program, t.TempDir(), "http://"+address, "http://"+address, time.Minute); err == nil || err.Error() != says {
			t.Errorf("%s: %v", script, err)
		}
	}
}

// Whoever compares what an etcd has does not wait for one that has ended.
func TestATrialsEtcdThatEndsLater(t *testing.T) {
	address, release, err := loopback.Reserve()
	if err != nil {
		t.Fatal(err)
	}
	defer release()
	program := filepath.Join(t.TempDir(), "etcd")
	script := fmt.Sprintf("#!/bin/sh\nENDS_AT=%s exec %s -test.run 'TestListenAndEnd$'\n", address, os.Args[0])
	if err := os.WriteFile(program, []byte(script), 0o700); err != nil {
		t.Fatal(err)
	}
	running, end, err := start(t.Context(), program, t.TempDir(), "http://"+address, "http://"+address, time.Minute)
	if err != nil {
		t.Fatal(err)
	}
	defer end()
	if _, err := compare(running, Manifest{}, "http://"+address, time.Minute); err == nil || !strings.Contains(context.Cause(running).Error(), "was killed") {
		t.Errorf("it is %v, since %v", err, context.Cause(running))
	}
}

// TestListenAndEnd is such an etcd: it is killed when it is asked for the first time.
func TestListenAndEnd(t *testing.T) {
	address := os.Getenv("ENDS_AT")
	if address == "" {
		t.Skip("it is run by TestATrialsEtcdThatEndsLater")
	}
	listener, err := net.Listen("tcp", address)
	if err == nil {
		_, err = listener.Accept()
	}
	if err == nil {
		err = syscall.Kill(os.Getpid(), syscall.SIGKILL)
	}
	t.Fatal(err)
}
