package source

import (
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func TestWhatIsNotArchived(t *testing.T) {
	broken := []task.FoundArchive{{First: 1, Last: 9, From: at, Until: at.Add(time.Hour), Missing: 3}}
	for want, c := range map[string]struct {
		wanted   Target
		archived []task.FoundArchive
	}{
		"the store of this backup has no continuous archive": {Target{Latest: true}, nil},
		"gap with --revision":                                {Target{Latest: true}, broken},
		"revision 10 is not archived":                        {Target{Revision: 10}, broken},
	} {
		if err := c.wanted.Check(c.archived); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %s", err, want)
		}
	}
}
