package restore_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	restorectrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

// applied is a new EtcdRestore of a backup that is older than its cluster.
type applied struct {
	cluster *v1alpha1.EtcdCluster
	backup  *v1alpha1.EtcdBackup
	restore *v1alpha1.EtcdRestore
	others  []client.Object
}

func newApplied(changes ...func(*applied)) *applied {
	a := &applied{cluster: controllertest.Demo(), backup: readertest.AGoodBackup(), restore: readertest.ARestore()}
	a.cluster.CreationTimestamp, a.cluster.Status.ClusterID = metav1.NewTime(readertest.Now.Add(-5*time.Hour)), "c1"
	a.backup.Status.CompletedAt = new(metav1.NewTime(readertest.Now.Add(-6 * time.Hour)))
	a.restore.CreationTimestamp, a.restore.Status = metav1.NewTime(readertest.Now), v1alpha1.EtcdRestoreStatus{}
	for _, change := range changes {
		change(a)
	}
	return a
}

// reconcile runs the controller once, and returns its reader and the EtcdRestore.
func (a *applied) reconcile(t *testing.T) (*restorectrl.Reader, *v1alpha1.EtcdRestore) {
	t.Helper()
	s := controllertest.NewSituation(t, append(a.others, a.cluster, a.backup, a.restore)...)
	r := restorectrl.NewReconciler(s.Frame, jobs.Agents{}, s.Etcd, observe.Endpoints)
	result, err := r.Plan(t.Context(), client.ObjectKeyFromObject(a.restore))
	if err != nil {
		t.Fatal(err)
	}
	if err := r.Report(t.Context(), result); err != nil {
		t.Fatal(err)
	}
	restore := &v1alpha1.EtcdRestore{}
	if err := s.Get(t.Context(), client.ObjectKeyFromObject(a.restore), restore); err != nil {
		t.Fatal(err)
	}
	return r.Reader, restore
}

func hasRun(a *applied) { a.cluster.Status.Restores = []string{"other", a.restore.Name} }

func recovered(a *applied) {
	a.cluster.Status.Recovery = &v1alpha1.RecoveryStatus{InitialData: v1alpha1.InitialDataLatest, Source: &v1alpha1.StoredData{UID: "earlier", Revision: 7}}
}

func available(a *applied) {
	a.cluster.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionAvailable, Status: metav1.ConditionTrue}}
}

func ofKeys(a *applied) {
	a.restore.Spec.Keys = &v1alpha1.KeyRestoreSpec{Prefixes: []string{"/app/"}, BackupRef: a.restore.Spec.BackupRef}
	a.restore.Spec.BackupRef = v1alpha1.BackupReference{}
}

func TestRestore_WaitsForAnApprovalOnlyIfItMayBeARepetition(t *testing.T) {
	type changes = []func(*applied)
	approved := func(uid string) func(*applied) { return func(a *applied) { a.restore.Spec.ApprovedUID = uid } }
	newBackup := func(a *applied) {
		a.backup.Status.CompletedAt.Time = readertest.Now.Add(-time.Minute)
		a.backup.CreationTimestamp = *a.backup.Status.CompletedAt
	}
	latest := func(a *applied) { a.restore.Spec.BackupRef.Name, a.restore.Spec.Latest = "", true }
	recorded := func(lineage v1alpha1.Lineage) func(*applied) {
		return func(a *applied) { a.cluster.Status.Lineage = lineage }
	}
	continued := recorded(v1alpha1.LineageContinued)
	neverServed := func(a *applied) { a.cluster.Status.ClusterID = "" }
	incomplete := func(a *applied) { a.backup.Status = v1alpha1.EtcdBackupStatus{} }
	ofOriginal := func(a *applied) { a.backup.Status.Path = "default/original/uid-0/nightly-b1" }
	survivor := func(a *applied) {
		a.restore.Spec.BackupRef.Name, a.restore.Spec.Survivor = "", &v1alpha1.SurvivorSource{}
	}
	quorumLost := func(a *applied) {
		a.cluster.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionAvailable, Reason: v1alpha1.ReasonQuorumLost}}
	}
	created := func(completion v1alpha1.RestoreCompletion) func(*applied) {
		return func(a *applied) { a.restore.Generation, a.restore.Spec.Completion = 1, completion }
	}
	changedTo := func(completion v1alpha1.RestoreCompletion) func(*applied) {
		return func(a *applied) {
			a.restore.Status.Phase, a.restore.Spec.Completion = v1alpha1.RestorePhasePending, completion
		}
	}
	clone := func(a *applied) {
		a.cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &a.restore.Spec.BackupRef}
	}
	waiting := func(earlier ...v1alpha1.StoredData) func(*applied) {
		return func(a *applied) {
			a.cluster.Spec.Backup = &v1alpha1.BackupSpec{InitialData: v1alpha1.InitialDataLatest}
			a.cluster.Status.ClusterID, a.cluster.Status.Recovery = "", &v1alpha1.RecoveryStatus{Earlier: earlier}
		}
	}
	retained := func(a *applied) {
		a.others = append(a.others, &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: "data-demo-0-0", Labels: naming.Cluster{EtcdCluster: a.cluster}.MemberLabels("demo-0"),
			Annotations: map[string]string{naming.AnnotationFoundedBy: "earlier"},
		}})
	}
	safety := func(a *applied) {
		a.others = append(a.others, &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: a.restore.Name + "-safety"}})
	}
	for name, test := range map[string]struct {
		changes changes
		waits   bool
	}{
		"a new name":                    {nil, false},
		"a name that has run":           {changes{hasRun}, true},
		"that name, for keys":           {changes{hasRun, ofKeys}, true},
		"that name, for a dry run":      {changes{hasRun, ofKeys, func(a *applied) { a.restore.Spec.Keys.DryRun = true }}, false},
		"that name, approved":           {changes{hasRun, approved("r1")}, false},
		"a copy of an approved one":     {changes{approved("r0")}, true},
		"only its safety backup exists": {changes{safety}, true},
		"an automatic recovery": {changes{hasRun, func(a *applied) {
			a.restore.Annotations = map[string]string{naming.AnnotationOutOfReach: ""}
		}}, false},
		"created with Confirm":             {changes{created(v1alpha1.CompleteNow)}, true},
		"created with RollBack":            {changes{created(v1alpha1.CompleteByRollBack)}, true},
		"the same, for keys":               {changes{created(v1alpha1.CompleteByRollBack), ofKeys}, true},
		"the same, approved":               {changes{created(v1alpha1.CompleteNow), approved("r1")}, false},
		"confirmed while pending":          {changes{changedTo(v1alpha1.CompleteNow)}, false},
		"canceled":                         {changes{hasRun, changedTo(v1alpha1.CompleteByRollBack)}, false},
		"recovered, an old backup":         {changes{recovered}, true},
		"recovered, old keys":              {changes{recovered, ofKeys, available}, true},
		"recovered, a new backup":          {changes{recovered, newBackup}, true},
		"recovered, a missing backup":      {changes{recovered, func(a *applied) { a.backup.Name = "other" }}, true},
		"recovered, an incomplete backup":  {changes{recovered, incomplete}, true},
		"recovered, its own archive":       {changes{recovered, latest}, true},
		"recovered, approved":              {changes{recovered, approved("r1")}, false},
		"recovered, a survivor":            {changes{recovered, continued, survivor}, false},
		"continued, no evidence is left":   {changes{continued}, true},
		"new, with a later foreign PVC":    {changes{recorded(v1alpha1.LineageNew), retained}, false},
		"retained PVCs":                    {changes{retained}, true},
		"retained PVCs, a synced survivor": {changes{retained, survivor, neverServed}, true},
		"retained PVCs without a quorum":   {changes{retained, survivor, neverServed, quorumLost}, false},
		"waiting for earlier data":         {changes{neverServed, waiting(v1alpha1.StoredData{UID: "earlier"})}, true},
		"checking an empty store":          {changes{neverServed, waiting()}, false},
		"bootstrapped from its own":        {changes{clone}, true},
		"an import":                        {changes{clone, func(a *applied) { a.backup.Spec.Source = &v1alpha1.ExternalEtcd{} }}, false},
		"a clone, its original's data":     {changes{clone, ofOriginal}, false},
		"a clone, applied with its backup": {changes{clone, incomplete}, false},
		"the operator's first data":        {changes{clone, neverServed, func(a *applied) { a.restore.Name = "demo-bootstrap" }}, false},
		"the cause has gone, no answer":    {changes{func(a *applied) { a.restore.Status = held(t).Status }}, true},
	} {
		reader, restore := newApplied(test.changes...).reconcile(t)
		stalled := meta.FindStatusCondition(restore.Status.Conditions, v1alpha1.ConditionStalled)
		if waits := stalled != nil && stalled.Reason == v1alpha1.ReasonAwaitingApproval; waits != test.waits {
			t.Errorf("%s: the conditions are %+v", name, restore.Status.Conditions)
		} else if waits && !strings.HasSuffix(stalled.Message, `--patch '{"spec":{"approvedUID":"r1"}}'`) {
			t.Errorf("%s: the message is %q", name, stalled.Message)
		}
		if blocking, err := reader.UnfinishedRestores(t.Context(), "default", "demo"); err != nil || test.waits && len(blocking) > 0 {
			t.Errorf("%s: %d restores block others: %v", name, len(blocking), err)
		}
	}
}

func held(t *testing.T) *v1alpha1.EtcdRestore {
	_, restore := newApplied(hasRun).reconcile(t)
	return restore
}

func TestRestore_ThatWaitsDoesNotStopAnAutomaticRecovery(t *testing.T) {
	a := newApplied(hasRun)
	a.cluster.Spec.Healing.QuorumLoss = v1alpha1.QuorumLossFromSurvivor
	reader, _ := a.reconcile(t)
	if seen := reader.RestoresInto(t.Context(), a.cluster); !seen.Known || len(seen.All) > 0 {
		t.Errorf("the recovery sees %+v", seen)
	}
}

// The store may have later data of a clone, which its restore in Git must not replace.
func TestRestore_WaitsForTheStoreCheckOfAClone(t *testing.T) {
	_, restore := newApplied(func(a *applied) {
		a.cluster.Status, a.restore.Finalizers = v1alpha1.EtcdClusterStatus{}, []string{naming.Finalizer}
		a.cluster.Spec.Backup = &v1alpha1.BackupSpec{InitialData: v1alpha1.InitialDataLatest}
		a.cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "of-the-original"}}
		a.backup.Status.Store = &v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: "backups"}}
	}).reconcile(t)
	if c := meta.FindStatusCondition(restore.Status.Conditions, v1alpha1.ConditionComplete); !strings.Contains(c.Message, "checking its store") {
		t.Errorf("got %+v", restore.Status)
	}
}

func TestRestore_ThatHasStartedOrWaitedIsRecordedInItsCluster(t *testing.T) {
	for name, change := range map[string]func(*applied){
		"waits": func(a *applied) { a.restore.Spec.ApprovedUID = "of a copy" },
		"ended before an operator upgrade": func(a *applied) {
			a.restore.Status = v1alpha1.EtcdRestoreStatus{Phase: v1alpha1.RestorePhaseCompleted, StartedAt: &a.restore.CreationTimestamp}
		},
	} {
		a := newApplied(ofKeys, change)
		a.cluster.Status.Restores = slices.Repeat([]string{"old"}, 200)
		s := controllertest.NewSituation(t, a.cluster, a.restore)
		result, err := restorectrl.NewReconciler(s.Frame, jobs.Agents{}, s.Etcd, observe.Endpoints).Plan(t.Context(), client.ObjectKeyFromObject(a.restore))
		if err == nil {
			err = result.Steps[0](t.Context())
		}
		if names := s.Cluster().Status.Restores; err != nil || len(names) != 200 || names[199] != a.restore.Name {
			t.Errorf("%s: the cluster has recorded %v: %v", name, names, err)
		}
	}
}
