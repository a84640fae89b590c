package plan

import (
	"strings"
	"testing"
)

func TestBackUp_ReportsWhereTheSafetyBackupStays(t *testing.T) {
	for inSource, want := range map[bool]string{false: "undo-safety in the cluster's store", true: "undo-safety in the store of the restored backup"} {
		var d Decision
		Observation{Safety: Safety{Name: "undo-safety", Exists: true, Complete: true, InSourceStore: inSource}}.backUp(&d)
		if len(d.Events) != 1 || !strings.Contains(d.Events[0].Message, want) || !strings.Contains(d.Events[0].Message, "stays there") {
			t.Errorf("got %+v, want %q", d.Events, want)
		}
	}
}
