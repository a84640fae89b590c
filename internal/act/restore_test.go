package act_test

import (
	"context"
	"errors"
	"net"
	"slices"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/act"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	backupplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// TestALateStepOfARestore: what was decided before the restore went on, e.g. by an operator that was paused, changes nothing any more.
func TestALateStepOfARestore(t *testing.T) {
	steps := map[string]restoreplan.Action{
		"stop": restoreplan.StopCluster{}, "commit": restoreplan.CommitRestore{}, "resume": restoreplan.ResumeCluster{ClusterID: "c2"}, "mark": restoreplan.MarkClaims{Member: "demo-0", ClusterID: "c2"}, "leave": restoreplan.LeaveClaims{Member: "demo-0"},
		"claims": restoreplan.MakeClaims{Member: "demo-1"}, "agent": restoreplan.StartAgent{AgentKey: restoreplan.AgentKey{Kind: restoreplan.Fill}, Member: "demo-0"},
	}
	for name, step := range steps {
		for _, late := range []bool{false, true} {
			if name == "agent" && !late {
				continue // It needs a backup as well.
			}
			claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "data-demo-0-0"}}
			restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo", UID: "uid-2"}}
			s := newServer(t, observed().Render.DeepCopy(), claim, restore)
			o := observe.ObservedRestore{Render: render.Restore{EtcdRestore: &v1alpha1.EtcdRestore{}, Cluster: observed().Render}}
			for _, object := range []client.Object{o.Render.EtcdRestore, o.Render.Cluster.EtcdCluster} {
				key := client.ObjectKey{Namespace: "default", Name: "undo"}
				if object != client.Object(o.Render.EtcdRestore) {
					key.Name = "demo"
				}
				if err := s.Get(context.Background(), key, object); err != nil {
					t.Fatal(err)
				}
			}
			if late {
				live := o.Render.DeepCopy()
				live.Spec.Completion = v1alpha1.CompleteByRollBack
				if err := s.Update(context.Background(), live); err != nil {
					t.Fatal(err)
				}
			}
			s.writes = nil
			err := (&act.Actor{Client: s, Live: s}).DoRestore(context.Background(), o, []restoreplan.Action{step})
			if late != act.IsRetryable(err) || late && len(s.writes) > 0 || !late && (err != nil || len(s.writes) != 1) {
				t.Errorf("%s, late %v: %v, written %v", name, late, err, slices.Clone(s.writes))
			}
		}
	}
}

var agents = render.Agents{Image: "etcd-operator:1", Version: "1"}

func aBackup() *v1alpha1.EtcdBackup {
	backup := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "nightly", UID: "b1"}}
	backup.Spec.ClusterRef.Name = "demo"
	backup.Spec.Store = &v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "backups"}}
	return backup
}

func aRestore() *v1alpha1.EtcdRestore {
	restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo", UID: "r1"}}
	restore.Spec.ClusterRef.Name, restore.Spec.BackupRef.Name = "demo", "nightly"
	restore.Status.Members = []string{"demo-0", "demo-1"}
	return restore
}

// held is a cluster that the restore holds.
func held() *v1alpha1.EtcdCluster {
	cluster := observed().Render.DeepCopy()
	cluster.Annotations = map[string]string{render.AnnotationRestore: "undo"}
	return cluster
}

// backup carries out actions for the backup that is there.
func (s *server) backup(t *testing.T, jobs map[backupplan.Kind]types.UID, actions ...backupplan.Action) error {
	t.Helper()
	live := &v1alpha1.EtcdBackup{}
	if err := s.Get(context.Background(), client.ObjectKeyFromObject(aBackup()), live); err != nil {
		live = aBackup()
	}
	o := observe.ObservedBackup{Render: render.Backup{EtcdBackup: live, Cluster: observed().Render, Agents: agents}, Jobs: jobs}
	return (&act.Actor{Client: s, Live: s}).DoBackup(context.Background(), o, actions)
}

// observeRestore is the restore that is there, and its cluster.
func (s *server) observeRestore(t *testing.T) observe.ObservedRestore {
	t.Helper()
	restore, cluster := &v1alpha1.EtcdRestore{}, &v1alpha1.EtcdCluster{}
	if err := errors.Join(s.Get(context.Background(), client.ObjectKeyFromObject(aRestore()), restore), s.Get(context.Background(), client.ObjectKey{Namespace: "default", Name: "demo"}, cluster)); err != nil {
		t.Fatal(err)
	}
	built := render.Restore{EtcdRestore: restore, Agents: agents, SeparateWAL: map[string]bool{}, PeerURLs: map[string]string{}}
	built.Cluster, built.Backup = render.Cluster{EtcdCluster: cluster, Domain: "cluster.local"}, render.Backup{EtcdBackup: aBackup(), Agents: agents}
	return observe.ObservedRestore{Render: built, Jobs: map[restoreplan.AgentKey]types.UID{}}
}

func (s *server) restore(o observe.ObservedRestore, actions ...restoreplan.Action) error {
	return (&act.Actor{Client: s, Live: s}).DoRestore(context.Background(), o, actions)
}

func (s *server) read(t *testing.T, name string, into client.Object) {
	t.Helper()
	if err := s.Get(context.Background(), client.ObjectKey{Namespace: "default", Name: name}, into); err != nil {
		t.Fatal(err)
	}
}

func TestTheFinalizerOfABackup(t *testing.T) {
	s := newServer(t, aBackup())
	for range 2 { // Once is enough.
		if err := s.backup(t, nil, backupplan.AddFinalizer{}); err != nil {
			t.Fatal(err)
		}
	}
	now := &v1alpha1.EtcdBackup{}
	if s.read(t, "nightly", now); !slices.Equal(now.Finalizers, []string{render.Finalizer}) {
		t.Errorf("the finalizers are %v", now.Finalizers)
	}
	if err := s.backup(t, nil, backupplan.RemoveFinalizer{}); err != nil {
		t.Fatal(err)
	}
	if s.read(t, "nightly", now); len(now.Finalizers) > 0 || !slices.Equal(s.writes, []string{"patch nightly", "patch nightly"}) {
		t.Errorf("the finalizers are %v after %v", now.Finalizers, s.writes)
	}
	// If the object has changed meanwhile, nothing is done until it was looked at again.
	s.before = func(string, client.Object) {
		s.before = nil
		changed := now.DeepCopy()
		changed.Labels = map[string]string{"a": "b"}
		if err := s.Update(context.Background(), changed); err != nil {
			t.Error(err)
		}
	}
	if err := s.backup(t, nil, backupplan.AddFinalizer{}); !apierrors.IsConflict(err) {
		t.Errorf("an object that has changed is held: %v", err)
	}
}

// An EtcdRestore says under which UID it has begun. A copy of it goes on to say that of the first one, by which it is known.
func TestARestoreNotesThatItHasBegun(t *testing.T) {
	for noted, want := range map[string]string{"": "r1", "r0": "r0"} {
		restore, now := aRestore(), &v1alpha1.EtcdRestore{}
		if noted != "" {
			restore.Annotations = map[string]string{render.AnnotationBegan: noted}
		}
		s := newServer(t, restore)
		if err := s.restore(s.observeRestore(t), restoreplan.AddFinalizer{}); err != nil {
			t.Fatal(err)
		}
		if s.read(t, "undo", now); now.Annotations[render.AnnotationBegan] != want || len(now.Finalizers) != 1 {
			t.Errorf("it says %v, with the finalizers %v; want %s", now.Annotations, now.Finalizers, want)
		}
	}
}

// A backup of another namespace says itself that its data stays, since earlier operators do not know spec.from.
func TestDataOfAnotherNamespaceStaysWithEarlierOperators(t *testing.T) {
	for want, from := range map[v1alpha1.BackupDeletionPolicy]*v1alpha1.SharedBackup{v1alpha1.BackupRetain: {Namespace: "prod", Name: "nightly"}, "": nil} {
		backup, now := aBackup(), &v1alpha1.EtcdBackup{}
		backup.Spec.From = from
		s := newServer(t, backup)
		if err := s.backup(t, nil, backupplan.AddFinalizer{}); err != nil {
			t.Fatal(err)
		}
		if s.read(t, "nightly", now); now.Spec.DeletionPolicy != want {
			t.Errorf("from %v: spec.deletionPolicy is %q, expected is %q", from, now.Spec.DeletionPolicy, want)
		}
	}
}

// An agent is started for an object that is there; for one that is going only to remove its data.
func TestStartOfABackupsAgents(t *testing.T) {
	going := aBackup()
	going.DeletionTimestamp, going.Finalizers = new(metav1.Now()), []string{render.Finalizer}
	other := aBackup()
	other.UID = "b2"
	for name, c := range map[string]struct {
		live  *v1alpha1.EtcdBackup
		kind  backupplan.Kind
		stale bool
	}{
		"there":            {aBackup(), backupplan.Backup, false},
		"there, to delete": {aBackup(), backupplan.Delete, true},
		"going":            {going, backupplan.Verify, true},
		"going, to delete": {going, backupplan.Delete, false},
		"another one":      {other, backupplan.Backup, true},
	} {
		s := newServer(t, c.live)
		o := observe.ObservedBackup{Render: render.Backup{EtcdBackup: aBackup(), Cluster: observed().Render, Agents: agents}}
		err := (&act.Actor{Client: s, Live: s}).DoBackup(context.Background(), o, []backupplan.Action{backupplan.StartAgent{Kind: c.kind}})
		made := s.exists(t, &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: backupplan.JobName("nightly", c.kind)}})
		if isStale(err) != c.stale || made == c.stale || !c.stale && err != nil {
			t.Errorf("%s: %v, made %v", name, err, made)
		}
	}
	theirs := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "nightly-backup", UID: "theirs"}}
	s := newServer(t, aBackup(), theirs)
	if err := s.backup(t, nil, backupplan.StartAgent{Kind: backupplan.Backup}); !isStale(err) || !strings.Contains(err.Error(), "Job nightly-backup is there already") {
		t.Errorf("the name is taken: %v", err)
	}
}

// A Job is removed by its UID: what has taken its name is left alone.
func TestRemovalOfAgents(t *testing.T) {
	job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "nightly-backup", UID: "job-1"}}
	s := newServer(t, aBackup(), job)
	remove := backupplan.RemoveAgent{Kind: backupplan.Backup}
	if err := s.backup(t, map[backupplan.Kind]types.UID{}, remove); err != nil || !s.exists(t, job.DeepCopy()) {
		t.Errorf("one that was not seen is removed: %v", err)
	}
	if err := s.backup(t, map[backupplan.Kind]types.UID{backupplan.Backup: "job-1"}, remove, remove); err != nil || s.exists(t, job.DeepCopy()) {
		t.Errorf("it is there, or is missed when it is gone: %v", err)
	}
	if uid := s.preconditions["nightly-backup"].UID; uid == nil || *uid != "job-1" {
		t.Errorf("it is deleted whatever its UID is: %v", uid)
	}
	s = newServer(t, aRestore(), &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo-fill-1", UID: "job-2"}})
	o := s.observeRestore(t)
	o.Jobs[restoreplan.AgentKey{Kind: restoreplan.Fill, Index: 1}] = "job-2"
	if err := s.restore(o, restoreplan.RemoveAgent{AgentKey: restoreplan.AgentKey{Kind: restoreplan.Fill, Index: 1}}); err != nil || !slices.Equal(s.writes, []string{"delete undo-fill-1"}) {
		t.Errorf("%v: %v", s.writes, err)
	}
	s = newServer(t, aRestore(), &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo-compare-0", UID: "job-3"}})
	o = s.observeRestore(t)
	o.Jobs[restoreplan.AgentKey{Kind: restoreplan.Compare}] = "job-3"
	if err := s.restore(o, restoreplan.AbandonAgent{AgentKey: restoreplan.AgentKey{Kind: restoreplan.Compare}}); err != nil || !slices.Equal(s.writes, []string{"delete undo-compare-0"}) {
		t.Errorf("%v: %v", s.writes, err)
	}
}

// A restore stops the cluster, and lets it run with the data that it has then. A cluster that another restore has stopped stays stopped.
func TestTheHoldOfACluster(t *testing.T) {
	s := newServer(t, aRestore())
	notes := func() map[string]string {
		cluster := &v1alpha1.EtcdCluster{}
		s.read(t, "demo", cluster)
		return cluster.Annotations
	}
	if err := s.restore(s.observeRestore(t), restoreplan.StopCluster{}); err != nil || notes()[render.AnnotationRestore] != "undo" {
		t.Errorf("%v: %v", notes(), err)
	}
	stale := s.observeRestore(t)
	if err := s.restore(s.observeRestore(t), restoreplan.ResumeCluster{ClusterID: "c2"}); err != nil {
		t.Error(err)
	}
	if has := notes(); has[render.AnnotationRestoredClusterID] != "c2" || has[render.AnnotationRestore] != "" {
		t.Errorf("%v", has)
	}
	// Clients have seen the highest revision that a restore has given the cluster, also if that was rolled back.
	for _, revision := range []int64{9, 7} {
		o := s.observeRestore(t)
		o.Recorded.Revision = revision
		if err := s.restore(o, restoreplan.ResumeCluster{ClusterID: "c2"}); err != nil || notes()[render.AnnotationRestoredRevision] != "9" {
			t.Errorf("given revision %d: %v: %v", revision, notes(), err)
		}
	}
	if _, noted := notes()[render.AnnotationBeginsWith]; noted {
		t.Error("the data is said to be that of spec.bootstrap")
	}
	first := aRestore()
	first.Annotations = map[string]string{render.AnnotationBeginsWith: "b1"}
	s = newServer(t, first)
	if err := s.restore(s.observeRestore(t), restoreplan.ResumeCluster{ClusterID: "c2"}); err != nil || notes()[render.AnnotationBeginsWith] != "b1" {
		t.Errorf("it is not noted for which spec.bootstrap the data is: %v", err)
	}
	if err := s.restore(stale, restoreplan.StopCluster{}); err != nil && !apierrors.IsConflict(err) || notes()[render.AnnotationRestore] != "" {
		t.Errorf("a cluster that has changed is held: %v", err)
	}
	other := held()
	other.Annotations[render.AnnotationRestore] = "other"
	s = newServer(t, aRestore(), other)
	if err := s.restore(s.observeRestore(t), restoreplan.ResumeCluster{ClusterID: "c2"}); err != nil || notes()[render.AnnotationRestore] != "other" {
		t.Errorf("another restore's hold is %v: %v", notes(), err)
	}
}

// Members are not asked to refuse writes for a restore that the API server does not let hold the cluster: it would be so at each try.
func TestAClusterThatMayNotBeHeld(t *testing.T) {
	var network net.ListenConfig
	listener, err := network.Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	asked := make(chan struct{}, 100)
	go func() {
		for {
			connection, err := listener.Accept()
			if err != nil {
				close(asked)
				return
			}
			asked <- struct{}{}
			_ = connection.Close()
		}
	}()
	s := newServer(t, aRestore())
	s.fail = func(verb string, object client.Object) error {
		if verb == "patch" && object.GetName() == "demo" {
			return apierrors.NewForbidden(schema.GroupResource{Resource: "etcdclusters"}, "demo", errors.New("a policy denied it"))
		}
		return nil
	}
	o := s.observeRestore(t)
	o.Cluster.Members, o.Endpoints = []string{"demo-0"}, []etcd.Endpoint{{Member: "demo-0", Address: "http://" + listener.Addr().String()}}
	if err := s.restore(o, restoreplan.StopCluster{Freeze: true}); !apierrors.IsForbidden(err) {
		t.Errorf("it is %v", err)
	}
	if err := listener.Close(); err != nil {
		t.Fatal(err)
	}
	if _, was := <-asked; was {
		t.Error("the member was asked all the same")
	}
}

// The spec is pinned as long as the restore can be rolled back, as it was found first.
func TestThePinnedSpec(t *testing.T) {
	s := newServer(t, aRestore())
	notes := func() string {
		cluster := &v1alpha1.EtcdCluster{}
		s.read(t, "demo", cluster)
		return cluster.Annotations[render.AnnotationPinnedSpec]
	}
	var noted string
	for _, step := range []struct {
		action restoreplan.Action
		pinned bool
	}{
		{restoreplan.StopCluster{}, true},
		{restoreplan.ResumeCluster{ClusterID: "c2", KeepPinned: true}, true},
		{restoreplan.StopCluster{}, true},
		{restoreplan.ResumeCluster{ClusterID: "c1"}, false},
		{restoreplan.ResumeCluster{ClusterID: "c2", KeepPinned: true}, true},
		{restoreplan.CommitRestore{}, false},
	} {
		o := s.observeRestore(t)
		if noted != "" {
			o.Render.Cluster.Spec.Version = "3.7.3"
		}
		if err := s.restore(o, step.action); err != nil {
			t.Fatal(err)
		}
		switch has := notes(); {
		case (has != "") != step.pinned:
			t.Errorf("after %T %+v: %q", step.action, step.action, has)
		case noted == "":
			noted = has
		case !step.pinned:
			noted = ""
		case has != noted:
			t.Errorf("after %T: %s instead of %s", step.action, has, noted)
		}
	}
}

// The safety backup outlives the restore, and its data outlives it. It is where the cluster's backups are, or else where the restored one is.
func TestTheSafetyBackup(t *testing.T) {
	for name, has := range map[string]bool{"the cluster's store": true, "the backup's": false} {
		cluster := observed().Render.DeepCopy()
		if has {
			cluster.Spec.Backup = &v1alpha1.BackupSpec{Store: v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "others"}}}
		}
		s := newServer(t, aRestore(), cluster)
		for range 2 { // Once is enough.
			if err := s.restore(s.observeRestore(t), restoreplan.BackUp{}); err != nil {
				t.Fatal(err)
			}
		}
		made := &v1alpha1.EtcdBackup{}
		s.read(t, "undo-safety", made)
		if len(made.OwnerReferences) > 0 || made.Spec.DeletionPolicy != v1alpha1.BackupRetain || made.Annotations[render.AnnotationSafetyFor] != "r1" {
			t.Errorf("%s: %+v", name, made)
		}
		if (made.Spec.Store == nil) != has || !has && made.Spec.Store.Volume.ClaimName != "backups" {
			t.Errorf("%s: the store is %+v", name, made.Spec.Store)
		}
	}
}

// Claims are made as the member's StatefulSet would, and marked with whose data they hold: both, if the log has a volume of its own.
func TestClaimsOfARestore(t *testing.T) {
	cluster := held()
	cluster.Spec.Storage.WAL = &v1alpha1.WALStorage{Size: cluster.Spec.Storage.Size}
	s := newServer(t, aRestore(), cluster)
	// A quota refuses the one for the log. By the one for the data it would seem that the log has no volume of its own.
	s.fail = func(verb string, object client.Object) error {
		if verb == "create" && object.GetName() == render.ClaimName(render.WALVolume, "demo-1") {
			return errBroken
		}
		return nil
	}
	if err := s.restore(s.observeRestore(t), restoreplan.MakeClaims{Member: "demo-1"}); !errors.Is(err, errBroken) || s.exists(t, claim(render.ClaimName(render.DataVolume, "demo-1"))) {
		t.Errorf("the claim for the data is made alone: %v", err)
	}
	s.fail = nil
	for range 2 {
		if err := s.restore(s.observeRestore(t), restoreplan.MakeClaims{Member: "demo-1"}); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.restore(s.observeRestore(t), restoreplan.MarkClaims{Member: "demo-1", ClusterID: "c2"}, restoreplan.MarkClaims{Member: "demo-0", ClusterID: "c2"}); err != nil {
		t.Fatal(err)
	}
	for _, volume := range []string{render.DataVolume, render.WALVolume} {
		claim := &corev1.PersistentVolumeClaim{}
		s.read(t, render.ClaimName(volume, "demo-1"), claim)
		if note := claim.Annotations; note[render.AnnotationClusterID] != "c2" || note[render.AnnotationVersion] != "3.6.16" || note[render.AnnotationBootstrapMembers] != "demo-0,demo-1" {
			t.Errorf("%s is marked with %v", claim.Name, note)
		}
	}
}

// No agent touches the volume of a member that may run, nor works for a restore that is not the one that was decided about.
func TestStartOfARestoresAgents(t *testing.T) {
	fill, compare := restoreplan.AgentKey{Kind: restoreplan.Fill}, restoreplan.AgentKey{Kind: restoreplan.Compare}
	begins := observed().Render.DeepCopy()
	begins.Spec.Bootstrap = &v1alpha1.BootstrapSpec{}
	other := held()
	other.Annotations[render.AnnotationRestore] = "other"
	for name, c := range map[string]struct {
		cluster *v1alpha1.EtcdCluster
		key     restoreplan.AgentKey
		// meanwhile is what happens after the decision.
		meanwhile func(*server, observe.ObservedRestore) error
		says      string
	}{
		"held":                   {held(), fill, nil, ""},
		"held, to roll back":     {held(), restoreplan.AgentKey{Kind: restoreplan.RollBack}, nil, ""},
		"begins":                 {begins, fill, nil, ""},
		"not held":               {observed().Render.DeepCopy(), fill, nil, "EtcdCluster demo is not held by this restore"},
		"not held, to roll back": {observed().Render.DeepCopy(), restoreplan.AgentKey{Kind: restoreplan.RollBack}, nil, "EtcdCluster demo is not held by this restore"},
		"not held, to compare":   {observed().Render.DeepCopy(), compare, nil, ""},
		"not held, to confirm":   {observed().Render.DeepCopy(), restoreplan.AgentKey{Kind: restoreplan.Confirm}, nil, ""},
		"held by another one":    {other, fill, nil, "EtcdCluster demo is not held by this restore"},
		"the restore is gone": {held(), fill, func(s *server, o observe.ObservedRestore) error {
			return s.Delete(context.Background(), o.Render.DeepCopy())
		}, "EtcdRestore undo has changed, or is gone"},
		"the restore has changed": {held(), fill, func(s *server, o observe.ObservedRestore) error {
			return s.Update(context.Background(), o.Render.DeepCopy())
		}, "EtcdRestore undo has changed, or is gone"},
		"the cluster is gone": {held(), fill, func(s *server, _ observe.ObservedRestore) error { return s.Delete(context.Background(), held()) }, "EtcdCluster demo is another one"},
		"it is let go in this moment": {held(), fill, func(s *server, o observe.ObservedRestore) error {
			return s.restore(o, restoreplan.ResumeCluster{ClusterID: "c2"})
		}, "EtcdCluster demo is not held by this restore"},
	} {
		s := newServer(t, aRestore(), c.cluster)
		o := s.observeRestore(t)
		if c.meanwhile != nil {
			if err := c.meanwhile(s, o); err != nil {
				t.Fatal(err)
			}
		}
		err := s.restore(o, restoreplan.StartAgent{AgentKey: c.key, Member: "demo-0"})
		made := s.exists(t, &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: restoreplan.JobName("undo", c.key)}})
		if made != (c.says == "") || made && err != nil || !made && (!isStale(err) || !strings.Contains(err.Error(), c.says)) {
			t.Errorf("%s: made %v, %v", name, made, err)
		}
	}
}

// A step that fails is named, and ends the round.
func TestFailedStepsOfRestores(t *testing.T) {
	for step, action := range map[string]restoreplan.Action{
		"AddFinalizer": restoreplan.AddFinalizer{}, "BackUp": restoreplan.BackUp{}, "StopCluster": restoreplan.StopCluster{}, "ResumeCluster": restoreplan.ResumeCluster{}, "MakeClaims": restoreplan.MakeClaims{Member: "demo-1"},
		"MarkClaims": restoreplan.MarkClaims{Member: "demo-0"}, "LeaveClaims": restoreplan.LeaveClaims{Member: "demo-0"}, "StartAgent": restoreplan.StartAgent{}, "RemoveAgent": restoreplan.RemoveAgent{},
	} {
		s := newServer(t, aRestore(), held(), claim(render.ClaimName(render.DataVolume, "demo-0")))
		o := s.observeRestore(t)
		o.Jobs[restoreplan.AgentKey{}] = "job"
		s.fail = func(verb string, _ client.Object) error {
			if verb == "get" {
				return nil
			}
			return errBroken
		}
		err := s.restore(o, action, restoreplan.StopCluster{})
		var failed *act.StepError
		if !errors.As(err, &failed) || failed.Step != step || !errors.Is(err, errBroken) || len(s.writes) > 0 {
			t.Errorf("%s: %v", step, err)
		}
	}
	// Without a look nothing is done.
	for step, action := range map[string]restoreplan.Action{"MarkClaims": restoreplan.MarkClaims{Member: "demo-0"}, "StartAgent": restoreplan.StartAgent{}} {
		s := newServer(t, aRestore(), held())
		o := s.observeRestore(t)
		s.fail = func(string, client.Object) error { return errBroken }
		if err := s.restore(o, action); !errors.Is(err, errBroken) {
			t.Errorf("%s: %v", step, err)
		}
	}
	s := newServer(t, aBackup())
	s.fail = func(string, client.Object) error { return errBroken }
	o := observe.ObservedBackup{Render: render.Backup{EtcdBackup: aBackup(), Cluster: observed().Render, Agents: agents}}
	err := (&act.Actor{Client: s, Live: s}).DoBackup(context.Background(), o, []backupplan.Action{backupplan.StartAgent{Kind: backupplan.Backup}})
	if !errors.Is(err, errBroken) || !strings.Contains(err.Error(), "StartAgent") {
		t.Error(err)
	}
}
