package agentpod

import (
	"strings"
	"testing"
)

func TestAListHasToBeWhole(t *testing.T) {
	for lines, want := range map[string]string{
		"":                              "the agent's list is incomplete",
		`{"backup":{"path":"a"}}`:       "the agent's list is incomplete",
		`{"end":{"count":0}}`:           "",
		`{"end":{"count":2}}`:           "the agent found 2 entries, but only 0 were received: narrow the",
		"panic: something\n":            "incomplete and ends with \"panic: something\"",
		`{"archive":{}}` + "\n" + `{"e`: "incomplete and ends with",
	} {
		_, _, err := parseFound([]byte(lines))
		if want == "" && err != nil || want != "" && (err == nil || !strings.Contains(err.Error(), want)) {
			t.Errorf("%q: %v", lines, err)
		}
	}
	all, _, err := parseFound([]byte("{\"backup\":{\"path\":\"a\"}}\nSDK " +
		"WARN no checksum\n{\"level\":\"warn\"}\n{\"end\":{\"count\":1}}\n"))
	if err != nil || len(all) != 1 || all[0].Backup.Path != "a" {
		t.Errorf("%+v, %v", all, err)
	}
}
