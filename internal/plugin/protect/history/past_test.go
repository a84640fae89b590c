package history

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storedobject"
)

func TestAnswer_EscapesWhatATerminalWouldInterpret(t *testing.T) {
	const hostile = "é\x1b[2J\r\u009b\u202e\x7f\xff"
	result := Answer{Changes: []task.Change{{Kind: task.Update, Key: []byte("a\tb\n" + hostile), Value: []byte(hostile), Previous: []byte("1\n2")}}}
	for _, kind := range []task.QueryKind{task.History, task.Get, task.Diff, task.Preview} {
		var out strings.Builder
		if err := result.Print(&out, task.Query{Kind: kind, Values: true}); err != nil || !strings.Contains(out.String(), `a\x09b\x0aé\x1b[2J\x0d\xc2\x9b\xe2\x80\xae\x7f\xff`) ||
			strings.ContainsAny(out.String(), "\x1b\r\u009b\u202e\x7f\ufffd") {
			t.Errorf("%s: got %q, %v", kind, out.String(), err)
		}
	}
	encoded, err := json.Marshal(result.Document(task.Query{Kind: task.Diff, Values: true}))
	var document Document
	if err == nil {
		err = json.Unmarshal(encoded, &document)
	}
	if item := document.Items[0]; err != nil || string(item.ValueBase64) != hostile || item.Value != nil || *item.Previous != "1\n2" {
		t.Errorf("got %s, %v", encoded, err)
	}
}

func TestAnswer_NeverReportsNoChangesInAGap(t *testing.T) {
	result := Answer{gaps: []task.Gap{{From: time.Now(), Cause: "that period is not archived"}}}
	for _, kind := range []task.QueryKind{task.History, task.Get, task.Diff} {
		var out strings.Builder
		err := result.Print(&out, task.Query{Kind: kind, Selector: task.Selector{Keys: []string{"a"}}})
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
		if err := (Answer{Changes: []task.Change{change}}).printDiffs(&out); err != nil || !strings.Contains(out.String(), want) {
			t.Errorf("got %s, %v; want %s", out.String(), err, want)
		}
	}
}

func TestAnswer_PrintsBursts(t *testing.T) {
	burst := task.Burst{Deleted: []string{"clusterrole/a\x1b[2J"}, Kinds: map[string]int{"secrets": 2, "clusterroles": 1}, Missing: 1, Undo: "kubectl etcd undelete demo --burst 5-7"}
	var out strings.Builder
	err := Answer{bursts: []task.Burst{burst}}.Print(&out, task.Query{Kind: task.ListDeletions})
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
	result := Answer{Changes: []task.Change{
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
		if err := errors.Join(result.Print(&out, query), json.NewEncoder(&out).Encode(result.Document(query))); err != nil {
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
