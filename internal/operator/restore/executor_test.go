package restore_test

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
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup"
	backupplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	restorectrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/executortest"
)

// TestALateStepOfARestore: what was decided before the restore went on, e.g. by an operator that was paused, changes nothing any more.
func TestALateStepOfARestore(t *testing.T) {
	steps := map[string]restoreplan.Action{
		"stop": restoreplan.StopCluster{}, "commit": restoreplan.CommitRestore{}, "resume": restoreplan.ResumeCluster{ClusterID: "c2"}, "mark": restoreplan.MarkClaims{Member: "demo-0", ClusterID: "c2"}, "leave": restoreplan.LeaveClaims{Member: "demo-0"},
		"claims": restoreplan.MakeClaims{Member: "demo-1"},
		"agent":  agentStep(reporting.StartJob, restoreplan.AgentKey{Kind: restoreplan.Fill}),
	}
	for name, step := range steps {
		for _, late := range []bool{false, true} {
			if name == "agent" && !late {
				continue // It needs a backup as well.
			}
			claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "data-demo-0-0"}}
			restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo", UID: "uid-2"}}
			s := executortest.NewServer(t, executortest.Observed().Desired.DeepCopy(), claim, restore)
			o := restorectrl.Observed{Target: restorectrl.Target{EtcdRestore: &v1alpha1.EtcdRestore{}, Cluster: executortest.Observed().Desired}}
			for _, object := range []client.Object{o.Target.EtcdRestore, o.Target.Cluster.EtcdCluster} {
				key := client.ObjectKey{Namespace: "default", Name: "undo"}
				if object != client.Object(o.Target.EtcdRestore) {
					key.Name = "demo"
				}
				if err := s.Get(context.Background(), key, object); err != nil {
					t.Fatal(err)
				}
			}
			if late {
				live := o.Target.DeepCopy()
				live.Spec.Completion = v1alpha1.CompleteByRollBack
				if err := s.Update(context.Background(), live); err != nil {
					t.Fatal(err)
				}
			}
			s.Writes = nil
			err := (&restorectrl.Executor{Writer: &kube.Writer{Client: s, Live: s}}).Do(context.Background(), o, []restoreplan.Action{step})
			if late != kube.IsRetryable(err) || late && len(s.Writes) > 0 || !late && (err != nil || len(s.Writes) != 1) {
				t.Errorf("%s, late %v: %v, written %v", name, late, err, slices.Clone(s.Writes))
			}
		}
	}
}

// A Job is removed by its UID: what has taken its name is left alone.
func agentStep(step reporting.JobStep, key restoreplan.AgentKey) restoreplan.Action {
	return restoreplan.AgentStep{JobStep: step, AgentKey: key, Member: "demo-0"}
}

func TestRemovalOfAgents(t *testing.T) {
	job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "nightly-backup", UID: "job-1"}}
	s := executortest.NewServer(t, executortest.ABackup(), job)
	remove := backupplan.AgentStep{JobStep: reporting.RemoveJob, Kind: task.Backup}
	if err := s.Backup(t, map[task.Kind]types.UID{}, remove); err != nil || !s.Exists(t, job.DeepCopy()) {
		t.Errorf("one that was not seen is removed: %v", err)
	}
	if err := s.Backup(t, map[task.Kind]types.UID{task.Backup: "job-1"}, remove, remove); err != nil || s.Exists(t, job.DeepCopy()) {
		t.Errorf("it is there, or is missed when it is gone: %v", err)
	}
	if uid := s.Preconditions["nightly-backup"].UID; uid == nil || *uid != "job-1" {
		t.Errorf("it is deleted whatever its UID is: %v", uid)
	}
	s = executortest.NewServer(t, executortest.ARestore(), &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo-fill-1", UID: "job-2"}})
	o := s.ObserveRestore(t)
	setJob(o, restoreplan.AgentKey{Kind: restoreplan.Fill, Index: 1}, "job-2")
	step := agentStep(reporting.RemoveJob, restoreplan.AgentKey{Kind: restoreplan.Fill, Index: 1})
	if err := s.Restore(o, step); err != nil || !slices.Equal(s.Writes, []string{"delete undo-fill-1"}) {
		t.Errorf("%v: %v", s.Writes, err)
	}
	s = executortest.NewServer(t, executortest.ARestore(), &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo-compare-0", UID: "job-3"}})
	o = s.ObserveRestore(t)
	setJob(o, restoreplan.AgentKey{Kind: restoreplan.Compare}, "job-3")
	step = agentStep(reporting.AbandonJob, restoreplan.AgentKey{Kind: restoreplan.Compare})
	if err := s.Restore(o, step); err != nil || !slices.Equal(s.Writes, []string{"delete undo-compare-0"}) {
		t.Errorf("%v: %v", s.Writes, err)
	}
}

// A restore stops the cluster, and lets it run with the data that it has then. A cluster that another restore has stopped stays stopped.
func TestTheHoldOfACluster(t *testing.T) {
	s := executortest.NewServer(t, executortest.ARestore())
	notes := func() map[string]string {
		cluster := &v1alpha1.EtcdCluster{}
		s.Read(t, "demo", cluster)
		return cluster.Annotations
	}
	if err := s.Restore(s.ObserveRestore(t), restoreplan.StopCluster{}); err != nil || notes()[v1alpha1.AnnotationRestore] != "undo" {
		t.Errorf("%v: %v", notes(), err)
	}
	stale := s.ObserveRestore(t)
	if err := s.Restore(s.ObserveRestore(t), restoreplan.ResumeCluster{ClusterID: "c2"}); err != nil {
		t.Error(err)
	}
	if has := notes(); has[naming.AnnotationRestoredClusterID] != "c2" || has[v1alpha1.AnnotationRestore] != "" {
		t.Errorf("%v", has)
	}
	// Clients have seen the highest revision that a restore has given the cluster, also if that was rolled back.
	for _, revision := range []int64{9, 7} {
		o := s.ObserveRestore(t)
		o.Recorded.Revision = revision
		if err := s.Restore(o, restoreplan.ResumeCluster{ClusterID: "c2"}); err != nil || notes()[naming.AnnotationRestoredRevision] != "9" {
			t.Errorf("given revision %d: %v: %v", revision, notes(), err)
		}
	}
	if _, noted := notes()[naming.AnnotationBeginsWith]; noted {
		t.Error("the data is said to be that of spec.bootstrap")
	}
	first := executortest.ARestore()
	first.Annotations = map[string]string{naming.AnnotationBeginsWith: "b1"}
	s = executortest.NewServer(t, first)
	if err := s.Restore(s.ObserveRestore(t), restoreplan.ResumeCluster{ClusterID: "c2"}); err != nil || notes()[naming.AnnotationBeginsWith] != "b1" {
		t.Errorf("it is not noted for which spec.bootstrap the data is: %v", err)
	}
	if err := s.Restore(stale, restoreplan.StopCluster{}); err != nil && !apierrors.IsConflict(err) || notes()[v1alpha1.AnnotationRestore] != "" {
		t.Errorf("a cluster that has changed is held: %v", err)
	}
	other := executortest.Held()
	other.Annotations[v1alpha1.AnnotationRestore] = "other"
	s = executortest.NewServer(t, executortest.ARestore(), other)
	if err := s.Restore(s.ObserveRestore(t), restoreplan.ResumeCluster{ClusterID: "c2"}); err != nil || notes()[v1alpha1.AnnotationRestore] != "other" {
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
	s := executortest.NewServer(t, executortest.ARestore())
	s.Fail = func(verb string, object client.Object) error {
		if verb == "patch" && object.GetName() == "demo" {
			return apierrors.NewForbidden(schema.GroupResource{Resource: "etcdclusters"}, "demo", errors.New("a policy denied it"))
		}
		return nil
	}
	o := s.ObserveRestore(t)
	o.Cluster.Members, o.Endpoints = []string{"demo-0"}, []etcd.Endpoint{{Member: "demo-0", Address: "http://" + listener.Addr().String()}}
	if err := s.Restore(o, restoreplan.StopCluster{Freeze: true}); !apierrors.IsForbidden(err) {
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
	s := executortest.NewServer(t, executortest.ARestore())
	notes := func() string {
		cluster := &v1alpha1.EtcdCluster{}
		s.Read(t, "demo", cluster)
		return cluster.Annotations[v1alpha1.AnnotationPinnedSpec]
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
		o := s.ObserveRestore(t)
		if noted != "" {
			o.Target.Cluster.Spec.Version = "3.7.5"
		}
		if err := s.Restore(o, step.action); err != nil {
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
		cluster := executortest.Observed().Desired.DeepCopy()
		if has {
			cluster.Spec.Backup = &v1alpha1.BackupSpec{Store: v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "others"}}}
		}
		s := executortest.NewServer(t, executortest.ARestore(), cluster)
		for range 2 { // Once is enough.
			observed := s.ObserveRestore(t)
			observed.Safety.Name = observed.Target.SafetyBackup()
			if err := s.Restore(observed, restoreplan.BackUp{}); err != nil {
				t.Fatal(err)
			}
		}
		made := &v1alpha1.EtcdBackup{}
		s.Read(t, "undo-safety", made)
		if len(made.OwnerReferences) > 0 || made.Spec.DeletionPolicy != v1alpha1.BackupRetain || made.Annotations[naming.AnnotationSafetyFor] != "r1" {
			t.Errorf("%s: %+v", name, made)
		}
		if (made.Spec.Store == nil) != has || !has && made.Spec.Store.Volume.ClaimName != "backups" {
			t.Errorf("%s: the store is %+v", name, made.Spec.Store)
		}
	}
}

// Claims are made as the member's StatefulSet would, and marked with whose data they hold: both, if the log has a volume of its own.
func TestClaimsOfARestore(t *testing.T) {
	cluster := executortest.Held()
	cluster.Spec.Storage.WAL = &v1alpha1.WALStorage{Size: cluster.Spec.Storage.Size}
	s := executortest.NewServer(t, executortest.ARestore(), cluster)
	// A quota refuses the one for the log. By the one for the data it would seem that the log has no volume of its own.
	s.Fail = func(verb string, object client.Object) error {
		if verb == "create" && object.GetName() == naming.ClaimName(naming.WALVolume, "demo-1") {
			return executortest.ErrBroken
		}
		return nil
	}
	if err := s.Restore(s.ObserveRestore(t), restoreplan.MakeClaims{Member: "demo-1"}); !errors.Is(err, executortest.ErrBroken) || s.Exists(t, executortest.Claim(naming.ClaimName(naming.DataVolume, "demo-1"))) {
		t.Errorf("the claim for the data is made alone: %v", err)
	}
	s.Fail = nil
	for range 2 {
		if err := s.Restore(s.ObserveRestore(t), restoreplan.MakeClaims{Member: "demo-1"}); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.Restore(s.ObserveRestore(t), restoreplan.MarkClaims{Member: "demo-1", ClusterID: "c2"}, restoreplan.MarkClaims{Member: "demo-0", ClusterID: "c2"}); err != nil {
		t.Fatal(err)
	}
	for _, volume := range []string{naming.DataVolume, naming.WALVolume} {
		claim := &corev1.PersistentVolumeClaim{}
		s.Read(t, naming.ClaimName(volume, "demo-1"), claim)
		if note := claim.Annotations; note[naming.AnnotationClusterID] != "c2" || note[naming.AnnotationVersion] != "3.6.18" || note[naming.AnnotationBootstrapMembers] != "demo-0,demo-1" {
			t.Errorf("%s is marked with %v", claim.Name, note)
		}
	}
}

// No agent touches the volume of a member that may run, nor works for a restore that is not the one that was decided about.
func TestStartOfARestoresAgents(t *testing.T) {
	fill, compare := restoreplan.AgentKey{Kind: restoreplan.Fill}, restoreplan.AgentKey{Kind: restoreplan.Compare}
	begins := executortest.Observed().Desired.DeepCopy()
	begins.Spec.Bootstrap = &v1alpha1.BootstrapSpec{}
	other := executortest.Held()
	other.Annotations[v1alpha1.AnnotationRestore] = "other"
	for name, c := range map[string]struct {
		cluster *v1alpha1.EtcdCluster
		key     restoreplan.AgentKey
		// meanwhile is what happens after the decision.
		meanwhile func(*executortest.Server, restorectrl.Observed) error
		says      string
	}{
		"held":                   {executortest.Held(), fill, nil, ""},
		"held, to roll back":     {executortest.Held(), restoreplan.AgentKey{Kind: restoreplan.RollBack}, nil, ""},
		"begins":                 {begins, fill, nil, ""},
		"not held":               {executortest.Observed().Desired.DeepCopy(), fill, nil, "EtcdCluster demo is not stopped for this restore"},
		"not held, to roll back": {executortest.Observed().Desired.DeepCopy(), restoreplan.AgentKey{Kind: restoreplan.RollBack}, nil, "EtcdCluster demo is not stopped for this restore"},
		"not held, to compare":   {executortest.Observed().Desired.DeepCopy(), compare, nil, ""},
		"not held, to confirm":   {executortest.Observed().Desired.DeepCopy(), restoreplan.AgentKey{Kind: restoreplan.Confirm}, nil, ""},
		"held by another one":    {other, fill, nil, "EtcdCluster demo is not stopped for this restore"},
		"the restore is gone": {executortest.Held(), fill, func(s *executortest.Server, o restorectrl.Observed) error {
			return s.Delete(context.Background(), o.Target.DeepCopy())
		}, "EtcdRestore undo was changed or deleted"},
		"the restore has changed": {executortest.Held(), fill, func(s *executortest.Server, o restorectrl.Observed) error {
			return s.Update(context.Background(), o.Target.DeepCopy())
		}, "EtcdRestore undo was changed or deleted"},
		"the cluster is gone": {executortest.Held(), fill, func(s *executortest.Server, _ restorectrl.Observed) error {
			return s.Delete(context.Background(), executortest.Held())
		}, "EtcdCluster demo was recreated"},
		"it is let go in this moment": {executortest.Held(), fill, func(s *executortest.Server, o restorectrl.Observed) error {
			return s.Restore(o, restoreplan.ResumeCluster{ClusterID: "c2"})
		}, "EtcdCluster demo is not stopped for this restore"},
	} {
		s := executortest.NewServer(t, executortest.ARestore(), c.cluster)
		o := s.ObserveRestore(t)
		if c.meanwhile != nil {
			if err := c.meanwhile(s, o); err != nil {
				t.Fatal(err)
			}
		}
		err := s.Restore(o, agentStep(reporting.StartJob, c.key))
		made := s.Exists(t, &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: restoreplan.JobName("undo", c.key)}})
		if made != (c.says == "") || made && err != nil || !made && (!executortest.IsStale(err) || !strings.Contains(err.Error(), c.says)) {
			t.Errorf("%s: made %v, %v", name, made, err)
		}
	}
}

// A step that fails is named, and ends the round.
func TestFailedStepsOfRestores(t *testing.T) {
	for step, action := range map[string]restoreplan.Action{
		"AddFinalizer": restoreplan.AddFinalizer{}, "BackUp": restoreplan.BackUp{}, "StopCluster": restoreplan.StopCluster{}, "ResumeCluster": restoreplan.ResumeCluster{}, "MakeClaims": restoreplan.MakeClaims{Member: "demo-1"},
		"MarkClaims":  restoreplan.MarkClaims{Member: "demo-0"},
		"LeaveClaims": restoreplan.LeaveClaims{Member: "demo-0"},
		"StartAgent":  agentStep(reporting.StartJob, restoreplan.AgentKey{}),
		"RemoveAgent": agentStep(reporting.RemoveJob, restoreplan.AgentKey{}),
	} {
		s := executortest.NewServer(t, executortest.ARestore(), executortest.Held(), executortest.Claim(naming.ClaimName(naming.DataVolume, "demo-0")))
		o := s.ObserveRestore(t)
		setJob(o, restoreplan.AgentKey{}, "job")
		s.Fail = func(verb string, _ client.Object) error {
			if verb == "get" {
				return nil
			}
			return executortest.ErrBroken
		}
		err := s.Restore(o, action, restoreplan.StopCluster{})
		var failed *kube.StepError
		if !errors.As(err, &failed) || failed.Step != step || !errors.Is(err, executortest.ErrBroken) || len(s.Writes) > 0 {
			t.Errorf("%s: %v", step, err)
		}
	}
	// Without a look nothing is done.
	for step, action := range map[string]restoreplan.Action{
		"MarkClaims": restoreplan.MarkClaims{Member: "demo-0"},
		"StartAgent": agentStep(reporting.StartJob, restoreplan.AgentKey{}),
	} {
		s := executortest.NewServer(t, executortest.ARestore(), executortest.Held())
		o := s.ObserveRestore(t)
		s.Fail = func(string, client.Object) error { return executortest.ErrBroken }
		if err := s.Restore(o, action); !errors.Is(err, executortest.ErrBroken) {
			t.Errorf("%s: %v", step, err)
		}
	}
	s := executortest.NewServer(t, executortest.ABackup())
	s.Fail = func(string, client.Object) error { return executortest.ErrBroken }
	o := backup.Observed{Object: catalog.Backup{EtcdBackup: executortest.ABackup(), Cluster: executortest.Observed().Desired, Agents: executortest.Agents}}
	start := []backupplan.Action{backupplan.AgentStep{JobStep: reporting.StartJob, Kind: task.Backup}}
	err := (&backup.Executor{Writer: &kube.Writer{Client: s, Live: s}}).Do(context.Background(), o, start)
	if !errors.Is(err, executortest.ErrBroken) || !strings.Contains(err.Error(), "StartAgent") {
		t.Error(err)
	}
}

// setJob adds the Job of an agent to an observation.
func setJob(o restorectrl.Observed, key restoreplan.AgentKey, uid types.UID) {
	o.Agents[key] = reporting.Job{Namespace: o.Target.Namespace, Name: restoreplan.JobName(o.Target.Name, key), UID: uid}
}

func TestStopCluster_DeletesThePodsUnlessTheClusterIsPaused(t *testing.T) {
	for _, paused := range []bool{false, true} {
		pod := executortest.Pod("demo-0")
		s := executortest.NewServer(t, executortest.Observed().Desired.DeepCopy(), executortest.ARestore(), pod)
		o := s.ObserveRestore(t)
		o.Cluster.Paused = paused
		if err := s.Restore(o, restoreplan.StopCluster{}); err != nil || s.Exists(t, pod) != paused {
			t.Errorf("paused: %t; wrote %v: %v", paused, s.Writes, err)
		}
	}
}
