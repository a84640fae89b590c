//go:build bench

package bench

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/history"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// loss is what happens to a cluster while clients write.
type loss struct {
	name string
	// size is how many members the cluster has; 0 stands for three.
	size int32
	// policy is spec.healing.quorumLoss.
	policy v1alpha1.QuorumLossPolicy
	// archived is whether the cluster has a backup and a continuous archive.
	archived bool
	prepare  func(*stage)
	lose     func(*stage)
	// revived is whether the cluster goes on as another one, and help what a person does for that.
	revived bool
	help    func(*stage)
}

var losses = []loss{
	{name: "one volume", lose: loseVolumes(1)},
	{name: "leader cut off", prepare: leadAwayFromOperator, lose: cutOffLeader},
	{name: "two volumes, Manual", lose: loseVolumes(2), revived: true, help: goOnByHand},
	{name: "two volumes, FromSurvivor", policy: v1alpha1.QuorumLossFromSurvivor, lose: loseVolumes(2), revived: true},
	{name: "all volumes, FromBackup", policy: v1alpha1.QuorumLossFromBackup, archived: true, lose: loseVolumes(3), revived: true},
	{name: "three volumes of five, Manual", size: 5, lose: loseVolumes(3), revived: true, help: goOnByHand},
	{name: "three volumes of five, FromSurvivor", size: 5, policy: v1alpha1.QuorumLossFromSurvivor, lose: loseVolumes(3), revived: true},
	{name: "all five volumes, FromBackup", size: 5, policy: v1alpha1.QuorumLossFromBackup, archived: true, lose: loseVolumes(5), revived: true},
}

// recovery is what was measured of a loss.
type recovery struct {
	// gaps are the longest times without an acknowledged write, by client: from the last one before the loss to the first one after it.
	gaps map[string]time.Duration
	// whole is how long it took until all members served again.
	whole time.Duration
	// written is how many writes were acknowledged, each of another key, and lost how many of them are not there in the end.
	written, lost int
}

// TestBenchRecovery times how long clients cannot write when members are lost, and counts the acknowledged writes that are lost with them.
// -run 'TestBenchRecovery/two_volumes' chooses by name.
func TestBenchRecovery(t *testing.T) {
	k := live.Connect(t)
	store := k.StartObjectStore(resource.MustParse("256Mi"))
	var figures []Figure
	table := "\n| lost | first write after (Service / members) | all members again after | acknowledged writes lost |\n| --- | --- | --- | --- |\n"
	for i, l := range losses {
		t.Run(l.name, func(t *testing.T) {
			s := &stage{Kubernetes: k.For(t), name: fmt.Sprint("recovery-", i), size: cmp.Or(l.size, 3)}
			r := s.recover(l, store)
			service, members := r.gaps[live.ByService].Seconds(), r.gaps[live.ByMembers].Seconds()
			table += fmt.Sprintf("| %s | %.2f / %.2f s | %.1f s | %d of %d |\n", l.name, service, members, r.whole.Seconds(), r.lost, r.written)
			name := "recovery." + strings.NewReplacer(" ", "-", ",", "").Replace(l.name)
			figures = append(figures,
				Figure{Name: name + ".first-write." + live.ByService, Value: service, Unit: "s"},
				Figure{Name: name + ".first-write." + live.ByMembers, Value: members, Unit: "s"},
				Figure{Name: name + ".whole", Value: r.whole.Seconds(), Unit: "s"},
				Figure{Name: name + ".lost-writes", Value: float64(r.lost), Unit: "count"})
			if r.lost > 0 && !l.archived {
				t.Errorf("%d acknowledged writes are lost, although a member had them", r.lost)
			}
		})
	}
	fmt.Println(table)
	if err := WriteResults("recovery", figures); err != nil {
		t.Fatal(err)
	}
}

// recover makes a cluster, lets it lose what it is to lose, and waits until it is whole again.
func (s *stage) recover(l loss, store *live.ObjectStore) recovery {
	s.T.Helper()
	cluster := s.Cluster(s.name, s.size)
	cluster.Spec.Healing.QuorumLoss = l.policy
	if l.archived {
		cluster.Spec.Backup = &v1alpha1.BackupSpec{
			Store: *store.Bucket(s.name), Continuous: &v1alpha1.ContinuousBackup{FlushInterval: metav1.Duration{Duration: time.Second}},
		}
	}
	s.MustCreate(cluster)
	before := s.WaitSettled(s.name, operationLimit)
	if l.archived {
		s.MustBackUp(s.name, s.name, nil)
		s.WaitBackup(s.name, "Verified", "Restored", backupLimit)
		s.WaitCondition(s.name, "Archived", "ArchiverFollows", operationLimit)
	}
	if l.prepare != nil {
		l.prepare(s)
	}
	s.workload = s.StartWorkload(s.name, history.Options{Heartbeat: 50 * time.Millisecond, Pause: 200 * time.Millisecond, Restored: l.revived})
	time.Sleep(leadIn)
	began := time.Now()
	l.lose(s)
	if l.help != nil {
		l.help(s)
	}
	if l.revived {
		s.WaitRevived(before, operationLimit)
	}
	s.WaitSettled(s.name, operationLimit)
	r := recovery{gaps: map[string]time.Duration{}, whole: time.Since(began)}
	time.Sleep(leadOut)
	var result history.Result
	if l.archived {
		result = s.workload.Stop() // Writes may be lost, which Finish takes for a fault.
		s.T.Logf("workload: %s", result)
	} else {
		result = s.workload.Finish()
	}
	for name, f := range result.Clients {
		r.gaps[name] = f.LongestGap
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	var err error
	if r.written, r.lost, err = s.workload.Lost(ctx); err != nil {
		s.T.Fatal(err)
	}
	s.DeleteAndWait(cluster, time.Minute)
	return r
}

// loseVolumes takes the volumes of so many members away, first that of the leader. When that is gone, a write is acknowledged without it: so one of those
// that are left has all writes.
func loseVolumes(count int) func(*stage) {
	return func(s *stage) {
		members, leader := s.MustMembers(s.etcd()), s.Leader(s.etcd())
		others := slices.DeleteFunc(slices.Sorted(maps.Keys(members)), func(name string) bool { return name == leader })
		lost := append([]string{leader}, others...)[:count]
		s.LoseVolumes(func() { s.WaitWrites(s.etcd(), operationLimit) }, lost...)
		if count == 1 {
			s.WaitReplaced(s.name, s.etcd(), lost[0], members[lost[0]], operationLimit)
		}
	}
}

// goOnByHand does what a person does at once who reads the status: runs the command that goes on with a survivor, and confirms.
func goOnByHand(s *stage) {
	began := time.Now()
	var command string
	s.Eventually("the status says how to go on with a survivor", operationLimit, func(ctx context.Context) error {
		now, err := s.GetCluster(ctx, s.name)
		if err != nil {
			return err
		}
		message := meta.FindStatusCondition(now.Status.Conditions, "Available").Message
		for line := range strings.Lines(message) {
			if _, arguments, found := strings.Cut(line, ": kubectl etcd restore "); found && strings.Contains(line, "--survivor") {
				command = "kubectl etcd restore " + arguments
				return nil
			}
		}
		return fmt.Errorf("it says: %s", message)
	})
	s.T.Logf("the status named the command after %.1f s", time.Since(began).Seconds())
	restore, _, _ := strings.Cut(s.Shell(command), " ")
	s.Shell("kubectl etcd restore confirm " + restore + " --namespace " + s.Namespace)
}
