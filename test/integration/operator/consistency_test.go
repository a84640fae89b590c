//go:build integration

package operator

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

// TestDataThatDiffers: a value changes on the disk of one member, which starts again without a complaint, while an application writes on. The member is
// found: by the regular comparison if nobody compacts, else by etcd's own check, which in 3.5 blames nobody. It is replaced, its volume is kept, and no
// acknowledged write is lost.
func TestDataThatDiffers(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		version string
		config  map[string]v1alpha1.ConfigValue
		found   func(s *scene)
	}{
		"compared by schedule": {version, map[string]v1alpha1.ConfigValue{"feature-gates": "InitialCorruptCheck=false"}, (*scene).aDayLater},
		"compared by etcd 3.5": {"3.5.37", map[string]v1alpha1.ConfigValue{
			"experimental-initial-corrupt-check": "false", "experimental-compact-hash-check-time": "1s",
		}, (*scene).compact},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newScene(t)
			s.needs(test.version)
			operator := s.operate()
			store := s.store()
			l := s.inhabit(3, etcdVersion(test.version), func(spec *v1alpha1.EtcdClusterSpec) {
				spec.Config, spec.Backup = test.config, &v1alpha1.BackupSpec{Store: store}
			})
			s.put("marker", "value-that-is-right")
			s.backup("good")
			victim := s.becomes("good", "Completed", "Verified", metav1.ConditionTrue).Status.Member
			claim := s.claimOf(victim)
			s.falsify(victim, claim, "value-that-is-right", "value-that-is-wrong")
			operator.stop() // The next one remembers no comparison.
			s.neverAgreed()
			test.found(s)
			s.operate()
			s.replaced(victim)
			l.finish()
			s.holds("marker", "value-that-is-right")
			s.becomes("good", "Completed", "Verified", metav1.ConditionUnknown, "it was taken from member "+victim+", whose data was later found to have diverged")
			if check := s.cluster().Status.DataCheck; check == nil || check.Differs {
				t.Errorf("the members hold the same again, and the status says %+v", check)
			}

			s.get(claim.Name, claim)
			told := slices.ContainsFunc(s.events(), func(e eventsv1.Event) bool {
				return e.Reason == "RemoveMember" && strings.Contains(e.Note, "PVC "+claim.Name)
			})
			if claim.DeletionTimestamp != nil || claim.Annotations[naming.AnnotationKept] != naming.DataDiffers || !told {
				t.Errorf("what was wrong is to be kept, and told: %t, %v", told, claim.Annotations)
			}
			s.tells("DataDiffers", "ReplacingMember")
			delete(claim.Annotations, naming.AnnotationKept)
			if err := env.Client.Update(t.Context(), claim); err != nil {
				t.Fatal(err)
			}
			s.eventually("the claim is deleted once somebody has looked into it", patience, func() error {
				err := env.Client.Get(t.Context(), client.ObjectKeyFromObject(claim), claim)
				if apierrors.IsNotFound(err) {
					return nil
				}
				return fmt.Errorf("it is there: %w", err)
			})
		})
	}
}

// TestAMemberRestoredByHand: somebody restores a snapshot on one member, which is a cluster of its own by that. Its pod is ready, so that the Service leads clients
// to two databases. The member is replaced, and what it has is kept.
func TestAMemberRestoredByHand(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	s.running(3)
	s.sealed()
	victim := s.follower()
	claim, endpoint := s.claimOf(victim), s.endpoint(victim)
	s.pause(victim)
	s.put("acknowledged", "yes")
	data, peer := filepath.Join(env.VolumeFolder(claim), "data"), "http://"+victim+":2380"
	restore := exec.Command(etcdtest.Programs(t, "3.6")+"/etcdutl", "snapshot", "restore", data+"/member/snap/db", "--skip-hash-check", "--data-dir", data+".restored",
		"--name="+victim, "--initial-cluster="+victim+"="+peer, "--initial-advertise-peer-urls="+peer)
	own := exec.Command("chown", "--recursive", "--reference="+data, data+".restored")
	for _, command := range []*exec.Cmd{restore, own} {
		if said, err := command.CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, said)
		}
	}
	if err := errors.Join(os.RemoveAll(data), os.Rename(data+".restored", data), env.KillMember(s.namespace, victim+"-0", syscall.SIGKILL)); err != nil {
		t.Fatal(err)
	}
	s.eventually("clients would be led to it", patience, func() error {
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		answer, err := s.connect(endpoint).Get(ctx, "acknowledged")
		if pod := s.pods()[victim+"-0"]; err == nil && (answer.Count > 0 || pod.Status.ContainerStatuses[0].RestartCount == 0 || !inventory.ObservePod(pod).Ready) {
			err = fmt.Errorf("it has the write (%d), or is not ready", answer.Count)
		}
		return err
	})
	s.replaced(victim)
	s.holds("acknowledged", "yes")
	s.get(claim.Name, claim)
	if claim.DeletionTimestamp != nil || claim.Annotations[naming.AnnotationKept] == "" {
		t.Errorf("what it had is to be kept: %v", claim.Annotations)
	}
	s.tells("ClusterIDMismatch", "ReplacingMember")
}

// falsify changes the value of the marker on the disk of a member, until that is what the member says after it has started again.
func (s *scene) falsify(member string, claim *corev1.PersistentVolumeClaim, value, other string) {
	s.Helper()
	s.eventually("a value is wrong on "+member, patience, func() error {
		// While it stands still it writes nothing. The value may not be on the disk yet: then it is written again from the log.
		s.pause(member)
		_ = etcdtest.CorruptDatabase(filepath.Join(env.VolumeFolder(claim), "data"), value, other)
		if err := env.KillMember(s.namespace, member+"-0", syscall.SIGKILL); err != nil {
			return err
		}
		says := ""
		s.eventually(member+" answers again", patience, func() error {
			ctx, cancel := context.WithTimeout(s.Context(), time.Second)
			defer cancel()
			answer, err := s.connect(s.endpoint(member)).Get(ctx, "marker", clientv3.WithSerializable())
			if err == nil && len(answer.Kvs) == 1 {
				says = string(answer.Kvs[0].Value)
			}
			return err
		})
		if says != other {
			return fmt.Errorf("it says %q", says)
		}
		return nil
	})
	s.settled()
}

// neverAgreed has nobody know when the members last held the same.
func (s *scene) neverAgreed() {
	s.Helper()
	s.eventually("nobody knows when the members held the same", patience, func() error {
		cluster := s.cluster()
		if cluster.Status.DataCheck == nil {
			return nil
		}
		cluster.Status.DataCheck.AgreedAt = nil
		return env.Client.Status().Update(s.Context(), cluster)
	})
}

// aDayLater has the regular comparison be due.
func (s *scene) aDayLater() {
	s.Helper()
	s.eventually("the last comparison was long ago", patience, func() error {
		cluster := s.cluster()
		cluster.Status.DataCheck = &v1alpha1.DataCheckStatus{ComparedAt: &metav1.Time{Time: time.Now().Add(-25 * time.Hour)}, Revision: 1}
		return env.Client.Status().Update(s.Context(), cluster)
	})
}

// compact compacts everything.
func (s *scene) compact() {
	s.Helper()
	connection := s.connect()
	s.eventually("everything is compacted", patience, func() error {
		ctx, cancel := context.WithTimeout(s.Context(), 5*time.Second)
		defer cancel()
		now, err := connection.Get(ctx, "marker")
		if err == nil {
			_, err = connection.Compact(ctx, now.Header.Revision)
		}
		return err
	})
}
