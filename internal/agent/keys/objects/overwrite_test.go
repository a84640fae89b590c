package objects

import (
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func TestFindOverwrite_RefusesWhatMayBeAnUnrecordedRestore(t *testing.T) {
	at := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	var changes []task.Change
	for i, value := range []string{"first", "second", "third"} {
		changes = append(changes, task.Change{Kind: task.Update, Revision: int64(i + 1), Value: []byte(value), Time: at})
	}
	for name, test := range map[string]struct {
		live, refusal string
		since         time.Time
	}{
		"a recent change":                {live: "third", since: at.Add(-time.Hour)},
		"an expired undo record":         {live: "third", since: at.Add(time.Hour), refusal: "add --revision 2"},
		"a restore of the whole cluster": {live: "first", refusal: "the history lacks the last change"},
	} {
		change, found, err := OwnWrites{Since: test.since}.findOverwrite(stored{Value: past.Value{Bytes: []byte(test.live)}}, changes)
		if test.refusal == "" && (err != nil || !found || change.Revision != 3) || test.refusal != "" && (err == nil || !strings.Contains(err.Error(), test.refusal)) {
			t.Errorf("%s: got revision %d, %t, %v", name, change.Revision, found, err)
		}
	}
}
