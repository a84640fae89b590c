package live

import (
	"context"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/transport"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kinds"
)

// Strict gives each test's namespace a LimitRange, a ResourceQuota and a policy for selectors, and limits the test to the role admin there. The benchmarks leave it
// off, because limits would change what they measure.
var Strict = false

const (
	namespaceAdmin = "namespace-admin"
	policyName     = "strict"
)

// AsClusterAdmin returns a client for the same namespace with all permissions.
func (k *Kubernetes) AsClusterAdmin() *Kubernetes {
	if k.clusterAdmin == nil {
		return k
	}
	return k.clusterAdmin.For(k.T)
}

// restrict applies [Strict]. Requests outside the namespace keep all permissions, since tests use them to inject faults. Commands do not.
func (k *Kubernetes) restrict() {
	k.T.Helper()
	name := metav1.ObjectMeta{Namespace: k.Namespace, Name: policyName}
	k.MustCreate(&rbacv1.RoleBinding{
		ObjectMeta: name, RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: "admin"},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: namespaceAdmin}},
	})
	k.requireUniqueSelectors()
	k.SetDefaultLimits(CPUAndMemory("2", "1Gi"))
	quota := &corev1.ResourceQuota{ObjectMeta: name, Spec: corev1.ResourceQuotaSpec{Hard: corev1.ResourceList{
		corev1.ResourceRequestsCPU: resource.MustParse("8"), corev1.ResourceRequestsMemory: resource.MustParse("16Gi"),
		corev1.ResourceLimitsCPU: resource.MustParse("64"), corev1.ResourceLimitsMemory: resource.MustParse("32Gi"),
	}}}
	k.MustCreate(quota)
	k.Eventually("the ResourceQuota is enforced", time.Minute, func(ctx context.Context) error {
		if err := k.Get(ctx, client.ObjectKeyFromObject(quota), quota); err != nil || len(quota.Status.Used) == 0 {
			return errors.Join(errors.New("it has no status"), err)
		}
		return nil
	})

	k.clusterAdmin, k.Config = k.For(k.T), rest.CopyConfig(k.Config)
	k.Config.Wrap(func(next http.RoundTripper) http.RoundTripper { return impersonation{next, k.Namespace} })
	var err error
	if k.WithWatch, err = client.NewWithWatch(k.Config, client.Options{Scheme: kinds.Scheme(), Mapper: k.RESTMapper()}); err != nil {
		k.T.Fatal(err)
	}
	k.kubeconfig = filepath.Join(k.T.TempDir(), "kubeconfig")
	if err := writeRestrictedKubeconfig(k.kubeconfig, k.Namespace); err != nil {
		k.T.Fatal(err)
	}
}

func writeRestrictedKubeconfig(path, namespace string) error {
	config, err := clientcmd.LoadFromFile(os.Getenv("KUBECONFIG"))
	if err != nil {
		return err
	}
	current := config.Contexts[config.CurrentContext]
	current.Namespace, config.AuthInfos[current.AuthInfo].Impersonate = namespace, namespaceAdmin
	return errors.Join(clientcmd.ResolveLocalPaths(config), clientcmd.WriteToFile(*config, path))
}

// impersonation sends the requests for the objects of one namespace as its admin.
type impersonation struct {
	next      http.RoundTripper
	namespace string
}

func (i impersonation) RoundTrip(request *http.Request) (*http.Response, error) {
	// The tests install cert-manager without its roles.
	if path := request.URL.Path; strings.Contains(path, "/namespaces/"+i.namespace+"/") && !strings.HasPrefix(path, "/apis/cert-manager.io/") {
		request = request.Clone(request.Context())
		request.Header.Set(transport.ImpersonateUserHeader, namespaceAdmin)
	}
	return i.next.RoundTrip(request)
}

// CPUAndMemory returns a list of both resources.
func CPUAndMemory(cpu, memory string) corev1.ResourceList {
	return corev1.ResourceList{corev1.ResourceCPU: resource.MustParse(cpu), corev1.ResourceMemory: resource.MustParse(memory)}
}

// SetDefaultLimits replaces the namespace's LimitRange. Without defaults, the ResourceQuota rejects every pod that lacks a request or a limit.
func (k *Kubernetes) SetDefaultLimits(limits corev1.ResourceList) {
	k.T.Helper()
	admin, limitRange := k.AsClusterAdmin(), &corev1.LimitRange{ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace, Name: policyName}}
	admin.MustDelete(limitRange)
	if limits != nil {
		limitRange.Spec.Limits = []corev1.LimitRangeItem{{Type: corev1.LimitTypeContainer, Default: limits, DefaultRequest: CPUAndMemory("10m", "16Mi")}}
		admin.MustCreate(limitRange)
	}
}

// ImageFlag returns the flag that a namespace's admin needs for plugin commands in a namespace without an EtcdCluster.
func ImageFlag() string { return " --image " + os.Getenv("OPERATOR_IMAGE") }
