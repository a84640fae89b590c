//go:build integration

package operator

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/subprocess"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/environment"
)

// rehearsalStore is the variable with the directory of the store that both Kubernetes clusters use.
const rehearsalStore = "REHEARSAL_STORE"

// newSite starts an operator in the namespace that both Kubernetes clusters have. It returns the directory of the store's volume.
func newSite(t *testing.T) (*scene, *skewed, string) {
	env.MakeNamespace(t, "rehearsed")
	s, clock := newSceneIn(t, "rehearsed"), &skewed{}
	s.operateWith(operatorOptions{now: clock.now})
	s.store()
	directory := s.storeDirectory()
	return s, clock, directory
}

func (s *scene) storeDirectory() string {
	pvc := &corev1.PersistentVolumeClaim{}
	s.get("backups", pvc)
	return env.VolumeFolder(pvc)
}

// noticesTheOtherSite makes the periodic check of the store due until it reports the other cluster.
func (s *scene) noticesTheOtherSite(clock *skewed) {
	s.Helper()
	// With a clock that is ahead, the new Job would seem to have timed out.
	clock.jump(-10 * time.Minute)
	// It only triggers a reconcile.
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup.Retention = &v1alpha1.BackupRetention{KeepLast: 9} })
	s.says("DataContinued", v1alpha1.ReasonEarlierDataFound, "An original and its copy")
	clock.jump(10 * time.Minute)
}

// The copy runs in a child process, with its own API server and nodes.
func TestRehearsal_DoesNotDecideForProduction(t *testing.T) {
	t.Parallel()
	s, clock, directory := newSite(t)
	s.create(s.demo(1, continuesLatest))
	s.backUpValue("production")

	runtime.LockOSThread() // The process ends with the thread that has started it.
	defer runtime.UnlockOSThread()
	child := exec.CommandContext(t.Context(), "/proc/self/exe", "-test.run=^TestRehearsal_OtherSite$", "-test.v")
	child.Env, child.SysProcAttr = append(environment.Separate(os.Environ()), rehearsalStore+"="+directory), subprocess.KillWithParent()
	input, errIn := child.StdinPipe()
	output, errOut := child.StdoutPipe()
	if err := errors.Join(errIn, errOut, child.Start()); err != nil {
		t.Fatal(err)
	}
	for lines := bufio.NewScanner(output); lines.Scan(); {
		if t.Log(lines.Text()); lines.Text() == "copied" {
			s.noticesTheOtherSite(clock)
			_ = input.Close()
		}
	}
	if err := child.Wait(); err != nil {
		t.Fatal(err)
	}
	s.followAdvice(v1alpha1.ReasonEarlierDataFound, "--continue "+s.recreate(continuesLatest))
	s.holds("key", "production")
}

func TestRehearsal_OtherSite(t *testing.T) {
	shared := os.Getenv(rehearsalStore)
	if shared == "" {
		t.Skip("TestRehearsal_DoesNotDecideForProduction runs it")
	}
	s, clock, directory := newSite(t)
	if err := errors.Join(os.MkdirAll(directory, 0o777), syscall.Mount(shared, directory, "", syscall.MS_BIND, "")); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = syscall.Unmount(directory, syscall.MNT_DETACH) }()
	s.create(s.demo(1, continuesLatest))
	s.backUpValue("copy")
	s.eventually("the copy has recorded its origin", patience, func() error {
		if c := s.cluster(); c.Status.Recovery.Timeline != catalog.TimelineID(c) {
			return unmet(summary(c))
		}
		return nil
	})
	fmt.Println("copied")
	_, _ = io.Copy(io.Discard, os.Stdin)
	s.noticesTheOtherSite(clock)
}
