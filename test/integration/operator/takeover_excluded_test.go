//go:build integration

package operator

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// prepareExcludedMember slows the disk of demo-2 down until the operator takes that member out of the client Service.
func (s *scene) prepareExcludedMember(release string) {
	s.running(3)
	s.sealed()
	s.put("written/then", "by "+release)
	w, speedUp := s.write(), s.delayDatabaseWrites("demo-2")
	s.clientServiceSelects("demo-0-0", "demo-1-0")
	speedUp()
	w.finish()
}

// checkExcludedMember checks that the member stays out of the client Service until its disk has been fast for long enough.
func (s *scene) checkExcludedMember(release string) {
	clock := s.takeOver(release, func() {})
	s.clientServiceSelects("demo-0-0", "demo-1-0")
	before := s.pods()
	clock.jump(state.DiskRecovery)
	s.clientServiceSelects("demo-0-0", "demo-1-0", "demo-2-0")
	s.availableWith(3)
	s.expectSamePods(before)
	s.holds("written/then", "by "+release)
}

func (s *scene) clientServiceSelects(want ...string) {
	s.Helper()
	s.eventually(fmt.Sprint("the client Service selects ", want), patience, func() error {
		service := &corev1.Service{}
		s.get("demo-client", service)
		var selected []string
		for name, pod := range s.pods() {
			if labels.SelectorFromSet(service.Spec.Selector).Matches(labels.Set(pod.Labels)) {
				selected = append(selected, name)
			}
		}
		if slices.Sort(selected); !slices.Equal(selected, want) {
			return fmt.Errorf("it selects %v", selected)
		}
		return nil
	})
}

// delayDatabaseWrites delays each page that a member writes to its database, with strace. Members in this environment never call fdatasync.
func (s *scene) delayDatabaseWrites(member string) (end func()) {
	s.Helper()
	processes, _ := filepath.Glob("/proc/[0-9]*")
	found := slices.IndexFunc(processes, func(process string) bool {
		line, _ := os.ReadFile(process + "/cmdline") // A process that has ended has none.
		return bytes.Contains(line, []byte("--name="+member+"\x00")) && bytes.Contains(line, []byte("."+s.namespace+"."))
	})
	if found < 0 {
		s.Fatalf("member %s has no process", member)
	}
	ctx, cancel := context.WithCancel(s.Context())
	tracer := exec.CommandContext(ctx, "strace", "-f", "-qq", "-o", os.DevNull, "-e", "trace=pwrite64",
		"-e", "inject=pwrite64:delay_exit=100000", "-p", filepath.Base(processes[found]))
	tracer.Cancel, tracer.WaitDelay = func() error { return tracer.Process.Signal(syscall.SIGTERM) }, 3*time.Second
	if err := tracer.Start(); err != nil {
		s.Fatal(err)
	}
	return func() {
		cancel()
		_ = tracer.Wait() // It ends by the signal.
	}
}
