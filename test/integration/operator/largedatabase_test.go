//go:build integration

package operator

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	bolt "go.etcd.io/bbolt"
	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// TestLargeDatabase_FindsWrongDataAfterARestart lets a member start with wrong data, which etcd's initial corruption check would prevent.
func TestLargeDatabase_FindsWrongDataAfterARestart(t *testing.T) {
	t.Parallel()
	alter := func(s *scene, member string) {
		s.falsify(member, s.claimOf(member), "value-that-is-right", "value-that-is-wrong")
	}
	for name, test := range map[string]struct {
		version string
		damage  func(s *scene, member string)
	}{
		"altered in 3.5": {"3.5.37", alter},
		"stale in 3.6":   {version, (*scene).loseWrites},
		"altered in 3.7": {"3.7.5", alter},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newScene(t)
			s.needs(test.version)
			s.operate()
			l := s.inhabit(3, etcdVersion(test.version), func(spec *v1alpha1.EtcdClusterSpec) {
				spec.Storage.Size = new(resource.MustParse("4Gi"))
			})
			s.put("marker", "value-that-is-right")
			s.expectInitialCheckOff(false)
			before, value := s.pods(), strings.Repeat("x", 1<<20)
			for n := range task.MostHashed>>20 + 1 {
				s.put(fmt.Sprint("large/", n), value)
			}
			s.expectInitialCheckOff(true)
			s.settled()
			s.expectSamePods(before)

			victim := s.follower()
			deleted := time.Now()
			s.delete(before[victim+"-0"])
			s.eventually("the pod is recreated", patience, func() error {
				if pod := s.pods()[victim+"-0"]; pod == nil || pod.UID == before[pod.Name].UID {
					return errors.New("there is no new pod")
				}
				return s.readLocally(victim, "marker", "value-that-is-right")
			})
			// Killing the member would fail the comparison that follows this restart, and the next one would wait for ten minutes.
			// The scan is paced, and reads the members in turn: on a busy machine, each takes up to half a minute.
			s.eventually("the members have been compared", longPatience, func() error {
				// The status has whole seconds, so the next restart must be in a later one.
				check := s.cluster().Status.DataCheck
				if check == nil || check.ComparedAt == nil || check.ComparedAt.Time.Before(deleted.Truncate(time.Second)) ||
					time.Since(check.ComparedAt.Time) < time.Second {
					return fmt.Errorf("the last comparison is %+v", check)
				}
				return nil
			})
			test.damage(s, victim)
			s.replaced(victim)
			l.finish()
			s.holds("marker", "value-that-is-right")
			s.tells("DataDiffers", "ReplacingMember")
		})
	}
}

// expectInitialCheckOff waits until all StatefulSets have settings with or without the initial corruption check.
func (s *scene) expectInitialCheckOff(want bool) {
	s.Helper()
	s.eventually(fmt.Sprint("the initial check is off: ", want), patience, func() error {
		sets := s.workloads()
		for i := range sets {
			settings := &corev1.ConfigMap{}
			if err := env.Client.Get(s.Context(), s.key(resources.Revision{StatefulSet: &sets[i]}.SettingsName()), settings); err != nil {
				return err
			}
			if resources.InitialCheckOff(settings) != want {
				return fmt.Errorf("StatefulSet %s has %v", sets[i].Name, settings.Data)
			}
		}
		return nil
	})
}

// readLocally checks the value that one member has for a key. A missing key has an empty value.
func (s *scene) readLocally(member, key, want string) error {
	if pod := s.pods()[member+"-0"]; pod == nil || pod.Status.PodIP == "" {
		return errors.New("the pod has no address")
	}
	connection, err := s.try([]string{s.endpoint(member)})
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(s.Context(), time.Second)
	defer cancel()
	response, err := connection.Get(ctx, key, clientv3.WithSerializable())
	if err != nil {
		return err
	}
	got := ""
	if len(response.Kvs) > 0 {
		got = string(response.Kvs[0].Value)
	}
	if got != want {
		return fmt.Errorf("member %s has %q, want %q", member, got, want)
	}
	return nil
}

// loseWrites restarts a member without its latest revisions, although its database records that they were applied.
func (s *scene) loseWrites(member string) {
	s.Helper()
	file := filepath.Join(env.VolumeFolder(s.claimOf(member)), "data", "member", "snap", "db")
	s.put("latest", "a-write-to-lose")
	s.eventually("the write is in the database, and is removed", patience, func() error {
		s.pause(member)
		if err := dropRevisionsFrom(file, "a-write-to-lose"); err != nil {
			s.resume(member)
			return err
		}
		return env.KillMember(s.namespace, member+"-0", syscall.SIGKILL)
	})
	s.eventually(member+" serves without the write", patience, func() error { return s.readLocally(member, "latest", "") })
	s.settled()
}

// dropRevisionsFrom replaces a database with a copy that lacks the revision with a value, and all later ones. etcd has locked the original.
func dropRevisionsFrom(file, value string) error {
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	copied := file + ".copy"
	if err := errors.Join(os.WriteFile(copied, content, 0o600), os.Chmod(copied, 0o666)); err != nil { // etcd runs as another user.
		return err
	}
	database, err := bolt.Open(copied, 0o600, nil)
	if err != nil {
		return err
	}
	err = database.Update(func(tx *bolt.Tx) error {
		// The keys are collected first, because Cursor.Last does not return once the transaction has emptied the bucket.
		revisions := tx.Bucket([]byte("key"))
		var latest []string
		cursor := revisions.Cursor()
		for key, stored := cursor.Last(); key != nil; key, stored = cursor.Prev() {
			if latest = append(latest, string(key)); !strings.Contains(string(stored), value) {
				continue
			}
			var err error
			for _, revision := range latest {
				err = errors.Join(err, revisions.Delete([]byte(revision)))
			}
			return err
		}
		return errors.New("the database does not have the value yet")
	})
	if err := errors.Join(err, database.Close()); err != nil {
		return err
	}
	return os.Rename(copied, file)
}
