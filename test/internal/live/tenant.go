package live

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// Tenant is a control plane with a real kube-controller-manager.
type Tenant struct {
	k         *Kubernetes
	directory string
}

// StartControllers runs kube-controller-manager on this machine until the test ends. It skips the test where that binary is not built.
func (c *ControlPlane) StartControllers() *Tenant {
	t := &Tenant{k: c.kubernetes, directory: c.kubernetes.T.TempDir()}
	t.k.T.Helper()
	binary := skip.UnlessInstalled(t.k.T, "kube-controller-manager", "run hack/build.sh local")
	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "https", Host: c.server.name})
	proxy.FlushInterval, proxy.ErrorLog = -1, log.New(io.Discard, "", 0)
	var err error
	if proxy.Transport, err = rest.TransportFor(c.Config); err != nil {
		t.k.T.Fatal(err)
	}
	server := httptest.NewServer(proxy)
	config := t.write("config", fmt.Sprintf(`{"apiVersion": "v1", "kind": "Config", "current-context": "t", "contexts": [{"name": "t", "context": {"cluster": "t"}}],
		"clusters": [{"name": "t", "cluster": {"server": %q}}]}`, server.URL))
	ctx, stop := context.WithCancel(context.Background())
	manager := exec.CommandContext(ctx, binary, "--kubeconfig", config, "--leader-elect=false", "--secure-port=0", "--controllers",
		"namespace,garbagecollector,serviceaccount,deployment,replicaset,statefulset,job,ttl-after-finished,endpointslice,pvc-protection,pv-protection,persistentvolume-binder")
	err = manager.Start()
	t.k.T.Cleanup(func() {
		stop()
		_ = manager.Wait()
		server.CloseClientConnections()
		server.Close()
	})
	if err != nil {
		t.k.T.Fatal(err)
	}
	return t
}

func (t *Tenant) write(name, content string) string {
	file := filepath.Join(t.directory, name)
	if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
		t.k.T.Fatal(err)
	}
	return file
}

// Kubectl runs kubectl for the tenant's namespace shop.
func (t *Tenant) Kubectl(arguments string) string {
	t.k.T.Helper()
	return t.k.Shell(fmt.Sprintf("kubectl --kubeconfig %[1]s/config --cache-dir %[1]s/cache --namespace shop %s", t.directory, arguments))
}

// Helm runs Helm for the tenant's namespace shop.
func (t *Tenant) Helm(arguments string) string {
	t.k.T.Helper()
	return t.k.Shell(fmt.Sprintf("KUBECACHEDIR=%[1]s/cache helm --kubeconfig %[1]s/config --namespace shop %s", t.directory, arguments))
}

// Dump returns every object that an undelete restores, by its kind, namespace and name. It omits the status, and metadata that changes with each write.
func (t *Tenant) Dump() map[string]map[string]any {
	t.k.T.Helper()
	transient := regexp.MustCompile(`^(pods|events|leases|endpoints|endpointslices|ipaddresses|componentstatuses)(\.|$)`)
	resources := slices.DeleteFunc(strings.Fields(t.Kubectl("api-resources --verbs list --output name")), transient.MatchString)
	var list struct{ Items []map[string]any }
	if err := json.Unmarshal([]byte(t.Kubectl("get --all-namespaces --output json "+strings.Join(resources, ",")+" 2>/dev/null")), &list); err != nil {
		t.k.T.Fatal(err)
	}
	dump := map[string]map[string]any{}
	for _, fields := range list.Items {
		object := unstructured.Unstructured{Object: fields}
		object.SetResourceVersion("")
		object.SetGeneration(0)
		delete(fields, "status")
		dump[path.Join(object.GetKind(), object.GetNamespace(), object.GetName())] = fields
	}
	return dump
}

// WaitQuiet waits until the controllers have stopped changing the objects of a dump.
func (t *Tenant) WaitQuiet() {
	t.k.T.Helper()
	last := t.Dump()
	t.k.Eventually("the tenant's controllers are idle", 2*time.Minute, func(context.Context) error {
		previous := last
		if last = t.Dump(); !reflect.DeepEqual(previous, last) {
			return errors.New("the objects still change")
		}
		return nil
	})
}

const widgets = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets, shortNames: [wd]}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
`

const shop = `
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk}
spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: Retain, csi: {driver: example.com, volumeHandle: disk}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: db}]}}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
---
apiVersion: example.com/v1
kind: Widget
metadata: {name: gear}
spec: {teeth: 12}
`

// CreateShop creates the namespace shop with a Deployment, a Service, a StatefulSet with a bound PVC, a custom resource, ConfigMaps that the
// StatefulSet owns, and Secrets.
func (t *Tenant) CreateShop(configMaps, secrets int) {
	t.k.T.Helper()
	t.Kubectl("create namespace shop")
	t.Kubectl("create --filename " + t.write("crd.yaml", widgets))
	t.Kubectl("wait --for condition=Established crd/widgets.example.com")
	t.Kubectl("create deployment web --image web --replicas 3")
	t.Kubectl("expose deployment web --port 80 --type NodePort")
	t.Kubectl("create --filename " + t.write("shop.yaml", shop))
	owner := "{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: " + t.Kubectl("get statefulset db --output jsonpath={.metadata.uid}") + "}"
	var more strings.Builder
	for i := range configMaps {
		fmt.Fprintf(&more, "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: db-%d, ownerReferences: [%s]}\n", i, owner)
	}
	for i := range secrets {
		fmt.Fprintf(&more, "---\napiVersion: v1\nkind: Secret\nmetadata: {name: password-%d}\nstringData: {password: choose-your-own}\n", i)
	}
	t.Kubectl("create --filename " + t.write("more.yaml", more.String()))
	t.WaitForShop()
}

// WaitForShop waits until the controllers have created the shop's pods and bound its PVC.
func (t *Tenant) WaitForShop() {
	t.k.T.Helper()
	t.k.Eventually("the shop has its pods and its volume", 2*time.Minute, func(context.Context) error {
		if all := t.Kubectl("get pods,pvc"); strings.Count(all, "pod/") != 4 || !strings.Contains(all, "Bound") {
			return errors.New(all)
		}
		return nil
	})
}

// ShopObjects lists the kind, name, UID and owners of the shop's objects that an undelete restores.
func (t *Tenant) ShopObjects() []string {
	t.k.T.Helper()
	const format = `'{range .items[*]}{.kind} {.metadata.name} {.metadata.uid} {.metadata.ownerReferences[*].uid}{.metadata.deletionTimestamp}{"\n"}{end}'`
	return slices.Sorted(strings.Lines(t.Kubectl("get cm,secret,sa,pvc,pv,rs,deploy,sts,controllerrevision,svc,widgets --output jsonpath=" + format)))
}
