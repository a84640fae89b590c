//go:build integration

package validation

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/advisory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// installPolicies installs the admission policies of the chart, and returns what removes them. They are in force soon afterwards.
func installPolicies(t *testing.T, helmFlags ...string) (remove func()) {
	t.Helper()
	policies, err := exec.CommandContext(t.Context(), root+"/build/bin/helm", append([]string{"template", "tried", root + "/charts/etcd-operator",
		"--show-only", "templates/admission-policies.yaml"}, helmFlags...)...).Output()
	file := filepath.Join(t.TempDir(), "policies.yaml")
	if err == nil {
		err = os.WriteFile(file, policies, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	kubectl(t, "apply", "--filename", file)
	return func() { kubectl(t, "delete", "--filename", file) }
}

// TestProtectedNamespaces: a namespace cannot be deleted as long as one of its EtcdClusters is protected. Kubernetes would delete all else in it.
func TestProtectedNamespaces(t *testing.T) {
	defer installPolicies(t)()
	for _, name := range []string{"precious", "worthless"} {
		kubectl(t, "create", "namespace", name)
	}
	other, protected := object(t, "a", "{}"), object(t, "b", "{deletionProtection: Enabled}")
	for _, cluster := range []*unstructured.Unstructured{other, protected} {
		cluster.SetNamespace("precious")
		if err := create(t, cluster); err != nil {
			t.Fatal(err)
		}
	}
	remove := func(name string) error {
		return api().Delete(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}}, client.DryRunAll)
	}
	const refusal = "namespace precious cannot be deleted: spec.deletionProtection of EtcdCluster b is Enabled; set it to Disabled first"
	var err error
	for deadline := time.Now().Add(time.Minute); err == nil || !strings.Contains(err.Error(), refusal); time.Sleep(200 * time.Millisecond) {
		if err = remove("precious"); time.Now().After(deadline) {
			t.Fatalf("the answer is %v", err)
		}
	}
	if err := remove("worthless"); err != nil {
		t.Errorf("a namespace without clusters: %v", err)
	}
	kubectl(t, "patch", "etcdcluster", "b", "--namespace", "precious", "--type", "merge", "--patch", `{"spec":{"deletionProtection":"Disabled"}}`)
	for deadline := time.Now().Add(time.Minute); remove("precious") != nil; time.Sleep(200 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("it is not protected any more: %v", remove("precious"))
		}
	}

	// A sync enables the protection again while the namespace is being deleted.
	kubectl(t, "delete", "namespace", "precious", "--wait=false")
	kubectl(t, "patch", "etcdcluster", "b", "--namespace", "precious", "--type", "merge", "--patch", `{"spec":{"deletionProtection":"Enabled"}}`)
	for deadline := time.Now().Add(time.Minute); api().Delete(t.Context(), protected, client.DryRunAll) != nil; time.Sleep(200 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("the namespace cannot finish terminating: %v", api().Delete(t.Context(), protected, client.DryRunAll))
		}
	}
}

// TestAnnotations: the chart's policies warn of an annotation that nobody reads, and refuse to take the one that keeps clients from a mirror away with all
// others, as kubectl replace does.
func TestAnnotations(t *testing.T) {
	cluster, backup := object(t, newName(), "{}"), objectOf(t, "EtcdBackup", newName(), "{clusterRef: {name: demo}}")
	for _, made := range []*unstructured.Unstructured{cluster, backup} {
		if err := create(t, made); err != nil {
			t.Fatal(err)
		}
	}
	defer installPolicies(t)()
	annotate := func(of client.Object, names ...string) string {
		arguments := []string{"annotate", of.GetObjectKind().GroupVersionKind().Kind, of.GetName(), "--dry-run=server"}
		for _, name := range names {
			arguments = append(arguments, name+"=x")
		}
		return kubectl(t, arguments...)
	}
	const warning = "an EtcdCluster has no annotation etcd.etcd.io/replace-member, so it has no effect; supported annotations: etcd.etcd.io/defragment, etcd.etcd.io/drill, " +
		"etcd.etcd.io/maintenance-until, etcd.etcd.io/replace-members, etcd.etcd.io/rotate-authorities, etcd.etcd.io/skip-preflight, " +
		"etcd.etcd.io/wrong-data"
	said := ""
	for deadline := time.Now().Add(time.Minute); !strings.Contains(said, warning); time.Sleep(200 * time.Millisecond) {
		if said = annotate(cluster, "etcd.etcd.io/replace-member", "example.com/any"); time.Now().After(deadline) {
			t.Fatalf("the warning is %s", said)
		}
	}
	if said := annotate(cluster, v1alpha1.AnnotationKeep); !strings.Contains(said, "has no annotation "+v1alpha1.AnnotationKeep) {
		t.Errorf("of a backup's annotation on a cluster it is said: %s", said)
	}
	for _, known := range []string{
		annotate(cluster, clusterAnnotations(t)...),
		annotate(cluster, naming.AnnotationRestoredClusterID, naming.AnnotationBeginsWith, naming.AnnotationRestoredSize,
			naming.AnnotationOrigin, naming.AnnotationRestoredRevision, catalog.AnnotationScheduledAt),
		annotate(backup, v1alpha1.AnnotationKeep, naming.AnnotationSafetyFor, catalog.AnnotationScheduledAt),
		annotate(cluster, declaredAnnotations(t, "EtcdCluster")...),
		annotate(backup, declaredAnnotations(t, "EtcdBackup")...),
	} {
		if strings.Contains(known, "Warning") {
			t.Errorf("it is warned of annotations that have a meaning: %s", known)
		}
	}

	notes := map[string]string{v1alpha1.AnnotationMirrors: "true", naming.AnnotationRestoredClusterID: "c1"}
	cluster.SetAnnotations(notes)
	if err := api().Update(t.Context(), cluster); err != nil {
		t.Fatal(err)
	}
	cluster.SetAnnotations(nil)
	if err := api().Update(t.Context(), cluster, client.DryRunAll); err == nil || !strings.Contains(err.Error(), "clients could connect before it has all data; use kubectl apply or patch instead of replace") {
		t.Errorf("a mirror is replaced: %v", err)
	}
	delete(notes, v1alpha1.AnnotationMirrors)
	cluster.SetAnnotations(notes)
	if err := api().Update(t.Context(), cluster); err != nil {
		t.Errorf("a person ends a mirror: %v", err)
	}
	cluster.SetAnnotations(nil)
	if err := api().Update(t.Context(), cluster); err != nil {
		t.Errorf("a cluster that mirrors no longer is replaced: %v", err)
	}
	cluster.SetLabels(map[string]string{"a": "b"})
	if err := api().Update(t.Context(), cluster); err != nil {
		t.Errorf("a cluster without annotations is changed: %v", err)
	}
}

func TestRestrictedRestores(t *testing.T) {
	defer installPolicies(t, "--set", "admissionPolicies.restrictRestores=true", "--show-only", "templates/user-roles.yaml")()
	clients := map[string]client.Client{}
	for _, role := range []string{"etcd-editor", "etcd-key-restorer"} {
		kubectl(t, "create", "rolebinding", role, "--clusterrole", role, "--user", role)
		config := rest.CopyConfig(server.Config)
		config.Impersonate.UserName = role
		user, err := client.New(config, client.Options{})
		if clients[role] = user; err != nil {
			t.Fatal(err)
		}
	}
	try := func(role, spec string) error {
		return clients[role].Create(t.Context(), objectOf(t, "EtcdRestore", newName(), spec), client.DryRunAll)
	}
	const all, keys = "{clusterRef: {name: demo}, latest: true}", "{clusterRef: {name: demo}, keys: {object: {kind: ns, name: shop}}}"
	var err error
	for deadline := time.Now().Add(time.Minute); err == nil || !strings.Contains(err.Error(), "etcdclusters/restore"); time.Sleep(200 * time.Millisecond) {
		if err = try("etcd-key-restorer", all); time.Now().After(deadline) {
			t.Fatalf("the answer is %v", err)
		}
	}
	if err := errors.Join(try("etcd-key-restorer", keys), try("etcd-editor", all)); err != nil {
		t.Error(err)
	}
	for fields, allowed := range map[string]bool{
		"keys: {prefixes: [/a/], mode: Exact}": true, "keys: {prefixes: [/registry/pods/]}": true,
		"keys: {prefixes: [''], mode: Exact}": false, "keys: {prefixes: [/a/, /]}": false, "keys: {prefixes: [/registry]}": false,
		"keys: {names: [a]}, agent: {serviceAccountName: other}": false,
	} {
		spec := "{clusterRef: {name: demo}, revision: 1, " + fields + "}"
		if err := try("etcd-key-restorer", spec); (err == nil) != allowed || try("etcd-editor", spec) != nil {
			t.Errorf("%s: %v; want it allowed for an editor, and for a key restorer: %v", fields, err, allowed)
		}
	}
	whole := objectOf(t, "EtcdRestore", newName(), all)
	if err := create(t, whole); err != nil {
		t.Fatal(err)
	}
	patch := client.RawPatch(types.MergePatchType, []byte(`{"metadata": {"finalizers": ["example.com/hold"]}}`))
	if err := clients["etcd-key-restorer"].Patch(t.Context(), whole, patch, client.DryRunAll); !apierrors.IsForbidden(err) {
		t.Errorf("a key restorer changes the metadata of a full restore: %v", err)
	}
}

func TestPolicies_RefuseToDeleteAClusterThatARestoreHasStopped(t *testing.T) {
	defer installPolicies(t)()
	kubectl(t, "create", "namespace", "restoring")
	remove := func(spec, restore string) error {
		cluster := object(t, newName(), spec)
		cluster.SetNamespace("restoring")
		cluster.SetAnnotations(map[string]string{v1alpha1.AnnotationRestore: restore})
		if err := api().Create(t.Context(), cluster); err != nil {
			t.Fatal(err)
		}
		return api().Delete(t.Context(), cluster)
	}
	var err error
	for deadline := time.Now().Add(time.Minute); err == nil || !strings.Contains(err.Error(), "restore rollback undo"); time.Sleep(200 * time.Millisecond) {
		if err = remove("{}", "undo"); time.Now().After(deadline) {
			t.Fatalf("the answer is %v", err)
		}
	}
	if err := errors.Join(remove("{}", ""), remove("{storage: {retention: {whenDeleted: Delete}}}", "undo")); err != nil {
		t.Error(err)
	}
	kubectl(t, "delete", "namespace", "restoring", "--wait=false")
	for deadline := time.Now().Add(time.Minute); err != nil; time.Sleep(200 * time.Millisecond) {
		if err = api().DeleteAllOf(t.Context(), object(t, "all", "{}"), client.InNamespace("restoring")); time.Now().After(deadline) {
			t.Fatalf("the namespace cannot be emptied: %v", err)
		}
	}
}

func TestPolicies_ApproveARestoreOnlyWithThePermissionToCreateIt(t *testing.T) {
	defer installPolicies(t)()
	restore := objectOf(t, "EtcdRestore", newName(), "{clusterRef: {name: demo}, latest: true}")
	if err := create(t, restore); err != nil {
		t.Fatal(err)
	}
	kubectl(t, "create", "clusterrole", "pruner", "--verb", "get,patch,delete", "--resource", "etcdrestores")
	kubectl(t, "create", "clusterrolebinding", "pruner", "--clusterrole", "pruner", "--user", "pruner")
	config := rest.CopyConfig(server.Config)
	config.Impersonate.UserName = "pruner"
	pruner, err := client.New(config, client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	approve := client.RawPatch(types.MergePatchType, []byte(`{"spec": {"approvedUID": "`+string(restore.GetUID())+`"}}`))
	for deadline := time.Now().Add(time.Minute); err == nil || !strings.Contains(err.Error(), "spec.approvedUID requires"); time.Sleep(200 * time.Millisecond) {
		if err = pruner.Patch(t.Context(), restore.DeepCopy(), approve, client.DryRunAll); time.Now().After(deadline) {
			t.Fatalf("the answer is %v", err)
		}
	}
	label := client.RawPatch(types.MergePatchType, []byte(`{"metadata": {"labels": {"a": "b"}}}`))
	if err := errors.Join(pruner.Patch(t.Context(), restore, label), api().Patch(t.Context(), restore, approve)); err != nil {
		t.Error(err)
	}
}

func TestVersionWarnings(t *testing.T) {
	defer installPolicies(t)()
	apply := func(version string) string {
		command := exec.CommandContext(t.Context(), root+"/build/bin/kubectl", "--kubeconfig", server.Kubeconfig, "create", "--dry-run=server", "--filename", "-")
		command.Stdin = strings.NewReader(`{"apiVersion": "etcd.etcd.io/v1alpha1", "kind": "EtcdCluster", "metadata": {"name": "a"}, "spec": {"version": "` + version + `"}}`)
		output, err := command.CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v: %s", version, err, output)
		}
		return string(output)
	}
	for deadline := time.Now().Add(time.Minute); !strings.Contains(apply("3.7.0"), "known faults"); time.Sleep(200 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("there is no warning")
		}
	}
	for _, version := range append([]string{"3.5.26", "3.6.4-custom.1", "3.6.14"}, advisory.Latest()...) {
		if got, want := apply(version), advisory.Warning(version); !strings.Contains(got, want) || strings.Contains(got, "Warning") != (want != "") {
			t.Errorf("%s: got %q, want %q", version, got, want)
		}
	}
}

// clusterAnnotations returns the annotations that the API declares for an EtcdCluster.
func clusterAnnotations(t *testing.T) (names []string) {
	t.Helper()
	files, _ := filepath.Glob("../../../api/v1alpha1/*.go")
	for _, file := range files {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range regexp.MustCompile(`\sAnnotation\w+ += "(.+)"`).FindAllStringSubmatch(string(source), -1) {
			if match[1] != v1alpha1.AnnotationKeep {
				names = append(names, match[1])
			}
		}
	}
	return names
}

func TestPolicies_RefuseToDeleteTheCRDs(t *testing.T) {
	defer installPolicies(t)()
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(200 * time.Millisecond) {
		output, _ := ask(t, newName(), "kubectl", "delete", "--dry-run=server", "--filename", "config/crd/bases")
		if strings.Count(output, "even with spec.deletionProtection") == 3 {
			return
		} else if time.Now().After(deadline) {
			t.Fatal(output)
		}
	}
}
