package docs

import (
	"encoding/json"
	"regexp"
	"testing"
	"time"

	lua "github.com/yuin/gopher-lua"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// customization is what a page has people put into Argo CD's ConfigMap.
var customization = regexp.MustCompile("(?s)\n```yaml\n(data:\n  resource[.]customizations.*?)\n```\n")

// TestArgoCD runs the scripts of the page in the interpreter of Argo CD, on what the operator says of an object.
func TestArgoCD(t *testing.T) {
	now := time.Date(2026, 3, 1, 10, 15, 30, 0, time.UTC)
	says := func(ready reporting.ConditionStatus, stalled bool) []reporting.Condition {
		return reporting.Readiness(nil, now, reporting.Condition{Status: ready, Reason: "Any", Message: "why"}, stalled)
	}
	migrated := reporting.Condition{Type: v1alpha1.ConditionMigrated, Status: reporting.False, Reason: v1alpha1.ReasonAwaitingConfirmation, Message: "joined"}
	mirrored := reporting.Condition{Type: v1alpha1.ConditionMirrored, Status: reporting.False, Reason: v1alpha1.ReasonFollowing, Message: "follows"}
	for _, kind := range []string{"EtcdCluster", "EtcdBackup", "EtcdRestore"} {
		script := healthScript(t, kind)
		for name, c := range map[string]struct {
			observed        int
			conditions      []reporting.Condition
			status, message string
		}{
			"serves":                 {2, says(reporting.True, false), "Healthy", "why"},
			"is being changed":       {2, says(reporting.False, false), "Progressing", "why"},
			"has a pending change":   {2, reporting.Readiness(nil, now, reporting.Condition{Status: reporting.False, Reason: v1alpha1.ReasonWaitingForWindow, Message: "until"}, false), "Healthy", "until"},
			"awaits an approval":     {2, reporting.Readiness(nil, now, reporting.Condition{Status: reporting.False, Reason: v1alpha1.ReasonAwaitingApproval, Message: "held"}, true), "Healthy", "held"},
			"awaits a confirmation":  {2, append(says(reporting.False, false), migrated), "Healthy", "joined"},
			"fails in a migration":   {2, append(says(reporting.False, true), migrated), "Degraded", "why"},
			"awaits a cut-over":      {2, append(says(reporting.False, false), mirrored), "Healthy", "follows"},
			"does not answer":        {2, says(reporting.Unknown, false), "Progressing", "why"},
			"needs a person":         {2, says(reporting.False, true), "Degraded", "why"},
			"has just been changed":  {1, says(reporting.True, false), "Progressing", "the operator has not seen it yet"},
			"was broken before that": {1, says(reporting.False, true), "Progressing", "the operator has not seen it yet"},
			"has just been made":     {-1, nil, "Progressing", "the operator has not seen it yet"},
		} {
			var conditions []any
			for _, said := range c.conditions {
				conditions = append(conditions, map[string]any{"type": said.Type, "status": string(said.Status), "reason": said.Reason, "message": said.Message})
			}
			object := map[string]any{"metadata": map[string]any{"generation": 2}, "status": map[string]any{"observedGeneration": c.observed, "conditions": conditions}}
			object["kind"] = kind
			if kind == "EtcdBackup" && c.status == "Healthy" && name != "serves" {
				continue // See TestArgoCD_BackupIsHealthyOnlyWhenComplete.
			}
			if status, message := health(t, script, object); status != c.status || message != c.message {
				t.Errorf("%s that %s is %s: %s", kind, name, status, message)
			}
		}
		if status, _ := health(t, script, map[string]any{"metadata": map[string]any{"generation": 1}}); status != "Progressing" {
			t.Errorf("%s without a status is %s", kind, status)
		}
	}
}

// A later sync wave must not start before the backup that protects it.
func TestArgoCD_BackupIsHealthyOnlyWhenComplete(t *testing.T) {
	script := healthScript(t, "EtcdBackup")
	for _, reason := range []reporting.Reason{v1alpha1.ReasonWaitingForSlot, v1alpha1.ReasonAgentRuns} {
		ready := map[string]any{"type": "Ready", "status": "False", "reason": reason, "message": "why"}
		backup := map[string]any{
			"kind":     "EtcdBackup",
			"metadata": map[string]any{"generation": 1},
			"status":   map[string]any{"observedGeneration": 1, "conditions": []any{ready}},
		}
		if status, _ := health(t, script, backup); status != "Progressing" {
			t.Errorf("a backup with the reason %s is %s, want Progressing", reason, status)
		}
	}
}

// healthScript returns the manual's health check for a kind.
func healthScript(t *testing.T, kind string) string {
	t.Helper()
	found := customization.FindStringSubmatch(read(t, "docs/gitops.md"))
	if found == nil {
		t.Fatal("the page has no customization")
	}
	var config struct{ Data map[string]string }
	if err := yaml.UnmarshalStrict([]byte(found[1]), &config); err != nil {
		t.Fatal(err)
	}
	return config.Data["resource.customizations.health.etcd.etcd.io_"+kind]
}

// health is what a script says of an object, with no more of Lua than Argo CD gives it.
func health(t *testing.T, script string, object any) (status, message string) {
	t.Helper()
	state := lua.NewState(lua.Options{SkipOpenLibs: true})
	defer state.Close()
	for _, library := range []struct {
		name string
		open lua.LGFunction
	}{{lua.LoadLibName, lua.OpenPackage}, {lua.BaseLibName, lua.OpenBase}, {lua.TabLibName, lua.OpenTable}} {
		state.Push(state.NewFunction(library.open))
		state.Push(lua.LString(library.name))
		state.Call(1, 0)
	}
	text, err := json.Marshal(object)
	if err != nil {
		t.Fatal(err)
	}
	var plain any
	if err := json.Unmarshal(text, &plain); err != nil {
		t.Fatal(err)
	}
	state.SetGlobal("obj", inLua(state, plain))
	if err := state.DoString(script); err != nil {
		t.Fatalf("%v:\n%s", err, script)
	}
	said, is := state.Get(-1).(*lua.LTable)
	if !is {
		t.Fatalf("the script returns %v", state.Get(-1))
	}
	return said.RawGetString("status").String(), said.RawGetString("message").String()
}

// inLua is a value of JSON as a script has it.
func inLua(state *lua.LState, value any) lua.LValue {
	switch value := value.(type) {
	case string:
		return lua.LString(value)
	case float64:
		return lua.LNumber(value)
	case map[string]any:
		table := state.NewTable()
		for key, part := range value {
			table.RawSetString(key, inLua(state, part))
		}
		return table
	case []any:
		table := state.NewTable()
		for _, part := range value {
			table.Append(inLua(state, part))
		}
		return table
	}
	return lua.LNil
}
