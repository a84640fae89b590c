//go:build integration

package operator

import (
	"fmt"
	"slices"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

// restoreFaultSample has the cases that run outside the sweeps. test/rest.txt divides them between the sets.
var restoreFaultSample = []string{
	"1/Stopping/deleted PVC",
	"1/Restored/missing credentials",
	"1/Filling/deleted PVC",
	"1/Filling/deleted EtcdRestore",
	"1/Comparing/earlier restore of keys, confirmed",
	"1/Reverting/deleted Job",
	"3/Filling/deleted PVC",
}

// TestRestoreFaults injects each fault at each point of a restore, its confirmation and its rollback.
// A restore that reaches Restored is rolled back, unless the name of the case ends with "confirmed".
func TestRestoreFaults(t *testing.T) {
	t.Parallel()
	sampled := 0
	for _, c := range restoreCases() {
		if slices.Contains(restoreFaultSample, c.name) {
			sampled++
		} else if !fullSweep() {
			continue
		}
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			r := &faultyRestore{scene: newScene(t), restoreCase: c, clock: &skewed{}}
			r.setUp()
			r.run()
		})
	}
	if sampled != len(restoreFaultSample) {
		t.Errorf("only %d of the %d cases in restoreFaultSample exist", sampled, len(restoreFaultSample))
	}
}

// restoreCase is one cell of the matrix.
type restoreCase struct {
	name  string
	size  int32
	point restorePoint
	fault restoreFault
	// confirms reports whether the user confirms the restore instead of rolling it back.
	confirms bool
}

func restoreCases() (cases []restoreCase) {
	for _, size := range []int32{1, 3} {
		for _, point := range restorePoints {
			for _, fault := range restoreFaults {
				c := restoreCase{size: size, point: point, fault: fault}
				c.name = fmt.Sprintf("%d/%s/%s", size, point.name, fault.name)
				c.confirms = point.phase == v1alpha1.RestorePhaseConfirming
				if fault.exists != nil && !fault.exists(c) {
					continue
				}
				cases = append(cases, c)
				if !point.decided && (fault.bothDecisions || point.phase == v1alpha1.RestorePhaseRestored) {
					c.name += ", confirmed"
					c.confirms = true
					cases = append(cases, c)
				}
			}
		}
	}
	return cases
}

// The objects of a case.
const (
	mainRestore   = "undo"
	secondRestore = "second"
	keysRestore   = "keys"
	seedBackup    = "seed"
	// faultyMember is the member whose pod, PVC or agent a fault affects.
	faultyMember = "demo-0"
	// seedKey and deletedKey are in the seed backup. The previous data lacks deletedKey.
	seedKey    = "seed"
	deletedKey = "deleted"
)

// faultyRestore is a running case.
type faultyRestore struct {
	*scene
	restoreCase
	clock      *skewed
	operator   *operator
	proxy      *storetest.Proxy
	gateway    *storetest.Gateway
	containers *containerHolds
	// hold keeps the restore at the point of the case. laterHold keeps another restore from running.
	hold, laterHold *containerHold
	// repair ends a lasting fault. It is nil if there is none.
	repair func()
	// originalPVCs hold the previous data. deletedPVCs is how many of them the fault has deleted.
	originalPVCs []types.UID
	deletedPVCs  int
}

// setUp creates a cluster with the chart's default security and an S3 store, and takes the seed backup.
func (r *faultyRestore) setUp() {
	if _, err := buildOperator(); err != nil {
		r.Fatal(err)
	}
	r.containers = &containerHolds{}
	env.Intercept(r.T, r.namespace, r.containers.intercept)
	r.gateway = r.s3Server()
	r.proxy = storetest.NewProxy(r.T, r.gateway)
	r.writeCredentials()
	r.become(appLogin)
	r.startOperator()
	store := v1alpha1.BackupStore{S3: &v1alpha1.S3Store{
		Endpoint: v1alpha1.StoreEndpoint(r.proxy.URL), Region: storetest.Region, Bucket: storetest.Bucket,
		PathStyle: true, CredentialsSecret: &v1alpha1.SecretName{Name: storeSecret},
	}}
	r.create(r.demo(r.size, chartSecurity, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup = &v1alpha1.BackupSpec{Store: store}
	}))
	r.eventually("authentication is enabled", longPatience, r.isAuthOn)
	r.sealed()
	r.put(seedKey, "value")
	r.put(deletedKey, "value")
	r.backup(seedBackup, func(spec *v1alpha1.EtcdBackupSpec) { spec.Verification = v1alpha1.VerifyNever })
	r.becomes(seedBackup, "Completed", "Complete", metav1.ConditionTrue)
	if _, err := r.connect().Delete(r.Context(), deletedKey); err != nil {
		r.Fatal(err)
	}
	for _, pvc := range r.claims() {
		r.originalPVCs = append(r.originalPVCs, pvc.UID)
	}
}

func (r *faultyRestore) startOperator() {
	r.operator = r.operateWith(operatorOptions{now: r.clock.now})
}

func (r *faultyRestore) writeCredentials() {
	r.writeSecrets(backupSettings{secrets: map[string]map[string]string{
		storeSecret: {"access-key-id": storetest.AccessKey, "secret-access-key": storetest.SecretKey},
	}})
}

func (r *faultyRestore) run() {
	user := r.newUser(mainRestore, dataSet{keys: []string{seedKey}})
	user.wantsRollback = !r.confirms
	user.writeTo(&user.previous)
	if r.fault.prepare != nil {
		r.fault.prepare(r)
	}
	r.reachPoint(user)
	r.Logf("injecting the fault: %s", r.fault.name)
	r.fault.inject(r)
	r.hold.release()
	user.follow()
	r.endFault()
	data := user.checkOutcome()
	user.checkBackups()
	if r.fault.finish != nil {
		r.fault.finish(r, data)
	}
	r.eventually("nothing is left of the restore", patience, r.leftovers)
	user.checkResultStays()
}

// endFault repairs a lasting fault, and reports whether there was one.
func (r *faultyRestore) endFault() bool {
	if r.repair == nil {
		return false
	}
	r.Logf("ending the fault: %s", r.fault.name)
	r.repair()
	r.repair = nil
	return true
}

func completeManually(spec *v1alpha1.EtcdRestoreSpec) { spec.Completion = v1alpha1.CompleteManually }
