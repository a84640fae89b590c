//go:build integration

package validation

import (
	"regexp"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

var jsonPatches = regexp.MustCompile(`(?s)--type json[\s\\]+--patch '(.*?)'`)

// These patches need lists that exist, so TestDocs cannot try them.
func TestDocs_JSONPatchesKeepTheOtherUsersAndClients(t *testing.T) {
	const namespace = "json-patches"
	kubectl(t, "create", "namespace", namespace)
	object := objectOf(t, "EtcdCluster", "demo", `{security: { `+
		`auth: {mode: Enabled, roles: [{name: app, permissions: [{access: Read, prefix: /app/}]}], users: [{name: app, roles: [app]}]}, `+
		`networkPolicy: {mode: Enabled, clients: [{podSelector: {matchLabels: {app: web}}}]}}}`)
	object.SetNamespace(namespace)
	if err := api().Create(t.Context(), object); err != nil {
		t.Fatal(err)
	}
	for _, patch := range jsonPatches.FindAllSubmatch(readFile(t, root+"/docs/access-control.md"), -1) {
		kubectl(t, "patch", "etcdcluster", "demo", "--namespace", namespace, "--field-manager", "etcd-admin", "--type", "json", "--patch", string(patch[1]))
	}
	cluster := &v1alpha1.EtcdCluster{}
	if err := api().Get(t.Context(), client.ObjectKeyFromObject(object), cluster); err != nil {
		t.Fatal(err)
	}
	auth, clients := cluster.Spec.Security.Auth, cluster.Spec.Security.NetworkPolicy.Clients
	if len(auth.Roles) != 2 || len(auth.Users) != 2 || len(clients) != 2 {
		t.Fatalf("got %+v and the clients %+v, want two of each", auth, clients)
	}
	if auth.Users[0].Name != "app" || auth.Users[1].Name != "billing" || auth.Roles[1].Name != "billing" || clients[1].PodSelector.MatchLabels["app"] != "billing" {
		t.Errorf("got %+v and the clients %+v", auth, clients)
	}
}
