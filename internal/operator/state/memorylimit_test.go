package state

import (
	"strings"
	"testing"
)

func TestMemoryTooSmall_AdvisesALimitThatSuffices(t *testing.T) {
	for _, c := range []struct {
		limit, database int64
		advice          string
	}{{256, 1, "1024Mi"}, {1024, 1, ""}, {1024, 300, "1536Mi"}, {1536, 300, ""}, {0, 300, ""}} {
		m := &MemberView{}
		m.Pod.MemorySize, m.Pod.MemoryLimit, m.Status.DBSize = 8<<30, c.limit<<20, c.database<<20
		got := (&View{ClusterMembers: []*MemberView{m}}).MemoryTooSmall()
		if got.IsZero() != (c.advice == "") || !strings.HasSuffix(got.Message, c.advice) {
			t.Errorf("%+v: %s", c, got.Message)
		}
	}
}
