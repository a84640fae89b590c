package plan

import (
	"strings"
	"testing"
)

func TestSafety_NamesTheRevisionsThatItLacks(t *testing.T) {
	for _, test := range []struct {
		safety  Safety
		stopped int64
		want    string
	}{
		{Safety{Revision: 10}, 88, "revisions 11 to 88"},
		{Safety{Revision: 10}, 0, "after revision 10"},
		{Safety{Revision: 10}, 10, ""},
		{Safety{Revision: 10, Archived: true}, 88, ""},
		{Safety{}, 88, ""},
	} {
		if got := test.safety.unsaved(test.stopped); !strings.Contains(got, test.want) || test.want == "" && got != "" {
			t.Errorf("%+v: %q", test, got)
		}
	}
}
