//go:build integration

package validation

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func renderChartCRD(t *testing.T, values string) string {
	t.Helper()
	output, err := ask(t, "", "helm", "template", "tried", "charts/etcd-operator", "--set", values,
		"--show-only", "templates/crds/etcd.etcd.io_etcdclusters.yaml")
	if err != nil {
		t.Fatal(err, output)
	}
	return output
}

// installChartCRD replaces the CRD with the operator chart's, and adds its admission policy, until the test ends.
func installChartCRD(t *testing.T) {
	t.Helper()
	probe := deployNew(t, auth(""))
	await := func(refusal func(error) bool) {
		for deadline := time.Now().Add(time.Minute); ; time.Sleep(100 * time.Millisecond) {
			// A cleanup runs after the test's context has ended.
			changed := probe.DeepCopy()
			changed.Object["spec"] = fields(t, "size: 3")
			err := dryRunApply(changed)
			if refusal(err) {
				return
			}
			if time.Now().After(deadline) {
				t.Fatalf("the API server responds to an omitted protection with: %v", err)
			}
		}
	}
	run := func(input string, arguments ...string) {
		command := exec.Command(root+"/build/bin/kubectl", append(arguments, "--kubeconfig", server.Kubeconfig)...)
		command.Stdin = strings.NewReader(input)
		if output, err := command.CombinedOutput(); err != nil {
			t.Fatalf("kubectl %s: %v: %s", arguments, err, output)
		}
	}
	serverSide := []string{"apply", "--server-side", "--force-conflicts", "--field-manager=test", "--filename=-"}
	run(renderChartCRD(t, ""), serverSide...)
	t.Cleanup(func() {
		run(string(readFile(t, definitionPath)), serverSide...)
		run("", "delete", "validatingadmissionpolicybinding", "protections.etcdclusters.etcd.etcd.io")
		await(apierrors.IsInvalid)
	})
	await(apierrors.IsForbidden)
}

func dryRunApply(manifest *unstructured.Unstructured) error {
	configuration := client.ApplyConfigurationFromUnstructured(manifest)
	return api().Apply(context.Background(), configuration, client.FieldOwner("user"), client.DryRunAll)
}

func TestProtectionsPolicy_ReplacesTheRulesOfTheCRD(t *testing.T) {
	installChartCRD(t)
	t.Run("omissions", TestOmissions_EndNoProtection)
	t.Run("the default root Secret", TestOmissions_MayDropTheDefaultRootSecret)
	t.Run("defaults", TestOmissions_KeepMutualTLSAndMayEndBackups)
}

func TestProtectionsPolicy_LeavesTheRulesToTheCRDIfItIsNotInstalled(t *testing.T) {
	rendered := fields(t, renderChartCRD(t, "admissionPolicies.install=false"))
	if diff := cmp.Diff(fields(t, string(readFile(t, definitionPath)))["spec"], rendered["spec"]); diff != "" {
		t.Error(diff)
	}
}

func TestProtectionsPolicy_KeepsFluxFromRecreatingTheCluster(t *testing.T) {
	installChartCRD(t)
	for _, o := range omissions {
		name := newName()
		flux := func(spec string) (string, error) {
			manifest, err := object(t, name, spec).MarshalJSON()
			if err != nil {
				t.Fatal(err)
			}
			command := exec.CommandContext(t.Context(), root+"/build/bin/flux-apply", "-force")
			command.Stdin = bytes.NewReader(manifest)
			command.Env = append(os.Environ(), "KUBECONFIG="+server.Kubeconfig)
			output, err := command.CombinedOutput()
			return string(output), err
		}
		if output, err := flux(o.from); err != nil {
			t.Fatal(err, output)
		}
		created := liveCluster(t, object(t, name, "{}"))
		output, err := flux(o.omitted)
		if uid := liveCluster(t, created).GetUID(); err == nil || uid != created.GetUID() {
			t.Errorf("without %s, the UID %s is now %s: %v: %s", o.name, created.GetUID(), uid, err, output)
		}
		if err := api().Delete(t.Context(), created); err != nil {
			t.Error(err)
		}
	}
}
