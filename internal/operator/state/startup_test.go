package state

import (
	"testing"
	"time"
)

// The cluster has no size of its own until its first learner has loaded the source's database.
func TestLoadTime_CountsTheSourceOfAMigration(t *testing.T) {
	v := &View{}
	v.Migration.Statuses = []MemberStatus{{Answered: true, DBSize: 2000 << 20}, {}}
	if got, want := v.LoadTime(Pod{Running: true}), 200*time.Second; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
