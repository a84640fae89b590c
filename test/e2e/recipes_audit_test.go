//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// auditRecord is what restore-audit.sh stores for a run.
type auditRecord struct {
	StartedAt  time.Time
	Cluster    string
	Restored   bool
	ExitCode   int
	RPOSeconds *int
	Drill      *v1alpha1.DrillStatus
}

// audit runs the recipe's script, and keeps the files that its runs have left.
type audit struct {
	*recipe
	evidence map[string]string
}

// night runs the script once. It checks the exit code, and that the run adds a dated record and a log, and changes
// no earlier file.
func (a *audit) night(command string, code int) (record auditRecord, log, output string) {
	GinkgoHelper()
	began := time.Now().Truncate(time.Second)
	output, err := a.try(command)
	got := 0
	if exit := (*exec.ExitError)(nil); errors.As(err, &exit) {
		got = exit.ExitCode()
	}
	Expect(got).To(Equal(code), "%v: %s", err, output)
	Expect(json.Unmarshal([]byte(output), &record)).To(Succeed(), "%s", output)
	Expect(record.StartedAt).To(And(BeTemporally(">=", began), BeTemporally("<=", time.Now())))
	Expect(record.ExitCode).To(Equal(code))
	Expect(record.Restored).To(Equal(code == 0))

	files := a.files()
	name := record.StartedAt.Format(time.RFC3339) + "-" + strings.ReplaceAll(record.Cluster, "/", "-")
	log = files[name+".log"]
	Expect(log).NotTo(BeEmpty())
	a.evidence[name+".json"] = output
	a.evidence[name+".log"] = log
	Expect(files).To(Equal(a.evidence))
	// The next run must start in a later second to get another name.
	Eventually(time.Now, "3s").Should(BeTemporally(">", record.StartedAt.Add(time.Second)))
	return record, log, output
}

func (a *audit) files() map[string]string {
	GinkgoHelper()
	paths, err := filepath.Glob(filepath.Join(a.directory, "evidence", "*"))
	Expect(err).NotTo(HaveOccurred())
	files := map[string]string{}
	for _, path := range paths {
		content, err := os.ReadFile(path)
		Expect(err).NotTo(HaveOccurred())
		files[filepath.Base(path)] = string(content)
	}
	return files
}

// actAsEditor limits the script to the role that the page names.
func (a *audit) actAsEditor() (prefix string) {
	a.k.AsClusterAdmin().MustCreate(&rbacv1.RoleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: a.k.Namespace, Name: "auditor"},
		RoleRef:    rbacv1.RoleRef{Kind: "ClusterRole", Name: "etcd-editor"},
		Subjects:   []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: "auditor"}},
	})
	a.run(`kubectl config view --raw --flatten --output json | jq '.users[].user.as = "auditor"' > kubeconfig`)
	return "KUBECONFIG=$PWD/kubeconfig "
}

// damageSnapshots overwrites a part of each snapshot in a bucket, and keeps its size.
func damageSnapshots(ctx context.Context, store *live.ObjectStore, name string) {
	GinkgoHelper()
	damaged := 0
	for object := range store.Objects(name) {
		if !strings.HasPrefix(filepath.Base(object), "snapshot") {
			continue
		}
		content := store.Read(object)
		copy(content[len(content)/2:], "damaged")
		bucket, key := store.Locate(object)
		_, err := store.PutObject(ctx, bucket, key, strings.NewReader(string(content)), int64(len(content)),
			minio.PutObjectOptions{DisableMultipart: true})
		Expect(err).NotTo(HaveOccurred())
		damaged++
	}
	Expect(damaged).NotTo(BeZero())
}

var _ = Describe("The recipe", Label("recipes"), func() {
	It("for an audit leaves dated evidence, and fails when the restore fails", long, func(ctx context.Context) {
		prod := smallProduction()
		a := &audit{openRecipe(prod.Kubernetes, "restore-audit.md", "etcd-prod", prod.Namespace), map[string]string{}}
		a.save("restore-audit.sh", a.next("sh"))
		nightly := a.actAsEditor() + a.next("sh")

		By("recording a drill that cannot start")
		record, log, _ := a.night(nightly, 1)
		Expect(record.Drill).To(BeNil())
		Expect(log).To(ContainSubstring("prod"))

		By("recording a successful restore")
		prod.MustCreate(prod.manifest)
		prod.WaitSettled("prod", 2*patience)
		prod.Shell("kubectl etcd shell prod -- put /shop/key value")
		prod.Plugin("backup prod --wait")
		awaitArchived(prod.Kubernetes, prod.store, time.Now().Add(time.Second))
		record, _, output := a.night(nightly, 0)
		Expect(record.Drill.Outcome).To(BeEquivalentTo("Succeeded"))
		Expect(record.Drill.Keys).To(HaveValue(BeEquivalentTo(1)))
		Expect(record.RPOSeconds).To(HaveValue(BeNumerically(">", 0)))

		By("recording the failed restore of damaged data")
		damageSnapshots(ctx, prod.store, "loss")
		prod.ExpectAlert("KubeJobFailed", "") // The data stays damaged, so every agent that reads it fails.
		record, _, _ = a.night(nightly, 1)
		Expect(record.Drill.Outcome).To(BeEquivalentTo("Failed"))
		Expect(record.Drill.Message).NotTo(BeEmpty())

		By("recording a drill that does not end in time")
		a.run("sed -i 's/--timeout 1h/--timeout 1s/' restore-audit.sh")
		a.night(nightly, 3)
		a.expectOutput(output)
		a.expectFinished()
	})
})
