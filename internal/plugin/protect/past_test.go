package protect

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storedobject"
)

func TestParseTime(t *testing.T) {
	now := time.Date(2026, 3, 1, 14, 30, 0, 0, time.FixedZone("", 3600))
	for text, want := range map[string]string{
		"now": "03-01 13:30:00", "10m ago": "03-01 13:20:00", "10m": "03-01 13:20:00", "-1h30m": "03-01 12:00:00", " 2 Days  ago": "02-27 13:30:00",
		"1.5 hours ago": "03-01 12:00:00", "1 min 30 secs ago": "03-01 13:28:30", "14:05": "03-01 13:05:00", "9:05:30": "03-01 08:05:30", "15:00": "is in the future", "14:30:29": "03-01 13:30:29",
		"Yesterday 14:05": "02-28 13:05:00", "13:05 utc": "03-01 13:05:00", "2026-02-28": "02-27 23:00:00", "2026-03-01 14:05": "03-01 13:05:00",
		"2026-03-01T14:05:30.25": "03-01 13:05:30.25", "2026-03-01t13:05:30z": "03-01 13:05:30", "2026-03-01 08:05:30 -0500": "03-01 13:05:30",
		"2026-03-01 14:05:30.250 +01:00": "03-01 13:05:30.25", "2026-03-01 22:05 Asia/Tokyo": "03-01 13:05:00",
		"": "is not a time", "ago": "is not a time", "10": "is not a time", "10ms ago": "is not a time", "2 months ago": "is not a time", "14:05 CST": "is not a time",
		"01/03/2026": "is not a time", "2026-02-30": "is not a time", "99999999999w": "is not a time", "today 15:00": "is in the future", "2027-01-01": "is in the future",
	} {
		at, err := parseTime("at", text, now)
		if got := at.UTC().Format("01-02 15:04:05.999"); err == nil && got != want || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %s, %v; want %s", text, got, err, want)
		}
	}
}

func TestAnswer_EscapesWhatATerminalWouldInterpret(t *testing.T) {
	const hostile = "é\x1b[2J\r\u009b\u202e\x7f\xff"
	result := answer{changes: []task.Change{{Kind: task.Update, Key: []byte("a\tb\n" + hostile), Value: []byte(hostile), Previous: []byte("1\n2")}}}
	for _, kind := range []task.QueryKind{task.History, task.Get, task.Diff, task.Preview} {
		var out strings.Builder
		if err := result.print(&out, task.Query{Kind: kind, Values: true}); err != nil || !strings.Contains(out.String(), `a\x09b\x0aé\x1b[2J\x0d\xc2\x9b\xe2\x80\xae\x7f\xff`) ||
			strings.ContainsAny(out.String(), "\x1b\r\u009b\u202e\x7f\ufffd") {
			t.Errorf("%s: got %q, %v", kind, out.String(), err)
		}
	}
	encoded, err := json.Marshal(result.document(task.Query{Kind: task.Diff, Values: true}))
	var document pastDocument
	if err == nil {
		err = json.Unmarshal(encoded, &document)
	}
	if item := document.Items[0]; err != nil || string(item.ValueBase64) != hostile || item.Value != nil || *item.Previous != "1\n2" {
		t.Errorf("got %s, %v", encoded, err)
	}
}

func TestPast_RefusesBadArguments(t *testing.T) {
	k := plugintest.ClientWith(t, plugintest.ClusterOf("demo", 3), plugintest.ClusterOf("other", 3))
	for arguments, want := range map[string]string{
		"history":                                "specify a key or --prefix",
		"history /app/a":                         "has 2 EtcdClusters: name the cluster",
		"history demo":                           "demo is the name of a cluster",
		"get demo /app/a --in shop":              "is not a Kubernetes object",
		"undelete namespace/shop":                "undelete CLUSTER KIND/NAME",
		"undelete demo --burst 9-8":              "is not a range of revisions",
		"undelete demo --burst 1-2 --since 1h":   "none of the others can be",
		"undelete demo cm/a --until 1h":          "--until requires an earlier time in --since",
		"history demo cm/a --deleted":            "--deleted lists all deletions",
		"restore demo cm/a --latest":             "--latest does not apply to a Kubernetes object",
		"restore demo --revision 5 --in shop":    "require a Kubernetes object",
		"restore demo":                           "at least one of the flags",
		"undelete demo shop":                     "is not a Kubernetes object",
		"undelete demo /app/a":                   "use restore with --key or --prefix",
		"undelete demo --prefix /app/":           "use restore with --key or --prefix",
		"undelete demo":                          "use restore with --key or --prefix",
		"restore demo /app/a --leases Detach":    "use restore with --key or --prefix",
		"restore demo --key /app/a --in shop":    "without --in",
		"history demo /app/a --in shop":          "omit --in",
		"history demo --deleted --prefix /app/":  "use --prefix without --deleted",
		"get gone /app/a":                        "To read the backups of a deleted cluster, pass --store",
		"get demo /app/a --revision 0":           "revisions start at 1",
		"get demo /app/a --revision 1 --at 1h":   "none of the others can be",
		"diff demo --prefix /app/":               "at least one of the flags",
		"diff demo --prefix /app/ --from monday": `--from "monday" is not a time`,
		"restore demo --latest --prefix /app/":   "none of the others can be",
		"restore demo --revision 5 --key a":      "has no store for the undo record",
	} {
		if _, err := run(t, k, arguments); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", arguments, err, want)
		}
	}
}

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

func TestAnswer_NeverReportsNoChangesInAGap(t *testing.T) {
	result := answer{gaps: []task.Gap{{From: time.Now(), Cause: "that period is not archived"}}}
	for _, kind := range []task.QueryKind{task.History, task.Get, task.Diff} {
		var out strings.Builder
		err := result.print(&out, task.Query{Kind: kind, Selector: task.Selector{Keys: []string{"a"}}})
		if text := fmt.Sprint(out.String(), err); !strings.Contains(text, "gap") || strings.Contains(text, "No changes") {
			t.Errorf("%s: got %s", kind, text)
		}
	}
}

func TestAnswer_PrintsTheOverwrittenValue(t *testing.T) {
	settings := func(color string) []byte {
		return storedobject.Encode(t, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: "settings", UID: "1"}, Data: map[string]string{"color": color}})
	}
	for want, change := range map[string]task.Change{
		"-  color: blue\n+  color: green": {Kind: task.Update, Previous: settings("blue"), Value: settings("green")},
		"-  color: blue":                  {Kind: task.Remove, Previous: settings("blue")},
		"previous version is unknown":     {Kind: task.Update, Value: settings("green")},
		"  - blue\n  + green":             {Kind: task.Update, Previous: []byte("blue"), Value: []byte("green")},
	} {
		var out strings.Builder
		if err := (answer{changes: []task.Change{change}}).printDiffs(&out); err != nil || !strings.Contains(out.String(), want) {
			t.Errorf("got %s, %v; want %s", out.String(), err, want)
		}
	}
}

func TestAnswer_PrintsBursts(t *testing.T) {
	burst := task.Burst{Deleted: []string{"clusterrole/a\x1b[2J"}, Kinds: map[string]int{"secrets": 2, "clusterroles": 1}, Missing: 1, Undo: "kubectl etcd undelete demo --burst 5-7"}
	var out strings.Builder
	err := answer{bursts: []task.Burst{burst}}.print(&out, task.Query{Kind: task.ListDeletions})
	const want = "\nTime:     unknown\nDeleted:  clusterrole/a\\x1b[2J\nObjects:  clusterroles 1, secrets 2 (2 of 3 exist again)\nUndo:     kubectl etcd undelete demo --burst 5-7\n"
	if err != nil || out.String() != want {
		t.Errorf("got %q, %v", out.String(), err)
	}
}

func TestAnswer_PrintsKubernetesObjects(t *testing.T) {
	secret := func(password string) []byte {
		return storedobject.Encode(t, &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Name: "db", UID: "1", Annotations: map[string]string{corev1.LastAppliedConfigAnnotation: password}},
			Data:       map[string][]byte{"password": []byte(password), "user": []byte("app")},
		})
	}
	result := answer{changes: []task.Change{
		{Kind: task.Update, Key: []byte("a"), Previous: secret("hidden-1"), Value: secret("hidden-2"), Manager: "helm"},
		{Kind: task.Create, Key: []byte("b"), Value: []byte("k8s:enc:aescbc:v1:key1:\x01:\x02")},
		{Kind: task.Create, Key: []byte("c"), Value: []byte(`{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"uid":"2"},"size":9007199254740993}`)},
	}}
	for kind, want := range map[task.QueryKind]string{task.Get: "kind: Secret", task.History: "helm", task.Diff: "+  password: '*** (after)'\n   user: '***'"} {
		query := task.Query{Kind: kind, Values: true, Object: &task.Object{}}
		var out strings.Builder
		if kind == task.History {
			_ = result.printDiffs(&out) // It writes to memory.
		}
		if err := errors.Join(result.print(&out, query), json.NewEncoder(&out).Encode(result.document(query))); err != nil {
			t.Fatal(err)
		}
		for _, want := range []string{want, "encrypted at rest by kube-apiserver (aescbc:v1:key1)", "size: 9007199254740993"} {
			if text := out.String(); !strings.Contains(text, want) || strings.Contains(text, "hidden-") || strings.Contains(text, "aGlkZGVu") {
				t.Errorf("%s lacks %q, or shows the Secret: %s", kind, want, text)
			}
		}
	}
	if _, text := (renderer{showSecrets: true}).pair(nil, secret("hidden-1")); !strings.Contains(text, "password: aGlkZGVu") {
		t.Errorf("with --show-secrets: %s", text)
	}
}
