package restore

import (
	"encoding/json"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// An empty prefix selects all keys. It must never be taken for a restore that stops the cluster.
func TestRestoreKeys_CreatesAnEtcdRestore(t *testing.T) {
	k := archivedCluster(t, true)
	if output, err := run(t, k, "restore demo --prefix= --key a,b --backup new --delete-newer --leases Detach --name undo"); err != nil {
		t.Fatal(output, err)
	}
	created := &v1alpha1.EtcdRestore{}
	if err := k.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: "undo"}, created); err != nil {
		t.Fatal(err)
	}
	const want = `{"clusterRef":{"name":"demo"},"keys":{"names":["a,b"],"prefixes":[""],"backupRef":{"name":"new"},"mode":"Exact","leases":"Detach"}}`
	if got, err := json.Marshal(created.Spec); err != nil || string(got) != want {
		t.Errorf("got %s, %v", got, err)
	}
}

func TestRestoreKeys_KeepsBinaryKeysAndObjects(t *testing.T) {
	for arguments, want := range map[string]string{
		"restore demo --key /\xff --key /\\xfe --key a\\x2db --revision 5":        `"names":["/\\xff","/\\xfe","a\\x2db"]`,
		"undelete demo deploy/web --in shop --etcd-prefix /t --wait=false":        `"object":{"kind":"deploy","name":"web","namespace":"shop","etcdPrefix":"/t"}`,
		"undelete demo cm/a cm/other/b --helm-release web --in shop --wait=false": `"deleted":{"objects":[{"kind":"cm","name":"a","namespace":"shop"},{"kind":"cm","name":"b","namespace":"other"}],"helmRelease":"web","namespace":"shop"}`,
		"restore demo cm/a --in shop":                                             `"object":{"kind":"cm","name":"a","namespace":"shop"},"backupRef":{"name":"new"},"mode":"Overwrite"`,
		"restore demo cm/a cm/other/b --in shop --etcd-prefix /t":                 `"other"}],"namespace":"shop","etcdPrefix":"/t"},"backupRef":{"name":"new"},"mode":"Overwrite"`,
		"restore demo --key cm/a --in shop":                                       `"keys":{"object":{"kind":"cm","name":"a","namespace":"shop"}`,
	} {
		k, created := archivedCluster(t, true), &v1alpha1.EtcdRestore{}
		output, err := run(t, k, arguments+" --backup new --name undo")
		if err == nil {
			err = k.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: "undo"}, created)
		}
		if got, failed := json.Marshal(created.Spec); err != nil || failed != nil || !strings.Contains(string(got), want) {
			t.Errorf("%q: got %s, %v: %s", arguments, got, err, output)
		}
	}
}
