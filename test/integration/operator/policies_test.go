//go:build integration

package operator

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// policyRelease is the Helm release whose admission policies apply to all tests. The names of its policies start with it.
	policyRelease = "default-etcd-operator"
	// labelNoPolicies exempts a namespace from these policies.
	labelNoPolicies = "test.example.com/no-admission-policies"
)

// operatorAccess authenticates as the ServiceAccount that the chart's admission policies restrict. It has all RBAC permissions:
// TestTheInstalledOperator checks the chart's roles.
func operatorAccess() *rest.Config {
	config := rest.CopyConfig(env.Config)
	config.Impersonate = rest.ImpersonationConfig{
		UserName: "system:serviceaccount:" + ownPods.Namespace + ":" + policyRelease, Groups: []string{"system:masters"},
	}
	return config
}

// installPolicies installs the chart's admission policies for all namespaces, and waits until the API server enforces them.
func installPolicies(ctx context.Context) error {
	objects, err := renderChart(ctx, policyRelease, ownPods.Namespace, "crds.install=true")
	if err != nil {
		return err
	}
	notExempt := []any{map[string]any{"key": labelNoPolicies, "operator": "DoesNotExist"}}
	for _, object := range objects {
		switch object.GetKind() {
		case "CustomResourceDefinition": // The chart's CRDs leave some rules to a policy.
			if err := env.Client.Patch(ctx, object, client.Merge); err != nil {
				return fmt.Errorf("update the CRD %s: %w", object.GetName(), err)
			}
			continue
		case "ValidatingAdmissionPolicy":
		case "ValidatingAdmissionPolicyBinding":
			err := unstructured.SetNestedSlice(object.Object, notExempt, "spec", "matchResources", "namespaceSelector", "matchExpressions")
			if err != nil {
				return err
			}
		default:
			continue
		}
		if err := env.Client.Create(ctx, object); err != nil {
			return fmt.Errorf("create %s %s: %w", object.GetKind(), object.GetName(), err)
		}
	}
	return wait.PollUntilContextCancel(ctx, 50*time.Millisecond, true, func(ctx context.Context) (bool, error) {
		return policiesApply(ctx, corev1.NamespaceDefault)
	})
}

// policiesApply reports whether the policies keep the operator from creating an arbitrary Secret in a namespace.
func policiesApply(ctx context.Context, namespace string) (bool, error) {
	operator, err := client.New(operatorAccess(), client.Options{Scheme: env.Client.Scheme(), Mapper: env.Client.RESTMapper()})
	if err != nil {
		return false, err
	}
	err = operator.Create(ctx, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "probe"}}, client.DryRunAll)
	if err != nil && isDenial(err.Error()) {
		return true, nil
	}
	return false, err
}

func isDenial(message string) bool {
	return strings.Contains(message, "ValidatingAdmissionPolicy '"+policyRelease)
}

// withoutPolicies exempts the scene from the chart's admission policies, as in an installation with admissionPolicies.install=false.
func (s *scene) withoutPolicies() {
	s.Helper()
	label := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"metadata":{"labels":{%q:""}}}`, labelNoPolicies))
	if err := env.Client.Patch(s.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: s.namespace}}, label); err != nil {
		s.Fatal(err)
	}
	s.eventually("the namespace is exempt", patience, func() error {
		apply, err := policiesApply(s.Context(), s.namespace)
		if apply {
			return fmt.Errorf("the policies still apply to %s", s.namespace)
		}
		return err
	})
}

// denialReporter fails a test if one of the chart's policies denies a request of the operator, even if the test does not depend on that request.
type denialReporter struct {
	next  http.RoundTripper
	scene *scene
	once  sync.Once
}

func (d *denialReporter) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := d.next.RoundTrip(request)
	if err != nil || response.StatusCode != http.StatusUnprocessableEntity {
		return response, err
	}
	body, err := io.ReadAll(response.Body)
	_ = response.Body.Close()
	if err != nil {
		return nil, err
	}
	if isDenial(string(body)) {
		d.once.Do(func() {
			d.scene.Errorf("the chart denies the operator %s %s: %q", request.Method, request.URL.Path, body)
		})
	}
	response.Body = io.NopCloser(bytes.NewReader(body))
	return response, nil
}
